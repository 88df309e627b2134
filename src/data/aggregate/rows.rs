//! What is counted of a parsed block.

use alloc::vec::Vec;

use super::observed::Observations;
use crate::{
    data::{
        carry::{Carry, Wire},
        counter::Entries,
        model::Code,
    },
    scenario::Weight,
};

/// The rows of a block, in the order of the input.
#[derive(Clone, Default)]
pub(super) struct Rows {
    /// Each row's key in the [table](crate::data::Table), and its weight.
    pub keys: Entries<Weight>,
    /// Each row's line.
    pub lines: Vec<u32>,
    pub exceptions: Vec<Exception>,
    pub observed: Option<Observations>,
}

/// Anything but a row that is simply counted.
#[derive(Clone, Copy, Default)]
pub(super) struct Exception {
    /// The number of rows before it.
    pub position: usize,
    pub line: u32,
    pub kind: ExceptionKind,
}

#[derive(Clone, Copy, Default)]
pub(super) enum ExceptionKind {
    /// A line that was never meant to be a row.
    #[default]
    Skipped,
    /// A diagnostic without a row.
    Note(Code),
    /// The row at this position.
    Row(Remarks),
}

/// What sets a row apart.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct Remarks {
    /// Whether its only cell is null.
    pub is_null: bool,
    /// Whether it takes an earlier row back, in a changelog.
    pub is_retraction: bool,
    pub weight: Option<Code>,
    pub missing: Option<Code>,
    pub null_text: Option<Code>,
    pub other_bytes: Option<Code>,
    pub cut: Option<Code>,
}

impl Remarks {
    pub(super) fn codes(self) -> impl Iterator<Item = Code> {
        [self.weight, self.missing, self.null_text, self.other_bytes, self.cut].into_iter().flatten()
    }
}

impl Carry for Rows {
    fn carry(&mut self, wire: &mut impl Wire) {
        let Self { keys, lines, exceptions, observed } = self;
        keys.carry(wire);
        lines.carry(wire);
        exceptions.carry(wire);
        if let Some(observed) = observed {
            observed.carry(wire);
        }
    }
}

impl Carry for Exception {
    fn carry(&mut self, wire: &mut impl Wire) {
        let Self { position, line, kind } = self;
        let (mut note, mut row) = match *kind {
            ExceptionKind::Skipped => (None, None),
            ExceptionKind::Note(code) => (Some(code), None),
            ExceptionKind::Row(remarks) => (None, Some(remarks)),
        };
        position.carry(wire);
        line.carry(wire);
        note.carry(wire);
        row.carry(wire);
        *kind = note.map(ExceptionKind::Note).or(row.map(ExceptionKind::Row)).unwrap_or_default();
    }
}

impl Carry for Remarks {
    fn carry(&mut self, wire: &mut impl Wire) {
        let Self { is_null, is_retraction, weight, missing, null_text, other_bytes, cut } = self;
        is_null.carry(wire);
        is_retraction.carry(wire);
        for code in [weight, missing, null_text, other_bytes, cut] {
            code.carry(wire);
        }
    }
}
