//! One module for each subcommand, and for the form without one.

pub mod answer;
pub mod check;
#[cfg(test)]
mod field_tests;
pub mod figure;
#[cfg(feature = "inspect")]
pub mod inspect;
pub mod list;
pub mod lookup;
pub mod manual;
pub mod open;
pub mod partition_keys;
pub mod partitions;
pub mod plan;
pub mod questions;
