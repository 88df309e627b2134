//! Alignment: how many keys match, and whether that is luck.

use alloc::{format, string::ToString, vec, vec::Vec};

use super::{LegendEntry, Maker, Note, PanelText, Pick, Report, SaidTable, Sentence, Text, Voice};
use crate::{
    report::KeyRow,
    say::{Block, SaidRow, notes::some, table::group, words::Value},
};

/// So many keys are named of those that do not line up.
const MOST_APART: usize = 24;

pub(super) const TEXT: PanelText = PanelText {
    headline,
    charts: |voice| voice.charts(&["matrix", "by-count"][..tables(voice).len()]),
    tables,
    legend,
    notes: |voice| voice.pair_notes(|| voice.alignment_notes()),
    builders: &[("alignment-by-count", by_count), ("alignment", alignment)],
    ..super::mapping::TEXT
};

fn headline(voice: &Voice) -> Sentence {
    if voice.report.is_single() {
        let [lead, rest] = ["single.alignment", "single.alignment.rest"].map(|id| voice.say(id, &[]));
        return voice.with_counts(Sentence::new(lead, rest));
    }
    voice.about_pair(voice.all_topics(voice.alignment()))
}

fn tables(voice: &Voice) -> &'static [&'static str] {
    match () {
        () if voice.report.is_single() => &[],
        () if voice.report.keys.counted => &["alignment"],
        () => &["alignment-by-count", "alignment"],
    }
}

fn legend(voice: &Voice) -> Vec<Option<LegendEntry>> {
    let entries = [("same", "legend.same"), ("other", "legend.other"), ("chance", "legend.chance")];
    entries.map(|(swatch, id)| voice.entry(swatch, id).filter(|_| !voice.report.is_single())).into()
}

impl Voice<'_> {
    fn alignment(&self) -> Sentence {
        let alignment = &self.report.alignment;
        if alignment.keys == 0 {
            return if alignment.undecided > 0 { self.undecided() } else { self.nothing() };
        }
        if self.report.is_unjoined() {
            return self.unjoined();
        }
        // Today's count may stand behind the others.
        let last = (1..).zip(&alignment.by_count).filter(|(place, row)| row.count == *place).count() as u32;
        let counts: Vec<_> = alignment.all_line_up.iter().filter(|&&count| count <= last).collect();
        let named = counts.iter().take(6).map(|count| self.words.count(**count)).collect::<Vec<_>>().join(", ");
        let topic = ("topic", Value::from(self.name(&self.report.settings.b)));
        let rest = match counts.len() {
            _ if self.report.keys.counted => self.missed(),
            0 => self.say("say.alignment.no", &[("last", last.into())]),
            1 => self.say("say.alignment.only", &[topic, ("last", last.into()), ("count", named.into())]),
            more => {
                let counts = if more > 6 { named + " …" } else { named };
                self.say("say.alignment.these", &[topic, ("last", last.into()), ("counts", counts.into())])
            }
        };
        let chance = alignment.chance.filter(|chance| *chance < 1.0);
        let chance = chance.map(|chance| self.say("say.alignment.chance", &[("chance", self.share(Some(chance)))]));
        let rest = Text::join([chance.unwrap_or_default(), rest]);
        Sentence::new(self.lined_up(), self.with_others(rest))
    }

    fn alignment_notes(&self) -> Vec<Note> {
        let Report { settings, alignment, keys, verdict, .. } = self.report;
        let only_count_differs = verdict.lights.iter().all(|light| light.on == (light.id != "count"));
        let luck = match verdict.id {
            "aligned" => self.say("luck.no", &[]),
            _ if only_count_differs => {
                self.say("luck.yes", &[("a", settings.a.partitions.into()), ("b", settings.b.partitions.into())])
            }
            _ => self.say("luck.hash", &[]),
        };
        let partial =
            (alignment.keys > 0 && !keys.counted && alignment.share_keys != alignment.share_weight).then(|| {
                let values =
                    [("keys", self.share(alignment.share_keys)), ("traffic", self.share(alignment.share_weight))];
                self.say("luck.partial", &values)
            });
        let is_apart = |row: &&KeyRow| row.lines_up == Some(false) && !keys.counted;
        let list: Vec<_> = keys.rows.iter().filter(is_apart).take(MOST_APART).map(|row| self.apart(row)).collect();
        let luck = self.note("luck", [luck].into_iter().chain(partial));
        if list.is_empty() {
            return vec![luck];
        }
        let more = self.some("table.more", alignment.keys_apart.saturating_sub(list.len() as u32));
        vec![luck, self.note("apart", some([Block::List { list }, more.into()]))]
    }

    /// A key with both of its partitions.
    fn apart(&self, row: &KeyRow) -> Text {
        let mut text = self.words.key(row.key.as_deref());
        text.extend(format!(" {} → {}", row.a.unwrap_or_default(), row.b.unwrap_or_default()));
        text
    }
}

fn by_count(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let today = &report.settings.b;
    let columns = maker.numbers([
        ("count", "table.count"),
        ("keys", "table.keys"),
        ("weight", "table.traffic"),
        ("chance", "table.chance"),
    ]);
    let table = maker.table(columns, &report.alignment.by_count, 0, |row| {
        let [keys, weight] = [row.share_keys, row.share_weight].map(|share| maker.whole(share));
        let cells = [row.count.to_string().into(), keys, weight, words.share(row.chance).into()];
        let mark = if row.count == today.partitions { "now" } else { "" };
        SaidRow::new(Pick::Count { count: row.count }, mark, cells)
    });
    let b = maker.voice.name(today).into();
    SaidTable { caption: maker.voice.say("table.alignment-by-count", &[("b", b)]), ..table }
}

fn alignment(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let (alignment, settings) = (&report.alignment, &report.settings);
    let [a, b] = maker.topics();
    let has_keys = !report.keys.counted;
    let keys = has_keys.then(|| maker.number("keys"));
    let columns = [Some(a), Some(b), keys, Some(maker.number("weight"))];
    maker.table(columns.into_iter().flatten(), &alignment.rows, alignment.more, |row| {
        let a = group(row.a, alignment.group, &settings.a);
        let b = group(row.b, alignment.group, &settings.b);
        let keys = has_keys.then(|| words.count(row.keys).into());
        let cells = [Some(a), Some(b), keys, Some(words.weight(row.weight).into())];
        SaidRow::new(Pick::Pair { a: row.a, b: row.b }, "", cells.into_iter().flatten())
    })
}
