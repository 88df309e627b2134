//! Which keys have the same pair of partitions: each row is looked at once, so many at a time.

use alloc::{rc::Rc, vec::Vec};
use core::{mem::take, ops::Range};

use super::{Look, Places};
use crate::{cache::Sliced, order::Sorting, partitioner::Placement};

/// Up to so many pairs of partitions have a place each, however few keys there are.
const FEW: usize = 4_096;

/// The keys that have the same partition in topic A, and the same in topic B; left out are those that a format cannot take.
pub(crate) struct Spot {
    /// Their partition in topic A, where they have one of their own.
    pub(crate) a: Option<u32>,
    /// Their partition in topic B, where they have one of their own.
    pub(crate) b: Option<u32>,
    /// How many there are, 1 or more.
    pub(crate) keys: u64,
    /// What they weigh, in thousandths.
    pub(crate) weight: u64,
    /// The row of the heaviest of them, the first one of several, and its weight.
    pub(crate) heaviest: (u32, u64),
}

impl Spot {
    pub(super) fn new([a, b]: [u32; 2], counts: [u32; 2]) -> Self {
        let side = |at, count| if at < count { Some(at) } else { None };
        Self { a: side(a, counts[0]), b: side(b, counts[1]), keys: 0, weight: 0, heaviest: (0, 0) }
    }

    #[expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]
    #[inline(always)]
    fn add(&mut self, row: usize, weight: u64) {
        if self.keys == 0 || weight > self.heaviest.1 {
            self.heaviest = (row as u32, weight);
        }
        self.keys += 1;
        self.weight = self.weight.saturating_add(weight);
    }
}

/// Groups the rows by their pair of partitions. The public fields are those of [`Places`].
#[derive(Default)]
pub(super) struct Gathering {
    pub spots: Rc<Vec<Spot>>,
    pub keys: u32,
    pub left_out: u32,
    pub no_key: Option<usize>,
    pub total: u64,
    pub spread: [u64; 2],
    unfinished: Vec<Spot>,
    /// With too many pairs for a dense table, the rows are sorted by pair first.
    sorting: Option<Sorting>,
    order: Option<Vec<u32>>,
    /// The pair of the previous row in that order.
    last: Option<[u32; 2]>,
    remaining: Range<usize>,
}

impl Gathering {
    pub fn new(places: &Places) -> Sliced<Self> {
        let [a, b] = places.topics.map(|topic| topic.partitions.get());
        let (wide, remaining) = (b as usize + 1, 0..places.rows.len());
        let pairs = (a as usize + 1) * wide;
        if pairs <= remaining.len().max(FEW) {
            let spot = |place: usize| Spot::new([(place / wide) as u32, (place % wide) as u32], [a, b]);
            return Ok(Self { unfinished: (0..pairs).map(spot).collect(), remaining, ..Self::default() });
        }
        places.budget.spend(remaining.len())?;
        let pair = |row| match places.look(row) {
            Look::At([a, b]) => u64::from(a) << 32 | u64::from(b),
            _ => u64::MAX,
        };
        Ok(Self { sorting: Some(Sorting::ascending(remaining.clone().map(pair))), remaining, ..Self::default() })
    }

    pub fn resume(&mut self, places: &Places) -> Sliced<()> {
        if let Some(sorting) = &mut self.sorting {
            places.budget.repeat(places.rows.len(), || sorting.go_on())?;
            self.order = self.sorting.take().map(Sorting::order);
        }
        places.budget.scan(&mut self.remaining.clone(), 1, |rows| self.add(places, rows))?;
        self.unfinished.retain(|spot| spot.keys > 0);
        self.total = self.unfinished.iter().fold(0, |sum, spot| sum.saturating_add(spot.weight));
        (self.spots, self.order) = (Rc::new(take(&mut self.unfinished)), None);
        Ok(())
    }

    fn add(&mut self, places: &Places, rows: Range<usize>) {
        let counts = places.topics.map(|topic| topic.partitions.get());
        let wide = counts[1] as usize + 1;
        self.remaining.start = rows.end;
        for place in rows {
            let row = self.order.as_ref().and_then(|order| order.get(place)).map_or(place, |row| *row as usize);
            let look = places.look(row);
            self.keys += u32::from(look != Look::NoKey);
            let [a, b] = match look {
                Look::At([a, b]) => [a.min(counts[0]), b.min(counts[1])],
                Look::LeftOut => {
                    self.left_out += 1;
                    continue;
                }
                Look::NoKey => {
                    self.no_key = Some(self.no_key.map_or(row, |first| first.min(row)));
                    continue;
                }
            };
            let weight = places.rows.weight(row).thousandths();
            if a == counts[0] || b == counts[1] {
                for (spread, (hashed, topic)) in self.spread.iter_mut().zip(places.hashed.iter().zip(places.topics)) {
                    if hashed.way(row, topic.partitions).is_some_and(Placement::is_even) {
                        *spread = spread.saturating_add(weight);
                    }
                }
            }
            let mut at = a as usize * wide + b as usize;
            if self.order.is_some() {
                if self.last.replace([a, b]) != Some([a, b]) {
                    self.unfinished.push(Spot::new([a, b], counts));
                }
                at = self.unfinished.len() - 1;
            }
            if let Some(spot) = self.unfinished.get_mut(at) {
                spot.add(row, weight);
            }
        }
    }
}
