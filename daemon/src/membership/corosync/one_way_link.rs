//! Detects a link that fails in one direction only.
//!
//! A node hears the others, but they don't hear it, or the other way round. Corosync leaves this node out, but its messages
//! still disturb the others. The others form a new group (corosync calls it a ring) every few seconds, and can't exchange
//! messages. Each time, the node that is left out forms a ring of its own. Only this node can notice that, and it must leave
//! so that the others can continue.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use pengine_node::term::NodeId;

/// After more rings than this, each with this node alone, there must be such a link.
const LONE_RINGS: u32 = 3;
/// Rings with more time between them don't belong together.
const LONGEST_GAP: Duration = Duration::from_secs(20);

/// Counts the rings in which this node is alone.
#[derive(Debug)]
pub(super) struct OneWayLinkDetector {
    id: NodeId,
    last: Option<Instant>,
    rings: u32,
}

impl OneWayLinkDetector {
    pub(super) fn new(id: NodeId) -> Self {
        Self { id, last: None, rings: 0 }
    }

    /// Handles a new ring. Returns whether this node must leave, so that the others can continue. If several nodes notice the
    /// problem, those with the highest numbers leave first, because that may be enough. `above` is how many numbers are higher.
    pub(super) fn handle_ring(&mut self, now: Instant, nodes: &BTreeSet<NodeId>, has_quorum: bool, above: u32) -> bool {
        let is_alone = !has_quorum && nodes.iter().eq([&self.id]);
        let goes_on = self.last.is_some_and(|last| now.duration_since(last) < LONGEST_GAP);
        self.rings = match (is_alone, goes_on) {
            (false, _) => 0,
            (true, false) => 1,
            (true, true) => self.rings + 1,
        };
        self.last = Some(now);
        self.rings > LONE_RINGS * (above + 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ALONE: [NodeId; 1] = [NodeId(2)];

    /// After how many rings a node leaves, with this time between them.
    fn goes_after(pause: Duration, nodes: &[NodeId], has_quorum: bool, above: u32) -> Option<u32> {
        let (begin, mut detector) = (Instant::now(), OneWayLinkDetector::new(NodeId(2)));
        let nodes = nodes.iter().copied().collect();
        (1..100).find(|&number| detector.handle_ring(begin + pause * number, &nodes, has_quorum, above))
    }

    #[test]
    fn a_node_that_is_alone_in_several_rings_leaves() {
        let often = Duration::from_secs(2);
        assert_eq!(goes_after(often, &ALONE, false, 0), Some(4));
        assert_eq!(goes_after(often, &ALONE, false, 1), Some(7));
        assert_eq!(goes_after(often, &ALONE, true, 0), None);
        assert_eq!(goes_after(often, &[NodeId(1), NodeId(2)], false, 0), None);
        assert_eq!(goes_after(Duration::from_secs(30), &ALONE, false, 0), None);
    }
}
