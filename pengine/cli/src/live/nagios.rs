//! `pengine status --nagios`: the state of the cluster as a check for Nagios, Icinga and their relatives.

use pengine::base_name;
use pengine::outcome::Tense;
use pengine_controller::verdict::Issue;

use super::super::output::print_stdout;
use super::super::{CommandError, status};
use super::health::StatusReport;
use super::palette::Tone;

/// The result of a check. Its number is the exit status.
#[derive(Debug, Clone, Copy)]
enum State {
    Ok = 0,
    Warning = 1,
    Critical = 2,
    Unknown = 3,
}

impl State {
    fn word(self) -> &'static str {
        match self {
            Self::Ok => "OK",
            Self::Warning => "WARNING",
            Self::Critical => "CRITICAL",
            Self::Unknown => "UNKNOWN",
        }
    }
}

/// Prints one line, and returns the exit status. An error is a result too, because Nagios reads only the standard output.
pub(super) fn check(report: Result<StatusReport, CommandError>) -> u8 {
    match report {
        Ok(report) => print(state_of(&report), &summary(&report), &performance_data(&report)),
        // The daemon is the service that is checked. Other errors are those of the check itself.
        Err(CommandError { status: status::DISCONNECTED, message, .. }) => print(State::Critical, &message, ""),
        Err(CommandError { message, .. }) => print(State::Unknown, &message, ""),
    }
}

/// Reports a wrong command line, and returns the exit status.
pub(crate) fn wrong_usage(problem: &str) -> u8 {
    print(State::Unknown, problem, "")
}

fn print(state: State, text: &str, data: &str) -> u8 {
    // A bar would begin the performance data.
    let text = text.replace('|', "/").replace(char::is_control, " ");
    print_stdout(format!("PENGINE {} - {text}{data}\n", state.word())).map_or(State::Unknown, |_| state) as u8
}

fn state_of(report: &StatusReport) -> State {
    let misses_node = report.status.nodes.iter().any(|node| !node.online && !node.standby && !node.maintenance);
    match () {
        () if report.is_local_copy() => State::Unknown,
        () if report.verdict.issues().iter().any(Issue::is_critical) => State::Critical,
        () if misses_node || report.headline().0 == Tone::Bad => State::Warning,
        () => State::Ok,
    }
}

/// What is down, and the problem that explains the most urgent critical issue, or else the first one.
fn summary(report: &StatusReport) -> String {
    let verdict = &report.verdict;
    let critical = verdict.issues().iter().find(|issue| issue.is_critical());
    let explains = |problem: &&Issue| critical.is_some_and(|issue| base_name(issue.subject()) == base_name(problem.subject()));
    let problems = verdict.distinct_problems();
    let problem = match (problems.iter().find(explains).or(problems.first()), problems.len()) {
        (None, _) => return report.headline().1,
        (Some(problem), 1) => problem.to_string(),
        (Some(problem), count) => format!("{problem} (and {} more)", count - 1),
    };
    [report.outage.sentences(Tense::Present), vec![problem]].concat().join(" ")
}

fn performance_data(report: &StatusReport) -> String {
    let (status, verdict) = (&report.status, &report.verdict);
    let online = status.nodes.iter().filter(|node| node.online).count();
    let active = status.resources.iter().filter(|resource| resource.node.is_some() && !status.is_unknown(resource)).count();
    format!(
        " | problems={};;;0 nodes_online={online};;;0;{} resources_active={active};;;0 failures={};;;0",
        verdict.distinct_problems().len(),
        status.nodes.len(),
        status.failures.len()
    )
}
