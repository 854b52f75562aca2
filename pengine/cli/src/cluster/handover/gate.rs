//! Makes calls of Pacemaker's tools wait while one manager replaces the other (IPC-30 to IPC-33).
//!
//! Otherwise the old manager would acknowledge changes that the new one never gets, and hooks would fail while no manager runs.

use super::super::super::CommandError;
use super::super::corosync_check::quote;
use super::super::machine::Machine;

const GATE: &str = include_str!("gate.sh");
const WAIT: &str = include_str!("wait.sh");

/// Lets the rest of a shell command pass the gate.
pub(super) const PASS: &str = "export PENGINE_HANDOVER=1";
/// Where our own tools are while their usual links lead to Pacemaker's.
pub(super) const OWN_TOOLS: &str = "/run/pengine-handover/own";

/// Closes the gate on a machine. With `redirects_own`, our tools become links to Pacemaker's.
pub(super) fn close(machine: Machine<'_>, redirects_own: bool) -> Result<(), CommandError> {
    run(machine, if redirects_own { "close-own" } else { "close" })
}

/// Keeps a closed gate from opening by itself for a while.
pub(super) fn renew(machine: Machine<'_>) -> Result<(), CommandError> {
    run(machine, "renew")
}

/// Lets the waiting calls go on. Our own tools are restored if `pengined` runs.
pub(super) fn open(machine: Machine<'_>) -> Result<(), CommandError> {
    run(machine, "open")
}

fn run(machine: Machine<'_>, action: &str) -> Result<(), CommandError> {
    machine.run(&format!("sh -s {action}"), format!("waiting={}\n{GATE}", quote(WAIT)).as_bytes()).map(drop)
}
