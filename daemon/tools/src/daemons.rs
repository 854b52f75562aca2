//! The programs of Pacemaker's daemons. Clients call them only to learn the options and the version.

use std::ffi::OsString;

use pengine::cib::{OTHER_OPTIONS, SCHEDULER_OPTIONS};
use pengine_control::exit_status;

use super::ToolOutput;
use super::option_lists::{Form, cluster_options, fence_parameters, metadata};
use super::pacemakerd::{VERSION, build};

/// Their names.
pub(super) const NAMES: [&str; 4] = ["pacemaker-based", "pacemaker-controld", "pacemaker-fenced", "pacemaker-schedulerd"];

/// The options that clients expect from `pacemaker-based`.
const OF_CIB: [&str; 2] = ["enable-acl", "cluster-ipc-limit"];

pub(super) fn run(name: &str, words: &[OsString]) -> ToolOutput {
    let other =
        |is_of_cib| cluster_options(OTHER_OPTIONS.iter().filter(move |option| OF_CIB.contains(&option.name) == is_of_cib));
    let out = match words.get(1..).unwrap_or_default() {
        [word] if word == "version" || word == "--version" => format!("CRM Version: {VERSION} ({})\n", build()),
        [word] if word == "metadata" => {
            let (summary, settings) = match name {
                "pacemaker-based" => ("Options for access to the CIB", other(true)),
                "pacemaker-controld" => ("Options of the coordinator", other(false)),
                "pacemaker-fenced" => ("Parameters of all fence devices", fence_parameters()),
                _ => ("Options of the scheduler", cluster_options(SCHEDULER_OPTIONS.iter())),
            };
            format!("<?xml version=\"1.0\"?>\n{}", metadata(name, summary, &settings, Form::Daemon))
        }
        _ => {
            let err = format!("{name}: pengined runs this cluster; this program answers only 'metadata' and 'version'\n");
            return ToolOutput { status: exit_status::USAGE, err, ..ToolOutput::default() };
        }
    };
    ToolOutput { out, ..ToolOutput::default() }
}
