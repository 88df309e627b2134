//! The sign before a result, for every view: `on`, `luck`, `off` for a mismatch, `hot` for another problem, `random` if the result is open
//! or conditional, `neutral` for a join's all-clear that is still open, and empty for a lookup.

use super::Voice;
use crate::{
    report::{Answer, panel},
    scenario::Panel,
    tone::Tone,
};

/// Parts of the ids of the problems in which something differs.
const MISMATCHES: [&str; 8] =
    ["differ", "apart", "parted", "crossslot", "several-writers", "mismatch", "lookups-miss", "stale"];

const NEUTRAL: &str = "neutral";

/// The sign of the panel's whole result.
pub(super) fn of_result(voice: &Voice) -> &'static str {
    if is_conditional(voice) {
        return Tone::Undecided.id();
    }
    let answer = panel::answer(voice.report, voice.panel);
    match (answer.id, answer.severity()) {
        ("placed" | "one-topic" | "no-keys" | "needs-keys" | "nothing-seen", _) => "",
        _ if voice.report.has_open_all_clear() => NEUTRAL,
        // A traced key can match although its topics are not co-partitioned.
        (_, Tone::Problem) if traced_key_matches(voice) => Tone::Risk.id(),
        (id, Tone::Problem) if !MISMATCHES.iter().any(|part| id.contains(part)) => "hot",
        (_, tone) => tone.id(),
    }
}

/// The sign of the headline. It is that of the result, unless the headline is about a step of a replay, or about the key with this id.
#[cfg(all(feature = "wasm", target_arch = "wasm32"))]
pub(crate) fn of_headline(voice: &Voice, key: Option<u32>) -> &'static str {
    use crate::report::records::EventOutcome;

    let report = voice.report;
    if is_conditional(voice) {
        return Tone::Undecided.id();
    }
    let tone = if let Some(row) = report.keys.rows.iter().find(|row| Some(row.id) == key) {
        row.lines_up.map(|matches| if matches { Tone::Good } else { Tone::Problem })
    } else if let Some(records) = report.records.as_ref().filter(|records| records.steps > 0) {
        records.event(records.step).and_then(|event| event.outcome).map(|outcome| match outcome {
            EventOutcome::Hit | EventOutcome::Newest => Tone::Good,
            EventOutcome::Luck => Tone::Risk,
            EventOutcome::Miss | EventOutcome::Stale => Tone::Problem,
        })
    } else {
        return of_result(voice);
    };
    tone.map_or("", |tone| if tone == Tone::Good && report.has_open_all_clear() { NEUTRAL } else { tone.id() })
}

/// Whether the result rests on something that the user has not given.
fn is_conditional(voice: &Voice) -> bool {
    let report = voice.report;
    let answer = panel::answer(report, voice.panel);
    let is_suggested_resize = !report.is_as_given()
        && report.records.as_ref().is_some_and(|records| records.resize.is_some() && records.is_count_suggested);
    // Keys in different slots are normal, and their grouping is only a guess.
    let is_guess = matches!(answer.id, "placed" | "even-masters")
        && report.redis.tagging.as_ref().is_some_and(|tagging| tagging.split > 0);
    [Answer::MISSING_VALUE, Answer::UNCONFIRMED].contains(&answer) || is_suggested_resize || is_guess
}

fn traced_key_matches(voice: &Voice) -> bool {
    let trace = voice.report.trace.as_ref().filter(|_| voice.panel == Panel::Trace);
    trace.is_some_and(|trace| trace.a.partition.is_some() && trace.a.partition == trace.b.partition)
}

#[cfg(test)]
mod tests {
    use alloc::{format, string::String, vec::Vec};

    use super::{Voice, of_result};
    use crate::{
        report::report,
        say::Words,
        scenario::{Lang, link},
    };

    /// The sign and the headline of a scan with 300 keys in each family, and further lines.
    fn scan(families: &[&str], further: &str) -> (&'static str, String) {
        let keys: Vec<_> =
            (100..400).flat_map(|id| families.iter().map(move |name| format!("user:{id}:{name}\n"))).collect();
        let (scenario, issues) = link::read("v1:topics=1&panel=redis", Some((keys.concat() + further).as_bytes()));
        let report = report(&scenario, issues);
        let voice = Voice::new(&report, &Words::of(Lang::En));
        (of_result(&voice), voice.sentence().lead.plain() + &voice.sentence().rest.plain())
    }

    #[test]
    fn a_scan_whose_groups_would_fail_has_no_blue_sign() {
        let (sign, text) = scan(&["cart", "profile"], "");
        assert!(sign == "random" && text.contains("CROSSSLOT"), "{sign} {text}");
        assert_eq!(scan(&["cart"], "").0, "on");
    }

    #[test]
    fn a_repeated_line_is_no_traffic_but_a_weight_is() {
        assert_eq!(scan(&["cart"], "user:100:cart"), scan(&["cart"], ""));
        assert!(scan(&["cart"], "user:100:cart,2").1.contains("of the traffic"));
    }
}
