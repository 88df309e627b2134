//! A producer: its record, and how it computes the partition.

use alloc::{format, string::String, vec::Vec};

use super::marks::{Chip, Rect, chip_width};
use crate::{
    chart::{Labels, number, pen::Pen, scene::Type},
    report::records::Route,
};

/// The computation of a partition, in three lines that may be empty.
#[derive(Default)]
pub(super) struct Computation {
    /// What the input is, such as `hash`.
    pub name: String,
    pub input: String,
    pub result: String,
    /// Whether the name, and whether the result, shows the cause of a miss.
    pub is_cause: [bool; 2],
}

impl Computation {
    /// The hash and its remainder, where the partitioner works that way.
    pub fn of(route: &Route, count: u32, labels: &Labels) -> Self {
        let partition = number::fill(labels.partition(), &format!("{}", route.partition));
        let (name, input, result) = match route.hash {
            Some(hash) => (labels.hash(), format!("{hash}"), format!("mod {count} = {}", route.partition)),
            None if route.is_fixed => ("", String::new(), partition),
            None => (labels.any_partition(), String::new(), format!("→ {}", route.partition)),
        };
        Self { name: name.into(), input, result, is_cause: [false; 2] }
    }
}

impl Pen<'_> {
    /// A card that is much wider than high has the record next to the computation instead of above it.
    pub(super) fn producer(&mut self, rect: Rect, title: &str, (chip, text): (Chip, &str), lines: &Computation) {
        let (theme, width) = (self.theme, chip_width(text));
        self.card(rect, theme.surface, Some((1.0, theme.edge)));
        let Computation { name, input, result, is_cause } = lines;
        if rect.width > 2.0 * rect.height {
            self.chip(Rect::chip(rect.x + 8.0, rect.middle(), width), chip, text);
            let x = rect.x + width + 16.0;
            let room = ((rect.right() - x) / Type::LABEL.room(1)) as usize;
            self.start_text((x, rect.y + 13.0), Type::STRONG, theme.ink, &number::cut(title, room));
            let mut parts: Vec<_> = [name, input, result].map(String::as_str).into();
            // The hash itself is what can be spared.
            if number::columns(&parts.join(" ")) > room + 2 {
                parts.remove(1);
            }
            parts.retain(|part| !part.is_empty());
            let color = if is_cause.contains(&true) { theme.off } else { theme.ink2 };
            return self.start_text((x, rect.y + 29.0), Type::LABEL, color, &parts.join(" "));
        }
        let x = rect.center().0;
        self.mid_text((x, rect.y + 14.0), Type::STRONG, theme.ink, title);
        self.chip(Rect::chip(x - width / 2.0, rect.y + 35.0, width), chip, text);
        let (font, color) = if is_cause[0] { (Type::STRONG, theme.off) } else { (Type::LABEL, theme.ink3) };
        self.mid_text((x, rect.y + 56.0), font, color, &number::cut(name, 13));
        self.mid_text((x, rect.y + 71.0), Type::KEY, theme.ink2, input);
        self.mid_text((x, rect.y + 88.0), Type::STRONG, if is_cause[1] { theme.off } else { theme.ink }, result);
    }
}
