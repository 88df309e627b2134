//! What is installed beside a program: completions of shells, and its manual page.

use std::io::{self, Write};

use clap::{Command, CommandFactory};
use clap_complete::Shell;
use clap_mangen::Man;

use crate::Result;
use crate::args::Args;

/// The completions of a shell.
pub fn completions(shell: Shell) -> Result {
    // Made in memory: a pipe that is closed early is no reason to panic.
    let mut text = Vec::new();
    clap_complete::generate(shell, &mut Args::command(), "copartition", &mut text);
    Ok(io::stdout().write_all(&text)?)
}

/// The man page, with a section for each subcommand.
pub fn man_page() -> Result {
    let mut command = Args::command().disable_help_subcommand(true);
    command.build();
    let (page, mut text) = (Man::new(command.clone()), Vec::new());
    page.render_title(&mut text)?;
    page.render_name_section(&mut text)?;
    page.render_synopsis_section(&mut text)?;
    page.render_options_section(&mut text)?;
    epilogue(&command, ".SH", &mut text)?;
    for command in command.get_subcommands() {
        let (page, mut section) = (Man::new(command.clone()), Vec::new());
        page.render_synopsis_section(&mut section)?;
        page.render_description_section(&mut section)?;
        page.render_options_section(&mut section)?;
        writeln!(text, ".SH COPARTITION {}", command.get_name().to_uppercase())?;
        text.extend(String::from_utf8(section)?.replace("\n.SH ", "\n.SS ").bytes());
        epilogue(command, ".SS", &mut text)?;
    }
    Ok(io::stdout().write_all(&text)?)
}

/// The titled blocks that follow the options in `--help`, as preformatted sections.
fn epilogue(command: &Command, heading: &str, out: &mut Vec<u8>) -> io::Result<()> {
    let text = command.get_after_long_help().or(command.get_after_help()).map_or_default(ToString::to_string);
    for (title, body) in text.split("\n\n").filter_map(|block| block.split_once(":\n")) {
        let body = body.replace('\\', r"\e").replace('-', r"\-").replace('\'', r"\(aq");
        writeln!(out, "{heading} {}\n.nf\n{body}\n.fi", title.to_uppercase())?;
    }
    Ok(())
}
