//! `--expect` and `--max-skew`, which decide the exit status.

use copartition::report::{Report, evidence::Found, report_listing};
use copartition::say::{Sentence, Text, Voice, Words};
use copartition::scenario::{Join, Panel, Scenario};

use crate::asked::Asked;
use crate::load::{Defaults, Input};
use crate::{Result, args, assumed, observed, terminal};

/// A message for each check that fails. As released, the checks use the example's value for a setting that was not given.
pub fn failures(input: &Input, asked: &Asked, args: &args::Answer) -> Result<Vec<String>> {
    let mut failures = Vec::new();
    if args.expect.is_none() && args.max_skew.is_none() {
        return Ok(failures);
    }
    let (mut scenario, mut report) = input.report(asked, Defaults::Example, 0)?;
    if let Some(limit) = args.max_skew {
        failures.extend(observed::check_skew(limit, &scenario, &report, &asked.words)?);
    }
    if args.expect.is_some() {
        declare_join(asked, &mut scenario, &mut report, 0);
        // The verdict on two samples needs no setting.
        if report.evidence.join.is_none()
            && let Some(id) = missing_for_check(&report, asked)
        {
            return Err(asked.words.text(id).into());
        }
        if report.verdict.id == "undecided" {
            let Sentence { lead, rest, .. } = Voice::new(&report, &asked.words).sentence_of(Panel::Producer.id());
            return Err(Text::join([lead, rest]).plain().into());
        }
        warn_of_assumptions(input, asked, args.given.strict)?;
        let failed = failed_checks(&report, &asked.words);
        if !failed.is_empty() {
            failures.push(asked.words.with("cli.notAsExpected", &[("rules", &failed.join(", "))], 1));
        }
    }
    Ok(failures)
}

/// `--expect` declares that the topics are joined by key, unless the user says otherwise.
pub fn declare_join(asked: &Asked, scenario: &mut Scenario, report: &mut Report, listed: usize) {
    let is_open = !asked.sets("join") && (report.observed.is_some() || !asked.has_scenario);
    if is_open && scenario.join != Join::Keyed {
        scenario.join = Join::Keyed;
        *report = report_listing(scenario, Vec::new(), listed);
    }
}

/// Warns if the result of `--expect` depends on a value that was not given. With `is_strict`, that is an error.
fn warn_of_assumptions(input: &Input, asked: &Asked, is_strict: bool) -> Result {
    let (mut scenario, mut report) = input.report(asked, Defaults::None, 0)?;
    declare_join(asked, &mut scenario, &mut report, 0);
    // The check is Mapping's verdict on the settings, whichever panel or cluster output is shown.
    scenario.view.panel = Panel::Mapping;
    scenario.observed = std::rc::Rc::default();
    let verdict = report_listing(&scenario, Vec::new(), 0);
    let flags = if verdict.is_single() {
        Some("--b N --b-client ID".into())
    } else {
        assumed::wanted(asked, &verdict).filter(|_| !verdict.missing.is_empty())
    };
    let Some(flags) = flags else { return Ok(()) };
    let message = asked.words.with("cli.expectAssumes", &[("flags", &flags)], 1);
    if is_strict {
        return Err(message.into());
    }
    terminal::warning(&message);
    Ok(())
}

/// The id of a message that says what `--expect` needs and the input does not have.
fn missing_for_check(report: &Report, asked: &Asked) -> Option<&'static str> {
    let observed = report.observed.as_deref();
    let is_open =
        |id: &str, found: &Option<Found>| found.is_some() && report.settings.assumed.iter().any(|field| field == id);
    if report.is_single()
        || is_open("a", &report.evidence.a)
        || is_open("b", &report.evidence.b)
        || observed.is_some_and(|found| found.topics.iter().any(|topic| topic.partitions.is_none()))
    {
        return Some("cli.observed.expect");
    }
    observed
        .filter(|found| (found.has_unknown_library() || found.has_unread_config()) && !asked.sets("a.client"))
        .map(|_| "cli.observed.expectClient")
}

/// The co-partitioning requirements that the join needs and the topics do not meet.
fn failed_checks(report: &Report, words: &Words) -> Vec<String> {
    let name = |id: &str| words.text(&format!("rule.{id}"));
    let needed = || report.verdict.lights.iter().filter(|light| light.id != "consumers" && light.needed);
    let failed = needed().filter(|light| !light.on).map(|light| name(light.id)).collect::<Vec<_>>();
    let outliers = report.topics.iter().filter_map(|topic| {
        let failed: Vec<_> =
            needed().filter(|light| topic.differs.contains(&light.id)).map(|light| name(light.id)).collect();
        (!failed.is_empty()).then(|| format!("{} ({})", topic.name, failed.join(", ")))
    });
    let outliers: Vec<_> = outliers.collect();
    if outliers.is_empty() || report.verdict.id == "aligned" { failed } else { outliers }
}
