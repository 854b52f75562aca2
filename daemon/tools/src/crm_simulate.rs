//! `crm_simulate`: the options and the output of `pengine simulate`.

use std::ffi::OsString;

use super::{Environment, ToolOutput, installed, unparsed, xml};

pub(super) fn run(words: &[OsString], environment: &Environment) -> ToolOutput {
    match pengine_cli::crm_simulate(words, &environment.socket, environment.cib_file.as_deref()) {
        Ok((status, out, err)) if out.starts_with("<pacemaker-result") => {
            ToolOutput { status, out: xml::for_version(&out, installed::api()), err }
        }
        Ok((status, out, err)) => ToolOutput { status, out, err },
        Err(error) => unparsed("crm_simulate", &error),
    }
}
