//! Refuses what Pacemaker's schema doesn't allow (LANG-75).

use super::{Command, Loader, defines_id};
use crate::cib::edit::{is_id, is_resource};
use crate::cib::{ElementId, attributes_of};
use crate::crm_language::error::Problem;
use crate::crm_language::scores::score_attribute;

/// Attributes with a few possible values, with the elements that have them.
const VALUES: &[(&[&str], &str, &[&str])] = &[
    (&["rsc_location"], "resource-discovery", &["always", "never", "exclusive"]),
    (
        &["op", "rule", "rsc_location", "resource_set"],
        "role",
        &["Started", "Stopped", "Promoted", "Unpromoted", "Master", "Slave"],
    ),
    (&["op"], "on-fail", &["ignore", "block", "stop", "restart", "standby", "fence", "restart-container", "demote"]),
    (&["expression"], "type", &["string", "integer", "number", "version"]),
    (&["node"], "type", &["member", "remote", "ping"]),
];

impl Loader<'_> {
    pub(super) fn check_schema(&mut self, commands: &[Command]) {
        for (element, command) in self.made_elements(commands) {
            if let Some((problem, word)) = self.check_element(element) {
                self.fail(command, problem, &word);
            }
        }
    }

    /// Returns the first problem of an element, with the word that it is about.
    fn check_element(&self, element: ElementId) -> Option<(Problem, String)> {
        let at = self.get(element);
        if let Some(id) = at.id().filter(|id| defines_id(at) && !is_id(id)) {
            let name = at.attr("name").unwrap_or(id).to_owned();
            return Some((Problem::UnusableName { name: name.clone(), id: id.to_owned() }, name));
        }
        if matches!(at.name(), "group" | "clone" | "master") && !at.children().any(|child| is_resource(child.name())) {
            return Some((Problem::EmptyContainer, String::new()));
        }
        let known = attributes_of(at.name());
        let unknown = at.attributes().find(|(name, _)| known.clone().is_some_and(|mut known| !known.any(|known| known == *name)));
        if let Some((attribute, value)) = unknown {
            let problem = Problem::UnknownAttribute { element: at.name().to_owned(), attribute: attribute.to_owned() };
            return Some((problem, value.to_owned()));
        }
        if let Some(score) = at.attr("score").filter(|score| score_attribute(score) != ("score", (*score).into())) {
            return Some((Problem::InvalidScore { score: score.to_owned() }, score.to_owned()));
        }
        VALUES.iter().filter(|(elements, ..)| elements.contains(&at.name())).find_map(|(_, attribute, known)| {
            let value = at.attr(attribute).filter(|value| !known.contains(value))?;
            let problem =
                Problem::InvalidValue { attribute: (*attribute).to_owned(), value: value.to_owned(), known: known.to_vec() };
            Some((problem, value.to_owned()))
        })
    }
}
