//! Reasons why an action may wait for one that is not in the graph. Pacemaker doesn't check that the first action of an order
//! is in the graph (GRAPH-24). Usually the first one is reported as blocked, and the second one is not done either.

use pengine::transition::GraphAction;

use super::graph::Action;
use super::plan::Plan;
use super::random_cluster::{Constraint, NodeState, PartRole};

/// An action that others wait for, but that is not in the graph.
pub struct Absent<'p> {
    plan: &'p Plan<'p>,
    action: Action,
    /// The resource of the action.
    resource: usize,
    reports_demotion: bool,
}

impl<'p> Absent<'p> {
    /// Returns nothing for an action without a resource.
    pub fn of(plan: &'p Plan<'p>, absent: &GraphAction) -> Option<Self> {
        let action = Action::of(0, absent);
        let resource = plan.cluster.resource_called(&action.resource)?;
        let reports_demotion = absent.attribute("operation_key").is_some_and(|key| key.ends_with("_demoted_0"));
        Some(Self { plan, action, resource, reports_demotion })
    }

    /// The reason why other actions may wait for this one, if there is one.
    pub fn excuse(&self) -> Option<&'static str> {
        let Self { plan, action, resource, .. } = self;
        let mut parts = plan.cluster.parts_of(*resource).iter();
        let node = plan.node_of(action);
        match action.task.as_str() {
            "migrate_to" | "migrate_from" => Some("a migration comes before the stop of a connection (FENCE-46)"),
            "monitor" if node.is_some_and(|node| self.may_lack_probes(node)) => Some("its node can't be probed yet (ORD-60)"),
            _ if self.reports_demotion && self.is_cloned_group() => {
                Some("not all members of a group have to be demoted (INST-70)")
            }
            _ if node.is_some_and(|node| plan.is_lost_or_fenced(node)) => Some("its node is lost or will be fenced (GRAPH-11)"),
            _ if plan.is_left_alone(*resource) => Some("its resource is left alone (GRAPH-24)"),
            _ if parts.any(|part| plan.has_blocked_action(part) || plan.cannot_start_again(part)) => {
                Some("it is reported as blocked (GRAPH-24)")
            }
            "start" if self.is_guest_connection() => self.excuse_by_colocation(),
            _ => plan.cluster.constraints.iter().find_map(|constraint| self.excuse_by_constraint(constraint)),
        }
    }

    /// The reason that a constraint gives, if there is one.
    fn excuse_by_constraint(&self, constraint: &Constraint) -> Option<&'static str> {
        match constraint {
            Constraint::Order { pair, kind, symmetrical } if self.is_one_of(&pair.both()) => match kind {
                &"Serialize" => Some("a `Serialize` order keeps a blocked action as an input (GRAPH-24)"),
                _ if self.migrates(pair.dependent) => Some("a migration waits like a start (ORD-15)"),
                _ if !symmetrical => Some("an asymmetrical order blocks only the group, clone or bundle as a whole (ORD-73)"),
                _ => self.excuse_by_interleaving(&[pair.dependent]).or_else(|| self.excuse_by_unmanaged(&pair.both())),
            },
            Constraint::OrderSet { resources, kind, .. } if self.is_one_of(resources) => match kind {
                &"Serialize" => Some("a `Serialize` order keeps a blocked action as an input (GRAPH-24)"),
                _ => self.excuse_by_interleaving(resources).or_else(|| self.excuse_by_unmanaged(resources)),
            },
            Constraint::Base { link, base } if self.is_one_of(&[*link, *base]) => self.excuse_by_unmanaged(&[*link, *base]),
            Constraint::Colocation { pair, score: "INFINITY" } if pair.dependent == self.resource => self.excuse_by_colocation(),
            Constraint::ColocationSet { resources, score: "INFINITY", .. } if self.is_one_of(resources) => {
                self.excuse_by_colocation()
            }
            _ => None,
        }
    }

    fn excuse_by_interleaving(&self, others: &[usize]) -> Option<&'static str> {
        let is_paired = |&other: &usize| other != self.resource && self.plan.cluster.resources[other].is_interleaved();
        others.iter().any(is_paired).then_some("an interleaved clone that waits for it is not blocked as a whole (INST-64)")
    }

    fn excuse_by_unmanaged(&self, ordered: &[usize]) -> Option<&'static str> {
        let is_left_alone = ordered.iter().any(|&other| self.plan.is_left_alone(other));
        is_left_alone.then_some("a resource that must stop first is left alone (ORD-66)")
    }

    fn excuse_by_colocation(&self) -> Option<&'static str> {
        let begins = matches!(self.action.task.as_str(), "start" | "running" | "promote" | "promoted");
        begins.then_some("a colocation blocks it after the actions that wait for it were checked (COLO-93)")
    }

    /// Whether the action belongs to the connection to a guest.
    fn is_guest_connection(&self) -> bool {
        let mut parts = self.plan.cluster.parts_of(self.resource).iter().filter(|part| part.is_called(&self.action.resource));
        parts.any(|part| matches!(part.role, PartRole::Connection { .. }))
    }

    fn migrates(&self, resource: usize) -> bool {
        let is_of_resource =
            |action: &Action| self.plan.cluster.parts_of(resource).iter().any(|part| part.is_called(&action.resource));
        self.plan.graph.actions.iter().any(|action| action.task == "migrate_to" && is_of_resource(action))
    }

    fn is_one_of(&self, resources: &[usize]) -> bool {
        resources.contains(&self.resource)
    }

    /// Whether a node is joining the cluster, or is a remote node.
    fn may_lack_probes(&self, node: usize) -> bool {
        self.plan.member(node).is_none_or(|state| state == NodeState::Pending)
    }

    fn is_cloned_group(&self) -> bool {
        self.plan.cluster.resources[self.resource].has_groups()
    }
}
