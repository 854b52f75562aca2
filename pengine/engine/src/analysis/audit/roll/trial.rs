//! Puts a node of a copy of the cluster into standby, and takes it out again.

use std::collections::BTreeMap;

use super::super::agents::Locks;
use super::super::course::{Events, known_facts};
use super::super::environment::Environment;
use super::super::services::{leaves, service_of};
use super::super::stability::{End, StableState, run_until_stable};
use super::{LackKind, Obstacle, Request, Survey, Turn};
use crate::agent::AgentAttribute;
use crate::analysis::careful::{Policy, decide};
use crate::analysis::interruption::{Interruption, InterruptionKind, interruptions_by};
use crate::analysis::outcome::{self, Act, Outcome, Step};
use crate::analysis::record::StatusSection;
use crate::cib::{Cib, EditableCib};
use crate::model::{Cluster, ResourceId, Settings};
use crate::schedule::{Configuration, Snapshot};

const STANDBY: &str = "standby";

/// What all turns have in common.
pub(super) struct Trials<'t> {
    /// Only the real histories say how long operations take.
    original: &'t Cib,
    settings: &'t Settings,
    request: Request<'t>,
    configuration: Configuration,
    environment: Environment,
}

/// A cluster at rest.
pub(super) struct State {
    pub cib: Cib,
    cluster: Cluster,
    locks: Locks,
    pub survey: Survey,
}

/// What a change leads to.
pub(super) struct Trial {
    pub outcome: Outcome,
    pub state: State,
    pub interruptions: Vec<Interruption>,
    is_settled: bool,
}

impl<'t> Trials<'t> {
    pub fn begin(cib: &'t Cib, settings: &'t Settings, request: Request<'t>) -> (Self, State) {
        let (environment, _) = Environment::of(cib, settings, &known_facts(cib, &Events::default()));
        let mut trials =
            Self { original: cib, settings, request, configuration: Configuration::read(cib, settings), environment };
        let (state, _) = trials.settle(cib.clone(), trials.environment.locks.clone());
        trials.environment.come_to_rest(&state.cluster, state.locks.clone());
        (trials, state)
    }

    pub fn take_turn(&mut self, before: &State, node: &str) -> (Turn, State) {
        let mut away = self.set_standby(before, node, Some("on"));
        let mut obstacles =
            Vec::from_iter(away.state.survey.lacks_without(node, &before.survey).into_iter().map(Obstacle::Meanwhile));
        hand_over_scores(before, &mut away.state);
        let standby = before.cluster.node_named(node).and_then(|node| before.cluster[node].attribute(STANDBY));
        let back = self.set_standby(&away.state, node, standby);
        // The scores of a copy are guesses.
        let lacks = back.state.survey.lacks(&before.survey).into_iter().filter(|lack| lack.kind != LackKind::Candidate);
        obstacles.extend(lacks.filter(|lack| !before.survey.is_dispensable(&lack.service)).map(Obstacle::Afterwards));
        obstacles.extend((!away.is_settled || !back.is_settled).then_some(Obstacle::Unrest));
        let on_return = (!back.interruptions.is_empty()).then_some(back.outcome);
        let interruptions = [away.interruptions, back.interruptions].concat();
        let (node, outcome) = (node.to_owned(), away.outcome);
        (Turn { node, interruptions, outcome, on_return, trial: None, on_release: None, obstacles }, back.state)
    }

    fn set_standby(&mut self, before: &State, node: &str, value: Option<&str>) -> Trial {
        let mut cib = before.cib.clone();
        set_attribute(&mut cib, &before.cluster, node, STANDBY, value);
        self.follow(before, cib)
    }

    /// What another configuration comes to. None if the cluster doesn't come to rest.
    pub fn reconfigure(&mut self, before: &State, cib: Cib) -> Option<(Survey, Vec<Interruption>)> {
        let own = std::mem::replace(&mut self.configuration, Configuration::read(&cib, self.settings));
        let Trial { state, interruptions, is_settled, .. } = self.follow(before, cib);
        self.configuration = own;
        is_settled.then_some((state.survey, interruptions))
    }

    /// Changes the configuration for all that follows.
    pub fn edit(&mut self, before: &State, change: impl FnOnce(&mut EditableCib)) -> Option<Trial> {
        let mut edited = EditableCib::parse(&before.cib.to_xml()).ok()?;
        change(&mut edited);
        let cib = Cib::parse(edited.to_xml()).ok()?;
        self.configuration = Configuration::read(&cib, self.settings);
        let mut trial = self.follow(before, cib);
        hand_over_scores(before, &mut trial.state);
        Some(trial)
    }

    fn follow(&mut self, before: &State, cib: Cib) -> Trial {
        let first_plan = decide(&cib, self.settings, Policy::Careful);
        // Otherwise the agents would bring back the scores of an earlier state.
        self.environment.agents.come_to_rest(&first_plan.run.cluster);
        let transition = first_plan.transition();
        let estimates = by_service(&before.cluster, interruptions_by(self.original, self.request.measurements, &transition));
        let (state, stable) = self.settle(cib, before.locks.clone());
        let interruption = |(service, kind): (&String, InterruptionKind)| {
            let estimate = estimates.get(&(service.as_str(), kind == InterruptionKind::Demoted));
            let (duration_ms, is_complete) = estimate.map_or((None, false), |found| (found.duration_ms, found.is_complete));
            Interruption { resource: service.clone(), kind, duration_ms, is_complete }
        };
        let interruptions = interrupted(&before.survey, &state.survey, &stable).map(interruption).collect();
        let acts = [(Act::Stop, &stable.stopped), (Act::Start, &stable.started), (Act::Migrate, &stable.migrated)];
        let steps = acts.into_iter().flat_map(|(act, places)| places.iter().map(move |(name, node)| Step::new(act, name, node)));
        let [old, new] = [before, &state].map(|at| outcome::State::in_cluster(&at.cib, &at.cluster));
        let outcome = Outcome::between(&old, &new, &Vec::from_iter(steps)).without_old_outages();
        Trial { outcome, state, interruptions, is_settled: stable.end == End::Settled }
    }

    fn settle(&mut self, mut cib: Cib, locks: Locks) -> (State, StableState) {
        self.environment.locks = locks;
        let Ok((stable, _)) = run_until_stable(&mut cib, self.settings, &self.configuration, &self.environment, &[]);
        let mut run = Snapshot::read(&cib, self.settings).run;
        let (survey, cluster) = (Survey::of_run(&mut run, self.request.premises), run.cluster);
        (State { cib, cluster, locks: stable.locks.clone(), survey }, stable)
    }
}

/// The services that were gone for a while, or had no primary, and are back.
fn interrupted<'s>(
    before: &'s Survey,
    after: &'s Survey,
    stable: &'s StableState,
) -> impl Iterator<Item = (&'s String, InterruptionKind)> {
    before.services.iter().filter(|(_, was)| !was.is_connection && !was.nodes.is_empty()).filter_map(|(service, was)| {
        let now = after.services.get(service)?;
        let place = |node: &String| (service.clone(), node.clone());
        if !was.primaries.is_empty() {
            let is_demoted = was.primaries.iter().all(|node| stable.demoted.contains(&place(node)));
            return (is_demoted && !now.primaries.is_empty()).then_some((service, InterruptionKind::Demoted));
        }
        // A live migration has a stop, but no start.
        let is_started = now.nodes.iter().any(|node| stable.started.contains(&place(node)));
        (is_started && was.nodes.iter().all(|node| stable.stopped.contains(&place(node))))
            .then_some((service, InterruptionKind::Stopped))
    })
}

/// The longest interruption of each service, by its name and whether it is a demotion.
fn by_service(cluster: &Cluster, mut interruptions: Vec<Interruption>) -> BTreeMap<(&str, bool), Interruption> {
    let names =
        |leaf: ResourceId| [&cluster[leaf].id, &cluster[leaf].xml_id].map(|name| (name.as_str(), service_of(cluster, leaf)));
    let services: BTreeMap<&str, &str> = leaves(cluster).flat_map(names).collect();
    interruptions.sort_by_key(|interruption| interruption.duration_ms);
    let with_key =
        |found: Interruption| Some(((*services.get(found.resource.as_str())?, found.kind == InterruptionKind::Demoted), found));
    interruptions.into_iter().filter_map(with_key).collect()
}

/// Agents give their primary the best score. Without that, each former primary would seem to take its role back.
fn hand_over_scores(before: &State, after: &mut State) {
    for (service, was) in &before.survey.services {
        let name = AgentAttribute::promotion_score(service).name;
        let score = was.primaries.first().and_then(|node| before.cluster[before.cluster.node_named(node)?].attribute(&name));
        let Some((score, now)) = score.zip(after.survey.services.get(service)) else { continue };
        for node in now.primaries.difference(&was.primaries) {
            set_attribute(&mut after.cib, &after.cluster, node, &name, Some(score));
        }
    }
}

/// Sets a transient attribute, which takes precedence over a permanent one.
fn set_attribute(cib: &mut Cib, cluster: &Cluster, node: &str, name: &str, value: Option<&str>) {
    let Some(node) = cluster.node_named(node).map(|node| &cluster[node]) else { return };
    let mut section = StatusSection::new(cib, false);
    if let Ok(state) = section.node_state(&node.name, Some(&node.id)) {
        section.remove_transient_attributes(state, |other| other == name);
        value.into_iter().for_each(|value| section.set_transient_attribute(state, name, value));
    }
    section.finish();
}
