//! Lists of names and values: meta attributes, capacities, attributes of nodes, and the options and defaults of the cluster.

use pengine::agent::SecretNames;
use pengine::cib::edit::Sets;
use pengine::cib::{
    Accepts, CLONE_ATTRIBUTES, ConfiguredResource, EditableCib, ElementId, ElementRef, FENCE_PARAMETERS, KnownOption,
    META_ATTRIBUTES, OTHER_OPTIONS, SCHEDULER_OPTIONS, UNHEEDED_OPTIONS, parse_interval_ms,
};

use super::Subject;
use super::clone::check_setting;
use super::form::{Extra, Field, Form, Input, Layout, Mistake, Section};
use super::names::{nodes, resource};
use super::values::Values;
use crate::links::{FENCING, OPTIONS, node_path, service_path};

pub(super) const OPTION_SETS: &str = "cluster_property_set";
/// The prefix of the field for a pair.
pub(super) const VALUE: &str = "value:";
/// How many pairs can be added at once.
const NEW_ROWS: usize = 2;
/// The cluster sets these options itself.
const OWN_OPTIONS: [&str; 3] = ["dc-version", "cluster-infrastructure", "have-watchdog"];

/// What a list is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Purpose {
    Meta,
    Needs,
    Device,
    NodeAttributes,
    Capacities,
    Options,
    Defaults,
}

/// Who has a list.
#[derive(Debug, Clone, Copy)]
enum Owner {
    Element(ElementId),
    /// The configuration may not have it yet.
    Section(&'static str),
}

/// A list of an element.
pub(super) struct Pairs {
    purpose: Purpose,
    owner: Owner,
    /// The id of the resource, or the name of the node.
    name: String,
}

impl Pairs {
    pub(super) fn find(cib: &EditableCib, kind: &str, id: Option<&str>) -> Option<Self> {
        let node = |name| nodes(cib).find(|node| node.attr("uname") == Some(name));
        let of = |element: ElementRef<'_>| Owner::Element(element.element_id());
        let (purpose, owner) = match (kind, id) {
            ("meta", Some(id)) => (Purpose::Meta, of(resource(cib, id)?)),
            ("needs", Some(id)) => (Purpose::Needs, of(resource(cib, id)?)),
            ("device", Some(id)) => {
                (Purpose::Device, of(resource(cib, id).filter(|&at| ConfiguredResource::of(at).is_fence_device())?))
            }
            ("attributes", Some(name)) => (Purpose::NodeAttributes, of(node(name)?)),
            ("capacities", Some(name)) => (Purpose::Capacities, of(node(name)?)),
            ("options", None) => (Purpose::Options, Owner::Section("crm_config")),
            ("defaults", None) => (Purpose::Defaults, Owner::Section("rsc_defaults")),
            _ => return None,
        };
        Some(Self { purpose, owner, name: id.unwrap_or("the cluster").to_owned() })
    }

    /// The name of the elements that have the pairs.
    fn sets(&self) -> &'static str {
        match self.purpose {
            Purpose::Meta | Purpose::Defaults => "meta_attributes",
            Purpose::Needs | Purpose::Capacities => "utilization",
            Purpose::Device | Purpose::NodeAttributes => "instance_attributes",
            Purpose::Options => OPTION_SETS,
        }
    }

    fn owner<'c>(&self, cib: &'c EditableCib) -> Option<ElementRef<'c>> {
        match self.owner {
            Owner::Element(id) => Some(cib.element(id)),
            Owner::Section(name) => cib.section(name),
        }
    }

    fn is_clone(&self, cib: &EditableCib) -> bool {
        self.owner(cib).is_some_and(|owner| matches!(owner.name(), "clone" | "master"))
    }

    /// The names that have a description.
    fn known(&self, cib: &EditableCib) -> Vec<&'static KnownOption> {
        let tables: &[&[KnownOption]] = match self.purpose {
            Purpose::Meta if self.is_clone(cib) => &[CLONE_ATTRIBUTES, META_ATTRIBUTES],
            Purpose::Meta | Purpose::Defaults => &[META_ATTRIBUTES],
            Purpose::Device => &[FENCE_PARAMETERS],
            Purpose::Options => &[SCHEDULER_OPTIONS, OTHER_OPTIONS],
            Purpose::Needs | Purpose::NodeAttributes | Purpose::Capacities => &[],
        };
        tables.iter().copied().flatten().collect()
    }

    /// The pairs that are set. Of several with one name, the form has the first.
    fn present<'c>(&self, cib: &'c EditableCib) -> Vec<(&'c str, ElementRef<'c>)> {
        let sets = self.owner(cib).into_iter().flat_map(|owner| owner.children_named(self.sets()));
        let mut present: Vec<(&str, ElementRef<'_>)> =
            sets.flat_map(|set| set.children_named("nvpair")).filter_map(|pair| Some((pair.attr("name")?, pair))).collect();
        present.sort_by_key(|&(name, _)| name);
        present.dedup_by_key(|&mut (name, _)| name);
        present.retain(|(name, _)| match self.purpose {
            // The page of the device has the parameters of its agent.
            Purpose::Device => name.starts_with("pcmk_"),
            Purpose::Options => !OWN_OPTIONS.contains(name),
            _ => true,
        });
        present
    }

    /// What the list is, what it is good for, and the page that leads to it.
    fn words(&self) -> (&'static str, &'static str, String) {
        let (service, node) = (service_path(&self.name), node_path(&self.name));
        match self.purpose {
            Purpose::Meta => (
                "meta attributes",
                "They say how the cluster treats the resource. Those of its group or clone, and the defaults of the cluster, come before the defaults that you see here.",
                service,
            ),
            Purpose::Needs => (
                "needed capacities",
                "How much the resource needs of what nodes have, such as cpu or memory, in whole numbers. That applies only if the option placement-strategy is not 'default'.",
                service,
            ),
            Purpose::Device => ("fencing settings", "Which nodes the device can fence, and when.", FENCING.to_owned()),
            Purpose::NodeAttributes => ("attributes", "Rules of locations can ask for them, such as site or rack.", node),
            Purpose::Capacities => (
                "capacities",
                "How much the node has, such as cpu or memory, in whole numbers. That applies only if the option placement-strategy is not 'default'.",
                node,
            ),
            Purpose::Options => ("options", "They apply to the whole cluster.", OPTIONS.to_owned()),
            Purpose::Defaults => {
                ("resource defaults", "They apply to each resource that has no value of its own.", OPTIONS.to_owned())
            }
        }
    }
}

/// The field for a name that has a description.
pub(super) fn known_field(field: &str, name: &str, value: Option<&str>, known: &KnownOption) -> Field {
    let default = if known.default.is_empty() { "default".to_owned() } else { format!("default: {}", known.default) };
    let field = match known.accepts {
        Accepts::Boolean => Field::one_of(field, name, value, &default, &["true", "false"]),
        Accepts::Word(words) | Accepts::ExactWord(words) => Field::one_of(field, name, value, &default, words),
        _ => Field::text(field, name, value).placeholder(&default),
    };
    let unheeded = UNHEEDED_OPTIONS.iter().find(|unheeded| unheeded.name == known.name);
    let remark = unheeded.map(|unheeded| format!(". pengined ignores it: {}", unheeded.instead)).unwrap_or_default();
    field.hint(&format!("{}{remark}", known.description))
}

fn is_secret(name: &str) -> bool {
    SecretNames::default().hides(name)
}

fn present_field(name: &str, pair: ElementRef<'_>, known: Option<&KnownOption>) -> Field {
    let (id, value) = (format!("{VALUE}{name}"), pair.attr("value"));
    let field = match known {
        Some(known) => known_field(&id, name, value, known),
        None if is_secret(name) => Field { input: Input::Secret, ..Field::text(&id, name, None) },
        None => Field::text(&id, name, value),
    };
    let has_rule = pair.parent().is_some_and(|set| set.child("rule").is_some());
    if has_rule { field.hint("This value applies only while a rule holds; the text of the configuration has it.") } else { field }
}

impl Subject for Pairs {
    fn form(&self, cib: &EditableCib) -> Form {
        let (known, present) = (self.known(cib), self.present(cib));
        let is_named = |known: &KnownOption, name: &str| known.names().any(|own| own == name);
        let described = |name: &str| known.iter().copied().find(|known| is_named(known, name));
        let set = present.iter().map(|&(name, pair)| vec![present_field(name, pair, described(name))]).collect();
        let unset = known
            .iter()
            .filter(|known| !OWN_OPTIONS.contains(&known.name) && present.iter().all(|(name, _)| !is_named(known, name)));
        let unset = unset.map(|known| vec![known_field(&format!("{VALUE}{}", known.name), known.name, None, known)]).collect();
        let new = (1..=NEW_ROWS)
            .map(|row| vec![Field::text(&format!("name{row}"), "Name", None), Field::text(&format!("new{row}"), "Value", None)]);
        let sections = vec![
            Section::new("Set", set).layout(Layout::Grid).hint("Empty a field, or choose the default, to remove its value."),
            Section::new("Not set", unset).layout(Layout::Grid),
            Section::new("Add others", new.collect()).layout(if known.is_empty() { Layout::Rows } else { Layout::Folded }),
        ];
        let (what, about, back) = self.words();
        let title = format!("{}{} of {}", what[..1].to_uppercase(), &what[1..], self.name);
        let extra = (self.purpose == Purpose::Meta && self.is_clone(cib)).then(|| Extra::Dissolve(self.name.clone()));
        Form { extra, ..Form::new(title, about, back, sections) }
    }

    fn apply(&self, cib: &mut EditableCib, values: &Values) -> Result<String, Mistake> {
        let form = self.form(cib);
        let changed = form.fields().filter(|field| values.is_changed(&field.name));
        let mut changes: Vec<(&str, &str, Option<&str>)> = changed
            .filter_map(|field| Some((field.name.as_str(), field.name.strip_prefix(VALUE)?, values.given(&field.name))))
            .collect();
        for ((name_field, name), (field, value)) in values.numbered("name").zip(values.numbered("new")) {
            match (name, value) {
                ("", "") => {}
                ("", _) => return Err(Mistake::at(name_field, "Give the value a name.")),
                (_, "") => return Err(Mistake::at(field, format!("Give {name} a value."))),
                _ if name.contains(|letter: char| letter.is_whitespace() || letter == '=') => {
                    return Err(Mistake::at(name_field, "A name has no blank and no '='. The value has its own field."));
                }
                _ if changes.iter().any(|&(_, other, _)| other == name) => {
                    return Err(Mistake::at(name_field, format!("{name} can have only one value.")));
                }
                _ => changes.push((field, name, Some(value))),
            }
        }
        let owner = match self.owner {
            Owner::Element(id) => id,
            Owner::Section(name) => cib.section_mut(name),
        };
        let mut told = Vec::new();
        for (field, name, value) in changes {
            if self.sets() == "utilization" && value.is_some_and(|value| value.parse::<u32>().is_err()) {
                return Err(Mistake::at(field, format!("{name} must be a whole number, without a unit.")));
            }
            if self.purpose == Purpose::Meta && self.is_clone(cib) {
                check_setting(self.owner(cib), field, name, value)?;
            }
            let is_time = FENCE_PARAMETERS.iter().any(|known| known.name == name && known.accepts == Accepts::Interval);
            if is_time && let Some(text) = value.filter(|text| parse_interval_ms(text).is_none()) {
                return Err(Mistake::at(field, format!("'{text}' is not a duration. Write one such as 10s.")));
            }
            let sets = Sets::of(cib.tree_mut(), owner, self.sets());
            let mut sets = if self.purpose == Purpose::Defaults { sets.with_new_id("rsc-options") } else { sets };
            sets.set(name, value);
            told.push(match value {
                None => format!("remove {name}"),
                Some(_) if is_secret(name) => name.to_owned(),
                Some(value) => format!("{name}={value}"),
            });
        }
        Ok(format!("Change the {} of {}: {}", self.words().0, self.name, told.join(", ")))
    }
}
