//! The tests of the scheduler: alone, and in a real Pacemaker.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

#[macro_use]
extern crate pengine_testing;

mod install;
mod pacemaker;
mod service;
mod support;

fn main() -> std::process::ExitCode {
    pengine_testing::run(3, &["pacemaker::"])
}
