//! Waits for the result of `pengine node fence`, and asks for confirmation before `pengine node confirm-off`.

use std::io::{self, IsTerminal, Write};
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::thread;
use std::time::{Duration, Instant};

use pengine_control::{Change, ClientError, Event, Happening, NodeChange, NodeStatus, ProblemKind, Reply, Request, exit_status};
use pengine_controller::verdict::{IssueKind, Verdict};
use serde_json::json;
use signal_hook::consts::SIGINT;
use signal_hook::iterator::Signals;

use super::super::CommandError;
use super::super::output::print_warning;
use super::super::question::require_typed_yes;
use super::super::status as exit;
use super::change::{ChangeArgs, confirm};
use super::health::verdict_over;
use super::watch::events;
use super::{Daemon, unexpected_reply};

/// After this time without an event, check whether the node counts as fenced for another reason.
const CHECK_INTERVAL: Duration = Duration::from_secs(2);
/// The exit status after an interruption.
const INTERRUPTED: i32 = 128 + SIGINT;

/// Fences a node. Waits until fencing has succeeded or failed, but not longer than the deadline.
pub(super) fn fence(daemon: &Daemon, node: &str, deadline: Option<Instant>) -> Result<(), CommandError> {
    // Listen before the request, so that no event is missed.
    let events = events(daemon)?;
    let change = Change::Node { node: node.to_owned(), change: NodeChange::Fence };
    let version = match daemon.ask(&Request::Change { change, dry_run: false })? {
        Reply::Changed { version } => version,
        other => return Err(unexpected_reply(other)),
    };
    print_message_on_interrupt(node)?;
    wait(daemon, &events, node, deadline)?;
    daemon.show(|_| format!("Done: {node} is fenced\n"), &json!({ "version": version }))
}

/// Warns if the other nodes would be too few for quorum. On a terminal, it then asks whether to go on.
pub(super) fn warn_about_quorum(daemon: &Daemon, node: &str, yes: bool) -> Result<(), CommandError> {
    // A lost node has no vote any more, and its fencing must not wait for a dry run.
    if !state(daemon, node)?.is_some_and(|state| state.online) {
        return Ok(());
    }
    let change = Change::Node { node: node.to_owned(), change: NodeChange::Fence };
    let forecast = match ChangeArgs::dry_run().plan(daemon, &change.into()) {
        Ok(plan) => plan.forecast,
        Err(error) if error.status == exit_status::DISCONNECTED => return Err(error),
        // The request itself says what is wrong with it.
        Err(_) => None,
    };
    if forecast.iter().flat_map(|forecast| &forecast.problems).any(|problem| problem.kind == ProblemKind::NoQuorum) {
        print_warning(format_args!(
            "without {node}, the cluster loses quorum. By default it then stops all resources, on the other nodes too"
        ));
        confirm("Fence it anyway?", yes)?;
    }
    Ok(())
}

/// On Ctrl-C, says that the cluster continues to fence the node, and ends the program.
fn print_message_on_interrupt(node: &str) -> Result<(), CommandError> {
    let mut signals = Signals::new([SIGINT])
        .map_err(|error| CommandError::new(exit::SOFTWARE, format_args!("can't handle SIGINT: {error}")))?;
    let text = format!("\nnote: the cluster continues to fence {node}; 'pengine status' shows the result\n");
    thread::spawn(move || {
        if signals.forever().next().is_some() {
            // If this can't be written, there is no way to report it.
            let _ = io::stderr().write_all(text.as_bytes());
            std::process::exit(INTERRUPTED);
        }
    });
    Ok(())
}

/// Waits until events or the state show that fencing has succeeded or failed.
fn wait(
    daemon: &Daemon,
    events: &Receiver<Result<Event, ClientError>>,
    node: &str,
    deadline: Option<Instant>,
) -> Result<(), CommandError> {
    let mut is_clean = false;
    loop {
        let remaining = deadline.map_or(CHECK_INTERVAL, |deadline| deadline.saturating_duration_since(Instant::now()));
        if remaining.is_zero() {
            let problem =
                format_args!("{node} is not fenced yet, and the request stays in force; 'pengine status' shows the result");
            return Err(CommandError::new(exit_status::FAILED, problem));
        }
        match events.recv_timeout(remaining.min(CHECK_INTERVAL)) {
            Ok(event) => match event?.what {
                Happening::Succeeded { key, .. } if is_fencing(&key, node) => return Ok(()),
                Happening::Failed { key, reason, .. } if is_fencing(&key, node) => {
                    return Err(fencing_failure(daemon, node, reason));
                }
                _ => {}
            },
            Err(RecvTimeoutError::Disconnected) => {
                return Err(CommandError::new(exit_status::DISCONNECTED, "the daemon has stopped sending events"));
            }
            // The state can change before its event arrives, so only the second look at the same state counts.
            Err(RecvTimeoutError::Timeout) => match state(daemon, node)? {
                Some(NodeStatus { unclean: true, .. }) => is_clean = false,
                Some(NodeStatus { online: false, .. }) if is_clean => return Ok(()),
                _ if is_clean => {
                    let problem = format_args!("{node} was not fenced: the request was cancelled");
                    return Err(CommandError::new(exit_status::FAILED, problem));
                }
                _ => is_clean = true,
            },
        }
    }
}

/// Whether an action fences the node.
fn is_fencing(key: &str, node: &str) -> bool {
    key.split_once(" of ").is_some_and(|(action, target)| action != "on" && target.eq_ignore_ascii_case(node))
}

fn state(daemon: &Daemon, node: &str) -> Result<Option<NodeStatus>, CommandError> {
    Ok(daemon.status()?.nodes.into_iter().find(|status| status.name.eq_ignore_ascii_case(node)))
}

/// Makes the error with the reason of each fence device, and a hint what to do.
fn fencing_failure(daemon: &Daemon, node: &str, reason: String) -> CommandError {
    let failed = match daemon.ask(&Request::Health) {
        Ok(Reply::Health(health)) => health.failed_fencing.into_iter().find(|failed| failed.node.eq_ignore_ascii_case(node)),
        _ => None,
    };
    let reasons = failed.map(|failed| failed.devices.iter().map(|device| format!("\n  {device}")).collect::<String>());
    let reasons = reasons.unwrap_or_else(|| format!("\n  {reason}"));
    let state = state(daemon, node).ok().flatten();
    // In maintenance the daemon tries only once.
    if state.as_ref().is_some_and(|state| !state.unclean) {
        return CommandError::new(exit_status::FAILED, format_args!("{node} could not be fenced:{reasons}"));
    }
    let is_online = state.is_some_and(|state| state.online);
    let hint = if is_online {
        format!("'pengine node attribute delete {node} terminate --lifetime=reboot' cancels the request")
    } else {
        format!("if you have made sure that its power is off, confirm it with 'pengine node confirm-off {node}'")
    };
    let verdict = daemon.connect_with_timeout().and_then(|mut client| verdict_over(&mut client));
    let is_in_maintenance = |verdict: &Verdict| {
        verdict.issues().iter().any(|issue| matches!(issue.what, IssueKind::ClusterMaintenance | IssueKind::ClusterStopped))
    };
    let next = match verdict {
        Ok(verdict) if is_in_maintenance(&verdict) => {
            "The cluster doesn't retry fencing in maintenance mode, so run the command again to retry"
        }
        _ => "The cluster keeps trying",
    };
    let text = format_args!("{node} could not be fenced:{reasons}\n{next}; {hint}");
    CommandError::new(exit_status::FAILED, text)
}

/// Explains the effect of confirming that a node is off, and fails unless the user answers yes.
pub(super) fn confirm_off(daemon: &Daemon, node: &str) -> Result<(), CommandError> {
    // The daemon refuses if the node can't be off.
    let change = Change::Node { node: node.to_owned(), change: NodeChange::ConfirmOff };
    daemon.ask(&Request::Change { change, dry_run: true })?;
    if !io::stdin().is_terminal() {
        let problem =
            format_args!("can't ask whether {node} is off without a terminal; use --yes if you have made sure that it is");
        return Err(CommandError::new(exit::USAGE, problem));
    }
    let resources = daemon.status()?.resources;
    let on_node =
        resources.iter().filter(|resource| resource.node.as_deref().is_some_and(|name| name.eq_ignore_ascii_case(node)));
    let on_node: Vec<&str> = on_node.map(|resource| resource.id.as_str()).collect();
    let names = if on_node.is_empty() { String::new() } else { format!(" ({})", on_node.join(", ")) };
    let question = format!(
        "{node} will be treated as fenced, and what ran there{names} will be started on other nodes.\n\
         If {node} still runs, its resources will run on two nodes at once, which can destroy their data.\n\
         Have you made sure that its power is off?"
    );
    require_typed_yes(&question)
}
