//! What `inspect` concludes from a Redis Cluster of three masters. Each healthy case has a faulty twin.

use copartition::{
    input::snapshot::{Master, MasterLoad, redis_fields},
    redis::slot,
    report::{Report, report},
    say::{Voice, Words},
    scenario::{Lang, Scenario, link},
    survey::Annotations,
};

const NODES: &str = "\
aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-5460
bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb 10.0.0.2:6379@16379 master - 0 0 2 connected 5461-10922
cccccccccccccccccccccccccccccccccccccccc 10.0.0.3:6379@16379 master - 0 0 3 connected 10923-16383";
const FIRST_SLOTS: [u16; 4] = [0, 5461, 10923, 16384];

#[derive(Clone)]
struct Cluster {
    masters: Vec<Master>,
    loads: [MasterLoad; 3],
}

impl Cluster {
    /// 300 keys without a tag, and 500 under each tag. The tags `b` and `f` are on the first master, `c` on the second and `a` on the third.
    fn with_tags(tags: &[&str]) -> Self {
        let tagged = tags.iter().flat_map(|tag| (0..500).map(move |id| format!("bull:{{{tag}}}:{id}")));
        let keys: Vec<_> = tagged.chain((0..300).map(|id| format!("user:{id}"))).map(String::into_bytes).collect();
        let master = |index: usize| {
            let slots = FIRST_SLOTS[index]..FIRST_SLOTS[index + 1];
            let mut master = Master { address: format!("10.0.0.{}:6379", index + 1), ..Master::default() };
            master.scanned.extend(keys.iter().filter(|key| slots.contains(&slot(key).get())).cloned());
            master.keys_by_slot.extend(slots.clone().map(|slot| (slot, 0)));
            for key in &master.scanned {
                master.keys_by_slot[usize::from(slot(key).get() - slots.start)].1 += 1;
            }
            Master { slots: slots.len() as u64, keys: Some(master.scanned.len() as u64), ..master }
        };
        let mut load = MasterLoad::default();
        load.bytes = Some(1_000_000);
        Self { masters: (0..3).map(master).collect(), loads: [load.clone(), load.clone(), load] }
    }

    /// Each master's percentage of its memory limit, and its evicted keys.
    fn with_memory(masters: [(u64, u64); 3]) -> Self {
        let mut cluster = Self::with_tags(&[]);
        for (load, (percent, evicted)) in cluster.loads.iter_mut().zip(masters) {
            (load.used_bytes, load.max_bytes, load.evicted_keys) = (Some(percent), Some(100), Some(evicted));
        }
        cluster
    }

    fn fields(&self) -> String {
        redis_fields(NODES, &self.masters, &self.loads)
    }

    fn scenario(&self) -> Scenario {
        link::read(&format!("v1:origin=own&topics=1&{}", self.fields()), None).0
    }

    fn answer(&self) -> &'static str {
        report(&self.scenario(), Vec::new()).answer.id.id()
    }

    fn text(&self) -> String {
        text(&report(&self.scenario(), Vec::new()))
    }
}

/// The headline, its explanation and the steps.
fn text(report: &Report) -> String {
    let words = Words::of(Lang::En);
    let voice = Voice::new(report, &words);
    format!("{} {:?}", voice.sentence().plain(), voice.all())
}

#[test]
fn a_large_tag_is_a_problem_only_on_an_overloaded_master() {
    let even = Cluster::with_tags(&["a", "b", "c"]);
    assert_eq!(even.answer(), "even-masters");
    assert!(!even.fields().contains("tags"));
    let lone = Cluster::with_tags(&["b"]);
    assert_eq!(lone.answer(), "big-tag");
    assert!(lone.text().contains("narrower hash tag"));
}

#[test]
fn tags_that_happen_to_share_a_master_are_moved_and_not_renamed() {
    let text = Cluster::with_tags(&["a", "b", "c", "f"]).text();
    assert!(text.contains("--cluster reshard") && !text.contains("narrower"), "{text}");
}

#[test]
fn typed_keys_blame_a_tag_only_if_it_stands_out() {
    let said = |tags: &[(&str, u32)]| {
        let keys = tags.iter().flat_map(|(tag, n)| (0..*n).map(move |id| format!("bull:%7B{tag}%7D:{id}")));
        let link = format!("v1:panel=redis&redis.keys=literal&rows={}", keys.collect::<Vec<_>>().join(";"));
        let (scenario, issues) = link::read(&link, None);
        let report = report(&scenario, issues);
        (report.answer.id.id(), text(&report).contains("Several hash tags"))
    };
    assert_eq!(said(&["b", "f", "j", "n", "a", "c"].map(|tag| (tag, 47))), ("uneven-masters", true));
    assert_eq!(said(&[("b", 180), ("f", 8), ("a", 47), ("c", 47)]), ("hot-tag", false));
}

#[test]
fn a_slot_is_hot_only_if_it_uses_cpu_time_that_the_other_masters_do_not() {
    let answer = |times: [u64; 3]| {
        let mut cluster = Cluster::with_tags(&[]);
        for ((master, first), time) in cluster.masters.iter_mut().zip(FIRST_SLOTS).zip(times) {
            master.cpu_by_slot = (0..30).map(|index| (first + index, if index == 0 { time } else { 0 })).collect();
        }
        cluster.answer()
    };
    assert_eq!([[0; 3], [90_000; 3], [90_000, 0, 0]].map(answer), ["even-masters", "even-masters", "hot-slot"]);
}

#[test]
fn a_master_is_full_unless_all_evict_alike_or_it_has_room_again() {
    for (masters, answer, words) in [
        ([(99, 37_075), (40, 0), (40, 0)], "full-master", "37,075"),
        ([(99, 37_075), (99, 900), (99, 800)], "full-master", "restarted"),
        ([(100, 0), (40, 0), (40, 0)], "full-master", "OOM"),
        ([(99, 37_075), (99, 36_000), (99, 38_000)], "even-masters", "normal for a cache"),
        ([(40, 37_075), (40, 0), (40, 0)], "even-masters", "evicted earlier"),
        ([(92, 0), (40, 0), (40, 0)], "even-masters", "spread evenly"),
    ] {
        let cluster = Cluster::with_memory(masters);
        assert_eq!(cluster.answer(), answer, "{masters:?}");
        assert!(cluster.text().contains(words), "{}", cluster.text());
    }
}

#[test]
fn a_tag_that_looks_like_a_secret_is_shortened_and_keeps_its_slot() {
    for (tag, shown) in [
        ("9f86d081884c7d659a2feaa0c55ad015", "{9f86…}"),
        ("sess:3f2b8c1e-7a4d-4e9b-b1c6-5d0a9e8f7c21", "{sess:3f2b…}"),
        ("Xk-qPzR_wLmT-vBnYc_Hd", "{Xk-q…}"),
        ("qwhzkdmvnrtpxbcgjsflaeuy", "{qwhz…}"),
        ("email-notifications-v2", "{email-notifications-v2}"),
        ("orderProcessingQueue", "{orderProcessingQueue}"),
        ("tenant:4711", "{tenant:4711}"),
    ] {
        let cluster = Cluster::with_tags(&[tag]);
        let text = cluster.text();
        assert!(text.contains(shown) && text.contains(&format!("slot {}", slot(tag.as_bytes()).get())), "{text}");
        assert_eq!(cluster.fields().contains(&tag[tag.len() - 4..]), !shown.contains('…'), "{tag}");
    }
}

#[test]
fn printed_commands_have_the_connection_options_and_links_have_no_paths() {
    let commands = "redis-cli -u redis://a:1 PING; redis-cli --cluster check a:1";
    assert_eq!(Annotations::redis(false).with_address(commands), commands);
    let mut annotations = Annotations::redis(true);
    annotations.set_redis_options(1, ["/tls/ca.pem", "my cert", "it's"].map(|path| Some(path.into())), false);
    let files = "--cacert /tls/ca.pem --cert 'my cert' --key KEY_FILE";
    assert_eq!(
        annotations.with_address(commands),
        format!("redis-cli {files} -n 1 -u rediss://a:1 PING; redis-cli --tls {files} --cluster check a:1")
    );
    let mut scenario = Cluster::with_tags(&["a", "b", "c", "f"]).scenario();
    annotations.add_to(&mut scenario);
    let text = text(&report(&scenario, Vec::new()));
    assert!(text.contains("--tls --cacert CA_FILE --cert CERT_FILE --key KEY_FILE --cluster reshard"), "{text}");
}
