//! The tests of the library's public API, by module. One binary compiles their shared generic code once.

mod alignment;
mod assignor;
mod builder;
mod bulk;
mod cache;
mod chart;
mod data;
mod hash;
mod input;
mod key;
mod manual;
mod observed;
mod partitioner;
mod redis;
mod report;
mod say;
mod scenario;
mod simulate;
mod simulation;
mod skew;
mod snippet;
mod support;
mod survey;
mod vectors;
