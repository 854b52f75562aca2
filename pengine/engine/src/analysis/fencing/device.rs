//! A device with the nodes that may call it (STON-15 to STON-17).

use std::collections::BTreeMap;
use std::sync::Arc;

use super::bans::{Ban, Locations};
use super::targets::Targets;
use crate::analysis::fence_devices::{FenceDevice, fence_device, may_use};
use crate::cib::NameValues;
use crate::model::{NodeId, ResourceId, SchedulerState, parameters};

/// An enabled device. A cloned device is one device, with the id of its primitive.
#[derive(Debug)]
pub(super) struct Device {
    /// The device with its rules evaluated for no node.
    pub(super) general: Targets,
    variants: Vec<Variant>,
    pub(super) bans: Vec<Ban>,
}

/// The device as some nodes call it. Rules can give each caller other parameters.
#[derive(Debug)]
struct Variant {
    targets: Targets,
    /// The positions of these nodes among the cluster nodes, in ascending order.
    callers: Vec<usize>,
}

impl Device {
    /// Reads a device from the instances of its primitive. The location constraints must be applied.
    pub(super) fn read(
        run: &mut SchedulerState<'_>,
        instances: &[ResourceId],
        members: &[NodeId],
        locations: &Locations,
    ) -> Option<Self> {
        let first = *instances.first()?;
        let active = instances.iter().flat_map(|&id| run[id].active_on.iter());
        let active_on = active.map(|&node| run[node].name.clone()).collect();
        let general = FenceDevice { id: run[first].xml_id.clone(), active_on, ..fence_device(run, first) };

        // Without rules all nodes share their parameters, so these are copied only once.
        let mut neighbours: Vec<(Arc<NameValues>, Vec<usize>)> = Vec::new();
        let mut bans = Vec::new();
        for (position, &node) in members.iter().enumerate() {
            let Some(&id) = instances.iter().find(|&&id| may_use(&run.cluster, id, node)) else {
                bans.extend(locations.ban(&run.cluster, first, (position, node)));
                continue;
            };
            let values = parameters(run, id, Some(node));
            match neighbours.last_mut() {
                Some((shared, callers)) if Arc::ptr_eq(shared, &values) => callers.push(position),
                _ => neighbours.push((values, vec![position])),
            }
        }
        let mut callers_by_parameters: BTreeMap<BTreeMap<String, String>, Vec<usize>> = BTreeMap::new();
        for (values, callers) in neighbours {
            let parameters = values.iter().map(|(name, value)| (name.to_string(), value.to_string())).collect();
            callers_by_parameters.entry(parameters).or_default().extend(callers);
        }
        let variant =
            |(parameters, callers)| Variant { targets: Targets::of(FenceDevice { parameters, ..general.clone() }), callers };
        let variants = callers_by_parameters.into_iter().map(variant).collect();
        Some(Self { general: Targets::of(general), variants, bans })
    }

    pub(super) fn id(&self) -> &str {
        &self.general.device.id
    }

    pub(super) fn is_watchdog(&self) -> bool {
        self.general.device.agent == super::WATCHDOG_AGENT
    }

    /// Whether it may serve a target with any of its parameters.
    pub(super) fn may_serve(&self, target: &str) -> bool {
        self.general.may_serve(target) || self.variants.iter().any(|variant| variant.targets.may_serve(target))
    }

    /// The device as a node calls it. `None` if the node may not.
    pub(super) fn called_by(&self, caller: usize) -> Option<&Targets> {
        self.variants.iter().find(|variant| variant.callers.binary_search(&caller).is_ok()).map(|variant| &variant.targets)
    }
}
