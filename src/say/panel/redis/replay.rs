//! The text about a recording that is replayed under the keys' new names.

use alloc::{format, vec::Vec};

use crate::{
    redis::recording::Obstacle,
    report::{
        label,
        panel::redis::{Balance, RedisAnswer, answer},
        redis::{FamilyReason, FamilyRow, Replay, TaggingReport},
    },
    say::{Sentence, Text, Voice},
};

/// `None` without a recording, or if the user's own command is being answered.
fn replayed<'a>(voice: &Voice<'a>) -> Option<(&'a TaggingReport, &'a Replay)> {
    let redis = &voice.report.redis;
    let tagging = redis.tagging.as_deref().filter(|_| !redis.command.is_typed())?;
    Some((tagging, tagging.replay.as_ref()?))
}

pub(super) fn headline(voice: &Voice) -> Option<Sentence> {
    let (tagging, replay) = replayed(voice)?;
    let units = if replay.has_plain_commands { "replay.units.any" } else { "replay.units" };
    let id = match (replay.atomic, replay.failing, tagging.renamed) {
        (0, ..) => "replay.none",
        (_, 0, 0) => "replay.works",
        (_, 0, _) => "replay.runs",
        _ => "replay.fails",
    };
    let values =
        values![n = replay.failing, m = replay.atomic, units = voice.plural_message(units, &[], replay.atomic)];
    let has_cure = replay.failing > 0 && !tagging.is_on && tagging.families.iter().any(FamilyRow::is_confirmed);
    let has_new_names = tagging.renamed > 0;
    let message_if = |applies: bool, id| applies.then(|| voice.message(id));
    let mut sentences: Vec<_> = replay.obstacles.iter().flat_map(|found| obstacle(voice, found)).collect();
    let proof = voice.plural_message(id, &values, replay.atomic);
    if replay.failing > 0 {
        sentences.splice(..0, [proof].into_iter().chain(message_if(has_cure, "replay.fails.rest")));
    } else if replay.atomic > 0 || sentences.is_empty() {
        sentences.push(proof);
    }
    sentences.extend(message_if(replay.may_drop_multi, "replay.dropMulti"));
    sentences.extend(load(voice, tagging));
    sentences.extend(message_if(replay.builds_names && has_new_names, "replay.buildsNames"));
    sentences.push(to_split(voice, replay));
    sentences.extend(replay.hot_key.as_ref().map(|(key, share)| {
        voice.message_with(
            "replay.hotKey",
            &values![key = voice.short_key(Some(key)), share = voice.percent(Some(*share))],
        )
    }));
    Some(Sentence::new(sentences.remove(0), Text::join(sentences)))
}

/// What it is, and its cure.
fn obstacle(voice: &Voice, Obstacle { kind, count, example }: &Obstacle) -> [Text; 2] {
    let values = values![n = *count, key = voice.short_key(Some(&label(example)))];
    ["", ".cure"].map(|part| voice.plural_message(&format!("obstacle.{}{part}", kind.id()), &values, *count))
}

/// Whether commands may link keys that the recording does not show together.
pub(super) fn lacks_units(voice: &Voice) -> bool {
    replayed(voice).is_some_and(|(_, replay)| replay.obstacles.iter().any(|obstacle| obstacle.kind.hides_units()))
}

/// What the tags cost: the share of the fullest master, if one tag holds a whole set or the masters are uneven.
fn load(voice: &Voice, tagging: &TaggingReport) -> Option<Text> {
    let redis = &voice.report.redis;
    let fullest = redis.masters.iter().rev().max_by(|one, other| one.weight.total_cmp(&other.weight))?;
    let has_one_tag = |row: &&FamilyRow| matches!(row.reason, FamilyReason::OneTag | FamilyReason::Prefixed);
    let tag =
        tagging.families.iter().filter(has_one_tag).find_map(|row| row.group.as_ref()).filter(|_| tagging.renamed > 0);
    let is_uneven = matches!(answer(voice.report), RedisAnswer::LiteralKeys(Balance::Uneven | Balance::HotTag));
    let values = values![
        tag = voice.short_key(tag.map(|group| &*group.name)),
        n = tag.map_or(0, |group| group.keys),
        share = voice.percent(fullest.share),
        of = super::headline::unit(voice)
    ];
    (tag.is_some() || is_uneven)
        .then(|| voice.message_with(if tag.is_some() { "replay.oneTag" } else { "replay.load" }, &values))
}

fn to_split(voice: &Voice, replay: &Replay) -> Text {
    if replay.to_split.is_empty() {
        return Text::default();
    }
    voice.message_with("replay.split", &values![commands = replay.to_split.join(", ")])
}

pub(super) fn caveat(voice: &Voice) -> Text {
    let Some((tagging, replay)) = replayed(voice) else { return Text::default() };
    let may_be_of_cluster = tagging.renamed == 0 && replay.failing == 0 && replay.is_clear();
    Text::join([
        voice.message(if may_be_of_cluster { "replay.ofCluster" } else { "replay.rarePaths" }),
        voice.count_if_any("replay.unknown", replay.unknown_commands),
    ])
}
