//! The JavaScript bindings of the bulk counter. They only convert values.

use alloc::vec::Vec;

use wasm_bindgen::prelude::*;

use crate::{
    bulk,
    partitioner::{PartitionCount, catalog},
};

/// Newline-separated keys, held in WebAssembly memory.
#[wasm_bindgen]
pub struct Lines(Vec<u8>);

#[wasm_bindgen]
impl Lines {
    /// Takes ownership of the bytes.
    #[wasm_bindgen(constructor)]
    pub fn new(bytes: Vec<u8>) -> Self {
        Self(bytes)
    }

    /// The number of keys per partition, as in [`bulk::partitions`]. The last element counts the keys without a hashed partition.
    pub fn partitions(&self, id: &str, count: u32) -> Option<Vec<u32>> {
        let mut counted = bulk::partitions(&catalog::resolve(id)?, &self.0, PartitionCount::new(count)?);
        counted.at.push(counted.elsewhere);
        Some(counted.at)
    }

    /// The number of keys per Redis Cluster slot, as in [`bulk::slots`].
    pub fn slots(&self) -> Vec<u32> {
        bulk::slots(&self.0)
    }
}
