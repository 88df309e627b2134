//! True facts, added to the judged incidents in every order, remove only what they refute.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::{command, finish, root};

/// The fact that is given on stdin: the description of the incident's topics.
const DESCRIPTION: &str = "-";

/// A problem, and the more exact one that a further fact can turn it into.
const REFINED: [[&str; 2]; 3] =
    [["slow-consumer", "stuck"], ["range-limit", "idle-by-assignor"], ["one-partition", "many-keys"]];

/// A suspicion from one snapshot, and the finding of two that refutes it, with its partitions.
const REFUTED: [[&str; 2]; 3] =
    [["hot-partition", "even-load"], ["added-later", "even-load"], ["group-behind", "catching-up"]];

/// Every way to give some of the facts, one after another.
pub fn orders<'a>(facts: &[&'a str]) -> Vec<Vec<&'a str>> {
    let starting_with = |index: usize| {
        let rest = [&facts[..index], &facts[index + 1..]].concat();
        let longer = orders(&rest).into_iter().map(move |order| [&[facts[index]], &order[..]].concat());
        [vec![facts[index]]].into_iter().chain(longer)
    };
    (0..facts.len()).flat_map(starting_with).collect()
}

/// What an answer names.
#[derive(Debug)]
struct Named {
    /// The headline, its explanation and the other findings.
    prose: String,
    /// The ids of all findings, and of the answer.
    findings: BTreeSet<String>,
    /// Those of them that are problems.
    problems: BTreeSet<String>,
    /// The topics that findings are about.
    subjects: BTreeSet<String>,
    /// The partition counts in the output, by topic.
    topics: BTreeMap<String, u64>,
}

impl Named {
    fn by(folder: &Path, args: &str, description: &str) -> Self {
        let run = |format: &str| {
            let stdin = args.split(' ').any(|arg| arg == DESCRIPTION).then_some(description.as_bytes());
            finish(command(&format!("{args} {format}")).current_dir(folder), stdin).out
        };
        // Refused input prints nothing, and so names nothing.
        let report: Value = serde_json::from_str(&run("--json")).unwrap_or_default();
        let list = |name: &str| report["observed"][name].as_array().into_iter().flatten();
        let findings = || list("findings").chain([&report["answer"]]);
        let id = |finding: &Value| finding["id"].as_str().map(String::from);
        let topic = |topic: &Value| Some((topic["name"].as_str()?.to_owned(), topic["partitions"].as_u64()?));
        Self {
            prose: run("").split("\n\n").next().unwrap().to_owned(),
            findings: findings().filter_map(id).collect(),
            problems: findings().filter(|finding| finding["tone"] == "off").filter_map(id).collect(),
            subjects: findings().filter_map(|finding| finding["topic"].as_str().map(String::from)).collect(),
            topics: list("topics").filter_map(topic).filter(|(name, _)| !name.is_empty()).collect(),
        }
    }

    /// The headlines of all listed findings.
    fn headlines(&self) -> String {
        let lines = self.prose.lines();
        lines.clone().take(1).chain(lines.filter(|line| line.starts_with("- "))).collect::<Vec<_>>().join("\n")
    }

    fn describe_topics(&self) -> String {
        let line = |(name, count)| format!("Topic: {name}\tPartitionCount: {count}\tReplicationFactor: 1\tConfigs:\n");
        self.topics.iter().map(line).collect()
    }

    /// What a later answer no longer names, although it does not refute it.
    fn lost_in(&self, later: &Self) -> Vec<String> {
        let applies = |[before, after]: &[&str; 2]| self.findings.contains(*before) && later.findings.contains(*after);
        let is_replaced = |id: &str| REFINED.iter().chain(&REFUTED).any(|pair| pair[0] == id && applies(pair));
        let causes = self.problems.iter().filter(|id| !later.findings.contains(*id) && !is_replaced(id));
        let headlines = self.headlines();
        let subjects = self.subjects.iter().filter(|name| headlines.contains(*name) && !later.prose.contains(*name));
        let topics = self.topics.keys().filter(|name| !later.topics.contains_key(*name));
        let mut lost: Vec<_> = causes.chain(subjects).chain(topics).cloned().collect();
        if !REFUTED.iter().any(|pair| applies(pair) && !later.findings.contains(pair[0])) {
            lost.extend(partitions(&headlines).difference(&partitions(&later.prose)).map(|n| format!("partition {n}")));
        }
        lost
    }
}

/// The numbers that follow "partition" or "partitions".
fn partitions(text: &str) -> BTreeSet<u32> {
    let text = text.to_lowercase();
    let lists = text.split("partition").skip(1).map(|rest| rest.trim_start_matches('s').split_whitespace());
    lists.flat_map(|words| words.map_while(|word| word.trim_end_matches([',', '.', ':']).parse().ok())).collect()
}

#[test]
#[ignore = "starts the CLI 2,000 times: cargo xtask test facts"]
fn no_order_of_facts_loses_a_partition_topic_or_cause() {
    let (mut steps, mut losses) = (0, Vec::new());
    for name in ["kafka", "diagnosis"] {
        let folder = root().join("tests/fixtures/observed").join(name);
        let cases = fs::read_to_string(folder.join("cases.tsv")).unwrap();
        for case in cases.lines() {
            let (args, _) = case.split_once('\t').unwrap();
            let (mut facts, flags): (Vec<_>, Vec<_>) = args.split(' ').partition(|arg| arg.ends_with(".txt"));
            let answer = |facts: &[&str], text: &str| Named::by(&folder, &[&flags, facts].concat().join(" "), text);
            let whole = answer(&facts, "");
            let description = whole.describe_topics();
            // A partial table does not show the true partition count.
            if !description.is_empty() && !whole.findings.contains("partial-table") {
                facts.push(DESCRIPTION);
            }
            let answers: BTreeMap<_, _> =
                orders(&facts).into_iter().map(|order| (order.clone(), answer(&order, &description))).collect();
            for (order, later) in &answers {
                let Some(earlier) = answers.get(&order[..order.len() - 1]) else { continue };
                let lost = earlier.lost_in(later);
                steps += 1;
                if !lost.is_empty() {
                    losses.push(format!("{order:?} loses {lost:?}\n{}\n{}", earlier.prose, later.prose));
                }
            }
        }
    }
    assert!(losses.is_empty(), "{}", losses.join("\n\n"));
    assert!(steps > 500, "only {steps} facts were added");
}

#[test]
fn snapshots_without_new_records_are_ordered_by_their_lag() {
    let folder = root().join("tests/fixtures/observed/kafka");
    let answer = Named::by(&folder, "catchup-describe-later-1.txt catchup-describe-1.txt", "");
    assert!(answer.prose.contains("Lag fell from 27,165 to 18,216"), "{answer:?}");
}
