//! Where the parts of a join go. Stores are in the middle, with topic A on their left and topic B on their right, or above and below.

use alloc::{vec, vec::Vec};

use super::super::{
    MIN_WIDE, TITLES,
    fold::{Run, runs},
    marks::{CHIP_GAP, CHIP_HEIGHT, Rect, elbow},
};
use crate::{
    chart::{Look, number::within, scene::Point},
    report::{Report, records::Lookup},
    scenario::replay::Store,
};

/// With more consumers or partitions than these, those that the step is not about are folded.
const MAX_CONSUMERS: usize = 3;
const MAX_PARTITIONS: u32 = 9;
/// The room for the title of a partition's store, left of its chips.
pub(super) const STORE_TITLE_WIDTH: f64 = 66.0;
/// The room right of a consumer's chips, for the line of a miss and its note.
const NOTE_WIDTH: f64 = 94.0;
const CHIP_PITCH: f64 = CHIP_HEIGHT + CHIP_GAP;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Form {
    /// Consumers in rows, each with a column of values.
    Consumers,
    /// One store per row, with its values side by side.
    Stores,
    /// Consumers or stores in columns.
    Narrow,
}

/// A store, or several folded ones, with its partitions in both topics.
pub(super) struct Group {
    pub stores: Run,
    pub rect: Rect,
    pub lanes: [Vec<(Run, Rect)>; 2],
}

pub(super) struct Layout {
    pub form: Form,
    pub groups: Vec<Group>,
    pub producers: [Rect; 2],
    pub output: Rect,
    /// The longest key in a chip, in columns.
    pub key_columns: usize,
}

/// The places of the chips in a store.
pub(super) struct Memory {
    pub value: Rect,
    pub slot: Rect,
    pub others: Vec<Rect>,
}

impl Layout {
    pub fn new(look: &Look, report: &Report, store: Store, lookup: &Lookup) -> Self {
        let form = match store {
            _ if look.width < MIN_WIDE => Form::Narrow,
            Store::Partition => Form::Stores,
            _ => Form::Consumers,
        };
        let (producers, output) = Default::default();
        let key_columns = if look.width < 320.0 || (MIN_WIDE..860.0).contains(&look.width) { 6 } else { 9 };
        let mut layout = Self { form, groups: groups(report, store, lookup, form), producers, output, key_columns };
        if form == Form::Narrow {
            layout.place_columns(look);
        } else {
            layout.place_rows(look);
        }
        layout
    }

    fn place_rows(&mut self, &Look { width, height, .. }: &Look) {
        let height = height - 4.0;
        let producer = if self.key_columns > 6 { 112.0 } else { 92.0 };
        let (store, gap) = (within(width * 0.34, 264.0, 350.0), if self.form == Form::Stores { 3.0 } else { 7.0 });
        let lane = ((width - store) / 2.0 - producer - 32.0).min(240.0);
        let left = (width - store) / 2.0;
        let lanes = [left - 14.0 - lane, left + store + 14.0];
        let least = if self.form == Form::Consumers { 3 } else { 1 };
        let rows = |group: &Group| {
            group.lanes.iter().map(Vec::len).fold(if group.stores.is_open { least } else { 1 }, usize::max) as f64
        };
        let all: f64 = self.groups.iter().map(rows).sum();
        let gaps = gap * (self.groups.len() - 1) as f64;
        let pitch = ((height - TITLES - gaps) / all).min(if self.form == Form::Stores { 40.0 } else { 52.0 });
        let middle = TITLES.midpoint(height);
        let total = pitch * all + gaps;
        let mut y = middle - total / 2.0;
        for group in &mut self.groups {
            group.rect = Rect::new(left, y, store, pitch * rows(group));
            y += pitch * rows(group) + gap;
            for (x, lanes) in lanes.into_iter().zip(&mut group.lanes) {
                let pitch = pitch.min(36.0);
                let top = group.rect.middle() - pitch * lanes.len() as f64 / 2.0;
                for (index, (_, rect)) in lanes.iter_mut().enumerate() {
                    *rect = Rect::new(x, top + pitch * index as f64 + 2.0, lane, pitch - 4.0);
                }
            }
        }
        self.producers =
            [lanes[0] - 18.0 - producer, lanes[1] + lane + 18.0].map(|x| Rect::new(x, middle - 51.0, producer, 102.0));
        self.output = Rect { y: self.producers[1].bottom() + 12.0, height: 54.0, ..self.producers[1] };
    }

    fn place_columns(&mut self, &Look { width, height, .. }: &Look) {
        let (gap, folded) = (4.0, 28.0);
        let open = self.groups.iter().filter(|group| group.stores.is_open).count() as f64;
        let fixed = (self.groups.len() as f64 - open) * folded + gap * (self.groups.len() - 1) as f64;
        let column = ((width - fixed) / open).min(400.0);
        let mut x = (width - fixed - column * open) / 2.0;
        self.producers = [0.0, height - 72.0].map(|y| Rect::new(0.0, y, width, 42.0));
        self.output = Rect::new(0.0, height - 24.0, width, 24.0);
        let tops = [self.producers[0].bottom() + 16.0, self.producers[1].y - 42.0];
        for group in &mut self.groups {
            let width = if group.stores.is_open { column } else { folded };
            group.rect = Rect::new(x, tops[0] + 42.0, width, tops[1] - tops[0] - 58.0);
            x += width + gap;
            for (y, lanes) in tops.into_iter().zip(&mut group.lanes) {
                let pitch = ((width + 3.0) / lanes.len() as f64).min(48.0);
                let left = group.rect.center().0 - (pitch * lanes.len() as f64 - 3.0) / 2.0;
                for (index, (_, rect)) in lanes.iter_mut().enumerate() {
                    *rect = Rect::new(left + pitch * index as f64, y, pitch - 3.0, 26.0);
                }
            }
        }
    }

    /// The lane of a partition, and its group.
    pub fn lane(&self, side: usize, partition: u32) -> Option<(Rect, &Group)> {
        self.groups.iter().find_map(|group| {
            group.lanes[side].iter().find(|(run, _)| run.has(partition)).map(|(_, rect)| (*rect, group))
        })
    }

    /// The line from a producer to one of its lanes.
    pub fn to_lane(&self, side: usize, lane: Rect) -> Vec<Point> {
        let (producer, x) = (self.producers[side], lane.center().0);
        match (self.form, side) {
            (Form::Narrow, 0) => vec![(x, producer.bottom()), (x, lane.y)],
            (Form::Narrow, _) => vec![(x, producer.y), (x, lane.bottom())],
            (_, 0) => elbow((producer.right(), producer.middle()), producer.right() + 6.0, (lane.x, lane.middle())),
            _ => elbow((producer.x, producer.middle()), producer.x - 6.0, (lane.right(), lane.middle())),
        }
    }

    /// The line from a lane to a place in a store, or to its edge where chips are in the way.
    pub fn to_store(&self, side: usize, lane: Rect, store: Rect, place: Option<Point>) -> Vec<Point> {
        let (x, y) = lane.center();
        let edge = |x| place.unwrap_or((x, within(y, store.y + 10.0, store.bottom() - 10.0)));
        match (self.form, side) {
            (Form::Narrow, 0) => vec![(x, lane.bottom()), (x, store.y)],
            (Form::Narrow, _) => vec![(x, lane.y), (x, store.bottom())],
            (_, 0) => elbow((lane.right(), y), lane.right() + 6.0, edge(store.x)),
            _ => elbow((lane.x, y), lane.x - 6.0, edge(store.right())),
        }
    }

    /// Places the followed value and the empty slot, if the store has them, and as many of `others` values as fit.
    pub fn memory(
        &self,
        store: Rect,
        [has_value, has_slot]: [bool; 2],
        others: usize,
        [wide, small]: [f64; 2],
    ) -> Memory {
        let own = usize::from(has_value) + usize::from(has_slot);
        let fitting = |room: f64, pitch: f64| (room / pitch).max(0.0) as usize;
        match self.form {
            Form::Consumers => {
                let rows = (own + others).min(fitting(store.height - 4.0, CHIP_PITCH)).max(own).max(1);
                let top = store.middle() - CHIP_PITCH * (rows - 1) as f64 / 2.0;
                let row =
                    |row: usize| Rect::chip(store.right() - NOTE_WIDTH - wide, top + CHIP_PITCH * row as f64, wide);
                let (value, slot) = ((rows - 1) / 2, rows - 1);
                let is_free = |row: &usize| !(has_value && *row == value || has_slot && *row == slot);
                Memory { value: row(value), slot: row(slot), others: (0..rows).filter(is_free).map(row).collect() }
            }
            Form::Stores => {
                let slot = Rect::chip(store.right() - 32.0 - wide, store.middle(), wide);
                let value = if has_slot { Rect { x: slot.x - wide - CHIP_GAP, ..slot } } else { slot };
                // The followed key's chip has a note before it.
                let end = if own > 0 { value.x - if has_value { 128.0 } else { 90.0 } } else { store.right() - 50.0 };
                let (start, pitch) = (store.x + STORE_TITLE_WIDTH, small + CHIP_GAP);
                let chip = |index: usize| Rect::chip(start + pitch * index as f64, store.middle(), small);
                Memory { value, slot, others: (0..fitting(end - start, pitch)).map(chip).collect() }
            }
            Form::Narrow => {
                let slot = Rect::chip(store.center().0 - wide / 2.0, store.bottom() - 34.0, wide);
                let value = if has_slot { Rect { y: slot.y - CHIP_PITCH, ..slot } } else { slot };
                let (pitch, top) = (small + CHIP_GAP, store.y + 34.0);
                let columns = fitting(store.width - 4.0, pitch).max(1);
                let end = if has_value {
                    value.y
                } else if has_slot {
                    slot.y
                } else {
                    store.bottom() - 12.0
                };
                let left = store.center().0 - (pitch * columns.min(others.max(1)) as f64 - CHIP_GAP) / 2.0;
                let chip = |index: usize| {
                    Rect::chip(
                        left + pitch * (index % columns) as f64,
                        top + CHIP_PITCH * (index / columns) as f64,
                        small,
                    )
                };
                let rows = fitting(end - top + CHIP_HEIGHT / 2.0, CHIP_PITCH);
                Memory { value, slot, others: (0..columns * rows).map(chip).collect() }
            }
        }
    }
}

fn groups(report: &Report, store: Store, lookup: &Lookup, form: Form) -> Vec<Group> {
    let Report { settings, consumers, .. } = report;
    let counts = [settings.a.partitions, settings.b.partitions];
    let most = counts[0].max(counts[1]);
    let stores = if store == Store::Partition { (0..most).collect() } else { consumers.present.clone() };
    let is_small = stores.len() <= if form == Form::Stores { MAX_PARTITIONS as usize } else { MAX_CONSUMERS };
    let columns = stores.len().min(MAX_CONSUMERS);
    let is_involved = |number| lookup.routes.iter().any(|route| route.store(store) == number);
    let group = |stores: Run| {
        let lanes = [0, 1].map(|side| {
            let owner = |partition: u32| match store {
                Store::Partition => Some(partition),
                _ => consumers.owners[side].get(partition as usize).copied().flatten(),
            };
            let own: Vec<_> =
                (0..counts[side]).filter(|at| owner(*at).is_some_and(|owner| stores.has(owner))).collect();
            let fit = if form == Form::Narrow {
                own.len() * columns <= MAX_PARTITIONS as usize
            } else {
                is_small && most <= MAX_PARTITIONS
            };
            let is_open = |partition| stores.is_open && (fit || partition == lookup.routes[side].partition);
            runs(own, &is_open).into_iter().map(|run| (run, Rect::default())).collect()
        });
        Group { stores, rect: Rect::default(), lanes }
    };
    runs(stores, &|number| is_small || is_involved(number)).into_iter().map(group).collect()
}
