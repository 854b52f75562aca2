//! Notices at once when a process of a service exits, or when its unit stops (EXEC-32). That is only a hint for the worker.
//!
//! A successful monitor begins a watch, and an exit ends it. So each hint needs a monitor before it, and an error in a watch only means
//! that the next regular monitor finds the failure.

mod processes;
mod search;
mod statuses;

use std::collections::HashMap;
use std::ops::RangeInclusive;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use pengine_host::agents::unit_name;
use tokio::sync::mpsc;
use tokio::task::JoinSet;

use self::processes::Processes;
use self::search::Clues;
use super::process_info::ticks_since_boot;
use super::{Context, ExecutorSettings};
use crate::core::{AgentCall, AgentClass, CallEnd, CallResult, ProcessExit, changes_resource};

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
            } else if watch.task.try_join_next().is_some() || watch.task.is_empty() {
                let clues = Clues::of(call, watch.launches.values().cloned().collect());
                watch.task.spawn(hint_at_exit(Arc::clone(context), unit_of(context, call), clues));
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

fn unit_of(context: &Context, call: &AgentCall) -> Option<String> {
    let is_unit = match call.agent.class {
        AgentClass::Service => context.settings.program(&call.agent).is_none(),
        class => class == AgentClass::Systemd,
    };
    is_unit.then(|| unit_name(&call.agent.name))
}

async fn hint_at_exit(context: Arc<Context>, unit: Option<String>, clues: Clues) {
    let resource = clues.resource.clone();
    let exit = match unit {
        Some(unit) => context.systemd.wait_until_inactive(&unit).await.map_err(std::io::Error::other),
        None => context.exits.processes.wait_for_exit(clues).await,
    };
    match exit {
        Ok(kind) => {
            tracing::debug!(resource, ?kind, "a process or the unit of {resource} has exited");
            // Nobody receives hints while the daemon shuts down.
            let _ = context.exits.hints.send(ProcessExit { resource, kind });
        }
        Err(error) => tracing::debug!(resource, "{resource} can't be watched between its monitors: {error}"),
    }
}
