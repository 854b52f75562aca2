//! `crm_diff`: how two configurations differ.

use std::path::PathBuf;

use clap::Parser;

use super::document::{difference, parse, read};
use super::session::{Session, ToolError};
use super::{CommonArgs, Tool};

/// Prints a patch from one configuration to another, for `cibadmin --patch`; the exit status is 1 if they differ
///
/// The state is not compared.
#[derive(Debug, Parser)]
#[command(name = "crm_diff", version, disable_version_flag = true, args_override_self = true)]
pub(super) struct CrmDiff {
    /// The file with the old CIB
    #[arg(short, long, value_name = "FILE")]
    original: PathBuf,
    /// The file with the new CIB
    #[arg(short, long, value_name = "FILE")]
    new: PathBuf,
    /// Without effect: both are CIBs
    #[arg(short, long, hide = true)]
    cib: bool,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for CrmDiff {
    fn run(self, _: &mut Session<'_>) -> Result<String, ToolError> {
        match difference(&parse(read(&self.original)?)?, &parse(read(&self.new)?)?) {
            Some(patch) => Err(ToolError::differs(patch)),
            None => Ok(String::new()),
        }
    }
}
