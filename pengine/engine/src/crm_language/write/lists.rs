//! Writes lists of attributes, rules and values (LANG-65, LANG-66, LANG-68).

use super::Writer;
use crate::agent::HIDDEN_VALUE;
use crate::cib::ElementRef;
use crate::crm_language::scores::short_score;
use crate::crm_language::words::quote;

/// Writes a value between quotation marks, unless it consists of harmless letters.
pub(super) fn value(text: &str) -> String {
    let is_harmless = |letter: char| letter.is_alphanumeric() || matches!(letter, '_' | '.' | '-');
    if !text.is_empty() && text.chars().all(is_harmless) { text.to_owned() } else { quote(text) }
}

/// Writes the attributes of an element as pairs, without some of them.
pub(super) fn attributes(element: ElementRef<'_>, without: &[&str]) -> Vec<String> {
    let wanted = element.attributes().filter(|(name, _)| !without.contains(name));
    wanted.map(|(name, text)| format!("{name}={}", value(text))).collect()
}

impl Writer<'_> {
    /// Writes a list behind its keyword.
    pub fn list(&self, keyword: &str, list: ElementRef<'_>) -> String {
        let mut words = vec![keyword.to_owned()];
        if let Some(id) = list.attr("id-ref") {
            words.push(format!("$id-ref={id}"));
        }
        words.extend(self.id_if_needed(list));
        words.extend(list.attr("score").map(|score| format!("{score}:")));
        words.extend(list.children_named("rule").map(|rule| self.rule(rule)));
        words.extend(list.children_named("nvpair").map(|pair| self.pair(pair)));
        words.join(" ")
    }

    /// The id of a list, if something refers to it and reading the text would not make the same id.
    fn id_if_needed(&self, list: ElementRef<'_>) -> Option<String> {
        let id = list.id().filter(|id| self.referenced.contains(id))?;
        let usual = format!("{}-{}", list.parent().and_then(ElementRef::id).unwrap_or_default(), list.name());
        (id != usual).then(|| format!("$id={id}"))
    }

    pub fn pair(&self, pair: ElementRef<'_>) -> String {
        let name = pair.attr("name");
        if let Some(id) = pair.attr("id-ref") {
            return name.map_or_else(|| format!("@{id}"), |name| format!("@{id}:{name}"));
        }
        let name = name.unwrap_or_default();
        let shared = pair.id().filter(|id| self.referenced.contains(id)).map_or_else(String::new, |id| format!("${id}:"));
        match pair.attr("value") {
            Some(HIDDEN_VALUE) => format!("{shared}{}=\"{HIDDEN_VALUE}\"", self.name(name)),
            Some(text) if name == "target-role" => format!("{shared}{name}={}", value(self.dialect.role(text))),
            Some(text) => format!("{shared}{}={}", self.name(name), value(text)),
            None => format!("{shared}{name}"),
        }
    }

    pub fn rule(&self, rule: ElementRef<'_>) -> String {
        let mut words = vec!["rule".to_owned()];
        if let Some(id) = rule.attr("id-ref") {
            words.push(format!("$id-ref={id}"));
            return words.join(" ");
        }
        words.extend(rule.id().filter(|id| self.referenced.contains(id)).map(|id| format!("$id={id}")));
        words.extend(rule.attr("role").map(|role| format!("$role={}", self.dialect.role(role))));
        words.extend(rule.attr("score").filter(|score| *score != "INFINITY").map(|score| format!("{}:", short_score(score))));
        words.extend(rule.attr("score-attribute").map(|name| format!("{name}:")));
        let tests: Vec<String> = rule.children().map(|test| self.test(test)).collect();
        words.push(tests.join(&format!(" {} ", rule.attr("boolean-op").unwrap_or("and"))));
        words.join(" ")
    }

    /// Writes a test of a rule. Text that can't be read again makes the whole command XML.
    fn test(&self, test: ElementRef<'_>) -> String {
        let attribute = |name| test.attr(name).unwrap_or_default();
        let operation = attribute("operation");
        match (test.name(), operation) {
            ("expression", "defined" | "not_defined") => format!("{operation} {}", self.name(attribute("attribute"))),
            ("expression", _) => {
                let kind = test.attr("type").map_or_else(String::new, |kind| format!("{kind}:"));
                let value = match test.attr("value-source") {
                    Some(source) => format!("{source}{{{}}}", attribute("value")),
                    None => self.name(attribute("value")),
                };
                format!("{} {kind}{operation} {value}", self.name(attribute("attribute")))
            }
            ("date_expression", "lt") => format!("date lt {}", value(attribute("end"))),
            ("date_expression", "gt") => format!("date gt {}", value(attribute("start"))),
            ("date_expression", _) => {
                let mut words = vec!["date".to_owned(), if operation == "in_range" { "in" } else { "spec" }.to_owned()];
                words.extend(["start", "end"].iter().filter_map(|name| Some(format!("{name}={}", value(test.attr(name)?)))));
                words.extend(test.children().flat_map(|parts| attributes(parts, &["id"])));
                words.join(" ")
            }
            _ => String::new(),
        }
    }
}
