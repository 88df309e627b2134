//! Says what an answer needs, assumes or ignores, as the arguments that change that.

use copartition::builder::Builder;
use copartition::report::{AnswerId, Origin, Report};
use copartition::say::{Voice, Words};
use copartition::scenario::{Join, Panel, Scenario, Setting, TopicId};

use super::panel::{self, Subject};
use super::terminal;
use crate::input::arguments::Argument;
use crate::input::request::Request;

/// The most arguments or names in one message.
const MAX_ARGUMENTS: usize = 12;
const MAX_NAMES: usize = 20;

/// What to add to the command line for an answer, or for a fuller one.
pub fn for_answer(request: &Request, scenario: &Scenario, report: &Report) -> Vec<String> {
    let words = &request.words;
    if let Some([a, b]) = report.outlier_pair().filter(|_| request.builder.has_link() && !request.sets("pair")) {
        return vec![words.with("cli.own.add", &[("flags", &format!("pair={},{}", a.id.id(), b.id.id()))], 1)];
    }
    if !scenario.is_own {
        return Vec::from_iter((!request.builder.has_link()).then(|| words.text("cli.own.example")));
    }
    if report.observations().is_some() {
        return Vec::new();
    }
    // A check gets them as warnings.
    let mut hints = if request.is_checked { Vec::new() } else { ignored_settings(request, scenario, report, &[]) };
    let keys = report.keys.distinct;
    if !report.missing.is_empty() && keys > 0 {
        hints.push(words.with("cli.own.read", &[("n", &words.count(keys))], keys));
    }
    let wanted = wanted(request, report, report.missing.iter().chain(&report.unconfirmed));
    hints.extend(wanted.map(|flags| words.with("cli.own.add", &[("flags", &flags)], 1)));
    let may_be_joined = !report.is_single() && scenario.join == Join::None && !request.sets("join");
    if report.panel() == Panel::Change && scenario.change.count.is_none() {
        hints.push(words.text("cli.own.change"));
    }
    if may_be_joined {
        let flags = match report.panel() {
            _ if !request.is_question => "join=keyed",
            Panel::Consumers => "--joined",
            _ => "--set join=keyed",
        };
        hints.push(words.with("cli.own.join", &[("flags", flags)], 1));
    }
    hints
}

/// For each setting that only another panel uses, the command that asks that panel's question. A check uses those in `used`.
pub fn ignored_settings(request: &Request, scenario: &Scenario, report: &Report, used: &[Setting]) -> Vec<String> {
    if request.builder.has_link() || report.panel() != Panel::Mapping {
        return Vec::new();
    }
    let count = |id, partitions: u32| {
        if scenario.assumed.contains(&Setting::Partitions(id)) { "COUNT".into() } else { partitions.to_string() }
    };
    let topics = scenario.topics().map(|(id, topic)| format!("{}:{}", topic.name, count(id, topic.partitions.get())));
    let value = |field, placeholder| request.builder.value(field).unwrap_or(placeholder);
    let flags = |fields: &[&'static str]| -> String {
        let set = fields.iter().filter(|field| request.sets(field));
        set.map(|field| format!(" --{field} {}", value(field, ""))).collect()
    };
    let keys = if request.sources.is_empty() { "" } else { " --keys FILE" };
    let from = count(TopicId::A, scenario.a.partitions.get());
    let topics = topics.collect::<Vec<_>>().join(" ");
    let commands: [(&[&str], String); 4] = [
        (&["members", "assignor"], format!("consumers {topics} -n {}{}", value("members", "N"), flags(&["assignor"]))),
        (&["change"], format!("resize {from} {}{keys}", value("change", "N"))),
        (&["rate", "capacity"], format!("plan{}", flags(&["rate", "capacity"]))),
        (
            &["masters", "tags", "redis.tags", "redis.part", "redis.families", "redis.linked", "redis.command"],
            format!("redis{keys}"),
        ),
    ];
    let dependencies = [&report.dependencies(), used].concat();
    let is_ignored = |field: &&&str| {
        request.sets(field) && Setting::set_by(field).is_none_or(|setting| !dependencies.contains(&setting))
    };
    let hint = |(fields, command): &(&[&str], String)| {
        let field = fields.iter().find(is_ignored)?;
        let typed = match request.arguments.get(*field) {
            Some(Argument::Flag(flag)) => flag,
            _ => field,
        };
        let id = format!("cli.ignored.{}", command.split(' ').next()?);
        Some(request.words.with(&id, &[("field", typed), ("command", command)], 1))
    };
    commands.iter().filter_map(hint).collect()
}

/// The error for a command that cannot answer without a further value.
pub fn missing(request: &Request, report: &Report) -> Option<String> {
    let words = &request.words;
    if report.answer.id == AnswerId::NoKeys {
        let has_keys = report.keys.distinct > 0;
        return Some(if has_keys {
            Voice::new(report, words).sentence().plain()
        } else {
            words.text("cli.needs.keys")
        });
    }
    needs(request, report, &report.missing).filter(|_| report.observations().is_none())
}

/// The error that asks for these settings; `None` if there are none.
pub fn needs(request: &Request, report: &Report, settings: &[Setting]) -> Option<String> {
    let (words, arguments) = (&request.words, Arguments::new(request, report));
    let flags =
        list(settings.iter().map(|&setting| arguments.text(setting, arguments.placeholder(setting))).collect())?;
    Some(asks_for(words, &flags, settings.iter().any(|setting| matches!(setting, Setting::Client(_)))))
}

pub fn asks_for(words: &Words, flags: &str, needs_client: bool) -> String {
    let message = words.with("cli.needs.value", &[("flags", flags)], 1);
    if needs_client { format!("{message} {}", words.text("cli.hint.client")) } else { message }
}

/// The arguments for these settings, such as `--partitions N --client ID`; `None` if there are none.
fn wanted<'a>(request: &Request, report: &Report, settings: impl Iterator<Item = &'a Setting>) -> Option<String> {
    let arguments = Arguments::new(request, report);
    list(settings.map(|&setting| arguments.text(setting, arguments.placeholder(setting))).collect())
}

/// Names the assumptions of JSON or CSV on stderr. CSV has no place for a question, so a deciding value is an error there.
pub fn name_assumptions(request: &Request, scenario: &Scenario, report: &Report, is_csv: bool) -> crate::Result {
    let is_question = matches!(report.answer.id, AnswerId::MissingValue | AnswerId::AssumedValue);
    if let Some(question) = needs(request, report, &report.deciding_values()).filter(|_| is_question) {
        // The number of masters decides the balance, but no key's name or slot.
        if is_csv && report.deciding_values().iter().any(|setting| setting.field() != "masters") {
            return Err(question.into());
        }
        terminal::note(&question);
    } else if !scenario.is_own && !request.builder.has_link() {
        terminal::note(&request.words.text("cli.own.example").replace('`', ""));
    } else {
        let assumed = Voice::new(report, &request.words).assumed_values().plain();
        if !assumed.is_empty() {
            terminal::note(&assumed);
        }
    }
    Ok(())
}

/// Says how to select another group or topic of the cluster output.
pub fn note_choices(report: &Report, words: &Words) {
    let Some(observed) = report.observations() else { return };
    let is_about_load = panel::subject(report.panel()) == Subject::Load;
    let topics: Vec<_> = observed.topics.iter().filter(|_| is_about_load).map(|topic| topic.name.clone()).collect();
    for (field, names) in [("observed.group", &observed.groups), ("observed.topic", &topics)] {
        if names.len() > 1 {
            let more = if names.len() > MAX_NAMES { ", …" } else { "" };
            let list = names[..names.len().min(MAX_NAMES)].join(", ") + more;
            terminal::note(&words.with("cli.observed.choose", &[("field", field), ("list", &list)], 1));
        }
    }
}

fn list(mut arguments: Vec<String>) -> Option<String> {
    if arguments.len() > MAX_ARGUMENTS {
        arguments.splice(MAX_ARGUMENTS.., ["…".into()]);
    }
    (!arguments.is_empty()).then(|| arguments.join(" "))
}

/// Writes a report's settings as arguments. A report can have the topics in another order than the command line.
struct Arguments<'a> {
    request: &'a Request,
    report: &'a Report,
    /// The topics' names, with their positions on the command line.
    names: Vec<(String, TopicId)>,
}

impl<'a> Arguments<'a> {
    fn new(request: &'a Request, report: &'a Report) -> Self {
        // The origin decides the default names.
        let origin = if report.settings.is_own { "own" } else { "example" };
        let names = |mut builder: Builder| {
            let scenario = builder.set("origin", origin, Origin::Assumed).settings();
            scenario.topics().map(|(id, topic)| (topic.name.clone(), id)).collect::<Vec<_>>()
        };
        // Cluster output reorders the topics that the command line names, and adds others.
        Self { request, report, names: [request.builder.without_output(), request.builder.clone()].map(names).concat() }
    }

    fn position(&self, topic: TopicId) -> Option<TopicId> {
        let name = match topic {
            TopicId::A => &self.report.settings.a.name,
            TopicId::B => &self.report.settings.b.name,
            _ => &self.report.topics.iter().find(|row| row.id == topic)?.name,
        };
        self.names.iter().find(|(other, _)| other == name).map(|(_, id)| *id)
    }

    fn field(&self, setting: Setting) -> String {
        let position = setting.topic().and_then(|topic| self.position(topic));
        position.map_or(setting, |topic| setting.for_topic(topic)).field().into()
    }

    fn placeholder(&self, setting: Setting) -> &'static str {
        match (setting, self.request.arguments.get(&self.field(setting))) {
            (_, Some(Argument::Client(_))) => "CLIENT",
            (Setting::Client(_) | Setting::Format(_) | Setting::Assignor, _) => "ID",
            (Setting::Pattern(_), _) => "'PREFIX:<key>'",
            _ => "N",
        }
    }

    fn text(&self, setting: Setting, value: &str) -> String {
        let field = self.field(setting);
        if self.request.is_question {
            let argument = self.request.arguments.get(&field);
            return argument.map_or_else(|| format!("--set {field}={value}"), |argument| argument.with(value));
        }
        match &*field {
            "a" if self.report.is_single() => format!("--partitions {value}"),
            "a.client" if self.report.is_single() => format!("--client {value}"),
            "a" | "b" | "a.client" | "b.client" => format!("--{} {value}", field.replace('.', "-")),
            "members" => format!("--consumers {value}"),
            _ => format!("{field}={value}"),
        }
    }
}
