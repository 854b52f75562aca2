//! Writes each kind of element as a head and parts (LANG-63, LANG-64).

use super::Writer;
use super::lists::{attributes, value};
use crate::cib::ElementRef;
use crate::cib::edit::is_resource;
use crate::crm_language::command::CommandKind;
use crate::crm_language::dialect::Dialect;
use crate::crm_language::read::has_usual_provider;
use crate::crm_language::shortcuts;

impl Writer<'_> {
    /// The head of a command and its parts, each for a line of its own.
    pub fn parts(&self, kind: CommandKind, element: ElementRef<'_>) -> Vec<String> {
        let id = self.name(element.id().unwrap_or_default());
        let word = kind.word();
        let mut parts = vec![match kind {
            CommandKind::Node => self.node_head(element),
            CommandKind::Primitive | CommandKind::Template => {
                format!("{word} {id} {}", self.name(&agent(element, self.is_draft)))
            }
            CommandKind::Group | CommandKind::Clone | CommandKind::Master => {
                let members = element.children().filter(|child| is_resource(child.name()));
                let members: Vec<&str> = members.filter_map(ElementRef::id).collect();
                format!("{word} {id} {}", members.join(" "))
            }
            CommandKind::Tag => {
                let things: Vec<&str> = element.children().filter_map(ElementRef::id).collect();
                format!("{word} {id} {}", things.join(" "))
            }
            CommandKind::Location => self.location_head(element),
            CommandKind::Colocation => self.colocation_head(element),
            CommandKind::Order => self.order_head(element),
            CommandKind::Ticket => self.ticket_head(element),
            CommandKind::FencingTopology => return self.topology(element),
            CommandKind::Property | CommandKind::ResourceDefaults | CommandKind::OperationDefaults => format!("{word} {id}:"),
            CommandKind::Alert => format!("{word} {id} {}", value(element.attr("path").unwrap_or_default())),
            CommandKind::Bundle
            | CommandKind::Role
            | CommandKind::Target
            | CommandKind::AclGroup
            | CommandKind::User
            | CommandKind::Monitor => {
                format!("{word} {id}")
            }
        }];
        parts.extend(element.attr("description").map(|text| format!("description={}", value(text))));
        let has_braces = has_lists_behind_receivers(element);
        for child in element.children() {
            self.child(kind, child, has_braces, &mut parts);
        }
        if kind == CommandKind::Bundle {
            parts.extend(element.child("primitive").and_then(ElementRef::id).map(|id| format!("primitive {id}")));
        }
        parts
    }

    fn child(&self, kind: CommandKind, child: ElementRef<'_>, has_braces: bool, parts: &mut Vec<String>) {
        let has_attributes = matches!(kind, CommandKind::Node | CommandKind::Alert);
        match child.name() {
            "instance_attributes" => parts.push(self.list(if has_attributes { "attributes" } else { "params" }, child)),
            "meta_attributes" => parts.push(self.list("meta", child)),
            "utilization" => parts.push(self.list("utilization", child)),
            "operations" => self.operations(child, parts),
            "rule" => parts.push(self.rule(child)),
            "nvpair" => parts.push(self.pair(child)),
            "acl_permission" => parts.push(permission(child)),
            "role" => parts.extend(child.id().map(str::to_owned)),
            "select" => parts.push(selection(child)),
            "recipient" => parts.push(self.receiver(child, has_braces)),
            "docker" | "podman" | "rkt" | "network" | "storage" => self.part_of_bundle(child, parts),
            _ => {}
        }
    }

    fn node_head(&self, node: ElementRef<'_>) -> String {
        let (id, name) = (node.attr("id").unwrap_or_default(), node.attr("uname").unwrap_or_default());
        let id = if id == name { String::new() } else { format!("{id}: ") };
        let kind = node.attr("type").map_or_else(String::new, |kind| format!(":{kind}"));
        format!("node {id}{}{kind}", self.name(name))
    }

    fn operations(&self, operations: ElementRef<'_>, parts: &mut Vec<String>) {
        parts.extend(operations.id().map(|id| format!("operations $id={id}")));
        parts.extend(operations.attr("id-ref").map(|id| format!("operations  $id-ref={id}")));
        for operation in operations.children() {
            parts.push(self.operation(operation));
            for list in operation.children() {
                parts.push(self.list(if list.name() == "meta_attributes" { "op_meta" } else { "op_params" }, list));
            }
        }
    }

    /// An operation without its lists.
    pub fn operation(&self, operation: ElementRef<'_>) -> String {
        let role = |(name, text)| format!("{name}={}", value(if name == "role" { self.dialect.role(text) } else { text }));
        let others = operation.attributes().filter(|(name, _)| !matches!(*name, "id" | "name")).map(role);
        let words: Vec<String> =
            [format!("op {}", operation.attr("name").unwrap_or_default())].into_iter().chain(others).collect();
        words.join(" ")
    }

    /// crmsh 5 gives each mapping a line, and each further attribute of the container.
    fn part_of_bundle(&self, part: ElementRef<'_>, parts: &mut Vec<String>) {
        let name = part.name();
        if self.dialect == Dialect::Crmsh4 {
            let mut words = vec![name.to_owned()];
            words.extend(attributes(part, &[]));
            for mapping in part.children() {
                words.push(mapping.name().to_owned());
                words.extend(attributes(mapping, &[]));
            }
            parts.push(words.join(" "));
            return;
        }
        let mut own = attributes(part, &["id"]);
        let further = if matches!(name, "network" | "storage") {
            Vec::new()
        } else {
            own.sort_by_key(|pair| !pair.starts_with("image="));
            own.split_off(own.len().min(1))
        };
        parts.push([vec![name.to_owned()], own].concat().join(" "));
        parts.extend(further.into_iter().map(|pair| format!("\t{pair}")));
        parts.extend(
            part.children().map(|mapping| {
                format!("\t{}", [vec![mapping.name().to_owned()], attributes(mapping, &["id"])].concat().join(" "))
            }),
        );
    }

    fn receiver(&self, receiver: ElementRef<'_>, has_braces: bool) -> String {
        let mut words = vec![value(receiver.attr("value").unwrap_or_default())];
        words.extend(receiver.attr("description").map(|text| format!("description={}", value(text))));
        words.extend(
            receiver.children().map(|list| self.list(if list.name() == "meta_attributes" { "meta" } else { "attributes" }, list)),
        );
        let text = words.join(" ");
        if has_braces { format!("to {{ {text} }}") } else { format!("to {text}") }
    }
}

/// The type of an agent: as short as possible, or with the parts that a draft has.
fn agent(element: ElementRef<'_>, is_draft: bool) -> String {
    if let Some(template) = element.attr("template") {
        return format!("@{template}");
    }
    let attribute = |name| element.attr(name).unwrap_or_default();
    let (class, provider, name) = (attribute("class"), attribute("provider"), attribute("type"));
    match (class, provider) {
        ("", _) if is_draft => name.to_owned(),
        ("ocf", provider) if !is_draft && has_usual_provider(provider, name) => name.to_owned(),
        (class, "") => format!("{class}:{name}"),
        _ => format!("{class}:{provider}:{name}"),
    }
}

/// Writes a right, with a shortcut if there is one for its path (LANG-72).
fn permission(permission: ElementRef<'_>) -> String {
    let mut words = vec![permission.attr("kind").unwrap_or_default().to_owned()];
    words.extend(permission.attr("description").map(|text| format!("description={}", value(text))));
    words.extend(
        permission.attr("xpath").map(|path| shortcuts::of_path(path).unwrap_or_else(|| format!("xpath:{}", value(path)))),
    );
    let others = [("reference", "ref"), ("attribute", "attr"), ("object-type", "type")];
    words.extend(others.iter().filter_map(|(name, word)| Some(format!("{word}:{}", value(permission.attr(name)?)))));
    words.join(" ")
}

/// Writes the kinds of events that an alert is for.
fn selection(selection: ElementRef<'_>) -> String {
    let mut words = vec!["select".to_owned()];
    for kind in selection.children() {
        words.push(kind.name().trim_start_matches("select_").to_owned());
        let names: Vec<&str> = kind.children().filter_map(|attribute| attribute.attr("name")).collect();
        if !names.is_empty() {
            words.push(format!("{{ {} }}", names.join(" ")));
        }
    }
    words.join(" ")
}

/// Whether an alert has lists of its own behind a receiver. Then braces keep them apart.
fn has_lists_behind_receivers(alert: ElementRef<'_>) -> bool {
    let behind = alert.children().skip_while(|child| child.name() != "recipient");
    alert.name() == "alert" && behind.into_iter().any(|child| child.name() != "recipient" && child.name() != "select")
}
