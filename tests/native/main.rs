//! Integration tests in one binary, which compiles their shared generic code once and runs them in parallel.

mod answers;
mod cache;
mod charts;
mod client_reference;
mod consumers;
mod counted;
mod data;
mod data_formats;
mod diagnosis;
mod evidence;
mod files;
#[cfg(feature = "say")]
mod golden;
mod input;
mod load;
mod manual;
mod observed;
mod own;
mod page;
mod pasted;
mod plan;
mod preview;
mod properties;
mod records;
mod redis_report;
mod said_tables;
mod scenarios;
mod topics;
mod voice;
mod workloads;
