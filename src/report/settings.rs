//! The scenario's settings, as the report states them.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{
    partitioner::{Placement, Rule, catalog::resolve},
    scenario::{Scenario, Topic, layout, link, preset},
};

/// What is set, as the controls show it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Settings {
    /// The first topic.
    pub a: TopicSettings,
    /// The second topic.
    pub b: TopicSettings,
    /// The number of topics.
    pub topics: u32,
    /// The link fields whose values are left over from an example.
    pub assumed: Vec<String>,
    /// Whether the keys are the default ones, a preset's, or generated.
    pub example_keys: bool,
    /// Whether Redis keys are hashed as typed.
    pub literal_keys: bool,
    /// The names of the data's columns; the one of plain lines has none.
    pub columns: Vec<String>,
    /// How data is drawn: `orders`, `ticks` or `uniform`; empty where it is given.
    pub workload: &'static str,
    /// How many events are drawn.
    pub events: u32,
    /// What the draws begin from.
    pub seed: u32,
    /// The exponent of Zipf's law.
    pub zipf: f64,
    /// How many keys the uniform workload has.
    pub uniform_keys: u32,
    /// How the topics are joined: `keyed`, `global`, `foreign-key`, or `none`.
    pub join: &'static str,
    /// The id of the group's assignor; `share` where it is a share group, which has none.
    pub assignor: &'static str,
    /// What happened to the group, as in a link.
    pub steps: String,
    /// How many of the steps are played.
    pub step: u32,
    /// Masters of the Redis Cluster.
    pub masters: u16,
    /// A cluster in place of those, as a link holds it; empty where there is none.
    pub layout: String,
    /// Whether hash tags are on.
    pub tags: bool,
    /// The pattern of the Redis keys that go with topic A.
    pub pattern_a: String,
    /// The pattern of the Redis keys that go with topic B.
    pub pattern_b: String,
    /// The first and the last slot that are shown.
    pub slots: [u16; 2],
    /// The patterns of further keys, joined by `;`.
    pub more_patterns: String,
    /// The open panel's id.
    pub panel: &'static str,
    /// What widths, tints and bars stand for: `traffic` or `keys`.
    pub by: &'static str,
    /// The language's id, `null` for the reader's own.
    pub lang: Option<&'static str>,
    /// The theme's id.
    pub theme: &'static str,
    /// The pinned key's id, `null` where none of the keys is pinned.
    pub pin: Option<u32>,
}

/// A topic as its controls show it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct TopicSettings {
    /// Its name.
    pub name: String,
    /// How many partitions it has.
    pub partitions: u32,
    /// The open shards that they are, as links have them; empty where ranges are equal, and where the client knows none.
    pub shards: String,
    /// The client that writes it, by the name under which it was chosen: the catalog has its hash and all else about it.
    pub client: String,
    /// The id of the key format.
    pub format: &'static str,
    /// The schema id, which one of the formats writes.
    pub schema: u32,
    /// What stands around the key in the format `pattern`.
    pub pattern: String,
    /// Records without a key of every hundred, beside those of the rows.
    pub null_share: u8,
    /// The columns that its key has.
    pub key: Vec<String>,
    /// Buckets of the salt; 0 is none.
    pub salt: u32,
    /// `all` or `hot`: which keys are salted.
    pub salted: &'static str,
}

pub(super) fn report(scenario: &Scenario, link: &str, pin: Option<u32>) -> Settings {
    let has_ranges = |topic: &Topic| topic.ranges(topic.partitions).next().is_some();
    let topic = |topic: &Topic| TopicSettings {
        name: topic.name.clone(),
        partitions: topic.partitions.get(),
        shards: if has_ranges(topic) { topic.shards.write(topic.partitions) } else { String::new() },
        client: topic.client.id().into(),
        format: topic.format.id(),
        schema: topic.schema,
        pattern: topic.pattern.clone(),
        null_share: topic.null_share,
        key: scenario.columns_of(topic),
        salt: if topic.keyed.salt > 1 { topic.keyed.salt } else { 0 },
        salted: if topic.keyed.hot_only { "hot" } else { "all" },
    };
    let draw = link::Draw::of(scenario);
    let redis = scenario.effective_redis();
    Settings {
        a: topic(&scenario.a),
        b: topic(&scenario.b),
        topics: scenario.topic_count() as u32,
        assumed: scenario.assumed.iter().map(|one| one.field().into()).collect(),
        example_keys: scenario.observed.sources.iter().all(|source| source.has_note("example"))
            && preset::has_example_keys(link),
        literal_keys: scenario.has_literal_keys(),
        columns: scenario.data.counted().map_or_else(|| scenario.data.columns().into(), |_| [String::new()].into()),
        workload: draw.workload,
        events: draw.events,
        seed: draw.seed,
        zipf: f64::from(draw.zipf) / 100.0,
        uniform_keys: draw.keys,
        join: scenario.join.id(),
        assignor: scenario.assignor_id(),
        steps: scenario.consumers.steps_text(),
        step: scenario.consumers.step as u32,
        masters: scenario.redis.masters,
        layout: scenario.redis.layout.as_ref().map(layout::write).unwrap_or_default(),
        tags: redis.tags,
        pattern_a: redis.pattern_a.clone(),
        pattern_b: redis.pattern_b.clone(),
        slots: scenario.view.slots.unwrap_or([0, crate::redis::SLOTS - 1]),
        more_patterns: redis.more_patterns.join(";"),
        panel: scenario.view.panel.id(),
        by: scenario.view.by().id(),
        lang: scenario.view.lang.map(crate::scenario::Lang::id),
        theme: scenario.view.theme.id(),
        pin,
    }
}

/// Whether it is computed here what a client does with keys: not so of people's own code, nor of what hangs on more than the key.
pub(crate) fn is_computed(client: &str) -> bool {
    let not_computed = Rule::IgnoresKey(Placement::NotComputed);
    resolve(client).is_none_or(|row| row.rule != Rule::NotComputed && row.rule != not_computed)
}
