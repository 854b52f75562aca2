//! Guests whose connections were stopped for a live migration of their launchers (REMOTE-57).
//!
//! The scheduler takes a guest with services and without a connection for failed. So if the transition is interrupted before it has
//! started the connection again, the next one would restart the guest.

use super::connections::reconnect_by_probe;
use super::state::RemoteState;
use crate::core::StateChange;
use crate::core::change::records::PAUSED_CONNECTION;
use crate::core::context::Context;

/// Notes the node that has paused the connection of a guest, or that it is no longer paused.
pub(super) fn set_paused(context: &mut Context, node: &str, host: Option<&str>) {
    if host != context.document.attributes(node).get(PAUSED_CONNECTION).map(String::as_str) {
        let (node, name, value) = (node.to_owned(), PAUSED_CONNECTION.to_owned(), host.map(str::to_owned));
        context.change_state(StateChange::Attribute { node, name, value });
    }
}

/// Lets probes connect these guests again, as after a restart of their hosts' daemons. Each gets one attempt.
pub(in crate::core) fn reconnect_paused_guests(context: &mut Context) {
    let paused = RemoteState::all(context.document.cib()).filter(|guest| !guest.is_up()).filter_map(|guest| {
        let launcher = guest.launcher()?.to_owned();
        Some((guest.name().to_owned(), context.document.attributes(guest.name()).remove(PAUSED_CONNECTION)?, launcher))
    });
    for (node, host, launcher) in paused.collect::<Vec<_>>() {
        let is_under_way = context.commands.operations().any(|open| open.resource == node || open.resource == launcher);
        if !is_under_way && context.members.online().has(&host) {
            set_paused(context, &node, None);
            reconnect_by_probe(context, &node, host);
        }
    }
}
