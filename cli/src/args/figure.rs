//! The arguments of `copartition figure`.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use copartition::scenario::preset::ALL as PRESETS;
use copartition::scenario::{Lang, Panel, Theme};

use crate::input::link::{link_fields, link_in};
use crate::input::nearest::{nearest, plain};
use crate::input::request::words;

/// Render static figures for articles, which need no JavaScript
///
/// Writes the chart to NAME.svg, and a <co-partition> element to NAME.html. The element shows the static figure until its script loads.
/// LINK is what `Copy link` gives: the whole URL, or the part from v1: or v1z: onwards.
#[derive(Args, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "one per flag")]
pub struct Order {
    #[arg(value_name = "PRESET|LINK", required = true, value_parser = source, help = presets())]
    pub scenarios: Vec<Source>,
    /// Panel to render: mapping, records, alignment, load, consumers, plan, change, lag, trace (table only) or redis
    #[arg(long, value_name = "NAME", value_parser = by_id(Panel::from_id))]
    pub panel: Option<Panel>,
    /// Language of the figure
    #[arg(long, value_name = "en|id", value_parser = by_id(Lang::from_id))]
    pub lang: Option<Lang>,
    /// Colour theme of the chart
    #[arg(long, value_name = "light|dark", value_parser = by_id(|id| Theme::from_id(id).filter(|theme| *theme != Theme::Auto)))]
    pub theme: Option<Theme>,
    /// Render a single chart of this width, from 200 to 2000
    #[arg(long, value_name = "PX", value_parser = clap::value_parser!(u16).range(200..=2000))]
    pub width: Option<u16>,
    /// How the HTML includes the chart
    #[arg(long, value_enum, default_value_t = Picture::File)]
    pub picture: Picture,
    /// Make a compact figure: the chart and its headline, without the table
    #[arg(long)]
    pub compact: bool,
    /// Make a captioned figure: one chart and a line with the result. Implies --compact
    #[arg(long)]
    pub caption: bool,
    /// One line above the figure, such as the question that it answers. Implies --caption
    #[arg(long, value_name = "TEXT")]
    pub title: Option<String>,
    /// Controls of the interactive figure: all, basic, none, or link fields such as "a b"
    #[arg(long, value_name = "CONTROLS")]
    pub controls: Option<String>,
    /// Write one snippet whose control works without JavaScript, such as --controls 'b=6|8|12'. Implies --caption
    #[arg(long, conflicts_with_all = ["width", "picture"])]
    pub no_script: bool,
    /// Write the snippet to NAME.mdx, for Docusaurus or Astro. Implies --no-script
    #[arg(long, conflicts_with_all = ["width", "picture"])]
    pub mdx: bool,
    /// Put all of a link's imported data into the figure, so that it can go live. Otherwise such a link gives a snippet
    #[arg(long)]
    pub with_keys: bool,
    /// Omit the <co-partition> element, for example for a page that never loads its script
    #[arg(long)]
    pub bare: bool,
    /// Name of the files, for one figure [default: the preset, or figure- and a hash of the link]
    #[arg(long, value_name = "NAME")]
    pub name: Option<String>,
    /// Output directory
    #[arg(long, value_name = "FOLDER", default_value = "dist/figures")]
    pub out: PathBuf,
}

/// Where a scenario comes from.
#[derive(Clone, Debug, PartialEq)]
pub enum Source {
    Preset(&'static str, &'static str),
    Link(String),
}

fn presets() -> String {
    format!("Presets: {}", PRESETS.iter().map(|preset| preset.id).collect::<Vec<_>>().join(" "))
}

/// Reads a choice by its id.
fn by_id<T>(find: fn(&str) -> Option<T>) -> impl Fn(&str) -> Result<T, String> + Clone {
    move |id| find(id).ok_or_else(|| "not one of the values that --help lists".to_owned())
}

/// A preset by its id, or a link by its beginning: alone, or behind the `#` of an address.
pub fn source(text: &str) -> Result<Source, String> {
    if let Some(preset) = PRESETS.iter().find(|preset| preset.id == text) {
        return Ok(Source::Preset(preset.id, preset.link));
    }
    if let Some(link) = link_in(text) {
        let fields = link_fields(link, &words(None)).map_err(|error| error.to_string())?;
        return Ok(Source::Link(format!("v1:{fields}")));
    }
    let presets = nearest(text, plain(PRESETS.iter().map(|preset| preset.id)));
    let hint =
        presets.first().map_or_else(|| "see `copartition list presets`".into(), |id| format!("did you mean {id}?"));
    Err(format!("expected a preset or a link that starts with v1: or v1z: ({hint})"))
}

/// How the picture comes into the HTML.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Picture {
    /// An `<img>` that loads NAME.svg, or NAME-narrow.svg on a phone
    File,
    /// An inline `<svg>`, which makes the HTML larger
    Inline,
    /// No chart
    None,
}
