//! Inventories. A node that has listed what may be active on it needs no probe for anything else (NODE-97).

use rustc_hash::FxHashMap;

use crate::cib::ElementRef;
use crate::model::{NodeId, ResourceId, SchedulerState};
use crate::read::history::matching::base_name;

/// The attribute of `lrm` with the names. There it lasts as long as the histories: a lost node keeps it, and a fenced one doesn't.
pub const INVENTORY: &str = "pengine-inventory";

/// The primitives that need a probe on a node unless they have a history there. None if all do.
pub fn inventory(state: ElementRef<'_>) -> Option<impl Iterator<Item = &str>> {
    Some(state.child("lrm")?.attr(INVENTORY)?.split_whitespace())
}

/// Notes that the primitives which a node has neither listed nor a history of are stopped there. The histories must have been read.
pub(super) fn read(run: &mut SchedulerState<'_>) {
    let (mut nodes, mut listed, mut recorded) = (Vec::new(), Exceptions::default(), Exceptions::default());
    for state in run.cib.section("status").into_iter().flat_map(|status| status.children_named("node_state")) {
        let Some(names) = inventory(state) else { continue };
        let node = state.id().and_then(|id| run.cluster.node_by_id_or_name(id, state.attr("uname")));
        let Some(node) = node.filter(|&node| run[node].history_read) else { continue };
        nodes.push(node);
        for name in names {
            listed.entry(name).or_default().push(node);
        }
        let lists = state.children_named("lrm").flat_map(ElementRef::children);
        for name in
            lists.flat_map(ElementRef::children).filter(|history| history.children().next().is_some()).filter_map(ElementRef::id)
        {
            recorded.entry(name).or_default().push(node);
            recorded.entry(base_name(name)).or_default().push(node);
        }
    }
    if !nodes.is_empty() {
        for top in run.cluster.top.clone() {
            mark_stopped(run, top, &nodes, [&listed, &recorded]);
        }
    }
}

/// The nodes for some names of primitives.
type Exceptions<'c> = FxHashMap<&'c str, Vec<NodeId>>;

fn mark_stopped(run: &mut SchedulerState<'_>, top: ResourceId, nodes: &[NodeId], [listed, recorded]: [&Exceptions<'_>; 2]) {
    let is_anonymous = run.cluster.is_anonymous_clone(top);
    let owners = if is_anonymous { run[top].children.clone() } else { vec![top] };
    let instances = Vec::from_iter(owners.into_iter().map(|owner| run.cluster.leaves(owner)));
    // One instance stands for an anonymous clone on each node (HIST-51). If another one had a history there, its probes would never end.
    let mut chosen: FxHashMap<NodeId, usize> = FxHashMap::default();
    for (index, leaves) in instances.iter().enumerate().rev().filter(|_| is_anonymous) {
        chosen.extend(leaves.iter().flat_map(|&leaf| run[leaf].known_on.iter()).map(|node| (node, index)));
    }
    for (index, leaves) in instances.iter().enumerate() {
        let own =
            if index == 0 { nodes.to_vec() } else { Vec::from_iter(chosen.keys().copied().filter(|node| nodes.contains(node))) };
        for &leaf in leaves {
            let history_name = if run[leaf].unique { &run[leaf].id } else { &run[leaf].xml_id };
            let exceptions = [listed.get(run[leaf].xml_id.as_str()), recorded.get(history_name.as_str())];
            for &node in &own {
                let is_exception = exceptions.iter().flatten().any(|nodes| nodes.contains(&node));
                if !is_exception && chosen.get(&node).is_none_or(|&chosen| chosen == index) {
                    run[leaf].known_on.insert(node);
                    if is_anonymous {
                        run[top].known_on.insert(node);
                    }
                }
            }
        }
    }
}
