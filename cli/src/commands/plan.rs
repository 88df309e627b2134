//! `copartition plan`: recommends a partition count.

use std::process::ExitCode;

use copartition::scenario::Panel;

use super::answer;
use crate::Result;
use crate::args::Plan;
use crate::input::request::Request;

pub fn run(args: &Plan) -> Result<ExitCode> {
    let mut request = Request::of(&args.answer.given.scenario)?;
    // A link or preset is a whole scenario. Otherwise nothing is taken from the built-in example.
    let is_unset = |name| !request.builder.has_link() && !request.sets(name);
    let is_single = is_unset("topics") && request.builder.other_topic().is_none() && request.sources.len() < 2;
    let is_new = is_unset(request.builder.settings().change.topic().id()) && is_unset("plan.topic");
    let fields = [
        ("panel", Some(Panel::Plan.id().into())),
        ("topics", is_single.then(|| "1".into())),
        ("plan.topic", is_new.then(|| "new".into())),
        ("rows", is_unset("rows").then(String::new)),
        ("plan.keys", args.stable_keys.then(|| "stable".into())),
        ("rate", args.rate.map(|rate| rate.to_string())),
        ("capacity", args.capacity.map(|capacity| capacity.to_string())),
    ];
    for (field, value) in fields {
        if let Some(value) = value {
            request.set(field, value);
        }
    }
    request.extra_columns.clone_from(&args.compare_key);
    answer::respond(request, &args.answer)
}
