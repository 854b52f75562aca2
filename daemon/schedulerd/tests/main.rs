//! The tests of the scheduler: alone, and in a real Pacemaker.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

#[macro_use]
extern crate pengine_testing;

mod install;
mod pacemaker;
mod service;
mod support;

use std::process::ExitCode;

use pengine_testing::{Harness, run};

fn main() -> ExitCode {
    run(Harness { tests_per_processor: 3, slow: &["pacemaker::", "service::plans::memory"], in_threads: &[] })
}
