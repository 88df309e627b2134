//! The public API that d94d3ae6 added. The test is that this file compiles.

use copartition::{data, input, say::Voice};

const _: fn(&[u8], &mut String) -> input::Input = input::classify_with_client_ids;
const _: for<'a> fn(Voice<'a>, &str) -> Voice<'a> = |voice, ids| voice.with_client_ids(ids);
const _: fn(data::Options) -> bool = |options| options.is_redis;
