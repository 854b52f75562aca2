//! Remote, guest and bundle nodes (chapter 19). They have histories and attributes like other nodes, but no vote. The cluster node
//! that runs their connection, the host, carries out their operations.

pub(super) mod channel;
pub(super) mod connections;
pub(super) mod fenced_elsewhere;
pub(super) mod paused_guests;
pub(super) mod planning;
pub(super) mod reconnection;
pub(super) mod removal;
pub(super) mod silent_guests;
pub(super) mod state;
pub(super) mod stranded_guests;

use pengine::careful::Idleness;
use pengine::record::ConfiguredRemote;

use super::attributes::drop_hidden_attributes;
use super::context::Context;
use super::executor::failure_counts::clear_fail_counts;
use super::shared::{RemotesChange, SharedChange};
use super::status_change::StatusChange;
use super::unsupported::Unsupported;
use super::{StateChange, base_name};
use connections::close;
use state::{RemoteChange, RemoteState};

impl Context {
    /// Whether a node is a remote, guest or bundle node.
    pub fn is_remote(&self, node: &str) -> bool {
        !self.members.online().has(node) && (self.document.defines_remote(node) || self.remote(node).is_some())
    }

    pub fn remote(&self, node: &str) -> Option<RemoteState<'_>> {
        RemoteState::of(self.document.cib(), node)
    }

    /// The online cluster node that is connected to a remote node.
    pub fn host_of(&self, node: &str) -> Option<&str> {
        self.remote(node)?.host().filter(|host| self.members.online().has(host))
    }

    /// Whether operations can run on a node of any kind.
    pub fn is_online(&self, node: &str) -> bool {
        self.members.online().has(node) || self.host_of(node).is_some()
    }

    /// The names of all such nodes.
    pub fn online_nodes(&self) -> impl Iterator<Item = &str> {
        let is_connected = |remote: &RemoteState<'_>| remote.host().is_some_and(|host| self.members.online().has(host));
        let remotes = RemoteState::all(self.document.cib()).filter(is_connected).map(RemoteState::name);
        self.members.online().members.iter().map(|member| member.name.as_str()).chain(remotes)
    }

    /// The resources that this cluster can't run, because one of its daemons doesn't know remote nodes.
    pub fn unsupported(&self) -> &[Unsupported] {
        if self.members.lack_remotes() { self.document.unsupported() } else { &[] }
    }

    fn change_remote(&mut self, node: &str, change: RemoteChange) {
        // Otherwise the history would show this with the next transition, as if it were a cause of that.
        if matches!(change, RemoteChange::Fenced { .. } | RemoteChange::Down { .. }) {
            self.journal.note_event();
        }
        self.share(SharedChange::Status(StatusChange::Remote { node: node.to_owned(), change }));
    }
}

/// Records that nothing runs on a remote node any more, because it or the machine below it was fenced (REMOTE-35, REMOTE-39).
pub(super) fn mark_fenced(context: &mut Context, node: &str) {
    // A machine that loses power closes no channel.
    // After a failure in the middle of a move, the target may connect to the next boot. The source must have stopped by then, or the node
    // would be fenced for the same failure again (STON-2).
    let source = || context.shared.migrations.get(node).map(|migration| migration.source.as_str());
    if let Some(host) = context.host_of(node).or_else(source).filter(|host| context.is_online(host)).map(str::to_owned) {
        close(context, node, &host);
    }
    drop_hidden_attributes(context, node);
    context.change_remote(node, RemoteChange::Fenced { at: context.now.epoch_s });
    context.share(SharedChange::Remotes(RemotesChange::Forgotten { node: node.to_owned() }));
    context.change_state(StateChange::Fenced { node: node.to_owned() });
}

/// Forgets what ran in the guest of a launcher that has just stopped. The scheduler plans no stop for unmanaged resources there, and
/// would go on taking them for active (REMOTE-39).
fn end_unmanaged_guest(context: &mut Context, launcher: &str, node: &str) {
    let is_meant = |guest: &RemoteState<'_>| guest.launcher() == Some(launcher) && guest.host().is_none();
    let Some(state) = RemoteState::all(context.document.cib()).find(is_meant) else { return };
    // A transient attribute for maintenance has ended with the connection, so its resources no longer look unmanaged.
    let (guest, was_in_maintenance) = (state.name().to_owned(), state.is_in_maintenance());
    let active = context.active_in(context.document.cib());
    let is_left = active
        .iter()
        .any(|instance| (was_in_maintenance || !instance.managed) && instance.nodes.iter().any(|place| place.name == guest));
    // After a live migration, the launcher runs on another node.
    if is_left && guests_on(context, node).contains(&guest) {
        mark_fenced(context, &guest);
        context.request_decision(&format!("{guest} was stopped with unmanaged resources in it"));
    }
}

/// The guest and bundle nodes whose launchers run on a node, and nowhere else.
pub(super) fn guests_on(context: &Context, node: &str) -> Vec<String> {
    let guests: Vec<RemoteState<'_>> =
        RemoteState::all(context.document.cib()).filter(|remote| remote.launcher().is_some()).collect();
    if guests.is_empty() {
        return Vec::new();
    }
    let active = context.active_in(context.document.cib());
    let only_there = active.iter().filter(|instance| instance.nodes.iter().all(|place| place.name == node));
    let launchers: Vec<&str> = only_there.map(|instance| base_name(&instance.name)).collect();
    let is_there = |guest: &RemoteState<'_>| guest.launcher().is_some_and(|launcher| launchers.contains(&launcher));
    guests.into_iter().filter(is_there).map(|guest| guest.name().to_owned()).collect()
}

/// Records which remote nodes the scheduler has in maintenance (REMOTE-43).
pub(super) fn record_maintenance(context: &mut Context, nodes: &[(String, bool)]) {
    for (node, is_on) in nodes {
        // A new state would make the scheduler take a node for known that was never reached.
        if context.remote(node).is_some() {
            context.change_remote(node, RemoteChange::Maintenance(*is_on));
        }
    }
}

/// A remote node that an administrator adds to a running cluster has never run its services, so it needs no fencing (NODE-2).
pub(super) fn note_added(context: &mut Context, before: &[ConfiguredRemote]) {
    let is_new =
        |remote: &&ConfiguredRemote| !remote.is_guest && !before.contains(remote) && context.remote(&remote.name).is_none();
    let added = context.document.remotes().iter().filter(|_| !context.members.lack_remotes()).filter(is_new);
    for node in added.map(|remote| remote.name.clone()).collect::<Vec<_>>() {
        context.change_remote(&node, RemoteChange::Down { idleness: Some(Idleness::New) });
    }
}

/// Forgets the remote nodes that are neither configured nor connected any more (NODE-41).
pub(super) fn forget_removed(context: &mut Context) {
    let is_removed = |remote: &RemoteState<'_>| remote.host().is_none() && !context.document.defines_remote(remote.name());
    let removed = RemoteState::all(context.document.cib()).filter(is_removed).filter(|remote| !remote.is_up());
    for node in removed.map(|remote| remote.name().to_owned()).collect::<Vec<_>>() {
        clear_fail_counts(context, &node, None);
        // For a history of its connection, the scheduler would make up a node that nobody has seen, and fence it.
        let hosts = context.document.histories().filter(|(_, history)| history.id() == Some(&node));
        for host in hosts.map(|(host, _)| host.to_owned()).collect::<Vec<_>>() {
            context.change_state(StateChange::HistoriesRemoved { node: host, names: vec![node.clone()] });
        }
        context.share(SharedChange::Remotes(RemotesChange::Forgotten { node: node.clone() }));
        context.share(SharedChange::Status(StatusChange::NodeRemoved { node }));
    }
}
