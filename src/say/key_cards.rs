//! The result on the card of a candidate key column.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{Voice, panel::load::candidates, reservation};
use crate::{
    report::load::{KeyCandidate, traits::Order},
    tone::Tone,
};

#[derive(Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
pub struct KeyCard {
    pub sign: &'static str,
    /// The skew, or the reservation about it.
    pub result: String,
    /// What the key keeps in order.
    pub note: String,
}

impl KeyCard {
    pub(crate) fn all(voice: &Voice) -> Vec<Self> {
        voice.report.load.candidates.iter().map(|candidate| Self::of(voice, candidate)).collect()
    }

    fn of(voice: &Voice, candidate: &KeyCandidate) -> Self {
        let (load, reservation) = (candidate.load.all_traffic(), voice.report.reservation_about_column(candidate));
        let tone = match (candidate.has_hot_partition(), reservation) {
            (None, _) => Tone::Undecided,
            (Some(_), Some(_)) => Tone::Risk,
            (Some(true), None) => Tone::Problem,
            (Some(false), None) => Tone::Good,
        };
        let column = candidates::name(&voice.clone().with_whole_names(), candidate);
        let values = values![ratio = voice.words.ratio(load.max_over_mean), column = column];
        let say = |id| voice.message_with(id, &values).plain();
        let result = reservation.map(|reservation| reservation::label(voice, reservation).plain());
        let is_salted = voice.topics().any(|topic| topic.settings.salt > 1);
        let note = match load.traits.order {
            _ if candidate.is_incomplete => say("candidates.card.incomplete"),
            _ if is_salted && !candidate.is_key => say("candidates.card.unsalted"),
            Order::PerKey => say("candidates.card.order"),
            Order::Unique => say("candidates.card.noOrder"),
            Order::LostToSalt => say("candidates.card.salted"),
            Order::LostToPartitioner => say("candidates.card.spread"),
            Order::Unknown => String::new(),
        };
        let result = result.or_else(|| load.max_over_mean.map(|_| say("candidates.skew"))).unwrap_or_default();
        Self { sign: tone.glyph(), result, note }
    }
}
