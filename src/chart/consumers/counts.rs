//! Many numbers: of each member only how many it has of both topics, and of how many another has the other side. Where the topics are not
//! joined, how many partitions it has of each.

use super::Plot;
use crate::{
    chart::{number, pen::Pen, scene::Type},
    report::MemberRow,
};

/// What each of the two counts takes.
const COLUMN: f64 = 64.0;

pub(super) fn draw(pen: &mut Pen, plot: &Plot) {
    let theme = pen.theme;
    let labels = &pen.look.labels;
    let counts = |row: &MemberRow| {
        if plot.is_joined { [row.together, row.parted] } else { [&row.a, &row.b].map(|of| of.len() as u32) }
    };
    let (heads, colors) = if plot.is_joined {
        ([labels.together(), labels.parted()], [theme.on, theme.off])
    } else {
        (["A", "B"], [theme.ink, theme.edge])
    };
    let most = plot.rows.iter().map(|row| counts(row).iter().sum()).fold(1, u32::max);
    let first = plot.left + 8.0;
    let (second, bars) = (first + COLUMN, first + 2.0 * COLUMN);
    let full = plot.right - bars;
    pen.start_text((first, 11.0), Type::LABEL, theme.ink3, heads[0]);
    pen.start_text((second, 11.0), Type::LABEL, theme.ink3, heads[1]);
    for (place, row) in plot.rows.iter().enumerate() {
        let y = plot.middle(place);
        let [one, other] = counts(row);
        if plot.is_joined {
            if one > 0 {
                pen.disc((first + 5.0, y), 4.0, theme.on);
            }
            if other > 0 {
                pen.diamond((second + 5.0, y), 5.0, theme.off);
            }
        } else {
            pen.rect(first + 1.0, (y - 4.0).round(), 8.0, 8.0, theme.ink);
            pen.frame([second + 1.0, (y - 4.0).round(), 8.0, 8.0], 1.5, theme.ink);
        }
        pen.start_text((first + 14.0, y), Type::LABEL, theme.ink, &number::count(one, labels));
        pen.start_text((second + 14.0, y), Type::LABEL, theme.ink, &number::count(other, labels));
        let long = |count: u32| (full * f64::from(count) / f64::from(most)).round();
        pen.rect(bars, (y - 3.0).round(), long(one), 6.0, colors[0]);
        pen.rect(bars + long(one), (y - 3.0).round(), long(other), 6.0, colors[1]);
    }
}

/// The number of each consumer's partitions in all topics, as a bar with one segment per partition if there is room.
pub(super) fn draw_totals(pen: &mut Pen, plot: &Plot) {
    let (theme, labels) = (pen.theme, &pen.look.labels);
    let most = plot.rows.iter().map(|row| row.partitions).fold(1, u32::max);
    let left = plot.left + 24.0 + Type::LABEL.room(number::count(most, labels).len());
    let each = ((plot.right - left) / f64::from(most)).min(32.0);
    let height = (plot.row - 4.0).min(18.0);
    pen.start_text((left, 11.0), Type::LABEL, theme.ink3, labels.partitions());
    for (place, row) in plot.rows.iter().enumerate() {
        let y = plot.middle(place);
        pen.end_text((left - 8.0, y), Type::LABEL, theme.ink, &number::count(row.partitions, labels));
        let (segments, width) =
            if each < 6.0 { (1, each * f64::from(row.partitions)) } else { (row.partitions, each.floor() - 2.0) };
        for segment in 0..segments {
            pen.rect(
                left.round() + each.floor() * f64::from(segment),
                (y - height / 2.0).round(),
                width,
                height,
                theme.ink,
            );
        }
    }
}
