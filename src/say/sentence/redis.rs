//! Whether keys of a Redis Cluster may go into one command, or what became of the commands that were typed.

use alloc::{format, string::ToString};

use super::{
    super::{
        Voice,
        text::{Piece, Text},
        words::Value,
    },
    Sentence,
};
use crate::report::{
    KeyRow, Report,
    answer::{busiest_master, refused},
    redis::{RedisKey, RedisRow},
};

impl Voice<'_> {
    /// Where the Redis keys of one key are, and whether they may go into one command.
    pub(in super::super) fn redis_keys(&self, row: &RedisRow) -> Option<Text> {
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

    pub(super) fn pinned_in_redis(&self, pin: &KeyRow) -> Option<Text> {
        self.redis_keys(self.report.redis.rows.iter().find(|row| row.id == pin.id)?)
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
            let Some((master, share)) = busiest_master(redis) else {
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
        let Some(row) = refused(command) else {
            let [first, others @ ..] = &command.rows[..] else { return None };
            if command.rows.iter().all(|row| row.lookup) {
                return Some(Sentence::new(
                    self.reply(first),
                    Text::join(others.iter().take(2).map(|row| self.reply(row))),
                ));
            }
            let lead = self.say_of("say.redis.runs", &[], others.len() as u32 + 1);
            return Some(Sentence::new(lead, if others.is_empty() { self.reply(first) } else { Text::default() }));
        };
        let lead = match row.reason {
            "scattered" => self.say("say.redis.scattered", &[]),
            "cross-slot" => self.say(if row.keys > 2 { "say.redis.none.many" } else { "say.redis.none" }, &[]),
            _ => self.say("say.redis.refused", &[("answer", row.text.split(' ').next().unwrap_or_default().into())]),
        };
        let line = (command.rows.len() > 1).then(|| self.say("say.redis.line", &[("n", row.line.into())]));
        Some(Sentence::new(lead, Text::join([line.unwrap_or_default(), self.reply(row)])))
    }
}

/// A Redis key with its hashed part.
pub(in super::super) fn redis_key(key: &RedisKey) -> Piece {
    Piece::Redis { before: key.before.clone(), hashed: key.hashed.clone(), after: key.after.clone(), blamed: false }
}
