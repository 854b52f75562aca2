//! The same cluster, another spelling: no cause, finding or remedy changes.

use fastrand::Rng;
use pengine::cib::{EditableCib, ElementId, ElementRef};

use super::reading::{commands, list};
use super::subjects::Names;
use super::{Findings, Program, Subject};

#[derive(Debug, Clone, Copy, PartialEq)]
enum Spelling {
    Templates,
    References,
    Defaults,
    OldNames,
    Unrelated,
    Language,
}

pub fn judge(subject: &Subject, chance: &mut Rng, found: &mut Findings) {
    use Spelling::{Defaults, Language, OldNames, References, Templates, Unrelated};
    let Some(resource) = chance.choice(subject.services()) else { return };
    let has_state = subject.elements("node_state").next().is_some();
    // The crm language has no state.
    let spelling = [Templates, References, Defaults, OldNames, Unrelated, Language][chance.usize(..6 - usize::from(has_state))];
    let failure =
        chance.choice(subject.nodes()).filter(|_| !has_state).map(|node| format!("--node-fail {node}")).unwrap_or_default();
    let (program, xml) = (Program::new(), subject.cib.to_xml());
    program.write("first", &xml);
    let mut cib = EditableCib::parse(&xml).unwrap();
    match spelling {
        Templates => use_templates(&mut cib),
        References => use_references(&mut cib),
        Defaults => spell_out_defaults(&mut cib),
        Unrelated => add_unrelated(&mut cib, subject.nodes().first()),
        OldNames | Language => {}
    }
    let other = match spelling {
        OldNames => OLD_NAMES.iter().fold(xml, |xml, (new, old)| xml.replace(new, old)),
        Language => {
            // `show` sorts the resources, and their order decides ties. So the XML gets the same order.
            let text = program.run("pengine configure -x first show").text;
            program.write("first", &pengine::crm_language::parse(&text).unwrap().0.to_xml());
            text
        }
        _ => cib.to_xml(),
    };
    program.write("second", &other);
    let answers = |file: &str| {
        let check = program.json(&format!("pengine check {file}"));
        let codes: Names = list(&check["findings"])
            .iter()
            .filter(|finding| !finding["id"].to_string().contains("other"))
            .map(|finding| finding["code"].to_string())
            .collect();
        let text = program.run(&format!("pengine explain {resource} {file} {failure} --commands-for pengine")).text;
        let text =
            text.replace("stonith-enabled", "fencing-enabled").replace("Master", "Promoted").replace("Slave", "Unpromoted");
        // The outcome of a failure is about the whole cluster. The next paragraph has the causes, which may say where a value is set.
        let text = text.split_once("\n\n").filter(|_| !failure.is_empty()).map_or(&*text, |(_, rest)| rest);
        let causes = text.split("\n\n").next().unwrap().split('(').map(|part| part.rsplit(')').next().unwrap());
        let causes = Vec::from_iter(causes.flat_map(str::split_whitespace)).join(" ");
        (codes, causes, Vec::from_iter(commands(text).into_iter().map(|(command, _)| command)))
    };
    let (said, expected, who) = (answers("second"), answers("first"), format!("2 {spelling:?}"));
    found.compare(&format!("{who} findings"), &said.0, &expected.0);
    // Further resources are load, which decides between nodes that are equally good.
    let nodes = if spelling == Unrelated { subject.nodes() } else { Vec::new() };
    let without_node = |command: String| {
        Vec::from_iter(command.split([' ', '.']).filter(|word| nodes.iter().all(|node| node != word))).join(" ")
    };
    let without_target = |causes: &str| {
        nodes.iter().fold(causes.to_owned(), |causes, node| causes.replace(&format!("will move to {node}."), "will move."))
    };
    found.compare(&format!("{who} causes"), &without_target(&said.1), &without_target(&expected.1));
    let [mut said, mut expected] = [said.2, expected.2].map(|commands| Vec::from_iter(commands.into_iter().map(without_node)));
    // Such a tie also decides which further resources a remedy moves, and those rank it.
    if spelling == Unrelated {
        said.sort();
        expected.sort();
    }
    found.compare(&format!("{who} remedies"), &said, &expected);
}

const OLD_NAMES: [(&str, &str); 3] = [
    ("role=\"Promoted\"", "role=\"Master\""),
    ("role=\"Unpromoted\"", "role=\"Slave\""),
    ("name=\"fencing-enabled\"", "name=\"stonith-enabled\""),
];

/// The primitives that have no template.
fn primitives(cib: &EditableCib) -> Vec<(ElementId, String)> {
    let all = cib.root().descendants().filter(|element| element.name() == "primitive" && element.attr("template").is_none());
    all.map(|primitive| (primitive.element_id(), primitive.id().unwrap().to_owned())).collect()
}

/// Whether a primitive defines a node, which Pacemaker sees only in the primitive itself.
fn is_node(primitive: ElementRef<'_>) -> bool {
    primitive.attr("type") == Some("remote") || primitive.descendants().any(|pair| pair.attr("name") == Some("remote-node"))
}

/// Moves the agent and the contents of each primitive into a template of its own.
fn use_templates(cib: &mut EditableCib) {
    let resources = cib.section_mut("resources");
    for (primitive, id) in primitives(cib) {
        if is_node(cib.element(primitive)) {
            continue;
        }
        let (children, name) =
            (Vec::from_iter(cib.element(primitive).children().map(ElementRef::element_id)), format!("{id}-kind"));
        let tree = cib.tree_mut();
        let template = tree.duplicate(primitive, resources);
        tree.rename(template, "template");
        tree.set(template, "id", &name);
        children.into_iter().for_each(|child| tree.remove(child));
        ["class", "provider", "type"].into_iter().for_each(|attribute| tree.unset(primitive, attribute));
        tree.set(primitive, "template", &name);
    }
}

/// Moves the pairs of each primitive into a template that nothing uses, and refers to them. A whole set would not be found (CIB-42).
fn use_references(cib: &mut EditableCib) {
    let resources = cib.section_mut("resources");
    for (primitive, id) in primitives(cib) {
        let element = cib.element(primitive);
        // A template of a connection would be another remote node.
        if element.attr("type") == Some("remote") {
            continue;
        }
        let pairs = element.children().filter(|_| !is_node(element)).flat_map(|set| set.children_named("nvpair"));
        let pairs = Vec::from_iter(pairs.filter_map(|pair| Some((pair.element_id(), pair.id()?.to_owned()))));
        let store = cib.tree_mut().duplicate(primitive, resources);
        let others = cib.element(store).descendants().filter(|part| !pairs.iter().any(|(_, name)| part.id() == Some(name)));
        let others = Vec::from_iter(others.filter_map(|part| Some((part.element_id(), format!("{}-store", part.id()?)))));
        let tree = cib.tree_mut();
        tree.rename(store, "template");
        tree.set(store, "id", &format!("{id}-store"));
        others.iter().for_each(|(part, name)| tree.set(*part, "id", name));
        for (pair, name) in pairs {
            ["id", "name", "value"].into_iter().for_each(|attribute| tree.unset(pair, attribute));
            tree.set(pair, "id-ref", &name);
        }
    }
}

/// Moves a plain set of resource defaults into each resource at the top, behind its own sets.
fn spell_out_defaults(cib: &mut EditableCib) {
    let Some(defaults) = cib.section("rsc_defaults").filter(|all| all.descendants().all(|part| part.name() != "rule")) else {
        return;
    };
    let pairs = defaults.descendants().filter_map(|pair| Some((pair.attr("name")?.to_owned(), pair.attr("value")?.to_owned())));
    let (pairs, defaults) = (Vec::from_iter(pairs), defaults.element_id());
    let tops = cib.section("resources").unwrap().children().map(|top| (top.element_id(), top.id().unwrap().to_owned()));
    for (top, id) in Vec::from_iter(tops) {
        add_meta(cib, top, &id, pairs.iter().map(|(name, value)| (&**name, &**value)));
    }
    cib.tree_mut().remove(defaults);
}

fn add_meta<'p>(cib: &mut EditableCib, resource: ElementId, id: &str, pairs: impl IntoIterator<Item = (&'p str, &'p str)>) {
    let set = cib.tree_mut().add_child_with(resource, "meta_attributes", &[("id", &format!("{id}-more"))]);
    for (name, value) in pairs {
        cib.tree_mut().add_child_with(set, "nvpair", &[("id", &format!("{id}-more-{name}")), ("name", name), ("value", value)]);
    }
}

/// With their low priority they are placed last, so they decide no tie of the others. They prefer one node, because a remedy that
/// moves them would rightly rank lower.
///
/// The placer breaks ties by the load of all that runs, whatever its priority. So in a cluster with capacities they are stopped.
fn add_unrelated(cib: &mut EditableCib, node: Option<&String>) {
    let has_capacities = cib.root().descendants().any(|element| element.name() == "utilization");
    let [resources, constraints] = ["resources", "constraints"].map(|name| cib.section_mut(name));
    if let Some(node) = node {
        let location = [("id", "other-home"), ("rsc-pattern", "^other"), ("node", node), ("score", "INFINITY")];
        cib.tree_mut().add_child_with(constraints, "rsc_location", &location);
    }
    for id in (0..40).map(|number| format!("other{number}")) {
        let primitive = cib.tree_mut().add_child_with(
            resources,
            "primitive",
            &[("id", &id), ("class", "ocf"), ("provider", "x"), ("type", "other")],
        );
        add_meta(cib, primitive, &id, [("priority", "-1"), ("target-role", if has_capacities { "Stopped" } else { "Started" })]);
    }
}
