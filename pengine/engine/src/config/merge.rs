//! Writes the parts of a builder into a document, which may have some of them already.

use rustc_hash::{FxHashMap, FxHashSet};

use super::constraint::ignored_settings;
use super::dependents;
use super::edit::{Edit, priority_of_member};
use super::error::{Complaint, MistakeKind, excessive_amounts, invalid_id};
use super::part::{Part, Values};
use super::{
    CALLER_DEVICE, ConfigBuilder, ConfigError, Constraint, Fencing, Location, Node, Promotion, Resource, Strategy, attribute,
    promoted,
};
use crate::agent::{AgentClass, AgentName};
use crate::cib::edit::{Sets, is_resource, pairs_named, remove_mentions_of_nodes};
use crate::cib::{Cib, EditableCib, ElementId, ElementRef, Score, parse_bool, parse_interval_ms, xml_id};
use crate::crm_language;

/// The meta-attributes that commands set on a running cluster. An update must not start what somebody has stopped.
const SWITCHES: [&str; 3] = ["target-role", "is-managed", "maintenance"];
/// An instance needs a score to be promoted. A dependent that can't run on its node lowers that only to 1, so it must be well above.
const PROMOTION_BONUS: i32 = 1000;

impl ConfigBuilder {
    pub(super) fn merged_into(&self, mut cib: EditableCib) -> Result<Cib, ConfigError> {
        ConfigError::if_any(self.problems())?;
        self.remove_from(&mut cib)?;
        self.write_options(&mut cib);
        ConfigError::if_any(self.unusable_fencing(&cib))?;
        self.write_nodes(&mut cib);
        self.write_resources(&mut cib);
        ConfigError::if_any(self.priorities_of_members(&cib))?;
        self.write_constraints(&mut cib);
        ConfigError::if_any(self.attributes_with_clones(&cib))?;
        if !self.levels.is_empty() {
            replace_by_id(&mut cib, "fencing-topology", &self.levels);
        }
        let has_device = resources(&cib).any(|resource| resource.attr("class") == Some("stonith"));
        if self.fencing == Some(Fencing::ByDevices) && !has_device {
            return Err(ConfigError::of(
                MistakeKind::NoFencing,
                ["Fencing::ByDevices needs a resource whose agent has the class stonith"],
            ));
        }
        let mut cib = cib.into_cib();
        ConfigError::if_any(self.edits.iter().flat_map(|edit| edit.make(&mut cib)))?;
        Ok(cib)
    }

    fn problems(&self) -> Vec<Complaint> {
        let mut problems: Vec<Complaint> = self.resources.iter().flat_map(Resource::problems).collect();
        let mut names = FxHashSet::default();
        for Node { name, capacities, .. } in &self.nodes {
            if name.is_empty() || name.contains(|letter: char| letter.is_whitespace() || letter.is_control()) {
                problems
                    .push(MistakeKind::InvalidId.about(name, format!("'{name}' can't be the name of a node: write one word")));
            } else if !names.insert(name.to_ascii_lowercase()) {
                problems.push(MistakeKind::Duplicate.about(name, format!("the node '{name}' appears twice")));
            }
            problems.extend(excessive_amounts(name, &capacities.0));
        }
        problems.extend(self.constraints.iter().flat_map(ignored_settings));
        let mut ids = FxHashSet::default();
        for id in self.constraints.iter().map(Part::id) {
            problems.extend(invalid_id(id));
            if !ids.insert(id) {
                let text = format!("the constraint '{id}' appears twice; if you need both, give one of them an id");
                problems.push(MistakeKind::Duplicate.about(id, text));
            }
        }
        problems
    }

    fn remove_from(&self, cib: &mut EditableCib) -> Result<(), ConfigError> {
        let mut ids = self.removed.clone();
        let named: FxHashSet<&str> = self.removed.iter().map(String::as_str).collect();
        let collectives = resources(cib).filter(|resource| resource.id().is_some_and(|id| named.contains(id)));
        let members = collectives.flat_map(|resource| resource.descendants().skip(1)).filter(|part| is_resource(part.name()));
        ids.extend(members.filter_map(ElementRef::id).map(str::to_owned));
        let has_caller = resources(cib).any(|resource| resource.id() == Some(CALLER_DEVICE));
        ids.extend(
            (has_caller && self.fencing.is_some_and(|fencing| fencing != Fencing::ByCaller)).then(|| CALLER_DEVICE.to_owned()),
        );
        let nodes: FxHashSet<String> = children(cib, "nodes").filter_map(|node| node.attr("uname")).map(str::to_owned).collect();
        if ids.is_empty() {
            return Ok(());
        }
        let before = cib.clone();
        let gone = crm_language::remove(cib, &ids).map_err(|error| ConfigError::of(MistakeKind::Unknown, [error]))?;
        let parts = self.resources.iter().map(|resource| resource.id.as_str()).chain(self.constraints.iter().map(Part::id));
        let redefined = parts.chain(named.iter().copied()).collect();
        ConfigError::if_any(dependents::problems(&before, &gone.iter().map(String::as_str).collect(), &redefined))?;
        remove_mentions_of_nodes(cib, |node| named.contains(node) && nodes.contains(node));
        Ok(())
    }

    fn write_options(&self, cib: &mut EditableCib) {
        let mut options = self.options.clone();
        let section = cib.section_mut("crm_config");
        let has_strategy = pairs_named(cib.element(section), "cluster_property_set", "placement-strategy").next().is_some();
        // The default strategy ignores capacities.
        let has_needs = self.resources.iter().any(Resource::has_needs) || self.edits.iter().any(Edit::is_of_need);
        if has_needs && !has_strategy && options.get("placement-strategy").is_none() {
            options.set("placement-strategy", Strategy::Balanced.as_str());
        }
        options.write(Sets::of(cib.tree_mut(), section, "cluster_property_set"));
        for (name, values) in [("rsc_defaults", &self.resource_defaults), ("op_defaults", &self.operation_defaults)] {
            if !values.0.is_empty() {
                let section = cib.section_mut(name);
                values.write(Sets::of(cib.tree_mut(), section, "meta_attributes").with_new_id(&format!("{name}-options")));
            }
        }
    }

    /// The settings that rely on a fencing which can't happen.
    fn unusable_fencing(&self, cib: &EditableCib) -> Vec<Complaint> {
        let mut problems = Vec::new();
        if self.options.get("fencing-timeout").and_then(parse_interval_ms) == Some(0) {
            let text = "no fencing can succeed with a timeout of 0: give it the time that your slowest device needs";
            problems.push(MistakeKind::NoFencing.about("fencing-timeout", text.to_owned()));
        }
        let switch = cib.section("crm_config").and_then(|all| pairs_named(all, "cluster_property_set", "fencing-enabled").next());
        if switch.and_then(|pair| parse_bool(pair.attr("value")?)) == Some(false) {
            for Resource { id, .. } in self.resources.iter().filter(|resource| resource.fences_on_failure()) {
                problems.push(MistakeKind::Inconsistent.about(id, format!("'{id}' has OnFail::Fence, but fencing is off")));
            }
        }
        problems
    }

    fn write_nodes(&self, cib: &mut EditableCib) {
        let known = children(cib, "nodes").filter_map(|node| Some((node.attr("uname")?.to_ascii_lowercase(), node.element_id())));
        let (known, section): (FxHashMap<String, ElementId>, _) = (known.collect(), cib.section_mut("nodes"));
        let tree = cib.tree_mut();
        for node in &self.nodes {
            // With its name as its id, a node is the same one in each configuration.
            let add = || tree.add_child_with(section, "node", &[("id", &node.name), ("uname", &node.name)]);
            let element = known.get(&node.name.to_ascii_lowercase()).copied().unwrap_or_else(add);
            for (kind, values) in [("instance_attributes", &node.attributes), ("utilization", &node.capacities)] {
                values.write(Sets::of(tree, element, kind).with_new_id(&xml_id(&format!("node-{}-{kind}", node.name))));
            }
        }
    }

    fn write_resources(&self, cib: &mut EditableCib) {
        // An unmanaged device never starts, so it takes no place on a node. It fences all the same.
        let device = Resource::new(CALLER_DEVICE).agent(AgentName::of_class(AgentClass::Stonith, CALLER_DEVICE));
        let device = device.parameter("pcmk_host_check", "none").meta("is-managed", false);
        let mut old: FxHashMap<String, ElementId> =
            resources(cib).filter_map(|resource| Some((resource.id()?.to_owned(), resource.element_id()))).collect();
        let section = cib.section_mut("resources");
        for resource in self.resources.iter().chain((self.fencing == Some(Fencing::ByCaller)).then_some(&device)) {
            let part = resource.part();
            let place = old.get(&resource.id).map(|&element| with_clone(cib.element(element)));
            let parent =
                place.and_then(ElementRef::parent).filter(|_| part.name == "primitive").map_or(section, ElementRef::element_id);
            let place =
                place.filter(|place| place.parent().map(ElementRef::element_id) == Some(parent)).map(ElementRef::element_id);
            let new = part.write(cib.tree_mut(), parent);
            place.into_iter().for_each(|place| cib.tree_mut().move_before(new, place));
            take_over(cib, new, &mut old);
        }
    }

    /// A primitive that replaces the member of a group stays in that group, where a priority of its own has no effect.
    fn priorities_of_members(&self, cib: &EditableCib) -> Vec<Complaint> {
        let with_priority = self.resources.iter().filter(|resource| resource.priorities().next().is_some());
        let ids: FxHashSet<&str> = with_priority.map(|resource| resource.id.as_str()).collect();
        resources(cib)
            .filter(|resource| resource.id().is_some_and(|id| ids.contains(id)))
            .filter_map(priority_of_member)
            .collect()
    }

    /// A colocation with a clone ignores its attribute if it is mandatory, or if it pairs the instances of two clones (COLO-61).
    fn attributes_with_clones(&self, cib: &EditableCib) -> Vec<Complaint> {
        let by_attribute = self.constraints.iter().filter(|part| part.attributes.get("node-attribute").is_some());
        let ids: FxHashSet<&str> = by_attribute.map(Part::id).collect();
        let clones: FxHashSet<&str> =
            children(cib, "resources").filter(|resource| resource.name() == "clone").filter_map(ElementRef::id).collect();
        let mut problems = Vec::new();
        for constraint in children(cib, "constraints") {
            let Some(id) = constraint.id().filter(|id| ids.contains(id)) else { continue };
            let is_clone = |end| constraint.attr(end).is_some_and(|resource| clones.contains(resource));
            let is_mandatory = constraint.attr("score") == Some(&Score::MUST.to_string());
            if is_clone("with-rsc") && constraint.attr("with-rsc-role").is_none() && (is_mandatory || is_clone("rsc")) {
                let text = format!(
                    "the constraint '{id}' has by_attribute, which has no effect between two clones, or with Score::MUST and a clone \
                     to follow: use a location rule on the attribute"
                );
                problems.push(MistakeKind::Inconsistent.about(id, text));
            }
        }
        problems
    }

    fn write_constraints(&self, cib: &mut EditableCib) {
        let id_of_bonus = |resource: &Resource| format!("{}-promotable-anywhere", resource.id);
        let outdated: FxHashSet<String> = self.resources.iter().map(id_of_bonus).collect();
        let outdated = children(cib, "constraints").filter(|constraint| constraint.id().is_some_and(|id| outdated.contains(id)));
        outdated.map(ElementRef::element_id).collect::<Vec<_>>().into_iter().for_each(|bonus| cib.tree_mut().remove(bonus));
        let bonuses = self.resources.iter().filter(|resource| resource.promotion == Some(Promotion::Anywhere)).map(|resource| {
            let everywhere = Location::rule(promoted(&resource.id), attribute("#uname").is_set(), PROMOTION_BONUS);
            Constraint::from(everywhere.id(&id_of_bonus(resource))).0
        });
        let mut constraints: Vec<Part> = bonuses.chain(self.constraints.iter().cloned()).collect();
        let clones = resources(cib).filter_map(|resource| Some((resource.id()?, with_clone(resource).id()?)));
        let clones: FxHashMap<&str, &str> = clones.collect();
        let name_clone = |values: &mut Values, names: &[&str]| {
            for (_, id) in values.0.iter_mut().filter(|(name, _)| names.contains(&name.as_str())) {
                clones.get(id.as_str()).into_iter().for_each(|&clone| clone.clone_into(id));
            }
        };
        for constraint in &mut constraints {
            name_clone(&mut constraint.attributes, &crate::cib::RESOURCE_REFERENCES);
            let members =
                constraint.children.iter_mut().flat_map(|set| &mut set.children).filter(|part| part.name == "resource_ref");
            members.for_each(|member| name_clone(&mut member.attributes, &["id"]));
        }
        replace_by_id(cib, "constraints", &constraints);
    }
}

fn children<'c>(cib: &'c EditableCib, section: &str) -> impl Iterator<Item = ElementRef<'c>> + use<'c> {
    cib.section(section).into_iter().flat_map(ElementRef::children)
}

fn resources(cib: &EditableCib) -> impl Iterator<Item = ElementRef<'_>> {
    children(cib, "resources").flat_map(ElementRef::descendants).filter(|element| is_resource(element.name()))
}

/// The clone of a resource, or else the resource itself.
pub(super) fn with_clone(resource: ElementRef<'_>) -> ElementRef<'_> {
    resource.parent().filter(|parent| matches!(parent.name(), "clone" | "master")).unwrap_or(resource)
}

/// Removes the old resources that a new one replaces, and keeps their switches.
fn take_over(cib: &mut EditableCib, new: ElementId, old: &mut FxHashMap<String, ElementId>) {
    let parts = cib.element(new).descendants().filter(|part| matches!(part.name(), "primitive" | "group"));
    let pairs: Vec<(ElementId, ElementId)> =
        parts.filter_map(|part| Some((part.element_id(), old.remove(part.id()?)?))).collect();
    let mut replaced = Vec::new();
    for (new, old) in pairs {
        let (inner, outer) = (cib.element(old), with_clone(cib.element(old)));
        replaced.push(outer.element_id());
        let value = |owner, name| Some(pairs_named(owner, "meta_attributes", name).next()?.attr("value")?.to_owned());
        let unset = SWITCHES.into_iter().filter(|name| value(cib.element(new), name).is_none());
        let kept = unset.filter_map(|name| Some((name.to_owned(), value(inner, name).or_else(|| value(outer, name))?)));
        let kept = Values(kept.collect());
        kept.write(Sets::of(cib.tree_mut(), new, "meta_attributes"));
    }
    replaced.into_iter().for_each(|old| cib.tree_mut().remove(old));
}

fn replace_by_id(cib: &mut EditableCib, section: &str, parts: &[Part]) {
    let old: FxHashMap<String, ElementId> =
        children(cib, section).filter_map(|element| Some((element.id()?.to_owned(), element.element_id()))).collect();
    let section = cib.section_mut(section);
    let tree = cib.tree_mut();
    for part in parts {
        let new = part.write(tree, section);
        if let Some(&old) = old.get(part.id()) {
            tree.move_before(new, old);
            tree.remove(old);
        }
    }
}
