//! The class `service`: an init script if there is one, or else a systemd unit.

use super::call_limits::CallLimits;
use super::outcome::CallOutcome;
use super::{Context, lsb};
use crate::core::AgentCall;

pub(super) async fn run(context: &Context, call: &AgentCall, limits: &CallLimits) -> CallOutcome {
    match context.settings.program(&call.agent) {
        Some(_) => lsb::run(context, call, limits).await,
        None => context.run_unit(call, limits).await,
    }
}
