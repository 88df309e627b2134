//! The visible rows of the page's key list. The order of the whole list is cached, so scrolling costs only those rows.

use alloc::{rc::Rc, string::String, vec::Vec};

use serde::{Deserialize, Serialize};
use tsify::Tsify;

use super::{in_partitions, ranked, row, with_placements};
use crate::{
    cache::{Job, Resumable},
    report::{KeyRow, Pick, Placements, Report, evidence::partitions_of_keys, redis::list::slots, weight},
    scan::search::Needle,
    scenario::{Listed, Panel, Scenario, TopicId, rows, table::search::Match},
    text::{found, shorten, tagged},
};

/// The number of keys at the top of the list that each label must also differ from, so that few labels change while it scrolls.
const REFERENCE_KEYS: usize = 8;
/// The number of keys whose names decide the height of the rows.
const MEASURED_KEYS: usize = 20;
/// The columns of the separator between the two keys of a row.
const SEPARATOR_COLUMNS: usize = 2;
/// In a table of record counts, the columns before this one hold partitions.
const COUNTED_KEY_COLUMN: usize = 2;

/// Which rows of which list to return.
#[derive(Deserialize, Tsify)]
pub struct KeyQuery {
    /// Lists the keys that contain this text. It may be quoted, as in a typed line.
    pub text: String,
    /// Without a text, lists the keys of the partitions, pair or master with this [id](Pick::id). Without either, lists all keys.
    pub selection: String,
    /// The ids of the keys that precede the others in the list of all keys.
    pub first: Vec<u32>,
    /// The position of the first row.
    pub from: u32,
    /// The position after the last row.
    pub to: u32,
    /// The width of a label, in monospace columns.
    pub columns: u32,
    /// The id of a key whose position is wanted.
    #[tsify(optional)]
    pub locate: Option<u32>,
}

/// Some rows of a list, and its totals.
#[derive(Default, Serialize, Tsify)]
#[tsify(missing_as_null)]
#[serde(rename_all = "camelCase")]
pub struct KeyWindow {
    /// The rows that were asked for.
    pub rows: Vec<ListedKey>,
    /// The number of rows in the whole list.
    pub length: u32,
    /// The same without the null key.
    pub keys: u32,
    /// The id of the key that equals the text. It is the first row.
    pub known: Option<u32>,
    /// The position of the key that was to be located, if the list has it.
    pub located: Option<u32>,
    /// The highest weight in the scenario.
    pub heaviest: f64,
    /// Whether the scenario's weights differ.
    pub is_weighted: bool,
    /// The columns that suffice for three quarters of the scenario's heaviest keys.
    pub name_columns: u32,
    /// Where the text's key would go, unless it is known.
    pub draft: Option<ListedKey>,
    /// Whether the key format of every topic accepts the text's key.
    pub fits_formats: bool,
}

/// A row of the list.
#[derive(Serialize, Tsify)]
#[tsify(missing_as_null)]
pub struct ListedKey {
    /// The key and its partitions. A Redis key has its new name, if it is being renamed.
    pub row: KeyRow,
    /// The row's `key` and `keyB`, shortened.
    pub labels: Vec<Option<String>>,
    /// The part of each label that matches the query's text.
    pub matches: Vec<Option<String>>,
    /// The slot of each of its Redis keys.
    pub slots: Vec<u16>,
    /// In the Producer panel, the partitions of topics A and B in which it was observed.
    pub seen: Vec<Option<u32>>,
}

impl ListedKey {
    fn new(row: KeyRow, slots: Vec<u16>) -> Self {
        Self { row, labels: Vec::new(), matches: Vec::new(), slots, seen: Vec::new() }
    }
}

/// The rows that match a text.
#[derive(Default)]
struct Found {
    ids: Rc<Vec<u32>>,
    known: Option<u32>,
}

impl Report {
    /// The rows that a query asks for, from the keys that the [charts show](Self::shown).
    pub(crate) fn window(&self, scenario: &Scenario, query: &KeyQuery) -> KeyWindow {
        with_placements(scenario, self.change.is_some(), |placements| {
            let shown = self.shown();
            let text = unquoted(&query.text);
            let found = search(placements, &text)?;
            // A panel that needs keys ignores record counts.
            let ids = if shown.keys.rows.is_empty() {
                Rc::default()
            } else if query.text.is_empty() {
                shown.selected(placements, query)?
            } else {
                Rc::clone(&found.ids)
            };
            let (owners, redis) = (shown.known_owners(), &shown.redis.table);
            let listed_key = |id: &u32| {
                let mut row = row(placements, &owners, *id);
                let key = placements.get(*id);
                if let Some(name) =
                    key.filter(|_| scenario.listed() != Listed::Topics).and_then(|key| redis.new_name(key.key))
                {
                    row.key = Some(name);
                }
                ListedKey::new(row, key.map_or_default(|key| slots(&redis.of_listed([key.key, key.key_b]))))
            };
            let range = query.from as usize..query.to as usize;
            let mut rows: Vec<_> = ids.iter().skip(range.start).take(range.len()).map(listed_key).collect();
            if self.panel() == Panel::Producer {
                add_observed_partitions(placements.scenario, &mut rows);
            }
            let draft = shown.draft(placements.scenario, query.text.as_bytes()).filter(|_| found.known.is_none());
            let mut draft =
                draft.zip(key_of(&query.text)).map(|(row, key)| ListedKey::new(row, slots(&redis.of_new(&key))));
            let top: Vec<_> = ids.iter().take(REFERENCE_KEYS).map(listed_key).collect();
            add_labels(
                rows.iter_mut().chain(&mut draft).collect(),
                &top,
                &Needle::new(text.as_bytes()),
                query.columns as usize,
            );

            let table = placements.rows;
            let [heaviest, lightest] = [table.by_weight().first(), table.by_weight().last()]
                .map(|id| id.map_or(0, |id| table.weight(*id as usize).thousandths()));
            let has_null_key = ids.last().is_some_and(|id| placements.null_key_row == Some(*id as usize));
            Ok(KeyWindow {
                rows,
                length: ids.len() as u32,
                keys: ids.len() as u32 - u32::from(has_null_key),
                known: found.known,
                located: query.locate.and_then(|id| ids.iter().position(|other| *other == id)).map(|at| at as u32),
                heaviest: weight(heaviest),
                is_weighted: heaviest != lightest,
                name_columns: name_columns(placements),
                draft,
                fits_formats: key_of(&query.text)
                    .is_some_and(|key| scenario.topics().all(|(_, topic)| topic.serializer().bytes(&key).is_ok())),
            })
        })
    }

    /// Adds the keys with these ids to the rows that the charts show, and returns those that were not there.
    pub(crate) fn reveal(&mut self, scenario: &Scenario, ids: &[u32]) -> Vec<u32> {
        let keys = &self.shown().keys;
        let mut unlisted = ids.to_vec();
        unlisted.dedup();
        unlisted.retain(|id| keys.more > 0 && keys.rows.iter().all(|row| row.id != *id));
        if unlisted.is_empty() {
            return unlisted;
        }
        let is_change = self.change.is_some();
        with_placements(scenario, is_change, |placements| Ok(self.shown_mut().list(placements, &unlisted)))
    }

    /// Undoes [`reveal`](Self::reveal).
    pub(crate) fn conceal(&mut self, ids: &[u32]) {
        let Self { keys, redis, .. } = self.shown_mut();
        keys.rows.retain(|row| !ids.contains(&row.id));
        keys.more += ids.len() as u32;
        let listed = redis.rows.len();
        redis.rows.retain(|row| !ids.contains(&row.id));
        redis.more += (listed - redis.rows.len()) as u32;
    }

    fn shown_mut(&mut self) -> &mut Self {
        match self {
            Self { change: Some(change), .. } => &mut change.before_and_after,
            _ => self,
        }
    }

    /// The rows of the query's selection, or all rows.
    fn selected(&self, placements: &Placements, query: &KeyQuery) -> Resumable<Rc<Vec<u32>>> {
        static ALL: Job<Vec<u32>, Vec<u32>> = Job::with_cache_size(1);
        let Placements { rows, budget, null_key_row, .. } = *placements;
        match Pick::from_id(&query.selection) {
            Some(Pick::Partition { topic, partition, last }) => {
                in_partitions(placements, &TopicId::PAIR.map(|id| (id == topic).then_some(partition..=last)))
            }
            Some(Pick::Pair { a, b }) => {
                let size = self.alignment.group.max(1);
                in_partitions(
                    placements,
                    &[a, b].map(|at| Some(at - at % size..=(at - at % size).saturating_add(size - 1))),
                )
            }
            Some(Pick::Master { master }) => self
                .redis
                .table
                .on_master(master, placements, |is_listed| ranked(rows, null_key_row, |row| is_listed[row])),
            _ => ALL.once((rows.cache(), query.first.clone()), budget, rows.len(), || {
                if query.first.is_empty() && null_key_row.is_none() {
                    return Ok(rows.by_weight().into());
                }
                let mut is_first = alloc::vec![false; rows.len()];
                let mut ids = query.first.clone();
                ids.retain(|id| is_first.get_mut(*id as usize).is_some_and(|seen| !core::mem::replace(seen, true)));
                let mut all = ranked(rows, null_key_row, |row| !is_first[row]);
                all.splice(..0, ids);
                Ok(all)
            }),
        }
    }
}

fn name_columns(placements: &Placements) -> u32 {
    let columns = |key: &[u8]| shorten::columns(&String::from_utf8_lossy(key));
    let heaviest = placements.rows.by_weight().iter().take(MEASURED_KEYS).filter_map(|id| placements.get(*id));
    let mut widths: Vec<_> = heaviest
        .map(|key| columns(key.key) + if key.key_b == key.key { 0 } else { SEPARATOR_COLUMNS + columns(key.key_b) })
        .collect();
    widths.sort_unstable();
    widths.get(widths.len() * 3 / 4).map_or(0, |width| *width as u32)
}

/// The key of a typed line, without its quotes and its weight.
fn key_of(line: &str) -> Option<Vec<u8>> {
    rows::read(line.as_bytes()).0.cell(0, 0).map(Vec::from)
}

/// The text to search for.
fn unquoted(text: &str) -> String {
    let key = key_of(text).filter(|_| text.starts_with('"') && text.ends_with('"'));
    key.map_or_else(|| text.into(), |key| String::from_utf8_lossy(&key).into())
}

/// The rows whose keys contain a text: the one that equals it, and then the others, heaviest first.
fn search(placements: &Placements, text: &str) -> Resumable<Rc<Found>> {
    static SEARCH: Job<String, Found> = Job::with_cache_size(2);
    let Placements { scenario, rows, budget, .. } = *placements;
    if text.is_empty() {
        return Ok(Rc::default());
    }
    SEARCH.once((rows.cache(), text.into()), budget, rows.len(), || {
        let matches =
            rows.search(text.as_bytes(), if scenario.data.counted().is_some() { COUNTED_KEY_COLUMN } else { 0 });
        let mut ids = ranked(rows, None, |row| matches[row] != Match::None);
        let whole = ids.iter().position(|id| matches[*id as usize] == Match::Whole);
        // A salt lists a key under the names of its buckets.
        let first_bucket = || {
            let is_salted =
                scenario.a.keyed.salt > 1 && scenario.data.search(text.as_bytes(), 0).contains(&Match::Whole);
            let name = is_salted.then(|| [text.as_bytes(), b"-0"].concat())?;
            ids.iter().position(|id| rows.cell(*id as usize, 0) == Some(&name))
        };
        let known = whole.or_else(first_bucket).map(|position| ids.remove(position));
        ids.splice(..0, known);
        Ok(Found { ids: ids.into(), known })
    })
}

fn add_observed_partitions(scenario: &Scenario, rows: &mut [ListedKey]) {
    let ids: Vec<_> = rows.iter().map(|key| key.row.id).collect();
    for topic in TopicId::PAIR {
        let seen = partitions_of_keys(scenario, topic, &ids);
        for key in &mut *rows {
            key.seen.push(seen.iter().find(|seen| seen.id == key.row.id).map(|seen| seen.partition));
        }
    }
}

/// Shortens the keys of some rows, so that they differ from each other and from those of `others`, and show what was searched for.
fn add_labels(mut rows: Vec<&mut ListedKey>, others: &[ListedKey], needle: &Needle, columns: usize) {
    for side in TopicId::PAIR {
        let name = |key: &ListedKey| side.select(&key.row.key, &key.row.key_b).clone();
        let names: Vec<_> = rows.iter().map(|key| name(key)).chain(others.iter().map(name)).collect();
        let others: Vec<_> = names.iter().flatten().map(String::as_str).collect();
        let shortened = |name: &str, width: usize| {
            found::label(name, tagged::shorten(name, &others, width.max(1)), needle, &others, width)
        };
        for (key, name) in rows.iter_mut().zip(&names) {
            let room = columns.saturating_sub(SEPARATOR_COLUMNS);
            let in_other_topic = side.select(&key.row.key_b, &key.row.key).as_deref();
            let label = name.as_deref().map(|name| match in_other_topic {
                None if key.row.key_b.is_none() => shortened(name, columns),
                Some(other) if other == name => shortened(name, columns),
                // A salt in one topic: its suffix says all, and leaves the room to the key.
                Some(other) if name.len() + other.len() > room && is_bucket(name, other) => {
                    (["…", &name[other.len()..]].concat(), None)
                }
                Some(other) if is_bucket(other, name) => {
                    shortened(name, room.saturating_sub(other.len() - name.len() + 1))
                }
                _ => shortened(name, room / 2),
            });
            let (label, found) = label.unzip();
            key.labels.push(label);
            key.matches.push(found.flatten());
        }
    }
}

fn is_bucket(bucket: &str, key: &str) -> bool {
    bucket.strip_prefix(key).and_then(|rest| rest.strip_prefix('-')).is_some_and(|number| number.parse::<u8>().is_ok())
}
