//! A cache of merge results, so that a chain of colocations needn't be walked to its end for each of its members.
//!
//! The rest of a chain adds the same scores whichever resource is the target, as long as no score table in it changes. A changed
//! table drops the results that were worked out from it and no others. So each result is worked out about once.

use std::sync::Arc;

use crate::model::{ColocationEnd, NodeSet, NodeTable, ResourceId};
use crate::place::colocation::cacheable::Cacheable;
use crate::place::colocation::merge_effect::MergeEffect;
use crate::place::state::PlacementState;

/// How many results are kept for one resource. They differ by factor, and by the tables that they are valid for.
const MAX_RESULTS: usize = 16;

/// All results that are kept.
#[derive(Debug, Default)]
pub struct MergeCache {
    /// What all results depend on.
    conditions: CacheConditions,
    cacheable: [Option<Cacheable>; 2],
    /// The results of each resource.
    of: Vec<CachedMerges>,
}

/// What decides about merges apart from the tables.
#[derive(Debug, Default, PartialEq, Eq)]
struct CacheConditions {
    available: NodeSet,
    colocations: usize,
}

/// The results of one resource.
#[derive(Debug, Default)]
struct CachedMerges {
    results: Vec<CachedMerge>,
    /// The resources whose results depend on this one's table.
    readers: Vec<ResourceId>,
}

/// How a merge reaches a resource: with which factor, and in which direction it follows colocations.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(super) struct MergeApproach {
    pub factor: f32,
    pub follow: ColocationEnd,
}

#[derive(Debug)]
struct CachedMerge {
    approach: MergeApproach,
    effect: Arc<MergeEffect>,
}

/// Drops the results that may have become wrong.
pub(super) fn refresh(run: &mut PlacementState<'_>) {
    let available = run.cluster.nodes.iter().filter(|(_, node)| node.is_available()).map(|(id, _)| id);
    let conditions = CacheConditions { available: available.collect(), colocations: run.cluster.colocations.len() };
    let changed = run.cluster.allowed.take_changed();
    if run.merge_cache.conditions != conditions {
        run.merge_cache = MergeCache { conditions, ..MergeCache::default() };
    }
    run.merge_cache.drop_with(changed);
}

/// Returns the effect of all that is merged after a resource, if one is kept that is valid for the table.
pub(super) fn cached_effect(
    run: &PlacementState<'_>,
    source: ResourceId,
    approach: MergeApproach,
    table: &NodeTable,
    nonnegative: bool,
) -> Option<Arc<MergeEffect>> {
    let results = &run.merge_cache.of.get(source.index())?.results;
    let mut effects = results.iter().rev().filter(|result| result.approach == approach).map(|result| &result.effect);
    effects.find(|effect| effect.fits(run, table, nonnegative)).cloned()
}

/// Keeps the effect of all that is merged after a resource, if it doesn't depend on how the merge came there.
pub(super) fn keep(run: &mut PlacementState<'_>, source: ResourceId, approach: MergeApproach, effect: &Arc<MergeEffect>) {
    let end = approach.follow as usize;
    if run.merge_cache.cacheable[end].is_none() {
        run.merge_cache.cacheable[end] = Some(Cacheable::find(run, approach.follow));
    }
    if run.merge_cache.cacheable[end].as_ref().is_some_and(|cacheable| cacheable.contains(source)) {
        let results = &mut run.merge_cache.of_mut(source).results;
        if results.len() == MAX_RESULTS {
            results.remove(0);
        }
        results.push(CachedMerge { approach, effect: Arc::clone(effect) });
    }
}

impl MergeCache {
    /// Notes whose tables the results of a resource depend on.
    pub(super) fn note_tables(&mut self, reader: ResourceId, read: [Option<ResourceId>; 3]) {
        for resource in read.into_iter().flatten() {
            let readers = &mut self.of_mut(resource).readers;
            if readers.last() != Some(&reader) {
                readers.push(reader);
            }
        }
    }

    fn of_mut(&mut self, resource: ResourceId) -> &mut CachedMerges {
        let index = resource.index();
        if self.of.len() <= index {
            self.of.resize_with(index + 1, CachedMerges::default);
        }
        &mut self.of[index]
    }

    /// Drops all results that were worked out from these tables.
    fn drop_with(&mut self, changed: Vec<ResourceId>) {
        let mut open = changed;
        while let Some(read) = open.pop() {
            for reader in std::mem::take(&mut self.of_mut(read).readers) {
                self.of_mut(reader).results.clear();
                open.push(reader);
            }
        }
    }
}
