//! The text about complete keys that share a part, and about the hash tags that would rename them.

use alloc::string::ToString;

use crate::{
    report::redis::TaggingReport,
    say::{Sentence, Text, Voice, ranges::number_or_dash},
    scenario::tagging::MAX_TAGGED_KEYS,
};

/// Whether the groups are each in one slot; `None` if no keys share the part.
pub(super) fn headline(voice: &Voice) -> Option<Sentence> {
    let tagging = voice.report.redis.tagging.as_deref()?;
    let &TaggingReport { groups, split, .. } = tagging;
    // A split group may be too light to be listed.
    let mut charted_first = voice.report.charted_groups().into_iter().chain(&tagging.rows);
    let example = charted_first.find(|group| group.slot.is_none() == (split > 0));
    let (lead, rest) = match (tagging.renamed > 0, split) {
        _ if groups == 0 => return None,
        (true, 0) => ("groups.together.would", "groups.together.would.rest"),
        (false, 0) => ("groups.together", "groups.together.rest"),
        (true, _) => ("groups.split.would", "groups.split.would.rest"),
        (false, _) => (
            if split == groups { "groups.split.all" } else { "groups.split" },
            if tagging.is_picked { "groups.split.fails" } else { "groups.split.rest" },
        ),
    };
    let values = values![
        n = split,
        m = groups,
        part = voice.words.short_key(example.map(|group| &*group.name)),
        slot = example.and_then(|group| group.slot).unwrap_or(0).to_string()
    ];
    let rest = if example.is_some() { rest } else { "literal.placed.rest" };
    Some(Sentence::new(voice.plural_message(lead, &values, groups), voice.message_with(rest, &values)))
}

/// That the tag which is being tried would overload a master.
pub(super) fn hot_tag(voice: &Voice) -> Option<Sentence> {
    let redis = &voice.report.redis;
    let tag = redis.what_if().and(redis.hot_tags.first())?;
    let values = values![
        tag = voice.words.short_key(Some(&tag.tag)),
        n = tag.keys,
        m = redis.input_keys(),
        share = voice.percent(tag.share),
        slot = tag.slot.to_string(),
        master = number_or_dash(tag.master),
        masterShare = voice.percent(tag.master.and_then(|master| redis.masters.get(usize::from(master))?.share)),
        of = super::headline::unit(voice)
    ];
    let lead = if redis.is_weighted() { "groups.hot.traffic" } else { "groups.hot" };
    Some(Sentence::new(voice.message_with(lead, &values), voice.message_with("groups.hot.rest", &values)))
}

/// The keys that the grouping leaves out, tags that would change, and new names that are not unique.
pub(super) fn caveat(voice: &Voice) -> Text {
    let redis = &voice.report.redis;
    if voice.report.settings.literal_keys && redis.input_keys() as usize > MAX_TAGGED_KEYS {
        return voice.message("issue.too-many-to-tag");
    }
    let Some(tagging) = redis.tagging.as_deref() else { return Text::default() };
    let is_asked = tagging.is_picked || tagging.renamed > 0;
    if redis.input_keys() < 2 || (redis.command.is_typed() && !is_asked) {
        return Text::default();
    }
    let is_one_part = tagging.families.is_empty();
    let unshared = if is_one_part { "groups.none.part" } else { "groups.none" };
    Text::join([
        voice.count_if_any("groups.collisions", tagging.collisions),
        voice.count_if_any("groups.retagged", tagging.retagged),
        if tagging.groups == 0 && tagging.question().is_none() && tagging.is_from_names {
            voice.message(unshared)
        } else {
            Text::default()
        },
        voice.count_if_any("groups.withoutPart", if is_one_part { tagging.without_part } else { 0 }),
    ])
}
