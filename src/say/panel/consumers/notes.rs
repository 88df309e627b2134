//! Who in the group reads what, and why.

use alloc::{format, string::ToString, vec::Vec};
use core::iter;

use super::{Report, Text, TopicId, Voice};
use crate::{
    assignor::Assignor,
    order::OrderBy,
    report::consumers::MoveRow,
    say::{Block, Note, Piece, names, notes::some, words::Value},
};

/// So many moves are named, and so many members.
const MOST: usize = 8;

pub(super) fn notes(voice: &Voice) -> Vec<Note> {
    let Report { settings, consumers, .. } = voice.report;
    let is_kafkajs = names::users(settings.assignor).iter().any(|user| user.client == "KafkaJS");
    let has_keys = consumers.rows.iter().any(|row| row.key.is_some());
    if voice.is_shared() {
        return [voice.note("sharegroup", ["sharegroup.text", "sharegroup.who"].map(|id| voice.say(id, &[])))].into();
    }
    let is_joined = voice.is_joined();
    let notes = [
        (settings.step > 0).then(|| voice.note("moves", moves(voice))),
        (is_joined && settings.topics == 2).then(|| voice.note("kept", iter::once(kept(voice)).chain(drawn(voice)))),
        (is_kafkajs && settings.topics > 1).then(|| voice.note("ours", [voice.say("ours.text", &[])])),
        has_keys.then(|| voice.note("hotmember", [members(voice)])),
        Some(voice.note("assignor", users(voice))),
        is_joined.then(|| voice.note("tasks", [voice.say("tasks.text", &[])])),
        Some(voice.note("sharegroup", [voice.say("sharegroup.text", &[])])),
    ];
    notes.into_iter().flatten().collect()
}

/// How the assignor treats the two sides of a number.
fn kept(voice: &Voice) -> Text {
    let Report { settings, .. } = voice.report;
    let (a, b) = (&settings.a, &settings.b);
    let how = match settings.assignor {
        "cooperative-sticky"
        | "sticky"
        | "librdkafka-cooperative-sticky"
        | "franz-go-cooperative-sticky"
        | "franz-go-sticky"
        | "platformatic-cooperative-sticky" => "sticky",
        "roundrobin" | "sarama-roundrobin" | "kafka-python-roundrobin" | "kafkajs" | "platformatic-roundrobin" => {
            "turn"
        }
        "kafkajs-1.12" | "kafka-go-roundrobin" => "anew",
        "uniform" | "uniform-4.1" => "uniform",
        "copartition" => "copartition",
        _ => "range",
    };
    // KafkaJS takes topics as they were subscribed, the others by their names.
    let is_b_first = settings.assignor != "kafkajs" && b.name < a.name;
    let (first, second) = if is_b_first { (b, a) } else { (a, b) };
    let [one, other] = [first, second].map(|topic| Value::from(voice.name(topic)));
    voice.say(&format!("kept.{how}"), &[("a", one), ("b", other), ("n", first.partitions.into())])
}

/// That another order of the topics gives another answer, where the leader draws it.
fn drawn(voice: &Voice) -> Option<Text> {
    let settings = &voice.report.settings;
    let is_drawn = Assignor::from_id(settings.assignor).is_some_and(Assignor::draws_topics);
    is_drawn.then(|| voice.say("kept.drawn", &[("a", voice.name(&settings.a).into())]))
}

/// What the last step moved.
fn moves(voice: &Voice) -> Vec<Block> {
    let Report { consumers, .. } = voice.report;
    let (moved, orphaned) = (consumers.moved, consumers.orphaned);
    if moved == 0 {
        return [voice.say("moves.none", &[]).into()].into();
    }
    let list = consumers.moves.iter().take(MOST).map(|row| one_move(voice, row)).collect();
    let orphans = if orphaned > 0 {
        voice.say("moves.orphaned", &[("n", orphaned.into()), ("m", moved.into())])
    } else {
        Text::default()
    };
    let more = voice.some("moves.more", moved.saturating_sub(MOST as u32));
    some([Block::List { list }, more.into(), orphans.into(), voice.some("moves.two", consumers.revoked).into()])
        .collect()
}

fn one_move(voice: &Voice, row: &MoveRow) -> Text {
    let Report { settings, .. } = voice.report;
    let topic = match voice.report.topics.iter().find(|topic| topic.id == row.topic) {
        Some(topic) => Piece::Text(voice.topic_names(&[topic])),
        None => Piece::Topic {
            topic: row.topic,
            text: voice.name(TopicId::named(row.topic).select(&settings.a, &settings.b)),
        },
    };
    let id = match (row.from, row.to) {
        (None, _) => "moves.orphan",
        (_, None) => "moves.nobody",
        _ => "moves.line",
    };
    let member = |member: Option<u32>| Value::from(member.map(|member| member.to_string()).unwrap_or_default());
    let values = [
        ("topic", topic.into()),
        ("n", row.partition.to_string().into()),
        ("from", member(row.from)),
        ("to", member(row.to)),
    ];
    voice.say(id, &values)
}

/// The members with most of the load, each with the key that has most of theirs.
fn members(voice: &Voice) -> Block {
    let mut rows: Vec<_> = voice.report.consumers.rows.iter().filter(|row| row.key.is_some()).collect();
    rows.order_by(|one, other| other.share.unwrap_or(0.0).total_cmp(&one.share.unwrap_or(0.0)));
    let list = rows.into_iter().take(MOST).map(|row| {
        let values = [
            ("n", row.member.to_string().into()),
            ("share", voice.share(row.share)),
            ("key", voice.words.key(row.key.as_deref()).into()),
            ("keyShare", voice.share(row.key_share)),
        ];
        voice.say("hotmember.text", &values)
    });
    Block::List { list: list.collect() }
}

/// Which clients have the assignor, since when by default, and the line that chooses it.
fn users(voice: &Voice) -> Vec<Block> {
    let assignor = voice.report.settings.assignor;
    let users = names::users(assignor);
    let mut blocks = Vec::new();
    for user in users {
        let values = [
            ("client", names::user(user, &voice.words).into()),
            ("name", user.name.into()),
            ("versions", names::versions(user.versions).into()),
            ("since", names::versions(user.default_in.unwrap_or_default()).into()),
        ];
        let id = if user.default_in.is_some() { "assignor.userDefault" } else { "assignor.user" };
        blocks.extend([voice.say(id, &values).into(), Block::Code { code: user.config.replace(", ", "\n") }]);
    }
    if users.iter().all(|user| user.default_in.is_none()) {
        blocks.push(voice.say("assignor.notDefault", &[]).into());
    }
    if matches!(assignor, "range" | "cooperative-sticky") {
        blocks.push(voice.say("assignor.mixed", &[]).into());
    }
    blocks
}
