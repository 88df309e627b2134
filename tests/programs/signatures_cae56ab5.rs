//! The public API that cae56ab5 added. The test is that this file compiles.
//!
//! Its new enum and its new structs with public fields are all `#[non_exhaustive]`, so the exhaustive matches in
//! `signatures_d84342d8.rs` and the literals in `literals.rs` are still complete.

#![allow(clippy::pedantic, clippy::let_unit_value, clippy::type_complexity)]

use std::{fmt::Debug, rc::Rc};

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

macro_rules! traits {
    ($($($bound:path),+ => $($type:ty),+;)*) => {
        $(const _: fn() = || {
            fn has<T: $($bound +)+>() {}
            $(has::<$type>();)+
        };)*
    };
}

functions! {
    builder::Builder::set(&mut builder::Builder, &str, u32, report::Origin) -> &mut builder::Builder;
    builder::Builder::set(&mut builder::Builder, &str, &str, report::Origin) -> &mut builder::Builder;
    builder::Builder::add_fields(&mut builder::Builder, &str, report::Origin) -> &mut builder::Builder;
    builder::Builder::add_link(&mut builder::Builder, &str, report::Origin) -> &mut builder::Builder;
    builder::Builder::add_output(&mut builder::Builder, &str) -> &mut builder::Builder;
    builder::Builder::add_keys(&mut builder::Builder, builder::Keys) -> &mut builder::Builder;
    builder::Builder::is_empty(&builder::Builder) -> bool;
    builder::Builder::has_link(&builder::Builder) -> bool;
    builder::Builder::value(&builder::Builder, &str) -> Option<&str>;
    builder::Builder::is_set(&builder::Builder, &str) -> bool;
    builder::Builder::other_topic(&builder::Builder) -> Option<&str>;
    builder::Builder::settings(&builder::Builder) -> scenario::Scenario;
    builder::Builder::finish(&builder::Builder, builder::Defaults) -> (scenario::Scenario, Vec<scenario::Issue>);
    builder::Builder::infer(&mut builder::Builder) -> ();
    builder::Keys::new(Rc<scenario::Table>) -> builder::Keys;
    data::Reading::to_json(&data::Reading) -> String;
    data::Shape::candidates(&data::Shape) -> &[u32];
    data::Shape::to_json(&data::Shape) -> String;
    data::Table::to_json(&data::Table) -> String;
    input::Unrecognised::message_id(input::Unrecognised) -> &'static str;
    input::snapshot::redis_load_fields(&str, &[input::snapshot::Master], &[input::snapshot::MasterLoad]) -> String;
    report::Report::partition_skew(&report::Report, scenario::TopicId) -> Option<f64>;
    report::Report::master_skew(&report::Report) -> Option<f64>;
    say::Voice::conditional(say::Voice) -> say::Voice;
    say::Words::without_paste_hints(&say::Words) -> say::Words;
    say::Words::for_terminal(&say::Words) -> say::Words;
    scenario::Scenario::tagging(&scenario::Scenario) -> scenario::tagging::TagOptions;
    scenario::Scenario::tagging_mut(&mut scenario::Scenario) -> &mut scenario::tagging::TagOptions;
    scenario::Table::from_candidates(Vec<scenario::Table>, usize) -> Option<scenario::Table>;
    snippet::Snippet::new(&str, &str, Option<&str>, &say::Words) -> Result<snippet::Snippet, String>;
    snippet::Snippet::html(&snippet::Snippet) -> String;
    survey::related(&[survey::Topic]) -> Vec<[usize; 2]>;
    survey::watched_scenario(&[&survey::Topic], Option<&input::snapshot::Group>, Option<u64>, &str)
        -> scenario::Scenario;
    survey::Annotations::kafka(&str) -> survey::Annotations;
    survey::Annotations::redis(bool) -> survey::Annotations;
    survey::Annotations::add_topic(&mut survey::Annotations, &survey::Topic) -> ();
    survey::Annotations::add_consumer(&mut survey::Annotations, &str, &str, &str, &[u64], &say::Words) -> String;
    survey::Annotations::mark_partial(&mut survey::Annotations) -> ();
    survey::Annotations::with_address(&survey::Annotations, &str) -> String;
    survey::Annotations::add_to(&survey::Annotations, &mut scenario::Scenario) -> ();
    survey::Log::seen(&survey::Log) -> scenario::Seen;
    survey::Log::sort(&mut survey::Log) -> ();
    survey::Topic::from_log(input::snapshot::Topic, survey::Log) -> survey::Topic;
    survey::Topic::forget_records(&mut survey::Topic) -> ();
    survey::Topic::retained(&survey::Topic) -> u64;
    survey::Topic::has_measurable_skew(&survey::Topic) -> bool;
    survey::Topic::last_write(&survey::Topic) -> Option<String>;
    survey::Topic::warnings(&survey::Topic, &say::Words) -> Vec<String>;
    survey::Topic::notes(&survey::Topic, &say::Words) -> Vec<String>;
}

// It returns an `impl DoubleEndedIterator`.
const _: fn(&survey::Log) -> Option<&survey::Record> = |log| log.records().next_back();

fields! {
    builder::Keys { table: Rc<scenario::Table>, format: Option<key::Format>, topic: Option<String>,
        seen: Option<Rc<scenario::Seen>> }
    input::Unrecognised { is_redis: bool }
    input::snapshot::MasterLoad { bytes: Option<u64>, bytes_by_slot: Vec<(u16, u64)>, commands_per_second: Option<u64> }
    report::Settings { candidates: Vec<String> }
    report::load::KeyCandidate { column: String, is_key: bool, distinct: u32, is_unique: bool, is_hot: Option<bool>,
        load: report::load::TopicLoad }
    report::load::LoadReport { candidates: Vec<report::load::KeyCandidate> }
    report::redis::GroupMember { id: u32, label: String, slot: u16, slot_today: u16 }
    report::redis::KeyGroup { name: String, keys: u32, slot: Option<u16>, members: Vec<report::redis::GroupMember> }
    report::redis::KeyPart { id: String, separator: String, text: String }
    report::redis::RedisReport { tagging: Option<Box<report::redis::TaggingReport>> }
    report::redis::TaggingReport { is_on: bool, part: String, preselected: String, parts: Vec<report::redis::KeyPart>,
        renamed: u32, without_part: u32, collisions: u32, groups: u32, split: u32, rows: Vec<report::redis::KeyGroup> }
    snippet::Snippet { markup: String, style: String, needs_script: bool }
    survey::Log { newest: Vec<survey::Record>, older: Vec<survey::Record>, is_stream: bool }
    survey::Record { partition: u32, offset: u64, time: Option<u64>, key: Option<Box<[u8]>>, bytes: u32 }
    survey::Sample { exceptions: u32 }
}

// Callers build the `#[non_exhaustive]` structs from `Default`.
traits! {
    Clone, Copy, Debug, Default, Eq, PartialEq => scenario::tagging::TagOptions;
    Clone, Copy, Debug, Eq, PartialEq => builder::Defaults;
    Clone, Debug => builder::Keys;
    Clone, Debug, Default => builder::Builder, input::snapshot::MasterLoad, survey::Annotations, survey::Log,
        survey::Record;
    Clone, Debug, PartialEq, Serialize => report::load::KeyCandidate, report::redis::GroupMember,
        report::redis::KeyGroup, report::redis::KeyPart, report::redis::TaggingReport;
}

// Variants and constants.
const _: [builder::Defaults; 2] = [builder::Defaults::Example, builder::Defaults::Assumed];
const _: usize = snippet::MAX_STATES;
