//! The keys that commands use together, from the output of `redis-cli MONITOR`.
//!
//! A *unit* is what Redis Cluster needs in one slot: one command, one client's `WATCH` to `EXEC`, or one script call with the commands
//! that the script runs. Only keys and command names are kept, never values or addresses.
//! A unit that is recorded several times counts once.
//!
//! ```
//! use copartition::redis::recording::Recorder;
//!
//! let mut recorder = Recorder::default();
//! recorder.feed(b"1700000000.000001 [0 10.0.0.1:5000] \"RENAME\" \"draft:7\" \"post:7\"\n");
//! assert!(recorder.finish().keys().eq([&b"draft:7"[..], b"post:7"]));
//! ```

use alloc::{string::String, vec::Vec};

use super::{pasted, slot, split::Split};

#[cfg(any(test, target_arch = "wasm32"))]
mod encoding;
mod obstacle;
mod recorder;

pub(crate) use obstacle::{Obstacle, ObstacleKind};
pub use recorder::Recorder;

/// A shell prompt, a warning and `OK` may precede the first command.
const MAX_PREAMBLE_LINES: usize = 10;

/// The distinct keys and multi-key units of a recording. It does not depend on the order of the clients.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Recording {
    /// Sorted.
    pub(crate) keys: Vec<Vec<u8>>,
    /// Sorted.
    pub(crate) units: Vec<Unit>,
    /// The number of commands that no server's table has, so that their keys are unknown.
    pub(crate) unknown_commands: u32,
    /// In the order of their kinds.
    pub(crate) obstacles: Vec<Obstacle>,
    /// Whether a script uses other keys besides those that it declares.
    pub(crate) builds_names: bool,
    /// The number of the clients' commands that have a key.
    pub(crate) commands: u32,
    /// The busiest keys with their numbers of commands, descending.
    pub(crate) busiest: Vec<(Vec<u8>, u32)>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Unit {
    /// In capitals; `MULTI` for a transaction.
    pub command: String,
    /// At least two indexes into the recording's keys, ascending.
    pub keys: Vec<u32>,
    /// Whether it is a transaction that watches nothing, and whose commands would run one by one.
    pub is_batch: bool,
}

impl Unit {
    pub fn is_splittable(&self) -> bool {
        Split::of(self.command.as_bytes()).is_some()
    }

    pub fn is_transaction_or_script(&self) -> bool {
        ["MULTI", "EVAL", "FCALL"].iter().any(|name| self.command.starts_with(name))
    }

    /// Whether its keys differ in a property that is listed for each key of the recording.
    pub fn differs_in<T: PartialEq>(&self, values: &[T]) -> bool {
        self.keys.windows(2).any(|pair| values[pair[0] as usize] != values[pair[1] as usize])
    }
}

impl Recording {
    /// Whether a text starts like the output of `MONITOR`.
    pub fn starts(head: &[u8]) -> bool {
        let lines = head.split(|byte| *byte == b'\n');
        lines.take(MAX_PREAMBLE_LINES).any(|line| pasted::monitored(&cleaned(line)).is_some())
    }

    /// Every key that a command uses, once, in the order of their bytes.
    pub fn keys(&self) -> impl Iterator<Item = &[u8]> {
        self.keys.iter().map(Vec::as_slice)
    }

    /// Whether the keys of a unit are in several slots.
    pub fn spans_slots(&self) -> bool {
        let slots: Vec<_> = self.keys().map(slot).collect();
        self.units.iter().any(|unit| unit.differs_in(&slots))
    }

    /// The units of one client's typed commands, whose last transaction may lack its `EXEC`.
    pub(crate) fn of_commands(commands: impl Iterator<Item = Vec<Vec<u8>>>) -> Self {
        let mut recorder = Recorder::default();
        commands.chain([Vec::from([Vec::from("EXEC")])]).for_each(|words| recorder.add(b"0", b"", &words));
        recorder.finish()
    }
}

/// `MONITOR` escapes all but ASCII, so this decodes UTF-16 and drops a byte order mark.
fn cleaned(line: &[u8]) -> Vec<u8> {
    line.iter().copied().filter(|byte| *byte != 0).skip_while(|byte| !byte.is_ascii()).collect()
}
