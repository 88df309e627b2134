//! Finds the *concerns* about an answer: the reservations and problems that it does not look for itself.
//!
//! Each has one row in `table`, and one rule in the module of its subject. A panel or a check declares its subjects, and only their
//! rules run. A rule reads the facts of every topic, and never asks which panel is open.

use alloc::vec::Vec;
use core::ops::Deref;

use super::{Answer, AnswerId, Report, panel};
use crate::{
    observed::diagnose::Finding,
    scenario::{Panel, TopicId},
    tone::Tone,
};

mod group;
mod input;
mod join;
mod load;
mod plan;
mod slots;
mod table;

pub use table::Reason;

/// What an answer makes a claim about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Subject {
    /// The given keys. Other keys could reverse the answer.
    Keys,
    /// All of the traffic.
    Traffic,
    /// How evenly the partitions are loaded.
    Load,
    /// Where keys go, and whether they meet in a join.
    Join,
    /// Whether one consumer reads a key in both topics.
    CoLocation,
    /// Which assignor keeps a join together.
    Assignor,
    /// Whether the group can do its work.
    Group,
    /// How evenly the consumers are loaded.
    Balance,
    /// A recommended partition count.
    Plan,
    /// That the consumers will keep up.
    Forecast,
    /// Which keys a resize moves.
    Resize,
    /// A join or a resize, record by record.
    Replay,
    /// The producers of sampled records.
    Sample,
    /// Redis keys and commands.
    Slots,
    /// A finding in cluster output.
    Output,
}

/// What a concern does to an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// No result holds, not even a problem.
    Voids,
    /// A problem may be none. For any other result, it is a reservation.
    DoubtsProblem,
    /// A certain failure, which yields to the answer's own problem.
    Problem,
    /// A certain failure, which does not.
    LeadingProblem,
    /// The same, and it is that partitions or slots differ.
    Mismatch,
    /// A good result may not hold.
    Reservation,
    /// A measured loss that is too small to be a problem. It follows every reservation, and leaves a check decided.
    Minor,
}

/// A reservation or a problem.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Concern {
    pub reason: Reason,
    pub effect: Effect,
    pub topic: Option<TopicId>,
    /// The number in its message, or 0.
    pub(crate) count: u32,
}

impl Effect {
    pub const fn is_problem(self) -> bool {
        matches!(self, Self::Problem | Self::LeadingProblem | Self::Mismatch)
    }

    /// Whether a failure that rests on the same input is uncertain.
    pub const fn doubts_problem(self) -> bool {
        matches!(self, Self::Voids | Self::DoubtsProblem)
    }

    /// What a rule returns. The table fills in the reason.
    fn when(self, holds: bool) -> Option<Concern> {
        holds.then_some(Concern { reason: Reason::default(), effect: self, topic: None, count: 0 })
    }

    fn about(self, topic: Option<TopicId>) -> Option<Concern> {
        Some(Concern { topic, ..self.when(topic.is_some())? })
    }

    fn counting(self, count: u32) -> Option<Concern> {
        Some(Concern { count, ..self.when(count > 0)? })
    }
}

struct Rule {
    subjects: &'static [Subject],
    /// The id of the message that names the concern. With `None`, the panel's own headline states it.
    label: Option<&'static str>,
    find: fn(&Case) -> Option<Concern>,
}

/// What a rule examines: an answer, its subjects and its report.
struct Case<'a> {
    report: &'a Report,
    result: Answer,
    /// The finding that the result is, if it comes from cluster output.
    finding: Option<&'a Finding>,
    subjects: &'a [Subject],
}

impl Deref for Case<'_> {
    type Target = Report;

    fn deref(&self) -> &Report {
        self.report
    }
}

impl Case<'_> {
    fn is_about(&self, subject: Subject) -> bool {
        self.subjects.contains(&subject)
    }

    /// The concerns that apply to the result, in order of precedence.
    fn concerns(&self) -> Vec<Concern> {
        let rules = Reason::ALL.iter().map(|reason| (*reason, reason.rule()));
        let relevant = rules.filter(|(_, rule)| rule.subjects.iter().any(|subject| self.is_about(*subject)));
        let found = relevant.filter_map(|(reason, rule)| Some(Concern { reason, ..(rule.find)(self)? }));
        let (minor, mut all): (Vec<_>, Vec<_>) = found.partition(|concern| concern.effect == Effect::Minor);
        all.extend(minor);
        let Answer { id, severity, .. } = self.result;
        let is_problem = severity == Tone::Problem && all.iter().all(|one| one.effect != Effect::DoubtsProblem);
        let seems_good = severity == Tone::Good || matches!(id, AnswerId::SmallSample | AnswerId::EvenSpread);
        all.retain(|concern| match concern.effect {
            Effect::Problem => !is_problem,
            Effect::Reservation | Effect::Minor => seems_good,
            Effect::Voids | Effect::DoubtsProblem | Effect::LeadingProblem | Effect::Mismatch => true,
        });
        all
    }
}

impl Reason {
    /// The id of the message that names it, if its own text leads the headline.
    pub(crate) fn label(self) -> Option<&'static str> {
        self.rule().label
    }
}

impl Report {
    pub(super) fn concerns_about(&self, result: Answer, subjects: &[Subject]) -> Vec<Concern> {
        Case { report: self, result, finding: None, subjects }.concerns()
    }

    /// The concerns about a panel's answer, if every assumed value is right.
    pub(crate) fn concerns(&self, panel: Panel) -> Vec<Concern> {
        let Some(diagnosis) = self.observations() else {
            return self.concerns_about(panel::computed_answer(self, panel), &panel::subjects(self, panel));
        };
        diagnosis.lead(panel.id()).map_or_default(|finding| {
            Case { report: self, result: finding.into(), finding: Some(finding), subjects: &[Subject::Output] }
                .concerns()
        })
    }

    /// The concern that the panel's text starts with.
    pub(crate) fn leading_concern(&self, panel: Panel) -> Option<Concern> {
        self.concerns(panel).into_iter().find(|concern| concern.reason.label().is_some())
    }
}
