//! `crm_report`: a name under which the program collects a support bundle.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::{ArgAction, Parser};

use super::super::super::output::{print_error, print_warning};
use super::super::super::socket::SocketArg;
use super::super::super::status;
use super::super::{ClusterArgs, ClusterCommand, DIRECTORY};
use super::ReportArgs;

/// Collects a support bundle from all nodes, as 'pengine cluster report' does
#[derive(Debug, Parser)]
#[command(name = "crm_report", version, disable_version_flag = true)]
struct CrmReport {
    /// The name of the archive; it gets the ending .tar.bz2
    #[arg(value_name = "DEST", conflicts_with = "dest")]
    output: Option<PathBuf>,
    /// Same as DEST
    #[arg(long, value_name = "DEST")]
    dest: Option<PathBuf>,
    /// The start of the span of time, such as '2026-12-24 08:00:00'
    #[arg(short, long, value_name = "TIME")]
    from: String,
    /// Its end [default: now]
    #[arg(short, long, value_name = "TIME")]
    to: Option<String>,
    /// Collect only from these nodes
    #[arg(short, long, value_name = "NODES", value_delimiter = ' ')]
    nodes: Vec<String>,
    /// Collect only from this machine
    #[arg(short = 'S', long, conflicts_with = "nodes")]
    single_node: bool,
    /// Also mask the parameters with this name
    #[arg(short = 'p', value_name = "NAME")]
    mask: Vec<String>,
    /// Print the version
    #[arg(short = 'v', long, action = ArgAction::Version)]
    version: (),
    /// Without effect
    #[arg(short = 'V', hide = true, action = ArgAction::Count)]
    verbose: u8,
    /// Without effect: the cluster always uses corosync
    #[arg(short = 'C', long, hide = true)]
    corosync: bool,
}

/// Runs the tool if the program is called by its name. Returns `None` otherwise.
pub(crate) fn run_if_called_as_crm_report(arguments: &[OsString]) -> Option<ExitCode> {
    if Path::new(arguments.first()?).file_name()? != "crm_report" {
        return None;
    }
    let tool = match CrmReport::try_parse_from(arguments) {
        Ok(tool) => tool,
        Err(error) => {
            // If this can't be written, there is no way to report it.
            let _ = error.print();
            return Some(ExitCode::from(if error.use_stderr() { status::USAGE } else { 0 }));
        }
    };
    // A pattern would silently mask nothing.
    if let Some(pattern) = tool.mask.iter().find(|name| name.contains(['.', '*', '|', '[', '^', '$']) && *name != "passw.*") {
        print_warning(format!("-p takes the name of a parameter, and '{pattern}' is a pattern; repeat -p for each name"));
        return Some(ExitCode::from(status::USAGE));
    }
    let CrmReport { output, dest, from, to, nodes, single_node, mask, .. } = tool;
    let report = ReportArgs { output: output.or(dest), since: from, until: to, node: nodes, local: single_node, mask };
    let cluster = ClusterArgs {
        command: ClusterCommand::Report(report),
        dry_run: false,
        machines: super::super::Machines { directory: DIRECTORY.into(), here: None },
    };
    Some(ExitCode::from(cluster.run(&SocketArg::of(None)).unwrap_or_else(|error| {
        print_error(&error.message);
        error.status
    })))
}
