//! The structs of d84342d8 that callers write as full literals. None may gain a field. The test is that this file compiles.

use copartition_inspect::{Run, kafka::Request};

const _: fn(Request) = |Request { topics: _, filter: _, group: _, period: _ }| ();
const _: fn(Run) = |Run { records: _, bytes: _, timeout: _, interrupted: _, progress: _ }| ();

/// The signatures that fe844d6d added.
mod fe844d6d {
    #![allow(clippy::type_complexity)]

    use std::collections::BTreeSet;

    use copartition::input::snapshot::Topic;
    use copartition::survey::{Log, Watched};
    use copartition_inspect::kafka::{Cluster, Request, Settings, read_and_watch};
    use copartition_inspect::{Error, Options, Run, redis};

    type Outcome = Result<(Cluster, Vec<Watched>), Error>;
    const _: fn(&Settings, &Request, &Options, &Run, &mut dyn FnMut(Topic, Log)) -> Outcome = read_and_watch;
    const _: fn(redis::Cluster) -> (u64, BTreeSet<u64>) = |cluster| (cluster.database, cluster.other_databases);
}
