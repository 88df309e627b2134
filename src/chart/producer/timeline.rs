//! One strip for each producer, with the share of the records that its partitioner explains in each interval.

use alloc::{format, string::String, vec::Vec};

use super::{Heading, LINE};
use crate::{
    chart::{
        geometry::Rect,
        number,
        pen::{MEAN_DASH, Pen},
        scene::Font,
    },
    order::OrderBy,
    report::{
        client_names::title,
        evidence::{Candidate, Course, Found},
    },
    text::{
        labels::{fill, fill_all},
        shorten,
        time::minute,
    },
};

const STRIP_GAP: f64 = 6.0;
const STROKE: f64 = 2.0;
const MAX_MARKED_RECORDS: usize = 200;

/// `is_joined` says whether the producers are compared with another topic's.
pub(super) fn draw(pen: &mut Pen, area: Rect, (topic, is_joined): (&str, bool), found: &Found, course: &Course) {
    let (theme, labels) = (pen.theme, &pen.look.labels);
    let length = course.step * course.slices.len() as f64;
    let x_of = |time: f64| area.x + area.width * (time - course.from) / length;
    let caption = fill_all(labels.matching_records(), &[("topic", topic)]);
    let caption = if Font::LABEL.words_fit(&caption, area.width) {
        caption
    } else {
        shorten::cut(topic, Font::LABEL.columns_in(area.width))
    };
    pen.text_left((area.x, LINE / 2.0), Font::LABEL, theme.ink2, &caption);

    let unexplained: Vec<_> = found.misfits.iter().filter_map(|misfit| misfit.time).take(MAX_MARKED_RECORDS).collect();
    let axis = area.bottom() - LINE;
    let bottom = if unexplained.is_empty() { axis } else { axis - LINE };
    let mut producers: Vec<_> = found.identified_producers().enumerate().collect();
    producers.order_by_key(|(_, producer)| producer.to.is_none());
    let switchover = producers.iter().find_map(|(_, producer)| producer.from.as_ref()?.time);
    let have_one_count = producers.windows(2).all(|pair| pair[0].1.partitions == pair[1].1.partitions);
    let pitch = (bottom - LINE) / producers.len() as f64;
    for (position, &(index, producer)) in producers.iter().enumerate() {
        let whole = Rect::new(area.x, LINE + pitch * position as f64, area.width, pitch);
        let setting = (!have_one_count).then(|| number::partitions(producer.partitions, labels));
        let (client, remark) = (&title(&producer.client), &period(pen, producer));
        let result = number::percent(producer.share.unwrap_or_default(), labels);
        let is_match = is_joined.then_some(producer.as_other);
        Heading { client, setting, remark, result: &result, is_match }.draw(pen, whole);
        let strip = Rect::snapped(area.x, whole.y + LINE, area.width, pitch - LINE - STRIP_GAP);
        draw_strip(pen, strip, course, index, is_match);
        let chance = strip.bottom() - strip.height * found.by_chance / f64::from(found.records_with_key.max(1));
        pen.dashed_hline(strip.x, strip.right(), chance, 1.5, theme.ink, MEAN_DASH);
        if let Some(time) = switchover {
            pen.rect(x_of(time) - STROKE / 2.0, strip.y, STROKE, strip.height, theme.ink);
        }
    }
    for time in &unexplained {
        pen.text_centered((x_of(*time), bottom + LINE / 2.0), Font::LARGE, theme.ink, "×");
    }
    let y = axis + LINE / 2.0;
    pen.text_left((area.x, y), Font::LABEL, theme.ink3, &minute(course.from));
    pen.text_right((area.right(), y), Font::LABEL, theme.ink3, &format!("{} UTC", minute(course.from + length)));
    if !unexplained.is_empty() && !pen.is_narrow() {
        pen.text_centered((area.center_x(), y), Font::LABEL, theme.ink2, &format!("× {}", labels.unexplained()));
    }
}

/// When a producer was replaced, or replaced another.
fn period(pen: &Pen, producer: &Candidate) -> String {
    let labels = &pen.look.labels;
    let ends = [(&producer.to, labels.last_seen()), (&producer.from, labels.first_seen())];
    let text = ends.into_iter().find_map(|(end, label)| Some(fill(label, &minute(end.as_ref()?.time?))));
    text.unwrap_or_default()
}

/// A bar is coloured if no other producer explains more of its interval.
fn draw_strip(pen: &mut Pen, strip: Rect, course: &Course, producer: usize, is_match: Option<bool>) {
    let theme = pen.theme;
    let (fill, edge) = match is_match {
        Some(true) => (theme.on_mid, theme.on),
        Some(false) => (theme.off_mid, theme.off),
        None => (theme.edge, theme.ink),
    };
    pen.fill_rect(strip, theme.chrome);
    let pitch = strip.width / course.slices.len() as f64;
    for (index, slice) in course.slices.iter().enumerate() {
        let explained = slice.explained[producer];
        let height = strip.height * f64::from(explained) / f64::from(slice.records.max(1));
        let bar = Rect::snapped(strip.x + pitch * index as f64, strip.bottom() - height, pitch - 1.0, height);
        if slice.explained.iter().all(|other| *other <= explained) {
            pen.fill_rect(bar, fill);
            pen.fill_rect(Rect { height: bar.height.min(STROKE), ..bar }, edge);
        } else {
            pen.fill_rect(bar, theme.rest);
        }
    }
    pen.hline(strip.x, strip.right(), strip.bottom() + 0.5, 1.0, theme.edge);
}
