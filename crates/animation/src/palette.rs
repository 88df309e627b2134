//! The palette of one frame.
//!
//! Frames are drawn over each other, so a flat color must be the same in all of them. The `gif` crate's quantizer approximates
//! every color, which would leave a trail behind each moving mark.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

pub type Rgb = [u8; 3];

/// The index of a pixel that keeps the color of the previous frame.
pub const TRANSPARENT: u8 = 0;
const MAX_COLORS: usize = 255;
/// The most frequent colors are always kept: they are the fills, lines and text. The rest is anti-aliasing.
const EXACT_COLORS: usize = 48;

pub struct Palette {
    colors: Vec<Rgb>,
    cache: BTreeMap<Rgb, u8>,
}

impl Palette {
    pub fn of(pixels: impl Iterator<Item = Rgb>) -> Self {
        let mut counts = BTreeMap::<Rgb, u32>::new();
        for pixel in pixels {
            *counts.entry(pixel).or_default() += 1;
        }
        let mut by_frequency: Vec<Rgb> = counts.keys().copied().collect();
        by_frequency.sort_by_key(|color| Reverse(counts[color]));
        // A color gets an entry only if no similar one has, so that rare hues are not crowded out by shades of gray.
        let mut covered = BTreeSet::new();
        let colors = by_frequency
            .into_iter()
            .enumerate()
            .filter(|(rank, color)| covered.insert(color.map(|channel| channel >> 4)) || *rank < EXACT_COLORS);
        Self { colors: colors.map(|(_, color)| color).take(MAX_COLORS).collect(), cache: BTreeMap::new() }
    }

    /// The index of the nearest color.
    pub fn index(&mut self, color: Rgb) -> u8 {
        let distance = |other: &Rgb| (0..3).map(|at| u32::from(color[at].abs_diff(other[at])).pow(2)).sum::<u32>();
        let nearest = || (1..=u8::MAX).zip(&self.colors).min_by_key(|(_, other)| distance(other));
        *self.cache.entry(color).or_insert_with(|| nearest().map_or(TRANSPARENT, |(index, _)| index))
    }

    /// The color table, which starts with the transparent entry.
    pub fn bytes(&self) -> Vec<u8> {
        [&[0; 3], self.colors.as_flattened()].concat()
    }
}
