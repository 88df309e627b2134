//! The Load chart of a captioned figure: a row per partition, with a mark for each record. Lengths are in CSS pixels.
//!
//! A row has room for all records, so the scale is the same for every key column and partition count.

use alloc::{
    format,
    string::{String, ToString},
};

use super::model::HOT_KEY_INSET;
use crate::{
    chart::{
        Meaning,
        geometry::Rect,
        hit::Layer,
        marked::Role,
        number,
        pen::{MEAN_DASH, Pen},
        scene::Font,
        side::Side,
        state::States,
    },
    report::{Report, load::units::PartitionUnits},
    text::{labels::fill_all, number::write},
};

/// For the label of the mean.
const MARGIN_BOTTOM: f64 = 20.0;
/// For the count of a full row.
const MARGIN_RIGHT: f64 = 36.0;
const MEAN_STROKE: f64 = 1.5;
const TITLE_HEIGHT: f64 = 20.0;
/// Lower rows share one title, and have their numbers on the left.
const MIN_TITLED_HEIGHT: f64 = 46.0;
const NUMBER_WIDTH: f64 = 24.0;
const MAX_ROW_HEIGHT: f64 = 110.0;
const ROW_GAP_FRACTION: f64 = 0.14;
const GAP: f64 = 8.0;
/// Smaller marks have a thinner gap between them.
const SMALL_MARK_PITCH: f64 = 7.0;
/// For a mark that is not stacked.
const MAX_MARK_WIDTH: f64 = 112.0;
/// The most marks above one another. A few records are not stacked, so that they form bars.
const MAX_STACK: u32 = 4;
const RECORDS_PER_LAYER: u32 = 25;

pub(in crate::chart) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    let Some(units) = &report.load.units else { return };
    let (theme, labels, width) = (pen.theme, &pen.look.labels, pen.look.width);
    let title = |numbers: &str| fill_all(labels.partition(), &[("n", numbers)]);
    let count = units.partitions.len() as u32;
    let height = pen.look.height - MARGIN_BOTTOM;
    let is_titled = height / f64::from(count) >= MIN_TITLED_HEIGHT;
    let (left, top, title_height) =
        if is_titled { (0.0, 0.0, TITLE_HEIGHT) } else { (NUMBER_WIDTH, TITLE_HEIGHT, 0.0) };
    let row_height = ((height - top) / f64::from(count)).floor().min(MAX_ROW_HEIGHT);
    let title_width = (Font::STRONG.text_width(&title(&(count - 1).to_string())) + GAP).ceil();
    let room = row_height * (1.0 - ROW_GAP_FRACTION) - title_height;
    let stack = units.total.div_ceil(RECORDS_PER_LAYER).clamp(1, MAX_STACK);
    let pitch_y = (room / f64::from(stack)).floor().max(2.0);
    let with_unit = |n: String| if units.may_be_percentages { fill_all(labels.percent(), &[("n", &n)]) } else { n };
    let unit_width = Font::LARGE.text_width(&with_unit(String::new()));
    let pitch_x = ((width - NUMBER_WIDTH - MARGIN_RIGHT - unit_width) / f64::from(units.total.div_ceil(stack)))
        .floor()
        .clamp(2.0, MAX_MARK_WIDTH / f64::from(stack));
    let mark_gap = if pitch_x.min(pitch_y) > SMALL_MARK_PITCH { 2.0 } else { 1.0 };
    let mean_x = left + pitch_x * units.mean / f64::from(stack) - mark_gap / 2.0;
    let heat = report.heat(Side::A.topic());
    let marked = if heat.load.has_hot_key() { Meaning::HotKeyRecord } else { Meaning::MarkedRecord };
    let yours = states.marked_keys().into_iter().find(|marked| marked.role == Role::Draft);

    if !is_titled {
        pen.text_left((0.0, TITLE_HEIGHT / 2.0), Font::STRONG, theme.ink, &title(&format!("0–{}", count - 1)));
    }
    for (number, partition) in (0..).zip(&units.partitions) {
        let row = Rect::new(0.0, top + row_height * f64::from(number), width, row_height);
        let marks_width = pitch_x * f64::from(partition.records.div_ceil(stack));
        let marks = Rect::new(left, row.y + title_height, marks_width, pitch_y * f64::from(stack));
        let pick = Side::A.pick_range(number, number);
        if states.is_selected(&pick) {
            pen.fill_rect(row, theme.sunken);
        }
        let place = |record: u32| {
            let (x, y) = (left + pitch_x * f64::from(record / stack), marks.y + pitch_y * f64::from(record % stack));
            Rect::new(x, y, pitch_x - mark_gap, pitch_y - mark_gap)
        };
        let is_hot = heat.is_hot(number as usize);
        for record in partition.marked..partition.records {
            pen.fill_rect(place(record), pen.paint(if is_hot { Meaning::HotPartition } else { Meaning::Record }));
        }
        // The partition's colour frames the marked records.
        let inset = if is_hot { ((pitch_x.min(pitch_y) - mark_gap) / 5.0).floor().min(HOT_KEY_INSET) } else { 0.0 };
        for record in (0..partition.marked).filter(|_| inset > 0.0) {
            pen.fill_rect(place(record), theme.color_of(Meaning::HotPartition));
        }
        for record in 0..partition.marked {
            pen.fill_rect(place(record).inset(inset), pen.paint(marked));
        }
        pen.dashed_path(&[(mean_x, marks.y), (mean_x, row.bottom())], MEAN_STROKE, theme.ink, MEAN_DASH);

        let total = with_unit(partition.records.to_string());
        let (x, total_width) = (marks.right() + GAP / 2.0, Font::LARGE.text_width(&total));
        // The count steps over the line of the mean.
        let x = if (x - GAP / 2.0..x + total_width + GAP / 2.0).contains(&mean_x) { mean_x + GAP } else { x };
        pen.text_left((x, marks.center_y()), Font::LARGE, theme.ink, &total);
        let share = number::percent_tenths(f64::from(partition.records) / f64::from(units.total), labels);
        let share_width = Font::LABEL.text_width(&share);
        let share_x = x + total_width + GAP / 2.0;
        let share_x = if (share_x - GAP..share_x + share_width).contains(&mean_x) { mean_x + GAP } else { share_x };
        if is_titled && !units.may_be_percentages && share_x + share_width <= width {
            pen.text_left((share_x, marks.center_y()), Font::LABEL, theme.ink2, &share);
        }
        let (mut keys_x, y) = if is_titled {
            (title_width, row.y + TITLE_HEIGHT / 2.0)
        } else {
            ((x + total_width).max(mean_x) + GAP, marks.center_y())
        };
        let name = if is_titled { title(&number.to_string()) } else { number.to_string() };
        let name_color = if is_titled { theme.ink } else { theme.ink2 };
        pen.text_left((0.0, y), Font::STRONG, name_color, &name);
        if let Some(yours) = yours.filter(|yours| yours.key.a == Some(number)) {
            let pill = yours.pill(Side::A, width / 2.0);
            pill.draw(pen, (keys_x + pill.width() / 2.0, y));
            keys_x += pill.width() + GAP;
        }
        if let Some(keys) = keys_label(pen, partition, width - keys_x) {
            pen.text_left((keys_x, y), Font::KEY, theme.ink3, &keys);
        }
        if states.is_focused(&pick) {
            pen.focus_ring(row);
        }
        pen.hits.add_rect(pick, row, Layer::Back, number);
    }
    let mean =
        format!("{} {}", labels.fair(), with_unit(write(units.mean, 0, 1, labels.thousands(), labels.decimal())));
    let x = mean_x.max(Font::LABEL.text_width(&mean) / 2.0).min(width - Font::LABEL.text_width(&mean) / 2.0);
    pen.text_centered((x, top + row_height * f64::from(count) + MARGIN_BOTTOM / 2.0), Font::LABEL, theme.ink2, &mean);
}

/// A partition's keys if they fit, or else their number.
fn keys_label(pen: &Pen, PartitionUnits { keys, .. }: &PartitionUnits, width: f64) -> Option<String> {
    let labels = &pen.look.labels;
    let template = if keys.len() == 1 { labels.keys_one() } else { labels.keys_many() };
    let texts = [keys.join(", "), fill_all(template, &[("n", &keys.len().to_string())])];
    texts.into_iter().find(|text| Font::KEY.text_width(text) <= width).filter(|text| !text.is_empty())
}
