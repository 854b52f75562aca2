//! The agents of this machine, and what they say about themselves.

use std::collections::HashSet;
use std::rc::Rc;

use pengine::agent::{AgentMetadata, AgentName};
use pengine::cib::{EditableCib, write_xml};
use pengine_host::agents::AgentCatalog;

use crate::addresses::{self, primitives};

/// The language of the pages.
const LANGUAGE: &str = "en";

/// For how many changed services the addresses are checked.
const MOST_ASKED: usize = 20;

/// The agents of this machine as they are now.
pub(crate) fn catalog() -> AgentCatalog {
    AgentCatalog::in_language(LANGUAGE)
}

/// What an agent says about itself, or why that is unknown. The agent is called, so this takes a moment.
pub(crate) fn metadata(agent: &AgentName) -> Result<AgentMetadata, String> {
    catalog().metadata(agent).map(Rc::unwrap_or_clone).map_err(|error| error.to_string())
}

/// What agents say about the parameters of services that are new or changed, and what is wrong with their addresses.
pub(crate) fn remarks(before: &str, after: &str) -> Vec<String> {
    let (Ok(before), Ok(after)) = (EditableCib::parse(before), EditableCib::parse(after)) else { return Vec::new() };
    let known: HashSet<String> = primitives(&before).map(write_xml).collect();
    let changed = primitives(&after).filter(|primitive| !known.contains(&write_xml(*primitive)));
    let of_agents = catalog().remarks(before.root(), after.root()).into_iter().map(|remark| remark.text);
    let cloned = &addresses::in_clones(&after) - &addresses::in_clones(&before);
    let of_addresses = changed.take(MOST_ASKED).flat_map(|service| addresses::remarks(&after, service));
    cloned.into_iter().chain(of_addresses).chain(of_agents).collect()
}
