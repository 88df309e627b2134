//! The structs of d84342d8 that callers write as full literals. None may gain a field. The test is that this file compiles.

use copartition_inspect::{Run, kafka::Request};

const _: fn(Request) = |Request { topics: _, filter: _, group: _, period: _ }| ();
const _: fn(Run) = |Run { records: _, bytes: _, timeout: _, interrupted: _, progress: _ }| ();
