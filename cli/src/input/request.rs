//! What the command line asks for. An invalid setting is an error, because a default in its place would give a wrong answer.

use std::collections::BTreeMap;
use std::env;
use std::ffi::OsStr;
use std::fmt::Display;
use std::path::Path;

use clap::CommandFactory;
use copartition::builder::{Builder, Defaults};
use copartition::partitioner::catalog::stock_format;
use copartition::report::{Origin, label};
use copartition::say::Words;
use copartition::scenario::preset::ALL as PRESETS;
use copartition::scenario::{Issue, Lang, Setting, TopicId, link};

use super::link::{link_fields, link_in};
use super::nearest::{choices, clients_of_language, fields, nearest, plain, with_names};
use super::source::Source;
use crate::output::terminal;
use crate::{Result, args};

/// Issues that change no setting.
const NOTES: [&str; 4] = ["two-masters", "not-in-link", "slots-unowned", "slots-twice"];

/// The argument that sets a field.
#[derive(Clone)]
pub enum Argument {
    Flag(&'static str),
    /// The last part of a topic, whose `NAME:COUNT` this is.
    Client(String),
}

impl Argument {
    /// The argument with this value, as it is typed.
    pub fn with(&self, value: &str) -> String {
        match self {
            Self::Flag(flag) => format!("{flag} {value}"),
            Self::Client(topic) => format!("{topic}:{value}"),
        }
    }

    fn name(&self) -> String {
        match self {
            Self::Flag(flag) => (*flag).into(),
            Self::Client(_) => self.with("CLIENT"),
        }
    }
}

pub struct Request {
    pub builder: Builder,
    /// The messages in the language to answer in.
    pub words: Words,
    pub sources: Vec<Source>,
    /// By field. Errors and hints name what the user types.
    pub arguments: BTreeMap<String, Argument>,
    /// Whether it comes from a command for one question, which never uses the example.
    pub is_question: bool,
    /// Columns to read besides those that the topics are keyed by.
    pub extra_columns: Vec<String>,
}

impl Request {
    /// A request without settings or input.
    pub fn new(lang: Option<Lang>) -> Self {
        Self {
            builder: Builder::default(),
            words: words(lang).for_terminal(),
            sources: Vec::new(),
            arguments: BTreeMap::new(),
            is_question: false,
            extra_columns: Vec::new(),
        }
    }

    /// A request of files, links, presets and fields. Without a file, it reads a redirected stdin.
    pub fn of(args: &args::Scenario) -> Result<Self> {
        let mut request = Self::new(args.lang);
        for word in &args.words {
            match source(word) {
                Some(source) => request.add_source(source)?,
                None => request.add_word(&word.to_string_lossy())?,
            }
        }
        if request.sources.is_empty() {
            request.sources.extend(Source::redirected());
        }
        for (flag, field, count) in [("--partitions", "a", args.partitions), ("--a", "a", args.a), ("--b", "b", args.b)]
        {
            request.set_if_given(flag, field, count);
        }
        request.set_if_given("--client", "a.client", args.client.as_ref());
        request.set_if_given("--a-client", "a.client", args.a_client.as_ref());
        request.set_if_given("--b-client", "b.client", args.b_client.as_ref());
        request.set_if_given("--consumers", "members", args.consumers);

        let settings = request.builder.settings();
        if let Some(lang) = settings.view.lang.filter(|_| args.lang.is_none()) {
            request.words = Words::of(lang).for_terminal();
        }
        if args.partitions.is_some() || args.client.is_some() {
            let topics = (request.sets("topics") && !settings.is_single()).then_some("topics");
            if let Some(field) = request.builder.other_topic().or(topics) {
                return Err(request.words.with("cli.oneTopic", &[("field", field)], 1).into());
            }
            request.set("topics", 1);
        }
        if let Some(client) = &args.client {
            request.set_stock_format(TopicId::A, client);
        }
        Ok(request)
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
            self.builder.add_fields(text, Origin::Given);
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

    pub fn set(&mut self, field: &str, value: impl Display) {
        self.builder.set(field, value, Origin::Given);
    }

    /// Declares the argument for a field, and sets its value if there is one.
    pub fn declare(&mut self, argument: Argument, field: &str, value: Option<impl Display>) {
        self.arguments.insert(field.into(), argument);
        if let Some(value) = value {
            self.set(field, value);
        }
    }

    fn set_if_given(&mut self, flag: &'static str, field: &str, value: Option<impl Display>) {
        if value.is_some() {
            self.declare(Argument::Flag(flag), field, value);
        }
    }

    /// Sets the key format of a client that serializes its own keys, unless one is set.
    pub fn set_stock_format(&mut self, topic: TopicId, client: &str) {
        let field = Setting::Format(topic).field();
        if let Some(format) = stock_format(client).filter(|_| !self.sets(&field)) {
            self.set(&field, format.id());
            terminal::note(&self.words.text("cli.stockFormat"));
        }
    }

    /// Whether the user set a field, or records did.
    pub fn sets(&self, field: &str) -> bool {
        self.builder.is_set(field)
    }

    /// The defaults of JSON, CSV and the exit status. The form without a command was released with the example's.
    pub const fn defaults_for_programs(&self) -> Defaults {
        if self.is_question { Defaults::Assumed } else { Defaults::Example }
    }

    /// Fails with the first issue that replaced a value. `columns` are those of the keys.
    pub fn refuse(&self, issues: &[Issue], columns: &[String]) -> Result {
        let Some(issue) = issues.iter().find(|issue| !NOTES.contains(&issue.code)) else { return Ok(()) };
        let Issue { field, code, given, kept, .. } = issue;
        let typed = self.arguments.get(field).map_or_else(|| field.clone(), Argument::name);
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
        let hint = hints.iter().find(|id| *code != "counted" && self.words.has(id));
        let (message, names) = match *code {
            "unknown-field" => (say("cli.unknownField"), nearest(given, fields(given))),
            "no-column" => (say("cli.noColumn"), nearest(given, plain(columns.iter().filter(|name| !name.is_empty())))),
            "not-a-choice" => {
                if let Some(clients) = clients_of_language(given).filter(|_| setting == "client") {
                    (say("cli.language"), clients)
                } else {
                    let mut names = nearest(given, choices(field));
                    if names.is_empty() && hint.is_none() {
                        names.extend(choices(field).into_iter().map(|(name, _)| name));
                    }
                    (say("cli.notPossible"), names)
                }
            }
            "ambiguous-client" => return Err(say("issue.ambiguous-client").into()),
            "counted" | "too-many-topics" | "not-a-pair" | "not-a-rate" | "observed-too-long" | "observed-damaged" => {
                (say(&format!("issue.{code}")), Vec::new())
            }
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
