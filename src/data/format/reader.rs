//! Text in chunks cut anywhere, rows out.
//!
//! What is left of a row at the end of a chunk waits for the next one and is read again from its beginning. So each decision
//! is about the bytes of a row alone, and where chunks are cut changes nothing.

use alloc::{string::String, vec::Vec};

use memchr::{memchr, memchr2};

use super::{
    changes::Changes,
    consumer_record,
    delimited::Delimited,
    events,
    grid::{Grid, Line},
    json::{self, Json},
    kcat::{self, Parsed},
    named::Named,
    nested::Seeker,
    split::{counted_items, items, split},
    values::{Found, Values},
};
use crate::data::{
    carry::{Carry, Wire},
    model::{Code, Dialect, Form, ROW_LIMIT, SPAN_LIMIT},
    text::{
        banner::{is_banner, is_certain_banner},
        cells::{Cells, Empty, Fields},
        comment::{is_marked, is_remark},
        lines::Lines,
    },
};

/// Who takes the rows.
pub(crate) trait Sink {
    fn row(&mut self, line: u32, fields: Fields);
    fn note(&mut self, line: u32, code: Code);
    /// A line that is no row and was never meant for one.
    fn pass(&mut self, line: u32);
}

#[derive(Clone)]
pub(crate) struct Reader {
    kind: Kind,
    /// How many fields a row must have; not set while that is still to be found out.
    pub(crate) width: Option<usize>,
    /// Whether a row of names is still to be passed over.
    header: bool,
    dialect: Dialect,
    /// Finds the rows that are nested in a JSON document.
    seeker: Option<Seeker>,
    changes: Option<Changes>,
    /// The number of empty lines before the last row, if there is a row.
    inner_empty: Option<u32>,
    lines: Lines,
    /// Whether the rest of the line is to be passed over.
    skips: bool,
    /// The row that is not complete yet.
    held: Vec<u8>,
    cells: Cells,
}

#[derive(Clone)]
enum Kind {
    Nothing,
    Lines,
    Delimited(Delimited),
    /// One value a line, or values over as many lines as they like.
    Json(Json, Option<Values>),
    /// The fields of one JSON object.
    Map(Values),
    Grid(Grid),
    Named(Named),
    /// Lines without quotes.
    Split,
    /// Every line is a key, and an empty one is null.
    Raw,
    LengthPrefixed,
    ConsumerRecords,
    List,
}

impl Reader {
    /// For finding out which columns there are.
    pub(crate) fn exploring(dialect: Dialect, names: Vec<String>) -> Self {
        let mut reader = Self::new(dialect, 0, false, names);
        reader.width = None;
        match &mut reader.kind {
            Kind::Json(json, _) => json.learns = true,
            Kind::Named(fields) => fields.learns = true,
            _ => {}
        }
        reader
    }

    /// For rows of this form with so many fields, or objects with these names.
    pub(crate) fn new(dialect: Dialect, width: usize, header: bool, mut names: Vec<String>) -> Self {
        let form = dialect.form;
        let changes = dialect.changes.map(|format| Changes::new(format, &mut names));
        let kind = match form {
            Form::Named => Kind::Named(Named::new(names)),
            Form::Empty | Form::Binary => Kind::Nothing,
            Form::Lines => Kind::Lines,
            Form::Delimited(separator) => Kind::Delimited(Delimited::new(separator).with_dialect(&dialect)),
            Form::Json | Form::JsonValues => Kind::Json(Json::new(names, form.has_objects(), dialect.compact), None),
            Form::JsonArray | Form::JsonArrayValues => {
                Kind::Json(Json::new(names, form.has_objects(), dialect.compact), Some(Values::default()))
            }
            Form::JsonMap => Kind::Map(Values::of_fields()),
            Form::Grid => Kind::Grid(Grid::default()),
            Form::List => Kind::List,
            Form::Raw | Form::Kcat if dialect.metadata == 0 => Kind::Raw,
            Form::KcatLength => Kind::LengthPrefixed,
            Form::ConsumerRecord => Kind::ConsumerRecords,
            _ => Kind::Split,
        };
        // A printed table says itself where its names are.
        let header = header && form != Form::Grid;
        let (lines, cells) = (Lines::default(), Cells::default());
        let seeker = (!dialect.path.is_empty()).then(|| Seeker::new(dialect.path.clone(), form));
        Self {
            kind,
            width: Some(width),
            header,
            dialect,
            seeker,
            changes,
            inner_empty: None,
            lines,
            skips: false,
            held: Vec::new(),
            cells,
        }
    }

    /// The names of the fields that objects had.
    pub(crate) fn names(self) -> Vec<String> {
        match self.kind {
            Kind::Json(json, _) => json.names,
            Kind::Named(named) => named.names,
            _ => Vec::new(),
        }
    }

    /// The line that it is in, from 1.
    pub(crate) const fn line(&self) -> u32 {
        self.lines.passed.saturating_add(1)
    }

    /// Whether a row's meaning depends on no earlier row, apart from the header. Blocks of lines can then be read separately.
    pub(crate) const fn has_independent_rows(&self) -> bool {
        !matches!(self.kind, Kind::Json(_, Some(_)) | Kind::Map(_) | Kind::Grid(_) | Kind::Named(_) | Kind::Nothing)
    }

    /// Whether the next byte starts a row that is not the header. [`Self::restart`] assumes that.
    pub(crate) const fn is_between_rows(&self) -> bool {
        self.lines.is_after_line_feed()
            && self.held.is_empty()
            && !self.skips
            && !self.header
            && self.dialect.before == 0
    }

    /// Forgets what was read, to read a block that starts between two rows.
    pub(crate) fn restart(&mut self) {
        (self.lines, self.inner_empty) = (Lines::SECOND, None);
        (self.header, self.skips, self.dialect.before) = (false, false, 0);
        self.held.clear();
    }

    /// Goes on after the next block, which `other` has read since its restart. Returns what to add to that one's line numbers.
    pub(crate) fn append(&mut self, other: &Self) -> u32 {
        let offset = self.lines.passed - Lines::SECOND.passed;
        self.inner_empty = other.inner_empty.map(|empty| empty.saturating_add(self.lines.empty)).or(self.inner_empty);
        self.lines.append(&other.lines);
        self.held.clone_from(&other.held);
        self.skips = other.skips;
        offset
    }

    /// Carries what [`Self::append`] needs of the other reader.
    pub(crate) fn carry_position(&mut self, wire: &mut impl Wire) {
        self.inner_empty.carry(wire);
        self.lines.carry(wire);
        self.held.carry(wire);
        self.skips.carry(wire);
    }

    pub(crate) fn feed(&mut self, mut text: &[u8], sink: &mut dyn Sink) {
        // The first line usually completes the held row, and the rest then needs no copy.
        if !self.held.is_empty()
            && let Some(end) = memchr(b'\n', text)
        {
            self.feed_part(&text[..=end], sink);
            text = &text[end + 1..];
        }
        self.feed_part(text, sink);
    }

    fn feed_part(&mut self, text: &[u8], sink: &mut dyn Sink) {
        if self.held.is_empty() {
            let read = self.read(text, false, sink);
            self.held.extend_from_slice(text.get(read..).unwrap_or_default());
        } else {
            let mut held = core::mem::take(&mut self.held);
            held.extend_from_slice(text);
            let read = self.read(&held, false, sink);
            held.drain(..read);
            self.held = held;
        }
    }

    pub(crate) fn finish(&mut self, sink: &mut dyn Sink) {
        let held = core::mem::take(&mut self.held);
        self.read(&held, true, sink);
        let line = self.line();
        if let Kind::Named(named) = &mut self.kind
            && named.close(&mut self.cells)
        {
            sink.row(line, self.cells.of(b""));
        }
        if let Kind::Json(_, Some(values)) | Kind::Map(values) = &self.kind
            && values.is_open()
        {
            sink.note(self.line(), Code::BrokenJson);
        }
    }

    /// Reads the rows that are complete, and says how many bytes they are.
    fn read(&mut self, text: &[u8], last: bool, sink: &mut dyn Sink) -> usize {
        if matches!(self.kind, Kind::Nothing) {
            return text.len();
        }
        let (before, mut rest) = text.split_at(self.dialect.before.min(text.len()));
        self.dialect.before -= before.len();
        self.lines.pass(before);
        if !before.is_empty() {
            self.lines.empty = 0;
        }
        loop {
            if self.skips {
                let Some(end) = memchr2(b'\n', b'\r', rest) else { return text.len() };
                rest = rest.get(end..).unwrap_or_default();
                self.skips = false;
            }
            rest = self.skip_line_ends(rest, sink);
            let row = if rest.is_empty() { None } else { self.row(rest, last, sink) };
            let Some(len) = row else { return text.len() - rest.len() };
            rest = rest.get(len..).unwrap_or_default();
        }
    }

    fn skip_line_ends<'a>(&mut self, text: &'a [u8], sink: &mut dyn Sink) -> &'a [u8] {
        let rest = self.lines.skip_ends(text);
        if matches!(self.kind, Kind::Raw) {
            for back in (0..core::mem::take(&mut self.lines.empty)).rev() {
                self.take(self.lines.passed.saturating_sub(back), b"", sink);
            }
        } else if !rest.is_empty() {
            self.inner_empty = Some(self.lines.empty);
        }
        rest
    }

    /// The number of empty lines skipped. A single one at the end, as editors leave it, does not count.
    pub(crate) const fn empty_lines(&self) -> u32 {
        if matches!(self.inner_empty, None | Some(0)) && self.lines.empty == 1 { 0 } else { self.lines.empty }
    }

    /// Reads the row at the beginning of this text and says how long it is, without its end; `None` where it is not complete.
    fn row(&mut self, text: &[u8], last: bool, sink: &mut dyn Sink) -> Option<usize> {
        let line = self.line();
        // Before the fields are parsed, since a comment's quotes need not close.
        if (self.dialect.comments.is_some() || self.dialect.form.is_json() && self.seeker.is_none()) && is_marked(text)
        {
            let len = self.marked_len(text, last)?;
            if len <= ROW_LIMIT && self.dialect.comments.is_none_or(|comments| comments.contains(&text[..len])) {
                self.lines.pass(&text[..len]);
                sink.pass(line);
                return Some(len);
            }
        }
        if let (Some(seeker), Kind::Json(_, Some(values)) | Kind::Map(values)) = (&mut self.seeker, &mut self.kind)
            && !values.is_open()
        {
            let len = seeker.seek(text).inspect(|_| values.enter()).map_or(text.len(), |at| at + 1);
            self.lines.pass(text.get(..len)?);
            return Some(len);
        }
        if matches!(self.kind, Kind::LengthPrefixed) {
            match kcat::prefixed(text, last, &mut self.cells) {
                Parsed::Incomplete => return None,
                Parsed::Record(len) if self.cells.count() == self.dialect.metadata + 1 => {
                    self.lines.pass(text.get(..len)?);
                    sink.row(line, self.cells.of(b""));
                    return Some(len);
                }
                // Skipped below, as one line.
                _ => {}
            }
        }
        let (len, skip) = match &mut self.kind {
            Kind::Delimited(delimited) => match delimited.record(text, last, &mut self.cells) {
                None => (text.len(), Some(overrun(text)?)),
                Some(record) => {
                    let content = text.get(..record.len).unwrap_or_default();
                    let skip = overrun(content).or((!record.closed).then_some(Code::OpenQuote));
                    if record.is_multiline && skip.is_none() {
                        self.lines.pass(content);
                    }
                    if skip.is_none() && self.is_regular_row(line) {
                        sink.row(line, self.cells.of(content));
                        return Some(record.len);
                    }
                    (record.len, skip)
                }
            },
            // No value of JSON begins so.
            Kind::Json(_, Some(_)) | Kind::Map(_)
                if matches!(text.first(), Some(b'%' | b'P' | b'o' | b'$' | b'`' | b'/')) =>
            {
                let end = memchr2(b'\n', b'\r', text);
                if end.is_none() && !last && text.len() <= ROW_LIMIT {
                    return None;
                }
                let len = end.unwrap_or(text.len());
                if len > ROW_LIMIT {
                    (0, Some(Code::RowTooLong))
                } else if is_banner(text.get(..len).unwrap_or_default()) {
                    sink.pass(line);
                    return Some(len);
                } else {
                    (0, Some(Code::BrokenJson))
                }
            }
            Kind::Json(_, Some(values)) | Kind::Map(values) => match values.next(text, last)? {
                Found::Between(len) => return Some(len),
                Found::Value(len) => {
                    self.lines.pass(text.get(..len).unwrap_or_default());
                    (len, None)
                }
                Found::TooLong => (0, Some(Code::RowTooLong)),
                Found::Other => (0, Some(Code::OtherJson)),
            },
            _ => match memchr2(b'\n', b'\r', text) {
                None if !last && text.len() <= ROW_LIMIT => return None,
                end => {
                    let len = end.unwrap_or(text.len());
                    (len, (len > ROW_LIMIT).then_some(Code::RowTooLong))
                }
            },
        };
        if let Some(code) = skip {
            sink.note(line, code);
            self.skips = true;
            return Some(0);
        }
        self.take(line, text.get(..len).unwrap_or_default(), sink);
        Some(len)
    }

    /// The length of what starts with a comment marker: a row of the table, which may span lines, or else one line. `None` if it is not
    /// complete.
    fn marked_len(&mut self, text: &[u8], last: bool) -> Option<usize> {
        if let (Kind::Delimited(delimited), Some(comments)) = (&mut self.kind, self.dialect.comments) {
            match delimited.record(text, last, &mut self.cells) {
                Some(row) if row.closed && row.len <= SPAN_LIMIT && self.cells.count() == comments.width => {
                    return Some(row.len);
                }
                None if !last && text.len() <= SPAN_LIMIT => return None,
                _ => {}
            }
        }
        memchr2(b'\n', b'\r', text).or((last || text.len() > ROW_LIMIT).then_some(text.len()))
    }

    /// Whether [`Self::take`] would hand over the delimited fields in `cells` as they are, as it does for nearly every row.
    #[inline]
    fn is_regular_row(&self, line: u32) -> bool {
        let has_width = self.width == Some(self.cells.count()) && self.cells.count() > 1;
        has_width && line > 1 && !self.header && !self.dialect.is_padded && !self.cells.is_empty_row()
    }

    /// Hands over the fields of a row.
    #[inline]
    fn take(&mut self, line: u32, content: &[u8], sink: &mut dyn Sink) {
        let blank = content.trim_ascii().is_empty();
        let mut wrong = None;
        if let Kind::Delimited(delimited) = self.kind {
            delimited.unpad(content, &mut self.cells);
        }
        match &mut self.kind {
            Kind::Delimited(_) if blank && self.cells.count() == 1 => return,
            Kind::Delimited(_) if self.cells.is_empty_row() => return sink.pass(line),
            Kind::Nothing => return,
            // `sep=;` has as many fields as a row of two.
            Kind::Delimited(_) if line == 1 && content.len() == 5 && content.starts_with(b"sep=") => {
                return sink.pass(line);
            }
            Kind::Delimited(_) if self.width.is_none() && self.cells.count() == 1 && is_banner(content) => {
                return sink.pass(line);
            }
            Kind::Delimited(_) => {}
            Kind::Raw if self.dialect.form == Form::Kcat && is_certain_banner(content) => return sink.pass(line),
            Kind::Raw => {
                self.cells.clear();
                split(&self.dialect, content, &mut self.cells);
            }
            _ if blank => return,
            Kind::Lines | Kind::List if is_certain_banner(content) => return sink.pass(line),
            Kind::Split if is_banner_among_fields(content) => return sink.pass(line),
            Kind::Named(_) | Kind::LengthPrefixed if is_banner(content) => return sink.pass(line),
            Kind::LengthPrefixed => return sink.note(line, Code::KeyLength),
            Kind::ConsumerRecords => return self.take_consumer_records(line, content, sink),
            Kind::Lines => {
                self.cells.clear();
                self.cells.push_range(0..content.len(), Empty::Null);
            }
            // A line out of an array has the comma that stood there.
            Kind::Json(json, _) => {
                let Some(content) = events::record(content) else { return sink.pass(line) };
                let value = content.trim_ascii_end().strip_suffix(b",").unwrap_or(content);
                let has_rows = match &mut self.changes {
                    Some(changes) => changes.read(value, json, &mut self.cells, &mut |cells| sink.row(line, cells)),
                    None => {
                        json.value(value, &mut self.cells).map(|()| sink.row(line, self.cells.of(value))).map(|()| true)
                    }
                };
                return match has_rows {
                    Ok(true) => {}
                    Err(code) if !is_banner(content) => sink.note(line, code),
                    _ => sink.pass(line),
                };
            }
            Kind::Map(_) => match json::field(content, &mut self.cells) {
                Err(code) => return sink.note(line, code),
                Ok(()) => return sink.row(line, self.cells.of(content)),
            },
            Kind::Grid(grid) => {
                let found = grid.line(content, &mut self.cells);
                (0..grid.take_talk()).for_each(|_| sink.pass(line));
                match found {
                    Line::Names if self.width.is_some() => return,
                    Line::Names | Line::Row => {}
                    Line::Frame => return,
                    Line::Cut => return sink.note(line, Code::TableCut),
                    Line::Other => wrong = Some(Code::NotARow),
                }
            }
            Kind::Named(named) => {
                if named.line(content, &mut self.cells) {
                    sink.row(line, self.cells.of(b""));
                } else if !named.open {
                    sink.pass(line);
                }
                return;
            }
            Kind::List => return self.take_list(line, content, sink),
            Kind::Split => {
                self.cells.clear();
                split(&self.dialect, content, &mut self.cells);
                // Names have no index in front of them, and none may stand above the counts.
                if core::mem::take(&mut self.header) {
                    return;
                }
            }
        }
        let width = self.dialect.header_width.filter(|_| self.header).or(self.width).unwrap_or(self.cells.count());
        wrong = wrong.or(match self.cells.count().cmp(&width) {
            core::cmp::Ordering::Less => Some(Code::TooFewFields),
            core::cmp::Ordering::Equal => None,
            core::cmp::Ordering::Greater => Some(Code::TooManyFields),
        });
        match wrong {
            Some(_) if is_banner(content) || is_remark(content) => sink.pass(line),
            Some(code) => sink.note(line, code),
            None if core::mem::take(&mut self.header) => {}
            None => sink.row(line, self.cells.of(content)),
        }
    }

    /// Hands over each `ConsumerRecord` in a log line as a row.
    fn take_consumer_records(&mut self, line: u32, content: &[u8], sink: &mut dyn Sink) {
        let mut records = consumer_record::records(content).peekable();
        if records.peek().is_none() {
            sink.pass(line);
        }
        for record in records {
            self.cells.clear();
            consumer_record::split(record, &mut self.cells);
            if self.cells.count() == 0 {
                sink.note(line, Code::TooFewFields);
            } else {
                sink.row(line, self.cells.of(b""));
            }
        }
    }

    /// Hands over each item of a list as a row.
    fn take_list(&mut self, line: u32, content: &[u8], sink: &mut dyn Sink) {
        if !self.dialect.has_counts {
            return items(content, |item| {
                self.cells.clear();
                self.cells.push(item, Empty::Text);
                sink.row(line, self.cells.of(b""));
            });
        }
        for item in counted_items(content) {
            let Some((key, count)) = item else {
                sink.note(line, Code::WeightMissing);
                continue;
            };
            self.cells.clear();
            self.cells.push(key, Empty::Text);
            self.cells.push(count, Empty::Null);
            sink.row(line, self.cells.of(b""));
        }
    }
}

/// Why this much of a row is too much. A longer part of the same row gives the same answer, or one where this gives none.
fn overrun(row: &[u8]) -> Option<Code> {
    let span = row.get(..=SPAN_LIMIT)?;
    if memchr2(b'\n', b'\r', span).is_some() {
        Some(Code::OpenQuote)
    } else {
        (row.len() > ROW_LIMIT).then_some(Code::RowTooLong)
    }
}

/// A line with a tab, a final count or a JSON value is a row even if its key starts like a message.
fn is_banner_among_fields(line: &[u8]) -> bool {
    let fits = matches!(line.last(), Some(b'0'..=b'9' | b'}'));
    !line.contains(&b'\t') && if fits { is_certain_banner(line) } else { is_banner(line) || is_remark(line) }
}
