//! Connects the remote, guest and bundle nodes again before the maintenance ends. Otherwise the next manager would take their
//! services for stopped, and could stop or move what depends on them.

use std::collections::{BTreeMap, BTreeSet};

use pengine::cib::ElementRef;
use pengine::record::{configured_remotes, guest_of};
use pengine::report::PendingState;
use pengine::{Cib, Snapshot};
use pengine_controller::core::{FORMER_REMOTES, RemoteState};

use super::super::corosync_check::quote;
use super::state::settings;

/// The ids of the sets that unmanage resources for a handover begin with this.
const HOLD: &str = "pengine-handover-";

/// The connected remote nodes of all kinds, each with the node that runs its connection.
pub(in crate::cluster) fn hosts(cib: &Cib) -> BTreeMap<String, String> {
    let remotes: BTreeSet<String> = configured_remotes(cib.root()).into_iter().map(|remote| remote.name).collect();
    if remotes.is_empty() {
        return BTreeMap::new();
    }
    let status = Snapshot::read(cib, &settings()).status();
    let connections = status.primitives_with_connections().into_iter().filter(|instance| remotes.contains(&instance.name));
    let connections = connections.filter(|instance| !instance.failed && instance.pending != Some(PendingState::Starting));
    connections.filter_map(|instance| Some((instance.name.clone(), instance.nodes.first()?.name.clone()))).collect()
}

/// Those of them that the next manager has not connected.
pub(super) fn missing(before: &Cib, present: &Cib) -> BTreeMap<String, String> {
    let connected = hosts(present);
    hosts(before).into_iter().filter(|(remote, _)| !connected.contains_key(remote)).collect()
}

/// What stands in the way of another manager.
pub(super) fn obstacles(cib: &Cib, is_for_pacemaker: bool) -> Vec<String> {
    let connected = hosts(cib);
    let of_node = |name: &str, is_guest: bool| {
        if !is_guest && !connected.contains_key(name) {
            Some(format!(
                "the remote node {name} is offline, so it would be fenced after the handover. Bring it online, or delete it"
            ))
        } else if is_for_pacemaker && RemoteState::of(cib, name).is_some_and(RemoteState::has_own_daemon) {
            Some(format!(
                "{name} runs pengine-remoted, whose tools don't work with Pacemaker. Replace it by pacemaker-remoted first"
            ))
        } else {
            None
        }
    };
    configured_remotes(cib.root()).iter().filter_map(|remote| of_node(&remote.name, remote.is_guest)).collect()
}

/// The commands that let the probes of `pengined` connect the nodes, and those that end this.
pub(super) fn by_probes(missing: &BTreeMap<String, String>) -> (Vec<String>, Vec<String>) {
    let mut by_host: BTreeMap<String, Vec<&str>> = BTreeMap::new();
    for (remote, host) in missing {
        by_host.entry(quote(host)).or_default().push(remote);
    }
    let attribute = |host: &str| format!("attrd_updater --node={host} --name={FORMER_REMOTES}");
    let begin = by_host.iter().map(|(host, remotes)| {
        format!("{} --update={} && crm_resource --refresh --node={host}", attribute(host), quote(&remotes.join(" ")))
    });
    (begin.collect(), by_host.keys().map(|host| format!("{} --delete", attribute(host))).collect())
}

/// An edit for `cibadmin --modify` that unmanages all resources but connections and launchers. Pacemaker connects nothing in
/// maintenance.
pub(super) fn holds(cib: &Cib) -> String {
    let connections: BTreeSet<String> = configured_remotes(cib.root()).into_iter().map(|remote| remote.name).collect();
    format!("<resources>{}</resources>", cib.section("resources").map(|all| holds_below(all, &connections)).unwrap_or_default())
}

/// Resources are nested at most three deep. Ids need no escaping.
fn holds_below(parent: ElementRef<'_>, connections: &BTreeSet<String>) -> String {
    let hold = |resource: ElementRef<'_>| {
        let (kind, id) = (resource.name(), resource.id()?);
        let inner = match kind {
            "primitive" if connections.contains(id) || guest_of(resource).is_some() => return None,
            "primitive" => format!(
                r#"<meta_attributes id="{HOLD}{id}" score="INFINITY"><nvpair id="{HOLD}{id}.off" name="is-managed" value="false"/></meta_attributes>"#
            ),
            "group" | "clone" | "bundle" => holds_below(resource, connections),
            _ => return None,
        };
        Some(format!(r#"<{kind} id="{id}">{inner}</{kind}>"#))
    };
    parent.children().filter_map(hold).collect()
}

pub(super) fn has_holds(cib: &Cib) -> bool {
    let mut elements = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    elements.any(|element| element.id().is_some_and(|id| id.starts_with(HOLD)))
}

/// The command that removes them.
pub(super) fn release_holds() -> String {
    format!(r#"cibadmin --delete-all --force --xpath "//meta_attributes[starts-with(@id,'{HOLD}')]""#)
}
