//! Repeats the changes of attributes that a node's own memo lacks, and another node's has (NODE-51).

use std::collections::BTreeSet;

use pengine::record::remembers_failures;

use crate::core::attributes::{newest_attribute, update_attribute};
use crate::core::change::records::is_own_record;
use crate::core::context::Context;
use crate::core::document::FAILURES;
use crate::core::fencing::inquiries::doubt_unfencing;
use crate::core::{SharedChange, StateChange, base_name};

pub(super) fn repeat_missed_changes(context: &mut Context) {
    let copies = context.shared.copies.clone();
    for (node, (used, newer)) in copies.offers().filter_map(|(node, _)| Some((node, copies.update_of(node)?))) {
        for name in used.values.keys().chain(newer.values.keys()).collect::<BTreeSet<_>>() {
            let [old, new] = [used, newer].map(|copy| copy.values.get(name).map(String::as_str));
            // A value that was set since the node's return is newer still.
            if old != new && newest_attribute(context, node, name) == old {
                repeat(context, node, name, new);
            }
        }
        context.share(SharedChange::CopyAccepted { node: node.clone() });
        doubt_unfencing(context, node);
    }
}

fn repeat(context: &mut Context, node: &str, name: &str, value: Option<&str>) {
    if FAILURES.iter().any(|prefix| name.starts_with(prefix)) {
        // The node reports a further failure again, so only a cleanup has to be repeated.
        let resources = context.document.histories().filter_map(|(_, history)| history.id()).map(base_name);
        let cleaned =
            resources.into_iter().find(|resource| value.is_none() && remembers_failures(name, resource)).map(str::to_owned);
        if let Some(resource) = cleaned {
            context.change_state(StateChange::FailuresForgotten { resource, node: Some(node.to_owned()) });
        }
    } else if name != "shutdown" && !is_own_record(name) {
        update_attribute(context, node, name, value, false, None);
    }
}
