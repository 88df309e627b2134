//! What was asked for, as one link. What is not known in it ends with an error: kept at something else, it would give a wrong answer.

use std::collections::BTreeMap;
use std::env;
use std::ffi::OsStr;
use std::fmt::Display;
use std::path::Path;

use clap::CommandFactory;
use copartition::key::encoded::base64;
use copartition::partitioner::catalog::stock_format;
use copartition::report::label;
use copartition::say::Words;
use copartition::scenario::preset::ALL as PRESETS;
use copartition::scenario::{Issue, Lang, Scenario, TopicId, link};
use miniz_oxide::inflate::decompress_to_vec_zlib_with_limit;

use crate::input::Source;
use crate::link::{is_version, link_in};
use crate::nearest::{FIELDS, choices, nearest, plain};
use crate::{Result, args, terminal};

/// No link unpacks to more characters than these, see `docs/links.md`.
const MOST_OF_A_LINK: usize = 1_000_000;
/// Issues that keep nothing from being as it was asked for.
const NOTES: [&str; 4] = ["two-masters", "not-in-link", "slots-unowned", "slots-twice"];

/// A scenario as it was asked for.
pub struct Asked {
    /// Its link.
    pub link: String,
    /// The words of the language to answer in.
    pub words: Words,
    /// The files that were named, or else a redirected stdin.
    pub sources: Vec<Source>,
    /// The fields that the user set. Those of a preset are example values.
    explicit: Vec<String>,
    /// The flag that set a field, by the field's name. Errors name what the user typed.
    flags: BTreeMap<&'static str, &'static str>,
    /// Whether a link or preset was given.
    pub has_scenario: bool,
    /// Columns to read besides those that the topics are keyed by.
    pub extra_columns: Vec<String>,
}

impl Asked {
    pub fn new(args: &args::Scenario) -> Result<Self> {
        let has_scenario = args.words.iter().any(|word| is_preset(word) || link_in(&word.to_string_lossy()).is_some());
        let mut asked = Self {
            link: "v1:".into(),
            words: words(args.lang),
            sources: Vec::new(),
            explicit: Vec::new(),
            flags: BTreeMap::new(),
            has_scenario,
            extra_columns: Vec::new(),
        };
        for word in &args.words {
            match source(word) {
                Some(Source::Stdin) if asked.sources.contains(&Source::Stdin) => {
                    return Err(asked.words.text("cli.stdinTwice").into());
                }
                Some(source) => asked.sources.push(source),
                None => asked.add(&fields_of(&word.to_string_lossy(), &asked.words)?, !is_preset(word)),
            }
        }
        if asked.sources.is_empty() {
            asked.sources.extend(Source::redirected());
        }
        let count = |value: Option<u32>| value.map(|count| count.to_string());
        for (flag, name, value) in [
            ("--partitions", "a", count(args.partitions)),
            ("--a", "a", count(args.a)),
            ("--b", "b", count(args.b)),
            ("--client", "a.client", args.client.clone()),
            ("--a-client", "a.client", args.a_client.clone()),
            ("--b-client", "b.client", args.b_client.clone()),
            ("--consumers", "members", count(args.consumers)),
        ] {
            if let Some(value) = value {
                asked.add(&field(name, value), true);
                asked.flags.insert(name, flag);
            }
        }
        let settings = asked.settings();
        if let Some(lang) = settings.view.lang.filter(|_| args.lang.is_none()) {
            asked.words = Words::of(lang);
        }
        if args.partitions.is_some() || args.client.is_some() {
            let topics = (asked.sets("topics") && !settings.is_single()).then_some("topics");
            if let Some(field) = asked.other_topic().or(topics) {
                return Err(asked.words.with("cli.oneTopic", &[("field", field)], 1).into());
            }
            asked.add("topics=1", true);
        }
        if let Some(format) = args.client.as_deref().and_then(stock_format).filter(|_| !asked.sets("a.format")) {
            asked.add(&field("a.format", format.id()), true);
            terminal::note(&asked.words.text("cli.stockFormat"));
        }
        Ok(asked)
    }

    /// Appends link fields.
    pub fn add(&mut self, fields: &str, is_explicit: bool) {
        for part in fields.split('&').filter(|part| !part.is_empty()) {
            let (field, value) = part.split_once('=').unwrap_or((part, ""));
            let separator = if self.link == "v1:" { "" } else { "&" };
            self.link += &format!("{separator}{field}={value}");
            self.explicit.retain(|earlier| earlier != field);
            self.explicit.extend(is_explicit.then(|| field.to_owned()));
        }
    }

    /// The names and encoded values of the link's fields, in order.
    pub fn fields(&self) -> impl Iterator<Item = (&str, &str)> {
        self.link.trim_start_matches("v1:").split('&').filter_map(|part| part.split_once('='))
    }

    /// The names of the fields that the user set.
    pub fn explicit(&self) -> impl Iterator<Item = &str> {
        self.explicit.iter().map(String::as_str)
    }

    /// The scenario without any input, with the topics in the order of the command line.
    pub fn settings(&self) -> Scenario {
        link::read(&format!("{}&pair=", self.link), None).0
    }

    /// Whether the user set a field, or another that determines it.
    pub fn sets(&self, field: &str) -> bool {
        let determines =
            |set: &String| set.trim_end_matches(".shards") == field || (field == "masters" && set == "redis.layout");
        self.explicit.iter().any(determines)
    }

    /// A field that the user set for a topic other than A.
    pub fn other_topic(&self) -> Option<&str> {
        let topic = |field: &str| TopicId::from_id(field.split('.').next()?);
        self.explicit().find(|field| topic(field).is_some_and(|id| id != TopicId::A))
    }

    /// Ends with the first issue that has something else stand for what was asked; `columns` are those of the keys.
    pub fn refuse(&self, issues: &[Issue], columns: &[String]) -> Result {
        let Some(issue) = issues.iter().find(|issue| !NOTES.contains(&issue.code)) else { return Ok(()) };
        let Issue { field, code, given, kept, .. } = issue;
        let typed = self.flags.get(&**field).copied().unwrap_or(field);
        let say = |id: &str| {
            let values = [("field", typed), ("given", &*label(given.as_bytes())), ("kept", kept)];
            self.words.with(id, &values, issue.count)
        };
        let (said, names) = match *code {
            "unknown-field" => (say("cli.unknownField"), plain(FIELDS.iter().copied())),
            "no-column" => (say("cli.noColumn"), plain(columns.iter().filter(|name| !name.is_empty()))),
            "not-a-choice" => (say("cli.notPossible"), choices(field)),
            "ambiguous-client" => return Err(say("issue.ambiguous-client").into()),
            "counted" | "too-many-topics" | "not-a-pair" | "not-a-rate" | "observed-too-long" | "observed-damaged" => {
                (say(&format!("issue.{code}")), Vec::new())
            }
            "rows-not-in-link" | "seen-not-in-link" => (say("cli.noKeys"), Vec::new()),
            _ => (say("cli.notPossible"), Vec::new()),
        };
        let mut message = self.with_names(said, &nearest(given, names));
        // What the field accepts, by the kind of mistake or else by the field.
        let setting = field
            .split_once('.')
            .filter(|(topic, _)| TopicId::from_id(topic).is_some())
            .map_or(&**field, |(_, name)| name);
        let hints = [format!("cli.hint.{code}"), format!("cli.hint.{setting}")];
        if let Some(hint) = hints.iter().find(|id| *code != "counted" && self.words.has(id)) {
            message = format!("{message} {}", say(hint));
        }
        Err(message.into())
    }

    /// A sentence, and the names that may have been meant.
    pub fn with_names(&self, said: String, names: &[String]) -> String {
        with_names(&self.words, said, names)
    }
}

/// The messages in the chosen language, or in that of the locale.
pub fn words(lang: Option<Lang>) -> Words {
    Words::of(lang.unwrap_or_else(of_the_system))
}

/// A link field with a literal value.
pub fn field(name: &str, value: impl Display) -> String {
    format!("{name}={}", value.to_string().replace('%', "%25").replace('&', "%26"))
}

fn is_preset(word: &OsStr) -> bool {
    PRESETS.iter().any(|preset| word == preset.id)
}

/// The input that an argument names. Presets, links and fields win over files of the same name.
fn source(word: &OsStr) -> Option<Source> {
    if word == "-" {
        return Some(Source::Stdin);
    }
    let text = word.to_string_lossy();
    let is_field = || text.contains('=') && link::read(&text, None).1.iter().all(|issue| issue.code != "unknown-field");
    let is_file = Path::new(word).exists() && !is_preset(word) && link_in(&text).is_none() && !is_field();
    is_file.then(|| Source::File(word.into()))
}

fn with_names(words: &Words, said: String, names: &[String]) -> String {
    if names.is_empty() {
        return said;
    }
    format!("{said} {}", words.with("cli.nearest", &[("names", &names.join(", "))], names.len() as u32))
}

/// The fields that a word of the command line sets: a link of either form, alone or in an address; a preset; or fields as they are.
fn fields_of(word: &str, words: &Words) -> Result<String> {
    if let Some(preset) = PRESETS.iter().find(|preset| preset.id == word) {
        return Ok(preset.link.trim_start_matches("v1:").to_owned());
    }
    let link = link_in(word).unwrap_or(word.trim());
    match link.split_once(':') {
        Some(("v1", fields)) => return Ok(fields.to_owned()),
        Some(("v1z", packed)) => return unpacked(packed).ok_or_else(|| words.text("cli.damaged").into()),
        Some((version, _)) if is_version(version) => {
            return Err(words.with("cli.version", &[("given", version)], 1).into());
        }
        _ => {}
    }
    if link.split_once('=').is_some_and(|(field, _)| !field.contains('/')) {
        return Ok(link.to_owned());
    }
    let said = words.with("cli.noLink", &[("given", &label(link.as_bytes()))], 1);
    let command = args::Args::command();
    let names = PRESETS.iter().map(|preset| preset.id).chain(command.get_subcommands().map(clap::Command::get_name));
    let similar = if link.contains(['.', '/']) { Vec::new() } else { nearest(link, plain(names)) };
    Err(with_names(words, said, &similar).into())
}

/// The fields of a compressed link, with those that stand readable behind it; `None` where any of it is missing or changed.
fn unpacked(packed: &str) -> Option<String> {
    let (letters, more) = packed.find('&').map_or((packed, ""), |at| packed.split_at(at));
    let letters: Vec<u8> = letters.bytes().filter(|byte| !byte.is_ascii_whitespace()).collect();
    let text = decompress_to_vec_zlib_with_limit(&base64(&letters).ok()?, MOST_OF_A_LINK).ok()?;
    Some(String::from_utf8(text).ok()?.strip_prefix("v1:")?.to_owned() + more)
}

/// The language that the system is set to, where it is one of ours.
fn of_the_system() -> Lang {
    let set = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().filter_map(|name| env::var(name).ok());
    let id = set.filter(|value| !value.is_empty()).map(|value| value.chars().take(2).collect::<String>()).next();
    id.and_then(|id| Lang::from_id(&id)).unwrap_or(Lang::En)
}

#[cfg(test)]
mod tests {
    use super::{PRESETS, fields_of, link_in};
    use copartition::say::Words;
    use copartition::scenario::Lang;

    #[test]
    fn a_link_is_found_in_every_form() {
        let fields = |word| fields_of(word, &Words::of(Lang::En)).map_err(|error| error.to_string());
        let packed = "v1z:eJwrM7QCAAIBAOI";
        for (word, found) in [
            ("v1:a=3", "a=3"),
            ("#v1:a=3", "a=3"),
            ("https://example.org/copartition/#v1:a=3&pin=%23", "a=3&pin=%23"),
            ("a=3&b=4", "a=3&b=4"),
            ("redis.a=x#v:<key>", "redis.a=x#v:<key>"),
            (packed, ""),
            ("v1z:eJwrM7QCAAIBAOI&lang=id", "&lang=id"),
            ("aligned", "b=6"),
        ] {
            assert_eq!(fields(word).as_deref(), Ok(found), "{word}");
        }
        assert_eq!(link_in("https://example.org/#top"), None);
        assert!(fields("v2:a=3").unwrap_err().contains("version v2"));
        assert!(fields("algned").unwrap_err().contains("aligned"));
        // A letter changed, and one lost: zlib's checksum tells.
        for damaged in ["v1z:eJwrM7QCAAIBAOJ", "v1z:eJwrM7QCAAIBAO", "v1z:eJwrN7QCAAIBAOI"] {
            assert!(fields(damaged).unwrap_err().contains("damaged"), "{damaged}");
        }
        assert!(PRESETS.iter().all(|preset| fields(preset.id).is_ok()));
    }
}
