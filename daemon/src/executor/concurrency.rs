//! Limits how many agents run at once.

use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{Mutex, OwnedSemaphorePermit, Semaphore};

use crate::core::{AgentCall, AgentClass};

/// Limits for all agents together, and for each fence device.
#[derive(Debug)]
pub(super) struct ConcurrencyLimits {
    places: Arc<Semaphore>,
    devices: Mutex<HashMap<String, Device>>,
}

#[derive(Debug)]
struct Device {
    limit: usize,
    places: Arc<Semaphore>,
}

/// After this time an agent makes room for another one. It is probably waiting for something.
pub(super) const PLACE_TIME: Duration = Duration::from_secs(2);

/// The permission to run. It ends when it is dropped.
#[derive(Debug, Default)]
pub(super) struct Permit {
    _device: Option<OwnedSemaphorePermit>,
    place: Option<OwnedSemaphorePermit>,
}

impl Permit {
    /// Lets another agent start. The fence device stays in use.
    pub(super) fn release_place(&mut self) {
        self.place = None;
    }
}

impl ConcurrencyLimits {
    /// Limits for this many agents at once.
    pub(super) fn new(most_at_once: usize) -> Self {
        Self { places: Arc::new(Semaphore::new(most_at_once.max(1))), devices: Mutex::default() }
    }

    /// Waits until a call may run. The first to come is the first to run. Fencing doesn't wait for other agents: they may hang
    /// until the node is fenced. A systemd unit needs no agent.
    pub(super) async fn acquire(&self, call: &AgentCall) -> Permit {
        let device = match device_limit(call) {
            // Nobody closes the semaphore, so it always returns a place in the end.
            Some(limit) => self.device(&call.resource, limit).await.acquire_owned().await.ok(),
            None => None,
        };
        let is_free = is_fencing(call) || call.agent.class == AgentClass::Systemd;
        let place = if is_free { None } else { Arc::clone(&self.places).acquire_owned().await.ok() };
        Permit { _device: device, place }
    }

    async fn device(&self, name: &str, limit: usize) -> Arc<Semaphore> {
        let mut devices = self.devices.lock().await;
        let fresh = || Device { limit, places: Arc::new(Semaphore::new(limit)) };
        let device = devices.entry(name.to_owned()).or_insert_with(fresh);
        if device.limit != limit {
            *device = fresh();
        }
        Arc::clone(&device.places)
    }
}

/// How many actions a device can do at once. None if there is no limit.
fn device_limit(call: &AgentCall) -> Option<usize> {
    if call.agent.class != AgentClass::Stonith {
        return None;
    }
    let configured = call.parameters.get("pcmk_action_limit").and_then(|limit| limit.trim().parse::<i64>().ok());
    match configured.unwrap_or(1) {
        ..0 => None,
        limit => Some(usize::try_from(limit).unwrap_or(1).clamp(1, Semaphore::MAX_PERMITS)),
    }
}

fn is_fencing(call: &AgentCall) -> bool {
    call.agent.class == AgentClass::Stonith && !matches!(call.action.as_str(), "start" | "stop" | "monitor")
}
