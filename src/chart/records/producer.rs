//! The card of a producer in a replay: its record, and how it computes that record's partition. Lengths are in CSS pixels.
//!
//! A *stacked* card has one line below the other. A *flat* card has the record on the left, and two lines next to it.

use alloc::{
    format,
    string::{String, ToString},
    vec,
};

use super::marks::{Border, Chip, chip_rect, chip_width};
use crate::{
    chart::{geometry::Rect, pen::Pen, scene::Font},
    report::records::Route,
    text::{
        Labels,
        labels::fill,
        shorten::{columns, cut},
    },
};

/// The height of the stacked card.
pub(super) const PRODUCER_HEIGHT: f64 = 102.0;
// The middle of each of its lines, from its top.
const TITLE_LINE_Y: f64 = 14.0;
const CHIP_Y: f64 = 35.0;
const METHOD_Y: f64 = 56.0;
const INPUT_Y: f64 = 71.0;
const RESULT_Y: f64 = 88.0;
const MAX_METHOD_COLUMNS: usize = 13;

// The flat card has the chip on the left, and two lines next to it.
const FLAT_PADDING: f64 = 8.0;
const FLAT_TITLE_Y: f64 = 13.0;
const FLAT_COMPUTATION_Y: f64 = 29.0;
/// Estimated text widths are generous, so the computation may have this many more characters.
const FLAT_EXTRA_COLUMNS: usize = 2;

/// The computation of a partition in three parts, such as `hash`, `1234` and `mod 6 = 4`. Any may be empty.
pub(super) struct Computation {
    pub method: String,
    pub input: String,
    pub result: String,
    /// The part that explains why a join missed.
    pub highlight: Option<Highlight>,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Highlight {
    Method,
    Result,
}

impl Computation {
    /// The hash and its remainder, or only the partition if the partitioner does not work that way.
    pub fn new(route: &Route, partition_count: u32, labels: &Labels) -> Self {
        let partition = route.partition;
        let (method, input, result) = match route.hash {
            Some(hash) => (labels.hash(), hash.to_string(), format!("mod {partition_count} = {partition}")),
            // No hash, but always this partition.
            None if route.is_fixed => ("", String::new(), fill(labels.partition(), &partition.to_string())),
            // Random or round-robin.
            None => (labels.any_partition(), String::new(), format!("→ {partition}")),
        };
        Self { method: method.into(), input, result, highlight: None }
    }
}

pub(super) struct ProducerCard<'a> {
    pub title: &'a str,
    pub chip: Chip,
    /// The chip's text.
    pub record: &'a str,
    pub computation: Computation,
}

impl ProducerCard<'_> {
    /// The card is flat if `rect` is too low for its lines, and otherwise stacked.
    pub fn draw(&self, pen: &mut Pen, rect: Rect) {
        pen.card(rect, pen.theme.surface, Some(Border::thin(pen.theme.edge)));
        if rect.height < PRODUCER_HEIGHT {
            self.draw_flat(pen, rect);
        } else {
            self.draw_stacked(pen, rect);
        }
    }

    fn draw_flat(&self, pen: &mut Pen, rect: Rect) {
        let (theme, Computation { method, input, result, highlight }) = (pen.theme, &self.computation);
        let chip = chip_rect(rect.x + FLAT_PADDING, rect.center_y(), chip_width(self.record));
        pen.chip(chip, self.chip, self.record);
        let x = chip.right() + FLAT_PADDING;
        let max_columns = Font::LABEL.columns_in(rect.right() - x);
        pen.text_left((x, rect.y + FLAT_TITLE_Y), Font::STRONG, theme.ink, &cut(self.title, max_columns));
        let mut parts = vec![method.as_str(), input, result];
        if columns(&parts.join(" ")) > max_columns + FLAT_EXTRA_COLUMNS {
            // The input matters least.
            parts = vec![method.as_str(), result];
        }
        parts.retain(|part| !part.is_empty());
        let color = if highlight.is_some() { theme.off } else { theme.ink2 };
        pen.text_left((x, rect.y + FLAT_COMPUTATION_Y), Font::LABEL, color, &parts.join(" "));
    }

    fn draw_stacked(&self, pen: &mut Pen, rect: Rect) {
        let (theme, Computation { method, input, result, highlight }) = (pen.theme, &self.computation);
        let (x, width) = (rect.center_x(), chip_width(self.record));
        pen.text_centered((x, rect.y + TITLE_LINE_Y), Font::STRONG, theme.ink, self.title);
        pen.chip(chip_rect(x - width / 2.0, rect.y + CHIP_Y, width), self.chip, self.record);
        let (font, color) =
            if *highlight == Some(Highlight::Method) { (Font::STRONG, theme.off) } else { (Font::LABEL, theme.ink3) };
        pen.text_centered((x, rect.y + METHOD_Y), font, color, &cut(method, MAX_METHOD_COLUMNS));
        pen.text_centered((x, rect.y + INPUT_Y), Font::KEY, theme.ink2, input);
        let color = if *highlight == Some(Highlight::Result) { theme.off } else { theme.ink };
        pen.text_centered((x, rect.y + RESULT_Y), Font::STRONG, color, result);
    }
}
