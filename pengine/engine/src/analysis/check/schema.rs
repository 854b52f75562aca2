//! Finds what a cluster that validates its configuration refuses: missing attributes, values of the wrong type, and elements that are
//! incomplete or there twice.

use roxmltree::Node;

use super::Code;
use super::collector::{FindingCollector, defines_id};
use crate::base::spelling::{nearest, suggestion};
use crate::cib::edit::is_id;

/// The type of an attribute's value.
#[derive(Debug, Clone, Copy)]
enum Type {
    Switch,
    Score,
    /// A whole number that is at least this one.
    From(u64),
    /// One of these words.
    Word(&'static str),
}

const ROLE: Type = Type::Word("Stopped Started Unpromoted Promoted Slave Master");
const ACTION: Type = Type::Word("start promote demote stop");

/// Elements, their attributes, and the type of these.
const TYPES: &[(&str, &str, Type)] = &[
    ("primitive template", "class", Type::Word("ocf lsb systemd service stonith heartbeat upstart nagios")),
    ("meta_attributes instance_attributes utilization cluster_property_set node", "score", Type::Score),
    ("rsc_location rsc_colocation rsc_order resource_set rule", "score", Type::Score),
    ("rsc_location rsc_colocation rsc_ticket resource_set op", "role rsc-role with-rsc-role", ROLE),
    ("rsc_order resource_set", "first-action then-action action", ACTION),
    ("rsc_order resource_set", "kind", Type::Word("Mandatory Optional Serialize")),
    ("rsc_order resource_set op network", "symmetrical require-all sequential enabled record-pending add-host", Type::Switch),
    ("resource_set", "ordering", Type::Word("group listed")),
    ("rsc_location", "resource-discovery", Type::Word("always never exclusive")),
    ("rsc_ticket", "loss-policy", Type::Word("stop demote fence freeze")),
    ("op", "on-fail", Type::Word("ignore block stop restart standby fence demote restart-container")),
    ("rule", "boolean-op", Type::Word("and or")),
    ("expression", "operation", Type::Word("lt gt lte gte eq ne defined not_defined")),
    ("expression", "type", Type::Word("string integer number version")),
    ("expression", "value-source", Type::Word("literal param meta")),
    ("date_expression", "operation", Type::Word("in_range gt lt date_spec")),
    ("node", "type", Type::Word("member remote ping normal")),
    ("fencing-level", "index", Type::From(1)),
    ("docker podman rkt", "replicas replicas-per-host promoted-max masters", Type::From(0)),
    ("network port-mapping", "control-port host-netmask port internal-port", Type::From(0)),
    ("acl_permission", "kind", Type::Word("read write deny")),
];

/// Elements, and what they need unless they refer to another one. Of the alternatives between `|` they need exactly one. `<name>`
/// stands for at least one such child.
const NEEDS: &[(&str, &[&str])] = &[
    ("primitive", &["id", "class type | template"]),
    ("template", &["id", "class", "type"]),
    ("group", &["id", "<primitive>"]),
    ("clone master", &["id", "<primitive> | <group>"]),
    ("bundle", &["id", "<docker> | <podman> | <rkt>"]),
    ("docker podman rkt", &["image"]),
    ("port-mapping", &["id", "port | range"]),
    ("storage-mapping", &["id", "target-dir", "source-dir | source-dir-root"]),
    ("meta_attributes instance_attributes utilization cluster_property_set rule date_spec duration rsc_expression", &["id"]),
    ("resource_ref obj_ref role acl_role acl_target acl_group", &["id"]),
    ("nvpair op_expression", &["id", "name"]),
    ("op", &["id", "name", "interval"]),
    ("node", &["id", "uname"]),
    ("rsc_location", &["id", "rsc | rsc-pattern | <resource_set>", "node score | <rule>"]),
    ("rsc_colocation", &["id", "rsc with-rsc | <resource_set>"]),
    ("rsc_order", &["id", "first then | <resource_set>"]),
    ("rsc_ticket", &["id", "ticket", "rsc | <resource_set>"]),
    ("resource_set", &["id", "<resource_ref>"]),
    ("expression", &["id", "attribute", "operation"]),
    ("date_expression", &["id", "operation"]),
    ("fencing-level", &["id", "index", "devices", "target | target-pattern | target-attribute target-value"]),
    ("tag", &["id", "<obj_ref>"]),
    ("alert", &["id", "path"]),
    ("recipient", &["id", "value"]),
    ("acl_permission", &["id", "kind", "xpath | reference | object-type"]),
];

/// Elements, and the children of which they can have only one each.
const SINGLES: &[(&str, &str)] = &[
    ("configuration", "crm_config nodes resources constraints rsc_defaults op_defaults fencing-topology acls tags alerts"),
    ("primitive template", "operations"),
    ("clone master bundle", "primitive group docker podman rkt network storage"),
    ("meta_attributes instance_attributes utilization cluster_property_set", "rule"),
    ("date_expression", "date_spec duration"),
];

fn has_word(words: &str, word: &str) -> bool {
    words.split_ascii_whitespace().any(|known| known == word)
}

/// This comes after the other checks, and skips what they have called an error.
pub(super) fn check(collector: &mut FindingCollector<'_>) {
    if !collector.follows_modern_schema() {
        return;
    }
    let known = collector.places_of_errors();
    for element in collector.configuration() {
        let name = element.tag_name().name();
        let mut found = wrong_values(element);
        if !element.has_attribute("id-ref") {
            let needs = NEEDS.iter().filter(|(elements, _)| has_word(elements, name)).flat_map(|(_, needs)| *needs);
            found.extend(needs.filter_map(|need| unmet(element, need)).chain(other_mistake(element)).map(|text| ("", text)));
        }
        for (attribute, message) in found {
            if !known.contains(&collector.value_place(element, attribute).span.start) {
                collector.note(Code::InvalidValue, element, attribute, message);
            }
        }
        check_children(collector, element);
    }
}

/// The attributes with wrong values, each with a message.
fn wrong_values<'d>(element: Node<'d, 'd>) -> Vec<(&'d str, String)> {
    let rows: Vec<_> = TYPES.iter().filter(|(elements, ..)| has_word(elements, element.tag_name().name())).collect();
    let wrong = |attribute: roxmltree::Attribute<'d, 'd>| {
        let (name, text) = (attribute.name(), attribute.value());
        let hint = match name {
            "id" if defines_id(element) && !is_id(text) => {
                "begin with a letter, and use letters, digits, '.', '-' and '_'".to_owned()
            }
            _ => rows.iter().find(|(_, names, _)| has_word(names, name))?.2.hint(text.trim())?,
        };
        Some((name, format!("'{text}' is not a valid value for {name}; {hint}")))
    };
    element.attributes().filter_map(wrong).collect()
}

impl Type {
    /// What to write in place of a wrong value. None for a right one.
    fn hint(self, text: &str) -> Option<String> {
        let digits = text.strip_prefix(['+', '-']).unwrap_or(text);
        match self {
            Self::Switch => (!has_word("true false 1 0", text)).then(|| "write true or false".to_owned()),
            Self::Score if digits == "INFINITY" || !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit()) => None,
            Self::Score => Some("write a whole number, INFINITY or -INFINITY".to_owned()),
            Self::From(least) => {
                (!text.parse().is_ok_and(|number: u64| number >= least)).then(|| format!("write a whole number from {least}"))
            }
            Self::Word(words) if has_word(words, text) => None,
            Self::Word(words) => Some(match nearest(text, words.split(' ')) {
                Some(meant) => suggestion(Some(meant)).trim_start_matches("; ").to_owned(),
                None => format!("use one of {}", words.replace(' ', ", ")),
            }),
        }
    }
}

/// Says what is wrong if an element doesn't meet a need.
fn unmet(element: Node<'_, '_>, need: &str) -> Option<String> {
    let has = |part: &str| match part.strip_prefix('<') {
        Some(child) => element.children().any(|known| known.has_tag_name(child.trim_end_matches('>'))),
        None => element.has_attribute(part),
    };
    let mut begun = need.split(" | ").filter(|parts| parts.split(' ').any(has));
    let name = element.tag_name().name();
    match (begun.next(), begun.next()) {
        (None, _) => {
            Some(format!("<{name}> needs {}", need.replace(" | ", ",or,").replace(' ', " and ").replace(",or,", ", or ")))
        }
        (Some(parts), None) => parts.split(' ').find(|part| !has(part)).map(|part| format!("<{name}> needs {part}")),
        (Some(one), Some(other)) => {
            let [one, other] = [one, other].map(|parts| parts.split(' ').find(|part| has(part)).unwrap_or_default());
            Some(format!("<{name}> can't have both {one} and {other}"))
        }
    }
}

/// Needs that depend on a value, or on the element's place.
fn other_mistake(element: Node<'_, '_>) -> Option<String> {
    let is_in = |parent| element.parent().is_some_and(|around| around.has_tag_name(parent));
    match (element.tag_name().name(), element.attribute("class").or(element.attribute("operation"))) {
        ("primitive" | "template", Some("ocf")) => unmet(element, "provider"),
        ("primitive" | "template", _) if element.has_attribute("provider") => {
            Some("only the class ocf has a provider".to_owned())
        }
        ("rsc_order", _) if element.has_attribute("kind") && element.has_attribute("score") => unmet(element, "kind | score"),
        ("rule", _) if !element.children().any(|child| child.is_element()) => Some("<rule> needs an expression".to_owned()),
        ("rule", _) if is_in("rsc_location") => unmet(element, "score | score-attribute"),
        ("date_expression", Some("gt")) => unmet(element, "start"),
        ("date_expression", Some("lt")) => unmet(element, "end"),
        ("date_expression", Some("date_spec")) => unmet(element, "<date_spec>"),
        ("date_expression", Some("in_range")) if !element.has_attribute("end") => unmet(element, "start"),
        _ => None,
    }
}

fn check_children<'d>(collector: &mut FindingCollector<'d>, element: Node<'d, 'd>) {
    let name = element.tag_name().name();
    let singles = SINGLES.iter().filter(|(elements, _)| has_word(elements, name)).flat_map(|(_, children)| children.split(' '));
    for second in singles.filter_map(|single| element.children().filter(|child| child.has_tag_name(single)).nth(1)) {
        let message = format!("<{name}> can contain only one <{}>", second.tag_name().name());
        collector.note(Code::MisplacedElement, second, "", message);
    }
    let text =
        element.children().filter(Node::is_text).filter_map(|child| child.text()).map(str::trim).find(|text| !text.is_empty());
    if text.is_some() && name != "description" {
        collector.note(
            Code::MisplacedElement,
            element,
            "",
            format!("<{name}> can't contain text; values belong into attributes"),
        );
    }
}
