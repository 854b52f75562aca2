//! Histories that need not be read, because an earlier run or the document's catalog tells what they mean.

use super::plain_history::PlainHistory;
use super::quiet_probe::is_quiet_probe;
use crate::cib::{Cib, ElementId, ElementRef};
use crate::model::{KnownHistory, NodeId, ResourceId, SchedulerState};
use crate::read::resources::properties::requested_role;

/// The attributes that name an agent.
pub const AGENT: [&str; 3] = ["type", "class", "provider"];

impl Cib {
    /// Brings the catalog of histories up to date, which makes reading the document much faster. It costs as much as what has changed.
    #[doc(hidden)]
    pub fn catalog_histories(&mut self) {
        self.update_catalog(is_quiet);
    }
}

/// Whether a history only says that the resource doesn't run, and that nothing has failed.
pub fn is_quiet(history: ElementRef<'_>) -> bool {
    is_quiet_probe(history) || PlainHistory::of(history) == Some(PlainHistory::Stop)
}

/// What is known about a history without reading it.
pub fn known_history(run: &mut SchedulerState<'_>, node: NodeId, history: ElementRef<'_>) -> Option<KnownHistory> {
    run.known_histories.and_then(|known| known.get(history)).or_else(|| {
        let kind = run.cib.quiet_kind(history)?;
        if let Some(&known) = run.history.caches.quiet.get(&kind) {
            return known;
        }
        let known = plain_owner(run, node, history).and_then(|owner| as_quiet(run, owner));
        *run.history.caches.quiet.entry(kind).or_insert(known)
    })
}

/// The resource that a history belongs to.
#[derive(Debug, Clone, Copy)]
pub struct Owner {
    pub resource: ResourceId,
    /// It is an instance of an anonymous clone.
    pub is_instance: bool,
}

/// What a quiet history means for its resource, unless that depends on the node.
pub fn as_quiet(run: &SchedulerState<'_>, Owner { resource, is_instance }: Owner) -> Option<KnownHistory> {
    (!is_instance).then(|| KnownHistory::Quiet { resource, next_role: requested_role(run, resource).unwrap_or_default() })
}

/// The owner of a history, if nothing but the history's results matters for it.
pub fn plain_owner(run: &SchedulerState<'_>, node: NodeId, history: ElementRef<'_>) -> Option<Owner> {
    let owner = owner(run, node, history.id()?)?;
    let resource = &run[owner.resource];
    let is_plain = resource.is_primitive()
        && !resource.removed
        && !resource.is_connection
        && resource.failure_timeout_ms == 0
        && run.cluster.bundle_of(owner.resource).is_none()
        && !run.cluster.options.shutdown_lock;
    (is_plain && differing(run, resource.xml, history).next().is_none()).then_some(owner)
}

/// An instance of an anonymous clone must be active, because otherwise nobody knows which one it is.
fn owner(run: &SchedulerState<'_>, node: NodeId, name: &str) -> Option<Owner> {
    let candidates = run.cluster.by_name.get(name)?;
    let is_instance = |&&at: &&ResourceId| run.cluster.is_anonymous_clone(run.cluster.top_of(at));
    if let &[only] = candidates.as_slice()
        && !is_instance(&&only)
    {
        return (run[only].id == name).then_some(Owner { resource: only, is_instance: false });
    }
    let mut active = candidates.iter().filter(|&&at| run[at].active_on.contains(&node));
    let first = active.next().filter(is_instance)?;
    active.next().is_none().then_some(Owner { resource: *first, is_instance: true })
}

/// The attributes that name an agent and differ between a definition and a history, or another definition.
pub fn differing(run: &SchedulerState<'_>, definition: ElementId, other: ElementRef<'_>) -> impl Iterator<Item = &'static str> {
    let definition = run.cluster.definitions.get(definition);
    AGENT.into_iter().filter(move |name| definition.attr(name) != other.attr(name))
}
