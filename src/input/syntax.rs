//! The syntax that tells code, configuration, logs and prose from keys, line by line.

use alloc::{string::String, vec::Vec};

use super::{pattern::Pattern, redis::signature, text::is_one_of, unrecognised::TextKind};

/// A list stays a list of keys while fewer than this many of ten lines have other syntax.
const FOREIGN_IN_TEN: usize = 3;
/// A name or title has at most this many words.
const MAX_WORDS: usize = 14;
/// A key has at most this many bytes.
const MAX_KEY_BYTES: usize = 2_000;

/// A credential: a setting with such a name, a URL with a password, or a private key.
static SECRET: Pattern = Pattern::new(
    r#"(?mi)(?:^|[\s"'{,;(<-])([\w.\[-]*(?:passw(?:or)?d|passphrase|pwd|[_.-]pass|secret|token|credentials?|(?:api|access|private|secret)[_.-]?key|jaas[_.]config|authorization|user[_.]info))["'\]]?(?:\s*=\s*[^\s=]|: +\S|":|>\S)|://[^\s/:@]*:[^\s/@]+@|-----BEGIN [A-Z ]*PRIVATE KEY|(?-i:^\s*(?:AUTH|auth default) \S|(?:^\s*|login \S+ )password [a-z]*[^a-z\s])|"auth" "|\bbearer \S{16}|\s--?password[ =]"#,
);
/// A Redis command or redis-cli option with a password. In lower case, `auth` followed by a plain word may be a key.
static REDIS_LOGIN: Pattern = Pattern::new(
    r"(?mi)(?:^|> )\s*(?:auth (?:\S+ )?[a-z]*[^a-z\s]|(?:hello \d|migrate .*) auth2? \S|config set .*(?:requirepass|masterauth) \S|acl setuser .* >\S)|-cli (?:.* )?(?:-a|--pass) \S",
);
static SETTING: Pattern =
    Pattern::new(r#"^(?:export |set |- )?["']?([A-Za-z_][\w.\-/\[\]]*(?: \w+){0,2})["']?(\s*=\s*|:\s+|:$)(.*)"#);
/// Names and values that settings have and keys rarely do.
static TYPICAL_SETTING: Pattern = Pattern::new(
    r#"^(?:[A-Z0-9]+_[A-Z0-9_]+|[a-z]+\.[a-z.-]+)=|(?i:^[\w.-]*(?:host|port|url|uri|path|dir|timeout|enabled?|level|version|servers?|brokers?|database|debug|env)=)|=(?:["'/$]|(?:true|false|yes|no|on|off)$|\w+://)| = |=="#,
);
/// A directive as in redis.conf or `sshd_config`.
static DIRECTIVE: Pattern = Pattern::new(
    r"^[A-Za-z][\w-]+\s+(?:yes|no|on|off|true|false|\d+[kmg]b|[\d.]{7,}|\.?/\S*|\S+\.(?:conf|log|rdb|aof))$",
);
static LOG: Pattern = Pattern::new(
    r"\b(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL)\b\]?:?\s+\S+\s+\S|\d\d:\d\d:\d\d\S*(?:\s+\S+){4}|\blevel=\w+ |^%\d\||^\d{10}\.\d+ \[|^(?:Caused by|Error|error|warning|fatal|panic)(?:\[\w+\])?: \S+ |^npm ERR! ",
);
static METRIC: Pattern = Pattern::new(r#"^(?:# (?:HELP|TYPE) |[A-Za-z_:][\w:]*\{\w+=".*\} [\d.+-])"#);
static CODE: Pattern = Pattern::new(
    r#"(?x)
      ^(?:[})\]]+[;,]?$ | [{(\[]$ | [})\]]+,?\x20 | // | /\* | \*/ | \*\x20 | \#[!\[] | \#\x20?(?:include|define|if|endif|pragma) | --\x20 | <[/!?]\w* | <\w[^@>]*[=/][^>]*> | <\w+>.*</ | @\w+[(\x20.] | \.\w+\( | \$\x20 | \([a-z][\w./-]*\x20[^\d] | [0-9a-f]{7,40}\x20(?:\(|\w+:?\x20))
    | [\x20)][{(\[\\]$ | \w[(\[]$ | \)\s*[;:]$ | [\x20.(\[=].*[^;];$ | [\x20(].*[^,],$ | \)\s*\{
    | \x20(?:\#|//)\x20 | \x20(?:===?|!==?|:=|[+*|-]=|=>|&&|\|\||<=|>=|=)\x20 | \w==\d+\.
    | (?:\.|::|->)[a-z_]\w*\( | \b[a-z_]\w*!?\((?:["'&)]|\w+,\x20) | \$[({] | \x20--?[a-z][\w-]*(?:[\x20=]|$)
    | ^(?:import|package|use|using|pub|fn|func|def|class|interface|struct|enum|impl|mod|let|const|var|val|return|raise|throw|if|elif|for
        |while|await|async|export|public|private|static|require|echo|cd|sudo|git|npm|npx|pip|cargo|docker|kubectl|curl|apt-get|mkdir|make)\x20\S
    | ^(?:else|end|fi|done|esac|try|finally|pass|break|continue|return)[:;]?$ | ^from\x20\S+\x20import\x20 | (?i:^select\x20.+\x20from\x20)
    | ^(?:SELECT|FROM|WHERE|AND|JOIN|(?:LEFT|INNER)\x20JOIN|(?:GROUP|ORDER|PARTITION)\x20BY|INSERT\x20INTO|(?:CREATE|ALTER|DROP)\x20(?:TABLE|STREAM|INDEX)
        |WITH|EMIT|RUN|COPY|WORKDIR|ENV|CMD|ENTRYPOINT|EXPOSE)\x20
    | ^(?:diff\x20|@@\x20|\+\+\+\x20|---\x20)
    "#,
);
/// A key can have code after its namespace.
static NAMESPACED: Pattern = Pattern::new(r"^[a-z][\w-]*:[\w-]+:[a-z][\w-]*:[^\s:]");
static MARKDOWN: Pattern = Pattern::new(r"^(?:#{1,6} |[-*+>] |\d+\. )|`[^`]+`|\]\(\S+\)|\*\*\w|^\|.* \| ");
/// Words that a question or statement has and a name does not.
const CLAUSE_WORDS: &[&str] = &[
    "i", "we", "my", "our", "is", "are", "was", "were", "does", "doesn't", "don't", "isn't", "why", "not", "but",
    "should", "when", "saya", "kami", "tidak", "kenapa", "mengapa",
];

/// Whether a text contains a credential.
pub fn has_secret(text: &str) -> bool {
    SECRET.is_match(text) || REDIS_LOGIN.is_match(text) || signature::PASSWORD.is_match(text)
}

/// Whether a line is a sentence or a log entry.
pub fn is_prose_or_log(line: &str) -> bool {
    LOG.is_match(line) || (is_sentence(line.trim()) && !line.contains(['=', '(', '{']))
}

/// What the lines are, unless nearly all of them could be keys.
pub fn foreign(lines: &[&str]) -> Option<TextKind> {
    let settings = Settings::of(lines);
    if !settings.is_one_name && lines.iter().any(|line| line.contains([' ', '=', '@', '"', '>']) && has_secret(line)) {
        return Some(settings.or_commonest(lines).unwrap_or(TextKind::Configuration));
    }
    settings.or_commonest(lines)
}

/// What the values of a key column are, unless nearly all of them could be keys. They may be names of any length.
pub fn foreign_values(values: &[&str]) -> Option<TextKind> {
    let kind = |value: &&str| kind(value.trim()).filter(|kind| *kind != TextKind::Other);
    commonest(values.iter().map(kind).collect())
}

/// The commonest kind, if enough lines have one.
fn commonest(kinds: Vec<Option<TextKind>>) -> Option<TextKind> {
    let total = kinds.len();
    let kinds: Vec<_> = kinds.into_iter().flatten().collect();
    let count = |kind: &TextKind| kinds.iter().filter(|other| *other == kind).count();
    let specific = TextKind::ALL.into_iter().filter(|kind| *kind != TextKind::Other && 4 * count(kind) >= kinds.len());
    (!kinds.is_empty() && 10 * kinds.len() >= FOREIGN_IN_TEN * total)
        .then(|| specific.max_by_key(count).unwrap_or(TextKind::Other))
}

/// How the lines of the form `name=value` or `name: value` relate to each other.
#[expect(clippy::struct_excessive_bools, reason = "independent findings")]
struct Settings {
    /// Three or more lines, all with one name: keys such as `tenant=7`.
    is_one_name: bool,
    /// Whether the lines with `=` are settings.
    are_equals: bool,
    /// Whether the lines with `: ` are.
    are_colons: bool,
    are_directives: bool,
}

/// The name of a setting without its digits, and whether `=` follows it. Base64 padding is no assignment.
fn setting(line: &str) -> Option<(String, bool)> {
    let [name, separator, value] = SETTING.groups(Some(line.trim()).filter(|line| line.contains(['=', ':']))?)?;
    // `Starfall: The Return`
    let is_title = separator.starts_with(':')
        && [name, value].iter().all(|text| {
            text.starts_with(char::is_uppercase) && text.chars().all(|c| c.is_alphanumeric() || " '".contains(c))
        });
    let is_padding = separator == "=" && value.trim_matches('=').is_empty() && !name.contains(['_', '.']);
    let is_address = name.contains('/') || (name.contains(' ') && value.contains("://"));
    (!is_padding && !is_title && !is_address)
        .then(|| (name.replace(|c: char| c.is_ascii_digit(), ""), separator.contains('=')))
}

impl Settings {
    fn of(lines: &[&str]) -> Self {
        let mut found: Vec<_> = lines.iter().filter_map(|line| setting(line)).collect();
        let total = found.len();
        found.sort();
        let most = found.chunk_by(|one, other| one == other).map(<[_]>::len).max().unwrap_or(0);
        found.dedup();
        let is_varied = found.len() > 1 && 5 * most < 4 * total;
        let is_id = |name: &str| name.to_ascii_lowercase().ends_with("id");
        let is_typical = lines.iter().any(|line| {
            setting(line)
                .is_some_and(|(name, is_equals)| is_equals && !is_id(&name) && TYPICAL_SETTING.is_match(line.trim()))
        });
        // `GET /a` and `GET /b` start alike; directives do not.
        let mut directives: Vec<_> =
            lines.iter().filter(|line| line.contains(' ') && DIRECTIVE.is_match(line.trim())).collect();
        directives.retain(|line| {
            !is_one_of(super::text::first_word(line), &["get", "post", "put", "patch", "delete", "head", "options"])
        });
        directives.dedup_by_key(|line| super::text::first_word(line));
        Self {
            is_one_name: found.len() == 1 && total >= 3 && total == lines.len(),
            are_equals: (is_typical && (is_varied || total == 1))
                || (found.iter().filter(|(name, _)| !is_id(name)).count() >= 6 && 2 * found.len() > total),
            are_colons: is_varied || lines.iter().any(|line| line.trim_end().ends_with(':')),
            are_directives: directives.len() > 1,
        }
    }

    fn or_commonest(&self, lines: &[&str]) -> Option<TextKind> {
        let indentation = |line: &str| line.len() - line.trim_start().len();
        let least = lines.iter().map(|line| indentation(line)).min().unwrap_or(0);
        let of_line = |line: &&str| {
            let text = line.trim();
            let is_setting = match setting(text) {
                Some(_) if self.is_one_name => return None,
                Some((_, true)) => self.are_equals && !text.ends_with([';', '{', '(', ')']),
                Some((_, false)) => self.are_colons && !text.ends_with([';', '.', '?']),
                None => self.are_directives && DIRECTIVE.is_match(text),
            };
            // Numbers are aligned to the right.
            let is_nested = indentation(line) > least + usize::from(line.starts_with(' '))
                && !text.starts_with(|c: char| c.is_ascii_digit());
            let is_member = indentation(line) > 1 && text.ends_with(',') && !text.starts_with(['"', '\'']);
            match kind(text) {
                Some(kind @ (TextKind::Log | TextKind::Metrics)) => Some(kind),
                _ if is_setting => Some(TextKind::Configuration),
                None if is_member => Some(TextKind::Code),
                None if is_nested => Some(TextKind::Other),
                kind => kind,
            }
        };
        commonest(lines.iter().map(of_line).collect())
    }
}

/// What a trimmed line is by its own syntax; `None` if it could be a key.
fn kind(line: &str) -> Option<TextKind> {
    let is_word = line.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.:/@+".contains(&byte))
        || (line.ends_with(')') && !line.contains([' ', '"', '\'', '$', '&']));
    let is_json = (line.starts_with("{\"") && line.ends_with('}'))
        || (line.starts_with('[') && line.ends_with(']') && line.contains(','));
    if line.len() > MAX_KEY_BYTES && !is_word {
        Some(TextKind::Other)
    } else if (is_word && !line.starts_with("//")) || line.starts_with("Mozilla/") || (is_json && !line.contains("] "))
    {
        None
    } else if METRIC.is_match(line) {
        Some(TextKind::Metrics)
    } else if LOG.is_match(line) {
        Some(TextKind::Log)
    } else if CODE.is_match(line) && !is_sentence(line) && !NAMESPACED.is_match(line) || line.starts_with("//") {
        Some(TextKind::Code)
    } else if is_sentence(line) || MARKDOWN.is_match(line) {
        Some(TextKind::Prose)
    } else {
        let has_columns = line.split("  ").filter(|cell| !cell.is_empty()).count() > 3;
        let is_drawing = line.len() > 2 && !line.chars().any(|c| c.is_alphanumeric() || u32::from(c) > 0x25ff);
        let has_numbers =
            line.split(' ').count() > 7 && line.split(' ').filter(|word| word.parse::<f64>().is_ok()).count() > 2;
        (has_columns || is_drawing || has_numbers || line.split_whitespace().count() > MAX_WORDS)
            .then_some(TextKind::Other)
    }
}

/// Names and titles are capitalised or short. A sentence is mostly lower case, and long or punctuated.
fn is_sentence(line: &str) -> bool {
    let words: Vec<_> =
        line.split_whitespace().map(|word| word.trim_end_matches([',', '.', '?', '!', ':', ';'])).collect();
    let is_lower = |word: &&&str| !word.is_empty() && word.chars().all(|c| c.is_lowercase() || c == '\'');
    let lower = words.iter().filter(is_lower).count();
    let has_clause = words.iter().any(|word| is_one_of(word, CLAUSE_WORDS));
    let is_punctuated = line.ends_with(['.', '?', '!', ':']) || line.contains(". ");
    line.contains(['。', '？'])
        || line.ends_with(" ...")
        || lower >= 7
        || (words.len() >= 9 && line.contains(", ") && !line.contains(char::is_numeric))
        || (3 * lower >= 2 * words.len().saturating_sub(1)
            && ((lower >= 4 && has_clause) || (lower >= 2 && is_punctuated)))
}
