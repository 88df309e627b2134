//! A figure with its pictures, as files.

use copartition::chart::{Chart, Look, svg};
use copartition::report::{Pick, Report, compute, report};
use copartition::say::{SaidIssue, Voice, Words, escape};
use copartition::scenario::{Lang, Panel, Theme, link};
use copartition::snippet::{MAX_STATES, Options, Snippet};

use crate::{args::Picture, output::panel};

/// Widths in CSS pixels: of a picture beside text, and of one on a phone.
pub const WIDE: f64 = 692.0;
pub const NARROW: f64 = 328.0;
/// Where there is less room than this, the one for a phone is shown.
const ROOM: u32 = 560;
/// The chart's height in a compact figure, which leaves three lines of the element's 420 pixels for the headline.
const COMPACT_HEIGHT: f64 = 340.0;

/// What a figure is asked for.
#[derive(Clone, Debug)]
pub struct Asked {
    pub link: String,
    pub panel: Option<Panel>,
    pub lang: Option<Lang>,
    pub theme: Option<Theme>,
    /// In CSS pixels.
    pub width: Option<f64>,
    pub picture: Picture,
    pub compact: bool,
    pub caption: bool,
    /// Empty for none.
    pub title: String,
}

/// A file of a figure.
#[derive(Debug, PartialEq)]
pub struct File {
    pub name: String,
    pub text: String,
}

/// A scenario, worked out and ready to be written.
pub struct Figure {
    asked: Asked,
    report: Report,
    /// The same with all rows in its lists.
    whole: Report,
    words: Words,
    chart: Option<Chart>,
}

impl Figure {
    pub fn new(asked: Asked) -> Self {
        let panel = asked.panel.map_or_default(|panel| format!("&panel={}", panel.id()));
        let (mut scenario, issues) = link::read(&format!("{}{panel}", asked.link), None);
        scenario.take_as_given(true);
        let lang = asked.lang.or(scenario.view.lang).unwrap_or(Lang::En);
        let asked = Asked { theme: Some(asked.theme.unwrap_or(scenario.view.theme)), ..asked };
        let chart = panel::chart(&scenario);
        let whole = compute(&scenario, &[], &copartition::report::Options::listing(u32::MAX as usize));
        Self { asked, report: report(&scenario, issues), whole, words: Words::of(lang), chart }
    }

    /// What could not be taken as it stood.
    pub fn issues(&self) -> Vec<SaidIssue> {
        Voice::new(&self.report, &self.words).all().issues
    }

    /// The figure with every state of its control.
    pub fn snippet(&self, controls: &str) -> Result<String, String> {
        let theme = self.asked.theme.unwrap_or(Theme::Auto).id();
        let link = format!("{}&panel={}&theme={theme}", self.asked.link, self.report.panel().id());
        let options = Options::default().with_legend().with_title(&self.asked.title);
        let snippet = Snippet::new(&link, controls, None, options, &self.words)?;
        if snippet.needs_script {
            Err(self.words.with("cli.needsScript", &[("n", &MAX_STATES.to_string())], 1))
        } else {
            Ok(snippet.html())
        }
    }

    /// The pictures, in files of this name, and the widths that they are for; the first is for most readers.
    fn pictures(&self, name: &str) -> Vec<(File, f64, f64)> {
        let Some(chart) = self.chart else { return Vec::new() };
        let widths = match (self.asked.width, self.asked.picture) {
            (Some(width), _) => vec![(width, "")],
            (None, Picture::File) => vec![(WIDE, ""), (NARROW, "-narrow")],
            // It cannot give way to another, and so is the one that can be read on a phone.
            (None, _) => vec![(NARROW, "")],
        };
        let drawn = widths.into_iter().map(|(width, ending)| {
            let height = if (self.asked.compact || self.asked.caption) && chart != Chart::Records {
                COMPACT_HEIGHT
            } else {
                chart.height(width)
            };
            (File { name: format!("{name}{ending}.svg"), text: self.draw(chart, width, height) }, width, height)
        });
        drawn.collect()
    }

    fn draw(&self, chart: Chart, width: f64, height: f64) -> String {
        let look = Look {
            height,
            dark: self.asked.theme == Some(Theme::Dark),
            pin: self.report.settings.pin.and_then(|id| Pick::from_id(&format!("key:{id}"))),
            is_captioned: self.asked.caption,
            ..Look::new(chart, width, Voice::new(&self.report, &self.words).labels())
        };
        svg(chart, self.report.shown(), &look)
    }

    /// The files of this name: pictures, and the HTML, with these lines before and after the figure.
    pub fn files(&self, name: &str, before: &str, after: &str) -> Vec<File> {
        let pictures = self.pictures(name);
        let text = format!("{before}{}{after}", self.html(&pictures));
        // Liquid and Hugo would read these as a template.
        let text = text.replace("{{", "&#123;&#123;").replace("{%", "&#123;%");
        let html = File { name: format!("{name}.html"), text };
        pictures.into_iter().map(|(file, ..)| file).chain([html]).collect()
    }

    fn html(&self, pictures: &[(File, f64, f64)]) -> String {
        let voice = Voice::new(&self.whole, &self.words);
        let voice = if voice.assumed_values().plain().is_empty() { voice } else { voice.conditional() };
        let label = escape(&self.chart.map_or_default(|chart| voice.chart_label(chart.id())));
        let picture = match (self.asked.picture, pictures) {
            (Picture::None, _) | (_, []) => String::new(),
            (Picture::Inline, [(file, ..), ..]) => inlined(&file.text, &label),
            (Picture::File, [first, rest @ ..]) => linked(first, rest, &label),
        };
        if self.asked.caption {
            let title = Some(self.asked.title.trim()).filter(|title| !title.is_empty());
            let title = title.map(|title| format!("<p><b>{}</b></p>\n", escape(title)));
            title.unwrap_or_default() + &voice.captioned_figure(&picture)
        } else if self.asked.compact {
            voice.compact_figure(&picture)
        } else {
            voice.figure(&picture)
        }
    }
}

/// The picture in the page: it shrinks with its room and never grows. Width and height are attributes, since a policy may
/// refuse a style; so there can be room left under it.
fn inlined(svg: &str, label: &str) -> String {
    let (head, body) = svg.split_once('>').unwrap_or_default();
    let attribute = |name: &str| head.split_once(&format!(" {name}=\"")).and_then(|(_, rest)| rest.split('"').next());
    let width = format!(" width=\"{}\"", attribute("width").unwrap_or_default());
    let head = head.replacen(&width, " width=\"100%\" preserveAspectRatio=\"xMinYMin\"", 1);
    format!("{} role=\"img\" aria-label=\"{label}\">{}\n", head, body.trim_end())
}

/// The picture from its file, and from that for less room where there is less.
fn linked(first: &(File, f64, f64), rest: &[(File, f64, f64)], label: &str) -> String {
    let (file, width, height) = first;
    let mut out = String::from("<picture>\n");
    for (file, width, height) in rest {
        out += &format!(
            "<source media=\"(max-width: {ROOM}px)\" srcset=\"{}\" width=\"{width}\" height=\"{height}\" />\n",
            escape(&file.name)
        );
    }
    let src = escape(&file.name);
    out + &format!("<img src=\"{src}\" width=\"{width}\" height=\"{height}\" alt=\"{label}\" />\n</picture>\n")
}
