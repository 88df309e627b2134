//! What the command line asks for. An invalid setting is an error, because a default in its place would give a wrong answer.

use std::collections::{BTreeMap, BTreeSet};
use std::env;
use std::ffi::OsStr;
use std::path::Path;
use std::sync::OnceLock;

use clap::CommandFactory;
use copartition::builder::Builder;
use copartition::report::{Origin, label};
use copartition::say::{Words, choices::clients_of_language};
use copartition::scenario::preset::ALL as PRESETS;
use copartition::scenario::{Issue, Lang, TopicId, link};

use super::arguments::Argument;
use super::link::{link_fields, link_in};
use super::nearest::{choices, fields, nearest, plain, with_names};
use super::source::Source;
use crate::{Result, args};

/// Issues that change no setting.
const NOTES: [&str; 4] = ["two-masters", "not-in-link", "slots-unowned", "slots-twice"];

pub struct Request {
    pub builder: Builder,
    /// The messages in the language to answer in.
    pub words: Words,
    pub sources: Vec<Source>,
    /// By field. Errors and hints name what the user types.
    pub arguments: BTreeMap<String, Argument>,
    /// The fields that an argument has set.
    pub(super) passed: BTreeSet<String>,
    /// The names of the fields that were typed as such, outside a link.
    pub(super) fields: Vec<String>,
    /// About arguments and fields without effect. They are printed with the warnings about the input.
    pub warnings: Vec<String>,
    /// Whether it comes from a command for one question, which never uses the example.
    pub is_question: bool,
    /// Whether a check decides the exit status.
    pub is_checked: bool,
    /// Whether the hash tags of the keys are to be removed.
    pub removes_tags: bool,
    /// Columns to read besides those that the topics are keyed by.
    pub extra_columns: Vec<String>,
}

impl Request {
    /// A request without settings or input.
    pub fn new(lang: Option<Lang>) -> Self {
        Self {
            builder: Builder::default(),
            words: terminal_words(lang.unwrap_or_else(locale_language)),
            sources: Vec::new(),
            arguments: BTreeMap::new(),
            passed: BTreeSet::new(),
            fields: Vec::new(),
            warnings: Vec::new(),
            is_question: false,
            is_checked: false,
            removes_tags: false,
            extra_columns: Vec::new(),
        }
    }

    /// A request of files, links, presets and fields. Without a file, it reads a redirected stdin.
    pub fn of(args: &args::Scenario) -> Result<Self> {
        Self::with_topics(args, |_| None)
    }

    /// The same for a command, whose words can also be topics.
    pub fn of_command(args: &args::Scenario) -> Result<Self> {
        Self::with_topics(args, |word| {
            args::Topic::unless_file(word).filter(|_| link_in(&word.to_string_lossy()).is_none())
        })
    }

    fn with_topics(args: &args::Scenario, topic: fn(&OsStr) -> Option<args::Topic>) -> Result<Self> {
        let (mut request, mut topics) = (Self::new(args.lang), Vec::new());
        for word in &args.words {
            match (topic(word), source(word)) {
                (Some(topic), _) => topics.push(topic),
                (_, Some(source)) => request.add_source(source)?,
                _ => request.add_word(&word.to_string_lossy())?,
            }
        }
        if request.sources.is_empty() {
            request.sources.extend(Source::redirected());
        }
        request.select_language(args.lang);
        request.set_flag("--partitions", "a", args.partitions);
        request.set_flag("--a", "a", args.a);
        request.set_flag("--b", "b", args.b);
        request.set_flag("--a-client", "a.client", args.a_client.as_ref());
        request.set_flag("--b-client", "b.client", args.b_client.as_ref());
        request.set_flag("--consumers", "members", args.consumers);
        if !topics.is_empty() {
            request.set_topics(&topics, args.client.as_deref())?;
        } else if args.partitions.is_some() || args.client.is_some() {
            let topics = (request.sets("topics") && !request.builder.settings().is_single()).then_some("topics");
            if let Some(field) = request.builder.other_topic().or(topics) {
                return Err(request.words.with("cli.oneTopic", &[("field", field)], 1).into());
            }
            request.set_default("topics", 1);
            if let Some(client) = &args.client {
                request.set_client(Argument::Flag("--client"), TopicId::A, client);
            }
        }
        Ok(request)
    }

    /// Adds the user's fields, which are written as in a link. They come before all arguments.
    pub fn add_fields(&mut self, fields: &str) {
        self.builder.add_fields(fields, Origin::Given);
        self.fields.extend(fields.split('&').filter_map(|field| field.split('=').next()).map(String::from));
    }

    /// Answers in the language of the fields, unless `--lang` selects one.
    pub fn select_language(&mut self, flag: Option<Lang>) {
        match (self.builder.settings().view.lang, flag) {
            (Some(lang), None) => self.words = terminal_words(lang),
            (Some(lang), Some(flag)) if lang != flag && self.typed("lang").is_some() => {
                self.warnings.push(self.words.with(
                    "cli.unused.overridden",
                    &[("field", "lang"), ("other", "--lang")],
                    1,
                ));
            }
            _ => {}
        }
    }

    /// Warns that a flag has no effect together with another argument.
    pub fn warn_unused(&mut self, flag: &str, other: &str) {
        self.warnings.push(self.words.with("cli.unused.with", &[("field", flag), ("other", other)], 1));
    }

    pub fn add_source(&mut self, source: Source) -> Result {
        if source == Source::Stdin && self.sources.contains(&source) {
            return Err(self.words.text("cli.stdinTwice").into());
        }
        self.sources.push(source);
        Ok(())
    }

    /// Adds a preset, a link or fields.
    fn add_word(&mut self, word: &str) -> Result {
        let text = word.trim();
        if let Some(preset) = PRESETS.iter().find(|preset| preset.id == word) {
            self.builder.add_link(preset.link.trim_start_matches("v1:"), Origin::Assumed);
        } else if let Some(link) = link_in(word) {
            self.builder.add_link(&link_fields(link, &self.words)?, Origin::Given);
        } else if text.split_once('=').is_some_and(|(field, _)| !field.contains('/')) {
            self.add_fields(text);
        } else {
            let message = self.words.with("cli.noLink", &[("given", &label(text.as_bytes()))], 1);
            let command = args::Args::command();
            let commands = command.get_subcommands().map(clap::Command::get_name);
            let names = plain(PRESETS.iter().map(|preset| preset.id).chain(commands));
            let similar = if text.contains(['.', '/']) { Vec::new() } else { nearest(text, names) };
            return Err(with_names(&self.words, message, &similar).into());
        }
        Ok(())
    }

    /// Whether the user set a field, or records did.
    pub fn sets(&self, field: &str) -> bool {
        self.builder.is_set(field)
    }

    /// Fails with the first issue that replaced a value. `columns` are those of the keys.
    pub fn refuse(&self, issues: &[Issue], columns: &[String]) -> Result {
        let Some(issue) = issues.iter().find(|issue| !NOTES.contains(&issue.code)) else { return Ok(()) };
        let Issue { field, code, given, kept, .. } = issue;
        // A field that an argument overrides can be the invalid one.
        let is_of_field =
            self.fields.contains(field) && self.passed.contains(field) && self.builder.value(field) != Some(given);
        let typed = self.arguments.get(field).filter(|_| !is_of_field).map_or_else(|| field.clone(), Argument::name);
        let say = |id: &str| {
            let values = [("field", &*typed), ("given", &*label(given.as_bytes())), ("kept", kept)];
            self.words.with(id, &values, issue.count)
        };
        let setting = field
            .split_once('.')
            .filter(|(topic, _)| TopicId::from_id(topic).is_some())
            .map_or(&**field, |(_, name)| name);
        // What the field accepts, by the kind of mistake or else by the field.
        let hints = [format!("cli.hint.{code}"), format!("cli.hint.{setting}")];
        let hint = hints.iter().find(|id| *code != "counted" && !code.ends_with("not-in-link") && self.words.has(id));
        let (message, names) = match *code {
            "unknown-field" => (say("cli.unknownField"), nearest(given, fields(given))),
            "no-column" => (say("cli.noColumn"), nearest(given, plain(columns.iter().filter(|name| !name.is_empty())))),
            "not-a-choice" => {
                let clients = clients_of_language(given);
                if setting == "client" && !clients.is_empty() {
                    (say("cli.language"), clients.into_iter().map(String::from).collect())
                } else {
                    let mut names = nearest(given, choices(field));
                    if names.is_empty() && hint.is_none() {
                        names.extend(choices(field).into_iter().map(|(name, _)| name));
                    }
                    (say("cli.notPossible"), names)
                }
            }
            "ambiguous-client" => return Err(say("issue.ambiguous-client").into()),
            "counted" | "too-many-to-tag" | "too-many-topics" | "not-a-pair" | "not-a-rate" | "observed-too-long"
            | "observed-damaged" => (say(&format!("issue.{code}")), Vec::new()),
            "shares-over-100" => (say("cli.sharesOver100"), Vec::new()),
            "needs-key-list" => (say("cli.needsKeyList"), Vec::new()),
            "rows-not-in-link" | "seen-not-in-link" => (say("cli.noKeys"), Vec::new()),
            _ => (say("cli.notPossible"), Vec::new()),
        };
        let mut message = with_names(&self.words, message, &names);
        if let Some(hint) = hint {
            message = format!("{message} {}", say(hint));
        }
        Err(message.into())
    }
}

/// The messages in the chosen language, or in that of the locale.
pub fn words(lang: Option<Lang>) -> Words {
    Words::of(lang.unwrap_or_else(locale_language))
}

/// The messages without the page's wording. Parsing them takes most of the time of building a request, so it is done once.
fn terminal_words(lang: Lang) -> Words {
    static CACHE: [OnceLock<Words>; Lang::ALL.len()] = [const { OnceLock::new() }; Lang::ALL.len()];
    CACHE[lang as usize].get_or_init(|| Words::of(lang).for_terminal()).clone()
}

fn locale_language() -> Lang {
    let set = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().filter_map(|name| env::var(name).ok());
    let id = set.filter(|value| !value.is_empty()).map(|value| value.chars().take(2).collect::<String>()).next();
    id.and_then(|id| Lang::from_id(&id)).unwrap_or(Lang::En)
}

/// The input that an argument names. Presets, links and fields win over files of the same name.
fn source(word: &OsStr) -> Option<Source> {
    let text = word.to_string_lossy();
    let is_preset = PRESETS.iter().any(|preset| word == preset.id);
    let is_field = || text.contains('=') && link::read(&text, None).1.iter().all(|issue| issue.code != "unknown-field");
    let is_file = Path::new(word).exists() && !is_preset && link_in(&text).is_none() && !is_field();
    (word == "-" || is_file).then(|| Source::from(word.to_owned()))
}
