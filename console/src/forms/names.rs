//! The names that a form offers, and those that it gives.

use pengine::cib::edit::{Ids, is_id, is_resource};
use pengine::cib::{ConfiguredResource, EditableCib, ElementRef};

use super::form::{Field, Mistake};
use super::values::Values;

const NAME: &str = "id";

/// The resources that are in no group, clone or bundle.
pub(super) fn outermost(cib: &EditableCib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.section("resources").into_iter().flat_map(ElementRef::children).filter(|element| is_resource(element.name()))
}

/// The resources that a constraint can name, sorted. It names a clone, not what is in it.
pub(super) fn services(cib: &EditableCib) -> Vec<&str> {
    let members = outermost(cib).filter(|top| top.name() == "group").flat_map(|group| group.children_named("primitive"));
    sorted(outermost(cib).chain(members))
}

pub(super) fn sorted<'c>(elements: impl Iterator<Item = ElementRef<'c>>) -> Vec<&'c str> {
    let mut ids: Vec<&str> = elements.filter_map(ElementRef::id).collect();
    ids.sort_unstable();
    ids
}

/// The resource with an id.
pub(super) fn resource<'c>(cib: &'c EditableCib, id: &str) -> Option<ElementRef<'c>> {
    outermost(cib).flat_map(ElementRef::descendants).find(|element| is_resource(element.name()) && element.id() == Some(id))
}

pub(super) fn nodes(cib: &EditableCib) -> impl Iterator<Item = ElementRef<'_>> {
    cib.section("nodes").into_iter().flat_map(|nodes| nodes.children_named("node"))
}

pub(super) fn node_names(cib: &EditableCib) -> Vec<&str> {
    let mut names: Vec<&str> = nodes(cib).filter_map(|node| node.attr("uname")).collect();
    // A remote node has an entry only if it has attributes.
    let remotes = pengine::record::configured_remotes(cib.root());
    let connections = outermost(cib).filter_map(ElementRef::id).filter(|id| remotes.iter().any(|remote| remote.name == *id));
    let unlisted: Vec<&str> = connections.filter(|id| !names.contains(id)).collect();
    names.extend(unlisted);
    names
}

pub(super) fn devices(cib: &EditableCib) -> Vec<&str> {
    sorted(outermost(cib).flat_map(ElementRef::descendants).filter(|&at| ConfiguredResource::of(at).is_fence_device()))
}

/// The ids that are in use.
pub(super) fn ids(cib: &EditableCib) -> Ids {
    let mut ids = Ids::readable();
    for id in cib.section("configuration").into_iter().flat_map(ElementRef::descendants).filter_map(ElementRef::id) {
        ids.reserve(id);
    }
    ids
}

/// The field for the name of a new element.
pub(super) fn name_field() -> Field {
    Field::text(NAME, "Name", None).placeholder("chosen for you")
}

/// The id of a new element: what the user has typed, or else one like `usual`.
pub(super) fn new_id(ids: &mut Ids, values: &Values, usual: &str) -> Result<String, Mistake> {
    match values.given(NAME) {
        None => Ok(ids.take(usual)),
        Some(id) if !is_id(id) => Err(Mistake::at(
            NAME,
            format!("'{id}' can't be a name. It has letters, digits and the characters - _ . and begins with a letter."),
        )),
        Some(id) if ids.reserve(id) => Ok(id.to_owned()),
        Some(id) => Err(Mistake::at(NAME, format!("There is '{id}' already. Choose another name."))),
    }
}
