//! How far a roll has come.

use pengine::roll::Survey;
use serde::{Deserialize, Serialize};

/// A roll. Its command may upgrade this program, so a new field needs a default.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Record {
    pub(super) task: Task,
    pub(super) leniency: Leniency,
    /// When it began, in seconds since the epoch, and what ran then.
    pub(super) began: i64,
    pub(super) first: Survey,
    pub(super) done: Vec<String>,
    pub(super) current: Option<Visit>,
    /// The nodes after that, in no order.
    pub(super) left: Vec<String>,
    /// A patched node has run a resource.
    #[serde(default)]
    pub(super) is_proven: bool,
    pub(super) report: Option<Report>,
}

/// What is done to each node.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Task {
    pub(super) command: Vec<String>,
    pub(super) reboots: bool,
}

/// What the user has agreed to.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(super) struct Leniency {
    pub(super) accepted_losses: Vec<String>,
    pub(super) ignores_problems: bool,
    #[serde(default)]
    pub(super) skips_trial: bool,
}

/// The work on one node.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Visit {
    pub(super) node: String,
    /// It was in standby before, and stays so.
    pub(super) keeps_standby: bool,
    /// The units that make it a member of the cluster.
    pub(super) units: Vec<String>,
    pub(super) before: Survey,
    /// The nodes that were online when the work began.
    #[serde(default)]
    pub(super) online: Vec<String>,
    pub(super) phase: Phase,
}

/// What comes next on a node. Each phase can be repeated.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Phase {
    Drain,
    FollowCommand { attempt: String },
    Reboot,
    AwaitBoot { old_boot: String },
    Rejoin,
    Restore,
}

/// The result of a finished roll.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(super) struct Report {
    pub(super) ended: i64,
    pub(super) text: String,
    /// The roll has ended by itself after a reboot, so only the journal has the result.
    pub(super) is_unseen: bool,
}
