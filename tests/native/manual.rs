//! Generates the manual's tables of presets, lessons, findings, inputs and limits from the code. `BLESS=1` rewrites them.
//! Also checks the lists of ids in the API reference.

mod client_reference;

use std::{collections::BTreeMap, fs};

use copartition::{
    partitioner::{JAVA, PartitionCount, catalog},
    scenario::{issue, link, preset},
};
use serde_json::Value;

use crate::support::golden::golden_table;

fn read(path: &str) -> String {
    fs::read_to_string(path).expect(path)
}

/// The `// Manual:` comments of the parsers in a folder, by file name.
fn inputs(folder: &str) -> Vec<String> {
    let mut files: Vec<_> = fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    files.retain(|path| path.is_file());
    files.sort();
    let source: String = files.iter().map(|path| fs::read_to_string(path).unwrap()).collect();
    source.lines().filter_map(|line| line.strip_prefix("// Manual: ")).map(String::from).collect()
}

/// The rules in their order, each with the findings that its module documentation lists.
fn findings() -> Vec<String> {
    let kinds = read("src/observed/diagnose/kind.rs");
    let mut rows = Vec::new();
    for rule in read("src/observed/diagnose/rules.rs").lines().filter_map(|line| line.trim().strip_suffix("::RULE,")) {
        let source = read(&format!("src/observed/diagnose/rules/{rule}.rs"));
        let docs: Vec<_> = source.lines().map_while(|line| line.strip_prefix("//!")).map(str::trim).collect();
        let docs = docs.join("\n").replace("\n- `", "\0`").replace('\n', " ").replace("  ", " ");
        let (about, findings) = docs.split_once('\0').unwrap();
        let ids: Vec<_> = findings.split('\0').map(|item| item.split(": ").next().unwrap()).collect();
        let (name, subject) = (rule.replace('_', "-"), about.split(". ").next().unwrap());
        rows.push(format!("[`{name}`](../src/observed/diagnose/rules/{rule}.rs) | {subject} | {}", ids.join(", ")));
        let code = source.split("#[cfg(test)]").next().unwrap();
        for rest in
            ["Finding::new(FindingKind::", ".with_kind(FindingKind::"].iter().flat_map(|call| code.split(call).skip(1))
        {
            let variant = rest.split(|c: char| !c.is_alphanumeric()).next().unwrap();
            let id = kinds.split(&format!(" {variant} = \"")).nth(1).expect(variant).split('"').next().unwrap();
            assert!(docs.contains(&format!("`{id}`")), "{rule} does not document {id}");
        }
    }
    rows
}

/// The value of a Rust or JavaScript constant, read from its source because most limits are private.
/// `N << 10` and `N << 20` are sizes in bytes.
fn constant(path: &str, name: &str) -> String {
    let source = read(path);
    let declares = |line: &&str| [':', ' '].iter().any(|end| line.contains(&format!("const {name}{end}")));
    let line = source.lines().find(declares).expect(name);
    let value = line.split(['=', ';']).nth(1).unwrap().trim().replace('_', "");
    let number = |text: &str| text.parse::<u64>().expect(line);
    match value.split_once(" << ").map(|(factor, shift)| number(factor) << number(shift)) {
        Some(bytes) if bytes >= 1 << 20 => format!("{} MiB", bytes >> 20),
        Some(bytes) => format!("{} KiB", bytes >> 10),
        None => {
            let digits = number(&value).to_string();
            let groups: Vec<_> = digits.as_bytes().rchunks(3).rev().map(String::from_utf8_lossy).collect();
            groups.join(",")
        }
    }
}

const LIMITS: &[(&str, &str, &str)] = &[
    ("Distinct rows in memory; further keys are rejected with a warning", "src/data/table.rs", "TABLE_LIMIT"),
    ("One row or record", "src/data/model.rs", "ROW_LIMIT"),
    ("Rows that decide the format", "src/data/sniff/head.rs", "FORMAT_ROWS"),
    ("Text that decides the format and the column roles", "src/data/model.rs", "HEAD"),
    ("Columns kept as candidate keys", "src/scenario/table.rs", "MAX_COLUMNS"),
    ("Workbook, uncompressed", "crates/workbook/src/limits.rs", "ARCHIVE_BYTES"),
    ("Text in a sheet", "crates/workbook/src/limits.rs", "CSV_BYTES"),
    ("A sheet, uncompressed", "crates/workbook/src/limits.rs", "SHEET_BYTES"),
    ("Cluster output, per input", "src/input.rs", "MAX_BYTES"),
    ("Groups or snapshots in it", "src/input/limit.rs", "MAX_SOURCES"),
    ("Partitions per topic in it", "src/observed/source.rs", "MAX_COUNT"),
    ("Values per group (three per partition)", "src/input/kafka/partitions.rs", "MAX_CELLS"),
    ("Redis masters", "src/redis/topology.rs", "MOST"),
    ("Largest or busiest Redis keys kept per metric", "src/input/redis/reports.rs", "MAX_KEYS"),
    ("Bytes shown of such a key", "src/input/redis/reports.rs", "MAX_KEY_BYTES"),
    ("Lines read from a list of Redis commands", "src/input/redis/commands.rs", "MAX_TYPED_LINES"),
    ("Redis commands evaluated", "src/redis/lookup.rs", "MAX_COMMANDS"),
    ("Bytes of a pasted script that spans lines", "src/input/redis/commands.rs", "MAX_SCRIPT_BYTES"),
    ("Characters of one cluster output, as a link stores it", "src/input/limit.rs", "MAX_LENGTH"),
    ("Client configuration, and the full names of its nested settings", "src/input/config/settings.rs", "MAX_BYTES"),
    (
        "Bytes of one value in it; a longer partitioner counts as custom",
        "src/input/config/settings.rs",
        "MAX_VALUE_BYTES",
    ),
    ("Kafka settings in it", "src/input/config/settings.rs", "MAX_SETTINGS"),
    ("Nesting depth of JSON and YAML in it", "src/input/document.rs", "MAX_DEPTH"),
    ("Rows in tables and JSON lists, heaviest first", "src/report.rs", "MAX_ROWS"),
    ("Keys in the client comparison", "src/report/agreement.rs", "MAX_KEYS"),
    ("Rows up to which closed panels are also computed", "src/report.rs", "MANY"),
    ("Rows for which salting all keys is compared", "src/report/plan/options.rs", "MAX_SALTED_ROWS"),
    ("Generated keys for which expected values are shown", "src/report/load/expected.rs", "MAX_KEYS"),
    ("Bytes in the tab's browser storage", "www/page/tab-storage.js", "MAX_BYTES"),
    ("*Undo* steps", "www/state/state.js", "MAX_STEPS"),
];

#[test]
fn the_input_page_has_the_formats_and_limits_of_the_code() {
    let mut formats = ["src/data/format", "crates/workbook/src"].map(inputs).concat();
    formats.sort_by_key(|row| row.replace('`', "").to_lowercase());
    golden_table("files.md", "Source | Formats", &formats);
    let limits: Vec<_> = LIMITS.iter().map(|(what, path, name)| format!("{what} | {}", constant(path, name))).collect();
    golden_table("files.md", "What | Limit", &limits);
}

#[test]
fn the_cluster_output_page_has_the_formats_and_findings_of_the_code() {
    let formats = ["src/input/kafka", "src/input", "src/input/redis"].map(inputs).concat();
    golden_table("cluster-output.md", "input | result", &formats);
    golden_table("cluster-output.md", "rule | checks | findings", &findings());
}

#[test]
fn the_readme_and_the_link_fields_have_the_scenario_limits_of_the_code() {
    let (readme, fields) = (read("README.md"), read("docs/links.md"));
    for (noun, field, path, name) in [
        ("topics", "number of [topics](#topics)", "src/scenario/topic_id.rs", "MAX_TOPICS"),
        ("partitions", "| partition count", "src/scenario.rs", "MAX_PARTITIONS"),
        ("consumers", "number of consumers", "src/scenario/consumers.rs", "MAX_MEMBERS"),
    ] {
        let limit = constant(path, name);
        assert!(readme.contains(&format!(" {limit} {noun}")), "README.md lacks {limit} {noun}");
        assert!(fields.contains(&format!("{field}, 1 to {limit} |")), "docs/links.md lacks {limit} {noun}");
    }
}

#[test]
fn the_embedding_page_lists_every_preset() {
    let mut panels = BTreeMap::<String, [Vec<String>; 2]>::new();
    for preset in preset::ALL {
        let canonical = link::write(&link::read(preset.link, None).0).0;
        let panel = canonical.split([':', '&']).find_map(|field| field.strip_prefix("panel=")).unwrap_or("mapping");
        panels.entry(panel.into()).or_default()[usize::from(preset.source.is_some())].push(format!("`{}`", preset.id));
    }
    let rows: Vec<_> = panels
        .iter()
        .map(|(panel, [own, reported])| format!("`{panel}` | {} | {}", own.join(", "), reported.join(", ")))
        .collect();
    golden_table("embed.md", "opens on panel | examples | based on public bug reports", &rows);
}

#[test]
fn the_workshop_page_lists_every_lesson() {
    let [course, texts]: [Value; 2] =
        ["lessons", "en"].map(|name| serde_json::from_str(&read(&format!("www/lesson/{name}.json"))).unwrap());
    let row =
        |id: &str, title: &Value, steps: usize| format!("`v1:lesson={id}` | {} | {steps}", title.as_str().unwrap());
    let lessons = course["lessons"].as_object().unwrap().iter();
    let mut rows: Vec<_> =
        lessons.map(|(id, steps)| row(id, &texts["lessons"][id], steps.as_array().unwrap().len())).collect();
    rows.push(row("puzzles", &texts["puzzles"]["title"], course["puzzles"].as_object().unwrap().len()));
    golden_table("workshop.md", "link | lesson | steps", &rows);
}

/// The text between each pair of backticks.
fn quoted(text: &str) -> impl Iterator<Item = &str> {
    text.split('`').skip(1).step_by(2)
}

#[test]
fn the_reference_explains_every_finding_and_issue_code() {
    let reference = read("src/observed/diagnose.rs");
    for row in findings() {
        for id in quoted(row.split(" | ").next().unwrap()) {
            assert!(reference.contains(&format!("`{id}`")), "observed::diagnose does not document {id}");
        }
    }
    let reference = read("src/scenario/issue.rs");
    for code in issue::CODES {
        assert!(reference.contains(&format!("`{code}`")), "issue::CODES does not document {code}");
    }
}

#[test]
fn the_reference_says_which_common_clients_agree_with_java() {
    let reference = read("src/partitioner/catalog.rs");
    let rows: Vec<Vec<_>> =
        reference.lines().filter_map(|line| Some(line.strip_prefix("//! | ")?.split(" | ").collect())).collect();
    assert!(rows.len() > 10);
    let count = PartitionCount::new(12).unwrap();
    for row in &rows[1..] {
        for id in quoted(row[1]) {
            let client = catalog::resolve(id).expect(id);
            let mut keys = (0..1000).map(|n| format!("user-{n}").into_bytes());
            let agrees = keys.all(|key| client.place(Some(&key), count) == JAVA.place(Some(&key), count));
            assert_eq!(agrees, row[3] == "yes |", "{id}");
        }
    }
}
