//! The node daemon `pengined`. It is also the tools that agents call.

use std::ffi::OsString;
use std::process::ExitCode;

fn main() -> ExitCode {
    let words: Vec<OsString> = std::env::args_os().collect();
    pengined::startup::main(&words)
}
