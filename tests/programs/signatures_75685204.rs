//! The public API that 75685204 added. The test is that this file compiles.
//!
//! It added no enum, and its new structs have no public fields.

#![allow(clippy::pedantic, clippy::let_unit_value)]

use std::fmt::Debug;

use ::copartition::{
    redis::recording::{Recorder, Recording},
    *,
};

fn any<T>() -> T {
    unreachable!("only type-checked")
}

macro_rules! functions {
    ($($($name:ident)::+ ($($argument:ty),*) -> $result:ty;)*) => {
        const _: fn() = || { $(let _: $result = $($name)::+($(any::<$argument>()),*);)* };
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
    builder::Builder::set_recording(&mut builder::Builder, Recording) -> &mut builder::Builder;
    data::Shape::alternatives(&data::Shape) -> &[u32];
    Recorder::feed(&mut Recorder, &[u8]) -> ();
    Recorder::finish(Recorder) -> Recording;
    Recording::starts(&[u8]) -> bool;
    Recording::spans_slots(&Recording) -> bool;
    report::redis::TaggingReport::unmatched_families(&report::redis::TaggingReport) -> &[String];
    say::Words::duration(&say::Words, f64) -> String;
    scenario::Table::from(&Recording) -> scenario::Table;
    snippet::Options::with_legend(snippet::Options) -> snippet::Options;
    snippet::Options::with_title(snippet::Options, &str) -> snippet::Options;
    snippet::Snippet::with_options(&str, &str, Option<&str>, snippet::Options, &say::Words)
        -> Result<snippet::Snippet, String>;
    survey::Topic::describe_encoding(&survey::Topic, &say::Words) -> String;
}

traits! {
    Default => Recorder;
    Clone, Debug, Default, Eq => Recording;
    Clone, Copy, Debug, Default => snippet::Options<'static>;
}

const _: fn(input::snapshot::MasterLoad) -> Option<bool> = |master| master.has_other_databases;
