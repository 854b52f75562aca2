//! Finds problems in the document: what is wrong, why, and which command helps.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::edit::{MoveKind, moves};
use pengine::cib::{ElementRef, is_true};
use pengine::explain::{Chain, Subject, chains};
use pengine::record::ticket_states;
use pengine::report::document::{self, NodeType, PrimitiveStatus, Role};
use pengine::report::operation_name;
use pengine::{Blocker, Cib, Hold, KeptPrimaries, Snapshot, pengine_command};
use pengine_control::{FailedFencing, Failure, Problem, ProblemKind, TransitionState};

use super::change::short_list;
use super::document::base_name;
use super::independence::connected_to;
use super::known_nodes::configured_nodes;
use super::membership::is_pending;
use super::status::failures;
use super::status_change::node_states;
use super::unfulfilled::{Unfulfilled, blocked_change, left_in_place, why_unmanaged, without_failover};
use super::{Core, Document, Operation};

/// The exit status of an agent that lacks something it needs.
const NOT_INSTALLED: i32 = 5;
/// For how many problems causes are searched. Each search may visit the whole cluster.
const MOST_CAUSES: usize = 20;

impl Core {
    /// Problems that the document shows, and failed fencing.
    pub(super) fn problems(&self, failed_fencing: &[FailedFencing]) -> Vec<Problem> {
        let settings = self.engine_settings();
        let mut snapshot = Snapshot::read(self.document.cib(), &settings);
        let misses_device = snapshot.misses_fence_device();
        let status = snapshot.status();
        let missing = missing_nodes(&self.document, &self.known_cluster_nodes().unlisted(self.document.cib()));
        let is_online = |name: &str| status.nodes.iter().any(|node| node.name == name && node.online);
        let mut problems: Vec<Problem> =
            failed_fencing.iter().map(|failed| failed_to_fence(failed, is_online(&failed.node))).collect();
        problems.extend((!self.membership.quorum).then(|| no_quorum(self.acts_as_with_quorum())));
        problems.extend(misses_device.then(|| no_fence_device(&self.document)));
        problems.extend(missing.iter().map(|node| missing_node(node, !self.node_list.nodes.is_empty())));
        let is_told = |name: &str| missing.iter().any(|at| at.name == name) || failed_fencing.iter().any(|at| at.node == name);
        let unclean = status.nodes.iter().filter(|node| node.unclean && node.kind == NodeType::Member && !is_told(&node.name));
        problems.extend(unclean.map(|node| unclean_node(&node.name, self.shared.fencing.is_fencing(&node.name))));
        problems.extend(left_running(&status));
        problems.extend(of_resources(&status, &useless_probes(&self.document)));
        // While actions run, or none can run, nothing is known about other resources.
        let is_settled = self.transition_state() == TransitionState::Idle && self.membership.quorum && !misses_device;
        if is_settled && status.nodes.iter().all(|node| !node.unclean) {
            let Unfulfilled { mut blocked, left_alone } = self.unfulfilled(&status);
            blocked.retain(|change| change.obstacle != Blocker::Stopped);
            problems.extend(blocked.iter().map(|change| blocked_change(self.document.cib(), change)));
            problems.extend(left_alone.iter().filter_map(|primitive| left_in_place(self.document.cib(), primitive)));
            let stopped = stopped(&self.document, &status, &problems);
            problems.extend(stopped);
            problems.extend(without_failover(self.document.cib(), &status));
            problems.extend(self.kept_primaries());
        }
        self.find_causes(&mut problems);
        problems
    }

    /// Gives stopped resources and unclean nodes the causes that `explain` names. That takes one plan.
    fn find_causes(&self, problems: &mut [Problem]) {
        let open: Vec<&mut Problem> = problems.iter_mut().filter(|problem| has_chain(problem)).take(MOST_CAUSES).collect();
        if open.is_empty() {
            return;
        }
        let subjects = open.iter().map(|problem| match problem.kind {
            ProblemKind::UncleanNode => Subject::Node(&problem.subject),
            _ => Subject::Resource(&problem.subject),
        });
        let found = chains(self.document.cib(), &self.engine_settings(), &subjects.collect::<Vec<_>>()).unwrap_or_default();
        open.into_iter().zip(found).for_each(|(problem, chains)| problem.cause = Chain::brief(&chains));
    }

    /// Primaries that stay although the scheduler would demote them.
    fn kept_primaries(&self) -> Vec<Problem> {
        let Some(kept) = KeptPrimaries::of(self.document.cib(), &self.engine_settings()) else { return Vec::new() };
        let problem = |(primitive, nodes): (String, BTreeSet<String>)| {
            let nodes = short_list(nodes.iter().map(String::as_str));
            Problem {
                kind: ProblemKind::Other,
                text: format!(
                    "{primitive} stays promoted where it is, although {nodes} is preferred; a cleanup tries {nodes} again"
                ),
                cause: format!("the promotion has failed on {nodes}"),
                remedy: cleanup(&primitive),
                subject: primitive,
            }
        };
        kept.passed_over
            .into_iter()
            .map(problem)
            .chain(kept.holds.into_iter().map(|hold| held_primary(self.document.cib(), hold)))
            .collect()
    }
}

/// Whether the cause of a problem comes from the chains of causes.
pub(super) fn has_chain(problem: &Problem) -> bool {
    matches!(problem.kind, ProblemKind::StoppedResource | ProblemKind::UncleanNode)
}

fn held_primary(cib: &Cib, Hold { primary, node, dependent, is_blocked, .. }: Hold) -> Problem {
    let (state, remedy) = if is_blocked { ("blocked", cleanup(&dependent)) } else { why_unmanaged(cib, &dependent) };
    Problem {
        kind: ProblemKind::BlockedResource,
        text: format!("{primary} should be demoted on {node}, but the cluster leaves it alone"),
        cause: format!("{dependent} needs it there, and is {state}"),
        remedy,
        subject: primary,
    }
}

/// A configured node that was never online.
struct MissingNode<'d> {
    name: &'d str,
    /// Corosync's list of nodes doesn't have it, so it can't come online.
    is_unlisted: bool,
}

fn missing_nodes<'d>(document: &'d Document, unlisted: &[String]) -> Vec<MissingNode<'d>> {
    let states = node_states(document.cib());
    let seen: BTreeSet<&str> = states.filter(|state| !is_pending(*state)).filter_map(|state| state.attr("uname")).collect();
    let nodes = configured_nodes(document.cib()).filter_map(|node| node.attr("uname"));
    let nodes = nodes.map(|name| MissingNode { name, is_unlisted: unlisted.iter().any(|unlisted| unlisted == name) });
    nodes.filter(|node| node.is_unlisted || !seen.contains(node.name)).collect()
}

fn missing_node(node: &MissingNode<'_>, has_list: bool) -> Problem {
    let MissingNode { name, is_unlisted } = node;
    let removal = pengine_command(&["configure", "delete", name]);
    let (text, remedy) = match (is_unlisted, has_list) {
        (true, _) => {
            ("is configured, but is not in corosync's list of nodes: add it there, or remove it from the configuration", removal)
        }
        (false, false) => {
            ("is configured, but was never there: start pengined on it, or remove it from the configuration", removal)
        }
        // The configuration has all nodes of the list.
        (false, true) => ("has not joined the cluster", format!("start pengined on {name}, or take it out of corosync's list")),
    };
    Problem {
        kind: ProblemKind::UnknownNode,
        subject: (*name).to_owned(),
        text: format!("{name} {text}"),
        cause: String::new(),
        remedy,
    }
}

fn no_quorum(is_ignored: bool) -> Problem {
    let result = if is_ignored {
        "and decide all the same, because no-quorum-policy is ignore"
    } else {
        "and may not decide for the others"
    };
    Problem {
        kind: ProblemKind::NoQuorum,
        subject: String::new(),
        text: format!("the nodes that are here have no quorum, {result}"),
        cause: String::new(),
        remedy: "start the other nodes, or mend the network between them".to_owned(),
    }
}

fn unclean_node(name: &str, is_being_fenced: bool) -> Problem {
    let (text, remedy) = if is_being_fenced {
        (format!("{name} is being fenced"), String::new())
    } else {
        let text = format!("nobody knows what {name} does until it is fenced, or somebody has made sure that it is off");
        (text, confirm_off(name))
    };
    Problem { kind: ProblemKind::UncleanNode, subject: name.to_owned(), text, cause: String::new(), remedy }
}

/// Nodes whose daemons have ended, and have left unmanaged services running (NODE-36).
fn left_running(status: &document::ClusterStatus) -> Vec<Problem> {
    let unclean: BTreeSet<&String> = status.nodes.iter().filter(|node| node.unclean).map(|node| &node.name).collect();
    let places = status.primitives().into_iter().flat_map(|primitive| &primitive.nodes);
    let nodes: BTreeSet<&String> =
        places.filter(|node| !node.online && !unclean.contains(&node.name)).map(|node| &node.name).collect();
    let problem = |node: &String| Problem {
        kind: ProblemKind::Other,
        subject: node.clone(),
        text: format!("{node} has left with services running; it is fenced as soon as the cluster manages them again"),
        cause: String::new(),
        remedy: format!("start pengined on {node} before you end the maintenance"),
    };
    nodes.into_iter().map(problem).collect()
}

fn failed_to_fence(failed: &FailedFencing, is_online: bool) -> Problem {
    let FailedFencing { node, attempts, devices, .. } = failed;
    let times = if *attempts == 1 { "once".to_owned() } else { format!("{attempts} times") };
    let said: Vec<String> = devices.iter().map(ToString::to_string).collect();
    let (advice, remedy) = if is_online {
        (
            "to take back the request for it",
            pengine_command(&["node", "attribute", "delete", node, "terminate", "--lifetime=reboot"]),
        )
    } else {
        ("if somebody has made sure that it is off, say so", confirm_off(node))
    };
    Problem {
        kind: ProblemKind::FailedFencing,
        subject: node.clone(),
        text: format!("{node} has to be fenced, and that failed {times}; {advice}"),
        cause: said.join("; "),
        remedy,
    }
}

fn confirm_off(node: &str) -> String {
    pengine_command(&["node", "confirm-off", node])
}

fn no_fence_device(document: &Document) -> Problem {
    Problem {
        kind: ProblemKind::NoFenceDevice,
        subject: String::new(),
        text: "nothing is started or stopped: fencing is enabled, and there is no fence device; configure one, or switch fencing off \
               where no data can be lost"
            .to_owned(),
        cause: String::new(),
        remedy: without_fencing(document),
    }
}

/// The command that switches fencing off. It uses the option's older name if the configuration does.
fn without_fencing(document: &Document) -> String {
    let mut pairs = document.cib().section("crm_config").into_iter().flat_map(ElementRef::descendants);
    let name = pairs.find_map(|pair| pair.attr("name").filter(|name| matches!(*name, "fencing-enabled" | "stonith-enabled")));
    pengine_command(&["property", &format!("{}=false", name.unwrap_or("fencing-enabled"))])
}

/// Why a resource can't run on a node, as a probe found out.
#[derive(Debug, Clone, Copy)]
struct UselessProbe<'d> {
    node: &'d str,
    is_not_installed: bool,
    reason: &'d str,
}

/// The probes that found that a resource can't run, by the resource's name.
fn useless_probes(document: &Document) -> BTreeMap<&str, UselessProbe<'_>> {
    let mut found = BTreeMap::new();
    for (node, history) in document.histories() {
        let probes = history.children_named("lrm_rsc_op");
        let probes = probes.filter(|at| at.attr("operation") == Some("monitor") && at.attr("interval") == Some("0"));
        for probe in probes {
            let is_not_installed = probe.attr("rc-code") == Some("5") || probe.attr("op-status") == Some("7");
            if let Some(name) = history.id().filter(|_| is_not_installed || probe.attr("rc-code") == Some("2")) {
                found
                    .insert(name, UselessProbe { node, is_not_installed, reason: probe.attr("exit-reason").unwrap_or_default() });
            }
        }
    }
    found
}

/// Problems of resources: one for each node where a resource failed, and one for each resource that is blocked or failed in
/// another way.
fn of_resources(status: &document::ClusterStatus, probes: &BTreeMap<&str, UselessProbe<'_>>) -> Vec<Problem> {
    let mut newest: BTreeMap<(String, String), Failure> = BTreeMap::new();
    for failure in failures(status) {
        newest.insert((failure.resource.clone(), failure.node.clone()), failure);
    }
    let mut by_name: BTreeMap<&str, Vec<&PrimitiveStatus>> = BTreeMap::new();
    for primitive in status.primitives() {
        by_name.entry(primitive.name.as_str()).or_default().push(primitive);
    }
    let failed: BTreeSet<&str> = newest.keys().map(|(resource, _)| resource.as_str()).collect();
    let without_failure = by_name.iter().filter(|(name, _)| !failed.contains(*name)).flat_map(|(_, instances)| instances);
    let without_failure = without_failure.filter_map(|primitive| of_primitive(primitive, probes.get(primitive.name.as_str())));
    let with_failure = newest.values().map(|failure| {
        let instances = by_name.get(failure.resource.as_str()).map(Vec::as_slice).unwrap_or_default();
        of_failure(failure, instances)
    });
    with_failure.chain(without_failure).collect()
}

fn of_failure(failure: &Failure, instances: &[&PrimitiveStatus]) -> Problem {
    let Failure { resource, operation, node, exit_status, exit_text, reason, .. } = failure;
    let operation = operation_name(operation);
    let is_there = |at: &PrimitiveStatus| at.nodes.is_empty() || at.nodes.iter().any(|at| at.name == *node);
    let cause = if reason.is_empty() { exit_text.clone() } else { reason.clone() };
    if Operation::is_degraded(*exit_status) && instances.iter().any(|at| at.active && !at.failed) {
        let text = format!("{resource} runs on {node}, and says that it might fail soon");
        return Problem { kind: ProblemKind::FailedResource, subject: resource.clone(), text, cause, remedy: String::new() };
    }
    let (kind, text) = if instances.iter().any(|at| at.blocked && is_there(at)) {
        let text = format!("{resource} is left alone, since its {operation} on {node} failed; see to it, and then clean up");
        (ProblemKind::BlockedResource, text)
    } else if *exit_status == NOT_INSTALLED {
        unusable(resource, node, true)
    } else {
        let now = match instances {
            _ if instances.iter().any(|at| at.failure_ignored) => "the failure is ignored",
            _ if operation == "promote" && instances.iter().all(|instance| instance.role != Role::Promoted) => {
                "is promoted nowhere"
            }
            _ if instances
                .iter()
                .any(|at| at.pending.is_some() && !at.nodes.is_empty() && (is_there(at) || instances.len() == 1)) =>
            {
                "is being recovered"
            }
            _ if instances.iter().any(|at| at.active && !at.failed && is_there(at)) => "runs again",
            [_, _, ..] if instances.iter().any(|at| at.active && !at.failed) => "runs only on other nodes",
            _ if instances.iter().any(|at| at.active && !at.failed) => "runs again",
            _ if instances.iter().any(|at| at.active) => "has not recovered",
            _ => "does not run",
        };
        (ProblemKind::FailedResource, format!("{resource} failed on {node} ({operation}), and {now}"))
    };
    // A cleanup on all nodes would also try a failed promotion again, and demote the primary for it.
    let has_primary = instances.iter().any(|instance| instance.role == Role::Promoted);
    let remedy = if has_primary { format!("{} {}", cleanup(resource), pengine::shell_word(node)) } else { cleanup(resource) };
    Problem { kind, subject: resource.clone(), text, cause, remedy }
}

/// The problem of a primitive that has no recorded failure.
fn of_primitive(primitive: &PrimitiveStatus, probe: Option<&UselessProbe<'_>>) -> Option<Problem> {
    let PrimitiveStatus { name, nodes, failed_probe, .. } = primitive;
    let mut cause = String::new();
    let (kind, text) = if primitive.blocked && nodes.len() > 1 {
        (ProblemKind::BlockedResource, format!("{name} is left alone, since it is active on several nodes; stop all but one"))
    } else if primitive.blocked {
        (ProblemKind::BlockedResource, format!("{name} is left alone until somebody sees to it"))
    } else if primitive.failed {
        (ProblemKind::FailedResource, format!("{name} failed"))
    } else if let (Some(what), Some(probe)) = (failed_probe, probe) {
        cause = if probe.reason.is_empty() { what.clone() } else { probe.reason.to_owned() };
        unusable(name, probe.node, probe.is_not_installed)
    } else {
        return None;
    };
    Some(Problem { kind, subject: name.clone(), text, cause, remedy: cleanup(name) })
}

/// Resources that don't run although nothing failed, and neither they nor what they depend on was stopped.
fn stopped(document: &Document, status: &document::ClusterStatus, problems: &[Problem]) -> Vec<Problem> {
    if status.nodes.iter().filter(|node| node.online).all(|node| node.standby || node.maintenance) {
        return Vec::new();
    }
    let cib = document.cib();
    let primitives = status.primitives();
    let disabled = primitives.iter().filter(|at| at.disabled).map(|at| at.name.as_str());
    let explained = problems.iter().map(|problem| problem.subject.as_str()).chain(disabled).chain(without_ticket(cib));
    let explained = connected_to(cib, explained.map(base_name));
    let running: BTreeSet<&str> = primitives.iter().filter(|at| !at.nodes.is_empty()).map(|at| base_name(&at.name)).collect();
    let is_meant = |at: &&&PrimitiveStatus| at.managed && !at.maintenance && !at.orphaned && at.locked_to.is_none();
    let names: BTreeSet<&str> = primitives.iter().filter(is_meant).map(|at| base_name(&at.name)).collect();
    let names = names.into_iter().filter(|name| !running.contains(name) && !explained.contains(name));
    names.map(|name| stopped_resource(cib, name)).collect()
}

/// The resources that need a ticket which this site doesn't have.
pub(super) fn without_ticket(cib: &Cib) -> impl Iterator<Item = &str> {
    let tickets = ticket_states(cib);
    let has = move |ticket: &str| {
        let is_on = |name: &str| tickets.get(ticket).and_then(|state| state.get(name)).is_some_and(|text| is_true(text));
        is_on("granted") && !is_on("standby")
    };
    let constraints = cib.section("constraints").into_iter().flat_map(|section| section.children_named("rsc_ticket"));
    let lacking = constraints.filter(move |constraint| constraint.attr("ticket").is_some_and(|ticket| !has(ticket)));
    lacking.flat_map(|constraint| {
        let members = constraint.descendants().filter(|at| at.name() == "resource_ref").filter_map(ElementRef::id);
        constraint.attr("rsc").into_iter().chain(members)
    })
}

fn stopped_resource(cib: &Cib, name: &str) -> Problem {
    let is_banned = moves(cib.root()).any(|found| (found.kind, found.resource) == (MoveKind::Ban, name));
    let remedy = if is_banned { pengine_command(&["resource", "clear", name]) } else { pengine_command(&["explain", name]) };
    let text = format!("{name} does not run: there is no node where it can start");
    Problem { kind: ProblemKind::StoppedResource, subject: name.to_owned(), text, cause: String::new(), remedy }
}

/// The problem of a resource that can't run on a node, however often it is tried.
fn unusable(resource: &str, node: &str, is_not_installed: bool) -> (ProblemKind, String) {
    if is_not_installed {
        let text =
            format!("{resource} can't run on {node}: install what is missing there, or correct its settings, and then clean up");
        (ProblemKind::NotInstalled, text)
    } else {
        (ProblemKind::FailedResource, format!("{resource} can't run on {node} with its parameters"))
    }
}

fn cleanup(resource: &str) -> String {
    format!("pengine resource cleanup {}", base_name(resource))
}
