//! Gives a state to a file that has none, so that an explanation blames no node and no agent for its absence.

use pengine::audit::{Assumption, Audit};
use pengine::crm_language::{is_language, put_nodes_online};
use pengine::{Cib, Settings, has_no_coordinator};

use super::input::Source;
use super::output::print_note;
use super::pasted::is_lone_configuration;
use super::{CommandError, answer};

/// Reads a CIB, makes its settings, and says what it assumes. `lets_agents_run` allows the state that the cluster settles in.
pub(super) fn read(source: &Source, datetime: Option<&str>, lets_agents_run: bool) -> Result<(Cib, Settings), CommandError> {
    let text = source.read_text_or_bundle()?;
    let is_configuration = is_language(&text) || is_lone_configuration(&text);
    let mut cib = source.parse(text)?;
    let has_nodes = cib.section("nodes").is_some_and(|nodes| nodes.children().next().is_some());
    let has_states = cib.section("status").is_some_and(|status| status.child("node_state").is_some());
    let is_live = matches!(source, Source::RunningCluster { .. }) || has_no_coordinator(&cib);
    let is_stateless = has_nodes && (is_configuration || !has_states) && !is_live;
    if is_stateless && !has_states {
        let mut editable = source.parse_editable(&cib.to_xml())?;
        put_nodes_online(&mut editable);
        cib = source.parse(editable.to_xml())?;
    }
    let settings = answer::settings(source, &mut cib, datetime);
    if !is_stateless {
        return Ok((cib, settings));
    }
    print_note(format!(
        "{} has no live state, so all nodes are assumed to be online and healthy; 'cibadmin --query' prints the real state",
        source.name()
    ));
    let audit = lets_agents_run.then(|| Audit::begin(&cib, &settings));
    let is_of_agents = |at: &Assumption| matches!(at, Assumption::PromotionScores(_) | Assumption::AgentAttributes(_));
    if let Some((stable, assumptions)) = audit.as_ref().map(Audit::assumed_state)
        && assumptions.iter().any(is_of_agents)
    {
        print_note("this is the state that the cluster settles in, if agents set their promotion scores and attributes as usual");
        cib = stable.clone();
    }
    Ok((cib, settings))
}
