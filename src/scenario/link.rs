//! The link form of a scenario, version 1: readable, and any text gives a scenario. What readers of links may rely on, and every
//! field, stands in `docs/links.md`; also the compressed form `v1z:`, which a page makes of the same text where that is long.
//!
//! ```text
//! v1:a=6&b=12&rows=BBCA,24;BBRI,18&panel=alignment
//! ```
//!
//! Fields that have their default are left out, so the default scenario is `v1:`. The order of fields does not matter;
//! where a field stands twice the later one holds, unless it cannot be read: then what stood before is kept.

use alloc::{
    format,
    rc::Rc,
    string::{String, ToString},
    vec::Vec,
};

use super::{
    Assumed, Consumers, Drawn, Given, Issue, Join, Lang, MAX_EVENTS, MAX_KEYS, MAX_MASTERS, MAX_MORE_PATTERNS,
    MAX_PARTITIONS, MAX_ZIPF, MIN_SLOTS, Measure, PLACEHOLDER, Panel, Redis, Scenario, Seen, Table, Theme, Weight,
    consumers::{MAX_MEMBERS, SHARE_GROUP},
    issue, layout, partitions, place_of, plan, preset, rows,
    table::{self, MAX_COLUMNS},
    weight::Wrong,
};
use crate::{
    assignor::Assignor,
    partitioner::PartitionCount,
    percent::{decode, decode_text, encode},
    redis::{SLOTS, client::Client as Library, server::Server},
    simulate::Workload,
};

mod edit;
mod observed;
mod topics;

pub(crate) use edit::edited;

/// How a link begins.
pub(super) const VERSION: &str = "v1:";
/// How long the rows of a link may be, in characters; more rows than that stay out of it. A thousand UUIDs fit; as a page
/// compresses a long link, a thousand keys of most kinds make one of 3,000 to 8,000 characters, and UUIDs one of 27,000.
pub const MAX_ROWS: usize = 40_000;
/// How long the commands of a link may be, and a layout, in characters; longer ones stay out of it.
pub const MAX_TEXT: usize = 8_000;
/// How long a pattern may be, in bytes.
const MAX_PATTERN: usize = 200;
/// The same for a topic's keys, which may have a schema in them.
const MAX_KEY_PATTERN: usize = 2_000;
const ALL_SLOTS: [u16; 2] = [0, SLOTS - 1];
/// Stands for records without a key; a key that reads so has its first sign encoded.
const NO_KEY: &str = "!null";
/// Stands before the number of places in which records were seen, where those are too many for the link and come beside it.
const BESIDE: char = '*';

/// Signs that stay as they are beside letters and digits: unreserved ones, and those that separate nothing here.
const PLAIN: &[u8] = b"-._~:/@";
/// The same for patterns, where `<key>` should stay readable.
const PATTERN: &[u8] = b"-._~:/@<>{}";
/// And for layouts, which have these signs between their parts.
const LAYOUT: &[u8] = b"-._~:/@,>";

/// Reads a link; the rows, where some are given, replace those of the link.
///
/// ```
/// use copartition::scenario::{Scenario, link};
/// let (scenario, issues) = link::read("v1:a=12&b=0", None);
/// assert_eq!((scenario.a.partitions.get(), scenario.b.partitions.get()), (12, 1));
/// assert_eq!((issues[0].field.as_str(), issues[0].code), ("b", "too-small"));
/// assert_eq!(link::read("", None), (Scenario::default(), vec![]));
/// assert_eq!(link::read("hot-region&lang=id", None).0.a.name, "orders");
/// ```
pub fn read(link: &str, lines: Option<&[u8]>) -> (Scenario, Vec<Issue>) {
    read_with(link, lines.map(rows::read).map(|(table, issues)| (Rc::new(table), issues)), None)
}

/// The same, where the data was read before, with the issues that it had; what a scenario before has made of the same data is
/// taken from there, and need not be made again.
pub fn read_with(
    link: &str,
    given: Option<(Rc<Table>, Vec<Issue>)>,
    before: Option<&Scenario>,
) -> (Scenario, Vec<Issue>) {
    read_beside(link, &Given { rows: given, ..Given::default() }, before)
}

/// The same with all that a link may be too short for.
pub fn read_beside(link: &str, given: &Given, before: Option<&Scenario>) -> (Scenario, Vec<Issue>) {
    read_all(link, given, &[], before)
}

/// The same with the observed records of the third and later topics, for fields such as `t3.seen=*`.
pub fn read_all(
    link: &str,
    given: &Given,
    other_records: &[Option<Rc<Seen>>],
    before: Option<&Scenario>,
) -> (Scenario, Vec<Issue>) {
    let mut scenario = Scenario::default();
    let mut issues = Vec::new();
    let mut link = link.trim();
    while let Some(after) = link.strip_prefix('#') {
        link = after;
    }
    // The name of a preset stands for its link; fields may follow.
    let (name, more) = link.split_once('&').unwrap_or((link, ""));
    let preset = preset::ALL.iter().find(|preset| preset.id == name).map(|preset| format!("{}&{more}", preset.link));
    let link = preset.as_deref().unwrap_or(link);
    let fields = match link.split_once(':') {
        Some(("v1", fields)) => fields,
        Some((version, fields)) if is_version(version) => {
            issue::tell(&mut issues, "link", "unknown-version", version, "v1");
            fields
        }
        _ => link,
    };
    let (mut absent, mut steps, mut step) = (None, "", None);
    let (mut columns, mut rows, mut draw) = ("", None, Draw::default());
    let mut topics = topics::Parser::default();
    let mut observed = observed::Parser::default();
    for part in fields.split('&').filter(|part| !part.is_empty()) {
        let (field, value) = part.split_once('=').unwrap_or((part, ""));
        match field {
            "rows" => rows = Some(value),
            "columns" => columns = value,
            "data" => absent = Some(value),
            "workload" | "events" | "seed" | "zipf" | "keys" => draw.read(field, value, &mut issues),
            "steps" => steps = value,
            "step" => step = Some(value),
            // Where one is in a lesson, and how the page shows it: no part of the scenario.
            "view" => {}
            _ if field.split('.').next() == Some("lesson") => {}
            _ => {
                let before = issues.len();
                if !observed.field(&mut scenario, field, value, &mut issues)
                    && !topics.field(&mut scenario, field, value, &mut issues)
                {
                    read_field(&mut scenario, field, value, &mut issues);
                }
                if issues.len() == before {
                    scenario.assumed.retain(|assumed| Some(*assumed) != Assumed::set_by(field));
                }
            }
        }
    }
    topics.finish(&mut scenario, &[&given.seen, other_records].concat(), before, &mut issues);
    // Who can leave depends on how many there are, which may stand behind it.
    let consumers = &mut scenario.consumers;
    consumers.read_steps(&decode_text(steps), &mut issues);
    consumers.step = consumers.steps.len();
    if let Some(step) = step.filter(|text| !text.is_empty()) {
        let all = consumers.step as u32;
        consumers.step = number("step", step, (0, all), all, &mut issues) as usize;
    }
    if let Some((table, found)) = &given.rows {
        scenario.data = Rc::clone(table);
        issues.extend(found.iter().cloned());
    } else if let Some(drawn) = draw.drawn() {
        let there = before.filter(|before| before.drawn == Some(drawn));
        scenario.data = there.map_or_else(|| Rc::new(drawn.table()), |before| Rc::clone(&before.data));
        scenario.drawn = Some(drawn);
    } else if let Some(rows) = rows {
        scenario.data = Rc::new(read_rows("rows", columns, rows, &mut issues));
    } else if let Some(count) = absent {
        issue::tell(&mut issues, "rows", "rows-not-in-link", count, "");
    }
    observed.finish(&mut scenario, &mut issues);
    // Rows that read as those before are the same ones, with all that is kept with them.
    if let Some(before) = before.filter(|before| given.rows.is_none() && before.data == scenario.data) {
        scenario.data = Rc::clone(&before.data);
    }
    scenario.choose(before, &mut issues);
    for (field, (_, fits)) in [("redis.command", write_command(&scenario)), ("redis.layout", write_layout(&scenario))] {
        if !fits {
            issue::tell(&mut issues, field, "not-in-link", "", "");
        }
    }
    if let Some(cluster) = &scenario.redis.layout {
        layout::check(cluster, &mut issues);
    } else if scenario.redis.masters < 3 && scenario.observed.is_empty() {
        issue::tell(&mut issues, "masters", "two-masters", &scenario.redis.masters.to_string(), "");
    }
    (scenario, issues)
}

/// The shortest link that gives this scenario back, and whether its rows are in it.
///
/// ```
/// use copartition::scenario::{Scenario, link};
/// let mut scenario = Scenario::default();
/// assert_eq!(link::write(&scenario), ("v1:".to_string(), true));
/// scenario.redis.tags = true;
/// assert_eq!(link::write(&scenario).0, "v1:tags=on");
/// ```
pub fn write(scenario: &Scenario) -> (String, bool) {
    write_up_to(MAX_ROWS, scenario)
}

/// The same with all of its rows, however long that is: for a file that is made of it, and no address.
///
/// ```
/// use copartition::scenario::link;
///
/// let keys: String = (0..9_000).map(|n| format!("user-{n}\n")).collect();
/// let (scenario, _) = link::read("v1:b=6", Some(keys.as_bytes()));
/// assert_eq!(link::write(&scenario).0, "v1:b=6&data=9000");
/// assert_eq!(link::read(&link::write_whole(&scenario), None).0, scenario);
/// ```
pub fn write_whole(scenario: &Scenario) -> String {
    write_up_to(usize::MAX, scenario).0
}

fn write_up_to(most: usize, scenario: &Scenario) -> (String, bool) {
    let standard = Scenario::default();
    let mut out = Fields { link: String::from(VERSION), topic: "" };
    let mut complete = topics::write(&mut out, scenario, most);
    observed::write(&mut out, scenario);
    // Observations come without the example keys.
    let has_default_rows =
        if scenario.observed.is_empty() { scenario.data == standard.data } else { scenario.data.is_empty() };
    if scenario.drawn.is_none() && !has_default_rows {
        let rows = may_fit(&scenario.data, most).then(|| write_rows(&scenario.data, most));
        let rows = rows.filter(|rows| rows.len() <= most);
        complete &= rows.is_some();
        if let Some(rows) = rows {
            out.text("columns", &write_names(scenario.data.columns()), "");
            out.put("rows", &rows, false);
        } else {
            out.put("data", &scenario.data.len().to_string(), false);
        }
    }
    let (draw, usual_draw) = (Draw::of(scenario), Draw::default());
    out.text("workload", draw.workload, "");
    out.number("events", draw.events, usual_draw.events);
    out.number("seed", draw.seed, usual_draw.seed);
    out.put("zipf", &zipf_text(draw.zipf), draw.zipf == usual_draw.zipf);
    out.number("keys", draw.keys, usual_draw.keys);
    out.number("change", scenario.change.count.map_or(0, PartitionCount::get), 0);
    out.put("change.of", "b", !scenario.change.of_b);
    out.text("rate", &plan::rate_text(scenario.plan.rate), "");
    out.text("capacity", &plan::rate_text(scenario.plan.capacity), "");
    out.put("plan.keys", "stable", !scenario.plan.stable_keys);
    out.put("plan.topic", "new", !scenario.plan.new_topic);
    out.text("lag.history", &scenario.plan.history_text(), "");
    out.text("load.of", scenario.load_of_b.map_or("", |of_b| if of_b { "b" } else { "a" }), "");
    let (consumers, usual) = (&scenario.consumers, &standard.consumers);
    out.number("members", consumers.members, usual.members);
    out.text("assignor", scenario.assignor_id(), usual.assignor.id());
    out.text("steps", &consumers.steps_text(), "");
    out.number("step", consumers.step as u32, consumers.steps.len() as u32);
    let (redis, usual) = (&scenario.redis, &standard.redis);
    out.number("masters", redis.masters.into(), usual.masters.into());
    out.put("tags", "on", !redis.tags);
    out.text(
        "redis.keys",
        scenario.literal_keys.map_or("", |literal| if literal { "literal" } else { "patterns" }),
        "",
    );
    out.text("redis.a", &encode(redis.pattern_a.as_bytes(), PATTERN), &usual.pattern_a);
    out.text("redis.b", &encode(redis.pattern_b.as_bytes(), PATTERN), &usual.pattern_b);
    let more = redis.more_patterns.iter().map(|text| encode(text.as_bytes(), PATTERN)).collect::<Vec<_>>();
    out.put("redis.more", &more.join(";"), more.is_empty());
    let (layout, fits) = write_layout(scenario);
    out.put("redis.layout", &layout, redis.layout.is_none() || !fits);
    let (command, fits) = write_command(scenario);
    out.put("redis.command", &command, redis.command.is_none() || !fits);
    out.put("redis.node", &redis.node.unwrap_or(0).to_string(), redis.node.is_none());
    out.text("redis.server", redis.server.id(), usual.server.id());
    out.text("redis.client", redis.client.map(|client| client.id).unwrap_or_default(), "");
    let view = &scenario.view;
    out.text("panel", view.panel.id(), Panel::default().id());
    out.text("by", view.measure.map(Measure::id).unwrap_or_default(), "");
    out.text("slots", &view.slots.map(slots_text).unwrap_or_default(), "");
    let pin = view.pin.as_deref();
    out.put("pin", &encode(pin.unwrap_or_default(), PLAIN), pin.is_none());
    out.text("lang", view.lang.map(Lang::id).unwrap_or_default(), "");
    out.text("theme", view.theme.id(), Theme::default().id());
    // Last, because a later field is no longer assumed.
    out.text("assumed", &scenario.assumed.iter().map(|one| one.field()).collect::<Vec<_>>().join(","), "");
    (out.link, complete)
}

/// The commands of a link, and whether they are short enough for one.
fn write_command(scenario: &Scenario) -> (String, bool) {
    let command = scenario.redis.command.as_deref().unwrap_or_default();
    // What is far too long need not be encoded to know it.
    let encoded = encode(command.get(..MAX_TEXT + 1).unwrap_or(command), PATTERN);
    let fits = encoded.len() <= MAX_TEXT;
    (encoded, fits)
}

/// The same of a layout.
fn write_layout(scenario: &Scenario) -> (String, bool) {
    let layout = scenario.redis.layout.as_ref().map(layout::write).unwrap_or_default();
    let fits = layout.len() <= MAX_TEXT;
    (encode(layout.as_bytes(), LAYOUT), fits)
}

/// The fields of a link one after the other; those that have their default are left out.
struct Fields {
    link: String,
    /// What stands in front of a field's name: the topic's letter.
    topic: &'static str,
}

impl Fields {
    fn put(&mut self, field: &str, value: &str, is_usual: bool) {
        if !is_usual {
            let before = if self.link.len() > VERSION.len() { "&" } else { "" };
            for part in [before, self.topic, field, "=", value] {
                self.link.push_str(part);
            }
        }
    }

    fn text(&mut self, field: &str, value: &str, usual: &str) {
        self.put(field, value, value == usual);
    }

    fn number(&mut self, field: &str, value: u32, usual: u32) {
        self.put(field, &value.to_string(), value == usual);
    }
}

/// The field that pins a key, or that pins none.
pub fn pin(key: Option<&[u8]>) -> String {
    format!("pin={}", encode(key.unwrap_or_default(), PLAIN))
}

/// The field of a topic's letter that says in which partition a key was seen, beside all others that were.
///
/// ```
/// use copartition::scenario::{Seen, link};
///
/// let seen: Seen = [(&b"BBCA"[..], 3), (b"BBRI", 0)].into_iter().collect();
/// assert_eq!(link::see("a", &seen, b"BBCA", "5"), "a.seen=BBRI+0;BBCA+5");
/// assert_eq!(link::see("a", &seen, b"BBRI", ""), "a.seen=BBCA+3");
/// ```
pub fn see(topic: &str, seen: &Seen, key: &[u8], partition: &str) -> String {
    format!("{topic}.seen={}", write_rows(&seen.with(key, partition), MAX_ROWS))
}

fn is_version(text: &str) -> bool {
    text.strip_prefix('v').is_some_and(|digits| !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit()))
}

fn read_field(scenario: &mut Scenario, field: &str, value: &str, issues: &mut Vec<Issue>) {
    let bytes = decode(value);
    let text = &*String::from_utf8_lossy(&bytes);
    let Scenario { join, change, plan, load_of_b, consumers, share_group, literal_keys, redis, view, .. } = scenario;
    match field {
        "change" if text.is_empty() => change.count = None,
        "change" => {
            let before = change.count.map_or(1, PartitionCount::get);
            change.count = Some(partitions(number(field, text, (1, MAX_PARTITIONS), before, issues)));
        }
        "change.of" => flag(field, text, ["a", "b"], &mut change.of_b, issues),
        "rate" => plan.rate = plan::read_rate(field, text, issues),
        "capacity" => plan.capacity = plan::read_rate(field, text, issues),
        "plan.keys" => flag(field, text, ["changing", "stable"], &mut plan.stable_keys, issues),
        "plan.topic" => flag(field, text, ["existing", "new"], &mut plan.new_topic, issues),
        "lag.history" => plan.read_history(field, text, issues),
        "load.of" if text.is_empty() => *load_of_b = None,
        "load.of" => flag(field, text, ["a", "b"], load_of_b.get_or_insert_default(), issues),
        "join" => {
            let found = Join::from_id(text).map(|choice| *join = choice);
            choice(field, text, found, join.id(), issues);
        }
        "members" => consumers.members = number(field, text, (1, MAX_MEMBERS), consumers.members, issues),
        "assignor" if text == SHARE_GROUP => (consumers.assignor, *share_group) = (Consumers::default().assignor, true),
        "assignor" => {
            let found = Assignor::from_id(text).map(|choice| (consumers.assignor, *share_group) = (choice, false));
            choice(field, text, found, scenario.assignor_id(), issues);
        }
        "masters" => {
            redis.masters = number(field, text, (1, MAX_MASTERS.into()), redis.masters.into(), issues) as u16;
        }
        "redis.keys" => flag(field, text, ["patterns", "literal"], literal_keys.get_or_insert_default(), issues),
        "redis.a" => pattern(field, text, &mut redis.pattern_a, MAX_PATTERN, issues),
        "redis.b" => pattern(field, text, &mut redis.pattern_b, MAX_PATTERN, issues),
        "redis.more" => more_patterns(field, text, redis, issues),
        "slots" => slots(field, text, &mut view.slots, issues),
        "redis.command" => redis.command = Some(bytes),
        "redis.layout" if bytes.trim_ascii().is_empty() => redis.layout = None,
        "redis.layout" => redis.layout = layout::read(&bytes, issues).or(redis.layout.take()),
        // As a choice among the masters, not as a number of them: none of it is none chosen.
        "redis.node" => {
            let most = u32::from(MAX_MASTERS) - 1;
            redis.node = (!text.is_empty())
                .then(|| number(field, text, (0, most), redis.node.unwrap_or(0).into(), issues) as u16);
        }
        "redis.server" => {
            let found = Server::from_id(text).map(|server| redis.server = server);
            choice(field, text, found, redis.server.id(), issues);
        }
        "redis.client" if text.is_empty() => redis.client = None,
        "redis.client" => {
            choice(field, text, Library::from_id(text).map(|choice| redis.client = Some(choice)), "", issues);
        }
        "tags" => flag(field, text, ["off", "on"], &mut redis.tags, issues),
        "panel" => {
            let found = Panel::from_id(text).map(|choice| view.panel = choice);
            choice(field, text, found, view.panel.id(), issues);
        }
        "by" => {
            choice(field, text, Measure::from_id(text).map(|choice| view.measure = Some(choice)), "", issues);
        }
        "theme" => {
            let found = Theme::from_id(text).map(|choice| view.theme = choice);
            choice(field, text, found, view.theme.id(), issues);
        }
        "lang" => {
            choice(field, text, Lang::from_id(text).map(|choice| view.lang = Some(choice)), "", issues);
        }
        "pin" => view.pin = (!value.is_empty()).then_some(bytes),
        _ => issue::tell(issues, "link", "unknown-field", field, ""),
    }
}

/// One of two words.
fn flag(field: &str, text: &str, [off, on]: [&'static str; 2], kept: &mut bool, issues: &mut Vec<Issue>) {
    let found = (text == on || text == off).then(|| *kept = text == on);
    choice(field, text, found, if *kept { on } else { off }, issues);
}

/// Says so where a text is none of the choices, and which one is kept.
fn choice(field: &str, text: &str, found: Option<()>, kept: &str, issues: &mut Vec<Issue>) {
    if found.is_none() {
        issue::tell(issues, field, "not-a-choice", text, kept);
    }
}

/// The names of a key's columns, joined by `+`; each column has one, see [`table::name_columns`].
fn read_names(value: &str) -> Vec<String> {
    let names = value.split('+').filter(|name| !name.is_empty()).take(MAX_COLUMNS);
    names.map(decode_text).collect()
}

fn write_names(names: &[String]) -> String {
    names.iter().map(|name| encode(name.as_bytes(), PLAIN)).collect::<Vec<_>>().join("+")
}

/// Hundredths as a decimal number.
fn zipf_text(zipf: u16) -> String {
    Weight::of(u64::from(zipf) * 10).to_string()
}

/// What a link says of data that is drawn.
pub(crate) struct Draw {
    pub(crate) workload: &'static str,
    pub(crate) events: u32,
    pub(crate) seed: u32,
    /// In hundredths.
    pub(crate) zipf: u16,
    pub(crate) keys: u32,
}

impl Default for Draw {
    fn default() -> Self {
        Self { workload: "", events: 120, seed: 7, zipf: 100, keys: 100 }
    }
}

impl From<Drawn> for Draw {
    fn from(drawn: Drawn) -> Self {
        let draw = Self { workload: drawn.workload.id(), events: drawn.events, seed: drawn.seed, ..Self::default() };
        match drawn.workload {
            Workload::Orders => draw,
            Workload::Ticks(zipf) => Self { zipf, ..draw },
            Workload::Uniform(keys) => Self { keys, ..draw },
        }
    }
}

impl Draw {
    /// How a scenario's data is drawn, or would be.
    pub(crate) fn of(scenario: &Scenario) -> Self {
        scenario.drawn.map(Self::from).unwrap_or_default()
    }

    fn read(&mut self, field: &str, value: &str, issues: &mut Vec<Issue>) {
        let text = &*decode_text(value);
        match field {
            "workload" => {
                let known = place_of(text, &Workload::IDS).map(|place| Workload::IDS[place]);
                let found = if text.is_empty() { Some("") } else { known }.map(|id| self.workload = id);
                choice(field, text, found, self.workload, issues);
            }
            "events" => self.events = number(field, text, (1, MAX_EVENTS), self.events, issues),
            "seed" => self.seed = number(field, text, (0, u32::MAX), self.seed, issues),
            "keys" => self.keys = number(field, text, (1, MAX_KEYS), self.keys, issues),
            _ => {
                let (zipf, wrong) = Weight::read_up_to(text.trim(), Weight::of(u64::from(MAX_ZIPF) * 10));
                if wrong != Some(Wrong::NotANumber) {
                    self.zipf = (zipf.thousandths() / 10) as u16;
                }
                if let Some(wrong) = wrong {
                    issue::tell(issues, field, rows::code(wrong), text, &zipf_text(self.zipf));
                }
            }
        }
    }

    fn drawn(&self) -> Option<Drawn> {
        let workload = match place_of(self.workload, &Workload::IDS)? {
            0 => Workload::Orders,
            1 => Workload::Ticks(self.zipf),
            _ => Workload::Uniform(self.keys),
        };
        Some(Drawn { workload, events: self.events, seed: self.seed })
    }
}

/// The number that a text gives: the nearest one in range, or what stood before.
fn number(field: &str, text: &str, (least, most): (u32, u32), before: u32, issues: &mut Vec<Issue>) -> u32 {
    let text = text.trim();
    let negative = text.starts_with('-');
    let digits = text.strip_prefix('-').or(text.strip_prefix('+')).unwrap_or(text);
    let (whole, fraction) = digits.split_once('.').map_or((digits, None), |(whole, fraction)| (whole, Some(fraction)));
    let all_digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || !all_digits(whole) || !fraction.is_none_or(all_digits) {
        issue::tell(issues, field, "not-a-number", text, &before.to_string());
        return before;
    }
    // More digits than fit are more than the most.
    let digits = whole.bytes().map(|digit| u64::from(digit - b'0'));
    let value = digits.fold(0_u64, |value, digit| value.saturating_mul(10).saturating_add(digit));
    let (code, kept) = if (negative && value > 0) || value < least.into() {
        ("too-small", least)
    } else if value > most.into() {
        ("too-large", most)
    } else if fraction.is_some_and(|fraction| fraction.bytes().any(|digit| digit != b'0')) {
        ("not-whole", value as u32)
    } else {
        return value as u32;
    };
    issue::tell(issues, field, code, text, &kept.to_string());
    kept
}

fn pattern(field: &str, text: &str, kept: &mut String, most: usize, issues: &mut Vec<Issue>) {
    if text.len() > most {
        issue::tell(issues, field, "too-long", text, kept);
    } else if text.contains(PLACEHOLDER) {
        *kept = text.into();
    } else {
        issue::tell(issues, field, "no-placeholder", text, kept);
    }
}

fn slots_text([first, last]: [u16; 2]) -> String {
    format!("{first}-{last}")
}

/// The first and the last slot that are shown; blank stands for all.
fn slots(field: &str, text: &str, kept: &mut Option<[u16; 2]>, issues: &mut Vec<Issue>) {
    let ends = text.split_once('-').and_then(|(first, last)| Some([first.parse::<u32>().ok()?, last.parse().ok()?]));
    match ends {
        Some([first, last]) if last < SLOTS.into() && last.saturating_sub(first) >= u32::from(MIN_SLOTS) - 1 => {
            *kept = Some([first as u16, last as u16]).filter(|ends| *ends != ALL_SLOTS);
        }
        _ if text.trim().is_empty() => *kept = None,
        _ => {
            issue::tell(issues, field, "not-slots", text, &slots_text(kept.unwrap_or(ALL_SLOTS)));
        }
    }
}

/// Patterns joined by `;`: those that cannot be are left out, and so is what is between two `;` and blank.
fn more_patterns(field: &str, text: &str, redis: &mut Redis, issues: &mut Vec<Issue>) {
    redis.more_patterns.clear();
    for text in text.split(';').map(str::trim).filter(|text| !text.is_empty()) {
        if redis.more_patterns.len() == MAX_MORE_PATTERNS {
            issue::tell(issues, field, "too-many", text, &MAX_MORE_PATTERNS.to_string());
            return;
        }
        if text.contains(PLACEHOLDER) && text.len() <= MAX_PATTERN {
            redis.more_patterns.push(text.to_string());
        } else {
            issue::tell(issues, field, "not-a-pattern", text, "");
        }
    }
}

fn read_rows(field: &str, columns: &str, value: &str, issues: &mut Vec<Issue>) -> Table {
    let mut names: Vec<String> = columns.split('+').map(decode_text).collect();
    let plain = names.len() == 1 && columns.is_empty();
    // A plus too many is no column, where the rows have none for it.
    let with_name = names.iter().filter(|name| !name.is_empty()).count();
    if with_name > 0
        && value.split(';').find(|row| !row.is_empty()).is_some_and(|row| row.split('+').count() == with_name)
    {
        names.retain(|name| !name.is_empty());
    }
    let width = names.len();
    if width > MAX_COLUMNS {
        issue::tell(issues, field, "too-many", columns, &MAX_COLUMNS.to_string());
        names.truncate(MAX_COLUMNS);
    }
    table::name_columns(&mut names, 1..);
    let mut table = Table::of(names);
    for (place, part) in value.split(';').enumerate() {
        if part.is_empty() {
            continue;
        }
        let line = (place as u32).saturating_add(1);
        let (key, weight) = part.split_once(',').map_or((part, None), |(key, weight)| (key, Some(weight)));
        let weight = weight.map_or((Weight::ONE, None), |text| Weight::read_up_to(text, Weight::MAX_SUM));
        let cells: Vec<&str> = if plain { [key].into() } else { key.split('+').collect() };
        if weight.1.is_some() || cells.len() != width {
            issue::tell_line(issues, field, "damaged-link", part, "", line);
        }
        if cells.len() == width {
            let cells: Vec<Option<Vec<u8>>> =
                cells.iter().take(MAX_COLUMNS).map(|cell| (*cell != NO_KEY).then(|| decode(cell))).collect();
            table.push(cells.iter().map(Option::as_deref), weight.0);
        }
    }
    table.distinct()
}

/// Whether the first column and the separators fit in `most` bytes. Every report checks this, and most large tables fail early.
fn may_fit(table: &Table, most: usize) -> bool {
    let mut lengths = (0..table.len()).map(|row| table.cell(row, 0).map_or(0, <[u8]>::len) + 1);
    lengths.try_fold(most.saturating_add(1), usize::checked_sub).is_some()
}

fn write_rows(table: &Table, most: usize) -> String {
    let mut out = String::new();
    for row in 0..table.len() {
        if !out.is_empty() {
            out.push(';');
        }
        let begin = out.len();
        for column in 0..table.columns().len() {
            if column > 0 {
                out.push('+');
            }
            let cell = table.cell(row, column);
            match cell {
                Some(cell) => out.push_str(&encode(cell, PLAIN)),
                None => out.push_str(NO_KEY),
            }
        }
        let weight = table.weight(row);
        if weight != Weight::ONE || out.len() == begin {
            out.push(',');
            out.push_str(&weight.to_string());
        }
        if out.len() > most {
            break;
        }
    }
    out
}
