//! What tools say around their data: it is neither a key nor a broken row.

use memchr::memchr;

/// Beginnings of lines that no tool prints for a row, each with a word that must follow where the beginning alone could be a key.
const BEGINNINGS: [(&str, &str); 42] = [
    // kafka-console-consumer, and the logs of any Java program
    ("Processed a total of ", " message"),
    ("^CProcessed a total of ", " message"),
    ("org.apache.kafka.common.errors.", ""),
    ("SLF4J: ", ""),
    // kafka-dump-log
    ("Dumping ", ".log"),
    ("Log starting offset: ", ""),
    ("Starting offset: ", ""),
    ("baseOffset: ", " lastOffset: "),
    // redis-cli and R
    ("# ", " keyspace"),
    ("# ", "average sizes"),
    ("# ", "SCAN commands"),
    ("# A tibble: ", ""),
    ("Limit Reached", ""),
    ("Warnings :", ""),
    ("log4j:", " "),
    ("[20", "] ERROR "),
    ("[20", "] WARN "),
    ("[20", "] INFO "),
    // pandas
    ("Name: ", "dtype: "),
    ("Length: ", "dtype: "),
    ("dtype: ", ""),
    // psql, MySQL, Spark, Hive, Trino, Flink, ksqlDB, ClickHouse, DuckDB, SQLite, polars
    ("Time: ", ""),
    ("Time taken: ", ""),
    ("Elapsed", " "),
    ("Run Time: ", ""),
    ("Timing", " "),
    ("Query ", ", FINISHED"),
    ("Query OK", ""),
    ("Query id: ", ""),
    ("Query Completed", ""),
    ("Query completed", ""),
    ("Query terminated", ""),
    ("Received a total of ", " row"),
    ("Fetched ", " row"),
    ("only showing top ", " row"),
    ("Splits: ", ""),
    ("shape: (", ")"),
    ("-- ", ""),
    ("// ", ""),
    ("WARNING: ", ""),
    ("Warning: ", ""),
    ("Press CTRL-C to interrupt", ""),
];

/// Behind a number of rows: `2 rows in set (0.00 sec)`, `(2 rows)`, `[2 rows x 3 columns]`, `(2 rows affected)`.
const BEHIND_ROWS: [&str; 9] =
    ["", " in set", " selected", " affected", " x ", " fetched", " returned", " in ", " retrieved"];

/// Whether a line is something that a tool says around its data.
pub(super) fn is_talk(line: &[u8]) -> bool {
    let line = line.trim_ascii();
    let Some(&first) = line.first() else { return false };
    // Most lines are keys, and most keys have no blank.
    if memchr(b' ', line).is_none() {
        return is_talk_without_blanks(line);
    }
    let has = |text: &str| text.is_empty() || find(line, text).is_some();
    match first {
        // kcat: `% Reached end of topic orders [0] at offset 5`
        b'%' => line.get(1) == Some(&b' ') && line.get(2).is_some_and(u8::is_ascii_uppercase),
        b'0'..=b'9' | b'(' | b'[' if counts_rows(line) => true,
        _ => BEGINNINGS.iter().any(|(start, word)| line.starts_with(start.as_bytes()) && has(word)) || is_prompt(line),
    }
}

/// The same of a line without blanks: an exception of Java, what Excel says of its separator, the fence that a chat puts around code.
#[expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]
#[inline(always)]
pub(super) fn is_talk_without_blanks(line: &[u8]) -> bool {
    match line {
        [b'o', b'r', b'g', b'.', rest @ ..] => rest.starts_with(b"apache.kafka.common.errors."),
        [b's', b'e', b'p', b'=', ..] | [b'`', b'`', b'`', ..] => true,
        _ => false,
    }
}

/// Where a word is. The lines are short, and a searcher for long texts would be a tenth of the module.
pub(super) fn find(text: &[u8], word: &str) -> Option<usize> {
    text.windows(word.len()).position(|part| part == word.as_bytes())
}

fn counts_rows(line: &[u8]) -> bool {
    let inner = line.strip_prefix(b"(").or(line.strip_prefix(b"[")).unwrap_or(line);
    let closed = inner.len() < line.len();
    let digits = inner.iter().take_while(|byte| byte.is_ascii_digit() || **byte == b',').count();
    let rest = inner.get(digits..).unwrap_or_default();
    let Some(rest) =
        [&b" rows"[..], b" row(s)", b" row", b" records", b" record"].iter().find_map(|word| rest.strip_prefix(*word))
    else {
        return false;
    };
    let rest = rest.strip_suffix(b")").or(rest.strip_suffix(b"]")).unwrap_or(rest);
    digits > 0
        && BEHIND_ROWS
            .iter()
            .any(|word| if word.is_empty() { rest.is_empty() && closed } else { rest.starts_with(word.as_bytes()) })
}

/// Programs whose output people paste together with their call.
const COMMANDS: [&str; 18] = [
    "kcat",
    "kafkacat",
    "kafka-console-consumer",
    "rpk",
    "redis-cli",
    "psql",
    "mysql",
    "duckdb",
    "sqlite3",
    "cat",
    "sort",
    "awk",
    "cut",
    "docker",
    "kubectl",
    "bin/",
    "./",
    "sudo",
];

/// What queries begin with.
const QUERIES: [&str; 8] = ["select ", "with ", "show ", "from ", "keys ", "scan ", "df", "use "];

/// What was typed into a terminal: a prompt, and the command behind it.
fn is_prompt(line: &[u8]) -> bool {
    let Some(end) = line.iter().take(64).position(|byte| *byte == b' ') else { return false };
    let (prompt, typed) = line.split_at(end);
    let typed = typed.trim_ascii();
    let begins = |words: &[&str]| {
        words
            .iter()
            .any(|word| typed.get(..word.len()).is_some_and(|start| start.eq_ignore_ascii_case(word.as_bytes())))
    };
    match prompt.last() {
        Some(b'$' | b'#' | b'%') if begins(&COMMANDS) => true,
        Some(b'>' | b'#' | b')' | b':' | b'D') => begins(&QUERIES) || prompt == b">>>",
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::is_talk;

    #[test]
    fn what_tools_say_is_told_from_keys() {
        for line in [
            "% Auto-selecting Consumer mode (use -P or -C to override)",
            "% Reached end of topic orders [2] at offset 1204",
            "Processed a total of 1 messages",
            "(1 row)",
            "(2 rows)",
            "[120 rows x 2 columns]",
            "2 rows in set (0.00 sec)",
            "3 rows in set. Elapsed: 0.002 sec.",
            "Time taken: 1.2 seconds, Fetched: 2 row(s)",
            "(2 rows affected)",
            "2 rows selected (0.4 seconds)",
            "Name: count, dtype: int64",
            "Length: 1204, dtype: int64",
            "Received a total of 2 rows (3.10 seconds)",
            "$ kcat -b localhost:9092 -t orders -C -e -f '%k\\n'",
            "shop=# SELECT region, count(*) FROM orders GROUP BY 1;",
            "127.0.0.1:6379> KEYS *",
            ">>> df.region.value_counts()",
            "[2026-01-05 10:00:00,123] ERROR Error processing message, terminating consumer process:  (kafka.tools.ConsoleConsumer$)",
        ] {
            assert!(is_talk(line.as_bytes()), "{line}");
        }
        for line in [
            "order-1",
            "2 rowing boats",
            "5",
            "%",
            "% off",
            "100 %",
            "(a)",
            "[INFO] a",
            "2 rows",
            "Name: ani",
            "Processed",
            "a > b",
            "Time",
            "-- ",
            "$5 off",
            "D day",
            "user#1 from x1",
        ] {
            assert!(!is_talk(line.as_bytes()), "{line}");
        }
    }
}
