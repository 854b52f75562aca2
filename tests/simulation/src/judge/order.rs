//! The members of a group start in their order, and stop in the reverse one (NODE-27).

use super::{Rules, begun};
use crate::trace::Entry;
use crate::world::World;

pub(super) fn check(world: &World, rules: &Rules, entry: &Entry) {
    let Some(call) = begun(world, entry) else { return };
    let (node, is_active) = (call.node, |resource| world.role(call.node, resource).is_some());
    for pair in rules.groups.iter().flat_map(|members| members.windows(2)) {
        let (first, then) = (pair[0], pair[1]);
        if call.action == "start" && call.resource == then {
            assert!(is_active(first), "NODE-27: {then} starts on n{node} without {first}");
        }
        if call.action == "stop" && call.resource == first && is_active(first) {
            assert!(!is_active(then), "NODE-27: {first} stops on n{node} before {then}");
        }
    }
}
