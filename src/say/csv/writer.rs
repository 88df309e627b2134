//! Quotes and joins the fields of CSV.

use alloc::{string::ToString, vec::Vec};

use super::{CsvForm, formula};

pub(super) struct Writer {
    pub bytes: Vec<u8>,
    form: CsvForm,
    is_in_row: bool,
}

impl Writer {
    pub const fn new(form: CsvForm) -> Self {
        Self { bytes: Vec::new(), form, is_in_row: false }
    }

    /// Null is written without quotes, to tell it from the empty string.
    pub fn field(&mut self, field: Option<&[u8]>) {
        self.separate();
        match field {
            Some(field) if is_plain(field) => self.bytes.extend_from_slice(field),
            Some(field) => self.escape(field),
            None => {}
        }
    }

    /// A number that is not negative.
    #[expect(clippy::float_cmp, reason = "tests for a whole number, which is far quicker to format")]
    pub fn number(&mut self, number: f64) {
        let whole = number as u32;
        if f64::from(whole) == number { self.whole(whole) } else { self.field(Some(number.to_string().as_bytes())) }
    }

    pub fn whole(&mut self, number: u32) {
        self.separate();
        // Most partitions and weights have two digits at most, and copying a fixed number of bytes needs no call.
        match number {
            0..10 => self.bytes.push(b'0' + number as u8),
            10..100 => self.bytes.extend([number / 10, number % 10].map(|digit| b'0' + digit as u8)),
            _ => self.bytes.extend_from_slice(itoa::Buffer::new().format(number).as_bytes()),
        }
    }

    pub fn end_row(&mut self) {
        self.bytes.extend_from_slice(self.form.line_end.as_bytes());
        self.is_in_row = false;
    }

    fn separate(&mut self) {
        if core::mem::replace(&mut self.is_in_row, true) {
            self.bytes.push(b',');
        }
    }

    fn escape(&mut self, field: &[u8]) {
        let quote = needs_quotes(field).then_some(b'"');
        self.bytes.extend(quote);
        for (index, &byte) in field.iter().enumerate() {
            if self.form.for_sheets && formula::needs_escape(field, index) {
                self.bytes.push(formula::ESCAPE);
            }
            if byte == b'"' {
                self.bytes.push(b'"');
            }
            self.bytes.push(byte);
        }
        self.bytes.extend(quote);
    }
}

/// Whether a field certainly needs no escape: it starts with a letter or digit, and has only visible ASCII from the hyphen on.
fn is_plain(field: &[u8]) -> bool {
    // This is vectorized, which `all` and a pattern with two ranges are not.
    let other = |byte: &u8| u8::from(byte.wrapping_sub(b'-') > b'~' - b'-') | u8::from(*byte == b';');
    field.iter().fold(0, |found, byte| found | other(byte)) == 0 && field.first().is_some_and(u8::is_ascii_alphanumeric)
}

/// Besides what RFC 4180 requires, this quotes what a parser could alter: invalid UTF-8, the empty string, outer white space and a
/// leading byte order mark.
fn needs_quotes(field: &[u8]) -> bool {
    let Ok(text) = core::str::from_utf8(field) else { return true };
    text.is_empty() || text.trim() != text || text.starts_with('\u{feff}') || text.contains(['"', ',', '\r', '\n'])
}

#[cfg(test)]
mod tests {
    use alloc::{string::String, vec::Vec};

    use super::{CsvForm, Writer};

    fn written(fields: &[Option<&[u8]>], for_sheets: bool) -> Vec<u8> {
        let mut out = Writer::new(CsvForm { line_end: "\r\n", for_sheets });
        for field in fields {
            out.field(*field);
        }
        out.end_row();
        out.bytes
    }

    #[test]
    fn quoting_follows_rfc_4180_and_tells_null_from_the_empty_string() {
        for (field, text) in [
            ("a,b", "\"a,b\""),
            ("say \"x\"", "\"say \"\"x\"\"\""),
            ("two\nlines", "\"two\nlines\""),
            ("", "\"\""),
            ("=1+1", "=1+1"),
            (" edge ", "\" edge \""),
            ("\u{feff}x", "\"\u{feff}x\""),
        ] {
            let line = written(&[Some(field.as_bytes()), None, Some(b"1")], false);
            assert_eq!(String::from_utf8(line), Ok([text, ",,1\r\n"].concat()));
        }
        assert_eq!(written(&[Some(&[0xff, b'"', b'A'])], false), [b'"', 0xff, b'"', b'"', b'A', b'"', b'\r', b'\n']);
    }

    #[test]
    fn a_spreadsheet_finds_no_formula() {
        for (field, text) in [
            ("=1", "'=1"),
            ("'=1", "''=1"),
            ("@x", "'@x"),
            ("a;=2;b", "a;'=2;b"),
            ("a\r=2", "\"a\r'=2\""),
            ("\tt", "\"'\tt\""),
            ("\nt", "\"'\nt\""),
            ("\0=1", "'\0=1"),
            ("＝1;＠x", "'＝1;'＠x"),
            ("'plain", "'plain"),
        ] {
            assert_eq!(String::from_utf8(written(&[Some(field.as_bytes())], true)), Ok([text, "\r\n"].concat()));
        }
    }
}
