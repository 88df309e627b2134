//! The table of [link](super::link) fields: each one's name, values, limits and label, and whether it holds user data.
//!
//! The page needs it before the engine loads, so `www/base/field-table.js` is generated from it.

use alloc::{format, string::String, vec::Vec};
use serde::Serialize;

use super::TopicId;

mod table;

pub(crate) use table::{
    MAX_FAMILY_CHOICE, MAX_FAMILY_CHOICES, MAX_INTERVAL, MAX_KEY_PATTERN, MAX_LINKED_FAMILIES, MAX_REDIS_PATTERN,
};

/// A field of a [link](super::link). One entry, named as for topic A, stands for the same field of every topic.
///
/// ```
/// use copartition::scenario::Field;
///
/// let field = Field::named("t3.salted").ok_or("no such field")?;
/// assert_eq!((field.name(), field.ids()), ("a.salted", vec!["all", "hot"]));
/// # Ok::<(), &str>(())
/// ```
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Field {
    name: &'static str,
    values: Values,
    control: Option<Control>,
    user_data: Option<UserData>,
    /// Whether changing it moves no mark in a chart.
    is_still: bool,
    /// Whether it belongs to the key list or its records. Other user data may repeat keys of cluster output or commands, as a pin does.
    #[serde(skip)]
    is_in_key_list: bool,
}

/// What a field accepts. Limits are inclusive.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(tag = "kind", rename_all = "camelCase")]
enum Values {
    Integer {
        min: u32,
        max: u32,
    },
    Decimal {
        min: f64,
        max: f64,
    },
    Choice {
        #[serde(skip)]
        ids: fn() -> Vec<&'static str>,
    },
    /// Text that contains [`PLACEHOLDER`](super::PLACEHOLDER), of at most `max` bytes.
    Template {
        max: usize,
    },
    /// At most `max` entries.
    List {
        max: usize,
    },
    /// Free text, or a grammar of its own.
    Text,
}

/// A field's control in a figure. Texts are message ids.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct Control {
    pub kind: ControlKind,
    pub label: &'static str,
    /// Replaces the label if it is a captioned figure's only control.
    pub sole_label: Option<&'static str>,
    /// The group of messages that name the values: `measure` for `measure.keys`.
    pub value_names: Option<&'static str>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum ControlKind {
    Stepper,
    /// All values side by side.
    Segments,
    Menu,
    Number,
    /// A text input for one key.
    Key,
}

/// What a field reveals to anyone who has the link.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
enum UserData {
    Keys,
    Commands,
    Pin,
    Addresses,
    Observed,
    Samples,
}

impl Field {
    /// Every field of a scenario. A link's position in a lesson is not part of one.
    pub const ALL: &[Self] = table::FIELDS;

    /// The field with this name, which may be that of any topic, such as `b` or `t3.client`.
    pub fn named(name: &str) -> Option<&'static Self> {
        let (prefix, suffix) = name.split_at(name.find('.').unwrap_or(name.len()));
        let is_of_topic = TopicId::from_id(prefix).is_some();
        Self::ALL.iter().find(|field| if is_of_topic { field.suffix() == Some(suffix) } else { field.name == name })
    }

    /// The name, for topic A if every topic has the field.
    pub const fn name(&self) -> &'static str {
        self.name
    }

    /// The name for one topic. A field that belongs to no topic has only one name.
    pub fn name_for(&self, topic: TopicId) -> String {
        self.suffix().map_or_else(|| self.name.into(), |suffix| format!("{}{suffix}", topic.id()))
    }

    /// The values of a field that is a choice, in display order; otherwise empty.
    pub fn ids(&self) -> Vec<&'static str> {
        match self.values {
            Values::Choice { ids } => ids(),
            _ => Vec::new(),
        }
    }

    /// The control of the field with this name. Only topics A and B have controls.
    #[cfg(feature = "svg")]
    pub(crate) fn control(name: &str) -> Option<Control> {
        let topic = TopicId::from_id(name.split('.').next()?);
        Self::named(name)?.control.filter(|_| topic.is_none_or(|topic| TopicId::PAIR.contains(&topic)))
    }

    pub(crate) const fn holds_user_data(&self) -> bool {
        self.user_data.is_some()
    }

    pub(crate) const fn is_in_key_list(&self) -> bool {
        self.is_in_key_list
    }

    pub(crate) const fn is_still(&self) -> bool {
        self.is_still
    }

    /// What follows the topic's id in the name of a topic's field.
    fn suffix(&self) -> Option<&'static str> {
        self.name.strip_prefix(&*TopicId::A.id()).filter(|rest| rest.is_empty() || rest.starts_with('.'))
    }
}
