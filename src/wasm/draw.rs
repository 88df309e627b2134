//! Renders a view's charts on a canvas, and finds their marks.

use alloc::{rc::Rc, string::String, vec::Vec};
use core::cell::Cell;

use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;
use web_sys::HtmlCanvasElement;

use super::View;
use crate::{
    chart::{
        self, Before, Chart, Drawing, Forced, Labels, Look,
        canvas::Canvas,
        hit::{Hits, Step},
    },
    report::{Pick, Report},
    scenario::Scenario,
};

/// The options for rendering a chart.
#[derive(serde::Deserialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct DrawOptions {
    /// The width in CSS pixels.
    pub width: f64,
    /// The height in CSS pixels.
    pub height: f64,
    /// The device pixel ratio: canvas pixels per CSS pixel.
    pub ratio: f64,
    /// Identifies the canvas until it is cleared or resized. With it, a chart that has not changed is not rendered again.
    #[tsify(optional)]
    pub bitmap: Option<u32>,
    /// Whether to use the dark theme.
    pub dark: bool,
    /// The palette in forced-colours mode, as 12 bytes: the RGB values of the background, text, marks and grey text.
    #[tsify(optional)]
    pub forced: Option<Vec<u8>>,
    /// The chart's localized labels, one `name=label` per line.
    pub labels: String,
    /// The id of the hovered mark; see [`Pick::id`].
    #[tsify(optional)]
    pub hover: Option<String>,
    /// The id of the pinned (selected) mark.
    #[tsify(optional)]
    pub pin: Option<String>,
    /// The id of the mark with keyboard focus.
    #[tsify(optional)]
    pub focus: Option<String>,
    /// The progress of the transition from the previous view, 0 to 1. A negative value renders the chart without the previous view.
    pub gone: f64,
    /// The second of the lag model or the step of a replay to show, with fractions. By default, the end or the report's step.
    #[tsify(optional)]
    pub time: Option<f64>,
    /// A goal line for the load charts, as a multiple of the mean.
    #[tsify(optional)]
    pub goal: Option<f64>,
    /// The label of the goal line.
    #[serde(rename = "goalLabel")]
    #[tsify(optional)]
    pub goal_label: Option<String>,
    /// The line that is being typed. Its key is drawn, but not counted.
    #[tsify(optional)]
    pub draft: Option<String>,
    /// The id of the key that the why strip follows while none is selected.
    #[tsify(optional)]
    pub explained: Option<u32>,
    /// Whether the previous view is dropped once the marks have arrived.
    #[tsify(optional)]
    pub traceless: Option<bool>,
    /// Whether the previous view is the one before the user's last change.
    #[serde(rename = "lastChange")]
    #[tsify(optional)]
    pub last_change: Option<bool>,
    /// Whether the chart is in a captioned figure.
    #[tsify(optional)]
    pub captioned: Option<bool>,
    /// Those of pasted consumers. An export has none.
    #[serde(rename = "clientIds")]
    #[tsify(optional)]
    pub client_ids: Option<String>,
}

/// What a rendered chart has.
#[derive(serde::Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct Drawn {
    /// A bit for each kind of mark, for `explain`.
    pub meanings: u32,
    /// Whether it shows earlier positions.
    pub has_earlier: bool,
}

#[wasm_bindgen]
impl View {
    /// Sets the view that chart transitions start from. That view may be freed afterwards.
    ///
    /// There is no transition if only one of the two views has a partition count change.
    #[wasm_bindgen(js_name = setBefore)]
    pub fn set_before(&mut self, before: &Self) {
        let alike = before.report.change.is_some() == self.report.change.is_some()
            && before.charts_command() == self.charts_command();
        self.before = alike.then(|| Rc::clone(&before.charted().report));
        self.redis_before = before.redis.get().cloned().flatten();
    }

    /// Makes the charts of a fix's preview relative to this view: they share their scales, a resize starts from today's count, and a salt
    /// is compared with other numbers of buckets.
    #[wasm_bindgen(js_name = anchorPreview)]
    pub fn anchor_preview(&mut self, preview: &mut Self) {
        if let Some(change) = &self.report.change {
            Rc::make_mut(&mut preview.report).change = change.leading_to(&self.scenario, &preview.scenario);
            // The key list shows the same change.
            let mut resized = Scenario::clone(&self.scenario);
            resized.change.count = Some(preview.scenario.changed().0.partitions);
            preview.scenario = Rc::new(resized);
        }
        Rc::make_mut(&mut preview.report).add_salt_curve(&preview.scenario, &self.report);
        let peak = self.report.load.peak().max(preview.report.load.peak());
        Rc::make_mut(&mut self.report).share_scales(Rc::make_mut(&mut preview.report));
        for view in [self, preview] {
            Rc::make_mut(&mut view.report).load.min_scale = peak;
        }
    }

    /// Draws the load as bars, on a scale that reaches this share, so that it can be compared with that of other scenarios.
    #[wasm_bindgen(js_name = setLoadScale)]
    pub fn set_load_scale(&mut self, share: f64) {
        let load = &mut Rc::make_mut(&mut self.report).load;
        (load.min_scale, load.units) = (share, None);
    }

    /// Clears the previous view, so that charts render without a transition.
    #[wasm_bindgen(js_name = forgetBefore)]
    pub fn forget_before(&mut self) {
        (self.before, self.redis_before) = (None, None);
    }

    /// Renders a chart on a canvas. The canvas's backing store must be the size in CSS pixels times the pixel ratio.
    pub fn draw(
        &mut self,
        chart: &str,
        canvas: HtmlCanvasElement,
        options: &Ts<DrawOptions>,
    ) -> Result<Ts<Drawn>, JsError> {
        let (chart, options) = (chart_of(chart)?, options.to_rust()?);
        let (report, look) = self.look(chart, &options);
        let DrawOptions { width, height, ratio, bitmap, .. } = options;
        let mut backend = Canvas::new(canvas, width, height, ratio).ok_or_else(|| JsError::new("no 2d context"))?;
        let look = Look {
            goal: options.goal.zip(options.goal_label),
            draft: options.draft.and_then(|line| self.report.draft(&self.scenario, line.as_bytes())),
            explained: options.explained,
            is_traceless: options.traceless == Some(true),
            client_ids: options.client_ids.unwrap_or_default(),
            ..look
        };
        let drawn = chart::canvas_cache::draw(chart, &mut backend, bitmap, report, &look)
            .ok_or_else(|| JsError::new("the canvas refused"))?;
        self.hits.retain(|(drawn, _)| *drawn != chart);
        // Marks refer to the key list, which lacks a command's keys.
        if !self.charts_command() {
            self.hits.push((chart, drawn.hits));
        }
        Drawn { meanings: drawn.meanings.0, has_earlier: drawn.has_ghosts }.into_ts().map_err(JsError::from)
    }

    /// The kinds of mark that a chart would have, without rendering it.
    pub fn meanings(&self, chart: &str, options: &Ts<DrawOptions>) -> Result<u32, JsError> {
        let chart = chart_of(chart)?;
        let (report, look) = self.look(chart, &options.to_rust()?);
        Ok(chart::meanings_of(chart, report, &look).0)
    }

    /// The height in CSS pixels that the slot chart needs for all its rows.
    #[wasm_bindgen(js_name = slotsHeight)]
    pub fn slots_height(&self, width: f64) -> f64 {
        chart::slots::full_height(self.charted().report.shown(), width)
    }

    /// The id of the mark at a position in a rendered chart, in CSS pixels; `undefined` if there is none.
    pub fn hit(&self, chart: &str, x: f64, y: f64) -> Result<Option<String>, JsError> {
        Ok(self.hits(chart)?.and_then(|hits| hits.at(x, y)).map(Pick::id))
    }

    /// The id of the mark that keyboard navigation moves to. `step` is `next`, `previous`, `up`, `down`, `first` or `last`.
    pub fn step(&self, chart: &str, from: Option<String>, step: &str) -> Result<Option<String>, JsError> {
        let from = from.and_then(|id| Pick::from_id(&id));
        let step = Step::from_id(step).ok_or_else(|| JsError::new("no such step"))?;
        Ok(self.hits(chart)?.and_then(|hits| hits.step(from.as_ref(), step)).map(Pick::id))
    }

    /// The ids of the listed keys that the mark with this id represents.
    pub fn means(&self, pick: &str) -> Vec<u32> {
        Pick::from_id(pick).map_or_else(Vec::new, |pick| pick.ids(self.report.shown()))
    }

    /// The left, top, width and height of a mark in a rendered chart; empty if the chart has no such mark.
    pub fn bounds(&self, chart: &str, pick: &str) -> Result<Vec<f64>, JsError> {
        Ok(self.hits(chart)?.and_then(|hits| hits.bounds(&Pick::from_id(pick)?)).map_or_default(Vec::from))
    }
}

impl View {
    /// The report that a chart shows, and how it is drawn.
    pub(super) fn look(&self, chart: Drawing, options: &DrawOptions) -> (&Report, Look) {
        let pick = |id: &Option<String>| id.as_deref().and_then(Pick::from_id).filter(|_| !self.charts_command());
        // The concealed chart depends on the open panel, and shows nothing of the previous view.
        let is_concealed = chart == Drawing::Concealed;
        let redis = (chart == Drawing::Small(Chart::Slots)).then(|| self.redis_tab()).flatten();
        let before = match redis {
            Some(now) => self.redis_before.clone().filter(|before| !Rc::ptr_eq(before, now)),
            None if options.last_change == Some(true) => {
                let before = self.last_change.as_ref().map(|last| Rc::clone(&last.report));
                before.filter(|before| before.change.is_some() == self.report.change.is_some())
            }
            None => self.before.clone(),
        };
        let before = before.filter(|_| options.gone >= 0.0 && !is_concealed);
        let look = Look {
            height: options.height,
            dark: options.dark,
            forced: options.forced.as_deref().and_then(forced_colours),
            hover: pick(&options.hover),
            pin: pick(&options.pin),
            focus: pick(&options.focus),
            before: before.map(|report| Before { report, progress: options.gone }),
            time: options.time,
            is_captioned: options.captioned == Some(true),
            ..Look::new(Chart::Mapping, options.width, labels_of(&options.labels))
        };
        let shown = if is_concealed { &self.report } else { self.charted().report.shown() };
        (redis.map_or(shown, |redis| redis), look)
    }

    fn hits(&self, chart: &str) -> Result<Option<&Hits>, JsError> {
        let chart = chart_of(chart)?;
        Ok(self.hits.iter().find(|(drawn, _)| *drawn == chart).map(|(_, hits)| hits))
    }
}

/// The preferred height of a chart at a given width, in CSS pixels.
#[wasm_bindgen(js_name = chartHeight)]
pub fn chart_height(chart: &str, width: f64) -> Result<f64, JsError> {
    Ok(chart_of(chart)?.height(width))
}

/// Labels out of their lines, which are the same from picture to picture until the language changes.
fn labels_of(lines: &str) -> Labels {
    extern crate std;
    std::thread_local! {
        static LAST: Cell<Option<(String, Labels)>> = const { Cell::new(None) };
    }
    let mut word = |name: &str| {
        lines.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix('=')).unwrap_or_default().into()
    };
    let last = LAST.take().filter(|(known, _)| known == lines);
    let (known, labels) = last.unwrap_or_else(|| (lines.into(), Labels::read(&mut word)));
    LAST.set(Some((known, labels.clone())));
    labels
}

/// Four colours out of twelve bytes.
fn forced_colours(bytes: &[u8]) -> Option<Forced> {
    let colour = |at: usize| bytes.get(at..at + 3)?.try_into().ok();
    Some(Forced { canvas: colour(0)?, text: colour(3)?, mark: colour(6)?, gray: colour(9)? })
}

pub(super) fn chart_of(id: &str) -> Result<Drawing, JsError> {
    Drawing::from_id(id).ok_or_else(|| JsError::new("no such chart"))
}
