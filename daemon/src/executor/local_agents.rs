//! What the executor does for a call that runs on a remote node.

use std::sync::Arc;

use pengine::agent::SecretValues;
use pengine_controller::core::{AgentCall, CallEnd, CallResult, RELOAD_AGENT};
use pengine_host::agents::METADATA_TIMEOUT;
use pengine_node::Input;
use tokio::time::timeout;

use super::outcome::ocf_status;
use super::{Context, Executor, reason, secrets};
use crate::inbox::Inbox;

/// The agents of this machine. Their meta-data stand for those of the agents on remote nodes (REMOTE-17).
#[derive(Debug, Clone)]
pub(crate) struct LocalAgents(Arc<Context>);

impl Executor {
    pub(crate) fn local_agents(&self) -> LocalAgents {
        LocalAgents(Arc::clone(&self.context))
    }
}

impl LocalAgents {
    /// Tells the node the agent's meta-data, and adapts the call to them. Returns the values that its result must not show.
    pub(crate) async fn prepare(&self, call: &mut AgentCall, inbox: &Inbox) -> SecretValues {
        // The remote node has its own file, so the call goes on without this one.
        let file = timeout(METADATA_TIMEOUT, self.0.agent_files.find(&self.0.settings, &call.agent)).await;
        let file = file.ok().and_then(Result::ok).flatten();
        let taken = self.0.metadata.take(&self.0.settings, &call.agent, &call.action, file.as_ref()).await;
        if let Some((metadata, true)) = &taken {
            inbox.send(Input::MetadataRead(call.agent.clone(), metadata.clone())).await;
        }
        // The call keeps its mark, because the agent on the remote node may advise more, or exist only there.
        self.0.metadata.extend(call, inbox).await;
        self.0.systemd.boot.mark(call);
        let metadata = taken.map(|(metadata, _)| metadata);
        if call.action == RELOAD_AGENT {
            metadata.as_ref().and_then(|metadata| metadata.reload()).unwrap_or(RELOAD_AGENT).clone_into(&mut call.action);
        }
        self.0.secrets.beside(secrets::values(call, metadata.as_ref(), &[]))
    }

    /// Keeps the evidence in a result that [`tidy`] has masked.
    pub(crate) fn note_result(&self, call: &AgentCall, result: &CallResult) {
        self.0.evidence.get().iter().for_each(|evidence| evidence.note_remote_result(call, result));
    }
}

/// Gives a result from a remote node the texts that a local one has: with a reason, without secrets, and not too long.
pub(crate) fn tidy(call: &AgentCall, result: CallResult, secrets: &SecretValues) -> CallResult {
    let hidden = secrets.printable(&result.output);
    let begin = (hidden.len().saturating_sub(CallResult::MAX_OUTPUT)..).find(|&at| hidden.is_char_boundary(at)).unwrap_or(0);
    let output = hidden[begin..].to_owned();
    let has_failed = !matches!(result.exit_status, ocf_status::FINE | ocf_status::NOT_RUNNING | ocf_status::PROMOTED);
    let said = match reason::shown(&result.reason, secrets) {
        // Remote daemons have their own words for a timeout.
        _ if result.end == CallEnd::TimedOut => reason::of_agent(&output, secrets).unwrap_or_default(),
        said if said.is_empty() && has_failed => reason::last_words(&output, secrets).unwrap_or_default(),
        said => said,
    };
    CallResult { reason: reason(&call.action, call.timeout_ms, result.end, said), output, ..result }
}
