//! Keeps the records by which the cluster goes on without the fencing of a lost node (STON-51). The engine reads them.
//!
//! A record says that the node can have started nothing but what its history shows and the record lists. That holds only while it can't
//! act by itself, and only if all that it was told is known.

use std::collections::BTreeSet;

use pengine::record::{FAILED_FENCING, LossRecord};
use pengine::{Snapshot, base_name};

use crate::core::attributes::{newest_attribute, set_transient_attribute};
use crate::core::context::Context;
use crate::core::status_change::{node_state, node_states};
use crate::core::{Continuity, configured_nodes};

/// The records of the nodes that the new membership has lost. The document must still have them as online.
pub(super) fn records_of_lost(context: &Context) -> Vec<(String, LossRecord)> {
    let cib = context.document.cib();
    let mut lost = Vec::from_iter(context.document.online_members().into_iter().map(|member| member.name));
    lost.retain(|node| {
        !context.members.online().has(node) && node_state(cib, node).is_some_and(|state| state.attr("expected") == Some("member"))
    });
    if lost.is_empty() || !has_sole_quorum(context) {
        return Vec::new();
    }
    let unseen = match context.members.continuity {
        Continuity::Broken => return Vec::new(),
        Continuity::Unbroken | Continuity::After { was_at_rest: true, .. } => BTreeSet::new(),
        Continuity::After { .. } => unsettled_primitives(context),
    };
    let record = |node: String| {
        let begun = context.commands.operations().filter(|operation| operation.node == node || operation.is_migration());
        let had = context.document.histories_on(&node).filter(|&history| !LossRecord::shows_stopped(history));
        let names = begun.map(|operation| operation.resource.as_str()).chain(had.filter_map(|history| history.id()));
        let under_way = names.map(|name| base_name(name).to_owned()).chain(unseen.iter().cloned()).collect();
        (node, LossRecord { term: context.commands.last().term(), under_way })
    };
    lost.into_iter().map(record).collect()
}

/// The nodes that may have a record. The document must still have the old membership. A record is removed when its node returns, so
/// only absent nodes have one. A new coordinator can't know whether the last one got that far, so it checks all nodes.
pub(super) fn nodes_with_possible_records(context: &Context) -> Vec<String> {
    let is_new = !matches!(context.members.continuity, Continuity::Unbroken);
    let absent = node_states(context.document.cib()).filter(|state| is_new || state.attr("crmd") != Some("online"));
    absent.filter_map(|state| state.attr("uname")).map(str::to_owned).collect()
}

/// Adds these records, and confirms or removes the earlier ones of some nodes.
pub(super) fn review_losses(context: &mut Context, new: Vec<(String, LossRecord)>, nodes: Vec<String>) {
    let term = context.commands.last().term();
    let last_term = match std::mem::take(&mut context.members.continuity) {
        Continuity::Unbroken => Some(term),
        Continuity::After { term, .. } => Some(term),
        Continuity::Broken => None,
    };
    for node in nodes {
        let Some(value) = newest_attribute(context, &node, LossRecord::ATTRIBUTE) else { continue };
        // A term that has not confirmed a record may have had no majority.
        let holds = |record: &LossRecord| {
            Some(record.term) == last_term && !context.members.online().has(&node) && has_sole_quorum(context)
        };
        let confirmed = LossRecord::parse(value).filter(holds).map(|record| LossRecord { term, ..record }.to_string());
        if confirmed.as_deref() != Some(value) {
            set_transient_attribute(context, &node, LossRecord::ATTRIBUTE, confirmed.as_deref());
        }
    }
    for (node, record) in new {
        set_transient_attribute(context, &node, LossRecord::ATTRIBUTE, Some(&record.to_string()));
    }
}

/// Whether decisions go on while the cluster keeps trying to fence a node.
pub(in crate::core) fn is_left_behind(context: &Context, node: &str) -> bool {
    [LossRecord::ATTRIBUTE, FAILED_FENCING].iter().all(|name| newest_attribute(context, node, name).is_some())
}

/// Whether the nodes outside of this partition start nothing. With `freeze`, they would still move what they have among themselves.
fn has_sole_quorum(context: &Context) -> bool {
    let (online, node_list) = (context.members.online(), context.members.node_list());
    let all = configured_nodes(context.document.cib()).count().max(node_list.nodes.len());
    // Without corosync, the embedder decides about quorum.
    let is_exclusive = if context.members.corosync().is_some() { node_list.has_majority_quorum } else { online.quorum };
    is_exclusive && 2 * online.members.len() > all && !context.document.has_quorum_policy(&["ignore", "freeze"])
}

/// The primitives whose start the last coordinator may have commanded in a message that only lost nodes have got. It can't have done so
/// for one whose instances are all active here, because the stop of one of them would have had to come first.
fn unsettled_primitives(context: &Context) -> BTreeSet<String> {
    let status = Snapshot::read(context.document.cib(), &context.engine_settings()).status();
    let mut unsettled = BTreeSet::new();
    for instance in status.primitives() {
        if instance.nodes.is_empty() || instance.nodes.iter().any(|node| !context.members.online().has(&node.name)) {
            unsettled.insert(base_name(&instance.name).to_owned());
        }
    }
    let changes = context.commands.operations().filter(|operation| operation.changes_role());
    unsettled.extend(changes.map(|operation| base_name(&operation.resource).to_owned()));
    unsettled
}
