//! The colour themes of the charts. The web page defines the same values as CSS custom properties, and a test compares the two.

use super::{Forced, Look, Meaning};

/// An opaque RGB colour, packed into one word so that it is cheap to pass.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rgb(u32);

impl Rgb {
    /// Creates a colour from `[red, green, blue]`.
    pub(crate) const fn new([red, green, blue]: [u8; 3]) -> Self {
        Self(u32::from_be_bytes([0, red, green, blue]))
    }

    /// The colour as `[red, green, blue]`.
    #[doc(hidden)]
    pub const fn bytes(self) -> [u8; 3] {
        let [_, red, green, blue] = self.0.to_be_bytes();
        [red, green, blue]
    }

    /// The colour that is `fraction` of the way to another, 0 to 1.
    pub(super) fn mix(self, other: Self, fraction: f64) -> Self {
        Self::new(core::array::from_fn(|channel| {
            let (from, to) = (f64::from(self.bytes()[channel]), f64::from(other.bytes()[channel]));
            // Adding 0.5 avoids `round`, a slow library call in WebAssembly.
            (from + (to - from) * fraction + 0.5) as u8
        }))
    }
}

/// The colour palette of the charts, which [`Look::dark`] and [`Look::forced`] select. Fields are named after the custom properties of the
/// web page's style sheet.
#[doc(alias = "palette")]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Theme {
    /// The chart's background.
    pub surface: Rgb,
    /// The secondary background: behind bars, partitions and empty cells.
    pub chrome: Rgb,
    /// The background of recessed areas, such as a partition's lane.
    pub sunken: Rgb,
    /// The colour of thin lines.
    pub line: Rgb,
    /// The colour of stronger thin lines, and of secondary elements.
    pub line2: Rgb,
    /// Outlines of interactive elements, and neutral bars.
    pub edge: Rgb,
    /// The colour of primary text and shapes, such as numbers and the focus ring.
    pub ink: Rgb,
    /// The colour of secondary text, between `ink` and `ink3` in contrast.
    pub ink2: Rgb,
    /// The lowest-contrast text: labels and units.
    pub ink3: Rgb,
    /// The problem colour: mismatched keys, hot partitions and rejected commands.
    pub off: Rgb,
    /// The problem colour with more contrast: a hot key within its partition.
    pub off_strong: Rgb,
    /// A faint background tint of the problem colour, `off`.
    pub off_tint: Rgb,
    /// A stronger background tint of the problem colour, `off`.
    pub off_mid: Rgb,
    /// The colour of text on a background in the problem colour, `off`.
    pub text_on_off: Rgb,
    /// The success colour: matching keys, and partitions that share a consumer.
    pub on: Rgb,
    /// A faint background tint of the success colour, `on`.
    pub on_tint: Rgb,
    /// A stronger background tint of the success colour, `on`.
    pub on_mid: Rgb,
    /// The colour of text on a background in the success colour, `on`.
    pub text_on_on: Rgb,
    /// The colour of narrow load bars, and of the keys that have no segment of their own.
    pub rest: Rgb,
    /// The colour of text on a `rest` background.
    pub rest_text: Rgb,
}

const WHITE: Rgb = Rgb::new([0xff; 3]);

impl Theme {
    /// The colour of the marks with this meaning.
    pub(super) const fn color_of(&self, meaning: Meaning) -> Rgb {
        match meaning {
            Meaning::MatchingLine
            | Meaning::MatchingLineWithDot
            | Meaning::MatchingBar
            | Meaning::MatchingKey
            | Meaning::MatchingTile
            | Meaning::SameSlot => self.on,
            Meaning::MatchingCell | Meaning::Diagonal => self.on_mid,
            Meaning::MismatchedLine
            | Meaning::MismatchedDashes
            | Meaning::MismatchedDashesWithDiamond
            | Meaning::MismatchedBar
            | Meaning::MismatchedKey
            | Meaning::MismatchedTile
            | Meaning::HotPartition
            | Meaning::DifferentSlots
            | Meaning::DifferentSlotsLine
            | Meaning::HotMaster
            | Meaning::HotSlot => self.off,
            Meaning::MismatchedCell => self.off_mid,
            Meaning::HotKey | Meaning::HotKeyRecord => self.off_strong,
            Meaning::Bucket => self.ink3,
            Meaning::Record => self.line2,
            Meaning::Spread => self.edge,
            Meaning::Area | Meaning::MarkedRecord | Meaning::Mean | Meaning::Expected | Meaning::HashedPart => self.ink,
        }
    }

    /// The same with greys for a match and a mismatch, where neither matters.
    pub(super) const fn in_ink(self) -> Self {
        let Self { surface, sunken, line, line2, ink, ink3, .. } = self;
        let (text_on_on, text_on_off) = (surface, surface);
        Self {
            on: ink,
            on_mid: line2,
            on_tint: sunken,
            off: ink3,
            off_mid: line,
            off_tint: sunken,
            text_on_on,
            text_on_off,
            ..self
        }
    }

    /// The light theme.
    #[doc(hidden)]
    pub const LIGHT: Self = Self {
        surface: WHITE,
        chrome: Rgb::new([0xf4, 0xf5, 0xf6]),
        sunken: Rgb::new([0xea, 0xed, 0xf0]),
        line: Rgb::new([0xdd, 0xe1, 0xe5]),
        line2: Rgb::new([0xc9, 0xcf, 0xd5]),
        edge: Rgb::new([0x87, 0x8f, 0x98]),
        ink: Rgb::new([0x14, 0x17, 0x1a]),
        ink2: Rgb::new([0x44, 0x4c, 0x55]),
        ink3: Rgb::new([0x5f, 0x68, 0x72]),
        off: Rgb::new([0xb9, 0x42, 0x0a]),
        off_strong: Rgb::new([0x66, 0x1f, 0x00]),
        off_tint: Rgb::new([0xfb, 0xea, 0xe0]),
        off_mid: Rgb::new([0xf3, 0xc4, 0xa6]),
        text_on_off: WHITE,
        on: Rgb::new([0x08, 0x66, 0x9a]),
        on_tint: Rgb::new([0xe1, 0xef, 0xf7]),
        on_mid: Rgb::new([0xa5, 0xcf, 0xe6]),
        text_on_on: WHITE,
        rest: Rgb::new([0x84, 0x8c, 0x95]),
        rest_text: Rgb::new([0x14, 0x17, 0x1a]),
    };

    /// The dark theme.
    #[doc(hidden)]
    pub const DARK: Self = Self {
        surface: Rgb::new([0x16, 0x19, 0x1d]),
        chrome: Rgb::new([0x10, 0x13, 0x16]),
        sunken: Rgb::new([0x22, 0x27, 0x2d]),
        line: Rgb::new([0x2a, 0x30, 0x37]),
        line2: Rgb::new([0x3a, 0x42, 0x4b]),
        edge: Rgb::new([0x6d, 0x76, 0x80]),
        ink: Rgb::new([0xec, 0xee, 0xf0]),
        ink2: Rgb::new([0xba, 0xc1, 0xc9]),
        ink3: Rgb::new([0x98, 0xa1, 0xab]),
        off: Rgb::new([0xff, 0x95, 0x57]),
        off_strong: Rgb::new([0xff, 0xe0, 0xc7]),
        off_tint: Rgb::new([0x3a, 0x24, 0x17]),
        off_mid: Rgb::new([0x7a, 0x43, 0x22]),
        text_on_off: Rgb::new([0x1a, 0x0d, 0x04]),
        on: Rgb::new([0x63, 0xb6, 0xe8]),
        on_tint: Rgb::new([0x11, 0x2e, 0x3f]),
        on_mid: Rgb::new([0x1f, 0x5b, 0x7d]),
        text_on_on: Rgb::new([0x04, 0x14, 0x1f]),
        rest: Rgb::new([0x6d, 0x76, 0x80]),
        rest_text: WHITE,
    };

    /// The theme that the rendering options select.
    pub(super) const fn of(look: &Look) -> Self {
        match &look.forced {
            Some(forced) => Self::forced(forced),
            None if look.dark => Self::DARK,
            None => Self::LIGHT,
        }
    }

    /// The theme for forced-colours (high-contrast) mode. It has only the four system colours, so colour no longer distinguishes all marks.
    pub(crate) const fn forced(colors: &Forced) -> Self {
        let [canvas, text] = [Rgb::new(colors.canvas), Rgb::new(colors.text)];
        let [mark, gray] = [Rgb::new(colors.mark), Rgb::new(colors.gray)];
        Self {
            surface: canvas,
            chrome: canvas,
            sunken: canvas,
            line: gray,
            line2: gray,
            edge: gray,
            ink: text,
            ink2: text,
            ink3: text,
            off: text,
            off_strong: text,
            off_tint: canvas,
            off_mid: canvas,
            text_on_off: canvas,
            on: mark,
            on_tint: canvas,
            on_mid: canvas,
            text_on_on: canvas,
            rest: gray,
            rest_text: canvas,
        }
    }

    /// The colours that the web page's style sheet also defines, as `(name, [red, green, blue])`: all but `rest_text`.
    /// A name such as `off-tint` is that of the CSS custom property without its `--cp-` prefix.
    #[doc(hidden)]
    pub const fn tokens(&self) -> [(&'static str, [u8; 3]); 19] {
        [
            ("surface", self.surface.bytes()),
            ("chrome", self.chrome.bytes()),
            ("sunken", self.sunken.bytes()),
            ("line", self.line.bytes()),
            ("line2", self.line2.bytes()),
            ("edge", self.edge.bytes()),
            ("ink", self.ink.bytes()),
            ("ink2", self.ink2.bytes()),
            ("ink3", self.ink3.bytes()),
            ("off", self.off.bytes()),
            ("off-strong", self.off_strong.bytes()),
            ("off-tint", self.off_tint.bytes()),
            ("off-mid", self.off_mid.bytes()),
            ("text-on-off", self.text_on_off.bytes()),
            ("on", self.on.bytes()),
            ("on-tint", self.on_tint.bytes()),
            ("on-mid", self.on_mid.bytes()),
            ("text-on-on", self.text_on_on.bytes()),
            ("rest", self.rest.bytes()),
        ]
    }
}
