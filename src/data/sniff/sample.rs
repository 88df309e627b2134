//! The first rows of a file, as texts.

use alloc::{string::String, vec::Vec};

use crate::data::{
    format::reader::Sink,
    model::{Code, Row},
    text::{
        cells::{Cell, Fields},
        lossy,
    },
};

/// The first rows of a file.
#[derive(Default)]
pub(super) struct Sample {
    pub(super) rows: Vec<Row>,
    pub(super) bad: usize,
    pub(super) max_rows: usize,
    /// The field names of formats whose rows name them.
    pub(super) names: Vec<String>,
}

impl Sample {
    /// Whether it takes no more rows.
    pub(super) const fn is_full(&self) -> bool {
        self.rows.len() >= self.max_rows
    }

    /// Whether more rows can be read than cannot.
    pub(super) fn is_good(&self) -> bool {
        self.rows.len() > self.bad
    }

    /// How many rows have so many fields.
    pub(super) fn alike(&self, width: usize) -> usize {
        self.rows.iter().filter(|row| row.len() == width).count()
    }

    /// The number of fields that most rows have; of several the one that comes first.
    pub(super) fn width(&self) -> usize {
        let mut counts: Vec<(usize, usize)> = Vec::new();
        for row in &self.rows {
            match counts.iter_mut().find(|(width, _)| *width == row.len()) {
                Some((_, count)) => *count += 1,
                None => counts.push((row.len(), 1)),
            }
        }
        // Of several the last has it; the first is meant.
        counts.iter().rev().max_by_key(|(_, count)| *count).map_or(0, |(width, _)| *width)
    }
}

impl Sink for Sample {
    fn row(&mut self, line: u32, fields: Fields) {
        if !fields.faults().is_empty() {
            fields.faults().iter().find_map(|(_, code)| *code).inspect(|code| self.note(line, *code));
        } else if !self.is_full() {
            let text = |place| match fields.get(place) {
                Cell::Text(text) => Some(lossy(text)),
                Cell::Null | Cell::Missing => None,
            };
            self.rows.push((0..fields.count()).map(text).collect());
        }
    }

    fn note(&mut self, _: u32, code: Code) {
        if !self.is_full() && !code.is_used() {
            self.bad += 1;
        }
    }

    fn pass(&mut self, _: u32) {}
}
