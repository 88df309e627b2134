//! `join`, `load`, `consumers`, `resize` and `redis`: each turns its arguments into a request for one panel.

use std::ffi::OsString;
use std::path::Path;
use std::process::ExitCode;

use copartition::say::Voice;
use copartition::scenario::{Join, Panel, Setting, TopicId};

use super::answer::Answer;
use super::check::Checks;
use super::open;
use super::partition_keys::PartitionKeys;
use crate::Result;
use crate::args::questions::{self as args, Common, On, Topic};
use crate::input::described;
use crate::input::request::{Argument, Request};
use crate::input::source::Source;
use crate::output::{hints, terminal};

pub fn join(args: &args::Join) -> Result<ExitCode> {
    let mut request = request(Panel::Mapping, &args.files.keys, &args.common)?;
    described::add(&mut request, &args.described)?;
    set_topics(&mut request, &args.topics)?;
    request.set("join", Join::Keyed.id());
    respond(request, &args.common, Checks { expect: args.expect, max_skew: None }, args.on.as_ref())
}

pub fn load(args: &args::Load) -> Result<ExitCode> {
    let mut request = request(Panel::Load, &[&args.file[..], &args.keys].concat(), &args.common)?;
    described::add(&mut request, &args.described)?;
    require_input(&mut request, "cli.needs.file")?;
    request.declare(Argument::Flag("--partitions"), "a", args.partitions);
    set_client(&mut request, Argument::Flag("--client"), TopicId::A, args.client.as_deref());
    respond(request, &args.common, Checks { expect: None, max_skew: args.max_skew }, args.on.as_ref())
}

pub fn consumers(args: &args::Consumers) -> Result<ExitCode> {
    let mut request = request(Panel::Consumers, &args.files.keys, &args.common)?;
    set_topics(&mut request, &args.topics)?;
    request.declare(Argument::Flag("--consumers"), "members", Some(args.members));
    request.declare(Argument::Flag("--assignor"), "assignor", args.assignor.as_ref());
    if args.joined {
        request.set("join", Join::Keyed.id());
    }
    respond(request, &args.common, Checks::default(), None)
}

pub fn resize(args: &args::Resize) -> Result<ExitCode> {
    let mut request = request(Panel::Change, &args.files.keys, &args.common)?;
    described::add(&mut request, &args.described)?;
    if args.from.client.is_some() && args.client.is_some() {
        return Err(request.words.text("cli.clientTwice").into());
    }
    set_topics(&mut request, std::slice::from_ref(&args.from))?;
    if args.from.client.is_none() {
        set_client(&mut request, Argument::Flag("--client"), TopicId::A, args.client.as_deref());
    }
    request.set("change", args.to);
    respond(request, &args.common, Checks::default(), None)
}

pub fn redis(args: &args::Redis) -> Result<ExitCode> {
    let mut request = request(Panel::Redis, &args.keys, &args.common)?;
    described::add(&mut request, &args.described)?;
    if args.command.is_empty() {
        require_input(&mut request, "cli.needs.command")?;
    } else if let [file] = &args.command[..]
        && Path::new(file).is_file()
    {
        return Err(request.words.with("cli.isFile", &[("given", file)], 1).into());
    } else {
        request.set("redis.command", command_line(&args.command));
        request.set("redis.redact", "");
    }
    request.declare(Argument::Flag("--masters"), "masters", args.masters);
    let families = Some(args.families.join(";")).filter(|families| !families.is_empty());
    if let Some(tag) = args.tag.as_deref().filter(|tag| *tag != "auto" && families.is_some()) {
        return Err(request.words.with("cli.familyAndPart", &[("given", tag)], 1).into());
    }
    if let Some(tag) = args.tag.as_deref().or_else(|| families.as_ref().map(|_| "auto")) {
        request.declare(Argument::Flag("--family"), "redis.families", families);
        request.set("redis.tags", if tag == "none" { "off" } else { "on" });
        let part = Some(tag).filter(|tag| !["auto", "none"].contains(tag));
        request.declare(Argument::Flag("--tag"), "redis.part", part);
    }
    respond(request, &args.common, Checks { expect: None, max_skew: args.max_skew }, None)
}

/// Joins the arguments of a Redis command as `redis-cli` would read them. A single argument is a whole command line.
fn command_line(arguments: &[String]) -> String {
    let is_special = |character: char| character.is_whitespace() || "\"'\\".contains(character);
    let quoted = |argument: &String| {
        if arguments.len() == 1 || !(argument.is_empty() || argument.contains(is_special)) {
            return argument.clone();
        }
        let escaped = argument.replace('\\', r"\\").replace('"', "\\\"").replace('\n', r"\n").replace('\r', r"\r");
        format!("\"{escaped}\"")
    };
    arguments.iter().map(quoted).collect::<Vec<_>>().join(" ")
}

fn request(panel: Panel, files: &[OsString], common: &Common) -> Result<Request> {
    let mut request = Request::new(common.lang);
    request.is_question = true;
    for (field, value) in &common.set {
        request.set(field, value);
    }
    request.set("panel", panel.id());
    for file in files {
        request.add_source(file.clone().into())?;
    }
    Ok(request)
}

/// Without a file or a pattern, falls back to a redirected stdin. Fails with this message if there are no keys at all.
fn require_input(request: &mut Request, message: &str) -> Result {
    if request.sources.is_empty() && !request.sets("patterns") {
        request.sources.extend(Source::redirected());
        if request.sources.is_empty() && !request.sets("shares") {
            return Err(request.words.text(message).into());
        }
    }
    Ok(())
}

fn set_topics(request: &mut Request, topics: &[Topic]) -> Result {
    request.set("topics", topics.len());
    for (id, topic) in (0..).map_while(TopicId::new).zip(topics) {
        let name = topic.name.as_deref().unwrap_or_default();
        if topics[..id.index()].iter().any(|earlier| earlier.name == topic.name) {
            return Err(request.words.with("cli.topicTwice", &[("given", name)], 1).into());
        }
        request.set(id.id(), topic.partitions);
        request.declare(Argument::Flag("NAME"), &format!("{}.name", id.id()), topic.name.as_ref());
        set_client(request, Argument::Client(format!("{name}:{}", topic.partitions)), id, topic.client.as_deref());
    }
    Ok(())
}

fn set_client(request: &mut Request, argument: Argument, topic: TopicId, client: Option<&str>) {
    request.declare(argument, &Setting::Client(topic).field(), client);
    if let Some(client) = client {
        request.set_stock_format(topic, client);
    }
}

fn respond(request: Request, common: &Common, checks: Checks, on: Option<&On>) -> Result<ExitCode> {
    let page = common.open.then(|| open::page(common.page.as_deref(), &request.words)).transpose()?;
    // It is not read unasked, since a script's own stdin may be a pipe that never ends.
    if request.sources.is_empty() && Source::redirected().is_some() {
        terminal::note(&request.words.text("cli.stdinIgnored"));
    }
    let mut answer = Answer::new(request, &common.reading, &common.output, checks)?;
    if let Some(message) = hints::missing(&answer.request, &answer.report) {
        return Err(message.into());
    }
    answer.partition = on.map(|on| PartitionKeys::new(&answer, on)).transpose()?;
    if common.output.csv && Voice::new(&answer.report, &answer.request.words).tables().is_empty() {
        return Err(answer.request.words.text("cli.needs.rows").into());
    }
    let status = answer.print(&common.output)?;
    if let Some(page) = page {
        let words = &answer.request.words;
        answer.scenario.view.lang = common.lang;
        let file = open::save_privately(&open::fill(&page, &answer.scenario, words)?)?;
        terminal::info(&file.display().to_string());
        open::browse(&file, words)?;
    }
    Ok(status)
}
