//! What a report knows besides its JSON. Concerns, text and charts read it.

use alloc::vec::Vec;

use super::{consumers::doubts::Doubts, plan::PlanOption};
use crate::scenario::candidates::Damage;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Facts {
    /// The ids of the keys that the user typed into the page, newest first.
    pub typed: Vec<u32>,
    /// Whether an assumed schema id or key format could change the result of the key check.
    pub has_pending_key_check: bool,
    /// Whether the pasted output has a `CROSSSLOT` error.
    pub has_cross_slot_error: bool,
    pub group_doubts: Doubts,
    /// A larger group than that of the plan's option, which leaves no headroom.
    pub group_with_headroom: Option<PlanOption>,
    /// The number of keys that the link could not hold, while they are missing.
    pub missing_keys: Option<u32>,
    pub key_damage: Option<Damage>,
    /// The number of keys with a space at either end, if Load or Redis is open.
    pub padded_keys: u32,
    /// Whether the link was written without its imported data. No panel then has a result.
    pub lacks_data: bool,
    /// Each Redis master's share of the load before hash tags are added or removed.
    pub master_shares_as_typed: Vec<Option<f64>>,
    /// The report whose charts share their scales with this one's.
    #[cfg(feature = "chart")]
    pub counterpart: Option<alloc::boxed::Box<super::Report>>,
}
