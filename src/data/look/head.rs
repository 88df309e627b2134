//! The beginning of a file: which form it has.

use alloc::{string::String, vec::Vec};

use super::{
    HEAD, Shape, columns,
    facts::is_number,
    header::is_header,
    lines::{is_grid, is_list, is_named, record},
    sample::{Row, Sample, values},
    wrap,
};
use crate::data::{
    decode::{Decoder, Encoding},
    form::{Form, Separator},
    names::Meaning,
    number::Style,
    reader::Reader,
    split::numbered,
    talk::is_talk,
    tool,
};

/// So many lines are looked at for the form: a table may stand under a long query.
const LINES: usize = 50;

/// The beginning of a file as UTF-8.
pub(super) struct Head {
    encoding: Encoding,
    text: Vec<u8>,
    /// Whether this is the whole file, or has to be taken for it.
    whole: bool,
}

impl Head {
    pub(super) fn of(head: &[u8]) -> Self {
        let whole = head.len() < HEAD;
        let head = head.get(..HEAD).unwrap_or(head);
        // What is packed may look like UTF-16 by chance.
        let encoding = if is_packed(head) { Encoding::Plain } else { Encoding::of(head) };
        let mut text = Decoder::new(encoding).feed(head).into_owned();
        let end = text.iter().rposition(|byte| matches!(byte, b'\n' | b'\r'));
        // Half a row says nothing, unless there is nothing else.
        if let (false, Some(end)) = (whole, end) {
            text.truncate(end + 1);
        }
        Self { encoding, text, whole: whole || end.is_none() }
    }

    /// The first lines that are neither blank nor what a tool says around its data.
    fn lines(&self) -> Vec<&[u8]> {
        let lines = self.text.split(|byte| matches!(byte, b'\n' | b'\r'));
        lines.filter(|line| !line.trim_ascii().is_empty() && !is_talk(line)).take(LINES).collect()
    }

    pub(super) fn form(&self) -> Form {
        if self.text.trim_ascii().is_empty() {
            return Form::Empty;
        }
        if self.text.contains(&0) || is_packed(&self.text) {
            return Form::Binary;
        }
        let lines = self.lines();
        let Some(&first) = lines.first() else { return Form::Lines };
        let all = |is: &dyn Fn(&[u8]) -> bool| lines.iter().all(|line| is(line));
        if let Some(form) = self.json(first.trim_ascii()) {
            form
        } else if is_named(&lines) {
            Form::Named
        } else if is_grid(&lines) {
            Form::Grid
        } else if all(&|line| numbered(line).0 > 0) {
            Form::Replies
        } else if let Some(separator) = record(&lines) {
            Form::Record(separator)
        } else if is_list(&lines) {
            Form::List
        } else {
            self.fields(first.trim_ascii()).or_else(|| self.blanks(&lines)).unwrap_or(Form::Lines)
        }
    }

    /// The form that somebody has chosen, as far as it leaves something to be found out.
    pub(super) fn known(&self, form: Form) -> Form {
        let found = || record(&self.lines());
        match form {
            Form::Record(separator) if separator.as_bytes().is_empty() => {
                Form::Record(found().or_else(|| Separator::new(b"\t")).unwrap_or_default())
            }
            Form::Delimited(byte) if !matches!(byte, b',' | b';' | b'\t' | b'|') => match found() {
                Some(separator) if separator.as_bytes() == [byte] => Form::Record(separator),
                _ => form,
            },
            _ => form,
        }
    }

    /// Fields with a separator between them, perhaps in quotes.
    fn fields(&self, first: &[u8]) -> Option<Form> {
        // Most rows have the same number of fields; a decimal comma is a field's own where semicolons part the fields.
        let mut best = (0, None);
        for separator in *b"\t;,|\x01\x1f" {
            let form = Form::Delimited(separator);
            let (sample, _) = self.sample(form, 0);
            let width = sample.width();
            let alike = sample.alike(width);
            if width > 1 && 2 * alike > sample.rows.len() + sample.bad && alike > best.0 {
                best = (alike, Some(form));
            }
        }
        if best.1.is_none() && first.starts_with(b"\"") {
            return [Form::JsonValues, Form::Delimited(b',')].into_iter().find(|form| self.sample(*form, 0).0.bad == 0);
        }
        best.1
    }

    /// Lines whose fields have nothing but blanks between them; keys may have blanks too, so a column of numbers has to be there.
    fn blanks(&self, lines: &[&[u8]]) -> Option<Form> {
        let sample = |form| self.sample(form, 0).0;
        let most = |count: usize, of: usize| 10 * count >= 9 * of && count > 0;
        let numbers = |sample: &Sample, place: usize| {
            let width = sample.width();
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

    /// The form of JSON, if a file whose first line is this has one that begins with a bracket.
    fn json(&self, first: &[u8]) -> Option<Form> {
        let is_good = |form: &Form| self.sample(*form, self.before(*form)).0.is_good();
        let has_lines = || !self.sample(Form::Json, 0).0.rows.is_empty();
        match first.first()? {
            b'{' if self.is_map() => Some(Form::JsonMap),
            b'{' if self.wrapped().is_some() => Some(Form::JsonArray),
            b'{' if first.ends_with(b"}") && has_lines() => Some(Form::Json),
            b'{' if is_good(&Form::JsonArray) => Some(Form::JsonArray),
            b'{' if has_lines() => Some(Form::Json),
            // Broken or not, its lines are no keys.
            b'{' | b'[' if first.len() == 1 || first.starts_with(b"[{") => Some(Form::JsonArray),
            b'[' => [Form::JsonArray, Form::JsonArrayValues].into_iter().find(is_good),
            _ => None,
        }
    }

    /// The fields of the file's only object, if it has no other.
    fn object(&self) -> Option<(Sample, Vec<String>)> {
        let (sample, names) = self.sample(Form::JsonArray, 0);
        (sample.rows.len() == 1 && sample.bad == 0).then_some((sample, names))
    }

    /// Whether the names of the one object are keys and its values are counts.
    fn is_map(&self) -> bool {
        let Some((sample, names)) = self.object() else { return false };
        let Some(row) = sample.rows.first() else { return false };
        let is_number = |value: &Option<String>| value.as_ref().is_some_and(|value| is_number(value, Style::default()));
        let depth = depth(&names);
        let meaning = |name: &String| name.split('.').nth(depth).map(Meaning::of);
        let is_column = |name| matches!(meaning(name), Some(Meaning::Key | Meaning::Id | Meaning::Count));
        names.len() > 1 && row.iter().all(is_number) && !names.iter().any(is_column)
    }

    /// Where rows begin that stand within an object; none for an object that is a row itself.
    fn wrapped(&self) -> Option<usize> {
        let own_key = |names: &[String]| names.iter().any(|name| Meaning::of(name) == Meaning::Key);
        match self.object() {
            Some((_, names)) if own_key(&names) => None,
            None if self.whole || !self.sample(Form::Json, 0).0.rows.is_empty() => None,
            _ => wrap::rows(&self.text),
        }
    }

    /// So many bytes stand in front of the rows.
    fn before(&self, form: Form) -> usize {
        match form {
            Form::JsonArray if self.text.trim_ascii_start().starts_with(b"{") => self.wrapped().unwrap_or_default(),
            Form::JsonMap => {
                let names = self.object().map(|(_, names)| names).unwrap_or_default();
                wrap::object(&self.text, depth(&names)).unwrap_or_default()
            }
            // SCAN answers with a cursor, and its keys are numbered within.
            Form::Replies => {
                let mut lines = self.text.split_inclusive(|byte| *byte == b'\n');
                let first = lines.next().unwrap_or_default().len();
                if lines.next().is_some_and(|line| numbered(line).0 > 1) { first } else { 0 }
            }
            _ => 0,
        }
    }

    /// Where a line begins that has so many rows in front of it. A blank line is none, but tabs make one.
    fn line(&self, count: usize, form: Form) -> usize {
        let mut at = 0;
        let mut lines = self.text.split_inclusive(|byte| *byte == b'\n');
        let mut passed = 0;
        while passed < count {
            let Some(line) = lines.next() else { break };
            let is_row = !line.trim_ascii().is_empty() || (form == Form::Delimited(b'\t') && line.contains(&b'\t'));
            passed += usize::from(is_row);
            at += line.len();
        }
        at
    }

    /// The first rows, read in this form, and the names of the fields of objects.
    fn sample(&self, form: Form, before: usize) -> (Sample, Vec<String>) {
        let mut sample = Sample::default();
        let mut reader = Reader::exploring(form, before);
        for piece in self.text.chunks(HEAD / 16) {
            reader.feed(piece, &mut sample);
            // Later objects may have further fields.
            if sample.is_full() && !form.has_objects() {
                break;
            }
        }
        if self.whole {
            reader.finish(&mut sample);
        }
        (sample, reader.names())
    }

    pub(super) fn shape(&self, form: Form, header: Option<bool>) -> Shape {
        let mut before = self.before(form);
        let (mut sample, mut names) = self.sample(form, before);
        let titles = if header.is_none() && matches!(form, Form::Delimited(_)) { titles(&sample) } else { 0 };
        if titles > 0 {
            before = self.line(titles, form);
            sample.rows.drain(..titles);
        }
        let width = match form {
            _ if form.has_objects() => names.len(),
            Form::Grid => sample.rows.first().map_or(0, Vec::len),
            Form::Lines | Form::JsonValues | Form::JsonArrayValues | Form::List | Form::Replies => 1,
            Form::JsonMap | Form::CountFirst | Form::CountLast => 2,
            _ => sample.width(),
        };
        // An index has no name, and neither have counts: then the names are one fewer than the columns.
        let short = sample.rows.first().filter(|row| row.len() + 1 == width && form.may_have_header()).cloned();
        let short = short.filter(|_| !matches!(form, Form::Lines | Form::Delimited(_)));
        // Rows that will not be read say nothing about the columns; objects have as many fields as they like.
        sample.rows.retain(|row| form.has_objects() || row.len() == width);
        let mut rows = &sample.rows[..];
        let mut has_header = form == Form::Grid && !rows.is_empty();
        if let Some(mut first) = short.filter(|_| header != Some(false)) {
            let is_indented = self.text.first().is_some_and(u8::is_ascii_whitespace);
            first.insert(if is_indented { 0 } else { first.len() }, None);
            names = first.into_iter().map(Option::unwrap_or_default).collect();
            has_header = true;
        } else {
            if form.may_have_header() && !rows.is_empty() {
                has_header = header.unwrap_or_else(|| is_header(rows));
            }
            if let (true, Some((first, rest))) = (has_header, rows.split_first()) {
                names = first.iter().map(|name| name.clone().unwrap_or_default()).collect();
                rows = rest;
            }
        }
        let told = columns::tell(form, has_header, &names, rows, width);
        let tool = tool::of(&self.text, form, &told.columns);
        Shape {
            encoding: self.encoding,
            form,
            header: has_header,
            tool,
            columns: told.columns,
            sight: told.sight,
            choice: told.choice,
            // pandas prints no numbers of partitions beside an index.
            doubt: told.doubt.filter(|_| tool != "pandas"),
            before,
            titles: titles as u32 + u32::from(form == Form::Replies && before > 0),
            has_nulls: told.has_nulls,
        }
    }
}

/// How many rows stand above the names of the columns: a title, or the names of several columns together, has empty fields beside it.
fn titles(sample: &Sample) -> usize {
    let width = sample.width();
    let is_full = |row: &Row| row.len() == width && row.iter().all(Option::is_some);
    let is_text = |row: &Row| row.iter().flatten().all(|text| !is_number(text, Style::default()));
    let rows = &sample.rows;
    let count = rows.iter().take_while(|row| width > 1 && row.len() == width && !is_full(row) && is_text(row)).count();
    let is_named = |rows: &[Row]| rows.first().is_some_and(is_full) && is_header(rows);
    if rows.get(count..).is_some_and(is_named) { count } else { 0 }
}

/// Whether a file is of a kind that has no text, by its first bytes.
fn is_packed(head: &[u8]) -> bool {
    tool::archive(head) != "binary" && (head.contains(&0) || !head.is_ascii())
}

/// So many objects stand around the fields with these names: the words with a dot that all of them begin with.
fn depth(names: &[String]) -> usize {
    let Some(first) = names.first() else { return 0 };
    let ends = first.match_indices('.').map(|(at, _)| at + 1);
    ends.take_while(|end| names.iter().all(|name| name.get(..*end) == first.get(..*end))).count()
}
