//! Settings in any notation: `a.b=c`, `A_B=c`, `aB: c`, `put("a.b", c)`, `properties[a.b]=c`, or nested in YAML or JSON.

use alloc::{format, string::String, vec::Vec};
use core::ops::Range;

use crate::input::{document::Node, pattern::Pattern};

/// A name and what follows it. A comma separates them only in a call such as `put(name, value)`.
static NAME: Pattern = Pattern::new(
    r#"(?x) \(\s*["']?([A-Za-z][\w.-]*)["']?\s*,\s*
          | ([A-Za-z][\w.-]*(?:\[["']?[\w.-]+)?) ["'\]]* [\x20\t]* (?:=>|:=|=|:) [\x20\t]*"#,
);
static CALL: Pattern = Pattern::new(r"(\w*Partitioner)\(");
static STRIMZI_CLASS: Pattern = Pattern::new(r#"\bclass: +["']?([\w.]+Connector)\b"#);
static IDENTIFIER: Pattern = Pattern::new(r"([\w$][\w$.-]*)");
/// No line without one of these sets or identifies anything that is read.
static RELEVANT: Pattern = Pattern::new(
    r"(?i)kafka|partition|key.?converter|serializer|bootstrap|broker|balancer|producer|sarama|kgo\.|sasl|protocol|assignor|connector",
);

static SUBSCRIPTION: Pattern = Pattern::new(r"(?i)group|topics");
/// Comments, stack frames, and the command that searches a log for settings.
static COMMENT: Pattern = Pattern::new(r"^\s*(?:[#!]|//|at \S+\(|/\*+[^*]*(?:\*/)?\s*$|\$ .*\bgrep )");
/// Lines that are not parsed, but need not be comments: commands, list items, macros and code after a comment.
static DOUBTFUL: Pattern = Pattern::new(r"^\s*(?:\$ |\* |/\*|at |#define )");

/// The longest text that is read. Its nested settings, each with its full name, may take as much again.
const MAX_BYTES: usize = 1 << 20;
const MAX_SETTINGS: usize = 10_000;
/// The longest value. A longer one matches no partitioner of the catalog.
const MAX_VALUE_BYTES: usize = 400;

pub struct Setting {
    /// The words of the name, in lower case and each after a dot.
    name: String,
    /// Whether the value is the argument of a function with this name.
    pub is_call: bool,
    /// The identifiers and numbers of the value, without `new`, `class` and the like; empty for null.
    pub value: Vec<String>,
    /// Whether the value is a literal null, rather than missing or unreadable.
    pub is_null: bool,
    /// The bytes from the name to the end of the value.
    pub span: Range<usize>,
}

/// `Producer.partitionerClass` and `PRODUCER_PARTITIONER_CLASS_CONFIG` are both `.producer.partitioner.class`.
fn normalise(name: &str) -> String {
    let (mut out, mut last) = (String::new(), '.');
    for c in name.strip_suffix("_CONFIG").filter(|name| !name.ends_with("JAAS")).unwrap_or(name).chars() {
        if c.is_ascii_alphanumeric() {
            if !last.is_ascii_alphanumeric() || (last.is_ascii_lowercase() && c.is_ascii_uppercase()) {
                out.push('.');
            }
            out.push(c.to_ascii_lowercase());
        }
        last = c;
    }
    // `KEY_SERIALIZER_CLASS_CONFIG` is `key.serializer`.
    out.replace("serializer.class", "serializer")
}

/// The expression at the start of a text: up to a separator, a comment or a bracket that it did not open.
fn expression(text: &str) -> &str {
    let mut depth = 0_usize;
    for (index, c) in text.char_indices() {
        match c {
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' if depth > 0 => depth -= 1,
            ',' | '\n' if depth > 0 && index < MAX_VALUE_BYTES => {}
            ')' | ']' | '}' | ',' | '\n' | ';' | '#' => return &text[..index],
            _ if index >= MAX_VALUE_BYTES || text[index..].starts_with(" //") => return &text[..index],
            _ => {}
        }
    }
    text
}

impl Setting {
    /// `rest` is the end of `text`, from the value on.
    fn new(text: &str, name: &str, rest: &str, is_call: bool) -> Self {
        let (start, expression) = (text.len() - rest.len(), expression(rest));
        let span = text[..start].rfind(name).unwrap_or(start)..start + expression.len();
        let is_null = matches!(expression.trim(), "null" | "None" | "nil");
        let identifiers = IDENTIFIER.all(expression).map(|([path], _)| path.split(".class").next().unwrap_or(path));
        let value = identifiers
            .filter(|path| !matches!(*path, "new" | "class" | "null" | "None" | "nil") && !path.starts_with("class."));
        Self { name: normalise(name), is_call, is_null, span, value: value.map(String::from).collect() }
    }

    /// Every setting in a text that may concern Kafka, also those inside the value of another.
    pub fn all_in(text: &str) -> impl Iterator<Item = Self> {
        let assigned = NAME.all(text).map(|([argument, name], rest)| (argument.max(name), rest, false));
        let all = assigned.chain(CALL.all(text).map(|([name], rest)| (name, rest, true)));
        all.filter(|(name, ..)| RELEVANT.is_match(name) || SUBSCRIPTION.is_match(name))
            .map(move |(name, rest, is_call)| Self::new(text, name, rest, is_call))
    }

    /// Whether it has this name, after any prefix.
    pub fn is(&self, name: &str) -> bool {
        self.ends_with(&normalise(name))
    }

    /// Like [`is`](Self::is), for a name that is already normalised.
    pub fn ends_with(&self, name: &str) -> bool {
        self.name.ends_with(name)
    }

    /// The name without the variables and sections before its first word that is about partitioning.
    pub fn partitioning_name(&self) -> Option<&str> {
        let qualified = [".create.partitioner", ".record.partitioner", ".set.partitioner", ".sink.partitioner"];
        let start = qualified.into_iter().chain([".partition", ".balancer"]).find_map(|word| self.name.find(word))?;
        self.name.get(start..)
    }

    pub fn first(&self) -> Option<&str> {
        self.value.first().map(String::as_str)
    }
}

pub struct Settings {
    /// The input without comments, followed by its nested settings as `a.b=c`.
    pub text: String,
    /// Where the nested settings start in `text`.
    nested_start: usize,
    /// The lines that were not parsed, other than comments.
    pub skipped: String,
    /// Whether a limit kept a part of the input from being read.
    pub is_cut: bool,
    list: Vec<Setting>,
}

/// The leading lines that fit the size limit.
pub fn within_limit<'a>(lines: &'a [&'a str]) -> &'a [&'a str] {
    let mut bytes = 0;
    let excess = lines.iter().position(|line| {
        bytes += line.len() + 1;
        bytes > MAX_BYTES
    });
    &lines[..excess.unwrap_or(lines.len())]
}

impl Settings {
    /// `None` if nothing in the text can concern a Kafka client.
    pub fn read(all: &[&str]) -> Option<Self> {
        let lines = within_limit(all);
        lines.iter().find(|line| RELEVANT.is_match(line) || line.contains('\\'))?;
        let entries = super::properties::normalise(lines);
        entries.iter().find(|line| line.contains(['=', ':', '(']) && RELEVANT.is_match(line))?;
        let active =
            entries.iter().map(|line| &**line).filter(|line| !COMMENT.is_match(line) || line.starts_with("#define "));
        let (skipped, parsed): (Vec<_>, Vec<_>) = active.partition(|line| DOUBTFUL.is_match(line));
        let mut text = parsed.join("\n");
        let (nested_start, mut budget) = (text.len(), MAX_BYTES);
        let is_nesting_cut = match Node::json(&text).or_else(|| Node::yaml(&text)) {
            Some(document) => flatten("", &document, &mut text, &mut budget).is_none(),
            None => Node::is_too_deep(&text),
        };
        let list: Vec<_> = Setting::all_in(&text).take(MAX_SETTINGS + 1).collect();
        let is_cut = lines.len() < all.len() || is_nesting_cut || list.len() > MAX_SETTINGS;
        Some(Self { list, text, nested_start, skipped: skipped.join("\n"), is_cut })
    }

    /// Whether a setting was assembled from the levels of a YAML or JSON document.
    pub const fn is_nested(&self, setting: &Setting) -> bool {
        setting.span.start >= self.nested_start
    }

    /// Whether they configure a sink connector. Its class need not say so, but only sinks and mirrors subscribe to topics.
    pub fn is_sink(&self) -> bool {
        let of_strimzi = || STRIMZI_CLASS.all(&self.text).next().map(|([class], _)| class);
        self.last("connector.class").or_else(of_strimzi).map(str::to_ascii_lowercase).is_some_and(|class| {
            let is_source = ["source", "mirror", "debezium"].iter().any(|word| class.contains(word));
            class.contains("sink") || (!is_source && (self.has("topics") || self.has("topics.regex")))
        })
    }

    pub fn iter(&self) -> impl Iterator<Item = &Setting> {
        self.list.iter()
    }

    /// The settings with this name that have a value.
    pub fn all(&self, name: &str) -> impl Iterator<Item = &Setting> {
        let name = normalise(name);
        self.iter()
            .filter(move |setting| !setting.is_call && !setting.value.is_empty() && setting.name.ends_with(&name))
    }

    pub fn has(&self, name: &str) -> bool {
        self.all(name).next().is_some()
    }

    /// The first item of the last value.
    pub fn last(&self, name: &str) -> Option<&str> {
        self.all(name).last()?.first()
    }

    /// Returns whether it removed any.
    pub fn remove_unless_prefixed(&mut self, name: &str, word: &str) -> bool {
        let before = self.list.len();
        self.list.retain(|setting| !setting.is(name) || setting.name.contains(word));
        self.list.len() < before
    }
}

/// Appends the nested scalars as lines. Kubernetes lists environment variables as `name` and `value`.
/// Every node's path counts against `budget`, since a long one is repeated for each; `None` once that is spent.
fn flatten(path: &str, node: &Node, out: &mut String, budget: &mut usize) -> Option<()> {
    *budget = budget.checked_sub(path.len())?;
    match node {
        Node::Scalar(value) => {
            if path.matches('.').count() > 1 && !value.is_empty() && !value.contains('\n') {
                out.extend(["\n", &path[1..], "=", value]);
            }
            Some(())
        }
        Node::List(items) => items
            .iter()
            .take(if node.items().iter().all(|item| item.text().is_empty()) { usize::MAX } else { 1 })
            .try_for_each(|item| flatten(path, item, out, budget)),
        Node::Map(members) => match (node.get("name"), node.get("value")) {
            (Some(name), Some(value)) => flatten(&format!("{path}.{}", name.text()), value, out, budget),
            _ => members.iter().try_for_each(|(name, node)| flatten(&format!("{path}.{name}"), node, out, budget)),
        },
    }
}
