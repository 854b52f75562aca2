//! Adds operations to a resource that exists.

use rustc_hash::FxHashMap;

use crate::agent::AdvisedOperation;
use crate::cib::edit::Ids;
use crate::cib::{ConfiguredResource, EditableCib, ElementId, ElementRef};

/// Whether a resource or its template has an operation that recurs, also a disabled one. Operations that it shares by `id-ref` may.
#[must_use]
pub fn names_monitor(resource: ElementRef<'_>) -> bool {
    let owners = ConfiguredResource::of(resource).template().into_iter().chain([resource]);
    let is_monitor = |op: ElementRef<'_>| matches!(op.attr("name"), Some("monitor" | "status"));
    owners
        .filter_map(|owner| owner.child("operations"))
        .any(|list| list.attr("id-ref").is_some() || list.children().any(is_monitor))
}

/// Gives each primitive without a monitor those that its agent advises. Returns the ids of the primitives that are new.
///
/// One that had no monitor before the change stays so. Hence a second load of a text changes nothing, and neither does a backup.
pub fn add_advised_monitors(
    before: &EditableCib,
    cib: &mut EditableCib,
    advice: impl Fn(ElementRef<'_>) -> Vec<AdvisedOperation>,
) -> Vec<String> {
    let (mut additions, mut new) = (Vec::new(), Vec::new());
    for (primitive, is_new) in newly_unmonitored(before, cib) {
        let monitors = Vec::from_iter(advice(primitive).into_iter().filter(|operation| operation.interval.is_some()));
        if is_new && !monitors.is_empty() {
            new.extend(primitive.id().map(str::to_owned));
        }
        additions.extend(monitors.into_iter().map(|monitor| (primitive.element_id(), monitor)));
    }
    let mut ids = ids_of(cib);
    for (primitive, monitor) in additions {
        let interval = monitor.interval.map(|interval| interval.to_string()).unwrap_or_default();
        let operation = add_operation(cib, &mut ids, primitive, monitor.name, &interval);
        for (name, value) in monitor.attributes() {
            cib.tree_mut().set(operation, name, &value);
        }
    }
    new
}

/// Whether [`add_advised_monitors`] would ask for advice about this change.
#[must_use]
pub fn leaves_unmonitored(before: &EditableCib, after: &EditableCib) -> bool {
    !newly_unmonitored(before, after).is_empty()
}

/// The primitives without a monitor that have had one or are new, each with whether it is new.
fn newly_unmonitored<'c>(before: &EditableCib, after: &'c EditableCib) -> Vec<(ElementRef<'c>, bool)> {
    let was_monitored: FxHashMap<_, _> = primitives(before).map(|old| (old.id(), names_monitor(old))).collect();
    let mut found = Vec::new();
    for primitive in primitives(after).filter(|&primitive| !names_monitor(primitive)) {
        match was_monitored.get(&primitive.id()) {
            Some(false) => {}
            known => found.push((primitive, known.is_none())),
        }
    }
    found
}

fn primitives(cib: &EditableCib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.section("resources").into_iter().flat_map(ElementRef::descendants).filter(|element| element.name() == "primitive")
}

pub(super) fn ids_of(cib: &EditableCib) -> Ids {
    cib.section("configuration").into_iter().flat_map(ElementRef::descendants).filter_map(ElementRef::id).collect()
}

/// Adds an operation with the id that the language would give it.
pub(super) fn add_operation(cib: &mut EditableCib, ids: &mut Ids, resource: ElementId, name: &str, interval: &str) -> ElementId {
    let id = ids.take(&format!("{}-{name}-{interval}", cib.element(resource).id().unwrap_or_default()));
    let list = cib.element(resource).child("operations").map(ElementRef::element_id);
    let list = list.unwrap_or_else(|| cib.tree_mut().add_child(resource, "operations"));
    cib.tree_mut().add_child_with(list, "op", &[("name", name), ("interval", interval), ("id", &id)])
}
