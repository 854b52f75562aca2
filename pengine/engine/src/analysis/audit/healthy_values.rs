//! Values for the node attributes that an input without a live state can't tell. A guess must not be why a resource doesn't run.

use std::collections::{BTreeMap, BTreeSet};

use super::premises::has_live_state;
use super::{Assumption, Audit, Premises};
use crate::agent::{Need, has_need};
use crate::analysis::attribute_sources::sources_of;
use crate::analysis::simulate::SimulateError;
use crate::cib::{Cib, ConfiguredResource, ElementRef, parse_integer, passes_with};
use crate::model::Settings;

/// So many attributes are tried. Each needs a first start of the cluster.
const MOST: usize = 8;

/// Attributes with their values.
type Values = Vec<(String, String)>;

/// The premises with as few healthy values as let the most resources run, and these values.
pub(super) fn added_to(premises: &Premises, cib: &Cib, settings: &Settings) -> Result<(Premises, Values), SimulateError> {
    let with = |values: &Values| values.iter().fold(premises.clone(), |all, (name, value)| all.attribute(None, name, value));
    let start = |values: &Values| Audit::on_premises(cib, settings, &with(values));
    let working = |audit: &Audit| audit.wanted_services().into_iter().filter(|&(_, works)| works).count();
    let mut values = if has_live_state(cib) { Values::new() } else { wanted_by_rules(cib) };
    if !values.is_empty() {
        let plain = start(&Values::new())?;
        values.retain(|(name, _)| !premises.names_attribute(name) && is_open(name, cib, &plain.assumptions));
        values.truncate(if working(&plain) < plain.wanted_services().len() { MOST } else { 0 });
    }
    if !values.is_empty() {
        let mut most = working(&start(&values)?);
        for at in (0..values.len()).rev() {
            let mut fewer = values.clone();
            fewer.remove(at);
            let count = working(&start(&fewer)?);
            if count >= most {
                (values, most) = (fewer, count);
            }
        }
    }
    Ok((with(&values), values))
}

/// Whether the real value may differ from the assumed one. What `ping` and its like set follows from the configuration, so a rule
/// that misses their attribute is a mistake.
fn is_open(name: &str, cib: &Cib, assumptions: &[Assumption]) -> bool {
    let lacks_nodes = cib.section("nodes").is_none_or(|nodes| nodes.children().next().is_none());
    let may_be_set = || !name.contains("ping") && !name.contains("ethmonitor") && (lacks_nodes || has_unknown_setter(cib));
    assumptions.iter().any(|assumption| match assumption {
        Assumption::UnsetAttributes(names) => names.iter().any(|unset| unset == name) && may_be_set(),
        Assumption::AgentAttributes(guesses) => guesses.iter().any(|(own, _)| own == name) && sources_of(cib, name).is_empty(),
        _ => false,
    })
}

/// Agents that describe nodes run as clones.
fn has_unknown_setter(cib: &Cib) -> bool {
    let clones =
        cib.resources().into_iter().flat_map(ElementRef::children).filter(|top| matches!(top.name(), "clone" | "master"));
    let primitives = clones.flat_map(ElementRef::descendants).filter(|part| part.name() == "primitive");
    let mut agents =
        primitives.map(ConfiguredResource::of).filter(|one| !one.is_fence_device()).filter_map(ConfiguredResource::agent);
    agents.any(|agent| ![Need::WatchesNetwork, Need::Storage, Need::Address].into_iter().any(|need| has_need(agent, need)))
}

/// For each attribute in location rules, the value that escapes the most bans, and meets the most preferences.
fn wanted_by_rules(cib: &Cib) -> Values {
    let mut tests: BTreeMap<&str, Vec<(ElementRef<'_>, bool)>> = BTreeMap::new();
    let locations = cib.section("constraints").into_iter().flat_map(ElementRef::children);
    for rule in locations.flat_map(|location| location.children_named("rule")) {
        let should_pass = rule.attr("score").is_none_or(|score| !score.starts_with('-'));
        for test in rule.descendants() {
            if let Some(name) = test.attr("attribute").filter(|name| !name.starts_with('#')) {
                tests.entry(name).or_default().push((test, should_pass));
            }
        }
    }
    let best = |(name, tests): (&str, Vec<(ElementRef<'_>, bool)>)| {
        let mut candidates = BTreeSet::from(["1".to_owned()]);
        for value in tests.iter().filter_map(|(test, _)| test.attr("value")).take(MOST) {
            let neighbours = parse_integer(value).into_iter().flat_map(|number| [-1, 1].map(|step| number.saturating_add(step)));
            candidates.extend(neighbours.map(|number| number.to_string()).chain([value.to_owned()]));
        }
        let fitting = |value: &String| tests.iter().filter(|&&(test, should)| passes_with(test, name, value) == should).count();
        Some((name.to_owned(), candidates.into_iter().max_by_key(fitting)?))
    };
    tests.into_iter().filter_map(best).collect()
}
