//! A subset of a world as the CLI's arguments and files, and what that subset shows.

use copartition::rng::SplitMix64;

use super::world::{Producer, Serializer, Topic, World, one_in, pick};

pub const MAX_SKEW: f64 = 1.5;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Shown {
    Break(&'static str),
    /// The inputs are true and complete, and nothing is wrong.
    Healthy,
    /// The same, but they are not complete.
    PartlyHealthy,
    /// Something is wrong or stale, but the inputs need not show it.
    Open,
}

/// What the inputs have about one topic.
#[expect(clippy::struct_excessive_bools, reason = "each input is there or not")]
struct Known {
    real: Topic,
    /// What the arguments say, which may be stale.
    said: Topic,
    names_client: bool,
    names_serializer: bool,
    names_null_keys: bool,
    is_described: bool,
    /// The number of partitions whose end offsets are listed.
    offsets: u32,
    is_configured: bool,
    is_sampled: bool,
}

impl Known {
    fn shows_producer(&self) -> bool {
        self.is_configured || self.is_sampled
    }

    /// Beside a description, a shorter list of offsets is only incomplete.
    fn counts(&self) -> Vec<u32> {
        let listed = (self.offsets > 0 && !self.is_described).then_some(self.offsets);
        let shown = (self.is_described || self.is_sampled).then_some(self.real.count);
        [shown, listed, Some(self.said.count)].into_iter().flatten().collect()
    }

    /// A library's name stands for its default partitioner, unless that library's configuration sets another.
    fn producers(&self) -> Vec<Producer> {
        let (library, _) = self.said.producer.library();
        let is_named = self.names_client && !(self.is_configured && library == self.real.producer.library().0);
        [is_named.then_some(library), self.shows_producer().then_some(self.real.producer)]
            .into_iter()
            .flatten()
            .collect()
    }

    /// Only Java's configuration has a serializer.
    fn serializers(&self) -> Vec<Serializer> {
        let is_shown = self.is_sampled || (self.is_configured && self.real.producer.library().0 == Producer::Java);
        [self.names_serializer.then_some(self.said.serializer), is_shown.then_some(self.real.serializer)]
            .into_iter()
            .flatten()
            .collect()
    }

    fn is_true(&self) -> bool {
        self.counts().iter().all(|count| *count == self.real.count)
            && [0, self.real.count].contains(&self.offsets)
            && self.producers().iter().all(|producer| *producer == self.real.producer)
            && self.serializers().iter().all(|serializer| *serializer == self.real.serializer)
            && (self.real.serializer == Serializer::Text || !self.serializers().is_empty())
    }

    fn shows_load(&self) -> bool {
        self.is_sampled || self.offsets == self.real.count
    }
}

pub struct Inputs(Vec<Known>);

impl Inputs {
    pub fn new(world: &World, random: &mut SplitMix64) -> Self {
        // Files are one per topic, in order, so only the first topics can have one.
        let mut some = || pick(random, &[0, 0, world.topics.len(), world.topics.len(), 1, 2]);
        let [described, listed, configured, sampled] = [some(), some(), some(), some()];
        let (is_stale, names_clients) = (!one_in(random, 3), !one_in(random, 3));
        let known = |(index, real): (usize, &Topic)| Known {
            real: *real,
            said: if is_stale { world.before } else { *real },
            names_client: names_clients || one_in(random, 4),
            names_serializer: one_in(random, if real.serializer == Serializer::Long { 2 } else { 8 }),
            names_null_keys: real.has_null_keys && index >= sampled && one_in(random, 2),
            is_described: index < described,
            offsets: if index < listed { real.count - u32::from(one_in(random, 15)) } else { 0 },
            is_configured: index < configured,
            is_sampled: index < sampled,
        };
        Self(world.topics.iter().enumerate().map(known).collect())
    }

    fn all<T>(&self, values: fn(&Known) -> Vec<T>) -> Vec<T> {
        self.0.iter().flat_map(values).collect()
    }

    pub fn about_join(&self) -> Shown {
        let (counts, producers, serializers) =
            (self.all(Known::counts), self.all(Known::producers), self.all(Known::serializers));
        let first = self.0[0].real;
        let is_healthy = |Known { real, .. }: &Known| {
            (real.count, real.serializer) == (first.count, first.serializer)
                && real.producer.agrees(first.producer)
                && real.producer != Producer::JavaCustom
                && !real.has_null_keys
        };
        if counts.iter().any(|count| *count != counts[0]) {
            Shown::Break("different partition counts")
        } else if producers.iter().any(|producer| !producer.agrees(producers[0])) {
            Shown::Break("different partitioners")
        } else if serializers.iter().any(|serializer| *serializer != serializers[0]) {
            Shown::Break("different serializers")
        } else if self.0.iter().any(|topic| topic.real.has_null_keys && (topic.is_sampled || topic.names_null_keys)) {
            Shown::Break("null keys")
        } else if !self.0.iter().all(|topic| is_healthy(topic) && topic.is_true()) {
            Shown::Open
        } else if self.0.iter().all(|topic| !topic.producers().is_empty()) {
            Shown::Healthy
        } else {
            Shown::PartlyHealthy
        }
    }

    pub fn about_load(&self) -> Shown {
        if self.0.iter().any(|topic| topic.shows_load() && topic.real.skew() > MAX_SKEW) {
            Shown::Break("a hot partition")
        } else if self.0.iter().any(|topic| !topic.is_sampled && (1..topic.said.count).contains(&topic.offsets)) {
            Shown::Break("partitions without offsets")
        } else if !self.0.iter().all(|topic| {
            topic.real.skew() <= MAX_SKEW && topic.is_true() && topic.real.producer != Producer::JavaCustom
        }) {
            Shown::Open
        } else if self.0.iter().all(Known::shows_load) {
            Shown::Healthy
        } else if self.0.iter().any(|topic| topic.is_sampled && topic.real.has_hot_key) {
            // The first sample's keys stand in for those of the other topics.
            Shown::Open
        } else {
            Shown::PartlyHealthy
        }
    }

    /// A blue sign needs more than a limit does: a clearly even load, and records that have keys and are placed by them.
    pub fn about_even_load(&self) -> Shown {
        let is_even = |Known { real, .. }: &Known| {
            real.skew() < 1.2 && !real.has_null_keys && real.producer.agrees(real.producer)
        };
        match self.about_load() {
            Shown::Healthy | Shown::PartlyHealthy if !self.0.iter().all(is_even) => Shown::Open,
            shown => shown,
        }
    }

    /// The arguments, and the name and text of each file.
    pub fn write(&self, random: &mut SplitMix64) -> (String, Vec<(String, String)>) {
        let (mut topics, mut arguments, mut files) = (Vec::new(), Vec::new(), Vec::new());
        let (mut description, mut offsets) = (String::new(), String::new());
        let shares_client = self
            .0
            .iter()
            .all(|topic| topic.names_client && topic.said.producer.library() == self.0[0].said.producer.library());
        let has_flag = shares_client && one_in(random, 2);
        arguments.extend(has_flag.then(|| format!("--client {}", self.0[0].said.producer.library().1)));
        for (topic, id) in self.0.iter().zip(["a", "b", "t3", "t4"]) {
            let Known { real: real @ Topic { name, count, .. }, said, .. } = topic;
            let client =
                if topic.names_client && !has_flag { format!(":{}", said.producer.library().1) } else { String::new() };
            topics.push(format!("{name}:{}{client}", said.count));
            let format = if said.serializer == Serializer::Long { "long" } else { "text" };
            arguments.extend(topic.names_serializer.then(|| format!("--set {id}.format={format}")));
            arguments.extend(topic.names_null_keys.then(|| format!("--set {id}.null=20")));
            if topic.is_described {
                description += &format!("Topic: {name}\tPartitionCount: {count}\tReplicationFactor: 3\tConfigs: \n");
            }
            offsets.extend(
                (0..topic.offsets).zip(real.load()).map(|(partition, end)| format!("{name}:{partition}:{end}\n")),
            );
            files.extend(topic.is_configured.then(|| (format!("{name}.conf"), configuration(real, random))));
            files.extend(topic.is_sampled.then(|| (format!("{name}.tsv"), sample(real))));
        }
        for (name, text) in [("topics.txt", description), ("offsets.txt", offsets)] {
            if !text.is_empty() {
                files.insert(random.below(files.len() as u32 + 1) as usize, (name.into(), text));
            }
        }
        ([topics, arguments].concat().join(" "), files)
    }
}

/// All records, as kcat prints them with `%K\t%k\t%p\t%o\t%T`. A number is shown deserialized.
fn sample(topic: &Topic) -> String {
    let mut ends = vec![0; topic.count as usize];
    let line = |(time, record): (u64, &super::world::Record)| {
        let key = record.key.map_or_default(|key| key.to_string());
        let length = if record.key.is_some() { key.len() as i32 } else { -1 };
        ends[record.partition as usize] += 1;
        format!("{length}\t{key}\t{}\t{}\t{time}\n", record.partition, ends[record.partition as usize] - 1)
    };
    (1_790_000_000_000..).zip(&topic.records()).map(line).collect()
}

fn configuration(topic: &Topic, random: &mut SplitMix64) -> String {
    let class = if topic.serializer == Serializer::Long { "Long" } else { "String" };
    let serializer = format!("org.apache.kafka.common.serialization.{class}Serializer");
    let setting = match topic.producer {
        Producer::Sarama => return "config := sarama.NewConfig()\nconfig.Producer.Return.Successes = true\n".into(),
        Producer::Librdkafka => return "bootstrap.servers=kafka:9092\npartitioner=consistent_random\n".into(),
        Producer::LibrdkafkaMurmur2 => return "bootstrap.servers=kafka:9092\npartitioner=murmur2_random\n".into(),
        Producer::Java => {
            one_in(random, 2).then(|| ("partitioner.ignore.keys", pick(random, &["false", "False", "FALSE"])))
        }
        Producer::JavaIgnoringKeys => Some(("partitioner.ignore.keys", pick(random, &["true", "True", "TRUE"]))),
        Producer::JavaRoundRobin => {
            Some(("partitioner.class", "org.apache.kafka.clients.producer.RoundRobinPartitioner"))
        }
        Producer::JavaCustom => Some(("partitioner.class", pick(random, &["com.example.ByTenant", "${PARTITIONER}"]))),
    };
    let mut entries = vec![("bootstrap.servers", "kafka:9092"), ("acks", "all"), ("key.serializer", &serializer)];
    entries.extend(setting);
    let start = random.below(entries.len() as u32) as usize;
    entries.rotate_left(start);
    let line_end = pick(random, &["\n", "\n", "\r\n", "\r"]);
    entries.iter().map(|(name, value)| property(name, value, random)).collect::<String>().replace('\n', line_end)
}

/// An entry in any spelling that `java.util.Properties` reads.
fn property(name: &str, value: &str, random: &mut SplitMix64) -> String {
    let before = pick(
        random,
        &["", "", "", "  ", "\n", "# Set by the platform team\n", "! partitioner.class=com.example.Old \\\n"],
    );
    let separator = pick(random, &["=", "=", " = ", ":", ": ", " ", "\t", "=\\\n    ", " \\\n  "]);
    let value = match random.below(8) {
        0 => value.replace(':', "\\:"),
        1 => value.replacen('.', "\\u002e", 1),
        2 => format!("{}\\\n    {}", &value[..2], &value[2..]),
        _ => value.into(),
    };
    format!("{before}{name}{separator}{value}\n")
}
