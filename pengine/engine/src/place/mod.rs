//! Where: scores, colocations, and a node for every primitive (chapters 05 to 07).
//!
//! Constraints, stickiness and failures first go into each resource's table of nodes; then one resource after the other
//! is assigned, each after the primaries that it is colocated with. A primitive takes the best node of its table; groups,
//! clones and bundles assign their parts and have no node themselves.

pub mod assignment;
pub mod bundle;
pub mod clone;
pub mod colocated_set;
pub mod colocation;
pub mod compatible_instances;
pub mod group;
pub mod instance_order;
pub mod instances;
pub mod location;
pub mod node_assignment;
pub mod node_choice;
pub mod node_criteria;
pub mod node_order;
pub mod primitive;
pub mod promotion;
pub mod promotion_score;
pub mod reserved_room;
mod resource_order;
pub mod score_lines;
pub mod state;
pub mod table_draft;
pub mod utilization;

use crate::cib::PlacementStrategy;
use crate::model::{ResourceId, SchedulerState, ScoreLine};
use crate::place::assignment::{AssignmentMode, AssignmentRequest, assign};
use crate::place::state::PlacementState;

/// Assigns every resource (PLACE-1 phase 18).
pub fn assign_all(run: SchedulerState<'_>) -> SchedulerState<'_> {
    let mut state = PlacementState::new(run);
    let run = &mut state;
    if run.cluster.options.placement_strategy != PlacementStrategy::Default {
        resource_order::sort_top(run);
    }
    score_lines::note_capacities(run, |node, values| ScoreLine::OriginalCapacity { node, values });
    let connections_first = run.cluster.has_remote_nodes;
    let is_first = |run: &SchedulerState<'_>, top: ResourceId| connections_first && run[top].is_connection;
    let tops = run.cluster.top.clone();
    for &top in &tops {
        if is_first(run, top) {
            let target = run[top].partial_migration.map(|migration| migration.target);
            assign(run, AssignmentRequest { resource: top, preferred: target, mode: AssignmentMode::Final });
        }
    }
    for &top in &tops {
        if !is_first(run, top) {
            begin_turn(run);
            assign(run, AssignmentRequest { resource: top, preferred: None, mode: AssignmentMode::Final });
        }
    }
    // Planning can still take a node away from an instance.
    begin_turn(run);
    score_lines::note_capacities(run, |node, values| ScoreLine::RemainingCapacity { node, values });
    state.finish()
}

fn begin_turn(run: &mut SchedulerState<'_>) {
    if let Some(trace) = &mut run.load_trace {
        trace.begin_turn(&mut run.cluster);
    }
    if let Some(trace) = &mut run.capacity_trace {
        trace.begin_turn(&mut run.cluster);
    }
}
