//! `crm_mon`: the state of the cluster, in the same way as `pengine crm_mon`.

use std::ffi::OsString;

use pengine_host::monitor::CrmMon;
use pengine_host::monitor::{Source, answer};

use super::{Environment, ToolOutput};

pub(super) fn run(words: &[OsString], environment: &Environment) -> ToolOutput {
    let source = Source { socket: environment.socket.clone(), file: environment.cib_file.clone() };
    let (status, out, err) = answer::<CrmMon>(words, &source);
    ToolOutput { status, out, err }
}
