//! Reads `MONITOR` output once, for its counts, its units and its obstacles.

use alloc::{
    collections::{BTreeMap, BTreeSet},
    vec,
    vec::Vec,
};
use core::mem;

use super::{ObstacleKind, Recording, Unit, cleaned, obstacle::Obstacles};
use crate::{
    order::descending,
    redis::{
        answer::refusal::of_sort,
        command::{Command, Found, find},
        pasted, script,
        server::Server,
        slot,
        split::Split,
    },
};

/// The number of busy keys that are kept.
const MAX_BUSIEST: usize = 50;

#[derive(Default)]
struct Key {
    /// In the order of first use.
    number: u32,
    /// The number of the clients' commands that have it.
    commands: u32,
    /// Whether it is more than a number or an empty string beside a script's named keys.
    is_confirmed: bool,
}

/// A client's command, with the commands of its script.
struct Call {
    name: &'static str,
    keys: Vec<u32>,
    /// How many of `keys` the command itself has. They come first, ascending.
    declared: usize,
}

impl Call {
    fn runs_alone(&self) -> bool {
        self.name != "watch" && (self.keys.len() < 2 || Split::of(self.name.as_bytes()).is_some())
    }
}

#[derive(Default)]
struct Transaction {
    calls: Vec<Call>,
    /// Whether `MULTI` has come. Before it, only `WATCH` belongs to the transaction.
    is_open: bool,
    /// Those of its queued commands.
    slots: BTreeSet<u16>,
}

/// The clients' commands that have keys. Those of a script are part of its call.
#[derive(Default)]
pub(crate) struct Traffic {
    pub commands: u32,
    /// The number with keys in several slots.
    pub crossing: u32,
    /// The executed transactions with keys in several slots.
    pub crossing_transactions: u32,
    pub by_slot: BTreeMap<u16, u64>,
}

/// Reads `MONITOR` output in pieces of any size, and skips other lines. The reply `OK` starts a further recording.
#[derive(Default)]
pub struct Recorder {
    partial_line: Vec<u8>,
    keys: BTreeMap<Vec<u8>, Key>,
    /// The command and the keys of each, and whether it is a [batch](Unit::is_batch).
    units: BTreeMap<(&'static str, Vec<u32>), bool>,
    /// By client.
    transactions: BTreeMap<Vec<u8>, Transaction>,
    /// The latest call and its client. A script's commands follow it.
    latest: Option<(Vec<u8>, Call)>,
    /// The number of script commands before any client's, and a key of the first.
    before_first_call: Option<(u32, Vec<u8>)>,
    /// Caches the search of the command table.
    commands: BTreeMap<Vec<u8>, Found>,
    unknown_commands: u32,
    obstacles: Obstacles,
    builds_names: bool,
    pub(crate) traffic: Traffic,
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

    /// Ends the input. A transaction without its `EXEC` links no keys.
    pub fn finish(mut self) -> Recording {
        self.end_line();
        self.end_recording();
        let busiest = self.busiest();
        let (mut keys, mut indexes) = (Vec::new(), vec![None; self.keys.len()]);
        for (name, key) in self.keys {
            if key.is_confirmed {
                indexes[key.number as usize] = Some(keys.len() as u32);
                keys.push(name);
            } else {
                let kind = if name.is_empty() { ObstacleKind::EmptyKey } else { ObstacleKind::Arguments };
                self.obstacles.add(kind, key.commands, &name);
            }
        }
        let renumbered = |((command, numbers), is_batch): ((&str, Vec<u32>), bool)| {
            let mut keys: Vec<_> = numbers.into_iter().filter_map(|number| indexes[number as usize]).collect();
            keys.sort_unstable();
            (keys.len() > 1).then(|| Unit { command: command.to_ascii_uppercase(), keys, is_batch })
        };
        let mut units: Vec<_> = self.units.into_iter().filter_map(renumbered).collect();
        units.sort_unstable();
        units.dedup();
        Recording {
            keys,
            units,
            unknown_commands: self.unknown_commands,
            obstacles: self.obstacles.0,
            builds_names: self.builds_names,
            commands: self.traffic.commands,
            busiest,
        }
    }

    /// The keys with the most commands, and their numbers.
    pub(crate) fn busiest(&self) -> Vec<(Vec<u8>, u32)> {
        let used: Vec<_> = self.keys.iter().filter(|(_, key)| key.commands > 0).collect();
        let order = descending(used.iter().map(|(_, key)| u64::from(key.commands)));
        order
            .into_iter()
            .take(MAX_BUSIEST)
            .map(|at| used[at as usize])
            .map(|(name, key)| (name.clone(), key.commands))
            .collect()
    }

    fn end_recording(&mut self) {
        if let (Some((count, example)), None) = (self.before_first_call.take(), &self.latest) {
            self.obstacles.add(ObstacleKind::UnloggedCall, count, &example);
        }
        self.end_call();
        for transaction in mem::take(&mut self.transactions).into_values() {
            self.add_separately(transaction.calls);
        }
    }

    fn end_line(&mut self) {
        let line = cleaned(&mem::take(&mut self.partial_line));
        self.add_line(&line);
    }

    /// `TIME [DATABASE CLIENT] "WORD"…`
    pub(crate) fn add_line(&mut self, line: &[u8]) {
        if line.trim_ascii() == b"OK" {
            return self.end_recording();
        }
        let Some(words) = pasted::monitored(line) else { return };
        let mut fields = line.trim_ascii_start().split(|byte| *byte == b' ').skip(1);
        let [database, client] = [fields.next(), fields.next()].map(Option::unwrap_or_default);
        self.add(database.strip_prefix(b"[").unwrap_or(database), client.strip_suffix(b"]").unwrap_or(client), &words);
    }

    pub(super) fn add(&mut self, database: &[u8], client: &[u8], words: &[Vec<u8>]) {
        let Some(command) = self.command(words) else { return };
        let names: BTreeSet<_> = command.positions(words).into_iter().filter_map(|at| words.get(at as usize)).collect();
        let example = names.first().map_or(&[][..], |name| name);
        if (database != b"0" && !names.is_empty()) || leaves_database(command.name, words) {
            self.obstacles.add(ObstacleKind::OtherDatabase, 1, example);
        }
        if let Some(kind) = sort_obstacle(command.name, words) {
            self.obstacles.add(kind, 1, example);
        }
        let is_client = client != b"lua";
        let may_be_argument = |name: &[u8]| name.is_empty() || script::is_number(name);
        let has_arguments = script::is_call(&words[0]) && names.iter().any(|name| !script::is_number(name));
        let mut keys: Vec<_> =
            names.iter().map(|name| self.number(name, is_client, !(has_arguments && may_be_argument(name)))).collect();
        keys.sort_unstable();
        let call = Call { name: command.name, declared: keys.len(), keys };
        if is_client {
            let slots = names.iter().map(|name| slot(name).get()).collect();
            self.traffic.add(&slots);
            if let Some(transaction) = self.transactions.get_mut(client).filter(|transaction| transaction.is_open) {
                transaction.slots.extend(slots);
            }
            self.end_call();
            self.follow_transaction(client, command.name);
            self.latest = Some((client.into(), call));
        } else if !names.is_empty() {
            self.add_to_script(call, example);
        }
    }

    fn add_to_script(&mut self, command: Call, example: &[u8]) {
        match &mut self.latest {
            Some((_, call)) if script::is_call(call.name.as_bytes()) => {
                if call.keys.is_empty() {
                    self.obstacles.add(ObstacleKind::Undeclared, 1, example);
                }
                for key in command.keys {
                    if call.keys[..call.declared].binary_search(&key).is_err() {
                        call.keys.push(key);
                        self.builds_names |= call.declared > 0;
                    }
                }
                return;
            }
            Some(_) => self.obstacles.add(ObstacleKind::UnloggedCall, 1, example),
            // The recording starts within a script.
            None => self.before_first_call.get_or_insert_with(|| (0, example.into())).0 += 1,
        }
        self.add_separately([command]);
    }

    /// Starts or ends a client's transaction, if the command does.
    fn follow_transaction(&mut self, client: &[u8], command: &str) {
        if client.starts_with(b"unix:") {
            // Another client's commands could fall into the transaction.
            if command == "multi" {
                self.obstacles.add(ObstacleKind::SharedAddress, 1, b"");
            }
            return;
        }
        let is_open = self.transactions.get(client).is_some_and(|transaction| transaction.is_open);
        match (command, is_open) {
            ("exec" | "discard" | "reset", _) | ("unwatch", false) => {
                let Transaction { calls, slots, .. } = self.transactions.remove(client).unwrap_or_default();
                self.traffic.crossing_transactions += u32::from(command == "exec" && slots.len() > 1);
                let is_batch = calls.iter().all(Call::runs_alone);
                self.add_unit("multi", calls.into_iter().flat_map(|call| call.keys).collect(), is_batch);
            }
            ("multi" | "watch", _) => {
                if is_open && let Some(rejected) = self.transactions.remove(client) {
                    self.obstacles.add(ObstacleKind::Rejected, 1, b"");
                    self.add_separately(rejected.calls);
                }
                self.transactions.entry(client.into()).or_default().is_open = command == "multi";
            }
            _ => {}
        }
    }

    /// Adds the latest call to its client's transaction, or else to the units.
    fn end_call(&mut self) {
        let Some((client, call)) = self.latest.take() else { return };
        match self.transactions.get_mut(&client) {
            Some(transaction) if transaction.is_open || call.name == "watch" => transaction.calls.push(call),
            _ => self.add_separately([call]),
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

    /// Records a use of a key, and returns its number.
    fn number(&mut self, name: &[u8], is_counted: bool, is_confirmed: bool) -> u32 {
        let number = self.keys.len() as u32;
        let key = self.keys.entry(name.into()).or_insert(Key { number, ..Key::default() });
        key.commands = key.commands.saturating_add(is_counted.into());
        key.is_confirmed |= is_confirmed;
        key.number
    }

    fn add_separately(&mut self, calls: impl IntoIterator<Item = Call>) {
        for call in calls {
            self.add_unit(call.name, call.keys, false);
        }
    }

    fn add_unit(&mut self, command: &'static str, mut keys: Vec<u32>, is_batch: bool) {
        keys.sort_unstable();
        keys.dedup();
        if keys.len() > 1 {
            // A client sends a script's text only if the server lacks it.
            let command = if command.starts_with("eval") { "eval" } else { command };
            *self.units.entry((command, keys)).or_insert(true) &= is_batch;
        }
    }
}

impl Traffic {
    fn add(&mut self, slots: &BTreeSet<u16>) {
        self.commands = self.commands.saturating_add((!slots.is_empty()).into());
        self.crossing = self.crossing.saturating_add((slots.len() > 1).into());
        for slot in slots {
            *self.by_slot.entry(*slot).or_default() += 1;
        }
    }
}

fn leaves_database(command: &str, words: &[Vec<u8>]) -> bool {
    let is_other = |option: &[Vec<u8>]| option[0].eq_ignore_ascii_case(b"db") && option[1] != b"0";
    matches!(command, "move" | "swapdb") || (command == "copy" && words.windows(2).skip(3).any(is_other))
}

fn sort_obstacle(command: &str, words: &[Vec<u8>]) -> Option<ObstacleKind> {
    let kinds = [(Server::Redis8_8, ObstacleKind::SortPattern), (Server::Redis7_0, ObstacleKind::SortVersion)];
    let is_denied = |server| command.starts_with("sort") && !of_sort(server, words).is_empty();
    kinds.into_iter().find(|(server, _)| is_denied(*server)).map(|(_, kind)| kind)
}
