//! The stacked bars of the Load chart. From the bottom, a partition's bar has a segment for each heavy key, a striped remainder for all
//! other keys, and a dashed outline for records that the producer assigns at random. Only a hot key or partition and the buckets of
//! the heaviest salted key are coloured. Keys that were typed into an example are in ink.
//!
//! Lengths are in CSS pixels.

use super::layout::{HIGHLIGHT_OUTSET, MARGIN_TOP, Plot};
use crate::{
    chart::{
        geometry::Rect,
        hit::Layer,
        key_labels,
        pen::Pen,
        scene::Font,
        state::{State, States},
        theme::Rgb,
    },
    report::{
        Pick, Report,
        load::{Bar, Piece},
    },
};

/// How far a bar's hit region extends below the baseline, to include its partition number.
const HIT_DEPTH: f64 = 24.0;
const MIN_SHADE_WIDTH: f64 = 2.0;
const EMPTY_BAR_HEIGHT: f64 = 2.0;
const MIN_RANDOM_HEIGHT: f64 = 2.0;
const MIN_EXPECTED_TICK_WIDTH: f64 = 2.0;
const MAX_EXPECTED_TICK_WIDTH: f64 = 12.0;
const EXPECTED_TICK_STROKE: f64 = 2.0;

/// Thinner bars have no room for an outline, and would hide their colour.
const MIN_DISTINCT_WIDTH: f64 = 3.0;

const SEGMENT_GAP: f64 = 1.0;
const HIGHLIGHT_GAP: f64 = 0.5;
const MIN_STRIPED_HEIGHT: f64 = 4.0;
const STRIPE_PITCH: f64 = 3.0;

const MIN_LABELLED_HEIGHT: f64 = 16.0;
/// A shorter label would not identify the key.
const MIN_LABEL_CHARS: usize = 7;
/// A key of up to `MIN_LABEL_CHARS` is still recognizable at this length.
const MIN_SHORT_LABEL_CHARS: usize = 5;
const LABEL_PADDING: f64 = 8.0;
/// A label is centred within this distance from the top of its segment.
const LABEL_BOX_HEIGHT: f64 = 22.0;
/// The minimum distance between the middle of a label and the mean line.
const MEAN_CLEARANCE: f64 = 9.0;

pub(super) fn draw(pen: &mut Pen, plot: &Plot, report: &Report, states: &States) {
    let bars = Bars {
        plot,
        report,
        states,
        has_hot_key: report.colors_hot_key(plot.side.topic()),
        has_hot_partition: report.colors_hot_partition(plot.side.topic()),
    };
    pen.scene.marks.reserve(2 * plot.load.bars.len());
    for (index, bar) in plot.load.bars.iter().enumerate() {
        if !pen.is_small {
            bars.draw_column(pen, index, bar);
        }
        bars.draw_bar(pen, index, bar);
        if !pen.is_small {
            bars.draw_expected_tick(pen, index, bar);
        }
    }
    if plot.pitch < MIN_DISTINCT_WIDTH && !states.has_pinned_keys() {
        bars.widen_hot_part(pen);
    }
}

struct Bars<'a> {
    plot: &'a Plot<'a>,
    report: &'a Report,
    states: &'a States<'a>,
    has_hot_key: bool,
    has_hot_partition: bool,
}

impl Bars<'_> {
    /// Makes a bar's whole column selectable, and shades it if it is selected.
    fn draw_column(&self, pen: &mut Pen, index: usize, bar: &Bar) {
        let plot = self.plot;
        let pick = plot.side.pick_range(bar.first, bar.last);
        let (x, y) = (plot.center_x(index) - plot.pitch / 2.0, plot.top - MARGIN_TOP);
        let column = Rect::new(x, y, plot.pitch, plot.baseline + HIT_DEPTH - y);
        if self.states.is_selected(&pick) {
            pen.rect(x.round(), y, column.width.round().max(MIN_SHADE_WIDTH), column.height, pen.theme.chrome);
        }
        if self.states.is_focused(&pick) {
            pen.focus_ring(column);
        }
        pen.hits.add_rect(pick, column, Layer::Back, plot.index);
    }

    fn draw_bar(&self, pen: &mut Pen, index: usize, bar: &Bar) {
        let plot = self.plot;
        // `bar.share` has only the records with a fixed partition. The randomly assigned ones are on top of it.
        let random_part = plot.bar_rect(index, plot.bar_top(bar), plot.y(bar.share));
        if random_part.width < MIN_DISTINCT_WIDTH {
            pen.fill_rect(random_part, pen.theme.line);
        } else if random_part.height >= MIN_RANDOM_HEIGHT {
            pen.dashed_outline(random_part, pen.theme.edge);
        }
        if bar.share <= 0.0 {
            if !pen.is_small {
                pen.fill_rect(plot.bar_rect(index, plot.baseline - EMPTY_BAR_HEIGHT, plot.baseline), pen.theme.edge);
            }
            return;
        }
        let (mut stacked_share, segments) = (0.0, plot.segments(bar));
        for piece in segments {
            let rect = plot.bar_rect(index, plot.y(stacked_share + piece.share), plot.y(stacked_share));
            self.draw_segment(pen, rect, index, piece);
            pen.hits.add_rect(Pick::Key { id: piece.id }, rect, Layer::Front, plot.index);
            stacked_share += piece.share;
        }
        let remainder = plot.bar_rect(index, plot.y(bar.share).min(plot.baseline - 1.0), plot.y(stacked_share));
        if remainder.height >= 1.0 {
            self.draw_remainder(pen, remainder, index, segments);
        }
    }

    /// Whether this is the key that makes the topic's busiest partition hot.
    fn is_hot_key(&self, index: usize, piece: &Piece) -> bool {
        self.has_hot_key && self.plot.hot_bar == Some(index) && Some(piece.share) == self.plot.load.busiest_key_share
    }

    fn is_hot_partition(&self, index: usize) -> bool {
        self.has_hot_partition && self.plot.hot_bar == Some(index)
    }

    /// Draws the hot key or partition again, over its neighbours.
    fn widen_hot_part(&self, pen: &mut Pen) {
        let plot = self.plot;
        let Some(index) = plot.hot_bar.filter(|_| self.has_hot_key || self.has_hot_partition) else { return };
        let share =
            if self.has_hot_key { plot.load.busiest_key_share } else { plot.load.bars.get(index).map(|bar| bar.share) };
        let rect = plot.bar_rect(index, plot.y(share.unwrap_or(0.0)), plot.baseline);
        pen.fill_rect(Rect { x: rect.x - 1.0, width: MIN_DISTINCT_WIDTH, ..rect }, pen.theme.off);
    }

    /// Pale colours would not show in a thin bar, and forced-colours mode has none.
    fn needs_strong_color(&self, pen: &Pen) -> bool {
        self.plot.has_thin_bars() || pen.look.forced.is_some()
    }

    /// A hot partition keeps a tint while another key is pinned.
    fn dim_color(&self, pen: &Pen, index: usize) -> Rgb {
        if self.is_hot_partition(index) && pen.look.forced.is_none() { pen.theme.off_mid } else { pen.theme.line }
    }

    fn draw_segment(&self, pen: &mut Pen, slot: Rect, index: usize, piece: &Piece) {
        let (theme, state) = (pen.theme, self.states.key(piece.id));
        let is_salted_heaviest_key = self.plot.topic.salt > 0 && top_key_rank(piece) == Some(0);
        let is_ink = if pen.is_small { state.is_highlighted() } else { self.states.is_typed(piece.id) };
        let (background, text_color) = if state == State::Dim {
            (self.dim_color(pen, index), theme.ink2)
        } else if self.is_hot_key(index, piece) {
            (theme.off, theme.text_on_off)
        } else if is_ink {
            (theme.ink, theme.surface)
        } else if state == State::Pinned {
            (theme.ink2, theme.surface)
        } else if self.is_hot_partition(index) {
            (theme.off, theme.text_on_off)
        } else if self.needs_strong_color(pen) {
            (theme.rest, theme.rest_text)
        } else if is_salted_heaviest_key {
            (theme.off_mid, theme.ink)
        } else {
            (theme.line2, theme.ink)
        };
        let gap = if pen.is_small && !self.plot.is_countable { 0.0 } else { SEGMENT_GAP };
        let rect = Rect { y: slot.y + gap, height: slot.height - gap, ..slot };
        if pen.is_small {
            return pen.fill_rect(rect, background);
        }
        if state == State::Hover {
            pen.fill_rect(rect.outset(HIGHLIGHT_OUTSET), theme.ink);
            pen.fill_rect(rect.outset(HIGHLIGHT_GAP), theme.surface);
        }
        pen.fill_rect(rect, background);
        self.draw_key_label(pen, rect, piece, text_color);
    }

    fn draw_key_label(&self, pen: &mut Pen, rect: Rect, piece: &Piece, color: Rgb) {
        let max_width = rect.width - 1.0;
        // Most segments are too small, so this comes before the search for the key.
        if rect.height < MIN_LABELLED_HEIGHT || max_width < Font::KEY.width(1) {
            return;
        }
        let Some(row) = self.report.keys.rows.iter().find(|row| row.id == piece.id) else { return };
        // `key_b` is set only if the topics have different key columns or salts.
        let key_in_b = row.key_b.as_ref().or(row.key.as_ref());
        let key = self.plot.side.select(row.key.as_ref(), key_in_b);
        let Some(key) = key.filter(|key| !key.is_empty()) else { return };
        let Some(y) = label_y(rect, self.plot.mean_y()) else { return };
        let is_short = Font::KEY.text_width(key) <= Font::KEY.width(MIN_LABEL_CHARS);
        // Fragments of many equally heavy ids would tell nothing. The tooltip has the key.
        if !is_short && self.plot.load.is_unique && self.plot.load.keys > 1 && Font::KEY.text_width(key) > max_width {
            return;
        }
        let min_chars = if is_short { MIN_SHORT_LABEL_CHARS } else { MIN_LABEL_CHARS };
        let text = key_labels::fit(self.report, key, Font::KEY.columns_in(max_width).max(min_chars));
        let width = Font::KEY.text_width(&text);
        if width + 2.0 * LABEL_PADDING <= rect.width {
            pen.text_left((rect.x + LABEL_PADDING, y), Font::STRONG_KEY, color, &text);
        } else if width <= max_width {
            pen.text_centered((rect.center_x(), y), Font::STRONG_KEY, color, &text);
        }
    }

    /// Draws the keys without a segment as one block, outlined if one of them is highlighted.
    fn draw_remainder(&self, pen: &mut Pen, rect: Rect, index: usize, segments: &[Piece]) {
        let (theme, bar) = (pen.theme, &self.plot.load.bars[index]);
        let is_highlighted = self.states.any_highlighted_key(|key| {
            self.plot.side.select(key.a, key.b).is_some_and(|partition| (bar.first..=bar.last).contains(&partition))
                && !segments.iter().any(|segment| segment.id == key.id)
        });
        if is_highlighted && !pen.is_small {
            pen.fill_rect(
                Rect { y: rect.y - 1.0, height: rect.height + 1.0, ..rect.outset(HIGHLIGHT_OUTSET) },
                theme.ink,
            );
        }
        let color = if self.states.has_pinned_keys() && !is_highlighted {
            self.dim_color(pen, index)
        } else if self.is_hot_partition(index) {
            theme.off
        } else if pen.is_small && !self.needs_strong_color(pen) {
            theme.line2
        } else {
            theme.rest
        };
        pen.fill_rect(rect, color);
        // Stripes distinguish many light keys from one heavy key.
        if !pen.is_small && !self.plot.has_thin_bars() && rect.height > MIN_STRIPED_HEIGHT {
            let mut y = rect.y + STRIPE_PITCH - 1.0;
            while y < rect.bottom() {
                pen.fill_rect(Rect { y, height: 1.0, ..rect }, theme.surface);
                y += STRIPE_PITCH;
            }
        }
    }

    /// For generated traffic, marks the bar's expected share with a tick on its right edge.
    fn draw_expected_tick(&self, pen: &mut Pen, index: usize, bar: &Bar) {
        let Some(y) = bar.expected.map(|share| self.plot.y(share)) else { return };
        let width = MAX_EXPECTED_TICK_WIDTH.min(self.plot.pitch / 2.0).max(MIN_EXPECTED_TICK_WIDTH);
        let x = self.plot.bar_rect(index, y, y).right() - width / 2.0;
        pen.rect(x, y - EXPECTED_TICK_STROKE / 2.0, width, EXPECTED_TICK_STROKE, pen.theme.ink);
    }
}

/// A key's rank among the topic's five heaviest, from 0; `None` for any other key. The buckets of a salted key all have its rank.
fn top_key_rank(piece: &Piece) -> Option<u8> {
    piece.hue
}

/// The middle of a segment's label: near its top, or moved off the mean line. `None` if it fits neither below nor above that line.
fn label_y(segment: Rect, mean_y: f64) -> Option<f64> {
    let preferred = segment.y + segment.height.min(LABEL_BOX_HEIGHT) / 2.0;
    let (above, below, half_height) = (mean_y - MEAN_CLEARANCE, mean_y + MEAN_CLEARANCE, Font::KEY.size() / 2.0);
    if (preferred - mean_y).abs() >= MEAN_CLEARANCE {
        Some(preferred)
    } else if below + half_height <= segment.bottom() {
        Some(below)
    } else {
        (above - half_height >= segment.y).then_some(above)
    }
}
