//! One key in one topic: a row of all partitions, with the key's partition filled and labelled.

use alloc::string::ToString;

use super::partition;
use crate::{
    chart::{key_labels, number, pen::Pen, scene::Type, state::States},
    report::{KeyRow, Pick, Report},
};

/// The room for the key above the cells, and for numbers below them.
const ABOVE: f64 = 32.0;
const BELOW: f64 = 20.0;
const MAX_HEIGHT: f64 = 120.0;
/// Partitions that would be narrower form one bar.
const MIN_PITCH: f64 = 5.0;

pub(super) fn compose(pen: &mut Pen, report: &Report, states: &States, key: &KeyRow, at: u32) {
    let (theme, width, count) = (pen.theme, pen.look.width, report.settings.a.partitions);
    let height = (pen.look.height - ABOVE - BELOW).min(MAX_HEIGHT);
    let top = ((pen.look.height + ABOVE - BELOW - height) / 2.0).round();
    let pitch = width / f64::from(count);
    let has_cells = pitch >= MIN_PITCH;
    let room = Type::STRONG.room((count - 1).to_string().len());
    let has_numbers = room + 4.0 <= pitch;
    let cell = |number: u32| {
        let left = (pitch * f64::from(number)).round().min(width - 3.0);
        [left, top, ((pitch * f64::from(number + 1)).round() - left - 2.0).max(3.0), height]
    };

    if !has_cells {
        pen.rect(0.0, top, width, height, theme.sunken);
    }
    for number in if has_cells { 0..count } else { at..at + 1 } {
        let (pick, area @ [x, _, wide, _]) = (partition(0, number), cell(number));
        let (fill, font, color) = match () {
            () if number == at => (theme.ink, Type::STRONG, theme.surface),
            () if states.marked(&pick) => (theme.line2, Type::LABEL, theme.ink),
            () => (theme.sunken, Type::LABEL, theme.ink2),
        };
        pen.rect(x, top, wide, height, fill);
        if has_numbers {
            pen.mid_text((x + wide / 2.0, top + height / 2.0), font, color, &number.to_string());
        }
        if states.focused(&pick) {
            pen.focus_ring([x - 2.0, top - 4.0, wide + 4.0, height + 8.0]);
        }
        pen.hits.area(pick, area, 0, 0);
    }

    let [left, _, wide, _] = cell(at);
    let middle = left + wide / 2.0;
    let centred = |room: f64| number::within(middle, room / 2.0, width - room / 2.0);
    if !has_numbers {
        let (x, y) = (centred(room), top + height + BELOW / 2.0 + 1.0);
        pen.mid_text((x, y), Type::STRONG, theme.ink, &at.to_string());
        if x > 2.0 * room {
            pen.start_text((0.0, y), Type::LABEL, theme.ink3, "0");
        }
        if x < width - 2.0 * room {
            pen.end_text((width, y), Type::LABEL, theme.ink3, &(count - 1).to_string());
        }
    }
    let name =
        key_labels::fit(report, key.key.as_deref().unwrap_or_default(), ((width - 8.0) / Type::KEY.room(1)) as usize);
    let room = Type::KEY.room(number::columns(&name)) + 8.0;
    pen.rect(middle.round() - 1.0, top - 10.0, 2.0, 10.0, theme.ink);
    pen.mid_text((centred(room), top - 21.0), Type::STRONG_KEY, theme.ink, &name);
    let (pick, area) = (Pick::Key { id: key.id }, [centred(room) - room / 2.0, top - ABOVE, room, 22.0]);
    if states.focused(&pick) {
        pen.focus_ring(area);
    }
    pen.hits.area(pick, area, 1, 0);
}
