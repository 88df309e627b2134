//! Evaluates topics from their offsets and newest records, and compares where they place the same keys.
//!
//! Each [`Topic`] has reports of its own, so its findings are those of the Load and Producer panels. A [`Join`] compares two topics.

use alloc::{borrow::Cow, format, rc::Rc, string::String, vec::Vec};

use crate::{
    input::snapshot,
    judge::topic::TopicFacts,
    observed::{Metric, diagnose::FindingKind},
    report::{MAX_ROWS, Report, evidence::Candidate, load::HeavyKey, report_listing},
    scenario::{Given, Scenario, Seen, TopicId, link},
};

mod join;
mod sample;

pub use crate::judge::encoding::Encoding;
pub use join::{Join, JoinVerdict};
pub use sample::Sample;

/// A topic with what its offsets and sampled records show.
pub struct Topic {
    /// Its name and offsets.
    pub offsets: snapshot::Topic,
    /// Its sampled records.
    pub sample: Sample,
    /// The report of the Producer panel.
    pub producer: Report,
    /// The report of the Load panel, in which the sample is weighted by the offsets.
    pub load: Report,
}

/// The rows that each report of a topic lists.
const LISTED_ROWS: usize = 20;

impl Topic {
    /// `records` has the serialized keys, as they are in the topic.
    pub fn new(offsets: snapshot::Topic, records: &Seen) -> Self {
        let mut sample = Sample::new(records);
        let report = |producer, fields| {
            let input = Input { offsets: &offsets, sample: &sample, producer };
            report_listing(
                &scenario_of(&[input], &snapshot::topic_fields(&[&offsets]), fields),
                Vec::new(),
                LISTED_ROWS,
            )
        };
        let producer = report(None, "panel=producer&observed.view=computed");
        let load = report(current_producer(&producer), "panel=load");
        // A copy has no cache, which is many times larger than the records.
        sample.seen = Rc::new(Seen::clone(&sample.seen));
        Self { offsets, sample, producer, load }
    }

    /// The number of partitions.
    pub fn partitions(&self) -> usize {
        self.offsets.earliest.len()
    }

    /// The producers that the records identify.
    pub fn producers(&self) -> Vec<&Candidate> {
        self.producer.evidence.a.iter().flat_map(|found| &found.candidates).filter(|one| one.certain).collect()
    }

    fn facts(&self) -> Cow<'_, TopicFacts> {
        let without_records = || TopicFacts { partitions: Some(self.partitions() as u32), ..TopicFacts::default() };
        self.producer.evidence.judgement.topics.first().map_or_else(|| Cow::Owned(without_records()), Cow::Borrowed)
    }

    /// The load of the busiest partition as a multiple of the mean; `None` without records, or if an offset is unknown.
    pub fn skew(&self) -> Option<f64> {
        let topic = self.load.observed.as_ref()?.topics.first()?;
        let total: u64 = topic.load().iter().copied().sum::<Option<_>>()?;
        topic.skew.filter(|_| total > 0)
    }

    /// Whether the load is that between two readings, rather than that of the retained records.
    pub fn has_recent_load(&self) -> bool {
        let mut topics = self.load.observed.iter().flat_map(|diagnosis| &diagnosis.topics);
        topics.any(|topic| matches!(topic.metric(), Metric::Recent))
    }

    /// The key that the diagnosis calls hot, if the sample shows its share of the topic's traffic.
    pub fn hot_key(&self) -> Option<&HeavyKey> {
        let is_hot = self.load.observed.as_ref()?.findings.iter().any(|finding| finding.kind() == FindingKind::HotKey);
        let shows_load = self.load.evidence.a.as_ref()?.coverage.weighting.shows_load();
        self.load.load.a.heaviest.first().filter(|_| is_hot && shows_load)
    }

    /// The reports whose answer is a problem.
    pub fn problems(&self) -> Vec<&Report> {
        let mut problems: Vec<_> =
            [&self.producer, &self.load].into_iter().filter(|report| report.answer.is_problem()).collect();
        problems.dedup_by_key(|report| report.answer.id);
        problems
    }
}

fn current_producer(report: &Report) -> Option<&Candidate> {
    report.evidence.a.as_ref()?.current_producer()
}

/// One scenario with these topics, and the keys of the first. `fields` are further link fields, such as the panel.
pub fn scenario(topics: &[&Topic], group: Option<&snapshot::Group>, fields: &str) -> Scenario {
    let offsets: Vec<_> = topics.iter().map(|topic| &topic.offsets).collect();
    let observed = match group {
        Some(group) => snapshot::group_fields(&offsets, group),
        None => snapshot::topic_fields(&offsets),
    };
    let inputs = topics.iter().map(|topic| Input {
        offsets: &topic.offsets,
        sample: &topic.sample,
        producer: current_producer(&topic.producer),
    });
    scenario_of(&inputs.collect::<Vec<_>>(), &observed, fields)
}

/// The report with the fixes for a join; `None` unless the settings that the records show explain why it is broken.
pub fn join_fixes(a: &Topic, b: &Topic) -> Option<Report> {
    let is_explained = |topic: &Topic| topic.producers().len() == 1 && topic.facts().fault().is_none();
    if !is_explained(a) || !is_explained(b) || a.sample.encoding != b.sample.encoding {
        return None;
    }
    let pair = scenario(&[a, b], None, "join=keyed&panel=mapping&observed.view=computed");
    Some(report_listing(&pair, Vec::new(), MAX_ROWS))
        .filter(|report| report.answer.is_problem() && !report.verdict.is_overruled())
}

struct Input<'a> {
    offsets: &'a snapshot::Topic,
    sample: &'a Sample,
    producer: Option<&'a Candidate>,
}

fn scenario_of(topics: &[Input], observed: &str, fields: &str) -> Scenario {
    let mut assumed = Vec::from(["members", "masters"].map(String::from));
    let mut settings = Vec::new();
    for (Input { offsets, sample, producer }, id) in topics.iter().zip((0..).map_while(TopicId::new)) {
        let (id, format) = (id.id(), producer.map_or(sample.format.id(), |producer| producer.format));
        settings.push(format!("{id}={}&{id}.name={}&{id}.format={format}", offsets.earliest.len(), offsets.name));
        settings.extend((!sample.seen.is_empty()).then(|| format!("{id}.seen=*")));
        match producer {
            Some(producer) => settings.push(format!("{id}.client={}", producer.client)),
            None => assumed.push(format!("{id}.client")),
        }
    }
    let (count, settings, assumed) = (topics.len().max(1), settings.join("&"), assumed.join(","));
    let first = topics.first().map_or("", |topic| &topic.offsets.name);
    let link = format!(
        "v1:origin=own&topics={count}&{settings}&assumed={assumed}&{observed}&observed.topic={first}&join=none&{fields}"
    );
    let seen = |index: usize| topics.get(index).map(|topic| Rc::clone(&topic.sample.seen));
    let rows = topics.first().map(|topic| (Rc::new(topic.sample.keys()), Vec::new()));
    link::read_all(&link, &Given { rows, seen: [0, 1].map(seen) }, &(2..count).map(seen).collect::<Vec<_>>(), None).0
}
