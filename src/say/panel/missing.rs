//! A question, in place of any panel that needs a value which the user's own scenario has not set.

use alloc::{format, string::String, vec, vec::Vec};

use super::{Panel, PanelText, SaidFix, Sentence, Text, Voice};
use crate::{report::missing::MEMBERS, say::Piece};

pub(super) const TEXT: PanelText = PanelText {
    headline,
    fixes,
    next: |_| Vec::new(),
    subject: |voice| voice.shown_topics().map(|(_, topic, _)| voice.name(topic)).collect::<Vec<_>>().join("; "),
    mark: |_, _| None,
    ..super::DEFAULT
};

fn headline(voice: &Voice) -> Sentence {
    let (report, missing) = (voice.report, voice.report.missing_in(voice.panel));
    let counts = missing.iter().filter(|field| **field != MEMBERS).count() as u32;
    let lead = match voice.only_key() {
        // A plan can do without keys.
        _ if report.is_empty() && !matches!(voice.panel, Panel::Plan | Panel::Lag) => return voice.nothing(),
        Some(key) if matches!(voice.panel, Panel::Mapping | Panel::Trace) => voice.key_lead(key, "…".into()),
        _ if counts == 0 => voice.say("own.ask.members", &[]),
        _ if missing.contains(&MEMBERS) => voice.say("own.ask.both", &[]),
        _ => voice.say(if report.is_single() { "own.ask.count" } else { "own.ask.counts" }, &[]),
    };
    let offers_pair = voice.panel == Panel::Mapping && report.is_single();
    Sentence::new(lead, if offers_pair { compare(voice).into() } else { Text::default() })
}

fn compare(voice: &Voice) -> Piece {
    let set = [["topics", "2"], ["a", "6"], ["b", "8"], ["join", "keyed"]].map(|edit| edit.map(String::from)).into();
    Piece::Set { set, text: voice.words.text("own.compare"), title: voice.words.text("own.compare.title") }
}

fn fixes(voice: &Voice) -> Vec<SaidFix> {
    if voice.report.missing_in(voice.panel) == [MEMBERS] {
        return Vec::new();
    }
    let command = format!("kafka-topics.sh {} --describe", crate::report::panel::cluster_output::BROKER);
    let [title, not] = ["own.describe", "own.describe.note"].map(|id| voice.words.text(id));
    vec![SaidFix::step("describe".into(), title, command, not)]
}
