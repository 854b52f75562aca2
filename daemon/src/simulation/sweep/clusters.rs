//! The clusters of the sweep.

use super::scripts::Script;
use crate::simulation::judge::Rules;
use crate::simulation::site::{Quorum, Site};

const FAILURE_TIMEOUT_S: u64 = 60;
const MIGRATION_THRESHOLD: usize = 3;
const WATCHDOG_MS: u64 = 10_000;
const QUORUM_DEVICE: Quorum = Quorum::Device(3_000);

#[derive(Debug)]
pub struct Cluster {
    pub name: &'static str,
    nodes: u32,
    quorum: Quorum,
    /// Watchdogs fence its nodes, and no device.
    has_watchdogs: bool,
}

/// Two nodes without a quorum device can't rely on watchdogs (STON-12).
pub static CLUSTERS: [Cluster; 5] = [
    Cluster { name: "two", nodes: 2, quorum: Quorum::TwoNode, has_watchdogs: false },
    Cluster { name: "qdevice", nodes: 2, quorum: QUORUM_DEVICE, has_watchdogs: false },
    Cluster { name: "qdevice-watchdogs", nodes: 2, quorum: QUORUM_DEVICE, has_watchdogs: true },
    Cluster { name: "three", nodes: 3, quorum: Quorum::Majority, has_watchdogs: false },
    Cluster { name: "three-watchdogs", nodes: 3, quorum: Quorum::Majority, has_watchdogs: true },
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
    pub fn site(&self, script: &Script) -> Site {
        let watchdog_ms = self.has_watchdogs.then_some(WATCHDOG_MS);
        Site { quorum: self.quorum, watchdog_ms, has_remotes: script.has_remotes, ..Site::of(self.nodes) }
    }

    /// A configuration with these lines. Services are sticky, and failures expire, as in the lives.
    pub fn configuration(&self, script: &Script, lines: &[&str]) -> String {
        let fencing = match (self.has_watchdogs, script.has_remotes) {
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
