//! Turns commands into the elements that the writer takes.

use super::{Command, Member, Operation, Pairs, Place, Primitive, Rule, Test};
use crate::cib::edit::Sets;
use crate::cib::{ElementId, Score, Tree};
use crate::crm_language::command::CommandKind;
use crate::crm_language::load::usual_id;
use crate::crm_language::write::{draft_command, draft_operation, xml_command};

/// The element of one command.
struct Element {
    kind: CommandKind,
    tree: Tree,
    top: ElementId,
}

impl Command {
    /// The command as text, with a line for each of its parts.
    #[must_use]
    pub fn to_text(&self) -> String {
        let element = match self {
            Self::Primitive(primitive) => return primitive.to_text(),
            Self::Xml(text) => return text.clone(),
            Self::Node(name) => Element::new(CommandKind::Node, name).with("uname", Some(name)),
            Self::Group { id, members, meta } => container(CommandKind::Group, id, members, meta),
            Self::Clone { id, resource, meta } => container(CommandKind::Clone, id, std::slice::from_ref(resource), meta),
            Self::Location { id, resource, role, place } => {
                Element::new(CommandKind::Location, id).with("rsc", Some(resource)).with("role", *role).with_place(place)
            }
            Self::Colocation { id, score, resource, with } => Element::new(CommandKind::Colocation, id)
                .with("score", Some(&score.to_string()))
                .with_member("rsc", "rsc-role", resource)
                .with_member("with-rsc", "with-rsc-role", with),
            Self::Order { id, score, first, then, is_symmetrical } => Element::new(CommandKind::Order, id)
                .with("kind", score.map(|score| if score == Score::ZERO { "Optional" } else { "Mandatory" }))
                .with_member("first", "first-action", first)
                .with_member("then", "then-action", then)
                .with("symmetrical", (!is_symmetrical).then_some("false")),
            Self::FencingTopology(targets) => topology(targets),
            Self::Property(pairs) => options(CommandKind::Property, pairs),
            Self::RscDefaults(pairs) => options(CommandKind::ResourceDefaults, pairs),
            Self::OpDefaults(pairs) => options(CommandKind::OperationDefaults, pairs),
        };
        element.to_text()
    }
}

impl Primitive {
    /// The command as text. It is XML if the language has no words for a name or a value.
    #[must_use]
    pub fn to_text(&self) -> String {
        let is_xml = !self.parameters.iter().chain(&self.meta).all(|(name, value)| can_be_said(name, value));
        let (class, provider, name) = match self.agent.splitn(3, ':').collect::<Vec<_>>()[..] {
            [class, provider, name] => (Some(class), Some(provider), name),
            [class, name] => (Some(class), None, name),
            // XML has no short forms.
            _ => (is_xml.then_some("ocf"), is_xml.then_some("heartbeat"), self.agent.as_str()),
        };
        let mut element = Element::new(CommandKind::Primitive, &self.id)
            .with("class", class)
            .with("provider", provider)
            .with("type", Some(name))
            .with_set("instance_attributes", &self.parameters)
            .with_set("meta_attributes", &self.meta);
        if !self.operations.is_empty() {
            let operations = element.tree.add_child(element.top, "operations");
            for operation in &self.operations {
                let added = operation.add_to(&mut element.tree, operations);
                if is_xml && element.tree.get(added).attr("interval").is_none() {
                    element.tree.set(added, "interval", "0s");
                }
            }
        }
        if is_xml { xml_command(element.tree.get(element.top)) } else { element.to_text() }
    }
}

/// Quotation marks don't protect line ends, nor the signs that make a name an id or a reference (LANG-21).
fn can_be_said(name: &str, value: &str) -> bool {
    let is_name = !name.is_empty() && !name.starts_with(['$', '@']) && !name.contains('=');
    is_name && !name.contains(char::is_control) && !value.contains(char::is_control)
}

impl Operation {
    /// The operation as a part of a command, such as `op monitor interval=10s`.
    #[must_use]
    pub fn to_text(&self) -> String {
        let mut tree = Tree::default();
        let operations = tree.add_root("operations");
        let operation = self.add_to(&mut tree, operations);
        draft_operation(tree.get(operation))
    }

    fn add_to(&self, tree: &mut Tree, operations: ElementId) -> ElementId {
        let operation = tree.add_child_with(operations, "op", &[("name", &self.name)]);
        self.attributes.iter().for_each(|(name, value)| tree.set(operation, name, value));
        operation
    }
}

fn container(kind: CommandKind, id: &str, members: &[String], meta: &Pairs) -> Element {
    let mut element = Element::new(kind, id).with_set("meta_attributes", meta);
    for member in members {
        element.tree.add_child_with(element.top, "primitive", &[("id", member)]);
    }
    element
}

fn topology(targets: &[(String, Vec<Vec<String>>)]) -> Element {
    let mut element = Element::new(CommandKind::FencingTopology, "");
    for (node, levels) in targets {
        for (devices, index) in levels.iter().zip(1_usize..) {
            let level = [("target", node.as_str()), ("index", &index.to_string()), ("devices", &devices.join(","))];
            element.tree.add_child_with(element.top, "fencing-level", &level);
        }
    }
    element
}

fn options(kind: CommandKind, pairs: &Pairs) -> Element {
    let mut element = Element::new(kind, usual_id(kind).unwrap_or_default());
    for (name, value) in pairs {
        element.tree.add_child_with(element.top, "nvpair", &[("name", name), ("value", value)]);
    }
    element
}

impl Element {
    fn new(kind: CommandKind, id: &str) -> Self {
        let mut tree = Tree::default();
        let top = tree.add_root(kind.element());
        Self { kind, tree, top }.with("id", Some(id))
    }

    fn with(mut self, name: &str, value: Option<&str>) -> Self {
        if let Some(value) = value {
            self.tree.set(self.top, name, value);
        }
        self
    }

    fn with_member(self, resource: &str, state: &str, member: &Member) -> Self {
        self.with(resource, Some(&member.resource)).with(state, member.state.as_deref())
    }

    fn with_set(mut self, kind: &str, pairs: &Pairs) -> Self {
        if !pairs.is_empty() {
            Sets::of(&mut self.tree, self.top, kind).add(pairs);
        }
        self
    }

    fn with_place(mut self, place: &Place) -> Self {
        match place {
            Place::Node(score, node) => self.with("score", Some(&score.to_string())).with("node", Some(node)),
            Place::Rules(rules) => {
                rules.iter().for_each(|rule| self.add_rule(rule));
                self
            }
        }
    }

    fn add_rule(&mut self, Rule { score, is_any, tests }: &Rule) {
        let attributes = [("score", &*score.to_string()), ("boolean-op", if *is_any { "or" } else { "and" })];
        let rule = self.tree.add_child_with(self.top, "rule", &attributes);
        for test in tests {
            let (Test::Presence(operation, attribute) | Test::Comparison(attribute, operation, _)) = test;
            let expression = self.tree.add_child_with(rule, "expression", &[("attribute", attribute), ("operation", operation)]);
            if let Test::Comparison(.., value) = test {
                self.tree.set(expression, "value", value);
            }
        }
    }

    fn to_text(&self) -> String {
        draft_command(self.kind, self.tree.get(self.top))
    }
}
