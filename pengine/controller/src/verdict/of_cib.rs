//! The issues that a CIB shows, whichever cluster manager runs it.

use std::collections::{BTreeMap, BTreeSet};

use pengine::careful::Policy;
use pengine::cib::{ConfiguredResource, ElementRef};
use pengine::config::CALLER_DEVICE;
use pengine::explain::{Chain, Fact, Subject, chains};
use pengine::fencing::FenceSetup;
use pengine::report::document::{ClusterStatus, NodeStatus, NodeType, PrimitiveStatus, ResourceStatus};
use pengine::wanted::{Assessment, Circumstances, Hindrance, Redundancy, ReplicaTrouble, Restraint, Shortfall, Wanted};
use pengine::{Cib, Settings, Snapshot, Utilization, base_name};

use super::{Hold, Issue, IssueKind, Remedy, Verdict, absent_remotes, bans, failures, hazards, levels, outage, replicas};

/// For how many issues causes are searched. Each search may visit the whole cluster.
const MOST_EXPLANATIONS: usize = 20;

/// What the scheduler reads from a CIB, before it plans.
#[derive(Debug)]
pub(crate) struct Reading {
    pub status: ClusterStatus,
    pub utilization: Utilization,
    /// Only the reading of a verdict has this.
    pub redundancy: Vec<Redundancy>,
}

impl Reading {
    pub(crate) fn of(snapshot: &mut Snapshot<'_>) -> Self {
        Self { status: snapshot.status_with_all_failures(), utilization: snapshot.utilization(), redundancy: Vec::new() }
    }
}

impl Verdict {
    /// Judges a CIB. That takes one plan, and a few more if something is down.
    #[must_use]
    pub fn of(cib: &Cib, settings: &Settings, circumstances: Circumstances) -> Self {
        Self::with_reading(cib, settings, circumstances).0
    }

    /// The same for a caller that needs the state, too.
    pub(crate) fn with_reading(cib: &Cib, settings: &Settings, circumstances: Circumstances) -> (Self, Reading) {
        let policy = if circumstances.is_careful { Policy::Careful } else { Policy::Pacemaker };
        let mut snapshot = Snapshot::read_under(cib, settings, policy);
        let reading = Reading::of(&mut snapshot);
        let (status, misses_device, unconnected) =
            (&reading.status, snapshot.misses_fence_device(), &snapshot.unconnected_remotes());
        let (stops_all, has_fencing) = (snapshot.stops_all_resources(), snapshot.is_fencing_enabled());
        let Assessment {
            mut shortfalls,
            duplicates,
            passed_over,
            refused,
            unmoved,
            kept,
            replicas: of_replicas,
            without_ticket,
            ignores_quorum,
            starting,
            without_primary,
            redundancy,
            unready,
            votes,
            ..
        } = Assessment::of_snapshot(snapshot, circumstances);

        absent_remotes::name_maintenance(status, &mut shortfalls);
        let is_stopped = is_kept_stopped(cib, status);
        if is_stopped {
            shortfalls.retain(|shortfall| !matches!(shortfall.hindrance, Hindrance::Held(_, Restraint::ClusterMaintenance)));
        }
        let mut issues = failures::issues(cib, status);
        issues.extend(duplicates.into_iter().map(|duplicate| {
            let remedy = Remedy::Explain { resource: duplicate.resource.clone() };
            Issue::problem(IssueKind::Duplicate(duplicate), remedy)
        }));
        issues.extend(hazards::of_unready(unready, &issues));
        if super::status::has_quorum(cib) {
            issues.extend(votes.filter(|trouble| !trouble.is_of_lost_quorum()).map(hazards::of_votes));
        } else {
            issues.push(hazards::no_quorum(ignores_quorum, votes));
        }
        issues.extend(misses_device.then(|| no_fence_device(cib, &shortfalls)));
        issues.extend((has_fencing && !misses_device).then(|| unfenceable_nodes(cib, settings)).flatten());
        issues.extend(of_nodes(status, unconnected));
        issues.extend(shortfalls.into_iter().map(|shortfall| {
            let remedy = Remedy::against(&shortfall);
            Issue::problem(IssueKind::Unmet(shortfall), remedy)
        }));
        issues.extend(bans::without_failover(cib, settings, status));
        issues.extend(passed_over.into_iter().map(|(resource, nodes)| {
            let remedy = Remedy::cleanup(&resource);
            Issue::problem(IssueKind::PassedOver { resource, nodes: nodes.into_iter().collect() }, remedy)
        }));
        issues.extend(failures::unlisted_promotions(cib, settings, &issues).filter(|_| circumstances.is_careful));
        for (resource, targets) in refused {
            let remedy = Remedy::cleanup(&resource);
            issues.push(Issue::problem(IssueKind::RefusedMigration { resource, targets: targets.into_iter().collect() }, remedy));
        }
        for (resource, node) in unmoved {
            issues.push(Issue::problem(IssueKind::Unmoved { resource: resource.clone(), node }, Remedy::Explain { resource }));
        }
        for place in kept {
            let explain = Remedy::Explain { resource: place.resource.clone() };
            issues.push(Issue::note(IssueKind::KeptPlace(place), explain));
        }
        for issue in of_replicas {
            let explain = Remedy::Explain { resource: issue.resource.clone() };
            issues.push(match issue.what {
                ReplicaTrouble::Uneven { .. } => Issue::note(IssueKind::Replicas(issue), Remedy::Rebalance),
                _ => Issue::problem(IssueKind::Replicas(issue), explain),
            });
        }
        issues.extend(bans::leftovers(cib, settings));
        issues.extend(redundancy.iter().flat_map(|redundancy| replicas::issues(redundancy, status)));
        issues.extend(replicas::may_need_repair(cib, settings, &issues));
        if is_stopped {
            issues.push(Issue::note(IssueKind::ClusterStopped, Remedy::StartCluster));
        } else {
            issues.extend(unmanaged(status));
        }
        issues.extend(super::doubts::problems(cib));
        issues.extend(super::set_aside::notes(cib));
        issues.extend(super::pauses::notes(cib, stops_all));
        let ticket_note = |resource| Issue::note(IssueKind::MissingTicket { resource }, Remedy::ShowTickets);
        issues.extend(without_ticket.into_iter().map(ticket_note));
        issues.extend(absent_remotes::issues(cib, &issues));

        // The issues are complete. What follows sets their remedies, their explanations and their levels, each by itself.
        bans::offer_clearing(cib, settings, &mut issues);
        absent_remotes::advise(status, unconnected, &mut issues);
        let with_own_cause = explain(cib, settings, &mut issues);
        levels::set(&mut issues, unconnected, &with_own_cause);
        let mut verdict = Self {
            issues: Vec::new(),
            starting,
            without_primary,
            failing: outage::failing(status),
            missing_votes: outage::missing_votes(status),
        };
        verdict.extend(issues);
        (verdict, Reading { redundancy, ..reading })
    }
}

/// Whether the maintenance is that of `pengine cluster stop`, so that nothing is meant to run.
fn is_kept_stopped(cib: &Cib, status: &ClusterStatus) -> bool {
    let has_active = || status.primitives().iter().any(|primitive| !primitive.nodes.is_empty());
    status.maintenance_mode && Hold::Maintenance.is_left_by_stop(cib.root(), has_active())
}

/// Adds the causes that `explain` names. That takes one plan. Returns the subjects whose cause is no failure.
fn explain(cib: &Cib, settings: &Settings, issues: &mut [Issue]) -> BTreeSet<String> {
    fn subject(issue: &Issue) -> Option<Subject<'_>> {
        match &issue.what {
            IssueKind::UncleanNode { node, .. } | IssueKind::DueFencing { node } => Some(Subject::Node(node)),
            IssueKind::Unmet(Shortfall { resource, hindrance: Hindrance::NoNode | Hindrance::Ordering, .. }) => {
                Some(Subject::Resource(resource))
            }
            _ => None,
        }
    }
    let subjects: Vec<Subject<'_>> = issues.iter().filter_map(subject).take(MOST_EXPLANATIONS).collect();
    let mut with_own_cause = BTreeSet::new();
    // The only error is an unknown name, and these names are from the same document.
    let found = if subjects.is_empty() { Vec::new() } else { chains(cib, settings, &subjects).unwrap_or_default() };
    for (issue, chains) in issues.iter_mut().filter(|issue| subject(issue).is_some()).zip(found) {
        if !chains.iter().any(|chain| matches!(chain.fact, Fact::Failure { .. }) && !chain.is_remark()) {
            with_own_cause.insert(issue.subject().to_owned());
        }
        issue.explanation = Chain::brief(&chains);
    }
    with_own_cause
}

fn no_fence_device(cib: &Cib, shortfalls: &[Shortfall]) -> Issue {
    let down = shortfalls.iter().filter(|shortfall| shortfall.wanted == Wanted::Running);
    let what = IssueKind::NoFenceDevice { down: down.map(|shortfall| shortfall.resource.clone()).collect() };
    // The remedy uses the option's older name if the configuration does.
    let mut pairs = cib.section("crm_config").into_iter().flat_map(ElementRef::descendants);
    let name = pairs.find_map(|pair| pair.attr("name").filter(|name| matches!(*name, "fencing-enabled" | "stonith-enabled")));
    Issue::problem(what, Remedy::SetOption { name: name.unwrap_or("fencing-enabled").to_owned(), value: false })
}

fn unfenceable_nodes(cib: &Cib, settings: &Settings) -> Option<Issue> {
    // Reading the devices applies all location constraints, and an embedder fences each node itself.
    let mut resources = cib.resources().into_iter().flat_map(ElementRef::descendants);
    resources.find(|&at| ConfiguredResource::of(at).is_fence_device() && at.id() != Some(CALLER_DEVICE))?;
    let setup = FenceSetup::of_devices(cib, settings);
    let nodes: Vec<String> = setup.unfenceable_nodes().map(str::to_owned).collect();
    let devices: Vec<String> = setup.disabled_devices().map(str::to_owned).collect();
    let node = nodes.first()?.clone();
    Some(match devices.first().cloned() {
        Some(resource) => Issue::problem(IssueKind::DisabledFenceDevices { devices, nodes }, Remedy::Start { resource }),
        None => Issue::problem(IssueKind::Unfenceable { nodes }, Remedy::AddFenceDevice { node }),
    })
}

fn of_nodes(status: &ClusterStatus, unconnected: &[String]) -> impl Iterator<Item = Issue> {
    status.nodes.iter().filter_map(|state| {
        let node = state.name.clone();
        // Such a node is probably alive, so confirming that it is off is no safe advice.
        if state.unclean && !state.online && state.kind != NodeType::Guest && unconnected.contains(&node) {
            return Some(Issue::problem(
                IssueKind::UnconnectedRemote { node: node.clone() },
                Remedy::ReachBeforeManaging { node },
            ));
        }
        if state.unclean {
            let remedy = (!state.online).then(|| Remedy::ConfirmOff { node: node.clone() });
            let what = if state.online {
                IssueKind::DueFencing { node }
            } else {
                IssueKind::UncleanNode { node, is_being_fenced: false }
            };
            return (state.kind != NodeType::Guest).then(|| Issue::problem(what, remedy));
        }
        // The cluster itself may be stopping a guest.
        let remedy = (state.kind != NodeType::Guest).then(|| Remedy::StartBeforeManaging { node: node.clone() });
        let what = IssueKind::LeftRunning { node, is_remote: matches!(state.kind, NodeType::Remote | NodeType::Guest) };
        let is_left = |primitive: &&PrimitiveStatus| !primitive.managed && primitive.nodes.iter().any(|at| at.name == state.name);
        (!state.online && state.resources_running > 0 && status.primitives().iter().any(is_left))
            .then(|| Issue::problem(what, remedy))
    })
}

/// What is in maintenance or unmanaged.
fn unmanaged(status: &ClusterStatus) -> Vec<Issue> {
    if status.maintenance_mode {
        return vec![Issue::note(IssueKind::ClusterMaintenance, Remedy::end_of_cluster_maintenance())];
    }
    let nodes: BTreeMap<&String, &NodeStatus> =
        status.nodes.iter().filter(|node| node.maintenance).map(|node| (&node.name, node)).collect();
    let mut primitives = status.primitives();
    let held: BTreeSet<&String> =
        primitives.iter().filter(|primitive| !primitive.managed).map(|primitive| &primitive.id).collect();
    let of_node = |node: &NodeStatus| {
        let remedy = Remedy::EndNodeMaintenance { node: node.name.clone() };
        match bundle_with_managed_container(status, node) {
            Some(bundle) => Issue::problem(IssueKind::BundleNodeMaintenance { node: node.name.clone(), bundle }, remedy),
            // An unmanaged connection keeps its node in maintenance, whatever the node's attribute says.
            None => Issue::note(
                IssueKind::NodeMaintenance { node: node.name.clone() },
                (!held.contains(&node.name)).then_some(remedy),
            ),
        }
    };
    let mut notes: Vec<Issue> = nodes.values().copied().map(of_node).collect();
    primitives.retain(|primitive| !primitive.managed && !primitive.blocked && !primitive.agent.starts_with("stonith:"));
    primitives.retain(|primitive| primitive.nodes.iter().all(|node| !nodes.contains_key(&node.name)));
    for in_maintenance in [true, false] {
        let alike = primitives.iter().filter(|primitive| primitive.maintenance == in_maintenance);
        let names: BTreeSet<String> = alike.map(|primitive| base_name(&primitive.name).to_owned()).collect();
        if !names.is_empty() {
            notes.push(Issue::note(IssueKind::Unmanaged { resources: names.into_iter().collect(), in_maintenance }, None));
        }
    }
    notes
}

/// The bundle of a bundle node, if the cluster manages the container of that node.
fn bundle_with_managed_container(status: &ClusterStatus, node: &NodeStatus) -> Option<String> {
    let container = node.launcher.as_ref()?;
    let is_container =
        |part: &ResourceStatus| matches!(part, ResourceStatus::Primitive(part) if part.id == *container && part.managed);
    status.resources.iter().find_map(|resource| match resource {
        ResourceStatus::Bundle(bundle) if bundle.replicas.iter().flat_map(|replica| &replica.resources).any(is_container) => {
            Some(bundle.id.clone())
        }
        _ => None,
    })
}
