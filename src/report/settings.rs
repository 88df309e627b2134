//! The scenario's settings, as the report states them.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{
    partitioner::{Placement, Rule, catalog::resolve},
    scenario::{Scenario, Topic, layout, link, preset},
};

/// A scenario's settings as plain, serializable values.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
#[expect(clippy::struct_excessive_bools, reason = "they are independent settings")]
pub struct Settings {
    /// The first topic.
    pub a: TopicSettings,
    /// The second topic.
    pub b: TopicSettings,
    /// The number of topics.
    pub topics: u32,
    /// Whether the scenario is the user's own (`origin=own`) rather than an example or derived from one.
    pub is_own: bool,
    /// The link fields whose values are left over from an example.
    pub assumed: Vec<String>,
    /// Whether the keys are the default ones, a preset's, or generated.
    pub example_keys: bool,
    /// Whether Redis keys are hashed as typed.
    pub literal_keys: bool,
    /// Whether the key set is declared stable. If not, a list of unique keys is a sample.
    #[serde(skip)]
    pub stable_keys: bool,
    /// The names of the data's columns. A plain list of keys has one column, whose name is empty.
    pub columns: Vec<String>,
    /// The generated workload: `orders`, `ticks` or `uniform`; empty if the data was given.
    pub workload: &'static str,
    /// The number of events to generate.
    pub events: u32,
    /// The seed of the generated workload.
    pub seed: u32,
    /// The Zipf exponent of the `ticks` workload.
    pub zipf: f64,
    /// The number of distinct keys in the `uniform` workload.
    pub uniform_keys: u32,
    /// The kind of [`Join`](crate::scenario::Join): `keyed`, `global`, `foreign-key` or `none`.
    pub join: &'static str,
    /// The id of the group's assignor; `share` for a share group.
    pub assignor: &'static str,
    /// The group's membership changes in link syntax, such as `join;leave:1`.
    pub steps: String,
    /// The number of `steps` applied.
    pub step: u32,
    /// The number of Redis masters, unless `layout` overrides it.
    pub masters: u16,
    /// The explicit cluster topology in link syntax; empty if there is none.
    pub layout: String,
    /// Whether hash tags are on.
    pub tags: bool,
    /// The pattern of the Redis keys for topic A's keys.
    pub pattern_a: String,
    /// The pattern of the Redis keys for topic B's keys; empty for literal keys.
    pub pattern_b: String,
    /// The first and last Redis slot shown.
    pub slots: [u16; 2],
    /// The additional Redis key patterns, joined with `;`.
    pub more_patterns: String,
    /// The open panel's id.
    pub panel: &'static str,
    /// What charts measure: `traffic` or `keys`.
    pub by: &'static str,
    /// The language's id; `None` for the user's preferred language.
    pub lang: Option<&'static str>,
    /// The theme's id.
    pub theme: &'static str,
    /// The pinned key's [id](super::KeyRow::id); `None` if no key is pinned.
    pub pin: Option<u32>,
}

/// A topic's settings as plain, serializable values.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct TopicSettings {
    /// The topic name.
    pub name: String,
    /// The partition count.
    pub partitions: u32,
    /// The open Kinesis shards in link syntax; empty if their hash ranges are equal or the client does not use ranges.
    pub shards: String,
    /// The producer's client id, which [`resolve`] maps to its partitioner.
    pub client: String,
    /// The id of the key format.
    pub format: &'static str,
    /// The schema id, used only by Schema Registry formats.
    pub schema: u32,
    /// The key template, used only by the format `pattern`.
    pub pattern: String,
    /// The percentage of records with a null key, in addition to any in the rows.
    pub null_share: u8,
    /// The names of the key columns.
    pub key: Vec<String>,
    /// The number of salt buckets; 0 for no salt.
    pub salt: u32,
    /// Which keys are salted: `all` or `hot`.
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
        is_own: scenario.is_own,
        assumed: scenario.assumed.iter().map(|one| one.field().into()).collect(),
        example_keys: !scenario.is_own
            && scenario.observed.sources.iter().all(|source| source.has_note("example"))
            && preset::has_example_keys(link),
        literal_keys: scenario.has_literal_keys(),
        stable_keys: scenario.plan.stable_keys,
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
