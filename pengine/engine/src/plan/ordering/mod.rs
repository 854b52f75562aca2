//! The order of actions: orderings become relations, and relations settle the flags of actions (chapter 10).

pub mod apply;
pub mod collective_counts;
pub mod colocation;
pub mod flags;
pub mod implicit;
pub mod kind_effect;
pub mod loops;
pub mod probes;
pub mod relation;
pub mod replaced_actions;
pub mod update;
pub mod variant;

use crate::model::{ActionId, SchedulerState};
use crate::plan::ordering::colocation::ColocationBlock;
use crate::plan::ordering::update::Update;

/// Applies all orderings and settles every action's flags (PLACE-1 phase 25).
pub fn settle(run: &mut SchedulerState<'_>) {
    apply::relate_all(run);
    let mut waiting = Vec::new();
    for action in newest_first(run) {
        if let Some(blocking) = ColocationBlock::by(run, action) {
            Update::Blocking(blocking).run_to_end(run, &mut waiting);
        }
    }
    probes::order_all(run);
    for action in newest_first(run) {
        Update::action(run, action).run_to_end(run, &mut waiting);
    }
    loops::break_all(run);
}

/// Returns all actions that exist at this moment, newest first.
fn newest_first(run: &SchedulerState<'_>) -> impl Iterator<Item = ActionId> + use<> {
    (0..run.plan.graph.node_count()).rev().map(ActionId::new)
}
