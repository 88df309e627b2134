//! One state of a snippet: the topics' names, the chart at two widths, its legend and the result.

use alloc::{format, string::String};

use super::{Control, Options, Palette};
use crate::{
    chart::{Chart, Drawing, Look, Meanings, meanings_of, svg},
    report::{Pick, Report},
    say::{LegendEntry, SaidChart, Voice, Words, caption::SaidCaption, escape, figure::html as text_html},
    scenario::link,
};

/// For a phone and for an article, in CSS pixels. `card.css` has the same widths.
const WIDTHS: [f64; 2] = [312.0, 624.0];
/// The height that the card leaves for its title, control, names, chart and legend, and what each of the others takes.
const HEIGHT: f64 = 392.0;
const TITLE_HEIGHT: f64 = 26.0;
const TITLE_LINE_HEIGHT: f64 = 20.0;
const CONTROL_HEIGHT: f64 = 44.0;
const NAMES_HEIGHT: f64 = 34.0;
const LEGEND_HEIGHT: f64 = 24.0;

/// The mean width of a title's character, by which its second line is predicted.
const TITLE_CHARACTER: f64 = 8.0;

/// The control's label and value, such as "Partitions of orders: 8".
pub(super) fn heading(voice: &Voice, control: &Control, value: &str) -> String {
    format!("{}: {}", control.label, voice.value_name(control.field, value))
}

pub(super) fn result(voice: &Voice) -> String {
    SaidCaption::of(voice).text().plain()
}

pub(super) fn html(
    report: &Report,
    choice: Option<(&Control, &str)>,
    full: Option<&str>,
    options: Options,
    words: &Words,
    palette: &mut Palette,
) -> String {
    let voice = &Voice::new(report, words).conditional();
    let caption = SaidCaption::of(voice);
    let heading = choice.map(|(control, value)| {
        format!("<p class=\"cp-state\"><b>{}</b></p>\n", escape(&heading(voice, control, value)))
    });
    let names = voice.rail_details(choice.map_or("", |(control, _)| control.field)).map(|[a, b]| {
        let settings = &report.shown().settings;
        let [a, b] = [(&settings.a, a), (&settings.b, b)]
            .map(|(topic, detail)| format!("<span><b>{}</b> {}</span>", escape(&topic.name), escape(&detail)));
        format!("<p class=\"cp-names\">{a} {b}</p>\n")
    });
    let parts = [
        (!options.title.is_empty(), TITLE_HEIGHT),
        (heading.is_some() || options.has_key_field, CONTROL_HEIGHT),
        (names.is_some(), NAMES_HEIGHT),
    ];
    let height = HEIGHT - parts.iter().filter(|(is_shown, _)| *is_shown).map(|(_, height)| height).sum::<f64>();
    let title_width = options.title.chars().count() as f64 * TITLE_CHARACTER;
    let sizes_within =
        |height: f64| WIDTHS.map(|width| [width, height - if title_width > width { TITLE_LINE_HEIGHT } else { 0.0 }]);
    let mut sizes = sizes_within(height - if caption.needs_legend { LEGEND_HEIGHT } else { 0.0 });
    let entries = legend(voice, caption.chart.as_ref(), sizes, true, &caption.legend);
    if entries.is_empty() {
        sizes = sizes_within(height);
    }
    let legend =
        (caption.needs_legend && !entries.is_empty()).then(|| format!("<p class=\"cp-legend\">{entries}</p>\n"));
    let marks = (options.has_legend && !caption.needs_legend && !entries.is_empty())
        .then(|| format!(" <span class=\"cp-marks\">{entries}</span>"));
    let picture = match &caption.chart {
        Some(chart) => charts(report, voice, chart, sizes, true, palette),
        None => voice.steps_table().map(|table| format!("<div class=\"cp-table\" tabindex=\"0\">\n{table}</div>\n")),
    };
    let link = full.map(|full| {
        let link = if options.is_live { report.link.clone() } else { link::without_imported(&report.link) };
        let (address, title) = (escape(&format!("{full}#{link}")), escape(&words.text("foot.full")));
        format!(" <a href=\"{address}\" title=\"{title}\" aria-label=\"{title}\">↗</a>")
    });
    format!(
        "<figure>\n{}<figcaption data-sign=\"{}\"><span>{}</span>{}{}</figcaption>\n</figure>\n",
        [heading, names, picture, legend].into_iter().flatten().collect::<String>(),
        if caption.your_sign.is_empty() { caption.sign } else { caption.your_sign },
        text_html(&caption.text()),
        marks.unwrap_or_default(),
        link.unwrap_or_default(),
    )
}

/// The entries of the chart's marks at either size, and then the `remarks`.
pub(super) fn legend(
    voice: &Voice,
    chart: Option<&SaidChart>,
    sizes: [[f64; 2]; 2],
    is_captioned: bool,
    remarks: &[LegendEntry],
) -> String {
    let drawn = chart.and_then(|chart| Drawing::from_id(chart.id)).map_or_default(|drawing| {
        let [narrow, wide] =
            sizes.map(|size| meanings_of(drawing, voice.report.shown(), &look(voice, size, is_captioned)));
        Meanings(narrow.0 | wide.0)
    });
    let entry = |entry: &LegendEntry| format!("<span data-swatch=\"{}\">{}</span> ", entry.swatch, escape(&entry.text));
    voice.explain(drawn).iter().chain(remarks).map(entry).collect()
}

fn look(voice: &Voice, [width, height]: [f64; 2], is_captioned: bool) -> Look {
    let pin = voice.report.settings.pin.map(|id| Pick::Key { id });
    Look { height, pin, is_captioned, ..Look::new(Chart::Mapping, width, voice.labels()) }
}

/// Without styles, only the narrow chart is displayed. A site's search would run its labels together, so it is excluded.
pub(super) fn charts(
    report: &Report,
    voice: &Voice,
    chart: &SaidChart,
    sizes: [[f64; 2]; 2],
    is_captioned: bool,
    palette: &mut Palette,
) -> Option<String> {
    let drawing = Drawing::from_id(chart.id)?;
    let charts = sizes.into_iter().zip(["", " display=\"none\""]).map(|(size, display)| {
        let look = |dark| Look { dark, ..look(voice, size, is_captioned) };
        let [light, dark] =
            [false, true].map(|dark| svg::elements(drawing, report.shown(), &look(dark)).unwrap_or_default());
        let image = svg::finish(&palette.merge(&light, &dark), &look(false)).replace('\n', "");
        image.replacen('>', &format!("{display} role=\"img\" aria-label=\"{}\">", escape(&chart.label)), 1) + "\n"
    });
    let excluded = "data-search-exclude=\"\" data-pagefind-ignore=\"\" data-nosnippet=\"\"";
    Some(format!("<div class=\"cp-charts\" {excluded}>\n{}</div>\n", charts.collect::<String>()))
}
