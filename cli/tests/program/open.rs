//! The pages that `open` and `--open` write.

use std::fs;
use std::io::Read;
#[cfg(unix)]
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::PathBuf;

use base64::{Engine, prelude::BASE64_STANDARD};
use copartition::scenario::{Given, Issue, Scenario, link};
use flate2::read::GzDecoder;
use tempfile::TempDir;

use crate::{Ended, command, finish};

const PAGE: &str = "<title>Copartition</title><co-partition controls=\"all\"><p>the default</p></co-partition>";
const KEYS: &str = "alice\nbob\n";

/// A working and temporary directory with `page.html` and `keys.csv`.
struct Folder(TempDir);

impl Folder {
    fn new() -> Self {
        let folder = Self(tempfile::tempdir().unwrap());
        folder.write("page.html", PAGE);
        folder.write("keys.csv", KEYS);
        folder
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.path(name), text).unwrap();
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap()
    }

    fn run(&self, args: &str) -> Ended {
        let (mut command, folder) = (command(&format!("{args} --page page.html")), self.0.path());
        finish(command.current_dir(folder).env("TMPDIR", folder).env("PATH", folder), None)
    }

    fn save(&self, args: &str) {
        let ended = self.run(&format!("open keys.csv {args}"));
        assert_eq!(ended.status, 0, "{args}: {}", ended.said);
    }
}

/// What the browser reads from a saved page with at most one block of keys.
pub fn saved_scenario(page: &str) -> (Scenario, Vec<Issue>) {
    let link = page.split('"').nth(3).unwrap().replace("&amp;", "&").replace("&lt;", "<").replace("&gt;", ">");
    let given = page.split_once("<template data-keys>").map(|(_, rest)| {
        let (block, mut bytes) = (rest.strip_suffix("</template>\n").unwrap(), Vec::new());
        GzDecoder::new(&BASE64_STANDARD.decode(block).unwrap()[..]).read_to_end(&mut bytes).unwrap();
        Given::from_bytes(&bytes)
    });
    link::read_given(&link, &given.unwrap_or_default(), None)
}

#[test]
fn open_puts_the_scenario_and_all_keys_into_the_page() {
    let folder = Folder::new();
    folder.write("keys.csv", &(0..9_000).map(|n| format!("user-{n}\n")).collect::<String>());
    folder.save("a=12 redis.a=m:<key> --lang id --to to.html");
    let made = folder.read("to.html");
    assert!(
        made.contains("</title><co-partition controls=\"all\" link=\"v1:origin=own&amp;") && !made.contains("default")
    );
    let (scenario, issues) = saved_scenario(&made);
    assert_eq!((scenario.rows.len(), &*scenario.redis.pattern_a, issues.len()), (9_000, "m:<key>", 0));

    folder.write("page.html", "<p>another page</p>");
    let ended = folder.run("open --to to.html");
    assert!(ended.status == 2 && ended.said.contains("not the page"), "{}", ended.said);
}

#[test]
fn only_a_saved_page_or_an_empty_file_is_replaced() {
    let folder = Folder::new();
    folder.write("article.html", "<title>Keys</title><co-partition controls=\"all\" link=\"v1:\"></co-partition>");
    for name in ["keys.csv", "page.html", "article.html"] {
        let before = folder.read(name);
        let ended = folder.run(&format!("open keys.csv --to {name}"));
        assert!(ended.status == 2 && ended.said.contains(&format!("“{name}” exists")), "{}", ended.said);
        assert_eq!(folder.read(name), before);
    }
    folder.write("empty", "");
    for (name, count) in [("saved.html", 7), ("saved.html", 9), ("empty", 11)] {
        folder.save(&format!("a={count} --to {name}"));
        assert!(folder.read(name).contains(&format!("a={count}&")));
    }
}

#[test]
fn the_title_by_which_a_saved_page_is_recognized_is_that_of_the_site() {
    assert!(fs::read_to_string(crate::root().join("www/index.html")).unwrap().contains("<title>Copartition"));
}

#[cfg(unix)]
#[test]
fn a_saved_page_is_private_even_if_the_one_that_it_replaces_was_not() {
    let folder = Folder::new();
    for _ in 0..2 {
        folder.save("--to saved.html");
        assert_eq!(fs::metadata(folder.path("saved.html")).unwrap().permissions().mode() & 0o777, 0o600);
        fs::set_permissions(folder.path("saved.html"), fs::Permissions::from_mode(0o644)).unwrap();
    }
}

#[cfg(unix)]
#[test]
fn a_symbolic_link_counts_as_its_target_and_a_pipe_is_written_to() {
    let folder = Folder::new();
    folder.save("--to saved.html");
    symlink("saved.html", folder.path("latest.html")).unwrap();
    folder.save("a=9 --to latest.html");
    assert!(folder.path("latest.html").is_symlink() && folder.read("saved.html").contains("a=9&"));

    symlink("keys.csv", folder.path("keys.html")).unwrap();
    assert_eq!(folder.run("open keys.csv --to keys.html").status, 2);
    assert_eq!(folder.read("keys.csv"), KEYS);

    assert!(folder.run("open keys.csv --to /dev/stdout").out.contains("alice"));
}

#[cfg(unix)]
#[test]
fn opening_a_page_deletes_the_temporary_pages_of_earlier_days_and_nothing_else() {
    use std::time::{Duration, SystemTime};
    let folder = Folder::new();
    // No real browser may start.
    for opener in ["xdg-open", "open"] {
        folder.write(opener, "#!/bin/sh\n");
        fs::set_permissions(folder.path(opener), fs::Permissions::from_mode(0o700)).unwrap();
    }
    let age = |path: PathBuf, hours: u64| {
        let time = SystemTime::now() - Duration::from_secs(hours * 60 * 60);
        fs::File::open(&path).unwrap().set_modified(time).unwrap();
        path
    };
    let open = || PathBuf::from(folder.run("open keys.csv").out.trim());
    folder.save("--to copartition-orders.html");
    let link = folder.path("copartition-temporary-link.html");
    symlink(age(folder.path("keys.csv"), 25), &link).unwrap();
    let kept = [age(open(), 23), age(folder.path("copartition-orders.html"), 25), link];

    for args in ["open keys.csv", "load keys.csv -p 6 --client java --open"] {
        let expired = age(open(), 25);
        assert_eq!(folder.run(args).status, 0, "{args}");
        assert!(!expired.exists() && kept.iter().all(|path| path.exists()), "{args}");
    }
}
