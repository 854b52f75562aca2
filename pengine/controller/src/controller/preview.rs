//! Tries a change on a copy of the controller.

use std::collections::{BTreeMap, BTreeSet};

use pengine::NodeState;
use pengine::transition::Work;
use pengine::wanted::ConfigurationView;
use serde::{Deserialize, Serialize};

use super::clients::own_call;
use super::{Change, Controller, Error, State, Status};
use crate::core::{Rehearsal, base_name};

/// What a change leads to if all its jobs succeed, and nothing else happens. Promotion scores stay as they are.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Preview {
    /// The work that is still to come, in a possible order, without monitors.
    pub work: Vec<Work>,
    /// The state after that.
    pub status: Status,
    /// The nodes that get more than their capacities meanwhile, because of [`Self::swapping`].
    pub overcommitted: Vec<Overcommitment>,
    /// The resources that swap their nodes by live migration without waiting for each other, because no third node has room. Meanwhile
    /// a node may be overcommitted, or have resources that must stay apart. To avoid that, stop one of them first.
    #[serde(default)]
    pub swapping: Vec<String>,
}

/// A node that has too little of a capacity for a while.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Overcommitment {
    /// The node.
    pub node: String,
    /// The name of the capacity.
    pub capacity: String,
    /// How much of it the node has.
    pub total: u64,
    /// The most that resources need at once.
    pub needed: u64,
}

impl Controller {
    /// Makes a change on a copy of the controller, and runs that until it has settled.
    ///
    /// # Errors
    ///
    /// The controller would refuse the change, at once or later.
    pub fn preview(&self, change: &Change) -> Result<Preview, Error> {
        let origin = &self.state.core;
        let rehearsal = if change.has_steps() {
            let mut changed = self.state.clone();
            changed.apply(change.clone())?;
            let mut rehearsal = Rehearsal::for_embedder(&changed.core, origin);
            rehearsal.settle().map(|()| rehearsal)
        } else {
            let call = own_call(self.state.ask_for(change.clone())?);
            let mut rehearsal = Rehearsal::for_embedder(origin, origin);
            rehearsal.call(call).map(|()| rehearsal)
        };
        let Rehearsal { core, work, swapping, .. } = rehearsal.map_err(Error::of)?;
        let status = Status::of(&core);
        Ok(Preview { overcommitted: overcommitted(&work, &status), swapping: swapping.into_iter().collect(), status, work })
    }
}

impl State {
    /// Fails if a changed copy ends without a resource or a replica that runs now and would go on running, unless that is removed or told
    /// to stop.
    pub(super) fn check_nothing_stops(&self, changed: &Self) -> Result<(), Error> {
        let end_of = |state: &Self| {
            let mut rehearsal = Rehearsal::for_embedder(&state.core, &self.core);
            rehearsal.settle().map(|()| rehearsal.core).map_err(Error::of)
        };
        let (now, end) = (Status::of(&self.core), end_of(changed)?);
        let view = ConfigurationView::of(end.document().cib(), &end.engine_settings());
        let mut stopped = losers(&now, &Status::of(&end));
        stopped.retain(|name| view.primitives().contains_key(name) && !view.is_told_to_stop(name));
        if !stopped.is_empty() {
            stopped = &stopped & &losers(&Status::of(&end_of(self)?), &Status::of(&end));
        }
        if stopped.is_empty() { Ok(()) } else { Err(Error::WouldStop(stopped.into_iter().collect())) }
    }
}

/// The resources that no longer run, and those that lack a replica because it has lost its room on a node that is still in use.
fn losers(before: &Status, after: &Status) -> BTreeSet<String> {
    let in_use = after.nodes.iter().filter(|node| node.state == NodeState::Online && !node.standby);
    let in_use = BTreeSet::from_iter(in_use.map(|node| &node.name));
    let resources = BTreeMap::from_iter(after.resources.iter().map(|resource| (&resource.name, resource)));
    let mut found = BTreeSet::new();
    for old in before.resources.iter().filter(|old| !old.instances.is_empty()) {
        let has_lost = resources.get(&old.name).is_none_or(|new| {
            let could_stay = old.instances.iter().filter(|instance| in_use.contains(&instance.node)).count();
            let due = new.wanted_instances.map_or(could_stay, |wanted| could_stay.min(wanted as usize));
            new.instances.is_empty() || !new.needs.is_empty() && new.instances.len() < due
        });
        found.extend(has_lost.then(|| old.name.clone()));
    }
    found
}

/// Follows the work back from the state after it.
fn overcommitted(work: &[Work], after: &Status) -> Vec<Overcommitment> {
    let needs: BTreeMap<&str, _> = after.resources.iter().map(|resource| (resource.name.as_str(), &resource.needs)).collect();
    let mut found = Vec::new();
    for (node, (name, capacity)) in after.nodes.iter().flat_map(|node| node.capacities.iter().map(move |each| (node, each))) {
        let need = |resource: &str| needs.get(base_name(resource)).and_then(|needs| needs.get(name)).copied().unwrap_or(0);
        let (mut used, mut needed, mut stopped) = (capacity.used, 0, BTreeSet::new());
        for step in work.iter().rev() {
            match step {
                Work::Start { resource, node: place, .. } | Work::MigrateTo { resource, target: place, .. }
                    if *place == node.name =>
                {
                    stopped.remove(resource);
                    (needed, used) = (needed.max(if need(resource) > 0 { used } else { 0 }), used.saturating_sub(need(resource)));
                }
                Work::Stop { resource, node: place, .. } if *place == node.name && stopped.insert(resource) => {
                    used += need(resource)
                }
                _ => {}
            }
        }
        let total = capacity.total;
        found.extend((needed > total).then(|| Overcommitment { node: node.name.clone(), capacity: name.clone(), total, needed }));
    }
    found
}
