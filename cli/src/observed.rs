//! The groups and topics of cluster output, and the `--max-skew` check.

use copartition::report::{Report, report_listing};
use copartition::say::Words;
use copartition::scenario::{Scenario, TopicId};

use crate::panel::{self, Subject};
use crate::{Result, terminal};

/// Says how to select another group or topic.
pub fn print_choices(report: &Report, words: &Words) {
    let Some(observed) = report.observations() else { return };
    let topics: Vec<_> = observed
        .topics
        .iter()
        .map(|topic| topic.name.clone())
        .filter(|_| panel::subject(report.panel()) == Subject::Load)
        .collect();
    for (field, names) in [("observed.group", &observed.groups), ("observed.topic", &topics)] {
        if names.len() > 1 {
            let list = names[..names.len().min(20)].join(", ") + if names.len() > 20 { ", …" } else { "" };
            terminal::note(&words.with("cli.observed.choose", &[("field", field), ("list", &list)], 1));
        }
    }
}

/// The skew of each topic: observed in any selected group, or else computed from keys.
fn skews(scenario: &Scenario, report: &Report) -> Vec<(String, f64)> {
    let mut all = Vec::new();
    if let Some(observed) = &report.observed {
        let selected = &scenario.observed;
        let others =
            observed.groups.iter().filter(|group| selected.group.is_empty() && **group != observed.group).filter_map(
                |group| {
                    let mut other = scenario.clone();
                    std::rc::Rc::make_mut(&mut other.observed).group.clone_from(group);
                    report_listing(&other, Vec::new(), 0).observed
                },
            );
        let topics = others.flat_map(|other| other.topics).chain(observed.topics.clone());
        all.extend(
            topics
                .filter(|topic| selected.topic.is_empty() || topic.name == selected.topic)
                .filter_map(|topic| Some((topic.name, topic.skew?))),
        );
    }
    if all.is_empty() && !scenario.rows.is_empty() {
        for (id, topic) in scenario.topics() {
            let skew = match id.index() {
                0 | 1 => report.partition_skew(id),
                _ => {
                    let mut alone = scenario.clone();
                    alone.rearrange(&[id]);
                    alone.choose(None, &mut Vec::new());
                    report_listing(&alone, Vec::new(), 0).partition_skew(TopicId::A)
                }
            };
            all.extend(skew.map(|skew| (topic.name.clone(), skew)));
        }
    }
    all
}

/// The message if the skew exceeds the limit. Input without any load is an error, so that the check cannot pass by accident.
pub fn check_skew(limit: f64, scenario: &Scenario, report: &Report, words: &Words) -> Result<Option<String>> {
    let (id, worst) = if panel::subject(report.panel()) == Subject::Redis {
        ("cli.maxSkew.masters", report.master_skew().map(|skew| (String::new(), skew)))
    } else {
        ("cli.maxSkew", skews(scenario, report).into_iter().max_by(|one, other| one.1.total_cmp(&other.1)))
    };
    let (topic, skew) = worst.ok_or_else(|| words.text("cli.maxSkew.unknown"))?;
    let topic = if topic.is_empty() { words.text("observed.unnamed.topic") } else { topic };
    Ok(skew_failure(id, &topic, skew, limit, words))
}

/// The message `id` if `skew` exceeds the limit.
pub fn skew_failure(id: &str, topic: &str, skew: f64, limit: f64, words: &Words) -> Option<String> {
    let values = [("topic", topic), ("ratio", &words.ratio(Some(skew))), ("limit", &limit.to_string())];
    (skew > limit + 1e-12).then(|| words.with(id, &values, 1))
}
