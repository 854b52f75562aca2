//! The configured devices for one target, and the nodes that can call them.

use std::collections::{BTreeMap, BTreeSet};

use pengine::{FenceDevice, Snapshot};

use super::super::{Core, base_name};
use super::device::Device;
use super::self_reset::{AGENT, DEVICE};

/// The fence devices of a configuration, for one target.
#[derive(Debug)]
pub(super) struct Devices {
    target: String,
    /// All that are enabled, in the order of the configuration. Rules in their parameters are evaluated for no node.
    all: Vec<FenceDevice>,
    /// The devices that each node may call, by its name.
    by_caller: BTreeMap<String, Vec<FenceDevice>>,
    unfencing: BTreeSet<String>,
    /// The ids of the devices in each level of the target.
    pub(super) levels: Vec<Vec<String>>,
}

impl Core {
    pub(super) fn devices_for(&self, target: &str) -> Devices {
        let settings = self.engine_settings();
        let mut snapshot = Snapshot::read(self.document.cib(), &settings);
        let mut known = BTreeSet::new();
        let all =
            snapshot.fence_devices().into_iter().map(|device| FenceDevice { id: base_name(&device.id).to_owned(), ..device });
        Devices {
            target: target.to_owned(),
            all: all.filter(|device| known.insert(device.id.clone())).collect(),
            unfencing: snapshot.unfencing_devices().iter().map(|id| base_name(id).to_owned()).collect(),
            levels: snapshot.fencing_levels(target),
            by_caller: snapshot.fence_devices_by_user(),
        }
    }
}

impl Devices {
    /// The ids of the real devices that may serve the target, as far as their parameters tell.
    pub(super) fn candidates(&self) -> impl Iterator<Item = &str> {
        let variants = self.all.iter().chain(self.by_caller.values().flatten());
        let serving: BTreeSet<&str> = variants.filter(|device| self.is_served_by(device)).map(|device| &*device.id).collect();
        let real = self.all.iter().filter(|device| device.agent != AGENT);
        real.map(|device| device.id.as_str()).filter(move |id| serving.contains(id))
    }

    fn is_served_by(&self, device: &FenceDevice) -> bool {
        Device::for_node(device, &self.target).is_some()
    }

    /// A device as a node would call it. None if the node may not, or the device doesn't serve the target.
    pub(super) fn as_called_by(&self, id: &str, caller: &str) -> Option<Device<'_>> {
        Device::for_node(self.by_caller.get(caller)?.iter().find(|device| device.id == id)?, &self.target)
    }

    /// Why no node can call a device.
    pub(super) fn obstacle(&self, id: &str) -> String {
        if !self.all.iter().any(|device| device.id == id) {
            "there is no such device, or it is disabled".to_owned()
        } else if self.candidates().any(|candidate| candidate == id) {
            "no node that is there may use it".to_owned()
        } else {
            format!("it does not know {}", self.target)
        }
    }

    /// Whether the configuration says that a device unfences.
    pub(super) fn unfences(&self, id: &str) -> bool {
        self.unfencing.contains(id)
    }

    /// Whether a device in a level stands for the nodes' own watchdogs.
    pub(super) fn is_watchdog(&self, id: &str) -> bool {
        self.all.iter().find(|device| device.id == id).map_or(id == DEVICE, |device| device.agent == AGENT)
    }
}
