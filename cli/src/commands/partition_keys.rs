//! `--on`: lists the keys of one partition instead of the answer.

use std::io::Write;
use std::rc::Rc;

use copartition::report::{MAX_ROWS, Options, Origin, Report, compute, keys_on};
use copartition::say::{CsvPart, Voice, Words};
use copartition::scenario::{Scenario, Setting, TopicId};
use serde_json::{Value, json};

use super::answer::Answer;
use crate::Result;
use crate::args::{self, questions::On};
use crate::output::document::Document;
use crate::output::{export, hints, terminal};

/// The table with each key's partitions and weight.
const TABLE: &str = "mapping";
/// The fields of a report's key that JSON output has.
const JSON_FIELDS: [&str; 7] = ["key", "keyB", "weight", "share", "a", "b", "linesUp"];

pub struct PartitionKeys {
    /// The selected topic is its topic A or B.
    scenario: Scenario,
    report: Report,
    topic: TopicId,
    name: String,
    partition: u32,
}

impl PartitionKeys {
    /// Fails unless the scenario has keys, that topic and partition, and every value that the listed partitions depend on.
    pub fn new(answer: &Answer, on: &On) -> Result<Self> {
        let Answer { request, scenario, report, .. } = answer;
        let words = &request.words;
        if scenario.rows.is_empty() || scenario.data.counted().is_some() {
            return Err(words.text("cli.on.needsKeys").into());
        }
        let is_selected = |name: &String| on.topic.as_ref().is_none_or(|selected| selected == name);
        let Some((mut id, topic)) = scenario.topics().find(|(_, topic)| is_selected(&topic.name)) else {
            let names: Vec<_> = scenario.topics().map(|(_, topic)| topic.name.as_str()).collect();
            let values = [("given", on.topic.as_deref().unwrap_or_default()), ("topics", &names.join(", "))];
            return Err(words.with("cli.on.noTopic", &values, 1).into());
        };
        let listed = [TopicId::A, if id == TopicId::A { TopicId::B } else { id }];
        let settings = listed.into_iter().take(scenario.topics().count());
        let settings = settings.flat_map(|topic| [Setting::Partitions(topic), Setting::Client(topic)]);
        let assumed: Vec<_> = settings.filter(|setting| report.origin(*setting) == Origin::Assumed).collect();
        if let Some(message) = hints::needs(request, report, &assumed) {
            return Err(message.into());
        }
        let (name, last) = (topic.name.clone(), topic.partitions.get() - 1);
        if on.partition > last {
            let values = [("topic", &*name), ("given", &on.partition.to_string()), ("last", &last.to_string())];
            return Err(words.with("cli.on.noPartition", &values, 1).into());
        }
        let mut scenario = scenario.clone();
        if !TopicId::PAIR.contains(&id) {
            let others = scenario.topics().map(|(other, _)| other).filter(|other| ![TopicId::A, id].contains(other));
            scenario.rearrange(&[TopicId::A, id].into_iter().chain(others).collect::<Vec<_>>());
            scenario.choose(None, &mut Vec::new());
            id = TopicId::B;
        }
        // The diagnosis of cluster output would replace the table of keys.
        let report = compute(&Scenario { observed: Rc::default(), ..scenario.clone() }, &[], &Options::listing(1));
        if Voice::new(&report, words).table(TABLE).is_none() {
            return Err(hints::missing(request, &report).unwrap_or_else(|| words.text("cli.on.needsKeys")).into());
        }
        Ok(Self { report, scenario, topic: id, name, partition: on.partition })
    }

    pub fn write(mut self, output: &args::Output, words: &Words) -> Result {
        if output.is_csv() {
            let table = CsvPart { partition: Some((self.topic, self.partition)), ..CsvPart::whole(TABLE) };
            return export::table_as_csv(
                &self.scenario,
                &self.report,
                &table,
                &Words::of(words.lang()),
                output.formulas(),
            );
        }
        let total = self.report.keys.weight + self.report.keys.no_key_weight;
        let listed = if output.json { MAX_ROWS } else { output.row_limit() };
        self.report.keys = keys_on(&self.scenario, self.topic, self.partition, 0..listed);
        let keys = &self.report.keys;
        let weight = keys.weight + keys.no_key_weight;
        if output.json {
            return self.write_json(weight);
        }
        let values = [
            ("partition", &*self.partition.to_string()),
            ("topic", &self.name),
            ("n", &words.count(keys.distinct)),
            ("weight", &words.weight(weight)),
            ("total", &words.weight(total)),
        ];
        let headline =
            words.with(if keys.counts_rows { "cli.on.pairs" } else { "cli.on.keys" }, &values, keys.distinct);
        let voice = Voice::new(&self.report, words).with_whole_names();
        let mut document = Document::new(output.markdown);
        document.headline(terminal::PLAIN, &headline.into(), &voice.subject().into());
        if let Some(table) = voice.table(TABLE) {
            document.table(&table);
        }
        Ok(anstream::stdout().write_all(document.text().as_bytes())?)
    }

    fn write_json(&self, weight: f64) -> Result {
        let report = export::value(&self.report)?;
        let fields = |row: &Value| JSON_FIELDS.iter().map(|&field| (field, row[field].clone())).collect::<Value>();
        let list = json!({
            "topic": self.name,
            "side": self.topic.id(),
            "partition": self.partition,
            "keys": self.report.keys.distinct,
            "weight": weight,
            "rows": report["keys"]["rows"].as_array().into_iter().flatten().map(fields).collect::<Value>(),
            "more": self.report.keys.more,
        });
        Ok(terminal::write_data((serde_json::to_string_pretty(&list)? + "\n").as_bytes())?)
    }
}
