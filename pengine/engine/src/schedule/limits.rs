//! The one judge of whether a configuration is within the [`Limits`]. It expands nothing, so its time grows only with the document.

use rustc_hash::FxHashMap;

use super::{Planned, Schedule, read_options};
use crate::base::limits::{Excess, Limit, Limits};
use crate::cib::{Cib, ElementId, ElementRef, Options, RuleInput};
use crate::model::{Cluster, Problem, SchedulerState, Settings};
use crate::read::resources::requests;

impl Cib {
    /// Makes sure that the configuration is within the limits of the settings.
    ///
    /// # Errors
    ///
    /// The first part that is past a limit.
    pub fn check_limits(&self, settings: &Settings) -> Result<(), Excess> {
        self.excesses(settings).into_iter().next().map_or(Ok(()), Err)
    }

    /// The same for a changed configuration. What was past a limit before may stay or shrink, so that it can be repaired in steps.
    ///
    /// # Errors
    ///
    /// The first part that the change takes past a limit, or further past it.
    pub fn check_limits_since(&self, before: &Self, settings: &Settings) -> Result<(), Excess> {
        let found = self.excesses(settings);
        let known = if found.is_empty() { Vec::new() } else { before.excesses(settings) };
        found.into_iter().find(|excess| !known.iter().any(|known| excess.is_within(known))).map_or(Ok(()), Err)
    }

    /// All parts of the configuration that are past a limit.
    #[must_use]
    pub fn excesses(&self, settings: &Settings) -> Vec<Excess> {
        let mut found = Vec::new();
        // Nothing of a newer document is read (CIB-7).
        if !self.is_too_new() {
            judge_collectives(self, settings, &mut found);
            judge_sets(self, &settings.limits, &mut found);
            judge_rules(self, &settings.limits, &mut found);
        }
        found
    }
}

/// The empty plan for a document that is past a limit.
pub(super) fn refusal<'c>(cib: &'c Cib, settings: &'c Settings, excess: Excess) -> Schedule<'c> {
    let mut run = SchedulerState::new(cib, settings, Cluster::new(Options::unread(), &RuleInput::default(), false));
    run.diagnose(excess.element.clone().as_deref().unwrap_or("resources"), Problem::PastLimit(excess));
    Planned { run }.select()
}

fn judge_collectives(cib: &Cib, settings: &Settings, found: &mut Vec<Excess>) {
    if requests::collectives(cib.resources()).next().is_none() {
        return;
    }
    let (limits, mut instances, mut replicas) = (&settings.limits, 0, 0);
    for request in requests::read(read_options(cib, settings)) {
        let of_replicas = limits.excess(Limit::Replicas, Some(request.id), request.replicas.into());
        found.extend(of_replicas.or_else(|| limits.excess(Limit::Instances, Some(request.id), request.instances.into())));
        instances += u64::from(request.instances);
        replicas += u64::from(request.replicas);
    }
    found.extend(limits.excess(Limit::AllReplicas, None, replicas));
    found.extend(limits.excess(Limit::AllInstances, None, instances));
}

/// Each mention of a resource counts, because each takes time.
fn judge_sets(cib: &Cib, limits: &Limits, found: &mut Vec<Excess>) {
    let constraints = cib.section("constraints").into_iter().flat_map(ElementRef::children);
    let mut sets = constraints.flat_map(|constraint| constraint.children_named("resource_set")).peekable();
    if sets.peek().is_none() {
        return;
    }
    let tags = cib.section("tags").into_iter().flat_map(|tags| tags.children_named("tag"));
    let tags: FxHashMap<&str, ElementRef<'_>> = tags.filter_map(|tag| Some((tag.id()?, tag))).collect();
    let mut users: FxHashMap<&str, u64> = FxHashMap::default();
    for template in cib.resources().into_iter().flat_map(ElementRef::descendants).filter_map(|at| at.attr("template")) {
        *users.entry(template).or_default() += 1;
    }
    let mut extents = Extents::new(|reference: ElementRef<'_>| {
        let name = reference.id().unwrap_or_default();
        match tags.get(name) {
            Some(&tag) => (0, Some(tag)),
            None => (users.get(name).copied().unwrap_or(1), None),
        }
    });
    for set in sets {
        found.extend(limits.excess(Limit::SetMembers, set.id(), extents.of(set).count));
    }
}

fn judge_rules(cib: &Cib, limits: &Limits, found: &mut Vec<Excess>) {
    let is_rule = |element: &ElementRef<'_>| element.name() == "rule";
    let resolved = |rule| ElementRef::attr(rule, "id-ref").map_or(Some(rule), |id| cib.find_unique("rule", id));
    let mut extents = Extents::new(|condition| (1, Some(condition).filter(is_rule).and_then(resolved)));
    let rules = cib.root().children_named("configuration").flat_map(ElementRef::descendants).filter(is_rule);
    for rule in rules.filter(|rule| !rule.parent().as_ref().is_some_and(is_rule)).filter_map(resolved) {
        let Extent { count, depth } = extents.of(rule);
        let too_deep = limits.excess(Limit::RuleDepth, rule.id(), depth);
        found.extend(too_deep.or_else(|| limits.excess(Limit::RuleConditions, rule.id(), count)));
    }
}

/// How much an element stands for, with all that it refers to.
#[derive(Clone, Copy, Default)]
struct Extent {
    count: u64,
    depth: u64,
}

impl Extent {
    /// What an element adds to itself through a circle of references.
    const CIRCLE: Self = Self { count: 0, depth: u64::MAX };

    fn include(&mut self, inner: Self) {
        self.count = self.count.saturating_add(inner.count);
        self.depth = self.depth.max(inner.depth.saturating_add(1));
    }
}

/// Measures each element once, however many others refer to it.
struct Extents<F> {
    known: FxHashMap<ElementId, Extent>,
    /// What a child counts itself, and the element whose extent it adds.
    meaning: F,
}

impl<'c, F: Fn(ElementRef<'c>) -> (u64, Option<ElementRef<'c>>)> Extents<F> {
    fn new(meaning: F) -> Self {
        Self { known: FxHashMap::default(), meaning }
    }

    fn of(&mut self, start: ElementRef<'c>) -> Extent {
        if let Some(&known) = self.known.get(&start.element_id()) {
            return known;
        }
        // An element that is met again while it is still open is part of a circle.
        self.known.insert(start.element_id(), Extent::CIRCLE);
        let mut open = Vec::new();
        let (mut element, mut children, mut extent) = (start, start.children(), Extent::default());
        loop {
            let Some(child) = children.next() else {
                self.known.insert(element.element_id(), extent);
                let (inner, Some(outer)) = (extent, open.pop()) else { return extent };
                (element, children, extent) = outer;
                extent.include(inner);
                continue;
            };
            let (count, target) = (self.meaning)(child);
            extent.count = extent.count.saturating_add(count);
            let Some(target) = target else { continue };
            if let Some(&known) = self.known.get(&target.element_id()) {
                extent.include(known);
            } else {
                self.known.insert(target.element_id(), Extent::CIRCLE);
                open.push((element, children, extent));
                (element, children, extent) = (target, target.children(), Extent::default());
            }
        }
    }
}
