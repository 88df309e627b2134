//! The layout of the join replay. The state stores are in the middle. Next to each are the partitions that feed it, one *lane* each,
//! and beyond those the two producers. Topic A is on the left, or on top in the narrow layout. Lengths are in CSS pixels.

use alloc::vec::Vec;

use crate::{
    chart::{
        Look,
        geometry::{Point, Rect, clamp},
        key_labels,
        records::{
            MIN_ROOMY_WIDTH, MIN_WIDE_WIDTH, TITLE_HEIGHT,
            fold::{Run, runs},
            polyline::elbow,
            producer::PRODUCER_HEIGHT,
        },
        scene::Font,
        side::Side,
    },
    report::{Report, records::Lookup},
    scenario::replay::Store,
};

/// With more stores, those that the current step does not involve are collapsed: neighbours share one card without contents.
const MAX_LARGE_STORES: usize = 3;
/// The same limit for a topic's lanes, and for the thin stores of [`Arrangement::PartitionRows`].
const MAX_PARTITIONS: usize = 9;
/// The length of a key on a *chip*, the small card of one record, unless there is room for more.
const KEY_CHARS: usize = 9;
const SHORT_KEY_CHARS: usize = 6;
/// A narrow chart has short keys below this width.
const MIN_WIDTH_FOR_LONG_KEYS: f64 = 320.0;
/// A route bends this far from the card that it leaves.
const ROUTE_BEND_OFFSET: f64 = 6.0;
/// A route keeps this distance from the corners of a store.
const STORE_CORNER_CLEARANCE: f64 = 10.0;

/// The dimensions when stores are in rows.
mod rows {
    pub const MARGIN_BOTTOM: f64 = 4.0;
    pub const STORE_WIDTH_FRACTION: f64 = 0.34;
    pub const MIN_STORE_WIDTH: f64 = 264.0;
    pub const MAX_STORE_WIDTH: f64 = 350.0;
    pub const STORE_TO_LANE: f64 = 14.0;
    /// What a lane needs beside a key: its number, and padding.
    pub const BESIDE_KEY: f64 = 48.0;
    pub const MAX_LANE_WIDTH: f64 = 240.0;
    pub const MAX_LANE_PITCH: f64 = 36.0;
    pub const LANE_GAP: f64 = 4.0;
    pub const LANE_TO_PRODUCER: f64 = 18.0;
    pub const PRODUCER_WIDTH: f64 = 112.0;
    pub const SHORT_KEY_PRODUCER_WIDTH: f64 = 92.0;
    pub const PRODUCER_TO_OUTPUT: f64 = 12.0;
    pub const OUTPUT_HEIGHT: f64 = 54.0;

    /// A store is one row high for each of its lanes, and at least `min_rows` if it is expanded.
    pub struct Spacing {
        pub min_rows: usize,
        pub max_row_height: f64,
        pub store_gap: f64,
    }

    pub const PER_CONSUMER: Spacing = Spacing { min_rows: 3, max_row_height: 52.0, store_gap: 7.0 };
    pub const PER_PARTITION: Spacing = Spacing { min_rows: 1, max_row_height: 40.0, store_gap: 3.0 };
}

/// The dimensions when stores are in columns.
mod columns {
    /// What a store needs beside a key: its value, and padding.
    pub const BESIDE_KEY: f64 = 44.0;
    pub const STORE_GAP: f64 = 4.0;
    pub const COLLAPSED_STORE_WIDTH: f64 = 28.0;
    pub const MAX_STORE_WIDTH: f64 = 400.0;
    /// Between a producer and its lanes, and between those and the stores.
    pub const ROUTE_LENGTH: f64 = 16.0;
    pub const MIN_ROUTE_LENGTH: f64 = 10.0;
    /// For a store's title, one record and its note. In a short chart, the routes shrink to leave this much.
    pub const STORE_CONTENT_HEIGHT: f64 = 78.0;
    pub const LANE_HEIGHT: f64 = 26.0;
    pub const MAX_LANE_PITCH: f64 = 48.0;
    pub const LANE_GAP: f64 = 3.0;
    pub const PRODUCER_HEIGHT: f64 = 42.0;
    pub const PRODUCER_TO_OUTPUT: f64 = 6.0;
    pub const OUTPUT_HEIGHT: f64 = 24.0;
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Arrangement {
    /// A row per consumer, with its values stacked.
    ConsumerRows,
    /// A row per partition's store, with its values side by side.
    PartitionRows,
    /// The narrow layout: a column per store of either kind.
    NarrowColumns,
}

/// A partition, or several collapsed ones.
pub(super) struct Lane {
    pub partitions: Run,
    pub rect: Rect,
}

/// A state store, or several collapsed ones, with its partitions in each topic.
pub(super) struct StoreGroup {
    pub stores: Run,
    pub rect: Rect,
    pub lanes: [Vec<Lane>; 2],
}

pub(super) struct Layout {
    pub arrangement: Arrangement,
    pub groups: Vec<StoreGroup>,
    pub producers: [Rect; 2],
    /// The card for the join's result.
    pub output: Rect,
    /// The maximum length of a key. All chips have the same, so that a key has one short name.
    pub key_columns: usize,
}

impl Layout {
    /// `followed` is the lookup that the current step shows. Its stores and partitions are always expanded.
    pub fn new(look: &Look, report: &Report, store_kind: Store, followed: &Lookup) -> Self {
        let arrangement = match store_kind {
            _ if look.width < MIN_WIDE_WIDTH => Arrangement::NarrowColumns,
            Store::Partition => Arrangement::PartitionRows,
            Store::Consumer | Store::Global => Arrangement::ConsumerRows,
        };
        // Each of the narrow and the wide layout shortens keys at the lower end of its range of widths.
        let is_tight = look.width < MIN_WIDTH_FOR_LONG_KEYS || (MIN_WIDE_WIDTH..MIN_ROOMY_WIDTH).contains(&look.width);
        let key_chars = if is_tight { SHORT_KEY_CHARS } else { KEY_CHARS };
        let mut layout = Self {
            arrangement,
            groups: Grouping::new(report, store_kind, followed, arrangement).groups(),
            producers: [Rect::default(); 2],
            output: Rect::default(),
            key_columns: key_chars,
        };
        let longest = key_labels::widest(report);
        match arrangement {
            Arrangement::ConsumerRows => layout.place_rows(look, &rows::PER_CONSUMER, longest),
            Arrangement::PartitionRows => layout.place_rows(look, &rows::PER_PARTITION, longest),
            Arrangement::NarrowColumns => layout.place_columns(look),
        }
        layout
    }

    /// Sets every rectangle of the wide layout: the stores from top to bottom, centred, with lanes and a producer on each side.
    fn place_rows(&mut self, &Look { width, height, .. }: &Look, spacing: &rows::Spacing, longest_key: usize) {
        let producer_width =
            if self.key_columns == KEY_CHARS { rows::PRODUCER_WIDTH } else { rows::SHORT_KEY_PRODUCER_WIDTH };
        let store_width = clamp(width * rows::STORE_WIDTH_FRACTION, rows::MIN_STORE_WIDTH, rows::MAX_STORE_WIDTH);
        let min_lane_width = Font::KEY.width(self.key_columns) + rows::BESIDE_KEY;
        // A longer key widens the store, both producers and both lanes.
        let spare = width
            - store_width
            - 2.0 * (producer_width + rows::STORE_TO_LANE + rows::LANE_TO_PRODUCER + min_lane_width);
        let extra = Font::KEY.columns_in(spare.max(0.0) / 5.0).min(longest_key.saturating_sub(self.key_columns));
        self.key_columns += extra;
        let [producer_width, store_width] = [producer_width, store_width].map(|width| width + Font::KEY.width(extra));
        let store_x = (width - store_width) / 2.0;
        let lane_width = (store_x - producer_width - (rows::STORE_TO_LANE + rows::LANE_TO_PRODUCER))
            .min(rows::MAX_LANE_WIDTH + Font::KEY.width(extra));
        let lane_x = [store_x - rows::STORE_TO_LANE - lane_width, store_x + store_width + rows::STORE_TO_LANE];

        let row_count = |group: &StoreGroup| {
            let min_rows = if group.stores.is_expanded { spacing.min_rows } else { 1 };
            group.lanes.iter().map(Vec::len).fold(min_rows, usize::max) as f64
        };
        let total_rows: f64 = self.groups.iter().map(row_count).sum();
        let bottom = height - rows::MARGIN_BOTTOM;
        let gaps = spacing.store_gap * (self.groups.len() - 1) as f64;
        let row_height = ((bottom - TITLE_HEIGHT - gaps) / total_rows).min(spacing.max_row_height);
        let center_y = TITLE_HEIGHT.midpoint(bottom);
        let lane_pitch = row_height.min(rows::MAX_LANE_PITCH);
        let total_height = row_height * total_rows + gaps;
        let mut y = center_y - total_height / 2.0;
        for group in &mut self.groups {
            group.rect = Rect::snapped(store_x, y, store_width, row_height * row_count(group));
            y += row_height * row_count(group) + spacing.store_gap;
            for side in Side::BOTH {
                let top = group.rect.center_y() - lane_pitch * group.lanes[side].len() as f64 / 2.0;
                for (index, lane) in group.lanes[side].iter_mut().enumerate() {
                    let lane_y = top + lane_pitch * index as f64 + rows::LANE_GAP / 2.0;
                    lane.rect = Rect::snapped(lane_x[side], lane_y, lane_width, lane_pitch - rows::LANE_GAP);
                }
            }
        }

        let producer_x = [
            lane_x[Side::A] - rows::LANE_TO_PRODUCER - producer_width,
            lane_x[Side::B] + lane_width + rows::LANE_TO_PRODUCER,
        ];
        self.producers =
            producer_x.map(|x| Rect::snapped(x, center_y - PRODUCER_HEIGHT / 2.0, producer_width, PRODUCER_HEIGHT));
        let producer_b = self.producers[Side::B];
        self.output =
            Rect { y: producer_b.bottom() + rows::PRODUCER_TO_OUTPUT, height: rows::OUTPUT_HEIGHT, ..producer_b };
    }

    /// Sets every rectangle of the narrow layout: the stores from left to right, centred, with lanes and a producer above and below.
    fn place_columns(&mut self, &Look { width, height, .. }: &Look) {
        let output_y = height - columns::OUTPUT_HEIGHT;
        self.output = Rect::snapped(0.0, output_y, width, columns::OUTPUT_HEIGHT);
        let producer_y = [0.0, output_y - columns::PRODUCER_TO_OUTPUT - columns::PRODUCER_HEIGHT];
        self.producers = producer_y.map(|y| Rect::snapped(0.0, y, width, columns::PRODUCER_HEIGHT));
        let (top, bottom) = (self.producers[Side::A].bottom(), self.producers[Side::B].y);
        let four_routes = bottom - top - 2.0 * columns::LANE_HEIGHT - columns::STORE_CONTENT_HEIGHT;
        let route = (four_routes / 4.0).floor().clamp(columns::MIN_ROUTE_LENGTH, columns::ROUTE_LENGTH);
        let lane_y = [top + route, bottom - route - columns::LANE_HEIGHT];
        let store_y = lane_y[Side::A] + columns::LANE_HEIGHT + route;
        let store_height = lane_y[Side::B] - route - store_y;

        let count = self.groups.len() as f64;
        let expanded = self.groups.iter().filter(|group| group.stores.is_expanded).count() as f64;
        let available =
            width - ((count - expanded) * columns::COLLAPSED_STORE_WIDTH + columns::STORE_GAP * (count - 1.0));
        let expanded_width = (available / expanded).min(columns::MAX_STORE_WIDTH);
        let key_room = expanded_width.min(width / 2.0) - columns::BESIDE_KEY;
        self.key_columns = self.key_columns.max(Font::KEY.columns_in(key_room.max(0.0)));
        let mut x = (available - expanded_width * expanded) / 2.0;
        for group in &mut self.groups {
            let store_width = if group.stores.is_expanded { expanded_width } else { columns::COLLAPSED_STORE_WIDTH };
            group.rect = Rect::snapped(x, store_y, store_width, store_height);
            x += store_width + columns::STORE_GAP;
            for side in Side::BOTH {
                let lanes = group.lanes[side].len() as f64;
                let pitch = ((store_width + columns::LANE_GAP) / lanes).min(columns::MAX_LANE_PITCH);
                let left = group.rect.center_x() - (pitch * lanes - columns::LANE_GAP) / 2.0;
                for (index, lane) in group.lanes[side].iter_mut().enumerate() {
                    lane.rect = Rect::snapped(
                        left + pitch * index as f64,
                        lane_y[side],
                        pitch - columns::LANE_GAP,
                        columns::LANE_HEIGHT,
                    );
                }
            }
        }
    }

    /// The lane of a partition, and its group.
    pub fn find_lane(&self, side: Side, partition: u32) -> Option<(Rect, &StoreGroup)> {
        self.groups.iter().find_map(|group| {
            group.lanes[side].iter().find(|lane| lane.partitions.contains(partition)).map(|lane| (lane.rect, group))
        })
    }

    /// The line from a topic's producer to one of its lanes.
    pub fn route_to_lane(&self, side: Side, lane: Rect) -> Vec<Point> {
        let producer = self.producers[side];
        if self.arrangement == Arrangement::NarrowColumns {
            return vertical_route(side, lane.center_x(), producer, lane);
        }
        horizontal_route(side, producer, (side.select(lane.x, lane.right()), lane.center_y()))
    }

    /// The line from a lane to the nearest edge of a store.
    pub fn route_to_store_edge(&self, side: Side, lane: Rect, store: Rect) -> Vec<Point> {
        self.route_to_store(side, lane, store, None)
    }

    /// The line from a lane to `target` in a store, or to the store's edge if there is no target or the layout is narrow.
    pub fn route_to_store(&self, side: Side, lane: Rect, store: Rect, target: Option<Point>) -> Vec<Point> {
        if self.arrangement == Arrangement::NarrowColumns {
            return vertical_route(side, lane.center_x(), lane, store);
        }
        let edge_y = clamp(lane.center_y(), store.y + STORE_CORNER_CLEARANCE, store.bottom() - STORE_CORNER_CLEARANCE);
        horizontal_route(side, lane, target.unwrap_or((side.select(store.x, store.right()), edge_y)))
    }
}

/// Topic A's records travel down, and topic B's up.
fn vertical_route(side: Side, x: f64, from: Rect, to: Rect) -> Vec<Point> {
    side.select([from.bottom(), to.y], [from.y, to.bottom()]).map(|y| (x, y)).into()
}

/// Topic A's records travel to the right, and topic B's to the left.
fn horizontal_route(side: Side, from: Rect, to: Point) -> Vec<Point> {
    let x = side.select(from.right(), from.x);
    elbow((x, from.center_y()), x + side.inward() * ROUTE_BEND_OFFSET, to)
}

/// Assigns the partitions to their stores, and decides which of both are expanded.
struct Grouping<'a> {
    report: &'a Report,
    store_kind: Store,
    followed: &'a Lookup,
    arrangement: Arrangement,
    partition_counts: [u32; 2],
    /// A store has the number of its partition or its consumer.
    stores: Vec<u32>,
}

impl<'a> Grouping<'a> {
    fn new(report: &'a Report, store_kind: Store, followed: &'a Lookup, arrangement: Arrangement) -> Self {
        let partition_counts = [report.settings.a.partitions, report.settings.b.partitions];
        let stores = match store_kind {
            Store::Partition => (0..partition_counts[Side::A].max(partition_counts[Side::B])).collect(),
            Store::Consumer | Store::Global => report.consumers.present.clone(),
        };
        Self { report, store_kind, followed, arrangement, partition_counts, stores }
    }

    /// The groups in order. Their rectangles are still empty.
    fn groups(&self) -> Vec<StoreGroup> {
        let is_followed = |store| self.followed.routes.iter().any(|route| route.store(self.store_kind) == store);
        let is_expanded = |store| self.all_stores_fit() || is_followed(store);
        let group = |stores: Run| {
            let lanes = Side::BOTH.map(|side| self.lanes(&stores, side));
            StoreGroup { stores, rect: Rect::default(), lanes }
        };
        runs(self.stores.iter().copied(), &is_expanded).into_iter().map(group).collect()
    }

    /// The lanes of a topic's partitions that feed these stores.
    fn lanes(&self, stores: &Run, side: Side) -> Vec<Lane> {
        let feeds_stores =
            |partition: &u32| self.store_of(side, *partition).is_some_and(|store| stores.contains(store));
        let partitions: Vec<_> = (0..self.partition_counts[side]).filter(feeds_stores).collect();
        let all_fit = self.all_lanes_fit(partitions.len());
        let followed_partition = self.followed.routes[side].partition;
        let is_expanded = |partition| stores.is_expanded && (all_fit || partition == followed_partition);
        let lane = |partitions: Run| Lane { partitions, rect: Rect::default() };
        runs(partitions, &is_expanded).into_iter().map(lane).collect()
    }

    /// The store that a partition feeds; `None` if no consumer reads it.
    fn store_of(&self, side: Side, partition: u32) -> Option<u32> {
        match self.store_kind {
            Store::Partition => Some(partition),
            Store::Consumer | Store::Global => {
                self.report.consumers.owners[side].get(partition as usize).copied().flatten()
            }
        }
    }

    fn all_stores_fit(&self) -> bool {
        let max_stores = match self.arrangement {
            Arrangement::PartitionRows => MAX_PARTITIONS,
            Arrangement::ConsumerRows | Arrangement::NarrowColumns => MAX_LARGE_STORES,
        };
        self.stores.len() <= max_stores
    }

    /// Whether each of a store's partitions in one topic can have its own lane.
    fn all_lanes_fit(&self, partitions_of_store: usize) -> bool {
        if self.arrangement == Arrangement::NarrowColumns {
            // The lanes must fit side by side even if every column has as many as this one.
            let column_count = self.stores.len().min(MAX_LARGE_STORES);
            partitions_of_store * column_count <= MAX_PARTITIONS
        } else {
            self.all_stores_fit() && self.partition_counts.iter().all(|count| *count as usize <= MAX_PARTITIONS)
        }
    }
}
