//! Limits how many agents run at once, so that urgent calls never wait for routine ones (EXEC-38).

use std::collections::HashMap;
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use pengine_controller::core::{AgentCall, AgentClass, Urgency};
use tokio::sync::{OwnedSemaphorePermit, Semaphore, watch};
use tokio::time::sleep;

use super::call_record::Record;
use crate::open_files;

/// After this time an agent makes room for another one, whatever it does.
pub(super) const PLACE_TIME: Duration = Duration::from_secs(2);
/// How often to look whether a monitor still uses the processor, while all places are taken.
const LOOK_INTERVAL: Duration = Duration::from_millis(20);
/// How long a fencing lets a monitor use its device. A power switch may refuse logins for minutes after a broken session.
const MONITOR_TIME: Duration = Duration::from_secs(20);
/// The same for an inquiry, which only storage devices get.
const INQUIRY_TIME: Duration = Duration::from_secs(2);
/// How much of the limit of open files a monitor may count on. It takes about half as many.
const FILES_OF_MONITOR: u64 = 12;

/// Limits for each kind of call, and for each fence device.
#[derive(Debug)]
pub(super) struct ConcurrencyLimits {
    urgent: Arc<Semaphore>,
    routine: Arc<Semaphore>,
    /// For all monitors that have begun, whether they still have a place or not.
    monitors: Arc<Semaphore>,
    devices: Mutex<HashMap<String, Device>>,
}

#[derive(Debug, Clone)]
struct Device {
    limit: usize,
    places: Arc<Semaphore>,
    /// How many fencings wait for a place.
    fencings: watch::Sender<usize>,
}

/// The permission to run. It ends when it is dropped.
#[derive(Debug, Default)]
pub(super) struct Permit {
    _device: Option<OwnedSemaphorePermit>,
    _monitor: Option<OwnedSemaphorePermit>,
    pub(super) place: Place,
    /// How many fencings wait for the device, if this call has to make way for them.
    fencings: Option<watch::Receiver<usize>>,
}

/// A place among the agents that use the processor. Clones are the same place.
#[derive(Debug, Clone, Default)]
pub(super) struct Place {
    taken: Arc<Mutex<Option<OwnedSemaphorePermit>>>,
    is_routine: bool,
}

impl Place {
    /// Lets another agent start.
    pub(super) fn release(&self) {
        self.taken.lock().unwrap_or_else(PoisonError::into_inner).take();
    }

    /// Releases the place of a monitor as soon as its agent only waits, as for a name server. Otherwise a few hundred slow monitors would
    /// hold up all others for minutes. Never returns.
    pub(super) async fn release_when_idle<T>(&self, record: &Path) -> T {
        if !self.is_routine {
            return std::future::pending().await;
        }
        loop {
            sleep(LOOK_INTERVAL).await;
            let free =
                self.taken.lock().unwrap_or_else(PoisonError::into_inner).as_ref().map(|it| it.semaphore().available_permits());
            // Without its record, the agent keeps the place for the usual time.
            let is_idle = || Record::read(record).is_ok_and(|record| record.agent.is_some_and(|agent| !agent.is_working()));
            match free {
                None => break,
                Some(0) if is_idle() => self.release(),
                Some(_) => {}
            }
        }
        std::future::pending().await
    }
}

impl Permit {
    /// Returns when the call has to end, because a fencing needs its device.
    pub(super) async fn displaced(&self, call: &AgentCall) {
        if let Some(mut fencings) = self.fencings.clone()
            && fencings.wait_for(|&count| count > 0).await.is_ok()
        {
            return sleep(if call.parameters.contains_key(AgentCall::INQUIRY) { INQUIRY_TIME } else { MONITOR_TIME }).await;
        }
        std::future::pending().await
    }
}

impl ConcurrencyLimits {
    /// Limits for this many monitors at once, and as many other agents.
    pub(super) fn new(most_at_once: usize) -> Self {
        let places = || Arc::new(Semaphore::new(most_at_once.max(1)));
        let monitors = Arc::new(Semaphore::new(open_files::one_in(FILES_OF_MONITOR)));
        Self { urgent: places(), routine: places(), monitors, devices: Mutex::default() }
    }

    /// Waits until a call may run. Among equally urgent calls, the first to come is the first to run. Fencing doesn't wait for other
    /// agents: they may hang until the node is fenced. A systemd unit needs no agent.
    pub(super) async fn acquire(&self, call: &AgentCall, urgency: Urgency) -> Permit {
        let mut permit = Permit::default();
        if let Some(device) = device_limit(call).map(|limit| self.device(&call.resource, limit)) {
            if urgency == Urgency::Fencing {
                permit._device = device.take_for_fencing().await;
            } else {
                (permit._device, permit.fencings) = (device.take_after_fencings().await, Some(device.fencings.subscribe()));
            }
        }
        // The device's own limit is enough, and a call that had it and waited for a place would hold up a fencing.
        if permit._device.is_some() || urgency == Urgency::Fencing || call.agent.class == AgentClass::Systemd {
            return permit;
        }
        let is_routine = urgency == Urgency::Routine;
        if is_routine {
            permit._monitor = take(&self.monitors).await;
        }
        let taken = take(if is_routine { &self.routine } else { &self.urgent }).await;
        permit.place = Place { taken: Arc::new(Mutex::new(taken)), is_routine };
        permit
    }

    fn device(&self, name: &str, limit: usize) -> Device {
        let mut devices = self.devices.lock().unwrap_or_else(PoisonError::into_inner);
        let fresh = || Device { limit, places: Arc::new(Semaphore::new(limit)), fencings: watch::Sender::new(0) };
        let device = devices.entry(name.to_owned()).or_insert_with(fresh);
        if device.limit != limit {
            *device = fresh();
        }
        device.clone()
    }
}

/// Counts a fencing as waiting until it is dropped, which also happens if the fencing is cancelled.
struct WaitingFencing<'d>(&'d watch::Sender<usize>);

impl Drop for WaitingFencing<'_> {
    fn drop(&mut self) {
        self.0.send_modify(|count| *count -= 1);
    }
}

impl Device {
    async fn take_for_fencing(&self) -> Option<OwnedSemaphorePermit> {
        self.fencings.send_modify(|count| *count += 1);
        let _waiting = WaitingFencing(&self.fencings);
        take(&self.places).await
    }

    /// Leaves the queue whenever a fencing enters it.
    async fn take_after_fencings(&self) -> Option<OwnedSemaphorePermit> {
        let mut fencings = self.fencings.subscribe();
        loop {
            // Neither wait can fail, because this device has the sender.
            drop(fencings.wait_for(|&count| count == 0).await);
            tokio::select! {
                biased;
                () = async { drop(fencings.wait_for(|&count| count > 0).await) } => {}
                place = take(&self.places) => return place,
            }
        }
    }
}

/// Nobody closes a semaphore, so it always returns a place in the end.
async fn take(places: &Arc<Semaphore>) -> Option<OwnedSemaphorePermit> {
    Arc::clone(places).acquire_owned().await.ok()
}

/// How many actions a device can do at once. None if there is no limit, or if the call doesn't use the device.
fn device_limit(call: &AgentCall) -> Option<usize> {
    if call.agent.class != AgentClass::Stonith || call.action == "stop" {
        return None;
    }
    let configured = call.parameters.get("pcmk_action_limit").and_then(|limit| limit.trim().parse::<i64>().ok());
    match configured.unwrap_or(1) {
        ..0 => None,
        limit => Some(usize::try_from(limit).unwrap_or(1).clamp(1, Semaphore::MAX_PERMITS)),
    }
}
