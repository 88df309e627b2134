//! Remainders of many hashes by one partition count, with multiplications in place of divisions.
//!
//! Source: Lemire, Kaser, Kurz, "Faster remainder by direct computation", 2019.
#![expect(clippy::inline_always, reason = "run for each of a million keys, where a call takes as long as the work")]

use super::PartitionCount;

#[derive(Clone, Copy)]
pub(crate) struct Divisor {
    pub count: PartitionCount,
    /// 2^64 ÷ count, rounded up, and 0 for 2^64. The low 64 bits of its product with a number are the fraction of number ÷ count.
    inverse: u64,
}

impl Divisor {
    pub fn new(count: PartitionCount) -> Self {
        Self { count, inverse: (u64::MAX / u64::from(count.get())).wrapping_add(1) }
    }

    #[inline(always)]
    pub fn divides(self, number: u32) -> bool {
        u64::from(number).wrapping_mul(self.inverse) <= self.inverse.wrapping_sub(1)
    }

    /// The same as [`PartitionCount::rest`]. A count is below 2^31, so the upper half of the fraction is precise enough if it is rounded
    /// up. That avoids a 128-bit product, which WebAssembly lacks.
    #[inline(always)]
    pub fn rest(self, number: u32) -> u32 {
        let fraction = (u64::from(number).wrapping_mul(self.inverse) >> 32) + 1;
        ((fraction * u64::from(self.count.get())) >> 32) as u32
    }
}

#[cfg(test)]
mod tests {
    use proptest::{prelude::any, prop_assert_eq, prop_oneof, proptest};

    use super::{Divisor, PartitionCount};

    proptest! {
        #[test]
        fn it_agrees_with_a_division(count in prop_oneof![1..20_u32, 1..20_000_u32, 1..1_u32 << 31], number in any::<u32>()) {
            let divisor = Divisor::new(PartitionCount::new(count).unwrap());
            let multiple = number - number % count;
            for number in [0, number, multiple, multiple.wrapping_sub(1), u32::MAX] {
                prop_assert_eq!((divisor.rest(number), divisor.divides(number)), (number % count, number % count == 0));
            }
        }
    }
}
