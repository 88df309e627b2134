//! A conclusion, with the values that its sentences need.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};
use serde::Serialize;

use super::{Step, View};
use crate::observed::stats::Stats;

/// The most items that a sentence lists.
const MAX_LISTED: usize = 8;

/// What a diagnostic rule concluded from the output of a Kafka or Redis tool. It is not always a problem: see [`tone`](Self::tone).
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
pub struct Finding {
    /// The kind of finding, such as `hot-partition`. The [module documentation](crate::observed::diagnose) explains each.
    pub id: &'static str,
    /// The id of the [question](crate::scenario::Panel) that it answers: `mapping` (partition counts), `producer`, `load`, `consumers` or
    /// `redis`.
    pub panel: &'static str,
    /// The severity: `off` for a problem, `luck` for a risk that harms only some applications, `on` for no problem in what was checked,
    /// `random` if the output cannot tell.
    pub tone: &'static str,
    /// How sure a problem is: `certain` if the output shows it, `likely` if it is the usual cause, `possible` if several causes fit. It is
    /// always `certain` unless [`tone`](Self::tone) is `off`.
    pub confidence: &'static str,
    /// The name of the topic that it is about, which is empty if the output does not name it. `None` if it is not about one topic.
    pub topic: Option<String>,
    /// The id of its message, which differs from `id` where a finding has several wordings.
    #[serde(skip)]
    pub(crate) message: &'static str,
    /// The ids of further sentences.
    #[serde(skip)]
    pub(crate) remarks: Vec<&'static str>,
    #[serde(skip)]
    pub(crate) steps: Vec<Step>,
    /// The placeholders of its messages. `n` selects singular or plural, and the last value of a name wins.
    #[serde(skip)]
    pub(crate) values: Vec<(&'static str, Value)>,
    /// Whether an undecided finding points to a possible problem, and so precedes those that found none.
    #[serde(skip)]
    pub(crate) is_suspected: bool,
    /// The tables of its evidence, unless the panel has its own.
    #[serde(skip)]
    pub(crate) views: Vec<View>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Value {
    Count(u64),
    Share(f64),
    Ratio(f64),
    Seconds(f64),
    Text(String),
    Key(String),
    /// The id of a metric.
    Unit(String),
    /// The ids of clients.
    Clients(Vec<String>),
    /// The ids of rules.
    Rules(Vec<&'static str>),
}

impl Finding {
    /// The rule's outcome sets the panel, tone and confidence.
    pub(crate) fn new(id: &'static str) -> Self {
        Self { id, message: id, ..Self::default() }
    }

    /// The same values under another id.
    pub(super) fn named(&self, id: &'static str) -> Self {
        Self { id, message: id, ..self.clone() }
    }

    pub(super) fn worded(self, message: &'static str) -> Self {
        Self { message, ..self }
    }

    pub(super) fn suspected(self) -> Self {
        Self { is_suspected: true, ..self }
    }

    pub(super) fn about(self, topic: &str) -> Self {
        Self { topic: Some(topic.into()), ..self }
    }

    pub(super) fn remark(self, id: &'static str) -> Self {
        self.remark_if(true, id)
    }

    pub(super) fn remark_if(mut self, holds: bool, id: &'static str) -> Self {
        self.remarks.extend(holds.then_some(id));
        self
    }

    pub(crate) fn step(self, step: Step) -> Self {
        self.steps(Some(step))
    }

    pub(super) fn steps(mut self, steps: impl IntoIterator<Item = Step>) -> Self {
        self.steps.extend(steps);
        self
    }

    pub(super) fn view(mut self, view: View) -> Self {
        self.views.push(view);
        self
    }

    pub(super) fn set(mut self, name: &'static str, value: Value) -> Self {
        self.values.push((name, value));
        self
    }

    pub(super) fn count(self, name: &'static str, value: u64) -> Self {
        self.set(name, Value::Count(value))
    }

    pub(super) fn share(self, name: &'static str, part: u64, whole: u64) -> Self {
        self.set(name, Value::Share(part as f64 / whole.max(part).max(1) as f64))
    }

    pub(super) fn text(self, name: &'static str, text: &str) -> Self {
        self.set(name, Value::Text(text.into()))
    }

    /// A partition, slot or consumer number, which has no thousands separator.
    pub(super) fn number(self, name: &'static str, number: u64) -> Self {
        self.set(name, Value::Text(number.to_string()))
    }

    pub(super) fn key(self, name: &'static str, key: &str) -> Self {
        self.set(name, Value::Key(key.into()))
    }

    pub(super) fn unit(self, id: &str) -> Self {
        self.set("unit", Value::Unit(id.into()))
    }

    /// Sets `top`, `max`, `total`, `share` and `ratio`.
    pub(super) fn stats(self, stats: Stats) -> Self {
        let out = self.number("top", stats.top as u64).count("max", stats.max).count("total", stats.total);
        out.share("share", stats.max, stats.total).set("ratio", Value::Ratio(stats.skew()))
    }

    /// The first few items, and their number as `n`.
    pub(super) fn list(self, name: &'static str, items: impl ExactSizeIterator<Item = String>) -> Self {
        let count = items.len();
        let items: Vec<_> = items.take(MAX_LISTED).chain((count > MAX_LISTED).then(|| "…".into())).collect();
        self.count("n", count as u64).text(name, &items.join(", "))
    }

    pub(super) fn numbers(self, name: &'static str, numbers: &[usize]) -> Self {
        self.list(name, numbers.iter().map(ToString::to_string))
    }

    /// Whether it is a problem or a risk.
    #[cfg(feature = "say")]
    pub(crate) fn is_problem(&self) -> bool {
        matches!(self.tone, "off" | "luck")
    }
}
