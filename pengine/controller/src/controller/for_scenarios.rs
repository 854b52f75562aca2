//! What scenarios need of a controller beyond its API.

use pengine::Cib;
use pengine::fencing::watchdog_timeout_ms;

use super::job::result;
use super::{Clock, Controller, Error, Job, JobId, Time, on_no_node};
use crate::core::{AgentClass, CallEnd, Core, CorosyncState, Document, ResumeState};
use crate::worker::{Host, Worker};

/// The usual timeout of a watchdog, in milliseconds.
const WATCHDOG_MS: u64 = 5000;

impl Controller {
    /// A controller that keeps its events and the inputs of its transitions. Its nodes have watchdogs if the configuration relies
    /// on them. `has_exclusive_quorum`: no two partitions can have quorum at once.
    pub(crate) fn for_scenario(cib: &Cib, nodes: &[&str], has_exclusive_quorum: bool, now: Time) -> Result<Self, Error> {
        let begin = Clock::starting_at(now).now();
        let document = Document::new(cib).map_err(Error::refused)?;
        let has_watchdogs = document.named_option(&["have-watchdog"]).is_some_and(pengine::cib::is_true);
        let timeout_ms = (has_watchdogs || watchdog_timeout_ms(cib, begin.epoch_s).is_some()).then_some(WATCHDOG_MS);
        let watchdogs = nodes.iter().filter_map(|&node| Some((node.to_owned(), timeout_ms?))).collect();
        let mut core = Core::resume(on_no_node(), document, ResumeState { watchdogs, ..ResumeState::default() }, begin);
        core.set_corosync(CorosyncState { has_exclusive_quorum, ..CorosyncState::default() });
        let mut controller = Self::with_core(core, now);
        controller.state.clients.keep_messages();
        Ok(controller)
    }

    /// Reports that the agent of a job has ended with this exit status.
    pub(crate) fn finish_with_status(&mut self, now: Time, job: JobId, status: u8, reason: &str) -> Result<(), Error> {
        self.finish_with(now, job, |_| Some(result(CallEnd::Exited, status.into(), reason)))
    }

    /// Whether an instance has a recurring operation on a node.
    pub(crate) fn watches(&self, instance: &str, node: &str) -> bool {
        self.hosts().filter_map(|host| host.worker_of(node)).any(|worker| worker.watches(instance))
    }

    /// Whether a monitor has failed, but not yet as often as its `failure-threshold`.
    pub(crate) fn tolerates_failures(&self) -> bool {
        self.hosts().flat_map(Host::workers).any(Worker::tolerates_failures)
    }
}

impl Job {
    /// The id of the fence device that it calls, if it calls one.
    pub(crate) fn device(&self) -> Option<&str> {
        (self.call.agent.class == AgentClass::Stonith).then_some(&self.call.resource)
    }
}
