//! Assigning a bundle: containers, what belongs to them, and what runs inside (INST-83).

use crate::cib::Score;
use crate::model::{AssignStep, Cause, NodeId, ResourceId, SchedulerState, known_nodes, set_score};
use crate::place::assignment::{AssignmentProgress, AssignmentRequest};
use crate::place::colocation::colocate_with_host_connection;
use crate::place::instance_order::sort_for_assignment;
use crate::place::instances::{InstanceAssignments, InstanceLimits};
use crate::place::node_criteria::reached_threshold;
use crate::place::score_lines::note_scores;
use crate::place::state::PlacementState;

/// Assigns all parts of a bundle; the bundle itself never has a node. Each new assignment goes through all parts again.
#[derive(Debug)]
pub(super) struct BundleAssignment {
    request: AssignmentRequest,
    stage: BundleStage,
}

#[derive(Debug)]
enum BundleStage {
    NotStarted,
    Containers(InstanceAssignments),
    Parts {
        left: std::vec::IntoIter<Part>,
        /// While an instance of the inner clone is assigned, the clone counts as being assigned too. This is the clone, with its
        /// mark from before.
        marked: Option<(ResourceId, bool)>,
    },
}

/// A part that is assigned after the containers.
#[derive(Debug)]
enum Part {
    Ip(ResourceId),
    Connection {
        connection: ResourceId,
        container: Option<ResourceId>,
    },
    Child {
        child: ResourceId,
        node: NodeId,
        inner: ResourceId,
    },
    /// The clone inside, whose instances are the children.
    Inner(ResourceId),
}

impl BundleAssignment {
    pub(super) fn new(request: AssignmentRequest) -> Self {
        Self { request, stage: BundleStage::NotStarted }
    }

    /// Continues with the node of the resource that the bundle waited for.
    pub(super) fn resume(&mut self, run: &mut PlacementState<'_>, node: Option<NodeId>) -> AssignmentProgress {
        let bundle = self.request.resource;
        loop {
            match &mut self.stage {
                BundleStage::NotStarted => self.stage = BundleStage::Containers(begin_containers(run, bundle)),
                BundleStage::Containers(containers) => match containers.resume(run, node) {
                    Some(request) => return AssignmentProgress::Wait(request),
                    None => self.stage = BundleStage::Parts { left: parts(run, bundle).into_iter(), marked: None },
                },
                BundleStage::Parts { left, marked } => {
                    if let Some((inner, was_assigning)) = marked.take() {
                        run[inner].assigning = was_assigning;
                    }
                    let Some(part) = left.next() else {
                        run[bundle].assigning = false;
                        run[bundle].unassigned = false;
                        return AssignmentProgress::Done(None);
                    };
                    return AssignmentProgress::Wait(prepare(run, bundle, &part, self.request, marked));
                }
            }
        }
    }
}

fn begin_containers(run: &mut PlacementState<'_>, bundle: ResourceId) -> InstanceAssignments {
    run[bundle].assigning = true;
    note_scores(run, AssignStep::Bundle, bundle);
    let (replicas, per_node) = run[bundle].bundle().map_or((&[][..], 0), |config| (&config.replicas, config.replicas_per_host));
    let total = u32::try_from(replicas.len()).unwrap_or(u32::MAX);
    let mut containers: Vec<ResourceId> = replicas.iter().filter_map(|replica| replica.container).collect();
    sort_for_assignment(run, &mut containers);
    InstanceAssignments::new(run, containers, InstanceLimits { collective: bundle, total, per_node })
}

fn parts(run: &SchedulerState<'_>, bundle: ResourceId) -> Vec<Part> {
    let Some(config) = run[bundle].bundle() else { return Vec::new() };
    let mut parts = Vec::new();
    for replica in &config.replicas {
        let container = replica.container;
        parts.extend(replica.ip.map(Part::Ip));
        parts.extend(replica.connection.map(|connection| Part::Connection { connection, container }));
        if let (Some(child), Some(node), Some(inner)) = (replica.child, replica.node, config.inner) {
            parts.push(Part::Child { child, node, inner });
        }
    }
    parts.extend(config.inner.map(Part::Inner));
    parts
}

/// Prepares a part, and returns the request to assign it.
fn prepare(
    run: &mut PlacementState<'_>,
    bundle: ResourceId,
    part: &Part,
    request: AssignmentRequest,
    marked: &mut Option<(ResourceId, bool)>,
) -> AssignmentRequest {
    match *part {
        Part::Ip(ip) => request.of(ip),
        Part::Connection { connection, container } => {
            colocate_with_host(run, container, connection);
            request.of(connection)
        }
        Part::Child { child, node, inner } => {
            keep_inside(run, child, node);
            *marked = Some((inner, std::mem::replace(&mut run[inner].assigning, true)));
            AssignmentRequest { preferred: Some(node), ..request.of(child) }
        }
        Part::Inner(inner) => {
            ban_other_nodes(run, bundle, inner);
            request.of(inner)
        }
    }
}

/// An instance can only run on the bundle node of its own container.
fn keep_inside(run: &mut PlacementState<'_>, child: ResourceId, node: NodeId) {
    for at in known_nodes(run, child) {
        if at != node {
            set_score(run, child, at, Score::MINUS_INFINITY, Cause::BundleNode);
        } else if reached_threshold(run, child, node).is_none() {
            set_score(run, child, at, Score::INFINITY, Cause::BundleNode);
        }
    }
}

/// The clone inside can only run on the bundle's own nodes.
fn ban_other_nodes(run: &mut PlacementState<'_>, bundle: ResourceId, inner: ResourceId) {
    let replicas = run[bundle].bundle().map_or(&[][..], |config| &config.replicas);
    let own: Vec<NodeId> = replicas.iter().filter_map(|replica| replica.node).collect();
    for node in known_nodes(run, inner) {
        let score = if own.contains(&node) { Score::ZERO } else { Score::MINUS_INFINITY };
        set_score(run, inner, node, score, Cause::BundleNode);
    }
}

/// If a container runs on a remote node, its connection needs the connection of that node (COLO-33).
fn colocate_with_host(run: &mut PlacementState<'_>, container: Option<ResourceId>, connection: ResourceId) {
    let host = container.and_then(|container| run[container].assigned).filter(|&host| run[host].is_remote_kind());
    if let Some(host_connection) = host.and_then(|host| run[host].connection) {
        colocate_with_host_connection(run, connection, host_connection);
    }
}
