//! The one place where input is opened.

use std::ffi::OsString;
use std::fmt;
use std::fs::File;
use std::io::{self, BufRead, IsTerminal, Read};
use std::path::PathBuf;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::thread;
use std::time::Duration;

use copartition::say::Words;

use crate::output::terminal;

/// How long a pipe may stay silent before a hint is printed.
const HINT_AFTER: Duration = Duration::from_secs(2);

/// Where input comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Source {
    Stdin,
    File(PathBuf),
}

impl From<OsString> for Source {
    /// `-` is stdin.
    fn from(argument: OsString) -> Self {
        if argument == "-" { Self::Stdin } else { Self::File(argument.into()) }
    }
}

impl Source {
    /// Stdin, if it is a pipe or a file rather than a terminal or `/dev/null`.
    #[cfg(unix)]
    pub fn redirected() -> Option<Self> {
        use std::os::{fd::AsFd, unix::fs::FileTypeExt};

        let kind = File::from(io::stdin().as_fd().try_clone_to_owned().ok()?).metadata().ok()?.file_type();
        (kind.is_file() || kind.is_fifo() || kind.is_socket()).then_some(Self::Stdin)
    }

    /// Stdin, unless it is a terminal.
    #[cfg(not(unix))]
    pub fn redirected() -> Option<Self> {
        (!io::stdin().is_terminal()).then_some(Self::Stdin)
    }

    /// Opens the input. With `hints`, a silent stdin gets a note in that language.
    pub fn open(&self, hints: Option<&Words>) -> io::Result<Box<dyn Read + Send>> {
        Ok(match (self, hints) {
            (Self::File(path), _) => Box::new(File::open(path)?),
            (Self::Stdin, None) => Box::new(io::stdin()),
            (Self::Stdin, Some(words)) => Box::new(wait_for_stdin(words)?),
        })
    }

    /// The file's size in bytes; 0 if it is unknown.
    pub fn size(&self) -> usize {
        let Self::File(path) = self else { return 0 };
        path.metadata().map_or(0, |metadata| metadata.len() as usize)
    }

    /// A message about this input, with the file name in front.
    pub fn about(&self, message: impl fmt::Display) -> String {
        match self {
            Self::Stdin => message.to_string(),
            Self::File(path) => format!("{}: {message}", path.display()),
        }
    }
}

/// Waits for the first byte, with a hint if the command would otherwise seem to hang.
fn wait_for_stdin(words: &Words) -> io::Result<io::Stdin> {
    let stdin = io::stdin();
    if stdin.is_terminal() {
        terminal::note(&words.text("cli.typeKeys"));
        return Ok(stdin);
    }
    let hint = words.text("cli.waiting");
    // Returning drops the sender, which cancels the hint.
    let (_sender, receiver) = mpsc::channel::<()>();
    thread::Builder::new().spawn(move || {
        if receiver.recv_timeout(HINT_AFTER) == Err(RecvTimeoutError::Timeout) {
            terminal::note(&hint);
        }
    })?;
    stdin.lock().fill_buf()?;
    Ok(stdin)
}
