//! Builds the scenario and its report from the command line and the input files.

use std::rc::Rc;

use copartition::input::Rows;
use copartition::report::{Report, report_listing};
use copartition::say::{Voice, Words};
use copartition::scenario::{Given, Issue, Panel, Scenario, TopicId, link};

use crate::asked::Asked;
use crate::classify::{self, Class};
use crate::input::Source;
use crate::keys::{self, Records};
use crate::packed::Inside;
use crate::{Result, args, assumed, own, records, terminal};

/// What stands in for a setting that the command line does not give.
#[derive(Clone, Copy, PartialEq)]
pub enum Defaults {
    /// The example's value. JSON, CSV and exit statuses were released that way.
    Example,
    /// Nothing: the answer asks for the value or names its assumption.
    None,
}

/// The files of keys and records. Cluster output is in the link instead.
pub struct Input {
    files: Vec<Records>,
    has_cluster_output: bool,
}

/// Reads all input, and adds the settings that it implies to `asked`.
pub fn input(asked: &mut Asked, args: &args::Given) -> Result<Input> {
    // Fail on a mistyped setting before waiting for input.
    let mut issues = link::read(&asked.link, None).1;
    issues.retain(|issue| !matches!(issue.code, "no-column" | "rows-not-in-link" | "seen-not-in-link"));
    asked.refuse(&issues, &[])?;

    let is_bare = asked.link == "v1:";
    let (mut files, mut outputs) = (Vec::new(), String::new());
    for source in &asked.sources.clone() {
        let mut add = || -> Result {
            let mut file = Inside::of(source.open(Some(&asked.words))?, &asked.words)?;
            match classify::file(&mut file, asked, args)? {
                Class::Fields(fields) => outputs += &(fields + "&"),
                Class::Rows(rows) => files.push(read(file, rows, source, files.is_empty(), asked, args)?),
            }
            Ok(())
        };
        add().map_err(|error| source.about(error))?;
    }
    // In front, so that the command line wins.
    asked.link.insert_str("v1:".len(), &outputs);
    adopt_records(asked, &files, is_bare && outputs.is_empty())?;
    if files.len() > 1 {
        terminal::note(&asked.words.text("cli.severalFiles"));
    }
    Ok(Input { files, has_cluster_output: !outputs.is_empty() })
}

impl Input {
    fn scenario(&self, asked: &Asked, defaults: Defaults) -> Result<(Scenario, Vec<Issue>)> {
        if defaults == Defaults::None && own::applies(asked) {
            let counted = self.files.first().and_then(|file| file.keys.counted());
            let link = own::link(asked, counted.map(|header| link::read(header, None).0.topic_count()));
            let (mut own, issues) = scenario(&link, asked, &self.files)?;
            own.assumed.extend(records::lower_bounds(asked, &own));
            return Ok((own, issues));
        }
        let (mut complete, issues) = scenario(&asked.link, asked, &self.files)?;
        if defaults == Defaults::None && !self.files.is_empty() && complete.observed.is_empty() && !complete.is_own {
            complete.assumed = assumed::left_from_example(asked, &complete);
        }
        Ok((complete, issues))
    }

    /// Reports on the input, with `listed` rows per list.
    pub fn report(&self, asked: &Asked, defaults: Defaults, listed: usize) -> Result<(Scenario, Report)> {
        let (mut scenario, issues) = self.scenario(asked, defaults)?;
        let mut report = report_listing(&scenario, issues.clone(), listed);
        // The output selected the panel before the records were read, and they can show a more serious problem.
        let worst =
            report.observed.as_ref().and_then(|observed| observed.findings.first()).filter(|first| first.tone == "off");
        if let Some(panel) = worst.and_then(|first| Panel::from_id(first.panel))
            && panel != report.panel()
            && self.has_cluster_output
            && !self.files.is_empty()
            && !asked.sets("panel")
        {
            scenario.view.panel = panel;
            report = report_listing(&scenario, issues.clone(), listed);
        }
        if report.answer.tone != "off"
            && report.observed.is_some()
            && report.evidence.a.is_some()
            && !asked.sets("panel")
        {
            let mut other = scenario.clone();
            other.view.panel = Panel::Producer;
            let of_records = report_listing(&other, issues, listed);
            if of_records.answer.tone == "off" {
                return Ok((other, of_records));
            }
        }
        Ok((scenario, report))
    }

    /// Prints the warnings about the input to stderr. With `is_strict`, any warning is an error.
    pub fn warn(&self, report: &Report, words: &Words, is_strict: bool) -> Result {
        let mut has_warnings = self.files.iter().any(|file| file.has_warnings);
        for issue in report.issues.iter().filter(|issue| issue.field.ends_with(".format")) {
            let values = [("given", &*issue.given), ("n", &words.count(issue.count))];
            let message = words.with(&format!("issue.{}", issue.code), &values, issue.count);
            terminal::warning(&format!("{}: {message}", issue.field));
            has_warnings = true;
        }
        if report.observed.as_ref().is_some_and(|observed| observed.is_incomplete()) {
            terminal::warning(&Voice::new(report, words).assumptions().plain());
            has_warnings = true;
        }
        if !self.files.is_empty() && report.keys.distinct == 0 && report.keys.left_out > 0 {
            return Err(words.text("cli.allKeysRejected").into());
        }
        if is_strict && has_warnings {
            return Err(words.text("cli.strict").into());
        }
        Ok(())
    }
}

/// Records with partitions replace the example's topics, unless a link or a preset describes the topics.
fn adopt_records(asked: &mut Asked, files: &[Records], is_bare: bool) -> Result {
    let evaluate = |asked: &Asked| -> Result<Report> {
        Ok(report_listing(&scenario(&asked.link, asked, files)?.0, Vec::new(), 0))
    };
    let has_topics =
        || report_listing(&asked.settings(), Vec::new(), 0).observed.is_some_and(|found| !found.topics.is_empty());
    if files.first().is_none_or(|file| file.observed.is_none()) || asked.has_scenario {
        return Ok(());
    }
    // Cluster output has the topics' names and partition counts, but may leave their clients open.
    if has_topics() {
        let report = evaluate(asked)?;
        records::set_clients(asked, &report, |field| report.settings.assumed.iter().any(|assumed| assumed == field));
        return Ok(());
    }
    records::set_topics(asked, &files.iter().map(|file| file.topic.clone()).collect::<Vec<_>>());
    records::set_counts(asked, &evaluate(asked)?);
    // A producer is identified for the topic's partition count.
    records::set_clients(asked, &evaluate(asked)?, |_| true);
    records::mark_unknown(asked, files.len());
    if is_bare {
        records::set_panel(asked);
    }
    Ok(())
}

fn read(
    file: Inside,
    rows: Rows,
    source: &Source,
    is_first: bool,
    asked: &mut Asked,
    args: &args::Given,
) -> Result<Records> {
    if rows.is_redis && asked.link == "v1:" && (*source != Source::Stdin || rows.extracted.is_some()) {
        terminal::note(&source.about(asked.words.text("cli.observed.redisKeys")));
        asked.link += "topics=1&panel=redis";
    }
    let file = match &rows.extracted {
        Some(text) => Inside::of(text.as_bytes(), &asked.words)?,
        None => file,
    };
    let records = Records { topic: rows.topic, ..keys::read(file, source, is_first, asked, args)? };
    if !is_first && records.observed.is_none() {
        return Err(asked.words.text("cli.noPartitions").into());
    }
    Ok(records)
}

/// The first file supplies the keys. Each file supplies the observed partitions of the topic at its position.
fn scenario(link: &str, asked: &Asked, files: &[Records]) -> Result<(Scenario, Vec<Issue>)> {
    if files.len() > asked.settings().topic_count() {
        return Err(asked.words.with("cli.tooManyFiles", &[("n", &files.len().to_string())], 1).into());
    }
    let observed = |index: usize| files.get(index)?.observed.clone();
    let given =
        Given { rows: files.first().map(|file| (Rc::clone(&file.keys), Vec::new())), seen: [0, 1].map(observed) };
    let (scenario, issues) = if let Some(counted) = files.first().and_then(|file| file.keys.counted()) {
        // A table of partition counts holds only for the settings in its header, so any change to them becomes an issue.
        let link = format!("{counted}&{}", link.trim_start_matches("v1:"));
        link::read_beside(&link, &given, Some(&link::read_beside(counted, &given, None).0))
    } else {
        let topics = (0..files.len()).filter(|index| observed(*index).is_some()).filter_map(TopicId::new);
        let mut link = topics.fold(link.to_owned(), |link, id| format!("{link}&{}.seen=*", id.id()));
        if let Some(format) = files.first().and_then(|file| file.format) {
            let settings = asked.settings();
            let fields = settings.topics().map(|(id, _)| format!("{}.format", id.id()));
            link.extend(fields.filter(|field| !asked.sets(field)).map(|field| format!("&{field}={}", format.id())));
        }
        link::read_all(&link, &given, &(2..files.len()).map(observed).collect::<Vec<_>>(), None)
    };
    asked.refuse(&issues, scenario.data.columns())?;
    Ok((scenario, issues))
}
