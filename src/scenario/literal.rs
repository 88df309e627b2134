//! Redis keys that are hashed as typed, without a pattern.

use alloc::{borrow::Cow, collections::BTreeSet, rc::Rc, string::String, vec::Vec};

use super::{PLACEHOLDER, Panel, Redis, Scenario, Table, Weight};
use crate::{cache::Budget, redis::lookup};

impl Redis {
    /// These settings with one pattern, which adds nothing.
    pub(crate) fn for_literal_keys(&self) -> Self {
        let (pattern_a, pattern_b, more_patterns) = (PLACEHOLDER.into(), String::new(), Vec::new());
        Self { tags: false, pattern_a, pattern_b, more_patterns, ..self.clone() }
    }
}

impl Scenario {
    /// Whether each key is hashed as a complete Redis key, rather than first inserted into templates such as [`Redis::pattern_a`].
    ///
    /// Unless [`literal_keys`](Self::literal_keys) decides, it is `true` with one topic or if [`is_own`](Self::is_own) is set.
    pub fn has_literal_keys(&self) -> bool {
        self.literal_keys.unwrap_or(self.single || self.is_own)
    }

    /// The Redis settings in effect.
    pub(crate) fn effective_redis(&self) -> Cow<'_, Redis> {
        if self.has_literal_keys() { Cow::Owned(self.redis.for_literal_keys()) } else { Cow::Borrowed(&self.redis) }
    }

    /// Whether the open panel lists literal Redis keys, which no salt or second key column applies to.
    pub(crate) fn lists_literal_keys(&self) -> bool {
        self.view.panel == Panel::Redis && self.has_literal_keys()
    }

    /// Whether the open panel evaluates a Redis command that the user typed.
    pub(crate) fn evaluates_command(&self) -> bool {
        self.view.panel == Panel::Redis && self.redis.command.is_some()
    }

    /// The rows of a panel with literal keys. Without keys of the user's own, they are the keys of the user's commands.
    pub(super) fn literal_rows(&self, before: Option<&Self>) -> Rc<Table> {
        if let Some(keys) = self.command_rows() {
            return before
                .filter(|before| *before.rows == keys)
                .map_or_else(|| keys.into(), |before| Rc::clone(&before.rows));
        }
        let is_same = |before: &&Self| {
            before.lists_literal_keys() && Rc::ptr_eq(&before.data, &self.data) && before.a.keyed == self.a.keyed
        };
        match before.filter(is_same) {
            _ if self.data.columns().len() == 1 => Rc::clone(&self.data),
            Some(before) => Rc::clone(&before.rows),
            None => Budget::unlimited(|budget| self.data.unsalted(&self.a.keyed, budget)),
        }
    }

    /// The keys of the user's commands, if there are no others to list.
    pub(crate) fn command_rows(&self) -> Option<Table> {
        let commands = self.redis.command.as_ref().filter(|_| self.lists_literal_keys())?;
        let lacks_keys =
            self.data == Self::default().data || (self.data.is_empty() && (self.is_own || !self.observed.is_empty()));
        lacks_keys.then(|| self.keys_of(commands))
    }

    /// Each key once: its repeats in a few commands say nothing about traffic.
    pub(crate) fn keys_of(&self, commands: &[u8]) -> Table {
        let (mut keys, mut seen) = (Table::new([""]), BTreeSet::new());
        for words in lookup::commands(commands).into_iter().take(lookup::MAX_COMMANDS).filter_map(|line| line.words) {
            for key in lookup::positions(self.redis.server, &words).into_iter().filter_map(|at| words.get(at as usize))
            {
                if seen.insert(key.clone()) {
                    keys.push([Some(key.as_slice())], Weight::ONE);
                }
            }
        }
        keys.distinct()
    }
}
