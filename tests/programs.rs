//! Programs as other people wrote them against the first release, one for each part of the library. They are never edited to fit:
//! where one no longer builds, or comes to something else, the library has broken what people have built on it.
//!
//! Only `#[non_exhaustive]` enums may gain variants. Structs may gain fields, except those that callers write as full literals.

use std::{fs, path::Path};

#[path = "programs/assignor.rs"]
mod assignor;
#[cfg(feature = "report")]
#[path = "programs/builder.rs"]
mod builder;
#[path = "programs/catalog.rs"]
mod catalog;
#[cfg(feature = "svg")]
#[path = "programs/chart.rs"]
mod chart;
#[cfg(feature = "say")]
#[path = "programs/csv.rs"]
mod csv;
#[cfg(feature = "data")]
#[path = "programs/data.rs"]
mod data;
#[cfg(feature = "report")]
#[path = "programs/described.rs"]
mod described;
#[path = "programs/hash.rs"]
mod hash;
#[path = "programs/key.rs"]
mod key;
#[cfg(all(feature = "data", feature = "svg"))]
#[path = "programs/literals.rs"]
mod literals;
#[cfg(feature = "report")]
#[path = "programs/many_topics.rs"]
mod many_topics;
#[cfg(feature = "data")]
#[path = "programs/observed.rs"]
mod observed;
#[path = "programs/partitioner.rs"]
mod partitioner;
#[cfg(feature = "report")]
#[path = "programs/plan.rs"]
mod plan;
#[cfg(feature = "report")]
#[path = "programs/recording.rs"]
mod recording;
#[cfg(feature = "say")]
#[path = "programs/records.rs"]
mod records;
#[path = "programs/redis.rs"]
mod redis;
#[cfg(feature = "report")]
#[path = "programs/report.rs"]
mod report;
#[cfg(feature = "report")]
#[path = "programs/scenario.rs"]
mod scenario;
#[cfg(all(feature = "data", feature = "svg"))]
#[path = "programs/signatures.rs"]
mod signatures;
#[cfg(all(feature = "data", feature = "svg"))]
#[path = "programs/signatures_2e7c920.rs"]
mod signatures_2e7c920;
#[cfg(all(feature = "data", feature = "svg"))]
#[path = "programs/signatures_3a60301b.rs"]
mod signatures_3a60301b;
#[cfg(all(feature = "data", feature = "say"))]
#[path = "programs/signatures_537aa1f3.rs"]
mod signatures_537aa1f3;
#[cfg(feature = "data")]
#[path = "programs/signatures_573b8932.rs"]
mod signatures_573b8932;
#[cfg(all(feature = "data", feature = "svg"))]
#[path = "programs/signatures_75685204.rs"]
mod signatures_75685204;
#[cfg(feature = "say")]
#[path = "programs/signatures_86e51403.rs"]
mod signatures_86e51403;
#[cfg(all(feature = "data", feature = "svg"))]
#[path = "programs/signatures_cae56ab5.rs"]
mod signatures_cae56ab5;
#[cfg(all(feature = "data", feature = "svg"))]
#[path = "programs/signatures_d84342d8.rs"]
mod signatures_d84342d8;
#[cfg(all(feature = "data", feature = "svg"))]
#[path = "programs/signatures_d94ca61.rs"]
mod signatures_d94ca61;
#[cfg(all(feature = "data", feature = "svg"))]
#[path = "programs/signatures_d94d3ae6.rs"]
mod signatures_d94d3ae6;
#[cfg(all(feature = "data", feature = "svg"))]
#[path = "programs/signatures_fe844d6d.rs"]
mod signatures_fe844d6d;
#[cfg(feature = "data")]
#[path = "programs/sniff.rs"]
mod sniff;
#[cfg(feature = "svg")]
#[path = "programs/snippet.rs"]
mod snippet;
#[cfg(feature = "data")]
#[path = "programs/survey.rs"]
mod survey;
#[cfg(feature = "svg")]
#[path = "programs/svg.rs"]
mod svg;
#[cfg(feature = "svg")]
#[path = "programs/titled.rs"]
mod titled;
#[path = "programs/topics.rs"]
mod topics;
#[cfg(all(feature = "data", feature = "svg"))]
#[path = "programs/types.rs"]
mod types;

#[cfg(any(
    all(feature = "svg", not(feature = "chart")),
    all(any(feature = "chart", feature = "data"), not(feature = "report"))
))]
compile_error!("a feature no longer brings those that it builds on");

/// Other crates ask for features by name.
#[test]
fn features_have_their_names() {
    let manifest = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("Cargo.toml")).unwrap();
    let features = manifest.split("[features]").nth(1).unwrap().split("\n[").next().unwrap();
    for name in ["default", "report", "data", "reader", "say", "chart", "svg", "wasm", "replay", "hifijson"] {
        assert!(features.lines().any(|line| line.starts_with(&format!("{name} = ["))), "no feature {name}");
    }
}
