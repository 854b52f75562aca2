//! Why an action is required or impossible: the other actions that make it so.

use std::collections::BTreeSet;

use petgraph::Direction::Incoming;
use petgraph::visit::EdgeRef;

use crate::actions::unfencing_devices;
use crate::analysis::reason::describe;
use crate::model::{ActionId, OrderingKinds, Role, Task};
use crate::transition::key_text;

use super::super::super::context::ExplainContext;
use super::Fact;
use super::search::{Leads, Question, Tie};

impl ExplainContext<'_, '_> {
    /// Whether an action changes a primitive and is required, or is wanted and impossible.
    pub(super) fn is_open(&self, id: ActionId) -> bool {
        let action = &self.run[id];
        let Some((leaf, resource)) = action.resource.map(|at| (at, &self.run[at])) else { return false };
        let is_stopped = || self.run.plan.with_task(leaf, Task::Stop).iter().any(|&stop| !self.run[stop].optional);
        match action.task {
            Task::Start | Task::Promote if action.optional && !action.runnable && resource.assigned.is_some() => {
                let is_reached = resource.assigned.is_some_and(|node| resource.active_on.contains(&node))
                    && (action.task == Task::Start || resource.role == Role::Promoted);
                (!is_reached || is_stopped()) && (action.task == Task::Start || resource.next_role == Role::Promoted)
            }
            Task::Start | Task::Stop | Task::Promote | Task::Demote | Task::MigrateTo | Task::MigrateFrom | Task::ReloadAgent => {
                !action.optional
            }
            _ => false,
        }
    }

    pub(super) fn action_leads(&self, id: ActionId, leads: &mut Leads) {
        let (run, action) = (self.run, &self.run[id]);
        if action.task == Task::Fence && action.meta.get("stonith_action") == Some("on") {
            return leads.facts.extend(self.unfencing(id).map(Into::into));
        }
        if action.task == Task::Fence {
            leads.next.extend(action.node.map(|node| (Question::Node(node), None)));
            let reason = action.reason.iter().map(|reason| describe(&run.cluster, reason));
            return leads.fallbacks.extend(reason.map(|reason| Fact::Planned { action: key_text(run, id), reason }));
        }
        if let Some(node) = action.node.filter(|&node| !action.runnable && !run[node].is_online_clean()) {
            leads.ask(Question::Node(node));
        }
        // The plan keeps one reason. The relations show the others.
        let implied = self.with_group_actions(id).flat_map(|then| {
            let edges = run
                .plan
                .graph
                .edges_directed(then, Incoming)
                .filter(move |edge| self.decides(edge.source(), then, edge.weight().after));
            // The actions of a group follow from those of all its members.
            edges.filter(move |edge| then == id || !self.is_within(edge.source(), then))
        });
        if let Some(owner) = action.resource.filter(|_| !action.runnable && action.task.original() == Task::Promote) {
            let clone = run.cluster.top_of(owner);
            self.missing_primary(clone).into_iter().for_each(|question| leads.follow(question, Tie::Order));
            let stopped = run.cluster.leaves(clone).into_iter().filter(|_| run.cluster.assigned_nodes(clone).is_empty());
            stopped.for_each(|leaf| leads.follow(Question::Change(leaf), Tie::Order));
        }
        let unfencings =
            self.selection.triggers(id).filter(|&first| run[first].task == Task::Fence && run[first].node == action.node);
        unfencings
            .filter(|&first| run[first].meta.get("stonith_action") == Some("on"))
            .for_each(|first| leads.ask(Question::Action(first)));
        let causes = self.why(id).1.into_iter().chain(implied.map(|edge| edge.source())).chain(self.part_actions(id));
        for cause in causes {
            match run[cause].resource.filter(|&at| run[at].is_primitive()) {
                Some(leaf) if Some(leaf) != action.resource => leads.follow(Question::Change(leaf), Tie::Order),
                _ => leads.ask(Question::Action(cause)),
            }
        }
    }

    /// The reason for an unfencing that is required.
    fn unfencing(&self, id: ActionId) -> Option<Fact> {
        let node = &self.run[self.run[id].node.filter(|_| !self.run[id].optional)?];
        let devices = unfencing_devices(self.run).into_iter().map(|device| self.run[device].xml_id.clone());
        let has_changed = node.attribute("#node-unfenced").is_some_and(|text| text != "0");
        Some(Fact::Unfencing { node: node.name.clone(), devices: Vec::from_iter(devices.collect::<BTreeSet<_>>()), has_changed })
    }

    /// An action, and the start of the group if it is that of a member. A group hands its orderings on to its members.
    fn with_group_actions(&self, id: ActionId) -> impl Iterator<Item = ActionId> {
        let (run, action) = (self.run, &self.run[id]);
        let group = action.resource.and_then(|at| run[at].parent).filter(|&at| run[at].is_group() && action.task == Task::Start);
        std::iter::once(id).chain(group.into_iter().flat_map(|group| run.plan.with_task(group, Task::Start)).copied())
    }

    fn is_within(&self, inner: ActionId, outer: ActionId) -> bool {
        let resources = self.run[inner].resource.zip(self.run[outer].resource);
        resources.is_some_and(|(inner, outer)| self.run.cluster.ancestry(inner).any(|at| at == outer))
    }

    /// Whether one action alone would make a later one required, or impossible.
    fn decides(&self, first: ActionId, then: ActionId, kinds: OrderingKinds) -> bool {
        let (first, then) = (&self.run[first], &self.run[then]);
        let is_on_same_node = kinds.contains(OrderingKinds::FIRST_IMPLIES_SAME_NODE_THEN) && first.node == then.node;
        let implies = kinds.contains(OrderingKinds::FIRST_IMPLIES_THEN) || is_on_same_node;
        let blocks = kinds.contains(OrderingKinds::UNRUNNABLE_BLOCKS) || kinds.contains(OrderingKinds::MIN_RUNNABLE);
        (implies && !first.optional && !then.optional) || (blocks && !first.runnable && !then.runnable)
    }

    /// The actions of the primitives in a group, clone or bundle that its own action stands for.
    fn part_actions(&self, id: ActionId) -> Vec<ActionId> {
        let (run, action) = (self.run, &self.run[id]);
        let leaves = action.resource.filter(|&at| !run[at].is_primitive()).map(|at| run.cluster.leaves(at)).unwrap_or_default();
        let same = leaves.into_iter().flat_map(|leaf| run.plan.with_task(leaf, action.task.original()));
        same.copied().filter(|&part| if action.runnable { !run[part].optional } else { !run[part].runnable }).collect()
    }
}
