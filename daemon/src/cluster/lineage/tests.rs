//! The choice of the configuration that wins (NODE-26), and of those that are set aside (NODE-55).

use super::*;
use crate::core::Tickets;

/// A node's configuration, and what it says for it.
#[derive(Clone)]
struct Side {
    version: Version,
    digest: String,
    claim: Claim,
}

/// A daemon that has just started, with the configuration that all nodes had in term 3.
fn common() -> Side {
    let version = Version { epoch: 10, ..Version::default() };
    let lineage = Lineage::default().confirmed_in(Some(3)).with_version(version, 3);
    let claim = Claim { lineage, is_in_charge: false, has_resources: true, paired_term: None, fenced: Some(BTreeSet::new()) };
    Side { version, digest: "common".to_owned(), claim }
}

impl Side {
    fn changed(mut self, term: u64) -> Self {
        self.version.epoch += 1;
        self.digest = format!("{} {term}", self.digest);
        self.claim.lineage = self.claim.lineage.with_version(self.version, term);
        self
    }

    fn confirmed(mut self, term: u64) -> Self {
        self.claim.lineage = self.claim.lineage.confirmed_in(Some(term));
        self.changed(term)
    }

    fn provisional(mut self, term: u64, is_automatic: bool) -> Self {
        let base = (self.version.epoch, self.digest.clone());
        self.claim.lineage.provisional.get_or_insert(Provisional { base, is_contested: false, is_automatic });
        self.changed(term)
    }

    fn having_fenced(mut self, nodes: &[&str]) -> Self {
        self.claim.fenced = Some(nodes.iter().map(|&node| node.to_owned()).collect());
        self
    }

    /// As version 0.1.1 tells it.
    fn released(mut self) -> Self {
        (self.claim.fenced, self.claim.lineage.ancestry) = (None, Ancestry::default());
        self
    }

    fn loses_changes_to(&self, winner: &Self) -> bool {
        self.claim.lineage.loses_changes(self.version, &winner.claim.lineage, winner.version)
    }
}

/// The number of the winner among `n1`, `n2` and so on.
fn winner_of(sides: &[&Side]) -> Option<u32> {
    let join = |(id, side): (u32, &&Side)| {
        let join = Join {
            protocol: (1, 7),
            name: format!("n{id}"),
            run: (String::new(), 1),
            term: None,
            members: BTreeMap::new(),
            position: None,
            configuration_term: None,
            state_term: None,
            present_since: 0,
            version: side.version,
            digest: side.digest.clone(),
            state: None,
            open_commands: Vec::new(),
            watchdog_ms: None,
            tickets: Tickets::default(),
        };
        (NodeId(id), join)
    };
    let joins = (1..).zip(sides).map(join).collect();
    winner(&joins, |id| sides.get(id.0 as usize - 1).map(|side| &side.claim)).map(|id| id.0)
}

#[test]
fn a_confirmed_change_beats_any_number_of_provisional_ones() {
    let busy = common().provisional(5, false).provisional(5, false);
    assert_eq!(winner_of(&[&common().confirmed(4), &busy]), Some(1));
    assert_eq!(winner_of(&[&common(), &busy]), Some(2));
}

#[test]
fn the_cluster_that_has_fenced_the_other_side_keeps_its_changes() {
    let running = common().provisional(5, false).having_fenced(&["n1"]);
    assert_eq!(winner_of(&[&common().confirmed(9).confirmed(9), &running]), Some(2));
    assert_eq!(winner_of(&[&common().provisional(4, false).provisional(4, false), &running]), Some(2));
    let in_charge = common().confirmed(4).having_fenced(&["n1"]);
    assert_eq!(winner_of(&[&common().confirmed(5).confirmed(5), &in_charge]), Some(2));
}

#[test]
fn a_cluster_without_changes_of_its_own_takes_those_of_the_fenced_node() {
    for running in [common(), common().provisional(5, true)] {
        assert_eq!(winner_of(&[&common().confirmed(4), &running.having_fenced(&["n1"])]), Some(1));
    }
}

#[test]
fn fencing_counts_only_against_the_nodes_that_were_fenced_and_are_not_in_charge() {
    let (repaired, running) = (common().confirmed(4), common().provisional(5, false).having_fenced(&["n1"]));
    assert_eq!(winner_of(&[&repaired, &running, &repaired]), Some(1));
    let mut in_charge = repaired.clone();
    in_charge.claim.is_in_charge = true;
    assert_eq!(winner_of(&[&in_charge, &running]), Some(1));
    let rival = repaired.clone().provisional(6, false).having_fenced(&["n2"]);
    assert_eq!(winner_of(&[&rival, &running]), Some(1));
    let mut raised = repaired;
    raised.version.admin_epoch = 1;
    assert_eq!(winner_of(&[&raised, &running]), Some(1));
}

#[test]
fn beside_a_released_node_all_choose_as_it_does() {
    let running = common().provisional(5, false).having_fenced(&["n1"]);
    assert_eq!(winner_of(&[&common().confirmed(4).released(), &running]), Some(1));
    assert_eq!(winner_of(&[&common().confirmed(4), &running, &running.clone().released()]), Some(1));
}

#[test]
fn only_a_configuration_with_changes_of_its_own_is_set_aside() {
    let winner = common().confirmed(4).confirmed(4).confirmed(6);
    let behind = [common(), common().confirmed(4), common().provisional(5, true), common().released()];
    assert_eq!(behind.map(|side| side.loses_changes_to(&winner)), [false; 4]);
    let mut edited = common().changed(0);
    edited.claim.lineage = Lineage::default();
    let apart = [
        common().confirmed(5),
        common().confirmed(4).confirmed(4).confirmed(4),
        common().provisional(5, false),
        common().provisional(5, false).released(),
        edited,
    ];
    assert_eq!(apart.map(|side| side.loses_changes_to(&winner)), [true; 5]);
    assert!(common().confirmed(4).released().loses_changes_to(&common().provisional(5, false).provisional(5, false)));
}
