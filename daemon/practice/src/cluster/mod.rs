//! The cluster: a controller whose jobs simulated agents carry out.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, SystemTime};

use pengine::Cib;
use pengine::cib::{ConfiguredResource, ElementRef};
use pengine::history::LogEntry;
use pengine::transition::Work;
use pengine_control::{Change, Request, ResourceChange};
use pengine_controller::core::{Address, Call, Now, RequestId, Settings, TransitionInput, base_name};
use pengine_controller::simulated_agents::{Agents, Place, duration};
use pengine_controller::{Controller, Error, Event, Job, JobId, Message, Outcome, Time};
use pengine_host::time_zone::local_zone;

use crate::agents;
use crate::controls::{Damage, Incident, IncidentError, Places};

/// How long a node takes to come back after it was switched off.
const BOOT_MS: u64 = 5000;
/// A cluster is stuck if it has had only monitors for so long, although it is not settled.
const STUCK_MS: u64 = 65_000;
/// A cluster that is busy for longer repeats its actions without end.
const RESTLESS_MS: u64 = 200_000;
/// The clock skips at most so far to reach a monitor. A rarer one finds a failure in its own time.
const LONGEST_SKIP_MS: u64 = 3_600_000;
/// A monitor may come so much later than its interval says.
const MONITOR_MARGIN_MS: u64 = 1000;

/// Why a CIB can't be practised with.
#[derive(Debug, thiserror::Error)]
pub enum PracticeError {
    /// It can't be read.
    #[error(transparent)]
    Cib(#[from] pengine::CibError),
    /// It names no nodes.
    #[error("the configuration has no nodes, so nothing can run; add a cluster node, such as 'node alice'")]
    NoNodes,
}

/// A cluster in memory.
#[derive(Debug)]
pub struct PracticeCluster {
    controller: Controller,
    agents: Agents,
    /// Running jobs by the time of their end, in milliseconds.
    running: BTreeMap<(u64, JobId), Job>,
    online: BTreeSet<String>,
    /// Nodes that were switched off, after the time when they come back.
    returning: BTreeSet<(u64, String)>,
    keeps_fenced_nodes_off: bool,
    damage: Damage,
    /// The interval of the monitor that has last looked at each instance.
    monitors: BTreeMap<Place, Duration>,
    /// The instances that have failed, each with the time by which its monitor will have found that.
    unnoticed: BTreeMap<Place, u64>,
    /// What nobody has taken yet.
    records: Vec<Record>,
    /// The `admin_epoch` and `epoch` of the last configuration among the records.
    recorded: Option<(u32, u32)>,
}

/// Something that a daemon would save.
#[derive(Debug)]
pub(crate) enum Record {
    Configuration(String),
    Input(TransitionInput),
    Actions(Vec<LogEntry>),
}

fn time(now: Now) -> Time {
    let date = SystemTime::UNIX_EPOCH + Duration::from_secs(now.epoch_s.try_into().unwrap_or(0));
    Time::new(Duration::from_millis(now.monotonic_ms), date)
}

impl PracticeCluster {
    /// A cluster with the configuration of a CIB. All of its nodes come online, and nothing runs yet.
    ///
    /// # Errors
    ///
    /// [`PracticeError`].
    pub fn new(cib: &Cib, now: Now) -> Result<Self, PracticeError> {
        let nodes = cib.section("nodes").into_iter().flat_map(|nodes| nodes.children_named("node"));
        let members = nodes.filter(|node| node.attr("type").is_none_or(|kind| kind == "member"));
        let members: Vec<(&str, &str)> = members.filter_map(|node| node.attr("uname").zip(node.id())).collect();
        let &(name, id) = members.first().ok_or(PracticeError::NoNodes)?;
        let settings = Settings {
            node: name.to_owned(),
            node_id: id.to_owned(),
            node_limit: 0,
            run_id: "00000000-0000-0000-0000-000000000000".to_owned(),
            has_cluster: true,
        };
        let mut cluster = Self {
            controller: Controller::with_socket(
                settings,
                cib,
                &Vec::from_iter(members.iter().map(|&(name, _)| name)),
                time(now),
            )?,
            agents: Agents::default(),
            running: BTreeMap::new(),
            online: members.iter().map(|(name, _)| (*name).to_owned()).collect(),
            returning: BTreeSet::new(),
            keeps_fenced_nodes_off: false,
            damage: Damage::default(),
            monitors: BTreeMap::new(),
            unnoticed: BTreeMap::new(),
            records: Vec::new(),
            recorded: None,
        };
        // This event names nothing that could be unknown.
        let _ = cluster.controller.handle(time(now), pengine_controller::Event::TimeZone(local_zone()));
        cluster.report_members(now);
        cluster.record_configuration();
        Ok(cluster)
    }

    /// Asks the cluster something. The answer is among the messages, perhaps later.
    pub(crate) fn request(&mut self, now: Now, id: RequestId, call: Call) {
        self.controller.call(time(now), Address::of(id), call);
        self.record_configuration();
    }

    /// Lets something happen to a node or a service.
    pub(crate) fn suffer(&mut self, now: Now, incident: Incident) -> Result<(), IncidentError> {
        match incident {
            Incident::NodeFails { node } if self.is_remote(&node) && self.controller.core().is_online(&node) => {
                self.agents.switch_remote_off(&node);
                let connections = Vec::from_iter(self.agents.instances(&node).map(|(place, _)| place.clone()));
                for place in connections {
                    // A connection that breaks needs no monitor.
                    if !self.await_monitor(now, place.clone()) {
                        self.controller.handle(time(now), Event::Failed { resource: place.0, node: place.1 })?;
                    }
                }
                self.damage.nodes.insert(node);
            }
            Incident::NodeFails { node } if !self.online.contains(&node) => return Err(IncidentError::NotOnline(node)),
            Incident::NodeFails { node } if self.online.len() == 1 => return Err(IncidentError::LastNode(node)),
            Incident::NodeFails { node } => {
                self.switch_off(&node);
                self.damage.nodes.insert(node);
                self.report_members(now);
            }
            Incident::FencedNodesStayOff => self.keeps_fenced_nodes_off = true,
            Incident::NodeReturns { node } => {
                let node = self.damage.nodes.take(&node).ok_or(IncidentError::NotBroken(node))?;
                self.switch_on(node);
                self.report_members(now);
            }
            Incident::ServiceCrashes { service, node } => {
                let place = self.agents.break_instance(&service, &node).ok_or(IncidentError::NotRunning { service, node })?;
                self.await_monitor(now, place);
            }
            Incident::ServiceBreaks { service, node } => {
                self.suffer(now, Incident::ServiceCrashes { service: service.clone(), node: node.clone() })?;
                self.damage.services.insert((base_name(&service).to_owned(), node));
            }
            Incident::ServiceIsMended { service, node } => {
                let place = (service, node);
                let (resource, node) = self.damage.services.take(&place).ok_or(IncidentError::NotBroken(place.0))?;
                let change = Change::Resource { resource, change: ResourceChange::Cleanup { node: Some(node) } };
                // The service may be deleted by now, so the answer doesn't matter.
                self.request(now, RequestId(0), Request::Change { change, dry_run: false }.into());
            }
        }
        Ok(())
    }

    /// Returns whether a failed instance has a monitor.
    fn await_monitor(&mut self, now: Now, place: Place) -> bool {
        let Some(interval) = self.monitors.get(&place) else { return false };
        let interval_ms = u64::try_from(interval.as_millis()).unwrap_or(u64::MAX).min(LONGEST_SKIP_MS);
        self.unnoticed.insert(place, now.monotonic_ms + interval_ms + MONITOR_MARGIN_MS);
        true
    }

    /// Runs ahead of the clock until the monitors have found what has failed, so that nobody has to wait for them. Returns how far.
    pub(crate) fn skip_to_monitors(&mut self, begin: Now) -> u64 {
        let mut skipped_ms = 0;
        while let Some(&limit) = self.unnoticed.values().max() {
            let Some(next) = self.deadline().filter(|&next| next <= limit) else { break };
            skipped_ms = next.saturating_sub(begin.monotonic_ms).max(skipped_ms + 1);
            self.tick(Now { monotonic_ms: begin.monotonic_ms + skipped_ms, ..begin });
        }
        self.unnoticed.clear();
        skipped_ms
    }

    /// The cluster nodes that are online.
    pub(crate) fn nodes(&self) -> Vec<String> {
        self.online.iter().cloned().collect()
    }

    pub(crate) fn metrics(&self) -> String {
        self.controller.core().labelled_metrics()
    }

    pub(crate) fn damage(&self) -> &Damage {
        &self.damage
    }

    /// A primitive that runs, with its node. One outside of groups and clones is best, because its failure is easy to follow.
    pub(crate) fn some_service(&self) -> Option<(String, String)> {
        let status = self.controller.status();
        let resources = self.controller.cib().section("resources")?;
        let candidates = resources.children().chain(resources.descendants());
        let services =
            candidates.filter(|element| element.name() == "primitive" && !ConfiguredResource::of(*element).is_fence_device());
        services
            .filter_map(|service| service.id())
            .find_map(|id| Some((id.to_owned(), status.running_on(id).first()?.to_string())))
    }

    /// Whether only monitors go on.
    pub(crate) fn is_settled(&self) -> bool {
        self.controller.is_settled() && self.returning.is_empty()
    }

    /// Runs ahead of the clock until nothing more happens. Returns how far, and what runs then if the cluster has come to rest.
    pub(crate) fn hurry(&mut self, begin: Now) -> (u64, Option<Places>) {
        let (mut skipped_ms, mut busy_ms) = (0, 0);
        while skipped_ms < RESTLESS_MS {
            self.tick(Now { monotonic_ms: begin.monotonic_ms + skipped_ms, ..begin });
            if self.running.values().any(|job| !matches!(job.work(), Work::Monitor { .. })) {
                busy_ms = skipped_ms;
            }
            match self.deadline().map(|at| at.saturating_sub(begin.monotonic_ms)) {
                Some(next_ms) if !self.is_settled() && next_ms < busy_ms + STUCK_MS => skipped_ms = next_ms.max(skipped_ms + 1),
                _ => return (skipped_ms, Some(self.places())),
            }
        }
        (skipped_ms, None)
    }

    pub(crate) fn problems(&self) -> usize {
        self.controller.status().problems.len()
    }

    fn places(&self) -> Places {
        let elements = self.controller.cib().section("resources").into_iter().flat_map(ElementRef::descendants);
        let services =
            elements.filter(|element| element.name() == "primitive" && !ConfiguredResource::of(*element).is_fence_device());
        let works = |(_, found): &(&Place, &Outcome)| matches!(found, Outcome::Running | Outcome::Promoted);
        let nodes = |name| {
            self.agents
                .instances(name)
                .filter(works)
                .map(|((_, node), found)| (node.clone(), *found == Outcome::Promoted))
                .collect()
        };
        services.filter_map(ElementRef::id).map(|name| (name.to_owned(), nodes(name))).collect()
    }

    /// Takes what a daemon would have saved since the last call.
    pub(crate) fn take_records(&mut self) -> Vec<Record> {
        self.records.extend(self.controller.core_mut().take_inputs().into_iter().map(Record::Input));
        let actions = self.controller.take_log_entries();
        self.records.extend((!actions.is_empty()).then_some(Record::Actions(actions)));
        std::mem::take(&mut self.records)
    }

    fn record_configuration(&mut self) {
        let document = self.controller.core().document();
        let epochs = Some((document.version().admin_epoch, document.version().epoch));
        if std::mem::replace(&mut self.recorded, epochs) != epochs {
            self.records.push(Record::Configuration(document.configuration()));
        }
    }

    /// The next answer or event for clients.
    pub(crate) fn poll_message(&mut self) -> Option<Message> {
        self.controller.poll_message()
    }

    /// When [`Self::tick`] must be called, in milliseconds of the clock of [`Now::monotonic_ms`].
    pub(crate) fn deadline(&self) -> Option<u64> {
        let timeout = self.controller.poll_timeout().and_then(|at| at.since(time(Now::default())).as_millis().try_into().ok());
        let (job, boot) = (self.running.keys().next().map(|(at, _)| *at), self.returning.first().map(|(at, _)| *at));
        [timeout, job, boot].into_iter().flatten().min()
    }

    /// Ends the jobs whose time is over, and begins new ones.
    pub(crate) fn tick(&mut self, now: Now) {
        self.tell(now, Event::Tick);
        // Agents set their attributes before they end.
        let mut ended = Vec::new();
        while let Some(entry) = self.running.first_entry().filter(|entry| entry.key().0 <= now.monotonic_ms) {
            let job = entry.remove();
            let outcome = agents::act(&mut self.agents, &self.damage, &job);
            self.agents.update_attributes(&job).into_iter().for_each(|update| self.tell(now, update));
            ended.push((job, outcome));
        }
        ended.sort_by_key(|(_, outcome)| !matches!(outcome, Outcome::Failed(_)));
        ended.into_iter().for_each(|(job, outcome)| self.end(now, &job, outcome));
        self.agents.end_dampening(&self.controller).into_iter().for_each(|update| self.tell(now, update));
        let booted: Vec<_> = self.returning.iter().take_while(|(at, _)| *at <= now.monotonic_ms).cloned().collect();
        for boot in booted {
            self.returning.remove(&boot);
            self.switch_on(boot.1);
            self.report_members(now);
        }
        while let Some(job) = self.controller.poll_job() {
            let takes_ms = u64::try_from(self.duration_of(&job).as_millis()).unwrap_or(0);
            self.running.insert((now.monotonic_ms + takes_ms, job.id()), job);
        }
        self.record_configuration();
    }

    fn duration_of(&self, job: &Job) -> Duration {
        match job.work() {
            // If a monitor on a dead remote node ended at once, it would fail before the connection does.
            Work::Monitor { .. } if self.agents.is_unreachable(job) => job.timeout(),
            // A connection keeps trying while its node boots.
            Work::Start { resource, .. } if self.returning.iter().any(|(_, node)| **node == **resource) => {
                Duration::from_millis(BOOT_MS) + duration(job)
            }
            _ => duration(job),
        }
    }

    fn end(&mut self, now: Now, job: &Job, outcome: Outcome) {
        let is_done = outcome == Outcome::Done;
        // The job is closed if its node was fenced meanwhile.
        let _ = self.controller.finish(time(now), job.id(), outcome);
        let work = job.work();
        let node = work.node();
        let place = (work.resource().unwrap_or_default().to_owned(), node.to_owned());
        match work {
            Work::Monitor { interval: Some(interval), .. } => {
                self.unnoticed.remove(&place);
                self.monitors.insert(place, *interval);
            }
            // Another role has other monitors.
            Work::Stop { .. } | Work::Promote { .. } | Work::Demote { .. } => drop(self.monitors.remove(&place)),
            _ => {}
        }
        if (matches!(work, Work::Fence { .. }) || job.is_watchdog_reset())
            && is_done
            && (self.online.contains(node) || self.is_remote(node) && !self.damage.nodes.contains(node))
        {
            self.switch_off(node);
            if self.keeps_fenced_nodes_off {
                self.damage.nodes.insert(node.to_owned());
            } else {
                self.returning.insert((now.monotonic_ms + BOOT_MS, node.to_owned()));
            }
            self.report_members(now);
        }
    }

    fn is_remote(&self, node: &str) -> bool {
        self.controller.core().remote_named(node).is_some()
    }

    fn switch_on(&mut self, node: String) {
        if self.is_remote(&node) {
            self.agents.switch_remote_on(&node);
        } else {
            self.online.insert(node);
        }
    }

    fn switch_off(&mut self, node: &str) {
        if self.is_remote(node) {
            return self.agents.switch_remote_off(node);
        }
        self.online.remove(node);
        self.agents.switch_off(node);
        self.running.retain(|_, job| job.work().resource().is_none() || job.work().node() != node);
    }

    fn report_members(&mut self, now: Now) {
        let absent = self.returning.iter().map(|(_, node)| node).chain(&self.damage.nodes);
        let all = self.online.len() + absent.filter(|node| !self.is_remote(node)).count();
        // One of two nodes has quorum, as with corosync's `two_node`.
        let has_quorum = all == 2 || self.online.len() * 2 > all;
        self.tell(now, Event::members(&self.online, has_quorum));
    }

    fn tell(&mut self, now: Now, event: Event) {
        match self.controller.handle(time(now), event) {
            // Somebody has removed the node while it was off.
            Err(Error::UnknownNode(node)) if self.online.remove(&node) => self.report_members(now),
            _ => {}
        }
    }
}

#[cfg(test)]
mod client_tests;
#[cfg(test)]
mod tests;
