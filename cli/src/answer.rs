//! The main job: what the page says of a scenario, for a terminal, a file or a program.

use std::io::Write as _;
use std::process::ExitCode;

use copartition::report::{MAX_ROWS, Report, report_listing};
use copartition::say::{Block, SaidFix, SaidLight, SaidTable, SaidVerdict, Text, Voice};
use copartition::scenario::{Join, Panel, Scenario, TopicId};

use crate::asked::Asked;
use crate::load::{self, Defaults};
use crate::panel::{self, Subject};
use crate::terminal::{self, BOLD, GREEN, PLAIN, RED, YELLOW, escape, styled};
use crate::{Result, args, assumed, check, export, ignore_broken_pipe, observed, table};

/// Prints the answer. The exit status is the result of `--expect` and `--max-skew`.
pub fn run(args: &args::Answer) -> Result<ExitCode> {
    respond(Asked::new(&args.given.scenario)?, args)
}

/// The same for a question that a subcommand has put together.
pub fn respond(mut asked: Asked, args: &args::Answer) -> Result<ExitCode> {
    if args.expect.is_some() && asked.settings().is_single() {
        return Err(asked.words.text("cli.expectOneTopic").into());
    }
    let input = load::input(&mut asked, &args.given)?;
    let defaults = if args.json || args.csv { Defaults::Example } else { Defaults::None };
    let (mut scenario, mut report) = input.report(&asked, defaults, if args.json { usize::MAX } else { MAX_ROWS })?;
    input.warn(&report, &asked.words, args.given.strict)?;
    print_notes(&asked, &scenario, &report, defaults);
    let failures = check::failures(&input, &asked, args)?;
    if args.expect.is_some() {
        check::declare_join(&asked, &mut scenario, &mut report, MAX_ROWS);
    }
    if defaults == Defaults::None && !asked.sets("pair") && report.missing.is_empty() {
        compare_outlier(&mut scenario, &mut report);
    }
    ignore_broken_pipe(print(args, &scenario, &report, &asked))?;
    for message in &failures {
        terminal::error(message);
    }
    Ok(ExitCode::from(u8::from(!failures.is_empty())))
}

/// Says on stderr what the output itself does not.
fn print_notes(asked: &Asked, scenario: &Scenario, report: &Report, defaults: Defaults) {
    if report.observed.is_some() {
        observed::print_choices(report, &asked.words);
    } else if !asked.sources.is_empty() && !scenario.data.is_empty() {
        if defaults == Defaults::Example {
            assumed::note_example_values(asked, scenario, report);
        }
        assumed::note_contradictions(asked, report);
    } else if report.is_single()
        && report.settings.example_keys
        && panel::subject(report.panel()) != Subject::Redis
        && asked.sets("a")
    {
        terminal::note(&asked.words.text("cli.assumedKeys"));
    }
}

/// What to add to the command line for an answer, or for a fuller one.
fn hints(asked: &Asked, scenario: &Scenario, report: &Report) -> Vec<String> {
    let words = &asked.words;
    if !scenario.is_own {
        return Vec::from_iter((!asked.has_scenario).then(|| words.text("cli.own.example")));
    }
    let mut hints = Vec::new();
    if report.observations().is_some() {
        return hints;
    }
    let keys = report.keys.distinct;
    if !report.missing.is_empty() && keys > 0 {
        hints.push(words.with("cli.own.read", &[("n", &words.count(keys))], keys));
    }
    hints.extend(assumed::wanted(asked, report).map(|flags| words.with("cli.own.add", &[("flags", &flags)], 1)));
    let others = [
        (report.answer.id == "no-keys" && asked.sources.is_empty(), "cli.own.keys"),
        (report.panel() == Panel::Change && scenario.change.count.is_none(), "cli.own.change"),
        (!report.is_single() && scenario.join == Join::None && !asked.sets("join"), "cli.own.join"),
    ];
    hints.extend(others.into_iter().filter(|(applies, _)| *applies).map(|(_, id)| words.text(id)));
    hints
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
    let table = table.filter(|table| !table.rows.is_empty());
    let voice = Voice::new(report, words).with_whole_names();
    let hints = hints(asked, scenario, report).join(" ");
    let text = if args.markdown {
        let hints = if hints.is_empty() { hints } else { format!("\n{hints}\n") };
        escape(&(voice.markdown("", table.as_ref()) + &hints))
    } else {
        text(&voice, table.as_ref(), args.rows, &hints)
    };
    Ok(anstream::stdout().write_all(text.as_bytes())?)
}

/// Sentence, rules, table and fixes.
pub fn text(voice: &Voice, table: Option<&SaidTable>, rows: usize, hints: &str) -> String {
    let sentence = voice.sentence();
    let verdict = voice.verdict();
    let SaidVerdict { tone, lights, heading, advice, next, .. } = &verdict;
    let style = match *tone {
        "on" => GREEN,
        "luck" => YELLOW,
        "off" => RED,
        _ => PLAIN,
    }
    .bold();
    let mut out = styled(style, &sentence.lead.plain()) + "\n";
    let why = Text::join([sentence.printed_settings(), sentence.printed_explanation(), voice.assumptions()]);
    if !why.is_empty() {
        out += &format!("{}\n", escape(&why.plain()));
    }
    if !hints.is_empty() {
        out += &format!("{hints}\n");
    }
    for finding in voice.other_findings() {
        out += &format!("- {}\n", escape(&finding.plain()));
    }
    let overviews: &[&str] = match verdict.id {
        "hot-tag" | "uneven-masters" | "even-masters" if voice.tables().contains(&"redis-keys") => {
            &["masters", "redis-hot-tags"]
        }
        _ => &["topics", "load-candidates"],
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
    for further in voice.tables().iter().skip(1).filter_map(|id| voice.part_of_table(id, 0..rows)) {
        if further.id == "trace-states" {
            // Only the caption names the compared key.
            out += &format!("\n{}\n{}", escape(&further.caption.plain()), table::text(&further));
        } else if is_extracted(&further) {
            out += &format!("\n{}", table::text(&further));
        }
    }
    out += &plan_details(voice);
    // Alone, an imperative title would read as a recommendation.
    let prefix = if verdict.is_what_if { format!("{heading}: ") } else { String::new() };
    for SaidFix { title, command, not, .. } in verdict.ranked() {
        let lines: String = command.lines().map(|line| format!("  {line}\n")).collect();
        out += &format!("\n{}\n{}\n", styled(BOLD, &format!("{prefix}{title}")), escape(&(lines + not)));
    }
    for line in advice.iter().chain(next.iter().map(|next| &next.text)) {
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
