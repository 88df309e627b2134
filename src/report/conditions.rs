//! The conditions of co-partitioning, judged from the topics' settings.
//!
//! There are four conditions but three checks that the user sees: [`CheckKind::Key`] covers both the key columns and the key bytes.

use alloc::{string::String, vec::Vec};

pub(super) use crate::judge::join::Conditions;
use crate::report::{Report, kind::CheckKind};
use crate::{
    cache::{Budget, Job, Resumable, Search},
    key::Format,
    partitioner::JAVA,
    scenario::{Join, Scenario, Table, Topic, Written},
};

/// Whether a kind of join requires a check to pass.
pub(super) fn is_needed(check: CheckKind, join: Join) -> bool {
    match join {
        Join::Keyed => true,
        // Every instance has the whole table, so only the keys must match. Equal bytes are enough to show that they do.
        Join::Global => check == CheckKind::Key,
        // Kafka Streams repartitions by the foreign key itself, so only topic B's partitioner matters.
        Join::ForeignKey => check == CheckKind::Partitioner,
        Join::None => false,
    }
}

impl Report {
    /// Whether the topics are joined in a way that does not need this check to pass.
    pub(crate) fn join_ignores(&self, check: CheckKind) -> bool {
        self.settings.is_joined() && !self.is_single() && !is_needed(check, self.settings.join)
    }

    pub(crate) fn has_foreign_key_join(&self) -> bool {
        self.settings.join == Join::ForeignKey && !self.is_single()
    }

    /// Whether a foreign-key join looks up topic B with another partitioner than the one that wrote it.
    pub(crate) fn misroutes_foreign_keys(&self) -> bool {
        self.has_foreign_key_join()
            && super::is_computed(&self.settings.b.client)
            && self.verdict.failed().any(|check| check == CheckKind::Partitioner)
    }
}

impl Conditions {
    /// For topics A and B.
    pub(super) fn of(scenario: &Scenario) -> Self {
        let (a, b) = (&scenario.a, &scenario.b);
        Self {
            key_columns: scenario.have_same_key_columns_and_salt(),
            key_bytes: same_format(scenario, a, b),
            count: a.partitions == b.partitions,
            // A foreign-key join looks up topic B's records with Java's default partitioner.
            partitioner: if scenario.join == Join::ForeignKey {
                b.partitioner().agrees(&JAVA)
            } else {
                same_partitioner(a, b)
            },
        }
    }

    /// The failing checks, at fixed positions: key columns, key bytes, partition count, partitioner.
    ///
    /// An entry is `None` if its condition holds or the join does not need it. The positions let a caller compare the conditions
    /// before and after a fix.
    pub(super) fn failing(self, join: Join) -> [Option<CheckKind>; 4] {
        let checks = [
            (CheckKind::Key, self.key_columns),
            (CheckKind::Key, self.key_bytes),
            (CheckKind::Count, self.count),
            (CheckKind::Partitioner, self.partitioner),
        ];
        checks.map(|(check, holds)| (!holds && is_needed(check, join)).then_some(check))
    }
}

/// The checks that any two topics fail, as for a join by key. In contrast, [`Conditions`] is about topics A and B in the scenario's join.
pub(super) fn differences(scenario: &Scenario, a: &Topic, b: &Topic) -> Vec<CheckKind> {
    let same_count = a.partitions == b.partitions;
    let same_key_columns_and_salt = scenario.have_same_key(a, b);
    let same_key = same_format(scenario, a, b) && same_key_columns_and_salt;
    let checks =
        [(CheckKind::Key, same_key), (CheckKind::Count, same_count), (CheckKind::Partitioner, same_partitioner(a, b))];
    checks.into_iter().filter(|(_, holds)| !holds).map(|(check, _)| check).collect()
}

/// Whether two topics' partitioners agree, including the hash ranges of Kinesis streams.
fn same_partitioner(a: &Topic, b: &Topic) -> bool {
    // Hash ranges are compared only at equal partition counts, so that different counts do not fail two checks.
    a.partitioner().agrees(b.partitioner()) && (a.partitions != b.partitions || a.has_same_hash_ranges(b))
}

/// Whether two topics have the same key format, or equivalent ones.
///
/// The only equivalent formats are UUID and text when every key is a lower-case UUID, which Java's UUID serializer writes unchanged. Other
/// formats that agree on the given keys differ on other valid ones.
pub(super) fn same_format(scenario: &Scenario, a: &Topic, b: &Topic) -> bool {
    if a.serializer() == b.serializer() {
        return true;
    }
    let is_uuid_and_text = matches!((a.format, b.format), (Format::Uuid, Format::Text) | (Format::Text, Format::Uuid));
    // This function cannot pause, so it gives the scan of all keys an unlimited budget. That is normally a cache hit, because
    // `evaluate::analyze` has already run the scan in slices.
    is_uuid_and_text && Budget::unlimited(|budget| has_lower_case_uuids(scenario, budget))
}

/// Whether a topic uses the UUID serializer, and every key is a UUID in lower case.
pub(super) fn has_lower_case_uuids(scenario: &Scenario, budget: &Budget) -> Resumable<bool> {
    if !scenario.topics().any(|(_, topic)| topic.format == Format::Uuid) {
        return Ok(false);
    }
    // The UUID serializer accepts only UUIDs and writes them in lower case, so it agrees with text on exactly those keys.
    // `Written` is a serializer. Only `Format::Pattern` uses its `pattern`.
    let serializers = [Format::Uuid, Format::Text].map(|format| Written { format, pattern: String::new() });
    serialize_identically(&scenario.rows, &serializers, budget)
}

/// Whether two key formats accept every key and write identical bytes for it. False without keys, or if the topics have different keys.
pub(super) fn serialize_identically(rows: &Table, serializers: &[Written; 2], budget: &Budget) -> Resumable<bool> {
    // Caches the first row on which a pair of formats differs. `?` pauses the search when the budget runs out.
    // A report asks about two pairs: UUID and text, and the formats of topics A and B.
    static FIRST_DIFFERENCE: Job<[Written; 2], Search> = Job::with_cache_size(2);
    // The table has a second column only if topic B has other key columns or another salt.
    let topics_have_same_keys = !rows.has_key_per_topic();
    if !topics_have_same_keys || rows.rows().all(|(key, _weight)| key.is_none()) {
        return Ok(false);
    }
    let [first, second] = serializers;
    let has_same_bytes = |key| matches!((first.bytes(key), second.bytes(key)), (Ok(a), Ok(b)) if a == b);
    let differs = |row| rows.cell(row, 0).is_some_and(|key| !has_same_bytes(key));
    let differing_row = FIRST_DIFFERENCE.find((rows.cache(), serializers.clone()), budget, rows.len(), &differs)?;
    Ok(differing_row.is_none())
}
