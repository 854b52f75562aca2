//! The words for what is wrong with the votes.

use std::fmt;

use super::lists::{listed, with_verb};
use crate::analysis::votes::{DeviceState, Tally, VoteTrouble};

/// Where it is described how to go on without the missing nodes.
const LAST_NODE_GUIDE: &str = "/usr/share/doc/pengine/docs/last-node.md";

fn names(nodes: &[String]) -> Vec<&str> {
    nodes.iter().map(String::as_str).collect()
}

/// What is wrong, without its cause.
impl fmt::Display for VoteTrouble {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooFew(_) | Self::AwaitsAll(_) => out.write_str("the cluster has no quorum"),
            Self::Lowered(absent) => write!(
                out,
                "the cluster has quorum without {} only because its expected votes were lowered. After the repair, run 'pengine \
                 cluster return-to-normal'",
                listed(&names(absent))
            ),
            Self::SilentDevice(_) => {
                out.write_str("the vote of the quorum device is missing, so the loss of a node may cost the quorum")
            }
            Self::NoSpareVote(_, nodes) => match &nodes[..] {
                [only] => write!(out, "the cluster would lose quorum if {only} failed"),
                _ => out.write_str("the cluster would lose quorum if one more node failed"),
            },
            Self::EarlyReset { .. } => out.write_str("if one node is lost, the watchdog can reset the healthy ones"),
        }
    }
}

impl VoteTrouble {
    /// Why it is so.
    #[must_use]
    pub fn cause(&self) -> String {
        match self {
            Self::TooFew(tally) | Self::NoSpareVote(tally, _) => {
                let lacks = Vec::from_iter(tally.absence().into_iter().chain(tally.device_fault())).join(", and ");
                if lacks.is_empty() { tally.sum() } else { format!("{}. {lacks}", tally.sum()) }
            }
            Self::AwaitsAll(tally) => format!(
                "{}, but after its start corosync waits until it has seen all nodes once (wait_for_all). {}",
                tally.sum(),
                tally.absence().unwrap_or_default()
            ),
            Self::Lowered(_) => String::new(),
            Self::SilentDevice(tally) => tally.device_fault().unwrap_or_default(),
            Self::EarlyReset { watchdog_ms, sync_ms } => format!(
                "corosync then waits up to {} s for the quorum device (sync_timeout), and doesn't answer sbd meanwhile, but \
                 SBD_WATCHDOG_TIMEOUT is only {} s",
                sync_ms / 1000,
                watchdog_ms / 1000
            ),
        }
    }

    /// What an administrator can do about it.
    #[must_use]
    pub fn remedy(&self) -> String {
        match self {
            Self::TooFew(tally) | Self::AwaitsAll(tally) => {
                let mut ways = Vec::from_iter(tally.device_repair());
                ways.extend(tally.start().map(|start| {
                    format!("{start}, or repair the network. If a node is lost for good, follow {LAST_NODE_GUIDE}")
                }));
                if ways.is_empty() { "compare the nodes with 'corosync-quorumtool -s'".to_owned() } else { ways.join(". Or ") }
            }
            Self::Lowered(_) => format!("follow \"Return to normal\" in {LAST_NODE_GUIDE}"),
            Self::SilentDevice(tally) => tally.device_repair().unwrap_or_default(),
            Self::NoSpareVote(..) if self.is_of_plain_pair() => {
                "add a quorum device, or set 'two_node: 1' in the quorum section of corosync.conf".to_owned()
            }
            Self::NoSpareVote(tally, _) => tally.start().unwrap_or_else(|| "add a node or a quorum device".to_owned()),
            Self::EarlyReset { sync_ms, .. } => {
                let seconds = sync_ms.div_ceil(1000) + 5;
                format!(
                    "on all nodes, make SBD_WATCHDOG_TIMEOUT longer than the sync_timeout, such as {seconds}, and set \
                     stonith-watchdog-timeout to twice that ({} s). Or lower the timeout and sync_timeout of the device in corosync.conf",
                    2 * seconds
                )
            }
        }
    }

    /// What is wrong and why, as one sentence without its full stop.
    #[must_use]
    pub fn with_cause(&self) -> String {
        format!("{self}: {}", self.cause())
    }
}

impl Tally {
    fn sum(&self) -> String {
        let sum = format!("it has {} of {} votes, and needs {}", self.present, self.expected, self.needed);
        match &self.tie_breaker {
            Some(node) => format!("{sum}, or half of them with {node} (auto_tie_breaker)"),
            None => sum,
        }
    }

    fn absence(&self) -> Option<String> {
        (!self.absent.is_empty()).then(|| with_verb(&names(&self.absent), "is missing", "are missing"))
    }

    fn start(&self) -> Option<String> {
        (!self.absent.is_empty()).then(|| format!("start the cluster on {}", listed(&names(&self.absent))))
    }

    /// The members without the device's vote, and its state there.
    fn faulty_device(&self) -> Option<(String, DeviceState)> {
        self.device.filter(|_| !self.without_device.is_empty()).map(|state| (listed(&names(&self.without_device)), state))
    }

    fn device_fault(&self) -> Option<String> {
        Some(match self.faulty_device()? {
            (nodes, DeviceState::Forgotten) => {
                format!("corosync on {nodes} runs without the quorum device, as after 'pengine cluster go-on-alone'")
            }
            (nodes, DeviceState::Stopped) => format!("corosync-qdevice isn't running on {nodes}"),
            (nodes, _) if self.absent.is_empty() => {
                format!("the quorum device gives {nodes} no vote, probably because its server can't be reached")
            }
            (nodes, _) => format!(
                "the quorum device gives {nodes} no vote, because its server can't be reached, or has chosen the other side of a split"
            ),
        })
    }

    fn device_repair(&self) -> Option<String> {
        Some(match self.faulty_device()? {
            (_, DeviceState::Forgotten) => "run 'pengine cluster return-to-normal'".to_owned(),
            (nodes, DeviceState::Stopped) => format!("run 'systemctl enable --now corosync-qdevice' on {nodes}"),
            (nodes, _) => format!(
                "start corosync-qnetd on the device's server, and open its port (TCP 5403); 'corosync-qdevice-tool -s' on {nodes} shows \
                 the connection"
            ),
        })
    }
}
