//! Which client wrote the records that were seen: every rule of the catalog is held against where they really stand.
//!
//! A key counts once for each partition in which it was seen, however many records it has there: a hundred records of one key say no
//! more than one of them. Records without a key, or with an empty one, say nothing about a rule and are counted apart.

use alloc::{borrow::ToOwned, collections::BTreeMap, rc::Rc, string::String, vec::Vec};

use serde::Serialize;

use super::{AlignmentReport, ConsumersReport, Verdict, label, verdict};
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

/// What was seen of both topics, and what it proves.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Evidence {
    /// Who wrote topic A; `null` where none of its records was seen.
    pub a: Option<Found>,
    /// Who wrote topic B.
    pub b: Option<Found>,
    /// What a join finds today, where records of both topics were seen.
    pub join: Option<JoinSeen>,
    /// What the verdict is once the topics are set to what was found; `null` where nobody was named.
    pub verdict: Option<Verdict>,
    /// What may be the cause where keys are missing in a join; empty unless the panel is open and nothing was seen.
    pub causes: Vec<Cause>,
}

/// Who wrote a topic.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Found {
    /// How many records with a key were seen.
    pub observed: u32,
    /// How many different pairs of key and partition they make.
    pub keys: u32,
    /// How many records without a key, or with an empty one, were seen beside them.
    pub no_key: u32,
    /// What wrote them, best first: first those that are [certain](Candidate::certain), by how many records they explain of what is left;
    /// then others, to compare with.
    pub candidates: Vec<Candidate>,
    /// How many records none of the certain ones explains; where none is, how many the first candidate does not.
    pub unexplained: u32,
    /// Those records, [`MAX_ROWS`](super::MAX_ROWS) pairs of key and partition at most; empty where no candidate is certain.
    pub misfits: Vec<Misfit>,
    /// How many of the rules that were tried fit every record, those that the seen keys do not tell apart counted once.
    pub fitting: u32,
    /// Where the heaviest keys were seen, for the list beside the picture; empty unless the panel is open.
    pub places: Vec<KeySeen>,
    /// How many rules were tried: hashes with their sign steps × key formats × partition counts.
    pub tried: u32,
    /// How many records a wrong rule explains on average.
    pub by_chance: f64,
    /// How many more different keys could make a client certain; 0 where one is, or where more would not help.
    pub more_keys: u32,
    /// How many records stand in the partition where the other topic has their key, as it is set or was found; `null` where that
    /// cannot be worked out.
    pub together: Option<u32>,
    /// The picture of it: where the first candidate, and then the other topic, has the keys that were seen; empty unless the panel is open,
    /// and with too many partitions or records to draw.
    pub against: Vec<Against>,
    /// How much each of the certain candidates explains in the course of time; `null` unless there are several, and times are known.
    pub course: Option<Course>,
    /// A key that tells apart what the seen ones cannot; `null` where there is nothing to tell apart, or no such key was found.
    pub telling: Option<Telling>,
    /// The partitions that the records come from.
    pub coverage: Coverage,
}

/// A client that may have written records.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Candidate {
    /// Its id; the one that the topic is set to, where that fits as well.
    pub client: String,
    /// The id of the key format.
    pub format: &'static str,
    /// How many partitions the topic had for it.
    pub partitions: u32,
    /// How many records are where it puts them.
    pub explained: u32,
    /// Its part of the records, 0 to 1, where several are certain: what it explains by chance is taken out.
    pub share: Option<f64>,
    /// Whether chance, over all that was tried, brings such a fit less than once in 1,000 times.
    pub certain: bool,
    /// Whether the other topic has each key in the partition where this one puts it.
    pub as_other: bool,
    /// The rows of the catalog that the seen keys do not tell from it, itself among them.
    pub alike: Vec<&'static str>,
    /// Where its records begin; `null` unless another one wrote before it.
    pub from: Option<Moment>,
    /// Where its records end; `null` unless another one took its place.
    pub to: Option<Moment>,
}

/// Records that nobody who was found can have written.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Misfit {
    /// The key so that it can be shown, see [`label()`].
    pub key: String,
    /// Where it was seen.
    pub partition: u32,
    /// How many records it has there.
    pub records: u32,
    /// Their first time in milliseconds since 1970; `null` where it is not known.
    pub time: Option<f64>,
    /// Where each of the certain candidates puts it.
    pub expected: Vec<Option<u32>>,
}

/// What a join of two topics finds of the keys that were seen in both.
#[derive(Clone, Copy, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct JoinSeen {
    /// Keys that were seen in both topics.
    pub keys: u32,
    /// Those of them that were never seen in the same partition.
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
    alignment: &AlignmentReport,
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
    let verdict = taken.filter(|_| !scenario.single).map(|taken| verdict::report(&taken, alignment, consumers, budget));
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
    /// The current producer: of several, the one that took over, or else the one with the most records. `None` if none is certain.
    pub fn now(&self) -> Option<&Candidate> {
        let mut certain = self.candidates.iter().filter(|one| one.certain);
        certain.clone().find(|one| one.from.is_some()).or_else(|| certain.next())
    }

    /// Those that are certain.
    pub(crate) fn writers(&self) -> impl Iterator<Item = &Candidate> {
        self.candidates.iter().filter(|one| one.certain)
    }
}
