//! Completes the status of the CIB with what only the coordinator knows.

use pengine::careful::Policy;
use pengine::outcome::State;
use pengine::report::{Chunk, Page, StatusOptions, document};
use pengine::wanted::ConfigurationView;
use pengine::{Snapshot, base_name};
use pengine_control::{ClusterStatus, Failure, ResourceStatus};

use super::Overview;
use crate::core::command::Work;
use crate::verdict::{IssueKind, pending_word, status_of};

impl Overview<'_> {
    pub(crate) fn status(&self) -> ClusterStatus {
        let settings = self.context.engine_settings();
        let mut snapshot = Snapshot::read_under(self.context.document.cib(), &settings, Policy::Careful).with_all_failures();
        let status = self.status_without_text(&snapshot.status());
        ClusterStatus { text: self.text_of_status(&mut snapshot, "Cluster status"), ..status }
    }

    /// The status, the state and the configuration that a forecast compares, from one reading of the document.
    pub(in crate::core) fn status_for_forecast(&self) -> (ClusterStatus, State, ConfigurationView) {
        let settings = self.context.engine_settings();
        let snapshot = Snapshot::read_under(self.context.document.cib(), &settings, Policy::Careful);
        let (state, mut snapshot) = (State::of_snapshot(&snapshot), snapshot.with_all_failures());
        let status = self.status_without_text(&snapshot.status());
        let text = self.text_of_status(&mut snapshot, "Current cluster status");
        (ClusterStatus { text, ..status }, state, ConfigurationView::of_snapshot(snapshot))
    }

    pub(crate) fn status_without_text(&self, read: &document::ClusterStatus) -> ClusterStatus {
        let mut status = ClusterStatus {
            local_node: self.context.settings.node.clone(),
            have_quorum: self.context.members.online().quorum,
            transition: self.executor.status(self.context),
            ..status_of(self.context.document.cib(), read)
        };
        for node in &mut status.nodes {
            // Only the coordinator answers, so this node is it.
            node.dc = self.context.is_local(&node.name);
            if !node.online && self.only_looks_lost(&node.name) {
                (node.online, node.unclean) = (true, false);
            }
        }
        for resource in &mut status.resources {
            resource.pending = self.pending(resource).map(str::to_owned).or(resource.pending.take());
        }
        if self.is_rediscovering() {
            self.doubt_failures(&mut status);
        }
        status
    }

    /// Until the probes have ended, only a failed operation shows that a resource has failed.
    fn doubt_failures(&self, ClusterStatus { resources, failures, .. }: &mut ClusterStatus) {
        let returned = self.returned_daemons();
        for resource in resources {
            match resource.node.as_deref() {
                None => {
                    resource.failed = false;
                    resource.pending.get_or_insert_with(|| ResourceStatus::PROBING.to_owned());
                }
                // The scheduler takes all in a guest that looks lost for failed, and its container or virtual machine, too.
                Some(node) if self.only_looks_lost(node) || returned.contains(node) => {
                    let is_own =
                        |failure: &Failure| failure.node == node && base_name(&failure.resource) == base_name(&resource.id);
                    resource.failed &= failures.iter().any(is_own);
                }
                Some(_) => {}
            }
        }
    }

    /// The state as text, below a title.
    fn text_of_status(&self, snapshot: &mut Snapshot<'_>, title: &str) -> String {
        let mut page = Page::doubting_lost_nodes();
        snapshot.write_status(&mut page, title, StatusOptions { pending: true, attributes: false, failures: false });
        let texts = page.finish().into_iter().filter_map(|chunk| match chunk {
            Chunk::Out(text) => Some(text),
            Chunk::Err(_) => None,
        });
        self.probing_note().into_iter().chain(texts).collect()
    }

    /// A resource without a history is shown as stopped, though it may run.
    fn probing_note(&self) -> Option<String> {
        self.is_probing().then(|| format!("Note: {}.\n\n", IssueKind::Probing))
    }

    /// What is being done with a resource on its node or, if it has none, anywhere. The CIB has no record of a probe that runs.
    fn pending(&self, resource: &ResourceStatus) -> Option<&'static str> {
        let is_there = |at: &str| resource.node.as_ref().is_none_or(|node| node == at);
        self.context.commands.iter().filter(|command| is_there(command.place())).find_map(|command| {
            let Work::Operation(operation) = &command.work else { return None };
            // The instances of an anonymous clone have no numbers in operations.
            let is_own = [&resource.id, base_name(&resource.id)].contains(&&*operation.resource);
            let is_of_other = resource.node.is_none()
                && resource.id != operation.resource
                && !["start", "monitor"].contains(&&*operation.action);
            pending_word(&operation.action).filter(|_| is_own && !is_of_other && operation.interval_ms == 0)
        })
    }
}
