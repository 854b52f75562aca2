//! Pacemaker's tools, as far as resource agents use them, as clients of the daemon.
//!
//! The program is each of the tools when it is called by the tool's name. `install` creates a folder of links to it. That
//! folder comes first in the `PATH` of agents, and is their `HA_SBIN_DIR`, since many agents call `$HA_SBIN_DIR/crm_attribute`
//! and the like. Each tool has the options that the agents of the `resource-agents` package use, and refuses others.
#![forbid(unsafe_code)]

mod attrd_updater;
mod attribute_update;
mod cibadmin;
mod crm_attribute;
mod crm_diff;
mod crm_failcount;
mod crm_mon;
mod crm_node;
mod crm_resource;
mod crm_simulate;
mod crm_ticket;
mod crmadmin;
mod document;
mod install;
mod link;
mod operations;
mod pacemakerd;
mod session;
mod shadow;
mod stonith_admin;

use std::ffi::OsString;
use std::io::Write;
use std::path::Path;
use std::process::ExitCode;

use clap::{ArgAction, Args, Parser};
use pengine_control::exit_status;

pub use install::install;
pub use session::Environment;

use session::{Session, ToolError};

/// A tool: its command line, and what it does.
trait Tool: Parser {
    /// Runs the tool, and returns its output.
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError>;
}

/// The options of every tool.
#[derive(Debug, Args)]
struct CommonArgs {
    /// Print the version
    #[arg(short = '$', long, action = ArgAction::Version)]
    version: (),
    /// Without effect
    #[arg(short = 'V', long, hide = true, action = ArgAction::Count)]
    verbose: u8,
}

/// The result of a tool.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ToolOutput {
    /// The exit status.
    pub status: u8,
    /// For the standard output.
    pub out: String,
    /// For the standard error.
    pub err: String,
}

type Runner = fn(&[OsString], &Environment) -> ToolOutput;

/// The tools, each with the name that it is called by.
const TOOLS: &[(&str, Runner)] = &[
    ("attrd_updater", outcome::<attrd_updater::AttrdUpdater>),
    ("cibadmin", outcome::<cibadmin::Cibadmin>),
    ("crm_attribute", outcome::<crm_attribute::CrmAttribute>),
    ("crm_diff", outcome::<crm_diff::CrmDiff>),
    ("crm_failcount", outcome::<crm_failcount::CrmFailcount>),
    ("crm_master", outcome::<crm_attribute::CrmMaster>),
    ("crm_mon", crm_mon::run),
    ("crm_node", outcome::<crm_node::CrmNode>),
    ("crm_resource", outcome::<crm_resource::CrmResource>),
    ("crm_simulate", outcome::<crm_simulate::CrmSimulate>),
    ("crmadmin", outcome::<crmadmin::Crmadmin>),
    ("crm_ticket", outcome::<crm_ticket::CrmTicket>),
    ("pacemakerd", outcome::<pacemakerd::Pacemakerd>),
    ("pengine_dlm_fence", outcome::<stonith_admin::DlmFence>),
    ("stonith_admin", outcome::<stonith_admin::StonithAdmin>),
];

/// The names of the tools.
#[must_use]
pub fn names() -> Vec<&'static str> {
    TOOLS.iter().map(|(name, _)| *name).collect()
}

/// Runs the tool that the first word of a command line names, with the environment of this process; none if it names no tool.
#[must_use]
pub fn run(words: &[OsString]) -> Option<ExitCode> {
    let ToolOutput { status, out, err } = answer(words, &Environment::of_process())?;
    let written = std::io::stdout().write_all(out.as_bytes()).and_then(|()| std::io::stderr().write_all(err.as_bytes()));
    // If the output can't be written, at least the exit status tells it.
    Some(ExitCode::from(if written.is_err() { exit_status::FAILED } else { status }))
}

/// The result of the tool that the first word of a command line names. None if it names no tool.
#[must_use]
pub fn answer(words: &[OsString], environment: &Environment) -> Option<ToolOutput> {
    let called = Path::new(words.first()?).file_name()?;
    let tool = TOOLS.iter().find(|(name, _)| called == *name);
    if tool.is_none() && words.get(1)? == "link-tools" {
        return Some(outcome::<link::LinkTools>(words.get(1..)?, environment));
    }
    tool.map(|(_, runner)| runner(words, environment))
}

fn outcome<T: Tool>(words: &[OsString], environment: &Environment) -> ToolOutput {
    let tool = match T::try_parse_from(words) {
        Ok(tool) => tool,
        // Help and version are no errors.
        Err(error) if !error.use_stderr() => return ToolOutput { out: error.to_string(), ..ToolOutput::default() },
        Err(error) => return ToolOutput { status: exit_status::USAGE, err: error.to_string(), ..ToolOutput::default() },
    };
    let name = words.first().map(Path::new).and_then(Path::file_name).unwrap_or_default().to_string_lossy();
    let mut session = Session::new(environment, &name);
    match tool.run(&mut session) {
        Ok(out) => ToolOutput { out, err: session.warnings, ..ToolOutput::default() },
        Err(ToolError { status, message, out }) => {
            let name = T::command().get_name().to_owned();
            let err = if message.is_empty() { message } else { format!("{name}: {message}\n") };
            ToolOutput { status, out, err }
        }
    }
}

#[cfg(test)]
mod request_tests;
#[cfg(test)]
mod tests;
