//! What the Load chart draws, read from the report once. A *length* is a fraction of the scale.

use alloc::vec::Vec;

use crate::{
    chart::{Meaning, key_labels, marked::Role, pen::Pen, side::Side, state::States, theme::Rgb},
    order::OrderBy,
    report::{
        Pick, Report,
        load::{
            Bar, Piece,
            hot::{Heat, Tone},
        },
    },
};

/// Among many keys, one with less than this fraction of a bar's mean has no segment.
pub(super) const MIN_HEAVY: f64 = 0.1;

/// A hot key's segment leaves this much of its partition's colour around it, in CSS pixels.
pub(super) const HOT_KEY_INSET: f64 = 2.0;

/// The shares at the end of the axis, now and in the previous report.
pub(super) struct Scale<'a> {
    max: f64,
    previous_max: f64,
    /// Its multiple of the mean, and its label.
    goal: Option<(f64, &'a str)>,
    has_ghosts: bool,
}

impl<'a> Scale<'a> {
    pub fn of(pen: &Pen<'a>, report: &Report) -> Self {
        let goal = pen.look.goal.as_ref().map(|(multiple, label)| (*multiple, label.as_str()));
        let is_traceless = pen.look.is_traceless;
        let max_of = |Report { load, .. }: &Report| {
            let mean = Side::BOTH.map(|side| load.topic(side.topic()).fair_share).into_iter().fold(0.0, f64::max);
            load.peak().max(load.min_scale).max(mean * goal.map_or(1.0, |(multiple, _)| multiple))
        };
        let previous_max = pen.before().map_or(0.0, |before| max_of(before.charted_report()));
        // Covering the previous report too makes the two comparable.
        let max = if is_traceless { max_of(report) } else { max_of(report).max(previous_max) };
        Self { max, previous_max, goal, has_ghosts: !is_traceless }
    }

    pub fn up_to(share: f64) -> Self {
        let max = if share > 0.0 { share } else { 1.0 };
        Self { max, previous_max: max, goal: None, has_ghosts: false }
    }
}

/// Why a key stands out, the strongest reason last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Emphasis {
    None,
    /// A typed key, or that of the why strip.
    Followed,
    Selected,
    Draft,
}

/// A heavy key, a key with an emphasis, or the null keys.
pub(super) struct Segment<'a> {
    /// `None` for the null keys and the draft.
    pub id: Option<u32>,
    pub name: Option<&'a str>,
    pub share: f64,
    pub length: f64,
    pub tone: Tone,
    pub emphasis: Emphasis,
}

/// A partition, or a range of them.
pub(super) struct Row<'a> {
    pub pick: Pick,
    pub partitions: [u32; 2],
    pub share: f64,
    /// `None` if only record counts are known.
    pub keys: Option<u32>,
    /// `None` unless the weights count records.
    pub records: Option<u64>,
    /// The lengths of the records with a fixed partition, and of all.
    pub fixed: f64,
    pub length: f64,
    pub expected: Option<f64>,
    pub previous: Option<f64>,
    /// Heaviest first. The other keys have the rest of `fixed`, in `rest_tone`.
    pub segments: Vec<Segment<'a>>,
    pub rest_tone: Tone,
    pub is_hot: bool,
    pub state: RowState,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum RowState {
    Plain,
    Hovered,
    Pinned,
    Focused,
}

impl Row<'_> {
    pub fn emphasis(&self) -> Emphasis {
        self.segments.iter().map(|segment| segment.emphasis).max().unwrap_or(Emphasis::None)
    }

    /// Each segment, with the lengths at which it starts and ends.
    pub fn stacked(&self) -> impl Iterator<Item = (&Segment<'_>, [f64; 2])> {
        self.segments.iter().scan(0.0, |end, segment| {
            let start = core::mem::replace(end, (*end + segment.length).min(self.fixed));
            Some((segment, [start, *end]))
        })
    }
}

pub(super) struct Topic<'a> {
    pub rows: Vec<Row<'a>>,
    pub mean_share: f64,
    pub mean: f64,
    /// Its length and label.
    pub goal: Option<(f64, &'a str)>,
    /// The index of the row that the headline would be about.
    pub leading: Option<usize>,
    /// The id of its hot key.
    pub headline: Option<u32>,
    pub has_few_keys: bool,
}

impl<'a> Topic<'a> {
    /// The bars alone, in which only hot keys have names.
    pub fn new(heat: Heat<'a>, side: Side, scale: &Scale<'a>, has_few_keys: bool) -> Self {
        let load = heat.load;
        let mean_share = load.fair_share * f64::from(load.partitions_per_bar());
        let headline = load.hot_keys.first().filter(|_| heat.is_orange);
        let row = |(index, bar): (usize, &Bar)| {
            let rest_tone = heat.tone(index, None);
            let segment = |piece: &Piece| Segment {
                id: Some(piece.id),
                name: load.hot_keys.iter().find(|hot| hot.id == piece.id).map(|hot| &*hot.key),
                share: piece.share,
                length: piece.share / scale.max,
                tone: heat.tone(index, Some(piece)),
                emphasis: Emphasis::None,
            };
            let is_heavy = |one: &Segment| has_few_keys || one.tone != rest_tone || one.share >= MIN_HEAVY * mean_share;
            Row {
                pick: side.pick_range(bar.first, bar.last),
                partitions: [bar.first, bar.last],
                share: bar.height(),
                keys: Some(bar.keys),
                records: None,
                fixed: bar.share / scale.max,
                length: bar.height() / scale.max,
                expected: bar.expected.map(|share| share / scale.max),
                previous: None,
                segments: bar.pieces.iter().map(segment).filter(is_heavy).collect(),
                rest_tone,
                is_hot: heat.is_hot(index),
                state: RowState::Plain,
            }
        };
        Self {
            rows: load.bars.iter().enumerate().map(row).collect(),
            mean_share,
            mean: (mean_share / scale.max).min(1.0),
            goal: scale.goal.map(|(multiple, label)| (multiple * load.fair_share / scale.max, label)),
            leading: headline.map(|hot| hot.partition).or(load.busiest).map(|partition| load.bar_index(partition)),
            headline: headline.map(|hot| hot.id),
            has_few_keys,
        }
    }

    /// A topic of the report, with its names and selection.
    pub fn of(pen: &Pen<'a>, report: &'a Report, side: Side, states: &States<'a>, scale: &Scale<'a>) -> Self {
        let heat = report.heat(side.topic());
        let (load, mut topic) = (heat.load, Self::new(heat, side, scale, report.mapping.has_few_keys));
        let records = report.counted_records(load);
        for row in &mut topic.rows {
            row.records = records.map(|all| (row.share * all as f64).round() as u64);
            row.state = match &row.pick {
                pick if states.is_focused(pick) => RowState::Focused,
                pick if states.is_pinned(pick) => RowState::Pinned,
                pick if states.is_hovered(pick) => RowState::Hovered,
                _ => RowState::Plain,
            };
            if report.keys.has_only_record_counts {
                (row.keys, row.segments) = (None, Vec::new());
            }
            for segment in row.segments.iter_mut().filter(|segment| segment.name.is_none() && !pen.is_small) {
                let listed = report.keys.rows.iter().find(|key| Some(key.id) == segment.id);
                segment.name = listed.map(|key| key_labels::in_topic(key, side));
            }
        }
        if let Some(row) = load.no_key.partition.and_then(|partition| topic.rows.get_mut(load.bar_index(partition))) {
            let (name, share) = (Some(pen.look.labels.no_key()), load.no_key.weight / load.all_weight());
            let emphasis = if row.is_hot { Emphasis::Followed } else { Emphasis::None };
            let position =
                row.segments.partition_point(|segment| segment.share >= share || segment.tone == Tone::HotKey);
            let segment = Segment { id: None, name, share, length: share / scale.max, tone: row.rest_tone, emphasis };
            row.segments.insert(position, segment);
        }
        topic.emphasize(states, side, scale);
        topic
    }

    /// Gives each marked key a segment, however light it is.
    pub fn emphasize(&mut self, states: &States<'a>, side: Side, scale: &Scale) {
        for marked in states.followed_keys().into_iter().chain(states.marked_keys()) {
            let (key, name) = (marked.key, Some(key_labels::in_topic(marked.key, side)));
            let Some(partition) = side.select(key.a, key.b) else { continue };
            let Some(row) = self.rows.iter_mut().find(|row| partition <= row.partitions[1]) else { continue };
            let (id, emphasis) = match marked.role {
                Role::Typed => (Some(key.id), Emphasis::Followed),
                Role::Selected => (Some(key.id), Emphasis::Selected),
                Role::Draft => (None, Emphasis::Draft),
            };
            let is_null = side.select(None, key.key_b.as_ref()).or(key.key.as_ref()).is_none();
            // Rows that differ only in the other topic's key share a segment.
            let is_key = |one: &&mut Segment| if is_null { one.id.is_none() } else { one.id == id || one.name == name };
            if let Some(segment) = row.segments.iter_mut().find(is_key) {
                segment.emphasis = segment.emphasis.max(emphasis);
            } else if !is_null && row.keys.is_some() {
                let share = key.weight / marked.report.load.topic(side.topic()).all_weight().max(f64::MIN_POSITIVE);
                let length = id.map_or(0.0, |_| share / scale.max);
                row.segments.push(Segment { id, name, share, length, tone: row.rest_tone, emphasis });
            }
        }
    }

    /// Moves each bar back towards its previous length, by the part of the transition that remains. The numbers are the new ones.
    pub fn animate(&mut self, pen: &Pen, side: Side, scale: &Scale) {
        let Some(before) = pen.before() else { return };
        let has_ghosts = scale.has_ghosts && pen.look.ghost_report().is_some();
        let (previous, remaining) = (before.charted_report().load.topic(side.topic()), before.remaining());
        let between = |new: f64, old: f64| new + ((old / scale.previous_max).min(1.0) - new) * remaining;
        for row in &mut self.rows {
            let old = previous.bars.get(previous.bar_index(row.partitions[0]));
            let ghost = old.filter(|old| has_ghosts && [old.first, old.last] == row.partitions);
            row.previous = ghost.map(|old| old.height() / scale.max);
            let fixed = between(row.fixed, old.map_or(0.0, |old| old.share));
            for segment in row.segments.iter_mut().filter(|_| row.fixed > 0.0) {
                segment.length *= fixed / row.fixed;
            }
            (row.fixed, row.length) = (fixed, between(row.length, old.map_or(0.0, Bar::height)));
        }
    }

    /// The indexes of the rows with any load, the busiest first.
    pub fn busiest_first(&self) -> Vec<usize> {
        let mut indexes: Vec<_> = (0..self.rows.len()).filter(|index| self.rows[*index].share > 0.0).collect();
        indexes.order_by(|one, other| self.rows[*other].share.total_cmp(&self.rows[*one].share));
        indexes
    }

    /// The busiest rows, and whether a selected partition or key has taken the last place.
    pub fn notable_rows(&self, count: usize) -> (Vec<&Row<'a>>, bool) {
        let mut busiest = self.busiest_first();
        busiest.order_by_key(|index| self.leading != Some(*index));
        let mut rows: Vec<_> = busiest.into_iter().take(count).map(|index| &self.rows[index]).collect();
        rows.order_by(|one, other| other.share.total_cmp(&one.share));
        let is_shown = |row: &Row| rows.iter().any(|shown| shown.pick == row.pick);
        let urgency = |row: &Row| match (row.emphasis(), row.state) {
            (Emphasis::Draft, _) => 5,
            (_, RowState::Focused) => 4,
            // The hot key keeps the only row, and the selected key is named below the chart.
            (Emphasis::Selected, _) if count > 1 || self.headline.is_none() => 3,
            (_, RowState::Pinned) => 2,
            (emphasis, _) => u8::from(emphasis == Emphasis::Followed && count > 1 && !is_shown(row)),
        };
        let selected = self.rows.iter().max_by_key(|row| urgency(row)).filter(|row| urgency(row) > 0 && !is_shown(row));
        if selected.is_some() && rows.len() == count {
            let leading = self.headline.and(self.leading).map(|index| self.rows[index].pick);
            let can_go = |row: &&Row| row.emphasis() < Emphasis::Selected && Some(row.pick) != leading;
            rows.remove(rows.iter().rposition(can_go).unwrap_or(count - 1));
        }
        rows.extend(selected);
        (rows, selected.is_some())
    }
}

/// The colour of a bar's part that is being drawn.
pub(super) fn paint(pen: &Pen, tone: Tone) -> Rgb {
    match tone {
        Tone::Hot => pen.paint(Meaning::HotPartition),
        Tone::HotKey => pen.paint(Meaning::HotKey),
        // Forced colours have one grey.
        Tone::Plain | Tone::Bucket if pen.look.forced.is_some() => pen.theme.rest,
        Tone::Bucket => pen.paint(Meaning::Bucket),
        Tone::Plain => pen.theme.line2,
    }
}

/// The colour of text on a bar's part.
pub(super) const fn text_color(pen: &Pen, tone: Tone) -> Rgb {
    match tone {
        Tone::Hot | Tone::HotKey => pen.theme.text_on_off,
        Tone::Plain | Tone::Bucket if pen.look.forced.is_some() => pen.theme.rest_text,
        Tone::Bucket => pen.theme.surface,
        Tone::Plain => pen.theme.ink,
    }
}
