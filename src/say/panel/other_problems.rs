//! Links from a panel to the problems that other panels have found, so that one good answer is not taken for a healthy topic.

use alloc::vec::Vec;

use crate::{
    report::Report,
    say::{SaidNext, Voice},
    scenario::{Panel, Setting},
    tone::Tone,
};

/// Links to those of the Mapping, Load and Consumers panels that found a problem, each labelled with that panel's headline.
///
/// It is empty unless the open panel's answer is good.
pub(super) fn find(voice: &Voice) -> Vec<SaidNext> {
    let Report { answer, keys, settings, .. } = voice.report;
    // One key with at most one record: the user only looks up its partition. That key has all the load, which is not a problem.
    let is_single_key_lookup = keys.distinct == 1 && keys.weight <= 1.0;
    if answer.severity != Tone::Good || answer.tone == Tone::Problem || is_single_key_lookup {
        return Vec::new();
    }
    let mut candidates = Vec::from([Panel::Mapping, Panel::Load]);
    // A group size that is left over from an example says nothing about the user's group.
    let knows_group_size = !settings.is_assumed(Setting::Consumers);
    if !voice.report.is_single() && knows_group_size {
        candidates.push(Panel::Consumers);
    }
    let mut problems: Vec<_> = candidates
        .into_iter()
        .filter(|other| *other != voice.panel && voice.report.result(*other).tone == Tone::Problem)
        .map(|other| SaidNext { panel: other.id(), text: voice.sentence_of(other).lead.plain() })
        .collect();
    // If no key has a fixed partition, the Mapping and Consumers panels have the same headline. One link is enough.
    problems.dedup_by(|next, previous| next.text == previous.text);
    problems
}
