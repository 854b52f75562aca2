//! `crm_error`: the meaning of a tool's exit status.

use clap::Parser;
use pengine::report::exit_text;

use super::session::{Session, ToolError};
use super::{CommonArgs, Tool};

/// Prints what exit statuses of the tools mean
#[derive(Debug, Parser)]
#[command(name = "crm_error", version, disable_version_flag = true)]
pub(super) struct CrmError {
    /// The numbers are exit statuses; the codes of Pacemaker's libraries are not supported
    #[arg(short = 'X', long, required = true)]
    exit: bool,
    /// The exit statuses
    #[arg(required = true, value_name = "STATUS")]
    statuses: Vec<u8>,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for CrmError {
    fn run(self, _: &mut Session<'_>) -> Result<String, ToolError> {
        Ok(self.statuses.iter().flat_map(|&status| [exit_text(status.into()), "\n"]).collect())
    }
}
