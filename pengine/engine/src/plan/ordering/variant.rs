//! Applying one kind of relation to a group, clone or bundle and to its parts (ORD-70, INST-63 to INST-65).

use crate::actions::{newest_action, relate};
use crate::model::{ActionId, Kind, NodeId, OrderingKinds, PairingPhase, ResourceId, SchedulerState, Task};
use crate::place::node_assignment::force_unassigned;
use crate::plan::ordering::kind_effect::{KindEffect, update_basic};
use crate::plan::ordering::update::{Changed, Update, UpdateProgress};
use crate::plan::ordering::{collective_counts, flags};

/// Applies an effect by the rules of a resource's kind (ORD-70). Returns what has changed, and the update that has to come next.
/// That can be the rest of this effect, with more changes.
pub(super) fn apply(run: &mut SchedulerState<'_>, resource: ResourceId, effect: &KindEffect) -> (Changed, Option<Update>) {
    let update = match run[resource].kind {
        Kind::Primitive => return apply_basic(run, effect),
        Kind::Group(_) => VariantUpdate::Group(GroupUpdate::new(effect)),
        Kind::Clone(_) | Kind::Bundle(_) => match (run[effect.first].resource, run[effect.then].resource) {
            (_, None) => return (Changed::default(), None),
            (Some(first), Some(then)) if can_interleave(run, effect, first, then) => {
                VariantUpdate::Pairs(PairsUpdate::new(run, effect, first))
            }
            _ => VariantUpdate::Instances(InstancesUpdate::new(effect)),
        },
    };
    (Changed::default(), Some(Update::Variant(update)))
}

/// Applies an effect to its two actions. If the action of a part changes, it is updated again.
fn apply_basic(run: &mut SchedulerState<'_>, effect: &KindEffect) -> (Changed, Option<Update>) {
    let changed = update_basic(run, effect);
    let is_part = run[effect.then].resource.is_some_and(|resource| run[resource].parent.is_some());
    let update = (changed.then && is_part).then(|| Update::action(run, effect.then));
    (changed, update)
}

/// Applies an effect to the actions of the group, clone or bundle itself, unless that was done before.
fn apply_own(run: &mut SchedulerState<'_>, effect: &KindEffect, applied: &mut bool, changed: &mut Changed) -> Option<Update> {
    if std::mem::replace(applied, true) {
        return None;
    }
    let (own, update) = apply_basic(run, effect);
    *changed |= own;
    update
}

/// An effect that is applied to a group, clone or bundle.
#[derive(Debug)]
pub(super) enum VariantUpdate {
    Group(GroupUpdate),
    Instances(InstancesUpdate),
    Pairs(PairsUpdate),
}

impl VariantUpdate {
    /// Continues with the result of the update that this one waited for.
    pub(super) fn resume(&mut self, run: &mut SchedulerState<'_>, result: Changed) -> UpdateProgress {
        let (next, changed) = match self {
            Self::Group(update) => (update.next(run, result), update.changed),
            Self::Instances(update) => (update.next(run, result), update.changed),
            Self::Pairs(update) => (update.next(run, result), update.changed),
        };
        next.map_or(UpdateProgress::Done(changed), UpdateProgress::Wait)
    }
}

/// Applies an effect to the group's own action, then to each member's.
#[derive(Debug)]
pub(super) struct GroupUpdate {
    effect: KindEffect,
    own_applied: bool,
    members: Option<std::vec::IntoIter<ResourceId>>,
    changed: Changed,
}

impl GroupUpdate {
    fn new(effect: &KindEffect) -> Self {
        Self { effect: *effect, own_applied: false, members: None, changed: Changed::default() }
    }

    fn next(&mut self, run: &mut SchedulerState<'_>, result: Changed) -> Option<Update> {
        self.changed |= result;
        let effect = &self.effect;
        let update = apply_own(run, effect, &mut self.own_applied, &mut self.changed);
        if update.is_some() {
            return update;
        }
        let task = run[effect.then].task;
        let members = self.members.get_or_insert_with(|| members_of(run, effect).into_iter());
        for member in members {
            let Some(then) = newest_action(run, member, task, effect.node) else { continue };
            let (changed, update) = apply(run, member, &KindEffect { then, ..*effect });
            self.changed |= changed;
            if update.is_some() {
                return update;
            }
        }
        None
    }
}

/// Returns the members that an effect concerns. Often there are none, because only the group itself has the action.
fn members_of(run: &mut SchedulerState<'_>, effect: &KindEffect) -> Vec<ResourceId> {
    let Some(group) = run[effect.then].resource else { return Vec::new() };
    let task = run[effect.then].task;
    if run[group].is_group() && collective_counts::count(run, group, task, effect.node).is_some_and(|count| count.actions == 0) {
        return Vec::new();
    }
    run[group].children.clone()
}

/// Applies an effect to the clone's or bundle's own action, then to each instance's. The actions after a changed one are updated
/// too (INST-65).
#[derive(Debug)]
pub(super) struct InstancesUpdate {
    effect: KindEffect,
    own_applied: bool,
    instances: Option<std::vec::IntoIter<ResourceId>>,
    /// The instance's action that is being updated, and the changes so far.
    last: Option<(ActionId, Changed)>,
    changed: Changed,
}

impl InstancesUpdate {
    fn new(effect: &KindEffect) -> Self {
        Self { effect: *effect, own_applied: false, instances: None, last: None, changed: Changed::default() }
    }

    fn next(&mut self, run: &mut SchedulerState<'_>, result: Changed) -> Option<Update> {
        self.changed |= result;
        if let Some((then, mut changed)) = self.last.take() {
            changed |= result;
            if changed.then {
                return Some(Update::followers(run, then));
            }
        }
        let effect = &self.effect;
        let update = apply_own(run, effect, &mut self.own_applied, &mut self.changed);
        if update.is_some() {
            return update;
        }
        let task = run[effect.then].task;
        let instances = self.instances.get_or_insert_with(|| concerned_instances(run, effect).into_iter());
        for instance in instances {
            let Some(then) = newest_action(run, instance, task, effect.node) else { continue };
            if !flags::refresh_part_flags(run, instance, then, effect.node).runnable {
                continue;
            }
            let (changed, update) = apply(run, instance, &KindEffect { then, ..*effect });
            self.changed |= changed;
            if update.is_some() {
                self.last = Some((then, changed));
                return update;
            }
            if changed.then {
                return Some(Update::followers(run, then));
            }
        }
        None
    }
}

/// Returns the instances that an effect may change.
fn concerned_instances(run: &SchedulerState<'_>, effect: &KindEffect) -> Vec<ResourceId> {
    let instances = instances_of(run, effect.then);
    if changes_nothing(run, effect) && instances.first().is_some_and(|&instance| run[instance].is_primitive()) {
        return Vec::new();
    }
    instances
}

/// Returns the instances of an action's resource: a clone's children, a bundle's containers.
fn instances_of(run: &SchedulerState<'_>, action: ActionId) -> Vec<ResourceId> {
    let Some(resource) = run[action].resource else { return Vec::new() };
    match &run[resource].kind {
        Kind::Bundle(bundle) => bundle.replicas.iter().filter_map(|replica| replica.container).collect(),
        _ => run[resource].children.clone(),
    }
}

/// Applies an effect to each instance and its partner in the other clone or bundle (INST-64).
#[derive(Debug)]
pub(super) struct PairsUpdate {
    effect: KindEffect,
    instances: std::vec::IntoIter<ResourceId>,
    /// The clone or bundle of the first action.
    firsts: ResourceId,
    first_task: Task,
    phase: PairingPhase,
    changed: Changed,
}

impl PairsUpdate {
    fn new(run: &SchedulerState<'_>, effect: &KindEffect, firsts: ResourceId) -> Self {
        // A stop or demotion happens where the instance is, anything else where it will be. The key decides, even that of a
        // notification.
        let is_down = matches!(run[effect.first].key.task, Task::Stopped | Task::Demoted);
        let phase = if is_down { PairingPhase::Current } else { PairingPhase::Next };
        let first_task = flags::original_task(run, firsts, effect.first);
        let instances = instances_of(run, effect.then).into_iter();
        Self { effect: *effect, instances, firsts, first_task, phase, changed: Changed::default() }
    }

    fn next(&mut self, run: &mut SchedulerState<'_>, result: Changed) -> Option<Update> {
        self.changed |= result;
        while let Some(instance) = self.instances.next() {
            let Some(partner) = collective_counts::partner(run, instance, self.firsts, self.phase) else {
                self.leave_without_partner(run, instance);
                continue;
            };
            let update = self.relate(run, instance, partner);
            if update.is_some() {
                return update;
            }
        }
        None
    }

    /// An instance without partner can't run if it needs one.
    fn leave_without_partner(&mut self, run: &mut SchedulerState<'_>, instance: ResourceId) {
        let needs = matches!(self.effect.kind, OrderingKinds::UNRUNNABLE_BLOCKS | OrderingKinds::FIRST_IMPLIES_THEN);
        if self.phase == PairingPhase::Next && needs {
            self.changed.then |= force_unassigned(run, instance, self.firsts);
        }
    }

    fn relate(&mut self, run: &mut SchedulerState<'_>, instance: ResourceId, partner: ResourceId) -> Option<Update> {
        let effect = &self.effect;
        let first = action_of_first(run, partner, self.first_task, effect.node)?;
        let then = action_of_then(run, instance, run[effect.then].task, effect.node)?;
        let is_new = relate(run, first, then, effect.kind);
        self.changed |= Changed { first: is_new, then: is_new };
        let flags = flags::refresh_part_flags(run, partner, first, effect.node);
        let (changed, update) = apply(run, instance, &KindEffect { first, then, flags, ..*effect });
        self.changed |= changed;
        update
    }
}

/// Returns whether instances are ordered in pairs (INST-63).
fn can_interleave(run: &SchedulerState<'_>, effect: &KindEffect, first: ResourceId, then: ResourceId) -> bool {
    let is_collective = |id: ResourceId| run[id].is_clone() || run[id].is_bundle();
    let goes_down = matches!(run[effect.then].key.task, Task::Stop | Task::Demote);
    let dependent = if goes_down { first } else { then };
    first != then
        && is_collective(first)
        && is_collective(then)
        && run[dependent].meta("interleave").is_some_and(crate::cib::is_true)
}

/// Returns the resource inside a container, if the container belongs to a bundle.
fn inside(run: &SchedulerState<'_>, container: ResourceId) -> Option<ResourceId> {
    run.cluster.replica_of(container).filter(|replica| replica.container == Some(container))?.child
}

fn action_of_first(run: &SchedulerState<'_>, instance: ResourceId, task: Task, node: Option<NodeId>) -> Option<ActionId> {
    match inside(run, instance).filter(|_| !matches!(task, Task::Stop | Task::Stopped)) {
        Some(child) => newest_action(run, child, task, None),
        None => newest_action(run, instance, task, node),
    }
}

fn action_of_then(run: &SchedulerState<'_>, instance: ResourceId, task: Task, node: Option<NodeId>) -> Option<ActionId> {
    let is_promotion = matches!(task, Task::Promote | Task::Promoted | Task::Demote | Task::Demoted);
    match inside(run, instance).filter(|_| is_promotion) {
        Some(child) => newest_action(run, child, task, None),
        None => newest_action(run, instance, task, node),
    }
}

/// Returns whether an effect changes no action of a primitive. Most relations between probes and clones don't.
fn changes_nothing(run: &SchedulerState<'_>, effect: &KindEffect) -> bool {
    match effect.kind {
        OrderingKinds::SEQUENCE => true,
        OrderingKinds::UNRUNNABLE_BLOCKS => effect.flags.runnable,
        OrderingKinds::FIRST_IMPLIES_THEN => effect.flags.optional || run[effect.first].migratable,
        _ => false,
    }
}
