//! The primaries that a plan restarts. Their agents may then let another instance take over.

use std::collections::BTreeSet;

use pengine::cib::{EditableCib, ElementRef};
use pengine_control::{Forecast, Step, StepKind};

/// The primitives that are stopped and promoted again on one node. That holds only if their agents keep the promotion scores.
pub(super) fn restarted_primaries(actions: &[Step]) -> impl Iterator<Item = &str> {
    let is_stopped = |again: &&Step| {
        actions.iter().any(|step| step.action == StepKind::Stop && step.resource == again.resource && step.node == again.node)
    };
    actions.iter().filter(|step| step.action == StepKind::Promote).filter(is_stopped).filter_map(|step| step.resource.as_deref())
}

/// A primitive whose primary is restarted, and a resource that is colocated with it and is not named.
#[must_use]
pub fn follower_of_restarted_primary<'c>(
    cib: &'c EditableCib,
    forecast: &'c Forecast,
    named: &BTreeSet<&str>,
) -> Option<(&'c str, &'c str)> {
    let colocations = || cib.section("constraints").into_iter().flat_map(|all| all.children_named("rsc_colocation"));
    restarted_primaries(&forecast.actions).find_map(|primitive| {
        let mut wholes = cib.section("resources")?.children();
        let whole = wholes.find(|whole| whole.descendants().any(|part| part.id() == Some(primitive)))?;
        let is_part = |id: &str| whole.id() == Some(id) || whole.descendants().any(|part| part.id() == Some(id));
        let dependent = colocations().find_map(|colocation| {
            let in_sets = colocation.descendants().filter(|member| member.name() == "resource_ref").filter_map(ElementRef::id);
            let members: Vec<&str> = match colocation.attr("rsc").zip(colocation.attr("with-rsc")) {
                Some((dependent, primary)) => is_part(primary).then(|| vec![primary, dependent])?,
                None => in_sets.collect(),
            };
            members
                .iter()
                .copied()
                .find(|id| !is_part(id) && !named.contains(id))
                .filter(|_| members.iter().any(|id| is_part(id)))
        });
        Some((primitive, dependent?))
    })
}
