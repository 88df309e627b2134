//! Helpers that the tests of several modules share.

pub mod golden;
pub mod server;
pub mod strategy;
