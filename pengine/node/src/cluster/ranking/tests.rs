//! The choice of the configuration that wins (NODE-26), and of those that are set aside (NODE-55).

#![allow(clippy::unwrap_used)]

use std::collections::BTreeSet;

use pengine_control::Version;

use super::*;
use crate::lineage::{Ancestry, Claim, Lineage};

/// A node's configuration, and what it says for it.
#[derive(Debug, Clone)]
struct Side {
    version: Version,
    digest: String,
    claim: Claim,
}

/// A daemon that has just started, with the configuration that all nodes had in term 3.
fn common() -> Side {
    let version = Version { epoch: 10, ..Version::default() };
    let lineage = Lineage::default().confirmed_in(Some(3)).with_version(version, 3);
    let claim = Claim {
        lineage,
        is_in_charge: false,
        has_quorum: false,
        has_resources: true,
        paired_term: None,
        fenced: BTreeSet::new(),
        integrity: Some(Integrity::Whole),
    };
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
        self.claim.fenced = nodes.iter().map(|&node| node.to_owned()).collect();
        self
    }

    /// As an early release has saved it.
    fn released(mut self) -> Self {
        self.claim.lineage.ancestry = Ancestry::default();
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
            name: format!("n{id}"),
            version: side.version,
            digest: side.digest.clone(),
            claim: side.claim.clone(),
            ..Join::default()
        };
        (NodeId(id), join)
    };
    let joins = (1..).zip(sides).map(join).collect();
    winner(&joins).map(|id| id.0)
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

/// Each side with up to two changes since the common configuration.
fn small_sides() -> Vec<Side> {
    let confirmed = [common(), common().confirmed(4), common().confirmed(4).confirmed(4), common().confirmed(5)];
    let mut all = Vec::new();
    for side in &confirmed {
        let mut in_charge = side.clone();
        in_charge.claim.is_in_charge = true;
        all.extend([side.clone(), in_charge]);
    }
    for side in &confirmed[..2] {
        let mut contested = side.clone().provisional(7, false).provisional(7, false);
        contested.claim.lineage.provisional.iter_mut().for_each(|changes| changes.is_contested = true);
        all.extend([side.clone().provisional(6, false), side.clone().provisional(8, true), contested]);
    }
    all
}

/// Each meeting of two or three of them.
fn small_meetings() -> Vec<Vec<Side>> {
    let with_one_more = |meetings: &[Vec<Side>]| -> Vec<Vec<Side>> {
        meetings.iter().flat_map(|meeting| small_sides().into_iter().map(|side| [&meeting[..], &[side]].concat())).collect()
    };
    let pairs = with_one_more(&with_one_more(&[Vec::new()]));
    [with_one_more(&pairs), pairs].concat()
}

impl Side {
    /// The term and the epoch of its last confirmed change.
    fn last_confirmed(&self) -> (Option<u64>, u32) {
        let Lineage { term, provisional, .. } = &self.claim.lineage;
        (*term, provisional.as_ref().map_or(self.version.epoch, |changes| changes.base.0))
    }

    fn is_contested(&self) -> bool {
        self.claim.lineage.provisional.as_ref().is_some_and(|changes| changes.is_contested)
    }
}

fn winning_digest(sides: &[Side]) -> Option<&str> {
    Some(&sides[winner_of(&sides.iter().collect::<Vec<_>>())? as usize - 1].digest)
}

/// NODE-26: the latest confirmed change wins. Provisional ones survive on top of it, unless they are contested and another
/// partition is in charge.
#[test]
fn all_small_meetings_keep_the_latest_confirmed_change() {
    for sides in small_meetings() {
        let latest = sides.iter().map(Side::last_confirmed).max();
        let on_top = || sides.iter().filter(|side| Some(side.last_confirmed()) == latest);
        let is_led = on_top().any(|side| side.claim.is_in_charge);
        let allowed = || on_top().filter(|side| !(is_led && side.is_contested()));
        let epoch = allowed().map(|side| side.version.epoch).max();
        let won = winning_digest(&sides);
        assert!(allowed().any(|side| Some(side.version.epoch) == epoch && Some(side.digest.as_str()) == won), "{sides:#?}");
    }
}

/// NODE-26: `admin_epoch` comes before all else.
#[test]
fn in_all_small_meetings_the_highest_admin_epoch_wins() {
    for mut sides in small_meetings() {
        sides[0].version.admin_epoch = 1;
        sides[1] = sides[1].clone().having_fenced(&["n1", "n3"]);
        assert_eq!(winner_of(&sides.iter().collect::<Vec<_>>()), Some(1), "{sides:#?}");
    }
}

/// NODE-26: requested changes survive if their partition has fenced each node with another configuration, and none of these is in
/// charge. Otherwise the fencing makes no difference.
#[test]
fn in_all_small_meetings_fencing_counts_only_against_all_rivals() {
    for (sides, fenced) in small_meetings().iter().flat_map(|sides| [(sides, &["n2"][..]), (sides, &["n2", "n3"])]) {
        let mut after = sides.clone();
        after[0] = sides[0].clone().having_fenced(fenced);
        let mut rivals = (1..).zip(sides).filter(|(_, side)| side.digest != sides[0].digest);
        if !rivals.all(|(id, side)| fenced.contains(&format!("n{id}").as_str()) && !side.claim.is_in_charge) {
            assert_eq!(winning_digest(&after), winning_digest(sides), "{after:#?}");
        } else if sides[0].claim.lineage.has_requested_changes() {
            assert_eq!(winning_digest(&after), Some(sides[0].digest.as_str()), "{after:#?}");
        }
    }
}

/// NODE-26: what one node of two saved last in their common term doesn't undo the changes that the other has made since.
#[test]
fn in_all_small_pairs_the_survivor_keeps_its_changes() {
    for sides in small_meetings().into_iter().filter(|sides| sides.len() == 2) {
        for paired_term in [3, 4] {
            let mut paired = sides.clone();
            paired[0].claim.paired_term = Some(paired_term);
            let Claim { lineage, is_in_charge, .. } = &sides[1].claim;
            let has_failed_then = lineage.term == Some(paired_term) && !lineage.is_provisional() && !is_in_charge;
            let has_gone_on = sides[0].claim.lineage.is_provisional();
            let expected = if has_failed_then && has_gone_on { Some(sides[0].digest.as_str()) } else { winning_digest(&sides) };
            assert_eq!(winning_digest(&paired), expected, "{paired:#?}");
        }
    }
}
