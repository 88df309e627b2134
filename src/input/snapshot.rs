//! What a program read from a cluster, as the link fields that pasted tool output would give.

mod kafka;
mod redis;

pub(crate) use kafka::watched_group_fields;
pub use kafka::{Group, Member, Offsets, Topic, group_fields, topic_fields};
pub use redis::{Master, MasterLoad, redis_fields, redis_load_fields};
