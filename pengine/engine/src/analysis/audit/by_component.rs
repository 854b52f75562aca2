//! Tries a scenario with the planner of a controller, at the cost of the components that it concerns.

use std::sync::{Mutex, PoisonError};

use super::failed_stops::Aftermath;
use super::services::Services;
use super::stability::{
    Conditions, End, StableState, forget_restart_digests, has_patience, progress_keys, record_assignments, time_of_results,
};
use super::{Audit, Scenario};
use crate::analysis::careful::{FleetPlanner, Round};
use crate::cib::Cib;
use crate::transition::ExecutableAction;

/// A planner for the stable state.
#[derive(Debug)]
pub(super) struct ComponentPlanner {
    original: FleetPlanner,
    /// Copies of it and of the document that no scenario is using. Each thread ends up with one.
    idle: Mutex<Vec<(Cib, FleetPlanner)>>,
}

impl From<FleetPlanner> for ComponentPlanner {
    fn from(original: FleetPlanner) -> Self {
        Self { original, idle: Mutex::default() }
    }
}

impl Audit {
    /// None if the scenario needs plans for more than its components, or doesn't come to rest. Whole plans then say why.
    pub(super) fn simulate_by_component(&self, scenario: &Scenario) -> Option<Aftermath> {
        let ComponentPlanner { original, idle } = self.by_component.as_ref()?;
        // Without capacities, the loads of all nodes decide where the resources of a node go.
        if scenario.concerns_nodes() && !original.hosts().counts_capacities() {
            return None;
        }
        let lock = || idle.lock().unwrap_or_else(PoisonError::into_inner);
        let copy = lock().pop();
        let (mut cib, mut planner) = copy.unwrap_or_else(|| (self.cib.clone(), original.clone()));
        let aftermath = self.run_by_component(scenario, &mut cib, &mut planner);
        planner.roll_back_to(&mut cib, original, &self.cib);
        lock().push((cib, planner));
        aftermath
    }

    fn run_by_component(&self, scenario: &Scenario, cib: &mut Cib, planner: &mut FleetPlanner) -> Option<Aftermath> {
        let (settings, environment) = (&self.settings, &self.environment);
        let mut everywhere = Vec::new();
        let failures = self.faults.apply_locally(scenario, cib, &self.cluster, settings.now, &mut everywhere).ok()?;
        planner.assume_everywhere(everywhere);
        let conditions =
            Conditions { environment, failures: &failures, real_now: time_of_results(cib, settings, &self.configuration) };
        let mut stable = StableState { locks: environment.locks.clone(), ..StableState::new(End::Settled) };
        let (mut after, mut interruptions, mut idle_rounds) = (Services::default(), 0, 0);
        while has_patience(stable.rounds, interruptions) && has_patience(idle_rounds, 0) {
            environment.count_votes(cib);
            let (rounds, hosts) = (planner.next_rounds(cib, settings)?, planner.hosts());
            let mut targets = Vec::new();
            for (cluster, round) in rounds.iter().map(|round| &**round) {
                let nodes = round.transition.actions().iter().filter_map(ExecutableAction::fence_target);
                targets.extend(nodes.filter_map(|node| hosts.node_named(&cluster[node].name)));
                record_assignments(cib, &round.assignments);
                after.update(cluster);
            }
            targets.sort_unstable();
            targets.dedup();
            targets.retain(|&node| !environment.can_fence(hosts, node));
            stable.unfenced = targets.into_iter().map(|node| hosts[node].name.clone()).collect();
            after.count_usable_nodes(hosts);

            let frees_room = Round::free_room(rounds.iter().map(|round| &round.1));
            let (mut goes_on, mut is_interrupted) = (false, false);
            for round in rounds.into_iter().filter(|round| !progress_keys(&round.0, &round.1).is_empty()) {
                let (cluster, round) = &*round;
                if let Some((events, updates)) = conditions.carry_out(cib, cluster, round.clone(), |_| false, &mut stable).ok()? {
                    (goes_on, is_interrupted) = (true, is_interrupted || updates.are_any);
                    stable.record(cluster, events);
                }
            }
            if !goes_on && frees_room {
                idle_rounds += 1;
                continue;
            }
            if !goes_on {
                return Some(Aftermath { stable, before: Some(self.services.only(after.names().map(String::as_str))), after });
            }
            forget_restart_digests(cib);
            (stable.rounds, interruptions) = (stable.rounds + 1, interruptions + usize::from(is_interrupted));
        }
        None
    }
}
