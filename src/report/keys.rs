//! The heaviest keys with their partitions, and the form of the chart that shows them.

use alloc::{borrow::Cow, string::String, vec::Vec};
use core::ops::Range;
use serde::Serialize;

use super::{AlignmentReport, consumers, context::Context, label, load, placed, share, weight};
use crate::{cache::Sliced, scenario::Scenario};

/// The keys.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Keys {
    /// The heaviest keys, heaviest first, [`MAX_ROWS`] at most; among equals the one given first.
    pub rows: Vec<KeyRow>,
    /// How many more rows there are.
    pub more: u32,
    /// Whether a row has a key for each topic, because they are keyed in different ways: then it is rows that are counted.
    pub by_row: bool,
    /// Distinct keys; records without a key are not among them, nor keys that are left out.
    pub distinct: u32,
    /// Keys that are left out, because the format of a topic cannot take them.
    pub left_out: u32,
    /// The weight of all records with a key that is not left out.
    pub weight: f64,
    /// The weight of the rows without a key.
    pub no_key_weight: f64,
    /// Whether rows are numbers of records by partition, of whose keys nothing is known, see [`Table::counted`](crate::scenario::Table::counted).
    pub counted: bool,
}

/// A key and where it goes.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct KeyRow {
    /// Stands for the key in picks: its place among the rows as they were given, from 0.
    pub id: u32,
    /// The key so that it can be shown, see [`label()`]; `null` for records without a key.
    pub key: Option<String>,
    /// The key in topic B, where the topics are keyed in different ways and it has one.
    pub key_b: Option<String>,
    /// Its weight.
    pub weight: f64,
    /// Its share of the weight of all records with a key; `null` without a key.
    pub share: Option<f64>,
    /// Its partition in topic A; `null` where it has none of its own.
    pub a: Option<u32>,
    /// Its partition in topic B.
    pub b: Option<u32>,
    /// How it comes to its partition in topic A: `at` by its hash, or by what the client does with every key; else
    /// `random`, `sticky`, `round-robin`, `refused`, `not-text`, `not-computed`, or `left-out`.
    pub way_a: &'static str,
    /// The same for topic B.
    pub way_b: &'static str,
    /// The member that has its partition of topic A; `null` where it has none of its own.
    pub member_a: Option<u32>,
    /// The same for topic B.
    pub member_b: Option<u32>,
    /// Whether both numbers are the same; `null` where one of them is missing.
    pub lines_up: Option<bool>,
    /// 0 to 4 for the heaviest keys: the hue it has wherever load is stacked.
    pub hue: Option<u8>,
    /// What it is pinned by, see [`Table::name`](crate::scenario::Table::name), where keys are drawn as lines: two of them can
    /// look alike. It is not handed on.
    #[serde(skip)]
    pub name: Option<Vec<u8>>,
}

/// How the mapping is drawn: lines, bands or the matrix, by how much there is of it.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Mapping {
    /// `lines` up to 40 keys, `bands` past that, `widest` with more than 24 partitions as well,
    /// `matrix` with more than 64; `partitions` with one topic.
    pub form: &'static str,
    /// How many bands are drawn.
    pub bands: u32,
    /// How many pairs of partitions have keys.
    pub pairs: u32,
    /// The share of the traffic, or of the keys, that the drawn bands cover.
    pub covers: f64,
}

/// Past so many keys lines become bands.
pub const MAX_LINES: u32 = 40;

/// Past so many partitions only the widest bands are drawn.
const MAX_LANES_WITH_ALL_BANDS: u32 = 24;

/// So many of them.
pub const MAX_BANDS: usize = 40;

/// Past so many partitions the matrix is drawn instead.
pub const MAX_LANES: u32 = 64;

pub(super) fn report(context: &Context, owners: &[Vec<Option<u32>>; 2], named: bool) -> Sliced<Keys> {
    let Context { scenario, places, options, budget, .. } = context;
    let (listed, part) = (options.rows, options.keys.as_ref());
    let [owners_a, owners_b] = owners;
    let is_counted = scenario.data.counted().is_some();
    let two_keys = scenario.rows.columns().len() > 1 && !is_counted;
    let no_key_weight = places.no_key.map_or(0.0, |row| weight(scenario.rows.weight(row).thousandths()));
    let hues = load::Hues::of(scenario, &scenario.a, budget)?;
    let first = part.map_or(0, |part| part.start);
    let mut rows: Vec<KeyRow> = (first..)
        .zip(places.ranked().keys_from(first))
        .take(part.map_or(listed, ExactSizeIterator::len))
        .map(|(rank, key)| KeyRow {
            id: key.id,
            key: match key.id as usize {
                row if is_counted => scenario.rows.counted_key(row).map(label),
                row if two_keys => scenario.rows.cell(row, 0).map(label),
                _ => Some(label(key.key)),
            },
            key_b: if two_keys { scenario.rows.cell(key.id as usize, 1).map(label) } else { None },
            weight: weight(key.weight),
            share: if key.left_out { None } else { share(key.weight, places.total) },
            a: key.a.shown(),
            b: key.b.shown(),
            way_a: key.way(&key.a),
            way_b: key.way(&key.b),
            member_a: consumers::owner(owners_a, key.a.at),
            member_b: consumers::owner(owners_b, key.b.at),
            lines_up: key.lines_up().filter(|_| !scenario.single),
            hue: hues.get(rank, key.key).filter(|_| !two_keys && !is_counted),
            name: if named { scenario.rows.name(key.id as usize).map(Cow::into_owned) } else { None },
        })
        .collect();
    // In a list that is cut it stands all the same; in a part it has its place, behind the keys.
    let has_no_key = |part: &Range<usize>| part.contains(&(places.keys as usize));
    if let Some(id) = places.no_key.filter(|_| part.is_none_or(has_no_key)) {
        rows.truncate(listed.saturating_sub(1));
        let [a, b] = [&scenario.a, &scenario.b].map(|topic| topic.place(None));
        rows.push(KeyRow {
            id: id as u32,
            key: None,
            key_b: None,
            weight: no_key_weight,
            share: None,
            a: placed::at(a),
            b: placed::at(b),
            way_a: a.id(),
            way_b: b.id(),
            member_a: None,
            member_b: None,
            // No join takes a record without a key, wherever it lies.
            lines_up: None,
            hue: None,
            name: None,
        });
    }
    Ok(Keys {
        more: (scenario.rows.len() - rows.len()) as u32,
        by_row: two_keys || is_counted,
        rows,
        distinct: places.keys - places.left_out,
        left_out: places.left_out,
        weight: weight(places.total),
        no_key_weight,
        counted: is_counted,
    })
}

pub(super) fn mapping(scenario: &Scenario, alignment: &AlignmentReport) -> Mapping {
    // Keys that have a place in one topic only are drawn there.
    let keys = alignment.keys + alignment.undecided;
    let lanes = scenario.a.partitions.get().max(scenario.b.partitions.get());
    let pairs = alignment.cells.len() as u32;
    let (form, bands) = match () {
        () if scenario.single => ("partitions", 0),
        () if lanes > MAX_LANES => ("matrix", 0),
        () if keys <= MAX_LINES && scenario.data.counted().is_none() => ("lines", 0),
        () if lanes <= MAX_LANES_WITH_ALL_BANDS => ("bands", pairs),
        () => ("widest", pairs.min(MAX_BANDS as u32)),
    };
    let shares = alignment.widest(scenario.view.by()).into_iter().take(bands as usize);
    let covers = shares.fold(0.0, |sum, cell| sum + alignment.share_of(cell, scenario.view.by()));
    Mapping { form, bands, pairs, covers }
}
