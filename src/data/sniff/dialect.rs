//! Finds the format: tool output first, then generic tables.

use alloc::{string::String, vec::Vec};

use super::{
    compound::is_one_value,
    head::{FORMAT_ROWS, Head, is_packed},
    lines::{has_counted_items, is_grid, is_list, is_named, record},
    sample::Sample,
};
use crate::data::{
    format::{TOOL_FORMATS, access_log, console, delimited, kcat, split::numbered, values::length},
    model::{Dialect, Form, Options, Row, Separator, values},
};

impl Head {
    /// The dialect of the format that the user specified, or else the detected one.
    pub(super) fn dialect_for(&self, options: &Options) -> Dialect {
        options.form.map_or_else(|| self.to_unfolded().as_ref().unwrap_or(self).detect(), |form| self.dialect(form))
    }

    fn detect(&self) -> Dialect {
        if self.text.trim_ascii().is_empty() {
            return Form::Empty.into();
        }
        if let Some(dialect) = kcat::detect_prefixed(&self.text, false) {
            return dialect;
        }
        if self.text.contains(&0) || is_packed(&self.text) {
            return Form::Binary.into();
        }
        let lines = self.lines();
        let first = lines.first().copied().unwrap_or_default().trim_ascii();
        if let Some(dialect) = TOOL_FORMATS.iter().find_map(|detect| detect(&self.text, &lines)) {
            return dialect;
        }
        // A Python dictionary starts like JSON, but has single quotes.
        let has_counts = has_counted_items(&lines);
        if has_counts && first == b"{" && !self.text.contains(&b'"') {
            return self.dialect(Form::List);
        }
        // `{"id":1}:{"n":2}` is a key and a value, not a stream of JSON objects.
        let separator = record(&lines);
        if let Some(dialect) =
            self.json(first).filter(|_| separator.is_none() || !first.starts_with(b"{\"") || lines.len() == 1)
        {
            return dialect;
        }
        self.dialect(if lines.is_empty() || is_one_value(&lines) {
            Form::Lines
        } else if has_counts {
            Form::List
        } else if is_named(&lines) {
            Form::Named
        } else if is_grid(&lines) {
            Form::Grid
        } else if lines.iter().all(|line| numbered(line).0 > 0) {
            Form::Replies
        } else if let Some(separator) = separator {
            Form::Record(separator)
        } else if is_list(&lines) {
            Form::List
        } else {
            self.fields(first).or_else(|| self.blanks(&lines)).unwrap_or(Form::Lines)
        })
    }

    /// Finds what a format leaves open.
    fn dialect(&self, form: Form) -> Dialect {
        let lines = self.lines();
        match form {
            // Binary keys may contain line endings, so lines would be fragments of keys.
            Form::Raw | Form::Kcat if self.text.contains(&0) => Form::Binary.into(),
            Form::Kcat => kcat::dialect(form, &lines),
            Form::KcatLength => kcat::detect_prefixed(&self.text, true).unwrap_or_else(|| kcat::dialect(form, &lines)),
            Form::Record(separator) if separator.as_bytes().is_empty() => console::detect(&self.text, &lines)
                .unwrap_or_else(|| {
                    console::dialect(record(&lines).or_else(|| Separator::new(b"\t")).unwrap_or_default(), &lines)
                }),
            Form::Record(separator) => console::dialect(separator, &lines),
            Form::Delimited(byte) if !matches!(byte, b',' | b';' | b'\t' | b'|') => match record(&lines) {
                Some(separator) if separator.as_bytes() == [byte] => console::dialect(separator, &lines),
                _ => form.into(),
            },
            Form::Delimited(separator) => delimited::dialect(separator, &lines),
            Form::Spaces => access_log::detect(&self.text, &lines).unwrap_or_else(|| form.into()),
            Form::List => Dialect { has_counts: has_counted_items(&lines), ..form.into() },
            // SCAN replies with a cursor, then the keys in a nested list.
            Form::Replies if lines.get(1).is_some_and(|line| numbered(line).0 > 1) => {
                let before = self.text.split_inclusive(|byte| *byte == b'\n').take_while(|line| numbered(line).0 < 2);
                Dialect { before: before.map(<[u8]>::len).sum(), ..form.into() }
            }
            _ => self.nested().filter(|nested| nested.form == form).unwrap_or_else(|| form.into()),
        }
    }

    /// Fields with a separator between them, perhaps in quotes.
    fn fields(&self, first: &[u8]) -> Option<Form> {
        // Most rows have the same number of fields; a decimal comma is a field's own where semicolons part the fields.
        let mut best = (0, None);
        // The semicolon in a colour code such as `ESC[1;31m` separates nothing.
        let is_coloured = first
            .split(|byte| *byte == 0x1b)
            .skip(1)
            .any(|code| code.iter().skip(1).find(|byte| !byte.is_ascii_digit()) == Some(&b';'));
        for &separator in b"\t;,|\x01\x1f".iter().filter(|byte| **byte != b';' || !is_coloured) {
            if separator == b',' && self.lines().iter().all(|line| has_commas_only_in_brackets(line)) {
                continue;
            }
            let form = Form::Delimited(separator);
            let sample = self.sample(&self.dialect(form), Vec::new(), FORMAT_ROWS);
            let width = sample.width();
            let alike = sample.alike(width);
            if width > 1 && 2 * alike > sample.rows.len() + sample.bad && alike > best.0 {
                best = (alike, Some(form));
            }
        }
        if best.1.is_none() && first.starts_with(b"\"") {
            return [Form::JsonValues, Form::Delimited(b',')].into_iter().find(|form| self.try_form(*form).bad == 0);
        }
        best.1
    }

    /// Lines whose fields have nothing but blanks between them; keys may have blanks too, so a column of numbers has to be there.
    fn blanks(&self, lines: &[&[u8]]) -> Option<Form> {
        let sample = |form| self.try_form(form);
        let most = |count: usize, of: usize| 10 * count >= 9 * of && count > 0;
        let numbers = |sample: &Sample, place: usize| {
            let width = sample.width().max(place + 1);
            let rows = sample.rows.iter().filter(|row| row.len() == width);
            let are_digits = |text: &String| text.bytes().all(|byte| byte.is_ascii_digit());
            rows.clone().count() > 0 && rows.filter_map(|row: &Row| row.get(place)?.as_ref()).all(are_digits)
        };
        // `uniq -c` puts its counts to the right of a column of their own.
        let counts = sample(Form::CountFirst);
        let is_indented = lines.iter().filter(|line| line.starts_with(b" ")).count() * 2 >= lines.len();
        if is_indented && most(counts.alike(2), counts.rows.len() + counts.bad) {
            return Some(Form::CountFirst);
        }
        let spaces = sample(Form::Spaces);
        let (width, rows) = (spaces.width(), spaces.rows.len());
        let alike = most(spaces.alike(width), rows) || (rows > 1 && spaces.alike(width) + 1 == rows);
        let with_numbers = (0..width).filter(|place| numbers(&spaces, *place)).count();
        if alike && width > 2 && with_numbers > 1 {
            return Some(Form::Spaces);
        }
        let last = sample(Form::CountLast);
        let differ = |place: usize| {
            let mut texts = values(&last.rows, place);
            let first = texts.next();
            texts.any(|text| Some(text) != first)
        };
        if numbers(&last, 1)
            && last.alike(2) + 1 >= last.rows.len()
            && last.alike(2) > 0
            && (differ(0) || last.rows.len() < 2)
        {
            return Some(Form::CountLast);
        }
        let gaps = sample(Form::Gaps);
        let width = gaps.width();
        let alike = gaps.alike(width);
        (width > 1 && alike > 1 && alike + 1 >= gaps.rows.len() && (0..width).any(|place| numbers(&gaps, place)))
            .then_some(Form::Gaps)
    }

    /// The dialect of JSON input whose first line is `first`.
    fn json(&self, first: &[u8]) -> Option<Dialect> {
        let is_good = |form: &Form| self.try_form(*form).is_good();
        let has_lines = || !self.try_form(Form::Json).rows.is_empty();
        self.nested().or_else(|| {
            Some(Dialect::from(match first.first()? {
                b'{' if first.ends_with(b"}") && has_lines() => Form::Json,
                b'{' if is_good(&Form::JsonArray) => Form::JsonArray,
                b'{' if has_lines() => Form::Json,
                // Broken or too long, its lines are still not keys.
                b'{' | b'['
                    if first.len() == 1
                        || first.starts_with(b"[{")
                        || first.starts_with(b"{\"") && length(first).is_none() =>
                {
                    Form::JsonArray
                }
                b'[' if first.starts_with(b"[\"") && length(first).is_none() => Form::JsonArrayValues,
                b'[' => [Form::JsonArray, Form::JsonArrayValues].into_iter().find(is_good)?,
                _ => return None,
            }))
        })
    }

    fn nested(&self) -> Option<Dialect> {
        self.location.as_ref().map(|found| Dialect { path: found.path.clone(), ..found.form.into() })
    }

    fn try_form(&self, form: Form) -> Sample {
        self.sample(&form.into(), Vec::new(), FORMAT_ROWS)
    }
}

/// Whether a line is one composite key, such as `Struct{id=1,region=eu}` or `('acme', 7)`.
fn has_commas_only_in_brackets(line: &[u8]) -> bool {
    let Some(open) = line.iter().position(|byte| b"({[,".contains(byte)).filter(|open| line[*open] != b',') else {
        return false;
    };
    let close = line[open..].iter().position(|byte| b")}]".contains(byte));
    close.is_some_and(|close| !line[open + close..].contains(&b','))
}
