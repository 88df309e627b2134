//! The keys that commands use together, from the output of `redis-cli MONITOR`.
//!
//! A *unit* is what Redis Cluster needs in one slot: one command, one client's `WATCH` to `EXEC`, or one script call with the commands
//! that the script runs. Only keys and command names are kept, never values or addresses.
//!
//! ```
//! use copartition::redis::recording::Recorder;
//!
//! let mut recorder = Recorder::default();
//! recorder.feed(b"1700000000.000001 [0 10.0.0.1:5000] \"RENAME\" \"draft:7\" \"post:7\"\n");
//! assert!(recorder.finish().keys().eq([&b"draft:7"[..], b"post:7"]));
//! ```

use alloc::{
    collections::{BTreeMap, BTreeSet},
    string::String,
    vec::Vec,
};
use core::mem;

use super::{
    command::{Command, Found, find},
    pasted, slot,
};

#[cfg(any(test, target_arch = "wasm32"))]
mod encoding;

/// Commands that treat each key independently, so that a client can send one per slot.
const SPLITTABLE: [&str; 6] = ["mget", "mset", "del", "unlink", "exists", "touch"];
/// A shell prompt, a warning and `OK` may precede the first command.
const MAX_PREAMBLE_LINES: usize = 10;

/// The distinct keys and multi-key units of a recording. It does not depend on the order of the clients.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Recording {
    /// Sorted.
    keys: Vec<Vec<u8>>,
    /// Sorted.
    pub(crate) units: Vec<Unit>,
    /// The number of commands that no server's table has, so that their keys are unknown.
    pub(crate) unknown_commands: u32,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Unit {
    /// In capitals; `MULTI` for a transaction.
    pub command: String,
    /// At least two indexes into the recording's keys, ascending.
    pub keys: Vec<u32>,
}

impl Unit {
    pub fn is_splittable(&self) -> bool {
        SPLITTABLE.iter().any(|name| self.command.eq_ignore_ascii_case(name))
    }

    pub fn is_transaction_or_script(&self) -> bool {
        ["MULTI", "EVAL", "FCALL"].iter().any(|name| self.command.starts_with(name))
    }

    /// Whether its keys differ in a property that is listed for each key of the recording.
    pub fn differs_in<T: PartialEq>(&self, values: &[T]) -> bool {
        self.keys.windows(2).any(|pair| values[pair[0] as usize] != values[pair[1] as usize])
    }
}

impl Recording {
    /// Whether a text starts like the output of `MONITOR`.
    pub fn starts(head: &[u8]) -> bool {
        let lines = head.split(|byte| *byte == b'\n');
        lines.take(MAX_PREAMBLE_LINES).any(|line| pasted::monitored(&cleaned(line)).is_some())
    }

    /// Every key that a command uses, once, in the order of their bytes.
    pub fn keys(&self) -> impl Iterator<Item = &[u8]> {
        self.keys.iter().map(Vec::as_slice)
    }

    /// Whether a cluster would reject a unit.
    pub fn spans_slots(&self) -> bool {
        let slots: Vec<_> = self.keys().map(slot).collect();
        self.units.iter().any(|unit| unit.differs_in(&slots))
    }

    /// The units of one client's commands.
    pub(crate) fn of_commands(commands: impl Iterator<Item = Vec<Vec<u8>>>) -> Self {
        let mut recorder = Recorder::default();
        commands.for_each(|words| recorder.add(b"", &words));
        recorder.finish()
    }
}

/// `MONITOR` escapes all but ASCII, so this decodes UTF-16 and drops a byte order mark.
fn cleaned(line: &[u8]) -> Vec<u8> {
    line.iter().copied().filter(|byte| *byte != 0).skip_while(|byte| !byte.is_ascii()).collect()
}

#[derive(Default)]
struct Transaction {
    keys: Vec<u32>,
    /// Whether `MULTI` has come. Before it, only `WATCH` belongs to the transaction.
    is_open: bool,
}

/// What a script's own commands are added to.
#[derive(Default)]
enum Caller {
    #[default]
    None,
    Command(&'static str, Vec<u32>),
    /// The transaction of this client.
    Transaction(Vec<u8>),
}

/// Reads `MONITOR` output in pieces of any size, and skips other lines.
#[derive(Default)]
pub struct Recorder {
    partial_line: Vec<u8>,
    /// Numbered in the order of their first use.
    keys: BTreeMap<Vec<u8>, u32>,
    units: BTreeSet<(&'static str, Vec<u32>)>,
    /// By client.
    transactions: BTreeMap<Vec<u8>, Transaction>,
    caller: Caller,
    /// Caches the search of the command table.
    commands: BTreeMap<Vec<u8>, Found>,
    unknown_commands: u32,
}

impl Recorder {
    /// Reads the next bytes.
    pub fn feed(&mut self, bytes: &[u8]) {
        for piece in bytes.split_inclusive(|byte| *byte == b'\n') {
            self.partial_line.extend_from_slice(piece);
            if piece.ends_with(b"\n") {
                self.end_line();
            }
        }
    }

    /// Ends the input. A transaction without its `EXEC` counts as a unit.
    pub fn finish(mut self) -> Recording {
        self.end_line();
        self.set_caller(Caller::None);
        for transaction in mem::take(&mut self.transactions).into_values() {
            self.add_unit("multi", transaction.keys);
        }
        let mut sorted_index = alloc::vec![0; self.keys.len()];
        for (index, number) in (0..).zip(self.keys.values()) {
            sorted_index[*number as usize] = index;
        }
        let renumbered = |(command, numbers): (&str, Vec<u32>)| {
            let mut keys: Vec<_> = numbers.into_iter().map(|number| sorted_index[number as usize]).collect();
            keys.sort_unstable();
            Unit { command: command.to_ascii_uppercase(), keys }
        };
        let mut units: Vec<_> = self.units.into_iter().map(renumbered).collect();
        units.sort_unstable();
        Recording { keys: self.keys.into_keys().collect(), units, unknown_commands: self.unknown_commands }
    }

    fn end_line(&mut self) {
        let line = cleaned(&mem::take(&mut self.partial_line));
        let Some(words) = pasted::monitored(&line) else { return };
        // `TIME [DATABASE CLIENT] "WORD"…`
        let client = line.trim_ascii_start().split(|byte| *byte == b' ').nth(2).unwrap_or_default();
        self.add(client.strip_suffix(b"]").unwrap_or(client), &words);
    }

    fn add(&mut self, client: &[u8], words: &[Vec<u8>]) {
        let Some(command) = self.command(words) else { return };
        let positions = command.positions(words).into_iter();
        let keys: Vec<_> = positions.filter_map(|at| words.get(at as usize)).map(|key| self.number(key)).collect();
        if client == b"lua" {
            match &mut self.caller {
                Caller::None => self.caller = Caller::Command("eval", keys),
                Caller::Command(_, used) => used.extend(keys),
                Caller::Transaction(client) => self.transactions.entry(client.clone()).or_default().keys.extend(keys),
            }
            return;
        }
        let is_open = self.transactions.get(client).is_some_and(|transaction| transaction.is_open);
        if matches!((command.name, is_open), ("exec" | "discard", _) | ("unwatch", false)) {
            let transaction = self.transactions.remove(client).unwrap_or_default();
            self.add_unit("multi", transaction.keys);
            self.set_caller(Caller::None);
        } else if is_open || matches!(command.name, "watch" | "multi") {
            let transaction = self.transactions.entry(client.into()).or_default();
            transaction.is_open |= command.name == "multi";
            transaction.keys.extend(keys);
            self.set_caller(Caller::Transaction(client.into()));
        } else {
            self.set_caller(Caller::Command(command.name, keys));
        }
    }

    fn command(&mut self, words: &[Vec<u8>]) -> Option<Command> {
        let name = words.first()?;
        let found = self.commands.get(name).copied().unwrap_or_else(|| find(words));
        if let Found::Command(command) = found {
            // A subcommand depends on the second word too.
            if command.container.is_empty() && !self.commands.contains_key(name) {
                self.commands.insert(name.clone(), found);
            }
            return Some(command);
        }
        if found == Found::UnknownCommand {
            self.commands.insert(name.clone(), found);
            self.unknown_commands = self.unknown_commands.saturating_add(1);
        }
        None
    }

    fn number(&mut self, key: &[u8]) -> u32 {
        let next = self.keys.len() as u32;
        self.keys.get(key).copied().unwrap_or_else(|| *self.keys.entry(key.into()).or_insert(next))
    }

    /// Completes the unit of the previous command.
    fn set_caller(&mut self, caller: Caller) {
        if let Caller::Command(name, keys) = mem::replace(&mut self.caller, caller) {
            self.add_unit(name, keys);
        }
    }

    fn add_unit(&mut self, command: &'static str, mut keys: Vec<u32>) {
        keys.sort_unstable();
        keys.dedup();
        if keys.len() > 1 {
            // A client sends a script's text only if the server lacks it.
            self.units.insert((if command.starts_with("eval") { "eval" } else { command }, keys));
        }
    }
}
