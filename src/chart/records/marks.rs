//! The shapes of a replay. A *card* is a rounded box, such as a partition or consumer. A *chip* is a small card for one record, and a
//! *route* is the arrow along which a chip travels. Lengths are in CSS pixels.

use alloc::vec;

use super::polyline::{self, rounded_rect};
use crate::{
    chart::{
        geometry::{Point, Rect},
        hit::{Layer, Shape},
        pen::{Pen, SHORT_MISMATCH_DASH},
        scene::{Dash, Font},
        theme::Rgb,
    },
    report::Pick,
};

pub(super) const CHIP_HEIGHT: f64 = 20.0;
pub(super) const CHIP_GAP: f64 = 3.0;
/// On each side of a chip's text.
const CHIP_PADDING: f64 = 6.0;
/// Between the edge of a card and its text.
pub(super) const CARD_PADDING: f64 = 9.0;

const SMALL_CORNER_RADIUS: f64 = 5.0;
const LARGE_CORNER_RADIUS: f64 = 9.0;
/// Taller cards have the large corner radius.
const MAX_SMALL_CARD_HEIGHT: f64 = 40.0;
const OPAQUE: f64 = 1.0;
const THICK_BORDER: f64 = 1.5;
const MISSING_DASH: Dash = Dash { length: 4.0, gap: 3.0 };
const HOVER_OUTSET: f64 = 1.5;
const HOVER_STROKE: f64 = 2.0;

pub(super) const ROUTE_STROKE: f64 = 2.0;
/// The grey line that permanently connects a partition with its consumer or state store.
pub(super) const CONNECTOR_STROKE: f64 = 1.5;
const ARROW_LENGTH: f64 = 7.0;
/// Half the width of an arrowhead, relative to its length.
const ARROW_SPREAD: f64 = 0.6;

/// The style of a record. Values are filled, and a join's lookups are outlined.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Chip {
    Value,
    Lookup,
    /// A value of the key that the replay highlights.
    FollowedValue,
    /// A lookup of that key.
    FollowedLookup,
    /// A correct result.
    Hit,
    /// A wrong or outdated result.
    Wrong,
    /// A placeholder for the value that a lookup did not find.
    Missing,
    /// A result that is still pending.
    Faded,
    /// A record that has been consumed. It has a check mark.
    Read,
    FollowedRead,
}

/// Whether a card is involved in the current step.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Emphasis {
    Normal,
    Active,
}

impl Emphasis {
    pub fn active_if(is_active: bool) -> Self {
        if is_active { Self::Active } else { Self::Normal }
    }
}

#[derive(Clone, Copy)]
pub(super) enum RouteStyle {
    /// Solid: the way that a record takes.
    Record,
    /// Dashed: from a lookup that missed to where its value is.
    Miss,
}

#[derive(Clone, Copy)]
pub(super) struct Border {
    width: f64,
    color: Rgb,
}

impl Border {
    pub fn thin(color: Rgb) -> Self {
        Self { width: 1.0, color }
    }

    fn thick(color: Rgb) -> Self {
        Self { width: THICK_BORDER, color }
    }
}

pub(super) fn chip_rect(left: f64, center_y: f64, width: f64) -> Rect {
    Rect::snapped(left, center_y - CHIP_HEIGHT / 2.0, width, CHIP_HEIGHT)
}

pub(super) fn chip_width(text: &str) -> f64 {
    (Font::KEY.text_width(text) + 2.0 * CHIP_PADDING).ceil()
}

/// The number of characters that fit a chip of a fixed width, with half the usual padding.
pub(super) fn chip_columns(width: f64) -> usize {
    Font::KEY.columns_in(width - CHIP_PADDING)
}

impl Pen<'_> {
    pub(super) fn card(&mut self, rect: Rect, background: Rgb, border: Option<Border>) {
        let radius = if rect.height > MAX_SMALL_CARD_HEIGHT { LARGE_CORNER_RADIUS } else { SMALL_CORNER_RADIUS };
        // In forced-colours mode backgrounds are invisible, so every card needs a border.
        let border = border.or(self.look.forced.is_some().then_some(Border::thin(self.theme.line)));
        if let Some(border) = border {
            self.polygon(rounded_rect(rect, 0.0, radius), border.color, OPAQUE);
        }
        self.polygon(rounded_rect(rect, border.map_or(0.0, |border| border.width), radius), background, OPAQUE);
    }

    /// The card of a partition.
    pub(super) fn lane(&mut self, rect: Rect, emphasis: Emphasis) {
        self.card(rect, self.theme.sunken, (emphasis == Emphasis::Active).then_some(Border::thick(self.theme.ink)));
    }

    /// The card of a consumer, a state store or a result.
    pub(super) fn panel(&mut self, rect: Rect, emphasis: Emphasis) {
        let color = if emphasis == Emphasis::Active { self.theme.edge } else { self.theme.line2 };
        self.card(rect, self.theme.chrome, Some(Border::thin(color)));
    }

    pub(super) fn chip(&mut self, rect: Rect, chip: Chip, text: &str) {
        let theme = self.theme;
        let (background, border, font, color) = match chip {
            Chip::Value => (theme.line2, None, Font::KEY, theme.ink),
            Chip::Lookup => (theme.surface, Some(Border::thin(theme.edge)), Font::KEY, theme.ink2),
            Chip::FollowedValue => (theme.ink, None, Font::STRONG_KEY, theme.surface),
            Chip::FollowedLookup => (theme.surface, Some(Border::thick(theme.ink)), Font::STRONG_KEY, theme.ink),
            Chip::Hit => (theme.on, None, Font::STRONG_KEY, theme.text_on_on),
            Chip::Wrong => (theme.off, None, Font::STRONG_KEY, theme.text_on_off),
            Chip::Missing => (theme.off_tint, None, Font::STRONG_KEY, theme.off),
            Chip::FollowedRead => (theme.sunken, Some(Border::thin(theme.edge)), Font::STRONG_KEY, theme.ink2),
            Chip::Faded | Chip::Read => (theme.sunken, Some(Border::thin(theme.line2)), Font::KEY, theme.ink3),
        };
        self.card(rect, background, border);
        if chip == Chip::Missing {
            let outline = rounded_rect(rect, THICK_BORDER / 2.0, SMALL_CORNER_RADIUS);
            self.dashed_path(&outline, THICK_BORDER, theme.off, MISSING_DASH);
        }
        if matches!(chip, Chip::Read | Chip::FollowedRead) {
            let (x, y) = (rect.right() - 4.0, rect.y + 1.0);
            self.circle((x, y), 5.0, background);
            self.path(vec![(x - 3.5, y), (x - 1.0, y + 2.5), (x + 3.5, y - 3.0)], THICK_BORDER, color);
        }
        self.text_centered(rect.center(), font, color, text);
    }

    /// Lets the user select a chip to follow its key, and outlines it while hovered. The keyboard stops only at each key's first chip.
    pub(super) fn make_selectable(&mut self, rect: Rect, key_id: Option<u32>) {
        let Some(id) = key_id else { return };
        let pick = Pick::Key { id };
        let has_earlier_chip = self.hits.bounds(&pick).is_some();
        if has_earlier_chip {
            self.hits.add_pointer_only(pick, Shape::Rect(rect), Layer::Back);
        } else {
            // Keyboard rows are only compared, so chips at the same height form a row.
            let keyboard_row = rect.y as u32;
            self.hits.add_rect(pick, rect, Layer::Back, keyboard_row);
        }
        if [self.look.hover, self.look.focus].contains(&Some(pick)) {
            self.path(rounded_rect(rect, -HOVER_OUTSET, SMALL_CORNER_RADIUS), HOVER_STROKE, self.theme.ink);
        }
    }

    /// Draws a route up to `progress`, 0 to 1. A complete route ends in an arrowhead.
    pub(super) fn route(&mut self, line: &[Point], progress: f64, style: RouteStyle) {
        let Some(&tip) = line.last() else { return };
        let length = polyline::length(line);
        let shaft = polyline::prefix(line, (length * progress).min(length - ARROW_LENGTH));
        let Some(&base) = shaft.last() else { return };
        if progress <= 0.0 {
            return;
        }
        let color = match style {
            RouteStyle::Record => self.theme.ink,
            RouteStyle::Miss => self.theme.off,
        };
        match style {
            RouteStyle::Record => self.path(shaft, ROUTE_STROKE, color),
            RouteStyle::Miss => self.dashed_path(&shaft, ROUTE_STROKE, color, SHORT_MISMATCH_DASH),
        }
        if progress >= 1.0 {
            // Perpendicular to the shaft.
            let (dx, dy) = ((tip.1 - base.1) * ARROW_SPREAD, (base.0 - tip.0) * ARROW_SPREAD);
            self.polygon(vec![tip, (base.0 + dx, base.1 + dy), (base.0 - dx, base.1 - dy)], color, OPAQUE);
        }
    }

    /// Draws a chip that is moving along a route, with smoothstep easing. Draws nothing at a `progress` of 0 or 1.
    pub(super) fn moving_chip(&mut self, line: &[Point], progress: f64, chip: Chip, text: &str) {
        let eased = progress * progress * (3.0 - 2.0 * progress);
        if progress > 0.0
            && progress < 1.0
            && let Some(&(x, y)) = polyline::prefix(line, polyline::length(line) * eased).last()
        {
            let width = chip_width(text);
            self.chip(chip_rect(x - width / 2.0, y, width), chip, text);
        }
    }
}
