//! `pengine_dlm_fence`: tells DLM when a lost node is fenced, so that it can release the node's locks (STON-42, STON-43).

use std::time::Duration;
use std::{io, thread};

use clap::Parser;
use pengine_control::FenceAction;

use super::super::session::{Session, ToolError};
use super::super::{CommonArgs, Tool};
use super::history::{self, Progress};
use super::{FenceRequest, name_of_id};

/// How long to wait before the helper looks at running fencing again.
const PAUSE: Duration = Duration::from_millis(500);

/// Succeeds once a node is fenced. Write 'fence_all /usr/sbin/pengine_dlm_fence' into /etc/dlm/dlm.conf
///
/// It reads the lines node=NUMBER and fail_time=SECONDS from its standard input.
#[derive(Debug, Parser)]
#[command(name = "pengine_dlm_fence", version, disable_version_flag = true)]
pub(in super::super) struct DlmFence {
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for DlmFence {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let input = io::read_to_string(io::stdin()).map_err(ToolError::failed)?;
        let value = |name: &str| input.lines().find_map(|line| line.trim().strip_prefix(name)?.strip_prefix('='));
        let fail_time = value("fail_time").and_then(|seconds| seconds.parse::<i64>().ok());
        let Some((id, fail_time)) = value("node").zip(fail_time) else {
            return Err(ToolError::usage("write the lines node=NUMBER and fail_time=SECONDS to the standard input"));
        };
        let node = name_of_id(session, id)?;
        loop {
            let entries = history::read(session, &node)?;
            if history::last_fenced(&entries).is_some_and(|at| at >= fail_time) {
                return Ok(String::new());
            }
            // A reboot after the cluster's own `off` would switch the node on again.
            if !entries.iter().any(|entry| entry.fences() && entry.progress == Progress::Pending) {
                break;
            }
            thread::sleep(PAUSE);
        }
        let (action, enough_since, client) = (FenceAction::Reboot, Some(fail_time), "dlm".to_owned());
        FenceRequest { node, action, enough_since, timeout: None, delay_s: 0, client }.send(session)?;
        Ok(String::new())
    }
}
