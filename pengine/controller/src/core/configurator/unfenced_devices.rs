//! Keeps a change of a fence device from restarting services if its author has unfenced the nodes already (STON-46).

use pengine::Snapshot;
use pengine::record::last_entry;

use crate::core::attributes::newest_attribute;
use crate::core::context::Context;
use crate::core::document::{UNFENCING_DIGESTS, base_name};
use crate::core::{Forget, StateChange};

/// Lets a probe record the new parameters of such devices. A restart would unfence the node again, and that restarts all services there.
pub(super) fn probe_instead_of_restarting(context: &mut Context) {
    let may_be_unfenced =
        context.document.may_have_attribute(UNFENCING_DIGESTS) || context.shared.attributes.get(UNFENCING_DIGESTS).is_some();
    if !(may_be_unfenced && context.online_nodes().any(|node| newest_attribute(context, node, UNFENCING_DIGESTS).is_some())) {
        return;
    }
    let settings = context.engine_settings();
    let mut snapshot = Snapshot::read(context.document.cib(), &settings);
    let devices = context.document.histories().filter(|(_, history)| history.attr("class") == Some("stonith"));
    let changed = devices.filter_map(|(node, history)| {
        let (device, entry) = (base_name(history.id()?), last_entry(history)?.element_id());
        (snapshot.has_unfenced(device, node) && snapshot.is_outdated(device, node, entry)).then(|| StateChange::Forgotten {
            primitives: vec![device.to_owned()],
            node: Some(node.to_owned()),
            what: Forget::History,
        })
    });
    let changes: Vec<StateChange> = changed.collect();
    drop(snapshot);
    for change in changes {
        context.change_state(change);
    }
}
