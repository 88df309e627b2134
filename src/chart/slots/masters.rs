//! The columns of the Slots chart: each Redis master with its name, its slots and its share. Lengths are in CSS pixels.

use alloc::string::{String, ToString};

use super::{axis::Span, layout::Layout, load};
use crate::{
    chart::{
        Meaning,
        geometry::Rect,
        hit::{FIRST_KEYBOARD_ROW, Layer, Shape},
        number,
        pen::Pen,
        scene::Font,
        state::States,
    },
    report::{Pick, Report, panel::redis::hot_master},
    text::labels::fill,
};

const LINE_HEIGHT: f64 = 17.0;
const SHARE_BAR_HEIGHT: f64 = 5.0;
const SIGN_SIZE: f64 = 9.0;
const PADDING: f64 = 6.0;
/// Equal columns all have their slots, or none has.
const LONGEST_RANGE: &str = "10923–16383";
const MIN_WIDTH_FOR_GAP: f64 = 12.0;
const NUMBER_GAP: f64 = 4.0;

pub(super) fn name(pen: &Pen, span: &Span) -> String {
    fill(pen.look.labels.master(), &span.master.master.to_string())
}

/// Draws the columns and their header, and makes each master selectable.
pub(super) fn draw(pen: &mut Pen, layout: &Layout, report: &Report, states: &States) {
    let (theme, spans, top) = (pen.theme, layout.axis.spans(report), layout.bars_height.unwrap_or(0.0));
    let name_y = top + 12.0;
    // In narrow columns, the margin says what their numbers are.
    let is_compact = Font::STRONG.words_width(&fill(pen.look.labels.master(), "00")) + 2.0 * PADDING
        > layout.axis.narrowest_column(report);
    let hot = hot_master(report);
    for span in &spans {
        let gap = if span.width >= MIN_WIDTH_FOR_GAP { 2.0 } else { 0.0 };
        let column = Rect::new(span.x, top, span.width - gap, layout.bottom() - top);
        pen.fill_rect(column, theme.chrome);
        if pen.look.forced.is_some() {
            pen.outline(column, 1.0, theme.line);
        }
        if layout.bars_height.is_none() && span.is_widest {
            let bar = Rect { y: layout.rows_top - SHARE_BAR_HEIGHT - 1.0, height: SHARE_BAR_HEIGHT, ..column };
            let texts = load::texts(span.master, report, &pen.look.labels, is_compact);
            draw_share(pen, span, bar, name_y + LINE_HEIGHT, &texts, hot == Some(span.master.master));
        }
    }
    let mut names_end = layout.axis.left - PADDING;
    for span in &spans {
        draw_name(pen, span, name_y, is_compact, &mut names_end);
    }
    if let Some(height) = layout.bars_height {
        load::draw(pen, &layout.axis, height, report);
    }
    draw_headings(pen, layout, name_y, is_compact, report);
    for span in &spans {
        let (pick, region) =
            (Pick::Master { master: span.master.master }, Rect::new(span.x, 0.0, span.width, layout.rows_top));
        if span.is_widest && states.is_focused(&pick) {
            pen.focus_ring(region);
        } else if states.is_selected(&pick) {
            pen.outline(region, 1.0, theme.ink);
        }
        if span.is_widest {
            pen.hits.add_rect(pick, region, Layer::Back, FIRST_KEYBOARD_ROW);
        } else {
            pen.hits.add_pointer_only(pick, Shape::Rect(region), Layer::Back);
        }
    }
}

/// The master's name or number, and its slots if they fit too. A narrow column has its number if that clears the last, at `names_end`.
fn draw_name(pen: &mut Pen, span: &Span, y: f64, is_compact: bool, names_end: &mut f64) {
    let names = [name(pen, span), span.master.master.to_string()];
    let fits = |name: &&String| Font::STRONG.words_width(name) + 1.5 * PADDING <= span.width;
    let Some(name) = names.iter().skip(is_compact.into()).find(fits) else {
        let (center, width) = (span.x + span.width / 2.0 - 1.0, Font::STRONG.words_width(&names[1]));
        if span.is_widest && width <= span.width + PADDING && center - width / 2.0 >= *names_end + NUMBER_GAP {
            pen.text_centered((center, y), Font::STRONG, pen.theme.ink, &names[1]);
            *names_end = center + width / 2.0;
        }
        return;
    };
    *names_end = span.x + PADDING + Font::STRONG.words_width(name);
    pen.text_left((span.x + PADDING, y), Font::STRONG, pen.theme.ink, name);
    let range = number::range(span.slots[0].into(), span.slots[1].into());
    if Font::STRONG.words_width(name) + Font::LABEL.text_width(LONGEST_RANGE) + 3.0 * PADDING <= span.width {
        pen.text_right((span.x + span.width - PADDING - 2.0, y), Font::LABEL, pen.theme.ink3, &range);
    }
}

/// Writes the first of the `texts` that fits, after a warning sign if the master is overloaded and both fit.
fn draw_share(pen: &mut Pen, span: &Span, bar: Rect, y: f64, texts: &[String], is_hot: bool) {
    let theme = pen.theme;
    let Some(share) = span.master.share else { return };
    let (track, plain) = if pen.look.forced.is_some() { (theme.surface, theme.ink) } else { (theme.line, theme.edge) };
    let filled = if is_hot { pen.paint(Meaning::HotMaster) } else { plain };
    let (font, color) = if is_hot { (Font::STRONG, filled) } else { (Font::LABEL, theme.ink3) };
    let fitting = |indent: f64| {
        Some((indent, texts.iter().find(|text| font.words_fit(text, bar.width - indent - 1.5 * PADDING))?))
    };
    if let Some((indent, text)) = is_hot.then(|| fitting(SIGN_SIZE + NUMBER_GAP)).flatten().or_else(|| fitting(0.0)) {
        if indent > 0.0 {
            pen.triangle((bar.x + PADDING + SIGN_SIZE / 2.0, y + SIGN_SIZE / 2.0), SIGN_SIZE, color);
        }
        pen.text_left((bar.x + PADDING + indent, y), font, color, text);
    }
    pen.fill_rect(bar, track);
    pen.fill_rect(Rect { width: (bar.width * share).ceil(), ..bar }, filled);
}

/// The headings of both margins.
fn draw_headings(pen: &mut Pen, layout: &Layout, name_y: f64, is_compact: bool, report: &Report) {
    let (color, labels, x) = (pen.theme.ink3, &pen.look.labels, layout.axis.left - PADDING);
    let has_shares = layout.bars_height.is_none();
    let last_y = if has_shares { name_y + LINE_HEIGHT } else { name_y };
    if is_compact {
        pen.text_right((x, name_y), Font::LABEL, color, fill(labels.master(), "").trim());
        if has_shares {
            let unit = if report.redis.has_unequal_keys() { labels.traffic() } else { labels.keys() };
            pen.text_right((x, last_y), Font::LABEL, color, unit);
        }
    } else if !layout.shown.is_empty() {
        pen.text_left((0.0, last_y), Font::LABEL, color, labels.key());
    }
    if let Some(right) = layout.numbers_right.filter(|_| !layout.shown.is_empty()) {
        pen.text_right((right, last_y), Font::LABEL, color, labels.slot());
    }
}
