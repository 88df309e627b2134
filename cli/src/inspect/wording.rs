//! The sentences and the table that only an inspection has.

use copartition::input::snapshot::Group;
use copartition::say::{SaidColumn, SaidRow, SaidTable, Text, Voice, Words, names};
use copartition::survey::{Encoding, Join, JoinVerdict, Topic};
use copartition_inspect::{Error, Gap};

pub fn error(error: &Error, words: &Words) -> String {
    let (id, detail) = match error {
        Error::Connection(cause) => ("cli.inspect.error.connection", &**cause),
        Error::Setting(name) => ("cli.inspect.error.setting", &**name),
        Error::UnknownTopic(name) => ("cli.inspect.error.topic", &**name),
        Error::UnknownGroup(name) => ("cli.inspect.error.group", &**name),
        Error::Group(cause) => ("cli.inspect.error.offsets", &**cause),
        Error::InvalidUrl => ("cli.inspect.usage", ""),
    };
    words.with(id, &[("detail", detail)], 1)
}

pub fn gap(gap: &Gap, words: &Words) -> String {
    match gap {
        Gap::Unreadable { name, cause } => {
            words.with("cli.inspect.gap.unreadable", &[("name", name), ("cause", cause)], 1)
        }
        Gap::Unfinished { partitions } => counted("cli.inspect.gap.unfinished", *partitions as u32, words),
        Gap::ByteLimit => words.with("cli.inspect.gap.limit", &[("flag", "--max-mb")], 1),
        Gap::TimeLimit => words.with("cli.inspect.gap.limit", &[("flag", "--timeout")], 1),
        Gap::Interrupted => words.text("cli.inspect.gap.interrupted"),
    }
}

fn counted(id: &str, count: u32, words: &Words) -> String {
    words.with(id, &[("n", &words.count(count))], count)
}

/// Where two topics have their shared keys, and why.
pub fn pair(topics: [&Topic; 2], join: &Join, words: &Words) -> String {
    let [a, b] = topics.map(|topic| &*topic.offsets.name);
    if let Some(empty) = topics.iter().find(|topic| topic.sample.records == 0)
        && join.verdict == JoinVerdict::Undecided
    {
        return words.with("cli.inspect.pair.noRecords", &[("a", a), ("b", b), ("topic", &empty.offsets.name)], 1);
    }
    if let Some(keyless) =
        topics.iter().find(|topic| topic.sample.records > 0 && topic.sample.encoding == Encoding::None)
    {
        return words.with("fact.noKeys", &[("topic", &keyless.offsets.name)], 1)
            + " "
            + &words.text("fact.noKeys.why");
    }
    let id = match (join.keys, join.apart) {
        (0, _) => "cli.inspect.pair.noKeys",
        (_, 0) => "cli.inspect.pair.together",
        _ => "cli.inspect.pair.apart",
    };
    let values = [("a", a), ("b", b), ("n", &words.count(join.keys)), ("apart", &words.count(join.apart))];
    let observed = words.with(id, &values, join.keys);
    let cause = match join.verdict {
        JoinVerdict::CountsDiffer => "fact.cause.counts",
        JoinVerdict::SchemasDiffer => "fact.cause.schemas",
        JoinVerdict::FormatsDiffer => "fact.cause.formats",
        JoinVerdict::PartitionersDiffer => "fact.cause.partitioners",
        JoinVerdict::Undecided => "cli.inspect.cause.undecided",
        JoinVerdict::KeysApart => "fact.cause.misplaced",
        JoinVerdict::Partial | JoinVerdict::Aligned => return observed,
    };
    format!("{observed} {}", words.text(cause))
}

/// One row for each topic.
pub fn topics(topics: &[Topic], words: &Words) -> SaidTable {
    let column = |(id, is_number): (&str, bool)| SaidColumn {
        id: id.into(),
        head: words.text(id),
        badge: None,
        group: None,
        is_number,
    };
    let columns = [
        ("cli.inspect.column.topic", false),
        ("cli.inspect.column.partitions", true),
        ("cli.inspect.column.partitioner", false),
        ("cli.inspect.column.keys", false),
        ("cli.inspect.column.skew", true),
        ("cli.inspect.column.finding", false),
    ];
    let row = |topic: &Topic| {
        let facts = [
            topic.offsets.name.clone(),
            words.count(topic.partitions() as u32),
            partitioner(topic, words),
            encoding(&topic.sample.encoding, words),
            words.ratio(topic.skew()),
        ];
        SaidRow {
            pick: None,
            mark: "",
            cells: facts.into_iter().map(Text::from).chain([finding(topic, words)]).collect(),
        }
    };
    let (columns, rows) = (columns.map(column).into(), topics.iter().map(row).collect());
    SaidTable { id: "inspect", caption: Text::default(), columns, rows, more: String::new() }
}

fn partitioner(topic: &Topic, words: &Words) -> String {
    let mut names: Vec<_> = topic.producers().iter().map(|producer| names::title(&producer.client, words)).collect();
    names.dedup();
    if names.is_empty() { words.text("cli.inspect.unknown") } else { names.join(", ") }
}

fn encoding(encoding: &Encoding, words: &Words) -> String {
    match encoding {
        Encoding::None => "–".into(),
        Encoding::Text => words.text("cli.inspect.keys.text"),
        Encoding::Json => "JSON".into(),
        Encoding::Long => words.text("cli.inspect.keys.long"),
        Encoding::Binary => words.text("cli.inspect.keys.binary"),
        Encoding::Schema(ids) => {
            let ids: Vec<_> = ids.iter().map(u32::to_string).collect();
            words.with("cli.inspect.keys.schema", &[("ids", &ids.join(", "))], 1)
        }
    }
}

fn finding(topic: &Topic, words: &Words) -> Text {
    let problems = topic.problems();
    if problems.is_empty() {
        return if topic.sample.records == 0 { words.text("cli.inspect.noRecords").into() } else { "–".into() };
    }
    Text::join(problems.into_iter().map(|report| Voice::new(report, words).with_whole_names().sentence().lead))
}

/// A topic's hot key with its share of the traffic, and its null and empty keys; `None` if it has none of them.
pub fn keys(topic: &Topic, words: &Words) -> Option<String> {
    let hot = topic
        .hot_key()
        .map(|hot| words.with("cli.inspect.hotKey", &[("key", &hot.key), ("share", &words.share(hot.share))], 1));
    let counts = [("cli.inspect.nullKeys", topic.sample.null_keys), ("cli.inspect.emptyKeys", topic.sample.empty_keys)];
    let counts = counts.into_iter().filter(|(_, count)| *count > 0).map(|(id, count)| counted(id, count, words));
    let sentences: Vec<_> = hot.into_iter().chain(counts).collect();
    (!sentences.is_empty()).then(|| format!("{}: {}", topic.offsets.name, sentences.join(" ")))
}

/// What was sampled, over which period, and what could not be read.
pub fn method(topics: &[Topic], limit: u64, group: Option<&Group>, has_policies: bool, words: &Words) -> String {
    let records = topics.iter().map(|topic| topic.sample.records).sum();
    let seconds = topics.first().and_then(|topic| topic.offsets.readings.last()).map_or(0, |reading| reading.time);
    let period = match topics.iter().filter(|topic| topic.has_recent_load()).count() {
        0 => "cli.inspect.period.retained",
        recent if recent == topics.len() => "cli.inspect.period.recent",
        _ => "cli.inspect.period.mixed",
    };
    let ids = [
        Some("cli.inspect.sampled"),
        Some(period),
        group.filter(|group| group.members.is_none()).map(|_| "cli.inspect.noMembers"),
        (!has_policies).then_some("cli.inspect.noPolicy"),
    ];
    let values =
        [("n", &*words.count(records)), ("limit", &words.count(limit as u32)), ("seconds", &seconds.to_string())];
    ids.into_iter().flatten().map(|id| words.with(id, &values, records)).collect::<Vec<_>>().join(" ")
}
