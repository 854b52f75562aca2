//! The agents of this machine, and what they say about themselves.

use std::rc::Rc;

use pengine::agent::{AgentMetadata, AgentName};
use pengine::cib::EditableCib;
use pengine_host::agents::{AgentCatalog, Remark};

/// The language of the pages.
const LANGUAGE: &str = "en";

/// The agents of this machine as they are now.
pub(crate) fn catalog() -> AgentCatalog {
    AgentCatalog::in_language(LANGUAGE).with_roots(&crate::directories::ocf_roots())
}

/// What an agent says about itself, or why that is unknown. The agent is called, so this takes a moment.
pub(crate) fn metadata(agent: &AgentName) -> Result<AgentMetadata, String> {
    catalog().metadata(agent).map(Rc::unwrap_or_clone).map_err(|error| error.to_string())
}

/// What is wrong with the parameters of services that are new or changed.
pub(crate) fn remarks(before: &str, after: &str) -> Vec<Remark> {
    let (Ok(before), Ok(after)) = (EditableCib::parse(before), EditableCib::parse(after)) else { return Vec::new() };
    catalog().remarks(before.root(), after.root())
}

/// Why a change with these remarks is not made, if it isn't.
pub(crate) fn refusal(remarks: &[Remark]) -> Option<String> {
    let Remark { text, .. } = remarks.iter().find(|remark| remark.refuses_change())?;
    Some(format!(
        "{} On the command line, --force makes the change anyway.",
        if text.ends_with('?') { text.clone() } else { format!("{text}.") }
    ))
}
