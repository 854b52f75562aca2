//! Counts which nodes have saved a configuration, and tells when that is enough.

use std::collections::BTreeSet;

use pengine_control::Version;

use crate::term::NodeId;

/// How many nodes must save a configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Enough {
    /// Any one.
    One,
    /// So many. If all have answered, half of them are enough, too: one full disk must not stop all changes (NODE-20).
    Majority(usize),
    /// So many, and no fewer.
    AtLeast(usize),
}

/// The nodes' results of saving a configuration.
#[derive(Debug, Clone)]
pub(super) struct SaveConfirmations {
    version: Version,
    /// The nodes without a result.
    missing: BTreeSet<NodeId>,
    /// How many nodes have saved it.
    saved: usize,
    /// How many could not.
    failed: usize,
    enough: Enough,
    /// The first error.
    first_error: Option<String>,
    /// When the nodes got the configuration, in milliseconds.
    delivered_ms: Option<u64>,
}

impl SaveConfirmations {
    /// Waits for the results of these nodes.
    pub fn new(version: Version, nodes: BTreeSet<NodeId>, enough: Enough) -> Self {
        Self { version, missing: nodes, saved: 0, failed: 0, enough, first_error: None, delivered_ms: None }
    }

    /// The nodes have got the configuration, so the time for their disks begins.
    pub fn note_delivery(&mut self, now_ms: u64) {
        self.delivered_ms = Some(now_ms);
    }

    /// The version that a node has had for so many milliseconds without saving it.
    pub fn overdue(&self, node: NodeId, now_ms: u64, patience_ms: u64) -> Option<Version> {
        (self.missing.contains(&node) && self.delivered_ms? + patience_ms <= now_ms).then_some(self.version)
    }

    /// Adds the result of a node. Returns the common result as soon as it is certain.
    pub fn add(&mut self, from: NodeId, version: Version, result: Result<(), String>) -> Option<Result<(), String>> {
        if version != self.version || !self.missing.remove(&from) {
            return None;
        }
        match result {
            Ok(()) => self.saved += 1,
            Err(reason) => {
                self.failed += 1;
                self.first_error.get_or_insert(reason);
            }
        }
        let is_enough = match self.enough {
            Enough::One => self.saved > 0,
            Enough::Majority(majority) => self.saved >= majority || (self.missing.is_empty() && self.saved >= self.failed),
            Enough::AtLeast(count) => self.saved >= count,
        };
        if is_enough {
            return Some(Ok(()));
        }
        self.missing.is_empty().then(|| self.first_error.take().map_or(Ok(()), Err))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const VERSION: Version = Version { admin_epoch: 0, epoch: 7, num_updates: 0 };

    /// The common result after each node's result.
    fn outcomes(enough: Enough, said: &[bool]) -> Vec<Option<bool>> {
        let nodes = || (1..).map(NodeId).take(said.len());
        let mut confirmations = SaveConfirmations::new(VERSION, nodes().collect(), enough);
        let said = nodes().zip(said).map(|(id, &worked)| (id, if worked { Ok(()) } else { Err(format!("{id} is full")) }));
        said.map(|(id, result)| confirmations.add(id, VERSION, result).map(|outcome| outcome.is_ok())).collect()
    }

    #[test]
    fn more_than_half_are_enough_if_they_can_be() {
        assert_eq!(outcomes(Enough::Majority(2), &[false, true, true]), [None, None, Some(true)]);
        assert_eq!(outcomes(Enough::Majority(2), &[true, true]), [None, Some(true)]);
        assert_eq!(outcomes(Enough::Majority(2), &[true, false, false]), [None, None, Some(false)]);
    }

    /// NODE-20: for up to five nodes and all their results, there is one outcome. A success comes as soon as it is certain.
    #[test]
    fn all_small_inputs_have_the_right_outcome() {
        for (nodes, bits) in (1..=5).flat_map(|nodes| (0..1 << nodes).map(move |bits| (nodes, bits))) {
            let said: Vec<bool> = (0..nodes).map(|node| bits >> node & 1 == 1).collect();
            let saved_among = |count: usize| said[..count].iter().filter(|&&worked| worked).count();
            let saved = saved_among(nodes);
            let majority = nodes / 2 + 1;
            // How many are enough at once, and whether the change succeeds when all have answered.
            for (enough, at_once, in_the_end) in [
                (Enough::One, 1, saved > 0),
                (Enough::Majority(majority), majority, 2 * saved >= nodes),
                (Enough::Majority(usize::MAX), nodes, 2 * saved >= nodes),
                (Enough::AtLeast(majority), majority, saved >= majority),
            ] {
                let outcomes = outcomes(enough, &said);
                let first = outcomes.iter().enumerate().find_map(|(index, outcome)| Some((index + 1, (*outcome)?)));
                let certain = (1..=nodes).find(|&count| saved_among(count) >= at_once).unwrap_or(nodes);
                assert_eq!(first, Some((certain, in_the_end)), "{enough:?} with {said:?}");
            }
        }
    }

    /// NODE-20: a full disk on one node doesn't keep a change from taking effect.
    #[test]
    fn one_full_disk_stops_no_change() {
        assert_eq!(outcomes(Enough::Majority(usize::MAX), &[true, false]), [None, Some(true)]);
        assert_eq!(outcomes(Enough::Majority(2), &[false]), [Some(false)]);
        assert_eq!(outcomes(Enough::One, &[false, true]), [None, Some(true)]);
    }

    #[test]
    fn all_online_nodes_are_always_enough() {
        assert_eq!(outcomes(Enough::Majority(2), &[true]), [Some(true)]);
    }

    #[test]
    fn confirmations_of_other_versions_are_ignored() {
        let mut confirmations = SaveConfirmations::new(VERSION, BTreeSet::from([NodeId(1)]), Enough::One);
        assert_eq!(confirmations.add(NodeId(1), Version { epoch: 6, ..VERSION }, Ok(())), None);
        assert_eq!(confirmations.add(NodeId(2), VERSION, Ok(())), None);
        assert_eq!(confirmations.add(NodeId(1), VERSION, Ok(())), Some(Ok(())));
    }
}
