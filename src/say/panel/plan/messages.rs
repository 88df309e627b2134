//! Fills in the messages of the Plan and Lag panels, which all use one set of placeholders with the plan's numbers.

use alloc::vec::Vec;

use crate::{
    report::{
        kind::PlanReason,
        panel::plan::assumes_even_load,
        plan::{LagReport, PlanReport},
    },
    say::{LegendEntry, Note, Sentence, Text, Voice, legend::Swatch, words::Value},
};

/// Whether a message applies, and its id. A list of these describes a paragraph, sentence by sentence.
pub(in crate::say::panel) type Conditional<'a> = (bool, &'a str);

/// The name and value of each placeholder. A *share* is a percentage of all records of the topic.
///
/// A number that the plan lacks gets a default, such as 0 for an unknown rate. Callers must not use a message that would show it.
type Placeholders = Vec<(&'static str, Value)>;

/// A plan, and a formatter for any `plan.*` message of `messages/plan.en.json`, with the common placeholders already filled in.
pub(in crate::say::panel) struct PlanMessages<'a> {
    pub voice: &'a Voice<'a>,
    pub plan: &'a PlanReport,
    placeholders: Placeholders,
}

impl<'a> PlanMessages<'a> {
    /// `None` if the report has no plan, as when the input has only record counts and no keys.
    pub fn new(voice: &'a Voice<'a>) -> Option<Self> {
        let plan = voice.report.plan.as_deref()?;
        let mut placeholders = recommendation_values(voice, plan);
        placeholders.extend(comparison_values(voice, plan));
        placeholders.extend(traffic_values(voice, plan));
        placeholders.extend(capacity_values(voice, plan));
        placeholders.extend(lag_values(voice, plan.lag.as_ref().unwrap_or(&LagReport::default())));
        Some(Self { voice, plan, placeholders })
    }

    /// Formats a message with the common placeholders.
    pub fn say(&self, id: &str) -> Text {
        self.say_with(id, &[])
    }

    /// Formats a message with additional placeholders, which override common ones of the same name.
    pub fn say_with(&self, id: &str, values: &[(&'static str, Value)]) -> Text {
        // Of two values with the same name, the first is used.
        self.voice.message_with(id, &[values, &self.placeholders].concat())
    }

    /// Formats the messages that apply, in order.
    pub fn say_applicable(&self, messages: &[Conditional]) -> Vec<Text> {
        messages.iter().filter(|(applies, _)| *applies).map(|(_, id)| self.say(id)).collect()
    }

    pub fn sentence(&self, lead: &str, rest: &str) -> Sentence {
        Sentence::new(self.say(lead), self.say(rest))
    }

    /// Why an even spread is assumed, the `limits` that apply, and how many keys were skipped.
    pub fn caveat(&self, limits: &[Conditional]) -> Text {
        let assumptions = [
            (self.plan.reason == PlanReason::EvenSpread, "plan.reason.even-spread"),
            (self.plan.reason == PlanReason::SmallSample, "plan.reason.small-sample"),
        ];
        let skipped = self.voice.count_if_any("say.leftOut", self.voice.report.keys.skipped_keys);
        Text::join(self.say_applicable(&[&assumptions, limits].concat()).into_iter().chain([skipped]))
    }

    pub fn legend_entry(&self, swatch: Swatch, id: &str) -> LegendEntry {
        LegendEntry { swatch: swatch.id(), text: self.say(id).plain() }
    }

    /// Whether the plan computes the load from the keys. It assumes an even spread instead if no key has a known partition, or if there
    /// are only a few keys that each occur once.
    pub fn uses_key_load(&self) -> bool {
        !assumes_even_load(self.plan)
    }

    /// A list with the "Assumptions" note, unless that would be empty. `introduction` has its first paragraphs.
    pub fn notes_on_assumptions(&self, introduction: &[Conditional]) -> Vec<Note> {
        let ignores_other_topics = !self.voice.report.is_single();
        let includes_spread_records = self.plan.spread_share > 0.0 && self.uses_key_load();
        let mut body = self.say_applicable(introduction);
        body.extend(self.say_applicable(&[
            // "Only the load of TOPIC is counted, as if the group read no other topic."
            (ignores_other_topics, "plan.note.alone"),
            // "The shares include the 10% of records that the client spreads evenly, such as null keys."
            (includes_spread_records, "plan.note.spread"),
        ]));
        if body.is_empty() {
            return Vec::new();
        }
        Vec::from([Note::new("plan", self.say("plan.note.title").plain(), body)])
    }
}

/// "1 partition" or "12 partitions".
pub(super) fn partitions_phrase(voice: &Voice, count: u32) -> Text {
    voice.count_if_any("say.partitions", count)
}

/// "1 consumer" or "4 consumers".
pub(super) fn consumers_phrase(voice: &Voice, count: u32) -> Text {
    voice.count_if_any("plan.consumers", count)
}

/// The recommended partition count and its load.
fn recommendation_values(voice: &Voice, plan: &PlanReport) -> Placeholders {
    let recommended = &plan.recommended;
    let random_key_sets = plan.row(recommended.count).copied().unwrap_or_default().other_keys;
    let highest_candidate_count = plan.by_count.last().map_or(0, |row| row.count);
    Vec::from(values![
        topic = voice.topic_name(voice.report.settings.topic(plan.of)),
        // The partition count as "12" and as "12 partitions", and the group size as "4 consumers".
        count = recommended.count,
        partitions = partitions_phrase(voice, recommended.count),
        consumers = consumers_phrase(voice, recommended.consumers),
        // The busiest consumer's share with the given keys, then its 10th and 90th percentile over random key sets.
        share = voice.percent(recommended.share),
        low = voice.percent(random_key_sets.low),
        high = voice.percent(random_key_sets.high),
        last = highest_candidate_count,
        required = partitions_phrase(voice, super::headline::count_required_by_join(plan).unwrap_or(0)),
        requiredShare = voice.percent(
            super::headline::count_required_by_join(plan).and_then(|count| Some(plan.row(count)?.total_consumer_share))
        ),
    ])
}

/// What the recommendation is compared with. If the plan has no such alternative, the recommendation is the default.
fn comparison_values(voice: &Voice, plan: &PlanReport) -> Placeholders {
    let current = plan.current.unwrap_or(plan.recommended);
    let if_stable = plan.if_stable.unwrap_or(plan.recommended);
    Vec::from(values![
        // The busiest consumer's share at the current partition count: as it is, and with one more consumer.
        nowShare = voice.percent(current.share),
        oneMore = voice.percent(current.one_more_share),
        // For a plan that assumes changing keys: the count to use if the same keys recurred, and the busiest consumer's share at it.
        stable = if_stable.count,
        stableShare = voice.percent(if_stable.share),
    ])
}

/// The properties of the traffic that no partition count changes.
fn traffic_values(voice: &Voice, plan: &PlanReport) -> Placeholders {
    Vec::from(values![
        // The key with the most traffic, and its share.
        key = voice.short_key(plan.heaviest_key.as_deref()),
        heaviest = voice.percent(plan.heaviest_share),
        // The lower bound on the busiest consumer's share.
        floor = voice.percent(plan.floor),
        chartFloor = voice.percent(plan.floor / plan.chart_unit()),
        // The share that the producer spreads evenly, such as null keys.
        spread = voice.percent(plan.spread_share),
    ])
}

/// What the consumers can process.
fn capacity_values(voice: &Voice, plan: &PlanReport) -> Placeholders {
    Vec::from(values![
        // Records per second: written to the topic, and processed by one consumer. `weight` formats up to three decimals.
        rate = voice.words.weight(plan.rate.unwrap_or(0.0)),
        capacity = voice.words.weight(plan.capacity.unwrap_or(0.0)),
        // The minimum number of consumers: rate ÷ capacity, rounded up.
        needed = plan.min_consumers.unwrap_or(0),
        // The largest acceptable share for one consumer.
        limit = voice.percent(plan.limit),
        // The busiest consumer's rate divided by its capacity, at the recommended count.
        utilization = voice.percent(plan.recommended.utilization.unwrap_or(0.0)),
    ])
}

/// The results of the lag simulation.
fn lag_values(voice: &Voice, lag: &LagReport) -> Placeholders {
    let simulated_partitions = lag.by_partition.len() as u32;
    let charted_partitions = lag.drawn.len() as u32;
    Vec::from(values![
        // The simulated partitions, as "100 partitions", and the number of them that the chart shows.
        played = partitions_phrase(voice, simulated_partitions),
        drawn = charted_partitions,
        // Records per second: received by the busiest consumer, and added to the total lag. `amount` rounds all but small numbers.
        busiest = voice.words.amount(lag.busiest_rate),
        growth = voice.words.amount(lag.growth),
        // The time until the backlog is drained.
        seconds = voice.words.weight(libm::ceil(lag.drain_seconds.unwrap_or(0.0))),
    ])
}
