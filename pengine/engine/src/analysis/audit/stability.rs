//! Carries out transitions until nothing is left to do, or until they repeat.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;

use super::agents::Locks;
use super::best_state::places_by_rank;
use super::environment::Environment;
use super::faults::failing_starts;
use super::fenced_remotes;
use super::pending;
use super::scope::Scope;
use super::services::{Services, leaves, service_of};
use crate::analysis::careful::{AssignmentChange, ClusterRound, KeptPlace, Policy, Round};
use crate::analysis::record::StatusSection;
use crate::analysis::simulate::{Event, ExecutionOptions, ORIGIN, SimulateError, execute_in_waves};
use crate::cib::{Cib, ElementId, ElementRef, parse_integer};
use crate::model::{Cluster, NodeId, ResourceId, Settings, Task};
use crate::schedule::Configuration;
use crate::transition::{ActionWork, ExecutableAction};

/// The maximum number of transitions. A start that fails on one node after the other takes a few for each.
const MAX_ROUNDS: usize = 32;
/// So many more are allowed in which agents change attributes. An ordered clone takes one for each instance.
const MAX_INTERRUPTIONS: usize = 256;
/// So many simulations may look for the places that end a loop.
const MAX_TRIALS: usize = 12;

/// How a series of transitions ended.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "kind", rename_all = "snake_case"))]
pub enum End {
    /// Nothing is left to do.
    Settled,
    /// The same transitions repeat without end.
    Cycle {
        /// The actions of each transition in the cycle.
        rounds: Vec<Vec<String>>,
    },
    /// Something was left to do after the maximum number of transitions.
    Unsettled,
    /// A transition could not be carried out.
    Broken {
        /// The reason.
        problem: String,
    },
}

/// How a cluster became stable.
#[derive(Debug, Clone)]
pub(super) struct StableState {
    pub end: End,
    /// The number of transitions until then.
    pub rounds: usize,
    /// Services that were stopped, with their nodes.
    pub stopped: BTreeSet<(String, String)>,
    /// Services that were started, with their nodes.
    pub started: BTreeSet<(String, String)>,
    /// Services that were demoted, with their nodes.
    pub demoted: BTreeSet<(String, String)>,
    /// Services that have migrated, with their new nodes.
    pub migrated: BTreeSet<(String, String)>,
    /// Nodes whose connections were started.
    pub connected: BTreeSet<String>,
    /// Nodes that wait for a fencing that nobody can carry out.
    pub unfenced: BTreeSet<String>,
    /// Services whose live migrations needed each other's nodes.
    pub swapping: BTreeSet<String>,
    /// The services that would go back and forth, and are kept in place.
    pub kept: BTreeSet<String>,
    /// The states that it goes through, if it ends in a cycle.
    pub cycle: Vec<Services>,
    pub locks: Locks,
    /// The remote nodes that were fenced and stay off, each with the starts of its connection, which fail from now on.
    pub remotes_off: BTreeMap<String, Vec<String>>,
}

impl StableState {
    /// The state before any transition.
    pub fn new(end: End) -> Self {
        let (stopped, started, demoted, migrated, connected, unfenced, swapping, locks, remotes_off) = Default::default();
        let (kept, cycle) = Default::default();
        Self {
            end,
            rounds: 0,
            stopped,
            started,
            demoted,
            migrated,
            connected,
            unfenced,
            swapping,
            kept,
            cycle,
            locks,
            remotes_off,
        }
    }

    /// Whether the cluster has done what repairs a failed service on its node.
    pub fn has_recovered(&self, service: &str, node: &str) -> bool {
        let place = (service.to_owned(), node.to_owned());
        self.started.contains(&place) || self.demoted.contains(&place) && !self.stopped.contains(&place)
    }

    /// Records which services were stopped and started.
    pub fn record(&mut self, cluster: &Cluster, events: Vec<Event>) {
        let named: FxHashMap<&str, ResourceId> = leaves(cluster).map(|leaf| (cluster[leaf].id.as_str(), leaf)).collect();
        for event in events {
            let Event::Resource { name, operation, node, .. } = event else { continue };
            let leaf = named.get(name.as_str()).copied();
            if operation == "start" && leaf.is_some_and(|leaf| cluster[leaf].is_connection) {
                self.connected.insert(name.to_string());
            }
            let service = leaf.map_or(name.as_str(), |leaf| service_of(cluster, leaf)).to_owned();
            match operation.as_str() {
                "stop" => self.stopped.insert((service, node.into())),
                "start" => self.started.insert((service, node.into())),
                "demote" => self.demoted.insert((service, node.into())),
                "migrate_from" => self.migrated.insert((service, node.into())),
                _ => continue,
            };
        }
    }

    /// The result if the scenario itself could not be applied.
    pub fn broken(error: &SimulateError) -> Self {
        Self::new(End::Broken { problem: error.to_string() })
    }
}

/// Sees what happens in each transition, and may keep actions from ending.
pub(super) trait Observer {
    /// The state that a transition is planned from. The last one is the stable state.
    fn state(&mut self, _: &Cluster) {}
    fn events(&mut self, _: &Cluster, _: &[Event]) {}
    fn holds_back(&self, _: &Cluster, _: &ExecutableAction) -> bool {
        false
    }
}

impl Observer for () {}

/// Where the services are before the first transition.
#[derive(Default)]
pub(super) struct FirstState(pub Option<Services>);

impl Observer for FirstState {
    fn state(&mut self, cluster: &Cluster) {
        self.0.get_or_insert_with(|| Services::in_cluster(cluster));
    }
}

/// Plans the next transition. Also returns where the services are before it.
fn plan<S: Scope>(cib: &Cib, settings: &Settings, scope: &S, is_own: bool) -> Result<(Services, ClusterRound), S::Exceeded> {
    let snapshot = scope.read(cib, settings);
    let services = Services::in_cluster(&snapshot.run.cluster);
    let mut planned = snapshot.schedule();
    scope.check(&mut planned)?;
    if !is_own || !planned.may_need_precautions() {
        // A plan that needs no precaution may still change an assignment, such as that of a primary that has failed.
        let assignments = if is_own { planned.assignment_changes() } else { Vec::new() };
        let round = Round { assignments, ..Round::of(&planned, is_own) };
        return Ok((services, (planned.run.cluster, round)));
    }
    // An excerpt can't tell: without its surroundings, it may lack a fence device.
    scope.require_all()?;
    let careful = planned.under(Policy::Careful);
    let round = Round { assignments: careful.assignment_changes(), ..Round::of(&careful, is_own) };
    Ok((services, (careful.run.cluster, round)))
}

/// The actions of a round that make progress.
pub(super) fn progress_keys(cluster: &Cluster, round: &Round) -> Vec<String> {
    round.transition.actions().iter().filter_map(|action| progress_key(cluster, action)).collect()
}

/// What all rounds of one simulation have in common.
pub(super) struct Conditions<'a> {
    pub environment: &'a Environment,
    /// The operations that fail.
    pub failures: &'a [String],
    /// The time of new results.
    pub real_now: i64,
}

impl Conditions<'_> {
    /// Ends the operations that are under way. Returns the state before the first transition.
    fn finish_pending(
        &self,
        cib: &mut Cib,
        settings: &Settings,
        scope: &impl Scope,
        observer: &mut impl Observer,
    ) -> StableState {
        let environment = self.environment;
        let mut stable = StableState { locks: environment.locks.clone(), ..StableState::new(End::Unsettled) };
        if environment.has_pending {
            let cluster = scope.read(cib, settings).run.cluster;
            observer.state(&cluster);
            let events = pending::finish(cib, &cluster, self.real_now);
            environment.agents.follow_locks(&cluster, &events, &mut stable.locks);
            environment.agents.updates(&cluster, &events).write(cib, &cluster);
            observer.events(&cluster, &events);
        }
        stable
    }

    /// Carries out a transition, but for the fencing of some nodes and for what is held back. Returns its events, and whether agents have set
    /// attributes, and shared ones. None if it has changed nothing for the next plan.
    pub fn carry_out(
        &self,
        cib: &mut Cib,
        cluster: &Cluster,
        Round { transition, left_out, unfencing, swapping, .. }: Round,
        holds_back: impl Fn(&ExecutableAction) -> bool,
        stable: &mut StableState,
    ) -> Result<Option<(Vec<Event>, AttributeUpdates)>, SimulateError> {
        let (real_now, agents) = (self.real_now, &self.environment.agents);
        let connections = fenced_remotes::connections(cluster, transition.actions(), &stable.unfenced);
        for &connection in &connections {
            stable.remotes_off.insert(cluster[connection].xml_id.clone(), failing_starts(cluster, &[connection]));
        }
        let failures = &Vec::from_iter(self.failures.iter().chain(stable.remotes_off.values().flatten()).cloned());
        stable.swapping.extend(swapping.into_iter().map(|leaf| service_of(cluster, leaf).to_owned()));
        let options = ExecutionOptions { failures, real_now, forgets: true, ..ExecutionOptions::default() };
        let is_left_out = |action: &ExecutableAction| {
            left_out.contains(&action.number())
                || action.fence_target().is_some_and(|node| stable.unfenced.contains(&cluster[node].name))
                || holds_back(action)
        };
        let interrupts = |action: &ExecutableAction| agents.interrupt(cluster, action) || regains_remote(cluster, action);
        let refusal = |action: &ExecutableAction| agents.refusal(cluster, action, &mut stable.locks);
        let events = execute_in_waves(cib, cluster, transition, options, is_left_out, interrupts, refusal)?;
        // All that is planned may wait for a fencing, or for a resource that the cluster leaves alone. Then nothing more happens.
        if !events.iter().any(may_change_plan) {
            return Ok(None);
        }
        let updates = agents.updates(cluster, &events);
        let set = AttributeUpdates { are_any: !updates.is_empty(), are_shared: updates.are_shared() };
        updates.write(cib, cluster);
        fenced_remotes::disconnect(cib, cluster, &connections, &events, real_now)?;
        record_unfencing(cib, cluster, &unfencing, &events);
        Ok(Some((events, set)))
    }
}

/// Without fencing, a plan takes the resources of a disconnected remote node for stopped. The node's return interrupts the transition,
/// and the next plan finds them running.
fn regains_remote(cluster: &Cluster, action: &ExecutableAction) -> bool {
    !cluster.options.fencing_enabled
        && action.task == Task::Start
        && action.resource.is_some_and(|leaf| cluster[leaf].is_connection && cluster[leaf].launcher.is_none())
}

/// The attributes that agents have set in a transition.
pub(super) struct AttributeUpdates {
    pub are_any: bool,
    /// They may concern other resources.
    pub are_shared: bool,
}

/// Whether a simulation may go on after so many transitions, in some of which agents have set attributes.
pub(super) fn has_patience(rounds: usize, interruptions: usize) -> bool {
    rounds <= MAX_ROUNDS + interruptions.min(MAX_INTERRUPTIONS)
}

/// The time for new results. They have to be later than all others, whatever time the scheduler plans for.
pub(super) fn time_of_results(cib: &Cib, settings: &Settings, configuration: &Configuration) -> i64 {
    let latest = changed_entries(cib).filter_map(|entry| parse_integer(entry.attr("last-rc-change")?)).max();
    settings.now.max(latest.max(configuration.latest_result()).map_or(i64::MIN, |latest| latest.saturating_add(1)))
}

/// Carries out transitions on a CIB until it is stable, while some operations fail. Also returns where its services are then.
pub(super) fn run_until_stable<S: Scope>(
    cib: &mut Cib,
    settings: &Settings,
    scope: &S,
    environment: &Environment,
    failures: &[String],
) -> Result<(StableState, Services), S::Exceeded> {
    run_observed(cib, settings, scope, environment, failures, &mut ())
}

/// The same before an observer.
pub(super) fn run_observed<S: Scope>(
    cib: &mut Cib,
    settings: &Settings,
    scope: &S,
    environment: &Environment,
    failures: &[String],
    observer: &mut impl Observer,
) -> Result<(StableState, Services), S::Exceeded> {
    let conditions = Conditions { environment, failures, real_now: time_of_results(cib, settings, scope.configuration()) };
    let mut stable = conditions.finish_pending(cib, settings, scope, observer);
    let services = Simulation { settings, scope, conditions: &conditions, ends_loops: environment.is_own }.run(
        cib,
        &mut stable,
        observer,
    )?;
    Ok((stable, services))
}

/// What a controller has to store so that a cluster doesn't go round in a loop. Nothing if there is no loop, or if no kept places end it.
pub(super) fn records_against_loop(cib: &Cib, settings: &Settings, environment: &Environment) -> Vec<AssignmentChange> {
    let (mut cib, scope) = (cib.clone(), &Configuration::read(cib, settings));
    let conditions = &Conditions { environment, failures: &[], real_now: time_of_results(&cib, settings, scope) };
    let stable = conditions.finish_pending(&mut cib, settings, scope, &mut ());
    let places = Simulation { settings, scope, conditions, ends_loops: false }.places_to_keep(&cib, &stable);
    KeptPlace::records(&places, &cib, settings)
}

/// Plans and carries out one transition after the other.
struct Simulation<'a, S> {
    settings: &'a Settings,
    scope: &'a S,
    conditions: &'a Conditions<'a>,
    /// It keeps resources in place if they would go back and forth, as our controller does.
    ends_loops: bool,
}

impl<S: Scope> Simulation<'_, S> {
    /// Returns where the services are at the end.
    fn run(&self, cib: &mut Cib, stable: &mut StableState, observer: &mut impl Observer) -> Result<Services, S::Exceeded> {
        let (settings, scope, environment) = (self.settings, self.scope, self.conditions.environment);
        let mut done: Vec<(Services, Vec<String>)> = Vec::new();
        let (mut interruptions, mut idle_rounds) = (0, 0);
        // As in a controller, the plan after a search for places to keep is carried out. The transitions before it show no loop.
        let (mut has_searched, mut since) = (false, 0);
        while has_patience(done.len(), interruptions) {
            stable.rounds = done.len();
            environment.count_votes(cib);
            let (services, (cluster, round)) = plan(cib, settings, scope, environment.is_own)?;
            record_assignments(cib, &round.assignments);
            observer.state(&cluster);
            let targets = round.transition.actions().iter().filter_map(ExecutableAction::fence_target);
            stable.unfenced =
                targets.filter(|&node| !environment.can_fence(&cluster, node)).map(|node| cluster[node].name.clone()).collect();
            let now = (services, progress_keys(&cluster, &round));
            if now.1.is_empty() && Round::free_room([&round].into_iter()) && idle_rounds < MAX_ROUNDS {
                idle_rounds += 1;
                continue;
            }
            if now.1.is_empty() {
                stable.end = End::Settled;
                return Ok(now.0);
            }
            if round.may_loop && self.ends_loops && !has_searched && self.end_loop(cib, stable)? {
                (has_searched, since) = (true, done.len());
                continue;
            }
            has_searched = false;
            if let Some(first) = (since..done.len()).find(|&at| done[at] == now) {
                let rounds;
                (stable.cycle, rounds) = done.split_off(first).into_iter().unzip();
                stable.end = End::Cycle { rounds };
                return Ok(now.0);
            }
            done.push(now);
            match self.conditions.carry_out(cib, &cluster, round, |action| observer.holds_back(&cluster, action), stable) {
                Ok(None) => {
                    stable.end = End::Settled;
                    return Ok(done.pop().map(|(services, _)| services).unwrap_or_default());
                }
                Ok(Some((events, updates))) => {
                    forget_restart_digests(cib);
                    if updates.are_shared {
                        scope.require_all()?;
                    }
                    interruptions += usize::from(updates.are_any);
                    observer.events(&cluster, &events);
                    stable.record(&cluster, events);
                }
                Err(error) => {
                    stable.end = End::Broken { problem: error.to_string() };
                    break;
                }
            }
        }
        Ok(plan(cib, settings, scope, environment.is_own)?.0)
    }

    /// Stores the places that end a loop. Returns whether there are any.
    fn end_loop(&self, cib: &mut Cib, stable: &mut StableState) -> Result<bool, S::Exceeded> {
        self.scope.require_all()?;
        // A controller doesn't know which operations will fail.
        let (settings, conditions) = (self.settings, &Conditions { failures: &[], ..*self.conditions });
        let places =
            Simulation { settings, scope: self.scope.configuration(), conditions, ends_loops: false }.places_to_keep(cib, stable);
        record_assignments(cib, &KeptPlace::records(&places, cib, settings));
        stable.kept.extend(places.iter().map(|place| place.resource.clone()));
        Ok(!places.is_empty())
    }
}

impl Simulation<'_, Configuration> {
    /// The places with which the cluster comes to rest, if it doesn't without them. Each state of the loop is tried, the best first. If
    /// other resources then go back and forth, they are kept, too.
    fn places_to_keep(&self, cib: &Cib, stable: &StableState) -> BTreeSet<KeptPlace> {
        let cluster = self.scope.read(cib, self.settings).run.cluster;
        let mut candidates = vec![BTreeSet::new()];
        for _ in 0..MAX_TRIALS {
            let Some(places) = candidates.pop() else { break };
            let (mut cib, mut trial) = (cib.clone(), StableState { end: End::Unsettled, ..stable.clone() });
            let records = KeptPlace::records(&places, &cib, self.settings);
            record_assignments(&mut cib, &records);
            let Ok(_) = self.run(&mut cib, &mut trial, &mut ());
            if trial.end == End::Settled {
                return places;
            }
            for mut more in places_by_rank(&trial.cycle, &cluster).into_iter().rev() {
                more.retain(|place| places.iter().all(|kept| kept.resource != place.resource));
                candidates.extend((!more.is_empty()).then(|| &places | &more));
            }
        }
        BTreeSet::new()
    }
}

/// Stores the placer's choices, as a controller does.
pub(super) fn record_assignments(cib: &mut Cib, changes: &[AssignmentChange]) {
    if changes.is_empty() {
        return;
    }
    let mut section = StatusSection::new(cib, false);
    for AssignmentChange { node, name, value } in changes {
        // Only online nodes have assignments, and each of them has a state.
        let Ok(state) = section.node_state(node, None) else { continue };
        match value {
            Some(value) => section.put_transient_attribute(state, name, value),
            None => section.remove_transient_attributes(state, |known| known == name),
        }
    }
    section.finish();
}

/// Notes which nodes were unfenced, as a controller does. Otherwise each plan would unfence them again.
fn record_unfencing(cib: &mut Cib, cluster: &Cluster, attributes: &[(NodeId, &str, String)], events: &[Event]) {
    for (node, name, value) in attributes {
        let node = &cluster[*node];
        if events.iter().any(|event| matches!(event, Event::Fenced { node: at, action } if *at == node.name && action == "on")) {
            let mut section = StatusSection::new(cib, false);
            if let Ok(state) = section.node_state(&node.name, Some(&node.id)) {
                section.put_transient_attribute(state, name, value);
            }
            section.finish();
        }
    }
}

/// Whether an event of an execution is more than a point in the order, a notification or the begin of a recurring monitor.
fn may_change_plan(event: &Event) -> bool {
    match event {
        Event::Resource { operation, interval, .. } => *interval == 0 && operation != "notify",
        _ => matches!(event, Event::Fenced { .. } | Event::Cluster { .. }),
    }
}

/// Removes the digests that a real agent would report again after each operation.
pub(super) fn forget_restart_digests(cib: &mut Cib) {
    let written = |at: &ElementRef<'_>| at.attr("crm-debug-origin") == Some(ORIGIN);
    let entries: Vec<ElementId> = changed_entries(cib).filter(written).map(ElementRef::element_id).collect();
    for entry in entries {
        for name in ["op-force-restart", "op-restart-digest", "op-secure-params", "op-secure-digest"] {
            cib.tree_mut().unset(entry, name);
        }
    }
}

/// The entries of all histories that have changed since the CIB is watched, or of all histories if it isn't.
fn changed_entries(cib: &Cib) -> impl Iterator<Item = ElementRef<'_>> {
    let touched = cib.root().tree().touched().map(|id| cib.element(id));
    let histories = touched.filter(|history| history.name() == "lrm_resource" && history.ancestry().count() == 6);
    histories.flat_map(|history| history.children_named("lrm_rsc_op"))
}

/// The key of an action that makes progress; `None` for recurring monitors, notifications and pseudo-actions.
fn progress_key(cluster: &Cluster, action: &ExecutableAction) -> Option<String> {
    let changes = match &action.work {
        ActionWork::Nothing | ActionWork::Cluster => false,
        ActionWork::Fence(_) => true,
        ActionWork::Agent(call) => match action.task {
            Task::Monitor => call.interval == 0,
            Task::Cancel | Task::Delete | Task::Notify => false,
            task => cluster.tasks.name(task) != "meta-data",
        },
    };
    let node = action.node.map_or("", |node| &cluster[node].name);
    changes.then(|| format!("{} on {node}", action.key))
}

#[cfg(test)]
#[allow(clippy::unwrap_used, clippy::panic)]
mod tests {
    use super::*;

    fn stable_state(text: &str) -> StableState {
        let (mut cib, settings) = (Cib::parse(text).unwrap(), Settings { now: 1_700_000_000, ..Settings::default() });
        let configuration = Configuration::read(&cib, &settings);
        run_until_stable(&mut cib, &settings, &configuration, &Environment::default(), &[]).unwrap().0
    }

    #[test]
    fn deleted_histories_are_gone() {
        // The resource runs with another agent than the configured one.
        let text = "<cib validate-with='none' have-quorum='1'><configuration><crm_config><cluster_property_set><nvpair \
                    name='fencing-enabled' value='false'/></cluster_property_set></crm_config><nodes><node id='1' uname='n1'/></nodes>\
                    <resources><primitive id='d' class='ocf' provider='p' type='t'/></resources></configuration><status><node_state \
                    id='1' uname='n1' in_ccm='true' crmd='online' join='member'><lrm id='1'><lrm_resources><lrm_resource id='d' \
                    class='ocf' provider='p' type='before'><lrm_rsc_op id='d_last_0' operation='start' operation_key='d_start_0' \
                    call-id='1' transition-key='1:1:0:x' transition-magic='0:0;1:1:0:x' rc-code='0' op-status='0' interval='0'/>\
                    </lrm_resource></lrm_resources></lrm></node_state></status></cib>";
        let stable = stable_state(text);
        assert_eq!((stable.end, stable.rounds), (End::Settled, 1));
    }

    #[test]
    fn a_remote_node_is_fenced_once() {
        // The connection failed, and the failure stays in the history of the node that ran it.
        let result = |task: &str, interval: u32, call: u32, status: u32| {
            format!(
                "<lrm_rsc_op id='far_{task}' operation='{task}' operation_key='far_{task}_{interval}' call-id='{call}' \
                 transition-key='1:1:0:x' transition-magic='0:{status};1:1:0:x' rc-code='{status}' op-status='0' \
                 interval='{interval}' last-rc-change='{call}'/>"
            )
        };
        let results = result("start", 0, 1, 0) + &result("monitor", 10_000, 4, 1);
        let text = format!(
            "<cib validate-with='none' have-quorum='1'><configuration><crm_config/><nodes><node id='1' uname='n1'/></nodes><resources>\
             <primitive id='f' class='stonith' type='fence_x'/><primitive id='far' class='ocf' provider='pacemaker' type='remote'>\
             <instance_attributes id='i'><nvpair id='r' name='reconnect_interval' value='60s'/></instance_attributes></primitive>\
             </resources></configuration><status><node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' \
             expected='member'><lrm id='1'><lrm_resources><lrm_resource id='far' class='ocf' provider='pacemaker' type='remote'>\
             {results}</lrm_resource></lrm_resources></lrm></node_state></status></cib>"
        );
        let stable = stable_state(&text);
        assert_eq!(stable.end, End::Settled, "{stable:?}");
        assert!(stable.stopped.contains(&("far".to_owned(), "n1".to_owned())), "{stable:?}");
    }

    /// Runs a clone on two nodes, the first one in standby, with the history of its instance there under this name.
    fn rest_with_history_of(name: &str) -> StableState {
        let text = format!(
            "<cib validate-with='none' have-quorum='1'><configuration><crm_config><cluster_property_set><nvpair name='fencing-enabled' \
             value='false'/></cluster_property_set></crm_config><nodes><node id='1' uname='n1'><instance_attributes><nvpair \
             name='standby' value='on'/></instance_attributes></node><node id='2' uname='n2'/></nodes><resources><clone id='c'>\
             <primitive id='d' class='ocf' provider='p' type='t'/></clone></resources></configuration><status>\
             <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member'><lrm id='1'><lrm_resources><lrm_resource \
             id='{name}' class='ocf' provider='p' type='t'><lrm_rsc_op id='{name}_last_0' operation='start' \
             operation_key='{name}_start_0' call-id='1' transition-key='1:1:0:x' transition-magic='0:0;1:1:0:x' rc-code='0' \
             op-status='0' interval='0'/></lrm_resource></lrm_resources></lrm></node_state><node_state id='2' uname='n2' \
             in_ccm='true' crmd='online' join='member'/></status></cib>"
        );
        stable_state(&text)
    }

    #[test]
    fn a_finished_transition_leaves_nothing_to_do() {
        let stable = rest_with_history_of("d");
        assert_eq!((stable.end, stable.rounds), (End::Settled, 1));
        assert!(stable.stopped.contains(&("d".to_owned(), "n1".to_owned())));
    }

    #[test]
    fn repeated_transitions_are_reported() {
        // Nothing has dropped the number here, so the results go into another history, and the instance stays active forever.
        let stable = rest_with_history_of("d:0");
        let End::Cycle { rounds } = &stable.end else { panic!("{stable:?}") };
        assert!(rounds.iter().flatten().any(|action| action == "d:0_stop_0 on n1"), "{stable:?}");
    }
}
