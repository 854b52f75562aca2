//! The tests of the console, by HTTP and in a browser.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

#[macro_use]
extern crate pengine_testing;

mod access;
mod browser;
mod client;
mod pam;

fn main() -> std::process::ExitCode {
    pengine_testing::run(2, &["access::"])
}
