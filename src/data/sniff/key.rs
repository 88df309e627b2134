//! Ranks the columns of a generic table as record keys.

use alloc::vec::Vec;
use core::cmp::Reverse;

use super::{
    columns::SampleTable,
    profile::{Profile, ValueShape, is_index},
    weight::Counts,
};
use crate::data::model::{
    Choice, Column, Form, Sight,
    names::{Meaning, is_credential, is_in_payload},
    values,
};

/// The most key columns that are compared.
const MAX_CANDIDATES: usize = 3;

/// Why a column may be the key, best reason first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// It is called `key`, or follows that word in every row.
    Labelled,
    NamedKey,
    /// It is unnamed, and comes first in a format that starts with the key.
    Leading,
    NamedId,
    KeyInPayload,
    Text,
    ConstantText,
    Number,
    /// Text whose name means something else, such as `status`.
    OtherText,
    /// It would be displayed and shared.
    Credential,
    Other,
    RowNumber,
    Empty,
}

/// Columns of one rank are ordered by their names.
const MEANINGS: [&[Meaning]; 6] = [
    &[Meaning::Key, Meaning::Id],
    &[Meaning::Entity],
    &[Meaning::Group],
    &[Meaning::Unknown, Meaning::Unnamed],
    &[Meaning::Value],
    &[Meaning::Count, Meaning::Weight],
];

/// The first rule that applies gives the rank. Lower is better.
fn rank(form: Form, table: &SampleTable, place: u32) -> (Rank, usize) {
    let SampleTable { rows, profiles, columns } = table;
    let (index, width) = (place as usize, columns.len());
    let (Column { name, .. }, profile) = (&columns[index], &profiles[index]);
    let Profile { meaning, is_number, non_null, .. } = *profile;

    // Kafka tools print the key first, and it may be constant or null for the whole sample.
    let leads = place == 0 && name.is_empty() && matches!(form, Form::Delimited(b'\t') | Form::Record(_));
    let may_be_partition = non_null > 0 && profile.integers.as_ref().is_some_and(|all| all.iter().all(|n| *n < 256));
    let has_leading_ids = place == 0 && Counts { form, rows, profiles }.are_ids_in_front();
    let is_key_label = |text: &str| text.trim().trim_end_matches(':').eq_ignore_ascii_case("key");
    let follows_label = name.is_empty() && index > 0 && profiles[index - 1].non_null > 1;
    let follows_label = follows_label && values(rows, index - 1).all(|text| is_key_label(text));
    let varies = (non_null > 0 && !profile.is_constant()) || (leads && is_number && !may_be_partition);
    let names_entity = matches!(meaning, Meaning::Entity | Meaning::Group | Meaning::Unknown | Meaning::Unnamed);

    let rules = [
        (has_leading_ids || (leads && width == 2 && !may_be_partition), Rank::Leading),
        (non_null == 0 && !leads && meaning != Meaning::Key, Rank::Empty),
        (name.is_empty() && width > 2 && is_index(rows, index), Rank::RowNumber),
        (is_credential(name), Rank::Credential),
        (is_key_label(name) || follows_label, Rank::Labelled),
        (meaning == Meaning::Key && !is_in_payload(name), Rank::NamedKey),
        (meaning == Meaning::Id && varies, Rank::NamedId),
        (meaning == Meaning::Key && varies, Rank::KeyInPayload),
        (matches!(meaning, Meaning::Key | Meaning::Id), Rank::ConstantText),
        (names_entity && !is_number, if varies { Rank::Text } else { Rank::ConstantText }),
        (names_entity && varies, Rank::Number),
        (!is_number && varies, Rank::OtherText),
    ];
    let rank = rules.into_iter().find(|(applies, _)| *applies).map_or(Rank::Other, |(_, rank)| rank);
    (rank, MEANINGS.iter().position(|group| group.contains(&meaning)).unwrap_or(MEANINGS.len()))
}

/// The best key among the columns that have no other role. Of equals, the first wins.
pub(super) fn best(form: Form, table: &SampleTable, taken: [Option<u32>; 2]) -> Option<u32> {
    let free = (0..table.columns.len() as u32).filter(|place| !taken.contains(&Some(*place)));
    free.min_by_key(|place| rank(form, table, *place))
}

/// A column that is as plausible as the key, or that has neither a name nor a role.
pub(super) fn runner_up(form: Form, table: &SampleTable, choice: &Choice, sight: Option<Sight>) -> Option<u32> {
    let (key, key_column, key_profile) = table.iter().nth(*choice.columns.first()? as usize)?;
    let metadata = sight.map(|sight| sight.columns()).unwrap_or_default();
    // A constant may be the topic name, and a number the partition.
    let is_weak = key_profile.is_number || key_profile.is_constant();
    let is_rival = |(place, column, profile): &(u32, &Column, &Profile)| {
        if *place == key || profile.non_null == 0 && *place > 0 && !is_weak {
            return false;
        }
        let is_free = Some(*place) != choice.weight && !metadata.contains(&Some(*place));
        if key_column.name.is_empty() {
            // Numbers before the key may be ids as well as counts or partitions.
            return column.name.is_empty() && (*place == 0 || is_free && (!profile.is_number || is_weak));
        }
        let varies_instead = key_profile.is_constant()
            && key_profile.meaning != Meaning::Key
            && !profile.is_number
            && profile.distinct > 1;
        // The sample may be too short to show that the column varies.
        let is_named_alike =
            profile.meaning == key_profile.meaning && (profile.meaning == Meaning::Id || profile.non_null == 0);
        is_free && (varies_instead || is_named_alike || rank(form, table, *place) <= rank(form, table, key))
    };
    table.iter().find(is_rival).map(|(place, ..)| place)
}

/// The key and the other columns that are worth comparing with it, in input order; empty if there are no others.
///
/// Columns with repeated values come first, since only they keep any records in order. Among them, more values spread better.
pub(super) fn candidates(table: &SampleTable, choice: &Choice) -> Vec<u32> {
    let [key] = choice.columns[..] else { return Vec::new() };
    let has_own_name = |place: u32| {
        let name = &table.columns[place as usize].name;
        !name.is_empty() && table.columns.iter().filter(|other| other.name == *name).count() == 1
    };
    let is_candidate = |(place, column, profile): &(u32, &Column, &Profile)| {
        let is_measure = matches!(profile.meaning, Meaning::Count | Meaning::Weight | Meaning::Other);
        let identifies = match profile.shape {
            Some(ValueShape::Date | ValueShape::Prose) => false,
            _ if profile.is_number || profile.shape == Some(ValueShape::Number) => {
                profile.integers.is_some() && !profile.is_time() && !is_measure
            }
            _ => true,
        };
        ![Some(key), choice.weight].contains(&Some(*place))
            && identifies
            && profile.distinct > 1
            && 2 * profile.non_null > table.rows.len()
            && has_own_name(*place)
            && !is_credential(&column.name)
    };
    let mut others: Vec<_> = table.iter().filter(is_candidate).collect();
    if others.is_empty() || !has_own_name(key) {
        return Vec::new();
    }
    others.sort_by_key(|(_, _, profile)| (profile.distinct == profile.non_null, Reverse(profile.distinct)));
    let mut all: Vec<u32> = others.iter().take(MAX_CANDIDATES - 1).map(|(place, ..)| *place).chain([key]).collect();
    all.sort_unstable();
    all
}
