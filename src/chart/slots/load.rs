//! Summary rows for literal keys that are too many to draw: the load of each master, and the heaviest hash tags.

use alloc::{format, string::String, string::ToString};

use super::{Plot, widest_range};
use crate::{
    chart::{number, pen::Pen, scene::Type},
    report::{Report, redis::HotTag},
};

/// Draws the rows from the top of the plot.
pub(super) fn draw(pen: &mut Pen, plot: &Plot, report: &Report, tags: &[&HotTag]) {
    let theme = pen.theme;
    let color = |share| if report.redis.is_hot(share) { theme.off } else { theme.ink2 };
    let label = |pen: &mut Pen, row, font, text: &str| {
        let y = plot.middle(row);
        pen.rect(0.0, y + plot.row / 2.0 - 1.0, pen.look.width, 1.0, theme.line);
        pen.start_text((8.0, y), font, theme.ink, &number::cut(text, plot.label_columns()));
        y
    };

    let y = label(pen, 0, Type::STRONG, pen.look.labels.master_load());
    for master in &report.redis.masters {
        let [first, last] = widest_range(master);
        let (from, to) = (plot.within(plot.x(first)) + 1.0, plot.within(plot.x(last)));
        let length = (to - from) * master.share.unwrap_or(0.0);
        pen.rect(from, y + plot.row.min(24.0) / 2.0 - 4.0, length.max(0.0), 3.0, color(master.share));
        let texts = [amount(pen, master.keys, master.share), number::count(master.keys, &pen.look.labels)];
        if let Some(text) = texts.iter().find(|text| room(text) + 8.0 <= to - from) {
            pen.start_text((from + 7.0, y - 2.0), Type::LABEL, color(master.share), text);
        }
    }

    for (row, tag) in (1..).zip(tags) {
        let y = label(pen, row, Type::STRONG_KEY, &tag.tag);
        pen.end_text((pen.look.width - 2.0, y), Type::KEY, theme.ink, &tag.slot.to_string());
        if !plot.shows(tag.slot) {
            continue;
        }
        let (x, mut text) = (plot.x(tag.slot), amount(pen, tag.keys, tag.share));
        if room(&text) + 10.0 > (plot.right - x).max(x - plot.left) {
            text = number::percent(tag.share.unwrap_or(0.0), &pen.look.labels);
        }
        // The rectangles cover a master's border behind the text.
        if x + 10.0 + room(&text) <= plot.right {
            pen.rect(x, y - 7.0, room(&text) + 10.0, 13.0, theme.surface);
            pen.start_text((x + 10.0, y), Type::LABEL, color(tag.share), &text);
        } else if x - 10.0 - room(&text) >= plot.left {
            pen.rect(x - 10.0 - room(&text), y - 7.0, room(&text) + 10.0, 13.0, theme.surface);
            pen.end_text((x - 10.0, y), Type::LABEL, color(tag.share), &text);
        }
        pen.disc((x, y - 0.5), 5.5, color(tag.share));
    }
}

/// `1,801 keys · 60%`
fn amount(pen: &Pen, keys: u32, share: Option<f64>) -> String {
    let labels = &pen.look.labels;
    format!("{} · {}", number::keys(keys, labels), number::percent(share.unwrap_or(0.0), labels))
}

fn room(text: &str) -> f64 {
    Type::LABEL.room(number::columns(text))
}
