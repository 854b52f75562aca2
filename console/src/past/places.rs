//! Where services ran.

use std::collections::{BTreeMap, BTreeSet};

use pengine::history::{Cause, NodeChange, PlannedChange};
use pengine::report::document::{FailedAction, PlannedAction, Role};
use pengine_control::{ClusterStatus, ResourceStatus};

use crate::links::service_id;

/// What a service does on a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Presence {
    Running,
    Promoted,
    /// The node is lost and not fenced.
    Unknown,
}

impl Presence {
    fn known(is_promoted: bool) -> Self {
        if is_promoted { Self::Promoted } else { Self::Running }
    }
}

/// The nodes of a service.
pub(crate) type Nodes = BTreeMap<String, Presence>;
/// The nodes of each primitive. One that is stopped has none.
pub(crate) type Places = BTreeMap<String, Nodes>;

/// Where services run now.
pub(crate) fn present(status: &ClusterStatus) -> Places {
    let online = online_nodes(status);
    places(status, |resource, node| match status.is_unknown(resource) {
        true => Some(Presence::Unknown),
        false => (!resource.failed && online.contains(node)).then(|| last_known(resource)),
    })
}

fn online_nodes(status: &ClusterStatus) -> BTreeSet<String> {
    status.nodes.iter().filter(|node| node.online).map(|node| node.name.clone()).collect()
}

fn last_known(resource: &ResourceStatus) -> Presence {
    Presence::known(resource.role == Role::Promoted.as_str())
}

fn places(status: &ClusterStatus, presence: impl Fn(&ResourceStatus, &str) -> Option<Presence>) -> Places {
    let mut places = Places::new();
    for resource in &status.resources {
        let place = resource.node.as_ref().and_then(|node| Some((node.clone(), presence(resource, node)?)));
        places.entry(service_id(&resource.id).to_owned()).or_default().extend(place);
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
    /// The last that was known, also of lost nodes and failed services.
    places: Places,
    /// The services on nodes that are lost and not fenced.
    unknown: Places,
    online: BTreeSet<String>,
    unmanaged: BTreeSet<String>,
    /// The unmanaged services that were left running on a node which has not reported since, each with that node.
    unseen: BTreeSet<(String, String)>,
}

impl Seen {
    pub(super) fn of(status: &ClusterStatus) -> Self {
        // The cluster takes a service for active where its start has failed, but it never ran there.
        let starts = status.failures.iter().filter(|failure| failure.operation == "start");
        let failed_starts: BTreeSet<(&str, &str)> =
            starts.map(|failure| (service_id(&failure.resource), &*failure.node)).collect();
        let never_ran =
            |resource: &ResourceStatus, node: &str| resource.failed && failed_starts.contains(&(service_id(&resource.id), node));
        let unmanaged = status.resources.iter().filter(|resource| !resource.managed);
        Self {
            places: places(status, |resource, node| (!never_ran(resource, node)).then(|| last_known(resource))),
            unknown: places(status, |resource, _| status.is_unknown(resource).then_some(Presence::Unknown)),
            online: online_nodes(status),
            unmanaged: unmanaged.map(|resource| service_id(&resource.id).to_owned()).collect(),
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
            // A plan that waits for a fencing has done nothing yet.
            let is_known = |service: &String| self.unknown.get(service).is_none_or(Nodes::is_empty);
            for (service, planned) in earlier.after(plan).into_iter().filter(|(service, _)| is_known(service)) {
                let Some(nodes) = places.get_mut(&service) else { continue };
                for (node, presence) in planned.into_iter().filter(|(node, _)| erased.contains(node)) {
                    nodes.entry(node).or_insert(presence);
                }
            }
        }
        // A fencing at the end of this time doesn't tell what ran before it.
        for (service, nodes) in &mut places {
            let is_taken_over = !nodes.is_empty() && self.unknown.get(service).is_none_or(Nodes::is_empty);
            nodes.extend(earlier.unknown.get(service).filter(|_| !is_taken_over).cloned().unwrap_or_default());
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
                nodes.insert(node.clone(), Presence::known(action.next_role == Role::Promoted));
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
                    (is_online || keeps_records).then(|| ("bob".to_owned(), Presence::Running)).into_iter().collect(),
                )]
                .into(),
                unknown: Places::new(),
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
