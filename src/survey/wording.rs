//! A topic's findings as sentences.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};

use super::Topic;
use crate::{
    report::label,
    say::{Words, time::minute},
};

impl Topic {
    /// The time of the newest sampled record in UTC, to the minute.
    pub fn last_write(&self) -> Option<String> {
        self.sample.log.last_write.map(|time| minute(time as f64))
    }

    /// What is wrong besides the [`problems`](Self::problems), one sentence each.
    pub fn warnings(&self, words: &Words) -> Vec<String> {
        let bytes = self.sample.log.bytes.map(|bytes| {
            let values = [("partition", &*bytes.top.to_string()), ("ratio", &words.ratio(Some(bytes.skew())))];
            words.with("cli.inspect.bytes", &values, 1)
        });
        let misplaced = counted("cli.inspect.misplaced", self.unexplained(), words);
        [self.describe_surge(false, words), bytes, misplaced].into_iter().flatten().collect()
    }

    /// What is worth knowing, but needs no fix.
    pub fn notes(&self, words: &Words) -> Vec<String> {
        let past = self.sample.log.past.map(|past| {
            let values = [("n", &*words.count(past.records)), ("time", &minute(past.until as f64))];
            words.with("cli.inspect.past", &values, past.records)
        });
        let notes = [
            past,
            self.describe_surge(true, words),
            self.sample.log.is_windowed.then(|| words.text("cli.inspect.windowed")),
            counted("cli.inspect.exceptions", self.sample.exceptions, words),
            counted("cli.inspect.nullKeys", self.sample.null_keys, words),
            counted("cli.inspect.emptyKeys", self.sample.empty_keys, words),
        ];
        notes.into_iter().flatten().collect()
    }

    fn describe_surge(&self, is_burst: bool, words: &Words) -> Option<String> {
        let surge = self.sample.log.surge.as_ref().filter(|surge| surge.is_burst == is_burst)?;
        let key = label(&super::sample::as_text(&surge.key, self.sample.format));
        let values =
            [("key", &*key), ("partition", &surge.partition.to_string()), ("time", &minute(surge.since as f64))];
        Some(words.with(if is_burst { "cli.inspect.burst" } else { "cli.inspect.surge" }, &values, 1))
    }
}

fn counted(id: &str, count: u32, words: &Words) -> Option<String> {
    (count > 0).then(|| words.with(id, &[("n", &words.count(count))], count))
}
