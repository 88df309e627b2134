//! What a scenario knows about its data, besides the rows.

use super::{Scenario, candidates::Damage, description::Description, link::Imported};

/// Where a scenario's data came from, and what it lacks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InputFacts {
    /// The patterns and shares that add to the rows.
    pub(super) description: Description,
    /// The link field `rejected`. Read it with [`Scenario::has_rejected_rows`].
    pub(super) has_rejected_rows: bool,
    /// The link field `damaged`. Read it with [`Scenario::damage`].
    pub(super) damage: Option<Damage>,
    /// The link field `data`. Read it with [`Scenario::missing_rows`].
    pub(super) missing_rows: Option<u32>,
    pub(super) imported: Imported,
    /// Whether Load compares the columns of a table like the candidates of a file (link field `load.columns`).
    pub(crate) compares_columns: bool,
}

impl Scenario {
    /// The number of rows that did not fit in the link and were not passed with it. The link keeps that until it has other keys.
    pub(crate) fn missing_rows(&self) -> Option<u32> {
        let data = self.literal_data();
        let has_stand_in = || self.drawn.is_none() && (data.is_empty() || *data == Self::default().data);
        self.input.missing_rows.filter(|_| has_stand_in())
    }

    /// Whether the link was written without its imported data.
    #[doc(hidden)]
    pub const fn lacks_imported_data(&self) -> bool {
        self.input.imported.is_withheld
    }
}
