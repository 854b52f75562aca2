//! Shows and sets single values.

use super::EditError;
use super::operations::{add_operation, ids_of};
use crate::cib::HealthCheck;
use crate::cib::edit::{Sets, is_resource};
use crate::cib::{ConfiguredResource, EditableCib, ElementId, ElementRef, attributes_of};
use crate::crm_language::load::{elements, id_of};
use crate::crm_language::nearest;
use crate::crm_language::scores::score_attribute;

/// The parts of resources and constraints that a path may name by their ids.
const PARTS: [&str; 4] = ["op", "rule", "expression", "resource_set"];

/// The actions that run once. An operation for one of them only has its settings, so the first of these may add it.
const SINGLE_ACTIONS: [&str; 9] =
    ["start", "stop", "promote", "demote", "notify", "reload", "reload-agent", "migrate_to", "migrate_from"];

/// A place for a value: an element, the kind of its list if the user names one, and the name.
struct ValuePath<'p> {
    element: ElementId,
    list: Option<&'static str>,
    name: &'p str,
}

/// Reads `ID.NAME`, `ID.LIST.NAME` or `ID.OPERATION.meta.NAME`. Ids may have dots too, so the longest one counts.
fn value_path<'p>(cib: &EditableCib, path: &'p str) -> Result<ValuePath<'p>, EditError> {
    let all = elements(cib);
    let parts =
        cib.root().children_named("configuration").flat_map(ElementRef::descendants).filter(|at| PARTS.contains(&at.name()));
    let named = all.iter().map(|&(kind, element)| (id_of(kind, element), element));
    let mut known = parts
        .filter_map(|part| Some((part.id()?, part)))
        .chain(named)
        .filter_map(|(id, element)| Some((id.len(), element, path.strip_prefix(id)?.strip_prefix('.')?)));
    let Some((_, element, rest)) = known.by_ref().max_by_key(|(length, ..)| *length) else {
        let (id, _) = path.split_once('.').ok_or_else(|| EditError::NoPath { path: path.to_owned() })?;
        let ids = all.iter().map(|&(kind, element)| id_of(kind, element));
        return Err(EditError::Unknown { id: id.to_owned(), nearest: nearest(id, ids) });
    };
    let lists = [
        ("params", "instance_attributes"),
        ("attributes", "instance_attributes"),
        ("meta", "meta_attributes"),
        ("utilization", "utilization"),
    ];
    let named = rest.split_once('.').and_then(|(word, name)| {
        let (_, list) = lists.iter().find(|(known, _)| *known == word)?;
        Some((*list, name))
    });
    if let Some((operation, name)) =
        rest.split_once('.').filter(|(_, name)| named.is_none() && HealthCheck::of_setting(name).is_some())
        && let Some(operation) = only_operation(element, operation)?
    {
        // A second value in the other list would not count.
        let has_it = |set: &ElementRef<'_>| set.children().any(|pair| pair.attr("name") == Some(name));
        let is_meta = operation.children_named("meta_attributes").any(|set| has_it(&set));
        let list = if is_meta { "meta_attributes" } else { "instance_attributes" };
        return Ok(ValuePath { element: operation.element_id(), list: Some(list), name });
    }
    if let Some((operation, name)) = rest.split_once('.').filter(|_| named.is_none())
        && let Some(name) = name.strip_prefix("meta.").or(matches!(name, "failure-threshold" | "monitor-on-exit").then_some(name))
        && let Some(operation) = only_operation(element, operation)?
    {
        return Ok(ValuePath { element: operation.element_id(), list: Some("meta_attributes"), name });
    }
    let (list, name) = named.map_or((None, rest), |(list, name)| (Some(list), name));
    if name.is_empty() {
        return Err(EditError::NoPath { path: path.to_owned() });
    }
    Ok(ValuePath { element: element.element_id(), list, name })
}

/// Returns the pair that a path names, if it exists.
fn pair(cib: &EditableCib, path: &ValuePath<'_>) -> Option<ElementId> {
    let element = cib.element(path.element);
    let is_list = |at: &ElementRef<'_>| path.list.map_or(!is_resource(at.name()), |list| at.name() == list);
    let own = element.children_named("nvpair").filter(|_| path.list.is_none());
    let inner = element.children().filter(is_list).flat_map(|list| list.children_named("nvpair"));
    own.chain(inner).find(|pair| pair.attr("name") == Some(path.name)).map(ElementRef::element_id)
}

/// Returns the value of an attribute, such as `web.port` or `web.meta.target-role`. `None` if it isn't set.
///
/// # Errors
///
/// If the path names no element.
pub fn value(cib: &EditableCib, path: &str) -> Result<Option<String>, EditError> {
    let place = value_path(cib, path)?;
    if let Some((element, name)) = xml_attribute(cib, &place)? {
        return Ok(cib.element(element).attr(name).map(str::to_owned));
    }
    let pair = pair(cib, &place);
    Ok(pair.and_then(|pair| cib.element(pair).attr("value")).map(str::to_owned))
}

/// Sets an attribute, such as `web.port` or `web.meta.target-role`. `None` removes it. A new attribute is a parameter, unless the path
/// names another list.
///
/// # Errors
///
/// If the path names no element, or one without attributes.
pub fn set_value(cib: &mut EditableCib, path: &str, value: Option<&str>) -> Result<(), EditError> {
    let place = value_path(cib, path)?;
    if let Some(value) = value {
        add_missing_operation(cib, &place, value);
    }
    if let Some((element, name)) = xml_attribute(cib, &place)? {
        match value {
            Some(value) if name == "score" => cib.tree_mut().set(element, name, &score_attribute(value).1),
            Some(value) => cib.tree_mut().set(element, name, value),
            None => cib.tree_mut().unset(element, name),
        }
        return Ok(());
    }
    let known = pair(cib, &place).and_then(|pair| cib.element(pair).parent());
    if known.is_none() && value.is_none() {
        return Ok(());
    }
    let element = cib.element(place.element);
    let (id, is_set) =
        (element.id().unwrap_or_default().to_owned(), matches!(element.name(), "cluster_property_set" | "meta_attributes"));
    if let Some(section) = element.parent().filter(|_| is_set).map(ElementRef::element_id) {
        let kind = element.name().to_owned();
        Sets::of(cib.tree_mut(), section, &kind).set_in(&id, place.name, value);
    } else if known.is_some() || is_resource(element.name()) || matches!(element.name(), "template" | "node" | "alert" | "op") {
        let kind = known.map(ElementRef::name).or(place.list).unwrap_or("instance_attributes").to_owned();
        Sets::of(cib.tree_mut(), place.element, &kind).set(place.name, value);
    } else {
        return Err(EditError::NoAttributes { id });
    }
    Ok(())
}

/// Adds the operation that a path such as `web.start.timeout` names, if the resource lacks it. A monitor begins with its interval.
fn add_missing_operation(cib: &mut EditableCib, path: &ValuePath<'_>, value: &str) {
    let resource = cib.element(path.element);
    let Some((action, name)) = path.name.split_once('.').filter(|_| path.list.is_none()) else { return };
    let interval = match (action, name) {
        ("monitor", "interval") => value,
        (_, "timeout" | "on-fail") if SINGLE_ACTIONS.contains(&action) => "0s",
        _ => return,
    };
    // An operation of its own would hide all settings of the template's, and shared operations belong to others, too.
    let owners = ConfiguredResource::of(resource).template().into_iter().chain([resource]);
    let lists = Vec::from_iter(owners.filter_map(|owner| owner.child("operations")));
    let is_known =
        lists.iter().any(|list| list.attr("id-ref").is_some() || list.children().any(|op| op.attr("name") == Some(action)));
    if matches!(resource.name(), "primitive" | "template") && !is_known && pair(cib, path).is_none() {
        let mut ids = ids_of(cib);
        add_operation(cib, &mut ids, path.element, action, interval);
    }
}

/// Returns the XML attribute that a path names: of a constraint, or of an operation, as in `web.monitor.timeout`.
fn xml_attribute<'p>(cib: &EditableCib, path: &ValuePath<'p>) -> Result<Option<(ElementId, &'p str)>, EditError> {
    let element = cib.element(path.element);
    let id = || element.id().unwrap_or_default().to_owned();
    let check = |target: ElementRef<'_>, name: &'p str| {
        let mut known: Vec<&str> =
            attributes_of(target.name()).into_iter().flatten().filter(|known| !matches!(*known, "id" | "id-ref")).collect();
        if known.contains(&name) {
            Ok(Some((target.element_id(), name)))
        } else {
            known.extend(HealthCheck::ALL.map(HealthCheck::setting).into_iter().filter(|_| target.name() == "op"));
            Err(EditError::UnknownAttribute { id: id(), name: name.to_owned(), known })
        }
    };
    if element.name().starts_with("rsc_") || (PARTS.contains(&element.name()) && path.list.is_none()) {
        return check(element, path.name);
    }
    let Some((operation, name)) = path.name.split_once('.').filter(|_| path.list.is_none()) else { return Ok(None) };
    match only_operation(element, operation)? {
        None if pair(cib, path).is_some() || !is_resource(element.name()) => Ok(None),
        None => Err(EditError::NoOperation { id: id(), operation: operation.to_owned() }),
        Some(only) => check(only, name),
    }
}

/// Returns the operation of a resource that has this name. Fails if there are several.
fn only_operation<'c>(resource: ElementRef<'c>, name: &str) -> Result<Option<ElementRef<'c>>, EditError> {
    let operations = resource.child("operations").into_iter().flat_map(ElementRef::children);
    let found: Vec<ElementRef<'_>> = operations.filter(|known| known.attr("name") == Some(name)).collect();
    if found.len() > 1 {
        let id = resource.id().unwrap_or_default().to_owned();
        return Err(EditError::SeveralOperations { id, operation: name.to_owned(), count: found.len() });
    }
    Ok(found.first().copied())
}
