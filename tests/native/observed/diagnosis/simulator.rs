//! A seeded model of a consumer group, which prints what `kafka-consumer-groups --describe` would.
//!
//! Time advances in steps of 0.2 s. A consumer drains one fetch of a partition before it turns to the next, and commits
//! at its own phase of the commit interval.

use std::fmt::Write;

use copartition::rng::SplitMix64;

const STEP: f64 = 0.2;
/// The records in a fetch of 1 MiB.
const FETCH: f64 = 5_000.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Condition {
    Steady,
    /// Minutes old, with null keys in sticky batches.
    Young,
    /// Partitions were added, also to a topic that had one.
    Grown,
    /// A hot key that has stopped.
    OldSkew,
    /// Catching up after downtime.
    Recovering,
    /// Several topics with the range assignor, and no consumer to spare.
    ManyTopics,
    HungConsumer,
    PausedPartition,
    SlowConsumer,
    Overloaded,
    HotKey,
    Starved,
    ProducerPerMessage,
    NeverCommits,
    /// Several small topics with the range assignor.
    IdleByRange,
    /// With 90 to 99% of the needed capacity.
    SlightlyShort,
}
use Condition::*;

pub const HEALTHY: [Condition; 6] = [Steady, Young, Grown, OldSkew, Recovering, ManyTopics];
/// Each with the findings that name its cause.
pub const SICK: [(Condition, &[&str]); 9] = [
    (HungConsumer, &["stuck"]),
    (PausedPartition, &["stuck"]),
    (SlowConsumer, &["slow-consumer"]),
    (Overloaded, &["group-behind"]),
    (HotKey, &["hot-partition"]),
    (Starved, &["starved-partitions", "empty-partitions"]),
    (ProducerPerMessage, &["one-partition"]),
    (NeverCommits, &["never-committed"]),
    (IdleByRange, &["idle-by-assignor"]),
];

struct Random(SplitMix64);

impl Random {
    fn unit(&mut self) -> f64 {
        (f64::from(self.0.below(1 << 30)) + 0.5) / f64::from(1 << 30)
    }

    /// Uniform on a logarithmic scale.
    fn between(&mut self, low: f64, high: f64) -> f64 {
        low * (high / low).powf(self.unit())
    }

    fn below(&mut self, count: usize) -> usize {
        self.0.below(count as u32) as usize
    }

    fn poisson(&mut self, mean: f64) -> f64 {
        if mean > 30.0 {
            let normal = (-2.0 * self.unit().ln()).sqrt() * (std::f64::consts::TAU * self.unit()).cos();
            return (mean + normal * mean.sqrt()).round().max(0.0);
        }
        let (mut count, mut product) = (0.0, self.unit());
        while product > (-mean).exp() {
            count += 1.0;
            product *= self.unit();
        }
        count
    }
}

#[derive(Clone, Default)]
struct Partition {
    topic: usize,
    number: usize,
    consumer: usize,
    /// Records per second.
    rate: f64,
    end: f64,
    position: f64,
    committed: Option<f64>,
    is_paused: bool,
}

struct Consumer {
    /// Records per second.
    capacity: f64,
    next_commit: f64,
    /// The partition that it is draining, and what is left of the fetch.
    turn: usize,
    fetched: f64,
}

struct Group {
    random: Random,
    partitions: Vec<Partition>,
    consumers: Vec<Consumer>,
    commit_interval: f64,
    /// With null keys: the records in a batch, the partition that is being filled, and its room.
    sticky: Option<(f64, usize, f64)>,
    time: f64,
}

/// Two descriptions of a group, then its members. Half of the incidents have a `date` line before each description.
pub struct Incident {
    pub pastes: Vec<String>,
}

impl Incident {
    pub fn simulate(condition: Condition, seed: u64) -> Self {
        Self::with_pause(condition, seed, 0.0)
    }

    /// The descriptions are `pause` seconds further apart. That time passes in steps of a second.
    pub fn with_pause(condition: Condition, seed: u64, pause: f64) -> Self {
        let mut group = Group::new(condition, Random(SplitMix64::new(seed * 100 + condition as u64)));
        let has_dates = group.random.below(2) == 0;
        let (onset, interval) = (group.random.between(60.0, 300.0), group.random.between(30.0, 180.0));
        group.run(onset, STEP);
        let first = group.describe(has_dates);
        group.run(pause, 1.0);
        group.run(interval, STEP);
        Self { pastes: vec![first, group.describe(has_dates), group.members()] }
    }
}

impl Group {
    fn new(condition: Condition, mut random: Random) -> Self {
        let (topics, count) = match condition {
            ManyTopics | IdleByRange => (2 + random.below(5), 1 + random.below(4)),
            _ => (1, [3, 4, 6, 8, 12, 24][random.below(6)]),
        };
        let members = match condition {
            IdleByRange => count + 1 + random.below(4),
            ManyTopics => count,
            _ => 2 + random.below(count.min(8) - 1),
        };
        // Below one record a second, a minute has too few records for a fault in the traffic or the capacity to show.
        let least =
            if matches!(condition, SlowConsumer | Overloaded | SlightlyShort | HotKey | Starved) { 1.0 } else { 0.05 };
        let rate = random.between(least, 10_000.0);
        let age = if condition == Young { random.between(1.0, 600.0) } else { random.between(600.0, 2_592_000.0) };
        let mut partitions = Vec::new();
        for (topic, number) in (0..topics).flat_map(|topic| (0..count).map(move |number| (topic, number))) {
            // As the range assignor does. Keys give each partition up to a tenth more or less than the mean.
            let (each, extra) = (count / members, count % members);
            let consumer = (0..members).rfind(|member| member * each + extra.min(*member) <= number).unwrap();
            let rate = rate * random.between(0.9, 1.1);
            partitions.push(Partition {
                topic,
                number,
                consumer,
                rate,
                end: random.poisson(rate * age),
                ..Partition::default()
            });
        }
        let commit_interval = [1.0, 5.0, 5.0][random.below(3)];
        let capacity = rate * (topics * count.div_ceil(members)) as f64 * random.between(1.5, 10.0);
        let consumer = |_| Consumer { capacity, next_commit: random.unit() * commit_interval, turn: 0, fetched: 0.0 };
        let consumers = (0..members).map(consumer).collect();
        let mut group = Self { random, partitions, consumers, commit_interval, sticky: None, time: 0.0 };
        group.shape_traffic(condition, age);
        let downtime = if condition == Recovering { group.random.between(120.0, 3_600.0) } else { 0.0 };
        for partition in &mut group.partitions {
            partition.position = partition.end;
            partition.committed = Some(partition.end);
            partition.end += group.random.poisson(partition.rate * downtime);
        }
        group.break_consumers(condition);
        group
    }

    fn shape_traffic(&mut self, condition: Condition, age: f64) {
        let Self { random, partitions, .. } = self;
        let (count, chosen) = (partitions.len(), random.below(partitions.len()));
        let total: f64 = partitions.iter().map(|partition| partition.rate).sum();
        match condition {
            Young => {
                let batch = random.between(50.0, 400.0).round();
                self.sticky = Some((batch, chosen, batch));
                for partition in partitions.iter_mut() {
                    partition.end = 0.0;
                }
                self.produce(age);
            }
            Grown => {
                let (earlier, since) = ([1, count / 2, count - 1][random.below(3)], random.unit());
                for (number, partition) in partitions.iter_mut().enumerate() {
                    let history = if number < earlier { total / earlier as f64 * (1.0 - since) } else { 0.0 };
                    partition.end = random.poisson(age * (partition.rate * since + history));
                }
            }
            OldSkew => partitions[chosen].end += random.poisson(total * age * 0.5),
            HotKey | Starved => {
                let factor = if condition == HotKey { random.between(3.0, 20.0) } else { random.between(0.0001, 0.02) };
                partitions[chosen].rate *= factor;
                partitions[chosen].end = random.poisson(partitions[chosen].rate * age);
            }
            ProducerPerMessage => {
                for partition in partitions.iter_mut() {
                    (partition.rate, partition.end) = (0.0, 0.0);
                }
                (partitions[0].rate, partitions[0].end) = (total, random.poisson(total * age));
            }
            _ => {}
        }
    }

    fn break_consumers(&mut self, condition: Condition) {
        let chosen = self.random.below(self.partitions.len());
        let (victim, part) = (self.partitions[chosen].consumer, self.random.between(0.2, 0.8));
        let part = if condition == SlightlyShort { self.random.between(0.9, 0.99) } else { part };
        for (index, consumer) in self.consumers.iter_mut().enumerate() {
            let own = self.partitions.iter().filter(|partition| partition.consumer == index);
            let traffic: f64 = own.map(|partition| partition.rate).sum();
            match condition {
                Overloaded | SlightlyShort => consumer.capacity = traffic * part,
                SlowConsumer if index == victim => consumer.capacity = traffic * part,
                HungConsumer if index == victim => consumer.capacity = 0.0,
                NeverCommits => consumer.next_commit = f64::INFINITY,
                _ => {}
            }
        }
        self.partitions[chosen].is_paused = condition == PausedPartition;
        if condition == NeverCommits {
            self.partitions.iter_mut().for_each(|partition| partition.committed = None);
        }
    }

    fn produce(&mut self, seconds: f64) {
        let Some((batch, current, room)) = &mut self.sticky else {
            for partition in &mut self.partitions {
                partition.end += self.random.poisson(partition.rate * seconds);
            }
            return;
        };
        let mut records = self.random.poisson(self.partitions.iter().map(|partition| partition.rate * seconds).sum());
        while records > 0.0 {
            let written = records.min(*room);
            self.partitions[*current].end += written;
            (records, *room) = (records - written, *room - written);
            if *room <= 0.0 {
                (*current, *room) = (self.random.below(self.partitions.len()), *batch);
            }
        }
    }

    fn run(&mut self, seconds: f64, step: f64) {
        for _ in 0..(seconds / step) as u32 {
            self.time += step;
            self.produce(step);
            for (index, consumer) in self.consumers.iter_mut().enumerate() {
                let mut own: Vec<_> =
                    self.partitions.iter_mut().filter(|partition| partition.consumer == index).collect();
                consumer.drain(&mut own, step);
                if self.time >= consumer.next_commit {
                    consumer.next_commit += self.commit_interval;
                    for partition in own {
                        partition.committed = Some(partition.position.floor());
                    }
                }
            }
        }
    }

    fn describe(&self, has_date: bool) -> String {
        let seconds = self.time as u32;
        let date =
            format!("Mon Mar  2 {}:{:02}:{:02} UTC 2026\n", 10 + seconds / 3600, seconds / 60 % 60, seconds % 60);
        let mut out = if has_date { date } else { String::new() };
        out += "GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID\n";
        for Partition { topic, number, consumer, end, committed, .. } in &self.partitions {
            let [offset, lag] = [*committed, committed.map(|offset| end - offset)]
                .map(|value| value.map_or("-".into(), |value| value.to_string()));
            writeln!(
                out,
                "app topic-{topic} {number} {offset} {end} {lag} app-{consumer}-5f0c /192.0.2.1 app-{consumer}"
            )
            .unwrap();
        }
        out
    }

    fn members(&self) -> String {
        let mut out = String::from("GROUP CONSUMER-ID HOST CLIENT-ID #PARTITIONS\n");
        for index in 0..self.consumers.len() {
            let held = self.partitions.iter().filter(|partition| partition.consumer == index).count();
            writeln!(out, "app app-{index}-5f0c /192.0.2.1 app-{index} {held}").unwrap();
        }
        out
    }
}

impl Consumer {
    fn drain(&mut self, own: &mut [&mut Partition], seconds: f64) {
        let waiting =
            |partition: &Partition| if partition.is_paused { 0.0 } else { partition.end - partition.position };
        let mut budget = self.capacity * seconds;
        while budget > 1e-9 && own.iter().any(|partition| waiting(partition) > 1e-6) {
            if self.fetched <= 1e-6 {
                self.turn = (self.turn + 1) % own.len();
                self.fetched = waiting(own[self.turn]).min(FETCH);
            }
            let records = self.fetched.min(budget);
            let partition = &mut *own[self.turn];
            (partition.position, self.fetched, budget) =
                (partition.position + records, self.fetched - records, budget - records);
            if self.fetched <= 1e-6 {
                partition.position = partition.position.round();
            }
        }
    }
}
