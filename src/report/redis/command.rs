//! Redis Cluster's replies to the user's commands, the reason for each, and how a client library handles them.
//!
//! A *batch* is what a client sends to one node: a transaction, or one command outside a transaction. All its keys must be in one slot.

use alloc::{string::String, vec::Vec};
use serde::Serialize;

use super::{Owners, RedisKey, Rename};
use crate::{
    redis::server::Server,
    redis::{answer::Reason, cluster::Cluster, lookup, script::Proof, typed},
    report::{Fix, fix::FixKind, kind::ClientOutcome},
    scenario::Redis,
};

mod fixes;
mod parse;
mod simulate;

use parse::{Parsed, batches};

/// The simulated replies of a Redis Cluster to the commands in [`Redis::command`]. No server is contacted.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct CommandReport {
    /// The commands as the user entered them, one per line.
    ///
    /// The default is an `MGET` of the [example keys](super::RedisReport::example), or empty if there are none or the keys are
    /// [literal](super::KeyMode::Literal).
    pub text: String,
    /// Whether `text` is the default command, because the user entered none.
    ///
    /// `standard` in JSON.
    #[doc(alias = "default")]
    #[serde(rename = "standard")]
    pub is_example: bool,
    /// The index of the master that receives every command, from 0. `None` sends each to the master that owns its first key.
    pub node: Option<u16>,
    /// The id of the [`Client`](crate::redis::client::Client) library that sends the commands, such as `ioredis`; empty for redis-cli.
    pub client: &'static str,
    /// The [id](crate::redis::server::Server::id) of the simulated Redis or Valkey version, such as `valkey-9.1`.
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), tsify(type = "string"))]
    pub server: Server,
    /// The commands with their replies, one per non-blank line of `text`, at most [`MAX_COMMANDS`].
    pub rows: Vec<CommandRow>,
    /// The number of further non-blank lines, which are not evaluated.
    pub more: u32,
    /// How the client library handles the commands as one pipeline; see [`CommandRow::outcome`] for the values.
    ///
    /// Empty without a client library, with fewer than two commands, with a transaction, or if a command itself spans slots.
    pub pipeline: ClientOutcome,
    /// The error that the client library reports for the pipeline; empty if there is none.
    pub pipeline_error: String,
    /// The commands rewritten with hash tags that put their keys in one slot.
    ///
    /// `None` if that is unnecessary or unsafe, as when the keys do not share their last id.
    #[doc(alias = "fixed")]
    pub mended: Option<String>,
    /// The keys of the first rejected command or transaction, or else of the first that has keys; empty if none has.
    #[serde(skip)]
    pub keys: Vec<RedisKey>,
    /// The suggested rewrites of commands whose keys span slots: add hash tags, or send one command per slot.
    ///
    /// For commands that the user entered, they are also in [`Report::panel_fixes`](crate::report::Report::panel_fixes) if the scenario
    /// selects [`Panel::Redis`](crate::scenario::Panel::Redis).
    #[serde(skip)]
    pub fixes: Vec<Fix>,
    /// Whether the command that [`keys`](Self::keys) belong to can be sent once per key, with the results combined by the application.
    #[serde(skip)]
    pub is_combinable: bool,
}

/// One Redis command and the server's reply to it.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct CommandRow {
    /// The command's line number in [`CommandReport::text`], from 1.
    pub line: u32,
    /// The command name and arguments, at most [`MAX_WORDS`]. Empty if the line has unbalanced quotes.
    #[doc(alias = "arguments")]
    pub words: Vec<Word>,
    /// The number of arguments that `words` omits.
    pub more_words: u32,
    /// The number of arguments that are keys.
    pub keys: u32,
    /// The distinct hash slots of the keys in order of appearance, at most [`MAX_WORDS`]. For an unknown command, every argument counts as
    /// a key.
    pub slots: Vec<u16>,
    /// The index of the master that receives the command, from 0: [`CommandReport::node`], or else the owner of the first key's slot.
    ///
    /// `None` if there is neither, as for a command without keys, or if the line is not sent.
    pub asked: Option<u16>,
    /// The kind of reply: the id of a [`Reason`], such as `runs` or `cross-slot`, or `not-sent` if redis-cli rejects the line.
    pub reason: &'static str,
    /// The error or redirection message of the server, or the error of redis-cli; empty if there is none.
    pub text: String,
    /// The hash slot of the first key that the server checked; `None` if the command is not routed by a key.
    pub slot: Option<u16>,
    /// The index of the master that a `MOVED` or `ASK` reply redirects to, from 0; `None` for other replies.
    pub master: Option<u16>,
    /// The keys that cause the error or redirection, at most two. For `CROSSSLOT`, the first key and the first one in another slot.
    pub blamed: Vec<Word>,
    /// Whether the command runs a script or function. The server routes these by their declared keys only.
    pub script: bool,
    /// The first key that an `EVAL` script accesses outside the slot of its declared keys; `None` if its text shows none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undeclared: Option<Word>,
    #[serde(skip)]
    pub(crate) proof: Proof,
    /// Whether it is part of a transaction whose keys are in several slots.
    #[serde(skip)]
    pub splits_transaction: bool,
    /// Whether it only asks for a key's slot: `CLUSTER KEYSLOT`, or a bare key.
    pub lookup: bool,
    /// The [ids](crate::redis::server::Server::id) of the oldest Redis and Valkey versions that have the command, if the simulated server does not; otherwise
    /// empty.
    #[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), tsify(type = "string[]"))]
    pub available_on: Vec<Server>,
    /// How the client library handles the command:
    ///
    /// - `whole`: it sends it unchanged to one node
    /// - `split`: it splits it by slot
    /// - `refused`: it raises its own error
    /// - `passed`: it reports the server's error
    /// - `unknown`: not tested with this library
    ///
    /// Empty without a client library. A transaction has its outcome on its last command only.
    pub outcome: ClientOutcome,
    /// The error that the client library reports; empty if there is none.
    pub error: String,
    /// The first key that the client library hashes to a different slot than the server does. Its `slot` is the client's.
    pub other_slot: Option<Word>,
}

/// A command name or argument, escaped for display.
///
/// A key is split into the hashed part and the text before and after it. Any other argument is entirely in `before`.
#[doc(alias = "argument")]
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Word {
    /// The text of a key up to and including the `{` of its hash tag, or the whole of an argument that is not a key.
    pub before: String,
    /// The hashed part of a key: the content of the hash tag, or else the whole key. Empty if the argument is not a key.
    pub hashed: String,
    /// The text of a key from the `}` of its hash tag on; empty without a hash tag.
    pub after: String,
    /// The key's hash slot, 0 to 16383; `None` if the argument is not a key.
    pub slot: Option<u16>,
    /// The index of the master that owns the key's slot, from 0; `None` if the argument is not a key, or the slot is unassigned.
    pub master: Option<u16>,
    /// Whether this key causes the error. A key that causes a redirection (MOVED or ASK) has it set in
    /// [`CommandRow::blamed`], but not in [`CommandRow::words`].
    pub blamed: bool,
}

/// The maximum number of Redis commands that are evaluated. Further lines are only counted, in [`CommandReport::more`].
pub const MAX_COMMANDS: usize = lookup::MAX_COMMANDS;
/// The maximum length of [`CommandRow::words`], which has a command's name and arguments, and of [`CommandRow::slots`].
pub const MAX_WORDS: usize = 24;

/// The name of the setting that holds the commands, in the scenario's URL form. A [`Fix`] is a list of edits to such settings.
const COMMAND_FIELD: &str = "redis.command";

/// Evaluates the user's commands, or else an `MGET` of `example_keys`.
pub(super) fn report(
    redis: &Redis,
    cluster: &Cluster,
    owners: &Owners,
    example_keys: Option<Vec<Vec<u8>>>,
) -> CommandReport {
    let text = redis.command.clone().or_else(|| example_keys.map(|keys| mget(&keys).into())).unwrap_or_default();
    let (mut report, commands) = simulate::run(redis, cluster, owners, &text, MAX_COMMANDS);
    let main_batch = main_batch(&commands, &report.rows);
    report.keys = main_batch.iter().flat_map(Parsed::key_bytes).map(|key| RedisKey::new(key, owners)).collect();
    report.is_combinable = fixes::is_combinable(main_batch);
    for command in batches(&commands).filter(|batch| batch.len() > 1 && fixes::spans_slots(batch)).flatten() {
        report.rows[command.row].splits_transaction = true;
    }
    // A fix replaces the whole text, so it must not drop lines that were skipped or could not be parsed.
    if report.more == 0 && commands.len() == report.rows.len() {
        // Only the fixes of the user's own commands are suggested in the panel, so only those are verified.
        let verify = |fix| if report.is_example { Some(fix) } else { verified(fix, redis, cluster, owners) };
        report.fixes = fixes::propose(&commands, redis.client, redis.server).into_iter().filter_map(verify).collect();
    }
    report.mended = commands_with_hash_tags(&report.fixes);
    report
}

/// The command text of the fix that adds hash tags, if there is one.
fn commands_with_hash_tags(fixes: &[Fix]) -> Option<String> {
    let hash_tag_fix = fixes.iter().find(|fix| matches!(fix.id, FixKind::HashTags | FixKind::Bullmq))?;
    hash_tag_fix.value(COMMAND_FIELD).map(String::from)
}

/// The command or transaction that the report is about: the first that is rejected, or else the first with several keys, or with any.
fn main_batch<'a>(commands: &'a [Parsed], rows: &[CommandRow]) -> &'a [Parsed] {
    let is_rejected = |command: &Parsed| rows.get(command.row).is_some_and(|row| !row.is_accepted());
    batches(commands)
        .find(|batch| batch.iter().any(is_rejected))
        .or_else(|| batches(commands).find(|batch| batch.iter().flat_map(Parsed::key_bytes).nth(1).is_some()))
        .or_else(|| batches(commands).find(|batch| batch.iter().any(|command| !command.keys.is_empty())))
        .unwrap_or_default()
}

/// Evaluates a fix like the user's own commands: the server and the client library must accept all of it, with each batch in one slot.
fn verified(mut fix: Fix, redis: &Redis, cluster: &Cluster, owners: &Owners) -> Option<Fix> {
    let text = fix.value(COMMAND_FIELD).unwrap_or_default();
    let routed = Redis { node: None, ..redis.clone() };
    // Splitting can give more than `MAX_COMMANDS` lines.
    let (report, commands) = simulate::run(&routed, cluster, owners, text.as_bytes(), usize::MAX);
    let succeeds = |row: &CommandRow| {
        row.is_accepted()
            && row.undeclared.is_none()
            && !matches!(row.outcome, ClientOutcome::Refused | ClientOutcome::Passed)
    };
    // The new keys need not be on the selected master.
    if redis.node.is_some_and(|node| usize::from(node) < cluster.masters.len()) {
        fix.edit("redis.node", "");
    }
    (report.rows.iter().all(succeeds) && !batches(&commands).any(fixes::spans_slots)).then_some(fix)
}

impl CommandReport {
    /// Gives the fix with hash tags the names of the switch, if the commands run with those. [`mended`](Self::mended) stays.
    pub(super) fn spell_fix_as(&mut self, rename: &Rename, redis: &Redis, cluster: &Cluster, owners: &Owners) {
        let fix = self.fixes.iter_mut().find(|fix| fix.id == FixKind::HashTags);
        let Some((fix, text)) = fix.zip(redis.command.as_ref()) else { return };
        let (_, commands) = simulate::run(redis, cluster, owners, text, MAX_COMMANDS);
        let spelled = fixes::with_names(&commands, &|key| rename.apply(key).into());
        if let Some(spelled) = spelled.and_then(|spelled| verified(spelled, redis, cluster, owners)) {
            *fix = Fix { rank: fix.rank, ..spelled };
        }
    }

    /// The commands as the fix with hash tags has them.
    #[cfg(all(feature = "wasm", target_arch = "wasm32"))]
    pub(crate) fn tagged(&self) -> Option<String> {
        commands_with_hash_tags(&self.fixes).or_else(|| self.mended.clone())
    }

    /// Whether the keys of all commands together are in more than one slot.
    pub(crate) fn has_several_slots(&self) -> bool {
        let mut slots = self.rows.iter().filter(|row| !row.lookup).flat_map(|row| &row.slots);
        slots.next().is_some_and(|first| slots.any(|slot| slot != first))
    }

    /// Whether the user typed commands.
    pub(crate) fn is_typed(&self) -> bool {
        !self.is_example && !self.rows.is_empty()
    }

    /// Whether [`keys`](Self::keys) are in more than one slot.
    pub(crate) fn spans_slots(&self) -> bool {
        self.keys.windows(2).any(|pair| pair[0].slot != pair[1].slot)
    }

    /// The first script that accesses a key outside the slot of its declared keys.
    pub(crate) fn first_with_undeclared_key(&self) -> Option<&CommandRow> {
        self.rows.iter().find(|row| row.undeclared.is_some())
    }

    /// Whether a row is a script that passes keys of several slots to one command.
    #[cfg(feature = "say")]
    pub(crate) fn has_cross_slot_call(&self, row: &CommandRow) -> bool {
        let line = lookup::commands(self.text.as_bytes()).into_iter().find(|line| line.number == row.line);
        line.and_then(|line| line.words).is_some_and(|words| crate::redis::script::has_cross_slot_call(&words))
    }

    pub(crate) fn has_unproven_script(&self) -> bool {
        self.rows.iter().any(|row| row.proof != Proof::Declared)
    }

    /// The first command that does not run.
    pub(crate) fn first_rejected(&self) -> Option<&CommandRow> {
        self.rows.iter().find(|row| !row.is_accepted())
    }
}

impl Word {
    /// The whole argument.
    pub(crate) fn text(&self) -> String {
        [&*self.before, &self.hashed, &self.after].concat()
    }
}

impl CommandRow {
    /// The command's name in lower case; empty if the line could not be parsed.
    pub(crate) fn name(&self) -> String {
        self.words.first().map_or_default(Word::text).to_ascii_lowercase()
    }

    /// Whether it is a blocking command without a number in the place of its timeout.
    pub(crate) fn lacks_timeout(&self) -> bool {
        let timeout = match self.name().as_str() {
            "blmpop" | "bzmpop" => self.words.get(1),
            "blpop" | "brpop" | "bzpopmin" | "bzpopmax" | "blmove" | "brpoplpush" if self.more_words == 0 => {
                self.words.last()
            }
            _ => None,
        };
        timeout.is_some_and(|word| crate::redis::bytes::float(word.text().as_bytes()).is_none())
    }

    /// Why the server replies as it does; `None` if the line could not be parsed, and so is not sent.
    pub(crate) fn reply_reason(&self) -> Option<Reason> {
        Reason::ALL.iter().copied().find(|reason| reason.id() == self.reason)
    }

    /// Whether the server runs or queues it.
    pub(crate) fn is_accepted(&self) -> bool {
        matches!(self.reply_reason(), Some(Reason::Runs | Reason::Queued))
    }
}

/// An `MGET` of the keys, quoted for redis-cli where needed.
pub(super) fn mget(keys: &[Vec<u8>]) -> String {
    typed::line([&b"MGET".to_vec()].into_iter().chain(keys))
}
