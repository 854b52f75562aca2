//! Whether a load balancer may send the clients of a resource to this node (NODE-74).

use std::collections::BTreeSet;

use pengine::careful::Policy;
use pengine::cib::edit::is_resource;
use pengine::cib::{ElementRef, parse_integer};
use pengine::report::document::Role;
use pengine::{Settings, Snapshot, base_name};

use super::Worker;
use crate::core::{CallEnd, CallResult, Operation};
use crate::core::{Document, Now, ReportSource, Work};

/// What clients need of a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Service {
    /// A primitive, or a group or clone, which stands for all its primitives.
    pub resource: String,
    pub role: ServiceRole,
}

/// The role in which clients need a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServiceRole {
    Any,
    Primary,
    /// Unpromoted, with a positive promotion score. Agents withdraw that from a replica that is out of date.
    Replica,
}

/// Why a node must get no clients.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum Unavailable {
    #[error("there is no such resource")]
    Unknown,
    #[error("this node has no quorum, is cut off, or has to be fenced")]
    Unsure,
    #[error("another node is lost and not fenced yet, so it may be taking over")]
    Contested,
    #[error("a fenced node may still be answering for the resource")]
    TakingOver,
    /// The answer will be known in a moment.
    #[error("the other nodes have yet to confirm that this one is connected")]
    Unconfirmed,
    #[error("the resource is being stopped or demoted on this node")]
    Leaving,
    #[error("the resource has failed on this node")]
    Failed,
    #[error("the resource doesn't run on this node")]
    Inactive,
    #[error("the resource is not promoted on this node")]
    Replica,
    #[error("the resource is promoted on this node")]
    Primary,
    #[error("the replica on this node has no positive promotion score, so it may be out of date")]
    Outdated,
}

impl Worker {
    /// Judges by the node's copy of the document, and by what only the worker knows so far. Returns the primitives of the service.
    ///
    /// # Errors
    ///
    /// The reason why the node doesn't provide the service.
    pub fn serves(&self, service: &Service, document: &Document, now: Now) -> Result<BTreeSet<String>, Unavailable> {
        let cib = document.cib();
        let mut all = cib.resources().into_iter().flat_map(ElementRef::descendants);
        let resource = all.find(|at| is_resource(at.name()) && at.id() == Some(&service.resource));
        let parts = resource.into_iter().flat_map(ElementRef::descendants).filter(|part| part.name() == "primitive");
        let primitives: BTreeSet<&str> = parts.filter_map(ElementRef::id).collect();
        if primitives.is_empty() {
            return Err(Unavailable::Unknown);
        }
        if cib.root().attr("have-quorum") != Some("1") && !document.has_quorum_policy(&["ignore"]) {
            return Err(Unavailable::Unsure);
        }
        self.check_own_work(&primitives, service.role)?;
        let (part, settings) =
            (document.part_with(&primitives, cib, crate::core::Nodes::All), Settings { now: now.epoch_s, ..Settings::default() });
        let status = Snapshot::read_under(part.as_ref().unwrap_or(cib), &settings, Policy::Careful).status();
        if !status.nodes.iter().any(|node| node.name == self.node && node.online && !node.unclean) {
            return Err(Unavailable::Unsure);
        }
        let mut here = status.primitives();
        here.retain(|instance| instance.nodes.iter().any(|node| node.name == self.node));
        for &primitive in &primitives {
            let role = match here.iter().find(|at| base_name(&at.name) == primitive) {
                Some(instance) if instance.failed => return Err(Unavailable::Failed),
                Some(instance) => instance.role,
                None => self.role_until_probe(primitive, document).ok_or(Unavailable::Inactive)?,
            };
            match (service.role, role == Role::Promoted) {
                (ServiceRole::Primary, false) => return Err(Unavailable::Replica),
                (ServiceRole::Replica, true) => return Err(Unavailable::Primary),
                _ => {}
            }
        }
        if service.role == ServiceRole::Replica {
            let attributes =
                status.node_attributes.iter().flatten().filter(|own| own.node == self.node).flat_map(|own| &own.attributes);
            let mut scores =
                attributes.filter(|at| at.name.strip_prefix("master-").is_some_and(|id| primitives.contains(base_name(id))));
            if !scores.any(|score| parse_integer(&score.value).is_some_and(|score| score > 0)) {
                return Err(Unavailable::Outdated);
            }
        }
        Ok(primitives.into_iter().map(str::to_owned).collect())
    }

    /// The last role of a primitive whose history was dropped. The cluster starts it nowhere else before the probe here has ended.
    fn role_until_probe(&self, primitive: &str, document: &Document) -> Option<Role> {
        let mut instances = self.roles.iter().filter(|(instance, _)| base_name(instance) == primitive);
        instances.find(|(instance, _)| document.history(&self.node, instance).is_none()).map(|(_, &role)| role)
    }

    /// Follows the roles of the healthy instances by the results of their agents.
    pub(super) fn note_role(&mut self, operation: &Operation, result: &CallResult) {
        if result.end == CallEnd::Cancelled || operation.action == "notify" {
            return;
        }
        let role = match (operation.action.as_str(), result.exit_status) {
            _ if operation.is_failure(result) => None,
            ("promote", _) | ("monitor" | "status", 8 | 191) => Some(Role::Promoted),
            ("start" | "demote" | "migrate_from", _) | ("monitor" | "status", 0 | 190) => Some(Role::Started),
            ("stop" | "migrate_to" | "monitor" | "status", _) => None,
            _ => return,
        };
        match role {
            Some(role) => self.roles.insert(operation.resource.clone(), role),
            None => self.roles.remove(&operation.resource),
        };
    }

    /// The document shows a stop or a failure only later, and takes a start or a promotion for done as soon as it begins.
    fn check_own_work(&self, primitives: &BTreeSet<&str>, role: ServiceRole) -> Result<(), Unavailable> {
        for command in self.open_commands() {
            let Work::Operation(operation) = &command.work else { continue };
            match operation.action.as_str() {
                _ if !primitives.contains(base_name(&operation.resource)) => {}
                "stop" | "demote" => return Err(Unavailable::Leaving),
                "start" | "migrate_from" => return Err(Unavailable::Inactive),
                "promote" if role == ServiceRole::Primary => return Err(Unavailable::Replica),
                "promote" if role == ServiceRole::Replica => return Err(Unavailable::Primary),
                _ => {}
            }
        }
        for report in self.unconfirmed_reports() {
            if let ReportSource::Recurring { operation, .. } = &report.source
                && primitives.contains(base_name(&operation.resource))
                && operation.is_failure(&report.result)
            {
                return Err(Unavailable::Failed);
            }
        }
        Ok(())
    }
}
