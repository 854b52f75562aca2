//! Finds out which parameters the agents of a configuration mark as private.

use std::collections::{HashMap, HashSet};
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};

use pengine::agent::{AgentName, SecretNames};
use pengine::cib::ElementRef;
use pengine::record::Entry;

use super::{AgentCatalog, agent_of};

impl AgentCatalog {
    /// The secret parameters of some CIBs.
    pub fn secret_names<'c>(&self, cibs: impl IntoIterator<Item = ElementRef<'c>>) -> SecretNames {
        let (names, unknown) = recorded_names(cibs);
        // If an agent can't be asked on this machine, the usual names of passwords still apply.
        unknown.iter().fold(names, |names, agent| names.with_agent(self.metadata(agent).ok().as_deref()))
    }
}

/// The same knowledge for a server, whose threads share it. By default no agent is asked.
#[derive(Debug, Default)]
pub struct PrivateParameters {
    ocf_roots: Option<Vec<PathBuf>>,
    known: Mutex<HashMap<AgentName, SecretNames>>,
}

impl PrivateParameters {
    /// Those of this machine's agents, including the OCF agents below these roots.
    #[must_use]
    pub fn of_machine(ocf_roots: Vec<PathBuf>) -> Self {
        Self { ocf_roots: Some(ocf_roots), ..Self::default() }
    }

    /// The secret parameters of a CIB. This blocks while an agent is asked, which happens once for each.
    pub fn secret_names(&self, cib: ElementRef<'_>) -> SecretNames {
        let (mut names, unknown) = recorded_names([cib]);
        let Some(roots) = &self.ocf_roots else { return names };
        let catalog = AgentCatalog::new().with_roots(roots);
        let mut known = self.known.lock().unwrap_or_else(PoisonError::into_inner);
        for agent in unknown {
            if !known.contains_key(&agent) && catalog.is_installed(&agent) {
                known.insert(agent.clone(), SecretNames::default().with_agent(catalog.metadata(&agent).ok().as_deref()));
            }
            names = names.with_marked(known.get(&agent).into_iter().flat_map(SecretNames::marked));
        }
        names
    }
}

/// The marks in the operation histories, and the agents that have none there. Calls take time, so only these are asked.
fn recorded_names<'c>(cibs: impl IntoIterator<Item = ElementRef<'c>>) -> (SecretNames, Vec<AgentName>) {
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
    (names, configured.difference(&recorded).cloned().collect())
}
