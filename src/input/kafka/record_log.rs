//! An application's log of the records that it sent or received, with the key and the partition in a sentence.

use alloc::string::String;

use crate::input::{Rows, pattern::Pattern, text::is_topic};

/// A key in quotes, or one word before punctuation or a word that continues the sentence. A key with a space would otherwise be cut.
static KEY: Pattern = Pattern::new(
    r#"(?ix) \bkey (?:\s*[=:]\s*|\s+) (?: "([^"]+)" | '([^']+)' | \[([^\]]+)\] | \(([^)]+)\) | ([^\s,;"'()\[\]{}]+)
      (?:[,;)]|\s*$|\s+(?:[-=]>|[|(\[]|-\s|(?:to|in|into|on|at|from|for|and|with|is|was|has|goes|went|sent|stored|written|delivered|produced|value|topic|partition|offset)\b)) )"#,
);
static PARTITION: Pattern = Pattern::new(r"(?i)\bpartition(?:\s*[=:#(\[]\s*|\s+\[?)(\d{1,4})\b");
static OFFSET: Pattern = Pattern::new(r"(?i)\boffset(?:\s*[=:(\[]\s*|\s+\[?)(\d+)");
static TOPIC: Pattern = Pattern::new(r#"(?i)\btopic(?:\s*[=:(\[]\s*|\s+)["'\[]?([\w.-]*\w)"#);
/// A call that sets the partition, or a report about a consumer.
static NOT_A_RECORD: Pattern = Pattern::new(r"(?i)\.(?:send|produce)\w*\(|\blag\b");

/// Fewer sentences may be prose.
const MIN_RECORDS: usize = 3;

/// The records as CSV. A line with a partition and an offset but no readable key becomes a row that the reader rejects and reports.
pub fn read(lines: &[&str]) -> Option<Rows> {
    let mut csv = String::from("key,partition,offset,topic\n");
    let (mut records, mut unread) = (0, 0);
    let (mut first_topic, mut has_one_topic) = (None, true);
    for line in lines.iter().filter(|line| line.contains("artition")) {
        let Some([partition]) = PARTITION.groups(line) else { continue };
        let [offset] = OFFSET.groups(line).unwrap_or_default();
        let key = KEY.groups::<5>(line).and_then(|forms| forms.into_iter().max());
        let Some(key) = key.filter(|_| !NOT_A_RECORD.is_match(line)) else {
            if !offset.is_empty() {
                unread += 1;
                csv += "?\n";
            }
            continue;
        };
        let [topic] = TOPIC.groups(line).unwrap_or_default();
        has_one_topic &= *first_topic.get_or_insert(topic) == topic;
        if !matches!(key, "null" | "None" | "nil" | "<nil>" | "<null>") {
            csv.extend(["\"", &key.replace('"', "\"\""), "\""]);
        }
        csv.extend([",", partition, ",", offset, ",", topic, "\n"]);
        records += 1;
    }
    let topic = first_topic.filter(|topic| has_one_topic && is_topic(topic)).map(String::from);
    let is_log = records >= MIN_RECORDS.max(2 * unread) && 4 * records >= lines.len();
    is_log.then(|| Rows { extracted: Some(csv), topic, ..Rows::default() })
}
