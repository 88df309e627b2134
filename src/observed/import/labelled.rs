//! Values by partition whose rows name their fields: flat JSON objects and `kafka_exporter` metrics. Both become tables.

use alloc::{string::String, vec::Vec};

use super::{
    Output,
    table::{self, header::Header},
    text::{has, is_banner, unquoted, words},
};

/// The header and the row for `a="1",b="2"` or `"a":1,"b":2`, tab-separated.
fn row(fields: &str, separator: char, is_wanted: &dyn Fn(&str) -> bool) -> Option<[String; 2]> {
    let (mut names, mut values) = (Vec::new(), Vec::new());
    for field in fields.split_terminator(',') {
        let (name, value) = field.split_once(separator)?;
        if is_wanted(unquoted(name)) {
            names.push(name);
            values.push(value);
        }
    }
    Some([names, values].map(|cells| cells.into_iter().map(unquoted).collect::<Vec<_>>().join("\t")))
}

fn metric(line: &str) -> Option<[String; 2]> {
    let (name, rest) = line.trim().strip_prefix("kafka_")?.split_once('{')?;
    let column = match name {
        "topic_partition_current_offset" => "\tend",
        "consumergroup_lag" => "\tlag",
        _ => return None,
    };
    let (labels, value) = rest.split_once('}')?;
    let [names, values] = row(labels, '=', &|name| matches!(name, "consumergroup" | "topic" | "partition"))?;
    Some([names + column, values + "\t" + words(value).first()?])
}

/// `None` unless every object is complete and has only known fields: any other could be the key.
fn objects(lines: &[&str]) -> Option<Vec<[String; 2]>> {
    let start = lines.iter().position(|line| line.contains('{') || !is_banner(line))?;
    lines[start].trim_start().starts_with(['[', '{']).then_some(())?;
    let mut rows: Vec<[String; 2]> = Vec::new();
    for object in lines[start..].concat().split('{').skip(1) {
        // KafkaJS repeats `high` as `offset`.
        let found = row(object.split_once('}')?.0.trim(), ':', &|name| name != "offset" || !has(object, "high"))?;
        if rows.last().is_none_or(|last| last[0] != found[0]) {
            Header::read(&found[0]).filter(|header| !header.has(""))?;
        }
        rows.push(found);
    }
    Some(rows)
}

pub fn read(lines: &[&str], output: &mut Output) {
    if !output.sources.is_empty() {
        return;
    }
    let rows = objects(lines).unwrap_or_else(|| lines.iter().filter_map(|line| metric(line)).collect());
    let (mut table, mut header) = (Vec::new(), "");
    for [names, values] in &rows {
        if header != names {
            header = names;
            table.push(header);
        }
        table.push(values);
    }
    table::read(&table, output);
}
