//! Marks the node that a roll works on. The mark is in the configuration, so that a second roll on another machine sees it.

use pengine::Cib;
use pengine_control::{Change, Lifetime, NodeChange};
use pengine_controller::verdict::{ROLL, rolled_nodes};

use super::super::patience::incomplete;
use crate::CommandError;
use crate::live::steering::Steering;

pub(super) fn refuse_others(cib: &Cib, here: &str) -> Result<(), CommandError> {
    let Some((node, origin)) = rolled_nodes(cib).find(|&(_, origin)| origin != here) else { return Ok(()) };
    Err(incomplete(format_args!(
        "a roll that was begun on {origin} is working on {node}, or has stopped there. Continue it on {origin}. If that is \
         down, run 'pengine cluster roll --abandon' here, and begin a new roll with --node for the nodes that are left"
    )))
}

pub(super) fn take(steering: &Steering, node: &str, here: &str) -> Result<(), CommandError> {
    refuse_others(&steering.cib()?, here)?;
    set(steering, node, Some(here))?;
    // Of two rolls that begin at the same moment, at least one sees the other now.
    refuse_others(&steering.cib()?, here).or_else(|error| set(steering, node, None).and(Err(error)))
}

pub(super) fn set(steering: &Steering, node: &str, origin: Option<&str>) -> Result<(), CommandError> {
    let change = NodeChange::Attribute { name: ROLL.to_owned(), value: origin.map(str::to_owned), lifetime: Lifetime::Forever };
    steering.change(Change::Node { node: node.to_owned(), change })
}
