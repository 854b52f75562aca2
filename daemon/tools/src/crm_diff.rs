//! `crm_diff`: how two documents differ.

use std::path::PathBuf;

use clap::{ArgGroup, Parser};
use pengine::Cib;
use pengine::cib::write_xml;

use super::document::{apply_changes, difference, fragment, read, top_of};
use super::session::{Session, ToolError};
use super::{CommonArgs, Tool};

/// Prints a patch from one document to another, for `cibadmin --patch`; the exit status is 1 if they differ
#[derive(Debug, Parser)]
#[command(name = "crm_diff", version, disable_version_flag = true, args_override_self = true)]
#[command(group = ArgGroup::new("first").required(true), group = ArgGroup::new("second").required(true))]
pub(super) struct CrmDiff {
    /// The file with the old document; `-` is standard input
    #[arg(short, long, value_name = "FILE", group = "first")]
    original: Option<PathBuf>,
    /// The old document
    #[arg(short = 'O', long, value_name = "XML", group = "first")]
    original_string: Option<String>,
    /// The file with the new document
    #[arg(short, long, value_name = "FILE", group = "second")]
    new: Option<PathBuf>,
    /// The new document
    #[arg(short = 'N', long, value_name = "XML", group = "second")]
    new_string: Option<String>,
    /// Print the old document with the patch in this file applied
    #[arg(short, long, value_name = "FILE", group = "second")]
    patch: Option<PathBuf>,
    /// Leave out the versions, so that the patch fits later ones, too
    #[arg(short = 'u', long)]
    no_version: bool,
    /// Without effect: a patch has the versions unless --no-version is given
    #[arg(short, long, hide = true)]
    cib: bool,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for CrmDiff {
    fn run(self, _: &mut Session<'_>) -> Result<String, ToolError> {
        let is_patch = self.patch.is_some();
        let (mut old, new) =
            (document(self.original, self.original_string)?, document(self.new.or(self.patch), self.new_string)?);
        let top = top_of(&old).element_id();
        if is_patch {
            apply_changes(&mut old, top, top_of(&new))?;
            return Ok(write_xml(old.element(top)));
        }
        if top_of(&old).name() != top_of(&new).name() {
            return Err(ToolError::unusable(
                "the two documents have different root elements, so no patch leads from one to the other",
            ));
        }
        difference(top_of(&old), top_of(&new), !self.no_version).map_or(Ok(String::new()), |patch| Err(ToolError::differs(patch)))
    }
}

fn document(file: Option<PathBuf>, text: Option<String>) -> Result<Cib, ToolError> {
    fragment(&file.map_or(Ok(text.unwrap_or_default()), |file| read(&file))?)
}
