//! Sorts a module's functions by name, and removes the names.
//!
//! wasm-bindgen orders functions by size. By name, similar code is within gzip's 32 KB window, which makes the download smaller.

use std::{convert::Infallible, error::Error};

use wasm_encoder::{
    CodeSection, FunctionSection, Module,
    reencode::{self, Reencode},
};
use wasmparser::{CodeSectionReader, CustomSectionReader, FunctionSectionReader, Parser};

use crate::functions::Functions;

type Reencoded<T = ()> = Result<T, reencode::Error>;

struct Order {
    /// The positions of the module's own functions, in their new order.
    sorted: Vec<usize>,
    /// The new index of each function. Imports come first, and keep theirs.
    indexes: Vec<u32>,
}

pub fn by_name(wasm: &[u8], Functions { imports, names }: &Functions) -> Result<Vec<u8>, Box<dyn Error>> {
    let own = names.len() - imports;
    let mut sorted: Vec<_> = (0..own).collect();
    // A name ends in a hash, which says nothing about the code.
    let path = |name: &&str| name.trim_start_matches(['<', '&']).rsplitn(2, "::h").last().map(str::to_owned);
    sorted.sort_by_cached_key(|position| names.get(imports + position).and_then(path));
    let mut indexes: Vec<_> = (0..(imports + own) as u32).collect();
    for (new, old) in sorted.iter().enumerate() {
        indexes[imports + old] = (imports + new) as u32;
    }
    let mut module = Module::new();
    Order { sorted, indexes }.parse_core_module(&mut module, Parser::new(0), wasm)?;
    Ok(module.finish())
}

impl Reencode for Order {
    type Error = Infallible;

    fn function_index(&mut self, function: u32) -> Reencoded<u32> {
        Ok(self.indexes[function as usize])
    }

    fn parse_function_section(&mut self, out: &mut FunctionSection, section: FunctionSectionReader) -> Reencoded {
        let types = section.into_iter().collect::<Result<Vec<_>, _>>()?;
        for position in &self.sorted {
            out.function(types[*position]);
        }
        Ok(())
    }

    fn parse_code_section(&mut self, out: &mut CodeSection, section: CodeSectionReader) -> Reencoded {
        let bodies = section.into_iter().collect::<Result<Vec<_>, _>>()?;
        self.sorted.clone().into_iter().try_for_each(|position| self.parse_function_body(out, bodies[position].clone()))
    }

    fn parse_custom_section(&mut self, _: &mut Module, _: CustomSectionReader) -> Reencoded {
        Ok(())
    }
}
