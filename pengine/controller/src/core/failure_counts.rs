//! Forgets failures of resources, and records those that other programs report.

use std::collections::BTreeSet;

use pengine::KeptPrimaries;
use pengine::transition::{GraphAction, Transition};
use pengine_control::Refusal;

use super::document::base_name;
use super::{CallEnd, CallResult, Core, Digests, Operation, StateChange};

impl Core {
    /// The actions that would forget the failure of an instance which can't be stopped yet. The scheduler plans them for new
    /// parameters. The instance would then look healthy, because its monitor reports only a changed result (EXEC-24).
    pub(super) fn clears_that_hide_failures(&self, transition: &Transition) -> BTreeSet<u32> {
        let named = |operation: &'static str| {
            let actions = transition.synapses.iter().map(|synapse| &synapse.action);
            actions.filter(move |action| action.attribute("operation") == Some(operation))
        };
        if named("clear_failcount").next().is_none() {
            return BTreeSet::new();
        }
        let active = self.active_in(self.document.cib());
        let failed = active.iter().filter(|instance| instance.failed && !instance.blocked);
        let mut stuck: BTreeSet<(&str, &str)> = failed
            .flat_map(|instance| instance.nodes.iter().map(|node| (base_name(&instance.name), node.name.as_str())))
            .collect();
        if named("stonith").next().is_none() {
            for stopped in named("stop").filter_map(place_of) {
                stuck.remove(&stopped);
            }
        }
        named("clear_failcount")
            .filter(|clear| place_of(clear).is_some_and(|place| stuck.contains(&place)))
            .map(|clear| clear.id)
            .collect()
    }

    /// Records a failure that no monitor has found (EXEC-13).
    pub(super) fn fail_resource(&mut self, resource: &str, node: &str) -> Result<(), Refusal> {
        let active = self.active_resources().active;
        let instance = active.iter().find(|(name, on)| on == node && (name == resource || base_name(name) == resource));
        let history = instance.and_then(|(name, _)| Some((name, self.document.history(node, name)?)));
        let Some((name, history)) = history.filter(|_| self.membership.has(node)) else {
            let reason = format!("no primitive '{resource}' runs on {node}; name a primitive, and the node where it has failed");
            return Err(Refusal::Invalid { reason });
        };
        let text = |name| history.attr(name).unwrap_or_default().to_owned();
        let operation = Operation {
            resource: name.clone(),
            class: text("class"),
            provider: history.attr("provider").map(str::to_owned),
            kind: text("type"),
            action: "asyncmon".to_owned(),
            interval_ms: 0,
            timeout_ms: 0,
            node: node.to_owned(),
            expected: 0,
            digest: String::new(),
            parameters: [].into(),
            number: 0,
            transition: 0,
            owner: self.settings.run_id.clone(),
            is_fatal: false,
        };
        let reason = "somebody has reported a failure".to_owned();
        let result = CallResult { end: CallEnd::Exited, exit_status: 1, reason, output: String::new(), exec_ms: 0, queue_ms: 0 };
        self.publish_result(&operation, &result, false);
        self.record(operation, result, Digests::default());
        self.request_decision(&format!("somebody reported that {resource} has failed on {node}"));
        Ok(())
    }

    /// Forgets the failures of a resource, on one node or on all.
    pub(super) fn clear_fail_counts(&mut self, resource: &str, node: Option<&str>) {
        self.change_state(StateChange::FailuresForgotten { resource: resource.to_owned(), node: node.map(str::to_owned) });
    }

    /// Forgets failures because a transition requests it. If there were any, it requests a new decision, because the resource
    /// may be allowed to run again.
    pub(super) fn clear_failures_of_action(&mut self, resource: &str, node: &str) {
        let had_failures = self.fail_count(resource, node) > 0;
        let lasting = KeptPrimaries::lasting_failure(self.document.cib(), &self.engine_settings(), resource, node);
        self.clear_fail_counts(resource, Some(node));
        if let Some((name, time)) = lasting {
            self.change_state(StateChange::Attribute { node: node.to_owned(), name, value: Some(time) });
        }
        if had_failures {
            self.request_decision(&format!("the failures of {resource} on {node} were forgotten"));
        }
    }
}

/// The primitive and the node of an action.
fn place_of(action: &GraphAction) -> Option<(&str, &str)> {
    action.resource("id").map(base_name).zip(action.attribute("on_node"))
}
