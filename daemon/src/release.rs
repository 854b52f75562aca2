//! Stops what can be stopped on a node that still runs after it was fenced (STON-50).
//!
//! The cluster takes such a node for dead, and starts its resources elsewhere. So nothing here may wait for the cluster, or for a
//! stop that hangs on the lost storage, and no result is reported.

use std::collections::BTreeMap;
use std::io;
use std::time::Duration;

use pengine::fencing::ReleaseStage;
use pengine::wanted::ConfigurationView;
use pengine::{Cib, CibError, Settings};
use pengine_controller::core::{AgentCall, CallEnd, CallId};
use pengine_controller::worker::{InstanceChange, StartedInstance};
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};
use tracing::{error, info, warn};

use crate::disk::{InstanceStore, RuntimeChange, RuntimeFile, RuntimeWriter};
use crate::executor::{Executor, ExecutorSettings};
use crate::inbox::Inbox;
use crate::observability::Notifier;

/// The runtime file that has the name of the node while these stops are under way. Without corosync, the next daemon can't find it out.
pub(crate) const UNFINISHED: &str = "release";
/// How long to wait for the calls that are under way to be ended. One that hangs in the kernel never ends.
const CANCEL_TIME: Duration = Duration::from_secs(2);
/// The exit status of a probe that finds nothing.
const NOT_RUNNING: i32 = 7;

/// The calls for one resource.
#[derive(Debug, Clone)]
struct Stop {
    stage: ReleaseStage,
    /// Some agents stop a resource wherever it runs, such as an address in a cloud. So only what still runs here is stopped.
    probe: Option<AgentCall>,
    call: AgentCall,
}

/// What a node would have to stop. It is kept in memory, because the state directory may be on the storage that is cut off.
#[derive(Debug)]
pub(crate) struct RunningInstances {
    node: String,
    instances: BTreeMap<String, StartedInstance>,
    /// The XML of the newest configuration, which has the timeouts.
    configuration: String,
}

impl RunningInstances {
    pub(crate) fn new(node: String, instances: &[StartedInstance], configuration: String) -> Self {
        let instances = instances.iter().map(|instance| (instance.resource.clone(), instance.clone())).collect();
        Self { node, instances, configuration }
    }

    pub(crate) fn note_change(&mut self, change: &InstanceChange) {
        match change {
            InstanceChange::Started(instance) => self.instances.insert(instance.resource.clone(), instance.clone()),
            InstanceChange::Stopped(resource) => self.instances.remove(resource),
        };
    }

    pub(crate) fn note_configuration(&mut self, xml: String) {
        self.configuration = xml;
    }

    pub(crate) fn release(&self) -> Result<Release, CibError> {
        Ok(Release::new(&self.node, self.instances.values(), &Cib::parse(self.configuration.as_str())?))
    }
}

/// The stops of all instances on a node.
#[derive(Debug)]
pub(crate) struct Release {
    node: String,
    stops: Vec<Stop>,
    configuration: String,
}

impl Release {
    fn new<'i>(node: &str, instances: impl Iterator<Item = &'i StartedInstance>, cib: &Cib) -> Self {
        let (view, mut stops) = (ConfigurationView::of(cib, &Settings::default()), Vec::new());
        // The executor tells calls apart by their numbers, and those of the node count upwards.
        for (instance, number) in instances.zip((0..u64::MAX).rev()) {
            let (stage, id) = (ReleaseStage::of(&instance.kind), CallId(number));
            // Connections to remote nodes end with the daemon.
            if let Some(call) = instance.unplanned_stop(node, cib, &view).call(id).filter(|call| !call.agent.is_connection()) {
                let probe = instance.unplanned_probe(node, &view).call(id).filter(|_| stage != ReleaseStage::Address);
                stops.push(Stop { stage, probe, call });
            }
        }
        stops.sort_by_key(|stop| stop.stage);
        Self { node: node.to_owned(), stops, configuration: cib.to_xml() }
    }

    /// Carries the stops out. If the daemon is killed meanwhile, the next one finishes them.
    pub(crate) async fn run(self, executor: &Executor, runtime: &RuntimeWriter, notifier: &Notifier) {
        runtime.keep(RuntimeChange::Releasing(Some(self.node.clone())));
        notifier.status("fenced: stopping the resources of this node");
        // A start that is under way must not end after its stop.
        if timeout(CANCEL_TIME, executor.cancel_all()).await.is_err() {
            warn!("some agents can't be ended, so the stops begin beside them");
        }
        let stopped = |resource: &str| runtime.keep(RuntimeChange::Instance(InstanceChange::Stopped(resource.to_owned())));
        tokio::select! {
            () = self.stop_all(executor, stopped) => runtime.keep(RuntimeChange::Releasing(None)),
            () = keep_alive(notifier) => {}
        }
    }

    async fn stop_all(self, executor: &Executor, stopped: impl Fn(&str)) {
        if let Err(failure) = executor.let_tools_use(&self.configuration) {
            warn!("agents that ask about the configuration will get no answer: {failure}");
        }
        let (mut storage, others): (Vec<Stop>, Vec<Stop>) =
            self.stops.into_iter().partition(|stop| stop.stage == ReleaseStage::Storage);
        let count = others.len();
        let mut left = stop_together(executor, others, &stopped).await;
        // A volume can be stopped only after the file system on it, and a tunnel after its users. So each success is a reason to try
        // the rest again.
        if left.len() < count {
            storage.append(&mut left);
        }
        loop {
            let count = storage.len();
            storage = stop_together(executor, storage, &stopped).await;
            if storage.len() == count {
                break;
            }
        }
        left.append(&mut storage);
        if left.is_empty() {
            return info!("this node was fenced, and has stopped all its resources");
        }
        let names: Vec<&str> = left.iter().map(|stop| stop.call.resource.as_str()).collect();
        error!("this node was fenced, but could not stop {}. They may run twice until you reboot this machine", names.join(", "));
    }
}

/// Finishes the stops of a daemon that was killed during them. It has ended corosync, so no cluster would ever tell this one.
pub(crate) async fn finish_earlier(settings: &ExecutorSettings, cib: &Cib, notifier: &Notifier) -> io::Result<()> {
    let (unfinished, node) = RuntimeFile::<Option<String>>::open(&settings.state, UNFINISHED)?;
    let Some(node) = node else { return Ok(()) };
    // One more attempt is enough. Otherwise a stop that outlasts the service manager's patience would prevent every start.
    unfinished.keep(&None);
    // After a reboot this removes the records of instances, so they are read afterwards.
    let executor = Executor::new(settings.clone(), Inbox::new().0, None)?;
    let (store, instances) = InstanceStore::open(&settings.state)?;
    let stopped = |resource: &str| store.keep(&InstanceChange::Stopped(resource.to_owned()));
    if !instances.is_empty() {
        tokio::select! {
            () = Release::new(&node, instances.iter(), cib).stop_all(&executor, stopped) => {}
            () = keep_alive(notifier) => {}
        }
    }
    Ok(())
}

/// Begins all stops at once, and returns those that have failed.
async fn stop_together(executor: &Executor, stops: Vec<Stop>, stopped: &impl Fn(&str)) -> Vec<Stop> {
    let mut running = JoinSet::new();
    for stop in stops {
        let (probe, call) = (stop.probe.clone().map(|probe| executor.run(probe)), executor.run(stop.call.clone()));
        running.spawn(async move {
            if let Some(probe) = probe
                && let found = probe.await
                && (found.end, found.exit_status) == (CallEnd::Exited, NOT_RUNNING)
            {
                return (stop, None);
            }
            (stop, Some(call.await).filter(|result| !result.is_success()))
        });
    }
    let mut failed = Vec::new();
    while let Some(ended) = running.join_next().await {
        match ended {
            Ok((stop, None)) => {
                info!("{} is stopped", stop.call.resource);
                stopped(&stop.call.resource);
            }
            Ok((stop, Some(result))) => {
                warn!(exit_status = result.exit_status, reason = result.reason, "the stop of {} has failed", stop.call.resource);
                failed.push(stop);
            }
            Err(failure) => error!("a stop has ended without a result: {failure}"),
        }
    }
    failed
}

/// Never ends. Without these signs of life, the service manager would kill the daemon during a slow stop.
async fn keep_alive(notifier: &Notifier) {
    while let Some(interval) = notifier.keep_alive() {
        notifier.alive();
        sleep(interval).await;
    }
    std::future::pending().await
}
