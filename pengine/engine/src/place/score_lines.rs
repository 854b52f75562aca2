//! Lines of the score output, in the order in which the scores come up (PLACE section 14).

use crate::base::pacemaker_order;
use crate::cib::NameValues;
use crate::model::{AssignStep, NodeId, ResourceId, SchedulerState, ScoreLine};

/// Notes the scores of a resource and of all that it consists of (PLACE-98).
pub(super) fn note_scores(run: &mut SchedulerState<'_>, step: AssignStep, resource: ResourceId) {
    if !(run.settings.keep_scores || run.settings.keep_causes) || run[resource].removed {
        return;
    }
    let SchedulerState { cluster, scores, score_trace, .. } = run;
    let table = &cluster.allowed[resource];
    let known = cluster.node_order.iter().filter_map(|&node| Some((node, table.score(node)?)));
    if let Some(trace) = score_trace {
        trace.show(step, resource, known.clone().collect());
    }
    if run.settings.keep_scores {
        scores.extend(known.map(|(node, score)| ScoreLine::Assignment { step, resource, node, score }));
    }
    for child in run[resource].children.clone() {
        note_scores(run, step, child);
    }
}

/// Notes the capacity of every node except bundle nodes, before or after the assignment (PLACE-103).
pub(super) fn note_capacities(run: &mut SchedulerState<'_>, line: impl Fn(NodeId, Vec<(String, String)>) -> ScoreLine) {
    if !run.settings.keep_utilization {
        return;
    }
    for node in run.cluster.node_order.clone() {
        if !run.cluster.is_bundle_node(node) {
            let values = in_table_order(&run[node].utilization);
            run.scores.push(line(node, values));
        }
    }
}

/// Notes what a resource uses on its node (PLACE-104).
pub(super) fn note_utilization(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId) {
    if run.settings.keep_utilization {
        let values = in_table_order(&run[resource].utilization);
        run.scores.push(ScoreLine::Utilization { resource, node, values });
    }
}

fn in_table_order(values: &NameValues) -> Vec<(String, String)> {
    let names: Vec<&str> = values.names().collect();
    let order = pacemaker_order::table_order(&names);
    let pairs: Vec<_> = values.iter().collect();
    order.into_iter().filter_map(|index| pairs.get(index)).map(|(name, value)| (name.to_string(), value.to_string())).collect()
}
