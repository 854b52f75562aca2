//! Lets arrivals wait for the probes of other components that may find their room taken (NODE-68).
//!
//! `certainty.rs` has the rule for one run of the scheduler. After a cold start it would tie all components together, and a run with a
//! probe for each resource on each node takes gigabytes.

use std::collections::BTreeMap;

use super::super::fleet::Amounts;
use super::super::units::needs_of;
use super::hosts::Hosts;
use super::nodes::Excerpt;
use crate::analysis::careful::{Plan, PlanStep, StepWork, Verb};
use crate::model::{ActionId, NodeId};
use crate::schedule::Schedule;

/// The steps that the rule concerns, by their nodes.
#[derive(Debug, Clone, Default)]
pub(super) struct ProbeWaits(BTreeMap<NodeId, OnNode>);

#[derive(Debug, Clone, Default)]
struct OnNode {
    probes: Vec<u32>,
    /// What the primitives of these probes need together.
    needs: Amounts,
    arrivals: Vec<u32>,
}

impl OnNode {
    fn add_needs(&mut self, needs: &[i64]) {
        self.needs.resize(needs.len().max(self.needs.len()), 0);
        for (sum, need) in self.needs.iter_mut().zip(needs) {
            *sum += need;
        }
    }
}

fn number(action: ActionId) -> u32 {
    u32::try_from(action.index() + 1).unwrap_or(u32::MAX)
}

impl ProbeWaits {
    /// Those of the plan for an excerpt.
    pub fn of(schedule: &Schedule<'_>, excerpt: &Excerpt, hosts: &Hosts) -> Self {
        let (cluster, mut nodes) = (&schedule.run.cluster, BTreeMap::<NodeId, OnNode>::new());
        let capacities = Vec::from_iter(hosts.capacities.iter().map(String::as_str));
        for probe in schedule.probes_of_uncounted() {
            let on_node = nodes.entry(excerpt.outer(probe.node)).or_default();
            on_node.probes.push(number(probe.action));
            on_node.add_needs(&needs_of(cluster, probe.leaf, &capacities));
        }
        for arrival in schedule.arrivals_on_new_nodes().filter(|arrival| cluster.needs(arrival.leaf).next().is_some()) {
            nodes.entry(excerpt.outer(arrival.node)).or_default().arrivals.push(number(arrival.action));
        }
        Self(nodes)
    }

    /// Adds those of a plan whose numbers were raised by an offset.
    pub fn add(&mut self, other: Self, offset: u32) {
        for (node, OnNode { probes, needs, arrivals }) in other.0 {
            let own = self.0.entry(node).or_default();
            own.probes.extend(probes.into_iter().map(|probe| probe + offset));
            own.arrivals.extend(arrivals.into_iter().map(|arrival| arrival + offset));
            own.add_needs(&needs);
        }
    }

    /// Adds the waits to a plan. `free` is what the nodes have left in the end. One milestone stands for all probes on a node, and gets
    /// a number from `unused` on.
    pub fn order(self, plan: &mut Plan, free: &[Amounts], hosts: &Hosts, mut unused: u32) {
        let mut milestones = BTreeMap::new();
        for (node, OnNode { probes, needs, arrivals }) in self.0 {
            let may_be_short = needs.iter().zip(&free[node.index()]).any(|(&needs, &free)| needs > free.max(0));
            if !may_be_short || arrivals.is_empty() {
                continue;
            }
            milestones.extend(arrivals.into_iter().map(|arrival| (arrival, unused)));
            plan.steps.push(PlanStep {
                id: unused,
                priority: 0,
                inputs: probes,
                verb: Verb::Other,
                key: "room_probed".into(),
                instance: None,
                node: Some(hosts.cluster[node].name.as_str().into()),
                work: StepWork::Milestone,
            });
            unused += 1;
        }
        for step in plan.steps.iter_mut().filter(|_| !milestones.is_empty()) {
            step.inputs.extend(milestones.get(&step.id));
        }
    }
}
