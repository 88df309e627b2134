//! A table of the page for a terminal.

use copartition::say::{Piece, SaidTable, Text};
use unicode_width::UnicodeWidthStr;

use super::terminal::{BOLD, GREEN, escape};

/// Stands between the columns of a terminal's table.
const GAP: &str = "  ";
/// Wide enough that no number is wrapped.
const MIN_WRAPPED: usize = 19;

/// The length of the longest bar, in characters.
const BAR: u32 = 24;

/// How many columns of a terminal a text takes.
pub fn width(text: &str) -> usize {
    text.width()
}

/// A text with spaces behind it, up to a width.
pub fn padded(text: &str, to: usize) -> String {
    text.to_owned() + &" ".repeat(to.saturating_sub(width(text)))
}

/// The rows in columns. `values`, if there are any, are drawn as a bar after each row.
pub fn text(table: &SaidTable, values: &[f64]) -> String {
    let heads: Vec<String> = table.columns.iter().map(|column| escape(&column.head)).collect();
    let mut shown: Vec<Vec<String>> =
        table.rows.iter().map(|row| row.cells.iter().map(|cell| escape(&cell.plain())).collect()).collect();
    let mut widths: Vec<usize> = (0..heads.len())
        .map(|at| {
            let cells = shown.iter().filter_map(|row| row.get(at));
            cells.chain(heads.get(at)).flat_map(|cell| cell.lines()).map(width).max().unwrap_or(0)
        })
        .collect();
    if let Some((terminal_size::Width(columns), _)) = terminal_size::terminal_size_of(std::io::stdout()) {
        narrow(&mut widths, &heads, columns.into());
        for (cell, width) in shown.iter_mut().flat_map(|row| row.iter_mut().zip(&widths)) {
            *cell = textwrap::fill(cell, *width);
        }
    }
    let line = |cells: &[&str], styles: &dyn Fn(usize) -> anstyle::Style| {
        let mut out = String::new();
        for (at, (cell, column)) in cells.iter().zip(&table.columns).enumerate() {
            let room = " ".repeat(widths[at].saturating_sub(width(cell)));
            let style = styles(at);
            let cell = format!("{style}{cell}{style:#}");
            out += &if column.is_number { room + &cell } else { cell + &room };
            out += GAP;
        }
        out.trim_end().to_owned() + "\n"
    };
    let mut out = line(&heads.iter().map(String::as_str).collect::<Vec<_>>(), &|_| BOLD);
    let largest = values.iter().copied().fold(0.0, f64::max);
    let mut bars = values.iter().map(|value| bar(value / largest));
    for (cells, row) in shown.iter().zip(&table.rows) {
        let lines_up = |at: usize| {
            let pieces = row.cells.get(at).map_or_default(Text::pieces);
            pieces.iter().any(|piece| matches!(piece, Piece::LinesUp { .. }))
        };
        // A cell may have several lines, one under the other.
        for place in 0..cells.iter().map(|cell| cell.lines().count()).max().unwrap_or(0) {
            let part: Vec<&str> = cells.iter().map(|cell| cell.lines().nth(place).unwrap_or_default()).collect();
            out += &line(&part, &|at| if lines_up(at) { GREEN } else { anstyle::Style::new() });
        }
        if let Some(bar) = bars.next().filter(|bar| !bar.is_empty()) {
            out.insert_str(out.len() - 1, &format!("{GAP}{bar}"));
        }
    }
    out + &more(table)
}

/// A bar for a fraction of [`BAR`], in eighths of a character. Any value above 0 is visible.
fn bar(fraction: f64) -> String {
    const PARTS: [&str; 8] = ["", "▏", "▎", "▍", "▌", "▋", "▊", "▉"];
    let eighths = ((fraction * f64::from(8 * BAR)).round() as usize).max(usize::from(fraction > 0.0));
    "█".repeat(eighths / 8) + PARTS[eighths % 8]
}

/// Narrows the widest columns until the table fits, but none below its heading or [`MIN_WRAPPED`].
fn narrow(widths: &mut [usize], heads: &[String], available: usize) {
    let total = widths.iter().sum::<usize>() + GAP.len() * widths.len().saturating_sub(1);
    for _ in available..total {
        let wrappable = widths.iter_mut().zip(heads).filter(|(now, head)| **now > MIN_WRAPPED.max(width(head)));
        let Some(widest) = wrappable.map(|(now, _)| now).max() else { return };
        *widest -= 1;
    }
}

fn more(table: &SaidTable) -> String {
    if table.more.is_empty() { String::new() } else { format!("{}\n", table.more) }
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_widest_column_gives_way() {
        let mut widths = [6, 30, 700];
        super::narrow(&mut widths, &["a", "b", "c"].map(String::from), 80);
        assert_eq!(widths, [6, 30, 40]);
    }
}
