//! Fields that say their names: `key: order-1, partition: 2`, `key=order-1 partition=2`, or one on each line under the number of its
//! row, as `\G`, `\x` and `show(vertical=True)` print them.

use alloc::{string::String, vec::Vec};

use super::grid::is_rule;
use crate::data::text::{
    cells::{Cells, Empty},
    find, lossy,
};

#[derive(Clone, Default)]
pub(crate) struct Named {
    /// The fields that are wanted, in their order.
    pub(crate) names: Vec<String>,
    /// Whether fields that nobody asked for are added to them.
    pub(crate) learns: bool,
    found: Vec<Option<Vec<u8>>>,
    /// Whether a row goes over several lines, and has begun.
    pub(crate) open: bool,
}

impl Named {
    pub(crate) fn new(names: Vec<String>) -> Self {
        Self { names, ..Self::default() }
    }

    /// Takes a line in; whether the fields of a row are complete.
    pub(crate) fn line(&mut self, line: &[u8], cells: &mut Cells) -> bool {
        if is_mark(line) {
            let is_complete = self.close(cells);
            self.open = true;
            return is_complete;
        }
        if !self.open {
            fields(line, |name, value| self.add(name, value));
            return self.give(cells);
        }
        if !is_rule(line.trim_ascii())
            && let Some(at) = line.iter().position(|byte| matches!(byte, b':' | b'|'))
        {
            let (name, value) = line.split_at(at);
            self.add(name.trim_ascii(), value.get(1..).unwrap_or_default().trim_ascii());
        }
        false
    }

    /// Ends a row over several lines, if there is one.
    pub(crate) fn close(&mut self, cells: &mut Cells) -> bool {
        core::mem::take(&mut self.open) && self.give(cells)
    }

    fn add(&mut self, name: &[u8], value: &[u8]) {
        let mut place = self.names.iter().position(|known| known.as_bytes() == name);
        if place.is_none() && self.learns && self.names.len() < 100 {
            place = Some(self.names.len());
            self.names.push(lossy(name));
        }
        if let Some(place) = place {
            self.found.resize(self.names.len().max(self.found.len()), None);
            self.found.get_mut(place).into_iter().for_each(|found| *found = Some(value.into()));
        }
    }

    /// The fields that were found; whether there are any.
    fn give(&mut self, cells: &mut Cells) -> bool {
        cells.clear();
        let is_row = self.found.iter().any(Option::is_some);
        self.found.resize(self.names.len(), None);
        for found in &mut self.found {
            let found = found.take();
            cells
                .push(found.as_deref().unwrap_or_default(), if found.is_some() { Empty::Null } else { Empty::Missing });
        }
        is_row
    }
}

/// The line above a row whose fields stand on lines of their own.
pub(crate) fn is_mark(line: &[u8]) -> bool {
    let line = line.trim_ascii();
    let row = line.strip_prefix(b"Row ").and_then(|row| row.strip_suffix(b":"));
    line.starts_with(b"-[ RECORD ")
        || line.starts_with(b"-RECORD ")
        || (line.starts_with(b"****") && find(line, ". row ****").is_some())
        || row.is_some_and(|row| !row.is_empty() && row.iter().all(u8::is_ascii_digit))
}

/// Each name and value of a line, with `: ` or `=` between.
pub(crate) fn fields<'a>(line: &'a [u8], mut each: impl FnMut(&'a [u8], &'a [u8])) {
    // The name that was found last, and where its value begins.
    let mut last: Option<(&[u8], usize)> = None;
    let mut begin = 0;
    for (at, &byte) in line.iter().enumerate() {
        let next = line.get(at + 1);
        if (byte == b'=' && next != Some(&b' ')) || (byte == b':' && next == Some(&b' ')) {
            let name = line.get(begin..at).unwrap_or_default();
            if name.first().is_some_and(u8::is_ascii_alphabetic) {
                if let Some((name, from)) = last {
                    each(name, value(line.get(from..begin).unwrap_or_default()));
                }
                last = Some((name, at + 1));
            }
        }
        if !(byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-' | b'.')) {
            begin = at + 1;
        }
    }
    if let Some((name, from)) = last {
        each(name, value(line.get(from..).unwrap_or_default()));
    }
}

fn value(text: &[u8]) -> &[u8] {
    let text = text.trim_ascii();
    let text = text.strip_suffix(b",").unwrap_or(text);
    text.strip_prefix(b"\"").and_then(|text| text.strip_suffix(b"\"")).unwrap_or(text)
}
