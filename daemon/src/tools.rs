//! Pacemaker's tools, under their released paths.

pub use crate::former_paths::tools::*;
pub use pengine_tools::{Environment, ToolOutput, answer, install, names, run};
