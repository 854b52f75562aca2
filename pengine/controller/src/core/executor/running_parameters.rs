//! Keeps the parameters that an instance really runs with in its history (EXEC-24).
//!
//! A promotion, a demotion and a live migration are planned with the configured parameters, but the instance keeps those of its
//! start. If their results had the new digests, the next plan would no longer see that a restart or a reload is due.

use pengine::Snapshot;
use pengine::cib::ElementRef;
use pengine::record::{OUTDATED, ParameterDigest, entry_with_parameters};

use super::Executor;
use crate::core::context::Context;
use crate::core::document::base_name;
use crate::core::{CallResult, Digests, Operation};

/// The exit status of an agent whose instance is stopped.
const NOT_RUNNING: i32 = 7;

impl Executor {
    /// Lets a probe show that a replica is outdated, if an earlier controller has said so. That holds until the replica ends or reloads.
    pub(super) fn follow_inherited_restart(&mut self, operation: &mut Operation, result: &CallResult) {
        if self.inherited_restarts.is_empty() {
            return;
        }
        let replica = (base_name(&operation.resource).to_owned(), operation.node.clone());
        let is_stopped =
            operation.action == "stop" && result.is_success() || operation.is_probe() && result.exit_status == NOT_RUNNING;
        if is_stopped || operation.action == "start" || operation.is_reload() {
            self.inherited_restarts.remove(&replica);
        } else if operation.is_probe() && self.inherited_restarts.contains(&replica) {
            OUTDATED.clone_into(&mut operation.digest);
        }
    }

    /// Gives a successful operation the digests of its instance, if that has outdated parameters.
    pub(super) fn keep_running_parameters(&mut self, context: &mut Context, operation: &mut Operation, digests: &mut Digests) {
        let node = match operation.action.as_str() {
            "promote" | "demote" => Some(operation.node.as_str()),
            "migrate_from" => operation.migration_source(),
            _ => None,
        };
        let Some(node) = node else { return };
        let Some(entry) = context.document.history(node, &operation.resource).and_then(entry_with_parameters) else { return };
        let Some(digest) = entry.attr("op-digest").filter(|digest| *digest != operation.digest) else { return };
        // The digests also differ if an operation or a node has parameters of its own.
        let settings = context.engine_settings();
        if !Snapshot::read(context.document.cib(), &settings).is_outdated(
            base_name(&operation.resource),
            node,
            entry.element_id(),
        ) {
            return;
        }
        digest.clone_into(&mut operation.digest);
        digests.restart = partial_digest(entry, "op-force-restart", "op-restart-digest");
        digests.secure = partial_digest(entry, "op-secure-params", "op-secure-digest");
        self.compared_configuration = None;
        // The present transition may lack the restart. It need not be interrupted for that.
        self.timer.request(context.now, 0, &format!("{} runs with outdated parameters", operation.resource));
    }
}

fn partial_digest(entry: ElementRef<'_>, names: &str, digest: &str) -> Option<ParameterDigest> {
    let names = entry.attr(names)?.split_whitespace().map(str::to_owned).collect();
    Some(ParameterDigest { names, digest: entry.attr(digest)?.to_owned() })
}
