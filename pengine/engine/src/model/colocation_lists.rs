//! Which colocations apply to a resource, and in which order.

use std::cmp::Ordering;

use crate::cib::Score;
use crate::model::{Cluster, Colocation, ColocationId, Kind, ResourceId, SchedulerState};

/// Which of the two resources of a colocation is meant.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ColocationEnd {
    /// The dependent resource: "this with".
    Dependent,
    /// The primary resource: "with this".
    Primary,
}

/// Adds a colocation to the lists of both resources (COLO-35). It doesn't add the orderings that go with one (COLO-25).
pub fn add_colocation(run: &mut SchedulerState<'_>, colocation: Colocation) -> Option<ColocationId> {
    (colocation.score != Score::ZERO).then(|| insert_colocation(&mut run.cluster, colocation))
}

fn insert_colocation(cluster: &mut Cluster, colocation: Colocation) -> ColocationId {
    let Colocation { dependent, primary, .. } = colocation;
    let id = cluster.colocations.alloc(colocation);
    for (resource, end) in [(dependent, ColocationEnd::Dependent), (primary, ColocationEnd::Primary)] {
        let mut list = std::mem::take(own_list_mut(cluster, resource, end));
        insert(cluster, &mut list, id, end);
        *own_list_mut(cluster, resource, end) = list;
    }
    id
}

/// Returns the colocations that apply to a resource as the dependent (COLO-38).
pub fn this_with(run: &SchedulerState<'_>, resource: ResourceId) -> Vec<ColocationId> {
    applicable_colocations(&run.cluster, resource, ColocationEnd::Dependent)
}

/// Returns the colocations that apply to a resource as the primary (COLO-38).
#[must_use]
pub fn with_this(run: &SchedulerState<'_>, resource: ResourceId) -> Vec<ColocationId> {
    applicable_colocations(&run.cluster, resource, ColocationEnd::Primary)
}

fn own_list(cluster: &Cluster, resource: ResourceId, end: ColocationEnd) -> &[ColocationId] {
    match end {
        ColocationEnd::Dependent => &cluster[resource].this_with,
        ColocationEnd::Primary => &cluster[resource].with_this,
    }
}

fn own_list_mut(cluster: &mut Cluster, resource: ResourceId, end: ColocationEnd) -> &mut Vec<ColocationId> {
    match end {
        ColocationEnd::Dependent => &mut cluster[resource].this_with,
        ColocationEnd::Primary => &mut cluster[resource].with_this,
    }
}

/// Inserts a colocation in its sorted place. Among equal ones, the newest comes first (COLO-35).
fn insert(cluster: &Cluster, list: &mut Vec<ColocationId>, id: ColocationId, end: ColocationEnd) {
    let other_end = |id: ColocationId| match end {
        ColocationEnd::Dependent => cluster[id].primary,
        ColocationEnd::Primary => cluster[id].dependent,
    };
    let new = other_end(id);
    let place = list.partition_point(|&known| compare(cluster, other_end(known), new) == Ordering::Less);
    list.insert(place, id);
}

/// Compares by priority, kind, being a promotable clone, and id (COLO-34).
fn compare(cluster: &Cluster, a: ResourceId, b: ResourceId) -> Ordering {
    let (first, second) = (&cluster[a], &cluster[b]);
    let rank = |kind: &Kind| match kind {
        Kind::Bundle(_) => 0,
        Kind::Clone(_) => 1,
        Kind::Group(_) => 2,
        Kind::Primitive => 3,
    };
    let is_promotable_clone = |id: ResourceId| cluster[id].is_clone() && cluster[id].promotable;
    second
        .priority
        .cmp(&first.priority)
        .then_with(|| rank(&first.kind).cmp(&rank(&second.kind)))
        .then_with(|| is_promotable_clone(b).cmp(&is_promotable_clone(a)))
        .then_with(|| first.id.as_bytes().cmp(second.id.as_bytes()))
}

pub fn applicable_colocations(cluster: &Cluster, resource: ResourceId, end: ColocationEnd) -> Vec<ColocationId> {
    let mut list = ListBuilder { cluster, end, items: Vec::new() };
    if cluster[resource].is_primitive() {
        list.add_own_of(resource);
        if let Some(parent) = cluster[resource].parent {
            list.add_from(parent, resource);
        }
    } else {
        list.add_from(resource, resource);
    }
    list.items
}

/// Builds the list of colocations that apply to a resource.
struct ListBuilder<'c> {
    cluster: &'c Cluster,
    end: ColocationEnd,
    items: Vec<ColocationId>,
}

impl ListBuilder<'_> {
    fn add(&mut self, id: ColocationId) {
        insert(self.cluster, &mut self.items, id, self.end);
    }

    /// Adds all colocations that name the resource itself.
    fn add_own_of(&mut self, resource: ResourceId) {
        let own = own_list(self.cluster, resource, self.end);
        if self.items.is_empty() {
            self.items.extend(own);
        } else if let Some(&first) = own.first() {
            // Pacemaker repeats the first one and leaves out the others (COLO-37).
            for _ in own {
                self.add(first);
            }
        }
    }

    /// Adds what a collective contributes to the list of one of its parts, or to its own list.
    fn add_from(&mut self, collective: ResourceId, part: ResourceId) {
        match &self.cluster[collective].kind {
            Kind::Primitive => {}
            Kind::Group(group) => self.add_from_group(collective, part, group.collocated),
            Kind::Clone(_) => {
                self.add_own_of(collective);
                self.add_from_parent(collective, part);
            }
            Kind::Bundle(_) => {
                if self.uses_bundle_colocations(collective, part) {
                    self.add_own_of(collective);
                }
            }
        }
    }

    fn add_from_parent(&mut self, collective: ResourceId, part: ResourceId) {
        if let Some(parent) = self.cluster[collective].parent {
            self.add_from(parent, part);
        }
    }

    /// A group's colocations apply to its first member as the dependent (COLO-42) and to its last member as the primary
    /// (COLO-39).
    fn add_from_group(&mut self, group: ResourceId, part: ResourceId, collocated: bool) {
        let members = &self.cluster[group].children;
        let representative = match self.end {
            ColocationEnd::Dependent => members.first(),
            ColocationEnd::Primary => members.last(),
        };
        let Some(&representative) = representative else { return };
        if part != group && part != representative {
            if self.end == ColocationEnd::Dependent {
                self.add_after_unmanaged(group, part);
            }
            return;
        }
        self.add_own_of(group);
        self.add_from_parent(group, part);
        if collocated {
            for &member in members.iter().filter(|&&member| member != part) {
                for &id in own_list(self.cluster, member, self.end) {
                    if self.cluster[id].explicit {
                        self.add(id);
                    }
                }
            }
        }
    }

    /// A member after an unmanaged one can't rely on the first member's place, so the group's mandatory colocations apply to
    /// it, too (COLO-42).
    fn add_after_unmanaged(&mut self, group: ResourceId, part: ResourceId) {
        let cluster = self.cluster;
        let mandatory = || own_list(cluster, group, self.end).iter().filter(|&&id| cluster[id].score == Score::INFINITY);
        let mut before = cluster[group].children.iter().take_while(|&&member| member != part);
        if mandatory().next().is_some() && before.any(|&member| !cluster[member].managed) {
            mandatory().for_each(|&id| self.add(id));
        }
    }

    /// A bundle's colocations apply to its containers. They apply to the resource inside only when roles are chosen (COLO-41).
    fn uses_bundle_colocations(&self, bundle: ResourceId, part: ResourceId) -> bool {
        let cluster = self.cluster;
        if part == bundle || (cluster[part].replica_container && cluster[part].parent == Some(bundle)) {
            return true;
        }
        let Some(inner) = cluster[bundle].bundle().and_then(|bundle| bundle.inner) else { return false };
        if part == inner {
            return cluster[inner].clone_config().is_some_and(|clone| clone.promotion_sorted) && cluster[inner].promotable;
        }
        cluster[inner].promotable && cluster.is_ancestor(inner, part) && !cluster[part].unassigned
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::arena::Id;
    use crate::cib::{Options, RuleInput};
    use crate::model::{Group, Resource};

    fn resource(cluster: &mut Cluster, id: &str) -> ResourceId {
        cluster.resources.alloc(Resource::new(id.to_owned(), Id::new(0)))
    }

    /// A colocated group `g` of `m1`, `m2` and `m3`, and the plain resources `a` and `b`.
    fn cluster() -> (Cluster, [ResourceId; 6]) {
        let mut cluster = Cluster::new(Options::default(), &RuleInput::default(), true);
        let all = ["g", "m1", "m2", "m3", "a", "b"].map(|id| resource(&mut cluster, id));
        cluster[all[0]].kind = Kind::Group(Group { collocated: true, ordered: true });
        cluster[all[0]].children = all[1..4].to_vec();
        for &member in &all[1..4] {
            cluster[member].parent = Some(all[0]);
        }
        (cluster, all)
    }

    fn colocate(cluster: &mut Cluster, dependent: ResourceId, primary: ResourceId, score: i64) -> ColocationId {
        let colocation = Colocation {
            id: String::new(),
            attribute: "#uname".to_owned(),
            dependent,
            primary,
            dependent_role: None,
            primary_role: None,
            score: Score::new(score),
            influence: true,
            explicit: true,
        };
        insert_colocation(cluster, colocation)
    }

    #[test]
    fn higher_priority_goes_first_and_the_newest_of_equal_ones() {
        let (mut cluster, [_, m1, _, _, a, b]) = cluster();
        cluster[b].priority = 5;
        let old = colocate(&mut cluster, a, m1, 10);
        let prior = colocate(&mut cluster, b, m1, 20);
        let new = colocate(&mut cluster, a, m1, 30);
        assert_eq!(cluster[m1].with_this, [prior, new, old]);
        assert_eq!(cluster[a].this_with, [new, old]);
    }

    #[test]
    fn an_appended_list_gives_only_its_first_colocation() {
        let (mut cluster, [g, m1, _, _, a, b]) = cluster();
        let own = colocate(&mut cluster, m1, a, 100);
        let first = colocate(&mut cluster, g, a, 200);
        colocate(&mut cluster, g, b, 300);
        assert_eq!(applicable_colocations(&cluster, m1, ColocationEnd::Dependent), [first, first, own]);
    }

    #[test]
    fn a_group_is_a_dependent_by_its_first_member_and_a_primary_by_its_last() {
        let (mut cluster, [g, m1, m2, m3, a, b]) = cluster();
        let with_a = colocate(&mut cluster, g, a, 100);
        let b_with = colocate(&mut cluster, b, g, 100);
        assert_eq!(applicable_colocations(&cluster, m1, ColocationEnd::Dependent), [with_a]);
        assert_eq!(applicable_colocations(&cluster, m2, ColocationEnd::Dependent), []);
        assert_eq!(applicable_colocations(&cluster, m2, ColocationEnd::Primary), []);
        assert_eq!(applicable_colocations(&cluster, m3, ColocationEnd::Primary), [b_with]);
    }

    #[test]
    fn after_an_unmanaged_member_the_groups_mandatory_colocations_count_again() {
        let (mut cluster, [g, m1, m2, _, a, b]) = cluster();
        let mandatory = colocate(&mut cluster, g, a, 1_000_000);
        colocate(&mut cluster, g, b, 100);
        cluster[m1].managed = false;
        assert_eq!(applicable_colocations(&cluster, m2, ColocationEnd::Dependent), [mandatory]);
    }
}
