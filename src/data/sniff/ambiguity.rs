//! Finds the other plausible readings of the sample. What the user specified is never questioned.

use alloc::{collections::BTreeSet, string::String, vec::Vec};

use super::{
    columns::SampleTable, head::Head, header::FirstRow, kind::Kind as ColumnKind, layout::Layout, profile::is_index,
    weight::is_named_like_weight,
};
use crate::data::{
    format::envelope::padded_base64,
    model::{
        Form, Options, Shape, Warning, WarningKind as Kind,
        names::{Meaning, Metadata},
        values,
    },
    text::{
        banner::{is_certain_banner, is_possible_banner},
        is_integer, lossy,
    },
};

/// A wider table lists events or things, whose numbers are not offered as weights.
const MAX_SUMMARY_COLUMNS: usize = 4;

pub(super) struct Evidence<'a> {
    pub(super) head: &'a Head,
    pub(super) layout: &'a Layout,
    pub(super) table: &'a SampleTable,
    pub(super) shape: &'a Shape,
    pub(super) options: &'a Options,
    pub(super) runner_up: Option<u32>,
    pub(super) foreign_partition: Option<u32>,
}

impl Evidence<'_> {
    /// The ambiguity that matters most. Settling it changes the others, so they wait for the next reading.
    pub(super) fn warning(&self) -> Option<Warning> {
        let key = match self.shape.choice.columns[..] {
            [key] => key,
            [] if self.shape.form == Form::Empty => {
                let count = self.head.text.split(|byte| *byte == b'\n').count() as u32 - 1;
                return (count > 1).then(|| Warning::counting(Kind::EmptyLines, count).or("form", "raw"));
            }
            _ => return None,
        };
        let ignored = self
            .head
            .location
            .as_ref()
            .filter(|_| !self.shape.dialect.path.is_empty())
            .and_then(|found| found.ignored.as_ref());
        let name = self.table.reference(key);
        let rival = self.runner_up.map(|other| {
            Warning::new(Kind::KeyColumn, &name).or("key", &self.table.reference(other)).confirmed_by("key", &name)
        });
        let is_partition = self.options.key.is_none()
            && ["partition", "partition_id"].iter().any(|known| name.eq_ignore_ascii_case(known))
            && self.column(key).all(|text| is_integer(text.as_bytes()));
        let partition = is_partition.then(|| Warning::new(Kind::PartitionAsKey, &name).confirmed_by("key", &name));
        let foreign = self.foreign_partition.map(|place| {
            let name = self.table.reference(place);
            Warning::new(Kind::PartitionIgnored, &name).or("partition", &name).confirmed_by("partition", "none")
        });
        partition
            .or_else(|| ignored.map(|name| Warning::new(Kind::OtherArrays, name)))
            .or_else(|| self.list_among_values(key))
            .or_else(|| self.header())
            .or_else(|| self.format(key))
            .or(foreign)
            .or(rival)
            .or_else(|| self.base64(key))
            .or_else(|| self.weight(key))
            .or_else(|| self.decimal_point())
    }

    fn column(&self, place: u32) -> impl Iterator<Item = &String> {
        values(&self.table.rows, place as usize)
    }

    /// Keys that are all lists are composite keys.
    fn list_among_values(&self, key: u32) -> Option<Warning> {
        let is_list = |text: &&String| text.starts_with("[\"") && text.ends_with(']');
        let is_mixed = self.shape.form == Form::JsonArrayValues && !self.column(key).all(|text| is_list(&text));
        self.column(key).find(is_list).filter(|_| is_mixed).map(|list| Warning::new(Kind::ListAsKey, list))
    }

    /// Whether the lines could be split differently, or not at all.
    fn format(&self, key: u32) -> Option<Warning> {
        let Self { shape, options, .. } = self;
        let chose_column = options.key.is_some()
            || options.partition.is_some()
            || options.weight.as_ref().is_some_and(|weight| weight != "none");
        if options.form.is_some()
            || chose_column
            || self.layout.first_row == FirstRow::Header
            || shape.dialect.is_access_log
        {
            return None;
        }
        let lines = self.head.lines();
        let first = lossy(lines.first()?);
        let (width, weight) = (shape.columns.len(), shape.choice.weight);
        let has_offsets = shape.sight.is_some_and(|sight| sight.offset.is_some());
        let names_key = self.table.profiles.get(key as usize)?.meaning == Meaning::Key;
        let id = match shape.form {
            Form::Delimited(byte) if shape.form.id() == "other" => lossy(&[byte]),
            form => form.id().into(),
        };
        let warning = |kind, subject: &str| Warning::new(kind, subject).confirmed_by("form", &id);
        let may_be_whole = match shape.form {
            Form::Lines => {
                let has_weight =
                    |line: &&String| line.split_once(',').is_some_and(|(_, last)| is_integer(last.as_bytes()));
                if let Some(line) = self.column(0).find(has_weight) {
                    return Some(warning(Kind::TrailingNumber, line));
                }
                let ends_in_number =
                    |line: &String| line.rsplit_once([' ', '\t']).is_some_and(|(_, last)| is_integer(last.as_bytes()));
                if 2 * self.column(0).filter(|line| ends_in_number(line)).count() > self.table.rows.len() {
                    return Some(warning(Kind::TrailingNumber, &first).or("form", "count-last"));
                }
                if self.has_keys_before_colons() {
                    return Some(warning(Kind::KeyAndValue, &first).or("form", ":"));
                }
                return self
                    .column(0)
                    .find(|line| is_possible_banner(line.as_bytes()))
                    .map(|line| warning(Kind::BannerKept, line));
            }
            Form::Delimited(b'\t') => {
                let is_quoted = |line: &[u8]| {
                    line.split(|byte| *byte == b'\t').nth(key as usize).is_some_and(|field| field.starts_with(b"\""))
                };
                let quoted = lines.iter().find(|line| is_quoted(line))?;
                return Some(
                    warning(Kind::Quotes, &lossy(quoted))
                        .or("form", if shape.sight.is_some() { "kcat" } else { "record" }),
                );
            }
            Form::Delimited(_) | Form::Json if self.table.has_events() && shape.sight.is_none() => false,
            // `key,weight` is the documented syntax.
            Form::Delimited(b',') => width != 2 || weight != Some(1) || !lines.iter().all(|line| line.contains(&b',')),
            Form::Record(separator) => {
                // A space in the separator may belong to the key.
                let is_key_and_value = self.table.has_documents(width - 1) && !separator.as_bytes().contains(&b' ');
                separator.as_bytes() != b"\t" && shape.tool == "record" && !is_key_and_value
            }
            Form::Spaces | Form::Gaps | Form::CountLast => {
                shape.tool != "pandas" && !(has_offsets && shape.tool == "kcat")
            }
            Form::Json => !self.shape.has_schema && (width == 1 || !names_key && shape.sight.is_none()),
            Form::Named => {
                shape.tool == "named"
                    && shape.sight.is_none()
                    && !shape.columns.iter().any(|column| Metadata::of(&column.name).is_some())
            }
            Form::JsonArray | Form::JsonArrayValues => {
                !self.shape.has_schema && lines.len() > 1 && first.starts_with('[') && first.ends_with(']')
            }
            Form::List => lines.len() == 1 && !first.starts_with(['[', '(']),
            Form::Delimited(_) | Form::JsonValues => true,
            _ => false,
        };
        // Unlike `raw`, `kcat` still skips banner lines.
        let whole = || if self.head.text.split(|byte| *byte == b'\n').any(is_certain_banner) { "kcat" } else { "raw" };
        may_be_whole.then(|| warning(Kind::WholeLine, &self.without_unused(&first)).or("form", whole()))
    }

    /// Whether the lines are input for the console producer: a word that repeats, a colon, and free text.
    fn has_keys_before_colons(&self) -> bool {
        let records = self.column(0).filter_map(|line| line.split_once(':'));
        let records: Vec<_> = records.filter(|(key, _)| !key.contains(' ')).collect();
        let keys: BTreeSet<_> = records.iter().map(|(key, _)| key).collect();
        let free_texts = records.iter().filter(|(_, value)| value.trim().contains(' ')).count();
        10 * records.len() >= 9 * self.table.rows.len() && keys.len() < records.len() && 2 * free_texts > records.len()
    }

    /// The first line with `…` for the cells of unused columns, which may hold personal data or credentials.
    fn without_unused(&self, line: &str) -> String {
        let Shape { choice, sight, .. } = self.shape;
        let metadata = sight.map_or_default(|sight| sight.columns());
        let is_used =
            |place| choice.columns.contains(&place) || choice.weight == Some(place) || metadata.contains(&Some(place));
        let (mut shown, mut rest) = (String::new(), line);
        for (place, cell) in (0..).zip(self.layout.rows.first().into_iter().flatten()) {
            let Some(cell) = cell.as_deref().filter(|cell| !cell.is_empty()) else { continue };
            let is_whole = |at: &usize| {
                !rest[..*at].ends_with(char::is_alphanumeric)
                    && !rest[at + cell.len()..].starts_with(char::is_alphanumeric)
            };
            // A cell with escapes is not in the line as it was parsed.
            let Some(at) = rest.match_indices(cell).map(|(at, _)| at).find(is_whole) else {
                return shown + if is_used(place) { cell } else { "…" };
            };
            let (before, after) = (&rest[..at], &rest[at + cell.len()..]);
            shown.extend([before, if is_used(place) { cell } else { "…" }]);
            rest = after;
        }
        shown + rest
    }

    fn header(&self) -> Option<Warning> {
        let (kind, text, [other, same]) = match self.layout.first_row {
            FirstRow::ProbablyHeader => {
                (Kind::HeaderSkipped, self.layout.names.iter().find(|name| !name.is_empty())?, ["false", "true"])
            }
            FirstRow::ProbablyData => {
                (Kind::HeaderKept, self.layout.rows.first()?.iter().flatten().next()?, ["true", "false"])
            }
            FirstRow::Header | FirstRow::Data => return None,
        };
        Some(Warning::new(kind, text).or("header", other).confirmed_by("header", same))
    }

    /// Whether a numeric column could have another role.
    fn weight(&self, key: u32) -> Option<Warning> {
        let Self { shape, table, options, .. } = self;
        if options.weight.is_some() || self.shape.has_schema {
            return None;
        }
        let keys = table.profiles.get(key as usize)?;
        if let Some(weight) = shape.choice.weight {
            let name = table.reference(weight);
            // Among dated events, it may be in kilograms.
            if name.eq_ignore_ascii_case("weight") && table.columns.len() > 2 && table.kinds.contains(&ColumnKind::Time)
            {
                return Some(
                    Warning::new(Kind::WeightAssumed, &name).or("weight", "none").confirmed_by("weight", &name),
                );
            }
            let doubt = shape.doubt.as_ref()?;
            return Some(
                Warning::new(Kind::MaybePartition, &doubt.number).or("partition", &name).confirmed_by("weight", &name),
            );
        }
        if let Some(sight) = shape.sight {
            // Partitions repeat across keys; counts rarely do.
            let profile = table.profiles.get(sight.partition as usize)?;
            let is_open = options.partition.is_none()
                && profile.meaning == Meaning::Unnamed
                && 2 * profile.distinct > profile.non_null;
            let (name, example) = (table.reference(sight.partition), self.column(sight.partition).next()?);
            return is_open
                .then(|| Warning::new(Kind::MaybeCount, example).or("weight", &name).confirmed_by("partition", &name));
        }
        // A summary has few columns, and no clock times.
        let has_clock = (0..).zip(&table.kinds).any(|(place, kind)| {
            *kind == ColumnKind::Time
                && (table.profiles[place as usize].is_time() || self.column(place).any(|time| time.contains(':')))
        });
        let may_be_summary = table.columns.len() <= MAX_SUMMARY_COLUMNS && !has_clock;
        let (place, ..) = table.iter().find(|(place, column, profile)| {
            let is_row_number = *place == 0 && is_index(&table.rows, 0);
            let is_number = column.is_number
                && !profile.is_time()
                && !matches!(profile.meaning, Meaning::Key | Meaning::Id)
                && Metadata::of(&column.name).is_none()
                && !column.name.contains('.')
                && !is_row_number;
            let may_count = match (is_named_like_weight(column, profile), column.name.is_empty()) {
                (true, _) => keys.is_unique() || profile.meaning == Meaning::Count,
                (_, true) => !table.has_events(),
                _ => {
                    keys.is_unique()
                        && profile.integers.is_some()
                        && table.kinds[*place as usize] == ColumnKind::Measure
                }
            };
            *place != key && is_number && may_count && may_be_summary
        })?;
        let name = table.reference(place);
        Some(Warning::new(Kind::WeightUnused, &name).or("weight", &name).confirmed_by("weight", "none"))
    }

    fn decimal_point(&self) -> Option<Warning> {
        let weight =
            self.shape.choice.weight.filter(|_| self.options.weight.is_none() && !self.shape.form.is_json())?;
        self.shape
            .columns
            .get(weight as usize)
            .filter(|column| column.style.ambiguous_point && column.name != "weight")?;
        let example = self.column(weight).find(|text| text.contains('.'))?;
        Some(Warning::new(Kind::DecimalPoint, example).confirmed_by("weight", &self.table.reference(weight)))
    }

    fn base64(&self, key: u32) -> Option<Warning> {
        let prints_bytes =
            matches!(self.shape.tool, "raw" | "kcat" | "console-consumer" | "consumer-record" | "redis-cli");
        if self.options.base64.is_some() || self.shape.coding.base64 || prints_bytes {
            return None;
        }
        // Readable text, or the leading zeros of a long or a schema id, do not come out of other keys by chance.
        let is_encoded = |text: &String| {
            padded_base64(text).is_some_and(|bytes| {
                text.ends_with('=')
                    || bytes.starts_with(&[0, 0])
                    || bytes.iter().all(|byte| (b' '..=b'~').contains(byte))
            })
        };
        let example = self.column(key).find(|text| text.len() >= 8 || text.ends_with('='))?;
        self.column(key)
            .all(is_encoded)
            .then(|| Warning::new(Kind::Base64Kept, example).or("base64", "true").confirmed_by("base64", "false"))
    }
}
