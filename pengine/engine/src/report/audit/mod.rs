//! Shows an audit: its verdict, each of its scenarios, or metrics.

mod metrics;
mod options;
mod scenarios;
mod verdict;
mod words;

pub use words::scenario_text;
