//! `crm_verify`: whether a configuration has errors, by the checks of `pengine check`.

use std::path::PathBuf;

use clap::Parser;
use pengine::check::{Finding, check_parsed};
use pengine::{Cib, Settings, Snapshot};
use pengine_controller::core::Checks;
use pengine_host::files::NewFile;

use super::document::{InputArgs, is_slip};
use super::session::{Session, ToolError, real_now};
use super::{CommonArgs, OutputArgs, Tool};

const NO_DEVICE: &str = "error: no resource starts, because fencing is enabled but there is no fence device; add one, or set \
                         stonith-enabled=false in a cluster for tests";

/// Checks a configuration; the exit status is 78 if it has errors
///
/// With -V it also names likely mistakes. 'pengine check' shows their places, and gives more advice.
#[derive(Debug, Parser)]
#[command(name = "crm_verify", version, disable_version_flag = true, args_override_self = true)]
pub(super) struct CrmVerify {
    /// Check the configuration of the cluster
    #[arg(short = 'L', long, required_unless_present = "input", conflicts_with = "input")]
    live_check: bool,
    #[command(flatten)]
    input: InputArgs,
    /// Also save the document in this file
    #[arg(short = 'S', long, value_name = "FILE")]
    save_xml: Option<PathBuf>,
    /// Print nothing
    #[arg(short, long)]
    quiet: bool,
    #[command(flatten)]
    output: OutputArgs,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for CrmVerify {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let text = self.input.read()?.map_or_else(|| session.cib_text(), Ok)?;
        if let Some(path) = &self.save_xml {
            let written = NewFile::in_place(path).and_then(|file| file.write(&text));
            written.map_err(|error| ToolError::failed(format_args!("can't write {}: {error}", path.display())))?;
        }
        let (cib, now) = (Cib::parse(text.as_str()).map_err(ToolError::unusable)?, real_now());
        let findings = check_parsed(&text, &cib, now).map_err(ToolError::unusable)?.findings;
        // A ban from all nodes is an error for people, but clients take this verdict for the cluster's refusal.
        let (errors, others): (Vec<_>, Vec<_>) = findings.iter().partition(|finding| Checks::Validity.refuse(finding));
        for finding in others.into_iter().filter(|finding| is_slip(finding) && self.common.verbose > 0 && !self.quiet) {
            session.warn(placed(finding));
        }
        let misses_device = Snapshot::read(&cib, &Settings { now, ..Settings::default() }).misses_fence_device();
        let errors = errors.into_iter().map(|finding| format!("error: {}", placed(finding)));
        let errors: Vec<String> = errors.chain(misses_device.then(|| NO_DEVICE.to_owned())).collect();
        match (errors.is_empty(), self.quiet) {
            (true, _) => Ok(String::new()),
            (false, true) => Err(ToolError::unusable("")),
            (false, false) => Err(ToolError::unusable(format_args!("the configuration is not valid\n{}", errors.join("\n")))),
        }
    }

    fn output(&self) -> Option<&OutputArgs> {
        Some(&self.output)
    }
}

fn placed(finding: &Finding) -> String {
    finding.id.as_ref().map_or_else(|| finding.message.clone(), |id| format!("in '{id}': {}", finding.message))
}
