//! Single mistakes that people make in a cluster.

use fastrand::Rng;
use pengine::Cib;
use pengine::cib::{ElementId, ElementRef};
use pengine::search::Solution;
use pengine::simulate::{Injections, TicketChange};

use super::outcome::injected;

pub struct Mutation {
    pub story: String,
    /// A command names the mutated setting if it has all words of one of these lists.
    names: Vec<Vec<String>>,
}

impl Mutation {
    fn new(story: String, names: &[&[&str]]) -> Option<Self> {
        Some(Self { story, names: names.iter().map(|words| words.iter().map(|&word| word.to_owned()).collect()).collect() })
    }

    pub fn is_undone_by(&self, solution: &Solution) -> bool {
        let command = solution.command.as_deref().unwrap_or_default();
        let words: Vec<&str> = command.split([' ', '.', '=', ':', ',']).collect();
        let has = |name: &String| words.contains(&name.as_str());
        self.names.iter().any(|names| names.iter().all(has))
    }
}

const META: [(&str, &str, &str); 8] = [
    ("target-role", "Stopped", "start"),
    ("is-managed", "false", "manage"),
    ("maintenance", "true", "maintenance"),
    ("resource-stickiness", "INFINITY", "resource-stickiness"),
    ("resource-stickiness", "0", "resource-stickiness"),
    ("migration-threshold", "1", "migration-threshold"),
    ("allow-migrate", "false", "allow-migrate"),
    ("priority", "10", "priority"),
];
const CLONE_META: [(&str, &str, &str); 3] =
    [("clone-max", "1", "clone-max"), ("promoted-max", "0", "promoted-max"), ("target-role", "Unpromoted", "start")];
const OPTIONS: [(&str, &str); 5] = [
    ("symmetric-cluster", "false"),
    ("stop-all-resources", "true"),
    ("maintenance-mode", "true"),
    ("placement-strategy", "minimal"),
    ("node-health-strategy", "only-green"),
];

fn pick<'c>(cib: &'c Cib, rng: &mut Rng, is_meant: impl Fn(ElementRef<'_>) -> bool) -> Option<ElementRef<'c>> {
    let all = cib.root().child("configuration")?.descendants().filter(|&at| is_meant(at) && at.id() != Some("power"));
    rng.choice(all.collect::<Vec<_>>())
}

fn place(element: ElementRef<'_>) -> (ElementId, String) {
    (element.element_id(), element.attr("uname").or(element.id()).unwrap().to_owned())
}

/// Replaces a value in the sets of one kind.
fn put(cib: &mut Cib, owner: ElementId, kind: &str, name: &str, value: &str) {
    let sets: Vec<ElementRef<'_>> = cib.element(owner).children_named(kind).collect();
    let old = sets.iter().flat_map(|set| set.children()).find(|pair| pair.attr("name") == Some(name)).map(ElementRef::element_id);
    let (set, tree) = (sets.first().map(|set| set.element_id()), cib.tree_mut());
    match old {
        Some(pair) => tree.set(pair, "value", value),
        None => {
            let set = set.unwrap_or_else(|| tree.add_child_with(owner, kind, &[("id", &format!("new-{name}-set"))]));
            let id = format!("{}-new-{name}", tree.get(set).id().unwrap());
            tree.add_child_with(set, "nvpair", &[("id", &id), ("name", name), ("value", value)]);
        }
    }
}

pub fn with_node_attribute(mut cib: Cib, node: &str, name: &str, value: &str) -> Cib {
    let entry = cib.section("nodes").unwrap().children().find(|at| at.attr("uname") == Some(node)).unwrap().element_id();
    put(&mut cib, entry, "instance_attributes", name, value);
    cib
}

fn with_slip(word: &str, rng: &mut Rng) -> String {
    let mut letters: Vec<char> = word.chars().collect();
    match rng.u8(..3) {
        0 if word.contains('-') => return word.replace('-', "_"),
        1 => drop(letters.remove(rng.usize(1..letters.len()))),
        _ => letters.insert(rng.usize(1..letters.len()), 'e'),
    }
    letters.into_iter().collect()
}

/// Makes one mistake. None if the cluster has nothing for the chosen kind.
pub fn mutate(cib: &mut Cib, rng: &mut Rng) -> Option<Mutation> {
    match rng.u8(..5) {
        0 => new_value(cib, rng),
        1 => spoilt_pair(cib, rng),
        2 => spoilt_constraint(cib, rng),
        3 => new_constraint(cib, rng),
        _ => new_state(cib, rng),
    }
}

fn new_value(cib: &mut Cib, rng: &mut Rng) -> Option<Mutation> {
    if rng.u8(..4) == 0 {
        let ((name, value), options) = (rng.choice(OPTIONS)?, cib.section("crm_config")?.element_id());
        put(cib, options, "cluster_property_set", name, value);
        return Mutation::new(format!("the option {name} is {value}"), &[&[name]]);
    }
    let resource = pick(cib, rng, |at| matches!(at.name(), "primitive" | "group" | "clone"))?;
    let (name, value, command) =
        if resource.name() == "clone" && rng.bool() { rng.choice(CLONE_META)? } else { rng.choice(META)? };
    let (owner, id) = place(resource);
    put(cib, owner, "meta_attributes", name, value);
    Mutation::new(format!("{name} of {id} is {value}"), &[&[&id, name], &[&id, command]])
}

/// Removes a meta-attribute or an option, misspells it, or makes a parameter of it.
fn spoilt_pair(cib: &mut Cib, rng: &mut Rng) -> Option<Mutation> {
    let is_read =
        |at: ElementRef<'_>| at.parent().is_some_and(|set| matches!(set.name(), "meta_attributes" | "cluster_property_set"));
    let pair = pick(cib, rng, is_read)?;
    let owner = pair.parent()?.parent()?;
    let (name, value) = (pair.attr("name")?.to_owned(), pair.attr("value")?.to_owned());
    let (pair, owner, id) = (pair.element_id(), owner.element_id(), owner.id().map(str::to_owned));
    let story = match rng.u8(..3) {
        0 => {
            cib.tree_mut().set(pair, "name", &with_slip(&name, rng));
            "is misspelt"
        }
        1 if id.is_some() => {
            cib.tree_mut().remove(pair);
            put(cib, owner, "instance_attributes", &name, &value);
            "is a parameter"
        }
        _ => {
            cib.tree_mut().remove(pair);
            "is missing"
        }
    };
    let place = id.as_deref().unwrap_or(if name == "placement-strategy" { "property" } else { "rsc_defaults" });
    Mutation::new(format!("{name} of {place} {story}"), &[&[place, &name]])
}

fn spoilt_constraint(cib: &mut Cib, rng: &mut Rng) -> Option<Mutation> {
    let constraint = pick(cib, rng, |at| at.parent().is_some_and(|section| section.name() == "constraints"))?;
    let ((element, id), kind) = (place(constraint), constraint.name().trim_start_matches("rsc_").to_owned());
    let value = |name: &str| constraint.attr(name).map(str::to_owned);
    let (resource, score, node) = (value("rsc").or(value("then"))?, value("score"), value("node"));
    let other_node = place(pick(cib, rng, |at| at.name() == "node")?).1;
    let (name, value) = match rng.u8(..4) {
        0 => ("score", score.map(|score| score.strip_prefix('-').map_or_else(|| format!("-{score}"), str::to_owned))?),
        1 => ("node", node.and(Some(other_node))?),
        2 if resource.len() > 3 => (if kind == "order" { "then" } else { "rsc" }, with_slip(&resource, rng)),
        _ => {
            cib.tree_mut().remove(element);
            // A new constraint may name the member of a group in its place.
            let names: [&[&str]; 3] = [&[&kind, &resource], &[&kind, "files"], &[&kind, "vip"]];
            return Mutation::new(format!("{id} is missing"), &names[..if resource == "site" { 3 } else { 1 }]);
        }
    };
    cib.tree_mut().set(element, name, &value);
    Mutation::new(format!("{name} of {id} is {value}"), &[&[&id]])
}

fn new_constraint(cib: &mut Cib, rng: &mut Rng) -> Option<Mutation> {
    let is_top = |at: ElementRef<'_>| at.parent().is_some_and(|section| section.name() == "resources");
    let [(_, one), (_, other), (_, node)] =
        [place(pick(cib, rng, is_top)?), place(pick(cib, rng, is_top)?), place(pick(cib, rng, |at| at.name() == "node")?)];
    let (score, section) = (rng.choice(["INFINITY", "-INFINITY", "1000"])?, cib.section("constraints")?.element_id());
    let (kind, attribute, target) =
        if rng.bool() || one == other { ("rsc_location", "node", &node) } else { ("rsc_colocation", "with-rsc", &other) };
    cib.tree_mut().add_child_with(section, kind, &[("id", "stray"), ("rsc", &one), (attribute, target), ("score", score)]);
    Mutation::new(format!("a new {kind} has {one}, {target} and {score}"), &[&["stray"]])
}

fn new_state(cib: &mut Cib, rng: &mut Rng) -> Option<Mutation> {
    let (entry, node) = place(pick(cib, rng, |at| at.name() == "node")?);
    let service = place(pick(cib, rng, |at| at.name() == "primitive")?).1;
    let is_online =
        cib.section("status")?.children().any(|state| state.attr("uname") == Some(&node) && state.attr("in_ccm") == Some("true"));
    let mut attribute = |kind, name: &str, value, command| {
        put(cib, entry, kind, name, value);
        Mutation::new(format!("{name} of {node} is {value}"), &[&[&node, command]])
    };
    match rng.u8(..6) {
        0 => attribute("instance_attributes", "standby", "on", "online"),
        1 => attribute("instance_attributes", "maintenance", "true", "maintenance"),
        2 => attribute("instance_attributes", "reach", "0", "reach"),
        3 => attribute("utilization", "cores", "1", "cores"),
        4 if is_online => {
            *cib = injected(
                cib.clone(),
                Injections { operations: vec![format!("{service}_start_0@{node}=1")], ..Injections::default() },
            );
            Mutation::new(format!("the start of {service} has failed on {node}"), &[&["cleanup", &service]])
        }
        _ => {
            *cib = injected(
                cib.clone(),
                Injections { tickets: vec![(TicketChange::Revoke, "here".to_owned())], ..Injections::default() },
            );
            Mutation::new("the ticket is revoked".to_owned(), &[&["grant", "here"]])
        }
    }
}
