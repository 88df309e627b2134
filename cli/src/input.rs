//! Turns the arguments and the files that they name into a scenario.

pub mod arguments;
mod blocks;
mod classify;
pub mod described;
pub mod files;
mod keys;
pub mod link;
pub mod nearest;
mod packed;
pub mod request;
pub mod source;
pub mod stream;
pub mod unused;
pub mod warnings;
