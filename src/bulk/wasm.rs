//! The counter's boundary to scripts: conversions only.

use alloc::vec::Vec;

use wasm_bindgen::prelude::*;

use crate::{
    bulk,
    partitioner::{PartitionCount, catalog},
};

/// Lines of keys that stay in the module's memory.
#[wasm_bindgen]
pub struct Lines(Vec<u8>);

#[wasm_bindgen]
impl Lines {
    /// Takes the bytes over.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: Vec<u8>) -> Self {
        Self(bytes)
    }

    /// [`bulk::partitions`], and last the keys that no hash placed.
    pub fn partitions(&self, id: &str, count: u32) -> Option<Vec<u32>> {
        let mut counted = bulk::partitions(&catalog::resolve(id)?, &self.0, PartitionCount::new(count)?);
        counted.at.push(counted.elsewhere);
        Some(counted.at)
    }

    /// [`bulk::slots`].
    pub fn slots(&self) -> Vec<u32> {
        bulk::slots(&self.0)
    }
}
