//! The stores of a join, with the values that are not followed.

use alloc::{string::String, vec::Vec};

use super::{
    Join, Lookup, Pen, Store, Type,
    layout::{Form, Group, Memory, STORE_TITLE_WIDTH},
    number,
};
use crate::chart::records::marks::{Chip, chip_width};

impl Join<'_> {
    /// Whether a group has the followed value, and whether it has the slot of a lookup that misses.
    pub(super) fn holds(&self, group: &Group) -> [bool; 2] {
        let (store, number) = (self.records.lookup, group.stores.first());
        let is_missed = self.moment.step > 1 && !self.lookup.hit && self.lookup.routes[1].store(store) == number;
        [self.lookup.is_stored_in(store, number), is_missed].map(|holds| holds && group.stores.is_open)
    }

    /// The other values of a group's stores, each once, with their positions among the rows.
    fn others(&self, group: &Group) -> Vec<(usize, &Lookup)> {
        let mut others: Vec<(usize, &Lookup)> = Vec::new();
        for (index, row) in self.records.lookups.iter().enumerate() {
            let is_stored = group.stores.numbers.iter().any(|number| row.is_stored_in(self.records.lookup, *number));
            if is_stored && row.value != self.lookup.value && others.iter().all(|(_, other)| other.value != row.value) {
                others.push((index, row));
            }
        }
        others
    }

    pub(super) fn memory(&self, group: &Group) -> Memory {
        let rows = &self.records.lookups;
        let widest =
            |text: &dyn Fn(&Lookup) -> String| rows.iter().map(|row| chip_width(&text(row))).fold(0.0, f64::max);
        let small = widest(&|row| self.key(0, row));
        let wide = widest(&|row| self.key_and_value(row)).max(widest(&|row| self.key(1, row)));
        self.layout.memory(group.rect, self.holds(group), self.others(group).len(), [wide, small])
    }

    pub(super) fn store(&self, pen: &mut Pen, group: &Group) {
        let (theme, labels, rect) = (pen.theme, &pen.look.labels, group.rect);
        let is_involved = self.lookup.routes.iter().any(|route| group.stores.has(route.store(self.records.lookup)));
        pen.panel(rect, is_involved);
        let name = match self.records.lookup {
            Store::Partition => group.stores.name(labels.store(), labels.store_range()),
            _ => group.stores.name(labels.consumer(), labels.consumer_range()),
        };
        let (font, color) = if group.stores.is_open { (Type::STRONG, theme.ink) } else { (Type::LABEL, theme.ink3) };
        match self.layout.form {
            Form::Narrow if !group.stores.is_open => {
                let is_one = group.stores.numbers.len() == 1;
                return pen.mid_text(
                    rect.center(),
                    font,
                    color,
                    &if is_one { group.stores.range() } else { "…".into() },
                );
            }
            Form::Narrow => pen.mid_text((rect.center().0, rect.y + 12.0), font, color, &name),
            Form::Consumers if group.stores.is_open => {
                pen.start_text((rect.x + 9.0, rect.y + 14.0), font, color, &name);
            }
            _ => pen.start_text((rect.x + 9.0, rect.middle()), font, color, &name),
        }
        let places = if group.stores.is_open { self.memory(group).others } else { Vec::new() };
        let end = places.last().map_or(rect.x + STORE_TITLE_WIDTH, |last| last.right());
        let mut places = places.into_iter();
        let mut hidden = 0_u32;
        for (index, row) in self.others(group) {
            match places.next() {
                _ if self.value_progress(index) < 1.0 => {}
                None => hidden += 1,
                Some(place) => {
                    let text =
                        if self.layout.form == Form::Consumers { self.key_and_value(row) } else { self.key(0, row) };
                    pen.chip(place, Chip::Value, &text);
                    pen.pickable(place, row.id);
                }
            }
        }
        let more = number::fill(
            if self.layout.form == Form::Stores { labels.more() } else { labels.more_values() },
            &number::count(hidden, labels),
        );
        match self.layout.form {
            _ if hidden == 0 => {}
            _ if !group.stores.is_open => {
                pen.end_text((rect.right() - 40.0, rect.middle()), font, color, &number::keys(hidden, labels));
            }
            Form::Consumers => pen.start_text((rect.x + 9.0, rect.y + 29.0), Type::LABEL, theme.ink3, &more),
            // The note that points at the value takes this place.
            Form::Stores if self.holds(group)[0] && !self.lookup.hit => {}
            Form::Stores => pen.start_text((end + 4.0, rect.middle()), Type::LABEL, theme.ink3, &more),
            Form::Narrow => {}
        }
    }
}
