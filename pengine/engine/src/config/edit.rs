//! Changes of single values, which leave the rest of their resource or node as it is.

use super::ConfigBuilder;
use super::error::{Complaint, MistakeKind, excessive_amounts};
use super::merge::with_clone;
use super::resource::PRIORITY;
use crate::analysis::explain::{ValueList, owner_named, set_value};
use crate::cib::edit::{is_resource, pairs_named};
use crate::cib::{Cib, ElementRef, parse_integer};
use crate::model::{MIN_AVAILABLE, SPREAD_MAX, SPREAD_OVER};

/// The meta-attributes that only a clone reads. An edit may name the resource in the clone.
const OF_REPLICAS: [&str; 4] = ["clone-max", SPREAD_OVER, SPREAD_MAX, MIN_AVAILABLE];

#[derive(Debug, Clone)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub(super) struct Edit {
    pub(super) owner: Owner,
    pub(super) list: ValueList,
    pub(super) name: String,
    pub(super) value: NewValue,
}

#[derive(Debug, Clone)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "snake_case"))]
pub(super) enum Owner {
    Resource(String),
    /// The element with this id, or else the node with this name.
    Any(String),
}

#[derive(Debug, Clone)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize), serde(rename_all = "snake_case"))]
pub(super) enum NewValue {
    Set(String),
    Unset,
    /// The present amount, and so much more.
    Raise(i64),
}

impl Edit {
    pub(super) fn is_of_need(&self) -> bool {
        matches!((&self.owner, self.list), (Owner::Resource(_), ValueList::Utilization))
    }

    /// Makes the change. Returns what is wrong with it.
    pub(super) fn make(&self, cib: &mut Cib) -> Vec<Complaint> {
        let (Owner::Resource(id) | Owner::Any(id)) = &self.owner;
        let what = if matches!(self.owner, Owner::Resource(_)) { "resource" } else { "element or node" };
        let owner = owner_named(cib, id).filter(|owner| matches!(self.owner, Owner::Any(_)) || is_resource(owner.name()));
        let Some(owner) = owner else { return vec![MistakeKind::Unknown.about(id, format!("there is no {what} '{id}'"))] };
        let mut target = id.clone();
        if matches!(self.owner, Owner::Resource(_)) {
            if self.list == ValueList::Utilization && matches!(owner.name(), "group" | "clone") {
                return vec![
                    MistakeKind::Inconsistent.about(id, format!("'{id}' is a {}: give needs to its members", owner.name())),
                ];
            }
            if self.list == ValueList::Meta && self.name == PRIORITY {
                if let Some(complaint) = priority_of_member(owner) {
                    return vec![complaint];
                }
                with_clone(owner).id().unwrap_or(id).clone_into(&mut target);
            }
            if self.list == ValueList::Meta && OF_REPLICAS.contains(&self.name.as_str()) {
                let Some(clone) =
                    owner.ancestry().find(|part| matches!(part.name(), "clone" | "master")).and_then(ElementRef::id)
                else {
                    return vec![
                        MistakeKind::Inconsistent.about(id, format!("'{id}' has no replicas: create it with instances(…)")),
                    ];
                };
                clone.clone_into(&mut target);
            }
        }
        let value = match &self.value {
            NewValue::Set(value) => Some(value.clone()),
            NewValue::Unset => None,
            NewValue::Raise(more) => {
                let present = pairs_named(owner, "utilization", &self.name).find_map(|pair| parse_integer(pair.attr("value")?));
                Some(present.unwrap_or(0).saturating_add(*more).to_string())
            }
        };
        set_value(cib, &target, self.list, &self.name, value.as_deref());
        let amount = value.filter(|_| self.list == ValueList::Utilization).map(|amount| (self.name.clone(), amount));
        excessive_amounts(id, &amount)
    }
}

/// The complaint if a resource that gets a priority is the member of a group.
pub(super) fn priority_of_member(resource: ElementRef<'_>) -> Option<Complaint> {
    let (id, group) = (resource.id()?, resource.parent().filter(|parent| parent.name() == "group")?.id()?);
    let text = format!("'{id}' is a member of '{group}', which is placed as a whole: give the priority to the group");
    Some(MistakeKind::Inconsistent.about(id, text))
}

impl ConfigBuilder {
    /// Sets one [parameter](super::Resource::parameter) of a resource that exists. That restarts the resource.
    pub fn set_parameter(self, resource: &str, name: &str, value: impl ToString) -> Self {
        self.edit(Owner::Resource(resource.to_owned()), ValueList::Parameters, name, NewValue::Set(value.to_string()))
    }

    /// Removes one parameter of a resource that exists. That restarts the resource.
    pub fn unset_parameter(self, resource: &str, name: &str) -> Self {
        self.edit(Owner::Resource(resource.to_owned()), ValueList::Parameters, name, NewValue::Unset)
    }

    /// Sets one [need](super::Resource::needs) of a resource that exists. It goes on running, unless its node has no room for that.
    pub fn set_need(self, resource: &str, name: &str, amount: u32) -> Self {
        self.edit(Owner::Resource(resource.to_owned()), ValueList::Utilization, name, NewValue::Set(amount.to_string()))
    }

    /// Sets the number of [instances](super::Resource::instances) of a resource that has some. Those that stay go on running.
    pub fn set_instances(self, resource: &str, count: u32) -> Self {
        self.set_meta(resource, "clone-max", count)
    }

    /// Sets one [meta-attribute](super::Resource::meta) of a resource that exists.
    pub fn set_meta(self, resource: &str, name: &str, value: impl ToString) -> Self {
        self.edit(Owner::Resource(resource.to_owned()), ValueList::Meta, name, NewValue::Set(value.to_string()))
    }

    pub(super) fn edit(mut self, owner: Owner, list: ValueList, name: &str, value: NewValue) -> Self {
        self.edits.push(Edit { owner, list, name: name.to_owned(), value });
        self
    }
}
