//! Collects what the page says about each service: where it is before and after the transition, and what is planned for it.

use std::collections::{BTreeMap, HashMap, HashSet};

use crate::analysis::outcome::{Effect, EffectKind};
use crate::report::document::{PlannedAction, PrimitiveStatus, ResourceAction, ResourceStatus, SimulationReport};

/// The state of a service on each node where it is active.
pub(super) type Places<'r> = BTreeMap<&'r str, &'static str>;

/// A service. Instances of an anonymous clone count as one.
#[derive(Default)]
pub(super) struct Service<'r> {
    pub(super) name: &'r str,
    /// The outermost group, clone or bundle that it belongs to.
    pub(super) collective: Option<&'r str>,
    /// The ids of its instances, and of the groups, clones and bundles around them.
    pub(super) ids: HashSet<&'r str>,
    pub(super) before: Places<'r>,
    pub(super) after: Places<'r>,
    /// Whether something keeps the cluster from acting on it.
    pub(super) restriction: Option<&'static str>,
    /// Whether the configuration wants it to run.
    wanted: bool,
    pub(super) actions: Vec<&'r ResourceAction>,
}

impl Service<'_> {
    pub(super) fn changes(&self) -> bool {
        !self.actions.is_empty() || self.before != self.after
    }

    /// What it lacks after the transition.
    pub(super) fn outage(&self) -> Option<Effect> {
        let is_down = self.wanted && self.after.values().all(|&state| state == FAILED);
        let kind = is_down.then_some(EffectKind::Down).or(self.loses_promotion().then_some(EffectKind::NoPrimary))?;
        Some(Effect { is_old: is_down, ..Effect::new(kind, self.name) })
    }

    /// Whether it was promoted somewhere, and should be, but no longer is.
    pub(super) fn loses_promotion(&self) -> bool {
        let promoted = |places: &Places<'_>| places.values().any(|&state| state == "Promoted");
        self.wanted && !self.after.is_empty() && promoted(&self.before) && !promoted(&self.after)
    }
}

/// The state of a service that failed, whatever its role is.
pub(super) const FAILED: &str = "Failed";

#[derive(Clone, Copy, PartialEq)]
enum Moment {
    Before,
    After,
}

#[derive(Default)]
struct Collector<'r> {
    services: Vec<Service<'r>>,
    by_name: HashMap<&'r str, usize>,
    /// The service of each instance.
    by_id: HashMap<&'r str, usize>,
}

/// Returns all services in the order of the configuration.
pub(super) fn collect(report: &SimulationReport) -> Vec<Service<'_>> {
    let mut collector = Collector::default();
    for (status, moment) in [(&report.current_status, Moment::Before), (&report.revised_status, Moment::After)] {
        for resource in status.iter().flat_map(|status| &status.resources) {
            collector.add(resource, &mut Vec::new(), moment);
        }
    }
    for action in report.actions.iter().flatten() {
        let PlannedAction::Resource(action) = action else { continue };
        // The status leaves out some resources, such as those that are removed. What is planned for them is shown anyway.
        let at = collector.by_id.get(action.resource.as_str()).copied();
        let at = at.unwrap_or_else(|| collector.named(&action.resource));
        collector.services[at].actions.push(action);
    }
    collector.services
}

impl<'r> Collector<'r> {
    fn named(&mut self, name: &'r str) -> usize {
        let services = &mut self.services;
        *self.by_name.entry(name).or_insert_with(|| {
            services.push(Service { name, ..Service::default() });
            services.len() - 1
        })
    }

    /// Adds a resource. `around` has the ids of what it belongs to.
    fn add(&mut self, resource: &'r ResourceStatus, around: &mut Vec<&'r str>, moment: Moment) {
        match resource {
            ResourceStatus::Primitive(primitive) => self.add_primitive(primitive, around, moment),
            ResourceStatus::Group(parts) | ResourceStatus::Clone(parts) => {
                around.push(&parts.id);
                parts.members.iter().for_each(|member| self.add(member, around, moment));
                around.pop();
            }
            ResourceStatus::Bundle(bundle) => {
                around.push(&bundle.id);
                let parts = bundle.replicas.iter().flat_map(|replica| &replica.resources);
                parts.for_each(|part| self.add(part, around, moment));
                around.pop();
            }
        }
    }

    fn add_primitive(&mut self, primitive: &'r PrimitiveStatus, around: &[&'r str], moment: Moment) {
        let at = self.named(&primitive.name);
        self.by_id.insert(&primitive.id, at);
        let service = &mut self.services[at];
        service.collective = around.first().copied();
        service.ids.extend(around);
        service.ids.insert(&primitive.id);
        service.restriction = service.restriction.or_else(|| restriction(primitive));
        let state = if primitive.failed { FAILED } else { primitive.role.as_str() };
        let places = if moment == Moment::Before { &mut service.before } else { &mut service.after };
        places.extend(primitive.nodes.iter().map(|node| (node.name.as_str(), state)));
        if moment == Moment::After {
            service.wanted |= !primitive.disabled && !primitive.orphaned;
        }
    }
}

fn restriction(primitive: &PrimitiveStatus) -> Option<&'static str> {
    match primitive {
        _ if primitive.maintenance => Some("maintenance"),
        _ if !primitive.managed => Some("unmanaged"),
        _ if primitive.blocked => Some("blocked"),
        _ if primitive.disabled => Some("disabled"),
        _ => None,
    }
}
