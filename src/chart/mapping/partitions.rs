//! One topic: a box for each partition, with its heaviest keys.

use alloc::{string::ToString, vec::Vec};

use super::{partition, share_of};
use crate::{
    chart::{
        key_labels, number,
        pen::Pen,
        scene::Type,
        state::{State, States},
    },
    order::ascending,
    report::{KeyRow, Pick, Report, load::MAX_BARS},
};

/// The height of a line of keys.
const LINE: f64 = 18.0;
const MIN_HEIGHT: f64 = 22.0;
const MAX_HEIGHT: f64 = 184.0;
const MIN_WIDTH: f64 = 220.0;
/// The width of a box's partition number and share.
const HEAD: f64 = 104.0;
/// The width reserved for the number of keys that are not named.
const MORE: f64 = 60.0;
const GAP: f64 = 8.0;

pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States) {
    let (width, height) = (pen.look.width, pen.look.height - GAP);
    let per_column = ((height / MIN_HEIGHT) as usize).max(2);
    let shown = shown(report, per_column * ((width / MIN_WIDTH) as usize).max(1));
    let omitted = report.settings.a.partitions - shown.len() as u32;
    let boxes = shown.len() + usize::from(omitted > 0);
    let columns = boxes.div_ceil(per_column);
    let rows = boxes.div_ceil(columns);
    let (across, down) = (((width + GAP) / columns as f64).floor(), (height / rows as f64).floor().min(MAX_HEIGHT));
    let area =
        |index: usize| [across * (index / rows) as f64, GAP + down * (index % rows) as f64, across - GAP, down - 2.0];
    for (index, number) in shown.iter().enumerate() {
        draw_box(pen, report, states, *number, area(index));
        draw_keys(pen, report, states, *number, area(index));
    }
    if omitted > 0 {
        let [x, y, ..] = area(shown.len());
        let labels = &pen.look.labels;
        let text = number::fill(labels.more_partitions(), &number::count(omitted, labels));
        pen.start_text((x + GAP, y + MIN_HEIGHT / 2.0), Type::LABEL, pen.theme.ink3, &text);
    }
}

/// All partitions if they fit, else those of the pinned and the heaviest keys.
fn shown(report: &Report, capacity: usize) -> Vec<u32> {
    let count = report.settings.a.partitions;
    if count as usize <= capacity {
        return (0..count).collect();
    }
    let pinned = report.keys.rows.iter().filter(|row| Some(row.id) == report.settings.pin);
    let mut shown = Vec::new();
    for number in pinned.chain(&report.keys.rows).filter_map(|row| row.a) {
        if shown.len() + 1 < capacity && !shown.contains(&number) {
            shown.push(number);
        }
    }
    ascending(shown.iter().map(|number| u64::from(*number))).into_iter().map(|index| shown[index as usize]).collect()
}

fn draw_box(pen: &mut Pen, report: &Report, states: &States, number: u32, area @ [x, y, width, height]: [f64; 4]) {
    let (theme, pick, middle) = (pen.theme, partition(0, number), y + height / 2.0);
    pen.rect(x, y, width, height, theme.chrome);
    pen.rect(x, y, HEAD, height, if states.marked(&pick) { theme.line2 } else { theme.sunken });
    pen.rect(x + HEAD - 2.0, y, 2.0, height, theme.ink);
    pen.start_text((x + GAP, middle), Type::NUMBER, theme.ink, &number.to_string());
    // With more partitions, a bar stands for several of them.
    if let Some(share) = share_of(report, 0, number).filter(|_| report.settings.a.partitions <= MAX_BARS) {
        pen.end_text((x + HEAD - GAP, middle), Type::LABEL, theme.ink3, &number::percent(share, &pen.look.labels));
    }
    if states.focused(&pick) {
        pen.focus_ring(area);
    }
    pen.hits.area(pick, area, 0, number);
}

fn draw_keys(pen: &mut Pen, report: &Report, states: &States, number: u32, [x, y, width, height]: [f64; 4]) {
    let theme = pen.theme;
    let keys: Vec<&KeyRow> = report.keys.rows.iter().filter(|row| row.a == Some(number) && row.key.is_some()).collect();
    let load = &report.load.a;
    let all = match load.bars.get(number as usize).filter(|bar| bar.first == bar.last) {
        Some(bar) => Some(bar.keys),
        None => load.rows.iter().find(|row| row.partition == number).map(|row| row.keys),
    };
    let all = all.map(|all| all.saturating_sub(u32::from(load.no_key.partition == Some(number))));
    let lines = ((height / LINE) as usize).max(1);
    let room = width - HEAD - GAP - if all.is_some_and(|all| all as usize <= lines) { 0.0 } else { MORE };
    let mut placed = Vec::new();
    let (mut line, mut used) = (0, 0.0);
    for key in &keys {
        let label = key_labels::fit(
            report,
            key.key.as_deref().unwrap_or_default(),
            ((room - GAP) / Type::KEY.room(1)) as usize,
        );
        let long = Type::KEY.room(number::columns(&label));
        if used > 0.0 && used + long > room {
            (line, used) = (line + 1, 0.0);
        }
        if line == lines {
            break;
        }
        placed.push((key, label, line, used, long));
        used += long + 2.0 * GAP;
    }
    let named = placed.len();
    let top = y + (height - LINE * lines.min(line + 1) as f64) / 2.0;
    for (key, label, line, offset, long) in placed {
        let (left, top) = (x + HEAD + GAP + offset, top + LINE * line as f64);
        let (pick, area) = (Pick::Key { id: key.id }, [left - GAP / 2.0, top, long + GAP, LINE]);
        let (font, color) = match states.key(key.id) {
            State::Dim => (Type::KEY, theme.ink3),
            State::Plain if report.keys.distinct > 1 => (Type::KEY, theme.ink),
            _ => (Type::STRONG_KEY, theme.on),
        };
        pen.start_text((left, top + LINE / 2.0), font, color, &label);
        if states.focused(&pick) {
            pen.focus_ring(area);
        }
        pen.hits.area(pick, area, 1, number);
    }
    let labels = &pen.look.labels;
    let more = match all {
        Some(all) if all as usize > named && !report.keys.counted => {
            number::fill(labels.more(), &number::count(all - named as u32, labels))
        }
        None if keys.len() > named || report.keys.more > 0 => "…".into(),
        _ => return,
    };
    pen.end_text((x + width - GAP / 2.0, y + height / 2.0), Type::LABEL, theme.ink3, &more);
}
