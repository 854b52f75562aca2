//! Stops resources before a change removes them.
//!
//! A resource that is no longer configured has lost its group, its constraints, its timeouts and its notifications. So the core first
//! saves the present configuration with the target role `Stopped` for such resources. When they have stopped, it makes the real
//! change and answers the request. Other changes go on meanwhile, and are kept.
//!
//! The same holds for a primitive that stays but loses its instances, for example because its clone is deleted.
//!
//! Only the coordinator knows of the waiting change. If its term ends, the client learns that the change is uncertain. The resources
//! are then still configured and stop in order, so the client can safely repeat the change.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;

use pengine::cib::{EditableCib, ElementRef};
use pengine::report::document::PrimitiveStatus;
use pengine::{Cib, Snapshot};
use pengine_control::{Change, CibChange, Refusal, Reply, Request, ResourceChange, Version};
use serde::{Deserialize, Serialize};

use super::change::{short_list, stop_primitives};
use super::configuration::{ConfigurationChange, PendingChange};
use super::document::{Draft, base_name};
use super::{Checks, Core, Document, Rehearsal, RequestDetails, RequestSource, Work};
use crate::verdict::hindrance_text;

/// What follows the program's name in the record of a change that only prepares a removal.
pub const REMOVAL_STEP: &str = ", before a removal";

/// The ids of primitives.
type Ids = BTreeSet<String>;

/// The changes that wait for resources to stop.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Removals {
    waiting: Vec<Removal>,
    /// The core is making a change whose wait is over.
    is_finishing: bool,
    /// The core belongs to a [`Rehearsal`], so a refusal leaves nothing stopped.
    #[serde(skip)]
    is_rehearsed: bool,
}

impl Removals {
    pub(super) fn only_rehearse(&mut self) {
        self.is_rehearsed = true;
    }

    /// The primitives that are removed as soon as they have stopped.
    pub(super) fn primitives(&self) -> impl Iterator<Item = &String> {
        self.waiting.iter().flat_map(|removal| &removal.primitives)
    }
}

#[derive(Debug, Clone, Serialize, Deserialize)]
struct Removal {
    requested: PendingChange,
    primitives: Ids,
    /// The configuration that stops the primitives, and its version.
    stopping: (String, Version),
    /// The configuration that was requested.
    wanted: String,
    /// The change is made even if the primitives don't stop.
    insists: bool,
    /// How far the core was when it last looked at the primitives. A look reads the whole document.
    seen_at: Option<Progress>,
}

/// Differs after each decision and each transition.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
struct Progress {
    steps: u64,
    /// The cluster has done all that it can do now.
    is_at_rest: bool,
}

impl Core {
    /// The change to save now in place of a requested one. That is the same one, unless it removes running resources.
    pub(super) fn first_step(&mut self, requested: PendingChange, draft: Draft) -> Option<(PendingChange, Draft)> {
        let primitives = if self.removals.is_finishing { Ids::new() } else { self.running_and_removed(&draft.cib) };
        let Some(mut stopping) = self.draft_that_stops(&primitives) else { return Some((requested, draft)) };
        let is_new = self.document.differs(&stopping);
        let insists = self.is_known_not_to_stop(&primitives, &stopping);

        let stop = |resource: &String| Change::Resource { resource: resource.clone(), change: ResourceChange::Stop };
        let change = ConfigurationChange::Command(Change::Several { changes: primitives.iter().map(stop).collect(), base: None });
        let mut source = requested.source.clone();
        source.author.iter_mut().for_each(|author| author.client += REMOVAL_STEP);
        let step = PendingChange { request: None, source, change };
        let version = if is_new { stopping.version } else { self.document.version() };
        let wanted = draft.configuration();
        stopping.corrections = draft.corrections;
        let removal =
            Removal { requested, primitives, stopping: (stopping.configuration(), version), wanted, insists, seen_at: None };
        self.removals.waiting.push(removal);
        is_new.then_some((step, stopping))
    }

    /// Whether a primitive is blocked, or all were told to stop before. Then the user can only remove them while they run.
    fn is_known_not_to_stop(&self, primitives: &Ids, stopping: &Draft) -> bool {
        let is_blocked = |primitive: &PrimitiveStatus| primitive.blocked && primitives.contains(base_name(&primitive.name));
        (!self.document.differs(stopping) && self.progress().is_at_rest)
            || self.active_in(self.document.cib()).iter().any(is_blocked)
    }

    /// Fails if a change removes a blocked primitive, and so gets its node fenced: the primitive loses its `on-fail=block`.
    pub(super) fn check_removal_of_failed(&self, changed: &Cib) -> Result<(), Refusal> {
        let removed = self.running_and_removed(changed);
        if removed.is_empty() {
            return Ok(());
        }
        let active = self.active_in(self.document.cib());
        let mut blocked =
            active.iter().filter(|primitive| primitive.blocked && removed.contains(base_name(&primitive.name))).peekable();
        if blocked.peek().is_none() {
            return Ok(());
        }
        let (before, after) =
            (self.unclean_nodes(self.document.cib()), self.unclean_nodes(&with_state(changed, self.document.cib())?));
        let mut places =
            blocked.flat_map(|primitive| primitive.nodes.iter().map(|node| (base_name(&primitive.name), &node.name)));
        let Some((primitive, node)) = places.find(|(_, node)| after.contains(*node) && !before.contains(*node)) else {
            return Ok(());
        };
        let reason = format!(
            "{node} would be fenced, because {primitive} has failed there; stop it by hand, run 'pengine resource cleanup {primitive}', \
             and then remove it"
        );
        Err(Refusal::Invalid { reason })
    }

    /// Fails if a change removes primitives that would not stop. A busy cluster can't tell, and finds out by trying.
    pub(super) fn check_removed_can_stop(&self, changed: &Cib) -> Result<(), Refusal> {
        if self.removals.is_finishing || self.removals.is_rehearsed || !self.progress().is_at_rest {
            return Ok(());
        }
        let primitives = self.running_and_removed(changed);
        let stopping = self.draft_that_stops(&primitives).filter(|stopping| !self.is_known_not_to_stop(&primitives, stopping));
        let Some(stopping) = stopping else { return Ok(()) };
        let details = RequestDetails { needs_no_quorum: true, checks: Checks::Nothing, ..RequestDetails::default() };
        let change = Change::Cib(CibChange::Replace { xml: stopping.configuration(), base: None });
        let mut rehearsal = Rehearsal::of(self).with_failing_fencing();
        rehearsal.request(&RequestSource::default().with_details(details), Request::Change { change, dry_run: false })?;
        let left = rehearsal.core.not_stopped(&primitives);
        if left.is_empty() { Ok(()) } else { Err(rehearsal.core.would_not_stop(&left)) }
    }

    /// The refusal of a removal that was only rehearsed.
    fn would_not_stop(&self, left: &Ids) -> Refusal {
        let verdict = self.verdict();
        let cause = verdict.issues().iter().find_map(|issue| {
            let shortfall = issue.shortfall().filter(|shortfall| left.contains(&shortfall.resource))?;
            Some(hindrance_text(&shortfall.resource, &shortfall.hindrance)).filter(|text| !text.is_empty())
        });
        let cause = cause.map_or_else(String::new, |cause| format!(", because {cause}"));
        let reason = format!(
            "{} would not stop{cause}. Nothing was changed. To remove it anyway, tell it to stop first, and then use --force",
            names(left)
        );
        Refusal::Invalid { reason }
    }

    /// The nodes that would be fenced for this document.
    fn unclean_nodes(&self, cib: &Cib) -> BTreeSet<String> {
        let nodes = Snapshot::read(cib, &self.engine_settings()).status().nodes;
        nodes.into_iter().filter(|node| node.unclean).map(|node| node.name).collect()
    }

    /// Refuses the change that waits for a configuration that could not be saved.
    pub(super) fn abandon_removal(&mut self, version: Version, reason: &str) {
        let Some(place) = self.removals.waiting.iter().position(|removal| removal.stopping.1 == version) else { return };
        let request = self.removals.waiting.remove(place).requested.request;
        self.reply_to(request, Reply::Refused(Refusal::NotSaved { reason: reason.to_owned() }));
    }

    /// Makes the changes whose resources have stopped, and refuses those whose resources can't stop.
    pub(super) fn continue_removals(&mut self) {
        for mut removal in std::mem::take(&mut self.removals.waiting) {
            let progress = self.progress();
            // The real change is made from the present configuration, so no other may come between.
            if self.configuration.is_saving() || removal.seen_at.replace(progress) == Some(progress) {
                self.removals.waiting.push(removal);
                continue;
            }
            let left = self.not_stopped(&removal.primitives);
            if left.is_empty() || (progress.is_at_rest && removal.insists) {
                self.finish_removal(removal);
            } else if progress.is_at_rest && self.removals.is_rehearsed {
                self.reply_to(removal.requested.request, Reply::Refused(self.would_not_stop(&left)));
            } else if progress.is_at_rest {
                let reason = format!(
                    "{} did not stop, so the change is not made; what it removes is still configured, and told to stop; the \
                     status may say why; to remove it anyway, make the change again from the present configuration",
                    names(&left)
                );
                self.reply_to(removal.requested.request, Reply::Refused(Refusal::Invalid { reason }));
            } else {
                self.removals.waiting.push(removal);
            }
        }
    }

    fn finish_removal(&mut self, removal: Removal) {
        let Removal { requested, stopping: (stopping, _), wanted, .. } = removal;
        let merged = EditableCib::parse(&wanted).and_then(|mut wanted| {
            wanted.merge(&EditableCib::parse(&stopping)?, &EditableCib::parse(&self.document.cib().to_xml())?);
            Ok(wanted.to_xml())
        });
        match merged {
            Ok(xml) => {
                let change = ConfigurationChange::Command(Change::Cib(CibChange::Replace { xml, base: None }));
                self.removals.is_finishing = true;
                self.make_or_refuse(PendingChange { change, ..requested });
                self.removals.is_finishing = false;
            }
            Err(error) => self.reply_to(requested.request, Reply::Refused(Refusal::Invalid { reason: error.to_string() })),
        }
    }

    /// The primitives that run, and that the cluster would stop because a changed document lacks them or their instances.
    fn running_and_removed(&self, changed: &Cib) -> Ids {
        let (mut removed, after) = (shapes(self.document.cib()), shapes(changed));
        removed.retain(|id, shape| after.get(id) != Some(shape));
        for unsupported in self.document.unsupported() {
            removed.remove(unsupported.resource.as_str());
        }
        if removed.is_empty() {
            return Ids::new();
        }
        let Ok(changed) = with_state(changed, self.document.cib()) else { return Ids::new() };
        let active_after = self.active_in(&changed);
        let misfits = active_after
            .iter()
            .filter(|instance| after.get(base_name(&instance.name)).is_some_and(|shape| !shape.fits(instance)));
        let misfits: BTreeSet<&str> = misfits.map(|instance| base_name(&instance.name)).collect();
        removed.retain(|id, _| !after.contains_key(id) || misfits.contains(id));
        // With maintenance or `stop-removed-resources=false`, the change wants them to go on running.
        for primitive in active_after.iter().filter(|primitive| is_left_alone(primitive)) {
            removed.remove(base_name(&primitive.name));
        }
        let active = self.active_in(self.document.cib());
        let running =
            active.iter().filter(|primitive| stops_before_removal(&primitive.agent)).map(|primitive| base_name(&primitive.name));
        running.chain(self.starting()).filter(|id| removed.contains_key(id)).map(str::to_owned).collect()
    }

    /// The present document with some primitives told to stop. None if there are none.
    fn draft_that_stops(&self, primitives: &Ids) -> Option<Draft> {
        let stop = |cib: &mut Cib| {
            stop_primitives(cib, primitives);
            Ok::<(), Infallible>(())
        };
        (!primitives.is_empty()).then(|| self.document.draft(stop).ok()).flatten()
    }

    fn not_stopped(&self, primitives: &Ids) -> Ids {
        let active = self.active_in(self.document.cib());
        let active = active.iter().map(|primitive| base_name(&primitive.name));
        active.chain(self.starting()).filter(|id| primitives.contains(*id)).map(str::to_owned).collect()
    }

    /// The primitives whose start is under way. Their histories may not show it yet.
    fn starting(&self) -> impl Iterator<Item = &str> {
        self.commands.iter().filter_map(|command| match &command.work {
            Work::Operation(operation) if operation.action == "start" => Some(base_name(&operation.resource)),
            _ => None,
        })
    }

    pub(super) fn active_in(&self, cib: &Cib) -> Vec<PrimitiveStatus> {
        let status = Snapshot::read(cib, &self.engine_settings()).status();
        status.primitives().into_iter().filter(|primitive| !primitive.nodes.is_empty()).cloned().collect()
    }

    fn progress(&self) -> Progress {
        let is_at_rest = !self.is_busy() && !self.timer.is_due(self.now) && !self.shared.fencing.is_active();
        Progress { steps: self.counters.decisions + self.counters.transitions, is_at_rest }
    }
}

/// Whether a resource of this agent must stop before it is removed. The stop of a fence device calls nothing, and on a lost node it
/// would wait for the very fencing that a new device is to do.
#[must_use]
pub fn stops_before_removal(agent: &str) -> bool {
    !agent.starts_with("stonith:")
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
fn shapes(cib: &Cib) -> BTreeMap<&str, Shape<'_>> {
    let mut shapes = BTreeMap::new();
    for top in cib.section("resources").into_iter().flat_map(ElementRef::children) {
        let pairs = top.children_named("meta_attributes").flat_map(ElementRef::children);
        let unique = pairs.filter(|pair| pair.attr("name") == Some("globally-unique")).filter_map(|pair| pair.attr("value"));
        let shape = if matches!(top.name(), "clone" | "master") { Shape::Cloned(unique.collect()) } else { Shape::Single };
        let primitives = top.descendants().filter(|element| element.name() == "primitive");
        shapes.extend(primitives.filter_map(ElementRef::id).map(|id| (id, shape.clone())));
    }
    shapes
}

/// A failed stop makes a primitive unmanaged, too, though nobody has asked for that.
fn is_left_alone(primitive: &PrimitiveStatus) -> bool {
    !primitive.managed && !primitive.blocked
}

pub(super) fn configured_primitives(cib: &Cib) -> BTreeSet<&str> {
    let resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    resources.filter(|element| element.name() == "primitive").filter_map(ElementRef::id).collect()
}

/// The configuration of one document with the state of another.
fn with_state(configuration: &Cib, state: &Cib) -> Result<Cib, Refusal> {
    let draft = Draft { cib: configuration.clone(), version: Version::default(), corrections: Vec::new() };
    Document::of(state.clone()).with_draft(&draft).map_err(|error| Refusal::Invalid { reason: error.to_string() })
}

fn names(primitives: &Ids) -> String {
    short_list(primitives.iter().map(String::as_str))
}
