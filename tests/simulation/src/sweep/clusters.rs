//! The clusters of the sweep.

use super::scripts::Script;
use crate::judge::Rules;
use crate::site::{Quorum, Site};

const FAILURE_TIMEOUT_S: u64 = 60;
const MIGRATION_THRESHOLD: usize = 3;
const WATCHDOG_MS: u64 = 10_000;
const QUORUM_DEVICE: Quorum = Quorum::Device(3_000);

/// What fences the nodes of a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Fencing {
    Device,
    /// Each daemon feeds a watchdog.
    Watchdogs,
    /// sbd without disks does that.
    Sbd,
}

#[derive(Debug, Clone, Copy)]
pub struct Cluster {
    pub name: &'static str,
    nodes: u32,
    quorum: Quorum,
    fencing: Fencing,
    /// See [`Site::watchdog_lag_ms`].
    pub watchdog_lag_ms: u64,
}

/// Two nodes without a quorum device can't rely on watchdogs (STON-12).
pub static CLUSTERS: [Cluster; 6] = [
    Cluster::new("two", 2, Quorum::TwoNode, Fencing::Device),
    Cluster::new("qdevice", 2, QUORUM_DEVICE, Fencing::Device),
    Cluster::new("qdevice-watchdogs", 2, QUORUM_DEVICE, Fencing::Watchdogs),
    Cluster::new("three", 3, Quorum::Majority, Fencing::Device),
    Cluster::new("three-watchdogs", 3, Quorum::Majority, Fencing::Watchdogs),
    Cluster::new("three-sbd", 3, Quorum::Majority, Fencing::Sbd),
];

pub fn rules(script: &Script) -> Rules {
    Rules {
        policy: "stop",
        tied: &["ip", "web"],
        needs_ping: "",
        groups: script.groups(),
        is_strict: true,
        failure_timeout_ms: FAILURE_TIMEOUT_S * 1000,
        migration_threshold: MIGRATION_THRESHOLD,
    }
}

impl Cluster {
    const fn new(name: &'static str, nodes: u32, quorum: Quorum, fencing: Fencing) -> Self {
        Self { name, nodes, quorum, fencing, watchdog_lag_ms: 0 }
    }

    pub fn has_watchdogs(&self) -> bool {
        self.fencing != Fencing::Device
    }

    pub fn site(&self, script: &Script) -> Site {
        Site {
            quorum: self.quorum,
            watchdog_ms: self.has_watchdogs().then_some(WATCHDOG_MS),
            has_sbd: self.fencing == Fencing::Sbd,
            watchdog_lag_ms: self.watchdog_lag_ms,
            has_remotes: script.has_remotes,
            ..Site::of(self.nodes)
        }
    }

    /// A configuration with these lines. Services are sticky, and failures expire, as in the lives.
    pub fn configuration(&self, script: &Script, lines: &[&str]) -> String {
        let fencing = match (self.has_watchdogs(), script.has_remotes) {
            // If two nodes fence each other, n1 wins.
            (false, _) => r#"primitive power stonith:fence_power params pcmk_host_check=none pcmk_delay_base="n1:2s""#,
            (true, false) => "property fencing-watchdog-timeout=-1",
            (true, true) => {
                "property fencing-watchdog-timeout=-1\nprimitive power stonith:fence_power params pcmk_host_list=remote"
            }
        };
        let failures = format!("failure-timeout={FAILURE_TIMEOUT_S}s migration-threshold={MIGRATION_THRESHOLD}");
        format!("{fencing}\n{}\nrsc_defaults resource-stickiness=1000 {failures}", lines.join("\n"))
    }
}
