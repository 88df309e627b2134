//! Pages of others with a figure on them, made as their authors would: each folder of `tests/hosts` and `examples` becomes a site in
//! `target/hosts/public`, or, where it has the root of a server, in `target/hosts/alone`.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::Result;
use crate::browser;
use crate::build;
use crate::dist;
use crate::figure;
use crate::needs::{self, Need};
use crate::project::{Scope, command, copy, root, run, wipe};
use crate::tools;

/// Pages that nothing has to build, each with the element from the site or, as a script, from the npm package.
const PLAIN: [&str; 4] = ["csp", "frame", "script", "two"];

/// Projects that take the npm package and have a script `build`, with the folder that it fills.
const PROJECTS: [(&str, &str); 10] = [
    ("astro", "dist"),
    ("docusaurus", "build"),
    ("eleventy", "_site"),
    ("marp", "dist"),
    ("next", "out"),
    ("react", "dist"),
    ("slidev", "dist"),
    ("svelte", "dist"),
    ("vitepress", ".vitepress/dist"),
    ("vue", "dist"),
];

/// A browser, and for the full run the site generators and a reverse proxy.
pub fn needs(scope: Scope) -> Vec<Need> {
    let full = [needs::SITE_GENERATORS, &[needs::NGINX]].concat();
    [browser::needs(scope), if scope == Scope::Full { full } else { Vec::new() }].concat()
}

/// Makes them out of what is in `dist`: the plain ones, and for the full run also those that are made with other programs.
pub fn build(scope: Scope) -> Result {
    let (sources, examples, hosts) = (root().join("tests/hosts"), root().join("examples"), root().join("target/hosts"));
    let (site, work, public) = (root().join("dist/site"), hosts.join("work"), hosts.join("public"));
    for folder in [&work, &public] {
        wipe(folder)?;
    }
    copy(&site, &public.join("site"), &[])?;
    for name in PLAIN {
        copy(&sources.join(name), &public.join(name), &[])?;
        let element = if name == "script" { dist::npm_folder() } else { site.clone() };
        copy(&element, &public.join(name).join("copartition"), &[])?;
    }
    if scope != Scope::Full {
        return Ok(());
    }

    tools::mkdocs()?;
    let snippet = Snippet::write(&hosts.join("snippet"))?;
    alone(&examples, &site, &hosts, &snippet)?;
    let project = hosts.join("vite");
    vite(&examples.join("vite"), &project, &public.join("vite"))?;
    copy(&examples.join("reveal"), &public.join("reveal"), &[])?;
    copy(&site, &public.join("reveal/copartition"), &[])?;
    copy(&project.join("node_modules/reveal.js/dist"), &public.join("reveal/reveal.js/dist"), &[])?;
    for (name, folder) in [("hugo", "static"), ("mdbook", "src")] {
        copy(&examples.join(name), &work.join(name), &[])?;
        copy(&site, &work.join(name).join(folder).join("copartition"), &[])?;
    }
    let out = public.join("hugo");
    fs::write(work.join("hugo/content/posts/snippet.md"), format!("---\ntitle: A snippet\n---\n\n{}", snippet.html))?;
    run(command("hugo")
        .args(["--quiet", "--minify", "--source"])
        .arg(work.join("hugo"))
        .arg("--destination")
        .arg(out))?;
    run(command(tools::mdbook()?).arg("build").arg(work.join("mdbook")).arg("--dest-dir").arg(public.join("mdbook")))
}

/// A snippet of the CLI, in its two forms.
struct Snippet {
    html: String,
    mdx: String,
}

impl Snippet {
    fn write(folder: &Path) -> Result<Self> {
        let form = |flag, extension| -> Result<String> {
            figure::run(&["six-against-eight", "--controls", "b=6|8|12", flag, "--out", &folder.to_string_lossy()])?;
            Ok(fs::read_to_string(folder.join("six-against-eight").with_extension(extension))?)
        };
        Ok(Self { html: form("--no-script", "html")?, mdx: form("--mdx", "mdx")? })
    }

    /// Pastes it into the copy of an example, as a page or slide of its own.
    fn paste(&self, example: &str, project: &Path) -> Result {
        let (file, text) = match example {
            "astro" => ("src/pages/snippet.mdx", format!("# A snippet\n\n{}", self.mdx)),
            "docusaurus" => ("docs/snippet.mdx", format!("# A snippet\n\n{}", self.mdx)),
            "marp" => {
                ("slides.md", format!("{}\n---\n\n{}", fs::read_to_string(project.join("slides.md"))?, self.html))
            }
            _ => return Ok(()),
        };
        Ok(fs::write(project.join(file), text)?)
    }
}

/// Those that have the root of a server: what their programs make of the examples.
fn alone(examples: &Path, site: &Path, hosts: &Path, snippet: &Snippet) -> Result {
    let (work, alone) = (hosts.join("work"), hosts.join("alone"));
    wipe(&alone)?;
    for (name, made) in PROJECTS {
        let project = hosts.join("projects").join(name);
        if name == "eleventy" {
            copy(site, &project.join("static/copartition"), &[])?;
        }
        built(&examples.join(name), &project, || snippet.paste(name, &project))?;
        copy(&project.join(made), &alone.join(name), &[])?;
    }
    copy(site, &alone.join("marp/copartition"), &[])?;
    for name in ["jekyll", "notebook"] {
        copy(&examples.join(name), &work.join(name), &[])?;
        copy(site, &work.join(name).join("copartition"), &[])?;
    }
    let jekyll = ["build", "--quiet", "--disable-disk-cache", "--destination"];
    run(command("jekyll").args(jekyll).arg(alone.join("jekyll")).current_dir(work.join("jekyll")))?;
    let notebook = "nbconvert --log-level ERROR --execute --to html --output index keys.ipynb".split(' ');
    run(command("jupyter").args(notebook).current_dir(work.join("notebook")))?;
    copy(&work.join("notebook"), &alone.join("notebook"), &[])?;
    Ok(())
}

/// A project as it is after its recipe alone: what it asks for, the package from its file, and its script.
fn built(source: &Path, project: &Path, edit: impl FnOnce() -> Result) -> Result {
    const ASKED: &str = "package.json";
    let is_installed = fs::read(project.join(ASKED)).ok() == fs::read(source.join(ASKED)).ok();
    copy(source, project, &[])?;
    edit()?;
    fs::copy(root().join(".npmrc"), project.join(".npmrc"))?;
    let npm = |arguments: &[&str]| -> Result<Command> {
        let mut npm = command(tools::npm().ok_or("npm is missing")?);
        npm.args(arguments).current_dir(project);
        Ok(npm)
    };
    if !is_installed || !project.join("node_modules").exists() {
        run(&mut npm(&["install", "--no-package-lock", "--loglevel=error"])?)?;
    }
    run(npm(&["install", "--no-package-lock", "--no-save", "--loglevel=error"])?.arg(dist::tarball()?))?;
    // Neither tells its makers of the run.
    run(npm(&["run", "--silent", "build"])?.env("NEXT_TELEMETRY_DISABLED", "1").env("ASTRO_TELEMETRY_DISABLED", "1"))
}

/// A project with the npm package, installed as anybody would install it: from its file, and nothing else is asked for.
fn vite(source: &Path, project: &Path, out: &Path) -> Result {
    const LOCK: &str = "package-lock.json";
    copy(source, project, &[LOCK])?;
    fs::copy(root().join(".npmrc"), project.join(".npmrc"))?;
    // What is the same stays as old as it is, and so do the packages.
    let lock = fs::read(source.join(LOCK))?;
    if fs::read(project.join(LOCK)).ok().as_ref() != Some(&lock) {
        fs::write(project.join(LOCK), lock)?;
    }
    tools::packages_in(project)?;
    let mut npm = command(tools::npm().ok_or("npm is missing")?);
    run(npm.args(["install", "--no-save", "--offline"]).arg(dist::tarball()?).current_dir(project))?;
    run(build::tsc()?.arg("--project").arg(project))?;
    let mut vite = command(tools::node()?);
    vite.args("node_modules/vite/bin/vite.js build --logLevel warn --base ./ --emptyOutDir --outDir".split(' '));
    run(vite.arg(out).current_dir(project))
}
