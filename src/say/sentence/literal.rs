//! Headlines for Redis keys that are hashed as typed.

use alloc::{format, string::ToString};

use super::{Sentence, redis::redis_key};
use crate::{
    report::{answer, redis::RedisKey},
    say::{Text, Voice, words::NOTHING},
    scenario::Panel,
};

impl Voice<'_> {
    /// A key's slot and master.
    pub(super) fn literal_key(&self, key: &RedisKey) -> Text {
        let master = key.master.unwrap_or_default().to_string();
        let values = [("key", redis_key(key).into()), ("slot", key.slot.to_string().into()), ("master", master.into())];
        self.say(if key.master.is_some() { "literal.key" } else { "literal.key.unassigned" }, &values)
    }

    pub(super) fn literal_keys(&self) -> Sentence {
        let redis = &self.report.redis;
        if let Some(key) = redis.spoken.as_ref().and_then(|row| row.keys.first()).filter(|_| redis.pairs == 1) {
            let id = if key.before.is_empty() { "literal.whole" } else { "literal.tagged" };
            return Sentence::new(
                self.literal_key(key),
                self.say(id, &[("tag", self.words.spoken(Some(&key.hashed)).into())]),
            );
        }
        let busiest = redis.masters.iter().rev().max_by(|one, other| one.weight.total_cmp(&other.weight));
        let is_weighted = redis.masters.iter().any(|master| master.weight.total_cmp(&master.keys.into()).is_ne());
        let tag = redis.hot_tags.first();
        let number = |number: Option<u16>| number.map_or_else(|| NOTHING.into(), |number| number.to_string()).into();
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
        let id = answer::of(self.report, Panel::Redis).id;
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
