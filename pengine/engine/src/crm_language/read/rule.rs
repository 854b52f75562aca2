//! Rules, such as `rule 100: #uname eq alice or rack eq a` (LANG section 4).

use super::attribute_list::is_score;
use super::reader::{CommandReader, Parsed, choose, no_such};
use crate::cib::ElementId;
use crate::crm_language::error::{Choice, Expected, Failure, Problem};
use crate::crm_language::scores::score_attribute;
use crate::crm_language::words::Word;

const COMPARISONS: [&str; 6] = ["lt", "gt", "lte", "gte", "eq", "ne"];
const DATE_COMPARISONS: [&str; 6] = ["lt", "gt", "in", "in_range", "spec", "date_spec"];
/// The parts of a duration or a repeated time (LANG-26). The schema 4.0 has `yeardays`, older ones `yearsdays`.
const DATE_PARTS: [&str; 10] =
    ["hours", "monthdays", "weekdays", "yearsdays", "yeardays", "months", "weeks", "years", "weekyears", "moon"];

impl CommandReader<'_> {
    /// Reads a rule behind its keyword.
    pub fn rule(&mut self, parent: ElementId, start: &Word) -> Parsed<()> {
        let rule = self.add(parent, "rule", start);
        if let Some(id) = self.next_after("$id-ref=") {
            self.tree.set(rule, "id-ref", id);
            return Ok(());
        }
        if let Some(id) = self.next_after("$id=") {
            self.tree.set(rule, "id", id);
        }
        if let Some(role) = self.next_after("$role=").or_else(|| self.next_after("role=")) {
            self.tree.set(rule, "role", self.language.dialect.role(role));
        }
        if let Some(word) = self.peek_if(|word| !word.ends_with(':') && score_attribute(word).0 == "score") {
            return Err(Failure::new(Problem::MissingColon { word: word.text.clone() }, word.span.clone()));
        }
        let (attribute, score) = self.next_if(is_score).map_or(("score", "INFINITY".into()), |word| score_attribute(&word.text));
        self.tree.set(rule, attribute, &score);
        self.test(rule)?;
        let mut operator = None;
        while let Some(word) = self.next_if(|word| matches!(word, "and" | "or")) {
            if operator.is_some_and(|operator| operator != word.text) {
                return Err(Failure::new(Problem::MixedRule, word.span.clone()));
            }
            operator = Some(word.text.as_str());
            self.test(rule)?;
        }
        if operator == Some("or") {
            self.tree.set(rule, "boolean-op", "or");
        }
        Ok(())
    }

    fn test(&mut self, rule: ElementId) -> Parsed<()> {
        let first = self.next(Expected::Test)?;
        match first.text.as_str() {
            "date" => return self.date_test(rule, first),
            "defined" | "not_defined" => {
                let name = self.next(Expected::Value)?;
                let expression = self.add(rule, "expression", first);
                self.tree.set(expression, "operation", &first.text);
                self.tree.set(expression, "attribute", &name.text);
                return Ok(());
            }
            _ => {}
        }
        let comparison = self.next(Expected::Test)?;
        let (kind, operation) =
            comparison.text.rsplit_once(':').map_or((None, comparison.text.as_str()), |(kind, name)| (Some(kind), name));
        if !COMPARISONS.contains(&operation) {
            return Err(no_such(Choice::Comparison, comparison, operation, &COMPARISONS));
        }
        let value = self.next(Expected::Value)?;
        if value.text.contains(char::is_whitespace) {
            return Err(Failure::new(Problem::BlankInValue { value: value.text.clone() }, value.span.clone()));
        }
        let expression = self.add(rule, "expression", first);
        self.tree.set(expression, "operation", operation);
        self.tree.set(expression, "attribute", &first.text);
        if let Some(kind) = kind {
            self.tree.set(expression, "type", kind);
        }
        let source = ["param", "meta"].into_iter().find_map(|source| {
            let name = value.text.strip_prefix(source)?.strip_prefix('{')?.strip_suffix('}')?;
            Some((source, name))
        });
        self.tree.set(expression, "value", source.map_or(&value.text, |(_, name)| name));
        if let Some((source, _)) = source {
            self.tree.set(expression, "value-source", source);
        }
        Ok(())
    }

    /// Reads a comparison with the date (LANG-26).
    fn date_test(&mut self, rule: ElementId, start: &Word) -> Parsed<()> {
        let comparison = self.next(Expected::Test)?;
        let Some(operation) = choose(&DATE_COMPARISONS, &comparison.text).filter(|known| *known == comparison.text) else {
            return Err(no_such(Choice::DateComparison, comparison, &comparison.text, &DATE_COMPARISONS));
        };
        let expression = self.add(rule, "date_expression", start);
        match operation {
            "lt" | "gt" => {
                let date = self.next(Expected::Value)?;
                self.tree.set(expression, "operation", operation);
                self.tree.set(expression, if operation == "lt" { "end" } else { "start" }, &date.text);
            }
            "in" | "in_range" => {
                self.tree.set(expression, "operation", "in_range");
                let mut ends = 0;
                while let Some(word) = self.next_if(|word| word.starts_with("start=") || word.starts_with("end=")) {
                    let (name, date) = word.text.split_once('=').unwrap_or_default();
                    self.tree.set(expression, name, date);
                    ends += 1;
                }
                let parts = self.date_parts(expression, "duration");
                if ends + parts < 2 {
                    return Err(Failure::new(Problem::IncompleteDateRange, comparison.span.clone()));
                }
            }
            _ => {
                self.tree.set(expression, "operation", "date_spec");
                if self.date_parts(expression, "date_spec") == 0 {
                    let word = self.next(Expected::Value)?;
                    return Err(no_such(Choice::DatePart, word, &word.text, &DATE_PARTS));
                }
            }
        }
        Ok(())
    }

    /// Reads the parts of a duration or a repeated time into an element. Returns how many there are.
    fn date_parts(&mut self, expression: ElementId, element: &str) -> usize {
        let is_part = |word: &str| word.split_once('=').is_some_and(|(name, _)| DATE_PARTS.contains(&name));
        let (mut parts, mut count) = (None, 0);
        while let Some(word) = self.next_if(is_part) {
            let (name, value) = word.text.split_once('=').unwrap_or_default();
            let parts = *parts.get_or_insert_with(|| self.add(expression, element, word));
            self.tree.set(parts, name, value);
            count += 1;
        }
        count
    }
}
