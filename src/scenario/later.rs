//! The settings that were added after callers began to build a [`Scenario`], which therefore cannot gain a field.

use alloc::{rc::Rc, string::String, vec::Vec};

use super::{Scenario, description::Described, tagging::TagOptions};

/// It is stored in [`Scenario::trace`], which is not exhaustive. Only the methods here know that.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Later {
    pub tagging: TagOptions,
    pub family_choices: Vec<String>,
    pub described: Option<Rc<Described>>,
}

impl Scenario {
    pub(super) const fn later(&self) -> &Later {
        &self.trace.later
    }

    pub(super) const fn later_mut(&mut self) -> &mut Later {
        &mut self.trace.later
    }
}
