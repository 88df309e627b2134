//! Separates the sample into titles, header and data rows.

use alloc::{string::String, vec::Vec};

use super::{
    head::{FORMAT_ROWS, Head},
    header::{self, FirstRow},
    sample::Sample,
};
use crate::data::{
    format::{access_log, changes, envelope::key_field},
    model::{
        ChangeFormat, Dialect, Form, Options, Row,
        names::{is_column_name, is_value_like},
    },
    text::{find, is_integer},
};

pub(super) struct Layout {
    pub(super) dialect: Dialect,
    pub(super) titles: u32,
    pub(super) first_row: FirstRow,
    pub(super) names: Vec<String>,
    pub(super) rows: Vec<Row>,
    pub(super) width: usize,
}

impl Layout {
    pub(super) fn of(head: &Head, mut dialect: Dialect, options: &Options) -> Self {
        let form = dialect.form;
        let max_rows = if matches!(form, Form::Lines | Form::Raw) { FORMAT_ROWS } else { usize::MAX };
        let mut sample = head.sample(&dialect, Vec::new(), max_rows);
        if form.is_json() {
            // Only the leaves of nested objects are columns so far, but a key may be a whole object.
            let field = key_field(&sample.names);
            let is_object = |key: &&str| {
                sample.names.iter().any(|name| name.strip_prefix(key).is_some_and(|rest| rest.starts_with('.')))
            };
            let mut names = sample.names.clone();
            for key in field.into_iter().chain(
                options
                    .key
                    .as_deref()
                    .filter(|key| field.is_none_or(|field| !field.starts_with(key)))
                    .filter(is_object),
            ) {
                if !names.iter().any(|name| name == key) {
                    names.push(key.into());
                }
            }
            dialect.compact = field.is_some();
            if names.len() > sample.names.len() {
                sample = head.sample(&dialect, names, max_rows);
            }
            dialect.changes = changes::detect(&sample.names).filter(|_| !dialect.compact);
            sample = as_changes(head, &dialect, sample, options);
        }
        let (mut titles, mut found) = (u32::from(dialect.before > 0), None);
        if let (Form::Delimited(separator), None | Some(true)) = (form, options.header)
            && let Some((index, names, first_row)) = header::find(&sample.rows, sample.width())
        {
            (dialect.before, titles) = head.first_rows(index, separator);
            (dialect.header_width, found) = (Some(sample.rows[index].len()), Some(first_row));
            sample.rows.splice(..=index, [names]);
        }
        let width = match form {
            _ if form.has_objects() => sample.names.len(),
            Form::Grid => sample.rows.first().map_or(0, Vec::len),
            Form::Spaces if dialect.is_access_log => access_log::COLUMNS.len(),
            Form::List if dialect.has_counts => 2,
            Form::Raw | Form::Lines | Form::JsonValues | Form::JsonArrayValues | Form::List | Form::Replies => 1,
            Form::JsonMap | Form::CountFirst | Form::CountLast => 2,
            Form::Kcat | Form::KcatLength => 1 + dialect.metadata,
            Form::Record(_) => dialect.metadata + usize::from(dialect.has_headers) + 1 + usize::from(dialect.has_value),
            _ => sample.width(),
        };
        let (mut rows, mut names) = (sample.rows, sample.names);
        if dialect.is_access_log {
            names = access_log::COLUMNS.map(String::from).into();
        }
        // pandas names neither its index nor its counts, so its header is one field short.
        if let (Form::Spaces | Form::Gaps | Form::CountLast, Some(first)) = (form, rows.first_mut())
            && first.len() + 1 == width
            && options.header != Some(false)
        {
            let is_certain =
                first.iter().flatten().any(|name| is_column_name(name)) || find(&head.text, "dtype: ").is_some();
            if is_certain || options.header.is_some() || !first.iter().flatten().any(|name| is_value_like(name)) {
                first
                    .insert(if head.text.first().is_some_and(u8::is_ascii_whitespace) { 0 } else { first.len() }, None);
                found = Some(if is_certain { FirstRow::Header } else { FirstRow::ProbablyHeader });
            }
        }
        // Rows that will be rejected say nothing about the columns.
        rows.retain(|row| form.has_objects() || row.len() == width);
        let is_named = |given: &Option<String>| {
            given.as_ref().is_some_and(|name| name != "none" && !name.starts_with('#') && !is_integer(name.as_bytes()))
                && rows.first().is_some_and(|first| first.contains(given))
        };
        let first_row = match options.header {
            _ if rows.is_empty() || dialect.is_access_log => FirstRow::Data,
            _ if form == Form::Grid => FirstRow::Header,
            Some(true) if form.may_have_header() || matches!(form, Form::Record(_)) => FirstRow::Header,
            None if form.may_have_header() && form != Form::Raw => {
                if [&options.key, &options.weight, &options.partition].into_iter().any(is_named) {
                    FirstRow::Header
                } else {
                    found.unwrap_or_else(|| FirstRow::of(&rows))
                }
            }
            None if matches!(form, Form::Record(_))
                && rows.first().is_some_and(|first| {
                    first.len() > 1 && first.iter().all(|name| name.as_deref().is_some_and(is_column_name))
                }) =>
            {
                FirstRow::ProbablyHeader
            }
            _ => FirstRow::Data,
        };
        if first_row.is_header() {
            names = rows.remove(0).into_iter().map(Option::unwrap_or_default).collect();
        }
        Self { dialect, titles, first_row, names, rows, width }
    }
}

/// The sample with one row for each changed row, if its objects are change events.
fn as_changes(head: &Head, dialect: &Dialect, sample: Sample, options: &Options) -> Sample {
    match dialect.changes {
        None => sample,
        Some(ChangeFormat::Batches) => head.sample(dialect, Vec::new(), usize::MAX),
        Some(ChangeFormat::Rows) => {
            let mut names = sample.names;
            names.retain(|name| changes::is_column(name) || options.key.as_ref() == Some(name));
            let rows = head.sample(dialect, names.clone(), usize::MAX);
            Sample { names, ..rows }
        }
    }
}
