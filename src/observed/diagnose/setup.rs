//! Partition counts, join errors and client configuration.

use alloc::{format, string::ToString, vec::Vec};

use super::{Diagnosis, Finding, ObservedTopic, Stats, Value, View, indexes};
use crate::{
    observed::Observed,
    partitioner::{Rule, catalog::resolve},
};

pub(super) fn join_error(observed: &Observed, diagnosis: &Diagnosis, findings: &mut Vec<Finding>) {
    let Some(source) = observed.sources.iter().rfind(|source| matches!(source.kind, "streams" | "ksql")) else {
        return;
    };
    let named = source.all("count");
    let known = |name: &str| diagnosis.topics.iter().find(|topic| topic.name == name)?.partitions.map(u64::from);
    let counts: Vec<_> = named.iter().map(|fact| known(&fact.name)).collect();
    let stats = Stats::of(&counts);
    let Some(first) = named.first() else { return };
    let mut out = Finding::about("mapping", &first.name);
    out.list("list", named.len(), &|index| {
        counts[index].map_or_else(|| named[index].name.clone(), |count| format!("{} ({count})", named[index].name))
    });
    let smaller = indexes(counts.len(), &|index| counts[index] < Some(stats.max));
    out.text("count", &stats.max.to_string());
    if counts.contains(&None) {
        out.problem("count-unknown", "certain", "topics");
        out.text("pattern", &named.iter().map(|fact| &*fact.name).collect::<Vec<_>>().join("|"));
    } else if let Some(&index) = smaller.first() {
        out.problem("count-differs", "certain", if source.kind == "ksql" { "ksql" } else { "repartition" });
        out.text("source", &named[index].name)
            .list("smaller", smaller.len(), &|index| named[smaller[index]].name.clone());
    } else {
        out.undecided("counts-equal", "sample-all");
    }
    findings.push(out);
}

pub(super) fn describe(observed: &Observed, diagnosis: &Diagnosis, findings: &mut Vec<Finding>) {
    let topics = &diagnosis.topics;
    if let Some(first) = topics.first().filter(|_| findings.iter().all(|finding| finding.panel != "mapping")) {
        let counts: Vec<_> = topics.iter().map(|topic| topic.partitions.map(u64::from)).collect();
        let order = super::ranked(&counts);
        let classes: Vec<_> = order
            .chunk_by(|one, other| counts[*one as usize] == counts[*other as usize])
            .filter(|class| class.len() > 1)
            .collect();
        let mut out = Finding::new("mapping", "");
        out.list("list", classes.len(), &|index| {
            let class = classes[index];
            let names: Vec<_> = class.iter().take(4).map(|index| &*topics[*index as usize].name).collect();
            format!(
                "{}{} ({})",
                names.join(" + "),
                if class.len() > 4 { " + …" } else { "" },
                counts[class[0] as usize].unwrap_or(0)
            )
        });
        out.count("m", topics.len() as u64).count("n", first.partitions.unwrap_or(0).into());
        match classes[..] {
            _ if topics.len() == 1 => {
                out.undecided("one-topic", if first.skew.is_some() { "sample-all" } else { "offsets" })
            }
            [] => out.undecided("no-counts-equal", "offsets"),
            [class] if class.len() == topics.len() => out.undecided("counts-equal", "sample-all"),
            _ => out.undecided("some-counts-equal", "sample-all"),
        };
        findings.push(out);
    }
    let mut config = None;
    for source in observed.sources.iter().filter(|source| source.kind == "config") {
        let out = config.get_or_insert_with(|| Finding {
            tone: "random",
            steps: "sample-all",
            ..Finding::new("producer", "config")
        });
        for fact in &source.facts {
            match fact.field {
                "client" if fact.name != "custom" => {
                    let ignores_keys =
                        resolve(&fact.name).is_some_and(|client| matches!(client.rule, Rule::IgnoresKey(_)));
                    (out.id, out.tone) =
                        if ignores_keys { ("ignores-keys", "luck") } else { ("partitioner", "random") };
                    out.set("client", Value::Client(fact.name.clone()));
                    out.remarks.retain(|id| *id != "round-robin");
                    if fact.name == "java-round-robin" {
                        out.remark("round-robin").steps = "offsets round-robin";
                    }
                }
                field @ ("format" | "assignor") => {
                    out.remarks.retain(|id| *id != field);
                    out.remark(field).text(field, &fact.name);
                }
                _ => {}
            }
        }
    }
    if let Some(out) = config.as_mut().filter(|out| out.id == "config" && out.remarks == ["assignor"]) {
        out.undecided("consumer-config", "describe").remarks.clear();
    }
    findings.extend(config);
}

pub(super) fn view(topics: &[ObservedTopic]) -> Option<View> {
    let mut view = View::new("topic", topics.len(), &|row| topics[row].name.clone());
    view.column("partitions", Some(u64::MAX), &|row| topics[row].partitions.map(u64::from));
    (!view.columns.is_empty()).then_some(view)
}
