//! Finds the keys among a Redis command's arguments, and groups commands into transactions.
//!
//! A command's *words* are its name and arguments. A *blamed* word is a key that causes an error, and is highlighted.
//! A *lookup* is a command that only asks for a key's slot. `Owners` gives the master of each slot.

use alloc::{string::ToString, vec, vec::Vec};

use super::{CommandRow, MAX_WORDS, Owners, RedisKey, Word};
use crate::{
    redis::{
        command::{Found, find_on},
        lookup, redact, script,
        server::Server,
        slot, typed,
    },
    report::label,
};

/// The [`CommandRow::reason`] of a line that never reaches the server. Every other value is the id of a server's reply.
const NOT_SENT: &str = "not-sent";

/// A command that redis-cli can send.
pub(super) struct Parsed {
    /// The index of its [`CommandRow`].
    pub row: usize,
    /// The command name and arguments.
    pub words: Vec<Vec<u8>>,
    /// The positions of the keys in `words`.
    pub keys: Vec<u32>,
    /// Whether it runs a script or function.
    pub is_script: bool,
}

impl Parsed {
    pub fn new(server: Server, words: Vec<Vec<u8>>, row: usize) -> Self {
        let is_script =
            matches!(find_on(server, &words), Found::Command(command) if script::is_call(command.name.as_bytes()));
        Self { row, keys: lookup::positions(server, &words), words, is_script }
    }

    pub fn is_named(&self, name: &str) -> bool {
        self.words.first().is_some_and(|word| word.eq_ignore_ascii_case(name.as_bytes()))
    }

    pub fn key_bytes(&self) -> impl Iterator<Item = &[u8]> {
        self.keys.iter().filter_map(|&position| self.words.get(position as usize)).map(Vec::as_slice)
    }

    /// For each word, whether it is a key.
    pub fn key_flags(&self) -> Vec<bool> {
        let mut flags = vec![false; self.words.len()];
        for &position in &self.keys {
            flags.get_mut(position as usize).into_iter().for_each(|flag| *flag = true);
        }
        flags
    }

    /// The word at a position; empty past the end.
    pub fn bytes(&self, position: u32) -> &[u8] {
        self.words.get(position as usize).map_or_default(Vec::as_slice)
    }

    /// The word at a position, for display.
    pub fn word(&self, position: u32, owners: &Owners) -> Word {
        let bytes = self.bytes(position);
        if self.keys.contains(&position) {
            Word::key(bytes, owners)
        } else {
            Word { before: label(bytes), ..Word::default() }
        }
    }

    /// The command's row in the report, with everything that follows from its words. Until the simulation adds the reply, it is marked as
    /// not sent.
    pub fn to_row(&self, line: u32, server: Server, owners: &Owners) -> CommandRow {
        let definition = find_on(server, &self.words);
        let listed_words = self.words.len().min(MAX_WORDS) as u32;
        CommandRow {
            words: (0..listed_words).map(|position| self.word(position, owners)).collect(),
            more_words: self.words.len().saturating_sub(MAX_WORDS) as u32,
            keys: self.keys.len() as u32,
            slots: self.distinct_slots(definition == Found::UnknownCommand),
            script: self.is_script,
            undeclared: script::undeclared_key(&self.words).map(|key| Word { blamed: true, ..Word::key(&key, owners) }),
            proof: script::proof(&self.words),
            lookup: lookup::is_lookup(&self.words),
            available_on: match definition {
                Found::Command(_) => Vec::new(),
                // This server lacks the command, so list the first versions that have it.
                _ => Server::oldest_with(&self.words).collect(),
            },
            ..CommandRow::not_sent(line)
        }
    }

    /// The slots of the keys in order of appearance, at most [`MAX_WORDS`]. Any argument of an unknown command may be a key.
    fn distinct_slots(&self, is_unknown_command: bool) -> Vec<u16> {
        let arguments = self.words.iter().skip(1).filter(|word| is_unknown_command && *word != redact::PLACEHOLDER);
        let mut slots = Vec::new();
        for slot in self.key_bytes().chain(arguments.map(Vec::as_slice)).map(|key| slot(key).get()) {
            slots.extend((slots.len() < MAX_WORDS && !slots.contains(&slot)).then_some(slot));
        }
        slots
    }
}

/// Splits commands into *batches*, which a client sends to one node: each transaction, and each command outside one.
pub(super) fn batches(mut rest: &[Parsed]) -> impl Iterator<Item = &[Parsed]> {
    // Each step takes one batch off the front. When `rest` is empty, `split_off` is asked for one command, and returns `None`.
    core::iter::from_fn(move || rest.split_off(..first_batch_len(rest)))
}

/// The number of commands from a leading `WATCH` or `MULTI` to its `EXEC` or `DISCARD`, or to the end if it has none; 1 if no transaction
/// starts here. `WATCH` only guards a transaction on its own connection.
fn first_batch_len(commands: &[Parsed]) -> usize {
    let first = |names: &[&str]| commands.iter().position(|command| names.iter().any(|name| command.is_named(name)));
    // Checked first, since a search from each of many commands would be quadratic.
    let may_start = commands.first().is_some_and(|first| first.is_named("watch") || first.is_named("multi"));
    if !may_start || first(&["multi", "unwatch", "exec", "discard"]).is_none_or(|at| !commands[at].is_named("multi")) {
        return 1;
    }
    first(&["exec", "discard"]).map_or(commands.len(), |end| end + 1)
}

impl CommandRow {
    /// The row of a line that redis-cli rejects. It is also the initial state of a valid command's row, whose `reason` and `text` the
    /// server's reply then replaces.
    pub(super) fn not_sent(line: u32) -> Self {
        Self { line, reason: NOT_SENT, text: typed::INVALID.to_string(), ..Self::default() }
    }
}

impl Word {
    fn key(bytes: &[u8], owners: &Owners) -> Self {
        let RedisKey { before, hashed, after, slot, master } = RedisKey::new(bytes, owners);
        Self { before, hashed, after, slot: Some(slot), master, blamed: false }
    }
}
