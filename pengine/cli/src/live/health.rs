//! The state of the cluster together with its problems.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use pengine::outcome::{Outcome, Tense};
use pengine::report::document::Role;
use pengine::report::lists::with_verb;
use pengine::{Cib, is_of_pengined};
use pengine_control::{
    Client, ClusterStatus, Evidence, Health, Problem, Reply, ReplyDetails, Request, RequestOptions, TransitionState,
};
use pengine_controller::verdict::reply::{from_reply, to_reply};
use pengine_controller::verdict::{Issue, Verdict, short_list};
use serde::Serialize;

use super::super::CommandError;
use super::events::counted;
use super::node_removal::daemon_at;
use super::overview::Outline;
use super::palette::{Palette, Tone};
use super::{Daemon, status_over, unexpected_reply};
use crate::evidence;
use crate::input::Source;
use crate::situation::Situation;
use crate::socket::SocketArg;

/// The state of the cluster, and its problems.
#[derive(Debug, Serialize)]
pub(crate) struct StatusReport {
    #[serde(flatten)]
    pub(super) status: ClusterStatus,
    /// The problems.
    #[serde(flatten)]
    health: Health,
    /// What is no problem, but good to know.
    notes: Vec<Problem>,
    /// What is down.
    pub(super) outage: Outcome,
    /// How full each node is, by capacity.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    loads: BTreeMap<String, BTreeMap<String, pengine::Load>>,
    /// The name of a file, and what its cluster is going to do.
    #[serde(skip)]
    pub(super) saved: Option<(String, Outcome)>,
    #[serde(skip)]
    pub(crate) verdict: Verdict,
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
        let mut cib = super::configuration_over(client)?;
        if pengine::cib::resources_share_capacity(&cib) {
            cib = daemon.cib()?;
        }
        let mut report =
            Self::new(recorded, reply, Outline::of(&cib), || evidence::of_cluster(&SocketArg::of(Some(daemon.socket.clone()))));
        if let Some(socket) = &daemon.named_socket {
            report
                .health
                .problems
                .iter_mut()
                .chain(&mut report.notes)
                .for_each(|problem| problem.remedy = add_socket(&problem.remedy, socket));
        }
        Ok(Self { socket: daemon.named_socket.clone(), ..report })
    }

    /// The same from any source. `plan` is what its cluster is going to do.
    pub(crate) fn of(situation: &Situation, plan: &Outcome) -> Result<Self, CommandError> {
        let Situation { source, cluster, .. } = situation;
        if let Source::RunningCluster { socket } = source
            && is_of_pengined(&cluster.cib)
        {
            let daemon = daemon_at(&SocketArg::of(socket.clone()));
            return Self::ask(&daemon, &mut daemon.connect_with_timeout()?);
        }
        let (mut status, mut verdict) = Verdict::with_status(&cluster.cib, &cluster.settings);
        if !plan.fenced.is_empty() || plan.effects.iter().any(|effect| !effect.is_old) {
            status.transition.state = TransitionState::Running;
        }
        let file = if let Source::File(path) = source { Some(path.to_string_lossy()) } else { None };
        verdict.refer_to_explain(file.as_deref(), situation.tool());
        let report = Self::new(status, to_reply(&verdict), Outline::of(&cluster.cib), || situation.evidence());
        Ok(Self { saved: Some((source.name(), plan.clone())), ..report })
    }

    /// The same for a state that has not come about, so that no command could act on it.
    pub(crate) fn predicted(situation: &Situation, cib: &Cib) -> Self {
        let (status, mut verdict) = Verdict::with_status(cib, &situation.cluster.settings);
        verdict.drop_remedies();
        Self::new(status, to_reply(&verdict), Outline::of(cib), Vec::new)
    }

    fn new(
        recorded: ClusterStatus,
        (mut health, details): (Health, ReplyDetails),
        outline: Outline,
        evidence: impl FnOnce() -> Vec<Evidence>,
    ) -> Self {
        let mut verdict = from_reply(&health, &details);
        if health.local_copy.is_none() && verdict.has_failures() {
            verdict.add_evidence(&evidence());
            health.problems = to_reply(&verdict).0.problems;
        }
        Self {
            status: with_unknown_roles(recorded.clone()),
            health,
            notes: details.notes,
            outage: verdict.outage(&recorded, &outline.groups),
            loads: outline.utilization.loads.clone(),
            saved: None,
            outline: outline.doubting(&verdict),
            verdict,
            recorded,
            socket: None,
        }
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
        self.health.local_copy.is_some()
    }

    /// Says in one line what is down, and whether all else is well.
    pub(crate) fn headline(&self) -> (Tone, String) {
        let (mut sentences, (tone, summary)) = (self.outage.sentences(Tense::Present), self.summary());
        let awaited = Vec::from_iter(self.verdict.awaited_primaries(&self.outage));
        if !awaited.is_empty() {
            sentences.push(with_verb(&awaited, "is waiting for its promotion.", "are waiting for their promotion."));
        }
        sentences.extend(self.verdict.caveat());
        let tone = if tone == Tone::Good && !sentences.is_empty() { Tone::Notable } else { tone };
        (tone, [sentences, vec![summary]].concat().join(" "))
    }

    fn summary(&self) -> (Tone, String) {
        let offline: Vec<&str> = self.status.nodes.iter().filter(|node| !node.online).map(|node| node.name.as_str()).collect();
        let (tone, text) = match (self.verdict.distinct_problems().len(), self.status.transition.state) {
            (count @ 1.., _) => return (Tone::Bad, format!("The cluster has {}.", counted(count, "problem"))),
            _ if self.is_local_copy() => {
                (Tone::Bad, "The coordinator (DC) can't be reached at the moment, so this status may be out of date.")
            }
            _ if !self.is_healthy() => (Tone::Bad, "The cluster needs attention."),
            (_, TransitionState::Idle) if !offline.is_empty() => {
                let verb = if offline.len() == 1 { "is" } else { "are" };
                return (
                    Tone::Notable,
                    format!("{} {verb} offline. The cluster has no other problems.", short_list(offline.into_iter())),
                );
            }
            (_, TransitionState::Idle) if self.verdict.caveat().is_some() => (Tone::Notable, "Nothing has failed."),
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
    pub(crate) fn problems(&self, palette: Palette) -> String {
        let notes: String = self.verdict.notes().map(|note| format!("  * {note}\n")).collect();
        let problems = self.verdict.distinct_problems();
        let mut text: String = problems.iter().map(|problem| text(palette, problem, self.socket.as_deref())).collect();
        if let Some(reason) = &self.health.local_copy {
            let problem =
                format!("there may be other problems: {} only has its local copy of the cluster status", self.status.local_node);
            text += &format!("  * {}\n      why: {reason}\n", palette.paint(Tone::Bad, &problem));
        }
        let section = |name: &str, text: String| if text.is_empty() { text } else { format!("{name}:\n{text}\n") };
        section("Problems", text) + &section("Notes", notes)
    }
}

/// Asks the daemon for problems and notes.
fn health_over(client: &mut Client) -> Result<(Health, ReplyDetails), CommandError> {
    match client.ask_with(&Request::Health, &RequestOptions::default())? {
        (Reply::Health(health), details) => Ok((*health, details)),
        (other, _) => Err(unexpected_reply(other)),
    }
}

/// Asks the daemon for its verdict.
pub(super) fn verdict_over(client: &mut Client) -> Result<Verdict, CommandError> {
    let (health, details) = health_over(client)?;
    Ok(from_reply(&health, &details))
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
