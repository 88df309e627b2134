//! The public API that 2e7c920 added, listed from its rustdoc output. The test is that this file compiles.

#![allow(unused_imports, clippy::pedantic, clippy::let_unit_value, clippy::type_complexity)]

use std::{
    borrow::Cow,
    error::Error,
    fmt::{Debug, Display},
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
    chart::Labels::master_load(&chart::Labels) -> &str;
    chart::Labels::more_partitions(&chart::Labels) -> &str;
    chart::Labels::partition_count(&chart::Labels) -> &str;
    chart::Labels::partition_lag(&chart::Labels) -> &str;
    chart::Labels::partitions(&chart::Labels) -> &str;
    chart::Labels::recommended(&chart::Labels) -> &str;
    chart::Labels::seconds(&chart::Labels) -> &str;
    chart::Labels::selected(&chart::Labels) -> &str;
    chart::Labels::total_lag(&chart::Labels) -> &str;
    data::Options::set(&mut data::Options, &str, &str) -> ();
    data::Table::is_hex(&data::Table) -> bool;
    data::WarningKind::id(data::WarningKind) -> &'static str;
    data::sniff(&[u8], &data::Options) -> Result<data::Shape, data::UnknownColumn>;
    data::warnings(&data::Shape, &data::Table) -> Vec<data::Warning>;
    observed::Diagnosis::is_incomplete(&observed::Diagnosis) -> bool;
    observed::Diagnosis::lead(&observed::Diagnosis, &str) -> Option<&observed::diagnose::Finding>;
    observed::Observed::is_empty(&observed::Observed) -> bool;
    observed::import::read(&[u8]) -> observed::import::Import;
    partitioner::catalog::stock_format(&str) -> Option<key::Format>;
    redis::tag::by_entity(&[&[u8]]) -> Option<Vec<Vec<u8>>>;
    report::Fix::value(&report::Fix, &str) -> Option<&str>;
    report::LoadReport::peak(&report::LoadReport) -> f64;
    report::Report::is_single(&report::Report) -> bool;
    report::Report::observations(&report::Report) -> Option<&observed::Diagnosis>;
    report::Report::outlier_pair(&report::Report) -> Option<[&report::TopicRow; 2]>;
    report::Report::panel(&report::Report) -> scenario::Panel;
    report::fix::Metrics::of(&report::Report) -> report::fix::Metrics;
    report::plan::PlanReport::has_recommendation(&report::plan::PlanReport) -> bool;
    report::plan::PlanReport::row(&report::plan::PlanReport, u32) -> Option<&report::plan::PlanRow>;
    say::SaidVerdict::ranked(&say::SaidVerdict) -> Vec<&say::SaidFix>;
    say::Voice::assumptions(&say::Voice) -> say::Text;
    say::Voice::other_findings(&say::Voice) -> Vec<say::Text>;
    say::warning_line(&data::Warning, &say::Words) -> String;
    scenario::Assumed::field(scenario::Assumed) -> Cow<str>;
    scenario::Change::topic(scenario::Change) -> scenario::TopicId;
    scenario::Client::format_after_picking(&scenario::Client, key::Format, &str) -> Option<key::Format>;
    scenario::Given::other_records(&[u8]) -> Vec<Option<Rc<scenario::Seen>>>;
    scenario::Scenario::has_literal_keys(&scenario::Scenario) -> bool;
    scenario::Scenario::is_single(&scenario::Scenario) -> bool;
    scenario::Scenario::rearrange(&mut scenario::Scenario, &[scenario::TopicId]) -> ();
    scenario::Scenario::set_topic_count(&mut scenario::Scenario, usize) -> ();
    scenario::Scenario::topic(&scenario::Scenario, scenario::TopicId) -> Option<&scenario::Topic>;
    scenario::Scenario::topic_count(&scenario::Scenario) -> usize;
    scenario::Topic::default_for(scenario::TopicId) -> scenario::Topic;
    scenario::TopicId::from_id(&str) -> Option<scenario::TopicId>;
    scenario::TopicId::id(scenario::TopicId) -> &'static str;
    scenario::TopicId::index(scenario::TopicId) -> usize;
    scenario::TopicId::new(usize) -> Option<scenario::TopicId>;
    scenario::link::read_all(&str, &scenario::Given, &[Option<Rc<scenario::Seen>>], Option<&scenario::Scenario>) ->
        (scenario::Scenario, Vec<scenario::Issue>);
    scenario::plan::parse_rate(&str) -> Option<scenario::Weight>;
    observed::import::Import::Fields(String) -> observed::import::Import;
    observed::import::Import::Unsupported(&'static str) -> observed::import::Import;
    observed::import::Import::Records(String) -> observed::import::Import;
    scenario::Assumed::Partitions(scenario::TopicId) -> scenario::Assumed;
    scenario::Assumed::Client(scenario::TopicId) -> scenario::Assumed;
}

fields! {
    data::Options { form: Option<data::Form>, header: Option<bool>, key: Option<String>, weight: Option<String>,
        partition: Option<String>, base64: Option<bool> }
    data::UnknownColumn { given: String, columns: Vec<String> }
    data::Warning { kind: data::WarningKind, subject: String, count: u32, alternative: Vec<data::Setting>,
        confirm: Option<data::Setting> }
    observed::Diagnosis { sources: Vec<[String; 2]>, groups: Vec<String>, group: String, topic: String,
        topics: Vec<observed::diagnose::ObservedTopic>, members: Option<u32>, idle: Option<u32>,
        assignors: Vec<&'static str>, masters: Vec<observed::diagnose::ObservedMaster>,
        findings: Vec<observed::diagnose::Finding>, shown: bool, switchable: bool, has_keys: bool,
        what_if: Option<[String; 2]> }
    observed::Observed { group: String, topic: String, members: u32, assignor: Option<assignor::Assignor>,
        computed: bool }
    observed::diagnose::Finding { id: &'static str, panel: &'static str, tone: &'static str, confidence: &'static str,
        topic: Option<String> }
    observed::diagnose::ObservedMaster { address: String, keys: Option<u64>, slots: Option<u64> }
    observed::diagnose::ObservedTopic { name: String, partitions: Option<u32>, records: Vec<Option<u64>>,
        recent: Vec<Option<u64>>, bytes: Vec<Option<u64>>, lag: Vec<Option<u64>>, lag_before: Vec<Option<u64>>,
        consumers: Vec<Option<u64>>, skew: Option<f64> }
    report::CommandReport { keys: Vec<report::redis::RedisKey>, fixes: Vec<report::Fix> }
    report::CommandRow { lookup: bool, available_on: Vec<&'static str> }
    report::ConsumersReport { partitions: u32, partitions_each: [u32; 2], split: Option<[String; 2]> }
    report::Fix { library: Option<String>, rank: u32, edits: Vec<[String; 2]>, requires: Vec<&'static str>,
        risks: Vec<&'static str>, reversible: bool, worsens: Vec<&'static str>, breaks: Vec<String>,
        outcome: Option<report::fix::Outcome> }
    report::LoadReport { count_choice: Option<report::plan::CountChoice>, min_scale: f64 }
    report::MemberRow { partitions: u32 }
    report::RedisReport { slots_used: u32, hot_tags: Vec<report::redis::HotTag> }
    report::Report { topics: Vec<report::TopicRow>, panel_fixes: Vec<report::Fix>,
        plan: Option<Box<report::plan::PlanReport>>, observed: Option<Box<observed::Diagnosis>> }
    report::Settings { topics: u32, assumed: Vec<String>, example_keys: bool, literal_keys: bool }
    report::TopicRow { id: &'static str, name: String, partitions: u32, client: String, format: &'static str,
        class: u32, differs: Vec<&'static str> }
    report::Verdict { same_bytes: bool }
    report::fix::Metrics { matches: Option<f64>, skipped: Option<f64>, busiest: [Option<f64>; 2], split: u32, idle: u32,
        busiest_consumer: Option<f64> }
    report::fix::Outcome { before: report::fix::Metrics, after: report::fix::Metrics }
    report::load::ChoiceRow { a: report::load::choices::Skew, b: report::load::choices::Skew }
    report::load::choices::Skew { ratio: Option<f64>, busiest: Option<f64> }
    report::plan::Band { low: f64, mean: f64, high: f64 }
    report::plan::CountChoice { count: u32, busiest_share: f64 }
    report::plan::Follower { id: &'static str, name: String, client: String, partitions: u32 }
    report::plan::LagReport { phases: Vec<report::plan::lag::LagPhase>, by_second: Vec<f64>, by_partition: Vec<f64>,
        busiest_rate: f64, growth: f64, drain_seconds: Option<f64>, last_change: u32, drawn: Vec<u32>,
        frames: Vec<Vec<f64>> }
    report::plan::Outcome { count: u32, consumers: u32, share: f64, utilization: Option<f64>,
        one_fewer_share: Option<f64>, one_more_share: f64, moved_keys: u32, keys: u32 }
    report::plan::PlanOption { id: &'static str, key: Vec<String>, salt: u32, count: u32, consumers: u32, share: f64,
        enough: bool }
    report::plan::PlanReport { of: &'static str, rate: Option<f64>, capacity: Option<f64>, capacity_share: Option<f64>,
        min_consumers: Option<u32>, stable_keys: bool, by_count: Vec<report::plan::PlanRow>, floor: f64,
        heaviest_key: Option<String>, heaviest_share: f64, spread_share: f64, limit: f64, action: &'static str,
        reason: &'static str, recommended: report::plan::Outcome, current: Option<report::plan::Outcome>,
        selected: Option<report::plan::Outcome>, if_stable: Option<report::plan::Outcome>,
        followers: Vec<report::plan::Follower>, options: Vec<report::plan::PlanOption>,
        lag: Option<report::plan::LagReport> }
    report::plan::PlanRow { count: u32, busiest_partition_share: f64, busiest_consumer_share: f64,
        total_partition_share: f64, total_consumer_share: f64, other_keys: report::plan::Band }
    report::plan::lag::LagPhase { until: u32, settings: String, capacity: f64, rates: Vec<f64>, consumers: Vec<Vec<u32>>
        }
    report::redis::HotTag { tag: String, slot: u16, master: Option<u16>, keys: u32, share: Option<f64> }
    say::Said { assumed: say::Text, assumed_fields: Vec<String> }
    say::SaidFix { rank: u32 }
    scenario::Choices { max_topics: u32 }
    scenario::OtherTopic { topic: scenario::Topic, seen: Rc<scenario::Seen> }
    scenario::Scenario { others: Vec<scenario::OtherTopic>, single: bool, assumed: Vec<scenario::Assumed>,
        literal_keys: Option<bool>, plan: scenario::plan::Plan, observed: Rc<observed::Observed> }
    scenario::plan::Phase { partitions: u32, consumers: u32, rate: scenario::Weight, capacity: scenario::Weight,
        salt: u32, hot_only: bool, columns: Vec<u32> }
    scenario::plan::Plan { rate: Option<scenario::Weight>, capacity: Option<scenario::Weight>, stable_keys: bool,
        new_topic: bool, history: Vec<(u32, scenario::plan::Phase)> }
}

variants! {
    chart::Chart { Plan, Flow, Lag }
    data::Code { KeyLength, NotBase64 }
    data::Form { Raw, Kcat, KcatLength, ConsumerRecord }
    data::WarningKind { WholeLine, TrailingNumber, Quotes, HeaderSkipped, HeaderKept, KeyColumn, WeightUnused,
        WeightAssumed, MaybePartition, MaybeCount, DecimalPoint, Base64Decoded, Base64Kept, Deserialized, MaybeValue,
        SeveralTopics, OtherArrays, EmptyLines, BannerKept, Rounded, NotText, Truncated, Rejected, Invisible,
        PartitionAsKey }
    observed::import::Import { Fields { 0 }, Unsupported { 0 }, Records { 0 }, RedisKeys, Keys }
    redis::server::Server { Redis8_8 }
    scenario::Assumed { Partitions { 0 }, Client { 0 }, Topics, Consumers, Masters }
    scenario::Panel { Plan, Lag }
}

traits! {
    Clone, Debug, Default, Eq, PartialEq => data::Options, observed::Observed, scenario::plan::Plan;
    Clone, Debug, Display, Eq, Error, PartialEq => data::UnknownColumn;
    Clone, Debug, Eq, PartialEq => data::Warning, observed::import::Import, scenario::OtherTopic, scenario::plan::Phase;
    Clone, Copy, Debug, Eq, PartialEq => data::WarningKind, scenario::Assumed;
    Clone, Debug, Default, PartialEq, Serialize => observed::Diagnosis, observed::diagnose::Finding,
        observed::diagnose::ObservedTopic, report::plan::LagReport;
    Clone, Debug, Eq, PartialEq, Serialize => observed::diagnose::ObservedMaster, report::TopicRow;
    Default => report::Fix;
    Clone, Copy, Debug, PartialEq, Serialize => report::fix::Metrics, report::fix::Outcome, report::load::choices::Skew,
        report::plan::CountChoice, report::plan::Outcome;
    Clone, Copy, Debug, Default, PartialEq, Serialize => report::plan::Band, report::plan::PlanRow;
    Clone, Debug, PartialEq, Serialize => report::plan::Follower, report::plan::PlanOption, report::plan::PlanReport,
        report::plan::lag::LagPhase, report::redis::HotTag;
    Clone, Copy, Debug, Default, Eq, Ord, PartialEq, PartialOrd => scenario::TopicId;
}

// The other paths of items that are exported twice.
use ::copartition::{
    observed::diagnose::Diagnosis as _, partitioner::catalog::alias::stock_format as _, report::fix::Fix as _,
    report::plan::lag::LagReport as _, report::topics::TopicRow as _,
};

// Constants and type aliases. Lists may grow, so their lengths are not held.
const _: fn() = || {
    let _: usize = data::SNIFF_LIMIT;
    let _: &[data::WarningKind] = data::WarningKind::ALL;
    let _: usize = observed::import::HEAD_BYTES;
    let _: usize = observed::import::MAX_BYTES;
    let _: &[&str] = report::topics::SECOND_TOPIC;
    let _: usize = scenario::MAX_TOPICS;
    let _: scenario::TopicId = scenario::TopicId::A;
    let _: scenario::TopicId = scenario::TopicId::B;
    let _: [scenario::TopicId; 2] = scenario::TopicId::PAIR;
    let _: u32 = scenario::plan::LAST_CHANGE;
    let _: usize = scenario::plan::MAX_CHANGES;
    let _: (&'static str, String) = any::<data::Setting>();
};

// Functions that return iterators.
const _: fn(&report::Report, &scenario::Scenario) = |report, scenario| {
    let _: Option<&report::TopicRow> = report.outliers().next();
    let _: Option<(scenario::TopicId, &scenario::Topic)> = scenario.topics().next();
};
