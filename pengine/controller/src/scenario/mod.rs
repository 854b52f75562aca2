//! Scenarios: tests for a cluster's configuration. They run on the controller, with simulated agents and simulated time.
//!
//! `docs/test.md` describes their language. `read/` makes steps of a text, `play.rs` carries them out on `cluster.rs`, and
//! `judge.rs` decides about expectations.

mod causes;
mod cluster;
mod configure;
mod diary;
mod events;
mod faults;
mod judge;
mod names;
mod objection;
mod play;
mod read;
mod split;
mod step;
mod why_not;
mod why_not_there;

use pengine::Cib;

pub use objection::Objection;
pub use why_not::{Question, QuestionError};

/// The files that a scenario names. An error is a message for people.
pub trait Files {
    /// A whole configuration.
    fn cluster(&self, name: &str) -> Result<Cib, String>;
    /// A text in the configuration language.
    fn commands(&self, name: &str) -> Result<String, String>;
}

/// How a scenario has ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Verdict {
    /// All expectations hold.
    Passed,
    /// The cluster has done something else than expected. The later lines were not tried.
    Failed(Objection),
    /// The scenario has mistakes.
    Invalid(Vec<Objection>),
}

/// Reads a scenario, and runs it.
pub fn run(text: &str, files: &dyn Files) -> Verdict {
    let scenario = match read::scenario(text) {
        Ok(scenario) => scenario,
        Err(mistakes) => return Verdict::Invalid(mistakes),
    };
    match play::play(&scenario, files) {
        Ok(()) => Verdict::Passed,
        Err(objection) if objection.is_mistake() => Verdict::Invalid(vec![objection]),
        Err(objection) => Verdict::Failed(objection),
    }
}
