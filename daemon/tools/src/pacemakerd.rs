//! `pacemakerd`: the version. Agents ask for it to find out whether `crm_node` can tell the node's name.

use clap::Parser;

use super::Tool;
use super::session::{Session, ToolError};

/// Prints the version of Pacemaker that this program replaces
#[derive(Debug, Parser)]
#[command(name = "pacemakerd", disable_version_flag = true, args_override_self = true)]
pub(super) struct Pacemakerd {
    /// Print the version
    #[arg(short = '$', long, required = true)]
    version: bool,
}

impl Tool for Pacemakerd {
    fn run(self, _: &mut Session<'_>) -> Result<String, ToolError> {
        Ok(format!("Pacemaker 3.0.2 (pengined {} in its place)\n", env!("CARGO_PKG_VERSION")))
    }
}
