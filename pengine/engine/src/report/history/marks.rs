//! What a saved input says about how it came about. Only `pengined` notes more than the author.

use std::collections::BTreeSet;
use std::hash::{Hash as _, Hasher as _};

use rustc_hash::FxHasher;

use super::Requested;
use super::cause::Author;
use crate::analysis::careful::Policy;
use crate::analysis::record::{FAILED_FENCING, nodes_with_attribute};
use crate::cib::{Cib, ElementRef};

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
    /// The time of the last transition since the input before whose own input is missing, according to the action log.
    pub missed_until: Option<i64>,
    /// It differs if the configuration does, apart from the nodes. Agents change their attributes all the time.
    pub settings_digest: u64,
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
            missed_until: None,
            settings_digest: settings_digest(cib),
        }
    }

    pub fn plans_only_probes(&self) -> bool {
        !self.crashed_daemons.is_empty() || self.is_probing_remotes
    }
}

fn settings_digest(cib: &Cib) -> u64 {
    let sections =
        cib.section("configuration").into_iter().flat_map(ElementRef::children).filter(|section| section.name() != "nodes");
    let mut hasher = FxHasher::default();
    sections.flat_map(ElementRef::descendants).flat_map(ElementRef::attributes).for_each(|pair| pair.hash(&mut hasher));
    hasher.finish()
}
