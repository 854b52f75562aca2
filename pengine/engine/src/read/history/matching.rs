//! Finds the resource that a history belongs to (HIST sections 3 and 4).

use crate::cib::ElementRef;
use crate::model::{NodeId, ResourceId, SchedulerState};
use crate::read::resources::clone::add_instance;

/// Returns the configured primitive that a history belongs to, and records the history's name for it. If all instances of an
/// anonymous clone are in use, this adds one (HIST-13 to HIST-20).
pub(super) fn attach_history(run: &mut SchedulerState<'_>, node: NodeId, name: &str) -> Option<ResourceId> {
    let base = base_name(name);
    let found = match run.cluster.find(name) {
        Some(found) => found,
        None => run.cluster.find(&format!("{base}:0")).filter(|&instance| !run[instance].unique)?,
    };
    if !run[found].is_primitive() {
        return None;
    }
    let top = run.cluster.top_of(found);
    let resource = if !run.cluster.is_anonymous_clone(top) {
        found
    } else if let Some(bundle) = run[top].parent {
        let mut replicas = run[bundle].bundle()?.replicas.iter();
        replicas.find(|replica| replica.node == Some(node))?.child?
    } else {
        choose_or_add_instance(run, top, base, node)?
    };
    if run[resource].id != name && run[resource].history_name.as_deref() != Some(name) {
        run.cluster.set_history_name(resource, Some(name));
    }
    Some(resource)
}

/// Removes an instance number from a name: `a:1` becomes `a`, but `a:b` and `a:` stay (RSC-121).
pub fn base_name(name: &str) -> &str {
    let digits = name.bytes().rev().take_while(u8::is_ascii_digit).count();
    let base = name.get(..name.len() - digits).and_then(|rest| rest.strip_suffix(':'));
    base.filter(|base| !base.is_empty() && digits > 0).unwrap_or(name)
}

/// Returns the instance of an anonymous clone that a history on a node is about, or adds one. The number in the history doesn't
/// matter (HIST-17).
fn choose_or_add_instance(run: &mut SchedulerState<'_>, clone: ResourceId, base: &str, node: NodeId) -> Option<ResourceId> {
    let chosen = match active_instance(run, clone, base, node) {
        ActiveInstance::Available(resource) => Some(resource),
        // The clone has a second active history on this node. It must not get an instance that another node may need.
        ActiveInstance::Taken => None,
        ActiveInstance::None => free_instance(run, clone, base),
    };
    let is_unsuitable = |resource: ResourceId| {
        let clone_max = run[clone].clone_config().map_or(0, |config| config.max as usize);
        !run[resource].needs_fencing()
            && !run[node].is_online_clean()
            && !run.cluster.is_guest(node)
            && clone_max != run.cluster.nodes.len()
    };
    if let Some(resource) = chosen.filter(|&resource| !is_unsuitable(resource)) {
        return Some(resource);
    }
    let instance = add_instance(run, clone)?;
    primitive_named(run, instance, base)
}

/// Whether an instance of a clone is already on a node.
enum ActiveInstance {
    /// Yes, and the wanted primitive isn't active anywhere yet.
    Available(ResourceId),
    /// Yes, but the wanted primitive is already active.
    Taken,
    None,
}

fn active_instance(run: &SchedulerState<'_>, clone: ResourceId, base: &str, node: NodeId) -> ActiveInstance {
    let mut taken = false;
    for &instance in run.history.caches.instances.get(&(clone, node)).into_iter().flatten() {
        if run.cluster.active_or_pending_nodes(instance).first() != Some(&node) {
            continue;
        }
        match primitive_named(run, instance, base) {
            Some(part) if run[part].active_on.is_empty() => return ActiveInstance::Available(part),
            Some(_) => taken = true,
            None => {}
        }
    }
    if taken { ActiveInstance::Taken } else { ActiveInstance::None }
}

/// Returns the first unused instance. Instances don't become unused again, so the search continues where the last one ended.
fn free_instance(run: &mut SchedulerState<'_>, clone: ResourceId, base: &str) -> Option<ResourceId> {
    let is_free = |run: &SchedulerState<'_>, instance: ResourceId| run.cluster.active_or_pending_nodes(instance).is_empty();
    let mut first = run.history.caches.first_free.get(&clone).copied().unwrap_or(0);
    while run[clone].children.get(first).is_some_and(|&instance| !is_free(run, instance)) {
        first += 1;
    }
    run.history.caches.first_free.insert(clone, first);
    let candidates = run[clone].children.get(first..).unwrap_or_default().iter().copied();
    let mut free = candidates.filter(|&instance| !run[instance].blocked && is_free(run, instance));
    free.find_map(|instance| primitive_named(run, instance, base))
}

fn primitive_named(run: &SchedulerState<'_>, instance: ResourceId, name: &str) -> Option<ResourceId> {
    // An instance is a primitive, or a group of primitives.
    let mut parts = std::iter::once(instance).chain(run[instance].children.iter().copied());
    parts.find(|&part| run[part].is_primitive() && (run[part].id == name || run[part].xml_id == name))
}

/// Records that an instance of an anonymous clone is active on a node, or has a pending action there.
pub(super) fn record_instance_on_node(run: &mut SchedulerState<'_>, resource: ResourceId, node: NodeId) {
    let top = run.cluster.top_of(resource);
    if !run.cluster.is_anonymous_clone(top) {
        return;
    }
    let Some(instance) = run.cluster.ancestry(resource).find(|&at| run[at].parent == Some(top)) else { return };
    let instances = run.history.caches.instances.entry((top, node)).or_default();
    if let Err(place) = instances.binary_search(&instance) {
        instances.insert(place, instance);
    }
}

/// Links removed resources to the containers that are named in their histories (HIST-7).
pub(super) fn link_removed(run: &mut SchedulerState<'_>, list: ElementRef<'_>) {
    for history in list.children_named("lrm_resource") {
        let (Some(id), Some(container)) = (history.id(), history.attr("container")) else { continue };
        let (Some(launcher), Some(resource)) = (run.cluster.find(container), run.cluster.find(id)) else { continue };
        if run[resource].removed_launched && run[resource].launcher.is_none() {
            run[resource].launcher = Some(launcher);
            run[launcher].launched.push(resource);
        }
    }
}

#[cfg(test)]
mod tests {
    use crate::read::history::matching::base_name;

    #[test]
    fn only_a_number_behind_a_colon_is_an_instance() {
        assert_eq!(base_name("a:12"), "a");
        assert_eq!(base_name("a:b1"), "a:b1");
        assert_eq!(base_name("a:"), "a:");
        assert_eq!(base_name(":1"), ":1");
    }
}
