//! The Mapping chart for a few keys in one topic: a box per partition, in columns. Each box has a header on its left with the partition's
//! number and share, followed by its keys, wrapped like text. Lengths are in CSS pixels.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use crate::{
    chart::{
        geometry::Rect,
        hit::Layer,
        key_labels,
        marked::{MarkedKey, Role},
        number,
        pen::Pen,
        scene::Font,
        share::bar_share,
        side::Side,
        state::{State, States},
    },
    order::OrderBy,
    report::{KeyRow, Pick, Report},
    text::{distinct::MIN_COLUMNS, labels::fill},
};

const MAX_BOX_HEIGHT: f64 = 184.0;
const MAX_BOX_COLUMNS: f64 = 5.0;
/// The top margin, the gap between columns, and the padding of text.
const GAP: f64 = 8.0;
const ROW_GAP: f64 = 2.0;
const HEADER_BORDER: f64 = 2.0;
const LINE_HEIGHT: f64 = 18.0;
/// Every box has room for a label of this length, unless all keys are shorter.
const KEY_COLUMNS: usize = 12;

/// The lengths that depend on the report, or differ in a small chart.
struct Sizes {
    margin_top: f64,
    min_box_height: f64,
    min_box_width: f64,
    header_width: f64,
    has_shares: bool,
    /// Reserved at the right of a box for the number of keys that do not fit.
    overflow_width: f64,
}

impl Sizes {
    fn new(pen: &Pen, report: &Report, key_columns: usize) -> Self {
        let (labels, load) = (&pen.look.labels, report.load.a.all_traffic());
        let last_number = (report.settings.a.partitions - 1).to_string();
        let has_shares = !pen.is_small && report.has_partition_shares();
        let shares =
            load.bars.iter().filter(|bar| has_shares && bar.keys > 0).filter_map(|bar| bar_share(report, load, bar));
        let share_width =
            shares.map(|share| Font::LABEL.text_width(&number::percent(share, labels)) + GAP).fold(0.0, f64::max);
        let (margin_top, min_box_height, number_width) = if pen.is_small {
            (0.0, 15.0, Font::LABEL.text_width(&last_number) + GAP)
        } else {
            (GAP, 22.0, Font::NUMBER.text_width(&last_number) + 2.0 * GAP)
        };
        let header_width = (number_width + share_width + HEADER_BORDER).ceil();
        let others = load.bars.iter().map(|bar| bar.keys.saturating_sub(1)).max().unwrap_or(0);
        let overflow_width = Font::LABEL.text_width(&fill(labels.more(), &number::count(others, labels))) + GAP;
        let key_width = Font::KEY.width(key_labels::widest(report).clamp(2, key_columns)).ceil();
        let min_box_width = header_width + key_width + overflow_width + 2.0 * GAP + 1.0;
        Self { margin_top, min_box_height, min_box_width, header_width, has_shares, overflow_width }
    }

    fn max_rows(&self, pen: &Pen) -> usize {
        (((pen.look.height - self.margin_top) / self.min_box_height) as usize).max(2)
    }

    /// The number of boxes that fit.
    fn capacity(&self, pen: &Pen) -> usize {
        self.max_rows(pen) * ((pen.look.width + GAP) / self.min_box_width).clamp(1.0, MAX_BOX_COLUMNS) as usize
    }
}

pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    let used_partitions = (report.settings.a.partitions - report.load.a.empty_partitions) as usize;
    let sizes = Some(Sizes::new(pen, report, KEY_COLUMNS))
        .filter(|roomy| !pen.is_small && used_partitions < roomy.capacity(pen))
        .unwrap_or_else(|| Sizes::new(pen, report, MIN_COLUMNS));
    let (width, height, max_rows) = (pen.look.width, pen.look.height - sizes.margin_top, sizes.max_rows(pen));
    let shown = shown_partitions(report, states, sizes.capacity(pen));
    let omitted = report.settings.a.partitions - shown.len() as u32;
    let boxes = shown.len() + usize::from(omitted > 0);
    let columns = boxes.div_ceil(max_rows);
    let rows = boxes.div_ceil(columns);
    let column_pitch = ((width + GAP) / columns as f64).floor();
    let row_pitch = (height / rows as f64).floor().min(MAX_BOX_HEIGHT);
    let box_rect = |index: usize| Rect {
        x: column_pitch * (index / rows) as f64,
        y: sizes.margin_top + row_pitch * (index % rows) as f64,
        width: column_pitch - GAP,
        height: row_pitch - ROW_GAP,
    };
    let mut labels_by_box = Vec::new();
    for (index, &partition) in shown.iter().enumerate() {
        draw_box(pen, &sizes, report, states, partition, box_rect(index));
        labels_by_box.push(draw_keys(pen, &sizes, report, states, partition, box_rect(index)));
    }
    if omitted > 0 {
        let (rect, labels) = (box_rect(shown.len()), &pen.look.labels);
        let [long, short] =
            [number::more_partitions(omitted, labels), fill(labels.more(), &number::count(omitted, labels))];
        let text = if !pen.is_small && Font::LABEL.text_width(&long) <= rect.width - GAP { long } else { short };
        pen.text_left((rect.x + GAP, rect.y + sizes.min_box_height / 2.0), Font::LABEL, pen.theme.ink3, &text);
    }
    let followed = states.followed_keys().into_iter().filter(|_| !pen.is_small);
    let marked_keys = states.marked_keys().into_iter().filter(|marked| marked.role != Role::Typed);
    for marked in followed.chain(marked_keys).collect::<Vec<_>>() {
        if let Some(index) = shown.iter().position(|&partition| Some(partition) == marked.key.a) {
            let rect = box_rect(index);
            let body = Rect { x: rect.x + sizes.header_width, width: rect.width - sizes.header_width, ..rect };
            draw_marked_key(pen, marked, body, &labels_by_box[index]);
        } else if marked.key.a.is_some() {
            // The last box stands for the omitted partitions.
            let (rect, pill) = (box_rect(shown.len()), marked.pill_with_partition(width));
            pill.draw(pen, (rect.right() - pill.width() / 2.0, rect.center_y()));
        }
    }
}

/// Names a key that has no label: after the last label of its box, or at the right end if the box is full.
fn draw_marked_key(pen: &mut Pen, marked: MarkedKey, body: Rect, labels: &[(u32, Rect)]) {
    if labels.iter().any(|&(id, _)| id == marked.key.id) {
        return;
    }
    let pill = marked.pill(Side::A, body.width);
    let (left, y) = labels.last().map_or((body.x, body.center_y()), |(_, last)| (last.right(), last.center_y()));
    pill.draw(pen, ((left + GAP / 2.0).min(body.right() - pill.width()) + pill.width() / 2.0, y));
}

/// Whether a key is named before heavier ones.
fn is_wanted(report: &Report, states: &States, key: &KeyRow) -> bool {
    states.is_typed(key.id) || report.facts.typed.first() == Some(&key.id)
}

/// All partitions if they fit. Otherwise those of the pinned, typed and heaviest keys, leaving one box for the number of the others.
fn shown_partitions(report: &Report, states: &States, capacity: usize) -> Vec<u32> {
    let partition_count = report.settings.a.partitions;
    if partition_count as usize <= capacity {
        return (0..partition_count).collect();
    }
    let max_shown = capacity - 1;
    let heaviest_first = &report.keys.rows;
    let pinned =
        heaviest_first.iter().filter(|row| Some(row.id) == report.settings.pin || is_wanted(report, states, row));
    let mut shown: Vec<u32> = Vec::new();
    for partition in pinned.chain(heaviest_first).filter_map(|row| row.a) {
        if shown.len() < max_shown && !shown.contains(&partition) {
            shown.push(partition);
        }
    }
    if shown.is_empty() {
        shown.extend(0..max_shown as u32);
    }
    shown.order_by(Ord::cmp);
    shown
}

fn draw_box(pen: &mut Pen, sizes: &Sizes, report: &Report, states: &States, partition: u32, rect: Rect) {
    let (theme, pick, load) = (pen.theme, Side::A.partition_pick(partition), report.load.a.all_traffic());
    let header = Rect { width: sizes.header_width, ..rect };
    pen.fill_rect(rect, theme.chrome);
    pen.fill_rect(header, if states.is_selected(&pick) { theme.line2 } else { theme.sunken });
    pen.rect(header.right() - HEADER_BORDER, rect.y, HEADER_BORDER, rect.height, theme.ink);
    let (padding, font, color) =
        if pen.is_small { (GAP / 2.0, Font::LABEL, theme.ink3) } else { (GAP, Font::NUMBER, theme.ink) };
    pen.text_left((rect.x + padding, rect.center_y()), font, color, &partition.to_string());
    if sizes.has_shares
        && let Some(share) = load.bars.get(partition as usize).and_then(|bar| bar_share(report, load, bar))
    {
        let text = number::percent(share, &pen.look.labels);
        pen.text_right((header.right() - GAP, rect.center_y()), Font::LABEL, theme.ink3, &text);
    }
    if states.is_focused(&pick) {
        pen.focus_ring(rect);
    }
    pen.hits.add_rect(pick, rect, Layer::Back, partition);
}

/// A key's label in the wrapped text of a box.
struct Word {
    key_id: u32,
    text: String,
    line: usize,
    /// From the start of the line.
    offset: f64,
    width: f64,
}

/// Wraps as many keys as fit into `max_lines` lines, with labels of up to `max_columns`.
fn wrap(report: &Report, keys: &[&KeyRow], line_width: f64, max_lines: usize, max_columns: usize) -> Vec<Word> {
    let max_columns = max_columns.min(Font::KEY.columns_in(line_width));
    let mut words = Vec::new();
    let (mut line, mut offset) = (0, 0.0);
    for key in keys {
        let Some(text) = key_labels::label(report, key_labels::in_topic(key, Side::A), max_columns) else { continue };
        let width = Font::KEY.text_width(&text);
        if offset > 0.0 && offset + width > line_width {
            (line, offset) = (line + 1, 0.0);
        }
        if line == max_lines {
            break;
        }
        words.push(Word { key_id: key.id, text, line, offset, width });
        offset += width + 2.0 * GAP;
    }
    words
}

/// Draws the keys that fit into a partition's box, and `+3` for the others.
///
/// Returns the id and area of each key that it drew.
fn draw_keys(
    pen: &mut Pen,
    sizes: &Sizes,
    report: &Report,
    states: &States,
    partition: u32,
    rect: Rect,
) -> Vec<(u32, Rect)> {
    let (theme, labels) = (pen.theme, &pen.look.labels);
    let mut keys: Vec<_> =
        report.keys.rows.iter().filter(|row| row.a == Some(partition) && row.key.is_some()).collect();
    keys.order_by_key(|key| !is_wanted(report, states, key));
    let max_lines = ((rect.height / LINE_HEIGHT) as usize).max(1);
    let line_width = rect.width - sizes.header_width - GAP;
    // Labels are shortened if that lets every key be named.
    let longest = key_labels::widest(report).min(Font::KEY.columns_in(line_width));
    let words = (MIN_COLUMNS..=longest.max(MIN_COLUMNS))
        .rev()
        .map(|max_columns| wrap(report, &keys, line_width - GAP / 2.0, max_lines, max_columns))
        .find(|words| words.len() == keys.len())
        .unwrap_or_else(|| wrap(report, &keys, line_width - sizes.overflow_width, max_lines, usize::MAX));
    let lines = words.last().map_or(0, |word| word.line + 1);
    let top = rect.y + (rect.height - LINE_HEIGHT * lines as f64) / 2.0;
    let mut drawn = Vec::new();
    for word in &words {
        let (x, y) = (rect.x + sizes.header_width + GAP + word.offset, top + LINE_HEIGHT * word.line as f64);
        let pick = Pick::Key { id: word.key_id };
        let region = Rect::new(x - GAP / 2.0, y, word.width + GAP, LINE_HEIGHT);
        let (font, color) = match states.key(word.key_id) {
            State::Plain if states.is_typed(word.key_id) => (Font::STRONG_KEY, theme.ink),
            State::Plain if report.keys.distinct > 1 => (Font::KEY, theme.ink),
            // Highlighted, or the topic's only key.
            _ => {
                pen.outline(region, 1.0, theme.ink);
                (Font::STRONG_KEY, theme.ink)
            }
        };
        pen.text_left((x, region.center_y()), font, color, &word.text);
        if states.is_focused(&pick) {
            pen.focus_ring(region);
        }
        pen.hits.add_rect(pick, region, Layer::Front, partition);
        drawn.push((word.key_id, region));
    }
    if keys.len() > words.len() {
        let text = fill(labels.more(), &number::count((keys.len() - words.len()) as u32, labels));
        pen.text_right((rect.right() - GAP / 2.0, rect.center_y()), Font::LABEL, theme.ink3, &text);
    }
    drawn
}
