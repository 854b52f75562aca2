//! Opens the channels again that have ended with a crashed daemon (NODE-51).
//!
//! No plan does that: the configuration may forbid probes, and the scheduler may want to fence a node that looks disconnected.

use crate::core::context::Context;
use crate::core::open_commands::Purpose;
use crate::core::shared::{RemotesChange, SharedChange};
use crate::core::{AgentCall, NO_TRANSITION, Work};

/// Has the hosts connect again. Without quorum, other nodes may have taken their place (REMOTE-33).
pub(in crate::core) fn reconnect(context: &mut Context) {
    let probes = context.shared.remotes.reconnections.clone();
    if !probes.is_empty() {
        context.share(SharedChange::Remotes(RemotesChange::Reconnecting));
    }
    for mut probe in probes {
        let is_busy = context.commands.operations().any(|open| open.resource == probe.resource);
        if context.acts_as_with_quorum() && context.host_of(&probe.resource) == Some(&probe.node) && !is_busy {
            if let Some(launcher) = context.remote(&probe.resource).and_then(|remote| remote.launcher()) {
                probe.set_launcher(launcher);
            }
            probe.parameters.insert(AgentCall::MAY_RECONNECT.to_owned(), "true".to_owned());
            context.command(probe.node.clone(), Work::Operation(Box::new(probe)), Some(Purpose::Earlier));
        }
    }
}

/// Whether decisions have to wait for that. A host makes only one short attempt.
pub(in crate::core) fn is_reconnecting(context: &Context) -> bool {
    let mut unplanned = context.commands.operations().filter(|open| open.transition == NO_TRANSITION);
    context.acts_as_with_quorum() && unplanned.any(|open| open.parameters.contains_key(AgentCall::MAY_RECONNECT))
}
