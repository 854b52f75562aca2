//! The moments in which the document understates what runs, because a daemon or a remote connection has just come back.

use std::collections::BTreeSet;

use super::Overview;
use crate::core::RemoteState;

impl Overview<'_> {
    /// The nodes whose new daemons have yet to probe their connections. Until then the scheduler takes their remote nodes for lost, and
    /// their containers and virtual machines for failed.
    pub(super) fn returned_daemons(&self) -> BTreeSet<String> {
        let document = &self.context.document;
        let hosts = RemoteState::all(document.cib()).filter_map(|remote| {
            remote
                .host()
                .filter(|host| self.context.members.online().has(host) && document.history(host, remote.name()).is_none())
        });
        hosts.map(str::to_owned).collect()
    }

    /// Whether probes have yet to find the resources on a node whose daemon has returned, or on a remote node that is connected again.
    pub(super) fn is_rediscovering(&self) -> bool {
        let is_due = !self.returned_daemons().is_empty() || !self.context.shared.remotes.probing().is_empty();
        // Only the next decision ends these stages, and it may be far off.
        is_due && !self.executor.is_at_rest(self.context)
    }

    /// Whether a remote node only looks lost, because its connection is on a node whose daemon has yet to probe it.
    pub(super) fn only_looks_lost(&self, node: &str) -> bool {
        self.context.host_of(node).is_some_and(|host| self.returned_daemons().contains(host))
            && self.is_rediscovering()
            && !self.context.shared.fencing.is_fencing(node)
    }

    /// Whether a resource that is shown as stopped may be running.
    pub(super) fn is_probing(&self) -> bool {
        self.executor.is_probing(self.context) || self.is_rediscovering()
    }
}
