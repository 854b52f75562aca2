//! Uses each public item of the released `pengine_tools`. `generate.py` writes this file.

use crate::{Is, type_of};

const _: () = { fn pin(value: &pengine_tools::Environment) { match value {
    pengine_tools::Environment { socket, resource, attribute_node, cib_file } => { let _: Is<std::path::PathBuf> = type_of(socket); let _: Is<Option<String>> = type_of(resource); let _: Is<Option<String>> = type_of(attribute_node); let _: Is<Option<std::path::PathBuf>> = type_of(cib_file); }
} } };
const _: fn() -> pengine_tools::Environment = <pengine_tools::Environment>::of_process;
const _: () = { fn pin(value: pengine_tools::Environment) -> impl Clone + Default + Send + Sync + std::fmt::Debug { value } };

const _: () = { fn pin(value: &pengine_tools::ToolOutput) { match value {
    pengine_tools::ToolOutput { status, out, err } => { let _: Is<u8> = type_of(status); let _: Is<String> = type_of(out); let _: Is<String> = type_of(err); }
} } };
const _: () = { fn pin(value: pengine_tools::ToolOutput) -> impl Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug { value } };

const _: fn(&[std::ffi::OsString], &pengine_tools::Environment) -> Option<pengine_tools::ToolOutput> = pengine_tools::answer;

const _: fn(&std::path::Path) -> std::io::Result<()> = pengine_tools::install;

const _: fn() -> Vec<&'static str> = pengine_tools::names;

const _: fn(&[std::ffi::OsString]) -> Option<std::process::ExitCode> = pengine_tools::run;
