//! The names of a module's functions.

use wasmparser::{KnownCustom, Name, Parser, Payload, Result, TypeRef};

pub struct Functions<'a> {
    /// Number of imported functions, which have the first indexes.
    pub imports: usize,
    /// The name of each function, by index. Empty for a function without one.
    pub names: Vec<&'a str>,
}

impl<'a> Functions<'a> {
    pub fn read(wasm: &'a [u8]) -> Result<Self> {
        let (mut imports, mut names) = (0, Vec::new());
        for payload in Parser::new(0).parse_all(wasm) {
            match payload? {
                Payload::ImportSection(section) => {
                    for import in section.into_imports() {
                        imports += usize::from(matches!(import?.ty, TypeRef::Func(_)));
                    }
                }
                Payload::FunctionSection(section) => names = vec![""; imports + section.count() as usize],
                Payload::CustomSection(section) => {
                    let KnownCustom::Name(subsections) = section.as_known() else { continue };
                    for subsection in subsections {
                        let Name::Function(functions) = subsection? else { continue };
                        for function in functions {
                            let function = function?;
                            names[function.index as usize] = function.name;
                        }
                    }
                }
                _ => {}
            }
        }
        Ok(Self { imports, names })
    }
}
