//! The table of all cluster options.

use super::{leading_integer, parse_bool, parse_interval_ms};

/// The valid values of an option.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Accepts {
    /// Any text.
    Any,
    /// True or false.
    Boolean,
    /// A duration.
    Interval,
    /// An integer of 64 bits, or one of the forms of infinity (CIB-91).
    Integer,
    /// One of these words, in any case.
    Word(&'static [&'static str]),
    /// One of these words exactly.
    ExactWord(&'static [&'static str]),
    /// `any`, `fits`, `host`, or `domain:` with the name of a node attribute.
    Admission,
}

/// A cluster option.
#[derive(Debug)]
#[non_exhaustive]
pub struct KnownOption {
    /// Its name.
    pub name: &'static str,
    /// Its name before Pacemaker 3.0.2, if that was another one.
    pub old_name: Option<&'static str>,
    /// Its default; empty if it has none.
    pub default: &'static str,
    /// Its valid values.
    pub accepts: Accepts,
    /// What it does, in one line.
    pub description: &'static str,
}

pub(super) const fn option(
    name: &'static str,
    default: &'static str,
    accepts: Accepts,
    description: &'static str,
) -> KnownOption {
    KnownOption { name, old_name: None, default, accepts, description }
}

const fn renamed(
    name: &'static str,
    old: &'static str,
    default: &'static str,
    accepts: Accepts,
    description: &'static str,
) -> KnownOption {
    KnownOption { name, old_name: Some(old), default, accepts, description }
}

use Accepts::{Admission, Any, Boolean, ExactWord, Integer, Interval, Word};

const QUORUM_POLICIES: &[&str] = &["stop", "freeze", "ignore", "demote", "fence", "suicide"];
const FENCING_ACTIONS: &[&str] = &["reboot", "off"];
const HEALTH_STRATEGIES: &[&str] = &["none", "custom", "only-green", "progressive", "migrate-on-red"];
const PLACEMENT_STRATEGIES: &[&str] = &["default", "utilization", "minimal", "balanced"];

/// The options that the scheduler uses (CIB-90), except `cluster-name`.
#[rustfmt::skip]
pub const SCHEDULER_OPTIONS: &[KnownOption] = &[
    option("no-quorum-policy", "stop", Word(QUORUM_POLICIES), "What nodes without quorum do with their resources"),
    option("shutdown-lock", "false", Boolean, "Keep the resources of a node that shuts down gracefully stopped until it returns"),
    option("shutdown-lock-limit", "0", Interval, "How long a shutdown lock lasts; 0 has no limit"),
    option("symmetric-cluster", "true", Boolean, "Let resources run on each node that no constraint forbids"),
    option("maintenance-mode", "false", Boolean, "Start, stop and monitor nothing"),
    option("start-failure-is-fatal", "true", Boolean, "Ban a resource from a node after one failed start"),
    option("enable-startup-probes", "true", Boolean, "Find out what runs on a node when it joins"),
    option("fence-remote-without-quorum", "false", Boolean, "Fence remote nodes also without quorum"),
    renamed("fencing-enabled", "stonith-enabled", "true", Boolean, "Fence a lost node before its resources start elsewhere"),
    renamed("fencing-action", "stonith-action", "reboot", ExactWord(FENCING_ACTIONS), "What fence devices do to a node"),
    renamed("fencing-timeout", "stonith-timeout", "60s", Interval, "How long a fence device may take"),
    option("have-watchdog", "false", Boolean, "Whether the nodes have watchdogs; the cluster sets this"),
    option("concurrent-fencing", "true", Boolean, "Fence several nodes at the same time"),
    option("startup-fencing", "true", Boolean, "Fence nodes that were never seen"),
    option("priority-fencing-delay", "0", Interval, "How long to wait before fencing the node with the most important resources"),
    option("node-pending-timeout", "0", Interval, "Fence a member whose daemon doesn't join within this time; 0 disables this"),
    option("cluster-delay", "60s", Interval, "How much longer than its timeout the result of an action may take"),
    option("batch-limit", "0", Integer, "How many actions may run at once in the cluster; 0 has no limit"),
    option("migration-limit", "-1", Integer, "How many live migrations may run at once on a node; -1 has no limit"),
    option("stop-all-resources", "false", Boolean, "Stop all resources"),
    renamed("stop-removed-resources", "stop-orphan-resources", "true", Boolean, "Stop resources that are removed from the configuration"),
    renamed("cancel-removed-actions", "stop-orphan-actions", "true", Boolean, "Cancel monitors that are removed from the configuration"),
    option("node-health-strategy", "none", Word(HEALTH_STRATEGIES), "How the health attributes of nodes affect placement"),
    option("node-health-base", "0", Integer, "The score that each node begins with under the strategy progressive"),
    option("node-health-green", "0", Integer, "The score of a health attribute that is green"),
    option("node-health-yellow", "0", Integer, "The score of a health attribute that is yellow"),
    option("node-health-red", "-INFINITY", Integer, "The score of a health attribute that is red"),
    option("placement-strategy", "default", Word(PLACEMENT_STRATEGIES), "How the utilization attributes of nodes affect placement"),
];

/// The options that other parts of a cluster use (CIB-93).
#[rustfmt::skip]
pub const OTHER_OPTIONS: &[KnownOption] = &[
    option("cluster-name", "", Any, "The name of the cluster"),
    option("dc-version", "", Any, "The version of the coordinator; the cluster sets this"),
    option("cluster-infrastructure", "", Any, "The program that connects the nodes; the cluster sets this"),
    option("dc-deadtime", "20s", Interval, "How long a starting cluster waits for its other nodes"),
    option("daemon-restart-timeout", "10s", Interval, "How long pengined waits for a crashed daemon before it fences the node; 0 doesn't wait"),
    option("fencing-loop-off", "true", Boolean, "Let pengined switch a node off when it fences it for the third time in a row for the same failed stop"),
    option("make-room", "false", Boolean, "Let pengined move healthy resources if another one would otherwise stay down"),
    option("preemption", "lower-priority", Word(&["lower-priority", "never"]), "Whether pengined stops resources of lower priority for one that fits nowhere"),
    option("admission", "any", Admission, "Let pengined refuse a change unless it fits ('fits'), or survives the loss of a node ('host') or a domain ('domain:ATTRIBUTE')"),
    option("probe-by-inventory", "false", Boolean, "Let an embedded controller probe only what a node lists when it joins"),
    option("cluster-recheck-interval", "15min", Interval, "How often the scheduler runs even if nothing has changed"),
    option("election-timeout", "2min", Interval, "How long the election of a coordinator may take"),
    option("shutdown-escalation", "20min", Interval, "How long a node that shuts down waits for its resources"),
    renamed("join-integration-timeout", "crmd-integration-timeout", "3min", Interval, "How long a node may take to ask to join"),
    renamed("join-finalization-timeout", "crmd-finalization-timeout", "30min", Interval, "How long a node may take to finish joining"),
    renamed("transition-delay", "crmd-transition-delay", "0s", Interval, "How long the cluster collects events before it decides"),
    option("enable-acl", "false", Boolean, "Limit users by the access control lists"),
    renamed("fencing-reaction", "fence-reaction", "stop", Any, "What a node does when it hears of its own fencing: stop or panic"),
    renamed("fencing-watchdog-timeout", "stonith-watchdog-timeout", "0", Any, "After this time, a lost node is assumed to have been reset by its watchdog; 0 disables this"),
    renamed("fencing-max-attempts", "stonith-max-attempts", "10", Any, "After this many failures, a fencing is retried only when something else makes the cluster plan again"),
    option("load-threshold", "80%", Any, "The load above which a node gets fewer actions"),
    option("node-action-limit", "0", Integer, "How many actions may run at once on a node; 0 lets the node choose"),
    option("cluster-ipc-limit", "500", Any, "How many messages may wait for a client"),
    option("pe-error-series-max", "-1", Any, "How many inputs with errors are kept"),
    option("pe-warn-series-max", "5000", Any, "How many inputs with warnings are kept"),
    option("pe-input-series-max", "4000", Any, "How many other inputs are kept"),
];

impl Accepts {
    pub(crate) fn accepts(self, text: &str) -> bool {
        match self {
            Any => true,
            Boolean => parse_bool(text).is_some(),
            Interval => parse_interval_ms(text).is_some(),
            Integer => {
                let is_infinity = matches!(text, "INFINITY" | "+INFINITY" | "-INFINITY");
                is_infinity || leading_integer(text).is_some_and(|number| !number.overflow)
            }
            Word(words) => words.iter().any(|word| text.eq_ignore_ascii_case(word)),
            ExactWord(words) => words.contains(&text),
            Admission => {
                ["any", "fits", "host"].contains(&text) || text.strip_prefix("domain:").is_some_and(|name| !name.is_empty())
            }
        }
    }
}

impl KnownOption {
    /// All options.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        SCHEDULER_OPTIONS.iter().chain(OTHER_OPTIONS)
    }

    /// The option with this name or old name.
    #[must_use]
    pub fn named(name: &str) -> Option<&'static Self> {
        Self::all().find(|option| option.names().any(|own| own == name))
    }

    /// Its names, the newest first.
    pub fn names(&self) -> impl Iterator<Item = &'static str> + use<> {
        std::iter::once(self.name).chain(self.old_name)
    }
}

/// Returns the names of all options that the scheduler uses, with their old names.
pub fn option_names() -> impl Iterator<Item = &'static str> {
    SCHEDULER_OPTIONS.iter().flat_map(KnownOption::names)
}

/// The old name of an option of the scheduler for its new one, or the new name for the old one.
pub(crate) fn other_option_name(name: &str) -> Option<&'static str> {
    SCHEDULER_OPTIONS.iter().find(|option| option.names().any(|own| own == name))?.names().find(|own| *own != name)
}
