//! The public API that de58252 added, listed from its rustdoc output. The test is that this file compiles.

#![allow(unused_imports, clippy::pedantic, clippy::let_unit_value, clippy::type_complexity)]

use std::{
    borrow::Cow,
    fmt::Debug,
    ops::{Range, RangeInclusive},
    rc::Rc,
};

use ::copartition::*;
use serde::Serialize;

fn any<T>() -> T {
    unreachable!("only type-checked")
}

macro_rules! functions {
    ($($($name:ident)::+ ($($argument:ty),*) -> $result:ty;)*) => {
        const _: fn() = || { $(let _: $result = $($name)::+($(any::<$argument>()),*);)* };
    };
}

macro_rules! fields {
    ($($owner:ty { $($field:ident: $type:ty),* })*) => {
        const _: fn() = || { $($(let _: $type = any::<$owner>().$field;)*)* };
    };
}

macro_rules! variants {
    ($($owner:ty { $($variant:ident $({ $($field:tt),* })?),* })*) => {
        $(const _: fn() = || {
            type Enum = $owner;
            $(let _ = matches!(any(), Enum::$variant { $($($field: _,)*)? .. });)*
        };)*
    };
}

macro_rules! traits {
    ($($($bound:path),+ => $($type:ty),+;)*) => {
        $(const _: fn() = || {
            fn has<T: $($bound +)+>() {}
            $(has::<$type>();)+
        };)*
    };
}

functions! {
    assignor::Assignor::is_cooperative(assignor::Assignor) -> bool;
    assignor::Assignor::draws_topics(assignor::Assignor) -> bool;
    hash::boost(&[u8]) -> u64;
    hash::seahash(&[u8]) -> u64;
    key::Format::with_schema(key::Format, u32) -> key::Format;
    key::Format::has_schema(key::Format) -> bool;
    partitioner::key_groups(partitioner::PartitionCount) -> u32;
    chart::Look::new(chart::Chart, f64, chart::Labels) -> chart::Look;
    data::Separator::new(&[u8]) -> Option<data::Separator>;
    data::Separator::as_bytes(&data::Separator) -> &[u8];
    data::Gatherer::seeing(&data::Shape, &data::Choice, Option<&data::Sight>) -> data::Gatherer;
    data::Gatherer::with_seed(data::Gatherer, u64) -> data::Gatherer;
    data::Gatherer::for_size(data::Gatherer, usize) -> data::Gatherer;
    data::Gatherer::finish_seeing(data::Gatherer) -> (data::Table, Option<data::Table>);
    data::read(&[u8]) -> (data::Table, data::Reading);
    data::Shape::sight(&data::Shape) -> Option<data::Sight>;
    data::Reading::of(&data::Shape, &data::Choice, &data::Table) -> data::Reading;
    data::Reading::from_json(&str) -> Option<data::Reading>;
    data::Reading::to_json(&data::Reading) -> String;
    report::report_part(&scenario::Scenario, Range<usize>) -> report::Report;
    report::prepare_listing(&scenario::Scenario, usize, usize) -> bool;
    say::escape(&str) -> String;
    say::SaidReading::of(&data::Reading, &say::Words) -> say::SaidReading;
    say::Sentence::plain(&say::Sentence) -> String;
    say::Text::key(&str) -> say::Text;
    say::Text::pieces(&say::Text) -> &[say::Piece];
    say::Text::is_empty(&say::Text) -> bool;
    say::Text::plain(&say::Text) -> String;
    say::Words::of(scenario::Lang) -> say::Words;
    say::Words::read(scenario::Lang, &str) -> say::Words;
    say::Words::lang(&say::Words) -> scenario::Lang;
    say::Words::for_programs(&say::Words) -> say::Words;
    say::Words::has(&say::Words, &str) -> bool;
    say::Words::text(&say::Words, &str) -> String;
    say::Words::with(&say::Words, &str, &[(&str, &str)], u32) -> String;
    say::Words::label(&say::Words, &str) -> &str;
    say::Words::count(&say::Words, u32) -> String;
    say::Words::weight(&say::Words, f64) -> String;
    say::Words::ratio(&say::Words, Option<f64>) -> String;
    say::Words::average(&say::Words, f64) -> String;
    say::Words::share(&say::Words, Option<f64>) -> String;
    say::Voice::figure(&say::Voice, &str) -> String;
    say::Voice::markdown(&say::Voice, &str, Option<&say::SaidTable>) -> String;
    say::Voice::measures(&say::Voice) -> Vec<say::SaidMeasure>;
    say::Voice::legend(&say::Voice) -> Vec<say::LegendEntry>;
    say::Voice::notes(&say::Voice) -> Vec<say::Note>;
    say::Voice::chart_label(&say::Voice, &str) -> String;
    say::Voice::subject(&say::Voice) -> String;
    say::Voice::mark(&say::Voice, &report::Pick) -> say::Text;
    say::Voice::caption(&say::Voice, &str) -> say::Text;
    say::Voice::sentence(&say::Voice) -> say::Sentence;
    say::Voice::sentence_of(&say::Voice, &str) -> say::Sentence;
    say::Voice::tables(&say::Voice) -> &'static [&'static str];
    say::Voice::table(&say::Voice, &str) -> Option<say::SaidTable>;
    say::Voice::part_of_table(&say::Voice, &str, Range<usize>) -> Option<say::SaidTable>;
    say::Voice::lists_keys(&str) -> bool;
    say::Voice::first_table(&say::Voice, usize) -> Option<say::SaidTable>;
    say::Voice::verdict(&say::Voice) -> say::SaidVerdict;
    say::Voice::all(&say::Voice) -> say::Said;
    say::Voice::new(&report::Report, &say::Words) -> say::Voice;
    say::Voice::with_whole_names(say::Voice) -> say::Voice;
    say::Voice::labels(&say::Voice) -> chart::Labels;
    scenario::Choices::all() -> scenario::Choices;
    scenario::Client::writes(&scenario::Client) -> key::Format;
    scenario::Given::from_bytes(&[u8]) -> scenario::Given;
    scenario::Seen::new(scenario::Table, &str, &mut Vec<scenario::Issue>) -> scenario::Seen;
    scenario::Seen::len(&scenario::Seen) -> usize;
    scenario::Seen::is_empty(&scenario::Seen) -> bool;
    scenario::Seen::iter(&scenario::Seen) -> _;
    scenario::Seen::at(&scenario::Seen, usize) -> Option<scenario::Sighting>;
    scenario::Shards::place(&scenario::Shards, &partitioner::Partitioner, Option<&[u8]>, partitioner::PartitionCount) ->
        partitioner::Placement;
    scenario::Shards::reduce(&scenario::Shards, &partitioner::Partitioner, hash::Digest, partitioner::PartitionCount) ->
        u32;
    scenario::Table::counted(&scenario::Table) -> Option<&str>;
    scenario::Written::bytes(&scenario::Written, &[u8]) -> Result<Cow<[u8]>, key::KeyError>;
    scenario::Topic::place(&scenario::Topic, Option<&[u8]>) -> partitioner::Placement;
    scenario::Topic::written(&scenario::Topic) -> scenario::Written;
    assignor::measure::cooperative_with(assignor::Assignor, assignor::Group) -> Option<assignor::measure::Cooperative>;
    hash::boost::before_1_81(&[u8]) -> u64;
    hash::java_string::of_signed_bytes(&[u8]) -> u32;
    hash::lookup3::of_chars(&[u8]) -> u32;
    hash::lookup3::signed_tail(&[u8]) -> u32;
    key::encoded::json_array(&[u8]) -> Vec<u8>;
    key::encoded::json_java(&[u8]) -> Vec<u8>;
    key::encoded::json_id(&[u8]) -> Vec<u8>;
    key::uuid::bytes(&[u8]) -> Result<[u8; 16], key::KeyError>;
    key::uuid::dotnet(&[u8]) -> Result<[u8; 16], key::KeyError>;
    partitioner::catalog::writes(&str) -> key::Format;
    redis::answer::Connection::on(redis::answer::Connection, redis::server::Server) -> redis::answer::Connection;
    redis::command::Command::is_of(&redis::command::Command, redis::server::Server) -> bool;
    redis::command::find_on(redis::server::Server, &[Vec<u8>]) -> redis::command::Found;
    redis::pasted::commands(&[u8]) -> Vec<redis::typed::Line>;
    redis::server::Server::id(redis::server::Server) -> &'static str;
    redis::server::Server::name(redis::server::Server) -> &'static str;
    redis::server::Server::from_id(&str) -> Option<redis::server::Server>;
    redis::tag::in_braces(&[&[u8]]) -> Option<Vec<Vec<u8>>>;
    say::choices::client_names(&say::Words) -> Vec<say::ClientName>;
    say::choices::assignor_names(&say::Words) -> Vec<say::AssignorName>;
    say::choices::partitioners(&say::Words) -> Vec<say::SaidGroup>;
    say::choices::assignors(&say::Words) -> Vec<say::SaidGroup>;
    say::names::row_of(&str) -> Option<&'static partitioner::catalog::Row>;
    say::names::was_read(&str) -> bool;
    say::names::is_java(&str) -> bool;
    say::names::client(&str, &say::Words) -> String;
    say::names::partitioner(&str) -> String;
    say::names::chosen(&str) -> String;
    say::names::title(&str, &say::Words) -> String;
    say::names::class_name(&str, &say::Words) -> String;
    say::names::offers(&str) -> Vec<String>;
    say::names::config(&str) -> Option<String>;
    say::names::line(&str) -> Option<String>;
    say::names::run_by(&str) -> Vec<&'static str>;
    say::names::users(&str) -> &'static [assignor::catalog::User];
    say::names::user(&assignor::catalog::User, &say::Words) -> String;
    say::names::assignor_name(&str, &say::Words) -> String;
    say::names::assignor_short(&str) -> String;
    say::names::assignor(&str, &say::Words) -> String;
    say::names::assignor_config(&assignor::catalog::User) -> String;
    say::names::hash(&str, &say::Words) -> String;
    say::names::format(&report::TopicSettings, &say::Words) -> String;
    scenario::link::read_beside(&str, &scenario::Given, Option<&scenario::Scenario>) -> (scenario::Scenario,
        Vec<scenario::Issue>);
    scenario::link::write_whole(&scenario::Scenario) -> String;
    scenario::link::see(&str, &scenario::Seen, &[u8], &str) -> String;
}

fields! {
    data::Doubt { column: u32, key: String, number: String }
    data::ReadColumn { place: u32, name: String }
    data::Reading { form: String, key: Vec<data::ReadColumn>, weight: Option<data::ReadColumn>, partition:
        Option<data::ReadColumn>, columns: u32, rows: u32, passed: u32, unread: u32, cut: u32, doubt:
        Option<data::Doubt> }
    data::Sight { key: u32, partition: u32, offset: Option<u32>, time: Option<u32> }
    data::Table { passed: u32 }
    report::Answer { id: &'static str, tone: &'static str }
    report::Evidence { a: Option<report::evidence::Found>, b: Option<report::evidence::Found>, join:
        Option<report::evidence::JoinSeen>, verdict: Option<report::Verdict>, causes: Vec<report::evidence::Cause> }
    report::LoadReport { of: &'static str }
    report::CommandReport { server: &'static str, mended: Option<String> }
    report::Report { answer: report::Answer, evidence: report::Evidence }
    report::TopicSettings { shards: String, pattern: String }
    report::Keys { counted: bool }
    say::AssignorName { id: &'static str, title: String, short: String }
    say::ClientName { id: &'static str, client: String, chosen: String, title: String, class_name: String, run_by:
        Vec<&'static str> }
    say::SaidGroup { title: String, language: String, options: Vec<say::SaidOption> }
    say::SaidOption { id: String, text: String }
    say::CsvForm { line_end: &'static str, for_sheets: bool }
    say::SaidFix { id: String, title: String, command: String, is_line: bool, not: String, set: Vec<[String; 2]> }
    say::LegendEntry { swatch: &'static str, text: String }
    say::SaidMeasure { id: &'static str, label: String, values: Vec<String> }
    say::Note { id: &'static str, title: String, body: Vec<say::Block> }
    say::ShareBar { label: say::Text, share: f64, text: String, lines_up: bool }
    say::SaidReading { line: say::Text, question: Option<say::SaidGroup> }
    say::Sentence { counts: say::Text, lead: say::Text, rest: say::Text }
    say::SaidColumn { id: String, head: String, badge: Option<&'static str>, group: Option<String>, is_number: bool }
    say::SaidRow { pick: Option<String>, mark: &'static str, cells: Vec<say::Text> }
    say::SaidTable { id: &'static str, caption: say::Text, columns: Vec<say::SaidColumn>, rows: Vec<say::SaidRow>, more:
        String }
    say::SaidLight { id: &'static str, state: &'static str, label: String, value: String, reason: String }
    say::SaidNext { panel: &'static str, text: String }
    say::SaidVerdict { id: &'static str, tone: &'static str, lights: Vec<say::SaidLight>, fixes: Vec<say::SaidFix>,
        advice: Option<String>, next: Vec<say::SaidNext> }
    say::Said { sentence: say::Sentence, verdict: say::SaidVerdict, issues: Vec<say::SaidIssue>, topics:
        Vec<say::SaidTopic>, charts: Vec<say::SaidChart>, legend: Vec<say::LegendEntry>, measures:
        Vec<say::SaidMeasure>, tables: &'static [&'static str], notes: Vec<say::Note> }
    say::SaidChart { id: &'static str, title: Option<String>, label: String }
    say::SaidIssue { field: String, text: String }
    say::SaidTopic { client: String, row: &'static str, hash: String, reduction: &'static str, format: String, line:
        String }
    scenario::Choices { panels: Vec<&'static str>, langs: Vec<&'static str>, themes: Vec<&'static str>, measures:
        Vec<&'static str>, joins: Vec<&'static str>, formats: Vec<&'static str>, schema_formats: Vec<&'static str>,
        workloads: Vec<&'static str>, redis_clients: Vec<scenario::Named>, redis_servers: Vec<scenario::Named>,
        newest_redis: &'static str, presets: Vec<scenario::PresetChoice>, max_partitions: u32, max_masters: u16,
        max_members: u32, max_steps: u32, max_more_patterns: u32, min_slots: u16, max_salt: u32, max_link_rows: u32,
        max_link_text: u32 }
    scenario::Named { id: &'static str, name: &'static str }
    scenario::PresetChoice { id: &'static str, link: &'static str, source: Option<&'static str> }
    scenario::Given { rows: Option<(Rc<scenario::Table>, Vec<scenario::Issue>)>, seen: [Option<Rc<scenario::Seen>>; 2] }
    scenario::Sighting { key: Option<&[u8]>, partition: u32, records: u32, offsets: Option<[u64; 2]>, times:
        Option<[u64; 2]> }
    scenario::Written { format: key::Format, pattern: String }
    scenario::Scenario { seen: [Rc<scenario::Seen>; 2], load_of_b: Option<bool>, share_group: bool }
    scenario::Topic { shards: scenario::Shards, pattern: String }
    scenario::Redis { server: redis::server::Server }
    partitioner::catalog::Alias { format: key::Format }
    report::consumers::StripRow { busiest: Vec<Option<f64>>, idle: Vec<u32> }
    report::evidence::Cause { missing: &'static str, share: f64, kind: &'static str, values: Vec<String> }
    report::evidence::Course { from: f64, step: f64, slices: Vec<report::evidence::Slice> }
    report::evidence::Slice { records: u32, explained: Vec<u32> }
    report::evidence::Against { client: String, explained: u32, lanes: u32, flows: Vec<report::evidence::Flow> }
    report::evidence::Flow { seen: u32, computed: u32, records: u32 }
    report::evidence::KeySeen { id: u32, partition: u32 }
    report::evidence::Telling { key: String, is_there: bool, places: Vec<report::evidence::TellingPlace> }
    report::evidence::TellingPlace { partition: u32, clients: Vec<&'static str> }
    report::evidence::Moment { time: Option<f64>, offsets: Vec<report::evidence::PartitionOffset> }
    report::evidence::PartitionOffset { partition: u32, offset: f64 }
    report::evidence::Found { observed: u32, keys: u32, no_key: u32, candidates: Vec<report::evidence::Candidate>,
        unexplained: u32, misfits: Vec<report::evidence::Misfit>, fitting: u32, places: Vec<report::evidence::KeySeen>,
        tried: u32, by_chance: f64, more_keys: u32, together: Option<u32>, against: Vec<report::evidence::Against>,
        course: Option<report::evidence::Course>, telling: Option<report::evidence::Telling> }
    report::evidence::Candidate { client: String, format: &'static str, partitions: u32, explained: u32, share:
        Option<f64>, certain: bool, as_other: bool, alike: Vec<&'static str>, from: Option<report::evidence::Moment>,
        to: Option<report::evidence::Moment> }
    report::evidence::Misfit { key: String, partition: u32, records: u32, time: Option<f64>, expected: Vec<Option<u32>>
        }
    report::evidence::JoinSeen { keys: u32, apart: u32 }
}

variants! {
    assignor::Assignor { UniformSince4_1, PlatformaticRoundRobin, LibrdkafkaCooperativeSticky, FranzGoCooperativeSticky,
        FranzGoSticky, PlatformaticCooperativeSticky }
    hash::HashFn { Lookup3Chars, SeaHash, Boost, BoostBefore181, JavaStringSignedBytes, Lookup3SignedTail }
    hash::Digest { Bits64 { 0 } }
    key::Format { AvroString { 0 }, AvroNullable { 0 }, AvroLong { 0 }, AvroRecord { 0 }, JsonSchema { 0 }, Protobuf { 0
        }, JsonArray, JsonArrayNumber, JsonId, JsonIdNumber, JsonJava, Pattern, IntegerLe, LongLe, UuidBytes, UuidDotnet
        }
    partitioner::Reduction { Low16Floored }
    partitioner::Takes { Unframed }
    chart::Chart { LoadA, LoadB }
    data::Form { JsonMap, Record { 0 }, Spaces, Gaps, CountFirst, CountLast, Named, List, Replies }
    data::Code { Workbook, Compressed, Columnar, EmptyText, KeyCut }
    say::Block { Paragraph { text }, List { list }, Code { code }, Bars { bars } }
    say::Piece { Text { 0 }, Key { key, on }, NoKey { none }, Redis { before, hashed, after, blamed }, Count { count,
        text }, Choose { choose, text }, Way { way, text, title }, Topic { topic, text }, LinesUp { on }, Code { code },
        Link { link, text }, Set { set, text, title } }
    scenario::Panel { Producer }
    scenario::Join { None }
    redis::answer::Reason { Scattered }
    redis::server::Server { Redis7_0, Redis7_4, Redis8_2, Valkey8_1, Valkey9_1 }
}

traits! {
    Clone, Copy, Debug, Default, Eq, PartialEq => data::Separator, redis::server::Server;
    Clone, Debug, Eq, PartialEq, Serialize => data::Doubt, data::ReadColumn, data::Reading, say::AssignorName,
        say::ClientName, say::SaidGroup, say::SaidOption, say::SaidFix, say::LegendEntry, say::SaidMeasure,
        say::SaidReading, say::SaidColumn, say::SaidRow, say::SaidTable, say::Piece, say::SaidLight, say::SaidNext,
        say::SaidVerdict, say::SaidChart, say::SaidIssue, say::SaidTopic, scenario::Choices, scenario::Named,
        scenario::PresetChoice;
    Clone, Copy, Debug, Eq, PartialEq => data::Sight, say::CsvForm, scenario::Sighting;
    Clone, Copy, Debug, Default, Eq, PartialEq, Serialize => report::Answer;
    Clone, Debug, Default, PartialEq, Serialize => report::Evidence, report::evidence::Moment, report::evidence::Found;
    Clone, Debug, PartialEq, Serialize => say::Block, say::Note, say::ShareBar, say::Said, report::evidence::Cause,
        report::evidence::Course, report::evidence::Slice, report::evidence::Against, report::evidence::Telling,
        report::evidence::TellingPlace, report::evidence::Candidate, report::evidence::Misfit;
    Clone, Debug, Default, Eq, PartialEq, Serialize => say::Sentence, say::Text;
    Clone, Debug => say::Words, say::Voice;
    Clone, Debug, Default => scenario::Given;
    Clone, Debug, Default, Eq, PartialEq => scenario::Seen, scenario::Shards;
    Clone, Debug, Eq, PartialEq => scenario::Written;
    Clone, Copy, Debug, PartialEq, Serialize => report::evidence::Flow, report::evidence::KeySeen,
        report::evidence::PartitionOffset, report::evidence::JoinSeen;
}

use ::copartition::{
    hash::boost::boost as _, hash::seahash::seahash as _, key::framed::BETWEEN as _,
    partitioner::catalog::COMPARED as _, partitioner::catalog::alias::writes as _,
    partitioner::reduction::key_groups as _, report::answer::Answer as _, report::evidence::Evidence as _,
    say::TAKEN_ROWS as _, say::choices::AssignorName as _, say::choices::ClientName as _, say::choices::SaidGroup as _,
    say::choices::SaidOption as _, scenario::DEBEZIUM as _, scenario::OWN_NAME as _,
    scenario::consumers::SHARE_GROUP as _, scenario::seen::Given as _, scenario::seen::Seen as _,
    scenario::seen::Sighting as _,
};

const _: fn() = || {
    let _ = redis::server::Server::ALL;
    let _ = redis::server::Server::NEWEST;
};

// Generic functions, and structs that callers write as full literals.
const _: fn() = || {
    let mut text = say::Text::join([say::Text::from("a"), String::new().into(), any::<say::Piece>().into()]);
    text.extend("b");
    let _ = scenario::Given { rows: None, seen: [None, None] };
};
