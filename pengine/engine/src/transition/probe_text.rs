//! Uses the text of a probe's children again for the resource's probes on other nodes. A cluster that starts has a probe for each resource
//! on each node, and these are nearly all of its graph.

use std::ops::Range;
use std::sync::Arc;

use crate::cib::write_escaped;
use crate::model::{ActionId, ActionKey, Node, SchedulerState, Task, op_element};

/// The children of a probe's element as text.
#[derive(Debug)]
pub(super) struct ProbeText {
    probe: ActionId,
    text: String,
    /// Where the name of the node is in the text, and behind it its id.
    node: [Range<usize>; 2],
}

impl ProbeText {
    /// Keeps the text of an action, if it is a probe and has its node only in these places.
    pub fn of(run: &SchedulerState<'_>, probe: ActionId, text: &str, node: [Range<usize>; 2]) -> Option<Self> {
        plain_probe_node(run, probe).map(|_| Self { probe, text: text.to_owned(), node })
    }

    /// Writes the text for another action, if only its node differs. Returns whether it does.
    pub fn write_for(&self, run: &SchedulerState<'_>, other: ActionId, out: &mut String) -> bool {
        let Some(node) = plain_probe_node(run, other).filter(|_| are_alike(run, self.probe, other)) else { return false };
        let [name, id] = &self.node;
        out.push_str(&self.text[..name.start]);
        // Writing into a string can't fail.
        let _ = write_escaped(out, &node.name);
        out.push_str(&self.text[name.end..id.start]);
        let _ = write_escaped(out, &node.id);
        out.push_str(&self.text[id.end..]);
        true
    }
}

/// Returns the node of a probe that has no attributes of its own, none from rules in its `op`, and none from the host of a guest.
fn plain_probe_node<'r>(run: &'r SchedulerState<'_>, id: ActionId) -> Option<&'r Node> {
    let action = &run[id];
    let is_probe = action.task == Task::Monitor && action.key == ActionKey::probe() && !action.pseudo;
    let op = run.plan.operations[action.operation.filter(|_| is_probe)?].op;
    let is_plain = action.meta.is_empty() && op.is_none_or(|op| op_element(run, op).children().next().is_none());
    Some(&run[action.node?]).filter(|node| is_plain && !node.is_remote_kind())
}

fn are_alike(run: &SchedulerState<'_>, one: ActionId, other: ActionId) -> bool {
    let facts = |id: ActionId| {
        let action = &run[id];
        let parameters = action.resource.and_then(|resource| run[resource].parameters.get(action.node)).map(Arc::as_ptr);
        (action.resource, action.operation, action.expects, parameters)
    };
    facts(one) == facts(other)
}
