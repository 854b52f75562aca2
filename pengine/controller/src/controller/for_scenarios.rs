//! What scenarios need of a controller beyond its API.

use std::collections::BTreeMap;

use pengine::Cib;
use pengine::fencing::watchdog_timeout_ms;

use super::job::result;
use super::{Clock, Controller, Error, Job, JobId, Time, Work, on_no_node};
use crate::core::{AgentClass, CallEnd, Core, CorosyncState, Document, ResumeState, WATCHDOG_AGENT};
use crate::worker::{Host, Worker};

/// The usual timeout of a watchdog, in milliseconds.
const WATCHDOG_MS: u64 = 5000;

/// The timeouts of the watchdogs that simulated nodes have, by name. They have none unless the configuration relies on them.
pub(super) fn simulated_watchdogs(document: &Document, nodes: &[&str], epoch_s: i64) -> BTreeMap<String, u64> {
    let has_watchdogs = document.named_option(&["have-watchdog"]).is_some_and(pengine::cib::is_true);
    let timeout_ms = (has_watchdogs || watchdog_timeout_ms(document.cib(), epoch_s).is_some()).then_some(WATCHDOG_MS);
    nodes.iter().filter_map(|&node| Some((node.to_owned(), timeout_ms?))).collect()
}

impl Controller {
    /// A controller that keeps its events and the inputs of its transitions. Its nodes have watchdogs if the configuration relies
    /// on them. `has_exclusive_quorum`: no two partitions can have quorum at once.
    pub(crate) fn for_scenario(cib: &Cib, nodes: &[&str], has_exclusive_quorum: bool, now: Time) -> Result<Self, Error> {
        let begin = Clock::starting_at(now).now();
        let document = Document::new(cib).map_err(Error::refused)?;
        let watchdogs = simulated_watchdogs(&document, nodes, begin.epoch_s);
        let mut core = Core::take_over(
            on_no_node(),
            document,
            ResumeState { watchdogs, ..ResumeState::default() },
            crate::core::Takeover::default(),
            begin,
        );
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
    /// Whether it tells a node to let its watchdog reset it.
    #[doc(hidden)]
    #[must_use]
    pub fn is_watchdog_reset(&self) -> bool {
        self.kind() == WATCHDOG_AGENT && self.action() == "reboot" && matches!(self.work(), Work::Other { .. })
    }

    /// The id of the fence device that it calls, if it calls one.
    pub(crate) fn device(&self) -> Option<&str> {
        (self.call.agent.class == AgentClass::Stonith).then_some(&self.call.resource)
    }
}
