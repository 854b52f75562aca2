//! What a saved input says about how it came about. Only `pengined` notes more than the author.

use std::collections::BTreeSet;

use super::Requested;
use super::cause::Author;
use crate::analysis::careful::Policy;
use crate::analysis::record::{FAILED_FENCING, nodes_with_attribute};
use crate::cib::Cib;

#[derive(Debug, Clone)]
pub(super) struct Marks {
    pub author: Author,
    /// `pengined` has saved the input, so it names each request.
    pub names_requests: bool,
    /// What a user had just asked for.
    pub request: Option<Requested>,
    /// The node that this request has confirmed to be off.
    pub confirmed_off: Option<String>,
    /// The nodes whose last fencing has failed.
    pub unfenced: BTreeSet<String>,
    /// The nodes whose daemons have crashed. Nothing is planned until they are back and probed.
    pub crashed_daemons: Vec<String>,
    /// The input lacks the records of connections, so it doesn't show the true states of remote nodes.
    pub is_probing_remotes: bool,
    /// The daemon that has saved the input keeps an action log.
    pub is_logged: bool,
    /// The id of the transition that was planned from it, in that log.
    pub transition: Option<String>,
    /// It is no saved input, but the state of the running cluster.
    pub is_present: bool,
    /// The nodes that have joined since the input before, according to the action log.
    pub joined: BTreeSet<String>,
}

impl Marks {
    pub fn of(cib: &Cib) -> Self {
        let text = |name| cib.root().attr(name).filter(|text| !text.is_empty()).map(str::to_owned);
        let transition = cib.root().child("status").and_then(|status| status.attr(Requested::TRANSITION));
        Self {
            author: Author { user: text("update-user"), client: text("update-client"), node: text("update-origin") },
            names_requests: Policy::named_in(cib) == Policy::Careful,
            request: Requested::of(cib),
            confirmed_off: Requested::confirmed_off(cib),
            unfenced: nodes_with_attribute(cib, FAILED_FENCING),
            crashed_daemons: Requested::crashed_daemons(cib),
            is_probing_remotes: Requested::is_probing_remotes(cib),
            is_logged: transition.is_some(),
            transition: transition.filter(|id| !id.is_empty()).map(str::to_owned),
            is_present: false,
            joined: BTreeSet::new(),
        }
    }

    pub fn plans_only_probes(&self) -> bool {
        !self.crashed_daemons.is_empty() || self.is_probing_remotes
    }
}
