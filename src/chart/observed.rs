//! A bar chart of values that were measured in a cluster, such as the lag or size of each partition.
//!
//! The input is a table, a [`View`]. Each row, such as a partition or consumer, gets a bar, and each charted column is a *series*, drawn
//! one above the other. Dashed outlines on the first series show the values computed from the keys. Lengths are in CSS pixels.

use alloc::{format, string::String, vec::Vec};

use super::{
    geometry::Rect,
    hit::{FIRST_KEYBOARD_ROW, Layer},
    number,
    pen::{MEAN_DASH, Pen},
    placement::keep_inside,
    scene::Font,
    state::States,
};
use crate::{
    observed::{
        Diagnosis, Unit,
        client_ids::ConsumerName,
        diagnose::{Column, RowKind, View},
    },
    report::Pick,
    text::{Labels, distinct, shorten},
};

/// The margin at the left and at the right.
const MARGIN: f64 = 4.0;
/// Room for the values above a series, and for the labels below it.
const TEXT_HEIGHT: f64 = 20.0;
/// The space that is kept free next to a text.
const TEXT_GAP: f64 = 4.0;
/// Rows share a bar if theirs would be narrower than this. It shows the largest of them.
const MIN_PITCH: f64 = 3.0;
/// The part of the pitch that a bar fills.
const BAR_FILL: f64 = 0.72;
const MAX_BAR_WIDTH: f64 = 72.0;
/// How far the outline of a computed value extends on each side of its bar.
const OUTLINE_OVERHANG: f64 = 2.0;
const MIN_OUTLINE_HEIGHT: f64 = 2.0;
/// From the top of a bar up to the middle of its value.
const VALUE_OFFSET: f64 = 10.0;
/// The height of the background behind a value.
const VALUE_HEIGHT: f64 = 14.0;
/// From the baseline down to the middle of a label.
const LABEL_OFFSET: f64 = 11.0;
const MEAN_LINE_WIDTH: f64 = 1.5;
/// An unknown value gets a dash if the pitch exceeds this.
const MIN_DASH_PITCH: f64 = 10.0;
/// A name is replaced by its row number unless more characters than this fit.
const MIN_NAME_CHARS: usize = 8;
/// Consumers' names keep this many characters, even if not all bars can then have one.
const MIN_CONSUMER_CHARS: usize = 10;
/// The scale of lag covers at least this many records, so that a few do not fill the chart.
const MIN_LAG_SCALE: u64 = 100;

/// The positions and labels of the bars, which all series share.
struct Layout {
    rows_per_bar: usize,
    /// From the middle of one bar to the middle of the next.
    pitch: f64,
    bar_width: f64,
    series_height: f64,
    /// One for each bar.
    labels: Vec<String>,
    /// Only every nth label is drawn.
    label_step: usize,
    /// A bar whose label is drawn.
    anchor: usize,
}

/// A value above its bar.
struct ValueLabel {
    x: f64,
    y: f64,
    value: Option<u64>,
    is_hot: bool,
}

/// `client_ids` is the text with those of pasted consumers.
pub(super) fn compose(pen: &mut Pen, diagnosis: &Diagnosis, view: &View, client_ids: &str, states: &States) {
    let series = view.bars();
    let layout = Layout::new(pen, diagnosis, view, client_ids);
    for (index, column) in series.into_iter().enumerate() {
        let computed = if index == 0 { view.computed() } else { None };
        draw_series(pen, &layout, index, column, computed, states);
    }
}

impl Layout {
    fn new(pen: &Pen, diagnosis: &Diagnosis, view: &View, client_ids: &str) -> Self {
        let (look, rows) = (pen.look, view.labels.len());
        let plot_width = (look.width - 2.0 * MARGIN).max(MIN_PITCH);
        let rows_per_bar = rows.div_ceil((plot_width / MIN_PITCH) as usize).max(1);
        let pitch = plot_width / rows.div_ceil(rows_per_bar).max(1) as f64;
        let (series, max_chars) = (view.bars(), Font::KEY.columns_in(pitch));
        let (labels, anchor) = if view.row_kind == RowKind::Consumer {
            let names = consumer_labels(&look.labels, diagnosis, rows, client_ids, max_chars);
            let row = series
                .last()
                .and_then(|column| column.values.iter().position(|value| *value == Some(column.max)))
                .unwrap_or(0);
            (
                names
                    .chunks(rows_per_bar)
                    .map(|names| names[(row % rows_per_bar).min(names.len() - 1)].clone())
                    .collect(),
                row / rows_per_bar,
            )
        } else {
            (bar_labels(view, rows_per_bar, max_chars), 0)
        };
        Self {
            rows_per_bar,
            pitch,
            bar_width: (pitch * BAR_FILL).min(MAX_BAR_WIDTH),
            series_height: look.height / series.len().max(1) as f64,
            label_step: number::label_step(pitch, Font::KEY.width(number::max_columns(&labels)) + TEXT_GAP) as usize,
            labels,
            anchor,
        }
    }

    /// The row that a bar shows: of those that share it, the first with the largest value.
    fn row_of(&self, bar: usize, column: &Column) -> usize {
        let first = bar * self.rows_per_bar;
        let rows = first..column.values.len().min(first + self.rows_per_bar);
        // `max_by_key` returns the last of equal values.
        rows.rev().max_by_key(|row| column.values[*row]).unwrap_or(first)
    }
}

/// Each consumer's client id, or else one of its partitions.
fn consumer_labels(
    labels: &Labels,
    diagnosis: &Diagnosis,
    count: usize,
    client_ids: &str,
    max_chars: usize,
) -> Vec<String> {
    let (client_ids, word) = (diagnosis.client_ids_in(client_ids), labels.member());
    let name = |consumer| match diagnosis.consumer_name(consumer, &client_ids) {
        ConsumerName::ClientId(id) => id.into(),
        ConsumerName::Position(position) => format!("#{position}"),
        ConsumerName::ReaderOf(partition) => {
            let long = format!("{word} ({partition})");
            if shorten::columns(&long) < max_chars { long } else { format!("({partition})") }
        }
    };
    let names: Vec<String> = (0..count).map(name).collect();
    let max_chars = max_chars.saturating_sub(1).max(MIN_CONSUMER_CHARS);
    names.iter().map(|name| distinct::shorten(name, names.iter().map(String::as_str), max_chars)).collect()
}

/// Labels each bar by its first row: with a number, a shortened name, or `#3` if names do not fit.
fn bar_labels(view: &View, rows_per_bar: usize, max_chars: usize) -> Vec<String> {
    let are_all_numbers = view.labels.iter().all(|label| label.parse::<u32>().is_ok());
    let label = |row: usize| {
        if are_all_numbers {
            view.labels[row].clone()
        } else if max_chars > MIN_NAME_CHARS {
            // One character stays free between neighbours.
            shorten::cut(&view.labels[row], max_chars - 1)
        } else {
            format!("#{}", row + 1)
        }
    };
    (0..view.labels.len()).step_by(rows_per_bar).map(label).collect()
}

/// Draws one column of the view: its bars, their labels and values, and a dotted line at the mean.
///
/// `index` counts the series from the top. The hit regions of the first span the whole chart.
fn draw_series(
    pen: &mut Pen,
    layout: &Layout,
    index: usize,
    column: &Column,
    computed: Option<&Column>,
    states: &States,
) {
    let (theme, look) = (pen.theme, pen.look);
    let Layout { pitch, bar_width, series_height, .. } = *layout;
    let min_axis_max = match computed {
        Some(computed) => computed.max.max(1),
        None if column.unit == Unit::Lag => MIN_LAG_SCALE,
        None => 1,
    };
    let axis_max = column.max.max(min_axis_max);
    let pixels_per_unit = (series_height - 2.0 * TEXT_HEIGHT - TEXT_GAP).max(1.0) / axis_max as f64;
    let top = series_height * index as f64;
    let baseline = (series_height * (index + 1) as f64 - TEXT_HEIGHT).round();
    let all_values_fit = Font::STRONG.width(number::count(column.max, &look.labels).len()) <= pitch;
    let mut is_max_labelled = false;
    let mut value_labels = Vec::new();
    for (bar, label) in layout.labels.iter().enumerate() {
        let row = layout.row_of(bar, column);
        let (value, is_hot) = (column.values[row], column.is_hot(row));
        let middle = MARGIN + pitch * (bar as f64 + 0.5);
        let (left, bar_left) = (middle - pitch / 2.0, middle - bar_width / 2.0);
        // In this chart, `Pick::Count` holds a row index rather than a partition count.
        let pick = Pick::Count { count: row as u32 };
        if states.is_selected(&pick) {
            pen.rect(left, top, pitch, series_height, theme.sunken);
        }
        if states.is_focused(&pick) {
            pen.focus_ring(Rect::new(left, top, pitch, series_height));
        }
        if index == 0 {
            pen.hits.add_rect(pick, Rect::new(left, 0.0, pitch, look.height), Layer::Back, FIRST_KEYBOARD_ROW);
        }
        let height = value.filter(|value| *value > 0).map_or(0.0, |value| (value as f64 * pixels_per_unit).max(1.0));
        pen.rect(bar_left, baseline - height, bar_width, height, if is_hot { theme.off } else { theme.edge });
        if let Some(computed) = computed.and_then(|computed| computed.values[row]) {
            let height = (computed as f64 * pixels_per_unit).max(MIN_OUTLINE_HEIGHT);
            let width = bar_width + 2.0 * OUTLINE_OVERHANG;
            pen.dashed_outline(Rect::new(bar_left - OUTLINE_OVERHANG, baseline - height, width, height), theme.ink);
        }
        let is_first_max = value == Some(column.max) && !is_max_labelled;
        is_max_labelled |= is_first_max;
        let is_marked_unknown = value.is_none() && pitch > MIN_DASH_PITCH;
        if is_first_max || all_values_fit || states.is_selected(&pick) || is_marked_unknown {
            value_labels.push(ValueLabel { x: middle, y: baseline - height - VALUE_OFFSET, value, is_hot });
        }
        if bar.abs_diff(layout.anchor) % layout.label_step == 0 {
            let x = keep_inside(middle, Font::KEY.text_width(label), 0.0..=pen.look.width);
            pen.text_centered((x, baseline + LABEL_OFFSET), Font::KEY, theme.ink2, label);
        }
    }
    let right = look.width - MARGIN;
    pen.hline(MARGIN, right, baseline + 0.5, 1.0, theme.line2);
    if column.mean > 0.0 {
        pen.dashed_hline(
            MARGIN,
            right,
            (baseline - column.mean * pixels_per_unit).round(),
            MEAN_LINE_WIDTH,
            theme.ink,
            MEAN_DASH,
        );
    }
    // Last, so that the mean line does not cross them.
    for label in &value_labels {
        draw_value(pen, label);
    }
}

fn draw_value(pen: &mut Pen, &ValueLabel { x, y, value, is_hot }: &ValueLabel) {
    let theme = pen.theme;
    let text = value.map_or_else(|| "–".into(), |value| number::count(value, &pen.look.labels));
    let width = Font::LABEL.text_width(&text);
    let x = keep_inside(x, width + TEXT_GAP, 0.0..=pen.look.width);
    let (font, colour) = if is_hot { (Font::STRONG, theme.off) } else { (Font::LABEL, theme.ink) };
    pen.rect(x - width / 2.0, y - VALUE_HEIGHT / 2.0, width, VALUE_HEIGHT, theme.surface);
    pen.text_centered((x, y), font, colour, &text);
}
