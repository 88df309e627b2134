//! The severity of an answer or a finding.

use crate::choice::choice;

choice! {
    /// The severity of an answer or a finding. Stored lessons and posts contain the ids.
    pub enum Tone {
        /// The input cannot tell.
        Undecided = "random",
        /// No problem in what was checked.
        Good = "on",
        /// Right only by chance or with a reservation, or harmful only in some applications.
        Risk = "luck",
        /// A problem.
        Problem = "off",
        /// A plain lookup, or a request for keys.
        None = "none",
    }
}

impl Tone {
    /// The name of the sign that shows it; empty for none.
    #[cfg(feature = "say")]
    pub(crate) const fn glyph(self) -> &'static str {
        match self {
            Self::None => "",
            Self::Problem => "hot",
            tone => tone.id(),
        }
    }
}
