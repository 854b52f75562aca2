//! The obvious wishes for a resource. A diagnosis asks for the changes that end a cause, and make such a wish come true.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use super::ties::{Ties, failures};
use super::trials::{Breadth, Trials};
use super::{Aim, Course, Danger, Events, Expectations, Future, Miss, SideEffect, Solution, additions, repairs, settings};
use crate::analysis::audit::service_of;
use crate::analysis::explain::{Chain, Condition, Fact, MainCause, Part};
use crate::analysis::fencing::FenceSetup;
use crate::cib::Cib;
use crate::cib::edit::{MoveKind, moves};
use crate::model::{ResourceId, Role, SchedulerState, Settings};
use crate::schedule::Snapshot;

/// How many remedies a diagnosis names.
const NAMED: usize = 3;

/// What somebody who asks about a resource probably wants.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Wish {
    /// The cluster looks after it, and doesn't stop it.
    Managed,
    /// It has a primary.
    Promoted,
    /// More of it runs, or it stays where it is.
    Running,
    /// It is no longer kept off one of these nodes by a failure or by a command.
    Allowed(Vec<String>),
    /// It runs on one of these nodes.
    Elsewhere(Vec<String>),
}

/// Judges a future by what it gains over that without a change.
struct Judge<'j> {
    wish: &'j Wish,
    aims: Vec<Aim>,
    /// The services of the resource, in the order of its parts.
    services: Vec<&'j str>,
    /// The ids of the resource, of its parts, and of what it is in.
    family: BTreeSet<&'j str>,
    /// The services that are active, each with the node, and with whether it has failed there.
    active: BTreeMap<(&'j str, &'j str), bool>,
    before: &'j Future<'j>,
}

/// The changes that end one of the causes and fulfil the wish, the best first. None of them costs another service.
pub(crate) fn remedies(run: &SchedulerState<'_>, asked: ResourceId, wish: &Wish, causes: &[Chain]) -> Vec<Solution> {
    let (cib, model, events) = (run.cib, &run.cluster, &Events { takes_state_as_it_is: true, ..Events::default() });
    let settings = &Settings { keep_causes: false, keep_scores: false, ..run.settings.clone() };
    // A state that can't be changed has no remedy.
    let Ok((before, _)) = Future::of(cib.clone(), settings, events) else { return Vec::new() };
    let mut services: Vec<&str> = Vec::new();
    for service in model.leaves(asked).into_iter().map(|leaf| service_of(model, leaf)) {
        services.extend((!services.contains(&service)).then_some(service));
    }
    let family = model.ancestry(asked).chain(model.tree_of(asked)).map(|part| model[part].xml_id.as_str()).collect();
    let aims = services.iter().map(|&service| Aim::Resource(service.to_owned())).chain(places_to_allow(run, causes)).collect();
    let leaves = model.leaves(asked).into_iter();
    let places = leaves.flat_map(|leaf| model[leaf].active_on.iter().map(move |&node| (leaf, node)));
    let active = places.map(|(leaf, node)| ((service_of(model, leaf), model[node].name.as_str()), model[leaf].failed)).collect();
    let judge = Judge { wish, aims, services, family, active, before: &before };
    let read = Snapshot::read(cib, settings).run;
    let ties = Ties::of(&read, &before.course, judge.aims(), &[]);
    let candidates = [repairs::all(&ties, events), settings::all(&ties), additions::all(&ties)].concat();
    let trials = Trials { cib, settings, events, expectations: &judge, ties: &ties, causes, breadth: Breadth::Blamed };
    let (solutions, _) = trials.solve(candidates, &mut |_, _| {});
    let has_no_device = !model.has_fencing_device();
    let mut solutions: Vec<Solution> = solutions.into_iter().filter_map(|solution| offered(solution, has_no_device)).collect();
    let most = solutions.iter().map(|solution| solution.effects.len()).max().filter(|_| *wish == Wish::Running);
    solutions.retain(|solution| most.is_none_or(|most| solution.effects.len() == most));
    solutions.truncate(NAMED);
    solutions
}

/// A dangerous change is offered only if a condition can make it safe.
fn offered(solution: Solution, has_no_device: bool) -> Option<Solution> {
    let condition = match solution.danger {
        None => solution.condition,
        Some(Danger::OutdatedData) => Some(Condition::GoodData),
        Some(Danger::NoFencing) if has_no_device => Some(Condition::TestCluster),
        Some(_) => return None,
    };
    (!solution.also.iter().any(SideEffect::is_loss)).then_some(Solution { condition, ..solution })
}

/// The usable nodes for the resources that no constraint of an opt-in cluster allows there.
fn places_to_allow(run: &SchedulerState<'_>, causes: &[Chain]) -> Vec<Aim> {
    let unallowed = causes.iter().filter_map(|chain| match &chain.fact {
        Fact::NotAllowed { resource, .. } | Fact::Decision { cause: MainCause::NotAllowed { resource } } => Some(resource),
        _ => None,
    });
    let (mut aims, setup) = (Vec::new(), LazyCell::new(|| FenceSetup::read(run.cib, run.settings)));
    for resource in unallowed.collect::<BTreeSet<_>>() {
        let nodes = run.cluster.node_order.iter().map(|&node| &run[node]).filter(|node| node.is_available());
        // A device is of no use on the only node that it can fence.
        for node in nodes.filter(|node| !setup.serves_only(resource, &node.name)) {
            aims.push(Aim::Place { resource: resource.clone(), node: node.name.clone(), is_promoted: false, is_wanted: true });
        }
    }
    aims
}

impl Judge<'_> {
    /// The best place that a service has in a course, and not without a change.
    fn new_place(&self, service: &str, course: &Course) -> Option<Part> {
        let none = BTreeMap::new();
        let [now, old, new] = [&self.before.course.first_places, &self.before.course.places, &course.places]
            .map(|places| places.get(service).unwrap_or(&none));
        let count = |places: &BTreeMap<String, Role>, least: Role| places.values().filter(|&&role| role >= least).count();
        let is_wanted = |node: &String, role: Role| match self.wish {
            Wish::Promoted => role == Role::Promoted,
            Wish::Running => count(new, role) > count(old, role) || now.get(node) >= Some(&role),
            Wish::Elsewhere(nodes) => nodes.contains(node),
            Wish::Managed | Wish::Allowed(_) => true,
        };
        let places = new.iter().rev().filter(|&(node, role)| old.get(node) < Some(role) && is_wanted(node, *role));
        let (node, &next_role) = places.max_by_key(|(_, role)| **role)?;
        // Of a clone, only the instance on that node is meant.
        let present = now.iter().find(|(own, _)| *own == node || (now.len() == 1 && new.len() == 1));
        let present = present.filter(|(node, _)| self.active.get(&(service, node)) != Some(&true));
        Some(Part {
            resource: service.to_owned(),
            active_on: present.iter().map(|(node, _)| (*node).clone()).collect(),
            assigned_to: Some(node.clone()),
            role: present.map_or(Role::Stopped, |(_, role)| *role),
            next_role,
        })
    }

    fn is_kept_off(&self, cib: &Cib, node: &str) -> bool {
        failures(cib).into_iter().any(|(resource, own)| own == node && self.family.contains(resource))
            || moves(cib.root())
                .any(|ban| ban.kind == MoveKind::Ban && ban.node == Some(node) && self.family.contains(ban.resource))
    }
}

impl Expectations for Judge<'_> {
    fn aims(&self) -> Vec<Aim> {
        self.aims.clone()
    }

    fn misses(&self, future: &Future<'_>) -> Vec<Miss> {
        let holds = match self.wish {
            Wish::Managed => {
                let runs_on = |service: &str| future.course.places.get(service).is_some_and(|places| !places.is_empty());
                self.services.iter().all(|&service| !future.course.unmanaged.contains(service))
                    && self.active.iter().all(|(&(service, _), &has_failed)| has_failed || runs_on(service))
            }
            Wish::Allowed(nodes) => nodes.iter().any(|node| !self.is_kept_off(&future.start.cib, node)),
            Wish::Promoted | Wish::Running | Wish::Elsewhere(_) => !self.effects(future).is_empty(),
        };
        Vec::from_iter((!holds).then(|| Miss { index: 0, found: String::new(), subject: None }))
    }

    fn effects(&self, future: &Future<'_>) -> Vec<Part> {
        self.services.iter().filter_map(|service| self.new_place(service, &future.course)).collect()
    }
}
