//! A conclusion, with the values that its sentences and commands need.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};
use serde::Serialize;

/// A conclusion from the observations.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
pub struct Finding {
    /// Listed in `docs/cluster-output.md`.
    pub id: &'static str,
    /// The panel that shows it.
    pub panel: &'static str,
    /// `off` for a problem, `luck` for a risk, `on` if healthy, `random` if the data cannot tell.
    pub tone: &'static str,
    /// `certain` if the output shows it, `likely` if it is the usual cause, `possible` if several causes fit.
    pub confidence: &'static str,
    /// The topic that it is about.
    pub topic: Option<String>,
    /// Ids of further sentences.
    #[serde(skip)]
    pub(crate) remarks: Vec<&'static str>,
    /// Ids of what to do next, separated by spaces.
    #[serde(skip)]
    pub(crate) steps: &'static str,
    /// `n` selects singular or plural. The last value of a name counts.
    #[serde(skip)]
    pub(crate) values: Vec<(&'static str, Value)>,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Value {
    Count(u64),
    Share(f64),
    Ratio(f64),
    Text(String),
    Key(String),
    /// The id of a metric.
    Unit(String),
    Client(String),
}

impl Finding {
    /// A problem that the output shows for certain.
    pub(crate) fn new(panel: &'static str, id: &'static str) -> Self {
        Self { id, panel, tone: "off", confidence: "certain", ..Self::default() }
    }

    pub(super) fn about(panel: &'static str, topic: &str) -> Self {
        Self { topic: Some(topic.into()), ..Self::new(panel, "") }
    }

    /// Problems come first. Of healthy findings the group's does, because it covers all topics.
    pub(super) fn rank(&self) -> u64 {
        match (self.tone, self.panel) {
            ("off", _) => 0,
            ("luck", _) => 1,
            ("on", "consumers") => 2,
            (_, "mapping" | "producer") => 5,
            ("on", _) => 3,
            _ => 4,
        }
    }

    pub(super) fn problem(&mut self, id: &'static str, confidence: &'static str, steps: &'static str) -> &mut Self {
        (self.id, self.confidence, self.steps) = (id, confidence, steps);
        self
    }

    pub(super) fn healthy(&mut self, id: &'static str) -> &mut Self {
        (self.id, self.tone) = (id, "on");
        self
    }

    pub(super) fn undecided(&mut self, id: &'static str, steps: &'static str) -> &mut Self {
        (self.id, self.tone, self.steps) = (id, "random", steps);
        self
    }

    #[inline(never)]
    pub(super) fn remark(&mut self, id: &'static str) -> &mut Self {
        self.remarks.push(id);
        self
    }

    #[inline(never)]
    pub(super) fn set(&mut self, name: &'static str, value: Value) -> &mut Self {
        self.values.push((name, value));
        self
    }

    #[inline(never)]
    pub(super) fn count(&mut self, name: &'static str, value: u64) -> &mut Self {
        self.set(name, Value::Count(value))
    }

    #[inline(never)]
    pub(super) fn share(&mut self, name: &'static str, part: u64, whole: u64) -> &mut Self {
        self.set(name, Value::Share(part as f64 / whole.max(part).max(1) as f64))
    }

    #[inline(never)]
    pub(super) fn text(&mut self, name: &'static str, text: &str) -> &mut Self {
        self.set(name, Value::Text(text.into()))
    }

    pub(super) fn unit(&mut self, id: &str) -> &mut Self {
        self.set("unit", Value::Unit(id.into()))
    }

    /// Sets `top`, `max`, `total`, `share` and `ratio`.
    pub(super) fn stats(&mut self, stats: super::Stats) -> &mut Self {
        self.text("top", &stats.top.to_string()).count("max", stats.max).count("total", stats.total);
        self.share("share", stats.max, stats.total).set("ratio", Value::Ratio(stats.skew()))
    }

    /// The first few items, and their number as `n`.
    pub(super) fn list(&mut self, name: &'static str, count: usize, item: &dyn Fn(usize) -> String) -> &mut Self {
        let mut items: Vec<_> = (0..count.min(8)).map(item).collect();
        if count > items.len() {
            items.push("…".into());
        }
        self.count("n", count as u64).text(name, &items.join(", "))
    }

    pub(super) fn numbers(&mut self, name: &'static str, numbers: &[usize]) -> &mut Self {
        self.list(name, numbers.len(), &|index| numbers[index].to_string())
    }
}
