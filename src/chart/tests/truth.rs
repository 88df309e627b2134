//! The four main charts against a generated truth: a world computes each key's partitions and slots without the report.

use alloc::{format, string::String, vec::Vec};

use crate::{
    chart::{Chart, Drawing, Look, compose, geometry::Point, pen::Pen, scene::Mark, theme::Rgb},
    hash::murmur2,
    report::{Report, report},
    rng::SplitMix64,
    say::{Voice, Words},
    scenario::{Lang, link},
};

mod colors;
mod layouts;

const SIZES: [[f64; 2]; 3] = [[358.0, 300.0], [664.0, 330.0], [1_000.0, 520.0]];

#[derive(Clone)]
struct Key {
    name: String,
    weight: u32,
}

#[derive(Clone)]
struct World {
    /// Heaviest first, which is also the order of their ids.
    keys: Vec<Key>,
    counts: [u32; 2],
}

impl World {
    fn new(seed: u64, keys: u32, is_weighted: bool) -> Self {
        let mut random = SplitMix64::new(seed);
        let stem = ["k", "shop", "customer-account-", "merchant-north-harbour-eu-"][random.below(4) as usize];
        let (start, steepness) = (random.below(900_000), 1 + random.below(2));
        let key = |rank: u32| Key {
            name: format!("{stem}{}", start + 7 * rank),
            weight: if is_weighted { 1 + 90_000 / (rank + 1).pow(steepness) } else { 1 },
        };
        let mut count = || [3, 4, 6, 8, 12, 16, 32, 48][random.below(8) as usize];
        let a = count();
        Self { keys: (0..keys).map(key).collect(), counts: [a, if seed.is_multiple_of(5) { a } else { count() }] }
    }

    /// 5, 25 and 5,000 keys, with and without weights.
    fn all(seeds: u64) -> impl Iterator<Item = Self> {
        let kinds = [5, 25, 5_000].into_iter().flat_map(|keys| [(keys, false), (keys, true)]);
        kinds.flat_map(move |(keys, is_weighted)| (0..seeds).map(move |seed| Self::new(seed, keys, is_weighted)))
    }

    fn is_weighted(&self) -> bool {
        self.keys[0].weight > 1
    }

    fn share(&self, key: &Key) -> f64 {
        f64::from(key.weight) / self.keys.iter().map(|key| f64::from(key.weight)).sum::<f64>()
    }

    fn partitions(&self, key: &Key) -> [u32; 2] {
        self.counts.map(|count| (murmur2(key.name.as_bytes()) & 0x7fff_ffff) % count)
    }

    /// Each partition's load, divided by the mean.
    fn skews(&self, topic: usize) -> Vec<f64> {
        let mut loads = alloc::vec![0.0; self.counts[topic] as usize];
        self.keys.iter().for_each(|key| loads[self.partitions(key)[topic] as usize] += f64::from(key.weight));
        let mean = loads.iter().sum::<f64>() / loads.len() as f64;
        loads.iter().map(|load| load / mean).collect()
    }

    fn report(&self, fields: &str) -> Report {
        let rows: Vec<_> = self.keys.iter().map(|key| format!("{},{}", key.name, key.weight)).collect();
        let [a, b] = self.counts;
        let link = format!("v1:origin=own&topics=2&join=keyed&a={a}&b={b}&a.client=java&b.client=java&{fields}");
        let (scenario, issues) = link::read(&link, Some(rows.join("\n").as_bytes()));
        assert_eq!(issues, [], "{link}");
        report(&scenario, issues)
    }

    fn describe(&self) -> String {
        format!("{} keys from {},{} on {:?}", self.keys.len(), self.keys[0].name, self.keys[0].weight, self.counts)
    }
}

fn look(report: &Report, [width, height]: [f64; 2]) -> Look {
    let labels = Voice::new(report, &Words::of(Lang::En)).labels();
    Look { height, is_traceless: true, ..Look::new(Chart::Load, width, labels) }
}

fn draw<'a>(chart: Chart, report: &Report, look: &'a Look) -> Pen<'a> {
    compose(Drawing::Full(chart), report, look)
}

/// The middle and the colour of a shape.
fn shape(mark: &Mark) -> Option<(Point, Rgb)> {
    let middle = |points: &[Point]| {
        let (x, y) = points.iter().fold((0.0, 0.0), |sum, point| (sum.0 + point.0, sum.1 + point.1));
        (x / points.len() as f64, y / points.len() as f64)
    };
    match mark {
        Mark::Rect { rect, color } | Mark::Dashes { rect, color, .. } => Some((rect.center(), *color)),
        Mark::Path { points, color, .. } | Mark::Polygon { points, color, .. } => Some((middle(points), *color)),
        Mark::Circle { center, color, .. } => Some((*center, *color)),
        Mark::Text { .. } | Mark::Heat(_) => None,
    }
}

fn texts<'a>(pen: &'a Pen) -> Vec<&'a str> {
    pen.scene
        .marks
        .iter()
        .filter_map(|mark| if let Mark::Text { text, .. } = mark { Some(&**text) } else { None })
        .collect()
}
