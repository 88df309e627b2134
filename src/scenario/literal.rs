//! How keys are read in Redis: as typed, as ids in key patterns, or each in its own way.

use alloc::{borrow::Cow, collections::BTreeSet, rc::Rc, string::String, vec::Vec};

use super::{
    PLACEHOLDER, Panel, Redis, Scenario, Setting, Table, TopicId, Weight, tagging::MAX_TAGGED_KEYS, trace::TraceView,
};
use crate::{cache::Budget, choice::choice, redis::lookup};

choice! {
    /// How a key becomes Redis keys. Set it in [`Redis::reading`].
    pub enum Reading {
        /// Every key is an id, which is put into each key pattern.
        Patterns = "patterns",
        /// Every key is hashed as typed.
        Literal = "literal",
        /// Keys that look like ids get the patterns, and the others are hashed as typed.
        Auto = "auto",
    }
}

/// The patterns of an own scenario's ids, until the user sets others.
pub(crate) const ASSUMED_PATTERNS: [&str; 2] = ["user:<key>", "cart:<key>"];

/// All that the Redis panel's answer depends on, besides the keys.
#[derive(PartialEq)]
#[cfg(any(test, all(feature = "wasm", target_arch = "wasm32")))]
pub(crate) struct RedisSettings {
    redis: Redis,
    for_ids: Option<Redis>,
    input: super::InputFacts,
    is_as_given: bool,
    reading: Reading,
    is_own: bool,
}

impl Scenario {
    pub(crate) fn reading(&self) -> Reading {
        self.redis.reading.unwrap_or(if self.single || self.is_own { Reading::Literal } else { Reading::Patterns })
    }

    /// Whether keys are complete Redis keys, rather than all inserted into templates such as [`Redis::pattern_a`].
    #[doc(hidden)]
    pub fn has_literal_keys(&self) -> bool {
        self.reading() != Reading::Patterns
    }

    /// The patterns and the switch of ids; `None` unless each key has its own reading. The keys of commands are always as typed.
    pub(crate) fn redis_for_ids(&self) -> Option<Redis> {
        let is_recorded = self.redis.tagging.recording.is_some() || !self.redis.tagging.linked_families.is_empty();
        if self.reading() != Reading::Auto || is_recorded || self.command_rows().is_some() {
            return None;
        }
        let [pattern_a, pattern_b] = TopicId::PAIR.map(|topic| {
            let given = topic.select(&self.redis.pattern_a, &self.redis.pattern_b);
            if self.assumes(Setting::Pattern(topic)) { ASSUMED_PATTERNS[topic.index()].into() } else { given.clone() }
        });
        Some(Redis { pattern_a, pattern_b, tags: self.redis.tagging.is_on == Some(true), ..self.redis.clone() })
    }

    /// Whether the hash-tag what-if can take the keys.
    pub(crate) fn can_tag(&self) -> bool {
        (1..=MAX_TAGGED_KEYS).contains(&self.rows.len())
    }

    #[cfg(any(test, all(feature = "wasm", target_arch = "wasm32")))]
    pub(crate) fn redis_settings(&self) -> RedisSettings {
        RedisSettings {
            redis: self.redis.clone(),
            for_ids: self.redis_for_ids(),
            input: self.input.clone(),
            is_as_given: self.is_as_given,
            reading: self.reading(),
            is_own: self.is_own,
        }
    }

    /// The Redis settings in effect. Literal keys have one pattern, which adds nothing.
    pub(crate) fn effective_redis(&self) -> Cow<'_, Redis> {
        if !self.has_literal_keys() {
            return Cow::Borrowed(&self.redis);
        }
        let (pattern_a, pattern_b, more_patterns) = (PLACEHOLDER.into(), String::new(), Vec::new());
        Cow::Owned(Redis { tags: false, pattern_a, pattern_b, more_patterns, ..self.redis.clone() })
    }

    /// Whether the open panel lists literal Redis keys, which no salt or second key column applies to.
    pub(crate) fn lists_literal_keys(&self) -> bool {
        (self.view.panel == Panel::Redis || self.traces_slot()) && self.has_literal_keys()
    }

    pub(crate) fn traces_slot(&self) -> bool {
        self.view.panel == Panel::Trace && self.trace.view == TraceView::Slot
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
