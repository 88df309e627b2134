//! The page's hash-tag switch. Its position is that of the names on screen, whatever the link asks for.

use serde::Serialize;

use super::TaggingReport;
use crate::report::Report;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub(crate) enum SwitchPosition {
    Off,
    /// Some keys have a tag, and others would get one.
    Half,
    On,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub(crate) struct TagSwitch {
    /// The link field that it sets.
    pub field: &'static str,
    pub position: SwitchPosition,
    /// The value that a press gives that field; `None` if no value changes anything.
    pub next: Option<&'static str>,
}

impl Report {
    pub(crate) fn tag_switch(&self) -> TagSwitch {
        let (field, (position, next)) = match self.redis.tagging.as_deref() {
            Some(tagging) => ("redis.tags", tagging.switch(self.redis.command.mended.is_some())),
            None if self.settings.literal_keys => ("redis.tags", (SwitchPosition::Off, None)),
            None if self.settings.tags => ("tags", (SwitchPosition::On, Some("off"))),
            None => ("tags", (SwitchPosition::Off, Some("on"))),
        };
        TagSwitch { field, position, next }
    }
}

impl TaggingReport {
    fn switch(&self, has_command_fix: bool) -> (SwitchPosition, Option<&'static str>) {
        // Unlike `off`, no value never strips braces. But beside a chosen part, it means `on`.
        let as_typed = if self.is_picked { "off" } else { "" };
        let has_typed_tags = self.typed_tags > 0;
        let (position, next) = match () {
            () if self.rename.removes_tags() && self.renamed + self.collisions > 0 => {
                (SwitchPosition::Off, if self.is_picked { "on" } else { "" })
            }
            () if self.renamed > 0 => (SwitchPosition::On, as_typed),
            () if self.is_on && has_typed_tags => (SwitchPosition::On, "off"),
            () if self.is_on => (SwitchPosition::Off, as_typed),
            () if has_typed_tags && self.can_rename && self.without_typed_tag > 0 => (SwitchPosition::Half, "on"),
            () if has_typed_tags => return (SwitchPosition::On, None),
            () => (SwitchPosition::Off, "on"),
        };
        // A tag that is too broad to add unasked becomes the headline's question.
        (position, (self.can_rename || has_command_fix || self.question().is_some()).then_some(next))
    }
}
