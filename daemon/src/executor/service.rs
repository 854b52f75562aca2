//! The class `service`: an init script if there is one, or else a systemd unit.

use pengine_controller::core::AgentCall;

use super::agent_files::AgentFile;
use super::call_limits::CallLimits;
use super::outcome::CallOutcome;
use super::{Context, lsb};

pub(super) async fn run(context: &Context, call: &AgentCall, file: Option<&AgentFile>, limits: &CallLimits) -> CallOutcome {
    match file {
        Some(_) => lsb::run(context, call, file, limits).await,
        None => context.run_unit(call, limits).await,
    }
}
