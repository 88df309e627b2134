//! What else the records could be keyed by, and what each would do to the load of both topics.

use alloc::{rc::Rc, string::String, vec::Vec};
use serde::Serialize;

use crate::{
    report::placed::at,
    scenario::{Keyed, Scenario, Table, Topic, TopicId, hashed::Hashed, keyed::salted},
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

/// Salts that are tried on the keys of today.
const SALTS: [(u32, bool); 3] = [(4, true), (16, true), (4, false)];

/// Up to so many rows two columns are put together, and up to a fifth of that all keys are salted: more would hold the page up.
const MANY: usize = 100_000;

pub(super) fn report(scenario: &Scenario) -> Vec<ChoiceRow> {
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
    // Salts differ in nothing that is to be gathered.
    let mut plain: Vec<Plain> = Vec::new();
    all.into_iter()
        .map(|keyed| {
            let there = plain.iter().position(|plain| plain.columns == keyed.columns).unwrap_or_else(|| {
                plain.push(Plain::new(scenario, &keyed.columns));
                plain.len() - 1
            });
            row(scenario, &plain[there], keyed, [&a, &b])
        })
        .collect()
}

/// The keys of some columns without a salt.
struct Plain {
    columns: Vec<String>,
    table: Rc<Table>,
    keys: i64,
    /// In each topic how its client hashes them, the load that they give, and the weight of the null keys.
    sides: [(Rc<Hashed>, skew::Load, u64); 2],
}

impl Plain {
    fn new(scenario: &Scenario, columns: &[String]) -> Self {
        let one = scenario.data.columns().len() < 2;
        let table = if one { Rc::clone(&scenario.data) } else { scenario.data.plain(columns) };
        let sides = [(&scenario.a, TopicId::A), (&scenario.b, TopicId::B)].map(|(topic, id)| {
            let hashed = table.hashed(topic, 0, id);
            let places =
                (0..table.len()).map(|row| (hashed.at(row, topic.partitions), table.weight(row).thousandths()));
            let (mut keyed, mut null) = (0_u64, 0_u64);
            for row in (0..table.len()).filter(|row| !hashed.is_left_out(*row)) {
                let sum = if hashed.has_key(row) { &mut keyed } else { &mut null };
                *sum = sum.saturating_add(table.weight(row).thousandths());
            }
            (Rc::clone(&hashed), skew::load(topic.partitions, places), null.saturating_add(topic.null_weight(keyed)))
        });
        let keys = (0..table.len()).filter(|row| table.cell(*row, 0).is_some()).count() as i64;
        Self { columns: columns.into(), table, keys, sides }
    }
}

fn row(scenario: &Scenario, plain: &Plain, keyed: Keyed, now: [&Keyed; 2]) -> ChoiceRow {
    let unsalted = keyed.salt < 2;
    let is_now = now.map(|one| {
        let salted_alike = one.salt.max(1) == keyed.salt.max(1) && (unsalted || one.hot_only == keyed.hot_only);
        one.columns == keyed.columns && salted_alike
    });
    let load = |topic: &Topic, (hashed, load, null): &(Rc<Hashed>, skew::Load, u64)| {
        let (count, mut load) = (topic.partitions, load.clone());
        let written = topic.written();
        let place = |key: &[u8]| Some(topic.place(Some(&written.bytes(key).ok()?)));
        let more = salted(&plain.table, &keyed, count, |row, bucket, weight| {
            let way = bucket.map_or_else(|| hashed.way(row, count), place);
            let Some(part) = way.and_then(at).and_then(|at| load.partitions.get_mut(at as usize)) else { return };
            // Sums of weights fit.
            part.weight = match bucket {
                Some(_) => part.weight + weight.thousandths(),
                None => part.weight - weight.thousandths(),
            };
        });
        let keyed = Skew::of(&load);
        // Some clients send every null key to one partition, and no salt moves those.
        if let Some(part) = at(topic.place(None)).and_then(|at| load.partitions.get_mut(at as usize)) {
            part.weight = part.weight.saturating_add(*null);
        }
        ((plain.keys + more) as u32, keyed, Skew::of(&load))
    };
    let a = load(&scenario.a, &plain.sides[0]);
    let b = load(&scenario.b, &plain.sides[1]);
    ChoiceRow {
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
    }
}
