//! Sends commands to a simulated Redis Cluster, and records each reply and what a client library would do.
//!
//! A *batch* is what a client sends to one node: a transaction, or one command outside a transaction. A *blamed* key is one that causes an
//! error or a redirection.

use alloc::{string::String, vec::Vec};

use super::{CommandReport, CommandRow, Owners, Parsed, Word, batches, fixes::spans_slots};
use crate::{
    redis::{
        Slot,
        answer::{Connection, Reason},
        client::{Client, Outcome},
        cluster::Cluster,
        lookup, slot,
    },
    report::kind::ClientOutcome,
    scenario::Redis,
};

/// The maximum length of [`CommandRow::blamed`].
const MAX_BLAMED: usize = 2;
/// The master that receives commands which no key routes to another.
const FIRST_MASTER: u16 = 0;

/// Simulates the first `limit` commands in `text`. Returns the report without its fixes, and the commands that could be parsed.
pub(super) fn run(
    redis: &Redis,
    cluster: &Cluster,
    owners: &Owners,
    text: &[u8],
    limit: usize,
) -> (CommandReport, Vec<Parsed>) {
    // This also turns a list of bare keys into `CLUSTER KEYSLOT` commands.
    let lines = lookup::commands(text);
    let mut report = CommandReport {
        text: String::from_utf8_lossy(text).into_owned(),
        is_example: redis.command.is_none(),
        // The selected master may have been removed from the cluster since.
        node: redis.node.filter(|node| usize::from(*node) < cluster.masters.len()),
        client: redis.client.map_or_default(|client| client.id),
        server: redis.server,
        more: lines.len().saturating_sub(limit) as u32,
        ..CommandReport::default()
    };
    let mut commands = Vec::new();
    for (row, line) in lines.into_iter().take(limit).enumerate() {
        // A line with unbalanced quotes has no words.
        let command = line.words.map(|words| Parsed::new(redis.server, words, row));
        report.rows.push(match &command {
            Some(command) => command.to_row(line.number, redis.server, owners),
            None => CommandRow::not_sent(line.number),
        });
        commands.extend(command);
    }

    // Which keys exist matters only while a slot migrates. The simulated nodes have none.
    let connection = Connection::new(cluster, FIRST_MASTER, &[]).on(redis.server);
    let simulation = Simulation { cluster, owners, connection };
    if report.node.is_some() {
        // The user selected one master for all commands.
        simulation.send(&commands, report.node, &mut report.rows);
    } else {
        // As a cluster client does, send each batch to the owner of its first key.
        for batch in batches(&commands) {
            let owner = batch.iter().flat_map(Parsed::key_bytes).next().and_then(|key| owners.of(slot(key)));
            simulation.send(batch, owner, &mut report.rows);
        }
    }
    if let Some(client) = redis.client {
        simulation.add_client_outcomes(client, &commands, &mut report.rows);
        if is_pipeline(&commands, &report.rows) {
            (report.pipeline, report.pipeline_error) = kind_and_error(client.pipeline(&words(&commands), cluster));
        }
    }
    (report, commands)
}

struct Simulation<'a> {
    cluster: &'a Cluster,
    owners: &'a Owners,
    /// Every connection is opened from this one.
    connection: Connection<'a>,
}

impl Simulation<'_> {
    /// Sends commands over one connection to `node`, or without one to the first master, and writes the replies to their rows.
    fn send(&self, commands: &[Parsed], node: Option<u16>, rows: &mut [CommandRow]) {
        let connect = || self.connection.to_node(node.unwrap_or(FIRST_MASTER));
        let mut connection = connect();
        for command in commands {
            let reply = connection.send(&command.words);
            // A transaction queues a command such as `SELECT 3`, which then fails when it runs.
            let executed = (reply.reason == Reason::Queued).then(|| connect().send(&command.words));
            let reply = executed.filter(|executed| executed.reason == Reason::NotInCluster).unwrap_or(reply);
            let is_redirection = matches!(reply.reason, Reason::Moved | Reason::Ask);
            let mut blamed = Vec::new();
            // Each blamed key is given by two indexes: of its command on this connection, and of its word in that command. It need not
            // be the current command, since the reply to `EXEC` can name the keys of earlier ones.
            for key in &reply.keys {
                let Some(source) = commands.get(key.command as usize) else { continue };
                if blamed.len() < MAX_BLAMED {
                    blamed.push(Word { blamed: true, ..source.word(key.word, self.owners) });
                }
                // A redirection is not an error, so its key is not highlighted in the command.
                if !is_redirection && let Some(word) = rows[source.row].words.get_mut(key.word as usize) {
                    word.blamed = true;
                }
            }
            let row = &mut rows[command.row];
            row.asked = node;
            row.reason = reply.reason.id();
            row.text = reply.text;
            row.slot = reply.slot.map(Slot::get);
            row.master = reply.master;
            row.blamed = blamed;
        }
    }

    /// Records how a client library handles each command. A transaction's outcome goes on its last row.
    fn add_client_outcomes(&self, client: &Client, commands: &[Parsed], rows: &mut [CommandRow]) {
        for command in commands {
            rows[command.row].other_slot = self.misrouted_key(client, command);
        }
        for batch in batches(commands) {
            let Some(last) = batch.last() else { continue };
            let queued = &batch[batch.iter().position(|command| command.is_named("multi")).unwrap_or(0)..];
            let outcome = if batch.len() == 1 {
                client.command(&last.words)
            } else if spans_slots(batch) && !spans_slots(queued) {
                // No library was tested with a watched key in another slot.
                Outcome::Unknown
            } else {
                client.transaction(&words(queued), self.cluster)
            };
            let row = &mut rows[last.row];
            (row.outcome, row.error) = kind_and_error(outcome);
        }
    }

    /// The first key that the client hashes to a different slot than the server does, with the client's slot.
    fn misrouted_key(&self, client: &Client, command: &Parsed) -> Option<Word> {
        let mut slots = command.keys.iter().map(|position| (*position, client.slot(command.bytes(*position))));
        let (position, own) = slots.find(|(position, own)| *own != slot(command.bytes(*position)))?;
        Some(Word { slot: Some(own.get()), ..command.word(position, self.owners) })
    }
}

/// Whether there are several commands, none of which spans slots or starts a transaction.
fn is_pipeline(commands: &[Parsed], rows: &[CommandRow]) -> bool {
    // An unknown command has a slot for each argument but no known keys, so it does not count as spanning slots.
    let spans_slots = |row: &CommandRow| row.keys > 0 && row.slots.len() > 1;
    let has_transaction = commands.iter().any(|command| command.is_named("multi"));
    commands.len() > 1 && !has_transaction && !rows.iter().any(spans_slots)
}

/// An outcome as the id in [`CommandRow::outcome`] and the library's error message, which is empty if there is none.
fn kind_and_error(outcome: Outcome) -> (ClientOutcome, String) {
    match outcome {
        Outcome::Whole => (ClientOutcome::Whole, String::new()),
        Outcome::Split => (ClientOutcome::Split, String::new()),
        Outcome::Refused(error) => (ClientOutcome::Refused, error),
        Outcome::Passed(error) => (ClientOutcome::Passed, error),
        Outcome::Unknown => (ClientOutcome::Unknown, String::new()),
    }
}

fn words(commands: &[Parsed]) -> Vec<&[Vec<u8>]> {
    commands.iter().map(|command| &*command.words).collect()
}
