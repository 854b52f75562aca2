//! What follows from the way in which votequorum counts. The keys of `corosync.conf` can't tell: corosync ignores some
//! combinations of them, reads others only at its start, and lets administrators change the votes at run time.

use rust_corosync::votequorum::{NodeInfo, NodeInfoFlags as Flags};

/// Whether no two partitions can have quorum at once (STON-12). `votes` has those of all listed nodes.
pub(super) fn is_exclusive(info: &NodeInfo, votes: &[u32]) -> bool {
    let exceptions = Flags::VOTEQUORUM_INFO_TWONODE
        | Flags::VOTEQUORUM_INFO_LAST_MAN_STANDING
        | Flags::VOTEQUORUM_INFO_ALLOW_DOWNSCALE
        | Flags::VOTEQUORUM_INFO_QDEVICE_MASTER_WINS;
    let possible: u64 = votes.iter().chain([&info.qdevice_votes]).copied().map(u64::from).sum();
    !info.flags.intersects(exceptions) && 2 * u64::from(info.quorum) > possible.max(info.highest_expected.into())
}

/// Whether quorum always takes more than half of the listed nodes.
pub(super) fn takes_majority(info: &NodeInfo, votes: &[u32]) -> bool {
    let mut sorted = votes.to_vec();
    sorted.sort_unstable();
    let strongest_half = sorted.iter().rev().take(votes.len() / 2);
    let of_half: u64 = strongest_half.chain([&info.qdevice_votes]).copied().map(u64::from).sum();
    is_exclusive(info, votes) && !info.flags.contains(Flags::VOTEQUORUM_INFO_AUTO_TIE_BREAKER) && of_half < info.quorum.into()
}

/// Whether somebody has told the running corosync to expect at most half of the votes. `configured` is what its file expects.
pub(super) fn is_lowered(info: &NodeInfo, votes: &[u32], configured: Option<u32>) -> bool {
    // With these options, corosync lowers the votes by itself.
    let automatic = Flags::VOTEQUORUM_INFO_LAST_MAN_STANDING | Flags::VOTEQUORUM_INFO_ALLOW_DOWNSCALE;
    let listed: u64 = votes.iter().copied().map(u64::from).sum();
    !info.flags.intersects(automatic)
        && 2 * u64::from(info.highest_expected) <= listed
        && configured != Some(info.highest_expected)
}

#[cfg(test)]
mod tests {
    use rust_corosync::votequorum::NodeState;

    use super::*;

    fn info(qdevice_votes: u32, expected: u32, flags: Flags) -> NodeInfo {
        NodeInfo {
            node_id: 1.into(),
            node_state: NodeState::Member,
            node_votes: 1,
            node_expected_votes: expected,
            highest_expected: expected,
            quorum: expected / 2 + 1,
            flags,
            qdevice_votes,
            qdevice_name: String::new(),
        }
    }

    /// Whether quorum is exclusive, and whether it takes a majority of the nodes.
    fn judged(votes: &[u32], qdevice_votes: u32, expected: u32, flags: Flags) -> (bool, bool) {
        let info = info(qdevice_votes, expected, flags);
        (is_exclusive(&info, votes), takes_majority(&info, votes))
    }

    /// NODE-99: only an administrator's change at run time counts.
    #[test]
    fn votes_are_lowered_if_neither_the_file_nor_an_option_explains_them() {
        assert!(is_lowered(&info(0, 1, Flags::empty()), &[1, 1], None));
        assert!(is_lowered(&info(0, 1, Flags::empty()), &[1, 1, 1], Some(3)));
        assert!(!is_lowered(&info(0, 1, Flags::empty()), &[1, 1, 1], Some(1)));
        assert!(!is_lowered(&info(0, 1, Flags::empty()), &[1], None));
        assert!(!is_lowered(&info(0, 2, Flags::VOTEQUORUM_INFO_LAST_MAN_STANDING), &[1; 4], None));
    }

    /// STON-12: the votes and flags that are in effect decide.
    #[test]
    fn quorum_is_judged_by_the_votes_in_effect() {
        assert_eq!(judged(&[1, 1, 1], 0, 3, Flags::VOTEQUORUM_INFO_WAIT_FOR_ALL), (true, true));
        assert_eq!(judged(&[2, 2, 2], 0, 6, Flags::empty()), (true, true));
        assert_eq!(judged(&[3, 1, 1], 0, 5, Flags::empty()), (true, false));
        assert_eq!(judged(&[1, 1], 1, 3, Flags::VOTEQUORUM_INFO_QDEVICE_REGISTERED), (true, false));
        assert_eq!(judged(&[1, 1], 0, 2, Flags::VOTEQUORUM_INFO_AUTO_TIE_BREAKER), (true, false));
        assert_eq!(judged(&[1, 1], 1, 3, Flags::VOTEQUORUM_INFO_TWONODE), (false, false));
        assert_eq!(judged(&[1, 1, 1], 0, 3, Flags::VOTEQUORUM_INFO_LAST_MAN_STANDING), (false, false));
        assert_eq!(judged(&[1, 1, 1], 0, 1, Flags::empty()), (false, false), "somebody has lowered the expected votes");
    }
}
