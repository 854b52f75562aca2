//! `pengine resource rebalance`: evens out the load of the nodes, the replicas and the primaries.

use clap::Args;
use pengine::Settings;
use pengine::careful::{Rebalance, Relocation};
use pengine_control::exit_status;
use pengine_controller::rebalance_change;
use serde_json::json;

use super::super::output::print_warning;
use super::super::{CommandError, real_now};
use super::Daemon;
use super::change::{ChangeArgs, Submission};

#[derive(Debug, Args)]
pub(super) struct RebalanceArgs {
    /// Make at most so many moves [default: as many as help]
    #[arg(long, value_name = "COUNT", visible_alias = "limit", value_parser = clap::value_parser!(u32).range(1..))]
    max_moves: Option<u32>,
    #[command(flatten)]
    change: ChangeArgs,
}

impl RebalanceArgs {
    pub(super) fn run(&self, daemon: &Daemon) -> Result<(), CommandError> {
        let cib = daemon.cib()?;
        let (settings, most) =
            (Settings { now: real_now(), ..Settings::default() }, self.max_moves.map_or(usize::MAX, |most| most as usize));
        let plan = Rebalance::plan(&cib, &settings, most).map_err(|error| CommandError::new(exit_status::FAILED, error))?;
        plan.warning(&cib, &settings).iter().for_each(print_warning);
        let changes = !plan.is_empty() && !self.change.is_dry_run();
        let end = if plan.is_empty() { "Nothing was changed." } else { self.submit(daemon, &plan)? };
        let line =
            |prefix, Relocation { resource, from, to, .. }: &Relocation| format!("  * {prefix}{resource} from {from} to {to}\n");
        let switchovers = plan.switchovers.iter().map(|switchover| line("the primary of ", switchover));
        let moves = String::from_iter(plan.moves.iter().map(|relocation| line("", relocation)).chain(switchovers));
        daemon.show(|_| format!("{plan}\n{moves}{end}\n"), &json!({ "rebalance": plan, "changed": changes }))
    }

    /// Returns what has become of the moves.
    fn submit(&self, daemon: &Daemon, plan: &Rebalance) -> Result<&'static str, CommandError> {
        let moved = Vec::from_iter(plan.moves.iter().chain(&plan.switchovers).map(|relocation| relocation.resource.clone()));
        let change = Submission::from(rebalance_change(plan)).naming(&moved);
        if self.change.plan(daemon, &change)?.forecast.is_none_or(|forecast| forecast.actions.is_empty()) {
            let reason = "nothing was changed, because the cluster would not carry out the moves; it needs quorum, and a DC of this version";
            return Err(CommandError::new(exit_status::FAILED, reason));
        }
        if self.change.is_dry_run() {
            return Ok("Nothing was changed (dry run).");
        }
        let deadline = self.change.deadline();
        self.change.carry_out(daemon, &change, deadline)?;
        Ok(if self.change.waits() {
            "The moves have ended."
        } else {
            "The moves have begun; 'pengine status' shows their progress."
        })
    }
}
