//! Operations of resources: `op`, `operations` and `monitor` (LANG-30 to LANG-33).

use super::attribute_list::{KEYWORDS, OF_OPERATIONS};
use super::reader::{CommandReader, Parsed, choose, no_such};
use crate::cib::{ElementId, ElementRef, parse_interval_ms};
use crate::crm_language::dialect::Dialect;
use crate::crm_language::error::{Choice, Expected, Failure, Problem};
use crate::crm_language::nearest;
use crate::crm_language::words::Word;

/// The attributes of an operation. All others are its parameters (LANG-31).
const ATTRIBUTES: [&str; 11] = [
    "id",
    "name",
    "interval",
    "timeout",
    "description",
    "start-delay",
    "interval-origin",
    "enabled",
    "record-pending",
    "role",
    "on-fail",
];

/// The operations that clusters call.
const OPERATIONS: [&str; 17] = [
    "monitor",
    "start",
    "stop",
    "promote",
    "demote",
    "notify",
    "migrate_to",
    "migrate_from",
    "reload",
    "reload-agent",
    "validate-all",
    "meta-data",
    "status",
    "on",
    "off",
    "reboot",
    "list",
];

/// The roles of resources.
pub(super) const ROLES: [&str; 6] = ["Started", "Stopped", "Promoted", "Unpromoted", "Master", "Slave"];

impl CommandReader<'_> {
    /// Reads operations, if the next word begins some. Those that follow each other share an element.
    pub fn operations(&mut self, resource: ElementId) -> Parsed<bool> {
        let is_operation = |word: &str| word.eq_ignore_ascii_case("op");
        let Some(start) = self.peek_if(|word| is_operation(word) || word.eq_ignore_ascii_case("operations")) else {
            return Ok(false);
        };
        let known = self.tree.get(resource).child("operations").map(ElementRef::element_id);
        let operations = match known {
            // crmsh 4 makes a second element, which the schema refuses.
            Some(_) if self.language.dialect == Dialect::Crmsh4 => {
                return Err(Failure::new(Problem::ScatteredOperations, start.span.clone()));
            }
            Some(known) => known,
            None => self.add(resource, "operations", start),
        };
        if self.next_keyword("operations").is_some() {
            if let Some(id) = self.next_after("$id-ref=") {
                self.tree.set(operations, "id-ref", id);
            } else if let Some(id) = self.next_after("$id=") {
                self.tree.set(operations, "id", id);
            }
        }
        while let Some(start) = self.next_if(is_operation) {
            self.operation(operations, start)?;
        }
        Ok(true)
    }

    /// Reads an operation behind its keyword.
    fn operation(&mut self, operations: ElementId, start: &Word) -> Parsed<()> {
        let name = self.next_if(|word| !word.contains('=')).ok_or_else(|| self.missing(Expected::Operation))?;
        if !OPERATIONS.contains(&name.text.as_str()) && self.language.dialect == Dialect::Crmsh5 {
            let nearest = nearest(&name.text, OPERATIONS.into_iter());
            return Err(Failure::new(Problem::UnknownOperation { name: name.text.clone(), nearest }, name.span.clone()));
        }
        let operation = self.add(operations, "op", start);
        self.tree.set(operation, "name", &name.text);
        while let Some(word) = self.next_if(|word| attribute(word).is_some()) {
            let (name, value) = attribute(&word.text).unwrap_or_default();
            let value = if name == "role" { self.language.dialect.role(value) } else { value };
            self.tree.set(operation, name, value);
        }
        let interval = self.tree.get(operation).attr("interval").and_then(parse_interval_ms);
        let is_monitor = name.text == "monitor";
        let has_interval = self.tree.get(operation).attr("interval").is_some();
        if let Some(parameter) = self.peek_if(|word| !KEYWORDS.iter().any(|keyword| keyword.eq_ignore_ascii_case(word))) {
            // Words without keyword are parameters of the operation.
            if !has_interval && self.language.dialect == Dialect::Crmsh4 {
                return Err(no_interval(name));
            }
            let mut parameters = self.upcoming().iter().take_while(|word| !KEYWORDS.contains(&word.text.as_str()));
            if let Some(late) = parameters.find(|word| attribute(&word.text).is_some()) {
                let name = late.text.split('=').next().unwrap_or_default().to_owned();
                return Err(Failure::new(Problem::LateOperationAttribute { name }, late.span.clone()));
            }
            self.list(operation, "instance_attributes", parameter, &[])?;
        }
        while self.next_list(operation, OF_OPERATIONS, false, &[])? {}
        if !has_interval {
            if is_monitor && self.language.dialect == Dialect::Crmsh5 {
                return Err(no_interval(name));
            }
            self.tree.set(operation, "interval", self.language.dialect.no_interval());
        }
        if is_monitor && interval.unwrap_or(0) == 0 {
            self.warn(Problem::MonitorOnce, name);
        }
        Ok(())
    }

    /// `monitor ID[:ROLE] INTERVAL[:TIMEOUT]`: an operation for a resource that another command makes (LANG-33).
    pub fn monitor(&mut self, element: ElementId) -> Parsed<()> {
        let resource = self.next(Expected::Resource)?;
        let (id, role) = resource.text.split_once(':').map_or((resource.text.as_str(), None), |(id, role)| (id, Some(role)));
        self.tree.set(element, "name", "monitor");
        if let Some(role) = role {
            let known = choose(&ROLES, role).ok_or_else(|| no_such(Choice::Role, resource, role, &ROLES))?;
            self.tree.set(element, "role", self.language.dialect.role(known));
        }
        let times = self.next(Expected::Interval)?;
        let (interval, timeout) =
            times.text.split_once(':').map_or((times.text.as_str(), None), |(interval, timeout)| (interval, Some(timeout)));
        self.tree.set(element, "interval", interval);
        if let Some(timeout) = timeout {
            self.tree.set(element, "timeout", timeout);
        }
        if parse_interval_ms(interval).unwrap_or(0) == 0 {
            self.warn(Problem::MonitorOnce, times);
        }
        self.members.push(Word { text: id.to_owned(), span: resource.span.clone() });
        Ok(())
    }
}

fn no_interval(operation: &Word) -> Failure {
    Failure::new(Problem::NoInterval { operation: operation.text.clone() }, operation.span.clone())
}

/// Splits a word that is an attribute of an operation.
fn attribute(word: &str) -> Option<(&str, &str)> {
    word.split_once('=').filter(|(name, _)| ATTRIBUTES.contains(name))
}
