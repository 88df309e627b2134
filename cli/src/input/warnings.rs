//! The concerns about how the arguments and files were read. Each blocks a check's pass until a flag settles it.

use copartition::builder::Unused;
use copartition::data::{self, WarningKind};
use copartition::report::concern::Effect;
use copartition::report::contradictions::Contradiction;
use copartition::say::{Words, warning_line};
use copartition::scenario::Setting;

use super::source::Source;
use crate::output::terminal;

/// What a warning is about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Reader(WarningKind),
    OtherSheets,
    RejectedKeys,
    UnusedArgument,
    Contradiction,
    PartialInput,
    Partitioner,
    Serializer,
    Assignor,
    SeveralClients,
}

impl Kind {
    pub fn all() -> impl Iterator<Item = Self> {
        use Kind::{
            Assignor, Contradiction, OtherSheets, PartialInput, Partitioner, RejectedKeys, Serializer, SeveralClients,
            UnusedArgument,
        };
        let own = [
            OtherSheets,
            RejectedKeys,
            UnusedArgument,
            Contradiction,
            PartialInput,
            Partitioner,
            Serializer,
            Assignor,
            SeveralClients,
        ];
        own.into_iter().chain(WarningKind::ALL.iter().copied().map(Self::Reader))
    }

    /// The value of `--accept`.
    pub const fn id(self) -> &'static str {
        match self {
            Self::Reader(kind) => kind.id(),
            Self::OtherSheets => "other-sheets",
            Self::RejectedKeys => "rejected-keys",
            Self::UnusedArgument => "unused-argument",
            Self::Contradiction => "contradiction",
            Self::PartialInput => "partial-input",
            Self::Partitioner => "partitioner",
            Self::Serializer => "serializer",
            Self::Assignor => "assignor",
            Self::SeveralClients => "several-clients",
        }
    }

    /// A guessed column also puts a failure in doubt.
    pub const fn effect(self) -> Effect {
        use WarningKind::{KeyColumn, MaybeCount, MaybePartition, MaybeValue, PartitionAsKey, WeightAssumed};
        match self {
            Self::Reader(KeyColumn | MaybeValue | PartitionAsKey | WeightAssumed | MaybeCount | MaybePartition) => {
                Effect::DoubtsProblem
            }
            _ => Effect::Reservation,
        }
    }
}

/// A warning that is not settled.
pub struct Open {
    pub kind: Kind,
    /// The argument that settles it.
    pub flag: String,
}

#[derive(Default)]
pub struct Warnings {
    pub accepted: Vec<Kind>,
    pub open: Vec<Open>,
}

impl Warnings {
    /// Whether this kind is accepted, or else has a warning.
    pub fn covers(&self, kind: Kind) -> bool {
        self.accepted.contains(&kind) || self.open.iter().any(|warning| warning.kind == kind)
    }

    /// Prints a warning, or a note if it was accepted. `flag` is its own, if it has one.
    pub fn add(&mut self, kind: Kind, text: &str, flag: Option<String>) {
        if self.accepted.contains(&kind) {
            return terminal::note(text);
        }
        terminal::warning(text);
        self.open.push(Open { kind, flag: flag.unwrap_or_else(|| format!("--accept {}", kind.id())) });
    }

    pub fn add_of_reader(&mut self, warning: &data::Warning, source: &Source, words: &Words) {
        let flag = warning.confirm.as_ref().map(data::flag::flag);
        self.add(Kind::Reader(warning.kind), &source.about(warning_line(warning, words)), flag);
    }

    /// `argument` writes a setting as the user would pass it.
    pub fn add_of_configuration(
        &mut self,
        unused: &Unused,
        source: &Source,
        words: &Words,
        argument: impl Fn(Setting) -> String,
    ) {
        let (kind, text, flag) = match unused {
            Unused::Partitioner => (Kind::Partitioner, words.text("cli.unused.partitioner"), None),
            Unused::Serializer(format) => {
                (Kind::Serializer, words.text("cli.unused.serializer"), Some(argument(*format)))
            }
            Unused::Assignor => (Kind::Assignor, words.text("cli.unused.assignor"), None),
            Unused::EarlierValues => (Kind::SeveralClients, words.text("cli.unused.earlier"), None),
            Unused::Overridden(found) => (Kind::Contradiction, contradiction(found, words), None),
        };
        self.add(kind, &source.about(text), flag);
    }
}

pub fn contradiction(Contradiction { setting, topic, used, shown }: &Contradiction, words: &Words) -> String {
    let id = match setting {
        Setting::Partitions(_) => "cli.contradicts.count",
        Setting::Client(_) => "cli.contradicts.client",
        Setting::Format(_) => "cli.contradicts.format",
        _ => "cli.contradicts",
    };
    words.with(id, &[("topic", topic), ("field", &setting.field()), ("used", used), ("shown", shown)], 1)
}
