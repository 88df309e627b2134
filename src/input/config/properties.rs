//! Rewrites the entries of a Java `.properties` file as `name=value`, which is how the other notations are read.
//!
//! Java also allows white space as the separator, escapes such as `\:` and `\u002e`, and a backslash that continues the line.

use alloc::{borrow::Cow, format, string::String, vec::Vec};

use crate::input::pattern::Pattern;

/// A name with a dot or an escape, and then a separator, a continuation or the end. Prose and code may be around the entries.
static ENTRY: Pattern =
    Pattern::new(r"^\s*[A-Za-z][\w-]*(?:(?:\.|\\u[0-9A-Fa-f]{4}|\\\.)[\w-]*)+(?:[\s=:\\]|$)|^\s*[a-z]+\\$");
/// After white space, only one value or a list is an entry. Anything else is a sentence that starts with a setting's name.
static VALUE: Pattern = Pattern::new(r"^[^\s,]+(?:\s*,\s*[^\s,]+)*\s*$");

pub fn normalise<'a>(lines: &[&'a str]) -> Vec<Cow<'a, str>> {
    let (mut out, mut rest) = (Vec::new(), lines);
    while let [first, ..] = rest {
        let is_entry = ENTRY.is_match(first);
        let continues =
            |line: &&&str| is_entry && line.bytes().rev().take_while(|byte| *byte == b'\\').count() % 2 == 1;
        let (entry, later) = rest.split_at(rest.len().min(rest.iter().take_while(continues).count() + 1));
        match is_entry.then(|| rewrite(entry)).flatten() {
            Some(line) => out.push(Cow::Owned(line)),
            None => out.extend(entry.iter().copied().map(Cow::Borrowed)),
        }
        rest = later;
    }
    out
}

/// `None` for an entry that needs no change, and for what is no entry.
fn rewrite(lines: &[&str]) -> Option<String> {
    let (last, continued) = lines.split_last()?;
    let parts = continued.iter().map(|line| &line[..line.len() - 1]).chain([*last]);
    // The parser knows neither the form feed nor an escaped dot.
    let entry = parts.map(str::trim_start).collect::<String>().replace('\x0c', " ").replace("\\.", ".");
    let [(name, value)] = <[_; 1]>::try_from(jprop::parse_str_to_vec(&entry).ok()?).ok()?;
    let has_sign = entry.split_once(['=', ':']).is_some_and(|(before, _)| !before.trim_end().contains([' ', '\t']));
    let is_rewritten = if has_sign { lines.iter().any(|line| line.contains('\\')) } else { VALUE.is_match(&value) };
    is_rewritten.then(|| format!("{name}={}", value.replace(['\n', '\r'], " ")))
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    #[test]
    fn entries_are_read_as_java_reads_them() {
        for text in [
            "key.serializer a.B",
            "  key.serializer\t\x0ca.B",
            "key.serializer=\\\n    a.B",
            "key.serializer \\\n = a.\\\nB",
            "key.seri\\\n  alizer:a.B",
            "key\\\n  .serializer=a.B",
            "key\\u002eserializer=a\\u002EB",
            "key\\.serializer : a\\.B",
        ] {
            assert_eq!(super::normalise(&text.lines().collect::<Vec<_>>()), ["key.serializer=a.B"], "{text}");
        }
    }

    #[test]
    fn other_lines_stay() {
        for text in [
            "partitioner.class is not set here",
            "key.serializer: a.B",
            "# a.comment \\\nkey.serializer=a.B",
            "kafka-console-producer.sh --topic t \\\n  --producer-property acks=all",
            "ssl.truststore.location=C:\\users\\me",
        ] {
            let lines: Vec<_> = text.lines().collect();
            assert_eq!(super::normalise(&lines), lines, "{text}");
        }
    }
}
