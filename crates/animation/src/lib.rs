//! Encodes a sequence of charts as a looping GIF. The page loads it as a WebAssembly module of its own.

mod palette;
#[cfg(target_arch = "wasm32")]
mod wasm;

use gif::{Encoder, EncodingError, Frame, Repeat};

use crate::palette::{Palette, Rgb, TRANSPARENT};

/// A GIF that is being written. Each frame stores only the pixels that differ from the frame before it.
pub struct Animation {
    encoder: Encoder<Vec<u8>>,
    width: usize,
    height: usize,
    previous: Vec<Rgb>,
}

impl Animation {
    /// Starts a GIF with a size in pixels.
    pub fn new(width: u16, height: u16) -> Result<Self, EncodingError> {
        let mut encoder = Encoder::new(Vec::new(), width, height, &[])?;
        encoder.set_repeat(Repeat::Infinite)?;
        Ok(Self { encoder, width: width.into(), height: height.into(), previous: Vec::new() })
    }

    /// Adds opaque RGBA pixels, to be shown for `delay` hundredths of a second.
    ///
    /// # Panics
    ///
    /// If the pixels are not of the animation's size.
    pub fn add(&mut self, rgba: &[u8], delay: u16) -> Result<(), EncodingError> {
        assert_eq!(rgba.len(), 4 * self.width * self.height);
        let pixels: Vec<Rgb> = rgba.as_chunks::<4>().0.iter().map(|pixel| [pixel[0], pixel[1], pixel[2]]).collect();
        let changed: Vec<usize> = (0..pixels.len()).filter(|&at| self.previous.get(at) != Some(&pixels[at])).collect();
        let (left, width) = extent(changed.iter().map(|at| at % self.width));
        let (top, height) = extent(changed.iter().map(|at| at / self.width));
        let mut palette = Palette::of(changed.iter().map(|&at| pixels[at]));
        let mut indexes = vec![TRANSPARENT; width * height];
        for at in changed {
            indexes[(at / self.width - top) * width + at % self.width - left] = palette.index(pixels[at]);
        }
        let frame =
            Frame::from_palette_pixels(width as u16, height as u16, indexes, palette.bytes(), Some(TRANSPARENT));
        self.previous = pixels;
        self.encoder.write_frame(&Frame { left: left as u16, top: top as u16, delay, ..frame })
    }

    /// The bytes of the file.
    pub fn finish(self) -> Result<Vec<u8>, EncodingError> {
        self.encoder.into_inner()
    }
}

/// The start and length of the range that holds all positions. A frame has at least one pixel.
fn extent(positions: impl Iterator<Item = usize> + Clone) -> (usize, usize) {
    let start = positions.clone().min().unwrap_or(0);
    (start, positions.max().unwrap_or(0) - start + 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIDE: usize = 64;

    /// A white picture with a square at a position, and with more shades than a palette has in its last eight rows.
    fn picture(square: usize) -> Vec<u8> {
        let color = |at: usize| match (at % SIDE, at / SIDE) {
            (x, y) if (square..square + 8).contains(&x) && y < 8 => [200, 30, 30, 255],
            (x, y) if y >= SIDE - 8 => [4 * x as u8, 4 * x as u8, 4 * y as u8, 255],
            _ => [255; 4],
        };
        (0..SIDE * SIDE).flat_map(color).collect()
    }

    #[test]
    fn frames_decode_to_their_pictures_and_hold_only_what_changed() {
        let pictures = [picture(0), picture(20), picture(20)];
        let mut animation = Animation::new(SIDE as u16, SIDE as u16).unwrap();
        for picture in &pictures {
            animation.add(picture, 8).unwrap();
        }
        let mut options = gif::DecodeOptions::new();
        options.set_color_output(gif::ColorOutput::RGBA);
        let bytes = animation.finish().unwrap();
        let mut decoder = options.read_info(bytes.as_slice()).unwrap();
        let mut screen = vec![0; 4 * SIDE * SIDE];
        for (picture, size) in pictures.iter().zip([(64, 64), (28, 8), (1, 1)]) {
            let frame = decoder.read_next_frame().unwrap().unwrap();
            assert_eq!((frame.width, frame.height, frame.delay), (size.0, size.1, 8));
            let [left, top, width] = [frame.left, frame.top, frame.width].map(usize::from);
            for (at, pixel) in frame.buffer.chunks(4).enumerate().filter(|(_, pixel)| pixel[3] > 0) {
                screen[4 * ((top + at / width) * SIDE + left + at % width)..][..4].copy_from_slice(pixel);
            }
            let flat = 4 * SIDE * (SIDE - 8);
            assert_eq!(screen[..flat], picture[..flat], "flat colors are exact");
            // Some entry is within 15 in all three channels, so the nearest is within 15 × √3 in each.
            assert!(screen.iter().zip(picture).all(|(shown, wanted)| shown.abs_diff(*wanted) <= 25));
        }
        assert_eq!(decoder.repeat(), Repeat::Infinite);
    }
}
