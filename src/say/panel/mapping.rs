//! Mapping: where each key goes in both topics.

use alloc::{format, vec, vec::Vec};

use super::{LegendEntry, Maker, Note, PanelText, Pick, Report, SaidTable, Sentence, Text, Voice};
use crate::{
    hash::HashFn,
    partitioner::{Partitioner, Reduction, Rule},
    report::KeyRow,
    say::{Block, Piece, SaidRow, ShareBar, names, topics::overview, writers},
};

pub(super) const TEXT: PanelText = PanelText {
    headline,
    checks: |voice| voice.pair_checks(),
    advice: |voice| voice.pair_advice(),
    charts: |voice| voice.charts(&["mapping"]),
    tables: |_| &["mapping"],
    legend,
    notes,
    builders: &[("mapping", mapping), ("topics", overview)],
    ..super::DEFAULT
};

fn headline(voice: &Voice) -> Sentence {
    let partition = voice.report.keys.rows.iter().find(|row| row.key.is_some()).and_then(|row| row.a);
    match voice.only_key().zip(partition) {
        Some((key, partition)) => {
            Sentence::new(voice.key_lead(key, format!("{partition}")), voice.with_others(Text::default()))
        }
        None => voice.about_pair(voice.all_topics(voice.mapping())),
    }
}

fn legend(voice: &Voice) -> Vec<Option<LegendEntry>> {
    let [on, off] = match voice.report.mapping.form {
        _ if voice.report.strip_key().is_some() => return Vec::new(),
        "partitions" => return vec![voice.entry("", "legend.partitions")],
        "lines" => ["level", "crosses"],
        "matrix" => ["same", "other"],
        _ => ["bandon", "bandoff"],
    };
    vec![voice.entry(on, "legend.level"), voice.entry(off, "legend.crosses")]
}

fn notes(voice: &Voice) -> Vec<Note> {
    voice.pair_notes(|| {
        let first = [voice.lines_up(), voice.note("why", voice.why())];
        first.into_iter().chain(writers::notes(voice)).chain([voice.note("streams", voice.streams())]).collect()
    })
}

impl Voice<'_> {
    fn mapping(&self) -> Sentence {
        let Report { alignment, mapping, verdict, .. } = self.report;
        if alignment.keys == 0 {
            return if alignment.undecided > 0 { self.undecided() } else { self.nothing() };
        }
        if self.report.is_single() {
            return self.single_topic();
        }
        if self.report.is_unjoined() {
            return self.unjoined();
        }
        let form = match mapping.form {
            "widest" => {
                let covers = self.share(Some(mapping.covers));
                let values = [("n", mapping.bands.into()), ("m", mapping.pairs.into()), ("share", covers)];
                self.say("say.mapping.widest", &values)
            }
            "matrix" => self.say("say.mapping.matrix", &[]),
            _ => Text::default(),
        };
        let why = match verdict.id {
            "not-needed" if self.report.keys.counted => self.records("say.records", alignment.share_weight),
            "not-needed" => {
                let together = alignment.keys_together;
                self.say_of("say.only", &[("n", together.into()), ("m", alignment.keys.into())], together)
            }
            "aligned-by-luck" => Text::join([self.cause(), self.say("say.byLuck.rest", &[])]),
            "parted-consumers" => self.split(),
            "aligned" => {
                let id = if self.report.keys.no_key_weight > 0.0 { "say.all.keyed" } else { "say.all.rest" };
                self.join_caveat().unwrap_or_else(|| self.say(id, &[]))
            }
            _ => Text::join([self.cause(), self.missed()]),
        };
        Sentence::new(self.lined_up(), self.with_others(Text::join([why, form])))
    }

    /// Where the keys go in the only topic.
    fn single_topic(&self) -> Sentence {
        let Report { keys, load, settings, .. } = self.report;
        let values = [
            ("n", load.a.keys.into()),
            ("used", (settings.a.partitions - load.a.idle).into()),
            ("m", settings.a.partitions.into()),
        ];
        let lead = match keys.rows.iter().find(|row| row.key.is_some() && row.a.is_some()) {
            _ if self.has_least_count("a") => self.say("single.unknownCount", &[]),
            _ if keys.counted => self.say("single.records", &values),
            Some(only) if keys.distinct == 1 => self.pinned(only),
            _ => self.say("single.keys", &values),
        };
        let values = [
            ("client", self.client(&settings.a).into()),
            ("hash", names::hash(&settings.a.client, &self.words).into()),
        ];
        // An own scenario has the client among its counts.
        let producer = if settings.is_own { Text::default() } else { self.say("single.producer", &values) };
        Sentence::new(lead, self.with_others(producer))
    }

    /// How much lines up, and how much would by chance.
    fn lines_up(&self) -> Note {
        let alignment = &self.report.alignment;
        let bar = |id, share: Option<f64>, lines_up| ShareBar {
            label: self.say(id, &[]),
            share: share.unwrap_or(0.0),
            text: self.words.share(share),
            lines_up,
        };
        let mut bars = vec![
            bar("lines.keys", alignment.share_keys, true),
            bar("lines.traffic", alignment.share_weight, true),
            bar("lines.chance", alignment.chance, false),
        ];
        if self.report.keys.counted {
            bars.remove(0);
        }
        self.note("lines", [Block::Bars { bars }])
    }

    /// What Kafka Streams notices, and what fails in silence.
    fn streams(&self) -> Vec<Text> {
        let (off, join) = (self.broken(), self.report.settings.join);
        let mut ids: Vec<_> = match self.report.verdict.id {
            "aligned" | "parted-consumers" => return vec![self.say("streams.aligned", &[])],
            "aligned-by-luck" => return vec![self.say("streams.luck", &[])],
            _ if join == "keyed" => off.clone(),
            _ => vec![join],
        };
        if join == "keyed" && !off.contains(&"key") {
            let is_java = |one: &Partitioner| one.rule == Rule::Hash(HashFn::Murmur2, Reduction::Mask);
            let has_java = self.partitioners().iter().flatten().any(is_java);
            ids.extend([if has_java { "oneSide" } else { "bothSides" }, "instead"]);
        }
        ids.into_iter().map(|id| self.say(&format!("streams.{id}"), &[])).collect()
    }
}

fn mapping(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let [a, b] = maker.topics();
    let [key, lines_up] =
        [("key", "table.key"), ("lines-up", "table.linesUp")].map(|(id, head)| maker.text_as(id, head));
    let columns = [key, a, b, lines_up, maker.number("weight")];
    // Counted records have keys only where the heaviest were named.
    let is_counted = report.keys.counted;
    let hidden = usize::from(is_counted && report.keys.rows.iter().all(|row| row.key.is_none()));
    let row = |row: &KeyRow| {
        let key = match &row.key_b {
            None if is_counted && row.key.is_none() => maker.word("table.otherKeys").into(),
            other => maker.voice.keys(row.key.as_deref(), other.as_deref()),
        };
        let lines_up = match (row.lines_up, row.a, row.b) {
            (Some(true), ..) => Piece::LinesUp { on: maker.word("table.yes") }.into(),
            (Some(false), ..) => maker.word("table.no").into(),
            (None, Some(_), Some(_)) => maker.word("table.noJoin").into(),
            (None, None, _) => maker.place(None, row.way_a),
            (None, ..) => maker.place(None, row.way_b),
        };
        let [a, b] = [maker.place(row.a, row.way_a), maker.place(row.b, row.way_b)];
        let cells = [key, a, b, lines_up, words.weight(row.weight).into()];
        SaidRow::new(Pick::Key { id: row.id }, "", cells.into_iter().skip(hidden))
    };
    maker.table(columns.into_iter().skip(hidden), &report.keys.rows, report.keys.more, row)
}
