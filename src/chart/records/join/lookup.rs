//! The followed lookup of a join: its route, its hit or miss, and the output.

use alloc::{format, vec};

use super::{
    IN_LANE, Join, MissCause, Pen, Type,
    layout::{Form, Group},
    phase,
};
use crate::chart::records::marks::{Chip, Rect, chip_width, rounded};

/// The points in a lookup's step at which it reaches its store, the slot has opened, and the line to the value has grown.
const IN_STORE: f64 = 0.5;
const SLOT_OPEN: f64 = 0.6;
const LINE_GROWN: f64 = 0.9;

impl Join<'_> {
    pub(super) fn look_up(&self, pen: &mut Pen) -> Option<()> {
        let Self { lookup, progress, .. } = *self;
        let (lane, group) = self.layout.lane(1, lookup.routes[1].partition)?;
        let memory = self.memory(group);
        let place = if lookup.hit { memory.value } else { memory.slot };
        let is_narrow = self.layout.form == Form::Narrow;
        let sign = if is_narrow { (place.right(), place.y) } else { (place.right() + 19.0, place.middle()) };
        let lines = [
            (self.layout.to_lane(1, lane), phase(progress, 0.0, IN_LANE)),
            (
                self.layout.to_store(1, lane, group.rect, Some((sign.0 + 8.0, sign.1))),
                phase(progress, IN_LANE, IN_STORE),
            ),
        ];
        for (line, part) in &lines {
            pen.route(line, *part, pen.theme.ink, false);
        }
        if progress > IN_STORE && lookup.hit {
            pen.chip(place, Chip::Hit, &self.key_and_value(lookup));
            pen.level(place.right(), sign.0, sign.1, 2.0, pen.theme.on);
            pen.sign_on(sign, 8.0);
        } else if progress > IN_STORE {
            self.miss(pen, group, place, sign.0);
            pen.sign_off(sign, 10.0);
        }
        self.output(pen, progress > if lookup.hit { IN_STORE } else { LINE_GROWN });
        for (line, part) in &lines {
            pen.travelling(line, *part, Chip::FollowedLookup, &self.key(1, lookup));
        }
        Some(())
    }

    /// The empty slot, and the line to the value, which runs at `rail` in a wide layout.
    fn miss(&self, pen: &mut Pen, group: &Group, slot: Rect, rail: f64) {
        let (off, labels, form) = (pen.theme.off, &pen.look.labels, self.layout.form);
        pen.chip(slot, Chip::Missing, &self.key(1, self.lookup));
        pen.level(slot.right(), rail, slot.middle(), 2.0, off);
        let note = match self.lookup.cause {
            Some(MissCause::NullKey) if self.lookup.key_b.is_none() => "",
            Some(MissCause::Key | MissCause::Salt) => labels.other_key(),
            Some(MissCause::Bytes) => labels.other_bytes(),
            _ => labels.not_here(),
        };
        let is_together = self.holds(group)[0];
        let start = if is_together && form == Form::Stores { self.memory(group).value.x } else { slot.x };
        match form {
            Form::Narrow => pen.mid_text((slot.center().0, slot.bottom() + 12.0), Type::STRONG, off, note),
            _ => pen.end_text((start - 7.0, slot.middle()), Type::STRONG, off, note),
        }
        let home = if is_together { Some(group) } else { self.layout.groups.iter().find(|group| self.holds(group)[0]) };
        let Some(home) = home.filter(|_| !is_together || form == Form::Consumers) else { return };
        let (value, y) = (self.memory(home).value, slot.middle());
        let line = match form {
            Form::Narrow if value.x < slot.x => vec![(slot.x, y), (value.right(), y)],
            Form::Narrow => vec![(slot.right(), y), (value.x, y)],
            _ => rounded(&[(rail, y), (rail, value.middle()), (value.right(), value.middle())], 9.0),
        };
        pen.route(&line, phase(self.progress, SLOT_OPEN, LINE_GROWN), off, true);
        let here = if self.report.has_prices() { labels.price_here() } else { labels.value_here() };
        match form {
            _ if self.progress < LINE_GROWN => {}
            Form::Narrow => {
                pen.mid_text((value.center().0, value.bottom() + 12.0), Type::STRONG, off, &here.replace('|', " "));
            }
            Form::Stores => pen.end_text((value.x - 7.0, value.middle()), Type::STRONG, off, &here.replace('|', " ")),
            Form::Consumers => {
                // The note stays clear of the lookup's own line below it.
                let top = value.middle() - if is_together { 16.0 } else { 7.0 };
                for (line, text) in (0_u8..).zip(here.split('|')) {
                    pen.start_text((rail + 8.0, top + 14.0 * f64::from(line)), Type::STRONG, off, text);
                }
            }
        }
    }

    fn output(&self, pen: &mut Pen, is_known: bool) {
        let (rect, label) = (self.layout.output, pen.look.labels.output());
        let found = self.lookup.found.map_or_else(|| "null".into(), |found| format!("{found}"));
        let width = chip_width("null") + 12.0;
        let chip = if self.layout.form == Form::Narrow {
            pen.start_text((0.0, rect.middle()), Type::LABEL, pen.theme.ink3, label);
            Rect::chip(60.0, rect.middle(), width)
        } else {
            pen.panel(rect, false);
            pen.mid_text((rect.center().0, rect.y + 13.0), Type::STRONG, pen.theme.ink, label);
            Rect::chip(rect.center().0 - width / 2.0, rect.y + 35.0, width)
        };
        match (is_known, self.lookup.hit) {
            (false, _) => pen.chip(chip, Chip::Read, "…"),
            (true, true) => pen.chip(chip, Chip::Hit, &found),
            (true, false) => pen.chip(chip, Chip::Stale, &found),
        }
    }
}
