//! Generates `docs/clients.md` from the catalog and checks that the committed page is current. `BLESS=1` rewrites it.

use std::{collections::BTreeMap, fmt::Write, iter};

use copartition::{
    partitioner::{
        Handling, JAVA, Placement, Rule,
        catalog::{self, ALIASES, Alias, Group, ROWS, Row},
    },
    say::{Words, choices},
    scenario::Lang,
};

use crate::support::golden;

const INTRODUCTION: &str = "\
# Client reference

Pass an ID to `--client`, or to `a.client` and `b.client` in a [link](links.md).
This page is generated from the catalog by `cargo xtask bless`.

- **Default partitioner** gives its name and hash function. Clients with the same hash can still disagree if they handle its sign differently.
- **Null keys** is where records without a key go. *Sticky* means one random partition per batch or time window.
  librdkafka calls its choice random, but null keys stay on one partition for `sticky.partitioning.linger.ms` (10 ms by default). Set it to 0 for a random partition per record.
- **To match Java** is the partitioner setting that sends the same non-empty key bytes to the same partition as the Java client.
  The serializers must match too. A dash means the catalog has no such setting; the tool may still suggest another fix.
- **Versions** in parentheses are those that the entry is known to apply to.
- **Evidence** is *tested* if the client's own code was run, and *source* if its source or documentation was read.
  It applies to the partitioner; [Exactness](exactness.md) says which settings were run.
";

/// Every hashing partitioner has test vectors, but a few do not come from the product itself; see `tests/vectors/clients/README.md`.
fn evidence(row: &Row) -> &'static str {
    match row.client.to_lowercase().as_str() {
        _ if !matches!(row.rule, Rule::Hash(..)) => "source",
        "materialize" | "maxwell" | "pulsar" => "source",
        "kinesis" => "emulators",
        _ => "tested",
    }
}

fn code(text: &str) -> String {
    format!("`{}`", text.replace('|', "\\|").replace('\n', "; "))
}

fn placement(placement: Placement) -> String {
    match placement {
        Placement::At(partition) => format!("partition {partition}"),
        Placement::Refused => "rejected".into(),
        Placement::NotComputed => "not simulated".into(),
        other => other.id().into(),
    }
}

fn null_keys(row: &Row) -> String {
    match (row.rule, row.null_key) {
        (Rule::NotComputed, _) => placement(Placement::NotComputed),
        (Rule::IgnoresKey(Placement::Random), _) | (_, Handling::Placed(Placement::Random))
            if row.id.starts_with("librdkafka-") =>
        {
            "sticky".into()
        }
        (Rule::IgnoresKey(placed), _) | (_, Handling::Placed(placed)) => placement(placed),
        (_, Handling::Hashed | Handling::HashedAs(_)) => "one fixed partition".into(),
    }
}

fn partitioner(name: &str, row: &Row) -> String {
    let algorithm = match row.rule {
        Rule::Hash(hash, _) => hash.id().into(),
        Rule::IgnoresKey(placed) => format!("{}, ignores the key", placement(placed)),
        Rule::NotComputed => "not simulated".to_owned(),
    };
    if name.is_empty() || name == "default" { algorithm } else { format!("{} ({algorithm})", code(name)) }
}

fn with_versions(text: &str, versions: &str) -> String {
    if versions == "?" { text.into() } else { format!("{text} ({versions})") }
}

/// The default partitioner, null keys, Java setting and evidence of a client library.
fn library(row: &Row) -> [String; 4] {
    let offers = catalog::offers(row.id).into_iter().filter_map(|offer| catalog::row(offer.id));
    let setting = match iter::once(row).chain(offers).find(|offer| offer.partitioner().agrees(&JAVA)) {
        Some(java) if java == row && row.default_in.is_some() => "matches by default".into(),
        Some(java) => with_versions(&code(java.config.unwrap_or(java.name)), java.versions),
        None => "–".into(),
    };
    let default = if row.default_in.is_some() { "" } else { "none; this ID is " };
    [format!("{default}{}", partitioner(row.name, row)), null_keys(row), setting, evidence(row).into()]
}

/// The same columns for a product that reuses a library's partitioners.
fn product(alias: &Alias) -> [String; 4] {
    let first = &alias.offers[0];
    let row = alias.row(first).unwrap();
    let setting = match alias.offers.iter().find(|offer| catalog::find(offer.row).unwrap().agrees(&JAVA)) {
        Some(java) if java == first && alias.has_default => "matches by default".into(),
        Some(java) => code(&alias.config(java).unwrap_or(java.word.into())),
        None => "–".into(),
    };
    let default = if alias.has_default { "" } else { "none; this ID is " };
    let evidence = if alias.run { "tested" } else { "source" };
    [format!("{default}{}", partitioner(first.word, &row)), null_keys(&row), setting, evidence.into()]
}

fn table<const N: usize>(headers: [&str; N], rows: &[String]) -> String {
    format!("| {} |\n|{}\n| {} |\n", headers.join(" | "), "---|".repeat(N), rows.join(" |\n| "))
}

#[test]
fn the_client_reference_is_current() {
    let mut languages: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let mut optional = Vec::new();
    for group in choices::partitioners(&Words::of(Lang::En)) {
        for (index, option) in group.options.iter().enumerate().filter(|(_, option)| option.id != "custom") {
            let id = code(&option.id);
            let (client, columns) = if let Some(row) = catalog::row(&option.id) {
                let has_default = ROWS.iter().any(|other| other.client == row.client && other.default_in.is_some());
                let client = with_versions(&group.title, row.default_in.unwrap_or(row.versions));
                if row.default_in.is_none() && (has_default || index > 0) {
                    let matches = row.group == Group::Kafka && row.partitioner().agrees(&JAVA);
                    let matches = if matches { "yes" } else { "no" };
                    optional.push([id, client, partitioner(row.name, row), null_keys(row), matches.into()].join(" | "));
                    continue;
                }
                (client, library(row))
            } else if let Some(alias) = ALIASES.iter().find(|alias| alias.id == option.id) {
                (group.title.clone(), product(alias))
            } else {
                continue;
            };
            let line = format!("{id} | {client} | {}", columns.join(" | "));
            languages.entry(group.language.clone()).or_default().push(line);
        }
    }

    let mut page = INTRODUCTION.to_owned();
    for (language, rows) in &languages {
        let headers = ["ID", "client", "default partitioner", "null keys", "to match Java", "evidence"];
        write!(page, "\n## {language}\n\n{}", table(headers, rows)).unwrap();
    }
    page.push_str(
        "\n## Optional partitioners\n\n\
         For a product built on one of these libraries, combine the IDs: `kcat/librdkafka-murmur2-random`.\n\
         Use `custom` for your own partitioner, which is not simulated.\n\n",
    );
    page.push_str(&table(["ID", "client", "partitioner", "null keys", "matches Java"], &optional));

    for id in ROWS.iter().map(|row| row.id).chain(ALIASES.iter().map(|alias| alias.id)) {
        assert!(page.contains(&code(id)), "{id} is missing from the reference");
    }
    golden::golden("../../docs/clients.md", &page);
}
