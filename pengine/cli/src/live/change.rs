//! Sends changes to the daemon, or asks what they would lead to.

use std::io::{self, IsTerminal};
use std::time::Instant;

use clap::{Arg, Args};
use pengine_control::{Change, ClientError, ExtendedRequest, Refusal, Reply, Request, ResourceChange, Version, exit_status};
use serde::Serialize;

use super::super::CommandError;
use super::super::output::print_message;
use super::super::question::ask;
use super::wait::WaitArgs;
use super::{Daemon, end_last_line, preview, unexpected_reply};

/// Options of all commands that change something.
#[derive(Debug, Args)]
pub(super) struct ChangeArgs {
    /// Change nothing, but show what the cluster would do
    #[arg(long, conflicts_with = "wait")]
    dry_run: bool,
    /// Change the configuration even without quorum; the change is lost if the other nodes have a newer configuration
    #[arg(long)]
    force: bool,
    #[command(flatten)]
    wait: WaitArgs,
}

/// Hides `--force` in the help of a command that changes only the state.
pub(super) fn unused_force(force: Arg) -> Arg {
    force.hide(true)
}

/// The result of a change.
#[derive(Debug, Serialize)]
#[serde(rename_all = "snake_case")]
enum ChangeResult {
    /// The change is saved; the new version of the CIB.
    Version(Version),
    /// A dry run; what the cluster would do.
    Plan(String),
}

impl ChangeArgs {
    /// Whether the command must not change anything.
    pub(super) fn is_dry_run(&self) -> bool {
        self.dry_run
    }

    /// Whether the user has given `--force`.
    pub(super) fn is_forced(&self) -> bool {
        self.force
    }

    /// Returns the end of the time to wait, counted from now.
    pub(super) fn deadline(&self) -> Option<Instant> {
        self.wait.deadline()
    }

    /// Makes a change, or only tries it, and shows the result.
    pub(super) fn make(&self, daemon: &Daemon, change: Change) -> Result<(), CommandError> {
        self.make_until(daemon, change, self.deadline())
    }

    /// The same for a command that has used a part of its time already.
    pub(super) fn make_until(&self, daemon: &Daemon, change: Change, deadline: Option<Instant>) -> Result<(), CommandError> {
        let request = Request::Change { change: change.clone(), dry_run: self.dry_run };
        self.make_by(daemon, &change, deadline, || match (&change, deadline) {
            (Change::Cib(_), Some(deadline)) if !self.dry_run => daemon.ask_until(&request, self.force, deadline),
            _ => daemon.ask_with_force(&request, self.force),
        })
    }

    /// Drops the history of a resource. To waiting, this is a cleanup.
    pub(super) fn refresh(&self, daemon: &Daemon, resource: String, node: Option<String>) -> Result<(), CommandError> {
        let cleanup = Change::Resource { resource: resource.clone(), change: ResourceChange::Cleanup { node: node.clone() } };
        self.make_by(daemon, &cleanup, self.deadline(), || {
            let reply = if self.dry_run {
                daemon.connect_with_timeout()?.ask_extended(&ExtendedRequest::TryRefresh { resource, node })
            } else {
                daemon.connect_to_change()?.ask_extended(&ExtendedRequest::Refresh { resource, node })
            };
            match reply {
                // A daemon that doesn't know the request drops the history at each cleanup.
                Err(ClientError::Refused(Refusal::Malformed { .. })) => {
                    daemon.ask(&Request::Change { change: cleanup.clone(), dry_run: self.dry_run })
                }
                reply => Ok(reply?),
            }
        })
    }

    fn make_by(
        &self,
        daemon: &Daemon,
        change: &Change,
        deadline: Option<Instant>,
        send: impl FnOnce() -> Result<Reply, CommandError>,
    ) -> Result<(), CommandError> {
        let waiter = self.wait.prepare(daemon, deadline)?;
        let outcome = match send()? {
            Reply::Changed { version } => ChangeResult::Version(version),
            Reply::Plan { text } => ChangeResult::Plan(text),
            other => return Err(unexpected_reply(other)),
        };
        let text = match &outcome {
            ChangeResult::Version(version) if waiter.is_none() => {
                format!("The change is saved; the CIB is at version {version}\n")
            }
            ChangeResult::Version(version) => format!("The change is saved and carried out; the CIB is at version {version}\n"),
            ChangeResult::Plan(text) => end_last_line(text.clone()),
        };
        if let Some(waiter) = waiter {
            waiter.wait(daemon, change)?;
        }
        daemon.show(|_| text, &outcome)
    }

    /// Makes a change that may leave a resource without a node, or get a node fenced. In that case, warns first, and asks for confirmation on a terminal.
    pub(super) fn make_with_warning(&self, daemon: &Daemon, change: Change, yes: bool) -> Result<(), CommandError> {
        if !self.dry_run
            && let Some(warning) = preview::warning(daemon, &change)?
        {
            print_message(&warning);
            if !yes && !ask_to_continue()? {
                return Err(CommandError::new(exit_status::FAILED, "nothing was changed"));
            }
        }
        self.make(daemon, change)
    }
}

/// Asks whether to make the change. Without a terminal, the answer is yes.
fn ask_to_continue() -> Result<bool, CommandError> {
    if !io::stdin().is_terminal() || !io::stderr().is_terminal() {
        return Ok(true);
    }
    ask("Make the change anyway?", false)
}
