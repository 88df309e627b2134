//! Removes what surrounds tool output: colour codes, Markdown, prompts, `date` lines and per-line prefixes.

use alloc::{borrow::Cow, format, string::String, vec::Vec};

use super::{pattern::Pattern, text::is_banner};
use crate::data;

/// An opening or closing fence of Markdown, Jira or HTML, with its language.
static OPENING: Pattern =
    Pattern::new(r"^\s*(?:(?:```+|~~~+)(?:[\w+-]*\s*$)?|\{(?:code|noformat)[^}]*\}|(?:<pre>|<code>)+)");
static CLOSING: Pattern = Pattern::new(r"(```+|\{code\}|\{noformat\}|(?:</code>|</pre>)+)\s*$");
/// The prompts of bash, zsh themes, PowerShell and cmd.
static PROMPT: Pattern = Pattern::new(
    r"^\s*(?:(?:\(\S+\) )?\[?[\w.-]+@[\w.-]+[: ][^$#%]*[$#%]|[\w~/.:-]* ?\$|(?:ba)?sh-[\d.]+#|/[\w/.-]* #|(?:PS )?[A-Z]:\\[^>]*>|➜ +\S+|❯) +",
);
/// The output of `date` in the C and English locales and with `-I`, and the title of `watch`.
static DATE: Pattern = Pattern::new(
    r"^\s*(?:(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun)[a-z]*,? [\w ,]+ \d\d?:\d\d:\d\d[\w +-]*|\d{4}-\d\d-\d\d[T ][\d:.,+-]+Z?|Every [\d.]+s: .*)\s*$",
);
/// `kubectl logs --prefix`, `docker compose logs`, `grep` over several files, and stern.
static ORIGIN: Pattern = Pattern::new(
    r"^(?:\[(pod/[^\]]+)\] |([\w.-]+[-_]\d+) +\| ?|([\w./-]+\.(?:log|txt|out)):|([a-z][\w-]*-[0-9a-f]{8,10}-\w{5}) [a-z][\w-]* )",
);
/// ISO 8601, a time of day or syslog's header, perhaps with a log level.
static TIMESTAMP: Pattern = Pattern::new(
    r"^\s*(?:\[?((?:\d{4}[-/]\d\d[-/]\d\d[T ])?\d\d:\d\d:\d\d(?:[.,]\d+)?)(?:Z| ?[+-]\d\d:?\d\d| UTC)?\]?|[A-Z][a-z]{2} [ \d]\d (\d\d:\d\d:\d\d) \S+ \S+:)(?: +\[?(?:INFO|DEBUG|stdout F)\]?)?(?:[ \t]|$)",
);
/// `grep -n` and `cat -n`. A line that continues with a number alone belongs to a list of counts.
static LINE_NUMBER: Pattern = Pattern::new(r"^\s*([1-9]\d*)(?:[:\t-](\s*(?:[^\d\s].*)?)|:(\d.*[A-Za-z].* .*))$");
/// Any other prefix of a group description, found by its header.
static BEFORE_HEADER: Pattern =
    Pattern::new(r"^(.*?\d.*?\s)(?:GROUP|TOPIC) +(?:TOPIC|PARTITION|CONSUMER-ID|COORDINATOR) ");

pub struct Line<'a> {
    /// A prompt is normalised to `$ `.
    pub text: Cow<'a, str>,
    /// The pod, container or file that the prefix named.
    pub origin: &'a str,
    /// The timestamp of the prefix, which sorts as text.
    pub time: &'a str,
}

pub struct Cleaned<'a> {
    /// Without blank lines.
    pub lines: Vec<Line<'a>>,
    /// The lines that `date` or `watch` printed.
    pub dates: Vec<&'a str>,
    /// Whether quote marks or a prefix were removed from the lines.
    pub had_prefix: bool,
}

/// The text without colour codes, with `\n` line ends and with plain bars in tables.
pub fn decode(bytes: &[u8]) -> String {
    let bytes = data::to_utf8(bytes);
    let text = String::from_utf8_lossy(&bytes);
    let mut out = String::with_capacity(text.len());
    let mut rest = text.chars();
    while let Some(next) = rest.next() {
        match next {
            '\x1b' => _ = rest.find(char::is_ascii_alphabetic),
            '\u{feff}' => {}
            '\r' if rest.as_str().starts_with('\n') => {}
            '\r' => out.push('\n'),
            '\u{a0}' => out.push(' '),
            '│' | '┃' => out.push('|'),
            _ => out.push(next),
        }
    }
    out
}

/// Whether every line starts with Markdown's quote mark.
pub fn is_quoted(text: &str) -> bool {
    text.trim().lines().all(|line| line.starts_with('>'))
}

fn unquote(mut line: &str, is_quoted: bool) -> &str {
    if is_quoted {
        line = line.strip_prefix("> ").or(line.strip_prefix('>')).unwrap_or(line);
    }
    line.trim_start_matches("> ")
}

fn unfence(line: &str) -> &str {
    if !line.contains(['`', '~', '{', '<']) {
        return line;
    }
    let line = OPENING.split::<0>(line).map_or(line, |(_, rest)| rest);
    let line = CLOSING.groups(line).and_then(|[fence]| line.trim_end().strip_suffix(fence)).unwrap_or(line);
    // Inline code around the line, or one end of inline code around several.
    let inner = line.trim().trim_matches('`');
    if line.contains('`') && !inner.contains('`') { inner } else { line }
}

/// Whether a line is the user's own or the shell's, and so has no prefix.
fn is_commentary(line: &str) -> bool {
    is_banner(line) || PROMPT.is_match(line) || line.trim_end().ends_with([':', '.', '?'])
}

impl<'a> Cleaned<'a> {
    pub fn of(text: &'a str) -> Self {
        let is_quoted = is_quoted(text);
        let lines =
            text.split('\n').map(|line| unfence(unquote(line, is_quoted))).filter(|line| !line.trim().is_empty());
        let mut lines: Vec<_> = lines.map(|text| Prefixed { text, origin: "", time: "" }).collect();
        let mut had_prefix = is_quoted;
        // In the order in which tools add them: `grep -n` over saved `kubectl logs --prefix --timestamps`.
        had_prefix |= strip_all(&mut lines, Prefixed::origin);
        let mut last_number = 0;
        had_prefix |= strip_all(&mut lines, |line| line.line_number(&mut last_number));
        for strip in [Prefixed::origin, Prefixed::timestamp, Prefixed::timestamp] {
            had_prefix |= strip_all(&mut lines, strip);
        }
        if let Some([prefix]) = lines.iter().take(50).find_map(|line| BEFORE_HEADER.groups(line.text)) {
            let count = prefix.split_ascii_whitespace().count();
            had_prefix |= strip_all(&mut lines, |line| line.words(count));
        }
        let (dates, lines): (Vec<_>, Vec<_>) = lines.into_iter().partition(|line| DATE.is_match(line.text));
        let lines = lines.into_iter().filter(|line| !line.text.trim().is_empty());
        let lines = lines.map(|Prefixed { text, origin, time }| {
            let command = if PROMPT.is_match(text) { PROMPT.split::<0>(text) } else { None };
            Line { text: command.map_or(text.into(), |(_, command)| format!("$ {command}").into()), origin, time }
        });
        Self { lines: lines.collect(), dates: dates.iter().map(|line| line.text).collect(), had_prefix }
    }

    pub fn texts(&self) -> Vec<&str> {
        self.lines.iter().map(|line| &*line.text).collect()
    }
}

/// A line while its prefixes are being removed.
#[derive(Clone, Copy)]
struct Prefixed<'a> {
    text: &'a str,
    origin: &'a str,
    time: &'a str,
}

impl Prefixed<'_> {
    fn origin(self) -> Option<Self> {
        let (names, text) = ORIGIN.split::<4>(self.text)?;
        Some(Self { text, origin: names.into_iter().max()?, ..self })
    }

    fn timestamp(self) -> Option<Self> {
        let (times, text) = TIMESTAMP.split::<2>(self.text)?;
        Some(Self { text, time: times.into_iter().max()?, ..self })
    }

    fn line_number(self, last: &mut u64) -> Option<Self> {
        let [digits, text, from_digit] = LINE_NUMBER.groups(self.text).filter(|_| !TIMESTAMP.is_match(self.text))?;
        *last = digits.parse().ok().filter(|number| *number > *last)?;
        Some(Self { text: text.max(from_digit), ..self })
    }

    fn words(self, count: usize) -> Option<Self> {
        let skip = |text, _| Some(str::trim_start(text).split_once(char::is_whitespace).map_or("", |(_, rest)| rest));
        (!self.text.starts_with('$')).then_some(Self { text: (0..count).try_fold(self.text, skip)?, ..self })
    }
}

/// Removes a prefix if every line but commentary has it, and returns whether it did.
fn strip_all<'a>(lines: &mut [Prefixed<'a>], mut strip: impl FnMut(Prefixed<'a>) -> Option<Prefixed<'a>>) -> bool {
    let mut stripped = Vec::new();
    for (index, line) in lines.iter().enumerate() {
        match strip(*line) {
            Some(line) => stripped.push((index, line)),
            None if index - stripped.len() < 50 && (is_commentary(line.text) || DATE.is_match(line.text)) => {}
            None => return false,
        }
    }
    for (index, line) in &stripped {
        lines[*index] = *line;
    }
    !stripped.is_empty()
}
