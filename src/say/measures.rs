//! The numbers under the charts, and what the strokes and tints of these mean.

use alloc::{
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};
use serde::Serialize;

use super::Voice;
use crate::{
    report::{Report, load::TopicLoad},
    scenario::Panel,
};

/// A number under a chart.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidMeasure {
    /// Its name, which never changes.
    pub id: &'static str,
    /// What it is of.
    pub label: String,
    /// That of topic A and that of topic B, or one for both.
    pub values: Vec<String>,
}

/// What a stroke or a tint of a chart means.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct LegendEntry {
    /// The classes of its swatch; empty where it speaks of the whole chart.
    pub swatch: &'static str,
    /// The meaning.
    pub text: String,
}

impl Voice<'_> {
    /// The numbers under the charts of the open panel, where it has any.
    ///
    /// ```
    /// use copartition::{report::report, say::{Voice, Words}, scenario::{Lang, link}};
    ///
    /// let report = report(&link::read("v1:panel=load", None).0, Vec::new());
    /// let measures = Voice::new(&report, &Words::of(Lang::En)).measures();
    /// let idle = measures.iter().find(|measure| measure.id == "idle").ok_or("a measure")?;
    /// assert_eq!((idle.label.as_str(), &*idle.values), ("empty partitions", &["0 of 6".to_string(), "2 of 8".to_string()][..]));
    /// # Ok::<(), &str>(())
    /// ```
    pub fn measures(&self) -> Vec<SaidMeasure> {
        if self.observations().is_some() {
            return Vec::new();
        }
        let mut measures: Vec<_> = match self.report.panel() {
            Panel::Load => LOAD.map(|(id, value)| self.measure("load", id, self.of_load(value))).into(),
            Panel::Consumers => self.of_consumers(),
            Panel::Mapping
            | Panel::Producer
            | Panel::Alignment
            | Panel::Change
            | Panel::Trace
            | Panel::Plan
            | Panel::Lag
            | Panel::Redis => Vec::new(),
        };
        measures.retain(|measure| !self.report.keys.counted || !matches!(measure.id, "keys" | "chance"));
        measures
    }

    fn measure(&self, panel: &str, id: &'static str, values: Vec<String>) -> SaidMeasure {
        SaidMeasure { id, label: self.words.text(&format!("{panel}.{id}")), values }
    }

    fn of_load(&self, value: OfLoad) -> Vec<String> {
        self.shown_topics().map(|(_, topic, load)| value(self, load, topic.partitions)).collect()
    }

    fn of_consumers(&self) -> Vec<SaidMeasure> {
        let Report { consumers, .. } = self.report;
        let of = |n: u32, m: u32| self.say("consumers.of", &[("n", n.into()), ("m", m.into())]).plain();
        let values = [
            ("numbers", of(consumers.numbers_together, consumers.numbers)),
            ("keys", self.words.share(consumers.share_keys)),
            ("traffic", self.words.share(consumers.share_weight)),
            ("ratio", self.words.ratio(consumers.max_over_mean)),
            ("idle", of(consumers.idle, consumers.members)),
        ];
        let asked: &[&str] = match () {
            () if self.is_shared() => &["idle"],
            () if !self.is_joined() => &["ratio", "idle"],
            () => &["numbers", "keys", "traffic", "ratio", "idle"],
        };
        let values = values.into_iter().filter(|(id, _)| asked.contains(id));
        values.map(|(id, value)| self.measure("consumers", id, [value].into())).collect()
    }

    /// What the strokes and tints of the open panel's charts mean.
    ///
    /// ```
    /// use copartition::{report::report, say::{Voice, Words}, scenario::{Lang, Scenario}};
    ///
    /// let report = report(&Scenario::default(), Vec::new());
    /// let legend = Voice::new(&report, &Words::of(Lang::En)).legend();
    /// assert_eq!((legend[0].swatch, legend[0].text.as_str()), ("level", "same partition"));
    /// ```
    pub fn legend(&self) -> Vec<LegendEntry> {
        if let Some(observations) = self.observations() {
            return observations.legend();
        }
        let Report { settings, mapping, consumers, redis, .. } = self.report;
        let has_drawn = self.topics().iter().any(|(.., load)| load.random_weight > 0.0);
        let has_sides = self.is_joined() && !self.is_shared();
        let tagged = |on, off| if settings.tags { on } else { off };
        let entry = |swatch, id| Some(LegendEntry { swatch, text: self.words.text(id) });
        let topic = |swatch, id, topic| {
            Some(LegendEntry { swatch, text: self.say(id, &[("topic", self.name(topic).into())]).plain() })
        };
        let part = |id, shown: u32, all: u32| {
            let text = || self.say(id, &[("n", shown.into()), ("m", all.into())]).plain();
            (shown < all).then(|| LegendEntry { swatch: "", text: text() })
        };
        let entries = match self.report.panel() {
            Panel::Mapping if self.report.is_single() => vec![entry("", "legend.partitions")],
            Panel::Alignment | Panel::Trace if self.report.is_single() => Vec::new(),
            Panel::Consumers if settings.topics != 2 => vec![
                topic("squarea", "legend.assigned", &settings.a),
                entry("", "legend.shared").filter(|_| self.is_shared()),
                part("legend.busiest", consumers.drawn, consumers.members),
            ],
            Panel::Redis if settings.literal_keys => vec![
                entry("squarea", "legend.slot"),
                entry("", "legend.tagSlot").filter(|_| self.report.summary_rows() > 1),
                part("legend.heaviest", redis.drawn - self.report.summary_rows() as u32, redis.pairs),
            ],
            Panel::Alignment => {
                vec![entry("same", "legend.same"), entry("other", "legend.other"), entry("chance", "legend.chance")]
            }
            Panel::Load => vec![
                entry("fair", "legend.fair"),
                entry("rest", "legend.rest"),
                entry("tick", "legend.expected").filter(|_| !settings.workload.is_empty()),
                entry("drawn", "legend.drawn").filter(|_| has_drawn),
            ],
            Panel::Consumers => vec![
                topic("squarea", "legend.boxA", &settings.a),
                topic("squareb", "legend.boxA", &settings.b),
                entry("level flat", "legend.bothSides").filter(|_| has_sides),
                entry("dashed", "legend.partedSides").filter(|_| has_sides),
                entry("", "legend.shared").filter(|_| self.is_shared()),
                part("legend.busiest", consumers.drawn, consumers.members),
            ],
            Panel::Plan | Panel::Lag => self.plan().map(|plan| plan.legend()).unwrap_or_default(),
            Panel::Change => {
                vec![entry("level", "legend.stays"), entry("dashed", "legend.moves"), entry("chance", "legend.chance")]
            }
            Panel::Producer => Vec::new(),
            Panel::Trace => vec![
                entry("level", "legend.sameStep"),
                entry("dashed", "legend.otherStep"),
                entry("same", "legend.agree"),
                entry("other", "legend.elsewhere"),
                entry("much", "legend.others"),
            ],
            Panel::Redis => vec![
                topic(tagged("squarea ghost", "squarea"), "legend.squareA", &settings.a),
                topic(tagged("squareb ghost", "squareb"), "legend.squareA", &settings.b),
                entry(tagged("squarec ghost", "squarec"), "legend.squareMore")
                    .filter(|_| !settings.more_patterns.is_empty()),
                entry("dashed", "legend.twoSlots"),
                entry(tagged("ring full", "ring"), tagged("legend.ringOn", "legend.ringOff")),
                part("legend.heaviest", redis.drawn, redis.pairs),
            ],
            Panel::Mapping => {
                let [on, off] = match mapping.form {
                    "lines" => ["level", "crosses"],
                    "matrix" => ["same", "other"],
                    _ => ["bandon", "bandoff"],
                };
                vec![entry(on, "legend.level"), entry(off, "legend.crosses")]
            }
        };
        entries.into_iter().flatten().collect()
    }
}

/// A number of a topic that has so many partitions.
type OfLoad = fn(&Voice, &TopicLoad, u32) -> String;

/// The numbers under the chart of the load, by the names of their words.
const LOAD: [(&str, OfLoad); 8] = [
    ("verdict", |voice, load, _| {
        voice.words.text(&load.verdict.map_or_else(|| "load.nothing".to_string(), |id| format!("loadVerdict.{id}")))
    }),
    ("ratio", |voice, load, _| voice.words.ratio(load.max_over_mean)),
    ("busiest", |voice, load, _| {
        let Some(busiest) = load.busiest else { return voice.words.text("load.nothing") };
        let values = [("share", voice.share(load.busiest_share)), ("n", busiest.to_string().into())];
        voice.say("load.busiestValue", &values).plain()
    }),
    ("idle", |voice, load, partitions| {
        voice.say("load.idleValue", &[("n", load.idle.into()), ("m", partitions.into())]).plain()
    }),
    ("keys", |voice, load, _| voice.words.count(load.keys)),
    ("deviation", |voice, load, _| voice.words.share(load.deviation)),
    ("chance", |voice, load, _| voice.words.share(load.deviation_by_chance)),
    ("gini", |voice, load, _| voice.words.ratio(load.gini)),
];
