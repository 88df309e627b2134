//! What mends the answer of the open panel: a verb, the lines to copy, what they cost, and the fields that try it here.

use alloc::{
    borrow::ToOwned,
    format,
    string::{String, ToString},
    vec::Vec,
};
use serde::Serialize;

use super::Voice;
use crate::{
    report::{
        Fix, Report,
        answer::{is_computed, refused},
        load::ChoiceRow,
    },
    scenario::{Join, Panel, TopicId},
};

mod assignor;
mod caveat;
mod wording;

/// A change that mends something.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(all(feature = "wasm", target_arch = "wasm32"), derive(tsify::Tsify), tsify(missing_as_null))]
#[serde(rename_all = "camelCase")]
pub struct SaidFix {
    /// Tells it apart from the others, and stays the same while settings change.
    pub id: String,
    /// What to do, in a few words that begin with a verb.
    pub title: String,
    /// The lines that do it, to be copied; a sentence where there are none.
    pub command: String,
    /// Whether there are such lines.
    pub is_line: bool,
    /// What it costs, and what it leaves as it is.
    pub not: String,
    /// The fields of a link that show what comes of it, each with what it is set to as if somebody had typed it.
    pub set: Vec<[String; 2]>,
    /// Display order: lower is safer. See [`SaidVerdict::ranked`](super::SaidVerdict::ranked).
    pub rank: u32,
}

/// Sets fields of both topics.
fn of_both(fields: &[(&str, String)]) -> Vec<[String; 2]> {
    let of = |topic| fields.iter().map(move |(field, value)| [format!("{topic}.{field}"), value.clone()]);
    of("a").chain(of("b")).collect()
}

/// The fields that key both topics as a row says.
pub(super) fn keyed_as(row: &ChoiceRow) -> Vec<[String; 2]> {
    of_both(&[("key", row.key.join("\n")), ("salt", row.salt.to_string()), ("salted", row.salted.to_owned())])
}

impl Voice<'_> {
    /// What mends the answer that a panel gives, and what to do where nothing does.
    pub(super) fn fixes(&self, panel: Panel, answer: &str) -> (Vec<SaidFix>, Option<String>) {
        match (panel, answer) {
            (_, "topics-differ" | "hot-tag") => (Vec::new(), Some(self.words.text(&format!("advice.{answer}")))),
            (_, "uneven-masters") if self.report.settings.literal_keys => {
                (Vec::new(), Some(self.words.text("advice.uneven-masters")))
            }
            (_, "identified" | "written-alike") => (Vec::new(), None),
            (Panel::Redis, _) => self.fixes_for_redis(answer),
            (Panel::Producer, "nothing-seen" | "few-records" | "no-keys") => (Vec::from([self.bring()]), None),
            (Panel::Producer, "no-rule") => (Vec::new(), Some(self.words.text("noRule.body"))),
            (Panel::Producer, _) => self.fixes_for_found(),
            (Panel::Load, "hot-key" | "hot-partition" | "too-few-keys") => self.fixes_for_load(),
            (Panel::Change, "keys-move") => (self.worded(&self.report.panel_fixes), None),
            (Panel::Consumers, "idle-members" | "hot-member") if !self.is_joined() => self.fixes_for_members(answer),
            (Panel::Consumers, "idle-members") => {
                let idle = self.report.consumers.idle;
                (Vec::new(), Some(self.some("fix.idle", idle).plain()))
            }
            // Such a join does not ask for both sides.
            (Panel::Consumers, "pairs-parted") if self.report.settings.join != Join::Keyed.id() => {
                (Vec::new(), Some(self.words.text(&format!("why.{}", self.report.settings.join))))
            }
            // Whatever else differs, a share group never gives one member both sides.
            (Panel::Consumers, "pairs-shared") => (self.fixes_for_group(), None),
            _ => self.fixes_for_topics(),
        }
    }

    /// What has another assignor.
    fn fixes_for_group(&self) -> Vec<SaidFix> {
        self.report.verdict.fixes.iter().filter(|fix| fix.assignor.is_some()).map(|fix| self.fix(fix)).collect()
    }

    /// What gives every member its part, where that is all that is asked.
    fn fixes_for_members(&self, answer: &str) -> (Vec<SaidFix>, Option<String>) {
        let Report { settings, consumers, .. } = self.report;
        let fixes = self.fixes_for_group();
        let larger = if settings.b.partitions > settings.a.partitions { &settings.b } else { &settings.a };
        let values = [("n", consumers.idle.into()), ("topic", self.name(larger).into())];
        let advice = match answer {
            // With many partitions the other assignors are tried later.
            _ if !fixes.is_empty() || consumers.strip.is_empty() => None,
            "idle-members" => Some(self.say_of("fix.idle.apart", &values, consumers.idle).plain()),
            _ => Some(self.words.text("fix.hotMember")),
        };
        (fixes, advice)
    }

    /// The way to more records with their partitions.
    fn bring(&self) -> SaidFix {
        SaidFix {
            id: "bring".to_owned(),
            title: self.words.text("bring.title"),
            command: self.kcat(),
            is_line: true,
            not: self.words.text("bring.body"),
            set: Vec::new(),
            rank: 0,
        }
    }

    /// What has both topics agree once they are set as they were written.
    fn fixes_for_found(&self) -> (Vec<SaidFix>, Option<String>) {
        let Some(verdict) = &self.report.evidence.verdict else { return (Vec::new(), None) };
        let mut report = Report { verdict: verdict.clone(), ..self.report.clone() };
        let mut taken = Vec::new();
        for (side, _, found) in self.seen() {
            let Some(now) = found.now() else { continue };
            let topic = TopicId::named(side).select(&mut report.settings.a, &mut report.settings.b);
            (topic.client, topic.format, topic.partitions) = (now.client.clone(), now.format, now.partitions);
            taken.extend([
                [side.to_owned(), now.partitions.to_string()],
                [format!("{side}.client"), now.client.clone()],
                [format!("{side}.format"), now.format.to_owned()],
            ]);
        }
        let (mut fixes, advice) = Voice { report: &report, ..self.clone() }.fixes_for_topics();
        for fix in &mut fixes {
            fix.set.splice(0..0, taken.iter().cloned());
        }
        (fixes, advice)
    }

    /// What has both topics agree.
    fn fixes_for_topics(&self) -> (Vec<SaidFix>, Option<String>) {
        let Report { settings, verdict, .. } = self.report;
        let off = self.report.verdict.lights.iter().filter(|light| light.needed && !light.on);
        let is_computed = [&settings.a, &settings.b].iter().all(|topic| is_computed(&topic.client));
        let fixes = self.worded(&verdict.fixes);
        let advice = match verdict.id {
            _ if off.clone().count() == 0 || !fixes.is_empty() => None,
            _ if off.clone().all(|light| light.id == "consumers") => Some("fix.noAssignor"),
            "key-differs" => Some("fix.sameKey"),
            // Any other format can be followed.
            "bytes-differ" => Some("fix.ownName"),
            _ if self.has_other_ranges() => Some("fix.ranges"),
            _ if !is_computed => Some("fix.custom"),
            _ => Some("fix.byHand"),
        };
        (fixes, advice.map(|id| self.words.text(id)))
    }

    fn worded(&self, fixes: &[Fix]) -> Vec<SaidFix> {
        fixes.iter().map(|fix| self.fix(fix)).collect()
    }

    fn fixes_for_load(&self) -> (Vec<SaidFix>, Option<String>) {
        let Report { load, panel_fixes, .. } = self.report;
        let hotter = TopicId::named(load.hotter.unwrap_or_default()).select(&load.a, &load.b);
        let id = if hotter.no_key.partition == hotter.busiest { "fix.load.null" } else { "fix.load.none" };
        // With much data, the choices are computed later.
        let advice = (panel_fixes.is_empty() && !load.choices.is_empty()).then(|| self.words.text(id));
        (self.worded(panel_fixes), advice)
    }

    fn fixes_for_redis(&self, answer: &str) -> (Vec<SaidFix>, Option<String>) {
        let Report { redis, settings, panel_fixes, .. } = self.report;
        let typed = refused(&redis.command).filter(|_| !redis.command.standard);
        let spans_slots = redis.command.keys.windows(2).any(|pair| pair[0].slot != pair[1].slot);
        let advice = match (answer, typed) {
            ("uneven-masters", _) => "fix.masters",
            (_, Some(_)) if !spans_slots => "fix.refused",
            _ if !panel_fixes.is_empty() => return (self.worded(panel_fixes), None),
            (_, Some(row)) if row.script => "fix.script",
            (_, Some(row)) if row.outcome == "split" => "fix.clientSplits",
            (_, Some(_)) => "fix.noEntity",
            _ if settings.more_patterns.is_empty() => "fix.patterns",
            _ => "fix.patterns.many",
        };
        (Vec::new(), Some(self.words.text(advice)))
    }
}
