//! `copartition plan`: recommends a partition count.

use std::process::ExitCode;

use copartition::report::Origin;
use copartition::scenario::{Panel, Setting};

use super::answer;
use crate::Result;
use crate::args::Plan;
use crate::input::files::Files;
use crate::input::request::Request;

pub fn run(args: &Plan) -> Result<ExitCode> {
    answer::respond(request(args)?, &args.answer, assume_new_topic)
}

pub(super) fn request(args: &Plan) -> Result<Request> {
    let mut request = Request::of_command(&args.answer.given.scenario)?;
    request.set_panel("plan", Panel::Plan.id());
    request.set_flag("--stable-keys", "plan.keys", args.stable_keys.then_some("stable"));
    request.set_flag("--rate", "rate", args.rates.rate);
    request.set_flag("--capacity", "capacity", args.rates.capacity);
    request.extra_columns.clone_from(&args.compare_key);
    // A link or preset is a whole scenario. Otherwise nothing is taken from the built-in example.
    if !request.builder.has_link() {
        request.set_default("rows", "");
        if !request.implies_several_topics() && request.sources.len() < 2 {
            request.set_default("topics", 1);
        }
    }
    Ok(request)
}

/// The topic is new unless an argument, records or cluster output show that it has partitions.
fn assume_new_topic(request: &mut Request, files: &Files) -> Result {
    let settings = request.builder.settings();
    let topic = settings.change.topic();
    if request.builder.has_link() || request.sets(&topic.id()) || request.sets(&format!("{}.seen", topic.id())) {
        return Ok(());
    }
    let is_observed = (files.has_records || !settings.observed.is_empty()) && {
        let (scenario, report) = files.report(request, 0)?;
        !scenario.seen[topic.index()].is_empty() || report.origin(Setting::Partitions(topic)) != Origin::Assumed
    };
    if !is_observed {
        request.set_default("plan.topic", "new");
    }
    Ok(())
}
