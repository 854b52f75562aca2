//! Finds elements in places where they can't be, and missing sections.

use roxmltree::Node;

use super::{Code, collector::FindingCollector};

/// The elements that may be inside others, in any schema.
const CHILDREN: &[(&[&str], &str)] = &[
    (&["configuration"], "crm_config nodes resources constraints rsc_defaults op_defaults fencing-topology acls tags alerts"),
    (&["crm_config"], "cluster_property_set"),
    (&["rsc_defaults", "op_defaults"], "meta_attributes"),
    (&["cluster_property_set", "meta_attributes", "instance_attributes", "utilization"], "nvpair rule"),
    (&["nodes"], "node"),
    (&["node"], "instance_attributes utilization"),
    (&["resources"], "primitive group clone master bundle template"),
    (&["primitive", "template"], "meta_attributes instance_attributes utilization operations"),
    (&["group"], "meta_attributes instance_attributes primitive"),
    (&["clone", "master"], "meta_attributes instance_attributes primitive group"),
    (&["bundle"], "meta_attributes instance_attributes docker podman rkt network storage primitive"),
    (&["network"], "port-mapping"),
    (&["storage"], "storage-mapping"),
    (&["operations"], "op"),
    (&["op"], "meta_attributes instance_attributes"),
    (&["constraints"], "rsc_location rsc_colocation rsc_order rsc_ticket"),
    (&["rsc_location"], "rule resource_set lifetime"),
    (&["rsc_colocation", "rsc_order", "rsc_ticket"], "resource_set lifetime"),
    (&["resource_set"], "resource_ref"),
    (&["lifetime"], "rule"),
    (&["rule"], "expression date_expression rsc_expression op_expression rule"),
    (&["date_expression"], "date_spec duration"),
    (&["fencing-topology"], "fencing-level"),
    (&["tags"], "tag"),
    (&["tag"], "obj_ref"),
    (&["alerts"], "alert"),
    (&["alert"], "meta_attributes instance_attributes select recipient"),
    (&["recipient"], "meta_attributes instance_attributes"),
    (&["acls"], "acl_role acl_target acl_group acl_user"),
    (&["acl_role"], "acl_permission read write deny"),
    (&["acl_target", "acl_group"], "role"),
    (&["nvpair", "expression", "rsc_expression", "op_expression", "date_spec", "duration", "resource_ref", "obj_ref"], ""),
    (&["fencing-level", "acl_permission", "role", "port-mapping", "storage-mapping", "docker", "podman", "rkt"], ""),
];

/// The sections that each configuration has.
const SECTIONS: [&str; 4] = ["crm_config", "nodes", "resources", "constraints"];

/// How deeply elements may be nested. Many checks look at all elements around or inside another one, which takes quadratic time.
const MAX_DEPTH: usize = 100;

/// Notes an error if the configuration is nested too deeply to be checked.
pub(super) fn refuses_depth(collector: &mut FindingCollector<'_>) -> bool {
    // The ancestors include the element itself and the document.
    let Some(element) = collector.configuration().find(|element| element.ancestors().nth(MAX_DEPTH + 1).is_some()) else {
        return false;
    };
    let message = format!("elements are nested more than {MAX_DEPTH} levels deep, so nothing else was checked");
    collector.note(Code::MisplacedElement, element, "id", message);
    true
}

pub(super) fn check(collector: &mut FindingCollector<'_>) {
    if collector.follows_no_schema() {
        return;
    }
    for parent in collector.configuration() {
        let Some(allowed) = children_of(parent.tag_name().name()) else { continue };
        for child in parent.children().filter(Node::is_element) {
            if !allowed.clone().any(|name| child.has_tag_name(name)) {
                note_misplaced(collector, parent, child);
            }
        }
    }
    check_sections(collector);
}

fn children_of(element: &str) -> Option<impl Iterator<Item = &'static str> + Clone> {
    let known = CHILDREN.iter().find(|(parents, _)| parents.contains(&element));
    known.map(|(_, children)| children.split_ascii_whitespace())
}

/// The elements that an element may be in.
fn parents_of(element: &str) -> impl Iterator<Item = &'static str> {
    let rows = CHILDREN.iter().filter(move |(_, children)| children.split_ascii_whitespace().any(|child| child == element));
    rows.flat_map(|(parents, _)| parents.iter().copied())
}

fn note_misplaced<'d>(collector: &mut FindingCollector<'d>, parent: Node<'d, 'd>, child: Node<'d, 'd>) {
    let (outer, name) = (parent.tag_name().name(), child.tag_name().name());
    let allowed = || children_of(outer).into_iter().flatten();
    let right_parents: Vec<&str> = parents_of(name).collect();
    // An element between the two may be missing.
    let between = allowed().find(|between| right_parents.contains(between));
    let remedy = match (between, right_parents.first()) {
        (Some(between), _) => format!("; put it into a <{between}>"),
        (None, Some(right)) => format!("; it belongs in <{right}>"),
        (None, None) => collector.suggest(name, allowed()),
    };
    collector.note(Code::MisplacedElement, child, "", format!("<{outer}> can't contain <{name}>, so this is ignored{remedy}"));
}

fn check_sections(collector: &mut FindingCollector<'_>) {
    let root = collector.root();
    let Some(configuration) = root.children().find(|child| child.has_tag_name("configuration")) else {
        collector.note(Code::MissingSection, root, "", "the document has no <configuration>".to_owned());
        return;
    };
    for name in SECTIONS.into_iter().filter(|name| !configuration.children().any(|child| child.has_tag_name(*name))) {
        let message = format!("the configuration has no section <{name}>; add an empty one: <{name}/>");
        collector.note(Code::MissingSection, configuration, "", message);
    }
}
