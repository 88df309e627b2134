//! Rebuilds the page when the library or its messages change.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::thread;
use std::time::{Duration, Instant, SystemTime};

use crate::project::root;
use crate::{Result, build};

type Snapshot = Vec<(PathBuf, Option<SystemTime>)>;

/// The sources of the last build, or `None` if nothing is watched. Locked during a build.
static BUILT: Mutex<Option<Snapshot>> = Mutex::new(None);

/// Builds the page, and again after every change.
pub fn start() -> Result {
    *BUILT.lock()? = Some(snapshot(&root().join("src")));
    build::quick_page()?;
    thread::spawn(|| {
        loop {
            thread::sleep(Duration::from_millis(250));
            catch_up();
        }
    });
    Ok(())
}

/// Returns once the build has caught up with the sources. After a compile error, the previous build stays.
pub fn catch_up() {
    let mut built = BUILT.lock().unwrap_or_else(PoisonError::into_inner);
    let Some(built) = built.as_mut() else { return };
    let (started, sources) = (Instant::now(), snapshot(&root().join("src")));
    if sources != *built {
        *built = sources;
        match build::quick_page() {
            Ok(()) => println!("Rebuilt in {:.1} s: reload the page.", started.elapsed().as_secs_f32()),
            Err(_) => eprintln!("xtask: the build failed, so the page keeps the previous one."),
        }
    }
}

/// The files at or below `path`, with their modification times.
pub fn snapshot(path: &Path) -> Snapshot {
    match fs::read_dir(path) {
        Ok(entries) => entries.flatten().flat_map(|entry| snapshot(&entry.path())).collect(),
        Err(_) => vec![(path.to_owned(), fs::metadata(path).and_then(|file| file.modified()).ok())],
    }
}
