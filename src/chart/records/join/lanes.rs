//! The partitions of a join, with the records that have reached them.

use alloc::{format, vec::Vec};

use super::{
    Join, Lookup, Pen, Type,
    layout::{Form, Group},
    number,
};
use crate::chart::records::{
    fold::Run,
    marks::{CHIP_GAP, Chip, Rect, chip_width},
};

impl Join<'_> {
    pub(super) fn lanes(&self, pen: &mut Pen, group: &Group) {
        let (theme, labels) = (pen.theme, &pen.look.labels);
        for (side, lanes) in group.lanes.iter().enumerate() {
            for (run, rect) in lanes {
                pen.path(self.layout.to_store(side, *rect, group.rect, None), 1.5, theme.line2);
                let is_followed = run.has(self.lookup.routes[side].partition) && self.is_in_lane(side, self.index);
                pen.lane(*rect, is_followed);
                let color = if is_followed { theme.ink } else { theme.ink3 };
                match self.layout.form {
                    Form::Narrow if run.numbers.len() > 1 => pen.mid_text(rect.center(), Type::LABEL, color, "…"),
                    Form::Narrow => pen.mid_text(rect.center(), Type::STRONG, color, &run.range()),
                    _ if run.is_open => self.records_in(pen, side, run, *rect),
                    _ => {
                        let name = run.partitions(labels);
                        let fits = Type::LABEL.room(number::columns(&name)) < rect.width + 12.0 || !run.is_range();
                        pen.mid_text(rect.center(), Type::LABEL, color, &if fits { name } else { run.range() });
                    }
                }
            }
            // The other topic has more partitions.
            let like = group.lanes[1 - side].first().filter(|_| lanes.is_empty() && self.layout.form == Form::Stores);
            if let Some((run, rect)) = like {
                let rect = Rect { x: pen.look.width - rect.right(), ..*rect };
                pen.frame_dashed([rect.x, rect.y, rect.width, rect.height], theme.line2);
                let name = if rect.width < 130.0 { labels.no_partition_short() } else { labels.no_partition() };
                pen.mid_text(rect.center(), Type::LABEL, theme.ink3, &number::fill(name, &run.range()));
            }
        }
    }

    /// A partition's number and its records, the oldest nearest the store. The followed key always shows.
    fn records_in(&self, pen: &mut Pen, side: usize, run: &Run, lane: Rect) {
        let rows = self.records.lookups.iter().enumerate();
        let mut rows: Vec<_> =
            rows.filter(|(index, row)| run.has(row.routes[side].partition) && self.is_in_lane(side, *index)).collect();
        let (all, number) = (rows.len(), run.range());
        let room = lane.width - Type::MEDIUM.room(number.len()) - 16.0;
        let width = |rows: &[(usize, &Lookup)]| {
            let chips: f64 = rows.iter().map(|(_, row)| chip_width(&self.key(side, row)) + CHIP_GAP).sum();
            if rows.len() < all { chips + 18.0 } else { chips }
        };
        while let Some(last) = rows.iter().rposition(|(index, _)| *index != self.index).filter(|_| width(&rows) > room)
        {
            rows.remove(last);
        }
        // `at` measures from the store's end of the lane.
        let x = |at: f64, width: f64| if side == 0 { lane.right() - at - width } else { lane.x + at };
        let mut at = 5.0;
        for (index, row) in &rows {
            let text = self.key(side, row);
            let rect = Rect::chip(x(at, chip_width(&text)), lane.middle(), chip_width(&text));
            let chips = [[Chip::Value, Chip::FollowedValue], [Chip::Lookup, Chip::FollowedLookup]];
            pen.chip(rect, chips[side][usize::from(*index == self.index)], &text);
            pen.pickable(rect, row.id);
            at += rect.width + CHIP_GAP;
        }
        if rows.len() < all && width(&rows) <= room {
            pen.mid_text(
                (x(at + 9.0, 0.0), lane.middle()),
                Type::LABEL,
                pen.theme.ink3,
                &format!("+{}", all - rows.len()),
            );
        }
        let width = Type::MEDIUM.room(number.len());
        pen.mid_text((x(lane.width - 8.0 - width / 2.0, 0.0), lane.middle()), Type::MEDIUM, pen.theme.ink2, &number);
    }
}
