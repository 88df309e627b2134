//! Lists the keys that the user has pinned or typed, however little traffic they have, and routes the key that is being typed.

use alloc::{collections::BTreeSet, vec::Vec};

use super::{KeyRow, Placements, Report, consumers::Owners, evidence::Weighted, keys, yours};
use crate::{
    cache::{Budget, Job},
    order::OrderBy,
    order::tree_of,
    scenario::{Scenario, Setting, Table, rows},
};

impl Report {
    /// Adds the pinned key and the keys of the typed lines to [`Keys::rows`](super::Keys::rows). Returns the ids of the typed ones, in
    /// the order of the lines.
    pub(crate) fn list_selection(&mut self, scenario: &Scenario, lines: &[u8]) -> Vec<u32> {
        static TYPED_ROWS: Job<Vec<u8>, Vec<u32>> = Job::with_cache_size(1);
        Budget::unlimited(|budget| {
            let weighted = Weighted::of(scenario, budget)?;
            let scenario = weighted.as_ref().map_or(scenario, |weighted| &weighted.scenario);
            let table = &scenario.rows;
            let typed =
                TYPED_ROWS.once((table.cache(), lines.to_vec()), budget, table.len(), || Ok(find(table, lines)))?;
            let mut unlisted: BTreeSet<_> = tree_of(typed.iter().copied().chain(self.settings.pin));
            unlisted.retain(|id| self.keys.more > 0 && self.keys.rows.iter().all(|row| row.id != *id));
            if !unlisted.is_empty() {
                self.list(&Placements::new(scenario, budget)?, &Vec::from_iter(unlisted));
            }
            self.facts.typed.clone_from(&typed);
            Ok(typed.to_vec())
        })
    }

    /// Adds keys that [`Keys::rows`](super::Keys::rows) lacks. Returns the ids of those that exist.
    pub(super) fn list(&mut self, placements: &Placements, ids: &[u32]) -> Vec<u32> {
        let owners = self.known_owners();
        let placed: Vec<_> = ids.iter().filter_map(|id| placements.get(*id)).collect();
        self.redis.list(placements.scenario, &placed);
        let mut added: Vec<_> = placed.iter().map(|key| keys::row(placements, &owners, key)).collect();
        added.order_by(|one, other| other.weight.total_cmp(&one.weight));
        self.keys.more -= added.len() as u32;
        // The null key stays last.
        let end = self.keys.rows.len().saturating_sub(placements.null_key_row.is_some().into());
        self.keys.rows.splice(end..end, added);
        placed.iter().map(|key| key.id).collect()
    }

    /// Where the key of a line would go if it were added; `None` if the line has none, or a salt would change it.
    pub(crate) fn draft(&self, scenario: &Scenario, line: &[u8]) -> Option<KeyRow> {
        let is_salted = [&scenario.a, &scenario.b].iter().any(|topic| topic.keyed.salt > 1);
        let (table, _) = rows::read(line);
        let (key, _) = table.rows().next().filter(|_| !is_salted)?;
        Some(yours::route(scenario, key?, &self.known_owners()).row)
    }

    pub(super) fn known_owners(&self) -> Owners {
        if self.is_unset(Setting::Consumers) { Owners::default() } else { self.consumers.owners.clone() }
    }
}

/// The rows that have the keys of these lines.
fn find(table: &Table, lines: &[u8]) -> Vec<u32> {
    // A new key is appended, so the search starts at the end.
    let row_of = |key| (0..table.len()).rev().find(|row| table.cell(*row, 0) == Some(key));
    rows::read(lines).0.rows().filter_map(|(key, _)| Some(row_of(key?)? as u32)).collect()
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use crate::{
        report::{Options, compute, report},
        scenario::link,
    };

    #[test]
    fn typed_and_pinned_keys_are_listed_beyond_the_row_limit() {
        let (scenario, _) = link::read("v1:rows=x,9;y,8;z,7;!null;maple;birch,2;cedar&pin=cedar", None);
        let mut short = compute(&scenario, &[], &Options::listing(2));
        assert_eq!(short.list_selection(&scenario, b"birch,2\nx\nabsent\nmaple\n"), [5, 0, 4]);
        let listed: Vec<_> = short.keys.rows.iter().map(|row| row.key.as_deref()).collect();
        assert_eq!(listed, [Some("x"), Some("birch"), Some("maple"), Some("cedar"), None]);
        assert_eq!((short.keys.more, short.keys.rows[3].a, short.keys.rows[3].b), (2, Some(5), Some(7)));
    }

    #[test]
    fn a_draft_goes_where_the_added_key_will() {
        let draft = |text: &str, line: &str| {
            let (scenario, _) = link::read(text, None);
            report(&scenario, Vec::new()).draft(&scenario, line.as_bytes()).map(|row| (row.a, row.b))
        };
        assert_eq!(draft("v1:", "cypr"), Some((Some(2), Some(6))));
        assert_eq!(draft("v1:", "cypr,40"), draft("v1:", "cypr"));
        assert_eq!(draft("v1:a.format=long", "cypr").map(|(a, _)| a), Some(None));
        assert_eq!([draft("v1:", ""), draft("v1:a.salt=4", "cypr")], [None, None]);
    }
}
