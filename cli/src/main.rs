//! `copartition`: what the page says, in a terminal; the same rules as a filter for query engines; and figures for articles.

mod answer;
mod args;
mod asked;
mod figure;
mod keys;
mod nearest;
mod open;
mod packed;
mod papers;
mod partitions;
mod table;

use std::io::{self, Write};
use std::process::ExitCode;

use anstyle::{AnsiColor, Style};
use clap::Parser;

use args::{Args, Command};

type Result<T = ()> = std::result::Result<T, Box<dyn std::error::Error>>;

const RED: Style = AnsiColor::Red.on_default().bold();

fn main() -> ExitCode {
    let args = Args::parse();
    let done = match &args.command {
        None => answer::run(&args.answer),
        Some(Command::Open(order)) => open::run(order).map(|()| ExitCode::SUCCESS),
        Some(Command::Partitions(filter)) => partitions::run(filter).map(|()| ExitCode::SUCCESS),
        Some(Command::Figure(order)) => figure::run(order).map(|()| ExitCode::SUCCESS),
        Some(Command::Completions { shell }) => papers::completions(*shell).map(|()| ExitCode::SUCCESS),
        Some(Command::Manual) => papers::manual().map(|()| ExitCode::SUCCESS),
    };
    done.unwrap_or_else(|error| {
        // Whoever reads it has enough, as `head` does.
        if error.downcast_ref::<io::Error>().is_some_and(|error| error.kind() == io::ErrorKind::BrokenPipe) {
            return ExitCode::SUCCESS;
        }
        let _ = writeln!(anstream::stderr(), "{RED}copartition:{RED:#} {error}");
        ExitCode::from(2)
    })
}
