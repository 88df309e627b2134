//! Renders a panel as a static HTML `<figure>` with its headline, a chart and a table, for web pages, feeds and Markdown.
//!
//! The markup follows three rules:
//!
//! - It has no ids, styles or scripts, so that several figures fit on one page under any Content Security Policy.
//! - It has no blank lines, which would end an HTML block in Markdown.
//! - Every element is closed, so that it is also valid in an XML feed.

use alloc::{format, string::String};

use super::{Piece, SaidTable, Sentence, Text, Voice, caption::SaidCaption};

/// The maximum number of table rows in an [HTML figure](Voice::figure) or a Markdown summary. Use [`Voice::csv`] for more.
pub(crate) const TAKEN_ROWS: usize = 50;

impl Voice<'_> {
    /// Renders the [open panel](crate::scenario::Panel) as an HTML `<figure>`: the headline, then `picture`, then up to `TAKEN_ROWS` rows
    /// of the first table.
    ///
    /// `picture` is a chart as HTML, such as an inline SVG, or empty. It is inserted without escaping.
    ///
    /// ```
    /// use copartition::{report::report, say::{Voice, Words}, scenario::{Lang, Scenario}};
    ///
    /// let report = report(&Scenario::default(), Vec::new());
    /// let html = Voice::new(&report, &Words::of(Lang::En)).figure("");
    /// assert!(html.contains("<strong>Only 1 of 10 keys has matching partitions.</strong>"));
    /// assert!(html.contains("<bdi>UNVR</bdi>"));
    /// ```
    #[doc(alias = "html")]
    pub fn figure(&self, picture: &str) -> String {
        let Sentence { counts: settings, lead: result, rest: explanation } = self.sentence();
        let details = Text::join([settings, explanation, self.assumptions()]);
        let table = self.first_table(TAKEN_ROWS);
        format!(
            "<figure lang=\"{}\">\n<figcaption>\n<p><strong>{}</strong></p>\n<p>{}</p>\n</figcaption>\n{picture}{}</figure>\n",
            self.words.lang().id(),
            html(&result),
            html(&details),
            table.map_or_default(|table| self.html_table(&table)),
        )
    }

    /// Like [`figure`](Self::figure), with only the headline as its caption, and no table.
    pub fn compact_figure(&self, picture: &str) -> String {
        self.figure_above(picture, &self.sentence().lead)
    }

    /// Like [`compact_figure`](Self::compact_figure), with a short result line as its caption. Without a picture, Trace and Producer have a table.
    pub fn captioned_figure(&self, picture: &str) -> String {
        let steps = self.steps_table().filter(|_| picture.is_empty());
        self.figure_above(steps.as_deref().unwrap_or(picture), &SaidCaption::of(self).text())
    }

    /// The table that replaces the drawing of Trace, or the chart that Producer lacks.
    pub(crate) fn steps_table(&self) -> Option<String> {
        let id = match self.tables() {
            [.., "trace-states"] => "trace-states",
            ["trace"] => "trace-route",
            ["producer", ..] => "producer",
            _ => return None,
        };
        Some(self.html_table(&self.table(id)?))
    }

    fn figure_above(&self, picture: &str, caption: &Text) -> String {
        let (lang, caption) = (self.words.lang().id(), html(caption));
        format!("<figure lang=\"{lang}\">\n{picture}<figcaption>{caption}</figcaption>\n</figure>\n")
    }

    /// A `<table>` whose first column holds the row headers, followed by the number of omitted rows, if any.
    fn html_table(&self, table: &SaidTable) -> String {
        let headers = table.columns.iter().map(|column| {
            let (id, head) = (&column.id, escape(&column.head));
            format!("<th scope=\"col\" data-col=\"{id}\">{head}</th>")
        });
        let rows = table.rows.iter().map(|row| {
            let cells = row.cells.iter().zip(&table.columns).enumerate().map(|(index, (cell, column))| {
                let (tag, scope) = if index == 0 { ("th", " scope=\"row\"") } else { ("td", "") };
                format!("<{tag}{scope} data-col=\"{}\">{}</{tag}>", column.id, html(cell))
            });
            format!("<tr>{}</tr>\n", cells.collect::<String>())
        });
        let more = if table.more.is_empty() { String::new() } else { format!("<p>{}</p>\n", escape(&table.more)) };
        format!(
            "<table>\n<caption>{} <small>({})</small></caption>\n<thead>\n<tr>{}</tr>\n</thead>\n<tbody>\n{}</tbody>\n</table>\n{more}",
            html(&table.caption),
            escape(&self.subject()),
            headers.collect::<String>(),
            rows.collect::<String>(),
        )
    }
}

/// Escapes a text, and wraps each key in `<bdi>` so that a right-to-left key does not reorder the text around it.
pub(crate) fn html(text: &Text) -> String {
    let piece = |piece: &Piece| {
        let plain = escape(&Text::from(piece.clone()).plain());
        if matches!(piece, Piece::Key { .. }) { format!("<bdi>{plain}</bdi>") } else { plain }
    };
    text.pieces().iter().map(piece).collect()
}

/// Escapes text for an HTML or XML element or attribute.
///
/// Line breaks are escaped too, because a blank line would end an HTML block in Markdown. Characters that XML forbids become U+FFFD.
///
/// ```
/// assert_eq!(copartition::say::escape("a\n\"<\u{1}"), "a&#10;&quot;&lt;\u{fffd}");
/// ```
pub fn escape(text: &str) -> String {
    let mut out = String::new();
    for character in text.chars() {
        match character {
            '&' => out.push_str("&amp;"),
            '<' => out.push_str("&lt;"),
            '>' => out.push_str("&gt;"),
            '"' => out.push_str("&quot;"),
            '\'' => out.push_str("&#39;"),
            '\t' => out.push_str("&#9;"),
            '\n' => out.push_str("&#10;"),
            '\r' => out.push_str("&#13;"),
            '\0'..='\x1f' | '\u{fffe}' | '\u{ffff}' => out.push('\u{fffd}'),
            _ => out.push(character),
        }
    }
    out
}
