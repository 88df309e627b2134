//! The static form of a playground: its tabs, result, counts and first chart.
//!
//! What needs the engine is `hidden` until a script can replay a press. A button's `name` and `value` say what it does.

use alloc::{format, string::String, vec::Vec};

use super::{Options, Palette, States, one_rule_per_line, state, style};
use crate::{
    report::{Report, redis::switch::SwitchPosition},
    say::{Voice, Words, escape, figure::html as text_html},
    scenario::Panel,
};

/// The chart on a phone and in an article, in CSS pixels.
const SIZES: [[f64; 2]; 2] = [[324.0, 390.0], [624.0, 420.0]];
const TABS: [Panel; 4] = [Panel::Mapping, Panel::Alignment, Panel::Load, Panel::Redis];
/// As many as the sidebar has room for.
const MAX_LISTED_KEYS: usize = 24;

/// The card with its styles. `full` is the address of the full page, or empty.
pub(crate) fn html(link: &str, full: &str, words: &Words) -> Result<String, String> {
    let states = States::new(link, "", words)?;
    let report = &states.reports[states.current];
    let voice = &Voice::new(report, words).conditional();
    let said = voice.all();
    let mut palette = Palette::default();
    let charts = said.charts.first().and_then(|chart| state::charts(report, voice, chart, SIZES, false, &mut palette));
    let link = (!full.is_empty()).then(|| {
        format!("<a href=\"{}\">{} ↗</a>", escape(&format!("{full}#{}", report.link)), escape(&words.text("foot.full")))
    });
    let content = format!(
        "{}{}<figure>\n<p class=\"cp-says\" data-sign=\"{}\"><b>{}</b> <span>{}</span></p>\n{}{}\
         <p class=\"cp-legend\">{}<span>{}</span></p>\n<figcaption>{}</figcaption>\n</figure>\n",
        keys(report, words),
        tabs(report, words),
        report.answer.glyph(),
        text_html(&said.sentence.lead),
        text_html(&said.sentence.rest),
        counts(report, words),
        charts.unwrap_or_default(),
        state::legend(voice, said.charts.first(), SIZES, false, &said.legend),
        text_html(&said.assumed),
        link.unwrap_or_default(),
    );
    Ok(format!(
        "{}<style>\n{}{}</style>\n{}</div>\n",
        states.opening("cp-card cp-play", Options::default(), words),
        style(&palette),
        one_rule_per_line(include_str!("playground.css")),
        super::without_templates(&content),
    ))
}

fn button(name: &str, value: &str, attributes: &str, text: &str) -> String {
    format!("<button type=\"button\" name=\"{name}\" value=\"{value}\"{attributes}>{}</button>", escape(text))
}

fn keys(report: &Report, words: &Words) -> String {
    let n = report.keys.distinct;
    let count = words.with("list.keys", &[("n", &words.count(n))], n);
    let keys = report.keys.rows.iter().filter_map(|row| row.key.as_deref()).take(MAX_LISTED_KEYS);
    let listed: Vec<_> = keys.map(|key| format!("<span>{}</span>", escape(key))).collect();
    format!(
        "<div class=\"cp-keys\" hidden=\"hidden\">{}<p><b>{}</b> {}</p></div>\n",
        button("keys", "", "", &count),
        escape(&count),
        listed.join(" "),
    )
}

fn tabs(report: &Report, words: &Words) -> String {
    let tabs = TABS.into_iter().filter(|tab| *tab != Panel::Alignment || !report.is_single()).map(|tab| {
        let current = if tab == report.panel() { " aria-current=\"true\"" } else { "" };
        button("panel", tab.id(), current, &words.text(&format!("tabs.{}", tab.id()))) + " "
    });
    format!("<div class=\"cp-tabs\" hidden=\"hidden\">{}</div>\n", tabs.collect::<String>())
}

fn counts(report: &Report, words: &Words) -> String {
    let settings = &report.settings;
    let counts = if report.panel() == Panel::Redis {
        let is_on = report.tag_switch().position == SwitchPosition::On;
        let attributes = format!(" role=\"switch\" aria-checked=\"{is_on}\" hidden=\"hidden\"");
        button("tags", "", &attributes, &words.text("page.tags"))
            + &count("masters", "", settings.masters.into(), words)
    } else {
        let topics = [("a", &settings.a), ("b", &settings.b)].into_iter().take(if report.is_single() { 1 } else { 2 });
        topics.map(|(field, topic)| count(field, &topic.name, topic.partitions, words)).collect()
    };
    format!("<div class=\"cp-counts\">{counts}</div>\n")
}

/// A stepper, with the name of its topic if it has one.
fn count(field: &str, topic: &str, value: u32, words: &Words) -> String {
    let (steps, unit) = if field == "masters" { ("redis", "masters") } else { ("topic", "partitions") };
    let [fewer, more] = [("fewer", "-1", "−"), ("more", "+1", "+")].map(|(id, step, text)| {
        let label = words.with(&format!("{steps}.{id}"), &[("topic", topic)], 1);
        button(field, step, &format!(" aria-label=\"{}\" hidden=\"hidden\"", escape(&label)), text)
    });
    let unit = words.with(&format!("page.unit.{unit}"), &[], value);
    format!("<p><b>{}</b> <span>{fewer}<span><b>{value}</b> {}</span>{more}</span></p>", escape(topic), escape(&unit))
}
