//! The notes of Consumers: what the last rebalance moved, how the assignor works, and which clients have it.

use alloc::{string::ToString, vec::Vec};

use crate::{
    assignor::Assignor,
    order::OrderBy,
    report::{Report, consumers::MoveRow},
    say::{Block, Note, Piece, Text, Voice, names},
};

/// The maximum number of moves, and of consumers, that a note lists.
const MAX_LISTED: usize = 8;

/// The notes that apply to the group, in display order.
pub(super) fn all(voice: &Voice) -> Vec<Note> {
    let Report { settings, consumers, .. } = voice.report;
    // A share group has no assignor.
    let Some(assignor) = settings.assignor else {
        // The second paragraph says why the load per consumer is not computed.
        return [fixed_note(voice, "sharegroup", "sharegroup.title", &["sharegroup.text", "sharegroup.who"])].into();
    };
    let mut notes = Vec::new();
    let membership_changes = settings.step;
    if membership_changes > 0 {
        notes.push(Note::new("moves", voice.plain_message("moves.title"), moves(voice)));
    }
    let topic_count = settings.topics;
    if settings.is_joined() && topic_count == 2 {
        notes.push(co_location(voice, assignor));
    }
    let libraries = names::users(settings.assignor_id());
    let is_kafkajs = libraries.iter().any(|library| library.client == "KafkaJS");
    if is_kafkajs && topic_count > 1 {
        // KafkaJS has no co-partitioning assigner, so this project offers one.
        notes.push(fixed_note(voice, "ours", "ours.title", &["ours.text"]));
    }
    notes.extend(hot_key(voice));
    let has_heaviest_keys = consumers.rows.iter().any(|row| row.key.is_some());
    if has_heaviest_keys {
        notes.push(busiest_consumers(voice));
    }
    notes.push(Note::new("assignor", voice.plain_message("assignor.title"), clients(voice, assignor)));
    if settings.is_joined() {
        // Kafka Streams assigns tasks instead of partitions.
        notes.push(fixed_note(voice, "tasks", "tasks.title", &["tasks.text"]));
    }
    // Every group gets this note, which presents share groups as an alternative.
    notes.push(fixed_note(voice, "sharegroup", "sharegroup.title", &["sharegroup.text"]));
    notes
}

/// A note whose text does not depend on the report. `title` and `paragraphs` are message ids.
fn fixed_note(voice: &Voice, id: &'static str, title: &str, paragraphs: &[&str]) -> Note {
    Note::new(id, voice.plain_message(title), paragraphs.iter().map(|paragraph| voice.message(paragraph)))
}

/// Whether the assignor *co-locates* equal partition numbers of the two topics, which means that one consumer reads both, and why.
fn co_location(voice: &Voice, assignor: Assignor) -> Note {
    let (a, b) = (&voice.report.settings.a, &voice.report.settings.b);
    let id = match assignor {
        // Sticky assignors ignore partition numbers, so a few rebalances split most of them.
        Assignor::CooperativeSticky
        | Assignor::Sticky
        | Assignor::LibrdkafkaCooperativeSticky
        | Assignor::FranzGoCooperativeSticky
        | Assignor::FranzGoSticky
        | Assignor::PlatformaticCooperativeSticky => "kept.sticky",
        // Round-robin continues from topic {a} into {b}, so numbers are co-located only if the group size divides {n}, the partition
        // count of {a}.
        Assignor::RoundRobin
        | Assignor::SaramaRoundRobin
        | Assignor::KafkaPythonRoundRobin
        | Assignor::KafkaJs
        | Assignor::PlatformaticRoundRobin => "kept.turn",
        // Round-robin restarts at the first consumer for each topic, so numbers are co-located.
        Assignor::KafkaJsBefore1_13 | Assignor::KafkaGoRoundRobin => "kept.anew",
        // The broker's assignor ignores partition numbers, and splits nearly all of them.
        Assignor::Uniform | Assignor::UniformSince4_1 => "kept.uniform",
        // Equal numbers are assigned as a unit.
        Assignor::Copartition => "kept.copartition",
        // Each topic is divided into ranges, which are the same only with equal partition counts.
        Assignor::Range
        | Assignor::RangeServer
        | Assignor::SaramaRange
        | Assignor::KafkaGoRange
        | Assignor::KafkaPythonRange => "kept.range",
    };
    // KafkaJS takes the topics in subscription order: A, then B.
    let sorts_topics_by_name = assignor != Assignor::KafkaJs;
    let (first, second) = if sorts_topics_by_name && b.name < a.name { (b, a) } else { (a, b) };
    let mut body = Vec::from([voice
        .message_with(id, &values![a = voice.topic_name(first), b = voice.topic_name(second), n = first.partitions])]);
    let has_random_topic_order = assignor.draws_topics();
    if has_random_topic_order {
        // "The group leader orders topics randomly at each rebalance; this assumes {a} is first."
        body.push(voice.message_with("kept.drawn", &values![a = voice.topic_name(a)]));
    }
    Note::new("kept", voice.plain_message("kept.title"), body)
}

/// The partitions that the last rebalance moved.
fn moves(voice: &Voice) -> Vec<Block> {
    let group = &voice.report.consumers;
    if group.moved == 0 {
        return Vec::from([Block::from(voice.message("moves.none"))]);
    }
    let list = group.moves.iter().take(MAX_LISTED).map(|row| describe_move(voice, row)).collect();
    let mut blocks = Vec::from([Block::List { list }]);
    blocks.push(voice.count_if_any("moves.more", group.moved.saturating_sub(MAX_LISTED as u32)).into());
    if group.orphaned > 0 {
        // "{n} of {m} had to move because their consumer left."
        blocks.push(voice.message_with("moves.orphaned", &values![n = group.orphaned, m = group.moved]).into());
    }
    // Only a cooperative assignor revokes: "This takes two rebalances: the first revokes {n} of the partitions and the second …"
    blocks.push(voice.count_if_any("moves.two", group.revoked).into());
    blocks
}

/// One line, such as "orders 3: consumer 0 → consumer 1". Either side can be "unassigned".
fn describe_move(voice: &Voice, row: &MoveRow) -> Text {
    // `report.topics` lists the topics only if there are three or more, and then the name is shown. Otherwise the topic is A or B, and
    // a `Piece::Topic` lets the page show that letter instead.
    let topic = match voice.report.topics.iter().find(|topic| topic.id == row.topic) {
        Some(topic) => Piece::Text(voice.shorten(&topic.name)),
        None => Piece::Topic { topic: row.topic, text: voice.topic_name(voice.report.settings.topic(row.topic)) },
    };
    let id = match (row.from, row.to) {
        (None, _) => "moves.orphan", // "{topic} {n}: unassigned → consumer {to}"
        (_, None) => "moves.nobody", // "{topic} {n}: consumer {from} → unassigned"
        _ => "moves.line",           // "{topic} {n}: consumer {from} → consumer {to}"
    };
    let [from, to] = [row.from, row.to].map(|consumer| consumer.map_or_default(|number| number.to_string()));
    voice.message_with(id, &values![topic = topic, n = row.partition.to_string(), from = from, to = to])
}

/// The consumers with the most load, each with its heaviest key.
fn busiest_consumers(voice: &Voice) -> Note {
    let mut rows: Vec<_> = voice.report.consumers.rows.iter().filter(|row| row.key.is_some()).collect();
    rows.order_by(|left, right| right.share.unwrap_or(0.0).total_cmp(&left.share.unwrap_or(0.0)));
    let list = rows.into_iter().take(MAX_LISTED).map(|row| {
        let values = values![
            n = row.member.to_string(),
            share = voice.percent(row.share),
            key = voice.words.key(row.key.as_deref()),
            keyShare = voice.percent(row.key_share),
        ];
        // "consumer {n}: {share}, including {key} with {keyShare}"
        voice.message_with("hotmember.text", &values)
    });
    Note::new("hotmember", voice.plain_message("hotmember.title"), [Block::List { list: list.collect() }])
}

/// The clients that have the assignor, since when it is their default, and the setting that selects it.
fn clients(voice: &Voice, assignor: Assignor) -> Vec<Block> {
    let libraries = names::users(assignor.id());
    let mut blocks = Vec::new();
    for library in libraries {
        let values = values![
            client = names::user(library, &voice.words),
            name = library.name,
            versions = names::versions(library.versions),
            since = names::versions(library.default_in.unwrap_or_default()),
        ];
        // "{client}: {name}, {versions}", followed by "default in {since}" if it is the default.
        let id = if library.default_in.is_some() { "assignor.userDefault" } else { "assignor.user" };
        blocks.extend([voice.message_with(id, &values).into(), Block::Code { code: names::assignor_config(library) }]);
    }
    if libraries.iter().all(|library| library.default_in.is_none()) {
        // "No client uses it by default."
        blocks.push(voice.message("assignor.notDefault").into());
    }
    // "Since 3.0, Java's default is range, then cooperative-sticky. The group uses range as long as every consumer lists it."
    if matches!(assignor, Assignor::Range | Assignor::CooperativeSticky) {
        blocks.push(voice.message("assignor.mixed").into());
    }
    blocks
}

/// With a join, a note if one key alone exceeds a consumer's even share, so that no assignor can balance the group.
fn hot_key(voice: &Voice) -> Option<Note> {
    let group = &voice.report.consumers;
    let key = group.hot_key.as_deref().filter(|_| voice.report.settings.is_joined())?;
    let share = voice.percent(group.hot_key_share);
    let fair = voice.percent(group.fair_share);
    // "{key} alone is {share} of the load (an even share is {fair}), so no assignor can …"
    let text =
        voice.message_with("say.consumers.hot", &values![key = voice.short_key(Some(key)), share = share, fair = fair]);
    Some(Note::new("hotkey", voice.plain_message("consumers.hotKey"), [text]))
}
