//! The main job: what the page says of a scenario, for a terminal, a file or a program.

use std::io::Write as _;
use std::process::ExitCode;

use copartition::report::{MAX_ROWS, Report, evidence::Found, report_listing};
use copartition::say::{Block, SaidFix, SaidLight, SaidTable, SaidVerdict, Sentence, Text, Voice, Words};
use copartition::scenario::{Join, Scenario, TopicId};

use crate::asked::Asked;
use crate::panel::{self, Subject};
use crate::terminal::{self, BOLD, GREEN, PLAIN, RED, YELLOW, escape, styled};
use crate::{Result, args, assumed, export, ignore_broken_pipe, load, observed, table};

/// Prints the answer. The exit status is the result of `--expect` and `--max-skew`.
pub fn run(args: &args::Answer) -> Result<ExitCode> {
    respond(Asked::new(&args.given.scenario)?, args)
}

/// The same for a question that a subcommand has put together.
pub fn respond(mut asked: Asked, args: &args::Answer) -> Result<ExitCode> {
    if args.expect.is_some() && asked.settings().is_single() {
        return Err(asked.words.text("cli.expectOneTopic").into());
    }
    let (mut scenario, mut report) =
        load::report(&mut asked, &args.given, if args.json { usize::MAX } else { MAX_ROWS })?;
    if !asked.sources.is_empty() && !scenario.data.is_empty() && report.observed.is_none() {
        assumed::print(&asked, &scenario, &report);
    } else if report.is_single()
        && report.settings.example_keys
        && report.observed.is_none()
        && panel::subject(report.panel()) != Subject::Redis
        && asked.sets("a")
    {
        terminal::note(&asked.words.text("cli.assumedKeys"));
    }
    if let Some(id) = args.expect.and_then(|_| missing_for_check(&report, &asked)) {
        return Err(asked.words.text(id).into());
    }
    // The check declares that the observed topics are joined.
    if args.expect.is_some() && report.observed.is_some() && !asked.sets("join") {
        scenario.join = Join::Keyed;
        report = report_listing(&scenario, Vec::new(), MAX_ROWS);
    }
    observed::print_choices(&report, &asked.words);
    let skewed =
        args.max_skew.map(|limit| observed::check_skew(limit, &scenario, &report, &asked.words)).transpose()?.flatten();
    if !args.json && !args.csv && !asked.sets("pair") {
        compare_outlier(&mut scenario, &mut report);
    }
    ignore_broken_pipe(print(args, &scenario, &report, &asked))?;
    let failed = args.expect.map(|_| failed_checks(&report, &asked.words)).unwrap_or_default();
    if let Some(message) = &skewed {
        terminal::error(message);
    }
    if failed.is_empty() {
        return Ok(ExitCode::from(u8::from(skewed.is_some())));
    }
    terminal::error(&asked.words.with("cli.notAsExpected", &[("rules", &failed.join(", "))], 1));
    Ok(ExitCode::from(1))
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
    observed.filter(|found| found.has_unknown_library() && !asked.sets("a.client")).map(|_| "cli.observed.expectClient")
}

/// Makes a topic that differs one of the compared pair, so that the output includes its fix.
fn compare_outlier(scenario: &mut Scenario, report: &mut Report) {
    let is_about_pair = panel::subject(report.panel()) == Subject::Pair && !report.keys.counted;
    let Some(pair) = report.outlier_pair().filter(|_| is_about_pair) else { return };
    let pair: Vec<_> = pair.iter().filter_map(|topic| TopicId::from_id(topic.id)).collect();
    let others = scenario.topics().map(|(id, _)| id).filter(|id| !pair.contains(id)).collect();
    scenario.rearrange(&[pair, others].concat());
    scenario.choose(None, &mut Vec::new());
    *report = report_listing(scenario, Vec::new(), MAX_ROWS);
}

fn print(args: &args::Answer, scenario: &Scenario, report: &Report, asked: &Asked) -> Result {
    let words = &asked.words;
    if args.json {
        return Ok(export::json(report)?);
    }
    if args.csv {
        return Ok(export::csv(scenario, report, words)?);
    }
    // The table has a report of its own, with as many rows as were asked for.
    let listed = report_listing(scenario, Vec::new(), args.rows);
    let tables = Voice::new(&listed, words).with_whole_names();
    let table =
        panel::summary_table(report.panel()).map_or_else(|| tables.first_table(args.rows), |id| tables.table(id));
    // The example's keys have nothing to do with the user's Redis command.
    let is_unrelated = |table: &SaidTable| {
        table.id == "redis" && !report.redis.command.standard && report.settings.example_keys && !asked.has_scenario
    };
    let table = table.filter(|table| !table.rows.is_empty() && !is_unrelated(table));
    let voice = Voice::new(report, words).with_whole_names();
    let text = if args.markdown {
        escape(&voice.markdown("", table.as_ref()))
    } else {
        text(&voice, table.as_ref(), args.rows, asked)
    };
    Ok(anstream::stdout().write_all(text.as_bytes())?)
}

/// The co-partitioning requirements that the join needs and the topics do not meet. They do not depend on the keys.
fn failed_checks(report: &Report, words: &Words) -> Vec<String> {
    let name = |id: &str| words.text(&format!("rule.{id}"));
    let needed = || report.verdict.lights.iter().filter(|light| light.id != "consumers" && light.needed);
    if report.topics.is_empty() {
        return needed().filter(|light| !light.on).map(|light| name(light.id)).collect();
    }
    let outliers = report.topics.iter().filter_map(|topic| {
        let failed: Vec<_> =
            needed().filter(|light| topic.differs.contains(&light.id)).map(|light| name(light.id)).collect();
        (!failed.is_empty()).then(|| format!("{} ({})", topic.name, failed.join(", ")))
    });
    outliers.collect()
}

/// Sentence, rules, table and fixes.
fn text(voice: &Voice, table: Option<&SaidTable>, rows: usize, asked: &Asked) -> String {
    let Sentence { counts, lead, rest } = voice.sentence();
    let verdict = voice.verdict();
    let SaidVerdict { tone, lights, advice, next, .. } = &verdict;
    let style = match *tone {
        "on" => GREEN,
        "luck" => YELLOW,
        "off" => RED,
        _ => PLAIN,
    }
    .bold();
    let mut out = styled(style, &lead.plain()) + "\n";
    let why = Text::join([counts, rest, voice.assumptions()]);
    if !why.is_empty() {
        out += &format!("{}\n", escape(&why.plain()));
    }
    for finding in voice.other_findings() {
        out += &format!("- {}\n", escape(&finding.plain()));
    }
    let overviews: &[&str] = match verdict.id {
        "hot-tag" | "uneven-masters" | "even-masters" if voice.tables().contains(&"redis-keys") => {
            &["masters", "redis-hot-tags"]
        }
        _ => &["topics"],
    };
    for overview in overviews.iter().filter_map(|id| voice.table(id)).filter(|table| !table.rows.is_empty()) {
        out += "\n";
        out += &table::text(&overview);
    }
    if !lights.is_empty() {
        out += "\n";
        out += &rules(lights);
    }
    if let Some(table) = table {
        out += "\n";
        out += &table::text(table);
    }
    let is_extracted = |table: &SaidTable| table.columns.first().is_some_and(|column| column.id == "extracted");
    for extracted in
        voice.tables().iter().skip(1).filter_map(|id| voice.part_of_table(id, 0..rows)).filter(is_extracted)
    {
        out += "\n";
        out += &table::text(&extracted);
    }
    out += &plan_details(voice);
    for SaidFix { title, command, not, .. } in verdict.ranked() {
        let lines: String = command.lines().map(|line| format!("  {line}\n")).collect();
        out += &format!("\n{}\n{}\n", styled(BOLD, title), escape(&(lines + not)));
    }
    // A finding about the example's consumer group says nothing about the user's.
    let has_group = asked.sources.is_empty() || asked.sets("members");
    let others = next.iter().filter(|next| has_group || next.panel != "consumers").map(|next| &next.text);
    for line in advice.iter().chain(others) {
        out += &format!("\n{}\n", escape(line));
    }
    out
}

/// A line for each rule: whether it holds, what both sides have, and what follows.
fn rules(lights: &[SaidLight]) -> String {
    let width = |text: fn(&SaidLight) -> &str| lights.iter().map(|light| table::width(text(light))).max().unwrap_or(0);
    let (labels, values) = (width(|light| &light.label), width(|light| &light.value));
    let line = |light: &SaidLight| {
        let (sign, style) = match light.state {
            "on" => ("✓", GREEN),
            "off" => ("✗", RED),
            _ => ("–", PLAIN),
        };
        let (label, value) = (table::padded(&light.label, labels), table::padded(&light.value, values));
        styled(style, sign) + &escape(&format!(" {label}  {value}  {}\n", light.reason))
    };
    lights.iter().map(line).collect()
}

/// The alternatives and assumptions of a plan; empty for any other report.
fn plan_details(voice: &Voice) -> String {
    let mut out = String::new();
    if let Some(mut options) = voice.table("plan-options").filter(|table| !table.rows.is_empty()) {
        // The last column holds the page's buttons.
        options.columns.pop();
        out += &format!("\n{}", table::text(&options));
    }
    for block in voice.notes().into_iter().filter(|note| note.id == "plan").flat_map(|note| note.body) {
        if let Block::Paragraph { text } = block {
            out += &format!("\n{}\n", escape(&text.plain()));
        }
    }
    out
}
