//! Identifies a topic's producer by testing the catalog's partitioners against the partitions of observed records.
//!
//! *Observed* records are those read from a real topic together with their partition ([`Scenario::seen`]). A [`Candidate`] *explains* a
//! record if it computes the partition in which the record was observed, and is *certain* if that fit is too good to be chance. As
//! evidence, a key counts once per partition, however many records it has there. Records with a null or empty key are counted separately.

use alloc::{borrow::ToOwned, collections::BTreeMap, rc::Rc, string::String, vec::Vec};

use serde::Serialize;

use super::{ConsumersReport, Verdict, label, verdict};
use crate::{
    cache::{Budget, Job, Sliced},
    key::Format,
    order::OrderBy,
    partitioner::PartitionCount,
    scenario::{Client, Scenario, Seen, Table, Topic, TopicId},
};

pub(super) mod causes;
mod chance;
mod course;
mod coverage;
mod picture;
mod rules;
mod tell;
mod when;
mod work;

pub use causes::Cause;
pub use course::{Course, Slice};
pub use coverage::Coverage;
pub use picture::{Against, Flow, KeySeen};
pub use tell::{Telling, TellingPlace};
pub use when::{Moment, PartitionOffset};

use picture::{against, key_places, mark_alike};
use rules::Tried;
use work::{Fits, Pass};

/// The producers of topics A and B, identified from *observed* records: keys with the partition in which they were actually found
/// ([`Scenario::seen`]).
#[doc(alias = "producer identification")]
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Evidence {
    /// The producers identified for topic A; `None` if it has no observed records.
    pub a: Option<Found>,
    /// The producers identified for topic B; `None` if it has no observed records.
    pub b: Option<Found>,
    /// How many of the keys observed in both topics a join would miss. `None` unless both have observed records, or if one has more than
    /// 200,000 distinct pairs of key and partition.
    pub join: Option<JoinSeen>,
    /// The co-partitioning verdict with the identified clients, key formats and partition counts in place of the configured ones; `None`
    /// with one topic, or if no producer was identified.
    pub verdict: Option<Verdict>,
    /// Possible causes of missing join results, smallest loss first. Empty unless the [Producer panel](crate::scenario::Panel::Producer) is
    /// selected and there are two topics to compare, neither with observed records.
    pub causes: Vec<Cause>,
}

/// The result of identifying one topic's producers from the partitions in which its records were observed.
///
/// A [`Candidate`] *explains* a record if it computes that partition. Start with [`now`](Self::now), the current producer.
#[doc(alias = "identification")]
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Found {
    /// The number of observed records with a non-empty key.
    pub observed: u32,
    /// The number of distinct pairs of key and partition among the `observed` records.
    pub keys: u32,
    /// The number of observed records with a null or empty key.
    pub no_key: u32,
    /// The possible producers, best first.
    ///
    /// Up to three [certain](Candidate::certain) ones come first, each the best fit for the records that those before it do not explain. Up
    /// to eight others follow for comparison.
    pub candidates: Vec<Candidate>,
    /// The number of `observed` records that are not in the partition that any [certain](Candidate::certain) candidate computes. If none is
    /// certain, those that the first candidate does not explain.
    pub unexplained: u32,
    /// The `unexplained` records, as at most [`MAX_ROWS`](super::MAX_ROWS) pairs of key and partition; empty if no candidate is
    /// [certain](Candidate::certain).
    pub misfits: Vec<Misfit>,
    /// How many of the `tried` combinations compute the observed partition of every key, in a sample of at most 512 keys. Partitioners that
    /// those keys cannot distinguish count once.
    pub fitting: u32,
    /// The observed partitions of the scenario's 50 keys with the most traffic, sorted by id. Keys that were not observed are omitted.
    ///
    /// Empty unless the [Producer panel](crate::scenario::Panel::Producer) is selected, and if there are more than 20,000 pairs of key and
    /// partition.
    pub places: Vec<KeySeen>,
    /// The number of combinations tested: partitioners × key formats × partition counts.
    pub tried: u32,
    /// The number of `observed` records that a wrong partitioner would put in the right partition by chance, on average. It is the baseline
    /// for [`Candidate::explained`].
    pub by_chance: f64,
    /// The number of additional distinct keys that could make a candidate [certain](Candidate::certain); 0 if one already is, or if more
    /// would not help.
    pub more_keys: u32,
    /// The number of `observed` records whose partition equals the one computed for their key in the other topic.
    ///
    /// The other topic's identified producer is used if there is one, otherwise its settings. `None` with one topic, or if the other topic
    /// does not hash keys, has a key pattern or has unequal hash ranges.
    pub together: Option<u32>,
    /// Chart data that compares the observed partitions with those that the first candidate computes, and then with those of the other
    /// topic's producer.
    ///
    /// Empty unless the [Producer panel](crate::scenario::Panel::Producer) is selected, and above 20,000 pairs of key and partition. A
    /// comparison with more than 24 partitions is omitted.
    pub against: Vec<Against>,
    /// The records that each [certain](Candidate::certain) candidate explains over time; `None` unless several are certain and timestamps
    /// are known.
    pub course: Option<Course>,
    /// A key that would distinguish the remaining candidates; `None` if none is needed or none was found.
    pub telling: Option<Telling>,
    /// How many partitions the records come from, and the partition count that they imply.
    pub coverage: Coverage,
}

/// A possible producer of observed records: a client, a key format and a partition count.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Candidate {
    /// The client's id in the [catalog](crate::partitioner::catalog). The topic's configured client is preferred if it fits equally well.
    pub client: String,
    /// The [id of the key format](crate::key::Format::id) with which it serializes keys.
    pub format: &'static str,
    /// The partition count with which it produced the records. It can differ from the configured one, as after an increase.
    pub partitions: u32,
    /// How many of the [`Found::observed`] records are in the partition that this candidate computes for their key.
    pub explained: u32,
    /// Its share of the records that only one `certain` candidate explains, 0 to 1; `None` unless it is one of several certain candidates.
    pub share: Option<f64>,
    /// Whether it is identified as a producer: the probability of such a fit by chance, over all tested combinations, is below 1 in 1,000.
    /// If false, it is listed only for comparison.
    pub certain: bool,
    /// Whether its partitioner, key format and partition count agree with those of the other topic of the pair A and B; false with one
    /// topic.
    pub as_other: bool,
    /// The catalog ids of the partitioners that the observed keys cannot distinguish from this one, including its own.
    pub alike: Vec<&'static str>,
    /// The position of its first record after it replaced another producer; `None` if it replaced none. A replacement is detected only
    /// between exactly two `certain` candidates.
    pub from: Option<Moment>,
    /// The position of its last record before another producer replaced it; `None` if no replacement was detected.
    pub to: Option<Moment>,
}

/// The records of one key that were found in a partition that no identified producer computes for that key.
#[doc(alias = "unexplained")]
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Misfit {
    /// The key's [`label()`].
    pub key: String,
    /// The partition in which the records were found.
    pub partition: u32,
    /// The number of records of this key in that partition.
    pub records: u32,
    /// Their first timestamp, in milliseconds since the Unix epoch; `None` if unknown.
    pub time: Option<f64>,
    /// The partition that each [certain](Candidate::certain) candidate computes for the key, in the order of [`Found::candidates`]; `None`
    /// if it computes none.
    pub expected: Vec<Option<u32>>,
}

/// How many keys a join would miss, judged by the partitions in which their records were actually found in topics A and B.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct JoinSeen {
    /// The number of distinct keys that have records in both topics.
    pub keys: u32,
    /// How many of `keys` were never found under the same partition number in both topics. A join misses those.
    pub apart: u32,
}

/// So many candidates are listed beside those that are certain.
const OTHERS: usize = 8;
/// Each of them is held against all keys, so past so many pairs of key and partition there are fewer, and past [`MANY`] none.
const SEVERAL: usize = 20_000;
const MANY: usize = 200_000;

/// What the observed records prove, without the Producer panel's [details](add_details).
pub(super) fn report(
    scenario: &Scenario,
    [mut a, mut b]: [Option<Found>; 2],
    consumers: &ConsumersReport,
    listed: usize,
    budget: &Budget,
) -> Sliced<Evidence> {
    let taken = taken(scenario, [a.as_ref(), b.as_ref()]);
    let written = taken.as_ref().unwrap_or(scenario);
    for (found, id) in [(&mut a, TopicId::A), (&mut b, TopicId::B)] {
        let Some(found) = found else { continue };
        found.misfits.truncate(listed);
        if let Some(other) = written.topic(id.other()).and_then(Tried::of) {
            found.together = Some(Fits { seen: &scenario.seen[id.index()], budget }.pass(other)?.records);
        }
        mark_alike(written, id, &mut found.candidates);
    }
    let all_match = [&a, &b].into_iter().flatten().all(|found| found.together == Some(found.observed));
    let verdict = taken.filter(|_| !scenario.single).map(|taken| {
        // The assignment was computed for the configured topics.
        let is_as_configured = taken.a == scenario.a && taken.b == scenario.b;
        verdict::report(&taken, all_match, is_as_configured.then_some(consumers), budget)
    });
    let [seen_a, seen_b] = &scenario.seen;
    Ok(Evidence { verdict: verdict.transpose()?, join: join(seen_a, seen_b), causes: Vec::new(), a, b })
}

/// Adds the charts of the records.
pub(super) fn add_details(scenario: &Scenario, Evidence { a, b, .. }: &mut Evidence) {
    let taken = taken(scenario, [a.as_ref(), b.as_ref()]);
    for (found, id) in [(a, TopicId::A), (b, TopicId::B)] {
        let Some(found) = found else { continue };
        found.against = against(taken.as_ref().unwrap_or(scenario), id, found);
        found.places = key_places(scenario, id);
    }
}

/// Identifies the producers of both topics; `None` without observed records.
pub(super) fn identify(scenario: &Scenario, budget: &Budget) -> Sliced<[Option<Found>; 2]> {
    Ok([found(scenario, TopicId::A, budget)?, found(scenario, TopicId::B, budget)?])
}

fn found(scenario: &Scenario, id: TopicId, budget: &Budget) -> Sliced<Option<Found>> {
    static IDENTIFY: Job<(PartitionCount, u32, Client, Format, Rc<Table>), Found> = Job::new(1);
    let (seen, topic) = (&scenario.seen[id.index()], scenario.side(id));
    if seen.is_empty() {
        return Ok(None);
    }
    let key = (topic.partitions, topic.schema, topic.client.clone(), topic.format, Rc::clone(&scenario.data));
    let identify = || work_out(&Fits { seen, budget }, scenario, topic);
    Ok(Some(Found::clone(&*IDENTIFY.once((seen.table().cache(), key), budget, seen.len(), identify)?)))
}

fn work_out(fits: &Fits, scenario: &Scenario, topic: &Topic) -> Sliced<Found> {
    let seen = fits.seen;
    let counted = fits.counted()?;
    let ([observed, no_key], rows) = (counted.records, &counted.rows);
    let mut found =
        Found { observed, no_key, keys: rows.len() as u32, coverage: counted.coverage.clone(), ..Found::default() };
    if rows.is_empty() {
        return Ok(found);
    }
    let writers = fits.writers(topic)?;
    let first = fits.screen(rows, &[], topic)?;
    found.tried = first.tried.iter().sum();
    found.fitting = first.fitting_all();
    let best = first.scores.first();
    found.by_chance = best.map_or(0.0, |best| best.chance * f64::from(found.observed));
    let mut listed: Vec<(work::Writer, bool)> = writers.iter().map(|writer| (writer.clone(), true)).collect();
    if seen.len() <= MANY {
        let most = if seen.len() <= SEVERAL { OTHERS } else { 2 };
        let others = if writers.is_empty() { first.fitting(most) } else { first.others(&writers, most) };
        listed.extend(others.into_iter().map(|other| (other, false)));
    }
    let key = rows.first().and_then(|row| seen.place(*row as usize)).map(|(key, _)| key).unwrap_or_default();
    let own = Tried::of(topic);
    for (writer, certain) in listed {
        let alike: Vec<_> = writer.alike.iter().flat_map(|tried| tried.clients(key)).collect();
        let Some(first) = alike.first() else { continue };
        let is_own = own.is_some_and(|own| {
            let same = |tried: &Tried| tried.rule.agrees(&own.rule);
            (own.format, own.count) == (writer.tried.format, writer.tried.count) && writer.alike.iter().any(same)
        });
        found.candidates.push(Candidate {
            client: if is_own { topic.client.id() } else { first }.to_owned(),
            format: writer.tried.format.id(),
            partitions: writer.tried.count.get(),
            explained: fits.pass(writer.tried)?.records,
            share: None,
            certain,
            as_other: false,
            alike,
            from: None,
            to: None,
        });
    }
    // Those who are certain stay in their order.
    let certain = writers.len().min(found.candidates.len());
    if certain > 0 {
        found.candidates[certain..].order_by_key(|one| core::cmp::Reverse(one.explained));
    }
    let passes: Vec<Rc<Pass>> = writers.iter().map(|writer| fits.pass(writer.tried)).collect::<Result<_, _>>()?;
    if writers.is_empty() {
        found.unexplained = found.observed - found.candidates.first().map_or(0, |best| best.explained);
        found.more_keys = first.more_keys();
    } else {
        misfits(&mut found, seen, &writers, &passes);
    }
    if passes.len() > 1 {
        part(&mut found.candidates, seen, &passes);
        found.course = course::of(seen, &passes);
    }
    let identified =
        found.writers().map(|writer| writer.partitions).max().filter(|count| *count >= found.coverage.least_count);
    found.coverage.count = rules::largest_count(seen, rows, topic.format, found.coverage.least_count).or(identified);
    found.telling = telling(&writers, &first, scenario, seen);
    Ok(found)
}

/// Lists the records that none of the writers explains.
fn misfits(found: &mut Found, seen: &Seen, writers: &[work::Writer], passes: &[Rc<Pass>]) {
    for row in (0..seen.len()).filter(|row| !passes.iter().any(|pass| pass.fits(*row))) {
        let Some(one) = seen.at(row) else { continue };
        let Some(key) = one.key.filter(|key| !key.is_empty()) else { continue };
        found.unexplained = found.unexplained.saturating_add(one.records);
        if found.misfits.len() < super::MAX_ROWS {
            found.misfits.push(Misfit {
                key: label(key),
                partition: one.partition,
                records: one.records,
                time: one.times.map(|times| times[0] as f64),
                expected: writers.iter().map(|writer| writer.tried.place(key)).collect(),
            });
        }
    }
}

/// Gives several writers their shares, and two of them the place where one took over from the other.
fn part(candidates: &mut [Candidate], seen: &Seen, passes: &[Rc<Pass>]) {
    let mut alone = alloc::vec![0_u64; passes.len()];
    let (mut times, mut offsets) = (Vec::new(), BTreeMap::<u32, Vec<when::Span>>::new());
    for (row, one) in (0..seen.len()).filter_map(|row| Some((row, seen.at(row)?))) {
        // What several of them would have put there says nothing.
        let mut fitting = passes.iter().enumerate().filter(|(_, pass)| pass.fits(row)).map(|(at, _)| at);
        let (Some(at), None) = (fitting.next(), fitting.next()) else { continue };
        if let Some(alone) = alone.get_mut(at) {
            *alone += u64::from(one.records);
        }
        if let Some(span) = one.times {
            times.push((span, at > 0));
        }
        if let Some(span) = one.offsets {
            offsets.entry(one.partition).or_default().push((span, at > 0));
        }
    }
    let all: u64 = alone.iter().sum();
    for (candidate, alone) in candidates.iter_mut().zip(&alone) {
        candidate.share = super::share(*alone, all);
    }
    let [one, other, ..] = candidates else { return };
    if passes.len() != 2 {
        return;
    }
    let turned = |spans: &Vec<when::Span>| spans.iter().map(|(span, second)| (*span, !second)).collect::<Vec<_>>();
    if let Some([last, first]) = when::change(&times, &offsets) {
        (one.to, other.from) = (Some(last), Some(first));
    } else if let Some([last, first]) =
        when::change(&turned(&times), &offsets.iter().map(|(partition, spans)| (*partition, turned(spans))).collect())
    {
        (other.to, one.from) = (Some(last), Some(first));
    }
}

/// The next key to look up.
fn telling(writers: &[work::Writer], first: &work::Screened, scenario: &Scenario, seen: &Seen) -> Option<Telling> {
    let is_seen = |key: &[u8]| seen.iter().any(|one| one.key == Some(key));
    let of = |writer: &work::Writer| {
        writer.alike.iter().filter_map(|tried| Some((*tried.clients(b"1").first()?, *tried))).collect::<Vec<_>>()
    };
    let rules: Vec<_> = match writers {
        [] if first.is_few() => first.fitting_every_key(OTHERS).iter().flat_map(of).collect(),
        [writer, ..] if writer.alike.len() > 1 => of(writer),
        _ => return None,
    };
    (seen.len() <= super::MANY).then(|| tell::telling(&rules, scenario, &is_seen)).flatten()
}

/// The scenario with its topics set to what was found; `None` where nobody was named.
fn taken(scenario: &Scenario, found: [Option<&Found>; 2]) -> Option<Scenario> {
    let mut taken = scenario.clone();
    let mut any = false;
    for (topic, found) in [&mut taken.a, &mut taken.b].into_iter().zip(found) {
        let Some(now) = found.and_then(Found::now) else { continue };
        any = true;
        topic.client = Client::from_id(&now.client).unwrap_or_default();
        topic.format = Format::from_id(now.format, topic.schema).unwrap_or_default();
        topic.partitions = PartitionCount::new(now.partitions).unwrap_or(topic.partitions);
    }
    any.then_some(taken)
}

/// What the keys have in common that were seen in both topics.
fn join(a: &Seen, b: &Seen) -> Option<JoinSeen> {
    if a.is_empty() || b.is_empty() || a.len().max(b.len()) > MANY {
        return None;
    }
    let mut keys: BTreeMap<&[u8], (Vec<u32>, Option<bool>)> = BTreeMap::new();
    for (key, partition) in (0..a.len()).filter_map(|row| a.place(row)) {
        keys.entry(key).or_default().0.push(partition);
    }
    for (key, partition) in (0..b.len()).filter_map(|row| b.place(row)) {
        if let Some((places, meets)) = keys.get_mut(key) {
            *meets = Some(meets.unwrap_or(false) || places.contains(&partition));
        }
    }
    let both = || keys.values().filter_map(|(_, meets)| *meets);
    Some(JoinSeen { keys: both().count() as u32, apart: both().filter(|meets| !meets).count() as u32 })
}

impl Found {
    /// The current producer: of the [certain](Candidate::certain) candidates, the one that replaced another, or else the best fit. `None`
    /// if none is certain.
    pub fn now(&self) -> Option<&Candidate> {
        let mut certain = self.candidates.iter().filter(|one| one.certain);
        certain.clone().find(|one| one.from.is_some()).or_else(|| certain.next())
    }

    /// Those that are certain.
    pub(crate) fn writers(&self) -> impl Iterator<Item = &Candidate> {
        self.candidates.iter().filter(|one| one.certain)
    }
}
