//! Finds colocations that hold only by luck, or that lose against stickiness.

use petgraph::unionfind::UnionFind;
use rustc_hash::{FxHashMap, FxHashSet};

use super::Code;
use super::collector::FindingCollector;
use super::constraint_view::ConstraintView;
use crate::cib::Score;
use crate::model::{Colocation, ResourceId};

pub(super) fn check(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>) {
    let colocations: Vec<&Colocation> =
        view.plain_colocations().filter(|at| view.is_single(at.dependent) && view.is_single(at.primary)).collect();
    check_primaries(collector, view, &colocations);
    check_stickiness(collector, view, &colocations);
}

/// The group that keeps a resource with its other members, or else the resource.
fn unit(view: &ConstraintView<'_>, resource: ResourceId) -> ResourceId {
    let is_collocated = |&group: &ResourceId| view.cluster[group].group().is_some_and(|group| group.collocated);
    view.cluster[resource].parent.filter(is_collocated).unwrap_or(resource)
}

/// Finds resources that have to be with two others, which nothing keeps together.
fn check_primaries(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>, colocations: &[&Colocation]) {
    let mut together = UnionFind::new(view.cluster.resources.len());
    let (mut firsts, mut further) = (FxHashMap::default(), Vec::new());
    for &colocation in colocations.iter().filter(|at| at.score > Score::ZERO) {
        let (dependent, primary) = (unit(view, colocation.dependent), unit(view, colocation.primary));
        let is_needed = colocation.score.is_infinite() && dependent != primary;
        match is_needed.then(|| *firsts.entry(dependent).or_insert(colocation)) {
            // A dependent follows its primaries, and doesn't bring them together.
            Some(first) if first.primary != colocation.primary => further.push((first, colocation)),
            _ => drop(together.union(dependent.index(), primary.index())),
        }
    }
    let has_choice = |resource: ResourceId| {
        let bans: FxHashSet<_> = view.cluster.ancestry(resource).filter_map(|at| view.bans.get(&at)).flatten().collect();
        view.nodes.len() > bans.len() + 1
    };
    let mut reported = FxHashSet::default();
    for (first, second) in further {
        let are_apart = !together.equiv(unit(view, first.primary).index(), unit(view, second.primary).index());
        let may_part = are_apart && (has_choice(first.primary) || has_choice(second.primary));
        let Some(element) = collector.element(&second.id).filter(|_| may_part && reported.insert(unit(view, second.dependent)))
        else {
            continue;
        };
        let [dependent, one, other] = [second.dependent, first.primary, second.primary].map(|at| &view.cluster[at].id);
        let message = format!(
            "{dependent} has to be with {one} and with {other}, but nothing keeps these two together, so it can't run while they are \
             apart; colocate {other} with {one}, or make them a group"
        );
        collector.warn(Code::ImpossibleColocation, element, "", message);
    }
}

/// Finds groups that stay beside a resource that they should avoid, because the stickiness of their members adds up.
fn check_stickiness(collector: &mut FindingCollector<'_>, view: &ConstraintView<'_>, colocations: &[&Colocation]) {
    let mut sums = FxHashMap::default();
    for colocation in colocations.iter().filter(|at| at.score.is_negative() && !at.score.is_minus_infinite()) {
        let group = &view.cluster[colocation.dependent];
        let (sum, highest) = *sums.entry(colocation.dependent).or_insert_with(|| {
            let each = || group.children.iter().map(|&member| i64::from(view.cluster[member].stickiness.value()));
            (each().sum::<i64>(), each().max().unwrap_or_default())
        });
        let weight = -i64::from(colocation.score.value());
        // If one member alone outweighs the score, somebody has meant it so.
        let Some(element) = collector.element(&colocation.id).filter(|_| highest < weight && weight <= sum) else { continue };
        let (members, other) = (group.children.len(), &view.cluster[colocation.primary].id);
        let each = weight.unsigned_abs().div_ceil(members as u64);
        let message = format!(
            "{0} stays on the same node as {other}, although this colocation should keep them apart. The {members} members of \
             {0} have a total stickiness of {sum}, which outweighs the colocation's score of {1}; lower each member's \
             resource-stickiness below {each}",
            group.id, colocation.score
        );
        collector.warn(Code::ContradictingColocations, element, "score", message);
    }
}
