//! Identifies one of a scenario's topics.

/// The maximum number of topics in a scenario.
pub const MAX_TOPICS: usize = 200;

/// A topic's position in a [`Scenario`](super::Scenario). The first two, A and B, are the pair that a report compares key by key. The
/// default is A.
///
/// ```
/// use copartition::scenario::TopicId;
///
/// assert_eq!(TopicId::B.id(), "b");
/// assert_eq!(TopicId::from_id("t12").map(TopicId::index), Some(11));
/// assert_eq!(TopicId::from_id("t201"), None);
/// ```
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct TopicId(u8);

/// `t1` to `t200`, right-aligned. Released report fields hold topic ids as `&'static str`.
static NUMBERED: [[u8; 4]; MAX_TOPICS] = {
    let mut ids = [[b' '; 4]; MAX_TOPICS];
    let mut index = 0;
    while index < MAX_TOPICS {
        let (mut number, mut at) = (index + 1, 3);
        while number > 0 {
            ids[index][at] = b'0' + (number % 10) as u8;
            (number, at) = (number / 10, at - 1);
        }
        ids[index][at] = b't';
        index += 1;
    }
    ids
};

impl TopicId {
    /// The first topic, [`Scenario::a`](super::Scenario::a). Its id is `a`.
    pub const A: Self = Self(0);
    /// The second topic, [`Scenario::b`](super::Scenario::b). Its id is `b`.
    pub const B: Self = Self(1);
    /// Topics A and B, the pair that a report compares key by key.
    pub const PAIR: [Self; 2] = [Self::A, Self::B];

    /// The topic at this zero-based position; `None` unless it is below [`MAX_TOPICS`].
    pub fn new(index: usize) -> Option<Self> {
        (index < MAX_TOPICS).then_some(Self(index as u8))
    }

    /// The topic's zero-based position in the scenario: 0 for A, 1 for B, 2 for `t3`.
    pub const fn index(self) -> usize {
        self.0 as usize
    }

    /// The topic's id in reports, and the prefix of its link fields: `a`, `b`, then `t3` to `t200`.
    pub fn id(self) -> &'static str {
        match self {
            Self::A => "a",
            Self::B => "b",
            _ => str::from_utf8(NUMBERED[self.index()].trim_ascii_start()).unwrap_or_default(),
        }
    }

    /// Parses `a`, `b`, or `t3` to `t200`; `None` for any other text, including `t1` and `t2`.
    pub fn from_id(id: &str) -> Option<Self> {
        match id {
            "a" => Some(Self::A),
            "b" => Some(Self::B),
            _ => {
                Self::new(id.strip_prefix('t')?.parse::<usize>().ok()?.checked_sub(1)?).filter(|topic| topic.id() == id)
            }
        }
    }

    /// The topic that a report field names.
    pub(crate) fn named(id: &str) -> Self {
        Self::from_id(id).unwrap_or_default()
    }

    /// The other topic of the pair.
    pub(crate) fn other(self) -> Self {
        self.select(Self::B, Self::A)
    }

    /// Selects this topic's value from those of the pair.
    pub(crate) fn select<T>(self, a: T, b: T) -> T {
        if self == Self::B { b } else { a }
    }
}
