//! Tables as command lines print them: with bars between the columns, or with nothing but blanks under a line of dashes.

// Manual: Query engines | Tables printed by psql, MySQL, Trino, Spark, Flink, ksqlDB, ClickHouse, DuckDB, polars, pandas, sqlcmd and SQLite, including vertical ones (`\G`, `\x`)

use alloc::vec::Vec;
use core::ops::Range;

use crate::data::text::{
    banner::is_banner,
    cells::{Cells, Empty},
    find,
};

/// Where in a printed table the next line stands.
#[derive(Clone, Default)]
pub(crate) struct Grid {
    stage: Stage,
    /// Whether there are bars outside of the columns too.
    framed: bool,
    columns: usize,
    /// The line before, as long as no names were found: they may stand above a line of dashes.
    before: Vec<u8>,
    /// Where the columns are, in characters, if no bars part them.
    places: Vec<Range<usize>>,
    /// How many lines said something around the table, since somebody asked.
    talk: u32,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Stage {
    /// Before the names.
    #[default]
    Top,
    /// Between the names and the rule under them; `DuckDB` has a row of types there.
    Head,
    /// The rows.
    Body,
}

/// What a line is.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Line {
    /// Part of the frame, or of what a program prints around it.
    Frame,
    Names,
    Row,
    /// It says that there were more rows.
    Cut,
    /// Something else.
    Other,
}

/// Bars of frames; `|` is one where no other is.
const BARS: &str = "│┃║┆┊╎";
/// What stands in place of rows that are left out.
const DOTS: [&str; 4] = ["·", "…", "...", "⋮"];

impl Grid {
    /// How many lines since the last time were neither rows nor frame.
    pub(crate) const fn take_talk(&mut self) -> u32 {
        core::mem::replace(&mut self.talk, 0)
    }

    /// What a line is; its fields where it has some.
    pub(crate) fn line(&mut self, line: &[u8], cells: &mut Cells) -> Line {
        cells.clear();
        let text = line.trim_ascii();
        if is_rule(text) {
            return self.rule(line, cells);
        }
        if self.stage == Stage::Top && titles(text, cells) {
            // ClickHouse has its names in the frame, and no rule under them.
            (self.stage, self.framed, self.columns) = (Stage::Body, true, cells.count());
            self.forget();
            return Line::Names;
        }
        if self.places.is_empty() && !has_bars(text) {
            return self.beside(line);
        }
        if !self.places.is_empty() {
            return self.between_blanks(line, cells);
        }
        match self.stage {
            Stage::Top => self.framed = text.starts_with(b"|") || other_bar(text) > 0,
            Stage::Head => return Line::Frame,
            Stage::Body => {}
        }
        self.fields(text, cells);
        if self.stage == Stage::Top {
            self.stage = Stage::Head;
            self.columns = cells.count();
            self.forget();
            return Line::Names;
        }
        let has = |word: &str| find(text, word).is_some();
        // `│ 1000 rows (40 shown)  2 columns │`
        if cells.count() == 1 && self.columns > 1 && has("row") {
            return if has("shown") { Line::Cut } else { self.says() };
        }
        // DuckDB puts dots where it leaves rows out.
        let dots = (0..cells.count()).all(|place| DOTS.iter().any(|dots| cells.text(place) == dots.as_bytes()));
        if dots { Line::Cut } else { Line::Row }
    }

    /// A line of dashes: under the names it ends them, and where no bars stand it says where the columns are.
    fn rule(&mut self, line: &[u8], cells: &mut Cells) -> Line {
        if self.stage == Stage::Head {
            self.stage = Stage::Body;
        } else if self.stage == Stage::Top && !self.before.is_empty() && is_plain(line) {
            let names = core::mem::take(&mut self.before);
            self.places = runs(line);
            self.slice(&names, cells);
            (self.stage, self.columns) = (Stage::Body, cells.count());
            return Line::Names;
        }
        Line::Frame
    }

    /// A line without bars beside a table that has them.
    fn beside(&mut self, line: &[u8]) -> Line {
        match self.stage {
            Stage::Top => {
                self.forget();
                self.before = line.into();
                Line::Frame
            }
            Stage::Head => self.says(),
            Stage::Body => self.end(line),
        }
    }

    /// A line that says something.
    const fn says(&mut self) -> Line {
        self.talk += 1;
        Line::Frame
    }

    /// The line before had no names.
    fn forget(&mut self) {
        self.talk += u32::from(!self.before.is_empty());
        self.before.clear();
    }

    /// A line behind the rows, or one that is none of them.
    fn end(&mut self, line: &[u8]) -> Line {
        let has = |word: &str| find(line, word).is_some();
        if has("showing") {
            // `only showing top 20 rows`
            Line::Cut
        } else if is_banner(line) || has("row") || line.trim_ascii().starts_with(b"Query") {
            self.says()
        } else {
            Line::Other
        }
    }

    fn between_blanks(&mut self, line: &[u8], cells: &mut Cells) -> Line {
        if is_banner(line) {
            return self.end(line);
        }
        self.slice(line, cells);
        Line::Row
    }

    /// The fields of a line whose columns are told by their place. `psql` prints null as nothing.
    fn slice(&self, line: &[u8], cells: &mut Cells) {
        let starts = |at: &usize| line.get(*at).is_some_and(|byte| byte & 0xc0 != 0x80);
        let byte = |char: usize| (0..line.len()).filter(starts).nth(char).unwrap_or(line.len());
        for (place, range) in self.places.iter().enumerate() {
            let begin = if place == 0 { 0 } else { byte(range.start) };
            let end = self.places.get(place + 1).map_or(line.len(), |next| byte(next.start));
            cells.push(line.get(begin..end).unwrap_or_default().trim_ascii(), Empty::Null);
        }
    }

    /// The fields between bars.
    fn fields(&self, text: &[u8], cells: &mut Cells) {
        let mut inner = text;
        // `1. │ jakarta │`: ClickHouse numbers its rows.
        let digits = text.iter().take_while(|byte| byte.is_ascii_digit()).count();
        if self.framed && digits > 0 {
            let row = text.get(digits..).and_then(|row| row.strip_prefix(b"."));
            inner = row.map_or(text, <[u8]>::trim_ascii_start);
        }
        let plain = !has_other_bars(inner);
        let bar = |text: &[u8]| if plain { usize::from(text.first() == Some(&b'|')) } else { other_bar(text) };
        if self.framed {
            inner = inner.get(bar(inner)..).unwrap_or_default();
            let last = if plain { 1 } else { 3 };
            let end = inner.len().saturating_sub(last);
            if bar(inner.get(end..).unwrap_or_default()) > 0 {
                inner = inner.get(..end).unwrap_or_default();
            }
        }
        let empty = if self.framed { Empty::Text } else { Empty::Null };
        let mut begin = 0;
        for at in 0..inner.len() {
            let len = bar(inner.get(at..).unwrap_or_default());
            if len > 0 {
                cells.push(inner.get(begin..at).unwrap_or_default().trim_ascii(), empty);
                begin = at + len;
            }
        }
        cells.push(inner.get(begin..).unwrap_or_default().trim_ascii(), empty);
    }
}

/// How long the bar is that a text begins with, 0 where there is none; `|` stands within fields where others part them.
fn other_bar(text: &[u8]) -> usize {
    let Some(first) = text.get(..3) else { return 0 };
    if BARS.as_bytes().as_chunks::<3>().0.iter().any(|bar| bar == first) { 3 } else { 0 }
}

fn has_other_bars(text: &[u8]) -> bool {
    text.windows(3).any(|part| part.first() == Some(&0xe2) && other_bar(part) > 0)
}

/// Whether a line has bars, as the rows of a printed table have.
pub(crate) fn has_bars(line: &[u8]) -> bool {
    line.contains(&b'|') || has_other_bars(line)
}

/// The names in a frame: `┌─region─┬─count()─┐`.
pub(crate) fn titles(line: &[u8], cells: &mut Cells) -> bool {
    let text = core::str::from_utf8(line).unwrap_or_default();
    let Some(inner) = text.strip_prefix(['┌', '┏', '╭']).and_then(|text| text.strip_suffix(['┐', '┓', '╮']))
    else {
        return false;
    };
    if inner.trim_matches(['─', '━', '┬', '┳']).is_empty() {
        return false;
    }
    for name in inner.split(['┬', '┳']) {
        cells.push(name.trim_matches(['─', '━']).as_bytes(), Empty::Text);
    }
    true
}

/// Whether a rule has no corners: then no bars part the columns.
pub(crate) fn is_plain(rule: &[u8]) -> bool {
    rule.iter().all(|byte| matches!(byte, b'-' | b' ' | b'\t' | b'\r'))
}

/// Where the dashes of a line stand, in characters.
fn runs(line: &[u8]) -> Vec<Range<usize>> {
    let mut runs: Vec<Range<usize>> = Vec::new();
    for (at, byte) in line.iter().enumerate().filter(|(_, byte)| !byte.is_ascii_whitespace()) {
        let _ = byte;
        match runs.last_mut() {
            Some(run) if run.end == at => run.end += 1,
            _ => runs.push(at..at + 1),
        }
    }
    runs
}

/// A line of a frame: nothing but dashes and corners.
pub(crate) fn is_rule(line: &[u8]) -> bool {
    let Ok(text) = core::str::from_utf8(line) else { return false };
    let mut dashes = 0;
    for char in text.chars() {
        match char {
            '-' | '=' | '─' | '═' | '━' => dashes += 1,
            ' ' | '+' | '|' | ':' | '┌'..='╬' | '╭'..='╰' => {}
            _ => return false,
        }
    }
    dashes > 0
}
