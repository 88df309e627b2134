//! The options of one evaluation of a scenario, and the inputs that it passes to each panel.
//!
//! A *panel* is a question that a report can answer, and the *open* panel is the one that the scenario selects.

use core::ops::Range;

use super::{COMPLETE_LISTING, MAX_ROWS, Placements, Report};
use crate::{
    cache::{Budget, Resumable},
    scenario::{Issue, Scenario},
};

/// How many of the expensive sections to compute. [`report_listing`](super::report_listing) lists what each mode omits.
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
pub(super) struct Options {
    /// The maximum number of rows in a list.
    pub max_rows: usize,
    /// The page of keys to list, as ranks by traffic from 0; `None` for the first `max_rows` keys.
    pub keys: Option<Range<usize>>,
    pub detail: Detail,
    /// Whether the sections of closed panels are only previews, for a reader who sees one panel.
    pub previews_closed_panels: bool,
}

impl Options {
    /// Decodes the `listed` argument of [`report_listing`](super::report_listing), which is both a row limit and a mode.
    pub fn listing(listed: usize) -> Self {
        let (max_rows, detail) = match listed {
            ..MAX_ROWS => (listed, Detail::Preview),
            MAX_ROWS => (listed, Detail::Full),
            // `usize::MAX`, which stands for a mode and is not a limit.
            COMPLETE_LISTING => (MAX_ROWS, Detail::Complete),
            _ => (listed, Detail::Export),
        };
        Self { max_rows, keys: None, detail, previews_closed_panels: false }
    }

    /// The options for the section of a panel that is not open.
    pub fn for_closed_panels(&self) -> Self {
        const PREVIEW_ROWS: usize = 48;
        if self.previews_closed_panels { Self::listing(self.max_rows.min(PREVIEW_ROWS)) } else { self.clone() }
    }

    /// Whether the expensive extras, such as simulating each fix and comparing assignors, also run on large inputs.
    ///
    /// A preview or an export skips them above a lower size limit.
    pub fn is_full_report(&self) -> bool {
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
