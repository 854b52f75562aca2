//! Says why resources move that could stay.

use std::fmt;

use crate::analysis::rebalancing::Rebalancing;

impl fmt::Display for Rebalancing {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.resources.len(), self.resources.first()) {
            (1, Some(only)) => write!(
                out,
                "{only} moves only to balance the load, because it has no stickiness. With a default resource-stickiness, it would \
                 stay where it is."
            ),
            (count, _) => write!(
                out,
                "{count} resources move only to balance the load, because they have no stickiness. With a default \
                 resource-stickiness, they would stay where they are."
            ),
        }
    }
}
