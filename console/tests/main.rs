//! The tests of the console, by HTTP and in a browser.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

#[macro_use]
extern crate pengine_testing;

mod access;
mod answers;
mod browser;
mod client;
mod pam;
mod same_changes;

use std::process::ExitCode;

use pengine_testing::{Harness, run};

fn main() -> ExitCode {
    run(Harness { tests_per_processor: 2, slow: &["answers::", "access::strangers"], in_threads: &["browser::"] })
}
