//! `pengine status`: shows the state of the cluster, once or continuously.

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use pengine::outcome::Tense;
use pengine::report::fold_long_lines;
use pengine_control::{Failure as FailedOperation, TransitionState, TransitionStatus};
use pengine_controller::verdict::is_degraded;

use super::super::output::print_warning;
use super::super::{CommandError, handover_gate};
use super::events::counted;
use super::health::StatusReport;
use super::palette::{Palette, Tone};
use super::{CommonArgs, Daemon, format_time, watch};
use crate::input::Source;
use crate::situation::Situation;

const EXAMPLES: &str = "\
Examples:
  What runs where, and what has failed?
    pengine status
  The same for a saved CIB or a support bundle:
    pengine status cib.xml
  Update the view whenever something happens:
    pengine status --watch
  Print JSON for a program:
    pengine status --output-as=json
  Check the cluster from Nagios, Icinga, Naemon or Checkmk:
    pengine status --nagios";

/// Show the state of the cluster, its problems, and the actions in progress
#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
pub(in super::super) struct StatusArgs {
    /// A CIB, a configuration or a support bundle; `-` is standard input [default: the running cluster]
    #[arg(value_name = "FILE", conflicts_with = "watch")]
    file: Option<PathBuf>,
    #[command(flatten)]
    pub(super) common: CommonArgs,
    /// Update the view whenever something happens
    #[arg(short, long)]
    watch: bool,
    /// Show the state once (default)
    #[arg(short = '1', long, conflicts_with = "watch")]
    one_shot: bool,
    /// Print one line with performance data, and exit as a Nagios plugin: 0 OK, 1 warning, 2 critical, 3 unknown
    #[arg(long, conflicts_with_all = ["watch", "output_as"])]
    pub(super) nagios: bool,
}

impl StatusArgs {
    pub(super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        handover_gate::warning().into_iter().for_each(print_warning);
        if self.watch {
            return watch::watch(daemon);
        }
        let report = self.report(daemon)?;
        daemon.show(|palette| text(palette, &report), &report)
    }

    pub(super) fn report(&self, daemon: &Daemon) -> Result<StatusReport, CommandError> {
        let Some(file) = &self.file else { return StatusReport::ask(daemon, &mut daemon.connect_with_timeout()?) };
        let situation = Situation::read(Source::of(file), None)?;
        StatusReport::of(&situation, &situation.prediction()?.outcome)
    }
}

/// Formats the state as text.
pub(super) fn text(palette: Palette, report: &StatusReport) -> String {
    let status = &report.status;
    let quorum = if status.have_quorum { (Tone::Good, "with quorum") } else { (Tone::Bad, "without quorum") };
    let (tone, headline) = report.headline();
    let mut text = format!("{}\n\n", palette.paint(tone, &headline));
    text += &report.problems(palette);
    text += &report.tables(palette);
    if !status.failures.is_empty() {
        text += "\nFailed operations:\n";
        for failure in &status.failures {
            text += &format!("  * {}\n", palette.paint(Tone::Bad, &failed_operation(failure)));
        }
    }
    text.push('\n');
    if let Some((_, plan)) = &report.saved {
        text += &format!("What happens next: {}\n", plan.to_text(Tense::Future));
    } else if report.is_local_copy() {
        text += "Only the coordinator (DC) knows which actions are in progress\n";
    } else {
        text += &transition(palette, &status.transition, report.is_healthy());
    }
    let quorum = palette.paint(quorum.0, quorum.1);
    let view = report.saved.as_ref().map_or_else(|| format!("{} sees", status.local_node), |(file, _)| format!("{file} shows"));
    fold_long_lines(&format!("{text}Cluster as {view} it, {quorum}, CIB version {}\n", status.version))
}

/// Formats a failed operation as text.
pub(super) fn failed_operation(failure: &FailedOperation) -> String {
    let FailedOperation { resource, operation, interval_ms, node, exit_status, exit_text, reason, at, count } = failure;
    let seconds = Duration::from_millis(*interval_ms).as_secs_f64();
    let every = if *interval_ms > 0 { format!(" (every {seconds} s)") } else { String::new() };
    let reason = if reason.is_empty() { String::new() } else { format!(": {reason}") };
    if *count == Some(0) && is_degraded(*exit_status) {
        return format!(
            "{operation} of {resource}{every} on {node} has returned '{exit_text}' ({exit_status}) since {}{reason}",
            format_time(*at)
        );
    }
    let count = match count {
        Some(0) => "at".to_owned(),
        Some(1) => "once, at".to_owned(),
        Some(count) => format!("{count} times, last at"),
        None => "(fail count INFINITY) at".to_owned(),
    };
    format!(
        "{operation} of {resource}{every} on {node} failed {count} {}, with '{exit_text}' ({exit_status}){reason}",
        format_time(*at)
    )
}

/// Formats the progress of the transition as text.
fn transition(palette: Palette, transition: &TransitionStatus, is_healthy: bool) -> String {
    let TransitionStatus { state, number, done, total, running, next_check } = transition;
    let progress = if *total == 0 && !running.is_empty() {
        "it waits for actions that an earlier transition started".to_owned()
    } else {
        format!("{done} of {} done", counted(*total, "action"))
    };
    let (tone, words) = match state {
        TransitionState::Starting => (
            Tone::Notable,
            "No transition has been planned yet: the daemon is starting, or is waiting for other nodes".to_owned(),
        ),
        TransitionState::Idle if is_healthy => (Tone::Good, "Idle: nothing to do".to_owned()),
        TransitionState::Idle => (Tone::Notable, "Idle: no action is running, and the problems above need attention".to_owned()),
        TransitionState::Running => (Tone::Notable, format!("Transition {number} is running: {progress}")),
        TransitionState::Aborting => (Tone::Bad, format!("Transition {number} is being aborted: {progress}")),
        TransitionState::Stopping => (Tone::Notable, format!("The daemon is stopping: {progress}")),
    };
    let mut text = palette.paint(tone, &words) + "\n";
    for action in running {
        text += &format!("  * {action}\n");
    }
    if let Some(at) = next_check {
        text += &format!("Next check at {}\n", format_time(*at));
    }
    text
}
