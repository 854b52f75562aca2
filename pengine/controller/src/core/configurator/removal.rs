//! Stops resources before a change removes them.
//!
//! A resource that is no longer configured has lost its group, its constraints, its timeouts and its notifications. So the core first
//! saves the present configuration with the target role `Stopped` for such resources, in its own name and the user's. When they have stopped, it makes the real
//! change and answers the request. Other changes go on meanwhile, and are kept.
//!
//! The same holds for a primitive that stays but loses its instances, for example because its clone is deleted.
//!
//! Only the coordinator knows of the waiting change. If its term ends, the client learns that the change is uncertain. The resources
//! are then still configured, so the client can safely repeat the change. They go on stopping, unless `restoration.rs` takes that back.

use std::collections::BTreeSet;
use std::convert::Infallible;

use pengine::cib::edit::pairs_named;
use pengine::cib::{EditableCib, ElementRef, Patch};
use pengine::record::has_failed_stop;
use pengine::report::document::PrimitiveStatus;
use pengine::wanted::ConfigurationView;
use pengine::{Cib, Snapshot};
use pengine_control::{Change, CibChange, Refusal, ResourceChange, Version};
use rustc_hash::{FxHashMap, FxHashSet};
use serde::{Deserialize, Serialize};

use super::restoration::keep_undo;
use super::{ConfigurationChange, Configurator, PendingChange, Stage};
use crate::core::change::stop_primitives;
use crate::core::context::Context;
use crate::core::document::{Draft, base_name, configuration_text};
use crate::core::shared::RemovalUndo;
use crate::core::{Answer, Author, Caller, Checks, DAEMON, Nodes, OnStuckRemoval, Terms, Work};
use crate::rejection::{Aftermath, Rejection, StuckRemoval, Trouble, Unstoppable, stops_before_removal};

/// The ids of primitives.
type Ids = BTreeSet<String>;

/// A change that waits for resources to stop.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Removal {
    requested: PendingChange,
    primitives: Ids,
    /// The configuration before the stops.
    pub(super) original: String,
    /// The configuration that stops the primitives, and its version.
    stopping: (String, Version),
    /// The configuration that was requested.
    wanted: String,
    /// These three have only the part of the configuration that the change concerns.
    #[serde(default)]
    is_partial: bool,
    /// The change is made even if the primitives don't stop.
    insists: bool,
    /// When it is given up, in milliseconds.
    until_ms: Option<u64>,
    /// The primitives whose stops have failed meanwhile.
    failed: Ids,
    /// How far the core was when it last looked at the primitives.
    seen_at: Option<Progress>,
}

impl Removal {
    /// None if its stops are never taken back.
    pub(super) fn undo(&self) -> Option<RemovalUndo> {
        matches!(self.requested.terms.on_stuck_removal, OnStuckRemoval::Restore { .. }).then(|| RemovalUndo {
            primitives: self.primitives.clone(),
            original: self.original.clone(),
            stopping: self.stopping.0.clone(),
            by: by_daemon_for(&self.requested.by),
        })
    }

    pub(super) fn is_undone_by(&self, undo: &RemovalUndo) -> bool {
        self.primitives == undo.primitives
    }
}

/// Differs after each decision and each transition.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct Progress {
    steps: u64,
    /// The cluster has done all that it can do now.
    is_at_rest: bool,
}

impl Configurator {
    /// The primitives that are removed as soon as they have stopped.
    pub(in crate::core) fn leaving_primitives(&self) -> impl Iterator<Item = &String> {
        self.removals.iter().flat_map(|removal| &removal.primitives)
    }

    /// When the next removal is given up, in milliseconds. That has to wait while a change is being saved.
    pub(super) fn removal_deadline(&self) -> Option<u64> {
        self.removals.iter().filter_map(|removal| removal.until_ms).min().filter(|_| self.current.is_none())
    }

    /// The change to save now in place of a requested one. That is the same one, unless it removes running resources.
    pub(super) fn first_step(
        &mut self,
        context: &mut Context,
        requested: PendingChange,
        draft: Draft,
    ) -> Option<(PendingChange, Draft)> {
        let primitives =
            if matches!(requested.stage, Stage::Requested) { running_and_removed(context, &draft) } else { Ids::new() };
        let stopped = with_waiting(context, &primitives, &draft);
        if stopped.is_empty() {
            return Some((requested, draft));
        }
        // Another coordinator takes stops back with whole configurations.
        let may_be_partial = draft.is_partial() && !matches!(requested.terms.on_stuck_removal, OnStuckRemoval::Restore { .. });
        let part = may_be_partial.then(|| part_that_stops(context, &stopped, &draft)).flatten();
        let draft = if part.is_some() { draft } else { context.document.whole(&draft).into_owned() };
        let Ok(mut stopping) = part.map_or_else(|| context.document.draft_without_histories(|cib| stop(cib, &stopped)), Ok);
        debug_assert!(self.current.is_none(), "the stops are drafted from the newest configuration");
        let is_new = context.document.differs(&stopping);
        let (insists, until_ms) = match requested.terms.on_stuck_removal {
            OnStuckRemoval::InsistIfKnown => (is_known_not_to_stop(context, &primitives, &stopping), None),
            OnStuckRemoval::Refuse => (false, None),
            OnStuckRemoval::Restore { timeout_ms } => {
                (false, timeout_ms.map(|span_ms| context.now.monotonic_ms.saturating_add(span_ms)))
            }
        };
        let command = |resource: &String| Change::Resource { resource: resource.clone(), change: ResourceChange::Stop };
        let change =
            ConfigurationChange::Command(Change::Several { changes: primitives.iter().map(command).collect(), base: None });
        let step = PendingChange::new(None, by_daemon_for(&requested.by), requested.terms.clone(), change);
        let version = if is_new { stopping.version } else { context.document.version() };
        let wanted = draft.configuration();
        stopping.corrections = draft.corrections;
        let removal = Removal {
            requested,
            primitives,
            original: configuration_text(context.document.before(&stopping)),
            is_partial: stopping.is_partial(),
            stopping: (stopping.configuration(), version),
            wanted,
            insists,
            until_ms,
            failed: Ids::new(),
            seen_at: None,
        };
        keep_undo(context, removal.undo());
        self.removals.push(removal);
        is_new.then_some((step, stopping))
    }

    /// Refuses the change that waits for a configuration that could not be saved.
    pub(super) fn abandon_removal(&mut self, context: &mut Context, version: Version, reason: &str) {
        if let Some(index) = self.removals.iter().position(|removal| removal.stopping.1 == version) {
            self.removals
                .remove(index)
                .requested
                .reply(context, Err(Refusal::NotSaved { reason: reason.to_owned(), may_return: false }.into()));
        }
    }

    /// Makes the changes whose resources have stopped, and gives up those whose resources can't stop.
    pub(super) fn continue_removals(&mut self, context: &mut Context) {
        for mut removal in std::mem::take(&mut self.removals) {
            let progress = Progress {
                steps: context.counters.decisions + context.counters.transitions,
                is_at_rest: context.situation.is_at_rest,
            };
            let is_late = removal.until_ms.is_some_and(|until_ms| until_ms <= context.now.monotonic_ms);
            // The real change is made from the present configuration, so no other may come between.
            if self.current.is_some() || (removal.seen_at.replace(progress) == Some(progress) && !is_late) {
                self.removals.push(removal);
                continue;
            }
            if matches!(removal.requested.terms.on_stuck_removal, OnStuckRemoval::Restore { .. }) {
                removal.failed.extend(failed_stops(context, &removal.primitives));
            }
            let left = not_stopped(context, &removal.primitives);
            if (left.is_empty() || progress.is_at_rest) && !removal.failed.is_empty() {
                let failed = removal.failed.clone();
                self.give_up_removal(context, removal, failed, Trouble::StopFailed);
            } else if left.is_empty() || (progress.is_at_rest && removal.insists) {
                debug_assert!(matches!(removal.requested.stage, Stage::Requested), "a removal stops its primitives once");
                let Removal { mut requested, stopping: (stopping, version), wanted, is_partial, .. } = removal;
                requested.stage = Stage::AfterStops;
                // Without another change in between, the result is the very configuration that was checked.
                let is_unchanged = version == (Version { num_updates: version.num_updates, ..context.document.version() });
                if is_unchanged {
                    requested.terms.checks = Checks::Nothing;
                }
                if is_partial {
                    self.replace_part(context, requested, [&stopping, &wanted], is_unchanged);
                } else if is_unchanged {
                    self.replace_configuration(context, requested, wanted);
                } else {
                    self.replace_stops(context, requested, &stopping, &wanted);
                }
            } else if progress.is_at_rest || is_late {
                self.give_up_removal(
                    context,
                    removal,
                    left,
                    if progress.is_at_rest { Trouble::StillRunning } else { Trouble::TimeIsUp },
                );
            } else {
                self.removals.push(removal);
            }
        }
    }

    fn give_up_removal(&mut self, context: &mut Context, removal: Removal, primitives: Ids, trouble: Trouble) {
        debug_assert!(
            !primitives.is_empty() && primitives.is_subset(&removal.primitives),
            "a removal fails for its own primitives"
        );
        let Removal { requested, original, stopping: (stopping, _), .. } = removal;
        let stuck = StuckRemoval { primitives, trouble, aftermath: Aftermath::Kept };
        if !matches!(requested.terms.on_stuck_removal, OnStuckRemoval::Restore { .. }) {
            return context.reply_to(requested.address, Answer::Stuck(stuck));
        }
        // The stops must go, whatever else is wrong with the configuration.
        let terms = Terms { checks: Checks::Nothing, ..requested.terms.clone() };
        let by = by_daemon_for(&requested.by);
        self.replace_stops(
            context,
            PendingChange { stage: Stage::Restoring(stuck), terms, by, ..requested },
            &stopping,
            &original,
        );
    }

    /// Makes a configuration take the place of the one with the stops. What others have changed since then stays.
    pub(super) fn replace_stops(&mut self, context: &mut Context, pending: PendingChange, stopping: &str, next: &str) {
        let merged = EditableCib::parse(next).and_then(|mut next| {
            next.merge(&EditableCib::parse(stopping)?, &EditableCib::parse(&context.document.configuration())?);
            Ok(next.to_xml())
        });
        match merged {
            Ok(xml) => self.replace_configuration(context, pending, xml),
            Err(error) => pending.reply(context, Err(error.into())),
        }
    }

    /// The same for two parts. `is_unchanged`: the first one is still in effect.
    fn replace_part(&mut self, context: &mut Context, pending: PendingChange, [stopping, next]: [&str; 2], is_unchanged: bool) {
        let patch = Cib::parse(stopping).and_then(|stopping| {
            if is_unchanged {
                return Ok(Patch::between(&stopping, &Cib::parse(next)?));
            }
            let (present, mut next) = (context.document.cib().with_pieces_of(&stopping), EditableCib::parse(next)?);
            next.merge(&EditableCib::parse(&stopping.to_xml())?, &EditableCib::parse(&present.to_xml())?);
            Ok(Patch::between(&present, &Cib::parse(next.to_xml())?))
        });
        match patch {
            Ok(patch) => {
                debug_assert!(patch.is_some(), "each piece of a part has an id");
                let change = ConfigurationChange::Patch { patch: patch.unwrap_or_default(), is_checked: is_unchanged };
                self.make_or_refuse(context, PendingChange { change, ..pending });
            }
            Err(error) => pending.reply(context, Err(error.into())),
        }
    }

    fn replace_configuration(&mut self, context: &mut Context, pending: PendingChange, xml: String) {
        let change = ConfigurationChange::Command(Change::Cib(CibChange::Replace { xml, base: None }));
        self.make_or_refuse(context, PendingChange { change, ..pending });
    }
}

/// Whether a primitive is blocked, or all were told to stop before. Then the user can only remove them while they run.
fn is_known_not_to_stop(context: &Context, primitives: &Ids, stopping: &Draft) -> bool {
    // A group or a clone may have been told to stop as a whole.
    let are_told_to_stop = || {
        let present = context.document.cib();
        let part = context.document.part_with(&primitives.iter().map(String::as_str).collect(), present, Nodes::WhereActive);
        let view = ConfigurationView::of(part.as_ref().unwrap_or(present), &context.engine_settings());
        let is_told = |id: &String| view.primitives().get(id).is_some_and(|primitive| primitive.is_told_to_stop);
        primitives.iter().all(is_told) && instances(context, primitives).iter().all(|instance| instance.managed)
    };
    (context.situation.is_at_rest && (!context.document.differs(stopping) || are_told_to_stop()))
        || instances(context, primitives).iter().any(|instance| instance.blocked)
}

/// Fails if a change removes what runs and is blocked or unmanaged, and its caller wants everything stopped in order.
pub(super) fn check_stoppable(context: &Context, pending: &PendingChange, changed: &Draft) -> Result<(), Rejection> {
    if !matches!(pending.stage, Stage::Requested) {
        return Ok(());
    }
    if pending.terms.on_stuck_removal == OnStuckRemoval::InsistIfKnown {
        let is_guarded = pending.by.author.is_some() && pending.terms.checks != Checks::Nothing;
        return if is_guarded { check_unmanaged(context, changed) } else { Ok(()) };
    }
    let removed = missing_primitives(context, changed);
    let active = context.present_instances_of(&removed);
    let running = active.iter().filter(|instance| stops_before_removal(&instance.agent));
    let running = running.map(|instance| (base_name(&instance.name), instance.managed, instance.blocked));
    let found = Unstoppable::among(running);
    found.map_or(Ok(()), |found| Err(Rejection::Unstoppable(found)))
}

/// Fails if a removal would stop what somebody has told the cluster to leave alone, and has not told it to stop since.
fn check_unmanaged(context: &Context, changed: &Draft) -> Result<(), Rejection> {
    let removed = running_and_removed(context, changed);
    if removed.is_empty() {
        return Ok(());
    }
    let active = instances(context, &removed);
    let unmanaged = active.iter().filter(|instance| is_left_alone(instance));
    let mut primitives: Ids = unmanaged.map(|instance| base_name(&instance.name).to_owned()).collect();
    if !primitives.is_empty() {
        let view = ConfigurationView::of(context.document.cib(), &context.engine_settings());
        primitives.retain(|id| !view.primitives().get(id).is_some_and(|primitive| primitive.is_told_to_stop));
    }
    if primitives.is_empty() { Ok(()) } else { Err(Rejection::Unstoppable(Unstoppable { primitives, are_blocked: false })) }
}

/// Fails if a change removes a blocked primitive, and so gets its node fenced: the primitive loses its `on-fail=block`.
pub(super) fn check_removal_of_failed(context: &Context, changed: &Draft) -> Result<(), Rejection> {
    let reshaped = reshaped(context.document.before(changed), &shapes(&changed.cib));
    if context.present_instances_of(&reshaped).iter().all(|instance| !instance.blocked) {
        return Ok(());
    }
    let active = instances(context, &running_and_removed(context, changed));
    let mut blocked = active.iter().filter(|primitive| primitive.blocked).peekable();
    if blocked.peek().is_none() {
        return Ok(());
    }
    let (before, after) =
        (unclean_nodes(context, context.document.cib()), unclean_nodes(context, &context.document.after(changed)));
    let mut places = blocked.flat_map(|primitive| primitive.nodes.iter().map(|node| (base_name(&primitive.name), &node.name)));
    let Some((primitive, node)) = places.find(|(_, node)| after.contains(*node) && !before.contains(*node)) else {
        return Ok(());
    };
    Err(Rejection::RemovalFences { primitive: primitive.to_owned(), node: node.clone() })
}

/// The nodes that would be fenced for this document.
fn unclean_nodes(context: &Context, cib: &Cib) -> BTreeSet<String> {
    let nodes = Snapshot::read(cib, &context.engine_settings()).status().nodes;
    nodes.into_iter().filter(|node| node.unclean).map(|node| node.name).collect()
}

fn failed_stops(context: &Context, primitives: &Ids) -> Ids {
    let histories = context.document.histories_of(&primitives.iter().map(String::as_str).collect());
    let failed = histories.filter(|(_, history)| has_failed_stop(*history)).filter_map(|(_, history)| history.id());
    failed.map(|name| base_name(name).to_owned()).collect()
}

/// The primitives that run, and that the cluster would stop because a changed document lacks them or their instances.
pub(in crate::core) fn running_and_removed(context: &Context, changed: &Draft) -> Ids {
    let after = shapes(&changed.cib);
    let mut removed = reshaped(context.document.before(changed), &after);
    for unsupported in context.unsupported() {
        removed.remove(unsupported.resource.as_str());
    }
    if removed.is_empty() {
        return Ids::new();
    }
    let active_after = context.instances_after(&removed, changed);
    let misfits =
        active_after.iter().filter(|instance| after.get(base_name(&instance.name)).is_some_and(|shape| !shape.fits(instance)));
    let misfits: BTreeSet<&str> = misfits.map(|instance| base_name(&instance.name)).collect();
    removed.retain(|id| !after.contains_key(id) || misfits.contains(id));
    // With maintenance or `stop-removed-resources=false`, the change wants them to go on running.
    for primitive in active_after.iter().filter(|primitive| is_left_alone(primitive)) {
        removed.remove(base_name(&primitive.name));
    }
    let active = context.present_instances_of(&removed);
    let running =
        active.iter().filter(|primitive| stops_before_removal(&primitive.agent)).map(|primitive| base_name(&primitive.name));
    running.chain(starting(context)).filter(|id| removed.contains(id)).map(str::to_owned).collect()
}

/// The running primitives of a removal, with those that are down. One that waits for room would otherwise start in theirs, and then
/// be removed while it runs.
fn with_waiting(context: &Context, running: &Ids, changed: &Draft) -> Ids {
    if running.is_empty() {
        return Ids::new();
    }
    let mut waiting = missing_primitives(context, changed);
    for instance in context.present_instances_of(&waiting.clone()) {
        waiting.remove(base_name(&instance.name));
    }
    waiting.into_iter().map(str::to_owned).chain(running.iter().cloned()).collect()
}

fn stop(cib: &mut Cib, primitives: &Ids) -> Result<(), Infallible> {
    stop_primitives(cib, primitives);
    Ok(())
}

/// The part that a draft was made from, with some primitives told to stop.
fn part_that_stops(context: &Context, primitives: &Ids, draft: &Draft) -> Option<Draft> {
    let sections = context.document.before(draft).root().children_named("configuration").flat_map(ElementRef::children);
    let names = sections.filter(|section| section.name() != "nodes").flat_map(ElementRef::children).filter_map(ElementRef::id);
    context.document.draft_of_part(&Vec::from_iter(names), false, |_, cib| stop(cib, primitives))
}

fn not_stopped(context: &Context, primitives: &Ids) -> Ids {
    let active = instances(context, primitives);
    let active = active.iter().map(|primitive| base_name(&primitive.name));
    active.chain(starting(context)).filter(|id| primitives.contains(*id)).map(str::to_owned).collect()
}

/// The primitives whose start is under way. Their histories may not show it yet.
fn starting(context: &Context) -> impl Iterator<Item = &str> {
    context.commands.iter().filter_map(|command| match &command.work {
        Work::Operation(operation) if operation.action == "start" && stops_before_removal(&format!("{}:", operation.class)) => {
            Some(base_name(&operation.resource))
        }
        _ => None,
    })
}

/// The caller for a step that the daemon makes for a user. The log of configurations shows it as a part of that user's change.
fn by_daemon_for(by: &Caller) -> Caller {
    Caller { author: by.author.as_ref().map(|author| Author::new(&author.user, DAEMON)), ..by.clone() }
}

/// Which instances a primitive has.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Shape<'c> {
    Single,
    /// With the values of the clone's `globally-unique`, which decides about the names of the instances.
    Cloned(Vec<&'c str>),
}

impl Shape<'_> {
    /// Whether a running instance can go on in this shape.
    fn fits(&self, instance: &PrimitiveStatus) -> bool {
        !instance.orphaned && (*self != Self::Single || instance.nodes.len() == 1)
    }
}

/// The shapes of all primitives, by their ids.
fn shapes(cib: &Cib) -> FxHashMap<&str, Shape<'_>> {
    all_shapes(cib).collect()
}

/// The primitives of a configuration that another one lacks, or has in another shape.
fn reshaped<'c>(before: &'c Cib, after: &FxHashMap<&str, Shape<'_>>) -> BTreeSet<&'c str> {
    all_shapes(before).filter(|(id, shape)| after.get(id) != Some(shape)).map(|(id, _)| id).collect()
}

fn all_shapes(cib: &Cib) -> impl Iterator<Item = (&str, Shape<'_>)> {
    cib.section("resources").into_iter().flat_map(ElementRef::children).flat_map(|top| {
        let shape = if matches!(top.name(), "clone" | "master") {
            Shape::Cloned(pairs_named(top, "meta_attributes", "globally-unique").filter_map(|pair| pair.attr("value")).collect())
        } else {
            Shape::Single
        };
        primitives_in(top).filter_map(ElementRef::id).map(move |id| (id, shape.clone()))
    })
}

/// The primitives in a resource, or the resource itself.
pub(super) fn primitives_in(top: ElementRef<'_>) -> impl Iterator<Item = ElementRef<'_>> {
    let elements = top.descendants().take(if top.name() == "primitive" { 1 } else { usize::MAX });
    elements.filter(|element| element.name() == "primitive")
}

/// A failed stop makes a primitive unmanaged, too, though nobody has asked for that.
fn is_left_alone(primitive: &PrimitiveStatus) -> bool {
    !primitive.managed && !primitive.blocked
}

pub(in crate::core) fn configured_primitives(cib: &Cib) -> FxHashSet<&str> {
    cib.section("resources")
        .into_iter()
        .flat_map(ElementRef::children)
        .flat_map(primitives_in)
        .filter_map(ElementRef::id)
        .collect()
}

/// The primitives of the present configuration that another one lacks.
pub(in crate::core) fn missing_primitives<'c>(context: &'c Context, changed: &'c Draft) -> BTreeSet<&'c str> {
    let kept = configured_primitives(&changed.cib);
    all_shapes(context.document.before(changed)).map(|(id, _)| id).filter(|id| !kept.contains(id)).collect()
}

fn instances(context: &Context, primitives: &Ids) -> Vec<PrimitiveStatus> {
    context.present_instances_of(&primitives.iter().map(String::as_str).collect())
}
