//! Notices at once when a process of a service exits, or when its unit stops (EXEC-32). That is only a hint for the worker.
//!
//! A successful monitor begins a watch, and a failed one ends it. After an exit, the watch goes on if somebody starts the service again.
//! An error in a watch only means that the next regular monitor finds the failure.

mod ends;
mod processes;
mod search;
mod statuses;

use std::collections::HashMap;
use std::io;
use std::ops::RangeInclusive;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use pengine_controller::core::{AgentCall, AgentClass, CallEnd, CallResult, ExitKind, ProcessExit, changes_resource};
use pengine_host::agents::unit_name;
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio::time::sleep;

use self::ends::Ends;
use self::processes::Processes;
use self::search::{Clues, Service};
use super::process_info::{TICK_MS, ticks_since_boot};
use super::{Context, ExecutorSettings};

/// How often to look whether a service has returned. The pauses double from one second.
const LOOKS: u32 = 10;
/// How long it may take to notice an exit, in milliseconds. The next process may have started meanwhile.
const NOTICE_MS: u64 = 200;

/// The watches of all resources on this node.
#[derive(Debug)]
pub(super) struct Exits {
    resources: Mutex<HashMap<String, Watch>>,
    processes: Processes,
    hints: mpsc::UnboundedSender<ProcessExit>,
}

#[derive(Debug, Default)]
struct Watch {
    /// When the last call of each action that may start processes ran, in clock ticks.
    launches: HashMap<String, RangeInclusive<u64>>,
    /// The task that waits for an exit, if there is one. Dropping the set cancels it.
    task: JoinSet<()>,
    /// That task has seen an exit, so the next successful monitor begins a new one.
    has_seen_exit: Arc<AtomicBool>,
}

impl Exits {
    /// The watches, and the receiver of the exits that they notice.
    pub(super) fn new(settings: &ExecutorSettings) -> (Self, mpsc::UnboundedReceiver<ProcessExit>) {
        let (hints, receiver) = mpsc::unbounded_channel();
        (Self { resources: Mutex::default(), processes: Processes::new(settings.socket.clone()), hints }, receiver)
    }

    /// Ends the watch of a resource whose processes a call may stop on purpose.
    pub(super) fn before(&self, call: &AgentCall) {
        if call.action == "stop" {
            self.resources().remove(&call.resource);
        } else if may_launch(call) {
            let (mut resources, now) = (self.resources(), ticks_since_boot());
            let watch = resources.entry(call.resource.clone()).or_default();
            watch.task = JoinSet::new();
            watch.launches.insert(call.action.clone(), now..=now);
        }
    }

    /// Whether a process of a resource has exited since its last good monitor. The next monitor then begins a recovery.
    pub(super) fn has_seen_exit(&self, resource: &str) -> bool {
        self.resources().get(resource).is_some_and(|watch| watch.has_seen_exit.load(Ordering::Relaxed))
    }

    /// Notes what a call has launched, or begins a watch if it has found its resource running.
    pub(super) fn after(&self, context: &Arc<Context>, call: &AgentCall, result: &CallResult) {
        let mut resources = self.resources();
        if may_launch(call) {
            if let Some(launch) = resources.get_mut(&call.resource).and_then(|watch| watch.launches.get_mut(&call.action)) {
                *launch = *launch.start()..=ticks_since_boot();
            }
        } else if call.is_repeated_on_exit() && call.agent.class != AgentClass::Stonith {
            let watch = resources.entry(call.resource.clone()).or_default();
            let is_running = result.end == CallEnd::Exited && matches!(result.exit_status, 0 | 8 | 190 | 191);
            if !is_running {
                watch.task = JoinSet::new();
            } else if watch.task.try_join_next().is_some() || watch.task.is_empty() || watch.has_seen_exit.load(Ordering::Relaxed)
            {
                (watch.task, watch.has_seen_exit) = Default::default();
                let clues = Clues::of(call, watch.launches.values().cloned().collect());
                let watcher = Watcher {
                    context: Arc::clone(context),
                    unit: unit_of(context, call),
                    clues,
                    has_seen_exit: Arc::clone(&watch.has_seen_exit),
                };
                watch.task.spawn(watcher.run());
            }
        }
    }

    fn resources(&self) -> MutexGuard<'_, HashMap<String, Watch>> {
        self.resources.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn may_launch(call: &AgentCall) -> bool {
    call.agent.class != AgentClass::Stonith && call.action != "stop" && changes_resource(&call.action, call.interval_ms)
}

pub(super) fn unit_of(context: &Context, call: &AgentCall) -> Option<String> {
    let is_unit = match call.agent.class {
        AgentClass::Service => context.settings.program(&call.agent).is_none(),
        class => class == AgentClass::Systemd,
    };
    is_unit.then(|| unit_name(&call.agent.name))
}

/// Watches the unit or the processes of one resource.
struct Watcher {
    context: Arc<Context>,
    unit: Option<String>,
    clues: Clues,
    has_seen_exit: Arc<AtomicBool>,
}

impl Watcher {
    async fn run(mut self) {
        let watched = match self.unit.take() {
            Some(unit) => self.watch_unit(&unit).await.map_err(io::Error::other),
            None => self.watch_processes().await,
        };
        if let Err(error) = watched {
            let resource = &self.clues.resource;
            tracing::debug!(resource, "{resource} can't be watched between its monitors: {error}");
        }
    }

    fn hint(&self, kind: ExitKind) {
        let resource = self.clues.resource.clone();
        tracing::debug!(resource, ?kind, "a process or the unit of {resource} has exited");
        self.has_seen_exit.store(true, Ordering::Relaxed);
        // Nobody receives hints while the daemon shuts down.
        let _ = self.context.exits.hints.send(ProcessExit { resource, kind });
    }

    async fn watch_unit(&self, unit: &str) -> zbus::Result<()> {
        'running: loop {
            self.hint(self.context.systemd.wait_until_inactive(unit).await?);
            for pause in pauses() {
                sleep(pause).await;
                if self.context.systemd.is_active(unit).await? {
                    continue 'running;
                }
            }
            return Ok(());
        }
    }

    async fn watch_processes(&mut self) -> io::Result<()> {
        let mut service = self.find().await?;
        let (usual, has_pid_file) = (service.candidates.len(), service.has_pid_file);
        'running: loop {
            self.hint_until_end(&service, Ends::of(&service, usual)).await?;
            // A script that stops a service may kill its other processes, and that is no crash.
            self.clues.started_since = ticks_since_boot().saturating_sub(NOTICE_MS / TICK_MS);
            for pause in pauses() {
                sleep(pause).await;
                service = self.find().await?;
                // A helper may return before the main process.
                if service.has_pid_file || !has_pid_file && service.processes().next().is_some() {
                    continue 'running;
                }
            }
            return Ok(());
        }
    }

    async fn find(&self) -> io::Result<Service> {
        self.context.exits.processes.find(self.clues.clone(), &self.context.files).await
    }

    /// Reports exits until the main process may have ended. If the service has no process, that is for ever.
    async fn hint_until_end(&self, service: &Service, mut ends: Ends) -> io::Result<()> {
        let (resource, evidence) = (&self.clues.resource, self.context.evidence.get());
        if let Some(evidence) = evidence {
            evidence.note_processes(resource, service.processes().map(|process| process.id).collect());
        }
        let mut exits = self.context.exits.processes.exits_of(service);
        while !ends.is_over() {
            let Some(exit) = exits.join_next().await else { return std::future::pending().await };
            let exit = exit??;
            let kind = ends.judge(exit.process, exit.kind());
            if let Some((evidence, name)) = evidence.zip(exit.name) {
                evidence.note_exit(resource, exit.process, name, exit.status);
            }
            self.hint(kind);
        }
        Ok(())
    }
}

/// The pauses between the looks whether a service has returned.
fn pauses() -> impl Iterator<Item = Duration> {
    (0..LOOKS).map(|look| Duration::from_secs(1 << look))
}
