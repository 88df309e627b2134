//! Assigns the key, weight and partition columns: by the user's options, else the format's schema, else names and values.

use super::{
    columns::Profile,
    counts::Counts,
    metadata::sight,
    statistics::{Facts, is_index},
};
use crate::{
    data::{
        format::Schema,
        model::{
            Choice, Column, Doubt, Form, Options, Sight, UnknownColumn,
            names::{Meaning, is_credential, is_in_payload},
        },
    },
    scenario::counted::is_counted,
};

/// The columns that the user chose. `None` is either "detect" or "none", which the options tell apart.
#[derive(Clone, Copy, Default)]
pub(super) struct Chosen {
    key: Option<u32>,
    weight: Option<u32>,
    partition: Option<u32>,
}

impl Chosen {
    pub(super) fn of(options: &Options, profile: &Profile, schema: Option<&Schema>) -> Result<Self, UnknownColumn> {
        let optional = |given: Option<&str>| match given.map(|given| profile.resolve(given)) {
            Some(Err(_)) if given == Some("none") => Ok(None),
            found => found.transpose(),
        };
        // `key` also names the key field of a tool that prints no names.
        let key = options.key.as_deref().map(|given| {
            profile
                .resolve(given)
                .or_else(|error| schema.filter(|_| given == "key").map(|schema| schema.key).ok_or(error))
        });
        Ok(Self {
            key: key.transpose()?,
            weight: optional(options.weight.as_deref())?,
            partition: optional(options.partition.as_deref())?,
        })
    }
}

pub(super) struct Roles {
    pub(super) choice: Choice,
    pub(super) sight: Option<Sight>,
    pub(super) doubt: Option<Doubt>,
    /// Another column that is as plausible a key.
    pub(super) runner_up: Option<u32>,
    /// Whether `NULL` and the like are null. In the page's own `key,weight` syntax they are keys.
    pub(super) has_nulls: bool,
}

/// How strongly a column's name and type suggest a key.
fn prior(column: &Column, facts: &Facts) -> i32 {
    let name = match facts.meaning {
        // It would be displayed and shared.
        _ if is_credential(&column.name) => 1,
        Meaning::Key if column.name.trim().eq_ignore_ascii_case("key") => 500,
        Meaning::Key if is_in_payload(&column.name) => 50,
        Meaning::Key => 100,
        Meaning::Id => 60,
        Meaning::Usual => 45,
        Meaning::Group => 42,
        Meaning::Unknown | Meaning::Unnamed => 40,
        Meaning::Value => 5,
        Meaning::Count | Meaning::Weight => 4,
        Meaning::Other => 3,
    };
    // Ids are often numbers; other numbers are measures.
    name - if facts.is_number && !matches!(facts.meaning, Meaning::Key | Meaning::Id) { 20 } else { 0 }
}

/// The best key column of a generic table, among those that have no other role.
fn best_key(form: Form, profile: &Profile, taken: [Option<u32>; 2]) -> Option<u32> {
    let Profile { rows, facts, columns } = profile;
    let ids_first = Counts { form, rows, facts }.are_ids_in_front();
    let score = |&(place, column, facts): &(u32, &Column, &Facts)| {
        // Kafka tools print the key first, and it may be constant or null for the whole sample.
        let leads = place == 0 && column.name.is_empty() && matches!(form, Form::Delimited(b'\t') | Form::Record(_));
        let may_be_partition =
            facts.filled > 0 && facts.whole.as_ref().is_some_and(|all| all.iter().all(|number| *number < 256));
        let adjustment = match () {
            () if place == 0 && ids_first || leads && columns.len() == 2 && !may_be_partition => 40,
            () if facts.filled == 0 && !leads && facts.meaning != Meaning::Key => -300,
            () if column.name.is_empty() && columns.len() > 2 && is_index(rows, place as usize) => -60,
            () if leads && facts.is_number && !may_be_partition => 0,
            // Below any varying text, but above numbers such as offsets.
            () if facts.filled == 0 || facts.is_constant() => {
                if facts.meaning == Meaning::Id {
                    -22
                } else {
                    -18
                }
            }
            () => 0,
        };
        (prior(column, facts) + adjustment, u32::MAX - place)
    };
    profile.iter().filter(|(place, ..)| !taken.contains(&Some(*place))).max_by_key(score).map(|(place, ..)| place)
}

/// A column that is as plausible as the key by its name, or that has neither a name nor a role.
fn runner_up(profile: &Profile, choice: &Choice, sight: Option<Sight>) -> Option<u32> {
    let (key, key_column, key_facts) = profile.iter().nth(*choice.columns.first()? as usize)?;
    let metadata = sight.map(|sight| sight.columns()).unwrap_or_default();
    // A constant may be the topic name, and a number the partition.
    let is_weak = key_facts.is_number || key_facts.is_constant();
    let is_rival = |(place, column, facts): &(u32, &Column, &Facts)| {
        if *place == key || facts.filled == 0 && *place > 0 && !is_weak {
            return false;
        }
        let is_free = Some(*place) != choice.weight && !metadata.contains(&Some(*place));
        if key_column.name.is_empty() {
            // Numbers before the key may be ids as well as counts or partitions.
            column.name.is_empty() && (*place == 0 || is_free && (!facts.is_number || is_weak))
        } else {
            let varies_instead =
                key_facts.is_constant() && key_facts.meaning != Meaning::Key && !facts.is_number && facts.distinct > 1;
            is_free && (varies_instead || prior(column, facts) >= prior(key_column, key_facts))
        }
    };
    profile.iter().find(is_rival).map(|(place, ..)| place)
}

pub(super) fn assign(
    form: Form,
    header: bool,
    profile: &mut Profile,
    schema: Option<&Schema>,
    options: &Options,
    chosen: Chosen,
) -> Roles {
    let Profile { columns, facts, rows } = profile;
    let width = columns.len();
    let doubt = if schema.is_some() {
        // A record counts once, unless a query has already counted them.
        for column in columns.iter_mut() {
            column.is_weight = column.is_number && ["count", "records", "weight"].contains(&column.name.as_str());
        }
        None
    } else {
        Counts { form, rows, facts }.mark(columns)
    };
    let is_free = |place| ![chosen.key, chosen.partition].contains(&Some(place));
    // If every column could be the weight, as in `part,count`, the first is the key.
    let keeps_first = profile.columns.iter().all(|column| column.is_weight)
        && chosen.key.is_none()
        && profile.facts.first().is_some_and(|facts| facts.meaning != Meaning::Count);
    let detected = profile
        .iter()
        .skip(usize::from(keeps_first))
        .find(|(place, column, _)| width > 1 && column.is_weight && is_free(*place))
        .map(|(place, ..)| place);
    let weight = if options.weight.is_some() { chosen.weight } else { detected };
    let is_own = form == Form::Delimited(b',')
        && if header {
            profile.columns.last().is_some_and(|column| column.name == "weight")
        } else {
            width == 2 && detected == Some(1)
        };
    // Records that a query engine counted by partition say so in their header.
    if header && matches!(width, 3 | 4) && profile.columns.first().is_some_and(|column| is_counted(&column.name)) {
        let choice = Choice {
            columns: [0, 1, 3].into_iter().take(width - 1).collect(),
            weight: if options.weight.is_some() { weight } else { Some(2) },
        };
        return Roles { choice, sight: None, doubt: None, runner_up: None, has_nulls: !is_own };
    }
    let fixed = chosen.key.or(schema.map(|schema| schema.key));
    let key = fixed
        .or_else(|| best_key(form, profile, [weight.or(detected), chosen.partition]))
        .or(Some(0))
        .filter(|_| width > 0);
    let choice = Choice { columns: key.into_iter().collect(), weight };
    let found = match (key, schema.map(|schema| schema.metadata)) {
        (Some(key), Some([Some(partition), offset, time])) => Some(Sight { key, partition, offset, time }),
        _ if is_own => None,
        // Declining a weight does not make it a partition, and a record's value is none either.
        _ => sight(
            &profile.rows,
            &profile.columns,
            &profile.facts,
            &Choice { weight: weight.or(detected), ..choice.clone() },
        )
        .filter(|sight| {
            schema.is_none()
                || profile.columns.get(sight.partition as usize).is_some_and(|column| !column.name.is_empty())
        }),
    };
    let sight = if options.partition.is_some() {
        key.zip(chosen.partition).map(|(key, partition)| {
            found.filter(|found| found.partition == partition).unwrap_or(Sight {
                key,
                partition,
                offset: None,
                time: None,
            })
        })
    } else {
        found
    };
    let is_open = fixed.is_none() && !matches!(form, Form::CountFirst | Form::JsonMap);
    let runner_up = runner_up(profile, &choice, sight)
        .filter(|place| is_open && ![chosen.weight, chosen.partition].contains(&Some(*place)));
    let doubt =
        doubt.filter(|doubt| weight == Some(doubt.column) && options.weight.is_none() && options.partition.is_none());
    Roles { choice, sight, doubt, runner_up, has_nulls: !is_own }
}
