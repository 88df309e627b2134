//! Where in a text the reader is.

use crate::data::carry::{Carry, Wire};

/// Counts line ends: LF, CRLF, CR.
#[derive(Clone, Default)]
pub(crate) struct Lines {
    pub(crate) passed: u32,
    after_cr: bool,
    /// Whether the current line has any text.
    in_line: bool,
    /// The number of empty lines that the reader has not handled yet.
    pub(crate) empty: u32,
}

impl Carry for Lines {
    fn carry(&mut self, wire: &mut impl Wire) {
        let Self { passed, after_cr, in_line, empty } = self;
        passed.carry(wire);
        after_cr.carry(wire);
        in_line.carry(wire);
        empty.carry(wire);
    }
}

impl Lines {
    /// Passes over the line ends in front.
    #[inline]
    pub(crate) fn skip_ends<'a>(&mut self, mut text: &'a [u8]) -> &'a [u8] {
        while let Some((&byte, rest)) = text.split_first() {
            if !self.byte(byte) {
                break;
            }
            text = rest;
        }
        text
    }

    /// The start of the second line. It stands for the start of any later one, whose number is not known yet.
    pub(crate) const SECOND: Self = Self { passed: 1, after_cr: false, in_line: false, empty: 0 };

    /// Whether a line feed came last.
    pub(crate) const fn is_after_line_feed(&self) -> bool {
        self.passed > 0 && !self.in_line && !self.after_cr
    }

    /// Adds the lines that were counted from [`Self::SECOND`] on.
    pub(crate) const fn append(&mut self, later: &Self) {
        let passed = self.passed.saturating_add(later.passed - Self::SECOND.passed);
        *self = Self { passed, empty: self.empty.saturating_add(later.empty), ..*later };
    }

    /// Counts those within a row.
    pub(crate) fn pass(&mut self, row: &[u8]) {
        for &byte in row {
            self.byte(byte);
        }
    }

    /// Whether this byte is, or belongs to, a line end.
    #[expect(
        clippy::inline_always,
        reason = "run for each row of a large file, where a call takes as long as the work"
    )]
    #[inline(always)]
    const fn byte(&mut self, byte: u8) -> bool {
        let counts = match byte {
            b'\n' => !self.after_cr,
            b'\r' => true,
            _ => {
                self.after_cr = false;
                self.in_line = true;
                return false;
            }
        };
        self.passed = self.passed.saturating_add(counts as u32);
        self.empty = self.empty.saturating_add((counts && !self.in_line) as u32);
        self.in_line = false;
        self.after_cr = byte == b'\r';
        true
    }
}
