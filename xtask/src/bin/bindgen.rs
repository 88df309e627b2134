//! Writes a module with its JavaScript and its types, for browsers and for Node: `bindgen MODULE FOLDER NAME [reset] [names]`.

use std::error::Error;

use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<(), Box<dyn Error>> {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let [module, folder, name, options @ ..] = &args[..] else {
        return Err("MODULE FOLDER NAME [reset] [names]".into());
    };
    let has = |wanted| options.iter().any(|option| option == wanted);
    let mut bindgen = Bindgen::new();
    bindgen.input_path(module).out_name(name).web(true)?.typescript(true);
    // An engine that has aborted is started anew.
    bindgen.reset_state_function(has("reset"));
    // Who loads a module says where it is: a second address in it would have bundlers look for a file that is not there.
    bindgen.omit_default_module_path(true);
    // Function names make a stack trace readable, and the download larger.
    bindgen.remove_name_section(!has("names"));
    Ok(bindgen.generate(folder)?)
}
