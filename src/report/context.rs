//! The options of one evaluation of a scenario, and the inputs that it passes to each panel.
//!
//! A *panel* is a question that a report can answer, and the *open* panel is the one that the scenario selects.

use super::{MAX_ROWS, Placements, Report};
use crate::{
    cache::{Budget, Resumable},
    scenario::{Issue, Scenario},
};

/// How many of the expensive sections to compute. [`Options::listing`] lists what each mode omits.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Detail {
    /// Only what can be done within a frame, while the user is still changing settings.
    Preview,
    /// Everything that the open panel shows.
    Full,
    /// The open panel's tables, with more rows than are displayed. Fixes and assignors are simulated only for small inputs, as in a
    /// preview.
    Export,
    /// Every section, whichever panel is open.
    Complete,
}

/// The length of a report's lists, and which sections it has.
#[derive(Clone)]
pub struct Options {
    /// The maximum number of rows in a list.
    pub(super) max_rows: usize,
    /// The same for the lists of keys.
    pub(super) max_keys: usize,
    pub(super) detail: Detail,
    /// Whether the sections of closed panels are only previews, for a reader who sees one panel.
    pub(super) previews_closed_panels: bool,
}

impl Options {
    /// Every section, with lists of at most [`MAX_ROWS`].
    pub const COMPLETE: Self =
        Self { max_rows: MAX_ROWS, max_keys: MAX_ROWS, detail: Detail::Complete, previews_closed_panels: false };

    /// At most `listed` rows in each table, or [`COMPLETE`](Self::COMPLETE) for `usize::MAX`.
    ///
    /// The limit also selects a mode: a *preview* below [`MAX_ROWS`], a *display* at exactly that, and an *export* above it. The mode
    /// decides what is left empty. *Large* means more than [`MANY`](super::MANY) key rows.
    ///
    /// | section | empty in a display | empty in a preview or an export |
    /// |---|---|---|
    /// | Redis keys | if large, unless Redis is open | the same |
    /// | matches at other counts | if large, unless Alignment is open | the same |
    /// | partitioner comparison | if large, unless Trace is open | unless Trace is open |
    /// | assignor comparison | as in `COMPLETE` | with more than 64 partitions in all topics |
    /// | effect of a fix | as in `COMPLETE` | if simulating it is more work than routing about 500 keys |
    /// | alternative keys and salts | as in `COMPLETE` | if large, in a preview only |
    pub fn listing(listed: usize) -> Self {
        let (max_rows, detail) = match listed {
            ..MAX_ROWS => (listed, Detail::Preview),
            MAX_ROWS => (listed, Detail::Full),
            usize::MAX => return Self::COMPLETE,
            _ => (listed, Detail::Export),
        };
        Self { max_rows, max_keys: max_rows, detail, previews_closed_panels: false }
    }

    /// For an export: this many keys, and all rows of every other list.
    pub const fn export(max_keys: usize) -> Self {
        Self { max_rows: usize::MAX, max_keys, detail: Detail::Export, previews_closed_panels: false }
    }

    /// Like [`listing`](Self::listing), but the sections of closed panels are only previews, and Redis has no keys unless a slot is shown.
    #[cfg(feature = "svg")]
    pub(crate) fn open_panel(listed: usize) -> Self {
        Self { previews_closed_panels: true, ..Self::listing(listed) }
    }

    /// The options for the section of a panel that is not open.
    pub(super) fn for_closed_panels(&self) -> Self {
        const PREVIEW_ROWS: usize = 48;
        if self.previews_closed_panels { Self::listing(self.max_rows.min(PREVIEW_ROWS)) } else { self.clone() }
    }

    /// Whether the expensive extras, such as simulating each fix and comparing assignors, also run on large inputs.
    ///
    /// A preview or an export skips them above a lower size limit.
    pub(super) fn is_full_report(&self) -> bool {
        matches!(self.detail, Detail::Full | Detail::Complete)
    }
}

/// The inputs from which a panel computes its section of the report.
pub(super) struct Context<'a> {
    pub scenario: &'a Scenario,
    /// Every key's partition in topics A and B.
    pub placements: Placements<'a>,
    pub options: &'a Options,
    /// The work that may still be done before the evaluation pauses.
    pub budget: &'a Budget,
    /// Evaluates another scenario without simulating its fixes, as the Change panel does to compare a topic before and after.
    ///
    /// The issues are passed on in [`Report::issues`]. As a pointer, it spares the panels a dependency on `evaluate`, which calls them.
    pub analyze: fn(&Scenario, &[Issue], &Options, &Budget) -> Resumable<Report>,
}

impl Context<'_> {
    /// Whether the input has keys, rather than only the number of records in each partition.
    pub fn has_keys(&self) -> bool {
        self.scenario.data.counted().is_none()
    }
}
