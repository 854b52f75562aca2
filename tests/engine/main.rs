//! The tests of the engine with fixtures, recorded cases and random clusters, and of the repository itself.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

#[macro_use]
extern crate pengine_testing;

mod answers;
mod audit_judge;
mod audits;
mod causes;
mod configured;
mod conformance;
mod crm_language;
mod explanations;
mod fixtures;
mod hostile;
mod layers;
mod limits;
mod links;
mod oracle;
mod planner;
mod properties;
mod registration;
mod repairs;
mod repeatable;
mod robustness;
mod rule_codes;
mod score_trace;
mod validation;

use std::process::ExitCode;

use pengine_testing::{Harness, run};

fn main() -> ExitCode {
    run(Harness { tests_per_processor: 1, slow: &["audit_judge::", "limits::", "properties::"], in_threads: &[] })
}
