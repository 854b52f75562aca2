//! Asks an installed Pacemaker for its live CIB and its own decisions, and finds the inputs that its scheduler saved.

mod cibadmin;
mod crm_simulate;
mod process;
#[cfg(feature = "reports")]
mod report;
mod saved_inputs;
#[cfg(feature = "users")]
mod shadow;

pub use cibadmin::{LiveCibError, live_cib};
pub use crm_simulate::{CrmSimulate, CrmSimulateError};
pub(crate) use process::output_with_pipe;
pub use process::{find_program, output, output_for};
#[cfg(feature = "reports")]
pub use report::{FoundInput, Report};
pub use saved_inputs::{
    ACTION_LOG_PREFIX, ACTION_LOG_SUFFIX, DAEMON_INPUTS, SAVED_INPUTS, SavedInput, Series, UnreadableFolder, action_log_folder,
    action_logs, is_action_log, newest_inputs, saved_inputs,
};
#[cfg(feature = "users")]
pub use shadow::{cib_file, shadow_file, shadow_names, write_shadow};
