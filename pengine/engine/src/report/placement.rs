//! The words for a loss that another placement would avoid, for the load of nodes, and for a plan that evens it out.

use std::fmt;

use super::lists::listed;
use crate::analysis::audit::Shortage;
use crate::analysis::careful::{AvoidableLoss, KeptPlace, Rebalance, Relocation};
use crate::analysis::utilization::Load;
use crate::analysis::wanted::{ReplicaIssue, ReplicaTrouble};

fn list(items: impl Iterator<Item = String>) -> String {
    listed(&Vec::from_iter(Vec::from_iter(items).iter().map(String::as_str)))
}

impl fmt::Display for AvoidableLoss {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let rescued = list(self.rescued.iter().map(|(resource, node)| format!("{resource} on {node}")));
        let moves = self.moves.iter().map(|Relocation { resource, from, to }| format!("{resource} moves from {from} to {to}"));
        let changes = list(moves.chain(self.redirected.iter().map(|(resource, node)| format!("{resource} runs on {node}"))));
        let condition =
            if self.moves.is_empty() && self.redirected.is_empty() { String::new() } else { format!(" if {changes}") };
        let option = if self.moves.is_empty() { "" } else { " with make-room=true" };
        write!(out, "This loss is avoidable: there is room for {rescued}{condition}. pengined does that by itself{option}.")
    }
}

impl fmt::Display for Load {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} of {}", self.used, self.total)?;
        (self.used.saturating_mul(100).saturating_add(self.total / 2))
            .checked_div(self.total)
            .map_or(Ok(()), |share| write!(out, " ({share}%)"))
    }
}

impl fmt::Display for Rebalance {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { capacity, moves, switchovers, before: [least, most], after: [new_least, new_most], .. } = self;
        let counted = |count: usize, what: &str| format!("{count} {what}{}", if count == 1 { "" } else { "s" });
        if !capacity.is_empty() {
            write!(out, "The nodes use between {least}% and {most}% of their {capacity}. ")?;
        }
        match (moves.len(), capacity.is_empty()) {
            (0, true) => write!(out, "No move would spread the replicas more evenly.")?,
            (0, false) => write!(out, "No move without downtime would make that much more even.")?,
            (count, true) => write!(out, "After {} the replicas are spread more evenly.", counted(count, "move"))?,
            (count, false) => write!(out, "After {} they use between {new_least}% and {new_most}%.", counted(count, "move"))?,
        }
        if !switchovers.is_empty() {
            write!(out, " After {} the primaries are spread more evenly.", counted(switchovers.len(), "switchover"))?;
        }
        Ok(())
    }
}

impl fmt::Display for KeptPlace {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { resource, node, is_primary } = self;
        let role = if *is_primary { " promoted" } else { "" };
        write!(
            out,
            "{resource} is kept{role} on {node}, because the cluster has found that it would move back and forth without end"
        )
    }
}

impl fmt::Display for ReplicaIssue {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let resource = &self.resource;
        match &self.what {
            ReplicaTrouble::Missing { placed, wanted } => write!(out, "{resource} has only {placed} of {wanted} replicas"),
            ReplicaTrouble::Uneven { attribute, domain, count } => {
                let place = if domain.is_empty() {
                    format!("on nodes without the attribute {attribute}")
                } else {
                    format!("in {attribute} {domain}")
                };
                write!(out, "{resource} has {count} replicas {place}, and could be spread more evenly")
            }
            ReplicaTrouble::Held { nodes, is_restart, min_available, has_spare } => {
                let nodes = list(nodes.iter().cloned());
                match (is_restart, has_spare) {
                    (true, true) => write!(
                        out,
                        "{resource} waits to restart on {nodes}, because the first restart has failed or its node has left; correct the \
                         parameters, or clean {resource} up to try again"
                    ),
                    (true, false) => write!(
                        out,
                        "{resource} waits to restart on {nodes}, because its minimum of {min_available} available replicas leaves none to spare"
                    ),
                    (false, _) => write!(
                        out,
                        "{resource} has to leave {nodes}, but stays to keep its minimum of {min_available} available replicas, because no \
                         other node can take over"
                    ),
                }
            }
        }
    }
}

impl fmt::Display for Shortage {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let named = |(service, &count): (&String, &usize)| {
            if count == 1 { service.clone() } else { format!("{count} replicas of {service}") }
        };
        let services = list(self.missing.iter().map(named));
        match &self.scenario {
            None => write!(out, "there would be no room for {services}"),
            Some(scenario) => {
                write!(out, "if {}, the cluster could not keep {services} running", super::audit::scenario_text(scenario))
            }
        }
    }
}

impl std::error::Error for Shortage {}

impl Rebalance {
    /// Says so if the cluster survives the loss of a node now, but would not after the moves.
    #[must_use]
    pub fn warning(&self, cib: &crate::cib::Cib, settings: &crate::model::Settings) -> Option<String> {
        let shortage = self.lost_reserve(cib, settings)?;
        Some(format!("These moves use up a reserve. Afterwards, {shortage}. It can do so now."))
    }
}
