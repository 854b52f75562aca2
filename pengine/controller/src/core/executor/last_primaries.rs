//! Keeps the records by which a promotion waits for the last primary after a cold start (NODE-83).

use std::collections::{BTreeMap, BTreeSet};

use pengine::agent::needs_all_nodes_at_start;
use pengine::cib::ElementRef;
use pengine::record::{COLD_START, LAST_PRIMARY, is_bundle_node, nodes_with_attribute};
use pengine::{Cib, base_name};

use crate::core::attributes::set_transient_attribute;
use crate::core::configurator::set_permanent_attributes;
use crate::core::context::Context;
use crate::core::{CallResult, Operation};

/// The names of nodes, by primitive.
pub(super) type Primaries = BTreeMap<String, BTreeSet<String>>;

/// Where the configuration says that the last primaries were.
fn recorded(cib: &Cib) -> Primaries {
    let mut found = Primaries::new();
    for node in cib.section("nodes").into_iter().flat_map(ElementRef::children) {
        let pairs = node.children_named("instance_attributes").flat_map(ElementRef::children);
        for primitive in pairs.filter_map(|pair| pair.attr("name")?.strip_suffix(LAST_PRIMARY)) {
            found.entry(primitive.to_owned()).or_default().extend(node.attr("uname").map(str::to_owned));
        }
    }
    found
}

/// Marks the databases of which a new coordinator finds no history. Each node gets the mark, so that it lasts as long as any of them.
pub(super) fn mark_cold_starts(context: &mut Context) {
    for primitive in recorded(context.document.cib()).into_keys() {
        let mark = format!("{COLD_START}{primitive}");
        let marked = nodes_with_attribute(context.document.cib(), &mark);
        if marked.is_empty() && (context.counters.decisions > 0 || context.document.has_history(&primitive)) {
            continue;
        }
        let online = Vec::from_iter(context.members.online().members.iter().map(|member| member.name.clone()));
        for node in online.iter().filter(|node| !marked.contains(*node)) {
            set_transient_attribute(context, node, &mark, Some("true"));
        }
    }
}

/// Records a new primary at once, because it takes writes long before the next decision.
pub(super) fn note_promotion(context: &mut Context, operation: &Operation, result: &CallResult) {
    if operation.action == "promote" && operation.is_expected(result) && needs_all_nodes_at_start(&operation.kind) {
        note_primaries(context, [(base_name(&operation.resource).to_owned(), [operation.node.clone()].into())].into());
    }
}

/// Ends the cold start of these databases, and records the nodes of their healthy primaries, if they have any.
pub(super) fn note_primaries(context: &mut Context, primaries: Primaries) {
    for (primitive, mut nodes) in primaries {
        let mark = format!("{COLD_START}{primitive}");
        for node in nodes_with_attribute(context.document.cib(), &mark) {
            set_transient_attribute(context, &node, &mark, None);
        }
        nodes.retain(|node| !is_bundle_node(context.document.cib(), node));
        // A partition without quorum must not get a newer configuration than the others.
        if nodes.is_empty() || !context.acts_as_with_quorum() {
            continue;
        }
        let known = recorded(context.document.cib()).remove(&primitive).unwrap_or_default();
        let values =
            known.symmetric_difference(&nodes).map(|node| (node.clone(), nodes.contains(node).then(|| "true".to_owned())));
        set_permanent_attributes(context, &format!("{primitive}{LAST_PRIMARY}"), values);
    }
}
