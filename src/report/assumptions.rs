//! What follows from a value that is only assumed, in a scenario that the user started from nothing.
//!
//! Take two topics with 6 partitions each, whose clients nobody gave. Under [`Policy::Ask`], the clients are *unset*: the join is
//! undecided, the report asks for them, and no fix rests on them. Under [`Policy::AsGiven`], the reader sees the assumed clients and can
//! change them, so the join works. The clients are then *pending*: the all-clear names them, and it stays open while a schema id or
//! format is pending. No command changes a topic on an assumed count under either policy.
//!
//! Each panel declares what it [needs](Need) a value for. An example is complete, so its answer only names an assumed value.

use alloc::vec::Vec;

use super::{
    Answer, Fix, Origin, Report,
    dependency::{Dependency, Need, is_decided_under},
    fix::{FixKind, Target, count::DESCRIBE_TOPICS},
    kind::{CheckKind, VerdictKind},
    panel::{self, consumers::ConsumersAnswer, mapping::MappingAnswer, records::RecordsAnswer},
};
use crate::{
    scenario::{Panel, Setting, TopicId, replay::Store},
    tone::Tone,
};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Policy {
    /// For the CLI, which shows no controls, and for any scenario that describes a real cluster.
    #[default]
    Ask,
    /// For the page and its figures.
    AsGiven,
    /// For a check, which also asks for a value that a link to an example lists as assumed.
    Check,
}

impl Policy {
    /// Whether a setting has only a placeholder.
    pub(super) fn is_unset(self, report: &Report, setting: Setting) -> bool {
        let is_taken = self == Self::AsGiven && report.origins.taken.contains(&setting);
        (report.settings.is_own || self == Self::Check) && report.origin(setting) == Origin::Assumed && !is_taken
    }

    pub(super) fn unset(self, report: &Report, panel: Panel) -> Unset {
        let mut all = if report.settings.is_own { panel::dependencies_under(report, self, panel) } else { Vec::new() };
        all.retain(|dependency| self.is_unset(report, dependency.setting));
        Unset(all)
    }
}

/// The dependencies of a panel that have only a placeholder.
pub(crate) struct Unset(Vec<Dependency>);

impl Unset {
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
    pub(super) fn qualify(&self, computed: Answer) -> Answer {
        let stands = computed.severity == Tone::Undecided || self.needed_for(&[Need::Verdict]).is_empty();
        if stands { computed } else { Answer::UNCONFIRMED }
    }

    /// Removes the fixes that another value could make wrong. A salt or another key for a hot key does no harm under another client.
    pub(super) fn withhold_fixes(&self, report: &mut Report) {
        let unconfirmed = self.unconfirmed();
        let formats_differ = report.settings.a.format.id() != report.settings.b.format.id();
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

impl Report {
    /// Whether a setting has only a placeholder under the report's own policy.
    pub(crate) fn is_unset(&self, setting: Setting) -> bool {
        self.origins.policy.is_unset(self, setting)
    }

    pub(crate) fn is_as_given(&self) -> bool {
        self.origins.policy == Policy::AsGiven
    }

    /// Finds the values and checks that the other policy would ask for.
    pub(super) fn find_pending(&mut self) {
        if !self.origins.taken.is_empty() {
            self.pending = Policy::Ask.unset(self, self.panel()).needed_for(&[Need::Fix, Need::Verdict, Need::Result]);
            self.facts.has_pending_key_check = !is_decided_under(self, Policy::Ask, CheckKind::Key);
        }
    }

    /// The pending values that keep an all-clear open.
    pub(crate) fn open_values(&self) -> Vec<Setting> {
        let decides_bytes = |setting: &Setting| matches!(setting, Setting::Schema(_) | Setting::Format(_));
        self.pending.iter().copied().filter(decides_bytes).collect()
    }

    #[cfg(feature = "say")]
    pub(crate) fn has_open_all_clear(&self) -> bool {
        self.has_all_clear() && !self.open_values().is_empty()
    }

    /// Whether the answer says that a join works.
    pub(crate) fn has_all_clear(&self) -> bool {
        self.is_all_clear(self.answer)
    }

    pub(super) fn is_all_clear(&self, answer: Answer) -> bool {
        let all_clears: [Answer; 4] = [
            MappingAnswer::Verdict(VerdictKind::Aligned).into(),
            MappingAnswer::Verdict(VerdictKind::NotNeeded).into(),
            ConsumersAnswer::KeysTogether.into(),
            RecordsAnswer::LookupsHit.into(),
        ];
        self.settings.is_joined() && all_clears.into_iter().any(|all_clear| answer.is(all_clear))
    }

    /// Whether a join's all-clear rests on the assignment: in a replay with a store per consumer, or once the user has described the group.
    pub(super) fn rests_on_group(&self) -> bool {
        let is_described = self.settings.is_own && self.origin(Setting::Consumers) != Origin::Assumed;
        self.settings.is_joined_by_key()
            && self.records.as_ref().map_or(is_described, |records| records.store == Store::Consumer)
    }

    /// Replaces each command that alters or creates a topic on an assumed count, or an assumed rate, with the one that shows the counts.
    pub(super) fn withhold_commands(&mut self) {
        let is_count = |setting: &Setting| matches!(setting, Setting::Partitions(_) | Setting::Consumers);
        let counts: Vec<_> = self.origins.taken.iter().copied().filter(is_count).collect();
        let dependencies = self.dependencies();
        let is_decisive = |fix: &Fix, count: Setting| {
            let is_replaced = fix.edits.iter().any(|[field, _]| *field == count.field());
            is_replaced || (dependencies.contains(&count) && rests_on(fix, count, false))
        };
        for fix in self.verdict.fixes.iter_mut().chain(&mut self.panel_fixes) {
            let is_assumed = !self.assumed_rates.is_empty() || counts.iter().any(|count| is_decisive(fix, *count));
            if is_assumed && fix.has_topic_command() {
                fix.command = DESCRIBE_TOPICS.into();
            }
        }
    }
}

/// Whether another value of a setting would change only the numbers of a fix: it changes the keys, and adds no partitions.
fn is_what_if(fix: &Fix, setting: Setting) -> bool {
    matches!(fix.id, FixKind::Salt | FixKind::SaltAll | FixKind::OtherKey)
        && !fix.adds_partitions()
        && matches!(setting, Setting::Client(_) | Setting::Schema(_))
}

/// Whether a fix could be wrong for another value of a setting.
fn rests_on(fix: &Fix, setting: Setting, formats_differ: bool) -> bool {
    let is_of_other_topic = setting.topic() == fix.topic.map(TopicId::other);
    match (fix.target, setting) {
        (_, Setting::Partitions(_)) => true,
        (Target::Key, Setting::Format(_)) => fix.id == FixKind::KeyFormat,
        // The fix copies the other topic's schema id. With equal formats, the ids are also the problem itself.
        (Target::Key, Setting::Schema(_)) => fix.id == FixKind::KeyFormat && (is_of_other_topic || !formats_differ),
        (Target::Partitioner, _) => matches!(setting, Setting::Client(_)),
        (Target::Count | Target::Key | Target::CrossSlot, _) => false,
        _ => true,
    }
}
