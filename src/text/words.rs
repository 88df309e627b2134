//! Shortens a name to the words that are rarest among the names beside it, as in `…tokopedia…`.

use alloc::{format, string::String, vec, vec::Vec};
use core::ops::Range;

use super::{
    distinct::could_be,
    shorten::{columns, head_end, tail_start},
};
use crate::order::OrderBy;

/// Words are counted in this many names, since the list behind a chart can be long.
const MAX_COMPARED: usize = 80;
const MAX_ELLIPSES: usize = 2;

/// A name's runs of letters and digits.
pub(super) struct Words<'a> {
    name: &'a str,
    ranges: Vec<Range<usize>>,
    /// For each word, the number of other names that have it.
    counts: Vec<usize>,
    /// The indexes of the words, rarest first.
    by_rarity: Vec<usize>,
}

impl<'a> Words<'a> {
    /// `None` if no word is rarer than another, as in a UUID.
    pub fn new<'b>(name: &'a str, others: impl Iterator<Item = &'b str>) -> Option<Self> {
        let ranges: Vec<_> = word_ranges(name).collect();
        let mut counts = vec![0; ranges.len()];
        for other in others.take(MAX_COMPARED) {
            let words: Vec<_> = word_ranges(other).map(|range| &other[range]).collect();
            for (count, range) in counts.iter_mut().zip(&ranges) {
                *count += usize::from(words.contains(&&name[range.clone()]));
            }
        }
        let mut by_rarity: Vec<_> = (0..ranges.len()).collect();
        by_rarity.order_by_key(|index| counts[*index]);
        (counts.iter().min() < counts.iter().max()).then_some(Self { name, ranges, counts, by_rarity })
    }

    /// The rarest words, further ones until the label is distinct, and then as many neighbours as fit.
    pub fn label(&self, max_columns: usize, is_distinct: &dyn Fn(&str) -> bool) -> Option<String> {
        let mut kept = vec![false; self.ranges.len()];
        let keep = |kept: &mut [bool], index: usize| {
            kept[index] = true;
            let label = self.excerpt(kept);
            kept[index] = columns(&label) <= max_columns && label.matches('…').count() <= MAX_ELLIPSES;
            kept[index]
        };
        let rarest = self.counts[self.by_rarity[0]];
        for &index in &self.by_rarity {
            let is_needed =
                self.counts[index] == rarest || (kept.contains(&true) && !is_distinct(&self.excerpt(&kept)));
            if is_needed {
                keep(&mut kept, index);
            }
        }
        while self.neighbours(&kept).into_iter().any(|index| keep(&mut kept, index)) {}
        Some(self.excerpt(&kept)).filter(|label| kept.contains(&true) && is_distinct(label))
    }

    /// The beginning of the rarest word, if that is too long to be whole. A number differs at its end instead.
    pub fn start_of_rarest(&self, max_columns: usize) -> Option<String> {
        let range = self.ranges[self.by_rarity[0]].clone();
        let (before, word) = (if range.start > 0 { "…" } else { "" }, &self.name[range]);
        let end = head_end(word, max_columns.checked_sub(columns(before) + 1)?);
        (0 < end && end < word.len() && !is_number(word)).then(|| format!("{before}{}…", &word[..end]))
    }

    /// A part of each word that is needed to differ from `others`, as in `…acme…1207…shop…`.
    /// This is for names that differ in more places than a [label](Self::label) can show.
    pub fn fragments(&self, max_columns: usize, others: &[&str]) -> Option<String> {
        let mut lookalikes = others.to_vec();
        let mut needed = Vec::new();
        for &index in &self.by_rarity {
            let (word, before) = (&self.name[self.ranges[index].clone()], lookalikes.len());
            lookalikes.retain(|other| word_ranges(other).any(|range| other[range] == *word));
            needed.extend((lookalikes.len() < before).then_some(index));
        }
        needed.sort_unstable();
        let with_width = |width| {
            let (mut label, mut end) = (String::new(), 0);
            for &index in &needed {
                let part = self.part_of(index, width);
                label += if part.start > end { "…" } else { "" };
                label += &self.name[part.clone()];
                end = part.end;
            }
            label + if end < self.name.len() { "…" } else { "" }
        };
        let is_distinct = |label: &String| !others.iter().any(|other| could_be(label, other));
        (1..max_columns).rev().map(with_width).find(|label| columns(label) <= max_columns).filter(is_distinct)
    }

    /// The beginning of a word in `max_columns`, or the end of a number.
    fn part_of(&self, index: usize, max_columns: usize) -> Range<usize> {
        let Range { start, end } = self.ranges[index];
        let word = &self.name[start..end];
        if is_number(word) {
            start + tail_start(word, max_columns)..end
        } else {
            start..start + head_end(word, max_columns)
        }
    }

    /// The words beside the kept ones, rarest first. Those on the right win a tie, so that similar labels start alike.
    fn neighbours(&self, kept: &[bool]) -> Vec<usize> {
        let is_beside = |index: &usize| kept[index.saturating_sub(1)..kept.len().min(index + 2)].contains(&true);
        let mut neighbours: Vec<_> = (0..kept.len()).rev().filter(|index| !kept[*index]).filter(is_beside).collect();
        neighbours.order_by_key(|index| self.counts[*index]);
        neighbours
    }

    /// The kept words with the text between neighbours, and an ellipsis for each run of others.
    fn excerpt(&self, kept: &[bool]) -> String {
        let (mut label, mut end, mut follows_kept) = (String::new(), 0, true);
        for (range, &is_kept) in self.ranges.iter().zip(kept) {
            match (follows_kept, is_kept) {
                (true, true) => label += &self.name[end..range.end],
                (false, true) => label += &self.name[range.clone()],
                (true, false) => label.push('…'),
                (false, false) => {}
            }
            (end, follows_kept) = (range.end, is_kept);
        }
        if follows_kept {
            label += &self.name[end..];
        }
        label
    }
}

fn is_number(word: &str) -> bool {
    word.ends_with(|character: char| character.is_ascii_digit())
}

fn word_ranges(name: &str) -> impl Iterator<Item = Range<usize>> {
    let mut end = 0;
    core::iter::from_fn(move || {
        let start = end + name[end..].find(char::is_alphanumeric)?;
        end = name[start..].find(|character: char| !character.is_alphanumeric()).map_or(name.len(), |at| start + at);
        Some(start..end)
    })
}
