//! Deprecated: use `pengine_host::monitor`, which has the same items.

pub use pengine_host::monitor::{Monitor, MonitorError, Repetition, Source, Way, answer, refusal, run, screen};
