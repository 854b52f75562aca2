//! Finds resources that start before the storage or the address on their node.

use std::collections::VecDeque;

use rustc_hash::{FxHashMap, FxHashSet};

use super::Code;
use super::collector::FindingCollector;
use super::constraint_view::ConstraintView;
use crate::agent::{Need, has_need};
use crate::cib::{Cib, ConfiguredResource, ElementRef, Score};
use crate::model::{Cluster, ResourceId, Task};

/// A kind of resource that others need.
struct Foundation {
    kind: Need,
    name: &'static str,
    /// The agents that usually need one.
    users: &'static [Need],
    /// Any resource needs it that has the value of this parameter among its own.
    parameter: &'static str,
}

const FOUNDATIONS: [Foundation; 4] = [
    Foundation { kind: Need::Target, name: "target", users: &[Need::LogicalUnit], parameter: "iqn" },
    Foundation { kind: Need::Mount, name: "file system", users: &[Need::Service], parameter: "directory" },
    Foundation { kind: Need::Volume, name: "storage", users: &[Need::Mount, Need::LogicalUnit], parameter: "raiddev" },
    Foundation { kind: Need::Address, name: "address", users: &[Need::Listener], parameter: "ip" },
];

/// One primitive starts directly before another one, because of the group or constraint with this id.
#[derive(Clone, Copy)]
struct Link<'v> {
    first: ResourceId,
    then: ResourceId,
    id: &'v str,
}

pub(super) fn check(collector: &mut FindingCollector<'_>, cib: &Cib, view: &ConstraintView<'_>) {
    let (cluster, links) = (view.cluster, links(view));
    let elements = cib.resources().into_iter().flat_map(ElementRef::descendants).filter(|element| element.name() == "primitive");
    let elements: FxHashMap<&str, ElementRef<'_>> = elements.filter_map(|element| Some((element.id()?, element))).collect();
    let configured =
        |leaf: ResourceId| elements.get(cluster[leaf].xml_id.as_str()).map(|&element| ConfiguredResource::of(element));
    let names = |user, provider, parameter: &str| {
        configured(user).zip(configured(provider)).is_some_and(|(user, provider)| {
            let mut values = user.pairs("instance_attributes").filter_map(|pair| pair.attr("value"));
            provider.parameter(parameter).is_some_and(|own| values.any(|value| is_within(value, own)))
        })
    };
    check_unordered(collector, view, |user, mount| is(cluster, user, Need::Service) || names(user, mount, "directory"));
    for Foundation { kind, name, users, parameter } in FOUNDATIONS {
        // A service that has one before it may well provide the next, as an NFS server does for a mount.
        let served = reached(cluster, kind, links.iter().map(|link| (link.first, link.then, link.id)));
        for (user, (provider, id)) in reached(cluster, kind, links.iter().map(|link| (link.then, link.first, link.id))) {
            // Agents for ports, routes and cloud interfaces name an address, and rightly come first.
            let needs_this_one = names(user, provider, parameter) && (kind != Need::Address || is(cluster, user, Need::Service));
            let Some(element) = collector.element(id) else { continue };
            if needs_this_one || users.iter().any(|&need| is(cluster, user, need)) && !served.contains_key(&user) {
                let (user, provider) = (&cluster[user].xml_id, &cluster[provider].xml_id);
                let message = format!("{user} starts before its {name} {provider}, and stops after it; put {provider} first");
                collector.warn(Code::InvalidValue, element, "", message);
            }
        }
    }
}

/// Finds resources that must run with a file system which they use, and that no order relates to it.
fn check_unordered(
    collector: &mut FindingCollector<'_>,
    view: &ConstraintView<'_>,
    uses: impl Fn(ResourceId, ResourceId) -> bool,
) {
    let (cluster, ordered) = (view.cluster, view.ordered_sets());
    let find = |whole: ResourceId, need| cluster.leaves(whole).into_iter().find(|&leaf| is(cluster, leaf, need));
    for colocation in view.plain_colocations().filter(|colocation| colocation.score == Score::INFINITY) {
        let (dependent, primary) = (cluster.top_of(colocation.dependent), cluster.top_of(colocation.primary));
        // Two whole services may share a node for other reasons.
        if ordered.equiv(dependent.index(), primary.index())
            || find(dependent, Need::Mount).or(find(primary, Need::Service)).is_some()
        {
            continue;
        }
        let (Some(mount), Some(element)) = (find(primary, Need::Mount), collector.element(&colocation.id)) else { continue };
        if let Some(user) = cluster.leaves(dependent).into_iter().find(|&user| uses(user, mount)) {
            let [user, mount, dependent, primary] = [user, mount, dependent, primary].map(|part| &cluster[part].xml_id);
            let message =
                format!("{user} may start before its file system {mount}; add an order that starts {dependent} after {primary}");
            collector.warn(Code::InvalidValue, element, "", message);
        }
    }
}

fn is_within(value: &str, whole: &str) -> bool {
    let whole = whole.trim_end_matches('/');
    !whole.is_empty() && value.strip_prefix(whole).is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', ':']))
}

/// A unit counts like the agent of the same name, whatever its instance is.
pub(super) fn is(cluster: &Cluster, leaf: ResourceId, need: Need) -> bool {
    cluster[leaf].meta("type").and_then(|agent| agent.split(['@', '.']).next()).is_some_and(|agent| has_need(agent, need))
}

/// The orders between primitives that run on the same node.
fn links<'v>(view: &'v ConstraintView<'_>) -> Vec<Link<'v>> {
    let (cluster, together) = (view.cluster, view.colocated_sets());
    let (mut links, mut seen) = (Vec::new(), FxHashSet::default());
    for (_, group) in cluster.resources.iter() {
        if group.group().is_some_and(|group| group.ordered && group.collocated) && seen.insert(&group.xml_id) {
            links.extend(group.children.windows(2).map(|pair| Link { first: pair[0], then: pair[1], id: &group.xml_id }));
        }
    }
    for order in view.orders.iter().filter(|order| order.is_mandatory) {
        let ((first, Task::Start), (then, Task::Start)) = (order.first, order.then) else { continue };
        let are_together = together.equiv(cluster.top_of(first).index(), cluster.top_of(then).index());
        if are_together && view.is_single(first) && view.is_single(then) {
            let (last, next) = (cluster[first].children.last(), cluster[then].children.first());
            links.push(Link { first: *last.unwrap_or(&first), then: *next.unwrap_or(&then), id: &order.id });
        }
    }
    links
}

/// The primitives that steps lead to from those of a kind. Each has the nearest of these, and the id of the first step from there.
fn reached<'v>(
    cluster: &Cluster,
    kind: Need,
    steps: impl Iterator<Item = (ResourceId, ResourceId, &'v str)>,
) -> FxHashMap<ResourceId, (ResourceId, &'v str)> {
    let (mut next, mut waiting) = (FxHashMap::<_, Vec<_>>::default(), VecDeque::new());
    for (from, to, id) in steps {
        next.entry(from).or_default().push(to);
        waiting.extend(is(cluster, from, kind).then_some((to, (from, id))));
    }
    let mut found = FxHashMap::default();
    while let Some((leaf, origin)) = waiting.pop_front() {
        found.entry(leaf).or_insert(origin);
        waiting.extend(next.remove(&leaf).into_iter().flatten().map(|to| (to, origin)));
    }
    found
}
