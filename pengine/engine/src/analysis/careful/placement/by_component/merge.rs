//! Makes one decision of the decisions for components.

use std::collections::BTreeMap;

use super::super::fleet::Amounts;
use super::hosts::Hosts;
use super::part::Part;
use super::probe_waits::ProbeWaits;
use crate::analysis::careful::{AssignmentChange, Decision, PlanStep, StepWork};

fn is_of_node(step: &PlanStep) -> bool {
    matches!(step.work, StepWork::Fence(_) | StepWork::Shutdown)
}

/// Whether a part has anything to do with its resources.
pub(super) fn has_steps(part: &Part) -> bool {
    part.decision.plan.steps.iter().any(|step| !is_of_node(step) && !matches!(step.work, StepWork::Milestone))
}

/// Adds the parts to the decision that fences nodes and shuts them down. Each part has these steps, too, with what they mean for its
/// resources. None if a part has one that is missing there. `free` is what the nodes have left in the end.
pub(super) fn merge(mut whole: Decision, parts: Vec<Part>, free: &[Amounts], hosts: &Hosts) -> Option<Decision> {
    let mut probe_waits = ProbeWaits::default();
    let (mut has_waiting_instances, mut has_agent_calls, mut held_nodes) = (false, false, Vec::new());
    whole.plan.steps.retain(is_of_node);
    let node_steps = whole.plan.steps.len();
    let mut offset = whole.plan.steps.iter().map(|step| step.id + 1).max().unwrap_or(0);
    for part in parts {
        let adds_steps = has_steps(&part);
        has_waiting_instances |= part.has_waiting_instances;
        has_agent_calls |= part.has_agent_calls;
        held_nodes.extend(part.held_nodes);
        let Decision {
            plan,
            next_check,
            has_removed_resources,
            has_unmanaged_resources,
            is_provisional,
            assignments,
            database_primaries,
            diagnostics,
            ..
        } = part.decision;
        whole.next_check = whole.next_check.into_iter().chain(next_check).min();
        whole.has_removed_resources |= has_removed_resources && adds_steps;
        whole.has_unmanaged_resources |= has_unmanaged_resources;
        whole.is_provisional |= is_provisional;
        whole.assignments.extend(assignments);
        whole.database_primaries.extend(database_primaries);
        whole.diagnostics.extend(diagnostics);
        if !adds_steps {
            continue;
        }

        (whole.plan.batch_limit, whole.plan.migration_limit) = (plan.batch_limit, plan.migration_limit);
        let mut shared = BTreeMap::new();
        for step in plan.steps.iter().filter(|step| is_of_node(step)) {
            let index =
                whole.plan.steps[..node_steps].iter().position(|known| known.verb == step.verb && known.node == step.node)?;
            shared.insert(step.id, (index, whole.plan.steps[index].id));
        }
        let end =
            offset + plan.steps.iter().flat_map(|step| step.inputs.iter().chain([&step.id])).max().map_or(0, |last| last + 1);
        let number = |id: u32| shared.get(&id).map_or(id + offset, |&(_, known)| known);
        for mut step in plan.steps {
            step.inputs = step.inputs.into_iter().map(number).collect();
            match shared.get(&step.id) {
                Some(&(index, _)) => whole.plan.steps[index].inputs.extend(step.inputs),
                None => whole.plan.steps.push(PlanStep { id: step.id + offset, ..step }),
            }
        }
        for mut start in plan.unawaited_starts {
            start.renumber(offset, end);
            whole.plan.unawaited_starts.push(start);
        }
        probe_waits.add(part.probe_waits, offset);
        offset = end;
    }
    probe_waits.order(&mut whole.plan, free, hosts, offset);
    whole.is_provisional |=
        has_waiting_instances && (has_agent_calls || whole.assignments.iter().any(AssignmentChange::frees_room));

    let is_held =
        |step: &PlanStep| matches!(step.work, StepWork::Shutdown) && held_nodes.iter().any(|node| step.node() == Some(node));
    let held = Vec::from_iter(whole.plan.steps[..node_steps].iter().filter(|step| is_held(step)).map(|step| step.id));
    for step in &mut whole.plan.steps[..node_steps] {
        // The coordinator's shutdown only follows the others that take place.
        step.inputs.retain(|input| !held.contains(input));
        step.inputs.sort_unstable();
        step.inputs.dedup();
    }
    whole.plan.steps.retain(|step| !held.contains(&step.id));
    Some(whole)
}
