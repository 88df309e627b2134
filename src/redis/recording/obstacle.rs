//! What a cluster refuses in a recording whatever its hash tags, and what makes its units uncertain.

use alloc::vec::Vec;

use crate::choice::choice;

choice! {
    /// The failures come first. The message `obstacle.ID.cure` has each one's cure.
    pub(crate) enum ObstacleKind {
        /// A client started another transaction without an `EXEC`. A cluster logs only the `MULTI` of one that it rejects.
        Rejected = "rejected",
        OtherDatabase = "database",
        /// A script uses keys, and declares none.
        Undeclared = "undeclared",
        /// `KEYS` has numbers that no command uses as keys.
        Arguments = "arguments",
        EmptyKey = "empty",
        /// `SORT` has a pattern that can name keys in other slots.
        SortPattern = "sort",
        /// `SORT` has a pattern that only newer servers accept.
        SortVersion = "sortVersion",
        /// A transaction came over a Unix socket, whose clients all have one address.
        SharedAddress = "socket",
        /// A script's commands follow no call. Some versions do not log `FCALL`.
        UnloggedCall = "unlogged",
    }
}

impl ObstacleKind {
    /// Whether commands fail in any cluster. The other kinds leave that open.
    pub(crate) const fn is_failure(self) -> bool {
        !matches!(self, Self::SortVersion | Self::SharedAddress | Self::UnloggedCall)
    }

    /// Whether the recording lacks units.
    #[cfg(feature = "say")]
    pub(crate) const fn hides_units(self) -> bool {
        matches!(self, Self::Rejected | Self::SharedAddress | Self::UnloggedCall)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Obstacle {
    pub kind: ObstacleKind,
    /// The number of commands, calls or transactions. For `Arguments`, that of the items of `KEYS`.
    pub count: u32,
    /// The smallest of their keys; empty if none is known.
    pub example: Vec<u8>,
}

#[derive(Default)]
pub(super) struct Obstacles(pub Vec<Obstacle>);

impl Obstacles {
    pub fn add(&mut self, kind: ObstacleKind, count: u32, example: &[u8]) {
        match self.0.binary_search_by_key(&(kind as u8), |obstacle| obstacle.kind as u8) {
            Err(at) => self.0.insert(at, Obstacle { kind, count, example: example.into() }),
            Ok(at) => {
                let known = &mut self.0[at];
                known.count = known.count.saturating_add(count);
                if !example.is_empty() && (known.example.is_empty() || *example < *known.example) {
                    known.example = example.into();
                }
            }
        }
    }
}
