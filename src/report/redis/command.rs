//! What a node answers to the commands that were typed, why, and what a client library makes of them first.

use alloc::{
    string::{String, ToString},
    vec::Vec,
};
use serde::Serialize;

use super::{super::label, Owners, RedisKey};
use crate::{
    redis::{
        Slot,
        answer::{Connection, Reason},
        client::{Client, Outcome},
        cluster::Cluster,
        command::{Command, Found, Keys, find_on},
        lookup, script,
        server::Server,
        slot, typed,
    },
    report::Fix,
    scenario::Redis,
};

mod fixes;

/// The answers, command by command.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct CommandReport {
    /// The commands as text: as they were typed, or the one that stands where none were.
    pub text: String,
    /// Whether they are the ones that stand where none were typed.
    pub standard: bool,
    /// The master that is asked, from 0; `null` for the owner of the first key.
    pub node: Option<u16>,
    /// The id of the library that sends them; empty for redis-cli.
    pub client: &'static str,
    /// The id of the server that answers.
    pub server: &'static str,
    /// A row for each line that is not blank, 50 at most.
    pub rows: Vec<CommandRow>,
    /// How many more such lines there are; nobody is asked about them.
    pub more: u32,
    /// What the client makes of several commands sent as one pipeline, as in [`CommandRow::outcome`]; empty where there are not
    /// several, or some are a transaction or span slots themselves.
    pub pipeline: &'static str,
    /// What comes out of the client then, where that is an error.
    pub pipeline_error: String,
    /// The same commands with hash tags that put their keys in one slot; `null` where that is not needed or not safe, see
    /// [`by_entity`](crate::redis::tag::by_entity).
    pub mended: Option<String>,
    /// The keys that the checks describe: of the first command or transaction that is refused, or else of the first with keys.
    #[serde(skip)]
    pub keys: Vec<RedisKey>,
    /// The fixes of typed commands, which [`Report::panel_fixes`](crate::report::Report::panel_fixes) has while the panel is open.
    #[serde(skip)]
    pub fixes: Vec<Fix>,
    /// Whether the command that [`keys`](Self::keys) belong to can be sent once per key, with the results combined by the application.
    #[serde(skip)]
    pub is_combinable: bool,
}

/// A command and its answer.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct CommandRow {
    /// Its line in the text, from 1.
    pub line: u32,
    /// Its words, 24 at most; none where the quotes do not balance.
    pub words: Vec<Word>,
    /// How many more words it has.
    pub more_words: u32,
    /// How many of its words are keys.
    pub keys: u32,
    /// The slots of its keys, each once, in the order in which they come up, 24 at most; of all its words where the server does not know it.
    pub slots: Vec<u16>,
    /// The master that is asked, from 0; `null` where any may be.
    pub asked: Option<u16>,
    /// Why it is answered so: the id of a [`Reason`], or `not-sent` where redis-cli sends nothing.
    pub reason: &'static str,
    /// The error in the words of the server, or of redis-cli; empty where there is none.
    pub text: String,
    /// The slot of the first key that was looked at.
    pub slot: Option<u16>,
    /// The master that is to be asked instead.
    pub master: Option<u16>,
    /// The keys that are to blame, two at most.
    pub blamed: Vec<Word>,
    /// Whether it is a script or a function, of which only the keys that it declares are looked at.
    pub script: bool,
    /// A key that the script's text accesses without declaring it, in another slot than the declared keys.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undeclared: Option<Word>,
    /// Whether it is part of a transaction whose keys are in several slots.
    #[serde(skip)]
    pub splits_transaction: bool,
    /// Whether it only asks for a key's slot: `CLUSTER KEYSLOT`, or a bare key.
    pub lookup: bool,
    /// The ids of the oldest Redis and Valkey versions that have the command, where the chosen server does not.
    pub available_on: Vec<&'static str>,
    /// What the client makes of it: `whole`, `split`, `refused`, `passed`, `unknown`; empty where there is nothing to say.
    pub outcome: &'static str,
    /// What comes out of the client, where that is an error.
    pub error: String,
    /// The first key for which the client finds another slot than the server, with the client's slot.
    pub other_slot: Option<Word>,
}

/// A word of a command: a key in three parts, of which the middle one is hashed, or another word, which is all `before`.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Word {
    /// What stands before the hashed part.
    pub before: String,
    /// The part that is hashed.
    pub hashed: String,
    /// What stands after it.
    pub after: String,
    /// The slot; `null` where the word is no key.
    pub slot: Option<u16>,
    /// The slot's master, from 0.
    pub master: Option<u16>,
    /// Whether it is to blame for the answer.
    pub blamed: bool,
}

/// So many commands are sent.
pub const MAX_COMMANDS: usize = lookup::MAX_COMMANDS;
/// So many words of a command are shown.
pub const MAX_WORDS: usize = 24;

/// A command on its way: its row, its words, and which of them are keys.
struct Sent {
    row: usize,
    words: Vec<Vec<u8>>,
    keys: Vec<u32>,
    first: Option<Slot>,
    is_script: bool,
}

pub(super) fn report(redis: &Redis, cluster: &Cluster, owners: &Owners, pair: Option<Vec<Vec<u8>>>) -> CommandReport {
    let text = redis.command.clone().or_else(|| pair.map(|pair| mget(&pair))).unwrap_or_default();
    let (mut report, all) = run(redis, cluster, owners, &text);
    let is_refused = |sent: &Sent| report.rows.get(sent.row).is_some_and(|row| !row.is_accepted());
    let subject = batches(&all).find(|batch| batch.iter().any(is_refused));
    let subject = subject.or_else(|| batches(&all).find(|batch| batch.iter().any(|sent| !sent.keys.is_empty())));
    let subject = subject.unwrap_or_default();
    report.keys = subject.iter().flat_map(Sent::key_bytes).map(|key| RedisKey::new(key, owners)).collect();
    report.is_combinable = fixes::is_combinable(subject);
    for sent in batches(&all).filter(|batch| batch.len() > 1 && fixes::spans_slots(batch)).flatten() {
        report.rows[sent.row].splits_transaction = true;
    }
    // A fix replaces the whole text, so it must not drop lines that were not read.
    if report.more == 0 && all.len() == report.rows.len() {
        report.fixes = fixes::propose(&all, redis.client);
    }
    // The fix for the default command is that of the key patterns, which is verified with them.
    if !report.standard {
        report.fixes.retain(|fix| {
            let fixed = typed::lines(fix.value("redis.command").unwrap_or_default().as_bytes());
            let read = |line: typed::Line| Some(CommandRow::new(0).read(redis.server, line.words?, owners, 0));
            let fixed: Option<Vec<_>> = fixed.into_iter().map(read).collect();
            fixed.is_some_and(|fixed| !batches(&fixed).any(fixes::spans_slots))
        });
    }
    let tagged = report.fixes.iter().find(|fix| fix.id != "split");
    report.mended = tagged.and_then(|fix| fix.value("redis.command")).map(Into::into);
    report
}

/// Answers each command.
fn run(redis: &Redis, cluster: &Cluster, owners: &Owners, text: &[u8]) -> (CommandReport, Vec<Sent>) {
    let standard = redis.command.is_none();
    let lines = lookup::commands(text);
    let more = lines.len().saturating_sub(MAX_COMMANDS) as u32;
    // A master that is no longer there cannot be asked.
    let chosen = redis.node.filter(|node| usize::from(*node) < cluster.masters.len());
    let mut report = CommandReport {
        text: String::from_utf8_lossy(text).into_owned(),
        standard,
        node: chosen,
        client: redis.client.map(|client| client.id).unwrap_or_default(),
        server: redis.server.id(),
        more,
        ..CommandReport::default()
    };
    let mut all = Vec::new();
    for line in lines.into_iter().take(MAX_COMMANDS) {
        let mut row = CommandRow::new(line.number);
        if let Some(words) = line.words {
            let sent = row.read(redis.server, words, owners, report.rows.len());
            all.push(sent);
        }
        report.rows.push(row);
    }
    let mut rest = all.as_slice();
    while !rest.is_empty() {
        // A client sends a transaction as a whole to the owner of its first key; a chosen master gets everything.
        let count = if chosen.is_some() { rest.len() } else { together(rest) };
        let (now, after) = rest.split_at_checked(count).unwrap_or((rest, &[]));
        rest = after;
        let first = now.iter().find_map(|sent| sent.first);
        let node = chosen.or(first.and_then(|slot| owners.of(slot)));
        let mut connection = Connection::new(cluster, node.unwrap_or(0), &[]).on(redis.server);
        for sent in now {
            let answer = connection.send(&sent.words);
            let mut blamed = Vec::new();
            for at in &answer.keys {
                let Some(other) = now.get(at.command as usize) else { continue };
                if blamed.len() < 2 {
                    blamed.push(other.word(at.word, owners, true));
                }
                let row = report.rows.get_mut(other.row);
                if let Some(word) = row.and_then(|row| row.words.get_mut(at.word as usize)) {
                    // Where a command is only told to go elsewhere, its keys are not at fault.
                    word.blamed |= !matches!(answer.reason, Reason::Moved | Reason::Ask);
                }
            }
            if let Some(row) = report.rows.get_mut(sent.row) {
                row.asked = node;
                row.reason = answer.reason.id();
                row.text = answer.text;
                row.slot = answer.slot.map(Slot::get);
                row.master = answer.master;
                row.blamed = blamed;
            }
        }
    }
    if let Some(client) = redis.client {
        through(client, cluster, owners, &all, &mut report.rows);
        let alone = |row: &CommandRow| row.slots.len() < 2 || row.keys == 0;
        if all.len() > 1 && report.rows.iter().all(alone) && !all.iter().any(|sent| sent.is(b"multi")) {
            (report.pipeline, report.pipeline_error) = told(client.pipeline(&words(&all), cluster));
        }
    }
    (report, all)
}

/// Each transaction, and each command outside one.
fn batches(mut rest: &[Sent]) -> impl Iterator<Item = &[Sent]> {
    core::iter::from_fn(move || rest.split_off(..together(rest)))
}

/// How many of the first commands go to one node together: one, or a transaction.
fn together(commands: &[Sent]) -> usize {
    if !commands.first().is_some_and(|sent| sent.is(b"multi")) {
        return 1;
    }
    let end = commands.iter().position(|sent| sent.is(b"exec") || sent.is(b"discard"));
    end.map_or(commands.len(), |end| end + 1)
}

/// What a client makes of each command, and of each transaction where it ends.
fn through(client: &Client, cluster: &Cluster, owners: &Owners, all: &[Sent], rows: &mut [CommandRow]) {
    for now in batches(all) {
        for sent in now {
            if let Some(row) = rows.get_mut(sent.row) {
                for &at in &sent.keys {
                    let key = sent.words.get(at as usize).map(Vec::as_slice).unwrap_or_default();
                    let found = client.slot(key);
                    if found != slot(key) && row.other_slot.is_none() {
                        let word = sent.word(at, owners, false);
                        row.other_slot = Some(Word { slot: Some(found.get()), ..word });
                    }
                }
            }
        }
        let Some(last) = now.last() else { continue };
        let outcome =
            if now.len() == 1 { client.command(&last.words) } else { client.transaction(&words(now), cluster) };
        if let Some(row) = rows.get_mut(last.row) {
            (row.outcome, row.error) = told(outcome);
        }
    }
}

/// The id of an outcome, and the error that comes with it.
fn told(outcome: Outcome) -> (&'static str, String) {
    match outcome {
        Outcome::Whole => ("whole", String::new()),
        Outcome::Split => ("split", String::new()),
        Outcome::Refused(error) => ("refused", error),
        Outcome::Passed(error) => ("passed", error),
        Outcome::Unknown => ("unknown", String::new()),
    }
}

fn words(commands: &[Sent]) -> Vec<&[Vec<u8>]> {
    commands.iter().map(|sent| &*sent.words).collect()
}

impl CommandReport {
    /// Whether the user typed commands.
    pub(crate) fn is_typed(&self) -> bool {
        !self.standard && !self.rows.is_empty()
    }

    pub(crate) fn spans_slots(&self) -> bool {
        self.keys.windows(2).any(|pair| pair[0].slot != pair[1].slot)
    }

    /// The first script that accesses a key outside the slot of its declared keys.
    pub(crate) fn undeclared(&self) -> Option<&CommandRow> {
        self.rows.iter().find(|row| row.undeclared.is_some())
    }

    /// The first command that does not run.
    pub(crate) fn refused(&self) -> Option<&CommandRow> {
        self.rows.iter().find(|row| !row.is_accepted())
    }
}

impl CommandRow {
    /// Whether the server runs or queues it.
    pub(crate) fn is_accepted(&self) -> bool {
        matches!(self.reason, "runs" | "queued")
    }

    fn new(line: u32) -> Self {
        Self {
            line,
            words: Vec::new(),
            more_words: 0,
            keys: 0,
            slots: Vec::new(),
            asked: None,
            reason: "not-sent",
            text: typed::INVALID.to_string(),
            slot: None,
            master: None,
            blamed: Vec::new(),
            script: false,
            undeclared: None,
            splits_transaction: false,
            lookup: false,
            available_on: Vec::new(),
            outcome: "",
            error: String::new(),
            other_slot: None,
        }
    }

    /// Takes in what can be told from the words alone.
    fn read(&mut self, server: Server, words: Vec<Vec<u8>>, owners: &Owners, row: usize) -> Sent {
        let found = find_on(server, &words);
        self.lookup = lookup::is_lookup(&words);
        let keys = lookup::positions(server, &words);
        if !matches!(found, Found::Command(_)) {
            self.available_on = Server::oldest_with(&words).map(Server::id).collect();
        }
        self.script = matches!(found, Found::Command(Command { keys: Keys::Counted(0, 2, 1), arity: -3, .. }));
        let mut sent = Sent { row, words, keys, first: None, is_script: self.script };
        for at in (0..).take(sent.words.len().min(MAX_WORDS)) {
            self.words.push(sent.word(at, owners, false));
        }
        self.more_words = sent.words.len().saturating_sub(MAX_WORDS) as u32;
        self.keys = sent.keys.len() as u32;
        let slot_of = |at: u32| slot(sent.words.get(at as usize).map(Vec::as_slice).unwrap_or_default());
        sent.first = sent.keys.first().map(|&at| slot_of(at));
        self.undeclared = script::undeclared_key(&sent.words).map(|key| Word::key(&key, owners, true));
        // Of a command that the server does not know any word may be a key.
        let any = if found == Found::UnknownCommand { 1..sent.words.len() as u32 } else { 0..0 };
        for slot in sent.keys.iter().copied().chain(any).map(slot_of) {
            if self.slots.len() < MAX_WORDS && !self.slots.contains(&slot.get()) {
                self.slots.push(slot.get());
            }
        }
        sent
    }
}

impl Sent {
    fn key_bytes(&self) -> impl Iterator<Item = &[u8]> {
        self.keys.iter().filter_map(|&at| self.words.get(at as usize)).map(Vec::as_slice)
    }

    /// Whether it is the command of that name.
    fn is(&self, name: &[u8]) -> bool {
        self.words.first().is_some_and(|word| word.eq_ignore_ascii_case(name))
    }

    fn word(&self, at: u32, owners: &Owners, blamed: bool) -> Word {
        let bytes = self.words.get(at as usize).map(Vec::as_slice).unwrap_or_default();
        if !self.keys.contains(&at) {
            return Word {
                before: label(bytes),
                hashed: String::new(),
                after: String::new(),
                slot: None,
                master: None,
                blamed,
            };
        }
        Word::key(bytes, owners, blamed)
    }
}

impl Word {
    fn key(bytes: &[u8], owners: &Owners, blamed: bool) -> Self {
        let RedisKey { before, hashed, after, slot, master } = RedisKey::new(bytes, owners);
        Self { before, hashed, after, slot: Some(slot), master, blamed }
    }
}

/// `MGET` of the keys of a pair, quoted for redis-cli where they need it.
pub(super) fn mget(keys: &[Vec<u8>]) -> Vec<u8> {
    let mut out = Vec::from(b"MGET");
    for key in keys {
        out.push(b' ');
        typed::quote(key, &mut out);
    }
    out
}
