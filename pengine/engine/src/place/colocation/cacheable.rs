//! Which resources have merge results that can be cached.

use petgraph::Directed;
use petgraph::algo::kosaraju_scc;
use petgraph::graphmap::GraphMap;
use rustc_hash::{FxBuildHasher, FxHashSet};

use crate::model::{ColocationEnd, ResourceId, SchedulerState, applicable_colocations};
use crate::place::colocation::attribute_view::AttributeView;

/// The resources whose merge results depend on score tables alone. They are in no circle of colocations, and their chains lead to
/// no resource that changes in other ways.
#[derive(Debug)]
pub(super) struct Cacheable(FxHashSet<ResourceId>);

/// Links from each resource to those that are merged next.
type Links = GraphMap<ResourceId, (), Directed, FxBuildHasher>;

impl Cacheable {
    /// Finds them. `end` says in which direction merges follow colocations.
    pub(super) fn find(run: &SchedulerState<'_>, end: ColocationEnd) -> Self {
        let links = links(run, end);
        let (mut cacheable, mut changing) = (FxHashSet::default(), FxHashSet::default());
        // The end of a chain comes before its beginning.
        for circle in kosaraju_scc(&links) {
            let leads_to_changing = |at: ResourceId| links.neighbors(at).any(|next| changing.contains(&next));
            if circle.iter().any(|&at| is_changing(run, at) || leads_to_changing(at)) {
                changing.extend(circle);
            } else if let [single] = circle[..]
                && !links.contains_edge(single, single)
            {
                cacheable.insert(single);
            }
        }
        Self(cacheable)
    }

    /// Returns whether a resource is one of them.
    pub(super) fn contains(&self, resource: ResourceId) -> bool {
        self.0.contains(&resource)
    }
}

fn links(run: &SchedulerState<'_>, end: ColocationEnd) -> Links {
    let (mut links, mut seen) = (Links::default(), FxHashSet::default());
    let mut open: Vec<ResourceId> = run.cluster.colocations.iter().flat_map(|(_, at)| [at.dependent, at.primary]).collect();
    while let Some(at) = open.pop() {
        if seen.insert(at) {
            links.add_node(at);
            for next in merged_next(run, at, end) {
                links.add_edge(at, next, ());
                open.push(next);
            }
        }
    }
    links
}

fn merged_next(run: &SchedulerState<'_>, resource: ResourceId, end: ColocationEnd) -> Vec<ResourceId> {
    if run[resource].is_group() {
        // A merge that meets a group goes on from its first member. One that begins at a group goes on from its last (COLO-71).
        let members = &run[resource].children;
        return members.first().into_iter().chain(members.last()).copied().collect();
    }
    let colocations = applicable_colocations(&run.cluster, resource, end).into_iter().map(|id| &run[id]);
    colocations.map(|at| if end == ColocationEnd::Dependent { at.primary } else { at.dependent }).collect()
}

/// Returns whether the scores that a resource adds can change while no table does. Inside a bundle they depend on hosts and
/// roles; in a group with location constraints for a role, on that role.
fn is_changing(run: &SchedulerState<'_>, resource: ResourceId) -> bool {
    let group = run[resource].parent.filter(|&parent| run[parent].is_group());
    let by_role = group.is_some_and(|group| run[group].locations.iter().any(|&id| run[id].role.is_some()));
    by_role || !AttributeView::new(run, "", resource).is_plain()
}
