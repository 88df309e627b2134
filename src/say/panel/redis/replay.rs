//! The text about a recording that is replayed under the keys' new names.

use crate::{
    report::{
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
    let rest = Text::join([
        if has_cure { voice.message("replay.fails.rest") } else { Text::default() },
        load(voice, tagging).unwrap_or_default(),
        to_split(voice, replay),
    ]);
    Some(Sentence::new(voice.plural_message(id, &values, replay.atomic), rest))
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
        tag = voice.words.short_key(tag.map(|group| &*group.name)),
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
    let Some((_, replay)) = replayed(voice) else { return Text::default() };
    Text::join([voice.message("replay.rarePaths"), voice.count_if_any("replay.unknown", replay.unknown_commands)])
}
