//! The stops for a node that fencing only cuts off its storage (STON-50).

use pengine::fencing::{FenceSetup, ReleaseStage, stop_timeout_ms};
use pengine::{Cib, base_name};

use crate::core::context::Context;
use crate::core::open_commands::Purpose;
use crate::core::{AgentCall, Operation, StartedInstance, Work};

/// How long the fencing of a remote node waits for its stops, in milliseconds. Slower ones go on after the connection has ended.
const STOP_TIME_MS: u64 = 3_000;

impl StartedInstance {
    /// Its stop outside of any plan, with the parameters of its start.
    #[must_use]
    pub fn stop(&self, node: &str, cib: &Cib) -> Operation {
        let mut stop = Operation { action: "stop".to_owned(), expected: 0, ..self.probe(node) };
        if let Some(timeout_ms) = stop_timeout_ms(cib, base_name(&self.resource)) {
            stop.timeout_ms = timeout_ms;
            stop.parameters.remove(AgentCall::DEFAULT_TIMEOUT);
        }
        stop.parameters.insert(AgentCall::TIMEOUT.to_owned(), stop.timeout_ms.to_string());
        // The instances of an address clone derive their addresses from their numbers.
        if let Some((_, number)) = self.resource.rsplit_once(':') {
            stop.parameters.insert("CRM_meta_clone".to_owned(), number.to_owned());
        }
        stop
    }
}

/// Stops the resources of a remote node that is about to lose its storage. It never hears of its fencing, and its host ends the
/// connection right afterwards, so this is the last chance. Returns how long the fencing has to wait, in milliseconds.
pub(super) fn stop_on_remote(context: &mut Context, setup: &FenceSetup, target: &str) -> u64 {
    let cuts_storage = || setup.ways(target).first().is_some_and(|way| way.iter().all(|id| setup.unfences(id)));
    if context.host_of(target).is_none() || !cuts_storage() {
        return 0;
    }
    let instances = context.shared.remotes.instances_on(target);
    let mut stops: Vec<Operation> = instances.map(|instance| instance.stop(target, context.document.cib())).collect();
    stops.sort_by_key(|stop| ReleaseStage::of(&stop.kind));
    let delay_ms = if stops.is_empty() { 0 } else { STOP_TIME_MS };
    for stop in stops {
        context.command(target.to_owned(), Work::Operation(Box::new(stop)), Some(Purpose::Earlier));
    }
    delay_ms
}
