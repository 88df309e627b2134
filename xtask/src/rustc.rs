//! A compiler wrapper that leaves test crates unoptimized.
//!
//! The tests spend their time in the library, so only the library gains from optimization. Optimizing the test crates too makes them
//! take four times as long to compile, and a Cargo profile cannot tell a package's library from its tests.

use std::env;
use std::path::Path;
use std::process::Command;

use crate::Result;
use crate::project;

/// Makes a cargo command compile the workspace's crates through [`run`].
pub fn wrap(mut cargo: Command) -> Result<Command> {
    cargo.env("RUSTC_WORKSPACE_WRAPPER", env::current_exe()?);
    Ok(cargo)
}

/// Whether xtask's first argument is the compiler, as it is when Cargo calls a wrapper.
pub fn is_compiler(argument: &str) -> bool {
    Path::new(argument).file_stem().is_some_and(|name| name == "rustc")
}

pub fn run(compiler: &str, arguments: &[&str]) -> Result {
    // Cargo reads the compiler's diagnostics; a message with the whole command line would only bury them.
    project::run(&mut command(compiler, arguments)).map_err(|_| "rustc failed".into())
}

fn command(compiler: &str, arguments: &[&str]) -> Command {
    let mut rustc = Command::new(compiler);
    // The last level wins.
    rustc.args(arguments).args(arguments.contains(&"--test").then_some("-Copt-level=0"));
    rustc
}

#[cfg(test)]
mod tests {
    use super::{command, is_compiler};

    #[test]
    fn only_test_crates_lose_their_optimization() {
        let last = |arguments| command("rustc", arguments).get_args().last().unwrap().to_owned();
        assert_eq!(last(&["--test", "-Copt-level=1"]), "-Copt-level=0");
        assert_eq!(last(&["--crate-type", "lib", "-Copt-level=1"]), "-Copt-level=1");
    }

    #[test]
    fn the_compiler_is_told_from_a_command() {
        assert!(["rustc", "bin/rustc", "rustc.exe"].into_iter().all(is_compiler));
        assert!(!is_compiler("test"));
    }
}
