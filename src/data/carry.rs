//! Copies values between the page's workers, which share no memory. Both run the same code, so the encoding is neither stored nor checked.
//!
//! A type lists its fields once, in [`Carry::carry`], and the [`Wire`] decides whether they are written or read.

use alloc::{string::String, vec::Vec};
use core::{mem::take, slice};

use super::model::Code;
use crate::scenario::Weight;

pub(crate) trait Wire {
    /// Sends these bytes, or replaces them with the next that were sent.
    fn pass(&mut self, bytes: &mut [u8]);
}

/// The sending end.
impl Wire for Vec<u8> {
    fn pass(&mut self, bytes: &mut [u8]) {
        self.extend_from_slice(bytes);
    }
}

/// The receiving end.
impl Wire for &[u8] {
    fn pass(&mut self, bytes: &mut [u8]) {
        let (next, rest) = self.split_at(bytes.len());
        bytes.copy_from_slice(next);
        *self = rest;
    }
}

pub(crate) trait Carry: Sized {
    fn carry(&mut self, wire: &mut impl Wire);

    /// Numbers replace this with a single copy.
    fn carry_all(items: &mut [Self], wire: &mut impl Wire) {
        for item in items {
            item.carry(wire);
        }
    }
}

macro_rules! numbers {
    ($($number:ty),+) => {$(
        impl Carry for $number {
            fn carry(&mut self, wire: &mut impl Wire) {
                wire.pass(bytemuck::bytes_of_mut(self));
            }

            fn carry_all(items: &mut [Self], wire: &mut impl Wire) {
                wire.pass(bytemuck::cast_slice_mut(items));
            }
        }
    )+};
}

numbers!(u8, u32, u64, usize);

impl Carry for bool {
    fn carry(&mut self, wire: &mut impl Wire) {
        let mut byte = u8::from(*self);
        byte.carry(wire);
        *self = byte > 0;
    }
}

impl Carry for Weight {
    fn carry(&mut self, wire: &mut impl Wire) {
        Self::carry_all(slice::from_mut(self), wire);
    }

    fn carry_all(items: &mut [Self], wire: &mut impl Wire) {
        const BATCH: usize = 32;
        let mut numbers = [0; BATCH];
        for batch in items.chunks_mut(BATCH) {
            for (number, weight) in numbers.iter_mut().zip(&*batch) {
                *number = weight.thousandths();
            }
            u64::carry_all(&mut numbers[..batch.len()], wire);
            for (weight, number) in batch.iter_mut().zip(&numbers) {
                *weight = Self::from_thousandths(*number);
            }
        }
    }
}

impl Carry for Option<Code> {
    fn carry(&mut self, wire: &mut impl Wire) {
        let mut index = self.map_or(u8::MAX, |code| code as u8);
        index.carry(wire);
        *self = Code::ALL.get(usize::from(index)).copied();
    }
}

impl Carry for String {
    fn carry(&mut self, wire: &mut impl Wire) {
        let mut bytes = take(self).into_bytes();
        bytes.carry(wire);
        *self = Self::from_utf8(bytes).unwrap_or_default();
    }
}

impl<T: Carry + Default> Carry for Option<T> {
    fn carry(&mut self, wire: &mut impl Wire) {
        let mut is_some = self.is_some();
        is_some.carry(wire);
        if is_some {
            self.get_or_insert_default().carry(wire);
        } else {
            *self = None;
        }
    }
}

impl<T: Carry, const N: usize> Carry for [T; N] {
    fn carry(&mut self, wire: &mut impl Wire) {
        T::carry_all(self, wire);
    }
}

impl<T: Carry + Clone + Default> Carry for Vec<T> {
    fn carry(&mut self, wire: &mut impl Wire) {
        let mut length = self.len();
        length.carry(wire);
        self.resize(length, T::default());
        T::carry_all(self, wire);
    }
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use super::{Carry, Code};

    #[test]
    fn every_code_arrives() {
        let mut sent: Vec<_> = Code::ALL.into_iter().map(Some).chain([None]).collect();
        let (expected, mut wire, mut received) = (sent.clone(), Vec::new(), Vec::<Option<Code>>::new());
        sent.carry(&mut wire);
        received.carry(&mut wire.as_slice());
        assert_eq!(received, expected);
    }
}
