//! The family rows of the Slots chart. Each draws its family's heaviest group. Lengths are in CSS pixels.

use super::{
    groups::{self, Sign},
    layout::{FamilyLabel, LABEL_X, Plot},
    rows::Row,
};
use crate::{
    chart::{pen::Pen, scene::Font, state::States},
    report::{Report, redis::FamilyRow},
    text::tagged,
};

const LINE_HEIGHT: f64 = 15.0;

pub(super) fn draw(pen: &mut Pen, plot: &Plot, row: &Row, family: &FamilyRow, report: &Report, states: &States) {
    draw_label(pen, plot, row, family, report);
    let Some(group) = &family.group else { return groups::draw_result(pen, row.rect, "", Sign::Unsure) };
    let is_known = family.is_confirmed() || (family.is_sure() && group.slot.is_none());
    let sign = Sign::of(group.slot, report).unless_guessed(!is_known);
    groups::draw_result(pen, row.rect, &groups::slots(pen, group), sign);
    groups::draw_keys(pen, &plot.axis, row, group, states);
}

fn draw_label(pen: &mut Pen, plot: &Plot, row: &Row, family: &FamilyRow, report: &Report) {
    let (y, name) = (row.rect.center_y(), family.group.as_ref().map(|group| groups::name(&plot.axis, group, report)));
    match plot.family_label {
        FamilyLabel::None => {}
        FamilyLabel::Group => groups::draw_name(pen, y, &name.unwrap_or_default()),
        FamilyLabel::Full => {
            let name = name.filter(|_| row.rect.height >= 2.0 * LINE_HEIGHT);
            let offset = if name.is_some() { LINE_HEIGHT / 2.0 } else { 0.0 };
            let templates = report.charted_families().iter().map(|family| &*family.template);
            let template = tagged::shorten(&family.template, templates, plot.axis.label_columns());
            pen.text_left((LABEL_X, y - offset), Font::KEY, pen.theme.ink2, &template);
            groups::draw_name(pen, y + offset, &name.unwrap_or_default());
        }
    }
}
