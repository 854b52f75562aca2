//! Reads the XML document that an agent prints.

use std::collections::HashMap;

use roxmltree::{Document, Node, ParsingOptions};
use thiserror::Error;

use super::{ActionRole, ActionTime, AgentAction, AgentMetadata, AgentParameter, ValueType};
use crate::cib::is_true;

/// The language of texts that no other language was asked for.
const ENGLISH: &str = "en";

/// Why a text is no meta-data of an agent.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum MetadataError {
    /// It is no XML.
    #[error("its meta-data is no XML: {0}")]
    NotXml(String),
    /// It is another document.
    #[error("its meta-data is a '{0}', not a 'resource-agent'")]
    NotAnAgent(String),
}

impl AgentMetadata {
    /// Reads meta-data, with its English texts.
    ///
    /// # Errors
    ///
    /// Returns an error if the text is no XML, or another document.
    pub fn parse(text: &str) -> Result<Self, MetadataError> {
        Self::parse_in(text, ENGLISH)
    }

    /// Reads meta-data, with its texts in a language such as `de` or `pt_BR` where there are any.
    ///
    /// # Errors
    ///
    /// Returns an error if the text is no XML, or another document.
    pub fn parse_in(text: &str, language: &str) -> Result<Self, MetadataError> {
        let options = ParsingOptions { allow_dtd: true, ..ParsingOptions::default() };
        let document =
            Document::parse_with_options(text.trim(), options).map_err(|error| MetadataError::NotXml(error.to_string()))?;
        let root = document.root_element();
        if !root.has_tag_name("resource-agent") {
            return Err(MetadataError::NotAnAgent(root.tag_name().name().to_owned()));
        }
        let reader = Reader { language };
        let summary = reader.text(root, "shortdesc");
        let version = root.children().find(|child| child.has_tag_name("version"));
        let mut parameters: Vec<AgentParameter> =
            entries(root, "parameters", "parameter").map(|node| reader.parameter(node)).collect();
        add_successors(root, &mut parameters);
        Ok(Self {
            standard: version.and_then(|version| version.text()).unwrap_or_default().trim().to_owned(),
            // Fence agents have it in an attribute.
            summary: if summary.is_empty() { trimmed(root, "shortdesc") } else { summary },
            description: reader.text(root, "longdesc"),
            parameters,
            actions: entries(root, "actions", "action").map(action).collect(),
        })
    }
}

fn entries<'a>(root: Node<'a, 'a>, list: &'static str, entry: &'static str) -> impl Iterator<Item = Node<'a, 'a>> {
    let lists = root.children().filter(move |child| child.has_tag_name(list));
    lists.flat_map(|list| list.children()).filter(move |child| child.has_tag_name(entry))
}

/// Notes for each deprecated parameter which one says that it replaces it.
fn add_successors(root: Node<'_, '_>, parameters: &mut [AgentParameter]) {
    let nodes = entries(root, "parameters", "parameter");
    let successors: HashMap<&str, &str> =
        nodes.filter_map(|node| node.attribute("obsoletes").zip(node.attribute("name"))).collect();
    for parameter in parameters.iter_mut().filter(|parameter| parameter.successor.is_none()) {
        let successor = successors.get(parameter.name.as_str()).filter(|successor| **successor != parameter.name);
        parameter.successor = successor.map(|&name| name.to_owned());
        parameter.deprecated |= parameter.successor.is_some();
    }
}

struct Reader<'l> {
    language: &'l str,
}

impl Reader<'_> {
    /// The text of a child in the wanted language, in English, or in any language.
    fn text(&self, parent: Node<'_, '_>, name: &str) -> String {
        let rank = |node: &Node<'_, '_>| {
            let language = node.attribute("lang").unwrap_or(ENGLISH);
            let has = |wanted: &str| main_part(language).eq_ignore_ascii_case(main_part(wanted));
            match () {
                () if language.eq_ignore_ascii_case(self.language) => 0,
                () if has(self.language) => 1,
                () if has(ENGLISH) => 2,
                () => 3,
            }
        };
        let found = parent.children().filter(|child| child.has_tag_name(name)).min_by_key(rank);
        found.and_then(|node| node.text()).unwrap_or_default().trim_end().trim_start_matches(['\n', '\r']).to_owned()
    }

    fn parameter(&self, node: Node<'_, '_>) -> AgentParameter {
        let content = node.children().find(|child| child.has_tag_name("content"));
        let default = content.and_then(|content| content.attribute("default")).map(str::to_owned);
        let declared = content.map_or(ValueType::Text, value_type);
        // Some agents declare a type that their own default doesn't have. They accept other values too.
        let is_right = default.as_ref().is_none_or(|default| default.is_empty() || declared.accepts(default));
        let deprecation = node.children().find(|child| child.has_tag_name("deprecated"));
        let replacements = deprecation.into_iter().flat_map(|deprecation| deprecation.children());
        let successor =
            replacements.filter(|child| child.has_tag_name("replaced-with")).find_map(|child| child.attribute("name"));
        AgentParameter {
            name: name(node),
            required: has(node, "required"),
            unique: has(node, "unique") || node.has_attribute("unique-group"),
            reloadable: has(node, "reloadable"),
            private: has(node, "private"),
            value: if is_right { declared } else { ValueType::Text },
            default,
            summary: self.text(node, "shortdesc").trim().to_owned(),
            description: self.text(node, "longdesc"),
            deprecated: has(node, "deprecated") || deprecation.is_some(),
            successor: successor.map(str::to_owned),
        }
    }
}

/// The language without its country: `pt` for `pt_BR`.
fn main_part(language: &str) -> &str {
    language.split(['_', '-', '.', '@']).next().unwrap_or_default()
}

fn value_type(content: Node<'_, '_>) -> ValueType {
    match content.attribute("type").unwrap_or_default() {
        "integer" => ValueType::Integer,
        "boolean" => ValueType::Boolean,
        "second" | "time" => ValueType::Time,
        "select" => {
            let options = content.children().filter(|child| child.has_tag_name("option"));
            let choices: Vec<String> = options.filter_map(|option| option.attribute("value")).map(str::to_owned).collect();
            if choices.is_empty() { ValueType::Text } else { ValueType::Choice(choices) }
        }
        _ => ValueType::Text,
    }
}

fn action(node: Node<'_, '_>) -> AgentAction {
    let time = |attribute| node.attribute(attribute).and_then(ActionTime::parse);
    AgentAction {
        name: name(node),
        timeout: time("timeout"),
        interval: time("interval"),
        start_delay: time("start-delay"),
        role: match node.attribute("role").unwrap_or_default().to_ascii_lowercase().as_str() {
            "promoted" | "master" => Some(ActionRole::Promoted),
            "unpromoted" | "slave" => Some(ActionRole::Unpromoted),
            _ => None,
        },
        depth: node.attribute("depth").and_then(|depth| depth.trim().parse().ok()).unwrap_or(0),
        automatic: has(node, "automatic"),
        on_target: has(node, "on_target"),
    }
}

fn name(node: Node<'_, '_>) -> String {
    node.attribute("name").unwrap_or_default().to_owned()
}

fn trimmed(node: Node<'_, '_>, attribute: &str) -> String {
    node.attribute(attribute).unwrap_or_default().trim().to_owned()
}

fn has(node: Node<'_, '_>, attribute: &str) -> bool {
    node.attribute(attribute).is_some_and(is_true)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const TEXT: &str = r#"<?xml version="1.0"?>
        <!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
        <resource-agent name="Lamp" version="2">
          <version>1.1</version>
          <longdesc lang="en">
Switches a lamp.
</longdesc>
          <shortdesc lang="en">A lamp</shortdesc>
          <shortdesc lang="de">Eine Lampe</shortdesc>
          <parameters>
            <parameter name="socket" unique-group="socket" required="1"><content type="string"/></parameter>
            <parameter name="colour" reloadable="1"><content type="select" default="red"><option value="red"/></content></parameter>
            <parameter name="watts"><content type="integer" default="40 W"/></parameter>
            <parameter name="volts" obsoletes="tension"><content type="integer" default="230"/></parameter>
            <parameter name="tension"><content type="integer"/></parameter>
            <parameter name="key" private="true"><deprecated><replaced-with name="socket"/></deprecated></parameter>
          </parameters>
          <actions>
            <action name="monitor" timeout="20" interval="1500ms" role="Master" depth="10" start-delay="0"/>
          </actions>
        </resource-agent>"#;

    fn parameter(name: &str) -> AgentParameter {
        AgentMetadata::parse(TEXT).unwrap().parameter(name).unwrap().clone()
    }

    #[test]
    fn texts_are_in_the_wanted_language_or_in_english() {
        let summary = |language| AgentMetadata::parse_in(TEXT, language).unwrap().summary;
        assert_eq!([summary("de_AT"), summary("fr"), summary("en")], ["Eine Lampe", "A lamp", "A lamp"]);
        assert_eq!(AgentMetadata::parse_in(TEXT, "de").unwrap().description, "Switches a lamp.");
    }

    #[test]
    fn parameters_have_their_marks_and_types() {
        let socket = parameter("socket");
        assert!(socket.required && socket.unique && !socket.reloadable && !socket.private && !socket.deprecated);
        assert!(parameter("colour").reloadable && parameter("key").private);
        assert_eq!(parameter("colour").value, ValueType::Choice(vec!["red".to_owned()]));
        assert_eq!(parameter("volts").value, ValueType::Integer);
    }

    #[test]
    fn a_type_that_the_default_does_not_have_is_not_believed() {
        assert_eq!(parameter("watts").value, ValueType::Text);
    }

    #[test]
    fn both_ways_to_name_a_successor_are_read() {
        for (old, new) in [("tension", "volts"), ("key", "socket")] {
            assert_eq!((parameter(old).deprecated, parameter(old).successor.as_deref()), (true, Some(new)));
        }
    }

    #[test]
    fn actions_have_times_and_roles() {
        let metadata = AgentMetadata::parse(TEXT).unwrap();
        let monitor = &metadata.actions[0];
        assert_eq!((monitor.role, monitor.depth, monitor.start_delay), (Some(ActionRole::Promoted), 10, None));
        let times = [monitor.timeout, monitor.interval].map(|time| time.unwrap().to_string());
        assert_eq!(times, ["20s", "1500ms"]);
    }

    #[test]
    fn other_text_than_meta_data_is_an_error() {
        assert!(matches!(AgentMetadata::parse("usage: lamp {start|stop}"), Err(MetadataError::NotXml(_))));
        assert_eq!(AgentMetadata::parse("<html/>"), Err(MetadataError::NotAnAgent("html".to_owned())));
    }
}
