//! Replaces the example's topics with what records say about their own.

use copartition::report::{Report, evidence::Found};
use copartition::scenario::TopicId;

use crate::Result;
use crate::asked::{Asked, field};
use crate::input::Source;

/// Gives the scenario one topic for each file of records, unless the command line has more, and names none after the example.
pub fn set_topics(asked: &mut Asked, names: &[Option<String>]) -> Result {
    if !asked.sets("topics") && asked.other_topic().is_none() {
        asked.add(&field("topics", names.len()), true)?;
    }
    let count = asked.settings().topic_count();
    for (index, id) in (0..count.min(2)).filter_map(TopicId::new).enumerate() {
        let name = names.get(index).cloned().flatten().or_else(|| (count > 1).then(|| format!("topic-{}", id.id())));
        let field_name = format!("{}.name", id.id());
        if let Some(name) = name.filter(|_| !asked.sets(&field_name)) {
            asked.add(&field(&field_name, name), true)?;
        }
    }
    Ok(())
}

/// Sets each unset partition count to the one that the records prove, or else to the least that they allow.
pub fn set_counts(asked: &mut Asked, report: &Report) -> Result {
    let mut assumed = Vec::new();
    let first = report.evidence.a.as_ref().map(|found| &found.coverage);
    for (id, found) in topics(report) {
        let coverage = found.map(|found| &found.coverage);
        // A topic without records starts from the count of the one with records.
        let Some(known) = coverage.or(first).filter(|_| !asked.sets(id)) else { continue };
        asked.add(&field(id, known.count.unwrap_or(known.least_count)), coverage.is_some())?;
        assumed.extend(coverage.filter(|coverage| coverage.count.is_none()).map(|_| id));
    }
    if assumed.is_empty() { Ok(()) } else { asked.add(&format!("assumed={}", assumed.join(",")), false) }
}

/// Sets each unset client to the producer that the records identify.
pub fn set_clients(asked: &mut Asked, report: &Report) -> Result {
    for (id, found) in topics(report) {
        let [client, format] = ["client", "format"].map(|name| format!("{id}.{name}"));
        let Some(producer) = found.and_then(Found::now).filter(|_| !asked.sets(&client)) else { continue };
        asked.add(&field(&client, &producer.client), true)?;
        if !asked.sets(&format) {
            asked.add(&field(&format, producer.format), true)?;
        }
    }
    Ok(())
}

/// Files of records without any setting ask who wrote them.
pub fn set_panel(asked: &mut Asked) -> Result {
    let has_file = asked.sources.iter().any(|source| matches!(source, Source::File(_)));
    if has_file { asked.add("panel=producer", false) } else { Ok(()) }
}

fn topics(report: &Report) -> impl Iterator<Item = (&'static str, Option<&Found>)> {
    [("a", report.evidence.a.as_ref()), ("b", report.evidence.b.as_ref())]
        .into_iter()
        .take(report.settings.topics as usize)
}
