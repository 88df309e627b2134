//! The field `imported`, which marks data that came from a file or a long paste, and the link that lacks such data.

use alloc::{format, string::String, vec::Vec};

use super::{VERSION, split, value::choice};
use crate::scenario::{Field, Issue};

pub(super) const FIELD: &str = "imported";

/// Which of a scenario's data was imported.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Imported {
    /// The key list and the sampled records.
    keys: bool,
    /// Cluster output, Redis commands and a cluster's topology.
    output: bool,
    /// Whether that data was left out of the link.
    pub is_withheld: bool,
}

impl Imported {
    pub(super) fn read(text: &str, issues: &mut Vec<Issue>) -> Self {
        let mut imported = Self::default();
        for id in text.split(',').filter(|id| !id.is_empty()) {
            match id {
                "keys" => imported.keys = true,
                "output" => imported.output = true,
                "withheld" => imported.is_withheld = true,
                _ => choice(FIELD, id, None, "", issues),
            }
        }
        imported
    }

    pub(super) fn write(self) -> String {
        let ids = [("keys", self.keys), ("output", self.output), ("withheld", self.is_withheld)];
        ids.iter().filter_map(|(id, is_set)| is_set.then_some(*id)).collect::<Vec<_>>().join(",")
    }

    fn covers(self, field: &Field) -> bool {
        if field.is_in_key_list() {
            return self.keys;
        }
        let refers_to_data = field.name().starts_with("observed") || field.name() == "records.step";
        (self.keys || self.output) && (field.holds_user_data() || refers_to_data)
    }
}

/// A readable link without its imported data, for an address or a static figure. A link that has none stays as it is.
///
/// The settings remain, with the names of the topics and their key columns. The scenario then gives no result, and asks for its data.
///
/// ```
/// use copartition::scenario::link::without_imported;
///
/// assert_eq!(without_imported("v1:a=12&rows=k1;k2&pin=k1&imported=keys"), "v1:a=12&rows=&imported=withheld");
/// assert_eq!(without_imported("v1:a=12&rows=k1;k2&pin=k1"), "v1:a=12&rows=k1;k2&pin=k1");
/// ```
pub fn without_imported(link: &str) -> String {
    let fields: Vec<_> = split(link.strip_prefix(VERSION).unwrap_or(link)).collect();
    let last = |name: &str| fields.iter().rfind(|(other, _)| *other == name).map_or("", |(_, value)| *value);
    let imported = Imported::read(&crate::percent::decode_text(last(FIELD)), &mut Vec::new());
    if !imported.keys && !imported.output {
        return link.into();
    }
    let covered = |name: &str| Field::named(name).filter(|field| imported.covers(field));
    // The mark may outlast its data. A key that only selects something changes no result.
    let lacks_data = fields.iter().any(|(name, value)| {
        let is_data = |field: &Field| (field.holds_user_data() && !field.is_still()) || field.name() == "data";
        !value.is_empty() && covered(name).is_some_and(is_data)
    });
    let is_kept = |name: &str| match covered(name) {
        Some(field) => !lacks_data && !field.is_still(),
        None => !lacks_data || name != FIELD,
    };
    let mut kept: Vec<_> =
        fields.iter().filter(|(name, _)| is_kept(name)).map(|(name, value)| format!("{name}={value}")).collect();
    if lacks_data && imported.keys {
        // The key columns wait for the file that has them.
        let mut columns = Vec::new();
        for column in ["a.key", "b.key"].into_iter().flat_map(|name| last(name).split('+')) {
            if !column.is_empty() && !columns.contains(&column) {
                columns.push(column);
            }
        }
        kept.extend((!columns.is_empty()).then(|| format!("columns={}", columns.join("+"))));
        kept.push("rows=".into());
    }
    kept.extend(lacks_data.then(|| format!("{FIELD}=withheld")));
    format!("{VERSION}{}", kept.join("&"))
}
