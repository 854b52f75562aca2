//! The state of the cluster for people.

use pengine::report::document::{self, PrimitiveStatus, Role};
use pengine::report::{Chunk, Page, PendingState, StatusOptions};
use pengine::{Snapshot, base_name};
use pengine_control::{ClusterStatus, Failure, NodeStatus, ResourceStatus};

use super::Overview;
use crate::core::members::restarts::returned_daemons;
use crate::verdict::{IssueKind, failures};

impl Overview<'_> {
    pub(crate) fn status(&self) -> ClusterStatus {
        let settings = self.context.engine_settings();
        let mut snapshot = Snapshot::read(self.context.document.cib(), &settings).with_all_failures();
        let status = self.status_without_text(&snapshot.status());
        ClusterStatus { text: self.text_of_status(&mut snapshot, "Cluster status"), ..status }
    }

    /// The state as the document has it.
    pub(crate) fn recorded_status(&self) -> document::ClusterStatus {
        Snapshot::read(self.context.document.cib(), &self.context.engine_settings()).with_all_failures().status()
    }

    pub(crate) fn status_without_text(&self, status: &document::ClusterStatus) -> ClusterStatus {
        let (failures, is_rediscovering) = (failures(status), self.is_rediscovering());
        let mut resources: Vec<ResourceStatus> =
            status.primitives().into_iter().flat_map(|primitive| self.resource_status(primitive)).collect();
        let returned = returned_daemons(self.context);
        for resource in resources.iter_mut().filter(|_| is_rediscovering) {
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
        ClusterStatus {
            local_node: self.context.settings.node.clone(),
            nodes: status.nodes.iter().map(|node| self.node_status(node)).collect(),
            resources,
            failures,
            have_quorum: self.context.members.online().quorum,
            transition: self.executor.status(self.context),
            version: self.context.document.version(),
            text: String::new(),
        }
    }

    /// The state as text, below a title.
    pub(in crate::core) fn status_text(&self, title: &str) -> String {
        let settings = self.context.engine_settings();
        self.text_of_status(&mut Snapshot::read(self.context.document.cib(), &settings).with_all_failures(), title)
    }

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

    fn node_status(&self, node: &document::NodeStatus) -> NodeStatus {
        let only_looks_lost = !node.online && self.only_looks_lost(&node.name);
        NodeStatus {
            name: node.name.clone(),
            // The scheduler takes a pending node for online and in standby.
            online: (node.online && !node.pending) || only_looks_lost,
            standby: node.standby && !node.pending,
            maintenance: node.maintenance,
            // Only the coordinator answers, so this node is it.
            dc: self.context.is_local(&node.name),
            unclean: node.unclean && !only_looks_lost,
        }
    }

    fn resource_status(&self, primitive: &PrimitiveStatus) -> Vec<ResourceStatus> {
        // The scheduler takes a pending start or promotion for done. Clients wait for the real role.
        let role = match primitive.pending {
            Some(PendingState::Starting) => Role::Stopped,
            Some(PendingState::Promoting) => Role::Unpromoted,
            _ => primitive.role,
        };
        let nodes = primitive.nodes.iter().map(|node| Some(node.name.clone()));
        let is_inactive = primitive.nodes.is_empty() || primitive.pending == Some(PendingState::Starting);
        let nodes: Vec<Option<String>> = if is_inactive { vec![None] } else { nodes.collect() };
        let on = |node: Option<String>| ResourceStatus {
            id: primitive.id.clone(),
            agent: primitive.agent.clone(),
            role: role.as_str().to_owned(),
            pending: self.pending(&primitive.name, node.as_deref()),
            node,
            managed: primitive.managed,
            failed: primitive.failed,
            blocked: primitive.blocked,
        };
        nodes.into_iter().map(on).collect()
    }

    /// What is being done with a resource, on a node or, without a node, anywhere.
    fn pending(&self, resource: &str, node: Option<&str>) -> Option<String> {
        let is_there = |at: &str| node.is_none_or(|node| node == at);
        let commands = self.context.commands.iter().filter(|command| is_there(command.place()));
        let mut tasks = commands.filter_map(|command| {
            let key = command.key();
            let task = key.strip_prefix(resource)?.strip_prefix('_')?.strip_suffix("_0")?;
            Some(match task {
                "start" => "starting",
                "stop" => "stopping",
                "promote" => "promoting",
                "demote" => "demoting",
                "monitor" => ResourceStatus::PROBING,
                _ => return None,
            })
        });
        tasks.next().map(str::to_owned)
    }
}
