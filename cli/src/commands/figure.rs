//! Figures that need no script: a scenario's picture, sentence and table as files.

mod compose;
#[cfg(test)]
mod essay_tests;
mod replace;
#[cfg(test)]
mod tests;

use std::fs;

use copartition::hash::crc32;
use copartition::say::escape;
use copartition::scenario::{Lang, Panel, Theme, link};
use copartition::snippet::mdx;

use crate::Result;
use crate::args::{Order, Source};
use crate::input::request;
use crate::output::terminal;
use compose::{Asked, Figure, File};

/// Writes the files, and names them.
pub fn run(order: &Order) -> Result {
    if order.name.is_some() && order.scenarios.len() > 1 {
        return Err(request::words(order.lang).text("cli.oneFigure").into());
    }
    if order.out.exists() && !order.out.is_dir() {
        let path = order.out.display().to_string();
        return Err(request::words(order.lang).with("cli.notAFolder", &[("given", &path)], 1).into());
    }
    order.scenarios.iter().try_for_each(|source| source.check(order.lang))?;
    fs::create_dir_all(&order.out).map_err(|error| format!("{}: {error}", order.out.display()))?;
    let words = request::words(order.lang);
    if order.bare && order.controls.is_some() && !order.scenarios.iter().any(|source| order.is_snippet(source)) {
        terminal::warning(&words.with("cli.unused.with", &[("field", "--controls"), ("other", "--bare")], 1));
    }
    let mut files = Vec::new();
    for source in &order.scenarios {
        if order.withheld(source).is_some() && !order.no_script && !order.mdx {
            terminal::note(&words.text("cli.figureHasImported"));
        }
        let name = order.name(source);
        files.extend(if order.is_snippet(source) {
            vec![order.snippet(source, &name)?]
        } else {
            order.files(source, &name)
        });
    }
    if let Some(path) = files.iter().map(|file| order.out.join(&file.name)).find(|path| !replace::is_allowed(path)) {
        return Err(words.with("cli.notAFigure", &[("given", &path.display().to_string())], 1).into());
    }
    for File { name, text } in files {
        let path = order.out.join(name);
        fs::write(&path, text).map_err(|error| format!("{}: {error}", path.display()))?;
        terminal::write_data(format!("{}\n", path.display()).as_bytes())?;
    }
    Ok(())
}

impl Order {
    /// The link without its imported data, if it has any that may not be published.
    fn withheld(&self, source: &Source) -> Option<String> {
        source.without_imported().filter(|_| !self.with_keys)
    }

    fn is_snippet(&self, source: &Source) -> bool {
        self.no_script || self.mdx || self.withheld(source).is_some()
    }

    fn is_captioned(&self, source: &Source) -> bool {
        self.caption || self.title.is_some() || self.is_snippet(source)
    }

    /// What tells its files from those of others.
    fn name(&self, source: &Source) -> String {
        if let Some(name) = &self.name {
            return name.clone();
        }
        let scenario = match source {
            Source::Preset(id, _) => (*id).to_owned(),
            Source::Link(link) => format!("figure-{:08x}", crc32(link.as_bytes())),
        };
        let lang = self.lang.filter(|lang| *lang != Lang::En).map(Lang::id);
        let theme = self.theme.filter(|theme| *theme != Theme::Light).map(Theme::id);
        let parts = [Some(&*scenario), self.panel.map(Panel::id), lang, theme];
        parts.into_iter().flatten().collect::<Vec<_>>().join("-")
    }

    fn snippet(&self, source: &Source, name: &str) -> Result<File> {
        let snippet = self.figure(source).snippet(self.controls.as_deref().unwrap_or_default())?;
        let [before, after] = self.element(source);
        let html = format!("{}{snippet}{after}", before.replace('{', "&#123;"));
        let (extension, text) = if self.mdx { ("mdx", mdx(&html)) } else { ("html", html) };
        Ok(File { name: format!("{name}.{extension}"), text })
    }

    fn files(&self, source: &Source, name: &str) -> Vec<File> {
        let [before, after] = self.element(source);
        self.figure(source).files(name, &before, &after)
    }

    fn figure(&self, source: &Source) -> Figure {
        let link = match source {
            Source::Preset(_, link) => link,
            Source::Link(link) => link.as_str(),
        };
        let &Self { panel, lang, theme, width, picture, compact, .. } = self;
        let figure = Figure::new(Asked {
            link: link.to_owned(),
            panel,
            lang,
            theme,
            width: width.map(f64::from),
            picture,
            compact,
            caption: self.is_captioned(source),
            title: self.title.clone().unwrap_or_default(),
        });
        for issue in figure.issues() {
            eprintln!("warning: {}", terminal::escape(&format!("{}: {}", issue.field, issue.text)));
        }
        figure
    }

    /// The element's opening and closing lines.
    fn element(&self, source: &Source) -> [String; 2] {
        if self.bare {
            return Default::default();
        }
        let (&Self { panel, lang, theme, compact, .. }, caption) = (self, self.is_captioned(source));
        let withheld = self.withheld(source);
        let set = [
            Some(match (source, &withheld) {
                (_, Some(link)) => ("co-partition", link.as_str()),
                (Source::Preset(id, _), _) => ("preset", *id),
                (Source::Link(link), _) => ("link", link.as_str()),
            }),
            panel.map(|panel| ("panel", panel.id())),
            lang.map(|lang| ("lang", lang.id())),
            theme.map(|theme| ("theme", theme.id())),
            self.controls.as_deref().map(|controls| ("controls", controls)),
            (compact || caption).then_some(("compact", "")),
            caption.then_some(("caption", "")),
            caption.then_some(("legend", "")),
            self.title.as_deref().map(|title| ("heading", title)),
            self.controls.as_deref().filter(|_| withheld.is_none()).map(|controls| ("data-controls", controls)),
        ];
        // Without its data, a figure must not go live, so it is no element.
        let (tag, prefix) = if withheld.is_some() { ("div", "data-") } else { ("co-partition", "") };
        let set = set.into_iter().flatten().map(|(name, value)| format!(" {prefix}{name}=\"{}\"", escape(value)));
        [format!("<{tag}{}>\n", set.collect::<String>()), format!("</{tag}>\n")]
    }
}

impl Source {
    /// Fails if a link has an invalid value or lacks its keys, since the figure would show another scenario.
    fn check(&self, lang: Option<Lang>) -> Result {
        let Self::Link(text) = self else { return Ok(()) };
        let ((scenario, issues), request) = (link::read(text, None), request::Request::new(lang));
        request.refuse(&issues, scenario.data.columns())?;
        if scenario.lacks_imported_data() { Err(request.words.text("cli.noData").into()) } else { Ok(()) }
    }

    /// The link without its imported data, if it has any.
    fn without_imported(&self) -> Option<String> {
        let Self::Link(whole) = self else { return None };
        Some(link::without_imported(whole)).filter(|shorter| shorter != whole)
    }
}
