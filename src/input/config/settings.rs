//! Settings in any notation: `a.b=c`, `A_B=c`, `aB: c`, `put("a.b", c)`, `properties[a.b]=c`, or nested in YAML or JSON.

use alloc::{format, string::String, vec::Vec};

use crate::input::{document::Node, pattern::Pattern};

/// A name and what follows it. A comma separates them only in a call such as `put(name, value)`.
static NAME: Pattern = Pattern::new(
    r#"(?x) \(\s*["']?([A-Za-z][\w.-]*)["']?\s*,\s*
          | ([A-Za-z][\w.-]*(?:\[["']?[\w.-]+)?) ["'\]]* [\x20\t]* (?:=>|:=|=|:) [\x20\t]*"#,
);
static CALL: Pattern = Pattern::new(r"(\w*Partitioner)\(");
static IDENTIFIER: Pattern = Pattern::new(r"([\w$][\w$.-]*)");
/// No line without one of these sets or identifies anything that is read.
static RELEVANT: Pattern = Pattern::new(
    r"(?i)kafka|partition|serializer|bootstrap|broker|balancer|producer|sarama|kgo\.|sasl|protocol|assignor|connector",
);

/// The longest text that is searched, and the longest value.
const MAX_LINES: usize = 20_000;
const MAX_VALUE_BYTES: usize = 400;

pub struct Setting {
    /// The words of the name, in lower case and each after a dot.
    name: String,
    /// Whether the value is the argument of a function with this name.
    pub is_call: bool,
    /// The identifiers and numbers of the value, without `new`, `class` and the like; empty for null.
    pub value: Vec<String>,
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
    fn new(name: &str, rest: &str, is_call: bool) -> Self {
        let identifiers =
            IDENTIFIER.all(expression(rest)).map(|([path], _)| path.split(".class").next().unwrap_or(path));
        let value = identifiers
            .filter(|path| !matches!(*path, "new" | "class" | "null" | "None" | "nil") && !path.starts_with("class."));
        Self { name: normalise(name), is_call, value: value.map(String::from).collect() }
    }

    /// Every setting in a text, also those inside the value of another.
    pub fn all_in(text: &str) -> Vec<Self> {
        let assigned = NAME.all(text).map(|([argument, name], rest)| Self::new(argument.max(name), rest, false));
        assigned.chain(CALL.all(text).map(|([name], rest)| Self::new(name, rest, true))).collect()
    }

    /// Whether it has this name, after any prefix.
    pub fn is(&self, name: &str) -> bool {
        self.name.ends_with(&normalise(name))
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
    list: Vec<Setting>,
}

impl Settings {
    /// `None` if nothing in the text can concern a Kafka client.
    pub fn read(lines: &[&str]) -> Option<Self> {
        let lines = lines.get(..MAX_LINES).unwrap_or(lines);
        lines.iter().find(|line| line.contains(['=', ':', '(']) && RELEVANT.is_match(line))?;
        let is_comment = |line: &str| {
            ["#", "!", "//", "/*", "* ", "at ", "$ "].iter().any(|mark| line.trim_start().starts_with(mark))
        };
        let mut text = lines.iter().copied().filter(|line| !is_comment(line)).collect::<Vec<_>>().join("\n");
        if let Some(document) = Node::json(&text).or_else(|| Node::yaml(&text)) {
            flatten("", &document, &mut text);
        }
        Some(Self { list: Setting::all_in(&text), text })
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

    /// Whether the setting is listed, even if it is null.
    pub fn mentions(&self, name: &str) -> bool {
        self.iter().any(|setting| setting.is(name))
    }

    /// The first item of the last value.
    pub fn last(&self, name: &str) -> Option<&str> {
        self.all(name).last()?.first()
    }

    pub fn remove_unless_prefixed(&mut self, name: &str, word: &str) {
        self.list.retain(|setting| !setting.is(name) || setting.name.contains(word));
    }
}

/// Appends the nested scalars as lines. Kubernetes lists environment variables as `name` and `value`.
fn flatten(path: &str, node: &Node, out: &mut String) {
    match node {
        Node::Scalar(value) if path.matches('.').count() > 1 && !value.contains('\n') => {
            out.extend(["\n", &path[1..], "=", value]);
        }
        Node::Scalar(_) => {}
        Node::List(items) => items
            .iter()
            .take(if node.items().iter().all(|item| item.text().is_empty()) { usize::MAX } else { 1 })
            .for_each(|item| flatten(path, item, out)),
        Node::Map(members) => match (node.get("name"), node.get("value")) {
            (Some(name), Some(value)) => flatten(&format!("{path}.{}", name.text()), value, out),
            _ => members.iter().for_each(|(name, node)| flatten(&format!("{path}.{name}"), node, out)),
        },
    }
}
