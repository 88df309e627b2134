//! The rule that no all-clear and no fix rests on an assumed value. It is applied here for every panel.
//!
//! The exception is a salt or another key for a hot key, which does no harm under another client. Its numbers are stated as conditional.
//!
//! An *own scenario* is one that the user started from nothing. Only there does an assumed value change the answer, as its [`Need`]
//! describes. An example is complete, so its answer just names any value that is marked as assumed.

use alloc::vec::Vec;

use super::{
    Answer, Fix, Report,
    dependency::{Dependency, Need},
    fix::{FixKind, Target},
    signed::{Sign, Signed},
};
use crate::{
    scenario::{Setting, TopicId},
    tone::Tone,
};

/// The dependencies of a panel that have only a placeholder.
pub(crate) struct Unset(Vec<Dependency>);

impl Unset {
    pub(super) fn among(mut dependencies: Vec<Dependency>, report: &Report) -> Self {
        dependencies.retain(|dependency| report.is_unset(dependency.setting));
        Self(dependencies)
    }

    pub fn needed_for(&self, needs: &[Need]) -> Vec<Setting> {
        self.0
            .iter()
            .filter(|dependency| needs.contains(&dependency.need))
            .map(|dependency| dependency.setting)
            .collect()
    }

    /// The settings without which there is no result.
    pub fn missing(&self) -> Vec<Setting> {
        self.needed_for(&[Need::Result])
    }

    /// The settings that the verdict or a fix waits for.
    pub fn unconfirmed(&self) -> Vec<Setting> {
        self.needed_for(&[Need::Fix, Need::Verdict])
    }

    /// The computed answer, unless it is a verdict that another value could overturn.
    pub(super) fn qualify(&self, computed: Signed) -> Signed {
        let stands = computed.answer.severity() == Tone::Undecided || self.needed_for(&[Need::Verdict]).is_empty();
        if stands { computed } else { Signed { answer: Answer::UNCONFIRMED, sign: Sign::Undecided } }
    }

    /// Removes the fixes that another value could make wrong.
    pub(super) fn withhold_fixes(&self, report: &mut Report) {
        let unconfirmed = self.unconfirmed();
        let formats_differ = report.settings.a.format != report.settings.b.format;
        // Clients differ on the empty key, so only another hot key is a problem with any of them.
        let is_due_to_keys = report.answer.is_problem() && report.topic_with_hot_empty_key().is_none();
        let holds = |fix: &Fix| {
            unconfirmed.iter().all(|setting| {
                (is_due_to_keys && is_what_if(fix, *setting)) || !rests_on(fix, *setting, formats_differ)
            })
        };
        report.verdict.fixes.retain(holds);
        report.panel_fixes.retain(holds);
        if let Some(verdict) = &mut report.evidence.verdict {
            verdict.fixes.retain(holds);
        }
    }
}

/// Whether another value of a setting would change only the numbers of a fix: it changes the keys, and adds no partitions.
fn is_what_if(fix: &Fix, setting: Setting) -> bool {
    matches!(fix.kind(), FixKind::Salt | FixKind::SaltAll | FixKind::OtherKey)
        && !fix.adds_partitions()
        && matches!(setting, Setting::Client(_) | Setting::Schema(_))
}

/// Whether a fix could be wrong for another value of a setting.
pub(super) fn rests_on(fix: &Fix, setting: Setting, formats_differ: bool) -> bool {
    let is_of_other_topic = setting.topic() == fix.topic().map(TopicId::other);
    match (fix.target(), setting) {
        (_, Setting::Partitions(_)) => true,
        (Target::Key, Setting::Format(_)) => fix.kind() == FixKind::KeyFormat,
        // The fix copies the other topic's schema id. With equal formats, the ids are also the problem itself.
        (Target::Key, Setting::Schema(_)) => fix.kind() == FixKind::KeyFormat && (is_of_other_topic || !formats_differ),
        (Target::Partitioner, _) => matches!(setting, Setting::Client(_)),
        (Target::Count | Target::Key | Target::CrossSlot, _) => false,
        _ => true,
    }
}
