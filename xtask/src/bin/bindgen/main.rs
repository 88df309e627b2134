//! Writes a module with its JavaScript and its types, for browsers and for Node: `bindgen MODULE FOLDER NAME [reset]`.

use std::{error::Error, fs, path::Path};

use wasm_bindgen_cli_support::Bindgen;

mod functions;
mod order;
mod panics;

fn main() -> Result<(), Box<dyn Error>> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [module, folder, name, options @ ..] = &args[..] else { return Err("MODULE FOLDER NAME [reset]".into()) };
    let mut bindgen = Bindgen::new();
    bindgen.input_path(module).out_name(name).web(true)?.typescript(true);
    // An engine that has aborted is started anew.
    bindgen.reset_state_function(options == ["reset"]);
    // Who loads a module says where it is: a second address in it would have bundlers look for a file that is not there.
    bindgen.omit_default_module_path(true);
    bindgen.generate(folder)?;
    let wasm = Path::new(folder).join(format!("{name}_bg.wasm"));
    let bound = fs::read(&wasm)?;
    let functions = functions::Functions::read(&bound)?;
    fs::write(&wasm, order::by_name(&panics::to_traps(&bound, &functions.names)?, &functions)?)?;
    Ok(())
}
