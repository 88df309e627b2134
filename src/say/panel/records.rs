//! Records: what happens in each step of a replay.

use alloc::{format, string::String, vec, vec::Vec};

use super::{LegendEntry, Maker, Note, PanelText, Pick, SaidTable, Sentence, Text, Voice};
use crate::{
    report::records::{Event, EventKind, RecordsReport},
    say::{Piece, SaidRow, table::or_nothing},
    scenario::replay::Story,
};

mod join;
mod resize;

pub(super) const TEXT: PanelText = PanelText {
    headline,
    checks: |voice| if story(voice) == Some(Story::Join) { voice.pair_checks() } else { Vec::new() },
    advice,
    next: |_| Vec::new(),
    charts: |voice| voice.charts(if story(voice).is_some() { &["records"] } else { &[] }),
    chart_label: |voice, chart| voice.label_of(chart),
    tables: |voice| if story(voice).is_some() { &["replay"] } else { &[] },
    legend,
    notes,
    subject,
    mark,
    assumed: |voice| voice.assumed_group(),
    builders: &[("replay", events)],
    ..super::DEFAULT
};

/// The replay, if there is anything to replay.
fn replay<'a>(voice: &Voice<'a>) -> Option<&'a RecordsReport> {
    voice.report.records.as_deref().filter(|records| records.steps > 0)
}

fn story(voice: &Voice) -> Option<Story> {
    replay(voice).map(|records| records.story)
}

/// A button that sets a link field.
fn button(field: &str, value: &str, text: String) -> Text {
    Piece::Set { set: vec![[field.into(), value.into()]], title: text.clone(), text }.into()
}

fn headline(voice: &Voice) -> Sentence {
    let Some(records) = replay(voice) else { return without_replay(voice) };
    let Sentence { lead, rest, .. } = match &records.resize {
        Some(resize) => resize::headline(voice, records, resize),
        None => join::headline(voice, records),
    };
    let rejected = |key: &str| voice.say("records.rejected", &[("key", voice.words.spoken(Some(key)).into())]);
    Sentence::new(lead, Text::join([records.rejected_key.as_deref().map(rejected).unwrap_or_default(), rest]))
}

fn without_replay(voice: &Voice) -> Sentence {
    let id = voice.report.answer.id;
    let Some(records) = voice.report.records.as_deref() else { return voice.nothing() };
    let rest = match id {
        "not-computed" => return voice.undecided(),
        "share-group" if records.story == Story::Resize => voice.say("say.shared.order", &[]),
        "share-group" => voice.say("say.shared.parts", &[]),
        "not-joined" => button("join", "keyed", voice.words.text("records.not-joined.join")),
        "no-growth" => voice.say("records.no-growth.rest", &[("n", records.counts[0].into())]),
        _ => return voice.nothing(),
    };
    Sentence::new(voice.say(&format!("records.{id}"), &[]), rest)
}

fn advice(voice: &Voice) -> Option<String> {
    match voice.report.answer.id {
        "stale-value" => Some(voice.words.text("records.advice.stale")),
        "lookups-miss" if voice.broken().is_empty() && replay(voice)?.miss_share?.global > 0.0 => {
            Some(voice.words.text("records.advice.null"))
        }
        "lookups-miss" if voice.broken().contains(&"key") => Some(voice.words.text("fix.sameKey")),
        "lookups-miss" => voice.pair_advice(),
        _ => None,
    }
}

fn legend(voice: &Voice) -> Vec<Option<LegendEntry>> {
    let ids: &[&str] = match story(voice) {
        None => &[],
        Some(Story::Join) => &["value", "lookup", "luck"],
        Some(Story::Resize) => &["turn"],
    };
    ids.iter().map(|id| voice.entry("", &format!("records.legend.{id}"))).collect()
}

fn notes(voice: &Voice) -> Vec<Note> {
    let note = |id, paragraphs: &[&str]| voice.note(id, paragraphs.iter().map(|id| voice.say(id, &[])));
    match story(voice) {
        None => Vec::new(),
        Some(Story::Join) => vec![note("records.model", &["records.model.join", "records.model.scope"])],
        Some(Story::Resize) => vec![note("records.model", &["records.model.resize", "records.model.drain"])],
    }
}

fn subject(voice: &Voice) -> String {
    match replay(voice).filter(|records| records.story == Story::Resize) {
        Some(records) => voice.topic_subject(records.topic(&voice.report.settings)),
        None => voice.topic_subjects(),
    }
}

fn mark(voice: &Voice, pick: &Pick) -> Option<Text> {
    let Pick::Key { id } = *pick else { return None };
    let records = replay(voice)?;
    let key = if let Some(resize) = &records.resize {
        &resize.others.iter().chain([&resize.followed]).find(|key| key.id == Some(id))?.key
    } else {
        let lookup = records.lookups.iter().find(|lookup| lookup.id == Some(id))?;
        lookup.key.as_ref().or(lookup.key_b.as_ref())?
    };
    Some(voice.say("records.follow", &[("key", voice.words.spoken(Some(key)).into())]))
}

fn events(maker: &Maker) -> SaidTable {
    let voice = maker.voice;
    let records = replay(voice);
    let is_resize = story(voice) == Some(Story::Resize);
    let [event, key] = ["event", "key"].map(|id| maker.text(id));
    let [step, partition] = ["step", "partition"].map(|id| maker.number(id));
    let value = maker.number(if is_resize { "version" } else { "value" });
    let columns = [step, event, key, partition, maker.number_as("consumer", "table.member"), value];
    let turn = is_resize.then(|| maker.number("turn"));
    let columns = columns.into_iter().chain(turn).chain([maker.text("result")]);
    maker.table(columns, records.iter().flat_map(|records| &records.events), 0, |event: &Event| {
        let has_key = !matches!(event.kind, EventKind::Backlog | EventKind::Resize);
        let is_null = event.kind == EventKind::Lookup && event.value.is_none();
        let cells = [
            format!("{}", event.step).into(),
            maker.word(&format!("records.event.{}", event.kind.id())).into(),
            if has_key { voice.words.key(event.key.as_deref()) } else { or_nothing(None::<u32>).into() },
            or_nothing(event.partition).into(),
            or_nothing(event.consumer).into(),
            if is_null { "null".into() } else { or_nothing(event.value).into() },
        ];
        let turn = is_resize.then(|| or_nothing(event.turn).into());
        let outcome = event.outcome.map(|outcome| maker.word(&format!("records.outcome.{}", outcome.id())));
        let mark = if records.is_some_and(|records| records.step == event.step) { "now" } else { "" };
        SaidRow::new(None, mark, cells.into_iter().chain(turn).chain([or_nothing(outcome).into()]))
    })
}
