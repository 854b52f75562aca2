//! Changes of the cluster that keep several of its parts consistent.

use smol_str::SmolStr;

use crate::model::{Cluster, ResourceId};

impl Cluster {
    /// Sorts a clone's instances by number.
    pub fn sort_instances(&mut self, clone: ResourceId) {
        if self[clone].clone_config().is_some_and(|config| !config.in_order) {
            let mut instances = self[clone].children.clone();
            instances.sort_by_cached_key(|&instance| self.instance_number(instance));
            self.set_instances(clone, instances, true);
        }
    }

    /// Sets the order of a clone's instances, which need not be that of their numbers.
    pub fn reorder_instances(&mut self, clone: ResourceId, instances: Vec<ResourceId>) {
        self.set_instances(clone, instances, false);
    }

    fn set_instances(&mut self, clone: ResourceId, instances: Vec<ResourceId>, in_order: bool) {
        self[clone].children = instances;
        if let Some(config) = self[clone].clone_config_mut() {
            config.in_order = in_order;
        }
    }

    /// Makes `find` return the resource for its id.
    pub fn index_id(&mut self, resource: ResourceId) {
        self.index_name(self[resource].id.as_str().into(), resource);
    }

    /// Makes `find` return the resource for this name.
    fn index_name(&mut self, name: SmolStr, resource: ResourceId) {
        let entry = self.by_name.entry(name).or_default();
        if let Err(place) = entry.binary_search(&resource) {
            entry.insert(place, resource);
        }
    }

    /// Sets the name that the operation history has for a resource (HIST-20).
    pub fn set_history_name(&mut self, resource: ResourceId, name: Option<&str>) {
        if let Some(old) = self[resource].history_name.take()
            && old != self[resource].id
            && let Some(entry) = self.by_name.get_mut(old.as_str())
        {
            entry.retain(|&at| at != resource);
        }
        if let Some(name) = name {
            self[resource].history_name = Some(name.to_owned());
            self.index_name(name.into(), resource);
        }
    }

    /// Records a time at which decisions may change. Only the earliest one after `now` is kept (CIB-68).
    pub fn recheck_at(&mut self, time: i64) {
        if time > self.now && self.recheck_by.is_none_or(|known| time < known) {
            self.recheck_by = Some(time);
        }
    }
}
