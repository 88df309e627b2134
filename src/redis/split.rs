//! The commands that treat each key independently, so that they can be sent once per slot.

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Split {
    /// Its arguments are only keys and their values, with this many words for each key.
    Arguments(usize),
    /// It reads channels or streams, which may take a connection for each slot.
    Reads,
}

impl Split {
    /// `None` for a command that must stay whole.
    pub fn of(name: &[u8]) -> Option<Self> {
        match &name.to_ascii_lowercase()[..] {
            b"mget" | b"del" | b"unlink" | b"exists" | b"touch" => Some(Self::Arguments(1)),
            b"mset" => Some(Self::Arguments(2)),
            b"ssubscribe" | b"sunsubscribe" | b"xread" | b"xreadgroup" => Some(Self::Reads),
            _ => None,
        }
    }
}
