//! What the CLI offers in place of an answer to unrecognised text. It never quotes that text.

use copartition::input::{TextKind, Unrecognised, mentioned_clients};
use copartition::say::{ClientFacts, Words};

use super::terminal::{self, BOLD, PLAIN};

/// The message id of each question that needs no file, and the arguments that answer it.
const QUESTIONS: [(&str, &str); 5] = [
    ("unrecognised.key", "key KEY --partitions 12 --client ID"),
    ("page.start.join", "join orders:6 payments:8"),
    ("page.start.idle", "consumers orders:12 -n 5"),
    ("page.start.change", "resize 12 18"),
    ("page.start.plan", "plan --consumers 5"),
];

/// The message id and command of each step for text about Redis.
const REDIS_STEPS: [(&str, &str); 4] = [
    ("unrecognised.redis.slot", "copartition slot KEY"),
    ("page.start.redis", "copartition redis MGET cart:17 user:17"),
    ("unrecognised.redis.masters", "redis-cli --cluster check HOST:PORT | copartition redis"),
    ("unrecognised.redis.sizes", "redis-cli -h HOST -p PORT --bigkeys | copartition redis"),
];

/// Prints what the text seems to be, facts about the clients that it names, and commands to try.
pub fn explain(found: Unrecognised, text: &[u8], words: &Words) {
    terminal::error(&words.text(found.message_id()));
    // The message about a link already says how to open it.
    if found.kind == TextKind::Link {
        return;
    }
    if found.is_redis {
        heading(&words.text("unrecognised.redis"));
        for (question, command) in REDIS_STEPS {
            terminal::help(PLAIN, &format!("  {}", words.text(question)));
            terminal::help(PLAIN, &format!("    {command}"));
        }
        terminal::help(PLAIN, "");
        return;
    }
    let clients = mentioned_clients(text);
    if !clients.is_empty() {
        terminal::help(PLAIN, &words.text("unrecognised.mentions"));
    }
    for id in clients {
        client(id, words);
    }
    heading(&words.text("unrecognised.commands"));
    for (question, arguments) in QUESTIONS {
        terminal::help(PLAIN, &format!("  {}", words.text(question)));
        terminal::help(PLAIN, &format!("    copartition {arguments}"));
    }
    terminal::help(PLAIN, "");
}

/// Prints what the catalog knows about a client.
pub fn client(id: &str, words: &Words) {
    let Some(ClientFacts { title, facts, .. }) = ClientFacts::of(id, words) else { return };
    heading(&format!("{title} (--client {id})"));
    let width = facts.iter().map(|fact| fact.label.chars().count()).max().unwrap_or(0);
    for fact in &facts {
        let lines = fact.code.iter().chain([&fact.text]).flat_map(|text| text.lines());
        for (index, line) in lines.enumerate() {
            let label = if index == 0 { &fact.label } else { "" };
            terminal::help(PLAIN, &format!("  {label:width$}  {line}"));
        }
    }
}

fn heading(text: &str) {
    terminal::help(PLAIN, "");
    terminal::help(BOLD, text);
}
