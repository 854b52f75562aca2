//! The elements of a configuration that a remote node may add, change and remove. Each has an exact place, exact attributes and exact
//! children: those that the tools write for agents.

use std::collections::{BTreeMap, BTreeSet};

use pengine::Cib;
use pengine::cib::ElementRef;
use pengine::cib::edit::is_id;

use super::attributes::{check_attribute, check_property, check_utilization, is_plain_value};
use super::sender::Sender;

/// The beginning of the ids of the constraints with which DRBD keeps outdated peers from being promoted.
const DRBD_FENCE: &str = "drbd-fence-by-handler-";
const NEVER: &str = "-INFINITY";

/// Judges the elements of one document.
pub(super) struct Shapes<'a, 'c> {
    sender: &'a Sender<'c>,
    /// The ids that other elements refer to. These may become parameters of any resource, or rights of any user.
    references: BTreeSet<&'a str>,
    /// How many elements have each id.
    ids: BTreeMap<&'a str, usize>,
}

/// Whose values a set has.
#[derive(Clone, Copy)]
enum Set<'t> {
    Properties,
    Attributes { node: &'t str },
    NodeUtilization { node: &'t str },
    Utilization { primitive: &'t str },
}

impl<'a, 'c> Shapes<'a, 'c> {
    /// `versions` are the documents before and after the change.
    pub(super) fn new(sender: &'a Sender<'c>, cib: &'a Cib, versions: [&'a Cib; 2]) -> Self {
        let elements = |cib: &'a Cib| cib.root().children_named("configuration").flat_map(ElementRef::descendants);
        let referring = versions.into_iter().flat_map(elements);
        let references = referring.flat_map(|element| [element.attr("id-ref"), element.attr("reference")]).flatten().collect();
        let mut ids = BTreeMap::new();
        for id in elements(cib).filter_map(ElementRef::id) {
            *ids.entry(id).or_default() += 1;
        }
        Self { sender, references, ids }
    }

    /// Whether an element is open to the sender, with all that is in it.
    pub(super) fn is_open(&self, element: ElementRef<'_>) -> bool {
        match element.name() {
            "nvpair" => self.is_pair(element),
            "cluster_property_set" | "instance_attributes" | "utilization" => self.is_set(element),
            "node" => self.is_remote_entry(element),
            "rsc_location" => is_in_section(element, "constraints") && (self.is_move(element) || self.is_drbd_fence(element)),
            _ => false,
        }
    }

    /// Whether an element has this name, an id of its own, and no attributes but these, with plain values.
    fn has_shape(&self, element: ElementRef<'_>, name: &str, attributes: &[&str]) -> bool {
        let is_free = |id: &str| is_id(id) && self.ids.get(id) == Some(&1) && !self.references.contains(id);
        element.name() == name
            && element.id().is_some_and(is_free)
            && element.attributes().all(|(name, value)| name == "id" || attributes.contains(&name) && is_plain_value(value))
    }

    fn is_leaf(&self, element: ElementRef<'_>, name: &str, attributes: &[&str]) -> bool {
        self.has_shape(element, name, attributes) && element.children().next().is_none()
    }

    /// What a set is for, if only its owner reads it.
    fn kind_of<'t>(&self, set: ElementRef<'t>) -> Option<Set<'t>> {
        let is_shared =
            |part: ElementRef<'_>| part.attr("id-ref").is_some() || part.id().is_some_and(|id| self.references.contains(id));
        // Before a child of another kind, a pair would change how the set is read (CIB-29).
        if is_shared(set) || set.children().any(|child| !matches!(child.name(), "nvpair" | "rule")) {
            return None;
        }
        let owner = set.parent()?;
        Some(match (owner.name(), set.name()) {
            (_, "cluster_property_set") if is_in_section(set, "crm_config") => Set::Properties,
            ("node", "instance_attributes") if is_in_section(owner, "nodes") => Set::Attributes { node: owner.attr("uname")? },
            ("node", "utilization") if is_in_section(owner, "nodes") => Set::NodeUtilization { node: owner.attr("uname")? },
            ("primitive", "utilization") => Set::Utilization { primitive: owner.id()? },
            _ => return None,
        })
    }

    fn may_write_to(&self, set: Set<'_>) -> bool {
        match set {
            Set::Properties | Set::Attributes { .. } => true,
            Set::NodeUtilization { node } => self.sender.is(node),
            Set::Utilization { primitive } => self.sender.may_measure(primitive),
        }
    }

    fn is_pair(&self, pair: ElementRef<'_>) -> bool {
        let (Some(set), Some(name), value) =
            (pair.parent().and_then(|set| self.kind_of(set)), pair.attr("name"), pair.attr("value"))
        else {
            return false;
        };
        let check = || match set {
            Set::Properties => check_property(self.sender, name, value),
            Set::Attributes { node } => check_attribute(self.sender, node, name, value),
            Set::NodeUtilization { .. } | Set::Utilization { .. } => check_utilization(name, value),
        };
        self.is_leaf(pair, "nvpair", &["name", "value"]) && self.may_write_to(set) && check().is_ok()
    }

    fn is_set(&self, set: ElementRef<'_>) -> bool {
        self.kind_of(set).is_some_and(|kind| self.may_write_to(kind))
            && self.has_shape(set, set.name(), &[])
            && set.children().all(|pair| self.is_pair(pair))
    }

    /// A remote node gets its entry with its first permanent attribute. The entry has the same id as the connection.
    fn is_remote_entry(&self, node: ElementRef<'_>) -> bool {
        let is_remote = |name: &str| {
            node.id() == Some(name) && self.sender.context.document.remotes().iter().any(|remote| remote.name == name)
        };
        let has_same_name = |other: &ElementRef<'_>| other.attr("uname") == node.attr("uname") || other.id() == node.id();
        is_in_section(node, "nodes")
            && node.attr("uname").is_some_and(is_remote)
            && node.attr("type") == Some("remote")
            && node.attributes().count() == 3
            && node.parent().is_some_and(|nodes| nodes.children().filter(has_same_name).count() == 1)
            && node.children().all(|set| self.is_set(set))
    }

    /// What `crm_resource --ban` and `--move` write. With a lifetime, a rule takes the place of the node and the score.
    fn is_move(&self, location: ElementRef<'_>) -> bool {
        let (Some(id), Some(resource)) = (location.id(), location.attr("rsc")) else { return false };
        let score = if id.starts_with(&format!("cli-ban-{resource}-on-")) {
            NEVER
        } else if id.starts_with(&format!("cli-prefer-{resource}")) {
            "INFINITY"
        } else {
            return false;
        };
        let is_limit = |rule: ElementRef<'_>| {
            let is_condition = |part: ElementRef<'_>| {
                self.is_leaf(part, "date_expression", &["operation", "end"])
                    || self.is_test(part, "eq") && part.attr("attribute") == Some("#uname")
            };
            self.has_shape(rule, "rule", &["score", "boolean-op", "role"])
                && rule.attr("score") == Some(score)
                && rule.children().all(is_condition)
        };
        let has_shape = match only_child(location) {
            None => {
                self.is_leaf(location, "rsc_location", &["rsc", "role", "node", "score"]) && location.attr("score") == Some(score)
            }
            Some(rule) => self.has_shape(location, "rsc_location", &["rsc", "role"]) && is_limit(rule),
        };
        has_shape && self.sender.runs(resource)
    }

    /// What DRBD's handler `crm-fence-peer` writes: a ban from all nodes but some.
    fn is_drbd_fence(&self, location: ElementRef<'_>) -> bool {
        let is_ban = |rule: ElementRef<'_>| {
            self.has_shape(rule, "rule", &["role", "score"])
                && rule.attr("score") == Some(NEVER)
                && rule.children().all(|test| self.is_test(test, "ne"))
        };
        location.id().is_some_and(|id| id.starts_with(DRBD_FENCE))
            && self.has_shape(location, "rsc_location", &["rsc"])
            && only_child(location).is_some_and(is_ban)
            && location.attr("rsc").is_some_and(|resource| self.sender.runs(resource))
    }

    fn is_test(&self, test: ElementRef<'_>, operation: &str) -> bool {
        self.is_leaf(test, "expression", &["attribute", "operation", "value", "type"])
            && test.attr("operation") == Some(operation)
    }
}

/// Whether an element is a child of the real section with this name.
fn is_in_section(element: ElementRef<'_>, section: &str) -> bool {
    std::iter::successors(element.parent(), |inner| inner.parent()).map(ElementRef::name).eq([section, "configuration", "cib"])
}

fn only_child(element: ElementRef<'_>) -> Option<ElementRef<'_>> {
    element.children().next().filter(|first| first.next_sibling().is_none())
}
