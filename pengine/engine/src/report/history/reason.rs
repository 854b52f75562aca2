//! The reasons that a line gives for a decision.

use super::cause::Cause;
use super::request::Requested;
use crate::analysis::explain::Chain;

/// A reason for a decision.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum Reason {
    /// A user asked for something.
    Request(Requested),
    /// Something has changed. If the input has chains for that, they tell it.
    Change { cause: Cause, chains: Vec<Chain>, bearing: Bearing },
    /// The connection to a remote node is lost, and nothing says that the node itself is.
    Disconnected { node: String, cause: Cause },
    /// Facts of the input for which no change is known.
    Facts(Vec<Chain>),
    /// A node that had to be fenced is known to be down.
    Fenced(String),
    /// The daemon of a node has crashed. The cluster waits for the next one, or probes the node because that is back.
    Crash { node: String, is_back: bool },
    /// The new daemons of these nodes have been probed, so the cluster acts again.
    Probed { nodes: Vec<String> },
    /// A ticket is no longer in standby.
    TicketActive(String),
    /// A condition about the time has another result than before. `id` is that of its constraint, resource or list of settings.
    Date { id: String, holds: bool },
    /// The records of resources are gone. `resources` is `None` for all that these nodes had.
    Erased { resources: Option<Vec<String>>, nodes: Vec<String>, may_be_refresh: bool },
    /// The planned starts of these resources were not needed.
    FoundRunning(Vec<String>),
}

/// How a change bears on a plan.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum Bearing {
    /// It has come since the input before.
    Recent,
    /// The same, but it doesn't lead to the plan.
    Aside,
    /// It came while the cluster didn't manage a resource. `input` is the first one that shows it.
    Delayed { input: Option<String> },
}

impl From<Cause> for Reason {
    fn from(cause: Cause) -> Self {
        Self::Change { cause, chains: Vec::new(), bearing: Bearing::Recent }
    }
}

impl Reason {
    pub(super) fn cause(&self) -> Option<&Cause> {
        if let Self::Change { cause, .. } | Self::Disconnected { cause, .. } = self { Some(cause) } else { None }
    }

    pub(super) fn chains(&self) -> &[Chain] {
        if let Self::Change { chains, .. } | Self::Facts(chains) = self { chains } else { &[] }
    }
}
