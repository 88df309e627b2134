//! Fixes are safe to run: they improve the problem, name their risks, and promise only what applying them delivers.

mod kafka;
mod property;
#[cfg(unix)]
mod real_clients;
mod redis;
mod support;
