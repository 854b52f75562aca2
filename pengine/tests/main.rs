//! The tests of the program `pengine`, and of the library as its users see it.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

#[macro_use]
extern crate pengine_testing;

mod agent;
mod agent_records;
mod apply;
mod assumptions;
mod audit;
mod bad_input;
mod bundles;
mod check;
mod cli;
mod cluster;
mod configure;
mod console;
mod convert;
mod crm_mon;
mod documented_names;
mod explain;
mod explain_commands;
mod fence;
mod files;
mod history;
mod history_causes;
mod history_reports;
mod holds;
mod input_files;
mod installed_agents;
mod interactive;
mod library;
mod live;
mod live_changes;
mod looking_back;
mod manual;
mod new_resources;
mod options;
mod outcomes;
mod output_formats;
mod planted_mistakes;
mod practice;
mod questions;
mod renaming;
mod report;
mod roll;
mod root_causes;
mod running_cluster;
mod scarce_room;
mod scenarios;
mod schema_check;
mod scripted;
mod shell;
mod standard_input;
mod typos;
mod verdicts;
mod words;

use std::process::ExitCode;

use pengine_testing::{Harness, run};

fn main() -> ExitCode {
    run(Harness {
        tests_per_processor: 3,
        slow: &["explain_commands::", "installed_agents::", "live_changes::", "report::"],
        in_threads: &[],
    })
}
