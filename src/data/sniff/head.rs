//! The decoded start of the input, and samples of it.

use alloc::{string::String, vec::Vec};

use super::{sample::Sample, tool};
use crate::data::{
    format::{
        multiline::unfold,
        nested::{Location, locate},
        reader::Reader,
        values::length,
    },
    model::{Dialect, Encoding, HEAD, SNIFF_LIMIT},
    text::{banner::is_banner, comment::is_empty_row, decode::Decoder},
};

/// The number of lines that decide the format: a table may follow a long query.
const LINES: usize = 50;

/// The number of rows that show whether a format fits. The columns of a table are profiled from all rows of the head.
pub(super) const FORMAT_ROWS: usize = 1_000;

pub(super) struct Head {
    pub(super) encoding: Encoding,
    pub(super) text: Vec<u8>,
    unfolded: Option<Vec<u8>>,
    /// Where the rows are, if the input is a JSON document that contains them.
    pub(super) location: Option<Location>,
    /// Whether the last line is a row: the input ends here, or has no other line.
    pub(super) is_complete: bool,
}

/// The text from its first line of data on.
fn without_banners(text: &[u8]) -> &[u8] {
    let banners =
        text.split_inclusive(|byte| *byte == b'\n').take_while(|line| line.trim_ascii().is_empty() || is_banner(line));
    text.get(banners.map(<[u8]>::len).sum()..).unwrap_or_default().trim_ascii_start()
}

fn location(text: &[u8]) -> Option<Location> {
    Some(without_banners(text)).filter(|data| data.starts_with(b"{")).and_then(locate)
}

/// Whether the first JSON object, or else the first line, goes on after the end of this text.
fn is_first_row_cut(text: &[u8]) -> bool {
    let data = without_banners(text);
    let row = data.strip_prefix(b"[").unwrap_or(data).trim_ascii_start();
    if row.starts_with(b"{") {
        length(row).is_none_or(|len| len + 2 >= row.len())
    } else {
        !row.iter().any(|byte| matches!(byte, b'\n' | b'\r'))
    }
}

impl Head {
    pub(super) fn of(input: &[u8]) -> Self {
        let start = |limit| input.get(..limit).unwrap_or(input);
        let encoding = Encoding::of(input);
        let decode = |limit| Decoder::new(encoding).feed(start(limit)).into_owned();
        let (mut text, mut is_complete) = (decode(HEAD), input.len() < HEAD);
        if !is_complete && is_first_row_cut(&text) {
            text = decode(SNIFF_LIMIT);
            is_complete = input.len() < SNIFF_LIMIT;
        }
        let data = without_banners(&text);
        let location = location(&text);
        // Half a line says nothing, but JSON rows need not end with lines.
        if !is_complete && !matches!(data, [b'{' | b'[', ..]) {
            match text.iter().rposition(|byte| matches!(byte, b'\n' | b'\r')) {
                Some(end) => text.truncate(end + 1),
                None => is_complete = true,
            }
        }
        Self { encoding, unfolded: unfold(&text, is_complete), text, location, is_complete }
    }

    /// The text with each row of a table on one line.
    pub(super) fn unfolded(&self) -> &[u8] {
        self.unfolded.as_deref().unwrap_or(&self.text)
    }

    /// A head of the [unfolded](Self::unfolded) text, if that differs.
    pub(super) fn to_unfolded(&self) -> Option<Self> {
        Some(Self { text: self.unfolded.clone()?, unfolded: None, location: None, ..*self })
    }

    /// The text from byte `start` on, with spaces in place of its comments. A line within a quoted cell is no comment.
    pub(super) fn without(&self, start: usize, is_comment: &dyn Fn(&[u8]) -> bool) -> Self {
        let mut text = self.text.get(start..).unwrap_or_default().to_vec();
        let mut at = 0;
        for line in self.unfolded().get(start..).unwrap_or_default().split(|byte| matches!(byte, b'\n' | b'\r')) {
            if is_comment(line) {
                text[at..at + line.len()].fill(b' ');
            }
            at += line.len() + 1;
        }
        Self { location: location(&text), unfolded: unfold(&text, self.is_complete), text, ..*self }
    }

    /// The first lines that are not blank, empty rows or banners.
    pub(super) fn lines(&self) -> Vec<&[u8]> {
        let lines = self.unfolded().split(|byte| matches!(byte, b'\n' | b'\r'));
        lines
            .filter(|line| !line.trim_ascii().is_empty() && (line.contains(&b'\t') || !is_banner(line)))
            .filter(|line| !b",;".iter().any(|separator| is_empty_row(line, *separator)))
            .take(LINES)
            .collect()
    }

    /// The length of the first `count` rows, and the number of lines in it that are not blank.
    pub(super) fn first_rows(&self, count: usize, separator: u8) -> (usize, u32) {
        let (mut len, mut rows, mut lines) = (0, 0, 0);
        let line_end = if self.unfolded().contains(&b'\n') { b'\n' } else { b'\r' };
        for line in self.unfolded().split_inclusive(|byte| *byte == line_end) {
            if rows == count {
                break;
            }
            let is_empty = is_empty_row(line.trim_ascii_end(), separator);
            let has_text = !line.trim_ascii().is_empty();
            len += line.len();
            rows += usize::from(has_text && !is_empty);
            lines += u32::from(has_text);
        }
        (len, lines)
    }

    /// The first rows in this dialect. Fields that are not in `names` are added after them.
    pub(super) fn sample(&self, dialect: &Dialect, names: Vec<String>, max_rows: usize) -> Sample {
        let mut sample = Sample { max_rows, ..Sample::default() };
        let mut reader = Reader::exploring(dialect.clone(), names);
        for piece in self.text.chunks(self.text.len().max(HEAD) / 16) {
            reader.feed(piece, &mut sample);
            // Later objects may have more fields.
            if sample.is_full() && !dialect.form.has_objects() {
                break;
            }
        }
        if self.is_complete {
            reader.finish(&mut sample);
        }
        Sample { names: reader.names(), ..sample }
    }
}

/// Whether a file is of a kind that has no text, by its first bytes.
pub(super) fn is_packed(head: &[u8]) -> bool {
    tool::archive(head) != "binary" && (head.contains(&0) || !head.is_ascii())
}
