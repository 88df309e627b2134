//! What else the records could be keyed by, and what each would do to the load of both topics.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use crate::{
    cache::{Budget, Sliced},
    report::routed::Routed,
    scenario::{Keyed, Scenario, Topic},
    skew,
};

/// A way to key both topics, and the load that it gives.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct ChoiceRow {
    /// The columns of the key.
    pub key: Vec<String>,
    /// Buckets of the salt; 0 is none.
    pub salt: u32,
    /// `all` or `hot`: which keys are salted.
    pub salted: &'static str,
    /// Whether `a`, `b` or `both` are keyed so now; empty where neither is.
    pub now: &'static str,
    /// Different keys in topic A.
    pub keys: u32,
    /// The load of topic A's busiest partition ÷ the mean load, without null keys; `null` where no load is certain.
    pub ratio_a: Option<f64>,
    /// The same of topic B.
    pub ratio_b: Option<f64>,
    /// The busiest partition's share of topic A's load, without null keys.
    pub busiest_a: Option<f64>,
    /// The same of topic B.
    pub busiest_b: Option<f64>,
    /// The skew of topic A as the Load panel would show it, including null keys that go to one partition.
    pub a: Skew,
    /// The same of topic B.
    pub b: Skew,
}

/// How uneven a topic's load is; `null` where no load is certain.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
pub struct Skew {
    /// The load of the busiest partition ÷ the mean load.
    pub ratio: Option<f64>,
    /// The busiest partition's share of the load.
    pub busiest: Option<f64>,
}

impl Skew {
    fn of(load: &skew::Load) -> Self {
        Self { ratio: load.max_over_mean(), busiest: load.busiest().map(|(_, share)| share) }
    }
}

/// Twice the partitions, as one of the Load panel's options.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct CountChoice {
    /// The partition count.
    pub count: u32,
    /// The busiest partition's share at that count.
    pub busiest_share: f64,
}

/// Salts that are tried on the keys of today.
const SALTS: [(u32, bool); 3] = [(4, true), (16, true), (4, false)];

/// Up to so many rows two columns are put together, and up to a fifth of that all keys are salted: more would hold the page up.
const MANY: usize = 100_000;

pub(in crate::report) fn report(scenario: &Scenario, budget: &Budget) -> Sliced<Vec<ChoiceRow>> {
    let names = scenario.data.columns();
    let (many, far) = (scenario.data.len() > MANY, scenario.data.len() > MANY / 5);
    let [a, b] = [&scenario.a, &scenario.b].map(|topic| Keyed { columns: scenario.columns_of(topic), ..topic.keyed });
    let mut all: Vec<Keyed> = Vec::new();
    let mut add = |columns: &[String], salt: u32, hot_only: bool| {
        let salt = if salt < 2 { 0 } else { salt };
        let keyed = Keyed { columns: columns.into(), salt, hot_only: hot_only && salt > 0 };
        if !all.contains(&keyed) {
            all.push(keyed);
        }
    };
    for keyed in [&a, &b] {
        add(&keyed.columns, keyed.salt, keyed.hot_only);
    }
    for name in names.chunks(1) {
        add(name, 0, false);
    }
    if let (Some(both), false) = (names.get(..2), many) {
        add(both, 0, false);
    }
    for (salt, hot_only) in SALTS.into_iter().filter(|(_, hot_only)| *hot_only || !far) {
        add(&a.columns, salt, hot_only);
    }
    all.into_iter().map(|keyed| row(scenario, keyed, [&a, &b], budget)).collect()
}

fn row(scenario: &Scenario, keyed: Keyed, now: [&Keyed; 2], budget: &Budget) -> Sliced<ChoiceRow> {
    let unsalted = keyed.salt < 2;
    let is_now = now.map(|one| {
        let salted_alike = one.salt.max(1) == keyed.salt.max(1) && (unsalted || one.hot_only == keyed.hot_only);
        one.columns == keyed.columns && salted_alike
    });
    let load = |topic: &Topic| {
        let routed = Routed::new(&scenario.data, &Topic { keyed: keyed.clone(), ..topic.clone() }, budget)?;
        Ok((routed.keys as u32, Skew::of(&routed.load), Skew::of(&routed.with_null_keys(topic))))
    };
    let (a, b) = (load(&scenario.a)?, load(&scenario.b)?);
    Ok(ChoiceRow {
        key: keyed.columns,
        salt: keyed.salt,
        salted: if keyed.hot_only { "hot" } else { "all" },
        now: match is_now {
            [true, true] => "both",
            [true, false] => "a",
            [false, true] => "b",
            _ => "",
        },
        keys: a.0,
        ratio_a: a.1.ratio,
        ratio_b: b.1.ratio,
        busiest_a: a.1.busiest,
        busiest_b: b.1.busiest,
        a: a.2,
        b: b.2,
    })
}
