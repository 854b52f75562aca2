//! The state of the cluster together with its problems.

use std::path::Path;

use pengine_control::{
    Client, ClientError, ClusterStatus, Health, Problem, ProblemKind, Refusal, Reply, Request, RequestOptions,
};
use serde::Serialize;

use super::super::CommandError;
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
}

impl StatusReport {
    /// Asks the daemon for the state and the problems.
    pub(super) fn ask(daemon: &Daemon, client: &mut Client) -> Result<Self, CommandError> {
        let status = status_over(client)?;
        let (mut health, notes) = health_over(client)?.unzip();
        let mut notes = notes.unwrap_or_default();
        if let (Some(health), Some(socket)) = (&mut health, &daemon.named_socket) {
            health.problems.iter_mut().chain(&mut notes).for_each(|problem| problem.remedy = add_socket(&problem.remedy, socket));
        }
        Ok(Self { status, health, notes })
    }

    /// Whether the cluster has no known problem.
    pub(super) fn is_healthy(&self) -> bool {
        let Self { status, health, .. } = self;
        let no_problems = health.as_ref().is_none_or(|health| health.problems.iter().all(is_note) && health.local_copy.is_none());
        let failed = status.resources.iter().any(|resource| resource.failed || resource.blocked);
        let unclean = status.nodes.iter().any(|node| node.unclean);
        no_problems && status.have_quorum && status.failures.is_empty() && !failed && !unclean
    }

    /// Whether the state is only this node's copy, because the coordinator did not answer.
    pub(super) fn is_local_copy(&self) -> bool {
        self.health.as_ref().is_some_and(|health| health.local_copy.is_some())
    }

    /// Formats the problems and notes as text, with an empty line at the end.
    pub(super) fn problems(&self, palette: Palette) -> String {
        let Some(health) = &self.health else { return String::new() };
        let notes = health.problems.iter().filter(|problem| is_note(problem)).chain(&self.notes);
        let cause = |note: &Problem| if note.cause.is_empty() { String::new() } else { format!(": {}", note.cause) };
        let notes: String = notes.map(|note| format!("  * {}{}\n", note.text, cause(note))).collect();
        let mut text: String =
            health.problems.iter().filter(|problem| !is_note(problem)).map(|problem| text(palette, problem)).collect();
        if let Some(reason) = &health.local_copy {
            let problem = format!("there may be other problems: {} only knows its own copy of the state", self.status.local_node);
            text += &format!("  * {}\n      why: {reason}\n", palette.paint(Tone::Bad, &problem));
        }
        let section = |name: &str, text: String| if text.is_empty() { text } else { format!("{name}:\n{text}\n") };
        section("Problems", text) + &section("Notes", notes)
    }
}

/// Asks the daemon for problems and notes. Returns `None` if the daemon is too old to report them.
pub(super) fn health_over(client: &mut Client) -> Result<Option<(Health, Vec<Problem>)>, CommandError> {
    match client.ask_with(&Request::Health, &RequestOptions::default()) {
        Ok((Reply::Health(health), details)) => Ok(Some((*health, details.notes))),
        Ok((other, _)) => Err(unexpected_reply(other)),
        Err(ClientError::Refused(Refusal::Malformed { .. })) => Ok(None),
        Err(error) => Err(error.into()),
    }
}

/// Whether this is only a note, not a problem.
fn is_note(problem: &Problem) -> bool {
    problem.kind == ProblemKind::UnheededOption
}

fn text(palette: Palette, problem: &Problem) -> String {
    let Problem { text, cause, remedy, .. } = problem;
    let details = [("why", cause), ("try", remedy)].into_iter().filter(|(_, detail)| !detail.is_empty());
    let details: String = details.map(|(label, detail)| format!("      {label}: {detail}\n")).collect();
    format!("  * {}\n{details}", palette.paint(Tone::Bad, text))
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
