//! The state of the cluster together with its problems.

use std::path::{Path, PathBuf};

use pengine::report::document::Role;
use pengine_control::{
    Client, ClientError, ClusterStatus, Health, Problem, Refusal, Reply, ReplyDetails, Request, RequestOptions, TransitionState,
};
use pengine_controller::verdict::compat::from_reply;
use pengine_controller::verdict::{Issue, IssueKind, Verdict, short_list};
use serde::Serialize;

use super::super::CommandError;
use super::events::counted;
use super::overview::Outline;
use super::palette::{Palette, Tone};
use super::{Daemon, status_over, unexpected_reply};

/// The state of the cluster, and its problems.
#[derive(Debug, Serialize)]
pub(super) struct StatusReport {
    #[serde(flatten)]
    pub(super) status: ClusterStatus,
    /// The problems; `None` if the daemon is too old to report them.
    #[serde(flatten)]
    pub(super) health: Option<Health>,
    /// What is no problem, but good to know.
    notes: Vec<Problem>,
    #[serde(skip)]
    pub(super) verdict: Verdict,
    #[serde(skip)]
    outline: Outline,
    /// The state as the daemon has sent it, with the last known roles.
    #[serde(skip)]
    recorded: ClusterStatus,
    /// The socket that suggested commands have to name.
    #[serde(skip)]
    socket: Option<PathBuf>,
}

impl StatusReport {
    /// Asks the daemon for the state and the problems.
    pub(super) fn ask(daemon: &Daemon, client: &mut Client) -> Result<Self, CommandError> {
        let recorded = status_over(client)?;
        let reply = health_over(client)?;
        let (status, outline) = (with_unknown_roles(recorded.clone()), daemon.outline(client)?);
        let verdict = verdict_in(reply.as_ref());
        let outline = outline.doubting(&verdict);
        let (mut health, details) = reply.unzip();
        let mut notes = details.unwrap_or_default().notes;
        if let (Some(health), Some(socket)) = (&mut health, &daemon.named_socket) {
            health.problems.iter_mut().chain(&mut notes).for_each(|problem| problem.remedy = add_socket(&problem.remedy, socket));
        }
        Ok(Self { status, health, notes, verdict, outline, recorded, socket: daemon.named_socket.clone() })
    }

    /// Whether the cluster has no known problem.
    pub(super) fn is_healthy(&self) -> bool {
        let status = &self.status;
        let no_problems = self.verdict.problems().next().is_none() && !self.is_local_copy();
        let failed = status.resources.iter().any(|resource| resource.failed || resource.blocked);
        let unclean = status.nodes.iter().any(|node| node.unclean);
        no_problems && status.have_quorum && status.failures.is_empty() && !failed && !unclean
    }

    /// Whether the state is only this node's copy, because the coordinator did not answer.
    pub(super) fn is_local_copy(&self) -> bool {
        self.health.as_ref().is_some_and(|health| health.local_copy.is_some())
    }

    /// Says in one sentence whether all is well.
    pub(super) fn headline(&self) -> (Tone, String) {
        let offline: Vec<&str> = self.status.nodes.iter().filter(|node| !node.online).map(|node| node.name.as_str()).collect();
        let lacks_replica = |issue: &Issue| matches!(issue.what, IssueKind::OutdatedReplicas { .. });
        let (tone, text) = match (self.verdict.distinct_problems().len(), self.status.transition.state) {
            (count @ 1.., _) => return (Tone::Bad, format!("The cluster has {}.", counted(count, "problem"))),
            _ if self.is_local_copy() => {
                (Tone::Bad, "The coordinator (DC) can't be reached at the moment, so this status may be out of date.")
            }
            _ if !self.is_healthy() => (Tone::Bad, "The cluster needs attention."),
            _ if self.health.is_none() => (Tone::Notable, "This daemon is too old to report problems."),
            (_, TransitionState::Idle) if !offline.is_empty() => {
                let verb = if offline.len() == 1 { "is" } else { "are" };
                return (
                    Tone::Notable,
                    format!("{} {verb} offline. The cluster has no other problems.", short_list(offline.into_iter())),
                );
            }
            (_, TransitionState::Idle) if self.verdict.issues().iter().any(lacks_replica) => {
                (Tone::Notable, "Nothing has failed, but a primary has no replica that could take over.")
            }
            (_, TransitionState::Idle) => (Tone::Good, "The cluster has no problems."),
            (_, TransitionState::Starting) => (Tone::Notable, "The cluster is starting, and doesn't know its state yet."),
            (_, TransitionState::Stopping) => (Tone::Notable, "The daemon is shutting down."),
            _ => (Tone::Notable, "The cluster is carrying out actions, and has no problems so far."),
        };
        (tone, text.to_owned())
    }

    /// The nodes and the resources.
    pub(super) fn tables(&self, palette: Palette) -> String {
        let nodes = self.outline.node_table(palette, &self.recorded);
        if self.recorded.resources.is_empty() {
            return format!("{nodes}\nThere are no resources.\n");
        }
        format!("{nodes}\n{}", self.outline.resource_table(palette, &self.recorded))
    }

    /// Formats the problems and notes as text, with an empty line at the end.
    pub(super) fn problems(&self, palette: Palette) -> String {
        let Some(health) = &self.health else { return String::new() };
        let notes: String = self.verdict.notes().map(|note| format!("  * {note}\n")).collect();
        let problems = self.verdict.distinct_problems();
        let mut text: String = problems.iter().map(|problem| text(palette, problem, self.socket.as_deref())).collect();
        if let Some(reason) = &health.local_copy {
            let problem =
                format!("there may be other problems: {} only has its local copy of the cluster status", self.status.local_node);
            text += &format!("  * {}\n      why: {reason}\n", palette.paint(Tone::Bad, &problem));
        }
        let section = |name: &str, text: String| if text.is_empty() { text } else { format!("{name}:\n{text}\n") };
        section("Problems", text) + &section("Notes", notes)
    }
}

/// Asks the daemon for problems and notes. Returns `None` if the daemon is too old to report them.
fn health_over(client: &mut Client) -> Result<Option<(Health, ReplyDetails)>, CommandError> {
    match client.ask_with(&Request::Health, &RequestOptions::default()) {
        Ok((Reply::Health(health), details)) => Ok(Some((*health, details))),
        Ok((other, _)) => Err(unexpected_reply(other)),
        Err(ClientError::Refused(Refusal::Malformed { .. })) => Ok(None),
        Err(error) => Err(error.into()),
    }
}

fn verdict_in(reply: Option<&(Health, ReplyDetails)>) -> Verdict {
    reply.map(|(health, details)| from_reply(health, details)).unwrap_or_default()
}

/// Asks the daemon for its verdict.
pub(super) fn verdict_over(client: &mut Client) -> Result<Verdict, CommandError> {
    Ok(verdict_in(health_over(client)?.as_ref()))
}

/// The socket has the last known role of a resource on a lost node. A script must not take that for the present one.
pub(super) fn with_unknown_roles(mut status: ClusterStatus) -> ClusterStatus {
    let mut resources = std::mem::take(&mut status.resources);
    for resource in resources.iter_mut().filter(|resource| status.is_unknown(resource)) {
        Role::Unknown.as_str().clone_into(&mut resource.role);
    }
    ClusterStatus { resources, ..status }
}

fn text(palette: Palette, problem: &Issue, socket: Option<&Path>) -> String {
    format!("  * {}\n{}", palette.paint(Tone::Bad, &problem.what.to_string()), details(problem, socket, "      "))
}

/// Why an issue is there and what helps, each on an indented line.
pub(super) fn details(problem: &Issue, socket: Option<&Path>, indent: &str) -> String {
    let cause = problem.cause();
    let remedy = problem.remedy.as_ref().map(ToString::to_string).unwrap_or_default();
    let remedy = socket.map_or_else(|| remedy.clone(), |socket| add_socket(&remedy, socket));
    let remedies = match problem.better_remedy() {
        Some((better, condition)) => [("try", better.to_owned()), (condition, remedy)],
        None => [("try", remedy), Default::default()],
    };
    let details = std::iter::once(("why", cause)).chain(remedies).filter(|(_, detail)| !detail.is_empty());
    details.map(|(label, detail)| format!("{indent}{label}: {detail}\n")).collect()
}

/// Adds the `--socket` option to a suggested `pengine` command.
fn add_socket(command: &str, socket: &Path) -> String {
    let start = command.starts_with("pengine ").then_some(0).or_else(|| command.find("| pengine ").map(|at| at + 2));
    let Some((before, rest)) = start.and_then(|start| command.split_at_checked(start + "pengine".len())) else {
        return command.to_owned();
    };
    format!("{before} --socket {}{rest}", super::super::command_line::quote(&[socket.into()]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn suggested_commands_use_the_same_socket() {
        let at = |command| add_socket(command, Path::new("/tmp/my folder/socket"));
        assert_eq!(at("pengine resource cleanup web"), "pengine --socket '/tmp/my folder/socket' resource cleanup web");
        let patch = "echo '<delete/>' | pengine --socket '/tmp/my folder/socket' cib patch -";
        assert_eq!(at("echo '<delete/>' | pengine cib patch -"), patch);
        assert_eq!(at("start pengined there"), "start pengined there");
    }
}
