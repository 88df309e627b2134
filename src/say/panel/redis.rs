//! Redis: whether keys share a slot, and what the server replies.

use alloc::{
    borrow::ToOwned,
    string::{String, ToString},
    vec,
    vec::Vec,
};

use super::{LegendEntry, Named, Note, PanelText, Pick, Report, SaidLight, Sentence, Text, Voice};
use crate::{
    report::{
        label,
        redis::{CommandRow, RedisKey},
    },
    say::{Block, table::or_nothing, words::NOTHING},
    scenario::{self, PLACEHOLDER},
};

mod headline;
mod tables;

pub(super) const TEXT: PanelText = PanelText {
    headline,
    checks,
    advice,
    next: |_| Vec::new(),
    charts: |voice| voice.charts(&["slots"]),
    tables,
    legend,
    notes,
    subject,
    mark,
    assumed,
    builders: &[
        ("redis", tables::keys),
        ("redis-keys", tables::literal_keys),
        ("masters", tables::masters),
        ("redis-slots", tables::slots),
        ("redis-tags", tables::tags),
        ("redis-hot-tags", tables::hot_tags),
        ("redis-command", tables::commands),
    ],
    ..super::DEFAULT
};

fn headline(voice: &Voice) -> Sentence {
    let (settings, masters) = (&voice.report.settings, voice.report.settings.masters.into());
    let sentence = voice.with_pin(voice.redis(), |pin| mark(voice, &Pick::Key { id: pin.id }));
    let counts = voice.say_of("say.counts.redis", &[("masters", voice.settable("masters", masters))], masters);
    // The masters of a pasted cluster are no setting.
    Sentence { counts: if settings.layout.is_empty() { counts } else { Text::default() }, ..sentence }
}

fn checks(voice: &Voice) -> Vec<SaidLight> {
    let Report { answer, redis, settings, .. } = voice.report;
    let rows = &redis.command.rows;
    if (settings.literal_keys && rows.is_empty()) || (answer.id == "answered" && rows.iter().all(|row| row.lookup)) {
        return Vec::new();
    }
    // The checks see only declared keys.
    if answer.id == "undeclared-key" {
        return Vec::new();
    }
    voice.redis_lights().into_iter().flatten().chain(voice.command_light()).collect()
}

fn advice(voice: &Voice) -> Option<String> {
    let Report { answer, redis, settings, .. } = voice.report;
    let id = match (answer.id, redis.command.refused().filter(|_| !redis.command.standard)) {
        _ if !answer.is_problem() => return None,
        ("undeclared-key", _) => "fix.undeclared",
        ("hot-tag", _) => "advice.hot-tag",
        ("uneven-masters", _) if settings.literal_keys => "advice.uneven-masters",
        ("uneven-masters", _) => "fix.masters",
        (_, Some(_)) if !redis.command.spans_slots() => "fix.refused",
        (_, Some(row)) if row.script => "fix.script",
        (_, Some(row)) if row.outcome == "split" => "fix.clientSplits",
        (_, Some(_)) if redis.command.is_combinable => "fix.noEntity",
        (_, Some(_)) => "fix.noEntity.atomic",
        _ if settings.more_patterns.is_empty() => "fix.patterns",
        _ => "fix.patterns.many",
    };
    Some(voice.words.text(id))
}

fn tables(voice: &Voice) -> &'static [&'static str] {
    if voice.report.settings.literal_keys {
        &["redis-keys", "masters", "redis-slots", "redis-hot-tags"]
    } else {
        &["redis", "masters", "redis-slots", "redis-tags"]
    }
}

fn legend(voice: &Voice) -> Vec<Option<LegendEntry>> {
    let Report { settings, redis, .. } = voice.report;
    let tagged = |on, off| if settings.tags { on } else { off };
    if settings.literal_keys {
        return vec![
            voice.entry("squarea", "legend.slot"),
            voice.entry("", "legend.tagSlot").filter(|_| voice.report.summary_rows() > 1),
            voice.part_entry("legend.heaviest", redis.drawn - voice.report.summary_rows() as u32, redis.pairs),
        ];
    }
    vec![
        voice.topic_entry(tagged("squarea ghost", "squarea"), "legend.squareA", &settings.a),
        voice.topic_entry(tagged("squareb ghost", "squareb"), "legend.squareA", &settings.b),
        voice
            .entry(tagged("squarec ghost", "squarec"), "legend.squareMore")
            .filter(|_| !settings.more_patterns.is_empty()),
        voice.entry("dashed", "legend.twoSlots"),
        voice.entry(tagged("ring full", "ring"), tagged("legend.ringOn", "legend.ringOff")),
        voice.part_entry("legend.heaviest", redis.drawn, redis.pairs),
    ]
}

fn notes(voice: &Voice) -> Vec<Note> {
    let redis = &voice.report.redis;
    let never = match redis.xor {
        _ if !redis.differences.is_empty() => {
            let rows = redis.differences.iter().map(|row| {
                let values = [
                    ("bytes", row.bytes.into()),
                    ("n", row.keys.into()),
                    ("xor", row.xor.to_string().into()),
                    ("kept", voice.share(Some(row.kept))),
                ];
                voice.say_of(if row.xor == 0 { "differences.always" } else { "differences.never" }, &values, row.keys)
            });
            let body = [voice.say("differences.text", &[]).into(), Block::List { list: rows.collect() }];
            Some(voice.note(if redis.never { "never" } else { "differences" }, body))
        }
        _ if !redis.never => None,
        None => Some(voice.note("never", [voice.say("never.lengths", &[])])),
        Some(xor) => Some(voice.note("never", [voice.say("never.xor", &[("xor", xor.to_string().into())])])),
    };
    let busiest = redis.slots.first().map(|slot| {
        let values =
            [("slot", slot.slot.to_string().into()), ("share", voice.share(slot.share)), ("n", slot.keys.into())];
        voice.say_of("slots.busiest", &values, slot.keys)
    });
    let has_parts = redis.tags.iter().any(|tag| tag.id == "part" && !tag.example.is_empty());
    let no_part = (redis.pairs > 0 && !has_parts).then(|| voice.say("tags.noPart", &[]));
    let notes = [
        voice.note("slots", [voice.say("slots.text", &[])].into_iter().chain(busiest)),
        voice.note("tags", [voice.say("tags.text", &[])].into_iter().chain(no_part)),
        voice.note("which", [voice.say("which.text", &[])]),
    ];
    // Literal keys have no tag options to compare.
    never.into_iter().chain(notes).filter(|note| note.id != "tags" || !redis.tags.is_empty()).collect()
}

fn subject(voice: &Voice) -> String {
    let Report { settings, redis, .. } = voice.report;
    if settings.literal_keys {
        return voice.some("assumed.masters", redis.masters.len() as u32).plain();
    }
    let more = settings.more_patterns.split(';').filter(|more| !more.is_empty());
    let patterns = [&*settings.pattern_a, &settings.pattern_b].into_iter().chain(more);
    let filled = patterns.map(|pattern| label(&scenario::Redis::fill(pattern, PLACEHOLDER.as_bytes(), settings.tags)));
    filled.collect::<Vec<_>>().join(", ")
}

fn mark(voice: &Voice, pick: &Pick) -> Option<Text> {
    match *pick {
        Pick::Key { id } => voice.redis_keys(voice.report.redis.rows.iter().find(|row| row.id == id)?),
        _ => voice.mark_of_topics(pick),
    }
}

fn assumed(voice: &Voice) -> Vec<Named> {
    Vec::from_iter(voice.assumed("masters", voice.some("assumed.masters", voice.report.settings.masters.into())))
}

impl Voice<'_> {
    /// The checks for the keys of the typed command, or else for the pair in the headline.
    fn redis_lights(&self) -> Option<[SaidLight; 3]> {
        let redis = &self.report.redis;
        let keys = if redis.command.is_typed() { &redis.command.keys } else { &redis.spoken.as_ref()?.keys };
        let first = keys.first()?;
        let is_tagged = keys.iter().all(|key| !key.before.is_empty() || !key.after.is_empty());
        let one_slot = keys.iter().all(|key| key.slot == first.slot);
        let is_same = one_slot && keys.iter().all(|key| key.hashed == first.hashed);
        let one_master = keys.iter().all(|key| key.master.is_some() && key.master == first.master);
        let hashed = match (is_same, is_tagged) {
            (true, true) => "on",
            (true, false) if keys.len() > 1 => "same",
            (false, true) => "odd",
            (_, false) => "off",
        };
        let part = self.words.text(if is_tagged { "light.hashed.tag" } else { "light.hashed.whole" });
        let together = match keys.len() {
            1 => "single",
            2 => "on",
            _ => "on.many",
        };
        let list = |value: fn(&RedisKey) -> String| {
            let mut values: Vec<_> = keys.iter().take(LISTED_KEYS).map(value).collect();
            values.extend((keys.len() > LISTED_KEYS).then(|| "…".into()));
            values.join(", ")
        };
        let slots = if one_slot { first.slot.to_string() } else { list(|key| key.slot.to_string()) };
        let masters = match &keys[..] {
            [a, b] => self
                .plain("light.master.pair", &[("a", or_nothing(a.master).into()), ("b", or_nothing(b.master).into())]),
            _ => list(|key| or_nothing(key.master)),
        };
        let master_reason = match () {
            () if one_slot => together,
            () if one_master => "same",
            () if keys.len() == 2 => "two",
            () => "several",
        };
        Some([
            self.own_light("hashed", is_same, part, hashed),
            self.own_light("slot", one_slot, slots, if one_slot { together } else { "off" }),
            self.own_light("master", one_master, masters, master_reason),
        ])
    }

    /// Whether every command that was typed is answered by the node that was asked.
    fn command_light(&self) -> Option<SaidLight> {
        let rows = &self.report.redis.command.rows;
        let ok = || self.words.text("table.ok");
        rows.first()?;
        let Some(off) = rows.iter().find(|row| !row.is_accepted()) else {
            return Some(self.own_light("command", true, ok(), "on"));
        };
        let reason = self.plain("light.command.off", &[("n", off.line.into())]);
        Some(SaidLight { reason, ..self.own_light("command", false, answer(off), "off") })
    }
}

/// How many slots or masters a Redis check lists.
const LISTED_KEYS: usize = 4;

/// The first word of what is answered to a command that does not run, as the server says it.
fn answer(row: &CommandRow) -> String {
    let word = if matches!(row.reason, "not-sent" | "scattered") {
        NOTHING
    } else {
        row.text.split(' ').next().unwrap_or_default()
    };
    word.to_owned()
}
