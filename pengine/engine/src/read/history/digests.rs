//! Compares the parameters that an operation ran with and the current ones (HIST section 15).

use std::sync::Arc;

use crate::actions::digest::{WITHHELD, digest_of, is_listed, parameter_set, secure_digest};
use crate::cib::NameValues;
use crate::model::{ActionKey, DigestedParameters, Digests, NodeId, ResourceId, SchedulerState};
use crate::read::history::entry::HistoryEntry;

/// The result of comparing digests (HIST-85).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DigestComparison {
    /// The parameters are the same.
    Match,
    /// The entry has no digest.
    Unknown,
    /// The parameters differ.
    Changed,
    /// The parameters differ, and the change needs a restart.
    Restart,
}

/// Returns the digest of the parameters that need a restart, if the entry has one. A failed monitor that expired gets one that
/// never matches (HIST-36).
pub fn restart_digest<'c>(run: &SchedulerState<'_>, entry: &HistoryEntry<'c>) -> Option<&'c str> {
    let forced = run.history.forced_restart_digest.contains(&entry.element);
    if forced { Some("calculated-failure-timeout") } else { entry.restart_digest }
}

/// Compares the parameters that an operation ran with and the current ones (HIST-85).
pub fn compare_digests(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    node: NodeId,
    entry: &HistoryEntry<'_>,
) -> DigestComparison {
    let key = entry.action_key(run);
    let restart = restart_digest(run, entry);
    let digests = digests(run, resource, node, entry, key);
    let restart_differs = restart.is_some() && digests.restart.is_some() && restart != digests.restart.as_deref();
    let comparison = match entry.digest {
        _ if restart_differs => DigestComparison::Restart,
        None => DigestComparison::Unknown,
        Some(digest) if digest == digests.all.digest || digest == WITHHELD => DigestComparison::Match,
        Some(_) if digests.needs_restart => DigestComparison::Restart,
        Some(_) => DigestComparison::Changed,
    };
    if comparison == DigestComparison::Restart
        && let Some(cached) = run.history.digests.digests.get_mut(&(resource, node, key))
    {
        cached.needs_restart = true;
    }
    comparison
}

/// Whether all parameters that aren't private are the same. Only a sanitized CIB needs this.
pub fn differs_only_privately(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    node: NodeId,
    entry: &HistoryEntry<'_>,
) -> bool {
    let key = entry.action_key(run);
    let digests = digests(run, resource, node, entry, key);
    let first = HistoryEntry::read(run.cib.element(digests.entry));
    let secure = |run| secure_digest(run, resource, node, &digests.all.values, first.feature_set, first.secure_names);
    entry.secure_digest.is_some_and(|recorded| recorded == secure(run))
}

fn digests(
    run: &mut SchedulerState<'_>,
    resource: ResourceId,
    node: NodeId,
    entry: &HistoryEntry<'_>,
    key: ActionKey,
) -> Digests {
    let place = (resource, node, key);
    if let Some(known) = run.history.digests.digests.get(&place) {
        return known.clone();
    }
    let set = parameter_set(run, resource, node, key);
    let all = digest_all(run, resource, key, set.parameters);
    let restart = restart_digest(run, entry).map(|_| match entry.restart_names {
        None => all.digest.as_str().into(),
        Some(names) => {
            let mut limited = all.values.clone();
            limited.retain(|name| is_listed(names, name));
            digest_of(&limited).into()
        }
    });
    let digests = Digests { all, restart, entry: entry.element, needs_restart: set.has_op_parameters && key.interval == 0 };
    run.history.digests.digests.insert(place, digests.clone());
    digests
}

fn digest_all(run: &mut SchedulerState<'_>, resource: ResourceId, key: ActionKey, values: NameValues) -> Arc<DigestedParameters> {
    let place = run[resource].instance.map(|_| (run[resource].xml, key));
    let of_instances = &mut run.history.digests.of_instances;
    if let Some(known) = place.and_then(|place| of_instances.get(&place))
        && known.values.iter().eq(&values)
    {
        return Arc::clone(known);
    }
    let digested = Arc::new(DigestedParameters { digest: digest_of(&values), values });
    of_instances.extend(place.map(|place| (place, Arc::clone(&digested))));
    digested
}
