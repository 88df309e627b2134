//! `--expect` and `--max-skew`, which decide the exit status. A check passes only on given or observed values, and on input that was
//! read whole.

use std::process::ExitCode;
use std::rc::Rc;

use copartition::report::checks::Skew;
use copartition::report::{Options, Report, compute, kind::CheckKind};
use copartition::say::{Sentence, Text, Voice, Words};
use copartition::scenario::{Panel, Scenario, Setting, TopicId};

use crate::INVALID;
use crate::args::Expected;
use crate::input::files::Files;
use crate::input::request::Request;
use crate::output::panel::{self, Subject};
use crate::output::{hints, terminal};

#[derive(Clone, Copy, Default)]
pub struct Checks {
    pub expect: Option<Expected>,
    pub max_skew: Option<f64>,
}

/// Why a check does not pass.
pub enum Objection {
    Failed(String),
    /// The message says what would decide it.
    Undecided(String),
}

use Objection::{Failed, Undecided};

impl Objection {
    pub const fn is_failure(&self) -> bool {
        matches!(self, Failed(_))
    }
}

/// Prints the objections, and returns the exit status. A failure outranks an undecided check.
pub fn conclude(objections: &[Objection]) -> ExitCode {
    for Failed(message) | Undecided(message) in objections {
        terminal::error(message);
    }
    ExitCode::from(match objections {
        [] => 0,
        _ if objections.iter().any(Objection::is_failure) => 1,
        _ => INVALID,
    })
}

/// The evaluation that is printed, which is also the one that is checked.
pub struct Checked<'a> {
    pub request: &'a Request,
    pub files: &'a Files,
    pub scenario: &'a Scenario,
    pub report: &'a Report,
}

impl Checked<'_> {
    pub fn objections(&self, Checks { expect, max_skew }: Checks) -> Vec<Objection> {
        if expect.is_none() && max_skew.is_none() {
            return Vec::new();
        }
        if !self.scenario.is_own && !self.request.builder.has_link() {
            return vec![self.undecided("cli.check.example")];
        }
        let of_expect = match expect {
            Some(Expected::Aligned) => self.aligned(),
            Some(Expected::Ok) => self.ok(),
            None => None,
        };
        let all: Vec<_> = max_skew.and_then(|limit| self.skew(limit)).into_iter().chain(of_expect).collect();
        if all.is_empty() {
            Vec::from_iter(self.incomplete_input(max_skew.is_some() || expect != Some(Expected::Ok)))
        } else {
            all
        }
    }

    fn undecided(&self, id: &str) -> Objection {
        Undecided(self.request.words.text(id))
    }

    fn asks_for(&self, settings: &[Setting]) -> Option<Objection> {
        hints::needs(self.request, self.report, settings).map(Undecided)
    }

    /// A failure that rests on the keys, which is no failure while they are damaged or their column is a guess.
    fn failed_on_keys(&self, message: String) -> Objection {
        self.doubtful_keys().unwrap_or(Failed(message))
    }

    fn doubtful_keys(&self) -> Option<Objection> {
        if self.scenario.has_damaged_keys() {
            return Some(self.undecided("cli.check.damaged"));
        }
        let columns = Some(self.files.gaps.other_key_columns.join(", ")).filter(|columns| !columns.is_empty())?;
        Some(Undecided(self.request.words.with("cli.check.guessedKey", &[("columns", &columns)], 1)))
    }

    /// The tone of an answer has already counted the unread part of cluster output, so `--expect ok` needs no `whole_output`.
    fn incomplete_input(&self, whole_output: bool) -> Option<Objection> {
        let is_cut = self.files.gaps.is_cut
            || whole_output && self.report.observed.as_ref().is_some_and(|found| found.is_incomplete());
        self.doubtful_keys()
            .or_else(|| self.files.gaps.has_rejected_rows.then(|| self.undecided("cli.check.rejectedRows")))
            .or_else(|| is_cut.then(|| self.undecided("cli.check.cut")))
    }

    fn ok(&self) -> Option<Objection> {
        let Self { request, scenario, report, .. } = self;
        let with_headline = |id| {
            let lead = Voice::new(report, &request.words).sentence().lead.plain();
            request.words.with(id, &[("headline", &lead)], 1)
        };
        let (rate, capacity) = (scenario.plan.rate, scenario.plan.capacity);
        let is_about_capacity = matches!(report.panel(), Panel::Consumers | Panel::Plan | Panel::Lag);
        self.asks_for(&report.deciding_values()).or_else(|| match report.answer.tone.id() {
            "off" => Some(Failed(with_headline("cli.check.notOk"))),
            "on" if is_about_capacity && rate.is_some() != capacity.is_some() => {
                Some(self.undecided("cli.check.rates"))
            }
            "on" => None,
            "none" => Some(self.undecided("cli.check.noVerdict")),
            _ => Some(Undecided(with_headline("cli.check.undecided"))),
        })
    }

    fn aligned(&self) -> Option<Objection> {
        let Self { request, report, .. } = self;
        let (words, observed) = (&request.words, report.observed.as_deref());
        if report.is_single() {
            return Some(self.undecided(if observed.is_some() { "cli.observed.expect" } else { "cli.expectOneTopic" }));
        }
        let check = report.join_check();
        let not_aligned = |rules: &str| words.with("cli.notAsExpected", &[("rules", rules)], 1);
        if !check.failed.is_empty() {
            return Some(Failed(not_aligned(&name_failures(report, &check.failed, words))));
        }
        if report.loses_null_keys() {
            return Some(self.failed_on_keys(not_aligned(&words.text("cli.check.nullKeys"))));
        }
        let has_unknown_client = observed.is_some_and(|found| found.has_unknown_library() || found.has_unread_config());
        if has_unknown_client && !request.sets("a.client") && report.evidence.join.is_none() {
            return Some(self.undecided("cli.observed.expectClient"));
        }
        self.asks_for(&check.assumed)
            .or_else(|| check.is_unknown.then(|| Undecided(why_unknown(report, words))))
            .or_else(|| check.is_salted.then(|| self.undecided("cli.check.salted")))
    }

    fn skew(&self, limit: f64) -> Option<Objection> {
        let Self { request, scenario, report, .. } = self;
        let words = &request.words;
        let (id, mut all) = if panel::subject(report.panel()) == Subject::Redis {
            ("cli.maxSkew.masters", Vec::from_iter(report.master_skew().map(|skew| (String::new(), skew))))
        } else {
            ("cli.maxSkew", skews(scenario, report))
        };
        if all.is_empty() {
            return Some(self.undecided("cli.maxSkew.unknown"));
        }
        all.sort_by(|one, other| other.1.at_least.total_cmp(&one.1.at_least));
        let (topic, worst) = &all[0];
        let topic = if topic.is_empty() { &words.text("observed.unnamed.topic") } else { topic };
        let id = if worst.at_least < worst.ratio { "cli.maxSkew.atLeast" } else { id };
        if let Some(failure) = skew_failure(id, topic, worst.at_least, limit, words) {
            let is_chance = id != "cli.maxSkew.masters" && is_small_sample(scenario);
            let chance = is_chance.then(|| words.text("cli.maxSkew.chance"));
            return Some(self.failed_on_keys([failure].into_iter().chain(chance).collect::<Vec<_>>().join(" ")));
        }
        let is_partial = all.iter().any(|(_, skew)| skew.is_partial);
        let assumed: Vec<_> = all.into_iter().flat_map(|(_, skew)| skew.assumed).collect();
        self.asks_for(&assumed)
            .or_else(|| is_partial.then(|| self.undecided("cli.check.partial")))
            .or_else(|| (report.keys.skipped_keys > 0).then(|| self.undecided("cli.check.rejectedKeys")))
            .or_else(|| scenario.has_rejected_rows().then(|| self.undecided("cli.check.rejectedRows")))
    }
}

/// The failed conditions or, with three or more topics, each topic that fails any.
fn name_failures(report: &Report, failed: &[CheckKind], words: &Words) -> String {
    let names = |is_named: &dyn Fn(&&CheckKind) -> bool| {
        let names = failed.iter().filter(is_named).map(|check| words.text(&format!("rule.{check}")));
        names.collect::<Vec<_>>().join(", ")
    };
    let outliers = report.topics.iter().filter_map(|topic| {
        let own = names(&|check| topic.differs.contains(check));
        (!own.is_empty()).then(|| format!("{} ({own})", topic.name))
    });
    let outliers: Vec<_> = outliers.collect();
    if outliers.is_empty() { names(&|_| true) } else { outliers.join(", ") }
}

fn why_unknown(report: &Report, words: &Words) -> String {
    let Sentence { lead, rest, .. } = Voice::new(report, words).sentence_of(Panel::Producer);
    Text::join([lead, rest]).plain()
}

/// The skew of each topic: observed in any selected group, or else computed from keys.
fn skews(scenario: &Scenario, report: &Report) -> Vec<(String, Skew)> {
    let mut all = Vec::new();
    if let Some(observed) = &report.observed {
        let selected = &scenario.observed;
        let others =
            observed.groups.iter().filter(|group| selected.group.is_empty() && **group != observed.group).filter_map(
                |group| {
                    let mut other = scenario.clone();
                    Rc::make_mut(&mut other.observed).group.clone_from(group);
                    compute(&other, &[], &Options::listing(0)).observed
                },
            );
        let topics = others.flat_map(|other| other.topics).chain(observed.topics.clone());
        all.extend(
            topics
                .filter(|topic| selected.topic.is_empty() || topic.name == selected.topic)
                .filter_map(|topic| Some((topic.name.clone(), Skew::of_output(&topic)?))),
        );
    }
    if all.is_empty() && !scenario.rows.is_empty() {
        for (id, topic) in scenario.topics() {
            let skew = if TopicId::PAIR.contains(&id) { report.partition_skew(id) } else { further_skew(scenario, id) };
            all.extend(skew.map(|skew| (topic.name.clone(), skew)));
        }
    }
    all
}

/// A report has the load of topics A and B only.
fn further_skew(scenario: &Scenario, id: TopicId) -> Option<Skew> {
    let mut alone = scenario.clone();
    alone.rearrange(&[id]);
    alone.choose(None, &mut Vec::new());
    let skew = compute(&alone, &[], &Options::listing(0)).partition_skew(TopicId::A)?;
    Some(Skew { assumed: skew.assumed.iter().map(|setting| setting.for_topic(id)).collect(), ..skew })
}

/// Whether Load's answer is that the keys are too few to judge.
fn is_small_sample(scenario: &Scenario) -> bool {
    let mut load = scenario.clone();
    load.view.panel = Panel::Load;
    compute(&load, &[], &Options::listing(0)).answer.id == "small-sample"
}

/// The message `id` if `skew` exceeds the limit.
pub fn skew_failure(id: &str, topic: &str, skew: f64, limit: f64, words: &Words) -> Option<String> {
    let [rounded, rounded_limit] = [skew, limit].map(|ratio| words.ratio(Some(ratio)));
    // Rounding must not hide the excess.
    let ratio = if rounded == rounded_limit { ((skew * 1e4).ceil() / 1e4).to_string() } else { rounded };
    let values = [("topic", topic), ("ratio", &ratio), ("limit", &limit.to_string())];
    (skew > limit + 1e-12).then(|| words.with(id, &values, 1))
}
