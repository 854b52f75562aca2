//! The stops for a node that fencing only cuts off its storage (STON-50).

use pengine::cib::FEATURE_SET;
use pengine::fencing::{FenceSetup, ReleaseStage, stop_timeout_ms};
use pengine::wanted::ConfigurationView;
use pengine::{Cib, base_name};

use crate::core::context::Context;
use crate::core::open_commands::Purpose;
use crate::core::{AgentCall, Operation, StartedInstance, Work};

/// How long the fencing of a remote node waits for its stops, in milliseconds. Slower ones go on after the connection has ended.
const STOP_TIME_MS: u64 = 3_000;

impl StartedInstance {
    /// Its probe outside of any plan, with the meta-attributes without which some agents refuse to work.
    #[must_use]
    pub fn unplanned_probe(&self, node: &str, view: &ConfigurationView) -> Operation {
        let mut probe = self.probe(node);
        probe.parameters.insert("crm_feature_set".to_owned(), FEATURE_SET.to_owned());
        probe.parameters.insert("CRM_meta_on_node".to_owned(), node.to_owned());
        for (name, value) in view.primitives().get(base_name(&self.resource)).into_iter().flat_map(|known| &known.clone_meta) {
            probe.parameters.insert(format!("CRM_meta_{name}"), value.clone());
        }
        // The instances of an address clone derive their addresses from their numbers.
        if let Some((_, number)) = self.resource.rsplit_once(':') {
            probe.parameters.insert("CRM_meta_clone".to_owned(), number.to_owned());
        }
        probe
    }

    /// Its stop outside of any plan, with the parameters of its start.
    #[must_use]
    pub fn unplanned_stop(&self, node: &str, cib: &Cib, view: &ConfigurationView) -> Operation {
        let mut stop = Operation { action: "stop".to_owned(), expected: 0, ..self.unplanned_probe(node, view) };
        if let Some(timeout_ms) = stop_timeout_ms(cib, base_name(&self.resource)) {
            stop.timeout_ms = timeout_ms;
            stop.parameters.remove(AgentCall::DEFAULT_TIMEOUT);
        }
        stop.parameters.insert(AgentCall::TIMEOUT.to_owned(), stop.timeout_ms.to_string());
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
    let cib = context.document.cib();
    let view = ConfigurationView::of(cib, &context.engine_settings());
    let mut stops = Vec::new();
    for instance in context.shared.remotes.instances_on(target) {
        // If the fencing fails, nobody would start an unmanaged resource again. If it succeeds, nobody starts a second one.
        if view.primitives().get(base_name(&instance.resource)).is_none_or(|known| !known.is_unmanaged) {
            stops.push(instance.unplanned_stop(target, cib, &view));
        }
    }
    stops.sort_by_key(|stop| ReleaseStage::of(&stop.kind));
    let delay_ms = if stops.is_empty() { 0 } else { STOP_TIME_MS };
    for stop in stops {
        context.command(target.to_owned(), Work::Operation(Box::new(stop)), Some(Purpose::Earlier));
    }
    delay_ms
}
