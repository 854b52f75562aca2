//! `crm_simulate`: what the cluster would do now.

use clap::Parser;
use pengine::report::Chunk;
use pengine::simulate::{SessionOptions, simulate};

use super::session::{Session, ToolError, real_now};
use super::{CommonArgs, Tool};

/// Shows what the cluster would do now; `pengine simulate` does that with files, and much more
#[derive(Debug, Parser)]
#[command(name = "crm_simulate", version, disable_version_flag = true, args_override_self = true)]
pub(super) struct CrmSimulate {
    /// Take the CIB of the cluster
    #[arg(short = 'L', long, required = true)]
    live_check: bool,
    /// Show what would be done
    #[arg(short = 'R', long)]
    run: bool,
    /// Carry it out on a copy, and show the state afterwards
    #[arg(short = 'S', long)]
    simulate: bool,
    /// Show what would be done, and the score of each resource on each node
    #[arg(short = 's', long)]
    show_scores: bool,
    /// Show what would be done, and the capacities of nodes and their use
    #[arg(short = 'U', long)]
    show_utilization: bool,
    #[command(flatten)]
    common: CommonArgs,
}

impl Tool for CrmSimulate {
    fn run(self, session: &mut Session<'_>) -> Result<String, ToolError> {
        let options = SessionOptions {
            process: self.run || self.show_scores || self.show_utilization,
            execute: self.simulate,
            show_scores: self.show_scores,
            show_utilization: self.show_utilization,
            real_now: real_now(),
            ..SessionOptions::default()
        };
        let session = simulate(session.cib()?, &options).map_err(ToolError::failed)?;
        let out = session.output.into_iter().filter_map(|chunk| match chunk {
            Chunk::Out(text) => Some(text),
            Chunk::Err(_) => None,
        });
        Ok(out.collect())
    }
}
