//! The manual page of an agent.

use crate::agent::{AdvisedOperation, AgentMetadata, AgentName, AgentParameter, ValueType, advised_operations};

use super::paragraphs::wrap;

/// How to write a text for people.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TextStyle {
    /// The longest line.
    pub width: usize,
    /// Titles and names stand out, by the codes of a terminal.
    pub highlighted: bool,
}

impl TextStyle {
    fn strong(self, text: &str) -> String {
        if self.highlighted { format!("\x1b[1m{text}\x1b[0m") } else { text.to_owned() }
    }
}

/// All that people want to know about an agent.
#[derive(Debug, Clone)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct AgentPage<'a> {
    /// The full name.
    pub agent: &'a AgentName,
    /// What the agent says about itself.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub metadata: &'a AgentMetadata,
    /// The operations to add to a new resource.
    pub advised_operations: Vec<AdvisedOperation>,
    /// Other agents with the same short name.
    pub others: &'a [AgentName],
}

/// The spaces before names, and before their descriptions.
const INDENT: usize = 2;
const TEXT_INDENT: usize = 6;

impl<'a> AgentPage<'a> {
    /// Makes the page of an agent.
    #[must_use]
    pub fn new(agent: &'a AgentName, metadata: &'a AgentMetadata, others: &'a [AgentName]) -> Self {
        Self { agent, metadata, advised_operations: advised_operations(metadata), others }
    }

    /// Formats the page as text.
    #[must_use]
    pub fn to_text(&self, style: TextStyle) -> String {
        let metadata = self.metadata;
        let mut text = style.strong(&self.agent.to_string());
        if !metadata.summary.is_empty() {
            text += &format!(" - {}", metadata.summary);
        }
        text.push('\n');
        if !metadata.description.trim().is_empty() && metadata.description.trim() != metadata.summary {
            text += &format!("\n{}", wrap(&metadata.description, INDENT, style.width));
        }

        let (deprecated, current): (Vec<_>, Vec<_>) = metadata.parameters.iter().partition(|parameter| parameter.deprecated);
        let (needed, optional): (Vec<_>, Vec<_>) = current.into_iter().partition(|parameter| metadata.is_needed(parameter));
        let described = |parameters: &[&AgentParameter]| -> Vec<String> {
            parameters.iter().map(|parameter| describe(parameter, style)).collect()
        };
        let mut section = |title: &str, entries: Vec<String>| {
            if !entries.is_empty() {
                text += &format!("\n{}\n{}", style.strong(title), entries.concat());
            }
        };
        section("Required parameters:", described(&needed));
        section("Optional parameters:", described(&optional));
        section("Deprecated parameters:", deprecated.into_iter().map(successor).collect());
        section("Advised operations:", self.advised_operations.iter().map(operation).collect());
        section("Example:", vec![self.example(&needed)]);
        section("Other agents of this name:", self.others.iter().map(|other| format!("  {other}\n")).collect());
        text
    }

    /// A command that adds a resource with this agent. Values in capitals have to be replaced.
    fn example(&self, needed: &[&AgentParameter]) -> String {
        let mut lines =
            vec![format!("  pengine configure primitive my-{0} {1}", self.agent.type_name.to_lowercase(), self.agent)];
        if !needed.is_empty() {
            let values = needed.iter().map(|parameter| format!(" {}={}", parameter.name, sample(parameter)));
            lines.push(format!("    params{}", values.collect::<String>()));
        }
        lines.extend(
            self.advised_operations.iter().map(|operation| format!("    op {}{}", operation.name, attributes(operation))),
        );
        lines.join(" \\\n") + "\n"
    }
}

/// A parameter with its type, default and description.
fn describe(parameter: &AgentParameter, style: TextStyle) -> String {
    let default = parameter.default.as_deref().filter(|default| !default.is_empty());
    let notes = [
        (parameter.value != ValueType::Text).then(|| parameter.value.to_string()),
        parameter.unique.then(|| "unique in the cluster".to_owned()),
        parameter.private.then(|| "secret".to_owned()),
        default.map(|default| format!("default: {default}")),
    ];
    let notes: Vec<String> = notes.into_iter().flatten().collect();
    let notes = if notes.is_empty() { String::new() } else { format!(" ({})", notes.join("; ")) };
    let description = [&parameter.description, &parameter.summary].into_iter().find(|text| !text.trim().is_empty());
    let description = description.map_or_else(String::new, |text| wrap(text, TEXT_INDENT, style.width));
    format!("  {}{notes}\n{description}", style.strong(&parameter.name))
}

fn successor(parameter: &AgentParameter) -> String {
    let instead = parameter.successor.as_ref().map_or_else(String::new, |successor| format!(": use {successor}"));
    format!("  {}{instead}\n", parameter.name)
}

fn operation(operation: &AdvisedOperation) -> String {
    format!("  {:<8}{}\n", operation.name, attributes(operation))
}

fn attributes(operation: &AdvisedOperation) -> String {
    operation.attributes().map(|(name, value)| format!(" {name}={value}")).collect()
}

/// A value that shows what kind of value is meant, and that a shell leaves alone.
fn sample(parameter: &AgentParameter) -> String {
    match &parameter.value {
        ValueType::Boolean => "true".to_owned(),
        ValueType::Choice(choices) => choices.first().cloned().unwrap_or_default(),
        ValueType::Text | ValueType::Integer | ValueType::Time => parameter.name.to_uppercase(),
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const LAMP: &str = r#"<resource-agent>
        <longdesc lang="en">Switches a lamp on and off. It needs a socket.</longdesc>
        <shortdesc lang="en">A lamp</shortdesc>
        <parameters>
          <parameter name="watts"><longdesc>How bright it is.</longdesc><content type="integer" default="40"/></parameter>
          <parameter name="host" deprecated="1"/>
          <parameter name="address" required="1" unique="1" obsoletes="host"><shortdesc>Where it is</shortdesc></parameter>
        </parameters>
        <actions><action name="start" timeout="5s"/><action name="monitor" interval="9s" timeout="5s"/></actions>
        </resource-agent>"#;

    fn page(style: TextStyle) -> String {
        let others = [AgentName::ocf("garden", "Lamp")];
        AgentPage::new(&AgentName::ocf("home", "Lamp"), &AgentMetadata::parse(LAMP).unwrap(), &others).to_text(style)
    }

    #[test]
    fn a_page_has_what_is_needed_first() {
        let expected = "\
ocf:home:Lamp - A lamp

  Switches a lamp on and off.
  It needs a socket.

Required parameters:
  address (unique in the cluster)
      Where it is

Optional parameters:
  watts (a whole number; default: 40)
      How bright it is.

Deprecated parameters:
  host: use address

Advised operations:
  start    timeout=5s
  monitor  interval=9s timeout=5s

Example:
  pengine configure primitive my-lamp ocf:home:Lamp \\
    params address=ADDRESS \\
    op start timeout=5s \\
    op monitor interval=9s timeout=5s

Other agents of this name:
  ocf:garden:Lamp
";
        assert_eq!(page(TextStyle { width: 30, highlighted: false }), expected);
    }

    #[test]
    fn names_and_titles_stand_out_on_a_terminal() {
        let text = page(TextStyle { width: 80, highlighted: true });
        assert!(text.contains("\n\x1b[1mExample:\x1b[0m\n") && text.contains("  \x1b[1mwatts\x1b[0m (a"), "{text}");
    }
}
