//! Deprecated: use `pengine_host::pacemaker`, which has the same items.

pub use pengine_host::pacemaker::{
    CrmSimulate, CrmSimulateError, DAEMON_INPUTS, LiveCibError, SAVED_INPUTS, SavedInput, Series, UnreadableFolder, find_program,
    live_cib, newest_inputs, output, saved_inputs,
};
