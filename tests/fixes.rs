//! Fixes are safe to run: they improve the problem, name their risks, and promise only what applying them delivers.
#![cfg(feature = "say")]

#[path = "fixes/kafka.rs"]
mod kafka;
#[path = "fixes/property.rs"]
mod property;
#[path = "fixes/redis.rs"]
mod redis;
#[path = "fixes/support.rs"]
mod support;
