//! Where services ran.

use std::collections::{BTreeMap, BTreeSet};

use pengine::history::{Cause, NodeChange, PlannedChange};
use pengine::report::document::{self, FailedAction, PlannedAction, Role};
use pengine_control::ClusterStatus;

use crate::links::service_id;

/// The nodes of a service, each with whether it is promoted there.
pub(crate) type Nodes = BTreeMap<String, bool>;
/// The nodes of each primitive. One that is stopped has none.
pub(crate) type Places = BTreeMap<String, Nodes>;

/// Where services run now.
pub(crate) fn present(status: &ClusterStatus) -> Places {
    let online: BTreeSet<&String> = status.nodes.iter().filter(|node| node.online).map(|node| &node.name).collect();
    let mut places = Places::new();
    for resource in &status.resources {
        let runs = !resource.failed && resource.role != Role::Stopped.as_str();
        let node = resource.node.clone().filter(|node| runs && online.contains(node));
        let nodes = places.entry(service_id(&resource.id).to_owned()).or_default();
        nodes.extend(node.map(|node| (node, resource.role == Role::Promoted.as_str())));
    }
    places
}

/// The service whose operation has failed.
pub(super) fn failed_service(failure: &FailedAction) -> &str {
    let suffix = format!("_{}_{}", failure.operation, failure.interval_ms);
    service_id(failure.key.strip_suffix(&suffix).unwrap_or(&failure.key))
}

/// What one input shows. That is the state before its decision.
#[derive(Debug)]
pub(super) struct Seen {
    places: Places,
    online: BTreeSet<String>,
    unmanaged: BTreeSet<String>,
    /// The unmanaged services that were left running on a node which has not reported since, each with that node.
    unseen: BTreeSet<(String, String)>,
}

impl Seen {
    pub(super) fn of(status: &document::ClusterStatus) -> Self {
        // The cluster takes a service for active where its start has failed, but it never ran there.
        let starts = status.failed_actions.iter().flatten().filter(|failure| failure.operation == "start");
        let failed_starts: BTreeSet<(&str, &str)> =
            starts.map(|failure| (failed_service(failure), failure.node.as_str())).collect();
        let mut places = Places::new();
        for primitive in status.primitives() {
            let service = service_id(&primitive.name);
            let nodes =
                primitive.nodes.iter().filter(|node| !(primitive.failed && failed_starts.contains(&(service, &node.name))));
            let nodes = nodes.map(|node| (node.name.clone(), primitive.role == Role::Promoted));
            places.entry(service.to_owned()).or_default().extend(nodes);
        }
        let unmanaged = status.primitives().into_iter().filter(|primitive| !primitive.managed);
        Self {
            places,
            online: status.nodes.iter().filter(|node| node.online).map(|node| node.name.clone()).collect(),
            unmanaged: unmanaged.map(|primitive| service_id(&primitive.name).to_owned()).collect(),
            unseen: BTreeSet::new(),
        }
    }

    /// Notes which services are out of sight. One stays so until a probe finds it, or until it is managed again.
    pub(super) fn follow(&mut self, earlier: &Self) {
        let known = earlier.places.iter().flat_map(|(service, nodes)| nodes.keys().map(move |node| (service, node)));
        let left = known.filter(|(_, node)| !self.online.contains(*node));
        let is_unseen = |(service, node): &(&String, &String)| {
            let is_found =
                self.online.contains(*node) && self.places.get(*service).is_some_and(|nodes| nodes.contains_key(*node));
            self.unmanaged.contains(*service) && !is_found
        };
        let unseen = left.chain(earlier.unseen.iter().map(|(service, node)| (service, node))).filter(is_unseen);
        self.unseen = unseen.map(|(service, node)| (service.clone(), node.clone())).collect();
    }

    /// Where services ran between an earlier input, which had this plan, and this one.
    ///
    /// Mostly this input shows it. But a cleanup or the end of a node erases what ran there. Then the earlier plan tells.
    pub(super) fn since(&self, earlier: &Self, plan: &[PlannedChange], causes: &[Cause]) -> Places {
        let erased = causes.iter().filter_map(|cause| match cause {
            Cause::Forgotten { node, .. }
            | Cause::Node { node, change: NodeChange::Joined | NodeChange::Left | NodeChange::Lost } => Some(node),
            _ => None,
        });
        let erased: BTreeSet<&String> = erased.filter(|node| earlier.online.contains(*node)).collect();
        let mut places = self.places.clone();
        for nodes in places.values_mut() {
            nodes.retain(|node, _| self.online.contains(node) || earlier.online.contains(node));
        }
        if !erased.is_empty() {
            for (service, planned) in earlier.after(plan) {
                let Some(nodes) = places.get_mut(&service) else { continue };
                for (node, is_promoted) in planned.into_iter().filter(|(node, _)| erased.contains(node)) {
                    nodes.entry(node).or_insert(is_promoted);
                }
            }
        }
        // Nobody knows whether these were running.
        for (service, _) in earlier.unseen.intersection(&self.unseen) {
            places.remove(service);
        }
        // A new service did not exist yet.
        places.retain(|service, nodes| !nodes.is_empty() || earlier.places.contains_key(service));
        places
    }

    /// The places when a plan is carried out.
    fn after(&self, plan: &[PlannedChange]) -> Places {
        let mut places = self.places.clone();
        let actions = || {
            plan.iter().filter_map(|change| match &change.action {
                PlannedAction::Resource(action) if !action.blocked => Some(action),
                _ => None,
            })
        };
        // One instance of a clone may go where another one leaves.
        for action in actions() {
            if let Some((nodes, origin)) = places.get_mut(service_id(&action.resource)).zip(action.origin.as_ref()) {
                nodes.remove(origin);
            }
        }
        for action in actions().filter(|action| action.next_role != Role::Stopped) {
            let node = action.destination.as_ref().or(action.origin.as_ref());
            if let Some((nodes, node)) = places.get_mut(service_id(&action.resource)).zip(node) {
                nodes.insert(node.clone(), action.next_role == Role::Promoted);
            }
        }
        places
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unmanaged_service_on_an_absent_node_is_not_shown_as_stopped() {
        // The records of the node may outlast it.
        for (is_managed, keeps_records) in [(false, false), (false, true), (true, false)] {
            let seen = |is_online: bool| Seen {
                places: [(
                    "web".to_owned(),
                    (is_online || keeps_records).then(|| ("bob".to_owned(), false)).into_iter().collect(),
                )]
                .into(),
                online: is_online.then(|| "bob".to_owned()).into_iter().collect(),
                unmanaged: (!is_managed).then(|| "web".to_owned()).into_iter().collect(),
                unseen: BTreeSet::new(),
            };
            let (mut gone, mut later) = (seen(false), seen(false));
            gone.follow(&seen(true));
            later.follow(&gone);
            assert_eq!(later.since(&gone, &[], &[]).get("web"), is_managed.then(Nodes::new).as_ref());
        }
    }
}
