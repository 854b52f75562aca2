//! Tries failures on copies of a cluster, and reports what happens to its services.
//!
//! An [`Audit`] first brings the cluster to a stable state. Its scenarios are independent, so the caller may run them in parallel.

mod admission;
mod agents;
mod best_state;
mod by_component;
mod caveats;
pub(crate) mod course;
mod environment;
mod failed_stops;
mod faults;
mod fenced_remotes;
mod healthy_values;
pub(crate) mod loops;
pub(crate) mod mishaps;
mod monitors;
mod network;
mod old_histories;
mod outcome;
mod pending;
mod premises;
mod remedies;
pub(crate) mod roll;
mod scenario;
mod scope;
mod services;
mod shared_storage;
pub(crate) mod situation;
mod stability;
mod survivors;
mod verdict;

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

pub use admission::{ADMISSION, Admission, Shortage};
use by_component::ComponentPlanner;
pub use caveats::Caveat;
use environment::{Environment, cluster_nodes};
use failed_stops::{Aftermath, FailedStops};
use faults::Faults;
#[doc(hidden)]
pub use loops::records_against_loop;
use monitors::Unnoticed;
pub use outcome::{AuditReport, Disturbance, Move, Reduction, ScenarioReport, SingleNode, SinglePoint};
#[cfg(feature = "check")]
pub(crate) use premises::has_live_state;
pub use premises::{Assumption, Premises};
pub(crate) use remedies::AuditRemedy;
pub use scenario::Scenario;
use scope::{ExcerptScope, Scope};
use services::Services;
pub(crate) use services::service_of;
pub use stability::End;
use stability::{FirstState, StableState, forget_restart_digests, run_observed, run_until_stable};
pub use survivors::Survivors;
pub use verdict::{Cause, StuckPlan, Verdict, WeakPoint};

pub use super::careful::AvoidableLoss;
use crate::analysis::careful::{FleetPlanner, KeptPlace, Policy};
use crate::analysis::fencing::FenceSetup;
use crate::analysis::readiness::Unready;
use crate::analysis::record::StatusSection;
use crate::analysis::simulate::SimulateError;
use crate::base::passes::uncounted;
use crate::cib::Cib;
use crate::model::{Cluster, NodeMembership, Settings};
use crate::plan::known_histories::has_rules;
use crate::schedule::{Baseline, Configuration, Excerpt, Missing, Snapshot, TRIES};

/// The version of the output format. It grows when a field goes away or changes its meaning, not when one is added.
pub const FORMAT: u32 = 1;

/// Tries each single failure, and says whether the services survive it. An [`Audit`] can also try pairs, and work in parallel.
///
/// ```
/// # use pengine_engine as pengine;
/// # fn judge(cib: &pengine::Cib) {
/// let verdict = pengine::audit::audit(cib, &pengine::Settings::default());
/// println!("{} single points of failure", verdict.weak_points.len());
/// # }
/// ```
#[must_use]
pub fn audit(cib: &Cib, settings: &Settings) -> Verdict {
    let audit = Audit::begin(cib, settings);
    audit.verdict(audit.report(audit.scenarios(1).iter().map(|scenario| audit.carry_out(scenario)).collect()))
}

/// Writes the membership of the settings into the document. Otherwise it would keep each node online that a scenario lets fail.
fn record_membership(cib: &mut Cib, membership: &[NodeMembership]) {
    let mut section = StatusSection::new(cib, false);
    for NodeMembership { node, member, controller, join, expected } in membership {
        // The scheduler ignores the membership of an unknown node, too.
        let Ok(state) = section.node_state(node, None) else { continue };
        let (member, controller) = (if *member { "true" } else { "false" }, if *controller { "online" } else { "offline" });
        for (name, value) in [("in_ccm", member), ("crmd", controller), ("join", join), ("expected", expected)] {
            section.tree.set(state, name, value);
        }
    }
}

/// A cluster in a stable state, on which scenarios are tried.
#[derive(Debug)]
pub struct Audit {
    cib: Cib,
    settings: Settings,
    configuration: Configuration,
    /// Nothing if each scenario has to plan for all resources.
    baseline: Option<Baseline>,
    /// Nothing if the components can't be planned apart.
    by_component: Option<ComponentPlanner>,
    /// The model of the CIB.
    cluster: Cluster,
    services: Services,
    /// Those of them that run.
    running: Survivors,
    faults: Faults,
    failed_stops: FailedStops,
    unnoticed: Unnoticed,
    /// The services whose loss is no fault.
    accepted: BTreeSet<String>,
    environment: Environment,
    caveats: Vec<Caveat>,
    assumptions: Vec<Assumption>,
    /// How it became stable.
    stable: StableState,
    /// Copies of the CIB that earlier scenarios have changed. Their memory is used again.
    used_copies: Mutex<Vec<Cib>>,
}

impl Audit {
    /// Carries out the pending transitions until nothing is left to do. If the CIB has no live state, the audit assumes one.
    #[must_use]
    pub fn begin(cib: &Cib, settings: &Settings) -> Self {
        let premises = Premises::default();
        // If no state can be added, the audit finds that nothing runs.
        Self::begin_with(cib, settings, &premises)
            .unwrap_or_else(|_| Self::of(cib.clone(), settings.clone(), &premises, Vec::new()))
    }

    /// The same with what the caller knows beyond the CIB.
    ///
    /// # Errors
    ///
    /// If the premises name an unknown node, or if it is ambiguous what to change for them. If the configuration is past a limit.
    pub fn begin_with(cib: &Cib, settings: &Settings, premises: &Premises) -> Result<Self, SimulateError> {
        cib.check_limits(settings)?;
        let (premises, values) = healthy_values::added_to(premises, cib, settings)?;
        let mut audit = Self::on_premises(cib, settings, &premises)?;
        audit.assumptions.extend((!values.is_empty()).then_some(Assumption::HealthyAttributes(values)));
        Ok(audit)
    }

    fn on_premises(cib: &Cib, settings: &Settings, premises: &Premises) -> Result<Self, SimulateError> {
        let mut cib = cib.clone();
        let tickets = premises.apply(&mut cib, settings)?;
        Ok(Self::of(cib, settings.clone(), premises, tickets))
    }

    fn of(mut cib: Cib, mut settings: Settings, premises: &Premises, tickets: Vec<String>) -> Self {
        record_membership(&mut cib, &std::mem::take(&mut settings.membership));
        treat_heartbeat_scripts_as_lsb(&mut cib);
        old_histories::drop_instance_numbers(&mut cib, &settings);
        let (mut environment, mut assumptions) = Environment::of(&cib, &settings, premises);
        assumptions.extend((!tickets.is_empty()).then_some(Assumption::Tickets(tickets)));
        environment.caveats.extend(caveats::unfit_replicas(&cib, &settings));
        environment.caveats.extend(Unready::all(&cib, &settings).into_iter().map(Caveat::Unready));
        let mut configuration = Configuration::read(&cib, &settings);
        let mut present = FirstState::default();
        let Ok((stable, services)) = run_observed(&mut cib, &settings, &configuration, &environment, &[], &mut present);
        let recovered =
            present.0.filter(|_| !assumptions.contains(&Assumption::NoLiveState)).map(|present| services.gained_since(&present));
        assumptions.extend(recovered.filter(|recovered| !recovered.is_empty()).map(Assumption::DueActionsSucceed));
        forget_restart_digests(&mut cib);
        let mut run = Snapshot::read(&cib, &settings).run;
        environment.come_to_rest(&run.cluster, stable.locks.clone());
        configuration.remember_histories(&mut run);
        // The placer's plans are never those of a baseline.
        let has_baseline = !(has_rules(&cib) || environment.is_own && run.cluster.counts_capacities());
        let baseline = if has_baseline { configuration.remember_plan(&cib, &settings) } else { None };
        let faults = Faults::of(&mut run);
        let failed_stops = if faults.is_large { FailedStops::of(&mut run, &environment) } else { FailedStops::default() };
        let cluster = run.cluster;
        let unnoticed = Unnoticed::of(&cluster);
        let accepted = premises.accepted_services(&cluster);
        assumptions.extend((!accepted.is_empty()).then(|| Assumption::AcceptedLosses(accepted.iter().cloned().collect())));
        let without_monitor = services::leaves(&cluster).filter(|&leaf| monitors::must_have_none(&cluster[leaf]));
        let without_monitor = Vec::from_iter(without_monitor.map(|leaf| cluster[leaf].xml_id.clone()).collect::<BTreeSet<_>>());
        assumptions.extend((!without_monitor.is_empty()).then_some(Assumption::NeedNoMonitor(without_monitor)));
        assumptions.extend(network::unwatched_addresses(&cib, &cluster).map(Assumption::ClientNetworkWorks));
        let mut caveats = caveats::all(environment.fencing.as_ref(), &unnoticed);
        caveats.append(&mut environment.caveats);
        caveats.extend(KeptPlace::in_cluster(&cluster).into_iter().map(Caveat::KeptPlace));
        cib.tree_mut().watch();
        let policy = if environment.is_own { Policy::Careful } else { Policy::Pacemaker };
        let may_divide = stable.end == End::Settled && stable.unfenced.is_empty() && !services.need_votes(&cluster);
        let by_component = may_divide.then(|| FleetPlanner::for_simulations(&mut cib, &settings, policy)).flatten();
        Self {
            by_component: by_component.map(ComponentPlanner::from),
            running: Survivors::of(services.running().cloned()),
            cib,
            settings,
            configuration,
            baseline,
            cluster,
            services,
            faults,
            failed_stops,
            unnoticed,
            accepted,
            environment,
            caveats,
            assumptions,
            stable,
            used_copies: Mutex::default(),
        }
    }

    /// The stable state that the scenarios begin with, and what is assumed for it.
    #[cfg(test)]
    pub(crate) fn assumed_state(&self) -> (&Cib, &[Assumption]) {
        (&self.cib, &self.assumptions)
    }

    /// Gaps in the configuration that may do harm even if no scenario shows it.
    #[must_use]
    pub fn caveats(&self) -> &[Caveat] {
        &self.caveats
    }

    /// The scenarios to try: single failures, and with a depth of 2 also the failure of each pair of nodes.
    #[must_use]
    pub fn scenarios(&self, depth: usize) -> Vec<Scenario> {
        let mut all = scenario::all(&self.cluster, depth);
        let has_no_monitor =
            |name: &str| self.cluster.find_for_constraint(name).is_some_and(|at| monitors::must_have_none(&self.cluster[at]));
        all.retain(|scenario| !matches!(scenario, Scenario::ResourceFailure { resource, .. } if has_no_monitor(resource)));
        all
    }

    /// Tries a scenario on a copy of the cluster, and carries out the transitions that follow.
    #[must_use]
    pub fn carry_out(&self, scenario: &Scenario) -> ScenarioReport {
        let mut report = self.report_on(scenario);
        [&mut report.lost, &mut report.demoted]
            .into_iter()
            .for_each(|losses| losses.retain(|service| !self.accepted.contains(service)));
        report
    }

    fn report_on(&self, scenario: &Scenario) -> ScenarioReport {
        if self.unnoticed.cause_for(scenario).is_some() {
            let stable = StableState::new(self.stable.end.clone());
            let own = scenario.service().map(|service| self.services.only([service]));
            return ScenarioReport::of(scenario, &stable, [own.as_ref().unwrap_or(&self.services); 2], &self.running);
        }
        let shared = self.failed_stops.aftermath(scenario, |example| self.simulate(example).narrowed(&self.services));
        shared.map_or_else(|| self.report_of(scenario, &self.simulate(scenario)), |shared| self.report_of(scenario, shared))
    }

    fn report_of(&self, scenario: &Scenario, Aftermath { stable, before, after }: &Aftermath) -> ScenarioReport {
        ScenarioReport::of(scenario, stable, [before.as_ref().unwrap_or(&self.services), after], &self.running)
    }

    /// Tries a scenario with as few resources as possible.
    fn simulate(&self, scenario: &Scenario) -> Aftermath {
        let of_part = self.simulate_by_component(scenario);
        if let Some(part) = of_part.as_ref().filter(|_| cfg!(debug_assertions) && !self.faults.is_large) {
            self.assert_same_end(scenario, part);
        }
        of_part.or_else(|| self.simulate_on_excerpt(scenario)).unwrap_or_else(|| self.simulate_whole(scenario))
    }

    /// Whole plans must lead to the same end. An agent interrupts only its own component there, so the transitions may be fewer.
    fn assert_same_end(&self, scenario: &Scenario, by_component: &Aftermath) {
        let whole = self.report_of(scenario, &uncounted(|| self.simulate_whole(scenario)));
        debug_assert_eq!(ScenarioReport { rounds: whole.rounds, ..self.report_of(scenario, by_component) }, whole);
    }

    /// Tries the failure of a service only with the resources that depend on it. Returns nothing if these are too many.
    fn simulate_on_excerpt(&self, scenario: &Scenario) -> Option<Aftermath> {
        let Self { settings, configuration, .. } = self;
        let baseline = self.baseline.as_ref()?;
        let mut components = baseline.concerned_by(scenario.service()?)?;
        for _ in 0..TRIES {
            let Excerpt { mut cib, surroundings } = baseline.excerpt(&self.cib, &components)?;
            let scope = ExcerptScope { configuration, baseline, surroundings };
            let cluster = scope.read(&cib, settings).run.cluster;
            cib.tree_mut().watch();
            let failures = self.faults.apply(scenario, &mut cib, &cluster, settings.now).ok()?;
            match run_until_stable(&mut cib, settings, &scope, &self.environment, &failures) {
                Ok((stable, after)) => return Some(Aftermath { stable, before: Some(Services::in_cluster(&cluster)), after }),
                Err(Missing::Components(more)) => components.extend(more),
                Err(Missing::All) => break,
            }
        }
        None
    }

    fn simulate_whole(&self, scenario: &Scenario) -> Aftermath {
        self.simulate_and(scenario, |_, aftermath| aftermath)
    }

    /// Tries a scenario with all resources, and looks at the CIB at its end.
    fn simulate_and<T>(&self, scenario: &Scenario, look: impl FnOnce(&Cib, Aftermath) -> T) -> T {
        let copies = || self.used_copies.lock().unwrap_or_else(PoisonError::into_inner);
        let used = copies().pop();
        let mut cib = match used {
            Some(mut cib) => {
                cib.copy_from(&self.cib);
                cib
            }
            None => self.cib.clone(),
        };
        let aftermath = match self.faults.apply(scenario, &mut cib, &self.cluster, self.settings.now) {
            Ok(failures) => {
                let Ok(aftermath) = run_until_stable(&mut cib, &self.settings, &self.configuration, &self.environment, &failures);
                aftermath
            }
            Err(error) => (StableState::broken(&error), Services::of(&cib, &self.settings)),
        };
        let found = look(&cib, aftermath.into());
        copies().push(cib);
        found
    }

    /// The services that should run, without fence devices and connections. Each says whether it runs, with a primary if it should have one.
    pub(crate) fn wanted_services(&self) -> Vec<(&str, bool)> {
        let services = &self.services;
        let unpromoted: Vec<&String> = services.unpromoted().collect();
        let wanted = services.names().filter(|service| !services.is_fence_device(service) && !services.is_connection(service));
        wanted
            .map(|service| (service.as_str(), !services.nodes(service).is_empty() && unpromoted.binary_search(&service).is_err()))
            .collect()
    }

    /// The cluster nodes, each with whether the others can fence it.
    pub(crate) fn fenceable_nodes(&self) -> impl Iterator<Item = (&str, bool)> {
        let unfenceable: BTreeSet<&str> = self.environment.fencing.iter().flat_map(FenceSetup::unfenceable_nodes).collect();
        let names = cluster_nodes(&self.cluster).map(|node| self.cluster[node].name.as_str());
        names.map(move |name| (name, self.cluster.options.fencing_enabled && !unfenceable.contains(name)))
    }

    /// Sums up the reports, which have to be in the order of the scenarios.
    #[must_use]
    pub fn report(&self, scenarios: Vec<ScenarioReport>) -> AuditReport {
        AuditReport::of(&self.services, &self.stable, scenarios)
    }
}

/// `pengined` runs the scripts of heartbeat, but a simulation refuses their class as Pacemaker does. They are planned like init scripts.
fn treat_heartbeat_scripts_as_lsb(cib: &mut Cib) {
    let scripts = cib.root().descendants().filter(|element| element.attr("class") == Some("heartbeat"));
    for script in scripts.map(|script| script.element_id()).collect::<Vec<_>>() {
        cib.tree_mut().set(script, "class", "lsb");
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    /// An audit reads most histories only once, and plans only for what a scenario can reach. This must not change any result.
    #[test]
    fn scenarios_end_as_if_all_was_read_and_planned_again() {
        use pengine_testing::sample;

        let settings = Settings { now: 1_700_000_000, ..Settings::default() };
        let fixtures = std::fs::read_dir(pengine_testing::fixtures()).unwrap();
        let files = fixtures.map(|folder| folder.unwrap().path().join("cib.xml")).filter(|file| file.exists());
        let (mut compared, mut excerpts, mut by_component) = (0, 0, 0);
        let mut files: Vec<_> = files.collect();
        files.sort();
        for file in files.into_iter().step_by(sample::step()) {
            let cib = Cib::parse(std::fs::read_to_string(&file).unwrap()).unwrap();
            let audit = Audit::begin(&cib, &settings);
            let start = Cib::parse(audit.cib.to_xml()).unwrap();
            for scenario in audit.scenarios(1) {
                let (mut cib, all) = (start.clone(), Configuration::read(&start, &settings));
                let Ok(failures) = audit.faults.apply(&scenario, &mut cib, &audit.cluster, settings.now) else { continue };
                let Ok((stable, after)) = run_until_stable(&mut cib, &settings, &all, &audit.environment, &failures);
                let expected = ScenarioReport::of(&scenario, &stable, [&audit.services, &after], &audit.running);
                if let Some(aftermath) = audit.simulate_on_excerpt(&scenario) {
                    assert_eq!(audit.report_of(&scenario, &aftermath), expected, "{file:?}");
                    excerpts += 1;
                }
                if let Some(aftermath) = audit.simulate_by_component(&scenario) {
                    audit.assert_same_end(&scenario, &aftermath);
                    by_component += 1;
                }
                let Aftermath { stable: known, after: known_after, .. } = audit.simulate_whole(&scenario);
                assert_eq!((known.end, known.rounds, known_after), (stable.end, stable.rounds, after), "{file:?}: {scenario:?}");
                compared += 1;
            }
        }
        assert!(compared > sample::of(500) && excerpts > sample::of(100), "{compared}, {excerpts}");
        assert!(by_component > sample::of(100), "{by_component}");
    }
}
