//! The fixes of the Redis panel.

use alloc::vec::Vec;

use super::RedisReport;
use crate::report::Fix;

/// Those of the typed commands, or else hash tags for the key patterns, judged by the report's evaluation with tags on.
pub(in crate::report) fn fixes(redis: &RedisReport) -> Vec<Fix> {
    if !redis.command.standard && !redis.command.rows.is_empty() {
        return redis.command.fixes.clone();
    }
    let Some(command) = redis.fix.clone().filter(|_| redis.together_tagged > redis.together) else { return Vec::new() };
    let mut fix = Fix { command, ..Fix::new("tags", "slot", "", &["renamed-keys", "one-slot"]) };
    fix.edit("tags", "on");
    let [before, after] = redis.busiest_master_by_tags();
    fix.worsens.extend(crate::report::fix::is_lower(before, after).then_some("master"));
    Vec::from([fix])
}

impl RedisReport {
    /// The busiest master's share of the load without hash tags, and with each key as its tag.
    pub(crate) fn busiest_master_by_tags(&self) -> [Option<f64>; 2] {
        ["none", "key"].map(|id| self.tags.iter().find(|row| row.id == id)?.busiest_master)
    }
}
