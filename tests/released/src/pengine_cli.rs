//! Uses each public item of the released `pengine_cli`. `generate.py` writes this file.

use crate::{Is, type_of};

const _: () = { fn pin(a0: impl Iterator<Item = std::ffi::OsString>) -> std::process::ExitCode { pengine_cli::run(a0) } };
