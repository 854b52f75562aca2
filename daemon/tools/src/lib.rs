//! Pacemaker's tools as clients of the daemon. With `CIB_file` or `CIB_shadow` they work on a file instead.
//!
//! The program is each of the tools when it is called by the tool's name. `install` creates a folder of links to it. That
//! folder comes first in the `PATH` of agents, and is their `HA_SBIN_DIR`, since many agents call `$HA_SBIN_DIR/crm_attribute`
//! and the like. A tool refuses each option that it doesn't have.
//!
//! This crate is internal, and its API may change in any release.
#![forbid(unsafe_code)]

mod attrd_updater;
mod attribute_update;
mod cibadmin;
mod cibsecret;
mod crm_attribute;
mod crm_diff;
mod crm_error;
mod crm_failcount;
mod crm_mon;
mod crm_node;
mod crm_resource;
mod crm_rule;
mod crm_shadow;
mod crm_simulate;
mod crm_standby;
mod crm_ticket;
mod crm_verify;
mod crmadmin;
mod daemons;
mod document;
mod install;
mod installed;
mod ipc;
mod link;
mod option_lists;
mod pacemakerd;
mod restart;
mod session;
mod stonith_admin;
mod unsupported;
mod xml;

use std::ffi::OsString;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::error::{ContextKind, ErrorKind};
use clap::{ArgAction, Args, Parser};
pub use document::piping_pcs;
pub use install::install;
pub use ipc::{
    CibWatch, Fitness, IpcAnswer, IpcOrigin, IpcPurpose, IpcRequest, IpcService, answer_for_sbd, launcher_answer,
    reminder_for_sbd,
};
use pengine_control::exit_status;
use pengine_host::files::NewFile;
pub use restart::{CALL_VARIABLE, is_part_of_operation};
pub use session::{Environment, Relay, SavedConfigurations};
use session::{Session, ToolError};

/// A tool: its command line, and what it does.
trait Tool: Parser {
    /// Runs the tool, and returns its output.
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError>;

    /// Its options for the output, if it can print XML.
    fn output(&self) -> Option<&OutputArgs> {
        None
    }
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
    #[arg(long, aliases = HELP_OF_GROUPS, hide = true, action = ArgAction::Help)]
    help_all: (),
}

/// Pacemaker's tools have an option for the help on each group of options. Ours print the whole help.
const HELP_OF_GROUPS: [&str; 17] = [
    "help-additional",
    "help-advanced",
    "help-command",
    "help-commands",
    "help-data",
    "help-definition",
    "help-deprecated",
    "help-display",
    "help-fence",
    "help-locations",
    "help-modes",
    "help-operation",
    "help-output",
    "help-queries",
    "help-required",
    "help-selections",
    "help-xml",
];

/// The options of the tools that can print XML.
#[derive(Debug, Clone, Default, Args)]
struct OutputArgs {
    /// The format of the output
    #[arg(long, value_name = "FORMAT", value_parser = ["text", "xml"])]
    output_as: Option<String>,
    /// Write the output to this file
    #[arg(long, value_name = "FILE")]
    output_to: Option<PathBuf>,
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
    ("cibsecret", outcome::<cibsecret::Cibsecret>),
    ("crm_attribute", outcome::<crm_attribute::CrmAttribute>),
    ("crm_diff", outcome::<crm_diff::CrmDiff>),
    ("crm_error", outcome::<crm_error::CrmError>),
    ("crm_failcount", outcome::<crm_failcount::CrmFailcount>),
    ("crm_master", outcome::<crm_attribute::CrmMaster>),
    ("crm_mon", crm_mon::run),
    ("crm_node", outcome::<crm_node::CrmNode>),
    ("crm_resource", outcome::<crm_resource::CrmResource>),
    ("crm_rule", outcome::<crm_rule::CrmRule>),
    ("crm_shadow", outcome::<crm_shadow::CrmShadow>),
    ("crm_simulate", crm_simulate::run),
    ("crm_standby", outcome::<crm_standby::CrmStandby>),
    ("crm_verify", outcome::<crm_verify::CrmVerify>),
    ("crmadmin", outcome::<crmadmin::Crmadmin>),
    ("crm_ticket", outcome::<crm_ticket::CrmTicket>),
    ("pacemakerd", outcome::<pacemakerd::Pacemakerd>),
    ("pengine_dlm_fence", outcome::<stonith_admin::DlmFence>),
    ("stonith_admin", outcome::<stonith_admin::StonithAdmin>),
];

/// The name by which `dlm_controld` looks for its helper.
const DLM_HELPER: &str = "dlm_stonith";

/// A document of the daemon as `cibadmin` prints it. None if it is no CIB.
#[must_use]
pub fn for_clients(xml: String) -> Option<String> {
    document::for_clients(xml).ok()
}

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
    if let Some(daemon) = daemons::NAMES.into_iter().find(|name| called == *name) {
        return Some(daemons::run(daemon, words));
    }
    // DLM's own helper has this name. It may lack its library, so ours takes its place in the agents' search path (STON-42).
    let called = if called == DLM_HELPER { "pengine_dlm_fence".as_ref() } else { called };
    let tool = TOOLS.iter().find(|(name, _)| called == *name);
    if tool.is_none() && words.get(1)? == "link-tools" {
        return Some(outcome::<link::LinkTools>(words.get(1..)?, environment));
    }
    tool.map(|(_, runner)| runner(words, environment))
}

/// The output for a command line that is wrong, or asks for help or the version.
fn unparsed(tool: &str, error: &clap::Error) -> ToolOutput {
    let unknown = error.get(ContextKind::InvalidArg).filter(|_| error.kind() == ErrorKind::UnknownArgument);
    if let Some(err) = unknown.and_then(|option| unsupported::message(tool, &option.to_string())) {
        return ToolOutput { status: exit_status::USAGE, err, ..ToolOutput::default() };
    }
    match error.kind() {
        ErrorKind::DisplayVersion => ToolOutput { out: pacemakerd::version_line(), ..ToolOutput::default() },
        _ if error.use_stderr() => ToolOutput { status: exit_status::USAGE, err: error.to_string(), ..ToolOutput::default() },
        _ => ToolOutput { out: error.to_string(), ..ToolOutput::default() },
    }
}

fn outcome<T: Tool>(words: &[OsString], environment: &Environment) -> ToolOutput {
    let tool = match T::try_parse_from(words) {
        Ok(tool) => tool,
        Err(error) => return unparsed(T::command().get_name(), &error),
    };
    let name = T::command().get_name().to_owned();
    let OutputArgs { output_as, output_to } = tool.output().cloned().unwrap_or_default();
    let mut session = Session::new(environment, &name);
    session.is_xml = output_as.as_deref() == Some("xml");
    let (status, message, mut out) = match tool.run(&mut session) {
        Ok(out) => (0, String::new(), out),
        Err(ToolError { status, message, out }) => (status, message, out),
    };
    let mut err = session.warnings;
    if session.is_xml {
        out = xml::result(words, &out, status, &message);
    } else if !message.is_empty() {
        err += &format!("{name}: {message}\n");
    }
    let Some(path) = output_to.filter(|path| path != Path::new("-")) else { return ToolOutput { status, out, err } };
    match NewFile::in_place(&path).and_then(|file| file.write(&out)) {
        Ok(()) => ToolOutput { status, out: String::new(), err },
        Err(error) => ToolOutput {
            status: exit_status::FAILED,
            out,
            err: format!("{err}{name}: can't write {}: {error}\n", path.display()),
        },
    }
}

#[cfg(test)]
mod request_tests;
#[cfg(test)]
mod tests;
