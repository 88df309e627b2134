//! Whether keys of a Redis Cluster may go into one command, or what became of the commands that were typed.

use alloc::{format, string::ToString};

use super::{RedisKey, Report, Sentence, Text, Voice};
use crate::{
    report::{panel, redis::RedisRow},
    say::{Piece, table::or_nothing, words::Value},
    scenario::Panel,
};

impl Voice<'_> {
    /// Where the Redis keys of one key are, and whether they may go into one command.
    pub(super) fn redis_keys(&self, row: &RedisRow) -> Option<Text> {
        let [a, b, rest @ ..] = &row.keys[..] else { return row.keys.first().map(|key| self.literal_key(key)) };
        let slot = |key: &RedisKey| Value::from(key.slot.to_string());
        let values = [("a", redis_key(a).into()), ("b", redis_key(b).into()), ("slotA", slot(a)), ("slotB", slot(b))];
        let mut text = self.say("say.redis.pin", &values);
        for more in rest {
            text.extend(self.say("say.redis.pin.more", &[("key", redis_key(more).into()), ("slot", slot(more))]));
        }
        let answer = match (row.together, row.one_master) {
            (true, _) => "on",
            (_, true) => "same",
            _ => "off",
        };
        let many = if !rest.is_empty() && !row.together { ".many" } else { "" };
        Some(Text::join([text, self.say(&format!("say.redis.pin.{answer}{many}"), &[])]))
    }

    pub(super) fn redis(&self) -> Sentence {
        let Report { redis, settings, .. } = self.report;
        if let Some(answer) = self.typed_commands() {
            return answer;
        }
        let (pairs, together, same) = (redis.pairs, redis.together, redis.same_master_only);
        if pairs == 0 {
            return self.nothing();
        }
        if settings.literal_keys {
            return self.literal_keys();
        }
        let many = if settings.more_patterns.is_empty() { "" } else { ".many" };
        let say = |id: &str| self.say_of(&format!("{id}{many}"), &[("n", together.into()), ("m", pairs.into())], pairs);
        if together == pairs {
            let Some((master, share)) = redis.overloaded_master() else {
                return Sentence::new(say("say.redis.all"), self.say(&format!("say.redis.all.rest{many}"), &[]));
            };
            let values = [("n", master.to_string().into()), ("share", self.share(Some(share)))];
            let rest = Text::join([say("say.redis.all"), self.say("say.redis.uneven.rest", &[])]);
            return Sentence::new(self.say("say.redis.uneven", &values), rest);
        }
        if together > 0 {
            return Sentence::new(say("say.redis.some"), self.some("say.redis.sameMaster", same));
        }
        let spoken = redis.command.rows.first().map(|row| self.reply(row));
        Sentence::new(self.say(&format!("say.redis.none{many}"), &[]), spoken.unwrap_or_default())
    }

    /// What is answered to somebody's own commands: to the first that does not run.
    fn typed_commands(&self) -> Option<Sentence> {
        let command = &self.report.redis.command;
        if command.standard {
            return None;
        }
        let Some(row) = command.refused() else {
            let [first, others @ ..] = &command.rows[..] else { return None };
            if command.rows.iter().all(|row| row.lookup) {
                let rest = Text::join(others.iter().take(2).map(|row| self.reply(row)));
                return Some(Sentence::new(self.reply(first), rest));
            }
            if let Some(row) = command.undeclared() {
                return Some(Sentence::new(self.say("say.redis.undeclared", &[]), self.reply(row)));
            }
            if command.rows.iter().any(|row| row.script) {
                return Some(Sentence::new(self.say("say.redis.declared", &[]), self.say("redis.script", &[])));
            }
            let lead = self.say_of("say.redis.runs", &[], others.len() as u32 + 1);
            return Some(Sentence::new(lead, if others.is_empty() { self.reply(first) } else { Text::default() }));
        };
        let lead = match row.reason {
            "scattered" => self.say("say.redis.scattered", &[]),
            "moved" if row.splits_transaction => self.say("say.redis.transaction", &[]),
            "cross-slot" => self.say(if row.keys > 2 { "say.redis.none.many" } else { "say.redis.none" }, &[]),
            _ => self.say("say.redis.refused", &[("answer", row.text.split(' ').next().unwrap_or_default().into())]),
        };
        let line = (command.rows.len() > 1).then(|| self.say("say.redis.line", &[("n", row.line.into())]));
        Some(Sentence::new(lead, Text::join([line.unwrap_or_default(), self.reply(row)])))
    }

    /// A key's slot and master.
    fn literal_key(&self, key: &RedisKey) -> Text {
        let master = key.master.unwrap_or_default().to_string();
        let values = [("key", redis_key(key).into()), ("slot", key.slot.to_string().into()), ("master", master.into())];
        self.say(if key.master.is_some() { "literal.key" } else { "literal.key.unassigned" }, &values)
    }

    fn literal_keys(&self) -> Sentence {
        let redis = &self.report.redis;
        if let Some(key) = redis.spoken.as_ref().and_then(|row| row.keys.first()).filter(|_| redis.pairs == 1) {
            let id = if key.before.is_empty() { "literal.whole" } else { "literal.tagged" };
            let rest = self.say(id, &[("tag", self.words.spoken(Some(&key.hashed)).into())]);
            return Sentence::new(self.literal_key(key), rest);
        }
        let busiest = redis.masters.iter().rev().max_by(|one, other| one.weight.total_cmp(&other.weight));
        let is_weighted = redis.masters.iter().any(|master| master.weight.total_cmp(&master.keys.into()).is_ne());
        let tag = redis.hot_tags.first();
        let number = |number: Option<u16>| or_nothing(number).into();
        let values = [
            ("n", redis.pairs.into()),
            ("slots", redis.slots_used.into()),
            ("master", number(busiest.map(|master| master.master))),
            ("share", self.share(busiest.and_then(|master| master.share))),
            ("fair", self.share(Some(1.0 / redis.masters.len().max(1) as f64))),
            ("of", self.say(if is_weighted { "literal.traffic" } else { "literal.keys" }, &[]).into()),
            ("slot", number(redis.slots.first().map(|slot| slot.slot))),
            ("slotShare", self.share(redis.slots.first().and_then(|slot| slot.share))),
            ("tag", self.words.spoken(tag.map(|tag| &*tag.tag)).into()),
            ("tagSlot", number(tag.map(|tag| tag.slot))),
            ("tagShare", self.share(tag.and_then(|tag| tag.share))),
        ];
        let id = panel::answer(self.report, Panel::Redis).id;
        let id = if id == "placed" && redis.slots_used == 1 { "one-slot" } else { id };
        let mut rest = self.say(&format!("literal.{id}.rest"), &values);
        // So many slots do not end up on one master by chance.
        if redis.slots_used >= 20
            && redis.masters.len() > 1
            && redis.masters.iter().filter(|master| master.keys > 0).count() == 1
        {
            rest = Text::join([rest, self.say("literal.oneNode", &[])]);
        }
        Sentence::new(self.say(&format!("literal.{id}"), &values), rest)
    }
}

/// A Redis key with its hashed part.
fn redis_key(key: &RedisKey) -> Piece {
    Piece::Redis { before: key.before.clone(), hashed: key.hashed.clone(), after: key.after.clone(), blamed: false }
}
