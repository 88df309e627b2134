//! The letters of the command table: where a command's keys stand, and which commands are like no other.

/// A command's key specification: which of its arguments are keys. Position 0 is the command name.
///
/// ```
/// use copartition::redis::command::{Keys, all};
///
/// let eval = all().into_iter().find(|command| command.name == "eval").ok_or("known")?;
/// assert_eq!(eval.keys, Keys::Counted(0, 2, 1));
/// # Ok::<(), &str>(())
/// ```
#[doc(alias = "key spec")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keys {
    /// The command has no keys.
    None,
    /// `(first, last, step)`: the keys are at positions `first` to `last`, `step` apart. A negative `last` counts from the end, where -1 is
    /// the last argument.
    Range(i8, i8, i8),
    /// `(destination, numkeys, step)`: the argument at position `numkeys` is the number of keys, which follow it `step` apart. Unless
    /// `destination` is 0, it is the position of one more key.
    #[doc(alias = "numkeys")]
    Counted(i8, i8, i8),
    /// The first half of the arguments after `STREAMS`, as in `XREAD`.
    Streams,
    /// The argument at position 3, or all arguments after `KEYS`, as in `MIGRATE`.
    Migrate,
    /// The first argument, and the one after the last `STORE`, as in `SORT`.
    Sort,
    /// The first argument, and the one after the last `STORE` or `STOREDIST`, as in `GEORADIUS`.
    Radius,
    /// `(first, last)`: like [`Keys::Range`] with step 1, but the arguments are sharded Pub/Sub channels, which hash to slots like keys.
    Channels(i8, i8),
}

impl Keys {
    pub(super) fn from_letter(letter: u8) -> Self {
        match letter {
            b'a' | mark::MOVE | mark::RESTORE_ASKING | mark::SORT_RO | mark::FIELDS | mark::LIST_POP => {
                Self::Range(1, 1, 1)
            }
            b'b' | mark::WATCH => Self::Range(1, -1, 1),
            b'c' | mark::COPY => Self::Range(1, 2, 1),
            b'd' | mark::GROUP => Self::Range(2, 2, 1),
            mark::PAIRS => Self::Range(1, -1, 2),
            b'f' => Self::Range(2, -1, 1),
            b'g' | mark::BY_FIRST => Self::Range(1, -2, 1),
            b'T' => Self::Range(1, -1, 3),
            mark::UNROUTED | mark::MSETEX => Self::Counted(0, 1, 2),
            b'k' | mark::SINTERCARD | mark::POP => Self::Counted(0, 1, 1),
            mark::FCALL | mark::EVAL | mark::EVALSHA | mark::BLOCKING_POP => Self::Counted(0, 2, 1),
            b't' => Self::Counted(1, 2, 1),
            mark::XREAD => Self::Streams,
            mark::MIGRATE => Self::Migrate,
            mark::SORT => Self::Sort,
            b'r' => Self::Radius,
            b'A' => Self::Channels(1, 1),
            b'B' => Self::Channels(1, -1),
            _ => Self::None,
        }
    }
}

/// What the table marks: commands that a transaction, a half moved slot or their own words make different from others.
pub mod mark {
    pub const EXEC: u8 = b'E';
    pub const MULTI: u8 = b'M';
    pub const DISCARD: u8 = b'D';
    pub const WATCH: u8 = b'W';
    /// QUIT and RESET, which end a transaction.
    pub const END: u8 = b'Q';
    pub const ASKING: u8 = b'N';
    /// Not between MULTI and EXEC.
    pub const ALONE: u8 = b'o';
    pub const SELECT: u8 = b'L';
    pub const SWAPDB: u8 = b'P';
    pub const MOVE: u8 = b'V';
    pub const COPY: u8 = b'C';
    pub const RESTORE_ASKING: u8 = b'R';
    pub const MIGRATE: u8 = b'm';
    /// MSET and MSETNX.
    pub const PAIRS: u8 = b'e';
    pub const SORT: u8 = b's';
    pub const SORT_RO: u8 = b'S';
    pub const XREAD: u8 = b'x';
    pub const EVAL: u8 = b'v';
    pub const EVALSHA: u8 = b'w';
    /// FCALL, which looks for its function first.
    pub const FCALL: u8 = b'l';
    pub const SINTERCARD: u8 = b'i';
    /// LMPOP and its like, with a word behind the keys.
    pub const POP: u8 = b'p';
    pub const BLOCKING_POP: u8 = b'q';
    /// HSET and HMSET, with pairs behind the key.
    pub const FIELDS: u8 = b'h';
    /// LPOP and RPOP, which take three words at most.
    pub const LIST_POP: u8 = b'O';
    pub const REPLICAOF: u8 = b'F';
    /// XGROUP CREATE and SETID.
    pub const GROUP: u8 = b'G';
    /// It has keys, but goes to whichever node is asked: Valkey's MSETEX.
    pub const UNROUTED: u8 = b'u';
    /// Redis's MSETEX, which is routed by its keys.
    pub const MSETEX: u8 = b'U';
    /// It goes where its first key is, whatever the others are: JSON.MGET.
    pub const BY_FIRST: u8 = b'J';
}
