//! The cluster: a controller whose jobs simulated agents carry out.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, SystemTime};

use pengine::Cib;
use pengine::transition::Work;
use pengine_control::Request;
use pengine_controller::simulated_agents::{Agents, duration};
use pengine_controller::{Controller, Error, Event, Job, JobId, Message, Outcome, Time};
use pengined::core::{Now, RequestId, RequestSource, Settings};

use crate::agents;

/// How long a node takes to come back after it was switched off.
const BOOT_MS: u64 = 5000;

/// Why a CIB can't be practised with.
#[derive(Debug, thiserror::Error)]
pub enum PracticeError {
    /// It can't be read.
    #[error(transparent)]
    Cib(#[from] pengine::CibError),
    /// It names no nodes.
    #[error("the configuration has no nodes, so nothing can run; add some, such as <node id=\"1\" uname=\"alice\"/>")]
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
            controller: Controller::with_socket(settings, cib, time(now))?,
            agents: Agents::default(),
            running: BTreeMap::new(),
            online: members.iter().map(|(name, _)| (*name).to_owned()).collect(),
            returning: BTreeSet::new(),
        };
        cluster.report_members(now);
        Ok(cluster)
    }

    /// Asks the cluster something. The answer is among the messages, perhaps later.
    pub(crate) fn request(&mut self, now: Now, source: RequestSource, id: RequestId, request: Request) {
        self.controller.request(time(now), source, id, request);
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
        while let Some(entry) = self.running.first_entry().filter(|entry| entry.key().0 <= now.monotonic_ms) {
            let job = entry.remove();
            self.end(now, &job);
        }
        let booted: Vec<_> = self.returning.iter().take_while(|(at, _)| *at <= now.monotonic_ms).cloned().collect();
        for boot in booted {
            self.returning.remove(&boot);
            self.online.insert(boot.1);
            self.report_members(now);
        }
        while let Some(job) = self.controller.poll_job() {
            let takes_ms = u64::try_from(duration(&job).as_millis()).unwrap_or(0);
            self.running.insert((now.monotonic_ms + takes_ms, job.id()), job);
        }
    }

    fn end(&mut self, now: Now, job: &Job) {
        let outcome = agents::act(&mut self.agents, job);
        let is_done = outcome == Outcome::Done;
        for update in self.agents.update_attributes(job) {
            self.tell(now, update);
        }
        // The job is closed if its node was fenced meanwhile.
        let _ = self.controller.finish(time(now), job.id(), outcome);
        if let Work::Fence { node, .. } = job.work()
            && is_done
            && self.online.remove(node)
        {
            self.agents.switch_off(node);
            self.running.retain(|_, job| job.work().resource().is_none() || job.work().node() != node);
            self.returning.insert((now.monotonic_ms + BOOT_MS, node.clone()));
            self.report_members(now);
        }
    }

    fn report_members(&mut self, now: Now) {
        self.tell(now, Event::members(&self.online, true));
    }

    fn tell(&mut self, now: Now, event: Event) {
        match self.controller.handle(time(now), event) {
            // Somebody has removed the node while it was off.
            Err(Error::UnknownNode(node)) if self.online.remove(&node) => self.report_members(now),
            _ => {}
        }
    }
}
