//! Chooses the resource that shows whether a patched node still works, before the patch reaches the next node.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use super::super::services::service_of;
use super::trial::{State, Trials};
use super::{Request, Survey, Turn, turns_from};
use crate::analysis::careful::{Policy, decide};
use crate::analysis::interruption::{Interruption, InterruptionKind};
use crate::cib::{Cib, EditableCib, ElementId, ElementRef, Score};
use crate::model::{Cluster, ResourceId, Settings};

/// The ids of the constraints of a trial. They are not those of a user's moves, which have to stay as they are.
const PREFERENCE: &str = "pengine-roll-trial";
const BAN: &str = "pengine-roll-trial-ban";

/// The best of so many possible moves is good enough, and each costs a simulation.
const COMPARED_MOVES: usize = 8;

/// How a patched node shows that it can run a resource.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Proof {
    /// This service has started there by itself.
    Runs(String),
    /// A resource has to be moved there.
    Move(TrialMove),
    /// Nothing can run there, so the next node has to give the proof.
    Impossible,
}

/// The move of a resource to a patched node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TrialMove {
    /// A resource that is in no other one.
    pub resource: String,
    /// The patched node.
    pub node: String,
    /// The node that it has to be banned from, because an infinite stickiness or preference holds it there.
    pub ban: Option<String>,
    /// The services of the resource.
    pub services: BTreeSet<String>,
    /// The services that it interrupts, and that the roll would not have to interrupt anyway.
    pub extra_downtime: Vec<String>,
}

impl TrialMove {
    /// Adds the constraints that make the move.
    pub fn begin(&self, cib: &mut EditableCib) {
        Self::release(cib);
        let section = cib.section_mut("constraints");
        for (id, node, score) in [(PREFERENCE, Some(&self.node), "INFINITY"), (BAN, self.ban.as_ref(), "-INFINITY")] {
            let Some(node) = node else { continue };
            let attributes = [("id", id), ("rsc", &self.resource), ("node", node), ("score", score)];
            cib.tree_mut().add_child_with(section, "rsc_location", &attributes);
        }
    }

    /// Lets the resource fail over to its old node again. The preference stays, or it might move back before that node's turn.
    pub fn lift_ban(cib: &mut EditableCib) {
        remove(cib, &[BAN]);
    }

    /// Removes all constraints of a trial.
    pub fn release(cib: &mut EditableCib) {
        remove(cib, &[PREFERENCE, BAN]);
    }

    /// Whether a trial bans a resource from its old node.
    #[must_use]
    pub fn has_ban(cib: &Cib) -> bool {
        !constraints(cib.section("constraints"), &[BAN]).is_empty()
    }

    /// Whether a trial holds a resource on its node.
    #[must_use]
    pub fn is_in(cib: &Cib) -> bool {
        !constraints(cib.section("constraints"), &[PREFERENCE, BAN]).is_empty()
    }
}

fn constraints(section: Option<ElementRef<'_>>, ids: &[&str]) -> Vec<ElementId> {
    let all = section.into_iter().flat_map(ElementRef::children);
    all.filter(|constraint| constraint.id().is_some_and(|id| ids.contains(&id))).map(ElementRef::element_id).collect()
}

fn remove(cib: &mut EditableCib, ids: &[&str]) {
    for constraint in constraints(cib.section("constraints"), ids) {
        cib.tree_mut().remove(constraint);
    }
}

/// The proof for a node that has just had its turn. The request has the nodes that are left.
#[must_use]
pub fn proof(cib: &Cib, settings: &Settings, request: Request<'_>, node: &str) -> Proof {
    let (mut trials, state) = Trials::begin(cib, settings, request);
    choose(&mut trials, settings, &state, node, request.nodes)
}

/// The turns as they will be if the roll needs a move for its proof. That resource is then elsewhere in all later turns.
#[must_use]
pub fn with_trial(cib: &Cib, settings: &Settings, request: Request<'_>, turns: Vec<Turn>) -> Vec<Turn> {
    let (mut trials, mut state) = Trials::begin(cib, settings, request);
    let order = Vec::from_iter(turns.iter().map(|turn| turn.node.clone()));
    for (at, node) in order.iter().enumerate().take(order.len().saturating_sub(1)) {
        state = trials.take_turn(&state, node).1;
        let left = Request { nodes: &order[at + 1..], ..request };
        match choose(&mut trials, settings, &state, node, left.nodes) {
            Proof::Runs(_) => break,
            Proof::Move(trial) => return continued(&mut trials, &state, turns[..=at].to_vec(), trial, left).unwrap_or(turns),
            Proof::Impossible => {}
        }
    }
    turns
}

/// Adds a trial to the last of these turns, and then the turns of the nodes that are left.
fn continued(
    trials: &mut Trials<'_>,
    before: &State,
    mut turns: Vec<Turn>,
    trial: TrialMove,
    left: Request<'_>,
) -> Option<Vec<Turn>> {
    let moved = trials.edit(before, |cib| trial.begin(cib))?;
    let mut state = if trial.ban.is_some() { trials.edit(&moved.state, TrialMove::lift_ban)?.state } else { moved.state };
    let proving = turns.last_mut()?;
    proving.interruptions.extend(moved.interruptions);
    proving.trial = Some(trial);

    for turn in turns_from(trials, &state, left) {
        state = trials.take_turn(&state, &turn.node).1;
        turns.push(turn);
    }
    let released = trials.edit(&state, TrialMove::release)?;
    let last = turns.last_mut()?;
    last.on_release = (!released.interruptions.is_empty()).then_some(released.outcome);
    last.interruptions.extend(released.interruptions);
    Some(turns)
}

/// A resource that could be moved.
struct Candidate {
    trial: TrialMove,
    has_instances: bool,
    /// The nodes where it is active.
    origins: BTreeSet<String>,
}

fn choose(trials: &mut Trials<'_>, settings: &Settings, state: &State, node: &str, left: &[String]) -> Proof {
    let (present, mut absent): (Vec<_>, Vec<_>) =
        candidates(state, settings, node).into_iter().partition(|candidate| candidate.origins.contains(node));
    let runs = |candidate: &Candidate| Proof::Runs(candidate.trial.resource.clone());
    if let Some(single) = present.iter().find(|candidate| !candidate.has_instances) {
        return runs(single);
    }
    // An instance of a clone is a proof, too, but a weak one: it may be a mere ping. So a move that costs nothing is still made.
    absent.retain(|candidate| present.is_empty() || !candidate.has_instances);
    absent.sort_by_key(|candidate| (!candidate.origins.iter().all(|origin| left.contains(origin)), candidate.has_instances));
    let possible = absent.into_iter().filter_map(|candidate| rehearse(trials, state, candidate, left));
    let best = possible.take(COMPARED_MOVES).min_by_key(|(cost, _)| *cost).map(|(_, trial)| trial);
    match (best, present.first()) {
        (Some(trial), instance) if trial.extra_downtime.is_empty() || instance.is_none() => Proof::Move(trial),
        (_, instance) => instance.map_or(Proof::Impossible, runs),
    }
}

/// The running resources that are on a node, or not banned from it. A fence device or a connection proves nothing about services.
fn candidates(state: &State, settings: &Settings, node: &str) -> Vec<Candidate> {
    let cluster = &decide(&state.cib, settings, Policy::Careful).run.cluster;
    let Some(target) = cluster.node_named(node).filter(|&target| cluster[target].is_available()) else { return Vec::new() };
    let mut candidates = Vec::new();
    for &top in &cluster.top {
        let services = running_services(cluster, &state.survey, top);
        let origins: BTreeSet<String> =
            services.iter().filter_map(|service| state.survey.services.get(service)).flat_map(|at| at.nodes.clone()).collect();
        let is_allowed = |part: ResourceId| cluster.allowed[part].score(target).is_some_and(|score| score > Score::NEVER);
        if origins.contains(node) || !origins.is_empty() && cluster.tree_of(top).into_iter().any(is_allowed) {
            let resource = cluster[top].xml_id.clone();
            let trial = TrialMove { resource, node: node.to_owned(), ban: None, services, extra_downtime: Vec::new() };
            candidates.push(Candidate { trial, has_instances: cluster[top].is_clone() || cluster[top].is_bundle(), origins });
        }
    }
    candidates
}

fn running_services(cluster: &Cluster, survey: &Survey, top: ResourceId) -> BTreeSet<String> {
    // What is inside a bundle runs on the bundle's own nodes.
    let parts = if cluster[top].is_bundle() { vec![top] } else { cluster.leaves(top) };
    let runs = |service: &&str| survey.services.get(*service).is_some_and(|at| !at.is_connection && !at.nodes.is_empty());
    parts.into_iter().map(|part| service_of(cluster, part)).filter(runs).map(str::to_owned).collect()
}

/// Extra downtime counts most, then switchovers. Among equal moves, the one that tries the most services proves the most.
type Cost = (usize, usize, Reverse<usize>);

/// Makes the move on a copy. None if the resource doesn't arrive, or another one suffers.
fn rehearse(trials: &mut Trials<'_>, before: &State, candidate: Candidate, left: &[String]) -> Option<(Cost, TrialMove)> {
    let Candidate { mut trial, origins, .. } = candidate;
    // A ban is the second choice: while it lasts, the resource can't return if it fails on the patched node.
    for ban in [None, origins.last().cloned()] {
        trial.ban = ban;
        let mut cib = EditableCib::parse(&before.cib.to_xml()).ok()?;
        trial.begin(&mut cib);
        let Some((after, interruptions)) = trials.reconfigure(before, Cib::parse(cib.to_xml()).ok()?) else { continue };
        if !after.lacks_after(&trial, &before.survey).is_empty() {
            continue;
        }
        let is_extra = |found: &&Interruption| !takes_place_of_later_move(found, &before.survey, &after, &trial.node, left);
        trial.extra_downtime = interruptions.iter().filter(is_extra).map(|found| found.resource.clone()).collect();
        let switchovers = interruptions.iter().filter(|found| found.kind == InterruptionKind::Demoted).count();
        return Some(((trial.extra_downtime.len(), switchovers, Reverse(trial.services.len())), trial));
    }
    None
}

/// Whether a service leaves a node that still has its turn for the patched one, where it can stay.
fn takes_place_of_later_move(interruption: &Interruption, before: &Survey, after: &Survey, node: &str, left: &[String]) -> bool {
    let places = |survey: &Survey| {
        let presence = survey.services.get(&interruption.resource)?;
        Some(if interruption.kind == InterruptionKind::Demoted { &presence.primaries } else { &presence.nodes }.clone())
    };
    places(before)
        .zip(places(after))
        .is_some_and(|(old, new)| old.iter().all(|origin| left.contains(origin)) && new.contains(node))
}
