//! Comment lines and empty rows. A key may start like a comment, so only the table around a line can tell which it is.

use super::cells::raw_fields;
use crate::data::model::Comments;

/// What follows the `#`, `//` or `--` that a text starts with, however often it is repeated.
pub(crate) fn after_marker(text: &[u8]) -> Option<&[u8]> {
    let ([marker @ b'#', ..] | [marker @ b'/', b'/', ..] | [marker @ b'-', b'-', ..]) = text else { return None };
    text.get(text.iter().take_while(|byte| *byte == marker).count()..)
}

pub(crate) fn is_marked(text: &[u8]) -> bool {
    after_marker(text).is_some()
}

/// Whether the marker is a word of its own, unlike in `#rust`. `# 12` is a key and its count.
pub(crate) fn is_remark(line: &[u8]) -> bool {
    match after_marker(line.trim_ascii_end()) {
        Some([]) => true,
        Some([b' ', rest @ ..]) => !rest.trim_ascii().iter().all(u8::is_ascii_digit),
        _ => false,
    }
}

/// Whether a line is only separators, as a spreadsheet saves an empty row.
pub(crate) fn is_empty_row(line: &[u8], separator: u8) -> bool {
    line.contains(&separator) && line.split(|byte| *byte == separator).all(|cell| matches!(cell, b"" | b"\"\""))
}

impl Comments {
    /// Whether a line has as many fields as a row.
    pub(crate) fn fits(self, line: &[u8]) -> bool {
        self.fields(line) == self.width
    }

    fn fields(self, line: &[u8]) -> usize {
        raw_fields(line, self.separator).count()
    }

    /// Whether this line of the table is a comment.
    pub(crate) fn contains(self, line: &[u8]) -> bool {
        if !is_remark(line) {
            return self.may_lack_space && is_marked(line) && self.fields(line) < self.width;
        }
        // `-- none --,12` is a row.
        let is_prose = || raw_fields(line, self.separator).skip(1).all(|cell| matches!(cell, [] | [b' ', ..]));
        !self.fits(line) || self.may_fit && (line.starts_with(b"#") || is_prose())
    }
}
