//! The words for a loss that another placement would avoid, for the load of nodes, and for a plan that evens it out.

use std::fmt;

use super::lists::listed;
use crate::analysis::careful::{AvoidableLoss, Rebalance, Relocation};
use crate::analysis::utilization::Load;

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
        let Self { capacity, moves, before: [least, most], after: [new_least, new_most], .. } = self;
        write!(out, "The nodes use between {least}% and {most}% of their {capacity}. ")?;
        match moves.len() {
            0 => write!(out, "No live migration would make that much more even."),
            1 => write!(out, "After 1 live migration they use between {new_least}% and {new_most}%."),
            count => write!(out, "After {count} live migrations they use between {new_least}% and {new_most}%."),
        }
    }
}
