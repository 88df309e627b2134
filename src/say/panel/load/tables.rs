//! The load of each partition, and the load that other keys would give.
//!
//! A *key option* ([`ChoiceRow`]) is a choice of key columns and a salt, which splits a key into that many buckets.

use alloc::{
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};

use crate::{
    order::OrderBy,
    report::{
        PartitionRow, Pick, TopicLoad,
        kind::{SaltScope, UsedBy},
        load::{ChoiceRow, choices::Skew, traits::Order},
    },
    say::{
        Piece, SaidColumn, Text, Voice,
        table::{Cell, Highlight, Row, Table, TableBuilder},
        voice::Topic,
        words::NOTHING,
    },
    scenario::TopicId,
};

/// One row for each partition of each topic. A column that does not apply is omitted, and so is its cell in every row.
pub(super) fn partitions(table: &TableBuilder) -> Table {
    let voice = table.voice;
    let load_of = |topic: Topic| topic.id.select(&voice.report.load.a, &voice.report.load.b).overall();
    let is_generated = !voice.report.settings.workload.is_empty();
    let shows_key_counts = !is_generated && !voice.report.keys.has_only_record_counts;
    // Spread records are those that a producer places at random or round-robin. Their column has the average, or what a sample shows.
    let has_spread_records = voice.pair().iter().any(|topic| topic.load.spread_weight > 0.0);
    let spread_in = |load: &TopicLoad, row: &PartitionRow| match row.share.filter(|_| load.seen_null_keys.is_some()) {
        Some(share) => table.weight(libm::round(share * load.all_weight() - row.weight).max(0.0)),
        None => Cell::number(voice.words.average(load.random_each), load.random_each),
    };
    let has_seen_null_keys = voice.topics().any(|topic| load_of(topic).seen_null_keys.is_some());
    let columns = [
        Some(table.text_column("topic", "table.topic")),
        Some(table.number_column("partition", "table.partition")),
        shows_key_counts.then(|| table.number_column("keys", "table.ownKeys")),
        Some(table.number_column("weight", "table.weight")),
        Some(table.number_column("share", "table.share")),
        // The load that the generator gives on average, to compare with this sample's.
        is_generated.then(|| table.number_column("expected", "table.expected")),
        has_spread_records
            .then(|| table.number_column("random", if has_seen_null_keys { "table.nullKeys" } else { "table.drawn" })),
    ];
    let average = |records: f64| Cell::number(voice.words.average(records), records);
    let partition_row = |topic: Topic, row: &PartitionRow| {
        let cells = [
            Some(Piece::Topic { topic: topic.id, text: voice.topic_name(topic.settings) }.into()),
            Some(Cell::index(Some(row.partition))),
            shows_key_counts.then(|| table.count(row.keys)),
            Some(table.weight(row.weight)),
            Some(table.percent(row.share)),
            is_generated.then(|| row.expected.map_or_else(|| NOTHING.into(), average)),
            has_spread_records.then(|| spread_in(load_of(topic), row)),
        ];
        Row::new(cells.into_iter().flatten())
            .describing(Pick::Partition { topic: topic.id, partition: row.partition, last: row.partition })
            .highlight_if(Some(row.partition) == load_of(topic).busiest, Highlight::Busiest)
    };
    let rows = voice.topics().flat_map(|topic| load_of(topic).rows.iter().map(move |row| partition_row(topic, row)));
    let unlisted_rows = voice.report.load.more;
    table.build_truncated("table.load", columns.into_iter().flatten(), rows, unlisted_rows)
}

/// The other key columns and salts, with the skew of each. CSV has a column per topic, and no buttons.
pub(super) fn key_options(table: &TableBuilder) -> Table {
    let has_buttons = !is_csv(table);
    let mut columns = vec![table.text_column("key", "choices.key"), table.number_column("keys", "choices.keys")];
    columns.extend(columns_by_topic(table, "ratio", "choices.ratio"));
    columns.extend(columns_by_topic(table, "busiest", "choices.busiest"));
    columns.extend([table.text_column("order", "choices.order"), table.text_column("join", "choices.join")]);
    columns.extend(has_buttons.then(|| table.text_column("use", "choices.use")));
    let report = table.voice.report;
    let offers_salt = !report.salt_breaks_join() && TopicId::PAIR.into_iter().any(|topic| report.is_skewed(topic));
    let is_listed = |option: &&ChoiceRow| offers_salt || option.salt == 0 || option.used_by != UsedBy::Neither;
    let rows = report.load.overall_choices.iter().filter(is_listed).map(|option| {
        let OptionText { name, order, join } = describe(table.voice, option);
        let button = has_buttons.then(|| use_button(table.voice, option, &name).into());
        let mut cells = vec![name.into(), table.count(option.keys)];
        cells.extend(cells_by_topic(table, table.ratio(option.a.ratio), table.ratio(option.b.ratio)));
        cells.extend(cells_by_topic(table, table.percent(option.a.busiest), table.percent(option.b.busiest)));
        cells.extend([order.into(), join.into()]);
        cells.extend(button);
        Row::new(cells).highlight_if(option.used_by != UsedBy::Neither, Highlight::Current)
    });
    table.build("choices.title", columns, rows)
}

/// The key options and a doubled partition count for the charted topic, ranked by the busiest partition's load over each one's own mean.
pub(super) fn ranked_options(table: &TableBuilder) -> Table {
    let voice = table.voice;
    let load = &voice.report.load;
    let topic = load.of;
    let ranked = |name: Text, cost: Text, skew: Skew, button: Piece, is_current| {
        let cells = [name.into(), cost.into(), table.ratio(skew.ratio), table.percent(skew.busiest), button.into()];
        (skew.ratio.unwrap_or(f64::MAX), Row::new(cells).highlight_if(is_current, Highlight::Current))
    };
    let mut rows = Vec::new();
    for option in &load.overall_choices {
        let is_current = [UsedBy::Both, topic.select(UsedBy::A, UsedBy::B)].contains(&option.used_by);
        // A salt costs the order of records, and cannot split a single one.
        let offers_salt =
            voice.report.is_skewed(topic) && !load.topic(topic).is_unique && !voice.report.salt_breaks_join();
        if option.salt > 0 && !offers_salt && !is_current {
            continue;
        }
        let OptionText { name, order, .. } = describe(voice, option);
        let button = use_button(voice, option, &name);
        let cost = voice.message_with("ways.order", &values![order = order]);
        rows.push(ranked(name, cost, topic.select(option.a, option.b), button, is_current));
    }
    if let Some(option) = load.count_choice.filter(|_| !load.topic(topic).traits.has_time_keys) {
        let name = voice.message_with("plan.load.count", &values![n = option.count]);
        let set = vec![["change.of", &topic.id()].map(String::from), ["panel", "plan"].map(String::from)];
        let button = Piece::Set { set, text: voice.plain_message("tabs.plan"), title: name.plain() };
        rows.push(ranked(name, voice.message("plan.load.cost"), option.skew(load.topic(topic)), button, false));
    }
    rows.order_by(|one, other| one.0.total_cmp(&other.0));
    let columns = [
        table.text_column("option", "plan.column.option"),
        table.text_column("cost", "plan.column.cost"),
        table.number_column("ratio", "choices.ratio"),
        table.number_column("busiest", "choices.busiest"),
        table.text_column("use", "choices.use"),
    ];
    table.build("ways.title", columns, rows.into_iter().map(|(_, row)| row))
}

fn is_csv(table: &TableBuilder) -> bool {
    table.voice.words.is_machine_readable()
}

/// One column for both topics, or in CSV one for each.
fn columns_by_topic(table: &TableBuilder, id: &str, header: &str) -> Vec<SaidColumn> {
    let column = table.number_column(id, header);
    if !is_csv(table) {
        return vec![column];
    }
    let of_topic = |topic: TopicId| SaidColumn {
        id: format!("{id}-{}", topic.id()),
        badge: Some(topic.select("A", "B")),
        ..column.clone()
    };
    TopicId::PAIR.map(of_topic).into()
}

/// The cells for [`columns_by_topic`]. Outside CSV there is one cell, which sorts by topic A's value.
///
/// It has both values, as in "A 1.2 · B 1.5", only if they differ and so do the topics' partition counts or clients.
fn cells_by_topic(table: &TableBuilder, a: Cell, b: Cell) -> Vec<Cell> {
    let settings = &table.voice.report.settings;
    let topics_differ = settings.a.partitions != settings.b.partitions || settings.a.client != settings.b.client;
    if is_csv(table) {
        vec![a, b]
    } else if topics_differ && a.text != b.text {
        vec![Cell::number(format!("A {} · B {}", a.text.plain(), b.text.plain()), a.value)]
    } else {
        vec![a]
    }
}

/// A key option's name, what stays in order with it, and what can be joined.
struct OptionText {
    name: Text,
    order: Text,
    join: Text,
}

fn describe(voice: &Voice, option: &ChoiceRow) -> OptionText {
    let columns = option.key.join(" + ");
    // A plain list of keys has no column names, so it is just called "key".
    let key = if columns.is_empty() { voice.plain_message("choices.plain") } else { columns };
    let buckets = option.salt;
    let say = |id| voice.message_with(id, &values![key = &*key, n = buckets]);
    let is_spread = voice.topics().any(|topic| topic.load.traits.order == Order::LostToPartitioner);
    let say_order = |id| say(if is_spread { "choices.order.ifHashed" } else { id });
    let is_salted = buckets > 0;
    if !is_salted {
        // Ordering is "per {key}", and joins are "by {key}, if both have it".
        return OptionText {
            name: key.as_str().into(),
            order: say_order("choices.orderPer"),
            join: say("choices.joinBy"),
        };
    }
    // For example, "{key}, all salted into {n} buckets". Records are then ordered and joined only within a bucket.
    let (name, order) = match option.salted {
        SaltScope::AllKeys => ("choices.salted.all", "choices.orderIn.all"),
        SaltScope::HotKeys => ("choices.salted.hot", "choices.orderIn.hot"),
    };
    OptionText { name: say(name), order: say_order(order), join: say("choices.joinIn") }
}

/// The button that keys both topics by an option. It sets nothing if both already are.
fn use_button(voice: &Voice, option: &ChoiceRow, name: &Text) -> Piece {
    let label = match option.used_by {
        UsedBy::Both => "choices.now",            // "now"
        UsedBy::A | UsedBy::B => "choices.nowIn", // "A now; use"
        UsedBy::Neither => "choices.take",        // "use"
    };
    let is_used_by_both = option.used_by == UsedBy::Both;
    // "Both topics are keyed by {key}", or "Key both topics by {key}".
    let tooltip = if is_used_by_both { "choices.nowLabel" } else { "choices.takeLabel" };
    let id_of_topic_using_it = option.used_by.id();
    Piece::Set {
        set: if is_used_by_both { Vec::new() } else { url_settings(option) },
        text: voice.message_with(label, &values![topic = id_of_topic_using_it.to_ascii_uppercase()]).plain(),
        title: voice.message_with(tooltip, &values![key = name.clone()]).plain(),
    }
}

/// The `[name, value]` pairs in the scenario's URL that apply an option to both topics, such as `["a.salt", "4"]`.
fn url_settings(option: &ChoiceRow) -> Vec<[String; 2]> {
    let salt_scope = option.salted; // Which keys are salted: `all` or `hot`.
    let mut fields = Vec::new();
    for topic in TopicId::PAIR.map(TopicId::id) {
        fields.push([format!("{topic}.key"), option.key.join("\n")]);
        fields.push([format!("{topic}.salt"), option.salt.to_string()]);
        fields.push([format!("{topic}.salted"), salt_scope.id().into()]);
    }
    fields
}
