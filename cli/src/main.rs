//! `copartition`: the page's answers in a terminal, a filter for query engines, and figures for articles.

mod args;
mod commands;
mod input;
mod output;

use std::ffi::OsString;
use std::io::IsTerminal;
use std::process::ExitCode;
use std::{env, io};

use clap::{CommandFactory, Parser};

use args::{Args, Command};
use commands::{answer, figure, list, lookup, manual, open, partitions, plan, questions};
use input::source::Source;
use output::terminal;

type Result<T = ()> = std::result::Result<T, Box<dyn std::error::Error>>;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The exit status for invalid arguments or input, and for a check that cannot be decided.
const INVALID: u8 = 2;

fn main() -> ExitCode {
    let words: Vec<OsString> = env::args_os().collect();
    if words.len() == 1 && io::stdout().is_terminal() && Source::redirected().is_none() {
        return Args::command().print_help().map_or(ExitCode::from(INVALID), |()| ExitCode::SUCCESS);
    }
    let is_escaped = |text: &str| terminal::escape(text) != text;
    let args = match Args::try_parse_from(&words) {
        Ok(args) => args,
        // clap would echo the argument as it is.
        Err(error) if error.use_stderr() && words.iter().any(|arg| is_escaped(&arg.to_string_lossy())) => {
            terminal::error(error.to_string().lines().next().unwrap_or_default());
            return ExitCode::from(INVALID);
        }
        Err(error) => error.exit(),
    };
    run(&args).unwrap_or_else(|error| {
        terminal::error(&error.to_string());
        ExitCode::from(INVALID)
    })
}

fn run(args: &Args) -> Result<ExitCode> {
    let Some(command) = &args.command else { return answer::run(&args.answer) };
    ignore_broken_pipe(match command {
        Command::Join(args) => return questions::join(args),
        Command::Load(args) => return questions::load(args),
        Command::Consumers(args) => return questions::consumers(args),
        Command::Resize(args) => return questions::resize(args),
        Command::Redis(args) => return questions::redis(args),
        #[cfg(feature = "inspect")]
        Command::Inspect(args) => return commands::inspect::run(args),
        #[cfg(not(feature = "inspect"))]
        Command::Inspect(args) => Err(input::request::words(args.lang).text("cli.inspect.notBuilt").into()),
        Command::Plan(args) => return plan::run(args),
        Command::Key(args) => lookup::partition(args),
        Command::Slot(args) => lookup::slot(args),
        Command::List(args) => list::run(args),
        Command::Open(args) => open::run(args),
        Command::Partitions(args) => partitions::run(args),
        Command::Figure(args) => figure::run(args),
        Command::Completions { shell } => manual::completions(*shell),
        Command::Manual => manual::man_page(),
    })?;
    Ok(ExitCode::SUCCESS)
}

/// A reader that stops early, such as `head`, is not an error.
fn ignore_broken_pipe(result: Result) -> Result {
    result.or_else(|error| match error.downcast_ref().map(io::Error::kind) {
        Some(io::ErrorKind::BrokenPipe) => Ok(()),
        _ => Err(error),
    })
}
