//! What a CIB says about a handover: whether the cluster is quiet, and what the next manager must be told.

use std::collections::BTreeSet;

use pengine::cib::{ElementRef, is_true};
use pengine::record::{Entry, configured_remotes};
use pengine::transition::{Action, Work};
use pengine::{Cib, Settings, Snapshot};
use pengine_controller::core::change::{Editor, set_option};
use pengine_controller::core::{FORMER_REMOTES, base_name};

use super::super::super::real_now;
use super::super::corosync_check::quote;

/// The option that makes a cluster leave all services alone.
pub(super) const MAINTENANCE: &str = "maintenance-mode";
/// The element with the transient attributes of a node.
const ATTRIBUTES: &str = "transient_attributes";
/// These transient attributes are about the manager, not about services.
const OF_THE_MANAGER: [&str; 4] = ["shutdown", "terminate", "probe_complete", FORMER_REMOTES];

pub(super) fn settings() -> Settings {
    Settings { now: real_now(), ..Settings::default() }
}

pub(super) fn is_in_maintenance(cib: &Cib) -> bool {
    Snapshot::read(cib, &settings()).status().maintenance_mode
}

fn actions(cib: &Cib) -> Vec<Action> {
    // For a cluster that is past a limit, `schedule` has an empty plan, which would look like an idle cluster.
    Snapshot::read(cib, &settings()).schedule().transition().to_graph().node_weights().cloned().collect()
}

fn state_of(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.root().child("status").into_iter().flat_map(ElementRef::descendants)
}

/// Pacemaker keeps the pending entry of a monitor whose first result is a failure (HIST-43).
fn has_failed_since(pending: &Entry<'_>) -> bool {
    let failure = pending.element().parent().and_then(Entry::last_failure_in);
    failure.is_some_and(|failure| failure.key() == pending.key() && failure.interval_ms() > 0)
}

/// Whether an operation of a resource has failed on some node.
pub(super) fn has_failed(cib: &Cib, resource: &str) -> bool {
    state_of(cib).any(|history| {
        history.name() == "lrm_resource" && history.id() == Some(resource) && Entry::last_failure_in(history).is_some()
    })
}

/// What keeps a cluster of these nodes from being quiet.
pub(super) fn unrest(cib: &Cib, nodes: &[&str]) -> Option<String> {
    let status = Snapshot::read(cib, &settings()).status();
    let is_online = |name: &&&str| status.nodes.iter().any(|node| node.name.eq_ignore_ascii_case(name) && node.online);
    let offline = nodes.iter().find(|name| !is_online(name)).map(|name| format!("{name} is not online"));
    // A new manager in maintenance has not connected them yet.
    let is_unseen_remote =
        |name: &str| status.maintenance_mode && configured_remotes(cib.root()).iter().any(|remote| remote.name == name);
    let lost = || {
        status
            .nodes
            .iter()
            .find(|node| node.unclean && !is_unseen_remote(&node.name))
            .map(|node| format!("{} is lost, and has not been fenced yet", node.name))
    };
    let pending = || {
        let entry = Entry::all_below(cib.root()).find(|entry| entry.is_pending() && !has_failed_since(entry))?;
        Some(format!("{} is running", entry.key()))
    };
    let planned = || {
        actions(cib).into_iter().find_map(|action| match action {
            Action::Work(work) => Some(format!("the cluster is about to {work}")),
            Action::CancelMonitor { resource, node, .. } => Some(format!("{resource} is still monitored on {node}")),
            _ => None,
        })
    };
    offline.or_else(lost).or_else(pending).or_else(planned)
}

fn without_maintenance(cib: &Cib) -> Cib {
    let mut cib = cib.clone();
    set_option(&mut Editor::new(&mut cib), MAINTENANCE, Some("false"), None);
    cib
}

/// The nodes that would be fenced if the maintenance ended.
pub(super) fn fenced_after_maintenance(cib: &Cib) -> Vec<String> {
    let fenced = |action| if let Action::Work(work @ Work::Fence { .. }) = action { Some(work.node().to_owned()) } else { None };
    actions(&without_maintenance(cib)).into_iter().filter_map(fenced).collect()
}

/// What would happen to services and nodes if the maintenance ended. A fence device has no process, so its start doesn't count.
pub(super) fn work_after_maintenance(cib: &Cib) -> Vec<String> {
    let cib = without_maintenance(cib);
    let devices: BTreeSet<String> =
        Snapshot::read(&cib, &settings()).fence_devices().into_iter().map(|device| device.id).collect();
    let is_noticed = |work: &Work| match work {
        Work::Monitor { .. } | Work::Notify { .. } | Work::Unfence { .. } => false,
        _ => work.resource().is_none_or(|id| !devices.contains(id) && !devices.contains(base_name(id))),
    };
    let work = actions(&cib).into_iter().filter_map(|action| if let Action::Work(work) = action { Some(work) } else { None });
    work.filter(is_noticed).map(|work| work.to_string()).collect()
}

/// An earlier CIB with the present configuration, and with the present attributes of the nodes where the old manager still runs.
pub(super) fn renewed(earlier: &Cib, present: Cib, running: &[&str]) -> Cib {
    let mut cib = present.clone();
    let Some(status) = cib.root().child("status").map(ElementRef::element_id) else { return cib };
    let entries: Vec<_> =
        cib.element(status).children().filter(|entry| entry.name() == "node_state").map(ElementRef::element_id).collect();
    entries.into_iter().for_each(|entry| cib.tree_mut().remove(entry));
    for state in state_of(earlier).filter(|state| state.name() == "node_state") {
        let copy = cib.tree_mut().add_copy(Some(status), state);
        if state.attr("uname").is_some_and(|name| running.iter().any(|node| node.eq_ignore_ascii_case(name))) {
            let outdated: Vec<_> = cib.element(copy).children_named(ATTRIBUTES).map(ElementRef::element_id).collect();
            outdated.into_iter().for_each(|set| cib.tree_mut().remove(set));
            let same = state_of(&present).filter(|other| other.name() == "node_state" && other.id() == state.id());
            same.flat_map(|other| other.children_named(ATTRIBUTES)).for_each(|set| _ = cib.tree_mut().add_copy(Some(copy), set));
        }
    }
    cib
}

/// The transient attributes of a CIB: node, name and value.
fn attributes(cib: &Cib) -> impl Iterator<Item = (&str, &str, &str)> {
    let nodes = state_of(cib).filter(|element| element.name() == "node_state");
    nodes.flat_map(|node| {
        let pairs = node.children_named(ATTRIBUTES).flat_map(ElementRef::descendants);
        pairs.filter_map(move |pair| Some((node.attr("uname")?, pair.attr("name")?, pair.attr("value")?)))
    })
}

/// The commands that give some nodes the transient attributes back that they have lost, such as promotion scores.
pub(super) fn lost_attributes(before: &Cib, present: &Cib, nodes: &[&str]) -> Vec<String> {
    let known: BTreeSet<(&str, &str)> = attributes(present).map(|(node, name, _)| (node, name)).collect();
    let lost = attributes(before).filter(|&(node, name, _)| {
        nodes.iter().any(|own| own.eq_ignore_ascii_case(node))
            && !(known.contains(&(node, name)) || name.starts_with('#') || OF_THE_MANAGER.contains(&name))
    });
    lost.map(|(node, name, value)| {
        format!("attrd_updater --node={} --name={} --update={}", quote(node), quote(name), quote(value))
    })
    .collect()
}

/// The commands that grant the tickets again which the next manager doesn't know.
pub(super) fn lost_tickets(before: &Cib, present: &Cib) -> Vec<String> {
    let tickets = |cib| state_of(cib).filter(|element| element.name() == "ticket_state");
    let known: BTreeSet<&str> = tickets(present).filter_map(ElementRef::id).collect();
    let commands = tickets(before).filter_map(|ticket| {
        let id = quote(ticket.id().filter(|id| !known.contains(id))?);
        let set = [("standby", "--standby"), ("granted", "--grant --force")].into_iter();
        let set = set.filter(move |(name, _)| ticket.attr(name).is_some_and(is_true));
        Some(set.map(move |(_, option)| format!("crm_ticket --ticket={id} {option}")))
    });
    commands.flatten().collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn cib(attributes: &[(&str, &str)], tickets: &str) -> Cib {
        let pairs = attributes.iter().map(|(name, value)| format!(r#"<nvpair id="{value}" name="{name}" value="{value}"/>"#));
        let pairs: String = pairs.collect();
        Cib::parse(format!(
            r#"<cib validate-with="pacemaker-4.0"><configuration/><status><node_state id="1" uname="a"><transient_attributes id="1">
               <instance_attributes id="s">{pairs}</instance_attributes></transient_attributes></node_state>
               <tickets>{tickets}</tickets></status></cib>"#
        ))
        .unwrap()
    }

    #[test]
    fn an_interrupted_handover_takes_newer_attributes_from_the_nodes_that_still_run() {
        let (earlier, present) = (cib(&[("lag", "1")], ""), cib(&[("lag", "2")], ""));
        for (running, value) in [("a", "2"), ("b", "1")] {
            assert_eq!(attributes(&renewed(&earlier, present.clone(), &[running])).collect::<Vec<_>>(), [("a", "lag", value)]);
        }
    }

    #[test]
    fn only_what_the_next_manager_lacks_is_set_again() {
        let tickets = r#"<ticket_state id="one" granted="true"/><ticket_state id="two" granted="true"/><ticket_state id="off" granted="false"/>"#;
        let before = cib(&[("master-db", "10"), ("pingd", "1"), ("#feature-set", "3"), ("shutdown", "0")], tickets);
        let present = cib(&[("pingd", "2")], r#"<ticket_state id="two" granted="false"/>"#);
        assert_eq!(lost_attributes(&before, &present, &["a"]), ["attrd_updater --node='a' --name='master-db' --update='10'"]);
        assert_eq!(lost_attributes(&before, &present, &["b"]), [""; 0]);
        assert_eq!(lost_tickets(&before, &present), ["crm_ticket --ticket='one' --grant --force"]);
    }
}
