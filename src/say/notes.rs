//! The notes beside the charts: why it is so, and what follows from it.

use alloc::{
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};
use serde::Serialize;

use super::{
    Voice, names,
    text::{Piece, Text},
    words::Value,
};
use crate::{
    hash::HashFn,
    order::OrderBy,
    partitioner::{
        Partitioner, Reduction, Rule,
        catalog::{COMPARED, Flaw, resolve, row},
    },
    report::{KeyRow, Report, load::TopicLoad},
    scenario::{
        Panel, TopicId,
        preset::{self, Preset},
    },
};

mod consumers;
mod writers;

/// A note beside the charts.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct Note {
    /// Its name, which never changes.
    pub id: &'static str,
    /// Its head.
    pub title: String,
    /// What it says.
    pub body: Vec<Block>,
}

/// A part of a note, known by its field.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(untagged)]
pub enum Block {
    /// A paragraph.
    Paragraph {
        /// What it says.
        text: Text,
    },
    /// One thing below the other.
    List {
        /// The things.
        list: Vec<Text>,
    },
    /// What stands in a configuration or a program.
    Code {
        /// Its lines.
        code: String,
    },
    /// Shares beside each other.
    Bars {
        /// One bar each.
        bars: Vec<ShareBar>,
    },
}

/// A share to see and to read.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct ShareBar {
    /// What has it.
    pub label: Text,
    /// The share, 0 to 1.
    pub share: f64,
    /// The same as it is written.
    pub text: String,
    /// Whether it is the share of what lines up.
    pub lines_up: bool,
}

impl From<Text> for Block {
    fn from(text: Text) -> Self {
        Self::Paragraph { text }
    }
}

/// So many keys are named of those that do not line up.
const MOST_APART: usize = 24;

impl Voice<'_> {
    /// The notes of the open panel. A page adds to them what the fix that it shows does not mend, and to `ours` the way to that file.
    ///
    /// ```
    /// use copartition::{report::report, say::{Voice, Words}, scenario::{Lang, link}};
    ///
    /// let report = report(&link::read("v1:b=6", None).0, Vec::new());
    /// let notes = Voice::new(&report, &Words::of(Lang::En)).notes();
    /// let titles: Vec<_> = notes.iter().map(|note| (note.id, note.title.as_str())).collect();
    /// assert_eq!(titles, [("lines", "Same partition"), ("why", "Why"), ("streams", "What Kafka Streams does")]);
    /// ```
    pub fn notes(&self) -> Vec<Note> {
        if let Some(observations) = self.observations() {
            return observations.notes();
        }
        let notes = match self.report.panel() {
            Panel::Mapping | Panel::Alignment | Panel::Trace
                if self.report.is_single() || self.report.verdict.id == "topics-differ" =>
            {
                writers::schema(self).into_iter().chain(writers::note(self)).collect()
            }
            Panel::Alignment => self.notes_of_alignment(),
            Panel::Load => self.notes_of_load(),
            Panel::Consumers => consumers::notes(self),
            Panel::Change => self.notes_of_change(),
            Panel::Plan | Panel::Lag => self.plan().map(|plan| plan.notes()).unwrap_or_default(),
            Panel::Producer => self.notes_of_producer(),
            Panel::Trace => self.notes_of_trace(),
            Panel::Redis => self.notes_of_redis(),
            Panel::Mapping => [self.lines_up(), self.note("why", self.why())]
                .into_iter()
                .chain(writers::schema(self))
                .chain(writers::note(self))
                .chain([self.note("streams", self.streams())])
                .collect(),
        };
        self.reported().into_iter().chain(notes).collect()
    }

    /// A note whose title has its name in the words.
    fn note<T: Into<Block>>(&self, id: &'static str, body: impl IntoIterator<Item = T>) -> Note {
        let body = body.into_iter().map(Into::into).collect();
        Note { id, title: self.words.text(&format!("{id}.title")), body }
    }

    /// How sure the answer is, and what records are that follow no rule.
    fn notes_of_producer(&self) -> Vec<Note> {
        let sure = self.seen().into_iter().map(|(_, _, found)| {
            let values = [
                ("n", found.tried.into()),
                ("keys", found.keys.into()),
                ("chance", self.words.average(found.by_chance).into()),
            ];
            self.say("sure.body", &values)
        });
        let sure: Vec<_> = sure.take(1).collect();
        let sure = (!sure.is_empty()).then(|| self.note("sure", sure));
        let usual = self.seen().iter().any(|(.., found)| found.unexplained > 0);
        let usual = usual.then(|| self.note("noRule", [self.say("noRule.body", &[])]));
        usual.into_iter().chain(sure).collect()
    }

    /// What a public report said, with the way to it, where its preset is shown.
    fn reported(&self) -> Option<Note> {
        let Preset { id, source, .. } = self.preset()?;
        let (project, number) = source.as_ref()?.split_once('#')?;
        let link = Piece::Link {
            link: format!("https://github.com/{project}/issues/{number}"),
            text: format!("{project}#{number}"),
        };
        Some(self.note("reported", [Text::join([self.say(&format!("reported.{id}"), &[]), link.into()])]))
    }

    /// The preset that is shown, in whatever language and look.
    fn preset(&self) -> Option<&'static Preset> {
        let shown = fields(&self.report.link);
        preset::ALL.iter().find(|preset| fields(preset.link) == shown)
    }

    /// How the keys of both topics become partitions.
    fn partitioners(&self) -> [Option<Partitioner>; 2] {
        self.topics().map(|(_, topic, _)| resolve(&topic.client))
    }

    /// The rules that are broken between the topics, whoever consumes them.
    pub(super) fn broken(&self) -> Vec<&'static str> {
        let off =
            self.report.verdict.lights.iter().filter(|light| light.needed && !light.on && light.id != "consumers");
        off.map(|light| light.id).collect()
    }

    /// How much lines up, and how much would by chance.
    fn lines_up(&self) -> Note {
        let alignment = &self.report.alignment;
        let bar = |id, share: Option<f64>, lines_up| ShareBar {
            label: self.say(id, &[]),
            share: share.unwrap_or(0.0),
            text: self.words.share(share),
            lines_up,
        };
        let mut bars = vec![
            bar("lines.keys", alignment.share_keys, true),
            bar("lines.traffic", alignment.share_weight, true),
            bar("lines.chance", alignment.chance, false),
        ];
        if self.report.keys.counted {
            bars.remove(0);
        }
        self.note("lines", [Block::Bars { bars }])
    }

    /// Why it lines up or does not.
    fn why(&self) -> Vec<Text> {
        let Report { settings, alignment, verdict, .. } = self.report;
        let (a, b) = (&settings.a, &settings.b);
        let off = self.broken();
        let both = |a: String, b: String| [("a", a.into()), ("b", b.into())];
        let partitioners = self.partitioners();
        let why = match verdict.id {
            // With several rules broken no single one gives the share.
            "count-differs" if off.len() > 1 => self.say("why.several", &[]),
            "count-differs" => {
                let [n, m] = alignment.chance_of;
                let values = [("a", a.partitions.into()), ("b", b.partitions.into()), ("n", n.into()), ("m", m.into())];
                self.say("why.count", &values)
            }
            "aligned-by-luck" => self.say(self.luck(&off), &[]),
            "not-needed" => self.say(&format!("why.{}", settings.join), &[]),
            "key-differs" => {
                let id = if a.key == b.key { "why.salt" } else { "why.column" };
                let [name_a, name_b] = [a, b].map(|topic| self.name(topic).into());
                let [a, b] = both(a.key.join(" + "), b.key.join(" + "));
                self.say(id, &[a, b, ("nameA", name_a), ("nameB", name_b)])
            }
            "bytes-differ" => {
                self.say("why.bytes", &both(names::format(a, &self.words), names::format(b, &self.words)))
            }
            "hash-differs" => {
                let is_hashed =
                    partitioners.iter().flatten().filter(|one| matches!(one.rule, Rule::Hash(..))).count() == 2;
                let id = match settings.join {
                    "foreign-key" => "why.foreignHash",
                    _ if self.has_other_ranges() => "because.ranges",
                    _ if is_hashed => "why.hash",
                    _ => "why.ignored",
                };
                self.say(id, &both(names::title(&a.client, &self.words), names::title(&b.client, &self.words)))
            }
            _ => self.join_caveat().unwrap_or_else(|| self.say("why.aligned", &[])),
        };
        let mut flaws: Vec<Flaw> = partitioners.iter().flatten().filter_map(|one| row(one.id)?.flaw).collect();
        flaws.dedup();
        flaws.retain(|_| off.contains(&"partitioner"));
        [why].into_iter().chain(flaws.into_iter().map(|flaw| self.say(&format!("flaw.{}", flaw.id()), &[]))).collect()
    }

    /// What is said where these keys line up although rules are broken: whether it is so for more than these, at counts that are
    /// powers of two, for ASCII, or with one partition.
    fn luck(&self, off: &[&str]) -> &'static str {
        let [a, b] = self.topics().map(|(_, topic, _)| topic.partitions);
        let [Some(one), Some(other)] = self.partitioners() else { return "why.luck" };
        let is_ascii_only =
            |one: &Partitioner| matches!(row(one.id).and_then(|row| row.flaw), Some(Flaw::SignedBytes | Flaw::KeyCut));
        let has_all_bits = |reduction| matches!(reduction, Reduction::Mask | Reduction::Unsigned);
        match (one.rule, other.rule) {
            _ if (a, b) == (1, 1) => "why.luck.one",
            _ if off != ["partitioner"] => "why.luck",
            (Rule::Hash(hash, one), Rule::Hash(same, other))
                if hash == same && a.is_power_of_two() && has_all_bits(one) && has_all_bits(other) =>
            {
                "why.luck.powers"
            }
            _ if is_ascii_only(&one) || is_ascii_only(&other) => "why.luck.ascii",
            _ => "why.luck",
        }
    }

    /// What Kafka Streams notices, and what fails in silence.
    fn streams(&self) -> Vec<Text> {
        let (off, join) = (self.broken(), self.report.settings.join);
        let mut ids: Vec<_> = match self.report.verdict.id {
            "aligned" | "parted-consumers" => return vec![self.say("streams.aligned", &[])],
            "aligned-by-luck" => return vec![self.say("streams.luck", &[])],
            _ if join == "keyed" => off.clone(),
            _ => vec![join],
        };
        if join == "keyed" && !off.contains(&"key") {
            let is_java = |one: &Partitioner| one.rule == Rule::Hash(HashFn::Murmur2, Reduction::Mask);
            let has_java = self.partitioners().iter().flatten().any(is_java);
            ids.extend([if has_java { "oneSide" } else { "bothSides" }, "instead"]);
        }
        ids.into_iter().map(|id| self.say(&format!("streams.{id}"), &[])).collect()
    }

    fn notes_of_alignment(&self) -> Vec<Note> {
        let Report { settings, alignment, keys, verdict, .. } = self.report;
        let only_count_differs = verdict.lights.iter().all(|light| light.on == (light.id != "count"));
        let luck = match verdict.id {
            "aligned" => self.say("luck.no", &[]),
            _ if only_count_differs => {
                self.say("luck.yes", &[("a", settings.a.partitions.into()), ("b", settings.b.partitions.into())])
            }
            _ => self.say("luck.hash", &[]),
        };
        let partial =
            (alignment.keys > 0 && !keys.counted && alignment.share_keys != alignment.share_weight).then(|| {
                let values =
                    [("keys", self.share(alignment.share_keys)), ("traffic", self.share(alignment.share_weight))];
                self.say("luck.partial", &values)
            });
        let is_apart = |row: &&KeyRow| row.lines_up == Some(false) && !keys.counted;
        let list: Vec<_> = keys.rows.iter().filter(is_apart).take(MOST_APART).map(|row| self.apart(row)).collect();
        let luck = self.note("luck", [luck].into_iter().chain(partial));
        if list.is_empty() {
            return vec![luck];
        }
        let more = self.some("table.more", alignment.keys_apart.saturating_sub(list.len() as u32));
        vec![luck, self.note("apart", some([Block::List { list }, more.into()]))]
    }

    /// A key with both of its partitions.
    fn apart(&self, row: &KeyRow) -> Text {
        let mut text = self.words.key(row.key.as_deref());
        text.extend(format!(" {} → {}", row.a.unwrap_or_default(), row.b.unwrap_or_default()));
        text
    }

    fn notes_of_load(&self) -> Vec<Note> {
        let Report { settings, keys, .. } = self.report;
        let shown = if keys.by_row { 2 } else { 1 };
        let heaviest = self.topics().into_iter().take(shown).filter(|(.., load)| !load.heaviest.is_empty());
        let mut notes: Vec<_> = heaviest
            .map(|(id, topic, load)| {
                let title = if load.no_key.weight > 0.0 { "heaviest.keyed" } else { "heaviest.title" };
                let of = if keys.by_row { format!(": {}", self.name(topic)) } else { String::new() };
                let id = TopicId::named(id).select("heaviest-a", "heaviest-b");
                Note { id, title: self.words.text(title) + &of, body: vec![self.heaviest(load)] }
            })
            .collect();
        notes.push(self.note("hot", [self.say("hot.text", &[]), self.say("hot.chance", &[])]));
        notes.extend(writers::burst(self));
        if !settings.workload.is_empty() {
            let values = [("n", settings.events.into()), ("seed", settings.seed.to_string().into())];
            notes.push(self.note("drawn", [self.say("drawn.text", &values)]));
        }
        notes
    }

    /// The heaviest keys of a topic, each with its hue's place; of drawn ones also how many were to be expected.
    fn heaviest(&self, load: &TopicLoad) -> Block {
        let bars = load.heaviest.iter().map(|key| {
            let expected = key.expected.map_or_else(Text::default, |expected| {
                let values = [("n", self.words.weight(key.weight).into()), ("m", self.words.average(expected).into())];
                self.say("drawn.of", &values)
            });
            ShareBar {
                label: Text::join([Text::key(&key.key), expected]),
                share: key.share.unwrap_or(0.0),
                text: self.words.share(key.share),
                lines_up: false,
            }
        });
        Block::Bars { bars: bars.collect() }
    }

    fn notes_of_change(&self) -> Vec<Note> {
        let Report { settings, change, .. } = self.report;
        let Some(change) = change.as_ref().filter(|change| change.held.alignment.keys > 0) else { return Vec::new() };
        let Report { alignment, settings: held, .. } = &*change.held;
        let (from, to) = (held.a.partitions, held.b.partitions);
        let note = |id, count: u32| {
            let values = [
                ("n", count.into()),
                ("from", from.into()),
                ("to", to.into()),
                ("traffic", self.share(alignment.share_weight.map(|share| 1.0 - share))),
            ];
            self.note(id, [self.say_of(id, &values, count)])
        };
        let other = TopicId::named(change.of).select(&settings.b, &settings.a);
        let both = change.curve.iter().find(|row| row.count == to && row.together.is_some()).map(|row| {
            let values = [
                ("share", self.share(row.together)),
                ("other", self.name(other).into()),
                ("m", other.partitions.into()),
                ("to", to.into()),
                ("topic", self.name(&held.a).into()),
            ];
            self.note("change.both", [self.say("change.both", &values)])
        });
        let notes = [
            (to < from).then(|| note("change.fewer", 0)),
            Some(note("change.stays", alignment.keys_together)),
            Some(note("change.moves", alignment.keys_apart)),
            Some(note("change.old", 0)),
            (change.keeps_remainders && from != to).then(|| note("change.holds", 0)),
            both,
        ];
        notes.into_iter().flatten().collect()
    }

    fn notes_of_trace(&self) -> Vec<Note> {
        let [a, b] = self.topics().map(|(_, topic, _)| Value::from(topic.partitions));
        let parts = self.report.trace.as_ref().map(|trace| {
            let parts = match trace.parts_at {
                Some("member") => return self.note("parts", self.readers(trace.a.member, trace.b.member)),
                _ if trace.a.way == "left-out" || trace.b.way == "left-out" => "leftOut",
                _ if trace.a.hex.is_empty() && trace.b.hex.is_empty() => "ignored",
                _ if trace.key_b.is_some() => "keys",
                Some("divisor") if self.has_other_ranges() => "ranges",
                step => step.unwrap_or("nowhere"),
            };
            self.note("parts", [self.say(&format!("parts.{parts}"), &[])])
        });
        let known = self.say("agreement.known", &[("date", COMPARED.into())]);
        let agreement = self.note("agreement", [self.say("agreement.text", &[("a", a), ("b", b)]), known]);
        let writers = writers::schema(self).into_iter().chain(writers::note(self));
        parts.into_iter().chain([self.note("why", self.why())]).chain(writers).chain([agreement]).collect()
    }

    fn notes_of_redis(&self) -> Vec<Note> {
        let redis = &self.report.redis;
        let never = match redis.xor {
            _ if !redis.differences.is_empty() => {
                let rows = redis.differences.iter().map(|row| {
                    let values = [
                        ("bytes", row.bytes.into()),
                        ("n", row.keys.into()),
                        ("xor", row.xor.to_string().into()),
                        ("kept", self.share(Some(row.kept))),
                    ];
                    self.say_of(
                        if row.xor == 0 { "differences.always" } else { "differences.never" },
                        &values,
                        row.keys,
                    )
                });
                let body = [self.say("differences.text", &[]).into(), Block::List { list: rows.collect() }];
                Some(self.note(if redis.never { "never" } else { "differences" }, body))
            }
            _ if !redis.never => None,
            None => Some(self.note("never", [self.say("never.lengths", &[])])),
            Some(xor) => Some(self.note("never", [self.say("never.xor", &[("xor", xor.to_string().into())])])),
        };
        let busiest = redis.slots.first().map(|slot| {
            let values =
                [("slot", slot.slot.to_string().into()), ("share", self.share(slot.share)), ("n", slot.keys.into())];
            self.say_of("slots.busiest", &values, slot.keys)
        });
        let has_parts = redis.tags.iter().any(|tag| tag.id == "part" && !tag.example.is_empty());
        let no_part = (redis.pairs > 0 && !has_parts).then(|| self.say("tags.noPart", &[]));
        let notes = [
            self.note("slots", [self.say("slots.text", &[])].into_iter().chain(busiest)),
            self.note("tags", [self.say("tags.text", &[])].into_iter().chain(no_part)),
            self.note("which", [self.say("which.text", &[])]),
        ];
        // Literal keys have no tag options to compare.
        never.into_iter().chain(notes).filter(|note| note.id != "tags" || !redis.tags.is_empty()).collect()
    }
}

/// Those that say something.
fn some(blocks: impl IntoIterator<Item = Block>) -> impl Iterator<Item = Block> {
    blocks.into_iter().filter(|block| !matches!(block, Block::Paragraph { text } if text.is_empty()))
}

/// The fields of a link that make the scenario, in an order that two links share.
fn fields(link: &str) -> Vec<&str> {
    let fields = link.strip_prefix("v1:").unwrap_or(link).split('&').filter(|field| !field.is_empty());
    let mut fields: Vec<_> =
        fields.filter(|field| !["lang=", "theme=", "pin=", "by="].iter().any(|look| field.starts_with(look))).collect();
    fields.order_by(Ord::cmp);
    fields
}
