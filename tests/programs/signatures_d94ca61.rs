//! The public API that d94ca61 added, listed from its rustdoc output. The test is that this file compiles.

#![allow(unused_imports, clippy::pedantic, clippy::let_unit_value, clippy::type_complexity)]

use std::{borrow::Cow, fmt::Debug};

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
    chart::Labels::add_now(&chart::Labels) -> &str;
    chart::Labels::any_partition(&chart::Labels) -> &str;
    chart::Labels::cause(&chart::Labels) -> &str;
    chart::Labels::cause_assignor(&chart::Labels) -> &str;
    chart::Labels::cause_bytes(&chart::Labels) -> &str;
    chart::Labels::cause_count(&chart::Labels) -> &str;
    chart::Labels::cause_key(&chart::Labels) -> &str;
    chart::Labels::cause_partitioner(&chart::Labels) -> &str;
    chart::Labels::cause_salt(&chart::Labels) -> &str;
    chart::Labels::consumer(&chart::Labels) -> &str;
    chart::Labels::consumer_range(&chart::Labels) -> &str;
    chart::Labels::drain_first(&chart::Labels) -> &str;
    chart::Labels::global_table(&chart::Labels) -> &str;
    chart::Labels::hash(&chart::Labels) -> &str;
    chart::Labels::in_memory(&chart::Labels) -> &str;
    chart::Labels::more_values(&chart::Labels) -> &str;
    chart::Labels::new_partition(&chart::Labels) -> &str;
    chart::Labels::new_topic(&chart::Labels) -> &str;
    chart::Labels::newest(&chart::Labels) -> &str;
    chart::Labels::no_key(&chart::Labels) -> &str;
    chart::Labels::not_here(&chart::Labels) -> &str;
    chart::Labels::other_bytes(&chart::Labels) -> &str;
    chart::Labels::other_key(&chart::Labels) -> &str;
    chart::Labels::output(&chart::Labels) -> &str;
    chart::Labels::overtakes(&chart::Labels) -> &str;
    chart::Labels::partition_range(&chart::Labels) -> &str;
    chart::Labels::partitions_many(&chart::Labels) -> &str;
    chart::Labels::per_partition(&chart::Labels) -> &str;
    chart::Labels::price_here(&chart::Labels) -> &str;
    chart::Labels::producer(&chart::Labels) -> &str;
    chart::Labels::salted(&chart::Labels) -> &str;
    chart::Labels::sent_after(&chart::Labels) -> &str;
    chart::Labels::sent_before(&chart::Labels) -> &str;
    chart::Labels::stale(&chart::Labels) -> &str;
    chart::Labels::store(&chart::Labels) -> &str;
    chart::Labels::store_range(&chart::Labels) -> &str;
    chart::Labels::stored(&chart::Labels) -> &str;
    chart::Labels::turn(&chart::Labels) -> &str;
    chart::Labels::unread(&chart::Labels) -> &str;
    chart::Labels::value_here(&chart::Labels) -> &str;
    data::Gatherer::decoding_longs(data::Gatherer, bool) -> data::Gatherer;
    data::Table::key_format(&data::Table) -> Option<key::Format>;
    input::Input::needs_rest(&input::Input) -> bool;
    input::TextKind::message_id(input::TextKind) -> &'static str;
    input::classify(&[u8]) -> input::Input;
    observed::Diagnosis::has_unknown_library(&observed::Diagnosis) -> bool;
    report::evidence::Coverage::is_partial(&report::evidence::Coverage, u32) -> bool;
    report::evidence::Found::now(&report::evidence::Found) -> Option<&report::evidence::Candidate>;
    report::records::EventKind::id(report::records::EventKind) -> &'static str;
    report::records::EventOutcome::id(report::records::EventOutcome) -> &'static str;
    report::records::MissShare::of(&report::records::MissShare, scenario::replay::Store) -> f64;
    report::records::RecordsReport::event(&report::records::RecordsReport, u32) -> Option<&report::records::Event>;
    report::records::RecordsReport::topic(&report::records::RecordsReport, &report::Settings) -> &report::TopicSettings;
    report::records::Resize::order(&report::records::Resize) -> &report::records::ReadOrder;
    say::Voice::compact_figure(&say::Voice, &str) -> String;
    say::Voice::preview(&say::Voice, &report::Report, &str) -> say::Sentence;
    say::Voice::risks(&say::Voice, &str) -> Vec<String>;
    scenario::replay::Rollout::from_id(&str) -> Option<scenario::replay::Rollout>;
    scenario::replay::Rollout::id(scenario::replay::Rollout) -> &'static str;
    scenario::replay::Store::from_id(&str) -> Option<scenario::replay::Store>;
    scenario::replay::Store::id(scenario::replay::Store) -> &'static str;
    scenario::replay::Story::from_id(&str) -> Option<scenario::replay::Story>;
    scenario::replay::Story::id(scenario::replay::Story) -> &'static str;
    input::Input::ClusterOutput(String) -> input::Input;
    input::Input::Configuration(String) -> input::Input;
    input::Input::Keys(input::Rows) -> input::Input;
    input::Input::Records(input::Rows) -> input::Input;
    input::Input::RedisCommand(String) -> input::Input;
    input::Input::Unrecognised(input::Unrecognised) -> input::Input;
}

fields! {
    input::Rows { extracted: Option<String>, is_redis: bool, topic: Option<String> }
    input::Unrecognised { has_secret: bool, kind: input::TextKind }
    observed::Diagnosis { checks: Vec<observed::diagnose::Check>, interval: Option<u64> }
    observed::Observed { interval: u32 }
    observed::diagnose::Check { outcome: &'static str, rule: &'static str }
    observed::diagnose::ObservedTopic { retained: Vec<Option<u64>> }
    report::CommandReport { is_combinable: bool }
    report::CommandRow { splits_transaction: bool, undeclared: Option<report::redis::Word> }
    report::Report { missing: Vec<&'static str>, records: Option<Box<report::records::RecordsReport>> }
    report::Settings { is_own: bool, stable_keys: bool }
    report::TopicLoad { is_unique: bool }
    report::evidence::Coverage { cap: Option<u32>, count: Option<u32>, least_count: u32, partitions: u32, records: u32,
        top_key: Option<String>, top_partition: u32, top_share: f64 }
    report::evidence::Found { coverage: report::evidence::Coverage }
    report::records::Event { consumer: Option<u32>, key: Option<String>, kind: report::records::EventKind,
        outcome: Option<report::records::EventOutcome>, partition: Option<u32>, step: u32, turn: Option<u64>,
        value: Option<u32> }
    report::records::Lookup { a: Option<u32>, b: Option<u32>, cause: Option<report::records::MissCause>,
        consumer_a: Option<u32>, consumer_b: Option<u32>, found: Option<u32>, hit: bool, id: Option<u32>,
        is_pinned: bool, key: Option<String>, key_b: Option<String>, value: Option<u32> }
    report::records::MissShare { consumer: f64, global: f64, partition: f64 }
    report::records::ReadOrder { is_stale: bool, rollout: scenario::replay::Rollout, turns: [u64; 3],
        versions: [u32; 3] }
    report::records::RecordsReport { accepts_key: bool, counts: [u32; 2], events: Vec<report::records::Event>,
        lookup: scenario::replay::Store, lookups: Vec<report::records::Lookup>,
        miss_share: Option<report::records::MissShare>, of: &'static str, place: String, rejected_key: Option<String>,
        resize: Option<report::records::Resize>, step: u32, steps: u32, story: scenario::replay::Story }
    report::records::Resize { backlog: u64, catch_up_seconds: Option<f64>, drain_seconds: Option<f64>,
        is_observed: bool, is_overloaded: bool, key: String, lag: Vec<u64>, orders: Vec<report::records::ReadOrder>,
        partitions: [u32; 2], rollout: scenario::replay::Rollout }
    say::SaidFix { risks: Vec<String> }
    scenario::Scenario { is_own: bool, replay: scenario::replay::Replay }
    scenario::replay::Replay { backlog: Option<u32>, rollout: scenario::replay::Rollout, step: Option<u32>,
        store: Option<scenario::replay::Store>, story: scenario::replay::Story }
}

variants! {
    chart::Chart { Records }
    input::Input { ClusterOutput { 0 }, Configuration { 0 }, Keys { 0 }, Records { 0 }, RedisCommand { 0 },
        Unrecognised { 0 } }
    input::TextKind { AdminOutput, Code, Configuration, Json, Link, Log, Metrics, Other, Prose, StackTrace }
    report::records::EventKind { Backlog, Lookup, Read, Resize, Send, Value }
    report::records::EventOutcome { Hit, Luck, Miss, Newest, Stale }
    report::records::MissCause { Assignor, Bytes, Count, Key, NullKey, Partitioner, Salt }
    scenario::Panel { Records }
    scenario::replay::Rollout { Drain, NewTopic, Now }
    scenario::replay::Store { Consumer, Global, Partition }
    scenario::replay::Story { Join, Resize }
}

traits! {
    Clone, Debug, Eq, PartialEq => input::Input;
    Clone, Debug, Default, Eq, PartialEq => input::Rows;
    Clone, Copy, Debug, Eq, PartialEq => input::TextKind, input::Unrecognised;
    Clone, Debug, Eq, PartialEq, Serialize => observed::diagnose::Check;
    Clone, Debug, Default, PartialEq, Serialize => report::evidence::Coverage, report::records::RecordsReport;
    Clone, Debug, PartialEq, Serialize => report::records::Event, report::records::Lookup, report::records::ReadOrder,
        report::records::Resize;
    Clone, Copy, Debug, Eq, PartialEq, Serialize => report::records::EventKind, report::records::EventOutcome,
        report::records::MissCause;
    Clone, Copy, Debug, PartialEq, Serialize => report::records::MissShare;
    Clone, Copy, Debug, Default, Eq, PartialEq => scenario::replay::Replay;
    Clone, Copy, Debug, Default, Eq, PartialEq, Serialize => scenario::replay::Rollout, scenario::replay::Store,
        scenario::replay::Story;
}

// The other paths of items that are exported twice.
use ::copartition::report::load::choices::CountChoice as _;

// Constants. Lists may grow, so their lengths are not held.
const _: fn() = || {
    let _: usize = input::HEAD_BYTES;
    let _: usize = input::MAX_BYTES;
    let _: &[input::TextKind] = &input::TextKind::ALL;
    let _: usize = report::records::MAX_KEYS;
    let _: usize = report::redis::MAX_COMMANDS;
    let _: usize = report::redis::MAX_WORDS;
    let _: u32 = scenario::replay::MAX_BACKLOG;
    let _: &[scenario::replay::Rollout] = scenario::replay::Rollout::ALL;
    let _: &[scenario::replay::Store] = scenario::replay::Store::ALL;
    let _: &[scenario::replay::Story] = scenario::replay::Story::ALL;
};

// Older methods that the other lists of signatures omit.
const _: fn(&say::Voice, &say::SaidTable, say::CsvForm) = |voice, table, form| {
    let _: Vec<u8> = say::Voice::csv(voice, table, true, &|_: usize| None::<Cow<[u8]>>, form);
};

fn _dashes<S: chart::Surface>(surface: &mut S) -> Result<(), plotters_backend::DrawingErrorKind<S::ErrorType>> {
    chart::Surface::dashes(surface, (0, 0), (1, 1), any::<[i32; 2]>(), any::<plotters_backend::BackendColor>())
}
