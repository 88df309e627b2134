//! What the page claims about a scenario, as values. This is for `tests/native/simulation.rs`, and is not part of the API.

use alloc::vec::Vec;

pub use super::fix::promise::Promise;
use super::{Voice, Words, caption::SaidCaption, fix::promise::promises, key_cards::KeyCard};
use crate::{
    report::{Fix, MAX_ROWS, Options, Report, attempt, fix::Risk, load::traits::Order, panel},
    scenario::{Scenario, TopicId},
    tone::Tone,
};

#[expect(clippy::struct_excessive_bools, reason = "independent claims")]
pub struct Claims {
    pub report: Report,
    pub is_blue: bool,
    pub is_orange: bool,
    /// Whether the headline is blue once one of the ten heaviest keys is pinned.
    pub has_blue_key: bool,
    /// Whether a figure's line about the reader's key is blue.
    pub is_yours_blue: bool,
    /// The topics that keep each key's records in order.
    pub ordered: Vec<TopicId>,
    /// One for each candidate key column.
    pub cards: Vec<CardClaims>,
    pub fixes: Vec<FixClaims>,
}

#[expect(clippy::struct_excessive_bools, reason = "independent claims")]
pub struct CardClaims {
    pub is_blue: bool,
    pub is_orange: bool,
    pub is_ordered: bool,
    /// Whether it says that it is computed without the salt.
    pub is_unsalted: bool,
}

pub struct FixClaims {
    pub fix: Fix,
    pub promises: Vec<Promise>,
    pub warns_of_order: bool,
}

impl Claims {
    /// Evaluates the open panel as the page does.
    pub fn about(mut scenario: Scenario, words: &Words) -> Option<Self> {
        scenario.take_as_given(true);
        let report = attempt(&scenario, &[], &Options::open_panel(MAX_ROWS), usize::MAX)?;
        let voice = Voice::new(&report, words).conditional();
        let is_headline_blue = |key| report.answer_about(key).tone == Tone::Good;
        let tone = report.result(report.panel()).tone;
        let is_blue = tone == Tone::Good || is_headline_blue(None);
        let has_blue_key = report.keys.rows.iter().take(10).any(|key| is_headline_blue(Some(key.id)));
        let mut ordered = Vec::new();
        for topic in voice.topics() {
            ordered.extend((topic.load.traits.order == Order::PerKey).then_some(topic.id));
        }
        let cards = report.load.candidates.iter().zip(KeyCard::all(&voice)).map(|(candidate, card)| CardClaims {
            is_blue: card.sign == Tone::Good.glyph(),
            is_orange: card.sign == Tone::Problem.glyph(),
            is_ordered: candidate.load.traits.order == Order::PerKey,
            is_unsalted: card.note == voice.message("candidates.card.unsalted").plain(),
        });
        let is_yours_blue = SaidCaption::of(&voice).your_sign == Tone::Good.glyph();
        let fixes = panel::offered(&report).into_iter().map(|fix| FixClaims {
            fix: fix.clone(),
            promises: promises(&voice, fix),
            warns_of_order: fix
                .risks
                .iter()
                .copied()
                .any(|risk| matches!(risk, Risk::SaltOrder | Risk::KeyOrder | Risk::OldRecords)),
        });
        let (cards, fixes) = (cards.collect(), fixes.collect());
        let is_orange = tone == Tone::Problem;
        Some(Self { report, is_blue, is_orange, has_blue_key, is_yours_blue, ordered, cards, fixes })
    }
}
