//! Change: which keys move when a topic gets another partition count.

use alloc::{string::ToString, vec, vec::Vec};

use super::{LegendEntry, Maker, Note, PanelText, Pick, Report, SaidTable, Sentence, Text, Voice};
use crate::{
    say::{
        SaidRow,
        pick::{range, row_of_partition},
        table::group,
        words::NOTHING,
    },
    scenario::TopicId,
};

pub(super) const TEXT: PanelText = PanelText {
    headline,
    charts: |voice| voice.charts(&["mapping", "by-count"]),
    tables: |_| &["change", "change-curve", "change-flows"],
    legend,
    notes,
    subject: |voice| voice.topic_subject(&voice.report.shown().settings.a),
    mark,
    builders: &[("change", change), ("change-curve", curve), ("change-flows", flows)],
    ..super::DEFAULT
};

fn headline(voice: &Voice) -> Sentence {
    let Some(change) = voice.report.change.as_ref().filter(|change| change.held.keys.distinct > 0) else {
        return voice.nothing();
    };
    let Report { alignment, settings, load, .. } = &*change.held;
    if alignment.keys == 0 {
        let Sentence { lead, rest, .. } = voice.about(&change.held).undecided();
        let drawn = load.a.random_weight > 0.0;
        return Sentence::new(lead, if drawn { voice.say("say.change.drawn", &[]) } else { rest });
    }
    let (from, to) = (settings.a.partitions, settings.b.partitions);
    let moved = alignment.keys_apart;
    // An own scenario has this field among its counts.
    let count = if voice.report.settings.is_own { from.into() } else { voice.settable(change.of, from) };
    let values = [
        ("n", moved.into()),
        ("m", alignment.keys.into()),
        ("from", voice.say_of("say.partitions", &[("n", count)], from).into()),
        ("to", voice.settable("change", to)),
    ];
    let id = match moved {
        0 => "say.change.stay",
        _ if moved == alignment.keys => "say.change.all",
        _ => "say.change",
    };
    let lead = voice.say_of(id, &values, moved);
    let values = [("from", from.into()), ("to", to.into()), ("chance", voice.share(alignment.chance))];
    let average = match () {
        () if alignment.chance.is_none() => "say.change.noChance",
        () if change.keeps_remainders => "say.change.multiple",
        () => "say.change.chance",
    };
    let rest = match () {
        () if from == to => Text::default(),
        () if to < from => voice.say("say.change.fewer", &[]),
        () if moved == 0 => voice.say(average, &values),
        () => Text::join([voice.say("say.change.order", &[]), voice.say(average, &values)]),
    };
    Sentence::new(lead, rest)
}

fn legend(voice: &Voice) -> Vec<Option<LegendEntry>> {
    vec![
        voice.entry("level", "legend.stays"),
        voice.entry("dashed", "legend.moves"),
        voice.entry("chance", "legend.chance"),
    ]
}

fn notes(voice: &Voice) -> Vec<Note> {
    let Report { settings, change, .. } = voice.report;
    let Some(change) = change.as_ref().filter(|change| change.held.alignment.keys > 0) else { return Vec::new() };
    let Report { alignment, settings: held, .. } = &*change.held;
    let (from, to) = (held.a.partitions, held.b.partitions);
    let note = |id, count: u32| {
        let values = [
            ("n", count.into()),
            ("from", from.into()),
            ("to", to.into()),
            ("traffic", voice.share(alignment.share_weight.map(|share| 1.0 - share))),
        ];
        voice.note(id, [voice.say_of(id, &values, count)])
    };
    let other = TopicId::named(change.of).select(&settings.b, &settings.a);
    let both = change.curve.iter().find(|row| row.count == to && row.together.is_some()).map(|row| {
        let values = [
            ("share", voice.share(row.together)),
            ("other", voice.name(other).into()),
            ("m", other.partitions.into()),
            ("to", to.into()),
            ("topic", voice.name(&held.a).into()),
        ];
        voice.note("change.both", [voice.say("change.both", &values)])
    });
    let notes = [
        (to < from).then(|| note("change.fewer", 0)),
        Some(note("change.stays", alignment.keys_together)),
        Some(note("change.moves", alignment.keys_apart)),
        Some(note("change.old", 0)),
        (change.keeps_remainders && from != to).then(|| note("change.holds", 0)),
        both,
    ];
    notes.into_iter().flatten().collect()
}

fn mark(voice: &Voice, pick: &Pick) -> Option<Text> {
    let change = voice.report.change.as_ref()?;
    let Report { alignment, keys, load, .. } = &*change.held;
    Some(match *pick {
        Pick::Key { id } => {
            let row = keys.rows.iter().find(|row| row.id == id)?;
            let (a, b) = (row.a?.to_string(), row.b?.to_string());
            let said = if row.lines_up == Some(true) { "pick.stays" } else { "pick.moves" };
            let key = voice.words.key(row.key.as_deref());
            voice.say(said, &[("key", key.into()), ("a", a.into()), ("b", b.into())])
        }
        Pick::Pair { a, b } => {
            let n = alignment.rows.iter().find(|pair| (pair.a, pair.b) == (a, b)).map_or(0, |pair| pair.keys);
            let values = [("a", a.to_string().into()), ("b", b.to_string().into()), ("n", n.into())];
            voice.say_of("pick.flow", &values, n)
        }
        Pick::Partition { topic, partition, last } => {
            let (load, said) = TopicId::named(topic).select((&load.a, "pick.before"), (&load.b, "pick.after"));
            let Some(row) = row_of_partition(load, partition, last) else {
                return Some(range(partition, last, "–").into());
            };
            let values =
                [("n", partition.to_string().into()), ("keys", row.keys.into()), ("share", voice.share(row.share))];
            voice.say_of(said, &values, row.keys)
        }
        Pick::Count { count } => {
            let row = change.curve.iter().find(|row| row.count == count)?;
            let ratio = voice.words.ratio(row.max_over_mean).into();
            let values = [("count", count.into()), ("share", voice.share(row.moved_keys)), ("ratio", ratio)];
            voice.say_of("pick.newCount", &values, count)
        }
        Pick::Member { .. } | Pick::Master { .. } => return None,
    })
}

fn change(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let keys = &report.shown().keys;
    let [before, after, weight] = ["before", "after", "weight"].map(|id| maker.number(id));
    let columns = [maker.text("key"), before, after, maker.text("moves"), weight];
    maker.table(columns, &keys.rows, keys.more, |row| {
        let [before, after] = [maker.place(row.a, row.way_a), maker.place(row.b, row.way_b)];
        let moves = match row.lines_up {
            None => NOTHING.into(),
            Some(stays) => maker.word(if stays { "table.stays" } else { "table.moved" }),
        };
        let cells = [words.key(row.key.as_deref()), before, after, moves.into(), words.weight(row.weight).into()];
        SaidRow::new(Pick::Key { id: row.id }, "", cells)
    })
}

fn curve(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let columns = [
        ("count", "table.count"),
        ("moved", "table.movedKeys"),
        ("traffic", "table.movedTraffic"),
        ("ratio", "load.ratio"),
        ("together", "table.bothLineUp"),
    ];
    let rows = report.change.iter().flat_map(|change| &change.curve);
    let columns = columns.map(|(id, head)| maker.number_as(id, head));
    maker.table(columns, rows, 0, |row| {
        let cells = [
            row.count.to_string(),
            words.share(row.moved_keys),
            words.share(row.moved_weight),
            words.ratio(row.max_over_mean),
            words.share(row.together),
        ];
        let mark = if row.count == report.shown().settings.b.partitions { "now" } else { "" };
        SaidRow::new(Pick::Count { count: row.count }, mark, cells.map(Text::from))
    })
}

fn flows(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let (alignment, settings) = (&report.shown().alignment, &report.shown().settings);
    let columns = maker.numbers([
        ("from", "table.before"),
        ("to", "table.after"),
        ("keys", "table.keys"),
        ("share", "table.traffic"),
    ]);
    maker.table(columns, &alignment.rows, alignment.more, |row| {
        let from = group(row.a, alignment.group, &settings.a);
        let to = group(row.b, alignment.group, &settings.b);
        let cells = [from, to, words.count(row.keys).into(), words.share(row.share).into()];
        SaidRow::new(Pick::Pair { a: row.a, b: row.b }, if row.a == row.b { "now" } else { "" }, cells)
    })
}
