//! Why a restart of a daemon on purpose is refused (NODE-53).

/// Why the other nodes would not wait for a daemon that is restarted now.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum PauseObstacle {
    /// The node's state would be lost with its daemon.
    #[error("a node of the cluster runs a version before 0.1.3. Upgrade all nodes to 0.1.3 first")]
    OlderNodes,
    /// Only a partition with quorum waits.
    #[error("the cluster has no quorum, so the other nodes would not wait for this one. Bring the missing nodes back first")]
    NoQuorum,
    /// The recovery from the loss of this node goes first.
    #[error("{0} is lost and has not been fenced yet, so the other nodes would not wait for this one. Try again afterwards")]
    LostNode(String),
    /// The next daemon would take the absent nodes for lost.
    #[error("no other node is online, so the new daemon would fence the absent ones. Bring one of them back first")]
    Alone,
    /// It would be repeated.
    #[error("a fencing is under way. Try again when it has ended")]
    Fencing,
    /// `daemon-restart-timeout` leaves too little time.
    #[error(
        "daemon-restart-timeout is shorter than {needed_s} s, so this node could be fenced. Raise it for the restart with \
         'pengine property daemon-restart-timeout=10s'"
    )]
    ShortTimeout {
        /// The shortest one that is enough.
        needed_s: u32,
    },
    /// One more exit would be too many.
    #[error(
        "this node's daemon has recently exited {count} times, so the other nodes might not wait for it again. A DC of 0.1.3 \
         counts planned restarts, too. Try again in {remaining_s} s"
    )]
    RecentCrashes {
        /// How many of them count.
        count: usize,
        /// After how many seconds one more is allowed.
        remaining_s: i64,
    },
}
