//! Finds out whether a resource or a node is as a command wanted it.

use std::collections::BTreeSet;
use std::slice;

use pengine::cib::is_true;
use pengine::record::is_instance;
use pengine_control::{Change, ClusterStatus, NodeChange, ResourceChange, ResourceStatus, TicketChange};

use super::Sections;
use crate::core::base_name;

/// What a command wants of a resource.
enum Goal<'a> {
    Runs,
    Stopped,
    Managed,
    On(&'a str),
    /// The resource runs on another node than before.
    Elsewhere,
    /// Without a name, this is the node where the resource ran before.
    AwayFrom(Option<&'a str>),
    /// The same, but only for the promoted role.
    NotPromotedOn(Option<&'a str>),
}

impl<'a> Goal<'a> {
    fn of(change: &'a ResourceChange) -> Option<Self> {
        Some(match change {
            ResourceChange::Start | ResourceChange::Restart => Self::Runs,
            ResourceChange::Manage => Self::Managed,
            ResourceChange::Stop => Self::Stopped,
            ResourceChange::Move { node: Some(node) } => Self::On(node),
            ResourceChange::Move { node: None } => Self::Elsewhere,
            ResourceChange::Ban { node } => Self::AwayFrom(node.as_deref()),
            _ => return None,
        })
    }

    /// Says what the resource does instead. The lists have its active primitives.
    fn missed(&self, before: &[&ResourceStatus], after: &[&ResourceStatus]) -> Option<String> {
        let runs_on = |node: &str| after.iter().any(|at| is_on(at, node));
        match *self {
            Self::Runs if after.is_empty() => Some("does not run".to_owned()),
            Self::Runs => after.iter().all(|at| at.failed && at.blocked).then(|| "has failed and is blocked".to_owned()),
            Self::Stopped => still_runs(after.iter().copied()).map(str::to_owned),
            Self::Managed => after.iter().any(|at| !at.managed).then(|| "is still unmanaged".to_owned()),
            Self::On(node) if before.iter().any(|at| at.role == "Promoted") => {
                let is_there = after.iter().any(|at| at.role == "Promoted" && is_on(at, node));
                (!is_there).then(|| format!("is not promoted on {node}"))
            }
            Self::On(node) => (!runs_on(node)).then(|| format!("does not run on {node}")),
            Self::Elsewhere if !before.is_empty() && after.is_empty() => Self::Runs.missed(before, after),
            Self::Elsewhere => Self::AwayFrom(None).missed(before, after),
            Self::AwayFrom(None) if before.iter().any(|at| at.role == "Promoted") => {
                Self::NotPromotedOn(None).missed(before, after)
            }
            Self::NotPromotedOn(node) => {
                let node = node.or_else(|| before.iter().find(|at| at.role == "Promoted")?.node.as_deref())?;
                after.iter().any(|at| at.role == "Promoted" && is_on(at, node)).then(|| format!("is still promoted on {node}"))
            }
            Self::AwayFrom(node) => {
                let node = node.or_else(|| before.first()?.node.as_deref())?;
                still_runs(after.iter().copied().filter(|at| is_on(at, node))).map(|runs| format!("{runs} on {node}"))
            }
        }
    }
}

/// Says how the cluster differs from what a change wanted, although nothing is left to do.
pub(super) fn missed_goal<E>(
    sections: Sections<'_, E>,
    change: &Change,
    before: &ClusterStatus,
    after: &ClusterStatus,
) -> Result<Option<String>, E> {
    let (resource, change) = match change {
        Change::Resource { resource, change } => (resource, change),
        Change::Node { node, change: NodeChange::Standby { on: true } } => {
            let left = after.resources.iter().find(|at| at.role != "Stopped" && is_on(at, node));
            return Ok(lost(node, before, after)
                .or_else(|| left.and_then(|at| Some(with_hint(&at.id, &format!("{} on {node}", still_runs([at])?))))));
        }
        Change::Ticket { ticket, change: TicketChange::Set { attributes } } => {
            let flag = |name: &str| attributes.get(name).map(|value| value.as_deref().is_some_and(is_true));
            let is_revoked = flag("granted") == Some(false);
            let is_given_up = is_revoked || flag("standby") == Some(true);
            return if is_given_up { still_uses_ticket(sections, ticket, is_revoked, after) } else { Ok(None) };
        }
        _ => return Ok(None),
    };
    let Some(goal) = Goal::of(change) else { return Ok(None) };
    let goal = match goal {
        Goal::AwayFrom(Some(node)) if bans_only_primary(sections, resource, node)? => Goal::NotPromotedOn(Some(node)),
        goal => goal,
    };
    let primitives = primitives_of(sections, resource)?;
    let ran = active(before, &primitives);
    if let Some(lost) = ran.iter().find_map(|at| lost(at.node.as_ref()?, before, after)) {
        return Ok(Some(lost));
    }
    if let Some(node) = only_on_lost_node(&active(after, &primitives), after) {
        return Ok(Some(with_hint(resource, &format!("may still run on {node}, which is lost"))));
    }
    // A resource that was told to stop stays stopped after a move.
    if matches!(goal, Goal::On(_)) && ran.is_empty() && is_told_to_stop(sections, resource)? {
        return Ok(None);
    }
    let missed = goal.missed(&ran, &active(after, &primitives));
    let missed = missed.filter(|_| !primitives.is_empty()).map(|instead| (resource, instead));
    // A start is for all members of a group.
    let mut members = primitives.iter().filter(|_| *change == ResourceChange::Start);
    let missed = missed.or_else(|| members.find_map(|id| Some((id, goal.missed(&[], &active(after, slice::from_ref(id)))?))));
    Ok(missed.map(|(id, instead)| with_hint(id, &instead)))
}

/// Names one of some primitives that should run, and that nothing starts because it is unmanaged.
pub(super) fn missed_start<E>(
    sections: Sections<'_, E>,
    primitives: &BTreeSet<String>,
    status: &ClusterStatus,
) -> Result<Option<String>, E> {
    let running: BTreeSet<&str> = status.resources.iter().filter(|at| at.role != "Stopped").map(|at| base_name(&at.id)).collect();
    let unmanaged = status.resources.iter().filter(|at| !at.managed).map(|at| base_name(&at.id));
    for primitive in unmanaged.filter(|id| primitives.contains(*id) && !running.contains(id)) {
        if !is_told_to_stop(sections, primitive)? {
            return Ok(Some(with_hint(primitive, "does not run")));
        }
    }
    Ok(None)
}

/// Names a resource that goes on without its ticket. Another site may be about to start it.
fn still_uses_ticket<E>(
    sections: Sections<'_, E>,
    ticket: &str,
    is_revoked: bool,
    after: &ClusterStatus,
) -> Result<Option<String>, E> {
    let constraints = sections("constraints")?;
    let Ok(constraints) = roxmltree::Document::parse(&constraints) else { return Ok(None) };
    let uses = constraints.descendants().filter(|at| at.has_tag_name("rsc_ticket") && at.attribute("ticket") == Some(ticket));
    // With this policy, a resource is meant to go on after the loss.
    let uses = uses.filter(|at| !is_revoked || at.attribute("loss-policy") != Some("freeze"));
    for element in uses.flat_map(|constraint| constraint.descendants()) {
        let Some(resource) = element.attribute(if element.has_tag_name("resource_ref") { "id" } else { "rsc" }) else { continue };
        let role = element.ancestors().find_map(|at| at.attribute("rsc-role").or(at.attribute("role")));
        let is_for_primary = matches!(role, Some("Promoted" | "Master"));
        let left = active(after, &primitives_of(sections, resource)?);
        if left.iter().any(|at| !is_for_primary || at.role == "Promoted") {
            return Ok(Some(with_hint(resource, if is_for_primary { "is still promoted" } else { "still runs" })));
        }
    }
    Ok(None)
}

/// Whether the ban of a resource from a node is only for the promoted role.
fn bans_only_primary<E>(sections: Sections<'_, E>, resource: &str, node: &str) -> Result<bool, E> {
    let (constraints, id) = (sections("constraints")?, format!("cli-ban-{resource}-on-{node}"));
    let Ok(constraints) = roxmltree::Document::parse(&constraints) else { return Ok(false) };
    let ban = constraints.descendants().find(|ban| ban.attribute("id").is_some_and(|own| own.eq_ignore_ascii_case(&id)));
    Ok(ban.is_some_and(|ban| ban.descendants().any(|part| matches!(part.attribute("role"), Some("Promoted" | "Master")))))
}

/// What is known of primitives that count as active. None if there are none.
fn still_runs<'s>(primitives: impl IntoIterator<Item = &'s ResourceStatus>) -> Option<&'static str> {
    let have_all_failed = primitives.into_iter().map(|at| at.failed).min()?;
    Some(if have_all_failed { "has failed, and may still run" } else { "still runs" })
}

fn with_hint(resource: &str, state: &str) -> String {
    format!("{resource} {state}; 'pengine explain {resource}' says why")
}

/// Says that a node went offline. If it was fenced after a failed stop, that failure is no longer in the status.
fn lost(node: &str, before: &ClusterStatus, after: &ClusterStatus) -> Option<String> {
    let is_online = |status: &ClusterStatus| status.nodes.iter().any(|at| at.online && at.name.eq_ignore_ascii_case(node));
    (is_online(before) && !is_online(after)).then(|| format!("{node} was fenced or went offline; 'pengine history' says why"))
}

/// The name of a lost node, if these primitives run on lost nodes only.
fn only_on_lost_node<'s>(primitives: &[&ResourceStatus], status: &'s ClusterStatus) -> Option<&'s str> {
    let lost_node = |primitive: &&ResourceStatus| {
        status.nodes.iter().find(|node| node.unclean && !node.online && is_on(primitive, &node.name))
    };
    let nodes: Vec<_> = primitives.iter().map(lost_node).collect::<Option<_>>()?;
    nodes.first().map(|node| node.name.as_str())
}

fn is_on(resource: &ResourceStatus, node: &str) -> bool {
    resource.node.as_ref().is_some_and(|at| at.eq_ignore_ascii_case(node))
}

/// Whether the target role `Stopped` is set for a resource, for a member, for what it belongs to, or as the default.
pub(super) fn is_told_to_stop<E>(sections: Sections<'_, E>, resource: &str) -> Result<bool, E> {
    let configuration = sections("configuration")?;
    let Ok(configuration) = roxmltree::Document::parse(&configuration) else { return Ok(false) };
    let named = |name: &'static str| configuration.descendants().filter(move |element| element.has_tag_name(name));
    let meant = named("resources").flat_map(|all| all.descendants()).find(|element| element.attribute("id") == Some(resource));
    let family = meant.into_iter().flat_map(|element| element.ancestors().chain(element.descendants()));
    let sets =
        family.chain(named("rsc_defaults")).flat_map(|owner| owner.children()).filter(|set| set.has_tag_name("meta_attributes"));
    let mut roles = sets.flat_map(|set| set.children()).filter(|pair| pair.attribute("name") == Some("target-role"));
    Ok(roles.any(|pair| pair.attribute("value").is_some_and(|role| role.eq_ignore_ascii_case("Stopped"))))
}

pub(super) fn primitives_of<E>(sections: Sections<'_, E>, resource: &str) -> Result<Vec<String>, E> {
    let section = sections("resources")?;
    let Ok(section) = roxmltree::Document::parse(&section) else { return Ok(Vec::new()) };
    let element = section.descendants().find(|at| at.attribute("id") == Some(resource));
    let parts = element.into_iter().flat_map(|element| element.descendants()).filter(|at| at.has_tag_name("primitive"));
    Ok(parts.filter_map(|at| at.attribute("id")).map(str::to_owned).collect())
}

/// The primitives of the resources with these names, and of those that the locations with these names are for.
pub(super) fn primitives_named<E>(sections: Sections<'_, E>, names: &[String]) -> Result<BTreeSet<String>, E> {
    let configuration = sections("configuration")?;
    let Ok(configuration) = roxmltree::Document::parse(&configuration) else { return Ok(BTreeSet::new()) };
    let named = |name: &'static str| configuration.descendants().filter(move |element| element.has_tag_name(name));
    let mut names: BTreeSet<&str> = names.iter().map(String::as_str).collect();
    let is_named =
        |names: &BTreeSet<&str>, element: roxmltree::Node<'_, '_>| element.attribute("id").is_some_and(|id| names.contains(id));
    let placed: Vec<&str> =
        named("rsc_location").filter(|&at| is_named(&names, at)).filter_map(|at| at.attribute("rsc")).collect();
    names.extend(placed);
    let meant = named("primitive").filter(|primitive| primitive.ancestors().any(|at| is_named(&names, at)));
    Ok(meant.filter_map(|primitive| primitive.attribute("id")).map(str::to_owned).collect())
}

fn active<'s>(status: &'s ClusterStatus, primitives: &[String]) -> Vec<&'s ResourceStatus> {
    let is_meant =
        |at: &&ResourceStatus| at.role != "Stopped" && primitives.iter().any(|primitive| is_instance(&at.id, primitive));
    status.resources.iter().filter(is_meant).collect()
}
