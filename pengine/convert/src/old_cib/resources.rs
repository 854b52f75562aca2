//! Resources of heartbeat 2: their settings move to the meta-attributes.

use super::super::draft::Draft;
use super::super::heartbeat::{FencePlugin, convert_parameters};
use super::super::notes::Advice;
use super::super::xml::XmlFile;
use super::normalize::migration_threshold;
use pengine::cib::edit::Sets;
use pengine::cib::{ElementId, ElementRef, HealthWords, Score};
use pengine::crm_language::draft::Pairs;

/// Attributes of resources that are still attributes.
const KEPT: &[&str] = &["id", "class", "provider", "type", "description"];

/// The old names of meta-attributes. They stood among the parameters, too.
const META: &[&str] = &[
    "allow_migrate",
    "clone_max",
    "clone_node_max",
    "collocated",
    "globally_unique",
    "interleave",
    "is_managed",
    "master_max",
    "master_node_max",
    "migration_threshold",
    "multiple_active",
    "notify",
    "ordered",
    "priority",
    "resource_failure_stickiness",
    "resource_stickiness",
    "target_role",
];

/// Names that are likely parameters of an agent. Among the parameters of a primitive they stay there.
const AMBIGUOUS: &[&str] = &["notify", "ordered", "priority", "interleave"];

/// Changes a resource. `stickiness` is that of resources without their own.
pub(super) fn normalize_resource(file: &mut XmlFile<'_>, id: ElementId, stickiness: Score, draft: &mut Draft<'_>) {
    if file.tree.get(id).name() == "master_slave" {
        file.tree.rename(id, "master");
    }
    let resource = file.tree.get(id);
    let is_primitive = resource.name() == "primitive";
    let attributes = resource.attributes().filter(|(name, _)| !KEPT.contains(name));
    let mut meta: Pairs = attributes.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    meta.iter().for_each(|(name, _)| file.tree.unset(id, name));

    for set in sets(file, id, "instance_attributes").into_iter().chain(sets(file, id, "meta_attributes")) {
        let is_meta_set = file.tree.get(set).name() == "meta_attributes";
        let pairs: Vec<ElementId> = file.tree.get(set).children_named("nvpair").map(ElementRef::element_id).collect();
        for pair in pairs {
            let (name, value) = name_and_value(file.tree.get(pair));
            let old_name = name.replace('-', "_");
            let is_meta = META.contains(&old_name.as_str()) && !(is_primitive && AMBIGUOUS.contains(&old_name.as_str()));
            if is_meta_set || is_meta {
                meta.push((name, value));
                file.tree.remove(pair);
            }
        }
        if file.tree.get(set).children().next().is_none() {
            file.tree.remove(set);
        }
    }
    add_meta(file, id, &meta, stickiness, draft);
    if is_primitive {
        normalize_agent(file, id, draft);
    }
}

/// Gives a resource its meta-attributes, with their new names and values.
fn add_meta(file: &mut XmlFile<'_>, id: ElementId, old: &Pairs, stickiness: Score, draft: &mut Draft<'_>) {
    let mut new = Pairs::new();
    let is_group = file.tree.get(id).name() == "group";
    let score = |wanted: &str| {
        let (_, value) = old.iter().find(|(name, _)| name.replace('-', "_") == wanted)?;
        Score::parse(value, HealthWords::default())
    };
    for (name, value) in old {
        let old_name = name.replace('-', "_");
        // Groups are ordered and run on one node anyway.
        let is_usual = matches!(old_name.as_str(), "ordered" | "collocated") && value == "true" && is_group;
        if value.trim_start_matches('#') == "default" || is_usual {
            continue;
        }
        if !META.contains(&old_name.as_str()) {
            draft.note(file.name, file.line(id), Advice::UnknownMeta { name: name.clone() });
            continue;
        }
        new.push(match old_name.as_str() {
            "resource_failure_stickiness" => {
                let stickiness = score("resource_stickiness").unwrap_or(stickiness);
                let threshold = score(&old_name).and_then(|each| migration_threshold(stickiness, each));
                let Some(threshold) = threshold else { continue };
                ("migration-threshold".to_owned(), threshold.to_string())
            }
            "target_role" => ("target-role".to_owned(), role(value)),
            "master_max" => ("promoted-max".to_owned(), value.clone()),
            "master_node_max" => ("promoted-node-max".to_owned(), value.clone()),
            _ => (old_name.replace('_', "-"), value.clone()),
        });
    }
    if new.is_empty() {
        return;
    }
    Sets::of(&mut file.tree, id, "meta_attributes").add(&new);
}

/// Notes agents that need a replacement. Fence plugins with a known one are replaced.
fn normalize_agent(file: &mut XmlFile<'_>, id: ElementId, draft: &mut Draft<'_>) {
    let resource = file.tree.get(id);
    let agent = resource.attr("type").unwrap_or_default().to_owned();
    let line = file.line(id);
    if resource.attr("class") != Some("ocf") {
        file.tree.unset(id, "provider");
    } else if agent == "drbd" {
        // DRBD brings its agent itself today.
        file.tree.set(id, "provider", "linbit");
    }
    match file.tree.get(id).attr("class") {
        Some("heartbeat") => draft.note(file.name, line, Advice::HeartbeatScript { name: agent }),
        Some("stonith") => match FencePlugin::find(&agent) {
            None => draft.note(file.name, line, Advice::FencePlugin { plugin: agent }),
            Some(plugin) => {
                file.tree.set(id, "type", plugin.agent);
                let mut converted = Vec::new();
                for set in sets(file, id, "instance_attributes") {
                    let old: Pairs = file.tree.get(set).children_named("nvpair").map(name_and_value).collect();
                    let (new, unknown) = convert_parameters(plugin, &old);
                    for name in unknown {
                        draft.note(file.name, line, Advice::FenceParameter { agent: plugin.agent.to_owned(), name });
                    }
                    file.tree.remove(set);
                    converted.push(new);
                }
                let mut parameters = Sets::of(&mut file.tree, id, "instance_attributes");
                converted.iter().for_each(|pairs| parameters.add(pairs));
            }
        },
        _ => {}
    }
}

/// Gives the attributes of an operation their new names.
pub(super) fn normalize_operation(file: &mut XmlFile<'_>, id: ElementId) {
    for (old, new) in [("start_delay", "start-delay"), ("on_fail", "on-fail"), ("interval_origin", "interval-origin")] {
        file.tree.rename_attribute(id, old, new);
    }
    if file.tree.get(id).attr("disabled") == Some("true") {
        file.tree.set(id, "enabled", "false");
    }
    if let Some(old) = file.tree.get(id).attr("role").map(role) {
        file.tree.set(id, "role", &old);
    }
    // What an operation needs before it runs is an option of the resource today.
    ["disabled", "prereq"].iter().for_each(|name| file.tree.unset(id, name));
}

fn sets(file: &XmlFile<'_>, id: ElementId, name: &str) -> Vec<ElementId> {
    file.tree.get(id).children_named(name).map(ElementRef::element_id).collect()
}

fn name_and_value(pair: ElementRef<'_>) -> (String, String) {
    let text = |name| pair.attr(name).unwrap_or_default().to_owned();
    (text("name"), text("value"))
}

/// Returns today's name of a role.
pub(super) fn role(old: &str) -> String {
    match old.to_ascii_lowercase().as_str() {
        "started" => "Started",
        "stopped" => "Stopped",
        "master" => "Promoted",
        "slave" => "Unpromoted",
        _ => old,
    }
    .to_owned()
}
