//! No resource starts on a node where it may not run.

use proptest::prelude::*;

use super::config;
use super::plan::Plan;
use super::random_cluster::{Constraint, History, NodeState, Part, RandomCluster, clusters};

/// Whether a location constraint bans a resource from a node.
pub fn is_banned(cluster: &RandomCluster, resource: usize, at: usize) -> bool {
    locations(cluster, resource, at).any(|score| score == "-INFINITY")
}

/// The scores that location constraints give a resource on a node.
fn locations(cluster: &RandomCluster, wanted: usize, at: usize) -> impl Iterator<Item = &'static str> {
    let is_launched = cluster.link(at).is_some_and(|link| link.launcher.is_some());
    cluster.constraints.iter().filter_map(move |constraint| match *constraint {
        Constraint::Location { resource, node, score } if resource == wanted && node == at => Some(score),
        Constraint::LocationElsewhere { resource, node, score } if resource == wanted && node != at && !is_launched => {
            Some(score)
        }
        _ => None,
    })
}

/// The reason why a primitive may not run on a node, if there is one.
fn ban(plan: &Plan<'_>, part: &Part, at: usize) -> Option<&'static str> {
    let failed = matches!(plan.cluster.history(part, at), History::StartFailed | History::StopFailed);
    let ignores_failures = plan.meta(part).on_fail == Some("ignore");
    let is_named = locations(plan.cluster, part.resource, at).next().is_some();
    let is_located = part.role.is_located();
    match () {
        () if is_located && is_banned(plan.cluster, part.resource, at) => Some("a location of -INFINITY"),
        () if plan.member(at).is_none() && plan.cluster.is_base(part.resource) => Some("a connection that needs it"),
        () if is_located && !is_named && !plan.cluster.options.is_symmetric => Some("an asymmetric cluster without a location"),
        () if plan.member(at).is_some_and(|state| state != NodeState::Online) => Some("a node that is not available"),
        () if failed && !ignores_failures && plan.reads_history(at) => Some("an infinite fail count"),
        () => None,
    }
}

proptest! {
    #![proptest_config(config(160))]

    #[test]
    fn no_resource_starts_where_it_is_banned(cluster in clusters()) {
        let plan = Plan::of(&cluster);
        for (part, start) in plan.activations() {
            let ban = plan.node_of(start).and_then(|node| ban(&plan, part, node));
            prop_assert!(ban.is_none(), "{} although it is banned: {}", start.key(), ban.unwrap_or_default());
        }
    }
}
