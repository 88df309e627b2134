//! The temporary page that a browser is started with. The browser reads it after the CLI has exited, so a later run deletes it.

use std::fs::{self, Metadata};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Nobody would give `--to` such a name.
const PREFIX: &str = "copartition-temporary-";
const SUFFIX: &str = ".html";
/// For this long, a tab that has the page open can reload it.
const LIFETIME: Duration = Duration::from_hours(24);

/// Writes a file that only the user can read, since it has the keys, and deletes the user's expired ones.
pub fn save_privately(page: &str) -> io::Result<PathBuf> {
    let mut file = tempfile::Builder::new().prefix(PREFIX).suffix(SUFFIX).tempfile()?;
    file.write_all(page.as_bytes())?;
    let (file, path) = file.keep()?;
    remove_expired(&path.with_file_name(""), &file.metadata()?);
    Ok(path)
}

/// `new` describes the page that was just written, and so gives the user and the file system's time. Errors are ignored.
fn remove_expired(folder: &Path, new: &Metadata) {
    let age = |old: &Metadata| new.modified().ok()?.duration_since(old.modified().ok()?).ok();
    let is_expired = |old: Metadata| old.is_file() && has_same_owner(&old, new) && age(&old) > Some(LIFETIME);
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let is_page = entry.file_name().to_str().is_some_and(|name| name.starts_with(PREFIX) && name.ends_with(SUFFIX));
        // An entry's metadata is that of a symbolic link itself.
        if is_page && entry.metadata().is_ok_and(is_expired) {
            let _ = fs::remove_file(entry.path());
        }
    }
}

#[cfg(unix)]
fn has_same_owner(one: &Metadata, other: &Metadata) -> bool {
    use std::os::unix::fs::MetadataExt;
    one.uid() == other.uid()
}

/// On Windows, each user has a temporary folder of their own.
#[cfg(not(unix))]
fn has_same_owner(_: &Metadata, _: &Metadata) -> bool {
    true
}
