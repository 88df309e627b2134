//! A recording as bytes, in which it goes from the page's reader to its engine.
//!
//! Every number has 32 bits, little-endian. A text or a list is its length, followed by its items.

use alloc::vec::Vec;

use super::{Obstacle, Recording, Unit};

impl Recording {
    #[cfg(any(test, feature = "reader"))]
    pub(crate) fn to_bytes(&self) -> Vec<u8> {
        let number = |number: usize| (number as u32).to_le_bytes();
        let mut bytes = Vec::from(self.unknown_commands.to_le_bytes());
        bytes.extend([self.commands, self.builds_names.into()].into_iter().flat_map(u32::to_le_bytes));
        bytes.extend(number(self.busiest.len()));
        for (key, commands) in &self.busiest {
            bytes.extend(number(key.len()).iter().chain(key).chain(&commands.to_le_bytes()));
        }
        bytes.extend(number(self.obstacles.len()));
        for Obstacle { kind, count, example } in &self.obstacles {
            bytes.extend([*kind as u32, *count].into_iter().flat_map(u32::to_le_bytes));
            bytes.extend(number(example.len()).iter().chain(example));
        }
        bytes.extend(number(self.keys.len()));
        for key in &self.keys {
            bytes.extend(number(key.len()).iter().chain(key));
        }
        bytes.extend(number(self.units.len()));
        for Unit { command, keys, is_batch } in &self.units {
            bytes.extend(number((*is_batch).into()));
            bytes.extend(number(command.len()).iter().chain(command.as_bytes()));
            bytes.extend(number(keys.len()).into_iter().chain(keys.iter().flat_map(|key| key.to_le_bytes())));
        }
        bytes
    }

    /// `None` if the bytes are cut off, or a unit has a key that is not listed.
    #[cfg(any(test, feature = "wasm"))]
    pub(crate) fn from_bytes(mut bytes: &[u8]) -> Option<Self> {
        fn number(bytes: &mut &[u8]) -> Option<u32> {
            Some(u32::from_le_bytes(bytes.split_off(..size_of::<u32>())?.try_into().ok()?))
        }
        fn text(bytes: &mut &[u8]) -> Option<Vec<u8>> {
            let length = number(bytes)? as usize;
            bytes.split_off(..length).map(Vec::from)
        }
        let bytes = &mut bytes;
        let unknown_commands = number(bytes)?;
        let (commands, builds_names) = (number(bytes)?, number(bytes)? > 0);
        let busiest = (0..number(bytes)?).map(|_| Some((text(bytes)?, number(bytes)?))).collect::<Option<_>>()?;
        let obstacles = (0..number(bytes)?).map(|_| {
            let kind = *super::ObstacleKind::ALL.get(number(bytes)? as usize)?;
            Some(Obstacle { kind, count: number(bytes)?, example: text(bytes)? })
        });
        let obstacles = obstacles.collect::<Option<_>>()?;
        let keys: Vec<_> = (0..number(bytes)?).map(|_| text(bytes)).collect::<Option<_>>()?;
        let units = (0..number(bytes)?).map(|_| {
            let is_batch = number(bytes)? > 0;
            let command = alloc::string::String::from_utf8(text(bytes)?).ok()?;
            let used = (0..number(bytes)?).map(|_| number(bytes).filter(|key| (*key as usize) < keys.len()));
            Some(Unit { command, is_batch, keys: used.collect::<Option<_>>()? })
        });
        Some(Self {
            units: units.collect::<Option<_>>()?,
            keys,
            unknown_commands,
            obstacles,
            builds_names,
            commands,
            busiest,
        })
    }
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use super::Recording;

    #[test]
    fn a_recording_survives_as_bytes_and_a_part_of_them_is_rejected() {
        let commands = ["RENAME a b", "NOSUCH x", "MOVE a 2", "MGET c a", "MULTI", "GET d", "GET e", "EXEC"];
        let recording =
            Recording::of_commands(commands.into_iter().map(|line| line.split(' ').map(Vec::from).collect()));
        let recording = Recording { builds_names: true, ..recording };
        assert!(
            recording.units.iter().any(|unit| unit.is_batch)
                && !recording.busiest.is_empty()
                && !recording.obstacles.is_empty()
        );
        let bytes = recording.to_bytes();
        assert_eq!((recording.units.len(), Recording::from_bytes(&bytes)), (3, Some(recording)));
        assert!((0..bytes.len()).all(|length| Recording::from_bytes(&bytes[..length]).is_none()));
    }
}
