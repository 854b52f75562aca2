//! A plan: what the cluster would do from some state on, and what comes of it.

mod downtime;
mod element;
mod large;
mod picture;
mod reason;
mod rows;
mod services;
mod summary;
mod warnings;

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use pengine::careful::Policy;
use pengine::cib::{EditableCib, ElementId, ElementRef};
use pengine::interruption::{Interruption, interruptions};
use pengine::outcome::{EffectKind, Groups, Outcome};
use pengine::report::document::{ClusterStatus, NodeAction, NodeVerb, PlannedAction, SimulationReport};
use pengine::simulate::{EffectiveTime, Injections, SessionOptions, simulate_report};
use pengine::transition::Transition;
use pengine::{Cib, Rebalancing, Settings, Snapshot};
use pengine_control::Forecast;
use pengine_controller::forecast::outcome_of;
use pengine_host::time_zone::with_assumed_zone;

use crate::clock::now;
use crate::links::service_id;
use crate::problem::Problem;
use rows::Kind;

pub(crate) use element::element;

/// The time that a plan is made for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PlannedFor {
    /// The present, whatever time the CIB was saved at.
    Now,
    /// The time at which the CIB was saved.
    SavedTime,
}

/// What the cluster would do, and the state afterwards.
#[derive(Debug)]
pub(crate) struct Plan {
    report: SimulationReport,
    transition: Option<Transition>,
    /// How long services would be away.
    interruptions: Vec<Interruption>,
    /// The nodes that fail or leave before the cluster acts.
    gone: Vec<String>,
    /// The nodes that the plan fences.
    fenced: BTreeSet<String>,
    /// What it all comes to. Without a forecast, as for a saved input, that is only what this transition plans.
    outcome: Outcome,
    /// The services that have gone down with their nodes.
    fallen: BTreeSet<String>,
    /// The services that would stay if they had a stickiness.
    rebalancing: Option<Rebalancing>,
    /// Fencing is on, and the configuration has no fence device.
    misses_fence_device: bool,
    /// Services that the cluster doesn't have yet, so they have no page.
    new_services: BTreeSet<String>,
    /// The services that stop because they are removed.
    removed: BTreeSet<String>,
    /// The services that a later plan starts again.
    returning: BTreeSet<String>,
    /// The primitives that the user has asked to start, stop, restart or move.
    requested: BTreeSet<String>,
    /// The state before a change. The plan itself begins with the changed configuration.
    unchanged: Option<ClusterStatus>,
    /// The plan that comes first, and stops the services that a change removes.
    stopping: Option<Box<Plan>>,
    /// What the daemon or the engine predicts. The rest of the plan then only adds reasons and times.
    forecast: Option<Forecast>,
}

impl Plan {
    /// Plans for a CIB, after these things have happened. This takes a while for a large cluster.
    pub(crate) fn of(document: &str, injections: Injections, time: PlannedFor) -> Result<Self, Problem> {
        Ok(Self::with_result(document, injections, time)?.0)
    }

    /// Plans for the CIB in which some services are told to stop, and from there for the one that lacks them.
    pub(crate) fn after_removal(removed: BTreeSet<String>, stopping: &str, changed: &str) -> Result<Self, Problem> {
        let (mut first, stopped) = Self::with_result(stopping, Injections::default(), PlannedFor::Now)?;
        let editable = |text: &str| EditableCib::parse(text).map_err(|error| Problem::Internal(error.to_string()));
        let stopped = editable(&stopped.to_xml())?;
        let mut next = stopped.clone();
        next.merge(&stopped, &editable(changed)?);
        let second = Self::of(&next.to_xml(), Injections::default(), PlannedFor::Now)?;
        first.returning = services::returning(&first.report, &second.report);
        first.removed = removed;
        Ok(Self { stopping: Some(Box::new(first)), ..second })
    }

    /// The plan, and the CIB after it.
    fn with_result(document: &str, injections: Injections, time: PlannedFor) -> Result<(Self, Cib), Problem> {
        let mut cib = parse(document)?;
        if time == PlannedFor::Now {
            Policy::name_in(&mut cib);
        }
        let gone = [&injections.node_fail[..], &injections.node_down].concat();
        let options = SessionOptions {
            process: true,
            execute: true,
            transition: true,
            keep_input: true,
            injections,
            datetime: (time == PlannedFor::Now).then(|| cib.zone_or_utc().text_with_offset(now())),
            real_now: now(),
            ..SessionOptions::default()
        };
        let (session, report) = simulate_report(cib.clone(), &options).map_err(|error| Problem::Invalid(error.to_string()))?;
        let interruptions = session.transition.as_ref().map(|transition| interruptions(&cib, transition)).unwrap_or_default();
        let fenced = report.actions.iter().flatten().filter_map(|action| match action {
            PlannedAction::Node(NodeAction { action: NodeVerb::Fence, node, .. }) => Some(node.clone()),
            _ => None,
        });
        let fenced: BTreeSet<String> = fenced.collect();
        let settings = Settings { now: EffectiveTime::of(&cib, options.datetime.as_deref(), now()).now, ..Settings::default() };
        let moves = report.actions.iter().flatten().any(|action| Kind::of_action(action).is_move());
        let plan = Self {
            rebalancing: session.input.filter(|_| moves).and_then(|input| Rebalancing::of(&input, &settings)),
            outcome: Outcome::of_plan(report.actions.iter().flatten(), Groups::of(&cib)),
            fallen: services::fallen(&report, &Vec::from_iter(gone.iter().chain(&fenced).cloned())),
            fenced,
            report,
            transition: session.transition,
            interruptions,
            gone,
            misses_fence_device: misses_fence_device(cib),
            new_services: BTreeSet::new(),
            removed: BTreeSet::new(),
            returning: BTreeSet::new(),
            requested: BTreeSet::new(),
            unchanged: None,
            stopping: None,
            forecast: None,
        };
        Ok((plan, session.cib))
    }

    /// The same plan for a cluster that has only the services of this document yet.
    pub(crate) fn starting_from(mut self, present: &str) -> Result<Self, Problem> {
        let present = parse(present)?;
        let known: BTreeSet<&str> =
            present.section("resources").into_iter().flat_map(ElementRef::descendants).filter_map(ElementRef::id).collect();
        let planned = self.before().into_iter().flat_map(ClusterStatus::primitives).map(|at| service_id(&at.name));
        self.new_services = planned.filter(|service| !known.contains(service)).map(str::to_owned).collect();
        self.unchanged = Some(Snapshot::read(&present, &Settings { now: now(), ..Settings::default() }).status());
        Ok(self)
    }

    /// The same plan, in which these nodes have lost their power. A remote node is only a broken connection for the scheduler.
    pub(crate) fn without_nodes(mut self, nodes: Vec<String>) -> Self {
        self.gone.extend(nodes);
        self.gone.sort_unstable();
        self.gone.dedup();
        self
    }

    /// The same plan, in which the user is the reason for what happens to these primitives.
    pub(crate) fn on_request_for(self, requested: BTreeSet<String>) -> Self {
        Self { requested, ..self }
    }

    /// The same plan, with what will happen until the cluster is stable.
    pub(crate) fn with_forecast(mut self, forecast: Option<Forecast>) -> Self {
        if let Some(forecast) = &forecast {
            self.outcome = outcome_of(forecast);
            // The scheduler also plans a fencing that can't succeed. During maintenance it plans none, but the daemon fences on request.
            self.fenced = self.outcome.fenced.iter().cloned().collect();
        }
        Self { forecast, ..self }
    }

    /// Whether something happens to a service.
    pub(crate) fn changes(&self, service: &str) -> bool {
        let is_about =
            |action: &PlannedAction| matches!(action, PlannedAction::Resource(action) if service_id(&action.resource) == service);
        self.actions().iter().any(is_about) || self.stopping.as_ref().is_some_and(|first| first.changes(service))
    }

    /// Whether this is an instance of a clone, and the clone still runs after the plan.
    fn goes_on_elsewhere(&self, instance: &str) -> bool {
        let mut after = self.report.revised_status.iter().flat_map(ClusterStatus::primitives);
        let service = service_id(instance);
        service != instance && after.any(|at| at.active && service_id(&at.name) == service)
    }

    /// A number that differs if something else happens. The reasons don't count.
    pub(crate) fn fingerprint(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        for action in self.actions() {
            match action {
                PlannedAction::Node(at) => (at.action == NodeVerb::Fence, &at.node, &at.fencing).hash(&mut hasher),
                PlannedAction::Resource(at) => {
                    (at.action.as_str(), &at.resource, &at.origin, &at.destination, at.blocked).hash(&mut hasher);
                }
            }
        }
        for step in self.forecast.iter().flat_map(|forecast| &forecast.summary) {
            (step.action, &step.resource, &step.node, &step.target).hash(&mut hasher);
        }
        self.outcome.resources(EffectKind::is_outage).hash(&mut hasher);
        self.stopping.as_ref().map(|first| first.fingerprint()).hash(&mut hasher);
        hasher.finish()
    }

    /// The state that the plan begins with.
    pub(crate) fn before(&self) -> Option<&ClusterStatus> {
        self.report.current_status.as_ref()
    }

    /// The state without the change that the plan is for.
    fn present(&self) -> Option<&ClusterStatus> {
        self.unchanged.as_ref().or(self.before())
    }

    /// Whether a node is down or will be fenced, so that its resources end without a stop.
    fn is_lost(&self, node: &str) -> bool {
        let is_offline = |status: &ClusterStatus| status.nodes.iter().any(|found| found.name == node && !found.online);
        self.gone.iter().any(|gone| gone == node) || self.before().is_some_and(is_offline) || self.fenced.contains(node)
    }

    /// Whether a resource goes down with its node, before the cluster acts.
    fn has_fallen(&self, instance: &str) -> bool {
        self.fallen.contains(service_id(instance))
    }

    fn actions(&self) -> &[PlannedAction] {
        self.report.actions.as_deref().unwrap_or_default()
    }
}

pub(crate) fn parse(document: &str) -> Result<Cib, Problem> {
    Cib::parse(document).map(with_assumed_zone).map_err(|error| Problem::Internal(error.to_string()))
}

/// Whether the cluster can do nothing, because its configuration has no fence device. The engine also counts a deleted one as long as its
/// history is there, so this looks at a copy without histories.
fn misses_fence_device(mut cib: Cib) -> bool {
    let states = cib.section("status").into_iter().flat_map(ElementRef::children).map(ElementRef::element_id);
    let states: Vec<ElementId> = states.collect();
    states.into_iter().for_each(|state| cib.tree_mut().remove(state));
    let settings = Settings { now: now(), ..Settings::default() };
    let has_services = cib.section("resources").is_some_and(|section| section.children().next().is_some());
    has_services && Snapshot::read(&cib, &settings).misses_fence_device()
}
