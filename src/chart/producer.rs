//! The sampled records of the topic that Producer leads with: over time if it had several producers, or else by partition.

use alloc::{format, string::String};

use super::{geometry::Rect, pen::Pen, scene::Font};
use crate::{report::Report, text::shorten};

mod comparison;
mod timeline;

const MARGIN: f64 = 4.0;
/// The height of a line of text.
const LINE: f64 = 22.0;
const ICON_RADIUS: f64 = 7.0;
const TEXT_GAP: f64 = 10.0;

/// `None` if there is nothing to draw.
pub(super) fn compose(pen: &mut Pen, report: &Report) -> Option<()> {
    let (id, found) = report.leading_sample()?;
    let area = Rect::new(MARGIN, 0.0, pen.look.width - 2.0 * MARGIN, pen.look.height);
    let topic = &report.settings.topic(id).name;
    match &found.course {
        Some(course) => timeline::draw(pen, area, (topic, !report.is_single()), found, course),
        None => comparison::draw(pen, area, topic, found),
    }
    Some(())
}

/// The line above a part of the chart.
struct Heading<'a> {
    client: &'a str,
    /// Distinguishes it from the other parts, so only the client is shortened.
    setting: Option<String>,
    /// Follows the client if there is room.
    remark: &'a str,
    result: &'a str,
    /// `None` if nothing is compared.
    is_match: Option<bool>,
}

impl Heading<'_> {
    fn name(&self, columns: usize) -> String {
        let setting = self.setting.as_ref().map_or_default(|setting| format!(", {setting}"));
        shorten::cut(self.client, columns.saturating_sub(setting.chars().count())) + &setting
    }

    /// Draws it in the top line of `area`.
    fn draw(&self, pen: &mut Pen, area: Rect) {
        let (theme, y) = (pen.theme, area.y + LINE / 2.0);
        let color = self.is_match.map_or(theme.ink, |is_match| if is_match { theme.on } else { theme.off });
        pen.text_right((area.right(), y), Font::MEDIUM, color, self.result);
        let icon = (area.right() - Font::MEDIUM.text_width(self.result) - TEXT_GAP - ICON_RADIUS, y);
        match self.is_match {
            Some(true) => pen.match_icon(icon, ICON_RADIUS),
            Some(false) => pen.mismatch_icon(icon, ICON_RADIUS + 1.0),
            None => {}
        }
        let room = icon.0 - ICON_RADIUS - TEXT_GAP - area.x;
        let name = self.name(Font::MEDIUM.columns_in(room));
        pen.text_left((area.x, y), Font::MEDIUM, theme.ink, &name);
        let used = Font::MEDIUM.text_width(&name) + TEXT_GAP;
        if Font::LABEL.words_fit(self.remark, room - used) {
            pen.text_left((area.x + used, y), Font::LABEL, theme.ink2, self.remark);
        }
    }
}
