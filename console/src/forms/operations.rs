//! The operations of a service: how often it is monitored, and how long its agent may take.

use pengine::cib::{EditableCib, ElementId, ElementRef};

use super::Subject;
use super::form::{Field, Form, Mistake, Section};
use super::names::{self, resource};
use super::values::Values;
use crate::links::service_path;

const NAMES: [&str; 9] =
    ["monitor", "start", "stop", "promote", "demote", "notify", "migrate_to", "migrate_from", "reload-agent"];
const RESPONSES: [&str; 7] = ["restart", "stop", "block", "standby", "fence", "demote", "ignore"];
const ATTRIBUTES: [&str; 5] = ["name", "interval", "timeout", "role", "on-fail"];
const DELETE: &str = "delete";
/// The keys of the rows for new operations. No id can begin so.
const NEW_ROWS: [&str; 2] = ["1", "2"];

/// The operations of this primitive.
pub(super) struct Operations(ElementId);

impl Operations {
    pub(super) fn find(cib: &EditableCib, id: &str) -> Option<Self> {
        resource(cib, id).filter(|found| found.name() == "primitive").map(|found| Self(found.element_id()))
    }

    fn all<'c>(&self, cib: &'c EditableCib) -> impl Iterator<Item = (&'c str, ElementRef<'c>)> {
        let lists = cib.element(self.0).children_named("operations");
        lists.flat_map(|list| list.children_named("op")).filter_map(|operation| Some((operation.id()?, operation)))
    }
}

fn field_name(key: &str, attribute: &str) -> String {
    format!("{attribute}@{key}")
}

fn row(key: &str, operation: Option<ElementRef<'_>>) -> Vec<Field> {
    let [name, interval, timeout, role, response] =
        ATTRIBUTES.map(|attribute| (field_name(key, attribute), operation.and_then(|operation| operation.attr(attribute))));
    let mut fields = vec![
        match operation {
            Some(_) => Field::choice(&name.0, "Operation", name.1, &NAMES.map(|name| (name, name))),
            None => Field::one_of(&name.0, "Operation", None, "none", &NAMES),
        },
        Field::text(&interval.0, "Repeat every", interval.1).placeholder("such as 10s"),
        Field::text(&timeout.0, "Timeout", timeout.1).placeholder("default"),
        Field::one_of(&role.0, "Role", role.1, "any", &["Promoted", "Unpromoted", "Started", "Stopped"]),
        Field::one_of(&response.0, "If it fails", response.1, "default", &RESPONSES),
    ];
    fields.extend(operation.map(|_| Field::check(&field_name(key, DELETE), "Delete")));
    fields
}

impl Subject for Operations {
    fn form(&self, cib: &EditableCib) -> Form {
        let id = cib.element(self.0).id().unwrap_or_default();
        let sections = vec![
            Section::new("Present operations", self.all(cib).map(|(key, operation)| row(key, Some(operation))).collect()),
            Section::new("New operations", NEW_ROWS.map(|key| row(key, None)).into()),
        ];
        let about = "Only a monitor that is repeated notices that a resource has failed. An operation that takes longer than its timeout fails.";
        Form::new(format!("Operations of {id}"), about, service_path(id), sections)
    }

    fn apply(&self, cib: &mut EditableCib, values: &Values) -> Result<String, Mistake> {
        let (owner, mut ids) = (cib.element(self.0).id().unwrap_or_default().to_owned(), names::ids(cib));
        let present = self.all(cib).map(|(key, operation)| (key.to_owned(), Some(operation.element_id())));
        let rows: Vec<(String, Option<ElementId>)> = present.chain(NEW_ROWS.map(|key| (key.to_owned(), None))).collect();
        let mut told = Vec::new();
        for (key, operation) in rows {
            let value = |attribute| values.given(&field_name(&key, attribute));
            let changed: Vec<&str> = ATTRIBUTES.into_iter().filter(|name| values.is_changed(&field_name(&key, name))).collect();
            let (operation, verb) = match (value("name"), operation) {
                (_, Some(operation)) if value(DELETE).is_some() => {
                    told.push(format!("delete {}", cib.element(operation).attr("name").unwrap_or_default()));
                    cib.tree_mut().remove(operation);
                    continue;
                }
                _ if changed.is_empty() => continue,
                (None, _) => {
                    return Err(Mistake::at(&field_name(&key, "name"), "Choose the operation that these values are for."));
                }
                (Some("monitor"), _) if value("interval").is_none() => {
                    return Err(Mistake::at(
                        &field_name(&key, "interval"),
                        "Say how often the monitor is repeated, such as 10s.",
                    ));
                }
                (Some(_), Some(operation)) => (operation, "change"),
                (Some(name), None) => {
                    let list = cib.element(self.0).children_named("operations").find(|list| list.attr("id-ref").is_none());
                    let list = list.map(ElementRef::element_id).unwrap_or_else(|| cib.tree_mut().add_child(self.0, "operations"));
                    let id = ids.take(&format!("{owner}-{name}-{}", value("interval").unwrap_or("0s")));
                    (cib.tree_mut().add_child_with(list, "op", &[("id", &id), ("name", name), ("interval", "0s")]), "add")
                }
            };
            for attribute in changed {
                match value(attribute).or((attribute == "interval").then_some("0s")) {
                    Some(value) => cib.tree_mut().set(operation, attribute, value),
                    None => cib.tree_mut().unset(operation, attribute),
                }
            }
            told.push(format!("{verb} {}", value("name").unwrap_or_default()));
        }
        Ok(format!("Change the operations of {owner}: {}", told.join(", ")))
    }
}
