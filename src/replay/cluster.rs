//! Entry points for Redis Cluster topologies, commands and clients. Commands are in redis-cli syntax, and results are lines of columns.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use wasm_bindgen::prelude::wasm_bindgen;

use crate::redis::answer::Connection;
use crate::redis::client::{self, Client, Outcome};
use crate::redis::cluster::Cluster;
use crate::redis::command::{Found, all, find};
use crate::redis::server::Server;
use crate::redis::{difference, topology, typed};

/// [`typed::words`] as hex; `undefined` if the quotes are unbalanced.
#[wasm_bindgen(js_name = typedWords)]
pub fn typed_words(line: &[u8]) -> Option<Vec<String>> {
    let hex = |word: &Vec<u8>| word.iter().map(|byte| format!("{byte:02x}")).collect::<Vec<_>>().concat();
    Some(typed::words(line)?.iter().map(hex).collect())
}

/// [`find`] by the first words of a line: container, name, arity, whether it is newer, and how its keys are found.
#[wasm_bindgen]
pub fn command(line: &[u8]) -> String {
    match find(&typed::words(line).unwrap_or_default()) {
        Found::Command(command) => {
            format!("{}\t{}\t{}\t{}\t{:?}", command.container, command.name, command.arity, command.newer, command.keys)
        }
        unknown => format!("{unknown:?}"),
    }
}

/// [`Command::positions`](crate::redis::command::Command::positions).
#[wasm_bindgen]
pub fn positions(line: &[u8]) -> Vec<u32> {
    let words = typed::words(line).unwrap_or_default();
    if let Found::Command(command) = find(&words) { command.positions(&words) } else { Vec::new() }
}

/// [`topology::read`]: one line per master, per migrating slot and per issue.
#[wasm_bindgen(js_name = readLayout)]
pub fn read_layout(text: &[u8]) -> String {
    let (cluster, issues) = topology::read(text);
    let mut lines: Vec<String> =
        cluster.masters.iter().map(|master| format!("{} {:?}", master.address, master.ranges)).collect();
    lines.extend(cluster.open.iter().map(|open| format!("open {} {:?} {:?}", open.slot.get(), open.from, open.to)));
    lines.extend(issues.iter().map(|issue| format!("issue {} {}", issue.line, issue.code)));
    lines.join("\n")
}

/// [`Connection::send`] for each line, on one connection to a node of a topology: reason, reply, slot, master and offending keys.
#[wasm_bindgen]
pub fn answers(layout: &[u8], full_coverage: bool, node: u16, here: &[u8], lines: &[u8]) -> Vec<String> {
    let cluster = Cluster { full_coverage, ..topology::read(layout).0 };
    let here = typed::words(here).unwrap_or_default();
    let mut connection = Connection::new(&cluster, node, &here);
    let mut send = |words: Vec<Vec<u8>>| {
        let answer = connection.send(&words);
        let keys: Vec<_> = answer.keys.iter().map(|at| format!("{}.{}", at.command, at.word)).collect();
        let slot = answer.slot.map_or_default(|slot| slot.get().to_string());
        let master = answer.master.map_or_default(|master| master.to_string());
        format!("{}\t{}\t{slot}\t{master}\t{}", answer.reason.id(), answer.text, keys.join(" "))
    };
    typed::lines(lines).into_iter().filter_map(|line| line.words).map(&mut send).collect()
}

/// A server's reply to a command that is sent to the first of three masters.
#[wasm_bindgen(js_name = answerOn)]
pub fn answer_on(server: &str, line: &[u8]) -> Option<String> {
    let cluster = Cluster::created(3);
    Some(Connection::new(&cluster, 0, &[]).on(Server::from_id(server)?).send(&typed::words(line)?).text)
}

/// The commands that a server knows: each name, with its container, and its arity.
#[wasm_bindgen(js_name = commandsOf)]
pub fn commands_of(server: &str) -> Vec<String> {
    let known = all().into_iter().filter(|command| Server::from_id(server).is_some_and(|server| command.is_of(server)));
    known.map(|command| format!("{}|{}\t{}", command.container, command.name, command.arity)).collect()
}

/// [`client::ALL`]: id, name and package for slots of each.
#[wasm_bindgen]
pub fn clients() -> Vec<String> {
    client::ALL.iter().map(|client| format!("{}\t{}\t{}", client.id, client.name, client.keyslot)).collect()
}

/// [`Client::command`] for one line, or the outcome of several in a pipeline or a transaction, on three masters.
#[wasm_bindgen]
pub fn outcome(id: &str, how: &str, lines: &[u8]) -> Option<String> {
    let client = Client::from_id(id)?;
    let commands: Vec<_> = typed::lines(lines).into_iter().filter_map(|line| line.words).collect();
    let outcome = match how {
        "pipeline" => client.pipeline(&commands, &Cluster::created(3)),
        "transaction" => client.transaction(&commands, &Cluster::created(3)),
        _ => client.command(commands.first()?),
    };
    Some(match outcome {
        Outcome::Whole => "whole".into(),
        Outcome::Split => "split".into(),
        Outcome::Unknown => "unknown".into(),
        Outcome::Refused(error) | Outcome::Passed(error) => error,
    })
}

/// [`Client::slot`].
#[wasm_bindgen(js_name = clientSlot)]
pub fn client_slot(id: &str, typed: &[u8]) -> Option<u16> {
    Some(Client::from_id(id)?.slot(typed).get())
}

/// [`client::sent`].
#[wasm_bindgen]
pub fn sent(typed: &[u8]) -> Vec<u8> {
    client::sent(typed).into()
}

/// [`difference::slot_difference`].
#[wasm_bindgen(js_name = slotDifference)]
pub fn slot_difference(prefix_a: &[u8], prefix_b: &[u8], ending_bytes: u32) -> Option<u16> {
    difference::slot_difference(prefix_a, prefix_b, ending_bytes)
}

/// [`difference::slots_kept`] in a new cluster with this number of masters.
#[wasm_bindgen(js_name = slotsKept)]
pub fn slots_kept(masters: u16, xor: u16) -> u16 {
    difference::slots_kept(&Cluster::created(masters), xor)
}
