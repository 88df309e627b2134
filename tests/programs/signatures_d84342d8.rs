//! The public API that d84342d8 added, listed from its rustdoc output. The test is that this file compiles.

#![allow(unused_imports, clippy::pedantic, clippy::let_unit_value, clippy::type_complexity)]

use std::{
    borrow::Cow,
    collections::BTreeSet,
    error::Error,
    fmt::{Debug, Display},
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

macro_rules! literals {
    ($($($name:ident)::+ { $($field:ident),* })*) => {
        const _: fn() = || { $(let _ = $($name)::+ { $($field: any()),* };)* };
    };
}

macro_rules! exhaustive {
    ($($owner:ty { $($variant:ident),* })*) => {
        $(const _: fn() = || {
            type Enum = $owner;
            match any() {
                $(Enum::$variant { .. } => {})*
            }
        };)*
    };
}

functions! {
    chart::captioned_svg(chart::Chart, &report::Report, &chart::Look) -> String;
    chart::Labels::idle(&chart::Labels) -> &str;
    chart::Labels::none_left(&chart::Labels) -> &str;
    chart::Labels::busiest_consumer(&chart::Labels) -> &str;
    chart::Labels::busiest_partition(&chart::Labels) -> &str;
    chart::Labels::best_possible(&chart::Labels) -> &str;
    chart::Labels::records(&chart::Labels) -> &str;
    chart::Labels::record(&chart::Labels) -> &str;
    chart::Labels::sent_times(&chart::Labels) -> &str;
    chart::Labels::by_chance(&chart::Labels) -> &str;
    chart::Labels::yours(&chart::Labels) -> &str;
    input::Input::may_be_weighted_keys(&input::Input) -> bool;
    input::mentioned_clients(&[u8]) -> Vec<&'static str>;
    input::snapshot::group_fields(&[&input::snapshot::Topic], &input::snapshot::Group) -> String;
    input::snapshot::redis_fields(&str, &[input::snapshot::Master]) -> String;
    input::snapshot::topic_fields(&[&input::snapshot::Topic]) -> String;
    observed::diagnose::Diagnosis::has_unread_config(&observed::diagnose::Diagnosis) -> bool;
    partitioner::catalog::NameError::Ambiguous(Vec<&'static str>) -> partitioner::catalog::NameError;
    partitioner::catalog::client_id(&str) -> Result<&str, partitioner::catalog::NameError>;
    report::Report::inferred(&report::Report, scenario::TopicId) -> Option<report::inferred::Inferred>;
    report::Report::origin(&report::Report, scenario::Setting) -> report::Origin;
    report::Report::dependencies(&report::Report) -> Vec<scenario::Setting>;
    report::trace::HashStep::id(report::trace::HashStep) -> &'static str;
    report::trace::HashStep::from_id(&str) -> Option<report::trace::HashStep>;
    say::ClientFacts::of(&str, &say::Words) -> Option<say::ClientFacts>;
    say::SaidTable::markdown(&say::SaidTable) -> String;
    say::Sentence::printed_settings(&say::Sentence) -> say::Text;
    say::Sentence::printed_explanation(&say::Sentence) -> say::Text;
    say::Text::markdown(&say::Text) -> String;
    say::Voice::captioned_figure(&say::Voice, &str) -> String;
    scenario::Assumed::set_by(&str) -> Option<scenario::Assumed>;
    scenario::Assumed::topic(scenario::Assumed) -> Option<scenario::TopicId>;
    scenario::Assumed::for_topic(scenario::Assumed, scenario::TopicId) -> scenario::Assumed;
    scenario::Setting::Partitions(scenario::TopicId) -> scenario::Setting;
    scenario::Setting::Client(scenario::TopicId) -> scenario::Setting;
    scenario::Setting::Format(scenario::TopicId) -> scenario::Setting;
    scenario::Setting::Schema(scenario::TopicId) -> scenario::Setting;
    scenario::Setting::Pattern(scenario::TopicId) -> scenario::Setting;
    scenario::Setting::field(scenario::Setting) -> Cow<'static, str>;
    scenario::Setting::set_by(&str) -> Option<scenario::Setting>;
    scenario::Setting::topic(scenario::Setting) -> Option<scenario::TopicId>;
    scenario::Setting::for_topic(scenario::Setting, scenario::TopicId) -> scenario::Setting;
    scenario::trace::TraceView::id(scenario::trace::TraceView) -> &'static str;
    scenario::trace::TraceView::from_id(&str) -> Option<scenario::trace::TraceView>;
    survey::Encoding::Schema(Vec<u32>) -> survey::Encoding;
    survey::join_fixes(&survey::Topic, &survey::Topic) -> Option<report::Report>;
    survey::scenario(&[&survey::Topic], Option<&input::snapshot::Group>, &str) -> scenario::Scenario;
    survey::Join::of(&survey::Topic, &survey::Topic, bool) -> survey::Join;
    survey::Join::is_broken(&survey::Join) -> bool;
    survey::Join::splits_shared_keys(&survey::Join) -> bool;
    survey::Topic::new(input::snapshot::Topic, &scenario::seen::Seen) -> survey::Topic;
    survey::Topic::partitions(&survey::Topic) -> usize;
    survey::Topic::producers(&survey::Topic) -> Vec<&report::evidence::Candidate>;
    survey::Topic::skew(&survey::Topic) -> Option<f64>;
    survey::Topic::has_recent_load(&survey::Topic) -> bool;
    survey::Topic::hot_key(&survey::Topic) -> Option<&report::load::HeavyKey>;
    survey::Topic::problems(&survey::Topic) -> Vec<&report::Report>;
}

fields! {
    input::snapshot::Group { name: String, assignor: String, is_rebalancing: bool,
        members: Option<Vec<input::snapshot::Member>> }
    input::snapshot::Master { address: String, slots: u64, keys: Option<u64>, keys_by_slot: Vec<(u16, u64)>,
        cpu_by_slot: Vec<(u16, u64)>, scanned: BTreeSet<Vec<u8>> }
    input::snapshot::Member { id: String, partitions: Vec<(String, usize)> }
    input::snapshot::Offsets { time: u64, end: Vec<Option<u64>>, committed: Vec<Option<u64>> }
    input::snapshot::Topic { name: String, is_compacted: bool, earliest: Vec<Option<u64>>,
        readings: Vec<input::snapshot::Offsets> }
    report::client_pairs::ClientPair { matching: Option<u32>, lines: Vec<[u32; 2]> }
    report::client_pairs::ClientPairs { clients: [Vec<String>; 2], keys: u32,
        cells: Vec<Vec<report::client_pairs::ClientPair>> }
    report::consumers::ChartedAssignment { topics: Vec<report::consumers::TopicAssignment>, connects_keys: bool,
        connections: Vec<[u64; 2]> }
    report::consumers::ConsumersReport { charted: report::consumers::ChartedAssignment }
    report::consumers::TopicAssignment { name: String, partitions: u32, owners: Vec<Option<u32>> }
    report::inferred::Inferred { count: Option<report::inferred::InferredCount>,
        producer: Option<report::inferred::InferredProducer> }
    report::inferred::InferredCount { partitions: u32, is_lower_bound: bool }
    report::inferred::InferredProducer { client: String, format: &'static str }
    report::Report { unconfirmed: Vec<&'static str>, origins: report::Origins,
        client_pairs: Option<Box<report::client_pairs::ClientPairs>>, yours: Option<Box<report::yours::YourKey>> }
    report::topics::TopicRow { schema: u32 }
    report::trace::ComparedKey { key: String, flipped: Option<u32>, side: report::trace::TraceSide }
    report::trace::ComparedState { bytes: Vec<u8>, value: u32, flipped: u32 }
    report::trace::HashState { step: report::trace::HashStep, number: u32, bytes: Vec<u8>, word: u32, value: u32,
        compared: Option<report::trace::ComparedState> }
    report::trace::HashTrace { input: report::trace::KeyExcerpt, states: Vec<report::trace::HashState>,
        quotient: Option<u32>, compared: Option<report::trace::ComparedKey> }
    report::trace::KeyExcerpt { bytes: Vec<u8>, text: String, length: u32 }
    report::trace::SlotKey { key: String, before: report::trace::KeyExcerpt, hashed: report::trace::KeyExcerpt,
        after: report::trace::KeyExcerpt, slot: u16, master: Option<u32> }
    report::trace::SlotTrace { traced: report::trace::SlotKey, states: Vec<report::trace::HashState>,
        compared: Option<report::trace::SlotKey> }
    report::trace::TraceReport { view: Option<scenario::trace::TraceView>, slot: Option<Box<report::trace::SlotTrace>> }
    report::trace::TraceSide { hashing: Option<Box<report::trace::HashTrace>> }
    report::yours::YourKey { key: String, a: Option<u32>, b: Option<u32>, matches: Option<bool>,
        consumer_a: Option<u32>, consumer_b: Option<u32>, same_consumer: Option<bool>, resized: Option<u32>,
        moves: Option<bool>, slot_a: Option<u16>, slot_b: Option<u16>, same_slot: Option<bool> }
    say::ClientFact { label: String, code: Option<String>, text: String }
    say::ClientFacts { title: String, facts: Vec<say::ClientFact> }
    say::SaidVerdict { heading: String, is_what_if: bool }
    scenario::Scenario { assumed: Vec<scenario::Setting>, explicit: BTreeSet<scenario::Setting>,
        trace: scenario::trace::TraceOptions, yours: Option<Vec<u8>> }
    scenario::trace::TraceOptions { view: scenario::trace::TraceView, compare: Option<Vec<u8>> }
    survey::Join { keys: u32, apart: u32, verdict: survey::JoinVerdict }
    survey::Sample { records: u32, null_keys: u32, empty_keys: u32, scattered_keys: u32, encoding: survey::Encoding }
    survey::Topic { offsets: input::snapshot::Topic, sample: survey::Sample, producer: report::Report,
        load: report::Report }
}

variants! {
    partitioner::catalog::NameError { Unknown, Ambiguous }
    report::Origin { Given, Observed, Assumed }
    report::trace::HashStep { Seed, Block, Tail, Byte, Hash, Sign, Slot }
    scenario::trace::TraceView { Hash, Route, Slot }
}

traits! {
    Clone, Copy, Debug, Default, Eq, PartialEq, Serialize => report::trace::HashStep, scenario::trace::TraceView;
    Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd, Serialize => scenario::Setting, survey::JoinVerdict;
    Clone, Copy, Debug, Eq, PartialEq => report::Origin;
    Clone, Copy, Debug, Eq, PartialEq, Serialize => report::inferred::InferredCount, survey::Join;
    Clone, Debug, Default => input::snapshot::Group, input::snapshot::Master, input::snapshot::Member,
        input::snapshot::Offsets, input::snapshot::Topic;
    Clone, Debug, Default, Eq, PartialEq => scenario::trace::TraceOptions;
    Clone, Debug, Default, Eq, PartialEq, Serialize => report::Origins;
    Clone, Debug, Display, Eq, Error, PartialEq => partitioner::catalog::NameError;
    Clone, Debug, Eq, PartialEq, Serialize => report::client_pairs::ClientPair, report::client_pairs::ClientPairs,
        report::inferred::Inferred, report::inferred::InferredProducer, report::trace::ComparedState,
        report::trace::HashState, report::trace::KeyExcerpt, report::trace::SlotKey, report::trace::SlotTrace,
        say::ClientFact, say::ClientFacts, survey::Encoding;
    Clone, Debug, PartialEq => report::consumers::ChartedAssignment, report::consumers::TopicAssignment;
    Clone, Debug, PartialEq, Serialize => report::trace::ComparedKey, report::trace::HashTrace, report::yours::YourKey;
    Serialize => survey::Sample;
}

// New structs without `#[non_exhaustive]`. A new field would break a literal.
literals! {
    input::snapshot::Group { name, assignor, is_rebalancing, members }
    input::snapshot::Master { address, slots, keys, keys_by_slot, cpu_by_slot, scanned }
    input::snapshot::Member { id, partitions }
    input::snapshot::Offsets { time, end, committed }
    input::snapshot::Topic { name, is_compacted, earliest, readings }
    survey::Join { keys, apart, verdict }
    survey::Topic { offsets, sample, producer, load }
}

// Every enum without `#[non_exhaustive]`, including the older ones. A new variant would break a match.
exhaustive! {
    assignor::Assignor { Range, CooperativeSticky, Sticky, RoundRobin, Uniform, UniformSince4_1, RangeServer, KafkaJs,
        KafkaJsBefore1_13, SaramaRange, SaramaRoundRobin, KafkaGoRange, KafkaGoRoundRobin, KafkaPythonRange,
        KafkaPythonRoundRobin, PlatformaticRoundRobin, LibrdkafkaCooperativeSticky, FranzGoCooperativeSticky,
        FranzGoSticky, PlatformaticCooperativeSticky, Copartition }
    chart::Chart { Mapping, Matrix, ByCount, Load, Consumers, Slots, LoadA, LoadB, Plan, Flow, Lag, Records }
    chart::hit::Step { Next, Previous, Up, Down, First, Last }
    data::Code { Empty, Binary, Workbook, Compressed, Columnar, CutCharacter, RowTooLong, OpenQuote, TooFewFields,
        TooManyFields, BrokenJson, OtherJson, NotARow, NulByte, WeightMissing, WeightNotANumber, WeightNegative,
        WeightTooLarge, WeightAmbiguous, WeightComma, WeightRounded, FieldMissing, NullText, NotUtf8, LoneSurrogate,
        EmptyText, KeyCut, TableCut, TableFull, KeyLength, NotBase64 }
    data::Encoding { Plain, Utf8Marked, Utf16Le, Utf16Be, Utf16LeUnmarked, Utf16BeUnmarked }
    data::Form { Empty, Binary, Lines, Delimited, Json, JsonValues, JsonArray, JsonArrayValues, JsonMap, Grid, Record,
        Spaces, Gaps, CountFirst, CountLast, Named, List, Replies, Raw, Kcat, KcatLength, ConsumerRecord }
    hash::Digest { Bits32, Bits64, Bits128, Bits160 }
    hash::HashFn { Murmur2, Murmur2Kafkajs1, Murmur2SignedTail, Crc32, Crc32LowBytes, Fnv1a, Xxh32, Sha1, Md5, Md5Sum,
        Phash2Binary, Phash2List, JavaString, Murmur3, KeyGroup, Lookup3, Lookup3Chars, SeaHash, Boost, BoostBefore181,
        JavaStringSignedBytes, Lookup3SignedTail }
    key::charset::Charset { Utf8, Utf16, Utf16Be, Utf16Le, Latin1, Ascii }
    key::Format { Text, TextNewline, TextSpace, Json, SchemaRegistry, Short, Integer, Long, Float, Double, Boolean,
        Uuid, Hex, Base64, Utf16, Utf16Be, Utf16Le, Latin1, Ascii, AvroString, AvroNullable, AvroLong, AvroRecord,
        JsonSchema, Protobuf, JsonArray, JsonArrayNumber, JsonId, JsonIdNumber, JsonJava, Pattern, IntegerLe, LongLe,
        UuidBytes, UuidDotnet }
    key::KeyError { NotANumber, OutOfRange, NotABoolean, NotAUuid, NotHex, NotBase64 }
    partitioner::catalog::row::Flaw { NoMask, Abs, NoSign, Arithmetic, SignedBytes, KeyCut }
    partitioner::catalog::row::Group { Kafka, NotKafka }
    partitioner::Handling { Hashed, HashedAs, Placed }
    partitioner::Placement { At, Random, Sticky, RoundRobin, Refused, NotText, NotComputed }
    partitioner::Rule { Hash, IgnoresKey, NotComputed }
    partitioner::Takes { Bytes, Text, TextCut, Unframed }
    partitioner::reduction::Reduction { Mask, MaskOneForZero, Unsigned, RemainderThenAbs, AbsThenRemainder, AbsOrZero,
        Low16ThenAbs, Low16Floored, BigInteger, Range, KeyGroup }
    redis::answer::Reason { Runs, Scattered, Queued, UnknownCommand, UnknownSubcommand, WrongArity, NotInTransaction,
        NoTransaction, ExecAbort, CrossSlot, SlotNotServed, ClusterDown, TryAgain, Ask, Moved, NotInCluster,
        InvalidArguments }
    redis::client::Batch { Unknown, Split, FirstNode, OneNode, OneSlot, Never }
    redis::client::Outcome { Whole, Split, Refused, Passed, Unknown }
    redis::client::SlotRule { Server, JavaScript, ClusterKeySlot }
    redis::command::Found { Command, UnknownCommand, UnknownSubcommand }
    redis::command::Keys { None, Range, Counted, Streams, Migrate, Sort, Radius, Channels }
    redis::server::Server { Redis7_0, Redis7_4, Redis8_2, Valkey8_1, Valkey9_1, Redis8_8 }
    report::pick::Pick { Key, Pair, Partition, Count, Member, Master }
    say::Block { Paragraph, List, Code, Bars }
    say::Piece { Text, Key, NoKey, Redis, Count, Choose, Way, Topic, LinesUp, Code, Link, Set }
    scenario::consumers::Step { Join, Leave, Restart }
    scenario::Assumed { Topics, Partitions, Consumers, Client, Format, Schema, Assignor, Masters, Pattern, Keys }
    scenario::Join { Keyed, Global, ForeignKey, None }
    scenario::Lang { En, Id }
    scenario::Measure { Traffic, Keys }
    scenario::Panel { Mapping, Producer, Alignment, Load, Consumers, Change, Trace, Redis, Plan, Lag, Records }
    scenario::Setting { Topics, Partitions, Consumers, Client, Format, Schema, Assignor, Masters, Pattern, Keys }
    scenario::Theme { Auto, Light, Dark }
    simulate::Workload { Orders, Ticks, Uniform }
    survey::Encoding { None, Text, Json, Long, Schema, Binary }
    survey::JoinVerdict { CountsDiffer, SchemasDiffer, FormatsDiffer, PartitionersDiffer, KeysApart, Undecided, Partial,
        Aligned }
}

// `Assumed` and `Setting` are one type.
const _: fn(scenario::Assumed) -> scenario::Setting = |setting| setting;

// Constants. Lists may grow, so their lengths are not held.
const _: fn() = || {
    let _: &[report::trace::HashStep] = report::trace::HashStep::ALL;
    let _: &[scenario::trace::TraceView] = scenario::trace::TraceView::ALL;
};
