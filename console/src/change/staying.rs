//! Services that stay where they are, though a change wants them to stop or to leave.

use std::collections::BTreeSet;

use maud::{Markup, html};
use pengine::Cib;
use pengine::cib::ElementRef;
use pengine::record::Parts;
use pengine::report::document::PrimitiveStatus;
use pengine_control::{Change, NodeChange, ResourceChange};

use crate::links::service_id;
use crate::plan::Plan;
use crate::session::Session;
use crate::wish::{Action, Wish, suggestion};

/// Names the services that the cluster can't stop, or leaves alone, with what helps.
pub(super) fn staying(session: &Session, changes: &[Change], plan: &Plan, cib: &Cib) -> Markup {
    let Some(status) = plan.before().filter(|status| !status.maintenance_mode) else { return html! {} };
    let must_leave = |at: &&PrimitiveStatus| !at.nodes.is_empty() && changes.iter().any(|change| sends_away(change, at, cib));
    let services: Vec<&PrimitiveStatus> = status.primitives().into_iter().filter(must_leave).collect();
    let unmanaged = services.iter().filter(|at| !at.managed && !at.blocked).map(|at| service_id(&at.name));
    let unmanaged: Vec<&str> = unmanaged.collect();
    html! {
        @for at in services.iter().filter(|at| at.blocked) {
            @let service = service_id(&at.name);
            p.verdict.notable {
                (service) " stays where it is. "
                (if has_failed_to_stop(cib, service) { "Its stop has failed" } else { "It has failed" })
                ", so it is blocked: the cluster does nothing with it. Fix the cause first, and then clean up. "
                (suggestion(session, &Wish::new(Action::Cleanup, service)))
            }
        }
        @if !unmanaged.is_empty() {
            p.verdict.notable {
                "These resources are unmanaged, so they stay where they are until you manage them again, or stop them yourself: "
                (unmanaged.join(", "))
            }
        }
    }
}

/// Whether a service has to stop or to leave its node because of a change.
fn sends_away(change: &Change, service: &PrimitiveStatus, cib: &Cib) -> bool {
    match change {
        Change::Node { node, change: NodeChange::Standby { on: true } } => service.nodes.iter().any(|at| at.name == *node),
        Change::Resource { resource, change } => {
            let is_meant = matches!(
                change,
                ResourceChange::Stop | ResourceChange::Restart | ResourceChange::Move { .. } | ResourceChange::Ban { .. }
            );
            is_meant && primitives_of(cib, resource).contains(&service_id(&service.name))
        }
        _ => false,
    }
}

/// The primitives of a group, clone or bundle, with the parts of a bundle that have a history. A primitive has only itself.
pub(super) fn primitives_of<'c>(cib: &'c Cib, id: &str) -> Vec<&'c str> {
    let Some(parts) = Parts::of(cib.root(), id) else { return Vec::new() };
    let elements = cib.root().descendants().filter(|element| matches!(element.name(), "primitive" | "lrm_resource"));
    let ids: BTreeSet<&str> = elements.filter_map(ElementRef::id).filter(|id| parts.have(id)).map(service_id).collect();
    ids.into_iter().collect()
}

/// Whether the last thing that happened to a service somewhere was a failed stop.
fn has_failed_to_stop(cib: &Cib, service: &str) -> bool {
    let elements = cib.section("status").into_iter().flat_map(ElementRef::descendants);
    let mut histories = elements.filter(|at| at.name() == "lrm_resource" && at.id().map(service_id) == Some(service));
    histories.any(pengine::record::has_failed_stop)
}
