//! Finds out which parameters the agents of a configuration mark as private.

use std::collections::HashSet;

use pengine::agent::SecretNames;
use pengine::cib::ElementRef;
use pengine::record::Entry;

use super::{AgentCatalog, agent_of};

impl AgentCatalog {
    /// The secret parameters of some CIBs. Calls take time, so an agent is asked only if no operation history has its marks.
    #[doc(hidden)]
    pub fn secret_names<'c>(&self, cibs: impl IntoIterator<Item = ElementRef<'c>>) -> SecretNames {
        let (mut names, mut configured, mut recorded) = (SecretNames::default(), HashSet::new(), HashSet::new());
        for cib in cibs {
            names = names.with_history(cib);
            for element in cib.descendants() {
                match element.name() {
                    "primitive" if element.child("instance_attributes").is_some() => configured.extend(agent_of(element)),
                    "template" => configured.extend(agent_of(element)),
                    // After a start, the agent's meta-data were certainly read.
                    "lrm_resource" if Entry::all_in(element).any(|entry| entry.is_successful("start")) => {
                        recorded.extend(agent_of(element))
                    }
                    _ => {}
                }
            }
        }
        // If an agent can't be asked on this machine, the usual names of passwords still apply.
        configured.difference(&recorded).fold(names, |names, agent| names.with_agent(self.metadata(agent).ok().as_deref()))
    }
}
