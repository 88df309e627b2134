//! The list of keys with their partitions, heaviest first, and the layout of the mapping chart.
//!
//! `Scenario::data` is the input with all its columns, and `Scenario::rows` is the table of keys that is taken from it. A [`KeyRow`] is the
//! result for one row of that table.
//!
//! Some public fields have other names than the code uses: `way` is a placement, `member` a consumer, `lines_up` a match, `left_out`
//! skipped, and `form` a layout.

use alloc::{borrow::Cow, string::String, vec::Vec};
use serde::Serialize;

use super::{
    AlignmentReport,
    consumers::{self, Owners},
    context::Context,
    flows::Flows,
    label, load,
    placed::{Placed, Placements, fixed_partition},
    share, weight,
};
use crate::report::kind::{MappingLayout, PlacementKind};
use crate::{
    cache::Resumable,
    partitioner::{Partitioner, Rule, catalog::facts::common_defaults},
    scenario::Scenario,
};

/// The scenario's keys with their partitions, and totals for all keys. The *heaviest* keys are those with the most
/// [traffic](KeyRow::weight).
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Keys {
    /// The keys, most traffic first, with ties in input order. The row of the null key, if any, is last.
    ///
    /// [`report`](super::report()) lists at most [`MAX_ROWS`](super::MAX_ROWS).
    pub rows: Vec<KeyRow>,
    /// The number of keys omitted from `rows`; 0 if it is complete.
    pub more: u32,
    /// Whether the report's numbers of keys count entries of [`Scenario::rows`] that are not single distinct keys.
    ///
    /// If topics A and B have different key columns or salts, an entry is a pair of keys, so a key that is in three pairs counts three
    /// times. If the input is [`counted`](Self::has_only_record_counts), an entry is a number of records.
    ///
    /// `byRow` in JSON.
    #[serde(rename = "byRow")]
    pub counts_rows: bool,
    /// The number of distinct keys, excluding the null key and skipped keys.
    pub distinct: u32,
    /// The number of keys skipped because the key format of topic A or B rejects them.
    ///
    /// `leftOut` in JSON.
    #[doc(alias = "skipped")]
    #[serde(rename = "leftOut")]
    pub skipped_keys: u32,
    /// The total traffic ([`KeyRow::weight`]) of all keys, excluding the null key and skipped keys.
    pub weight: f64,
    /// The traffic of the input rows with a null key, in the unit of [`KeyRow::weight`]; 0 if there are none. It excludes a topic's
    /// [`null_share`](super::TopicSettings::null_share).
    #[doc(alias = "null keys")]
    pub no_key_weight: f64,
    /// Whether the rows are record counts by partition instead of keys; see [`Table::counted`](crate::scenario::Table::counted).
    ///
    /// `counted` in JSON.
    #[serde(rename = "counted")]
    pub has_only_record_counts: bool,
}

/// A key with its weight, and its partition and consumer in topics A and B.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct KeyRow {
    /// The key's id, as used by [`Pick`](super::Pick): its zero-based index in [`Scenario::rows`].
    pub id: u32,
    /// The key as its [`label()`]; `None` for the null key, and for [record counts](Keys::has_only_record_counts) without a key.
    pub key: Option<String>,
    /// The [`label()`] of the key in topic B, if the topics have different key columns or salts; otherwise, or if that key is null, `None`.
    pub key_b: Option<String>,
    /// The key's traffic in the input's own unit, such as records or bytes; 1 for a key that is listed once without a weight.
    pub weight: f64,
    /// Its share of the traffic of all keys ([`Keys::weight`]), 0 to 1; `None` for the null key, for skipped keys and without traffic.
    pub share: Option<f64>,
    /// Its partition in topic A, from 0; `None` if it has no fixed partition, in which case [`way_a`](Self::way_a) says why.
    pub a: Option<u32>,
    /// Its partition in topic B, from 0; `None` if it has no fixed partition, in which case [`way_b`](Self::way_b) says why.
    pub b: Option<u32>,
    /// How topic A's client places the key, as the id of a [`Placement`](crate::partitioner::Placement).
    ///
    /// `at` means a fixed partition. The others are `random`, `sticky`, `round-robin`, `refused`, `not-text`, `not-computed`, and
    /// `left-out` for a key that the key format of topic A or B rejects.
    #[doc(alias = "placement")]
    pub way_a: PlacementKind,
    /// How topic B's client places the key; see [`way_a`](Self::way_a).
    pub way_b: PlacementKind,
    /// The [number](super::MemberRow::member) of the consumer that reads the key in topic A.
    ///
    /// `None` without a fixed partition, for the null key, for a share group, and while the user has
    /// [yet to enter](super::Report::missing) the number of consumers.
    pub member_a: Option<u32>,
    /// The number of the consumer that reads the key in topic B; see [`member_a`](Self::member_a).
    pub member_b: Option<u32>,
    /// Whether the key has the same partition number in topics A and B; `None` with one topic, for the null key, or if either partition is
    /// not fixed.
    #[doc(alias = "matches")]
    pub lines_up: Option<bool>,
    /// The index of the key's colour in charts: its rank by traffic, 0 to 4. `None` for all other keys, and if [`Keys::counts_rows`] is true.
    ///
    /// The buckets of a salted key have the colour of the unsalted key.
    #[doc(alias = "colour")]
    pub hue: Option<u8>,
    /// The key's [exact bytes](crate::scenario::Table::name), to select it with [`View::pin`](crate::scenario::View::pin), since two labels
    /// can look alike.
    ///
    /// `None` for the null key, with one topic, and with more than [`MAX_LINES`] keys. Never serialized.
    #[serde(skip)]
    pub name: Option<Vec<u8>>,
}

/// Where a record goes in one topic: its partition if that is fixed, and how the producer chooses it.
#[derive(Clone, Copy)]
pub(crate) struct Route {
    pub partition: Option<u32>,
    pub placement: PlacementKind,
}

impl Route {
    pub(super) fn new(partition: Option<u32>, placement: PlacementKind) -> Self {
        Self { partition, placement }
    }
}

impl KeyRow {
    /// The key's route in topic A and in topic B.
    pub(crate) fn routes(&self) -> [Route; 2] {
        [Route::new(self.a, self.way_a), Route::new(self.b, self.way_b)]
    }
}

/// How the keys could be grouped for a chart that connects each key's partition in topic A to its partition in topic B.
///
/// A *band* stands for all keys with the same pair of partitions. The library's own chart has a line for each of up to [`MAX_LINES`] keys,
/// and otherwise a bar for each partition.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Mapping {
    /// How the keys are grouped for `bands` and `covers`, which need not be how a chart draws them. The first that applies is used:
    ///
    /// - `partitions`: the partitions of the only topic
    /// - `matrix`: a grid of topic A's by topic B's partitions, if either has more than [`MAX_LANES`]
    /// - `lines`: one line per key, for up to [`MAX_LINES`] keys
    /// - `bands`: one band per pair of partitions, for up to 24 partitions per topic
    /// - `widest`: the [`MAX_BANDS`] largest bands
    pub form: &'static str,
    /// The number of bands, one per pair of partitions; 0 unless `form` is `bands` or `widest`.
    pub bands: u32,
    /// The number of pairs of a partition in topic A and one in topic B that have keys: the length of [`AlignmentReport::cells`].
    pub pairs: u32,
    /// The share that the bands cover, 0 to 1: of the traffic or of the keys, as [`Settings::by`](super::Settings::by) says. 0
    /// without bands.
    pub covers: f64,
    /// Whether the chart can show each key on its own.
    #[serde(skip)]
    pub(crate) has_few_keys: bool,
    /// Whether it has room to name them too. Otherwise each partition has a count.
    #[serde(skip)]
    pub(crate) names_keys: bool,
    /// For the only key of the only topic, its partition with each other common partitioner.
    #[serde(skip)]
    pub(crate) other_partitioners: Vec<(&'static str, u32)>,
    #[serde(skip)]
    pub(crate) flows: Flows,
}

/// The maximum number of keys for which the [mapping chart](Mapping) has one line per key. More keys are summed by partition.
pub const MAX_LINES: u32 = 40;

/// The partition count of topic A or B above which only the [`MAX_BANDS`] largest bands are counted.
const MAX_LANES_WITH_ALL_BANDS: u32 = 24;

/// The maximum number of bands (pairs of partitions) in [`Mapping::bands`] if a topic has more than 24 partitions.
pub const MAX_BANDS: usize = 40;

/// The partition count of topic A or B above which [`Mapping::form`] is `matrix`.
pub const MAX_LANES: u32 = 64;

/// What one row of the scenario's table stands for.
#[derive(Clone, Copy, PartialEq)]
enum RowKind {
    /// A distinct key, the same in both topics.
    Key,
    /// Topic A's key in column 0 and topic B's in column 1, because the topics have different key columns or salts.
    KeyPair,
    /// A number of records with their partitions. It may also name a key.
    RecordCount,
}

impl RowKind {
    fn of(scenario: &Scenario) -> Self {
        if scenario.data.counted().is_some() {
            Self::RecordCount
        } else if scenario.rows.has_key_per_topic() {
            Self::KeyPair
        } else {
            Self::Key
        }
    }
}

/// The bytes that [`KeyRow::key`] and [`KeyRow::key_b`] are the labels of.
pub(super) fn names(scenario: &Scenario, row: usize) -> [Option<&[u8]>; 2] {
    let table = &scenario.rows;
    match RowKind::of(scenario) {
        RowKind::Key => [table.cell(row, 0), None],
        RowKind::KeyPair => [table.cell(row, 0), table.cell(row, 1)],
        RowKind::RecordCount => [table.counted_key(row), None],
    }
}

/// Lists the heaviest keys.
///
/// `owners` has the consumer of each partition of topics A and B. `with_exact_bytes` fills [`KeyRow::name`].
pub(super) fn report(context: &Context, owners: &Owners, with_exact_bytes: bool) -> Resumable<Keys> {
    let Context { scenario, placements, options, .. } = context;
    let mut rows = ranked_rows(context, owners, with_exact_bytes)?;
    let null_key = placements.null_key_row.map(|index| row_for_null_key(scenario, index));
    let null_key_weight = null_key.as_ref().map_or(0.0, |row| row.weight);
    if let Some(null_key) = null_key {
        // In a full list, the null key displaces the last key.
        rows.truncate(options.max_keys.saturating_sub(1));
        rows.push(null_key);
    }
    let row_kind = RowKind::of(scenario);
    Ok(Keys {
        more: (scenario.rows.len() - rows.len()) as u32,
        counts_rows: row_kind != RowKind::Key,
        rows,
        distinct: placements.accepted_keys(),
        skipped_keys: placements.skipped_keys(),
        weight: weight(placements.total_weight),
        no_key_weight: null_key_weight,
        has_only_record_counts: row_kind == RowKind::RecordCount,
    })
}

/// The listed keys except the null key, by *rank*: their position by traffic, from 0.
fn ranked_rows(context: &Context, owners: &Owners, with_exact_bytes: bool) -> Resumable<Vec<KeyRow>> {
    let Context { scenario, placements, options, budget, .. } = context;
    let row_kind = RowKind::of(scenario);
    let hues = load::Hues::of(scenario, &scenario.a, budget)?;
    let key_row = |(rank, key): (usize, Placed)| KeyRow {
        hue: if row_kind == RowKind::Key { hues.get(rank, key.key) } else { None },
        name: if with_exact_bytes { scenario.rows.name(key.id as usize).map(Cow::into_owned) } else { None },
        ..row(placements, owners, &key)
    };
    Ok(placements.ranked().keys().enumerate().take(options.max_keys).map(key_row).collect())
}

/// A key's row, without its colour and its exact bytes.
pub(super) fn row(placements: &Placements, owners: &Owners, key: &Placed) -> KeyRow {
    let [label_a, label_b] = names(placements.scenario, key.id as usize).map(|name| name.map(label));
    KeyRow { key: label_a, key_b: label_b, ..unnamed_row(placements, owners, key) }
}

/// The same without labels.
pub(super) fn unnamed_row(placements: &Placements, [owners_a, owners_b]: &Owners, key: &Placed) -> KeyRow {
    let scenario = placements.scenario;
    let thousandths = key.weight;
    KeyRow {
        id: key.id,
        key: None,
        key_b: None,
        weight: weight(thousandths),
        share: if key.is_skipped() { None } else { share(thousandths, placements.total_weight) },
        // A pair's key can be null in one topic. It may then have a partition to display, but `partition` is `None`, so it gets no
        // consumer.
        a: key.a.displayed_partition(),
        b: key.b.displayed_partition(),
        member_a: consumers::owner(owners_a, key.a.partition),
        member_b: consumers::owner(owners_b, key.b.partition),
        way_a: key.placement_kind(&key.a),
        way_b: key.placement_kind(&key.b),
        lines_up: if scenario.single { None } else { key.is_match() },
        hue: None,
        name: None,
    }
}

/// The result for the records with a null key, which are at `index` in the table of keys.
///
/// It has a partition only if the client sends them all to one.
pub(super) fn row_for_null_key(scenario: &Scenario, index: usize) -> KeyRow {
    let [a, b] = [&scenario.a, &scenario.b].map(|topic| topic.place(None));
    KeyRow {
        id: index as u32,
        key: None,
        key_b: None,
        weight: weight(scenario.rows.weight(index).thousandths()),
        share: None,
        a: fixed_partition(a),
        b: fixed_partition(b),
        way_a: a.into(),
        way_b: b.into(),
        member_a: None,
        member_b: None,
        // A record with a null key is never joined, whatever its partition.
        lines_up: None,
        hue: None,
        name: None,
    }
}

#[cfg(feature = "say")]
impl super::Report {
    /// The labels of the listed keys in both topics, which a shortened key must differ from.
    #[cfg(any(feature = "chart", feature = "say"))]
    pub(crate) fn listed_keys(&self) -> impl Iterator<Item = &str> {
        self.keys.rows.iter().flat_map(|row| [&row.key, &row.key_b]).filter_map(Option::as_deref)
    }

    /// Whether the Mapping chart has a bar for each partition of both topics.
    pub(crate) fn has_mapping_bars(&self) -> bool {
        !self.mapping.has_few_keys && !self.is_single() && self.possible().is_none()
    }

    /// The key and its partition, if the scenario is one key in one topic. The Mapping chart is then a single row of partitions.
    pub(crate) fn only_key_and_partition(&self) -> Option<(&KeyRow, u32)> {
        let [row] = &self.keys.rows[..] else { return None };
        let unlisted_keys = self.keys.more;
        let is_only_key = unlisted_keys == 0 && !self.keys.has_only_record_counts && row.key.is_some();
        if !self.is_single() || !is_only_key {
            return None;
        }
        Some((row, row.a?))
    }
}

#[cfg(feature = "say")]
impl super::Report {
    /// Whether the input is more than a list of keys that each occur once.
    #[expect(clippy::float_cmp, reason = "a key without a weight has exactly 1")]
    pub(crate) fn has_weights(&self) -> bool {
        self.keys.has_only_record_counts || self.keys.rows.iter().any(|row| row.weight != 1.0)
    }

    /// Whether Mapping has 21 to 40 lines whose width is their traffic.
    pub(crate) fn has_traffic_widths(&self) -> bool {
        let is_crowded = self.mapping.has_few_keys && !self.mapping.names_keys && !self.is_single();
        is_crowded && self.has_weights() && self.settings.by == crate::scenario::Measure::Traffic
    }

    /// Whether Alignment has a mark for each key.
    pub(crate) fn has_key_marks(&self) -> bool {
        self.alignment.keys <= MAX_LINES && !self.keys.has_only_record_counts
    }

    /// Whether the Mapping chart of one topic gives each partition's share. Very many have shares only in groups.
    pub(crate) fn has_partition_shares(&self) -> bool {
        self.has_weights() && self.load.a.partitions_per_bar() == 1
    }
}

/// Up to this many keys, the Mapping chart names them.
const MAX_NAMED_KEYS: u32 = 20;

/// Groups the keys by the rules in [`Mapping::form`].
pub(super) fn mapping(placements: &Placements, alignment: &AlignmentReport) -> Mapping {
    let scenario = placements.scenario;
    // A key with a fixed partition in only one topic is still rendered, in that topic.
    let keys = alignment.keys + alignment.keys_without_partition;
    let has_few_keys = keys <= MAX_LINES && RowKind::of(scenario) != RowKind::RecordCount;
    let max_partitions = scenario.a.partitions.get().max(scenario.b.partitions.get());
    let pairs = alignment.cells.len() as u32;
    let (layout, bands) = if scenario.single {
        (MappingLayout::Partitions, 0)
    } else if max_partitions > MAX_LANES {
        (MappingLayout::Matrix, 0)
    } else if has_few_keys {
        (MappingLayout::Lines, 0)
    } else if max_partitions <= MAX_LANES_WITH_ALL_BANDS {
        (MappingLayout::Bands, pairs)
    } else {
        (MappingLayout::WidestBands, pairs.min(MAX_BANDS as u32))
    };
    let measure = scenario.view.by();
    let cells_largest_first = alignment.widest(measure);
    let rendered_cells = cells_largest_first.into_iter().take(bands as usize);
    let covered_share = rendered_cells.fold(0.0, |sum, cell| sum + alignment.share_of(cell, measure));
    Mapping {
        form: layout.id(),
        bands,
        pairs,
        covers: covered_share,
        has_few_keys,
        names_keys: has_few_keys && keys <= MAX_NAMED_KEYS,
        other_partitioners: (keys == 1 && scenario.single)
            .then(|| other_partitioners(placements))
            .flatten()
            .unwrap_or_default(),
        flows: Flows::new(placements),
    }
}

/// The partition of the heaviest key with each common partitioner but the topic's own; `None` unless that is one of them.
fn other_partitioners(placements: &Placements) -> Option<Vec<(&'static str, u32)>> {
    let topic = &placements.scenario.a;
    let bytes = topic.serializer().bytes(placements.ranked().keys().next()?.key).ok()?;
    let hashing = common_defaults().into_iter().filter(|common| matches!(common.rule, Rule::Hash(..)));
    let (own, others): (Vec<_>, Vec<_>) = hashing.partition(|common| common.rule == topic.partitioner().rule);
    let place = |other: &Partitioner| {
        Some((other.id, fixed_partition(topic.shards.place(other, Some(&bytes), topic.partitions))?))
    };
    own.first().map(|_| others.iter().filter_map(place).collect())
}
