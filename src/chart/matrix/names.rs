//! The whole names in a cell of the Matrix chart: the pinned and the heaviest first, and the number of the others. Lengths are in CSS pixels.

use alloc::{string::String, vec::Vec};

use super::{
    layout::Plane,
    marks::{Caption, KeyMark, MAX_RADIUS, MIN_DRAFT_RADIUS, NAME_HEIGHT, NAME_INDENT, Shape, Sizes, keys_of},
};
use crate::{
    chart::{key_labels, number, pen::Pen, scene::Font, state::States},
    copartition::Cell,
    order::OrderBy,
    report::{KeyRow, Pick, Report},
    text::labels::fill,
};

/// The sizes to try for the heaviest key's mark, if areas follow the traffic. The first takes no more room than equal marks.
pub(super) const LARGEST_RADII: [f64; 5] = [MAX_RADIUS, 6.5, 8.5, 11.0, 16.0];
const MAX_PADDING: f64 = 4.5;
/// Between a name and the number that follows it.
const GAP: f64 = 4.0;

/// The named keys fill one column of `lines` after the other.
struct Columns<'a> {
    names: Vec<&'a str>,
    /// Such as `+2`; empty if all keys are named.
    rest: String,
    lines: usize,
    width: f64,
}

/// `None` if not even the heaviest key fits.
pub(super) fn of_cell<'a>(
    pen: &Pen,
    report: &'a Report,
    states: &States,
    cell: &Cell,
    plane: &Plane,
    sizes: Option<Sizes>,
) -> Option<Vec<KeyMark<'a>>> {
    let (area, is_match) = (plane.cell(cell.a, cell.b), cell.a == cell.b);
    let mut keys: Vec<_> = keys_of(report, cell).filter(|row| row.key.is_some()).collect();
    let radius = |key: &KeyRow| sizes.map(|sizes| sizes.radius(key.share.unwrap_or(0.0)));
    let largest = radius(keys.first()?).map_or(MAX_RADIUS, |radius| radius.max(MAX_RADIUS));
    let (indent, line_height) = (NAME_INDENT + 2.0 * (largest - MAX_RADIUS), NAME_HEIGHT.max(2.0 * largest));
    keys.order_by_key(|key| pen.look.pin != Some(Pick::Key { id: key.id }));

    let (labels, max_lines) = (&pen.look.labels, (area.height / line_height) as usize);
    let with_first = |named: usize| {
        let unnamed = cell.keys.saturating_sub(named as u64);
        let rest = if unnamed > 0 { fill(labels.more(), &number::count(unnamed, labels)) } else { String::new() };
        let lines = max_lines.min(named + usize::from(unnamed > 0));
        let width = area.width / named.div_ceil(lines) as f64;
        let shares_line = unnamed > 0 && named.is_multiple_of(lines);
        let name = |(index, key): (usize, &&'a KeyRow)| {
            let taken = if shares_line && index + 1 == named { GAP + Font::LABEL.text_width(&rest) } else { 0.0 };
            key_labels::whole(key.key.as_deref()?, Font::KEY.columns_in((width - indent - taken).max(0.0)))
        };
        Some(Columns { names: keys[..named].iter().enumerate().map(name).collect::<Option<_>>()?, rest, lines, width })
    };
    let Columns { names, rest, lines, width } =
        (max_lines > 0).then(|| (1..=keys.len()).rev().find_map(with_first))??;

    let shares_line = names.len().is_multiple_of(lines);
    let last_width = names.last().map_or(0.0, |name| Font::KEY.text_width(name));
    let rest_width = if rest.is_empty() { 0.0 } else { GAP + Font::LABEL.text_width(&rest) };
    let last_line = if shares_line { last_width + rest_width } else { rest_width };
    let widest = names.iter().map(|name| Font::KEY.text_width(name)).fold(last_line, f64::max);
    let padding = ((width - indent - widest) / 2.0).min(MAX_PADDING);
    let center = |index: usize| {
        let line = (index % lines) as f64 + 0.5 - lines as f64 / 2.0;
        (area.x + width * (index / lines) as f64 + padding + largest, area.center_y() + line_height * line)
    };
    let named = keys.iter().zip(&names).enumerate().map(|(index, (&key, &name))| {
        let is_bold = states.is_typed(key.id) || states.is_explained(key.id) || states.key(key.id).is_highlighted();
        let font = if is_bold { Font::STRONG_KEY } else { Font::KEY };
        let text = Some(Caption { indent: Some(indent - largest), font, color: pen.theme.ink, text: name.into() });
        let shape = radius(key).map_or(Shape::Plain(MIN_DRAFT_RADIUS), Shape::Sized);
        KeyMark { key: Some(key), is_match, center: center(index), shape, text }
    });
    let others = (!rest.is_empty()).then(|| {
        let indent = Some(indent - largest + if shares_line { last_width + GAP } else { 0.0 });
        let text = Some(Caption { indent, font: Font::LABEL, color: pen.theme.ink2, text: rest });
        KeyMark {
            key: None,
            is_match,
            center: center(names.len() - usize::from(shares_line)),
            shape: Shape::None,
            text,
        }
    });
    Some(named.chain(others).collect())
}
