//! Finds the main cause: follows dependencies from the resource to the one that decides.

use super::super::context::ExplainContext;
use super::super::{CauseKind, PlacementReason, Relation};
use super::{Bond, Dependency, FailureNote, MainCause, NodeObstacle, Obstacle};
use crate::cib::{ElementRef, Score};
use crate::model::{Cause, ColocationId, Contribution, Kind, LossPolicy, NodeId, ResourceId, Role, ShutdownLock, TicketUse};

/// The exit status of an agent that is not installed, or lacks what it needs.
const NOT_INSTALLED: i64 = 5;

/// A cause, and the way to it.
pub(super) struct Found {
    pub cause: MainCause,
    /// The resource that the cause is about.
    pub at: ResourceId,
    /// The way from the explained resource to that one.
    pub path: Vec<Dependency>,
}

/// What to do at a resource on the way to the cause.
enum Step {
    Cause(MainCause),
    /// The cause is in a part of the resource.
    Enter(ResourceId),
    /// The cause is in another resource, which isn't on this node or lacks the right role there.
    Follow(ResourceId, Bond, Option<NodeId>),
    Nothing,
}

impl ExplainContext<'_, '_> {
    /// Finds the main cause for what happens to a resource.
    pub(super) fn main_cause(&self, resource: ResourceId) -> Option<Found> {
        let (mut at, mut seen, mut path) = (resource, vec![resource], Vec::new());
        let mut wanted = None;
        loop {
            let mut step = self.step(at);
            if is_content(&step)
                && let Some(node) = wanted
            {
                step = self.why_left(at, node);
            }
            match step {
                // The other resource is where it should be, so the ties to it are the cause.
                step if is_content(&step) && !path.is_empty() => {
                    let Dependency { resource, .. } = path.pop()?;
                    let at = self.resource(&resource).ok()?;
                    let nodes =
                        if self.run[at].assigned.is_none() { self.ranked(at) } else { self.current(at).into_iter().collect() };
                    let Step::Cause(cause) = self.kept_off(at, nodes) else { return None };
                    return Some(Found { cause, at, path });
                }
                Step::Cause(cause) => return Some(Found { cause, at, path }),
                Step::Enter(next) | Step::Follow(next, ..) if seen.contains(&next) => return None,
                Step::Enter(next) => at = next,
                Step::Follow(next, by, node) => {
                    path.push(Dependency { resource: self.resource_name(at), on: self.resource_name(next), by });
                    (at, wanted) = (next, node);
                }
                Step::Nothing => return None,
            }
            seen.push(at);
        }
    }

    fn step(&self, at: ResourceId) -> Step {
        let resource = &self.run[at];
        let forbidden = || self.failure_where_forbidden(at).filter(|_| resource.blocked);
        if let Some(cause) = self.cause_for_all(at).or_else(forbidden).or_else(|| self.cause_in_settings(at)) {
            return Step::Cause(cause);
        }
        // Nothing may be promoted while nobody knows what a blocked instance does.
        let blocked = self.run.cluster.leaves(at).into_iter().find(|&leaf| leaf != at && self.run[leaf].blocked);
        if let Some(leaf) = blocked.filter(|_| self.is_collective(at)) {
            return Step::Enter(leaf);
        }
        if self.lacks_promotion(at) {
            return Step::Cause(MainCause::NotPromoted { resource: self.resource_name(at), nodes: self.promotions(at) });
        }
        if let Some(part) = self.telling_part(at) {
            return Step::Enter(part);
        }
        if let Some(cause) = self.failure_where_forbidden(at) {
            return Step::Cause(cause);
        }
        if let Some(step) = self.missing_instance(at) {
            return step;
        }
        let is_promoted = self.run.cluster.next_role_of(at) == Role::Promoted;
        if is_promoted && resource.promotable && resource.parent.is_none() && matches!(resource.kind, Kind::Clone(_)) {
            return Step::Cause(MainCause::Promoted { resource: self.resource_name(at), nodes: self.promotions(at) });
        }
        if !resource.is_primitive() {
            return Step::Nothing;
        }
        match (resource.assigned, self.current(at)) {
            (None, _) => self.why_nowhere_at_all(at),
            (Some(_), _) if !self.can_run(at) => self.why_not_startable(at),
            (Some(node), Some(left)) if left != node => self.why_left(at, left),
            (Some(_), _) => self.why_here(at),
        }
    }

    /// A cause that affects all resources.
    pub(super) fn cause_for_all(&self, at: ResourceId) -> Option<MainCause> {
        let options = &self.run.cluster.options;
        if options.maintenance_mode {
            return Some(MainCause::MaintenanceMode);
        }
        if options.fencing_enabled && !self.run.cluster.has_fencing_device() {
            return Some(MainCause::NoFenceDevice);
        }
        if options.stop_all_resources {
            return Some(MainCause::StopAllResources);
        }
        (!self.run.cluster.has_quorum && self.waits_for_quorum(at)).then(|| self.no_quorum())
    }

    pub(super) fn no_quorum(&self) -> MainCause {
        MainCause::NoQuorum { policy: self.option("no-quorum-policy").value }
    }

    /// A cause in the settings or the state of the resource itself.
    pub(super) fn cause_in_settings(&self, at: ResourceId) -> Option<MainCause> {
        let resource = &self.run[at];
        let name = self.resource_name(at);
        if resource.removed {
            return Some(MainCause::Removed { resource: name });
        }
        if let Some(ticket) = self.frozen_by(at) {
            return Some(ticket);
        }
        if resource.blocked && resource.active_on.len() > 1 {
            let nodes = resource.active_on.iter().map(|&node| self.node_name(node)).collect();
            return Some(MainCause::ActiveOnSeveral { resource: name, nodes });
        }
        if let Some(&node) = resource.active_on.iter().find(|&&node| self.run[node].maintenance).filter(|_| !resource.managed) {
            // A remote node is also in maintenance while its connection is unmanaged, and only the connection's setting ends that.
            let connection = self.run[node].connection.filter(|&connection| connection != at && !self.run[connection].managed);
            let of_connection = connection.and_then(|connection| self.cause_in_settings(connection));
            return of_connection.or_else(|| Some(MainCause::NodeMaintenance { node: self.node_name(node) }));
        }
        if resource.blocked {
            let failure = resource.active_on.iter().find_map(|&node| self.last_failure(at, node));
            let is_fencing_off = !self.run.cluster.options.fencing_enabled;
            return Some(MainCause::Blocked { resource: name, failure, is_fencing_off });
        }
        if !resource.managed {
            let setting = self.setting(at, "maintenance").filter(|_| resource.maintenance);
            return Some(MainCause::NotManaged { resource: name, setting: setting.or_else(|| self.setting(at, "is-managed")) });
        }
        let role = resource.meta("target-role").unwrap_or_default();
        let is_kept_down = match role.to_ascii_lowercase().as_str() {
            "stopped" => true,
            "unpromoted" | "slave" => self.run.cluster.is_promotable(at),
            _ => false,
        };
        is_kept_down.then(|| MainCause::TargetRole { resource: name, setting: self.setting(at, "target-role") })
    }

    /// The member of a group, or the instance of a clone, that explains it: the first that can't run, or else one that changes.
    fn telling_part(&self, at: ResourceId) -> Option<ResourceId> {
        let resource = &self.run[at];
        let is_down = |&part: &ResourceId| self.run.cluster.assigned_nodes(part).is_empty() || !self.can_run(part);
        match resource.kind {
            Kind::Primitive => None,
            Kind::Group(_) => resource.children.iter().copied().find(is_down).or(resource.children.first().copied()),
            Kind::Clone(_) | Kind::Bundle(_) => {
                let is_any_up = resource.children.iter().any(|part| !is_down(part));
                resource.children.iter().copied().find(is_down).filter(|_| !is_any_up)
            }
        }
    }

    /// The missing ticket that a resource waits for without stopping.
    fn frozen_by(&self, at: ResourceId) -> Option<MainCause> {
        let (cluster, resource) = (&self.run.cluster, &self.run[at]);
        let uses = cluster.ancestry(at).flat_map(|at| &self.run[at].tickets).map(|&id| &cluster[id]);
        let is_missing =
            |usage: &TicketUse| cluster.tickets.get(usage.ticket).is_some_and(|ticket| !ticket.granted || ticket.standby);
        let mut frozen = uses.filter(|usage| resource.blocked && usage.loss_policy == LossPolicy::Freeze && is_missing(usage));
        let ticket = cluster.tickets.get(frozen.next()?.ticket)?;
        let obstacle = Obstacle::Ticket { ticket: ticket.id.clone(), standby: ticket.granted };
        let nodes =
            resource.active_on.iter().map(|&node| NodeObstacle { node: self.node_name(node), obstacle: obstacle.clone() });
        Some(MainCause::KeptOff { resource: self.resource_name(at), has_place: true, nodes: nodes.collect() })
    }

    /// A failure on a node where the resource may not run. The cluster calls the agent there to find out whether it runs.
    fn failure_where_forbidden(&self, at: ResourceId) -> Option<MainCause> {
        let parts = self.run.cluster.tree_of(at);
        let mut failed = self.run.history.failed.iter().filter(|failed| parts.contains(&failed.resource));
        failed.find_map(|failed| {
            let tops = self.run.cluster.ancestry(failed.resource);
            let mut locations = tops.flat_map(|at| &self.run[at].locations).map(|&id| &self.run[id]);
            let ban = locations.find(|location| {
                location.role.is_none()
                    && location.nodes.iter().any(|&(at, score)| at == failed.node && score.is_minus_infinite())
            })?;
            // After any other failure, the resource may still run there.
            let is_harmless = |failure: &FailureNote| failure.operation == "monitor" || failure.status == NOT_INSTALLED;
            let failure = self.last_failure(failed.resource, failed.node).filter(is_harmless)?;
            Some(MainCause::FailedWhereForbidden {
                resource: self.run[failed.resource].xml_id.clone(),
                node: self.node_name(failed.node),
                constraint: self.location(ban, Score::MINUS_INFINITY, failed.node).id,
                failure,
            })
        })
    }

    /// What keeps the instances of a clone off the nodes that have none.
    fn missing_instance(&self, at: ResourceId) -> Option<Step> {
        let resource = &self.run[at];
        let idle = resource.children.iter().copied().find(|&part| self.run.cluster.assigned_nodes(part).is_empty());
        let idle = idle.filter(|_| matches!(resource.kind, Kind::Clone(_)))?;
        let taken = self.run.cluster.assigned_nodes(at);
        let leaf = *self.run.cluster.leaves(idle).first()?;
        let nodes: Vec<NodeId> = self.ranked(leaf).into_iter().filter(|node| !taken.contains(node)).collect();
        let step = self.kept_off(if nodes.iter().all(|&node| self.bans(at, node).is_empty()) { leaf } else { at }, nodes);
        matches!(step, Step::Cause(_)).then_some(step)
    }

    fn why_nowhere_at_all(&self, at: ResourceId) -> Step {
        let nodes = self.ranked(at);
        if nodes.is_empty() {
            let resource = self.resource_name(self.run.cluster.top_of(at));
            return Step::Cause(MainCause::NotAllowed { resource });
        }
        // The nodes that work tell more than those that are down.
        let working = || nodes.iter().copied().filter(|&node| !self.is_unusable(node));
        if let Some(step) = working().find_map(|node| self.follow(at, node)) {
            return step;
        }
        self.kept_off(at, nodes)
    }

    fn why_left(&self, at: ResourceId, left: NodeId) -> Step {
        if self.is_unusable(left) {
            return self.kept_off(at, vec![left]);
        }
        match self.follow(at, left) {
            Some(step) => step,
            None if !self.bans(at, left).is_empty() => self.kept_off(at, vec![left]),
            None => self.why_here(at),
        }
    }

    /// Another resource whose placement keeps this one off a node, unless the resource has a reason of its own.
    fn follow(&self, at: ResourceId, node: NodeId) -> Option<Step> {
        let bans = self.bans(at, node);
        if bans.iter().any(|ban| !matches!(ban.cause, Cause::Colocation { .. })) {
            return None;
        }
        bans.iter().find_map(|ban| match ban.cause {
            Cause::Colocation { via, with } => {
                // The path of an answer has one kind of bond for all colocations. Programs rely on that.
                let bond = match self.colocation_bond(via, with) {
                    Bond::Set { id, .. } | Bond::Preferred { id } | Bond::Apart { id } | Bond::Followed { id } => {
                        Bond::Colocation { id, role: None }
                    }
                    bond => bond,
                };
                Some(Step::Follow(with, bond, Some(node)))
            }
            _ => None,
        })
    }

    /// What a colocation means for the resource that is not `with`.
    pub(super) fn colocation_bond(&self, via: ColocationId, with: ResourceId) -> Bond {
        let (cluster, colocation) = (&self.run.cluster, &self.run.cluster[via]);
        let id = self.constraint_id(&colocation.id);
        let has = |set: ElementRef<'_>, resource: ResourceId| {
            set.children().any(|member| member.id() == Some(&cluster[resource].xml_id))
        };
        let mut sets =
            self.constraint(&colocation.id).into_iter().flat_map(|constraint| constraint.children_named("resource_set"));
        match (cluster.ancestry(with).find(|&at| cluster[at].is_group()), Relation::between(cluster, via, with)) {
            (Some(group), _) if colocation.id == "#group-members" => Bond::Group { id: cluster[group].xml_id.clone() },
            _ if colocation.score.is_negative() => Bond::Apart { id },
            (_, Relation::For) => Bond::Followed { id },
            _ if !colocation.score.is_infinite() => Bond::Preferred { id },
            _ => match sets
                .find(|&set| colocation.primary_role.is_none() && has(set, colocation.primary) && has(set, colocation.dependent))
            {
                Some(set) => Bond::Set { id, members: set.children().filter_map(ElementRef::id).map(str::to_owned).collect() },
                None => Bond::Colocation { id, role: colocation.primary_role },
            },
        }
    }

    fn kept_off(&self, at: ResourceId, nodes: Vec<NodeId>) -> Step {
        let mut nodes: Vec<NodeObstacle> = nodes.into_iter().filter_map(|node| self.node_obstacle(at, node)).collect();
        let is_full = |at: &NodeObstacle| matches!(&at.obstacle, Obstacle::Other { by } if by.cause == CauseKind::Instances);
        if !nodes.iter().all(is_full) {
            nodes.retain(|at| !is_full(at));
        }
        if nodes.is_empty() {
            return Step::Nothing;
        }
        let has_place = !self.run.cluster.assigned_nodes(self.run.cluster.top_of(at)).is_empty();
        Step::Cause(MainCause::KeptOff { resource: self.resource_name(at), has_place, nodes })
    }

    fn node_obstacle(&self, at: ResourceId, node: NodeId) -> Option<NodeObstacle> {
        let obstacle = if self.is_unusable(node) {
            Obstacle::Condition { condition: self.condition(node) }
        } else {
            let bans = self.bans(at, node);
            let own = bans.iter().find(|ban| !matches!(ban.cause, Cause::Colocation { .. })).or(bans.first());
            let lowest =
                || self.contributions(at, node).iter().filter(|part| part.score.is_negative()).min_by_key(|part| part.score);
            self.obstacle_of(at, node, *own.or_else(lowest)?)
        };
        Some(NodeObstacle { node: self.node_name(node), obstacle })
    }

    pub(super) fn obstacle_of(&self, at: ResourceId, node: NodeId, part: Contribution) -> Obstacle {
        let cluster = &self.run.cluster;
        match part.cause {
            Cause::MigrationThreshold | Cause::Failure | Cause::HardError | Cause::FatalError | Cause::FailedStop => {
                let (count, mut failure) = (self.fail_count(at, node), self.last_failure(at, node));
                let is_hard = |ban: &Contribution| matches!(ban.cause, Cause::HardError | Cause::FatalError);
                if let Some(failure) = failure.as_mut().filter(|_| self.bans(at, node).iter().any(is_hard)) {
                    failure.is_fatal = false;
                }
                // Some failures on one node ban the resource from all.
                if failure.is_none() && count == Score::ZERO {
                    return Obstacle::Other { by: self.note(part) };
                }
                Obstacle::Failed { count, threshold: self.run[at].migration_threshold, failure }
            }
            Cause::Location(id) if cluster[id].is_health => Obstacle::Health,
            Cause::Location(id) => Obstacle::Location { by: self.location(&cluster[id], part.score, node) },
            Cause::Ticket(id) => {
                let ticket = cluster.tickets.get(cluster[id].ticket);
                Obstacle::Ticket {
                    ticket: ticket.map(|ticket| ticket.id.clone()).unwrap_or_default(),
                    standby: ticket.is_some_and(|ticket| ticket.granted && ticket.standby),
                }
            }
            Cause::ShutdownLock => {
                let locked_to = self.run[at].lock.as_ref().map(|lock: &ShutdownLock| self.node_name(lock.node));
                Obstacle::ShutdownLock { locked_to: locked_to.unwrap_or_default() }
            }
            Cause::Utilization => self.missing_capacity(at, node).unwrap_or_else(|| Obstacle::Other { by: self.note(part) }),
            Cause::Colocation { via, with } if cluster[via].explicit && !cluster[via].score.is_negative() => {
                let colocation = &cluster[via];
                let role = if colocation.primary == with { colocation.primary_role } else { None };
                Obstacle::Colocation { id: self.constraint_id(&colocation.id), with: self.resource_name(with), role }
            }
            _ => Obstacle::Other { by: self.note(part) },
        }
    }

    /// The start is impossible although there is a node: something has to come first.
    fn why_not_startable(&self, at: ResourceId) -> Step {
        let others: Vec<ResourceId> = self.blocking(at);
        let is_other = |&&other: &&ResourceId| other != at && !self.run.cluster.is_ancestor(other, at);
        match others.iter().rfind(is_other) {
            Some(&other) => {
                // The order may wait for a promotion that no instance gets.
                let top = self.run.cluster.top_of(other);
                Step::Follow(if self.lacks_promotion(top) { top } else { other }, Bond::Order, None)
            }
            None => Step::Nothing,
        }
    }

    fn why_here(&self, at: ResourceId) -> Step {
        let is_failure = |cause: &MainCause| matches!(cause, MainCause::KeptOff { nodes, .. } if nodes.iter().any(|at| matches!(at.obstacle, Obstacle::Failed { .. })));
        let others = self.ranked(at).into_iter().filter(|&node| self.run[at].assigned != Some(node) && !self.is_unusable(node));
        if let Step::Cause(cause) = self.kept_off(at, others.collect())
            && is_failure(&cause)
        {
            return Step::Cause(cause);
        }
        let chain = self.placement_chain(at);
        match chain.into_iter().next() {
            Some(link) if !matches!(link.reason, PlacementReason::OnlyNode) => Step::Cause(MainCause::Scores { link }),
            _ => Step::Nothing,
        }
    }
}

/// Whether a resource has no problem of its own.
fn is_content(step: &Step) -> bool {
    matches!(step, Step::Cause(MainCause::Scores { .. } | MainCause::Promoted { .. }) | Step::Nothing)
}
