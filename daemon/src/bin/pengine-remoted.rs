//! The daemon `pengine-remoted` for remote, guest and bundle nodes. It is also the tools that agents call there.

use std::ffi::OsString;
use std::process::ExitCode;

fn main() -> ExitCode {
    let words: Vec<OsString> = std::env::args_os().collect();
    pengine_tools::run(&words).unwrap_or_else(|| pengined::remoted::run(&words))
}
