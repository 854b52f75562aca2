//! Guests that have lost the host of their connection, while their launchers run on another node (REMOTE-59).
//!
//! The scheduler takes such a guest for failed, and restarts it. But most likely it is healthy, and only needs a new host.

use pengine::careful::{Plan, PlanStep, Verb};

use super::connections::reconnect_by_probe;
use super::state::RemoteState;
use crate::core::base_name;
use crate::core::context::Context;
use crate::core::status_change::{is_down, node_state};

/// A guest whose host is not online.
struct StrandedGuest {
    name: String,
    launcher: String,
    /// The host is known to be off, so another node may connect.
    is_released: bool,
}

fn stranded_guests(context: &Context) -> Vec<StrandedGuest> {
    let cib = context.document.cib();
    let guests = RemoteState::all(cib).filter(|guest| !guest.is_in_maintenance()).filter_map(|guest| {
        let (launcher, host) = (guest.launcher()?, guest.host().filter(|host| !context.members.online().has(host))?);
        let is_released = node_state(cib, host).is_none_or(is_down);
        Some(StrandedGuest { name: guest.name().to_owned(), launcher: launcher.to_owned(), is_released })
    });
    guests.collect()
}

/// Gives each of them one attempt to connect, from the cluster node that runs the operations of its launcher.
pub(in crate::core) fn reconnect_stranded_guests(context: &mut Context) {
    for StrandedGuest { name, launcher, .. } in stranded_guests(context).into_iter().filter(|guest| guest.is_released) {
        let active = context.active_in(context.document.cib());
        let places = active.iter().find(|instance| base_name(&instance.name) == launcher && instance.managed);
        let Some([place]) = places.map(|instance| &instance.nodes[..]) else { continue };
        let is_under_way = context.commands.operations().any(|open| open.resource == name || open.resource == launcher);
        if context.is_online(&place.name) && !is_under_way {
            let host = context.host_of(&place.name).unwrap_or(&place.name).to_owned();
            reconnect_by_probe(context, &name, host);
        }
    }
}

/// Leaves out the restarts of the guests that have to wait for that attempt: for the fencing of the host, or for the connection to the
/// remote node that they run on. A node that shuts down or has no quorum doesn't wait.
pub(in crate::core) fn without_restarts_of_stranded_guests(context: &Context, plan: Plan) -> Plan {
    let mut guests = stranded_guests(context);
    guests.retain(|guest| {
        context.acts_as_with_quorum() && plan.calls_of(Verb::Start).any(|start| start.primitive() == guest.launcher)
    });
    let has_to_wait = |step: &PlanStep| {
        let guest = guests.iter().find(|guest| guest.launcher == step.primitive());
        let Some((guest, node)) = guest.zip(step.node()) else { return false };
        let has_had_attempt = guest.is_released && context.is_online(node);
        !has_had_attempt && !context.members.is_leaving(node)
    };
    plan.without(|step| step.verb == Verb::Stop && step.call().is_some() && has_to_wait(step))
}
