//! The programs that a task needs. As root on Debian, missing ones are installed; elsewhere one error lists them all.

use std::env;
use std::process::Stdio;

use crate::Result;
use crate::project::{command, run};
use crate::tools::{self, on_path};

/// A prerequisite, and its packages in each package manager. Without packages, its name must say how to get it.
#[derive(Clone, Copy)]
pub struct Need {
    name: &'static str,
    is_met: fn() -> bool,
    apt: &'static [&'static str],
    /// Whether what apt would install meets the need.
    is_apt_usable: fn() -> bool,
    dnf: &'static [&'static str],
    brew: &'static [&'static str],
    winget: &'static [&'static str],
}

const fn need(name: &'static str, is_met: fn() -> bool, apt: &'static [&'static str]) -> Need {
    Need { name, is_met, apt, is_apt_usable: || true, dnf: &[], brew: &[], winget: &[] }
}

pub const WASM_TARGET: Need = need(
    "Rust's wasm32-unknown-unknown target, or rustup (https://rustup.rs) to add it",
    || has(&["rustup"]) || tools::wasm_sysroot().is_ok(),
    &[],
);
pub const NODE: Need = Need {
    brew: &["node"],
    winget: &["OpenJS.NodeJS.LTS"],
    ..need(
        "Node.js 26 or later, with npm (from https://nodejs.org)",
        || tools::npm().is_some() && printed("node", &["--version"]).is_some_and(|version| is_supported_node(&version)),
        &[],
    )
};
pub const CHROME: Need = Need {
    // Ubuntu has no package of this name: apt would install `chromium-browser`, the launcher of a snap.
    is_apt_usable: || printed("apt-cache", &["show", "chromium"]).is_some_and(|record| record.contains("Version: ")),
    dnf: &["chromium"],
    brew: &["google-chrome"],
    winget: &["Google.Chrome"],
    ..need(
        "Chrome, Chromium or Edge (on Ubuntu, google-chrome-stable from https://www.google.com/chrome), or its path in CHROMIUM",
        || tools::chromium().is_ok(),
        &["chromium", "fonts-dejavu-core"],
    )
};
pub const HEADLESS_CHROME: Need = Need { is_met: || tools::headless_chromium().is_ok(), ..CHROME };
pub const COMPILERS: Need = Need {
    dnf: &["gcc-c++", "make"],
    ..need("C and C++ compilers, with make", || cfg!(windows) || has(&["cc", "c++", "make"]), &["g++", "make"])
};
const CMAKE: Need = Need {
    dnf: &["cmake"],
    brew: &["cmake"],
    winget: &["Kitware.CMake"],
    ..need("CMake", || has(&["cmake"]), &["cmake"])
};
const OPENSSL: Need = Need {
    dnf: &["openssl-devel", "pkgconf-pkg-config"],
    brew: &["openssl", "pkgconf"],
    ..need(
        "OpenSSL's headers, through pkg-config, vcpkg or OPENSSL_DIR",
        || {
            // The places in which openssl-sys looks.
            let is_set = |name| std::env::var_os(name).is_some();
            is_set("OPENSSL_DIR")
                || (cfg!(windows) && (is_set("VCPKG_ROOT") || has(&["vcpkg"])))
                || printed("pkg-config", &["--exists", "openssl"]).is_some()
        },
        &["libssl-dev", "pkg-config"],
    )
};
/// What builds librdkafka, for the CLI's `inspect` feature.
pub const INSPECT: &[Need] = &[COMPILERS, CMAKE, OPENSSL];

pub const TAR: Need = need("tar", || has(&["tar"]), &["tar"]);
pub const NGINX: Need =
    Need { brew: &["nginx"], ..need("nginx and openssl", || has(&["nginx", "openssl"]), &["nginx-light", "openssl"]) };
pub const TIME: Need = need("GNU time", || has(&["time"]), &["time"]);
pub const REDIS: Need =
    Need { brew: &["redis"], ..need("Redis", || has(&["redis-server", "redis-cli"]), &["redis-server"]) };
pub const KCAT: Need = Need { brew: &["kcat"], ..need("kcat", || has(&["kcat"]), &["kcat"]) };
pub const PYTHON: Need = Need {
    brew: &["python"],
    ..need("Python with venv", || printed("python3", &["-c", "import ensurepip"]).is_some(), &["python3-venv"])
};
pub const JAVA: Need = need("Java", || has(&["java"]), &["default-jre-headless"]);
pub const FONTS: Need = need(
    "the fonts Noto Sans and Roboto, with Fontconfig",
    || tools::FONTS.iter().all(|family| printed("fc-list", &[family]).is_some_and(|files| !files.is_empty())),
    &["fontconfig", "fonts-noto-core", "fonts-roboto-unhinted"],
);
pub const FIREFOX: Need = need("Firefox ESR", || has(&["firefox-esr"]), &["firefox-esr"]);
pub const WEBKIT: Need =
    need("WebKitGTK, with Xvfb", || has(&["WebKitWebDriver", "xvfb-run"]), &["webkit2gtk-driver", "xvfb", "xauth"]);
pub const SITE_GENERATORS: &[Need] = &[
    Need { brew: &["hugo"], ..need("Hugo", || has(&["hugo"]), &["hugo"]) },
    need("Jekyll", || has(&["jekyll"]), &["jekyll"]),
    PYTHON,
    need("Jupyter", || has(&["jupyter", "jupyter-nbconvert"]), &["jupyter-nbconvert", "python3-ipykernel"]),
];

fn has(programs: &[&str]) -> bool {
    programs.iter().all(|name| on_path(name).is_some())
}

/// A program's output, or `None` if it is missing or fails.
fn printed(program: &str, arguments: &[&str]) -> Option<String> {
    let output = command(program).args(arguments).stdin(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

fn is_supported_node(version: &str) -> bool {
    let major = version.trim_start_matches('v').split('.').next();
    major.and_then(|major| major.parse().ok()).is_some_and(|major: u32| major >= 26)
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Manager {
    Apt,
    Dnf,
    Brew,
    Winget,
}

impl Manager {
    fn of_system() -> Option<Self> {
        match env::consts::OS {
            "macos" => Some(Self::Brew),
            "windows" => Some(Self::Winget),
            _ if has(&["apt-get"]) => Some(Self::Apt),
            _ => has(&["dnf"]).then_some(Self::Dnf),
        }
    }

    const fn install_command(self) -> &'static str {
        match self {
            Self::Apt => "sudo apt-get install",
            Self::Dnf => "sudo dnf install",
            Self::Brew => "brew install",
            Self::Winget => "winget install",
        }
    }

    fn packages(self, needs: &[Need]) -> Vec<&'static str> {
        let packages = needs.iter().flat_map(|need| match self {
            Self::Apt if !(need.is_apt_usable)() => &[],
            Self::Apt => need.apt,
            Self::Dnf => need.dnf,
            Self::Brew => need.brew,
            Self::Winget => need.winget,
        });
        packages.copied().collect()
    }
}

/// Checks all prerequisites of a task. Call it before anything is built.
pub fn require(needs: &[Need]) -> Result {
    let manager = Manager::of_system();
    let mut missing = unmet(needs);
    let has_packages = missing.iter().any(|need| !need.apt.is_empty());
    if manager == Some(Manager::Apt) && has_packages && printed("id", &["-u"]).is_some_and(|id| id == "0") {
        if let Err(error) = install_with_apt(&missing) {
            eprintln!("xtask: {error}");
        }
        missing = unmet(needs);
    }
    if missing.is_empty() { Ok(()) } else { Err(message(&missing, manager).into()) }
}

/// The needs that are not met, each once.
fn unmet(needs: &[Need]) -> Vec<Need> {
    let mut missing: Vec<Need> = Vec::new();
    for need in needs {
        if missing.iter().all(|listed| listed.name != need.name) && !(need.is_met)() {
            missing.push(*need);
        }
    }
    missing
}

fn message(missing: &[Need], manager: Option<Manager>) -> String {
    let mut lines = vec!["this task needs programs that were not found:".to_owned()];
    lines.extend(missing.iter().map(|need| format!("  - {}", need.name)));
    if let Some(manager) = manager.filter(|manager| !manager.packages(missing).is_empty()) {
        let has_all = missing.iter().all(|need| !manager.packages(&[*need]).is_empty());
        lines.push(format!("To install {}, run:", if has_all { "them" } else { "some of them" }));
        lines.push(format!("  {} {}", manager.install_command(), manager.packages(missing).join(" ")));
    }
    lines.join("\n")
}

fn install_with_apt(needs: &[Need]) -> Result {
    let apt = |action: &[&str], packages: &[&str]| {
        run(command("apt-get").arg("-q").args(action).args(packages).env("DEBIAN_FRONTEND", "noninteractive"))
    };
    let install = ["install", "-y", "--no-install-recommends"];
    apt(&["update"], &[])?;
    // Only the updated lists tell which versions there are.
    let packages = Manager::Apt.packages(needs);
    apt(&install, &packages)?;
    if packages.contains(&"chromium") {
        // Optional: it only makes the tests faster.
        let _ = apt(&install, &[tools::HEADLESS_SHELL]);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{CHROME, CMAKE, Manager, NODE, Need, WEBKIT, is_supported_node, message, unmet};

    #[test]
    fn one_message_lists_each_missing_program_once_with_the_command_of_the_system() {
        let absent = |need| Need { is_met: || false, is_apt_usable: || true, ..need };
        let missing = unmet(&[absent(CMAKE), Need { is_met: || true, ..NODE }, absent(CHROME), absent(CMAKE)]);
        for (manager, command) in [
            (Manager::Apt, "sudo apt-get install cmake chromium fonts-dejavu-core"),
            (Manager::Dnf, "sudo dnf install cmake chromium"),
            (Manager::Brew, "brew install cmake google-chrome"),
            (Manager::Winget, "winget install Kitware.CMake Google.Chrome"),
        ] {
            let text = message(&missing, Some(manager));
            assert_eq!(text.matches("\n  - ").count(), 2, "{text}");
            assert!(text.contains("CHROMIUM") && text.ends_with(&format!("install them, run:\n  {command}")), "{text}");
        }
    }

    #[test]
    fn a_command_is_offered_only_for_known_packages() {
        assert!(message(&[NODE, WEBKIT], Some(Manager::Brew)).ends_with("some of them, run:\n  brew install node"));
        assert!(!message(&[WEBKIT], Some(Manager::Brew)).contains("install"));
        assert!(!message(&[NODE], None).contains("install"));
    }

    #[test]
    fn a_package_that_would_not_do_is_not_advised() {
        let text = message(&[NODE, Need { is_apt_usable: || false, ..CHROME }, CMAKE], Some(Manager::Apt));
        assert!(
            text.contains("nodejs.org") && text.ends_with("some of them, run:\n  sudo apt-get install cmake"),
            "{text}"
        );
    }

    #[test]
    fn node_versions_are_compared_as_numbers() {
        assert!(["v26.0.0", "v26.15.1", "v100.0.0-nightly"].into_iter().all(is_supported_node));
        assert!(!["v25.9.0", "v20.19.0", "v8.17.0", ""].into_iter().any(is_supported_node));
    }
}
