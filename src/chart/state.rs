//! The interaction state of each mark: hovered, focused or pinned (clicked).
//!
//! A [`Pick`] is a selectable element, such as a key, a partition or a consumer. Selecting one also highlights its keys, in every chart.
//!
//! For very large topics, the report merges adjacent partitions into *groups*, each known by its first partition.

use alloc::vec::Vec;

use super::{
    Look,
    marked::{MarkedKey, Role},
};
use crate::{
    order::ascending,
    report::{KeyRow, Pick, Report, yours::YourKey},
};

/// A mark's emphasis, in ascending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum State {
    Plain,
    Pinned,
    /// Hovered or focused.
    Hover,
}

impl State {
    /// Whether the mark is hovered, focused or pinned.
    pub fn is_highlighted(self) -> bool {
        self >= Self::Pinned
    }
}

/// One pick, or none, and the keys that it covers.
#[derive(Default)]
struct Selection<'a> {
    pick: Option<&'a Pick>,
    /// The covered keys among those that the report lists, which are the heaviest.
    keys: Vec<&'a KeyRow>,
    /// Their partitions in topics A and B, each rounded down to the first of its group. [Packed](pack) and sorted.
    pairs: Vec<u64>,
}

impl<'a> Selection<'a> {
    fn new(pick: Option<&'a Pick>, report: &'a Report, group_size: u32) -> Self {
        let Some(pick) = pick else { return Self::default() };
        let keys: Vec<_> = report.keys.rows.iter().filter(|row| pick.means(report, row)).collect();
        let group_start = |partition: u32| partition / group_size * group_size;
        let pairs: Vec<_> =
            keys.iter().filter_map(|key| Some(pack(group_start(key.a?), group_start(key.b?)))).collect();
        // `ascending` returns the indices in sorted order.
        let pairs = ascending(pairs.iter().copied()).into_iter().map(|index| pairs[index as usize]).collect();
        Self { pick: Some(pick), keys, pairs }
    }

    fn has_key(&self, id: u32) -> bool {
        self.keys.iter().any(|key| key.id == id)
    }

    /// Whether the selection covers any key in partition `a` of topic A and partition `b` of topic B. Both must start a group.
    ///
    /// A picked pair or partition is compared by number rather than through `keys`, which has only the heaviest keys.
    fn has_pair(&self, a: u32, b: u32, group_size: u32) -> bool {
        let group = |partition: u32| partition / group_size;
        match self.pick {
            Some(&Pick::Pair { a: picked_a, b: picked_b }) => {
                group(picked_a) == group(a) && group(picked_b) == group(b)
            }
            Some(&Pick::Partition { topic, partition: first, last }) => {
                let in_picked_topic = topic.select(a, b);
                (group(first)..=group(last)).contains(&group(in_picked_topic))
            }
            _ => self.pairs.binary_search(&pack(a, b)).is_ok(),
        }
    }

    fn is_pair(&self) -> bool {
        matches!(self.pick, Some(Pick::Pair { .. }))
    }
}

/// A pair of partitions as one sortable number.
const fn pack(a: u32, b: u32) -> u64 {
    (a as u64) << 32 | b as u64
}

/// The hovered, focused and pinned elements of a chart.
pub(super) struct States<'a> {
    report: &'a Report,
    hover: Selection<'a>,
    focus: Selection<'a>,
    pin: Selection<'a>,
    /// The key being typed, or else the reader's key.
    draft: Option<&'a KeyRow>,
    /// The keys that the user typed into an example.
    typed: Vec<&'a KeyRow>,
    /// The key that the why strip follows. It has a background.
    pub explained: Option<&'a KeyRow>,
    /// The number of adjacent partitions that the report aggregates into one row or column. It is 1 unless the topics are very large.
    group_size: u32,
}

impl<'a> States<'a> {
    pub fn new(report: &'a Report, look: &'a Look) -> Self {
        let group_size = report.alignment.group.max(1);
        let select = |pick: &'a Option<Pick>| Selection::new(pick.as_ref(), report, group_size);
        let in_example = report.facts.typed.iter().filter(|_| !report.settings.is_own);
        let typed = in_example.filter_map(|id| report.keys.rows.iter().find(|row| row.id == *id)).collect();
        Self {
            report,
            hover: select(&look.hover),
            focus: select(&look.focus),
            pin: select(&look.pin),
            draft: look.draft.as_ref().or(report.yours.as_ref().map(|yours| &yours.row)),
            typed,
            explained: report.keys.rows.iter().find(|row| Some(row.id) == look.explained),
            group_size,
        }
    }

    fn state(&self, covers_mark: impl Fn(&Selection) -> bool) -> State {
        if covers_mark(&self.hover) || covers_mark(&self.focus) {
            State::Hover
        } else if self.has_pinned_keys() && covers_mark(&self.pin) {
            State::Pinned
        } else {
            State::Plain
        }
    }

    /// The keys that a chart must show individually, from back to front. Each is listed once.
    pub fn marked_keys(&self) -> Vec<MarkedKey<'a>> {
        let mark = |key, role| MarkedKey { report: self.report, key, role };
        let mut marked: Vec<_> = self.typed.iter().map(|&key| mark(key, Role::Typed)).collect();
        for selection in [&self.pin, &self.hover, &self.focus] {
            if let (Some(Pick::Key { .. }), Some(&key)) = (selection.pick, selection.keys.first()) {
                marked.retain(|other| other.key.id != key.id);
                marked.push(mark(key, Role::Selected));
            }
        }
        marked.extend(self.draft.map(|key| mark(key, Role::Draft)));
        marked
    }

    /// The newest typed key and the why strip's, which a chart of few keys always names. A selected key has its own label.
    pub fn followed_keys(&self) -> Vec<MarkedKey<'a>> {
        let report = self.report;
        let newest = report.facts.typed.first().and_then(|id| report.keys.rows.iter().find(|row| row.id == *id));
        let mut keys: Vec<_> = newest.into_iter().chain(self.explained).collect();
        keys.dedup_by_key(|key| key.id);
        keys.retain(|key| report.mapping.has_few_keys && !self.is_selected(&Pick::Key { id: key.id }));
        keys.into_iter().map(|key| MarkedKey { report, key, role: Role::Typed }).collect()
    }

    /// The ids of the pinned key, the newest typed one and the why strip's. Hovering changes none, so they may decide a layout.
    pub fn lasting_keys(&self) -> Vec<u32> {
        let pinned = if let Some(&Pick::Key { id }) = self.pin.pick { Some(id) } else { None };
        [pinned, self.report.facts.typed.first().copied(), self.explained.map(|key| key.id)]
            .into_iter()
            .flatten()
            .collect()
    }

    /// Whether the user typed this key into an example.
    pub fn is_typed(&self, id: u32) -> bool {
        self.typed.iter().any(|key| key.id == id)
    }

    pub fn is_explained(&self, id: u32) -> bool {
        self.explained.is_some_and(|key| key.id == id)
    }

    pub fn has_typed_keys(&self) -> bool {
        !self.typed.is_empty()
    }

    /// The state of the key with this id. The reader's key is always highlighted.
    pub fn key(&self, id: u32) -> State {
        if id == YourKey::ID { State::Hover } else { self.state(|selection| selection.has_key(id)) }
    }

    /// The state of the keys that are in partition `a` of topic A and partition `b` of topic B.
    pub fn pair(&self, a: u32, b: u32) -> State {
        self.state(|selection| selection.has_pair(a, b, self.group_size))
    }

    /// Whether the pin highlights any key. Among many keys, a partition highlights none.
    fn has_pinned_keys(&self) -> bool {
        let is_among_many = matches!(self.pin.pick, Some(Pick::Partition { .. })) && !self.report.mapping.has_few_keys;
        !self.pin.keys.is_empty() && !is_among_many
    }

    /// Whether nothing is hovered, focused or pinned.
    pub fn is_idle(&self) -> bool {
        [&self.hover, &self.focus, &self.pin].iter().all(|selection| selection.pick.is_none())
    }

    /// Whether the selection that causes this state is a pair of partitions, rather than a key, partition or consumer.
    pub fn is_pair_selection(&self, state: State) -> bool {
        match state {
            State::Hover => self.hover.is_pair() || self.focus.is_pair(),
            State::Pinned => self.pin.is_pair(),
            State::Plain => false,
        }
    }

    /// Whether this element itself is hovered, focused or pinned.
    pub fn is_selected(&self, pick: &Pick) -> bool {
        self.is_hovered(pick) || self.is_pinned(pick)
    }

    /// Whether this element itself is hovered or focused.
    pub fn is_hovered(&self, pick: &Pick) -> bool {
        self.hover.pick == Some(pick) || self.is_focused(pick)
    }

    pub fn is_focused(&self, pick: &Pick) -> bool {
        self.focus.pick == Some(pick)
    }

    pub fn is_pinned(&self, pick: &Pick) -> bool {
        self.pin.pick == Some(pick)
    }
}
