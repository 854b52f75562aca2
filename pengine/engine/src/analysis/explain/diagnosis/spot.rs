//! Where the value is that a remedy replaces. The usual commands of `pcs` and `crm` look only in the usual place, and succeed without
//! an effect otherwise.

use crate::cib::edit::pairs_named;
use crate::cib::{Cib, ConfiguredResource, ElementRef, KnownOption};

use super::super::Change;
use super::Measure;
use super::edits::owner_named;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Spot {
    Usual,
    /// In a fence device.
    Device,
    /// In a template, a parent or the defaults, too. So it isn't enough to remove the resource's own value.
    Inherited,
    /// In a bundle, which has its own command to set a value.
    Bundle,
    /// In one of several sets. These are the ids of its pairs.
    Pairs(Vec<String>),
    /// In a node attribute that lasts until the next boot.
    Transient {
        is_permanent_too: bool,
    },
    /// In an option under a name that only the newest Pacemaker knows.
    NewName,
    /// In an element with this name. These are the ids of its pairs, if the value is in some.
    Element {
        name: String,
        pairs: Vec<String>,
    },
}

impl Spot {
    pub(crate) fn of(measure: &Measure, cib: &Cib) -> Self {
        let found = match measure {
            Measure::Change { change: Change::Start { resource } } => of_meta(cib, resource, "target-role", "Started"),
            Measure::Change { change: Change::Manage { resource } } => of_meta(cib, resource, "is-managed", "true"),
            Measure::SetMeta { resource, name, value } => of_meta(cib, resource, name, value),
            Measure::Change { change: Change::LeaveStandby { node } } => of_node(cib, node, "standby"),
            Measure::Change { change: Change::LeaveMaintenance { node } } => of_node(cib, node, "maintenance"),
            Measure::SetDefault { name, .. } => cib.section("rsc_defaults").and_then(|defaults| among_sets(defaults, name)),
            Measure::SetValue { owner, list, name, .. } => owner_named(cib, owner).map(|element| {
                let in_sets = list.set_name().into_iter().flat_map(|kind| pairs_named(element, kind, name));
                let own = element.children_named("nvpair").filter(|pair| pair.attr("name") == Some(name));
                let pairs = in_sets.chain(own).filter_map(ElementRef::id).map(str::to_owned).collect();
                Self::Element { name: element.name().to_owned(), pairs }
            }),
            Measure::SetOption { name, .. } if KnownOption::named(name).is_some_and(|option| option.old_name.is_some()) => {
                let pairs =
                    cib.section("crm_config").and_then(|options| pairs_named(options, "cluster_property_set", name).next());
                pairs.map(|_| Self::NewName)
            }
            _ => None,
        };
        found.unwrap_or(Self::Usual)
    }
}

fn of_meta(cib: &Cib, resource: &str, name: &str, value: &str) -> Option<Spot> {
    let element = cib.resources()?.descendants().find(|at| at.id() == Some(resource))?;
    let configured = ConfiguredResource::of(element);
    let is_inherited = configured.inherited_meta(name).is_some_and(|found| !found.eq_ignore_ascii_case(value));
    let is_device = configured.is_fence_device();
    let bundle = (element.name() == "bundle").then_some(Spot::Bundle);
    among_sets(element, name).or(bundle).or(is_inherited.then_some(Spot::Inherited)).or(is_device.then_some(Spot::Device))
}

fn among_sets(owner: ElementRef<'_>, name: &str) -> Option<Spot> {
    let ids: Vec<String> = pairs_named(owner, "meta_attributes", name).filter_map(ElementRef::id).map(str::to_owned).collect();
    (!ids.is_empty() && owner.children_named("meta_attributes").count() > 1).then_some(Spot::Pairs(ids))
}

fn of_node(cib: &Cib, node: &str, name: &str) -> Option<Spot> {
    let entry = |section| cib.section(section)?.children().find(|at| at.attr("uname") == Some(node));
    let has = |owner: ElementRef<'_>| pairs_named(owner, "instance_attributes", name).next().is_some();
    let is_transient = entry("status")?.children_named("transient_attributes").any(has);
    is_transient.then(|| Spot::Transient { is_permanent_too: entry("nodes").is_some_and(has) })
}
