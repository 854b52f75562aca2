//! Marks the node that a roll works on. The mark is in the configuration, so the status shows it, and only a partition with quorum can set it.

use pengine::Cib;
use pengine_control::{Change, Lifetime, NodeChange};
use pengine_controller::verdict::{ROLL, rolled_nodes};

use super::super::patience::incomplete;
use crate::CommandError;
use crate::live::steering::Steering;

/// Fails if another node is marked than the current one of the newest record. That record is then outdated or missing.
pub(super) fn refuse_unrecorded(cib: &Cib, current: Option<&str>) -> Result<(), CommandError> {
    let Some((node, runner)) = rolled_nodes(cib).find(|&(node, _)| Some(node) != current) else { return Ok(()) };
    Err(incomplete(format_args!(
        "a roll that was last run on {runner} has stopped at {node}, but no machine that can be reached has its progress. Bring \
         {runner} back, and run 'pengine cluster roll' again. Or give the roll up with --abandon, and begin a new one with --node \
         for the nodes that are left"
    )))
}

pub(super) fn take(steering: &Steering, node: &str, here: &str) -> Result<(), CommandError> {
    refuse_others(&steering.cib()?, here)?;
    set(steering, node, Some(here))?;
    // Of two rolls that begin at the same moment, at least one sees the other now.
    refuse_others(&steering.cib()?, here).or_else(|error| set(steering, node, None).and(Err(error)))
}

fn refuse_others(cib: &Cib, here: &str) -> Result<(), CommandError> {
    let Some((node, runner)) = rolled_nodes(cib).find(|&(_, runner)| runner != here) else { return Ok(()) };
    Err(incomplete(format_args!("a roll on {runner} has begun to work on {node} meanwhile")))
}

pub(super) fn set(steering: &Steering, node: &str, runner: Option<&str>) -> Result<(), CommandError> {
    let change = NodeChange::Attribute { name: ROLL.to_owned(), value: runner.map(str::to_owned), lifetime: Lifetime::Forever };
    steering.change(Change::Node { node: node.to_owned(), change })
}
