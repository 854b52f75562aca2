//! Why resources can't be removed in order.

use std::collections::BTreeSet;

use std::fmt;

use serde::{Deserialize, Serialize};

use super::names;

/// Whether a resource of this agent must stop before it is removed. The stop of a fence device calls nothing, and on a lost node it
/// would wait for the very fencing that a new device is to do.
#[must_use]
pub fn stops_before_removal(agent: &str) -> bool {
    !agent.starts_with("stonith:")
}

/// Running primitives that the cluster is known not to stop.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Unstoppable {
    pub primitives: BTreeSet<String>,
    /// They are blocked by a failure. Otherwise they are unmanaged or in maintenance.
    pub are_blocked: bool,
}

impl Unstoppable {
    /// Finds them among running instances, each with its primitive, whether it is managed, and whether it is blocked.
    pub fn among<'p>(running: impl Iterator<Item = (&'p str, bool, bool)> + Clone) -> Option<Self> {
        let are_blocked = running.clone().any(|(_, _, is_blocked)| is_blocked);
        let meant = running.filter(|&(_, is_managed, is_blocked)| if are_blocked { is_blocked } else { !is_managed });
        let primitives: BTreeSet<String> = meant.map(|(primitive, ..)| primitive.to_owned()).collect();
        (!primitives.is_empty()).then_some(Self { primitives, are_blocked })
    }
}

/// A removal that was given up after its resources were told to stop.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StuckRemoval {
    pub primitives: BTreeSet<String>,
    pub trouble: Trouble,
    pub aftermath: Aftermath,
}

/// What has gone wrong with the stops.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum Trouble {
    /// The cluster has done all that it can, and they still run.
    StillRunning,
    /// Their stops have failed, and their nodes were fenced for that.
    StopFailed,
    TimeIsUp,
}

/// What has become of the stops.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum Aftermath {
    /// The configuration still has them.
    Kept,
    Restored,
    /// They could not be taken back, for this reason.
    NotRestored(String),
}
impl fmt::Display for Unstoppable {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (state, remedy) = if self.are_blocked {
            ("blocked", "stop it by hand and use 'pengine resource cleanup'")
        } else {
            ("not managed", "end the maintenance or use 'pengine resource manage'")
        };
        write!(
            out,
            "nothing was removed, because these resources still run and are {state}: {}; {remedy}, or use --force --dry-run to preview a forced change",
            names(&self.primitives)
        )
    }
}

impl fmt::Display for StuckRemoval {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = names(&self.primitives);
        match (self.trouble, &self.aftermath) {
            (Trouble::StillRunning, Aftermath::Kept) => write!(
                out,
                "{names} did not stop, so the change was not made. The resources to be removed are still configured, now \
                 with target-role=Stopped. 'pengine status' may say why the stop didn't happen. A removal doesn't wait for \
                 resources that already have target-role=Stopped. So to remove them while they are still \
                 running, fetch the current configuration and repeat the change"
            ),
            (Trouble::StillRunning, _) => write!(
                out,
                "{names} did not stop, so nothing was removed; 'pengine status' may say why. To remove a resource that doesn't stop, set its target-role to Stopped, and then repeat the change with --force"
            ),
            (Trouble::StopFailed, _) => {
                write!(out, "nothing was removed, because the stop of {names} has failed; see 'pengine status'")
            }
            (Trouble::TimeIsUp, _) => {
                write!(out, "{names} did not stop in time, so nothing was removed; repeat the change with a longer --timeout")
            }
        }?;
        match &self.aftermath {
            Aftermath::Kept => Ok(()),
            Aftermath::Restored => write!(out, ". The old configuration is restored"),
            Aftermath::NotRestored(reason) => {
                write!(
                    out,
                    ". The old configuration can't be restored, so the resources still have target-role=Stopped: {reason}"
                )
            }
        }
    }
}
