//! The keys in a Redis Cluster: their slots, the masters, and what these answer.

use alloc::{format, string::String, vec, vec::Vec};

use super::{CommandRow, NOTHING, Pick, RedisKey, Text, Voice};
use crate::{
    redis::{client::Client, server::Server},
    report::redis::Word,
    say::{
        Piece, SaidColumn, SaidRow, SaidTable, pick,
        table::{Maker, or_nothing},
        words::Value,
    },
};

/// The letters of the patterns; the first two are those of the topics.
const SIDES: [&str; 8] = ["A", "B", "C", "D", "E", "F", "G", "H"];
/// So many slots of a command.
const MOST_SLOTS: usize = 6;
/// So many characters of a line that is no command.
const MOST_OF_A_LINE: usize = 80;

pub(super) fn keys(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let redis = &report.redis;
    let count = redis.rows.first().map_or(2, |row| row.keys.len());
    let of_each = |id: &'static str, head: &'static str| {
        let group = maker.word(&format!("table.{id}"));
        SIDES.into_iter().take(count).map(move |side| SaidColumn {
            id: format!("{id}-{}", side.to_ascii_lowercase()),
            head: maker.voice.say(head, &[("topic", side.into())]).plain(),
            badge: Some(side),
            group: Some(group.clone()),
            is_number: true,
        })
    };
    let mut columns = vec![maker.text("key")];
    columns.extend(of_each("slot", "table.slotOf"));
    columns.extend(of_each("master", "table.masterOf"));
    columns.push(maker.text("answer"));
    maker.table(columns, &redis.rows, redis.more, |row| {
        let of_each = |value: fn(&RedisKey) -> String| row.keys.iter().map(move |key| Text::from(value(key)));
        let mut cells = vec![words.key(Some(&row.key))];
        cells.extend(of_each(|key| or_nothing(Some(key.slot))));
        cells.extend(of_each(|key| or_nothing(key.master)));
        let reply = maker.word(if row.together { "table.ok" } else { "table.crossslot" });
        cells.push(if row.together { Piece::LinesUp { on: reply }.into() } else { reply.into() });
        SaidRow::new(Pick::Key { id: row.id }, "", cells)
    })
}

pub(super) fn masters(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let [master, slots, keys] = ["master", "slots", "keys"].map(|id| maker.number(id));
    let columns = [master, slots, keys, maker.number_as("share", "table.traffic")];
    let most = if words.is_plain() { usize::MAX } else { pick::MOST_RANGES };
    maker.table(columns, &report.redis.masters, 0, |row| {
        let cells =
            [or_nothing(Some(row.master)), pick::slots(row, most), words.count(row.keys), words.share(row.share)];
        SaidRow::new(Pick::Master { master: row.master }, "", cells.map(Text::from))
    })
}

pub(super) fn slots(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let [slot, master, keys] = ["slot", "master", "keys"].map(|id| maker.number(id));
    let columns = [slot, master, maker.text("key"), keys, maker.number_as("share", "table.traffic")];
    maker.table(columns, &report.redis.slots, 0, |row| {
        let [slot, master] = [Some(row.slot), row.master].map(|number| or_nothing(number).into());
        let cells =
            [slot, master, words.key(Some(&row.key)), words.count(row.keys).into(), words.share(row.share).into()];
        SaidRow::new(None, "", cells)
    })
}

pub(super) fn tags(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let [pairs, slots, slot, master] = maker.numbers([
        ("pairs", "table.pairs"),
        ("slots", "table.slots"),
        ("busiest-slot", "table.busiestSlot"),
        ("busiest-master", "table.busiestMaster"),
    ]);
    let now = if report.settings.tags { "key" } else { "none" };
    let columns = [maker.text("tag"), pairs, slots, slot, master];
    maker.table(columns, report.redis.tags.iter().filter(|row| row.id != "part" || !row.example.is_empty()), 0, |row| {
        let mut tag = Text::from(maker.word(&format!("tag.{}", row.id)));
        if !row.example.is_empty() {
            tag.extend(" {");
            tag.extend(words.spoken(Some(&row.example)));
            tag.extend("}");
        }
        let numbers = [
            words.count(row.together),
            words.count(row.slots),
            words.share(row.busiest_slot),
            words.share(row.busiest_master),
        ];
        let cells: Vec<_> = [tag].into_iter().chain(numbers.map(Text::from)).collect();
        SaidRow::new(None, if row.id == now { "now" } else { "" }, cells)
    })
}

pub(super) fn commands(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let command = &report.redis.command;
    let client = Client::from_id(command.client).map(|client| client.name).unwrap_or_default();
    let [line, keys] = ["line", "keys"].map(|id| maker.number(id));
    let [typed, slots, answer, reason] = ["command", "slots", "answer", "reason"].map(|id| maker.text(id));
    let columns = [line, typed, keys, slots, answer, reason];
    let table = maker.table(columns, &command.rows, 0, |row| {
        let most = if words.is_plain() { usize::MAX } else { MOST_SLOTS };
        let mut slots: Vec<_> = row.slots.iter().take(most).map(|slot| format!("{slot}")).collect();
        slots.extend((row.slots.len() > most).then(|| "…".into()));
        let answer = match row.reason {
            "runs" | "scattered" => maker.word("table.ok"),
            "queued" => "QUEUED".into(),
            "not-sent" => NOTHING.into(),
            _ => row.text.split(' ').next().unwrap_or_default().into(),
        };
        let cells = [
            words.count(row.line).into(),
            typed_words(maker, row, &command.text),
            words.count(row.keys).into(),
            slots.join(" ").into(),
            answer.into(),
            reasons(maker, row, client),
        ];
        SaidRow::new(None, if row.is_accepted() { "runs" } else { "refused" }, cells)
    });
    SaidTable { more: maker.voice.some("redis.moreLines", command.more).plain(), ..table }
}

/// The command with its keys marked; the line as it stands where it is none.
fn typed_words(maker: &Maker, row: &CommandRow, all: &str) -> Text {
    let code = |code| Text::from(Piece::Code { code });
    if row.words.is_empty() {
        let line = all.split('\n').nth(row.line.saturating_sub(1) as usize).unwrap_or_default();
        return code(line.chars().take(MOST_OF_A_LINE).collect());
    }
    let words = row.words.iter().map(|word| match &word.before {
        _ if word.slot.is_some() => key(word).into(),
        text if text.is_empty() || text.contains(char::is_whitespace) => code(format!("\"{text}\"")),
        text => code(text.clone()),
    });
    Text::join(words.chain([maker.voice.some("redis.moreWords", row.more_words)]))
}

fn key(word: &Word) -> Piece {
    let Word { before, hashed, after, blamed, .. } = word.clone();
    Piece::Redis { before, hashed, after, blamed }
}

/// The answer as the server gives it, why it does, and what the client library makes of it: a line each.
fn reasons(maker: &Maker, row: &CommandRow, client: &str) -> Text {
    let say = |id: &str, values: &[(&str, Value)]| maker.voice.say(id, values);
    let code = |code: &str| if code.is_empty() { Text::default() } else { Piece::Code { code: code.into() }.into() };
    let script = if row.script { say("redis.script", &[]) } else { Text::default() };
    let other_slot = row.other_slot.as_ref().map_or_else(Text::default, |word| {
        let slot = or_nothing(word.slot).into();
        say("outcome.otherSlot", &[("client", client.into()), ("slot", slot), ("key", key(word).into())])
    });
    let outcome = match row.outcome {
        "" | "whole" => Text::default(),
        id => Text::join([say(&format!("outcome.{id}"), &[("client", client.into())]), code(&row.error)]),
    };
    let mut lines = Text::default();
    for line in [code(&row.text), maker.voice.reply(row), script, other_slot, outcome] {
        if !lines.is_empty() && !line.is_empty() {
            lines.extend("\n");
        }
        lines.extend(line);
    }
    lines
}

impl Voice<'_> {
    /// Why a command is answered so.
    pub(super) fn reply(&self, row: &CommandRow) -> Text {
        let number = |number: Option<u16>| Value::from(or_nothing(number));
        if let Some(word) = row.words.last().filter(|_| row.lookup && row.reason == "runs") {
            let values = [("key", key(word).into()), ("slot", number(word.slot)), ("master", number(word.master))];
            return self.say("reply.lookup", &values);
        }
        if !row.available_on.is_empty() && !self.words.is_plain() {
            let name = |id: &&str| Server::from_id(id).map_or("", Server::name);
            let servers = row.available_on.iter().map(name).collect::<Vec<_>>().join(", ");
            let server = name(&self.report.redis.command.server);
            return self.say("reply.available", &[("server", server.into()), ("servers", servers.into())]);
        }
        let mut values = vec![("slot", number(row.slot)), ("master", number(row.master)), ("asked", number(row.asked))];
        let mut id = match row.reason {
            "runs" if row.slot.is_none() => "runs.none",
            "moved" if row.splits_transaction => "moved.transaction",
            reason => reason,
        };
        if let Some(word) = row.undeclared.as_ref().filter(|_| row.is_accepted()) {
            values.extend([("key", key(word).into()), ("other", number(word.slot))]);
            id = if row.asked.is_some() && word.master == row.asked { "undeclared.same" } else { "undeclared" };
        }
        if let [a, b, ..] = &row.blamed[..] {
            if id == "cross-slot" && a.master.is_some() && a.master == b.master {
                id = "cross-slot.same";
            }
            values.extend([("a", key(a).into()), ("slotA", number(a.slot)), ("masterA", number(a.master))]);
            values.extend([("b", key(b).into()), ("slotB", number(b.slot)), ("masterB", number(b.master))]);
        }
        self.say(&format!("reply.{id}"), &values)
    }
}

pub(super) fn literal_keys(maker: &Maker) -> SaidTable {
    let redis = &maker.voice.report.redis;
    let columns = [maker.text("key"), maker.text("hashed"), maker.number("slot"), maker.number("master")];
    let rows = redis.rows.iter().filter_map(|row| Some((row, row.keys.first()?)));
    maker.table(columns, rows, redis.more, |(row, key)| {
        let [slot, master] = [Some(key.slot), key.master].map(|number| or_nothing(number).into());
        SaidRow::new(Pick::Key { id: row.id }, "", [Text::key(&row.key), Text::key(&key.hashed), slot, master])
    })
}

pub(super) fn hot_tags(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let columns = [maker.text("tag")].into_iter().chain(["slot", "master", "keys", "share"].map(|id| maker.number(id)));
    maker.table(columns, &report.redis.hot_tags, 0, |tag| {
        let [slot, master] = [Some(tag.slot), tag.master].map(|number| or_nothing(number).into());
        let [keys, share] = [words.count(tag.keys), words.share(tag.share)].map(Text::from);
        SaidRow::new(None, "", [Text::key(&tag.tag), slot, master, keys, share])
    })
}
