//! Whether a partition can promise that a change of the configuration will last (NODE-20, NODE-26).

use super::known_nodes::configured_nodes;
use super::members::changes::is_pending;
use super::status_change::{is_down, node_state};
use super::{ClusterOption, CorosyncState, Document, NodeList, SharedState};

/// What a partition's changes of the configuration are worth.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Authority {
    /// Its changes are confirmed.
    Full,
    /// It has quorum without the daemons of most nodes. These could start later with a configuration of their own.
    TooFewDaemons,
    /// Another partition may be running: this one has no quorum, or is no majority and has yet to fence the others.
    Contested,
}

impl Authority {
    /// The authority of the partition that has this state.
    pub fn of(document: &Document, shared: &SharedState, node_list: &NodeList) -> Self {
        let (cib, online, listed) = (document.cib(), document.online_members(), node_list.nodes.len());
        if cib.root().attr("have-quorum") != Some("1") {
            return Self::Contested;
        }
        if 2 * online.len() > listed {
            return Self::Full;
        }
        // One node of two must be able to go on alone.
        if listed > 2 && (node_list.has_majority_quorum || 2 * online.len() <= shared.corosync_members.len()) {
            return Self::TooFewDaemons;
        }
        let absent = configured_nodes(cib).filter(|node| online.iter().all(|member| node.id() != Some(&member.id)));
        let states: Vec<_> = absent.map(|node| node_state(cib, node.attr("uname")?)).collect();
        // Such a node may have run alone, and may have changes that this partition lacks.
        if states.iter().flatten().any(|&state| is_pending(state) && !is_down(state)) {
            return Self::TooFewDaemons;
        }
        let all_are_down = states.iter().all(|state| state.is_some_and(is_down));
        if all_are_down && listed == 2 && shared.may_have_missed_changes {
            return Self::TooFewDaemons;
        }
        if all_are_down || document.is_off(ClusterOption::FencingEnabled) { Self::Full } else { Self::Contested }
    }
}

/// Whether a node outside of this partition may be fencing it, and taking its services over, although this one acts as with quorum.
#[must_use]
pub fn may_have_rival(document: &Document, corosync: &CorosyncState, node_list: &NodeList) -> bool {
    let is_only_one = corosync.has_exclusive_quorum || 2 * corosync.members.len() > node_list.nodes.len();
    if is_only_one && !document.has_quorum_policy(&["ignore"]) {
        return false;
    }
    let cib = document.cib();
    let mut beyond = configured_nodes(cib).filter(|node| node.id().is_none_or(|id| !corosync.members.contains(id)));
    beyond.any(|node| !node.attr("uname").and_then(|name| node_state(cib, name)).is_some_and(is_down))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    /// What a partition knows of a node.
    #[derive(Debug, Clone, Copy, PartialEq, Eq)]
    enum Known {
        Online,
        Down,
        Lost,
        Unseen,
        Pending,
        PendingAfterDown,
    }
    use Known::*;

    #[derive(Debug)]
    struct Partition {
        nodes: Vec<Known>,
        has_quorum: bool,
        has_majority_quorum: bool,
        has_fencing: bool,
        may_have_missed_changes: bool,
    }

    impl Partition {
        fn authority(&self) -> Authority {
            let (mut nodes, mut states, mut shared) = (String::new(), Vec::new(), SharedState::default());
            let mut node_list = NodeList { has_majority_quorum: self.has_majority_quorum, ..NodeList::default() };
            for (id, known) in (1..).zip(&self.nodes) {
                nodes += &format!(r#"<node id="{id}" uname="n{id}"/>"#);
                node_list.nodes.insert(id.to_string(), Some(format!("n{id}")));
                shared.corosync_members.extend(matches!(known, Online | Pending | PendingAfterDown).then(|| format!("n{id}")));
                let state = match known {
                    Online => r#"in_ccm="true" crmd="online" join="member" expected="member""#,
                    Down => r#"in_ccm="false" crmd="offline" join="down" expected="down""#,
                    Lost => r#"in_ccm="false" crmd="offline" join="down" expected="member""#,
                    Pending => r#"in_ccm="1700000000" crmd="offline" join="down""#,
                    PendingAfterDown => r#"in_ccm="1700000000" crmd="offline" join="down" expected="down""#,
                    Unseen => continue,
                };
                states.push(format!(r#"<node_state id="{id}" uname="n{id}" {state}/>"#));
            }
            let option = format!(r#"<nvpair id="fencing" name="fencing-enabled" value="{}"/>"#, self.has_fencing);
            let configuration = format!(
                r#"<cib validate-with="pacemaker-4.0"><configuration><crm_config><cluster_property_set id="options">{option}
                   </cluster_property_set></crm_config><nodes>{nodes}</nodes></configuration></cib>"#
            );
            let mut document = Document::assemble(&configuration, &states).unwrap();
            let membership = crate::core::Membership { members: document.online_members(), quorum: self.has_quorum };
            document.apply(&crate::core::StateChange::Members { membership, coordinator: "1".to_owned() });
            shared.may_have_missed_changes = self.may_have_missed_changes;
            Authority::of(&document, &shared, &node_list)
        }

        fn count(&self, kinds: &[Known]) -> usize {
            self.nodes.iter().filter(|known| kinds.contains(known)).count()
        }
    }

    /// Each partition of up to four nodes.
    fn small_partitions() -> impl Iterator<Item = Partition> {
        let mut lists = vec![vec![Online]];
        let mut next = 0;
        while let Some(list) = lists.get(next).filter(|list| list.len() < 4).cloned() {
            lists.extend([Online, Down, Lost, Unseen, Pending, PendingAfterDown].map(|known| [&list[..], &[known]].concat()));
            next += 1;
        }
        lists.into_iter().flat_map(|nodes| {
            (0..16).map(move |bits| Partition {
                nodes: nodes.clone(),
                has_quorum: bits & 1 > 0,
                has_majority_quorum: bits & 2 > 0,
                has_fencing: bits & 4 > 0,
                may_have_missed_changes: bits & 8 > 0,
            })
        })
    }

    /// NODE-20, NODE-26: a change is confirmed with quorum, and either most daemons, or a partition that may be smaller and knows
    /// the other nodes to be down.
    #[test]
    fn all_small_partitions_have_the_authority_of_the_rules() {
        for partition in small_partitions() {
            let (listed, online) = (partition.nodes.len(), partition.count(&[Online]));
            // Its quorum must not rest on nodes without a daemon.
            let may_be_smaller =
                listed == 2 || (!partition.has_majority_quorum && online > partition.count(&[Pending, PendingAfterDown]));
            let others_are_down = partition.count(&[Lost, Unseen, Pending]) == 0;
            let may_be_stale =
                partition.count(&[Pending]) > 0 || (listed == 2 && others_are_down && partition.may_have_missed_changes);
            let expected = match partition.has_quorum {
                false => Authority::Contested,
                true if 2 * online > listed => Authority::Full,
                true if !may_be_smaller || may_be_stale => Authority::TooFewDaemons,
                true if others_are_down || !partition.has_fencing => Authority::Full,
                true => Authority::Contested,
            };
            assert_eq!(partition.authority(), expected, "{partition:?}");
        }
    }
}
