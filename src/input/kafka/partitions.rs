//! Collects values by topic and partition, and replaces consumer ids with numbers.

use alloc::{collections::BTreeMap, vec::Vec};

use crate::observed::{
    Field, Note,
    source::{MAX_COUNT, Source},
};

/// The most values in one source, so that it fits in a link.
const MAX_CELLS: usize = 120_000;

#[derive(Default)]
pub struct Partitions<'a> {
    /// Indexes into `series`, by topic and field id, which is their order in the link.
    index: BTreeMap<(&'a str, &'a str), usize>,
    series: Vec<(Field, Vec<Option<u64>>)>,
    /// Indexes into `held`, by consumer id, which is the order that assignors use.
    consumers: BTreeMap<&'a str, usize>,
    /// The partition count that `--members` gives for each consumer.
    held: Vec<Option<u64>>,
    /// By consumer id.
    client_ids: BTreeMap<&'a str, &'a str>,
    cells: usize,
    over_limit: bool,
}

impl<'a> Partitions<'a> {
    pub fn is_empty(&self) -> bool {
        self.series.is_empty() && self.held.is_empty()
    }

    pub fn get(&self, field: Field, topic: &'a str, partition: u64) -> Option<u64> {
        *self.series[*self.index.get(&(topic, field.id()))?].1.get(usize::try_from(partition).ok()?)?
    }

    pub fn set(&mut self, field: Field, topic: &'a str, partition: u64, value: Option<u64>) {
        if partition >= MAX_COUNT as u64 || self.cells >= MAX_CELLS {
            self.over_limit = true;
            return;
        }
        let index = *self.index.entry((topic, field.id())).or_insert(self.series.len());
        if index == self.series.len() {
            self.series.push((field, Vec::new()));
        }
        let (values, partition) = (&mut self.series[index].1, partition as usize);
        if values.len() <= partition {
            self.cells += partition + 1 - values.len();
            values.resize(partition + 1, None);
        }
        values[partition] = value;
    }

    /// Registers a consumer and returns its value for the `owner` field.
    pub fn consumer(&mut self, id: &'a str, held: Option<u64>) -> u64 {
        let index = *self.consumers.entry(id).or_insert(self.held.len());
        if index == self.held.len() {
            self.held.push(None);
        }
        self.held[index] = held.or(self.held[index]);
        index as u64 + 1
    }

    pub fn set_client_id(&mut self, consumer: &'a str, client: &'a str) {
        self.client_ids.entry(consumer).or_insert(client);
    }

    /// Whether every topic has partition 0 and at least half of those up to its highest. Ids in keys rarely do.
    pub fn is_dense(&self) -> bool {
        let is_dense =
            |values: &[Option<u64>]| values[0].is_some() && values.iter().flatten().count() * 2 >= values.len();
        !self.is_empty() && self.series.iter().all(|(_, values)| is_dense(values))
    }

    pub fn finish(mut self, mut source: Source) -> Source {
        // Idle consumers come last, so that the others have the same numbers in output that omits them.
        let mut numbers = alloc::vec![0; self.held.len() + 1];
        let mut held = Vec::new();
        let mut uses = BTreeMap::<&str, usize>::new();
        self.client_ids.values().for_each(|client| *uses.entry(client).or_default() += 1);
        for idle in [false, true] {
            for (id, &index) in self.consumers.iter().filter(|(_, index)| (self.held[**index] == Some(0)) == idle) {
                let client =
                    self.client_ids.get(id).filter(|client| uses[*client] == 1 && !client.contains(char::is_control));
                source.client_ids.push(client.copied().unwrap_or_default().into());
                held.push(self.held[index]);
                numbers[index + 1] = held.len() as u64;
            }
        }
        self.over_limit |= held.len() > MAX_COUNT;
        held.truncate(MAX_COUNT);
        if held.iter().any(Option::is_some) {
            source.push(Field::PartitionsPerConsumer, "", &held);
        }
        for (&(topic, _), &index) in &self.index {
            let (field, values) = &mut self.series[index];
            if *field == Field::Owners {
                for owner in values.iter_mut().flatten() {
                    *owner = numbers[*owner as usize];
                }
            }
            source.push(*field, topic, values);
        }
        if self.over_limit {
            source.add_note(Note::SizeLimit);
        }
        source
    }
}
