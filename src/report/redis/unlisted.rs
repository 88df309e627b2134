//! How the page relates a command to the key list. The headline is about the command, so unlisted keys replace the list's in the chart.

use alloc::string::String;

use super::{Rename, families::key_at, ids::Names};
use crate::{
    cache::Budget,
    redis::typed,
    report::Report,
    scenario::{Redis, Scenario, link, table::search::Match},
};

impl Report {
    /// A scenario with only the keys of the user's commands, under the names in the headline; `None` if the list has them.
    pub(crate) fn unlisted_command(&self, scenario: &Scenario) -> Option<Scenario> {
        let is_headline = scenario.evaluates_command() && self.observations().is_none();
        let text = scenario.redis.command.as_ref().filter(|_| is_headline)?;
        // Under patterns, the list has ids instead of Redis keys.
        let names = Budget::unlimited(|budget| Names::of(scenario, budget));
        let listed = names.as_ref().map_or(&scenario.rows, |names| &names.all);
        let is_listed = |key| !scenario.uses_patterns() && listed.search(key, 0).contains(&Match::Whole);
        let keys = scenario.keys_of(text);
        if keys.rows().filter_map(|(key, _)| key.filter(|key| !key.is_empty())).all(is_listed) {
            return None;
        }
        let command = self.redis.table.rename.in_commands(text, scenario.redis.server);
        let (mut alone, _) = link::read("v1:origin=own&topics=1&rows=&panel=redis", None);
        alone.rows = scenario.keys_of(&command).into();
        alone.redis = Redis { command: Some(command), ..scenario.redis.clone() };
        alone.view.slots = scenario.view.slots;
        Some(alone)
    }

    /// A transaction that reads all keys of a small list, if they have no groups and no command says which belong together.
    pub(crate) fn transaction_of_keys(&self, scenario: &Scenario) -> Option<String> {
        let redis = &self.redis;
        let is_unrelated = redis.tagging.as_ref().is_some_and(|tagging| tagging.groups == 0 && tagging.is_from_names);
        if !is_unrelated || !redis.is_small() || redis.slots_used < 2 || redis.command.is_typed() {
            return None;
        }
        let keys = (0..scenario.rows.len()).filter_map(|row| key_at(&scenario.rows, row));
        Some(["MULTI\nMGET ", &typed::line(keys), "\nEXEC"].concat())
    }

    /// The user's commands without their hash tags; `None` unless tags put their keys in one slot.
    pub(crate) fn untagged_command(&self, Scenario { redis, .. }: &Scenario) -> Option<String> {
        let command = &self.redis.command;
        let is_tagged = !command.spans_slots() && command.keys.iter().any(|key| !key.before.is_empty());
        let text = Rename::Untag.in_commands(redis.command.as_ref().filter(|_| is_tagged)?, redis.server);
        Some(String::from_utf8_lossy(&text).into())
    }
}
