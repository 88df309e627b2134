//! Two to four topics with their producers and records. Only the routing core places the records; no report judges them.

use copartition::partitioner::{PartitionCount, Placement, catalog::resolve};
use copartition::rng::SplitMix64;

const NAMES: [&str; 4] = ["orders", "payments", "refunds", "accounts"];
const COUNTS: [u32; 4] = [3, 4, 6, 8];
const KEYS: u64 = 1_501;

pub fn pick<T: Copy>(random: &mut SplitMix64, values: &[T]) -> T {
    values[random.below(values.len() as u32) as usize]
}

pub fn one_in(random: &mut SplitMix64, chances: u32) -> bool {
    random.below(chances) == 0
}

/// A library with its partitioner setting.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Producer {
    Java,
    JavaRoundRobin,
    JavaIgnoringKeys,
    JavaCustom,
    Librdkafka,
    LibrdkafkaMurmur2,
    Sarama,
}

use Producer::{Java, JavaCustom, JavaIgnoringKeys, JavaRoundRobin, Librdkafka, LibrdkafkaMurmur2, Sarama};

impl Producer {
    /// The same library without any setting, and its name.
    pub const fn library(self) -> (Self, &'static str) {
        match self {
            Java | JavaRoundRobin | JavaIgnoringKeys | JavaCustom => (Java, "java"),
            Librdkafka | LibrdkafkaMurmur2 => (Librdkafka, "librdkafka"),
            Sarama => (Sarama, "sarama"),
        }
    }

    /// `None` if the key does not decide the partition.
    fn place(self, key: &[u8], count: u32) -> Option<u32> {
        let client = match self {
            Java => "java",
            Librdkafka => "librdkafka-consistent-random",
            LibrdkafkaMurmur2 => "librdkafka-murmur2-random",
            Sarama => "sarama-hash",
            JavaCustom => {
                return Some(key.iter().fold(7, |hash, byte| (hash * 131 + u32::from(*byte)) % 65_521) % count);
            }
            JavaRoundRobin | JavaIgnoringKeys => return None,
        };
        let placed = resolve(client).unwrap().place(Some(key), PartitionCount::new(count).unwrap());
        let Placement::At(partition) = placed else { panic!("{client} hashes keys") };
        Some(partition)
    }

    /// Whether both put every key in the same partition.
    pub fn agrees(self, other: Self) -> bool {
        (0..200).map(|id| format!("{id}")).all(|key| {
            let [one, other] = [self, other].map(|producer| producer.place(key.as_bytes(), 12));
            one.is_some() && one == other
        })
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Serializer {
    Text,
    Long,
}

#[derive(Clone, Copy)]
pub struct Topic {
    pub name: &'static str,
    pub count: u32,
    pub producer: Producer,
    pub serializer: Serializer,
    /// Whether a fifth of the records have no key.
    pub has_null_keys: bool,
    pub has_hot_key: bool,
}

pub struct Record {
    pub key: Option<u64>,
    pub partition: u32,
}

impl Topic {
    pub fn records(&self) -> Vec<Record> {
        let ids = (0..KEYS).map(|index| Some(48_213 + index * 7_919));
        let hot = (0..KEYS).filter(|_| self.has_hot_key).map(|_| Some(48_213));
        let nulls = (0..KEYS / 4).filter(|_| self.has_null_keys).map(|_| None);
        let place = |id: u64| match self.serializer {
            Serializer::Text => self.producer.place(id.to_string().as_bytes(), self.count),
            Serializer::Long => self.producer.place(&id.to_be_bytes(), self.count),
        };
        let record = |(turn, key): (u32, Option<u64>)| Record {
            key,
            partition: key.and_then(place).unwrap_or(turn % self.count),
        };
        (0..).zip(ids.chain(hot).chain(nulls)).map(record).collect()
    }

    /// The number of records in each partition.
    pub fn load(&self) -> Vec<u32> {
        let mut load = vec![0; self.count as usize];
        self.records().iter().for_each(|record| load[record.partition as usize] += 1);
        load
    }

    pub fn skew(&self) -> f64 {
        let load = self.load();
        f64::from(load.iter().max().unwrap() * self.count) / f64::from(load.iter().sum::<u32>())
    }
}

pub struct World {
    pub topics: Vec<Topic>,
    /// What all topics were like before any changed. A stale argument still says this.
    pub before: Topic,
}

impl World {
    pub fn new(random: &mut SplitMix64) -> Self {
        let producer = pick(random, &[Java, Java, Java, Librdkafka, Sarama]);
        let serializer = if producer == Java && one_in(random, 4) { Serializer::Long } else { Serializer::Text };
        let count = pick(random, &COUNTS);
        let before = Topic { name: "", count, producer, serializer, has_null_keys: false, has_hot_key: false };
        let mut topics: Vec<_> =
            NAMES[..2 + random.below(3) as usize].iter().map(|name| Topic { name, ..before }).collect();
        for _ in 0..random.below(3) {
            let index = random.below(topics.len() as u32) as usize;
            let topic = &mut topics[index];
            match random.below(7) {
                0 => topic.count = pick(random, &COUNTS),
                1 | 2 => {
                    let others =
                        [Java, JavaRoundRobin, JavaIgnoringKeys, JavaCustom, Librdkafka, LibrdkafkaMurmur2, Sarama];
                    topic.producer =
                        pick(random, if topic.serializer == Serializer::Long { &others[..4] } else { &others });
                }
                3 if topic.producer.library().0 == Java => {
                    topic.serializer = pick(random, &[Serializer::Text, Serializer::Long]);
                }
                4 => topic.has_null_keys = true,
                _ => topic.has_hot_key = true,
            }
        }
        Self { topics, before }
    }
}
