//! The command-line form of a reader option.

use alloc::{format, string::String};

use super::Setting;

/// A setting as a flag of the CLI, quoted for a shell.
pub fn flag((name, value): &Setting) -> String {
    let name = if *name == "partition" { "partition-column" } else { name };
    match (name, value.as_str()) {
        ("header" | "base64", "true") => format!("--{name}"),
        ("header" | "base64", _) => format!("--no-{name}"),
        _ if value.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte)) => {
            format!("--{name} {value}")
        }
        _ => format!("--{name} '{}'", value.replace('\'', "'\\''")),
    }
}
