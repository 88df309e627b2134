//! Consumers: which consumer reads which partitions.

use alloc::{
    format,
    string::{String, ToString},
    vec,
    vec::Vec,
};

use super::{
    LegendEntry, Maker, Panel, PanelText, Pick, Report, SaidLight, SaidMeasure, SaidTable, Sentence, Text, Voice,
};
use crate::{
    report::{KeyRow, load::HOT, missing::MEMBERS, panel},
    say::{
        SaidColumn, SaidRow, names,
        pick::{row_of_partition, runs},
        verdict::on_or_off,
    },
    scenario::{Join, TopicId},
};

mod headline;
mod notes;

pub(super) const TEXT: PanelText = PanelText {
    headline,
    checks: |voice| if voice.is_joined() { voice.pair_checks() } else { voice.lights_of_members() },
    advice,
    charts: |voice| voice.charts(&["consumers"]),
    tables: |_| &["consumers"],
    legend,
    measures,
    notes: notes::notes,
    subject,
    mark,
    assumed: |voice| voice.assumed_group(),
    builders: &[("consumers", consumers)],
    ..super::DEFAULT
};

fn headline(voice: &Voice) -> Sentence {
    let sentence = voice.all_assignments(panel::answer(voice.report, Panel::Consumers).id, voice.consumers());
    let pinned = |pin: &KeyRow| {
        Some(Text::join([voice.pinned(pin), voice.readers(pin.member_a, pin.member_b).unwrap_or_default()]))
    };
    Sentence { counts: voice.group_counts(), ..voice.with_pin(sentence, pinned) }
}

fn advice(voice: &Voice) -> Option<String> {
    let Report { answer, settings, consumers, .. } = voice.report;
    let larger = if settings.b.partitions > settings.a.partitions { &settings.b } else { &settings.a };
    let values = [("n", consumers.idle.into()), ("topic", voice.name(larger).into())];
    match answer.id {
        "idle-members" if voice.is_joined() => {
            let is_by_topic = consumers.partitions_each[1] > 1;
            let other = is_by_topic.then(|| voice.say("fix.idle.assignor", &[]));
            Some(Text::join(other.into_iter().chain([voice.some("fix.idle", consumers.idle)])).plain())
        }
        // With many partitions the other assignors are tried later.
        "idle-members" | "hot-member" if consumers.strip.is_empty() => None,
        "idle-members" => Some(voice.say_of("fix.idle.apart", &values, consumers.idle).plain()),
        "hot-member" => Some(voice.words.text("fix.hotMember")),
        // Such a join does not need both sides on one consumer.
        "pairs-parted" if settings.join != Join::Keyed.id() => {
            Some(voice.words.text(&format!("why.{}", settings.join)))
        }
        "pairs-shared" => None,
        _ => voice.pair_advice(),
    }
}

fn legend(voice: &Voice) -> Vec<Option<LegendEntry>> {
    let Report { settings, consumers, .. } = voice.report;
    let is_pair = settings.topics == 2;
    let has_sides = is_pair && voice.is_joined() && !voice.is_shared();
    vec![
        voice.topic_entry("squarea", if is_pair { "legend.boxA" } else { "legend.assigned" }, &settings.a),
        voice.topic_entry("squareb", "legend.boxA", &settings.b).filter(|_| is_pair),
        voice.entry("level flat", "legend.bothSides").filter(|_| has_sides),
        voice.entry("dashed", "legend.partedSides").filter(|_| has_sides),
        voice.entry("", "legend.shared").filter(|_| voice.is_shared()),
        voice.part_entry("legend.busiest", consumers.drawn, consumers.members),
    ]
}

fn measures(voice: &Voice) -> Vec<SaidMeasure> {
    let Report { consumers, .. } = voice.report;
    let of = |n: u32, m: u32| voice.say("consumers.of", &[("n", n.into()), ("m", m.into())]).plain();
    let values = [
        ("numbers", of(consumers.numbers_together, consumers.numbers)),
        ("keys", voice.words.share(consumers.share_keys)),
        ("traffic", voice.words.share(consumers.share_weight)),
        ("ratio", voice.words.ratio(consumers.max_over_mean)),
        ("idle", of(consumers.idle, consumers.members)),
    ];
    let asked: &[&str] = match () {
        () if voice.is_shared() => &["idle"],
        () if !voice.is_joined() => &["ratio", "idle"],
        () => &["numbers", "keys", "traffic", "ratio", "idle"],
    };
    let values = values.into_iter().filter(|(id, _)| asked.contains(id));
    values.map(|(id, value)| voice.measure("consumers", id, [value].into())).collect()
}

fn subject(voice: &Voice) -> String {
    [voice.topic_subjects(), names::assignor(voice.report.settings.assignor, &voice.words)].join("; ")
}

fn mark(voice: &Voice, pick: &Pick) -> Option<Text> {
    let said = voice.mark_of_topics(pick)?;
    let &Pick::Partition { topic, partition, last } = pick else { return Some(said) };
    let side = TopicId::named(topic).index();
    let owner = row_of_partition(voice.topics()[side].2, partition, last)
        .and_then(|_| *voice.report.consumers.owners[side].get(partition as usize)?);
    Some(owner.map_or(said.clone(), |owner| {
        voice.say("pick.owned", &[("partition", said.into()), ("n", owner.to_string().into())])
    }))
}

impl Voice<'_> {
    /// The group size and the partition counts, as one sentence.
    pub(in crate::say) fn group_counts(&self) -> Text {
        let Report { settings, consumers, .. } = self.report;
        let a = self.settable("a", settings.a.partitions);
        let partitions = self.say_of("say.partitions", &[("n", a.clone())], self.plural("a", settings.a.partitions));
        let values = [
            ("members", self.members()),
            ("topic", self.name(&settings.a).into()),
            ("topics", settings.topics.into()),
            ("n", consumers.partitions.into()),
            ("partitions", partitions.into()),
            ("a", a),
            ("b", self.settable("b", settings.b.partitions)),
        ];
        self.say_of("say.counts.consumers", &values, self.plural(MEMBERS, consumers.members))
    }

    /// Whether every member has its part, where no topics are joined; of a share group nobody knows how much.
    fn lights_of_members(&self) -> Vec<SaidLight> {
        let consumers = &self.report.consumers;
        let idle = [("n", consumers.idle.into()), ("m", consumers.members.into())];
        let is_even = consumers.max_over_mean.map(|ratio| ratio < HOT).filter(|_| !self.report.is_lookup());
        let even = is_even.map(|is_even| {
            let most = self.plain("light.even.most", &[("share", self.share(consumers.busiest_share))]);
            self.own_light("even", is_even, most, on_or_off(is_even))
        });
        let has_work = consumers.idle == 0;
        let work = self.own_light("work", has_work, self.plain("light.work.idle", &idle), on_or_off(has_work));
        [work].into_iter().chain(even).collect()
    }
}

fn consumers(maker: &Maker) -> SaidTable {
    let Voice { report, words, .. } = maker.voice;
    let [a, b] = maker.topics().map(|column| SaidColumn { is_number: false, ..column });
    let is_shared = maker.voice.is_shared();
    let has_total = report.settings.topics > 2 && !is_shared;
    let has_sides = maker.voice.is_joined() && !is_shared;
    let columns = [
        Some(maker.text("member")),
        Some(a),
        Some(b),
        has_total.then(|| maker.number_as("partitions", "table.allPartitions")),
        has_sides.then(|| maker.number("together")),
        (!is_shared).then(|| maker.number("weight")),
        (!is_shared).then(|| maker.number("share")),
    ];
    let partitions = |of: &[u32]| if is_shared { maker.word("table.any") } else { runs(of) };
    maker.table(columns.into_iter().flatten(), &report.consumers.rows, report.consumers.more, |row| {
        let cells = [
            Some(maker.consumer(row.member)),
            Some(partitions(&row.a)),
            Some(partitions(&row.b)),
            has_total.then(|| words.count(row.partitions)),
            has_sides.then(|| words.count(row.together)),
            (!is_shared).then(|| words.weight(row.weight)),
            (!is_shared).then(|| words.share(row.share)),
        ];
        let mark = if Some(row.member) == report.consumers.busiest { "busiest" } else { "" };
        let cells = cells.into_iter().flatten().map(Text::from);
        SaidRow::new(Pick::Member { member: row.member }, mark, cells)
    })
}
