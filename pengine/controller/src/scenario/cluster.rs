//! A simulated cluster: the controller, its machines, and the time.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::time::Duration;

use pengine::Cib;
use pengine::agent::AgentAttribute;
use pengine::transition::Work;
use pengine_control::Happening;

use super::diary::{Action, Diary, Key, Plan, Selection, describe};
use super::faults::{Faults, state_after};
use super::judge::Judge;
use super::names::Names;
use super::step::{End, NodeCondition, Quorum, Verb};
use crate::controller::{Controller, Error, Event, Job, JobId, Message, Notice, Outcome, Time};
use crate::core::{base_name, split_fencing_key};
use crate::simulated_agents::{self, Agents, Place, place_of};

/// How often the time goes on for one line at most.
pub(super) const MAX_STEPS: usize = 2_000_000;
/// After so many steps with nothing but monitors, their pace tells how many steps the rest of a wait takes.
const SAMPLE_STEPS: usize = 10_000;
/// How often one event may lead to the same action.
pub(super) const MAX_REPEATS: usize = 100;
/// The reason that a failing agent gives.
const REASON: &str = "the scenario lets it fail";

/// Why a cluster doesn't come to rest.
#[derive(Debug)]
pub(super) enum Unrest {
    /// The actions of one round.
    Repeats(Vec<Action>),
    TooLong,
}

#[derive(Debug, Clone)]
pub(super) struct Cluster {
    pub controller: Controller,
    pub names: Names,
    pub now: Time,
    pub agents: Agents,
    pub faults: Faults,
    pub diary: Diary,
    pub online: BTreeSet<String>,
    /// The nodes that the online ones can't reach. Their services go on.
    pub cut_off: BTreeSet<String>,
    pub quorum: Quorum,
    /// The promotion scores that agents set when they fail, by primitive and node.
    pub scores_after_failure: BTreeMap<(String, String), Option<String>>,
    /// The instances whose next monitor will find something new.
    pub watched: BTreeSet<Place>,
    /// These actions take nearly all of their timeout.
    pub slow: Option<Selection>,
    /// Why the controller has given up a change.
    pub refusal: Option<String>,
    /// The attributes that the scenario has set or removed, by node and name. Agents leave them alone.
    attributes: BTreeMap<(String, String), Option<String>>,
    /// The jobs by the time of their end, each with its failure.
    running: BTreeMap<(Time, JobId), (Job, Option<End>)>,
}

impl Cluster {
    /// A cluster whose nodes are off.
    pub fn new(cib: &Cib, names: Names, now: Time) -> Result<Self, Error> {
        let nodes: Vec<&str> = names.nodes.iter().map(String::as_str).collect();
        Ok(Self {
            controller: Controller::for_scenario(cib, &nodes, nodes.len() != 2, now)?,
            names,
            now,
            agents: Agents::default(),
            faults: Faults::default(),
            diary: Diary::default(),
            online: BTreeSet::new(),
            cut_off: BTreeSet::new(),
            quorum: Quorum::ByVotes,
            scores_after_failure: BTreeMap::new(),
            watched: BTreeSet::new(),
            slow: None,
            refusal: None,
            attributes: BTreeMap::new(),
            running: BTreeMap::new(),
        })
    }

    /// The date in seconds since 1970.
    pub fn epoch_s(&self) -> i64 {
        i64::try_from(self.now.since(Time::from_secs(0)).as_secs()).unwrap_or(i64::MAX)
    }

    /// Each node has one vote. One of two nodes is enough, as with corosync's `two_node`.
    pub fn has_quorum(&self) -> bool {
        let (votes, all) = (self.online.len(), self.names.nodes.len());
        votes > 0 && if self.quorum == Quorum::ByVotes { 2 * votes > all || all == 2 } else { self.quorum == Quorum::Kept }
    }

    /// Whether a node of any kind is on, and in the cluster.
    pub fn is_online(&self, node: &str) -> bool {
        let is_connected = || !self.agents.is_dead_remote(node) && self.controller.core().is_online(node);
        if self.names.remotes.contains_key(node) { is_connected() } else { self.online.contains(node) }
    }

    pub fn judge(&self) -> Judge<'_> {
        let condition_of = Box::new(|node: &str| {
            if !self.is_online(node) {
                NodeCondition::Offline
            } else if self.controller.status().nodes.iter().any(|known| known.name == node && known.standby) {
                NodeCondition::Standby
            } else {
                NodeCondition::Online
            }
        });
        Judge {
            names: &self.names,
            agents: &self.agents,
            diary: &self.diary,
            has_quorum: self.has_quorum(),
            condition_of,
            is_forecast: false,
        }
    }

    pub fn report_members(&mut self) {
        self.tell(Event::members(&self.online, self.has_quorum()));
    }

    pub fn switch_on(&mut self, nodes: &BTreeSet<&str>) {
        for &node in nodes {
            if !self.agents.switch_remote_on(node) {
                self.online.insert(node.to_owned());
            }
        }
        self.cut_off.retain(|node| !nodes.contains(node.as_str()));
        self.report_members();
        self.restore_attributes(nodes);
    }

    /// Gives the attributes of the scenario to nodes that have come online.
    fn restore_attributes(&mut self, nodes: &BTreeSet<&str>) {
        for ((node, name), value) in self.attributes.clone().into_iter().filter(|((node, _), _)| nodes.contains(node.as_str())) {
            self.tell(Event::Attribute { node, name, value });
        }
    }

    pub fn switch_off<'n>(&mut self, nodes: impl IntoIterator<Item = &'n str>) {
        for node in nodes {
            if self.names.remotes.contains_key(node) {
                self.agents.switch_remote_off(node);
                continue;
            }
            self.online.remove(node);
            self.agents.switch_off(node);
            self.running.retain(|_, (job, _)| job.work().resource().is_none() || job.work().node() != node);
        }
        self.report_members();
    }

    /// Loses the contact with some nodes, whose services go on.
    pub fn lose_contact(&mut self, nodes: BTreeSet<String>) {
        self.online.retain(|node| !nodes.contains(node));
        self.running.retain(|_, (job, _)| job.work().resource().is_none() || !nodes.contains(job.work().node()));
        self.cut_off.extend(nodes);
        self.report_members();
    }

    /// Sets an attribute for the rest of the scenario. A node that is off gets it when it joins.
    pub fn set_attribute(&mut self, node: &str, name: &str, value: Option<&str>) -> Result<(), Error> {
        let (node, name, value) = (node.to_owned(), name.to_owned(), value.map(str::to_owned));
        self.attributes.insert((node.clone(), name.clone()), value.clone());
        if self.is_online(&node) { self.controller.handle(self.now, Event::Attribute { node, name, value }) } else { Ok(()) }
    }

    /// Runs for some time, and then until the cluster has done all that it can.
    pub fn run(&mut self, least: Duration) -> Result<(), Unrest> {
        let end = self.now + least;
        let first = self.diary.actions.len();
        let (mut repeats, mut counted) = (BTreeMap::<String, usize>::new(), first);
        let (mut sample_start, mut actions_before) = (self.now, first);
        for step in 1..=MAX_STEPS {
            if step.is_multiple_of(SAMPLE_STEPS) {
                let samples_left = u32::try_from((MAX_STEPS - step) / SAMPLE_STEPS).unwrap_or(u32::MAX);
                let reach = self.now.since(sample_start).saturating_mul(samples_left);
                if counted == actions_before && self.now < end && end.since(self.now) > reach {
                    return Err(Unrest::TooLong);
                }
                (sample_start, actions_before) = (self.now, counted);
            }
            self.begin_jobs();
            let is_waiting = self.now < end;
            for (at, action) in self.diary.actions.iter().enumerate().skip(counted).filter(|_| !is_waiting) {
                let count = repeats.entry(action.text.clone()).or_default();
                *count += 1;
                if *count > MAX_REPEATS {
                    return Err(Unrest::Repeats(self.diary.round_before(at)));
                }
            }
            counted = self.diary.actions.len();
            if !is_waiting && self.is_at_rest(counted > first) {
                return Ok(());
            }
            let job_end = self.running.keys().next().map(|(at, _)| *at);
            let times = [job_end, self.controller.poll_timeout(), is_waiting.then_some(end)];
            let Some(next) = times.into_iter().flatten().min() else { return Ok(()) };
            self.diary.elapsed += next.max(self.now).since(self.now);
            self.now = self.now.max(next);
            self.tell(Event::Tick);
            self.end_jobs();
        }
        Err(Unrest::TooLong)
    }

    fn is_at_rest(&mut self, has_acted: bool) -> bool {
        self.watched.extend(self.agents.broken_connections().cloned());
        self.watched.retain(|(instance, node)| self.controller.watches(instance, node));
        let is_stuck = has_acted && self.only_retries_fencing();
        if is_stuck {
            // The connection to a remote node that can't be fenced is never stopped, but the cluster knows that it is broken.
            let is_target =
                |name: &str| self.diary.actions.iter().any(|action| action.verb == Verb::Fence && action.subject == name);
            self.watched.retain(|(instance, _)| !is_target(instance));
        }
        let is_done = self.controller.is_settled() || is_stuck;
        self.online.is_empty() || is_done && self.watched.is_empty() && !self.controller.tolerates_failures()
    }

    /// The controller never gives up fencing by itself. If each further attempt will fail, it has done all that it can.
    fn only_retries_fencing(&self) -> bool {
        self.diary.ends_with_failed_fencing()
            && !self.faults.fencing_may_recover
            && self.running.values().all(|(job, _)| matches!(job.work(), Work::Monitor { interval: Some(_), .. }))
    }

    fn begin_jobs(&mut self) {
        loop {
            let job = self.controller.poll_job();
            let has_lost_node = self.listen();
            match job {
                Some(job) => self.begin_job(job),
                None if has_lost_node => {}
                None => return,
            }
        }
    }

    fn begin_job(&mut self, job: Job) {
        let failure = self.faults.strike(&job);
        let slowed = describe(job.work()).zip(self.slow.as_ref());
        let time = match failure {
            Some(End::Timeout) => job.timeout(),
            _ if self.agents.is_unreachable(&job) => job.timeout(),
            _ if slowed.is_some_and(|((verb, subject, node), slow)| slow.includes(verb, subject, node)) => job.timeout() * 9 / 10,
            _ => simulated_agents::duration(&job),
        };
        self.diary.begin_job(&job);
        self.running.insert((self.now + time, job.id()), (job, failure));
    }

    /// Ends the jobs whose time is over. Agents set their attributes before they end, and the controller hears bad news first.
    fn end_jobs(&mut self) {
        let mut ended = Vec::new();
        while let Some(entry) = self.running.first_entry().filter(|entry| entry.key().0 <= self.now) {
            let (job, failure) = entry.remove();
            ended.push((self.act(&job, failure), job));
        }
        ended.sort_by_key(|(outcome, _)| {
            matches!(outcome, Ok(Outcome::Done | Outcome::Running | Outcome::Promoted | Outcome::Stopped))
        });
        for (outcome, job) in ended {
            self.end_job(&job, outcome);
            self.listen();
        }
        let updates = self.agents.end_dampening(&self.controller);
        self.update_attributes(updates);
    }

    fn update_attributes(&mut self, updates: Vec<Event>) {
        for update in updates {
            if !matches!(&update, Event::Attribute { node, name, .. } if self.attributes.contains_key(&(node.clone(), name.clone())))
            {
                self.tell(update);
            }
        }
    }

    /// Lets an agent do its work. An error is an exit status that the scenario asks for.
    fn act(&mut self, job: &Job, failure: Option<End>) -> Result<Outcome, u8> {
        let (place, work) = (place_of(job), job.work());
        let outcome = match failure {
            None => Ok(self.agents.act(job)),
            Some(end) => {
                state_after(work, end).into_iter().for_each(|found| self.agents.set(place.clone(), found));
                if let End::Exit(status) = end { Err(status) } else { Ok(Outcome::TimedOut) }
            }
        };
        let is_dead = matches!((work, &outcome), (Work::Monitor { interval: Some(_), .. }, Ok(Outcome::Stopped)));
        let primitive = base_name(&place.0);
        if (is_dead || failure.is_some())
            && let Some(score) = self.scores_after_failure.remove(&(primitive.to_owned(), place.1.clone()))
        {
            // The node is online, because it has run the job.
            let _ = self.set_attribute(&place.1, &AgentAttribute::promotion_score(primitive).name, score.as_deref());
        }
        let updates = self.agents.update_attributes(job);
        self.update_attributes(updates);
        outcome
    }

    fn end_job(&mut self, job: &Job, outcome: Result<Outcome, u8>) {
        let (place, work) = (place_of(job), job.work());
        if matches!(work, Work::Monitor { interval: Some(_), .. }) && !self.faults.waits_for_monitor(&place.0, &place.1) {
            self.watched.remove(&place);
        }
        // Only its second half completes a migration.
        self.diary.end(&Key::Job(job.id()), outcome == Ok(Outcome::Done) && !matches!(work, Work::MigrateTo { .. }));
        // The job is closed if the controller has given it up meanwhile.
        let _ = match outcome {
            Ok(outcome) => self.controller.finish(self.now, job.id(), outcome),
            Err(status) => self.controller.finish_with_status(self.now, job.id(), status, REASON),
        };
        if matches!(work, Work::Start { .. }) && self.names.remotes.contains_key(&place.0) {
            self.restore_attributes(&[place.0.as_str()].into());
        }
        if job.is_watchdog_reset() {
            self.switch_off([work.node()]);
        }
    }

    /// Takes all that the controller has said. Returns whether a node has gone.
    fn listen(&mut self) -> bool {
        if let Some(input) = self.controller.core_mut().take_inputs().pop() {
            self.diary.plan = Some(Rc::new(Plan { input, settings: self.controller.core().engine_settings() }));
        }
        let mut gone = Vec::new();
        while let Some(notice) = self.controller.poll_notice() {
            match notice {
                Notice::MayLeave { node } => gone.push(node),
                Notice::ChangeRefused { reason } => self.refusal = Some(reason),
                Notice::JobClosed { job } => {
                    self.running.retain(|(_, id), _| *id != job.id());
                    self.diary.end(&Key::Job(job.id()), false);
                }
                Notice::Failed { .. } | Notice::Warning { .. } => self.diary.story.push(notice.to_string()),
                // The diary has the jobs.
                Notice::Started { .. }
                | Notice::Stopped { .. }
                | Notice::Promoted { .. }
                | Notice::Demoted { .. }
                | Notice::Fenced { .. } => {}
            }
        }
        while let Some(message) = self.controller.poll_message() {
            if let Message::Event(event) = message {
                gone.extend(self.note_fencing(event.what));
            }
        }
        self.diary.end_fencing_unless(|node| self.controller.core().is_being_fenced(node));
        gone.iter().filter(|node| self.cut_off.remove(*node)).for_each(|node| self.agents.switch_off(node));
        gone.retain(|node| self.online.contains(node) || self.names.remotes.contains_key(node));
        if !gone.is_empty() {
            self.switch_off(gone.iter().map(String::as_str));
        }
        !gone.is_empty()
    }

    /// Returns the node that is off now.
    fn note_fencing(&mut self, happening: Happening) -> Option<String> {
        let (Happening::Began { key, .. } | Happening::Succeeded { key, .. } | Happening::Failed { key, .. }) = &happening else {
            return None;
        };
        let (action, target) = split_fencing_key(key)?;
        let (work, key) = (Work::of_fencing(action, target), Key::Fencing(key.clone()));
        match &happening {
            Happening::Began { .. } => {
                self.faults.fencing_may_recover = false;
                self.diary.begin(key, &work, false);
            }
            Happening::Failed { reason, .. } => {
                self.diary.end(&key, false);
                self.diary.story.push(format!("{work} failed: {reason}"));
            }
            _ => {
                self.diary.end(&key, true);
                return matches!(work, Work::Fence { .. }).then(|| target.to_owned());
            }
        }
        None
    }

    /// The controller refuses only events of nodes that it takes for gone, and those have no effect in a real cluster either.
    fn tell(&mut self, event: Event) {
        let _ = self.controller.handle(self.now, event);
    }
}
