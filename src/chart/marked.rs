//! Keys that a chart shows individually, however many keys it has, and the pills that name them.
//!
//! Their marks are drawn last and take no part in the layout, so typing or hovering moves nothing. Lengths are in CSS pixels.

use alloc::{
    format,
    string::{String, ToString},
};

use super::{
    geometry::{Point, Rect},
    key_labels,
    pen::Pen,
    placement::keep_inside,
    scene::Font,
    side::Side,
};
use crate::{
    report::{KeyRow, Report},
    text::distinct,
};

pub(super) const PILL_HEIGHT: f64 = 18.0;
const PADDING: f64 = 5.0;
const CORNER_RADIUS: f64 = 4.0;
/// The background-coloured rim that separates a pill from the marks below it.
const HALO: f64 = 1.0;

/// Why a key is marked.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    /// The user added it to an example, or the why strip follows it.
    Typed,
    /// It is hovered, focused or pinned.
    Selected,
    /// It is being typed or is the reader's key, and counts in no total.
    Draft,
}

#[derive(Clone, Copy)]
pub(super) struct MarkedKey<'a> {
    pub report: &'a Report,
    pub key: &'a KeyRow,
    pub role: Role,
}

impl MarkedKey<'_> {
    /// The label of the key as it is in one topic, shortened to `max_width` as far as it stays legible.
    pub fn pill(self, side: Side, max_width: f64) -> Pill {
        self.pill_ending_in("", side, max_width)
    }

    /// A [pill](Self::pill) that also names the partition in topic A, for a chart that does not number it.
    pub fn pill_with_partition(self, max_width: f64) -> Pill {
        self.pill_ending_in(&format!(" → {}", partition_text(self.key.a)), Side::A, max_width)
    }

    /// A [pill](Self::pill) that names both partitions, for a place where it could seem to belong to another line or lane.
    pub fn pill_with_route(self, max_width: f64) -> Pill {
        let [a, b] = [self.key.a, self.key.b].map(partition_text);
        self.pill_ending_in(&format!(" {a}→{b}"), Side::A, max_width)
    }

    fn pill_ending_in(self, suffix: &str, side: Side, max_width: f64) -> Pill {
        let room = max_width - 2.0 * (PADDING + HALO) - Font::KEY.text_width(suffix);
        let key = match key_labels::in_topic(self.key, side) {
            "" if self.key.key.is_none() => "∅",
            key => key,
        };
        Pill {
            text: key_labels::fit(self.report, key, Font::KEY.columns_in(room).max(distinct::MIN_COLUMNS)) + suffix,
            is_filled: self.role == Role::Draft,
        }
    }
}

pub(super) fn partition_text(partition: Option<u32>) -> String {
    partition.map_or_else(|| "?".into(), |partition| partition.to_string())
}

/// A key's name in a rounded box, which is filled with ink for the draft and otherwise outlined.
pub(super) struct Pill {
    text: String,
    is_filled: bool,
}

impl Pill {
    pub fn width(&self) -> f64 {
        (Font::KEY.text_width(&self.text) + 2.0 * PADDING).ceil()
    }

    /// Draws the pill around a point, shifted to stay inside the chart.
    pub fn draw(&self, pen: &mut Pen, (x, y): Point) {
        let (theme, width) = (pen.theme, self.width());
        let x = keep_inside(x, width, HALO..=pen.look.width - HALO);
        let y = keep_inside(y, PILL_HEIGHT, HALO..=pen.look.height - HALO);
        let rect = Rect::centered((x, y), width, PILL_HEIGHT);
        pen.rounded_rect(rect.outset(HALO), CORNER_RADIUS + HALO, theme.surface);
        pen.rounded_rect(rect, CORNER_RADIUS, theme.ink);
        if self.is_filled {
            pen.text_centered(rect.center(), Font::KEY, theme.surface, &self.text);
        } else {
            pen.rounded_rect(rect.inset(1.0), CORNER_RADIUS - 1.0, theme.surface);
            pen.text_centered(rect.center(), Font::STRONG_KEY, theme.ink, &self.text);
        }
    }
}
