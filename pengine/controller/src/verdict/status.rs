//! The status that a CIB shows, whichever cluster manager runs it, and whenever it was saved.

use pengine::Cib;
use pengine::cib::is_true;
use pengine::report::PendingState;
use pengine::report::document::{self, PrimitiveStatus, Role};
use pengine_control::{ClusterStatus, NodeStatus, ResourceStatus, TransitionState, TransitionStatus, Version};

use super::failures;

/// Attributes of the root element that have the version.
pub(crate) const VERSION: [&str; 3] = ["admin_epoch", "epoch", "num_updates"];

/// The status of a CIB. `read` is what the scheduler has read from it. A CIB doesn't show a transition, and has no text.
#[must_use]
pub fn status_of(cib: &Cib, read: &document::ClusterStatus) -> ClusterStatus {
    ClusterStatus {
        nodes: read.nodes.iter().map(of_node).collect(),
        resources: read.primitives().into_iter().filter(|primitive| !is_surplus(primitive)).flat_map(of_primitive).collect(),
        failures: failures(read),
        have_quorum: has_quorum(cib),
        transition: TransitionStatus { state: TransitionState::Idle, ..TransitionStatus::default() },
        version: version_of(cib),
        ..ClusterStatus::default()
    }
}

/// The scheduler makes up an instance for the history of a node on which a clone doesn't run.
fn is_surplus(primitive: &document::PrimitiveStatus) -> bool {
    primitive.orphaned && primitive.nodes.is_empty() && pengine::base_name(&primitive.id) != primitive.id
}

/// The version in the attributes of a document.
#[must_use]
pub fn version_of(cib: &Cib) -> Version {
    let number = |name| cib.root().attr(name).and_then(|text| text.parse().ok()).unwrap_or(0);
    let [admin_epoch, epoch, num_updates] = VERSION.map(number);
    Version { admin_epoch, epoch, num_updates }
}

pub(super) fn has_quorum(cib: &Cib) -> bool {
    cib.root().attr("have-quorum").is_some_and(is_true)
}

/// The word for an operation that is under way.
pub(crate) fn pending_word(operation: &str) -> Option<&'static str> {
    Some(match operation {
        "start" => "starting",
        "stop" => "stopping",
        "promote" => "promoting",
        "demote" => "demoting",
        "monitor" => ResourceStatus::PROBING,
        _ => return None,
    })
}

fn of_node(node: &document::NodeStatus) -> NodeStatus {
    NodeStatus {
        name: node.name.clone(),
        // The scheduler takes a pending node for online and in standby.
        online: node.online && !node.pending,
        standby: (node.standby || node.standby_on_fail) && !node.pending,
        maintenance: node.maintenance,
        dc: node.is_dc,
        unclean: node.unclean,
    }
}

fn of_primitive(primitive: &PrimitiveStatus) -> Vec<ResourceStatus> {
    // The scheduler takes a pending start or promotion for done. Clients wait for the real role.
    let (role, operation) = match primitive.pending {
        Some(PendingState::Starting) => (Role::Stopped, Some("start")),
        Some(PendingState::Promoting) => (Role::Unpromoted, Some("promote")),
        Some(PendingState::Stopping) => (primitive.role, Some("stop")),
        Some(PendingState::Demoting) => (primitive.role, Some("demote")),
        Some(PendingState::Migrating | PendingState::Monitoring) | None => (primitive.role, None),
    };
    let on = |node: Option<String>| ResourceStatus {
        id: primitive.id.clone(),
        agent: primitive.agent.clone(),
        role: role.as_str().to_owned(),
        node,
        managed: primitive.managed,
        maintenance: primitive.maintenance,
        failed: primitive.failed,
        blocked: primitive.blocked,
        pending: operation.and_then(pending_word).map(str::to_owned),
    };
    if primitive.nodes.is_empty() || primitive.pending == Some(PendingState::Starting) {
        return vec![on(None)];
    }
    primitive.nodes.iter().map(|node| on(Some(node.name.clone()))).collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use pengine::{Settings, Snapshot};

    use super::*;

    #[test]
    fn a_pending_node_is_not_online_and_a_pending_start_does_not_run() {
        let cib = Cib::parse(
            "<cib validate-with='pacemaker-4.0' have-quorum='true' dc-uuid='1'><configuration>\
             <nodes><node id='1' uname='alice'/><node id='2' uname='bob'/></nodes>\
             <resources><primitive id='web' class='ocf' provider='p' type='t'/></resources></configuration><status>\
             <node_state id='1' uname='alice' in_ccm='true' crmd='online' join='member' expected='member'><lrm id='1'>\
             <lrm_resources><lrm_resource id='web' class='ocf' provider='p' type='t'>\
             <lrm_rsc_op id='web_last_0' operation='start' call-id='-1' rc-code='193' op-status='-1' interval='0'/>\
             </lrm_resource></lrm_resources></lrm></node_state>\
             <node_state id='2' uname='bob' in_ccm='true' crmd='online' join='pending' expected='down'/></status></cib>",
        )
        .unwrap();
        let status = status_of(&cib, &Snapshot::read(&cib, &Settings::default()).status());
        assert!(status.have_quorum);
        assert_eq!(Vec::from_iter(status.nodes.iter().map(|node| (node.online, node.standby))), [(true, false), (false, false)]);
        let web = &status.resources[0];
        assert_eq!((&*web.role, web.node.as_deref(), web.pending.as_deref()), ("Stopped", None, Some("starting")));
    }
}
