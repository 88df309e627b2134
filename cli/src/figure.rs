//! Figures that need no script: a scenario's picture, sentence and table as files.

mod compose;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use clap::Args;
use copartition::say::escape;
use copartition::scenario::preset::ALL as PRESETS;
use copartition::scenario::{Lang, Panel, Theme};

use crate::asked::link_in;
use crate::nearest::{nearest, plain};
use crate::{Result, terminal};
use compose::{Asked, Figure, File, Picture};

/// Render static figures for articles: a chart and a table that need no JavaScript
///
/// Writes the chart to NAME.svg, and a <co-partition> element to NAME.html. The element shows the static figure until its script loads.
/// LINK is what `Copy link` gives: the whole URL, or the part from v1: onwards.
#[derive(Args, Debug)]
pub struct Order {
    #[arg(value_name = "PRESET|LINK", required = true, value_parser = source, help = presets())]
    scenarios: Vec<Source>,
    /// Panel to render: mapping, alignment, load, consumers, change, trace (table only) or redis
    #[arg(long, value_name = "NAME", value_parser = by_id(Panel::from_id))]
    panel: Option<Panel>,
    /// Language of the figure
    #[arg(long, value_name = "en|id", value_parser = by_id(Lang::from_id))]
    lang: Option<Lang>,
    /// Colour theme of the chart
    #[arg(long, value_name = "light|dark", value_parser = by_id(|id| Theme::from_id(id).filter(|theme| *theme != Theme::Auto)))]
    theme: Option<Theme>,
    /// Render a single chart of this width, from 200 to 2000
    #[arg(long, value_name = "PX", value_parser = clap::value_parser!(u16).range(200..=2000))]
    width: Option<u16>,
    /// How the HTML includes the chart
    #[arg(long, value_enum, default_value_t = Picture::File)]
    picture: Picture,
    /// Omit the <co-partition> element, for example for a feed
    #[arg(long)]
    bare: bool,
    /// Output directory
    #[arg(long, value_name = "FOLDER", default_value = "dist/figures")]
    out: PathBuf,
}

/// Where a scenario comes from.
#[derive(Clone, Debug, PartialEq)]
enum Source {
    Preset(&'static str, &'static str),
    Link(String),
}

fn presets() -> String {
    format!("Presets: {}", PRESETS.iter().map(|preset| preset.id).collect::<Vec<_>>().join(" "))
}

/// Reads a choice by its id.
fn by_id<T>(find: fn(&str) -> Option<T>) -> impl Fn(&str) -> std::result::Result<T, String> + Clone {
    move |id| find(id).ok_or_else(|| "not one of the values that --help lists".to_owned())
}

/// A preset by its id, or a link by its beginning: alone, or behind the `#` of an address.
fn source(text: &str) -> std::result::Result<Source, String> {
    if let Some(preset) = PRESETS.iter().find(|preset| preset.id == text) {
        return Ok(Source::Preset(preset.id, preset.link));
    }
    if let Some(link) = link_in(text).filter(|link| link.starts_with("v1:")) {
        return Ok(Source::Link(link.to_owned()));
    }
    let presets = nearest(text, plain(PRESETS.iter().map(|preset| preset.id)));
    let hint =
        presets.first().map_or_else(|| "see `copartition list presets`".into(), |id| format!("did you mean {id}?"));
    Err(format!("expected a preset or a link that starts with v1: ({hint})"))
}

/// Writes the files, and names them.
pub fn run(order: &Order) -> Result {
    fs::create_dir_all(&order.out)?;
    let mut names = BTreeMap::new();
    for source in &order.scenarios {
        let name = order.name(source);
        let taken: &mut u32 = names.entry(name.clone()).or_default();
        *taken += 1;
        let name = if *taken > 1 { format!("{name}-{taken}") } else { name };
        for File { name, text } in order.files(source, &name) {
            let path = order.out.join(name);
            fs::write(&path, text).map_err(|error| format!("{}: {error}", path.display()))?;
            terminal::write_data(format!("{}\n", path.display()).as_bytes())?;
        }
    }
    Ok(())
}

impl Order {
    /// What tells its files from those of others.
    fn name(&self, source: &Source) -> String {
        let scenario = match source {
            Source::Preset(id, _) => *id,
            Source::Link(_) => "figure",
        };
        let lang = self.lang.filter(|lang| *lang != Lang::En).map(Lang::id);
        let theme = self.theme.filter(|theme| *theme != Theme::Light).map(Theme::id);
        let parts = [Some(scenario), self.panel.map(Panel::id), lang, theme];
        parts.into_iter().flatten().collect::<Vec<_>>().join("-")
    }

    fn files(&self, source: &Source, name: &str) -> Vec<File> {
        let (attribute, value, link) = match source {
            Source::Preset(id, link) => ("preset", *id, *link),
            Source::Link(link) => ("link", link.as_str(), link.as_str()),
        };
        let &Self { panel, lang, theme, width, picture, .. } = self;
        let figure =
            Figure::new(Asked { link: link.to_owned(), panel, lang, theme, width: width.map(f64::from), picture });
        for issue in figure.issues() {
            eprintln!("warning: {}", terminal::escape(&format!("{}: {}", issue.field, issue.text)));
        }
        if self.bare {
            return figure.files(name, "", "");
        }
        let set = [
            Some((attribute, value)),
            panel.map(|panel| ("panel", panel.id())),
            lang.map(|lang| ("lang", lang.id())),
            theme.map(|theme| ("theme", theme.id())),
        ];
        let set = set.into_iter().flatten().map(|(name, value)| format!(" {name}=\"{}\"", escape(value)));
        figure.files(name, &format!("<co-partition{}>\n", set.collect::<String>()), "</co-partition>\n")
    }
}
