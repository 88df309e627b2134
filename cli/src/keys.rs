//! Keys from standard input, in any form that the page reads, guessed at as the page does.

use std::hash::{BuildHasher, Hasher, RandomState};
use std::io::{self, Read, Write};
use std::rc::Rc;

use anstyle::Style;
use copartition::data::{Choice, Code, Form, Gatherer, HEAD, Note, Reading, Shape, look_as};
use copartition::report::label;
use copartition::say::{SaidReading, Words};
use copartition::scenario::{Given, Issue, Scenario, Seen, Table, link};

use crate::asked::Asked;
use crate::nearest::{nearest, plain};
use crate::packed::Inside;
use crate::{Result, args};

/// So much is read at once.
const PIECE: usize = 1 << 18;
const DIM: Style = Style::new().dimmed();

/// Whether somebody hands keys over: a pipe or a file, and no keyboard, nor nothing at all.
#[cfg(unix)]
fn are_given() -> bool {
    use std::os::{fd::AsFd, unix::fs::FileTypeExt};

    let Ok(input) = io::stdin().as_fd().try_clone_to_owned() else { return false };
    let kind = std::fs::File::from(input).metadata().map(|about| about.file_type());
    kind.is_ok_and(|kind| kind.is_file() || kind.is_fifo() || kind.is_socket())
}

/// Whether somebody hands keys over, and no keyboard.
#[cfg(not(unix))]
fn are_given() -> bool {
    !io::IsTerminal::is_terminal(&io::stdin())
}

/// What is asked about, with the keys of standard input where there are any.
pub fn scenario(asked: &Asked, args: &args::Given) -> Result<(Scenario, Vec<Issue>)> {
    let given = are_given().then(|| read(io::stdin().lock(), asked, args)).transpose()?.unwrap_or_default();
    let counted = given.rows.as_ref().and_then(|(table, _)| table.counted());
    let (scenario, issues) = match counted {
        // A link says so where what was seen comes beside it.
        None if given.seen[0].is_some() => link::read_beside(&format!("{}&a.seen=*", asked.link), &given, None),
        None => link::read_beside(&asked.link, &given, None),
        // What is asked for beside that can be no other count or client.
        Some(counted) => {
            let link = format!("{counted}&{}", asked.link.trim_start_matches("v1:"));
            let as_counted = link::read_beside(counted, &given, None).0;
            link::read_beside(&link, &given, Some(&as_counted))
        }
    };
    asked.refuse(&issues, scenario.data.columns())?;
    Ok((scenario, issues))
}

/// Reads all keys, with their partitions as those of topic A, and tells on standard error what was read of them.
fn read(input: impl Read, asked: &Asked, args: &args::Given) -> Result<Given> {
    let mut file = Inside::of(input, &asked.words)?;
    let mut piece = Vec::new();
    file.piece(HEAD, &mut piece)?;
    let form = args.form.as_deref().map(|id| form(id, asked)).transpose()?;
    let form = form.or((file.sheet.is_some() && !piece.is_empty()).then_some(Form::Delimited(b',')));
    let shape = look_as(&piece, form, None);
    let names = names(&shape);
    let choice = Choice { columns: columns(&shape, &names, asked)?, weight: weight(&shape, &names, asked, args)? };
    // Nobody can make keys that collide where nobody knows how they are hashed.
    let secret = RandomState::new().build_hasher().finish();
    let mut gatherer = Gatherer::seeing(&shape, &choice, shape.sight().as_ref()).with_seed(secret).for_size(0);
    while !piece.is_empty() {
        gatherer.feed(&piece);
        file.piece(PIECE, &mut piece)?;
    }
    let (mut table, seen) = gatherer.finish_seeing();
    let mut reading = Reading::of(&shape, &choice, &table);
    if let Some(name) = &file.sheet {
        reading.form = if name.is_empty() {
            "workbook".into()
        } else {
            format!("{} ({name})", asked.words.text("reading.workbook"))
        };
    }
    let is_file = |code: &Code| code.id().starts_with("file-") && *code != Code::Empty;
    if let Some(note) = table.notes.iter().find(|note| is_file(&note.code)) {
        return Err(self::note(note, &asked.words).into());
    }
    tell(&reading, &table.notes, args.weight.is_some(), &asked.words)?;
    table.names = choice.columns.iter().filter_map(|place| names.get(*place as usize).cloned()).collect();
    let rows = |table: copartition::data::Table| Table::from_bytes(&table.to_bytes()).unwrap_or_default();
    let seen = seen.map(|seen| Rc::new(Seen::new(rows(seen), "a.seen", &mut Vec::new())));
    Ok(Given { rows: Some((Rc::new(rows(table)), Vec::new())), seen: [seen, None] })
}

/// The names by which columns can be chosen: their own, or else their numbers; the one of plain lines has none.
fn names(shape: &Shape) -> Vec<String> {
    let is_plain = shape.columns.len() < 2;
    let name = |(place, name): (usize, &String)| match () {
        () if is_plain || !name.is_empty() => name.clone(),
        () => (place + 1).to_string(),
    };
    shape.columns.iter().map(|column| &column.name).enumerate().map(name).collect()
}

fn form(id: &str, asked: &Asked) -> Result<Form> {
    Form::from_id(id).ok_or_else(|| {
        let said = asked.words.with("cli.notPossible", &[("field", "--form"), ("given", &label(id.as_bytes()))], 1);
        asked.with_names(said, &nearest(id, plain(Form::ALL.map(|(_, id)| id)))).into()
    })
}

/// The columns that the topics are keyed by: those that the link names, else the one that most likely is the key.
fn columns(shape: &Shape, names: &[String], asked: &Asked) -> Result<Vec<u32>> {
    if let [_, _, ..] = shape.proposal().columns[..] {
        // Partitions in place of keys.
        return Ok(shape.proposal().columns);
    }
    // With another column beside it a lone one is asked for by its name like any other.
    let all = names.iter().map(String::as_str).chain(["\0"]);
    let (scenario, issues) = link::read_with(&asked.link, Some((Rc::new(Table::new(all)), Vec::new())), None);
    asked.refuse(&issues, names)?;
    let mut places: Vec<u32> = Vec::new();
    let mut keep = |place: u32| {
        if !places.contains(&place) {
            places.push(place);
        }
    };
    let topics = [&scenario.a, &scenario.b];
    if topics.iter().any(|topic| topic.keyed.columns.is_empty()) {
        // A topic that names none takes the first.
        shape.proposal().columns.first().copied().into_iter().for_each(&mut keep);
    }
    for name in topics.iter().flat_map(|topic| &topic.keyed.columns) {
        names.iter().position(|one| one == name).into_iter().for_each(|place| keep(place as u32));
    }
    Ok(places)
}

fn weight(shape: &Shape, names: &[String], asked: &Asked, args: &args::Given) -> Result<Option<u32>> {
    let Some(name) = args.weight.as_deref() else { return Ok(shape.proposal().weight) };
    match names.iter().position(|one| one == name) {
        Some(place) => Ok(Some(place as u32)),
        None if name == "none" => Ok(None),
        None => {
            let said = asked.words.with("cli.noColumn", &[("given", &label(name.as_bytes()))], 1);
            Err(asked.with_names(said, &nearest(name, plain(names))).into())
        }
    }
}

/// Says what was read, what was not, and what only a person can decide.
fn tell(reading: &Reading, notes: &[Note], is_weighed: bool, words: &Words) -> Result {
    let said = SaidReading::of(reading, words);
    let mut lines = vec![said.line.plain()];
    lines.extend(notes.iter().map(|one| note(one, words)));
    if let Some(question) = said.question.filter(|_| !is_weighed) {
        lines.push(format!("{} {}", question.title, words.text("cli.doubt")));
    }
    let mut out = anstream::stderr().lock();
    for line in lines {
        writeln!(out, "{DIM}{}{DIM:#}", label_line(&line))?;
    }
    Ok(())
}

/// A line in which no sign moves the cursor.
fn label_line(line: &str) -> String {
    line.chars().map(|sign| if sign.is_control() { char::REPLACEMENT_CHARACTER } else { sign }).collect()
}

/// What was not as it should be, with the first lines where it was so.
fn note(note: &Note, words: &Words) -> String {
    let said = words.with(&format!("unread.{}", note.code.id()), &[("n", &words.count(note.count))], note.count);
    if note.lines.is_empty() || note.code.id().starts_with("file-") {
        return said;
    }
    let lines = note.lines.iter().take(5).map(|line| words.count(*line)).collect::<Vec<_>>().join(", ");
    let id = if note.count > 5 { "data.linesMore" } else { "data.lines" };
    format!("{said} {}", words.with(id, &[("lines", &lines)], note.count))
}
