//! Turns a module's panics into plain traps, and erases their source locations.
//!
//! The modules have no panic hook and no standard error, so a panic formats a message that nobody can read and then traps. Every check stays,
//! and JavaScript still gets a `WebAssembly.RuntimeError`. wasm-opt then removes the formatting code that nothing calls any more.

use std::{collections::HashSet, convert::Infallible, error::Error, ops::Range};

use wasm_encoder::{
    CodeSection, Module,
    reencode::{self, Reencode},
};
use wasmparser::{DataKind, FunctionBody, Operator, Parser, Payload};

/// Parts of the names of the standard library's panic entry points, such as `panic_bounds_check` and `unwrap_failed`.
const ENTRY_POINTS: [&str; 5] = ["panic", "_fail", "capacity_overflow", "handle_alloc_error", "raw_vec::handle_error"];

/// Size of a `core::panic::Location`: the address and length of a file name, a line and a column.
const LOCATION: usize = 16;

/// The indexes of the panic entry points.
struct Panics(HashSet<u32>);

/// `names` has the name of each function, by index.
pub fn to_traps(wasm: &[u8], names: &[&str]) -> Result<Vec<u8>, Box<dyn Error>> {
    let is_entry_point = |name: &str| {
        ["core", "alloc", "std"].iter().any(|library| name.trim_start_matches('<').starts_with(library))
            && ENTRY_POINTS.iter().any(|part| name.contains(part))
    };
    let mut panics =
        Panics((0..).zip(names).filter(|(_, name)| is_entry_point(name)).map(|(index, _)| index).collect());
    let mut module = Module::new();
    panics.parse_core_module(&mut module, Parser::new(0), wasm)?;
    let mut wasm = module.finish();
    for range in locations(&wasm)? {
        wasm[range].fill(0);
    }
    Ok(wasm)
}

impl Reencode for Panics {
    type Error = Infallible;

    fn parse_function_body(&mut self, out: &mut CodeSection, body: FunctionBody) -> Result<(), reencode::Error> {
        let mut operators = Vec::new();
        for operator in body.get_operators_reader()? {
            let operator = operator?;
            let is_panic =
                matches!(operators.last(), Some(Operator::Call { function_index }) if self.0.contains(function_index));
            if is_panic && matches!(operator, Operator::Unreachable) {
                operators.pop();
                while operators.pop_if(|last| prepares_arguments(last)).is_some() {}
            }
            operators.push(operator);
        }
        let mut function = self.new_function_with_parsed_locals(&body)?;
        for operator in operators {
            function.instruction(&self.instruction(operator)?);
        }
        out.function(&function);
        Ok(())
    }
}

/// Whether an instruction only moves values. Before a trap it has no effect, since an instance that has trapped is not used again.
fn prepares_arguments(operator: &Operator) -> bool {
    use Operator::{
        I32Add, I32Const, I32Load, I32Store, I64Const, I64ExtendI32U, I64Load, I64Or, I64Shl, I64Store, LocalGet,
        LocalSet, LocalTee,
    };
    matches!(
        operator,
        LocalGet { .. }
            | LocalSet { .. }
            | LocalTee { .. }
            | I32Const { .. }
            | I64Const { .. }
            | I32Load { .. }
            | I64Load { .. }
            | I32Store { .. }
            | I64Store { .. }
            | I32Add
            | I64Or
            | I64Shl
            | I64ExtendI32U
    )
}

/// Where the module's bytes hold a `Location` or its file name. Only panics read them.
fn locations(wasm: &[u8]) -> Result<Vec<Range<usize>>, Box<dyn Error>> {
    let mut found = Vec::new();
    for payload in Parser::new(0).parse_all(wasm) {
        let Payload::DataSection(section) = payload? else { continue };
        for segment in section {
            let segment = segment?;
            let DataKind::Active { offset_expr, .. } = &segment.kind else { continue };
            let Operator::I32Const { value } = offset_expr.get_operators_reader().read()? else { continue };
            let (address, start) = (usize::try_from(value)?, segment.range.end - segment.data.len());
            for (at, record) in segment.data.windows(LOCATION).enumerate().filter(|(at, _)| (address + at) % 4 == 0) {
                if let Some(name) = file_name(record, segment.data, address) {
                    found.extend([start + at..start + at + LOCATION, start + name.start..start + name.end]);
                }
            }
        }
    }
    Ok(found)
}

/// Where a record's file name is in `data`, which is loaded at `address`. `None` unless it points to a NUL-terminated path of a Rust file.
fn file_name(record: &[u8], data: &[u8], address: usize) -> Option<Range<usize>> {
    let word = |at: usize| Some(u32::from_le_bytes(*record[at..].first_chunk()?) as usize);
    let start = word(0)?.checked_sub(address)?;
    let end = start.checked_add(word(4)?)?;
    let path = data.get(start..=end)?.strip_suffix(b".rs\0")?;
    path.iter().all(u8::is_ascii_graphic).then_some(start..end)
}
