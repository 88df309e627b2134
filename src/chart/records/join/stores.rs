//! The state stores of the join replay, with a *chip*, a small card, for every stored value that fits.
//!
//! The current step *follows* one key. Space is reserved for that key's value, and for a placeholder where its lookup misses. The `lookup`
//! module draws the placeholder, its icon `(x)` and the notes.
//!
//! A [`StoreGroup`] is one card. It is either one *expanded* store with its chips, or, if there are many stores, a range of collapsed
//! ones that the step does not involve. An expanded store looks like this in each [`Arrangement`]:
//!
//! ```text
//!   ConsumerRows                    PartitionRows                                 NarrowColumns
//!   title   [other]                 title [other] [other] +2 [value] [miss] (x)        title
//!   +2      [value]      note                                                     [other] [other]
//!           [miss]  (x)                                                               [value]
//!                                                                                     [miss]
//! ```
//!
//! Lengths are in CSS pixels.

use alloc::{string::String, vec::Vec};

use super::{
    frame::Frame,
    layout::{Arrangement, StoreGroup},
};
use crate::{
    chart::{
        geometry::Rect,
        number,
        pen::Pen,
        records::marks::{CARD_PADDING, CHIP_GAP, CHIP_HEIGHT, Chip, Emphasis, chip_rect, chip_width},
        scene::Font,
        side::Side,
    },
    report::records::Lookup,
    scenario::replay::Store,
    text::labels::fill,
};

const CHIP_PITCH: f64 = CHIP_HEIGHT + CHIP_GAP;
/// The part of a card's height or width that chips leave free.
const CHIP_MARGIN: f64 = 4.0;
/// From the right edge of a collapsed store to its number of keys.
const COLLAPSED_COUNT_OFFSET: f64 = 40.0;

// A consumer's row has its title and overflow count on the left, and a stack of chips.
const CONSUMER_TITLE_Y: f64 = 14.0;
const CONSUMER_OVERFLOW_Y: f64 = 29.0;
/// The space right of the stack, for the line of a miss and its note.
const CONSUMER_NOTE_WIDTH: f64 = 94.0;

// A partition's row has, from the left: its title, other values, an overflow count or note, the followed key, and an icon.
const PARTITION_TITLE_WIDTH: f64 = 66.0;
const OVERFLOW_GAP: f64 = 4.0;
const OVERFLOW_WIDTH: f64 = 50.0;
const VALUE_NOTE_WIDTH: f64 = 128.0;
const MISS_NOTE_WIDTH: f64 = 90.0;
const ICON_WIDTH: f64 = 32.0;

// A column has, from the top: its title, a grid of other values, and the followed key.
const COLUMN_TITLE_Y: f64 = 12.0;
/// From the top of a column to the middle of its first chip, and from its bottom to that of the followed key.
const COLUMN_CHIP_OFFSET: f64 = 34.0;
const COLUMN_PADDING_BOTTOM: f64 = 12.0;

/// The positions of the chips in a store. `value` and `miss` are always computed, but apply only if the store has the followed value
/// or is where the followed lookup misses.
pub(super) struct ChipPositions {
    /// The followed value.
    pub value: Rect,
    /// The placeholder for the followed lookup's miss.
    pub miss: Rect,
    others: Vec<Rect>,
}

/// What has to fit into a store.
struct Contents {
    has_value: bool,
    has_miss: bool,
    other_values: usize,
    /// The width of a chip with a key and its value, or with a lookup.
    wide_chip: f64,
    /// The width of a chip with only a key.
    key_chip: f64,
}

/// The values in a group's stores, except the followed one. Each is the first lookup with that value, and its index.
///
/// A value is a made-up number that tells the keys apart, so lookups with equal values have the same key.
fn other_values<'a>(frame: &Frame<'a>, group: &StoreGroup) -> Vec<(usize, &'a Lookup)> {
    let mut others: Vec<(usize, &Lookup)> = Vec::new();
    for (index, lookup) in frame.records.lookups.iter().enumerate() {
        let is_stored = group.stores.numbers.iter().any(|store| lookup.is_stored_in(frame.store_kind(), *store));
        let is_followed = lookup.value == frame.followed_lookup.value;
        let is_repeated = others.iter().any(|(_, other)| other.value == lookup.value);
        if is_stored && !is_followed && !is_repeated {
            others.push((index, lookup));
        }
    }
    others
}

pub(super) fn chip_positions(frame: &Frame, group: &StoreGroup) -> ChipPositions {
    let lookups = &frame.records.lookups;
    let max_width =
        |text: &dyn Fn(&Lookup) -> String| lookups.iter().map(|lookup| chip_width(&text(lookup))).fold(0.0, f64::max);
    let widest_value = max_width(&|lookup| frame.value_text(lookup));
    let widest_lookup = max_width(&|lookup| frame.key_text(Side::B, lookup));
    let widest_stored_key = max_width(&|lookup| frame.key_text(Side::A, lookup));
    let contents = Contents {
        has_value: frame.has_followed_value(group),
        has_miss: frame.has_miss(group),
        other_values: other_values(frame, group).len(),
        wide_chip: widest_value.max(widest_lookup),
        key_chip: widest_stored_key,
    };
    match frame.layout.arrangement {
        Arrangement::ConsumerRows => contents.stack(group.rect),
        Arrangement::PartitionRows => contents.side_by_side(group.rect),
        Arrangement::NarrowColumns => contents.grid(group.rect),
    }
}

impl Contents {
    /// One chip per line, with the followed value in the middle and the miss at the bottom.
    fn stack(&self, store: Rect) -> ChipPositions {
        let reserved = usize::from(self.has_value) + usize::from(self.has_miss);
        let capacity = ((store.height - CHIP_MARGIN) / CHIP_PITCH) as usize;
        let lines = (reserved + self.other_values).min(capacity).max(reserved).max(1);
        let x = store.right() - CONSUMER_NOTE_WIDTH - self.wide_chip;
        let first_center_y = store.center_y() - CHIP_PITCH * (lines - 1) as f64 / 2.0;
        let chip = |line: usize| chip_rect(x, first_center_y + CHIP_PITCH * line as f64, self.wide_chip);
        // If both are needed, there are at least two lines, so these differ.
        let (value_line, miss_line) = ((lines - 1) / 2, lines - 1);
        let is_reserved = |line: usize| (self.has_value && line == value_line) || (self.has_miss && line == miss_line);
        let others = (0..lines).filter(|line| !is_reserved(*line)).map(chip).collect();
        ChipPositions { value: chip(value_line), miss: chip(miss_line), others }
    }

    /// All chips side by side, with the followed key on the right.
    fn side_by_side(&self, store: Rect) -> ChipPositions {
        let miss = chip_rect(store.right() - ICON_WIDTH - self.wide_chip, store.center_y(), self.wide_chip);
        let value = if self.has_miss { Rect { x: miss.x - self.wide_chip - CHIP_GAP, ..miss } } else { miss };
        // The other values end here.
        let right = if self.has_value {
            value.x - VALUE_NOTE_WIDTH
        } else if self.has_miss {
            // The value's position is empty here, and adds to the space for the note.
            value.x - MISS_NOTE_WIDTH
        } else {
            store.right() - OVERFLOW_WIDTH
        };
        let (left, pitch) = (store.x + PARTITION_TITLE_WIDTH, self.key_chip + CHIP_GAP);
        let chip = |index: usize| chip_rect(left + pitch * index as f64, store.center_y(), self.key_chip);
        ChipPositions { value, miss, others: (0..((right - left) / pitch) as usize).map(chip).collect() }
    }

    /// The other values in a centred grid, with the followed key below it.
    fn grid(&self, store: Rect) -> ChipPositions {
        let miss =
            chip_rect(store.center_x() - self.wide_chip / 2.0, store.bottom() - COLUMN_CHIP_OFFSET, self.wide_chip);
        let value = if self.has_miss { Rect { y: miss.y - CHIP_PITCH, ..miss } } else { miss };
        // The other values end at the top edge of the highest reserved chip.
        let bottom = if self.has_value {
            value.y
        } else if self.has_miss {
            miss.y
        } else {
            store.bottom() - COLUMN_PADDING_BOTTOM
        };
        let (pitch, first_center_y) = (self.key_chip + CHIP_GAP, store.y + COLUMN_CHIP_OFFSET);
        let available_height = bottom - first_center_y + CHIP_HEIGHT / 2.0;
        let columns = (((store.width - CHIP_MARGIN) / pitch) as usize).max(1);
        let lines = (available_height / CHIP_PITCH) as usize;
        let used_columns = columns.min(self.other_values.max(1));
        let used_width = pitch * used_columns as f64 - CHIP_GAP;
        let left = store.center_x() - used_width / 2.0;
        let chip = |index: usize| {
            chip_rect(
                left + pitch * (index % columns) as f64,
                first_center_y + CHIP_PITCH * (index / columns) as f64,
                self.key_chip,
            )
        };
        ChipPositions { value, miss, others: (0..columns * lines).map(chip).collect() }
    }
}

/// Draws a store without the followed key.
pub(super) fn draw(pen: &mut Pen, frame: &Frame, group: &StoreGroup) {
    let is_involved =
        frame.followed_lookup.routes.iter().any(|route| group.stores.contains(route.store(frame.store_kind())));
    pen.panel(group.rect, Emphasis::active_if(is_involved));

    let arrangement = frame.layout.arrangement;
    let mut positions = if group.stores.is_expanded { chip_positions(frame, group).others } else { Vec::new() };
    let (values, mut hidden) = (other_values(frame, group), 0);
    // In a column, the count takes the place of the last chip.
    let is_full_column =
        arrangement == Arrangement::NarrowColumns && values.len() > positions.len() && positions.len() > 1;
    let last_place = positions.pop_if(|_| is_full_column);
    for (position, (index, row)) in values.into_iter().enumerate() {
        let is_still_travelling = frame.value_progress(index) < 1.0;
        if is_still_travelling {
            continue;
        }
        let Some(&rect) = positions.get(position) else {
            hidden += 1;
            continue;
        };
        let text =
            if arrangement == Arrangement::ConsumerRows { frame.value_text(row) } else { frame.key_text(Side::A, row) };
        pen.chip(rect, Chip::Value, &text);
        pen.make_selectable(rect, row.id);
    }
    let (color, labels, rect) = (pen.theme.ink3, &pen.look.labels, group.rect);
    let more = |template| fill(template, &number::count(hidden, labels));
    let mut in_title = None;
    match (arrangement, group.stores.is_expanded) {
        _ if hidden == 0 => {}
        (Arrangement::NarrowColumns, false) => {}
        (_, false) => {
            let position = (rect.right() - COLLAPSED_COUNT_OFFSET, rect.center_y());
            pen.text_right(position, Font::LABEL, color, &number::keys(hidden, labels));
        }
        (Arrangement::NarrowColumns, true) => match last_place {
            Some(place) => pen.text_centered(place.center(), Font::LABEL, color, &more(labels.more())),
            None => in_title = Some(more(labels.more())),
        },
        (Arrangement::ConsumerRows, true) => {
            let position = (rect.x + CARD_PADDING, rect.y + CONSUMER_OVERFLOW_Y);
            pen.text_left(position, Font::LABEL, color, &more(labels.more_values()));
        }
        (Arrangement::PartitionRows, true) => {
            let x = positions.last().map_or(rect.x + PARTITION_TITLE_WIDTH, |last| last.right()) + OVERFLOW_GAP;
            // After a miss, the store that has the value may need this place for its note.
            let has_note = !frame.followed_lookup.hit && frame.has_followed_value(group);
            if !has_note || x + VALUE_NOTE_WIDTH - CARD_PADDING <= chip_positions(frame, group).value.x {
                pen.text_left((x, rect.center_y()), Font::LABEL, color, &more(labels.more()));
            }
        }
    }
    draw_title(pen, frame, group, in_title.as_deref());
}

/// In a column that has no other place for it, the count `more` follows the title.
fn draw_title(pen: &mut Pen, frame: &Frame, StoreGroup { stores, rect, .. }: &StoreGroup, more: Option<&str>) {
    let labels = &pen.look.labels;
    let title = match frame.store_kind() {
        Store::Partition => stores.label(labels.store(), labels.store_range()),
        Store::Consumer | Store::Global => stores.label(labels.consumer(), labels.consumer_range()),
    };
    let (font, color) = if stores.is_expanded { (Font::STRONG, pen.theme.ink) } else { (Font::LABEL, pen.theme.ink3) };
    let left = rect.x + CARD_PADDING;
    match frame.layout.arrangement {
        Arrangement::NarrowColumns if stores.is_expanded => {
            let width = |more: &str| Font::LABEL.text_width(more) + CHIP_MARGIN;
            let (more, y) =
                (more.filter(|more| font.words_fit(&title, rect.width - width(more))), rect.y + COLUMN_TITLE_Y);
            pen.text_centered((rect.center_x() - more.map_or(0.0, width) / 2.0, y), font, color, &title);
            if let Some(more) = more {
                pen.text_right((rect.right() - CHIP_MARGIN, y), Font::LABEL, pen.theme.ink3, more);
            }
        }
        Arrangement::NarrowColumns if stores.numbers.len() == 1 => {
            pen.text_centered(rect.center(), font, color, &stores.range_text());
        }
        Arrangement::NarrowColumns => pen.text_centered(rect.center(), font, color, "…"),
        Arrangement::ConsumerRows if stores.is_expanded => {
            pen.text_left((left, rect.y + CONSUMER_TITLE_Y), font, color, &title);
        }
        Arrangement::ConsumerRows | Arrangement::PartitionRows => {
            pen.text_left((left, rect.center_y()), font, color, &title);
        }
    }
}
