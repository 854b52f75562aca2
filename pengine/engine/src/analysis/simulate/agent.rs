//! Finds or adds the resource history that a simulated result is written to.

use crate::analysis::record::{AgentName, HistoryId, StatusSection};
use crate::cib::ElementId;

use super::Refusal;

/// The attributes that name an agent, as far as they are known.
#[derive(Debug, Clone, Copy)]
pub(super) struct AgentAttributes<'a> {
    pub(super) class: Option<&'a str>,
    pub(super) provider: Option<&'a str>,
    pub(super) kind: Option<&'a str>,
}

/// Finds the history of a resource on a node by `name` or else by `other`, or adds one (SIM-83).
pub(super) fn find_or_add_history(
    section: &mut StatusSection<'_>,
    state: ElementId,
    name: &str,
    other: Option<&str>,
    agent: AgentAttributes<'_>,
) -> Result<HistoryId, Refusal> {
    if let Some(found) = section.find_history(state, name, other) {
        return Ok(found);
    }
    let agent = checked_agent(agent).map_err(|problem| problem.refusal(name, &section.state_id(state)))?;
    Ok(section.add_history(state, other.unwrap_or(name), agent))
}

/// Why no history can be added for an agent.
enum Problem<'a> {
    NoAgent,
    InvalidClass(&'a str),
    NoProvider,
}

impl Problem<'_> {
    fn refusal(self, name: &str, node: &str) -> Refusal {
        let resource = name.to_owned();
        match self {
            Problem::NoAgent => Refusal::NoAgent { resource, node: node.to_owned() },
            Problem::InvalidClass(class) => Refusal::InvalidClass { resource, class: class.to_owned() },
            Problem::NoProvider => Refusal::NoProvider { resource },
        }
    }
}

/// Checks that a history can be added for an agent.
fn checked_agent(agent: AgentAttributes<'_>) -> Result<AgentName<'_>, Problem<'_>> {
    const CLASSES: [&str; 5] = ["ocf", "stonith", "service", "systemd", "lsb"];
    let AgentAttributes { class: Some(class), provider, kind: Some(kind) } = agent else { return Err(Problem::NoAgent) };
    if !CLASSES.iter().any(|known| class.eq_ignore_ascii_case(known)) {
        return Err(Problem::InvalidClass(class));
    }
    if class.eq_ignore_ascii_case("ocf") && provider.is_none() {
        return Err(Problem::NoProvider);
    }
    Ok(AgentName { class, provider, kind })
}
