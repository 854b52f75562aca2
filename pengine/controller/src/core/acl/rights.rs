//! The rights of a user: which elements they may read and change.

use std::collections::HashMap;

use pengine::Cib;
use pengine::cib::{ElementId, ElementRef, parse_bool};

use super::Requester;
use crate::core::ClusterOption;
use crate::rejection::Rejection;
use crate::xpath;

/// What a user may do with an element. If several permissions are for the same element, the greatest right counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Right {
    Read,
    Write,
    Deny,
}

/// The elements that a permission is for.
#[derive(Debug, Clone, PartialEq, Eq)]
enum ElementPlace {
    XPath(String),
    Id(String),
    Kind { name: String, attribute: Option<String> },
}

#[derive(Debug, Clone, PartialEq, Eq)]
struct Permission {
    id: String,
    right: Right,
    place: ElementPlace,
}

/// All permissions of a user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Rights(Vec<Permission>);

/// The rights to the elements of one document. Elements without a right may not even be read.
#[derive(Debug, Default)]
pub(super) struct Table(HashMap<ElementId, Right>);

/// Whether access control lists are enabled in a configuration.
#[must_use]
pub fn are_enabled(cib: &Cib) -> bool {
    // A typing error must not let everybody do everything.
    ClusterOption::EnableAcl.text(cib).is_some_and(|text| parse_bool(text) != Some(false))
}

impl Rights {
    /// Whether no permission gives the right to write.
    pub(super) fn are_read_only(&self) -> bool {
        self.0.iter().all(|permission| permission.right != Right::Write)
    }

    /// The rights of a user. None if the lists don't limit them.
    pub(super) fn of(cib: &Cib, requester: &Requester) -> Result<Option<Self>, Rejection> {
        if requester.is_unlimited() || !are_enabled(cib) {
            return Ok(None);
        }
        let Some(lists) = cib.section("acls") else { return Ok(Some(Self(Vec::new()))) };
        let is_meant = |list: &ElementRef<'_>| {
            let name = list.attr("name").or_else(|| list.id()).unwrap_or_default();
            match list.name() {
                "acl_target" => name == requester.user,
                "acl_group" => requester.groups.iter().any(|group| group == name),
                _ => false,
            }
        };
        let references = lists.children().filter(is_meant).flat_map(|list| list.children_named("role"));
        let mut permissions = Vec::new();
        for reference in references.filter_map(ElementRef::id) {
            let Some(role) = lists.children_named("acl_role").find(|role| role.id() == Some(reference)) else {
                return Err(unusable("role", reference, "there is no such role"));
            };
            for permission in role.children_named("acl_permission") {
                permissions.push(Permission::read(permission)?);
            }
        }
        Ok(Some(Self(permissions)))
    }

    /// The rights to all elements of a document. An element without a permission has the right of its parent.
    pub(super) fn table(&self, cib: &Cib) -> Result<Table, Rejection> {
        let mut named: HashMap<ElementId, Right> = HashMap::new();
        let mut grant = |element: ElementId, right: Right| {
            let present = named.entry(element).or_insert(right);
            *present = right.max(*present);
        };
        for (permission, element) in self.by_xpath(cib)? {
            grant(element, permission.right);
        }
        for element in cib.root().descendants() {
            let is_meant = |permission: &&Permission| permission.place.matches(element);
            self.0.iter().filter(is_meant).for_each(|permission| grant(element.element_id(), permission.right));
        }
        let mut table = Table::default();
        for element in cib.root().descendants() {
            let id = element.element_id();
            let around = || table.0.get(&element.parent()?.element_id()).copied();
            if let Some(right) = named.get(&id).copied().or_else(around) {
                table.0.insert(id, right);
            }
        }
        Ok(table)
    }

    fn by_xpath(&self, cib: &Cib) -> Result<Vec<(&Permission, ElementId)>, Rejection> {
        let with_path = |permission| match permission {
            permission @ &Permission { place: ElementPlace::XPath(ref path), .. } => Some((permission, path.as_str())),
            _ => None,
        };
        let (permissions, paths): (Vec<&Permission>, Vec<&str>) = self.0.iter().filter_map(with_path).unzip();
        if paths.is_empty() {
            return Ok(Vec::new());
        }
        let selected = xpath::select(cib, &paths).map_err(|error| {
            let id = permissions.get(error.expression).map_or("", |permission| permission.id.as_str());
            unusable("permission", id, &error.reason)
        })?;
        let pairs = permissions.into_iter().zip(selected);
        Ok(pairs.flat_map(|(permission, elements)| elements.into_iter().map(move |element| (permission, element))).collect())
    }
}

/// An unusable list may have been meant to keep somebody out, so it keeps everybody out.
fn unusable(what: &str, id: &str, reason: &str) -> Rejection {
    Rejection::UnusableAcl { what: what.to_owned(), id: id.to_owned(), reason: reason.to_owned() }
}

impl Permission {
    fn read(element: ElementRef<'_>) -> Result<Self, Rejection> {
        let id = element.id().unwrap_or_default().to_owned();
        let text = |name: &str| element.attr(name).map(str::to_owned);
        let right = match element.attr("kind") {
            Some("read") => Right::Read,
            Some("write") => Right::Write,
            Some("deny") => Right::Deny,
            _ => return Err(unusable("permission", &id, "its 'kind' must be read, write or deny")),
        };
        let place = match (text("xpath"), text("reference"), text("object-type")) {
            (Some(path), None, None) => ElementPlace::XPath(path),
            (None, Some(reference), None) => ElementPlace::Id(reference),
            (None, None, Some(name)) => ElementPlace::Kind { name, attribute: text("attribute") },
            _ => {
                return Err(unusable(
                    "permission",
                    &id,
                    "it needs exactly one of the attributes xpath, reference and object-type",
                ));
            }
        };
        Ok(Self { id, right, place })
    }
}

impl ElementPlace {
    /// Whether an element is meant. XPath expressions are handled elsewhere.
    fn matches(&self, element: ElementRef<'_>) -> bool {
        match self {
            Self::XPath(_) => false,
            Self::Id(id) => element.id() == Some(id),
            Self::Kind { name, attribute } => {
                element.name() == name && attribute.as_ref().is_none_or(|attribute| element.attr(attribute).is_some())
            }
        }
    }
}

impl Table {
    pub(super) fn may_read(&self, element: ElementId) -> bool {
        matches!(self.0.get(&element), Some(Right::Read | Right::Write))
    }

    pub(super) fn hide(&mut self, element: ElementId) {
        self.0.remove(&element);
    }

    pub(super) fn may_write(&self, element: ElementId) -> bool {
        self.0.get(&element) == Some(&Right::Write)
    }

    /// Whether a user may read an element and everything in it. True if there is no element.
    pub(super) fn reads(&self, element: Option<ElementRef<'_>>) -> bool {
        element.into_iter().flat_map(ElementRef::descendants).all(|element| self.may_read(element.element_id()))
    }

    pub(super) fn reads_all(&self, cib: &Cib) -> bool {
        cib.root().descendants().all(|element| self.may_read(element.element_id()))
    }

    pub(super) fn writes_all(&self, cib: &Cib) -> bool {
        cib.root().descendants().all(|element| self.may_write(element.element_id()))
    }
}
