//! What a user asked for right before an input was saved. `pengined` notes that in the input's `status` element, where no schema
//! objects.

use super::cause::Author;
use crate::cib::Cib;

/// A request of a user.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Requested {
    /// What the user asked for, such as `restart of resource web`.
    pub what: String,
    /// Who asked.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub author: Author,
}

impl Requested {
    /// The names of the attributes for the request, the user, the program and the node.
    #[doc(hidden)]
    pub const ATTRIBUTES: [&str; 4] = ["request", "request-user", "request-client", "request-origin"];

    /// The name of the attribute with a node that the request has confirmed to be off.
    #[doc(hidden)]
    pub const CONFIRMED_OFF: &str = "request-confirmed-off";

    /// The name of the attribute with the nodes whose daemons have crashed. The cluster waits for them or probes them, and carries out
    /// nothing else of the plan.
    #[doc(hidden)]
    pub const CRASHED_DAEMONS: &str = "crashed-daemons";

    /// The name of the attribute of an input whose plan was cut down to probes, because it takes connected remote nodes for lost.
    #[doc(hidden)]
    pub const PROBING_REMOTES: &str = "probing-remotes";

    /// The name of the attribute with the id of the input's transition in the action log. It is empty if none was planned.
    #[doc(hidden)]
    pub const TRANSITION: &str = "transition";

    pub(super) fn is_probing_remotes(cib: &Cib) -> bool {
        cib.root().child("status").is_some_and(|status| status.attr(Self::PROBING_REMOTES).is_some())
    }

    pub(super) fn crashed_daemons(cib: &Cib) -> Vec<String> {
        let names = cib.root().child("status").and_then(|status| status.attr(Self::CRASHED_DAEMONS));
        names.unwrap_or_default().split_whitespace().map(str::to_owned).collect()
    }

    pub(super) fn confirmed_off(cib: &Cib) -> Option<String> {
        cib.root().child("status")?.attr(Self::CONFIRMED_OFF).map(str::to_owned)
    }

    pub(super) fn of(cib: &Cib) -> Option<Self> {
        let status = cib.root().child("status")?;
        let [what, user, client, node] = Self::ATTRIBUTES.map(|name| status.attr(name).map(str::to_owned));
        Some(Self { what: what?, author: Author { user, client, node } })
    }
}
