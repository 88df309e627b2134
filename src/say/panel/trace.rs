//! Trace: every step of one key, in both topics.

use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

use super::{LegendEntry, Maker, Note, PanelText, Pick, SaidTable, Sentence, Text, Voice};
use crate::{
    partitioner::catalog::COMPARED,
    report::{TopicSettings, TraceSide, missing::MEMBERS},
    say::{
        Piece, SaidRow, names,
        table::or_nothing,
        words::{NOTHING, Value},
        writers,
    },
    scenario::id_of,
};

pub(super) const TEXT: PanelText = PanelText {
    headline,
    tables: |_| &["trace"],
    legend,
    notes: |voice| voice.pair_notes(|| voice.trace_notes()),
    assumed: |voice| voice.assumed_group(),
    builders: &[("trace", trace)],
    charts: |_| Vec::new(),
    ..super::mapping::TEXT
};

fn headline(voice: &Voice) -> Sentence {
    let has_outlier = voice.report.verdict.id == "topics-differ";
    voice.with_counts(if has_outlier { voice.all_topics(voice.trace()) } else { voice.trace() })
}

fn legend(voice: &Voice) -> Vec<Option<LegendEntry>> {
    let swatches = ["level", "dashed", "same", "other", "much"].into_iter().filter(|_| !voice.report.is_single());
    let ids = ["sameStep", "otherStep", "agree", "elsewhere", "others"];
    swatches.zip(ids).map(|(swatch, id)| voice.entry(swatch, &format!("legend.{id}"))).collect()
}

impl Voice<'_> {
    fn trace(&self) -> Sentence {
        let Some(trace) = &self.report.trace else { return self.nothing() };
        let key = if trace.key_b.is_some() {
            self.keys(Some(&trace.key), trace.key_b.as_deref())
        } else {
            self.words.spoken(Some(&trace.key))
        };
        let (a, b) = (&trace.a, &trace.b);
        if a.way == "left-out" || b.way == "left-out" {
            return Sentence::new(self.say("say.pin.leftOut", &[("key", key.into())]), Text::default());
        }
        if self.report.alignment.keys == 0 {
            return self.undecided();
        }
        let place = |side: &TraceSide| (side.partition, side.way);
        let lead = match a.partition.filter(|_| self.report.settings.is_own && self.report.is_single()) {
            Some(partition) => self.key_lead(&trace.key, partition.to_string()),
            None => self.places(key, place(a), place(b)),
        };
        let [count_a, count_b] = self.topics().map(|(_, topic, _)| Value::from(topic.partitions));
        let why = match trace.parts_at.filter(|step| *step != "member") {
            _ if a.hex.is_empty() && b.hex.is_empty() => self.say("parts.ignored", &[]),
            None => self.say("say.trace.same", &[]),
            Some("divisor") if self.has_other_ranges() => self.say("because.ranges", &[]),
            Some("divisor") => self.say("say.trace.divisor", &[("a", count_a), ("b", count_b)]),
            Some("hash" | "sign") => self.other_hash(),
            Some(_) => self.other_bytes(),
        };
        let also = match trace.parts_at {
            None | Some("member") => self.readers(a.member, b.member).unwrap_or_default(),
            Some(_) if a.partition.is_some() && a.partition == b.partition => self.say("say.trace.luck", &[]),
            Some(_) => Text::default(),
        };
        Sentence::new(lead, Text::join([why, also]))
    }

    fn trace_notes(&self) -> Vec<Note> {
        let [a, b] = self.topics().map(|(_, topic, _)| Value::from(topic.partitions));
        let parts = self.report.trace.as_ref().map(|trace| {
            let parts = match trace.parts_at {
                Some("member") => return self.note("parts", self.readers(trace.a.member, trace.b.member)),
                _ if trace.a.way == "left-out" || trace.b.way == "left-out" => "leftOut",
                _ if trace.a.hex.is_empty() && trace.b.hex.is_empty() => "ignored",
                _ if trace.key_b.is_some() => "keys",
                Some("divisor") if self.has_other_ranges() => "ranges",
                step => step.unwrap_or("nowhere"),
            };
            self.note("parts", [self.say(&format!("parts.{parts}"), &[])])
        });
        let known = self.say("agreement.known", &[("date", COMPARED.into())]);
        let agreement = self.note("agreement", [self.say("agreement.text", &[("a", a), ("b", b)]), known]);
        parts.into_iter().chain([self.note("why", self.why())]).chain(writers::notes(self)).chain([agreement]).collect()
    }
}

/// A key in one topic.
struct Side<'a> {
    key: &'a str,
    topic: &'a TopicSettings,
    at: &'a TraceSide,
}

fn trace(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let settings = &report.settings;
    let [a, b] = maker.topics();
    let columns = [maker.text("step"), a, b];
    let Some(trace) = &report.trace else {
        let none = core::iter::empty::<SaidRow>();
        return SaidTable { caption: Text::default(), ..maker.table(columns, none, 0, |row| row) };
    };
    let sides = [
        Side { key: &trace.key, topic: &settings.a, at: &trace.a },
        Side { key: trace.key_b.as_ref().unwrap_or(&trace.key), topic: &settings.b, at: &trace.b },
    ];
    // The last step is the consumer.
    let steps = &STEPS[..STEPS.len() - usize::from(report.is_unset(MEMBERS))];
    let table = maker.table(columns, steps, 0, |(id, parts_at, value)| {
        let [a, b] = sides.each_ref().map(|side| value(maker, side));
        let pick = (*id == "text").then_some(Pick::Key { id: trace.id });
        let mark = if parts_at.is_some() && *parts_at == trace.parts_at { "parts" } else { "" };
        SaidRow::new(pick, mark, [maker.word(&format!("step.{id}")).into(), a, b])
    });
    let key = words.spoken(Some(&trace.key)).into();
    SaidTable { caption: maker.voice.say("table.trace", &[("key", key)]), ..table }
}

/// What a step comes to.
type Step = fn(&Maker, &Side) -> Text;

/// The steps by the names of their words, with the name under which the paths of a key can part there.
const STEPS: [(&str, Option<&str>, Step); 13] = [
    ("text", None, |_, Side { key, .. }| if key.is_empty() { NOTHING.into() } else { Text::key(key) }),
    ("format", None, |maker, Side { topic, .. }| names::format(topic, &maker.voice.words).into()),
    ("bytes", Some("bytes"), |_, Side { at, .. }| code(at.bytes.as_deref().map(|hex| pairs(hex, at.length)))),
    ("length", None, |maker, Side { at, .. }| {
        or_nothing(at.bytes.as_ref().map(|_| maker.voice.words.count(at.length))).into()
    }),
    ("hashName", Some("hash"), |maker, Side { at, topic, .. }| {
        or_nothing((!at.hex.is_empty()).then(|| names::hash(&topic.client, &maker.voice.words))).into()
    }),
    ("hex", None, |_, side| code(side.hex())),
    ("unsigned", None, |_, Side { at, .. }| code(at.unsigned)),
    ("signed", None, |_, Side { at, .. }| code(at.signed)),
    ("dividend", Some("sign"), |_, side| {
        code(side.hex().map(|hex| side.at.dividend.map_or(hex, |dividend| dividend.to_string())))
    }),
    ("divisor", Some("divisor"), |_, Side { at, topic, .. }| {
        // The width of a range is written as what it is.
        let width = || format!("2¹²⁸ ÷ {}", topic.partitions);
        let is_divided = !at.hex.is_empty() && topic.shards.is_empty();
        code(is_divided.then(|| at.divisor.map_or_else(width, |divisor| divisor.to_string())))
    }),
    ("remainder", None, |_, Side { at, .. }| code(at.remainder)),
    ("partition", None, |maker, Side { at, topic, .. }| {
        let shard = at.partition.and_then(|partition| Some((partition, id_of(partition, &topic.shards)?)));
        shard.map_or_else(|| maker.place(at.partition, at.way), |(partition, id)| format!("{partition} ({id})").into())
    }),
    ("member", None, |maker, Side { at, .. }| or_nothing(at.member.map(|member| maker.consumer(member))).into()),
];

impl Side<'_> {
    /// The hash, where the client takes one of this key.
    fn hex(&self) -> Option<String> {
        (!self.at.hex.is_empty()).then(|| format!("0x{}", self.at.hex))
    }
}

/// A value as programs write it; a dash for none, and for no bytes.
fn code(value: Option<impl ToString>) -> Text {
    match value.map(|value| value.to_string()) {
        Some(code) if !code.is_empty() => Piece::Code { code }.into(),
        _ => NOTHING.into(),
    }
}

/// Bytes in pairs of hex digits, as far as they are shown.
fn pairs(hex: &str, length: u32) -> String {
    let pairs: Vec<_> = hex.as_bytes().chunks(2).map(String::from_utf8_lossy).collect();
    pairs.join(" ") + if length as usize > pairs.len() { " …" } else { "" }
}
