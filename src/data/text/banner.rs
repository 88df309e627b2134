//! Banner lines: what tools print around their data.

use memchr::memchr;

use super::{find, is_ascii_from};

/// Lines that only a tool prints: a prefix, and a text that must follow.
const BANNERS: &[(&str, &str)] = &[
    // kcat
    ("% Reached end of ", ""),
    ("% Auto-selecting ", ""),
    ("% Waiting for group", ""),
    ("% Group ", " rebalanced"),
    ("% ERROR: ", ""),
    ("%", "|rdkafka#"),
    // kafka-console-consumer, and the logs of any Java program
    ("Processed a total of ", " message"),
    ("^CProcessed a total of ", " message"),
    ("org.apache.kafka.common.errors.", ""),
    ("SLF4J: ", ""),
    ("Option --", " is deprecated"),
    ("Warning: --", " is deprecated"),
    ("The consumer rebalance protocol ", "KIP-848"),
    // kafka-dump-log
    ("Dumping ", ".log"),
    ("Log starting offset: ", ""),
    ("Starting offset: ", ""),
    ("baseOffset: ", " lastOffset: "),
    ("| offset: ", " endTxnMarker: "),
    // redis-cli and R
    ("# ", " keyspace"),
    ("# ", "average sizes"),
    ("# ", "SCAN commands"),
    ("# A tibble: ", ""),
    ("log4j:", " "),
    ("[20", "] ERROR "),
    ("[20", "] WARN "),
    ("[20", "] INFO "),
    // pandas
    ("Name: ", "dtype: "),
    ("Length: ", "dtype: "),
    ("dtype: ", ""),
    // psql, MySQL, Spark, Hive, Trino, Flink, ksqlDB, ClickHouse, DuckDB, SQLite, polars
    ("Time: ", " ms"),
    ("Time taken: ", " seconds"),
    ("Timing is o", "."),
    ("Query ", ", FINISHED"),
    ("Received a total of ", " row"),
    ("Fetched ", " row"),
    ("only showing top ", " row"),
    ("shape: (", ")"),
    ("Press CTRL-C to interrupt", ""),
    // A shell: the further lines of a command, and the titles that a loop or `head` prints
    ("> -", ""),
    ("=== ", " ==="),
    ("--- ", " ---"),
    ("==> ", " <=="),
];

/// Prefixes that a key may have too. Such a line is skipped only where it does not fit the format.
const POSSIBLE_BANNERS: &[&str] = &[
    "Limit Reached",
    "Warnings :",
    "Time: ",
    "Time taken: ",
    "Run Time: ",
    "Query OK",
    "Query id: ",
    "Query Completed",
    "Query completed",
    "Query terminated",
    "Splits: ",
    "-- ",
    "// ",
    "WARNING: ",
    "Warning: ",
    "Elapsed: ",
    "Elapsed time: ",
];

/// Behind a number of rows: `2 rows in set (0.00 sec)`, `(2 rows)`, `[2 rows x 3 columns]`, `(2 rows affected)`.
const BEHIND_ROWS: [&str; 8] = ["", " in set", " selected", " affected", " x ", " fetched", " returned", " retrieved"];

/// Whether a line that does not fit the format is a tool's message rather than a broken row.
pub(crate) fn is_banner(line: &[u8]) -> bool {
    is_certain_banner(line) || is_possible_banner(line)
}

/// Whether a line starts like a tool's message, but could be a key.
pub(crate) fn is_possible_banner(line: &[u8]) -> bool {
    let line = line.trim_ascii();
    matches!(line, [b'%', b' ', b'A'..=b'Z', ..] | [b'-', b'-', b'a'..=b'z', ..] | b"$" | b"^C")
        || POSSIBLE_BANNERS.iter().any(|start| line.starts_with(start.as_bytes()))
}

/// Whether a line is a tool's message even where any text could be a key.
#[inline]
pub(crate) fn is_certain_banner(line: &[u8]) -> bool {
    // Most lines are keys, and most keys have no blank.
    if is_ascii_from(line, b'!') { is_banner_without_blanks(line) } else { is_trimmed_banner(line.trim_ascii()) }
}

fn is_trimmed_banner(line: &[u8]) -> bool {
    let Some(&first) = line.first() else { return false };
    if memchr(b' ', line).is_none() {
        return is_banner_without_blanks(line);
    }
    let has = |text: &str| text.is_empty() || find(line, text).is_some();
    match first {
        b'0'..=b'9' | b'(' | b'[' if counts_rows(line) => true,
        _ => BANNERS.iter().any(|(start, word)| line.starts_with(start.as_bytes()) && has(word)) || is_prompt(line),
    }
}

/// The same of a line without blanks: an exception of Java, Excel's separator line, a code fence, or a shell's last prompt.
#[expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]
#[inline(always)]
fn is_banner_without_blanks(line: &[u8]) -> bool {
    match line {
        [b'o', b'r', b'g', b'.', rest @ ..] => rest.starts_with(b"apache.kafka.common.errors."),
        [b's', b'e', b'p', b'=', _] | [b'`', b'`', b'`', ..] => true,
        [.., b'$' | b'#'] => line.contains(&b'@') && (find(line, ":~").is_some() || find(line, ":/").is_some()),
        _ => false,
    }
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
    let is_timed = matches!(rest.strip_prefix(b" in "), Some([b'0'..=b'9', ..]));
    digits > 0
        && (is_timed
            || BEHIND_ROWS.iter().any(|word| {
                if word.is_empty() { rest.is_empty() && closed } else { rest.starts_with(word.as_bytes()) }
            }))
}

/// Programs whose output people paste together with their call.
const COMMANDS: [&str; 19] = [
    "curl",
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
    let Some(first_end) = line.iter().take(64).position(|byte| *byte == b' ') else { return false };
    // A shell's prompt that names the user and the host can have blanks, as in `sam@laptop ~ %`.
    let ends_prompt = |at: &usize| b"$#%".contains(&line[at - 1]) && line.get(*at).is_none_or(|next| *next == b' ');
    let shell_end = (1..=line.len().min(128))
        .find(ends_prompt)
        .filter(|end| line[..*end].contains(&b'@') && matches!(line[..*end], [.., b' ' | b']', _]));
    let end = shell_end.unwrap_or(first_end);
    let (prompt, typed) = line.split_at(end);
    let typed = typed.trim_ascii();
    let begins = |words: &[&str]| {
        words
            .iter()
            .any(|word| typed.get(..word.len()).is_some_and(|start| start.eq_ignore_ascii_case(word.as_bytes())))
    };
    // The second word may follow `env` or `export`.
    let sets_variable = || typed.split(|byte| *byte == b' ').take(2).any(is_assignment);
    match prompt.last() {
        Some(b'$' | b'#' | b'%') if typed.is_empty() || begins(&COMMANDS) || sets_variable() => true,
        Some(b'>' | b'#') => begins(&QUERIES) || prompt == b">>>",
        // Copied without its prompt, it may still have a password.
        _ if is_assignment(prompt) => {
            let program = typed.split(|byte| *byte == b' ').find(|word| !is_assignment(word));
            COMMANDS.iter().any(|command| program == Some(command.as_bytes()))
        }
        // ClickHouse, DuckDB
        _ => matches!(prompt, b":)" | b"D") && begins(&QUERIES),
    }
}

/// Whether a word sets an environment variable.
fn is_assignment(word: &[u8]) -> bool {
    let is_name = |byte: &&u8| matches!(byte, b'A'..=b'Z' | b'0'..=b'9' | b'_');
    word.first().is_some_and(u8::is_ascii_uppercase) && word.iter().find(|byte| !is_name(byte)) == Some(&b'=')
}

/// The start of a text up to the end of a shell command that goes on after a backslash; empty unless only banners are above one.
///
/// The further lines of a command have no mark of their own, so they cannot be skipped one by one.
pub(crate) fn continued_command(text: &[u8]) -> &[u8] {
    let (mut read, mut end, mut is_continued) = (0, 0, false);
    let line_end = memchr(b'\n', text).map_or(b'\r', |_| b'\n');
    for line in text.split_inclusive(|byte| *byte == line_end) {
        read += line.len();
        let line = line.trim_ascii();
        if is_continued {
            end = read;
        } else if !line.is_empty() && !is_certain_banner(line) {
            break;
        }
        is_continued = line.ends_with(b"\\") && (is_continued || is_prompt(line));
    }
    &text[..end]
}

#[cfg(test)]
mod tests {
    use super::is_banner;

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
            "sam@laptop ~ % redis-cli --scan",
            "sam@laptop ~ % ",
            "(venv) [sam@host app]$ kcat -C",
            "sam@host:~/app$",
            "$ REDISCLI_AUTH=plum redis-cli --scan",
            "REDISCLI_AUTH=plum LANG=C redis-cli --scan",
            "sam@laptop ~ % export KCAT_CONFIG='a b'",
            "> --property print.key=true",
            "=== DB 0 ===",
            ">>> df.region.value_counts()",
            "[2026-01-05 10:00:00,123] ERROR Error processing message, terminating consumer process:  (kafka.tools.ConsoleConsumer$)",
        ] {
            assert!(is_banner(line.as_bytes()), "{line}");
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
            "sam@example.org 5 %x",
            "$5 off",
            "$ tenant=7",
            "REGION=eu catalog",
            "D day",
            "user#1 from x1",
        ] {
            assert!(!is_banner(line.as_bytes()), "{line}");
        }
    }
}
