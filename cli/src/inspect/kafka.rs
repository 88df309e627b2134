//! The inspection of named topics, of a consumer group, or of a whole Kafka cluster.

use std::time::Duration;

use copartition::input::snapshot::Group;
use copartition::report::{Report, report};
use copartition::say::Words;
use copartition::scenario::{MAX_TOPICS, Scenario, is_topic_name};
use copartition::survey::{self, Join, JoinVerdict, Topic};
use copartition_inspect::kafka::{Cluster, Request};
use indicatif::ProgressIterator;
use regex::bytes::RegexBuilder;
use serde_json::{Value, json};

use super::document::{Document, MAX_ROWS};
use super::{Inspection, collect, settings, wording};
use crate::Result;
use crate::args::Inspect;
use crate::terminal::{GREEN, PLAIN, RED};

const RECORDS_PER_PARTITION: u64 = 200;
const GROUP_SECONDS: u64 = 10;
/// The topics of a whole cluster that the page gets.
const OPENED_TOPICS: usize = 10;

/// Two compared topics.
struct Pair<'a> {
    topics: [&'a Topic; 2],
    join: Join,
}

struct Survey<'a> {
    topics: &'a [Topic],
    group: Option<Group>,
    /// Whether the user says that the topics are joined.
    is_join: bool,
    /// Whether the topics were neither named nor those of a group.
    is_overview: bool,
    /// Worst first: every pair of a join, and otherwise those that place shared keys differently.
    pairs: Vec<Pair<'a>>,
}

pub fn inspect(args: &Inspect, words: &Words) -> Result<Inspection> {
    let records = args.records.unwrap_or(RECORDS_PER_PARTITION);
    let Cluster { topics, group, has_policies, gaps } = read(args, records, words)?;
    if topics.is_empty() {
        return Err(gaps
            .first()
            .map_or_else(|| words.text("cli.inspect.noTopics"), |gap| wording::gap(gap, words))
            .into());
    }
    let mut topics: Vec<_> =
        topics.into_iter().progress().map(|(offsets, records)| Topic::new(offsets, &records)).collect();
    if args.targets.is_empty() {
        let skew = |topic: &Topic| topic.skew().unwrap_or(0.0);
        let severity = |topic: &Topic| (topic.problems().len(), topic.sample.scattered_keys > 0);
        topics.sort_by(|a, b| severity(b).cmp(&severity(a)).then(skew(b).total_cmp(&skew(a))));
    }
    let is_join = args.targets.len() > 1 || args.expect.is_some();
    let is_overview = args.targets.is_empty() && group.is_none();
    let survey =
        Survey { topics: &topics, group, is_join, is_overview, pairs: pairs(&topics, is_join, gaps.is_empty()) };
    let scenario = survey.scenario();
    let report = report(&scenario, Vec::new());
    let mut document = Document::new(args.markdown);
    survey.describe(&report, &mut document, words);
    document.paragraph(&wording::method(&topics, records, survey.group.as_ref(), has_policies, words));
    Ok(Inspection { document, scenario, report, details: survey.json(), gaps, failures: survey.failures(args, words) })
}

fn read(args: &Inspect, records: u64, words: &Words) -> Result<Cluster> {
    let is_repeated = |(index, name)| args.targets[..index].contains(name);
    if !args.targets.iter().all(|name| is_topic_name(name)) || args.targets.iter().enumerate().any(is_repeated) {
        return Err(words.text("cli.inspect.notATopic").into());
    }
    let settings = settings::read(args, words)?;
    let pattern = RegexBuilder::new(args.pattern.as_deref().unwrap_or_default()).unicode(false).build();
    let pattern = pattern.map_err(|_| words.text("cli.inspect.notAPattern"))?;
    let group = args.group.as_deref();
    let with_internal = args.internal || group.is_some();
    let filter = |name: &str| (with_internal || !name.starts_with('_')) && pattern.is_match(name.as_bytes());
    let period = Duration::from_secs(args.period.or(group.map(|_| GROUP_SECONDS)).unwrap_or(0));
    let request = Request { topics: &args.targets, filter: &filter, group, period };
    collect(args, records, words, |run| copartition_inspect::kafka::read(&settings, &request, run))
}

fn pairs(topics: &[Topic], is_join: bool, is_complete: bool) -> Vec<Pair<'_>> {
    let all = topics.iter().enumerate().flat_map(|(index, a)| topics[index + 1..].iter().map(move |b| [a, b]));
    let all = all.map(|[a, b]| Pair { topics: [a, b], join: Join::of(a, b, is_complete) });
    let mut pairs: Vec<_> = all.filter(|pair| is_join || pair.join.splits_shared_keys()).collect();
    pairs.sort_by_key(|pair| (pair.join.verdict, std::cmp::Reverse(pair.join.apart)));
    pairs
}

impl Survey<'_> {
    /// The pair that decides a join.
    fn worst_pair(&self) -> Option<&Pair<'_>> {
        self.pairs.first().filter(|_| self.is_join)
    }

    fn scenario(&self) -> Scenario {
        let limit = if self.is_overview { OPENED_TOPICS } else { MAX_TOPICS };
        let topics: Vec<_> = self.topics.iter().take(limit).collect();
        let fields = match (self.group.is_some(), self.is_join) {
            (true, true) => "panel=consumers&join=keyed",
            (true, false) => "panel=consumers",
            (false, true) => "panel=producer&join=keyed",
            (false, false) => "panel=load",
        };
        survey::scenario(&topics, self.group.as_ref(), fields)
    }

    fn describe(&self, report: &Report, document: &mut Document, words: &Words) {
        if self.group.is_some() {
            document.report(report, MAX_ROWS, words);
        }
        let pairs: Vec<_> = self.pairs.iter().map(|pair| wording::pair(pair.topics, &pair.join, words)).collect();
        if let Some(Pair { join, .. }) = self.worst_pair() {
            let (style, id) = match join.verdict {
                JoinVerdict::Aligned => (GREEN, "cli.inspect.aligned"),
                JoinVerdict::Undecided | JoinVerdict::Partial => (PLAIN, "cli.inspect.undecided"),
                _ => (RED, "cli.inspect.broken"),
            };
            document.heading(style, &words.text(id));
            document.list(&pairs, words);
        }
        document.table(&wording::topics(self.topics, words));
        if !self.is_join && !pairs.is_empty() {
            document.heading(PLAIN, &words.text("cli.inspect.sharedKeys"));
            document.list(&pairs, words);
        }
        if self.is_overview {
            return;
        }
        document.list(&self.topics.iter().filter_map(|topic| wording::keys(topic, words)).collect::<Vec<_>>(), words);
        let broken = self.worst_pair().filter(|pair| pair.join.is_broken());
        let fixes = broken.and_then(|Pair { topics: [a, b], .. }| survey::join_fixes(a, b));
        for problem in fixes.iter().chain(self.topics.iter().flat_map(Topic::problems)) {
            document.report(problem, 0, words);
        }
    }

    fn json(&self) -> Value {
        let topics = self.topics.iter().map(|topic| {
            json!({
                "name": topic.offsets.name,
                "partitions": topic.partitions(),
                "skew": topic.skew(),
                "sample": topic.sample,
                "producers": topic.producers(),
                "problems": topic.problems().iter().map(|report| report.answer.id).collect::<Vec<_>>(),
            })
        });
        let joins = self.pairs.iter().map(|Pair { topics, join }| {
            let names = topics.map(|topic| &topic.offsets.name);
            json!({ "topics": names, "keys": join.keys, "apart": join.apart, "verdict": join.verdict })
        });
        json!({ "topics": topics.collect::<Value>(), "joins": joins.collect::<Value>() })
    }

    fn failures(&self, args: &Inspect, words: &Words) -> Result<Vec<String>> {
        let mut failures = Vec::new();
        if let Some(limit) = args.max_skew {
            let skews = self.topics.iter().filter_map(|topic| Some((&topic.offsets.name, topic.skew()?)));
            let (topic, skew) =
                skews.max_by(|a, b| a.1.total_cmp(&b.1)).ok_or_else(|| words.text("cli.inspect.noLoad"))?;
            failures.extend(crate::observed::skew_failure("cli.maxSkew", topic, skew, limit, words));
        }
        if args.expect.is_some() {
            match self.worst_pair().ok_or_else(|| words.text("cli.expectOneTopic"))?.join.verdict {
                JoinVerdict::Aligned => {}
                JoinVerdict::Undecided | JoinVerdict::Partial => {
                    return Err(words.text("cli.inspect.undecided").into());
                }
                _ => failures.push(words.text("cli.inspect.broken")),
            }
        }
        Ok(failures)
    }
}
