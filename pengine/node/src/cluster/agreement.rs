//! Derives a new term from the joins of all nodes. All nodes have the same joins, so all derive the same term.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::ranking;
use crate::digest::sha256;
use crate::message::Join;
use crate::term::{NodeId, Term};

/// A new term, and where its configuration and state come from.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Agreement {
    /// The term.
    pub term: Term,
    /// The version of the protocol: the newest that all nodes support.
    pub protocol: u32,
    /// The node with the newest configuration.
    pub configuration_source: NodeId,
    /// The node that knows the state best. None if all daemons were just started.
    pub state_source: Option<NodeId>,
    /// The number of the last term with quorum that the state comes from.
    pub state_term: Option<u64>,
    /// The number of the last term with quorum that the configuration comes from.
    pub configuration_term: Option<u64>,
    /// Some nodes lack the configuration or the state, so it must be sent.
    pub needs_synchronization: bool,
}

/// Orders what nodes know of the state. None for a daemon that was just started. Usually nodes are fenced and services taken
/// over only with quorum, so a term with quorum counts more than any later one without. The numbers of terms with quorum always
/// grow, because each has a member of the one before.
fn knowledge(join: &Join) -> Option<impl Ord + use<>> {
    join.applied_index.map(|applied_index| (join.state_term, join.term.map(|term| term.number), applied_index))
}

/// A digest of all joins.
fn origin(joins: &BTreeMap<NodeId, Join>) -> u64 {
    let words = joins.iter().map(|(id, join)| format!("{id} {} {}\n", join.run.0, join.run.1));
    let digest = sha256(words.collect::<String>().as_bytes());
    digest.chars().take(16).filter_map(|digit| digit.to_digit(16)).fold(0, |number, digit| number << 4 | u64::from(digit))
}

/// The nodes that have no version of the protocol in common with those before them. Nodes that know more of the state come
/// first, then those that have been present for longer.
#[must_use]
pub(super) fn incompatible(joins: &BTreeMap<NodeId, Join>) -> BTreeSet<NodeId> {
    let mut members: Vec<(NodeId, &Join)> = joins.iter().map(|(&id, join)| (id, join)).collect();
    members.sort_by_key(|(id, join)| (Reverse(knowledge(join)), join.present_since, *id));
    let mut common = (0, u32::MAX);
    let mut incompatible = BTreeSet::new();
    for (id, join) in members {
        let with = (common.0.max(join.protocol.0), common.1.min(join.protocol.1));
        if with.0 <= with.1 {
            common = with;
        } else {
            incompatible.insert(id);
        }
    }
    incompatible
}

/// The nodes that sent their join before they heard of a later term that they are part of. They will send another one, with the
/// commands that they got in that term.
#[must_use]
pub(super) fn outdated(joins: &BTreeMap<NodeId, Join>) -> BTreeSet<NodeId> {
    let number = |join: &Join| join.term.map_or(0, |term| term.number);
    let has_missed = |id: NodeId, join: &Join, other: &Join| {
        other.members.get(&id).is_some_and(|run| *run == join.run.0) && number(join) < number(other)
    };
    joins.iter().filter(|&(&id, join)| joins.values().any(|other| has_missed(id, join, other))).map(|(&id, _)| id).collect()
}

impl Agreement {
    /// Derives a term from joins. None if there are no joins.
    #[must_use]
    pub fn of(joins: &BTreeMap<NodeId, Join>) -> Option<Self> {
        let configuration_source = ranking::winner(joins)?;
        let newest = joins.get(&configuration_source)?;
        let live = joins.iter().filter(|(_, join)| join.applied_index.is_some());
        let state_source = live.max_by_key(|&(&id, join)| (knowledge(join), Reverse(id)));
        let knows_the_same = |join: &Join| {
            state_source.is_some_and(|(_, state_source)| {
                (join.term, join.applied_index) == (state_source.term, state_source.applied_index)
            })
        };
        let mut candidates: Vec<(u64, NodeId)> =
            joins.iter().filter(|(_, join)| knows_the_same(join)).map(|(&id, join)| (join.present_since, id)).collect();
        let needs_synchronization = candidates.len() < joins.len() || joins.values().any(|join| join.digest != newest.digest);
        if candidates.is_empty() {
            candidates = joins.keys().map(|&id| (0, id)).collect();
        }
        // The node that has been present for the longest time stays the coordinator.
        let &(_, coordinator) = candidates.iter().min()?;
        let number = joins.values().filter_map(|join| join.term).map(|term| term.number).max().unwrap_or(0) + 1;
        let protocol = joins.values().map(|join| join.protocol.1).min()?;
        Some(Self {
            term: Term { number, coordinator, origin: origin(joins) },
            protocol,
            configuration_source,
            state_source: state_source.map(|(&id, _)| id),
            state_term: state_source.and_then(|(_, state_source)| state_source.state_term),
            configuration_term: newest.configuration_term,
            needs_synchronization,
        })
    }

    /// The node that sends the states which no join has.
    pub fn state_sender(&self) -> NodeId {
        self.state_source.unwrap_or(self.configuration_source)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn join(version: &str, term: u64, applied_index: Option<u64>, since: u64) -> Join {
        Join {
            protocol: (1, 1),
            name: String::new(),
            run: (String::new(), 1),
            term: (term > 0).then_some(Term { number: term, coordinator: NodeId(1), origin: 1 }),
            members: BTreeMap::new(),
            applied_index,
            configuration_term: None,
            state_term: None,
            present_since: since,
            version: version.parse().unwrap(),
            digest: version.rsplit_once('.').unwrap().0.to_owned(),
            ..Join::default()
        }
    }

    fn agree(joins: &[(u32, Join)]) -> Agreement {
        Agreement::of(&joins.iter().map(|(id, join)| (NodeId(*id), join.clone())).collect()).unwrap()
    }

    /// Each daemon that has just started, or is in one of two terms, with each of two configurations.
    fn small_joins() -> Vec<Join> {
        let mut all = Vec::new();
        for version in ["0.1.0", "0.2.0"] {
            all.extend([0, 3].map(|term| join(version, term, None, 0)));
            for (term, state_term) in [(2, None), (2, Some(2)), (3, Some(1))] {
                let running =
                    [(0, 1), (1, 1), (1, 2)].map(|(applied_index, since)| join(version, term, Some(applied_index), since));
                all.extend(running.map(|join| Join { state_term, ..join }));
            }
        }
        all
    }

    /// NODE-24, NODE-25: the term is new, its coordinator knows the state best, and no node goes on with another state.
    #[test]
    fn all_small_inputs_lead_to_a_sound_term() {
        let all = small_joins();
        let pairs = all.iter().flat_map(|one| all.iter().map(move |two| vec![one, two]));
        let triples = pairs.clone().flat_map(|pair| all.iter().map(move |three| [&pair[..], &[three]].concat()));
        for joins in all.iter().map(|one| vec![one]).chain(pairs).chain(triples) {
            let agreed = agree(&(1..).zip(joins.iter().map(|&join| join.clone())).collect::<Vec<_>>());
            let of = |id: NodeId| joins[id.0 as usize - 1];
            let place = |join: &Join| (join.term, join.applied_index);
            assert!(joins.iter().all(|join| join.term.is_none_or(|term| term.number < agreed.term.number)), "{joins:?}");
            assert!(joins.iter().all(|join| join.version <= of(agreed.configuration_source).version), "{joins:?}");
            let running: Vec<&Join> = joins.iter().copied().filter(|join| join.applied_index.is_some()).collect();
            let Some(source) = agreed.state_source.map(of) else {
                assert!(running.is_empty() && agreed.needs_synchronization, "{joins:?}");
                continue;
            };
            let coordinator = of(agreed.term.coordinator);
            assert_eq!((place(coordinator), agreed.state_term), (place(source), source.state_term), "{joins:?}");
            for join in running {
                assert!(join.state_term <= source.state_term, "a term with quorum counts most: {joins:?}");
                let is_peer = (join.state_term, join.term) == (source.state_term, source.term);
                assert!(!is_peer || join.applied_index <= source.applied_index, "no decision is forgotten: {joins:?}");
                assert!(place(join) != place(source) || join.present_since >= coordinator.present_since, "{joins:?}");
            }
            let are_alike = joins.iter().all(|join| place(join) == place(source) && join.digest == source.digest);
            assert_eq!(agreed.needs_synchronization, !are_alike, "{joins:?}");
        }
    }

    #[test]
    fn the_newest_configuration_wins_wherever_it_is() {
        let agreed = agree(&[(1, join("0.5.9", 7, Some(3), 2)), (2, join("0.6.0", 3, None, 0))]);
        assert_eq!(
            (agreed.configuration_source, agreed.state_source, agreed.needs_synchronization),
            (NodeId(2), Some(NodeId(1)), true)
        );
        assert_eq!(agreed.term.number, 8);
        let by_hand = agree(&[(1, join("1.0.0", 0, None, 0)), (2, join("0.6.0", 3, Some(4), 1))]);
        assert_eq!(by_hand.configuration_source, NodeId(1));
    }

    #[test]
    fn of_the_same_version_the_later_term_wins() {
        let agreed = agree(&[(1, join("0.8.0", 4, None, 0)), (2, join("0.8.0", 5, None, 0))]);
        assert_eq!(agreed.configuration_source, NodeId(2));
    }

    #[test]
    fn the_later_quorate_term_wins_between_equal_versions() {
        let configured = |term, configured| Join { configuration_term: Some(configured), ..join("0.8.0", term, None, 0) };
        let agreed = agree(&[(1, configured(20, 4)), (2, configured(9, 8))]);
        assert_eq!((agreed.configuration_source, agreed.configuration_term), (NodeId(2), Some(8)));
    }

    #[test]
    fn the_longest_member_stays_coordinator() {
        let back =
            agree(&[(1, join("0.8.0", 5, None, 0)), (2, join("0.8.4", 9, Some(12), 2)), (3, join("0.8.4", 9, Some(12), 1))]);
        assert_eq!((back.term.coordinator, back.configuration_source, back.needs_synchronization), (NodeId(3), NodeId(2), true));
        let left = agree(&[(2, join("0.8.4", 9, Some(12), 2)), (4, join("0.8.4", 9, Some(12), 4))]);
        assert_eq!((left.term.coordinator, left.needs_synchronization), (NodeId(2), false));
        let fresh = agree(&[(3, join("0.0.0", 0, None, 0)), (2, join("0.0.0", 0, None, 0))]);
        assert_eq!((fresh.term.number, fresh.term.coordinator), (1, NodeId(2)));
    }

    #[test]
    fn a_node_that_missed_a_term_must_join_again() {
        let alice = Join { members: BTreeMap::from([(NodeId(2), "bob-1".to_owned())]), ..join("0.8.0", 5, Some(3), 1) };
        let bob = |term, run: &str| Join { run: (run.to_owned(), 4), ..join("0.8.0", term, Some(9), 1) };
        let of = |bob: Join| outdated(&BTreeMap::from([(NodeId(1), alice.clone()), (NodeId(2), bob)]));
        assert_eq!(of(bob(4, "bob-1")), BTreeSet::from([NodeId(2)]));
        assert_eq!(of(bob(5, "bob-1")), BTreeSet::new());
        assert_eq!(of(bob(4, "bob-2")), BTreeSet::new());
    }

    #[test]
    fn the_last_node_with_quorum_provides_the_state() {
        let quorate =
            |term, applied_index, quorate| Join { state_term: Some(quorate), ..join("0.8.0", term, Some(applied_index), 1) };
        let agreed = agree(&[(1, quorate(20, 5, 7)), (2, quorate(12, 3, 12)), (3, quorate(12, 4, 12))]);
        assert_eq!((agreed.state_source, agreed.state_term, agreed.term.coordinator), (Some(NodeId(3)), Some(12), NodeId(3)));
        assert_eq!(agreed.term.number, 21);
    }

    #[test]
    fn terms_that_come_from_other_words_are_other_terms() {
        let once = join("0.8.0", 5, Some(1), 1);
        let again = Join { run: (String::new(), 2), ..once.clone() };
        assert_eq!(agree(&[(1, once.clone())]), agree(&[(1, once.clone())]));
        assert_ne!(agree(&[(1, once)]).term, agree(&[(1, again)]).term);
    }

    #[test]
    fn a_node_with_an_incompatible_protocol_is_rejected() {
        let speaking = |protocol, applied_index, since| Join { protocol, ..join("0.1.0", 4, applied_index, since) };
        let of = |joins: &[(u32, Join)]| incompatible(&joins.iter().map(|(id, join)| (NodeId(*id), join.clone())).collect());
        let (old, new) = (speaking((1, 1), Some(7), 2), speaking((2, 3), Some(7), 1));
        assert_eq!(of(&[(1, old.clone()), (2, new.clone())]), BTreeSet::from([NodeId(1)]));
        assert_eq!(of(&[(1, old), (2, Join { applied_index: None, ..new.clone() })]), BTreeSet::from([NodeId(2)]));
        assert_eq!(of(&[(1, speaking((1, 2), Some(7), 3)), (2, new)]), BTreeSet::new());
    }

    #[test]
    fn the_protocol_is_the_newest_that_all_speak() {
        let modern = Join { protocol: (1, 3), ..join("0.1.0", 0, None, 0) };
        assert_eq!(agree(&[(1, modern.clone()), (2, join("0.1.0", 0, None, 0))]).protocol, 1);
        assert_eq!(agree(&[(1, modern)]).protocol, 3);
    }
}
