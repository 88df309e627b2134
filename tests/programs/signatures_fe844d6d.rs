//! The public API that fe844d6d added. The test is that this file compiles.
//!
//! It added no enum, and its new structs with public fields are all `#[non_exhaustive]`.

#![allow(clippy::pedantic, clippy::let_unit_value, clippy::type_complexity)]

use std::{fmt::Debug, ops::Range};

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
    report::keys_on(&scenario::Scenario, scenario::TopicId, u32, Range<usize>) -> report::Keys;
    scenario::Field::named(&str) -> Option<&'static scenario::Field>;
    scenario::Field::name(&scenario::Field) -> &'static str;
    scenario::Field::name_for(&scenario::Field, scenario::TopicId) -> String;
    scenario::Field::ids(&scenario::Field) -> Vec<&'static str>;
    scenario::Table::from(data::Table) -> scenario::Table;
    snippet::mdx(&str) -> String;
    survey::Annotations::set_redis_options(&mut survey::Annotations, u64, [Option<String>; 3], bool) -> ();
    survey::Topic::lacks_keys(&survey::Topic) -> bool;
    survey::Topic::describe_hot_keys(&survey::Topic, &say::Words) -> Option<String>;
    survey::Topic::describe_checks(&survey::Topic, &say::Words) -> String;
    survey::Topic::describe_broken_join(&survey::Topic, &survey::Topic, &say::Words) -> Option<String>;
    survey::Topic::has_misplaced_history(&survey::Topic) -> bool;
    survey::Watched::add_to(&survey::Watched, &mut scenario::Scenario) -> ();
}

fields! {
    input::snapshot::MasterLoad { used_bytes: Option<u64>, max_bytes: Option<u64>, evicted_keys: Option<u64> }
    report::load::KeyCandidate { is_id: bool, is_incomplete: bool }
    report::redis::FamilyChoice { name: String, example: String, groups: u32, busiest_master: Option<f64>,
        is_chosen: bool, value: String }
    report::redis::FamilyPart { separator: String, text: String, is_tagged: bool, is_variable: bool,
        value: Option<String> }
    report::redis::FamilyRow { template: String, keys: u32, groups: u32, state: &'static str,
        parts: Vec<report::redis::FamilyPart>, others: Vec<String>, choices: Vec<report::redis::FamilyChoice>,
        group: Option<report::redis::KeyGroup> }
    report::redis::TaggingReport { families: Vec<report::redis::FamilyRow>, more_families: u32 }
    survey::Record { is_tombstone: bool, window: Option<u8> }
    survey::Watched { topic: String, commit_seconds: Vec<Option<u64>>, last_stable: Vec<Option<u64>> }
}

traits! {
    Clone, Copy, Debug, Serialize => scenario::Field;
    Clone, Debug, Default => survey::Watched;
    Clone, Debug, PartialEq, Serialize => report::redis::FamilyChoice, report::redis::FamilyPart,
        report::redis::FamilyRow;
}

const _: &[scenario::Field] = scenario::Field::ALL;
