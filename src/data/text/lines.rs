//! Where in a text the reader is.

/// Counts line ends: LF, CRLF, CR.
#[derive(Default)]
pub(crate) struct Lines {
    pub(crate) passed: u32,
    after_cr: bool,
    /// Whether the current line has any text.
    in_line: bool,
    /// The number of empty lines that the reader has not handled yet.
    pub(crate) empty: u32,
}

impl Lines {
    /// Passes over the line ends in front.
    pub(crate) fn skip_ends<'a>(&mut self, mut text: &'a [u8]) -> &'a [u8] {
        while let Some((&byte, rest)) = text.split_first() {
            if !self.byte(byte) {
                break;
            }
            text = rest;
        }
        text
    }

    /// Counts whole lines that ended with LF.
    pub(crate) const fn pass_lines(&mut self, count: u32) {
        self.passed = self.passed.saturating_add(count);
        self.in_line = false;
        self.after_cr = false;
    }

    /// Counts those within a row.
    pub(crate) fn pass(&mut self, row: &[u8]) {
        for &byte in row {
            self.byte(byte);
        }
    }

    /// Whether this byte is, or belongs to, a line end.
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
