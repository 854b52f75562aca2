//! Nodes that reset themselves by a watchdog (STON-5).

use std::fmt;

use crate::agent::Reading;
use crate::analysis::careful::is_of_pengined;
use crate::cib::{Cib, NextChange, Options, RuleInput, parse_interval_ms};

/// The agent of devices that stand for the nodes' own watchdogs.
pub const WATCHDOG_AGENT: &str = "fence_watchdog";
/// The name of such a device in fencing levels if none is configured.
pub const WATCHDOG_DEVICE: &str = "watchdog";

/// Why the cluster can't rely on a lost node's watchdog (STON-12).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum WatchdogObstacle {
    /// A node without quorum goes on.
    IgnoredQuorum,
    /// Two partitions can have quorum at once.
    SharedQuorum,
    /// The quorum device may take longer to decide than the watchdog waits.
    SlowQuorumDevice,
}

impl WatchdogObstacle {
    /// The transient node attribute in which the coordinator records an obstacle that only corosync shows.
    pub const ATTRIBUTE: &str = "#watchdog-obstacle";

    /// The obstacle of a watchdog with this timeout, if corosync waits up to so long for a quorum device.
    #[must_use]
    pub fn of_quorum_device(watchdog_ms: u64, sync_ms: u64) -> Option<Self> {
        (watchdog_ms < sync_ms).then_some(Self::SlowQuorumDevice)
    }

    /// Its value in that attribute.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::IgnoredQuorum => "ignored-quorum",
            Self::SharedQuorum => "shared-quorum",
            Self::SlowQuorumDevice => "slow-quorum-device",
        }
    }

    pub(super) fn named(name: &str) -> Option<Self> {
        [Self::IgnoredQuorum, Self::SharedQuorum, Self::SlowQuorumDevice].into_iter().find(|obstacle| obstacle.name() == name)
    }

    /// What an administrator can do about it.
    #[must_use]
    pub fn remedy(self) -> &'static str {
        match self {
            Self::IgnoredQuorum => "choose another no-quorum-policy, or use a fence device instead",
            Self::SharedQuorum => {
                "use a fence device instead, or run corosync without two_node, last_man_standing and lowered expected votes \
                 (corosync-quorumtool shows what is in effect; two nodes then need a quorum device)"
            }
            Self::SlowQuorumDevice => "raise the watchdog's timeout, or lower sync_timeout in corosync.conf",
        }
    }
}

impl fmt::Display for WatchdogObstacle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::IgnoredQuorum => "with no-quorum-policy=ignore a lost node may start services",
            Self::SharedQuorum => "corosync can give quorum to both sides of a split, so a lost node may keep running",
            Self::SlowQuorumDevice => "the watchdog's timeout is shorter than the sync_timeout of the quorum device",
        })
    }
}

/// Nodes that are meant to be fenced by their watchdogs, and can't be.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct UselessWatchdogs {
    /// Their names.
    pub nodes: Vec<String>,
    /// Why not.
    pub obstacle: WatchdogObstacle,
}

impl UselessWatchdogs {
    /// What is wrong, without the reason and the remedy.
    #[must_use]
    pub fn summary(&self) -> String {
        format!("watchdog fencing doesn't work for {}", self.nodes.join(", "))
    }
}

impl fmt::Display for UselessWatchdogs {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, because {}. To fix this, {}", self.summary(), self.obstacle, self.obstacle.remedy())
    }
}

/// What `fencing-watchdog-timeout` says, in milliseconds: 0 means as short as is safe. `None` if watchdogs don't fence.
#[must_use]
pub fn watchdog_timeout_ms(cib: &Cib, now: i64) -> Option<u64> {
    timeout_ms(&Options::read(cib, &RuleInput { now, ..RuleInput::default() }, true, &mut NextChange::default()))
}

pub(super) fn timeout_ms(options: &Options) -> Option<u64> {
    match options.given("fencing-watchdog-timeout").or_else(|| options.given("stonith-watchdog-timeout"))?.trim() {
        text if text.starts_with('-') => Some(0),
        text => parse_interval_ms(text).filter(|&ms| ms > 0).map(u64::from),
    }
}

/// Whether Pacemaker is told to rely on watchdogs although it has found no sbd. `pengined` may feed a watchdog itself.
pub(crate) fn lacks_watchdog(cib: &Cib, options: &Options) -> bool {
    timeout_ms(options).is_some_and(|ms| ms > 0)
        && !options.have_watchdog
        && options.given("have-watchdog").is_some()
        && !is_of_pengined(cib)
}

pub(crate) const MISSING_WATCHDOG: Reading = Reading {
    meaning: "The cluster has a watchdog timeout (stonith-watchdog-timeout), but sbd is not running (have-watchdog=false). Pacemaker shuts \
        down on each node where it finds that",
    remedy: "remove the watchdog timeout, or enable sbd on all nodes and restart the cluster",
};
