//! Keeps systemd from starting a unit at boot that may run on only one node (EXEC-29a).
//!
//! The unit is disabled, as an administrator would do it. A lasting drop-in with a condition would also stop `systemctl start` during a
//! maintenance, and would outlive a hand-back or the removal of the daemon. Nothing enables the unit again when its resource is removed,
//! because it would then start on all nodes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::Duration;

use pengine::Cib;
use pengine::cib::{ElementRef, single_unit};
use pengine_controller::core::{AgentCall, AgentClass, base_name};
use pengine_host::agents::unit_name;
use tokio::time::{sleep, timeout};
use tracing::{debug, warn};

use super::super::Context;
use super::bus::Bus;

/// The parameter by which a host tells a remote daemon, which has no configuration, that a call is for such a unit.
const IS_SINGLE: &str = "CRM_meta_single_unit";
/// How often to look whether a unit was enabled again, for example by its package.
const INTERVAL: Duration = Duration::from_secs(30);
/// How long systemd may take to answer.
const PATIENCE: Duration = Duration::from_secs(25);

/// The units that must not start at boot.
#[derive(Debug, Default)]
pub(in super::super) struct BootGuard(Mutex<State>);

#[derive(Debug, Default)]
struct State {
    /// The newest configuration, until it is needed. Many changes may come in a row.
    unread: Option<String>,
    /// The units of the primitives that may run on only one node, by their ids.
    single: BTreeMap<String, String>,
    /// The units that the cluster has asked about on this machine. Where it doesn't probe a resource, a unit of that name is not its own.
    seen: BTreeSet<String>,
}

impl BootGuard {
    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn state(&self) -> MutexGuard<'_, State> {
        let mut state = self.lock();
        match state.unread.take().map(Cib::parse) {
            Some(Ok(cib)) => {
                let elements = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
                state.single = elements.filter_map(|at| Some((at.id()?.to_owned(), unit_name(single_unit(at)?)))).collect();
            }
            Some(Err(error)) => warn!("the units that must not start at boot can't be found in the configuration: {error}"),
            None => {}
        }
        state
    }

    pub(in super::super) fn note_configuration(&self, xml: String) {
        self.lock().unread = Some(xml);
    }

    fn is_single(&self, call: &AgentCall) -> bool {
        matches!(call.agent.class, AgentClass::Systemd | AgentClass::Service)
            && self.state().single.get(base_name(&call.resource)) == Some(&unit_name(&call.agent.name))
    }

    /// Marks a call that goes to a remote node.
    #[cfg(feature = "remote")]
    pub(in super::super) fn mark(&self, call: &mut AgentCall) {
        if self.is_single(call) {
            call.parameters.insert(IS_SINGLE.to_owned(), true.to_string());
        }
    }

    /// The units of this machine that must not start at boot.
    fn guarded(&self) -> BTreeSet<String> {
        let state = self.state();
        state.single.values().filter(|unit| state.seen.contains(*unit)).cloned().collect()
    }
}

/// Disables the unit of a call if it must not start at boot. Each node probes a new resource, so that reaches all of them. The call
/// doesn't wait, because it must not fail or time out for this.
pub(in super::super) fn guard(context: &Arc<Context>, call: &AgentCall) {
    let is_unit = match call.agent.class {
        AgentClass::Service => context.settings.program(&call.agent).is_none(),
        class => class == AgentClass::Systemd,
    };
    if !is_unit {
        return;
    }
    let (unit, boot) = (unit_name(&call.agent.name), &context.systemd.boot);
    let is_first = {
        let seen = &mut boot.lock().seen;
        seen.insert(unit.clone()) && seen.len() == 1
    };
    if is_first {
        tokio::spawn(watch(Arc::downgrade(context)));
    }
    if call.interval_ms == 0 && (call.parameters.contains_key(IS_SINGLE) || boot.is_single(call)) {
        let context = Arc::clone(context);
        tokio::spawn(async move { disable(&context.systemd.bus, &unit).await });
    }
}

/// A node that doesn't run a unit gets no call for it after the probe.
async fn watch(context: Weak<Context>) {
    loop {
        sleep(INTERVAL).await;
        let Some(context) = context.upgrade() else { return };
        for unit in context.systemd.boot.guarded() {
            disable(&context.systemd.bus, &unit).await;
        }
    }
}

async fn disable(bus: &Bus, unit: &str) {
    let is_enabled = async { Ok::<_, zbus::Error>(bus.manager().await?.get_unit_file_state(unit).await? == "enabled") };
    match timeout(PATIENCE, is_enabled).await {
        Ok(Ok(true)) => {}
        Ok(Ok(false)) => return,
        // The calls of the resource report a missing unit or systemd.
        unknown => return debug!(unit, ?unknown, "it is unknown whether the unit starts at boot"),
    }
    let disabled = async { bus.manager().await?.disable_unit_files(&[unit], false).await };
    match timeout(PATIENCE, disabled)
        .await
        .map_err(|late| late.to_string())
        .and_then(|done| done.map_err(|error| error.to_string()))
    {
        Ok(_) => warn!("{unit} was enabled, but may run on only one node. It is now disabled, so that it doesn't start at boot"),
        Err(error) => warn!("{unit} starts at boot, outside the cluster's control, and can't be disabled: {error}"),
    }
}
