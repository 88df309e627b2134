//! Alignment: how many keys match, and whether that is luck.
//!
//! A key *matches* if it has the same partition number in topics A and B. The input can also be record counts by partition, without keys;
//! then only traffic can be compared.

use alloc::{format, vec, vec::Vec};

use super::{PanelText, mapping};
use crate::{
    report::{
        KeyRow, Pick, Report,
        kind::{CheckKind, VerdictKind},
        panel::{
            alignment::{AlignmentAnswer, answer},
            mapping::MappingAnswer,
        },
    },
    say::{
        Block, LegendEntry, Note, Piece, SaidChart, Sentence, Text, Voice,
        chart::{self, ChartKind},
        checks, fields,
        headline::{nothing_to_compare, with_counts_and_pin},
        legend::Legend,
        pair,
        table::{Cell, Highlight, Row, Table, TableBuilder},
        topics,
    },
};

/// The maximum number of mismatched keys that a note lists.
const MAX_LISTED_KEYS: usize = 24;
/// The maximum number of partition counts that the headline lists.
const MAX_LISTED_COUNTS: usize = 6;

pub(super) const TEXT: PanelText = PanelText {
    headline,
    caveat,
    checks: checks::co_partitioning,
    advice: pair::advice,
    charts,
    shown_tables,
    tables: &[("alignment-by-count", by_count), ("alignment", by_partition_pair)],
    legend,
    notes,
    preview: mapping::preview,
    question: mapping::question,
    is_blank: |voice| voice.report.alignment.keys == 0 && voice.report.possible().is_none(),
    ..super::DEFAULT
};

/// How many keys match, or why nothing can be compared.
fn headline(voice: &Voice) -> Sentence {
    let sentence = about_pair(voice);
    if matches!(answer(voice.report), AlignmentAnswer::OneTopic) {
        return sentence;
    }
    // With three or more topics, the answer about all of them comes before that about topics A and B.
    let sentence = topics::headline(voice, sentence);
    // Adds the editable partition counts, and describes the key that the user has selected, if any.
    with_counts_and_pin(voice, sentence)
}

/// The headline about topics A and B.
fn about_pair(voice: &Voice) -> Sentence {
    if let Some(sentence) = pair::foreign_lookups_miss(voice) {
        return sentence;
    }
    match answer(voice.report) {
        AlignmentAnswer::OneTopic => {
            // "Alignment compares two topics. Add a topic to check whether they are co-partitioned."
            Sentence {
                lead: voice.message("single.alignment"),
                rest: voice.message("single.alignment.rest"),
                counts: fields::partition_counts(voice),
            }
        }
        AlignmentAnswer::NotJoined => pair::unjoined(voice),
        AlignmentAnswer::Compared(MappingAnswer::Verdict(_)) if pair::rests_on_settings(voice) => {
            pair::without_keys(voice)
        }
        AlignmentAnswer::Compared(_) if voice.report.alignment.keys == 0 => nothing_to_compare(voice),
        AlignmentAnswer::Compared(_) => comparison(voice),
    }
}

/// The number of matching keys, and the partition counts at which all keys match.
fn comparison(voice: &Voice) -> Sentence {
    let has_keys = can_try_other_counts(voice.report);
    pair::with_keys(voice, if has_keys { counts_where_all_keys_match(voice) } else { pair::missed_traffic(voice) })
}

/// The share that random keys would reach, and the records that were not compared.
fn caveat(voice: &Voice) -> Text {
    let alignment = &voice.report.alignment;
    let chance = alignment.chance.filter(|chance| *chance < 1.0 && alignment.keys > 0);
    let chance =
        chance.map(|chance| voice.message_with("say.alignment.chance", &values![chance = voice.percent(chance)]));
    Text::join([topics::caveat(voice, about_pair), chance.unwrap_or_default(), pair::exclusions(voice)])
}

/// The partition counts of topic B at which every key would match.
fn counts_where_all_keys_match(voice: &Voice) -> Text {
    let Report { alignment, settings, .. } = voice.report;
    // `by_count` has rows for the counts 1, 2, 3 and so on. A much higher current count can follow, as in 1, 2, … 128, 500. The message
    // says "checked 1–128", so it must not list 500.
    let consecutive_rows = (1..).zip(&alignment.by_count).filter(|(count, row)| row.count == *count);
    let last_checked = consecutive_rows.count() as u32;
    if last_checked < settings.a.partitions {
        // The one count that is likely to match was not tried.
        return pair::missed_traffic(voice);
    }
    let counts_with_full_match = &alignment.all_line_up;
    let counts: Vec<_> = counts_with_full_match.iter().copied().filter(|count| *count <= last_checked).collect();
    let mut listed =
        counts.iter().take(MAX_LISTED_COUNTS).map(|count| voice.words.count(*count)).collect::<Vec<_>>().join(", ");
    if counts.len() > MAX_LISTED_COUNTS {
        listed.push_str(" …");
    }
    let id = match counts.len() {
        0 => "say.alignment.no",    // "No partition count from 1 to {last} makes all keys match."
        1 => "say.alignment.only",  // "All keys match only when {topic} has {count} …"
        _ => "say.alignment.these", // "All keys match at these partition counts of {topic}: {counts} …"
    };
    // The singular message calls the list `{count}`, and the plural one `{counts}`.
    voice.message_with(
        id,
        &values![topic = voice.topic_name(&settings.b), last = last_checked, count = &*listed, counts = &*listed],
    )
}

fn charts(voice: &Voice) -> Vec<SaidChart> {
    let kinds: &[ChartKind] = if voice.report.is_single() {
        &[]
    } else if voice.report.possible().is_some() {
        &[ChartKind::Mapping]
    } else if can_try_other_counts(voice.report) {
        &[ChartKind::Matrix, ChartKind::ByCount]
    } else {
        &[ChartKind::Matrix]
    };
    chart::describe(voice, kinds)
}

/// One table for each of the [`charts`].
fn shown_tables(voice: &Voice) -> &'static [&'static str] {
    if voice.report.is_single() || (voice.report.settings.is_own && voice.report.possible().is_some()) {
        &[]
    } else if can_try_other_counts(voice.report) {
        &["alignment-by-count", "alignment"]
    } else {
        &["alignment"]
    }
}

/// Whether the input has keys, which can be hashed again for another partition count.
fn can_try_other_counts(report: &Report) -> bool {
    !report.keys.has_only_record_counts
}

fn legend(voice: &Voice) -> Vec<LegendEntry> {
    if voice.report.is_single() {
        return Vec::new();
    }
    if voice.report.possible().is_some() {
        return mapping::legend(voice);
    }
    Legend::new(voice).finish()
}

/// The notes on the matches. Without two topics to compare, [`pair::notes`] returns notes on the producers instead.
fn notes(voice: &Voice) -> Vec<Note> {
    pair::notes(voice, || {
        let mut notes = vec![chance_note(voice)];
        notes.extend(mismatched_keys_note(voice));
        notes
    })
}

/// Answers "Are the matches by chance?".
fn chance_note(voice: &Voice) -> Note {
    let Report { settings, alignment, keys, verdict, .. } = voice.report;
    let only_partition_counts_differ =
        verdict.checks().iter().all(|check| if check.id == CheckKind::Count { !check.passes } else { check.passes });
    let explanation = if verdict.kind() == VerdictKind::Aligned {
        // No: the topics are co-partitioned.
        voice.message("luck.no")
    } else if only_partition_counts_differ {
        // Yes: these hashes happen to have the same remainder modulo both partition counts, `a` and `b`.
        voice.message_with("luck.yes", &values![a = settings.a.partitions, b = settings.b.partitions])
    } else {
        // Yes: different hashes sometimes give the same partition.
        voice.message("luck.hash")
    };
    let mut body = vec![explanation];
    let has_compared_keys = alignment.keys > 0 && !keys.has_only_record_counts;
    if has_compared_keys && alignment.share_keys != alignment.share_weight {
        let values =
            values![keys = voice.percent(alignment.share_keys), traffic = voice.percent(alignment.share_weight)];
        // "40% of keys match, and they carry 70% of the traffic."
        body.push(voice.message_with("luck.partial", &values));
    }
    Note::new("luck", voice.plain_message("luck.title"), body)
}

/// The keys that do not match, each with both of its partitions; `None` if there are none to list.
fn mismatched_keys_note(voice: &Voice) -> Option<Note> {
    let Report { alignment, keys, .. } = voice.report;
    if keys.has_only_record_counts {
        return None;
    }
    let is_mismatched = |row: &&KeyRow| row.lines_up == Some(false);
    let describe = |row: &KeyRow| {
        let mut text = voice.words.key(row.key.as_deref());
        text.extend(format!(" {} → {}", row.a.unwrap_or_default(), row.b.unwrap_or_default()));
        text
    };
    let list: Vec<_> = keys.rows.iter().filter(is_mismatched).take(MAX_LISTED_KEYS).map(describe).collect();
    if list.is_empty() {
        return None;
    }
    let unlisted = alignment.keys_apart.saturating_sub(list.len() as u32);
    let and_n_more = voice.count_if_any("table.more", unlisted);
    let title = voice.plain_message("apart.title"); // "Keys on different partitions"
    Some(Note::new("apart", title, [Block::List { list }, and_n_more.into()]))
}

/// For each partition count of topic B: the share of keys and of traffic that match, and the share expected for random keys.
fn by_count(table: &TableBuilder) -> Table {
    let voice = table.voice;
    let topic = &voice.report.settings.b;
    let columns = [
        table.number_column("count", "table.count"),
        table.number_column("keys", "table.keys"),
        table.number_column("weight", "table.traffic"),
        table.number_column("chance", "table.chance"),
    ];
    // `Piece::LinesUp` gives a share of 100% the colour of a match.
    let share_cell = |share| match share {
        Some(1.0) => Cell::number(Piece::LinesUp { on: voice.percent(share) }, share),
        _ => table.percent(share),
    };
    let rows = voice.report.alignment.by_count.iter().map(|row| {
        Row::new([
            Cell::index(Some(row.count)),
            share_cell(row.share_keys),
            share_cell(row.share_weight),
            table.percent(row.chance),
        ])
        .describing(Pick::Count { count: row.count })
        .highlight_if(row.count == topic.partitions, Highlight::Current)
    });
    let mut result = table.build("table.alignment-by-count", columns, rows);
    // The caption is "matches by partition count of {b}", and `build` does not fill in placeholders.
    result.caption = voice.message_with("table.alignment-by-count", &values![b = voice.topic_name(topic)]);
    result
}

/// The keys and traffic of each combination of a partition in topic A and one in topic B.
fn by_partition_pair(table: &TableBuilder) -> Table {
    let Report { alignment, settings, keys, .. } = table.voice.report;
    let has_keys = !keys.has_only_record_counts;
    let mut columns = Vec::from(table.topic_columns());
    columns.extend(has_keys.then(|| table.number_column("keys", "table.keys")));
    columns.push(table.number_column("weight", "table.weight"));
    // With many partitions, a row covers this many adjacent ones.
    let group_size = alignment.group;
    let rows = alignment.rows.iter().map(|row| {
        let mut cells = vec![
            Cell::partition_group(row.a, group_size, &settings.a),
            Cell::partition_group(row.b, group_size, &settings.b),
        ];
        cells.extend(has_keys.then(|| table.count(row.keys)));
        cells.push(table.weight(row.weight));
        Row::new(cells).describing(Pick::Pair { a: row.a, b: row.b })
    });
    let unlisted_rows = alignment.more;
    table.build_truncated("table.alignment", columns, rows, unlisted_rows)
}
