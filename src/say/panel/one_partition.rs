//! A request for a wider sample, in place of a panel that would take one partition's records for the whole topic.

use alloc::{vec, vec::Vec};

use super::{PanelText, SaidFix, Sentence, Voice};
use crate::report::fix::command::sample;

pub(super) const TEXT: PanelText = PanelText { headline, fixes, ..super::missing::TEXT };

fn headline(voice: &Voice) -> Sentence {
    let Some((topic, coverage)) = voice.report.biased_sample() else { return Sentence::default() };
    let values = voice.coverage_values(topic, coverage);
    Sentence::new(voice.say("sample.onePartition", &values), voice.say("sample.onePartition.rest", &values))
}

fn fixes(voice: &Voice) -> Vec<SaidFix> {
    let Some((topic, _)) = voice.report.biased_sample() else { return Vec::new() };
    let [title, not] = ["observed.step.sample-all", "sample.onePartition.note"].map(|id| voice.words.text(id));
    vec![SaidFix::step("sample-all".into(), title, sample(&topic.name, None), not)]
}
