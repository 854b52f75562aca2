//! Evaluates rules: conditions on time, node attributes, resources and operations (CIB section 6).

mod date;
mod expression;

use date::LocalClock;
pub use expression::expand_submatches;

use super::{ElementRef, IdScope, NameValues, parse_interval_ms};
use crate::base::limits::{Limits, MAX_RULE_DEPTH};

/// The values that a rule can use. Missing values are undefined (CIB-38).
#[derive(Debug, Clone, Copy)]
pub struct RuleInput<'a> {
    /// The current time in seconds since the epoch.
    pub now: i64,
    /// The maximum number of conditions to evaluate for one rule. With references, a short rule can have an enormous number.
    pub most_conditions: u32,
    /// The attributes of the node.
    pub node: Option<&'a NameValues>,
    /// The agent of the resource.
    pub agent: Option<Agent<'a>>,
    /// The name of the operation, and its interval in milliseconds.
    pub operation: Option<(&'a str, u32)>,
    /// Values that only rules of location constraints can use.
    pub location: Option<LocationInput<'a>>,
}

impl Default for RuleInput<'_> {
    fn default() -> Self {
        let most_conditions = Limits::default().rule_conditions;
        Self { now: 0, most_conditions, node: None, agent: None, operation: None, location: None }
    }
}

/// The class, provider and type of a resource.
#[derive(Debug, Clone, Copy, Default)]
#[allow(missing_docs)]
pub struct Agent<'a> {
    pub class: Option<&'a str>,
    pub provider: Option<&'a str>,
    pub kind: Option<&'a str>,
}

/// Values that only rules of location constraints can use.
#[derive(Debug, Clone, Copy)]
pub struct LocationInput<'a> {
    /// The parameters of the resource on the node.
    pub parameters: &'a NameValues,
    /// The meta-attributes of the resource.
    pub meta: &'a NameValues,
    /// What `rsc-pattern` has matched: the whole match, then its groups. `None` if there is no such match.
    pub submatches: Option<&'a [String]>,
}

/// The earliest time when the result of an evaluation may change.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct NextChange(pub Option<i64>);

impl NextChange {
    /// Notes a time. The earliest one is kept.
    pub fn note(&mut self, time: i64) {
        self.0 = Some(self.0.map_or(time, |known| known.min(time)));
    }

    /// Notes the result of an evaluation if it is in the future (CIB-68).
    pub(super) fn note_future(&mut self, found: Self, now: i64) {
        if let Some(time) = found.0.filter(|&time| time > now) {
            self.note(time);
        }
    }
}

/// Whether a rule passes (CIB-43 to CIB-66). Notes in `change` when the result will change (CIB-68).
pub fn rule_passes(rule: ElementRef<'_>, scope: IdScope<'_>, input: &RuleInput<'_>, change: &mut NextChange) -> bool {
    let mut evaluation = Evaluation { scope, input, change: NextChange::default(), conditions_left: input.most_conditions };
    let passes = evaluation.rule_passes(rule, 0);
    change.note_future(evaluation.change, input.now);
    passes
}

/// Whether an `expression` passes on a node that has only this attribute.
pub(crate) fn passes_with(condition: ElementRef<'_>, name: &str, value: &str) -> bool {
    expression::passes(condition, &RuleInput { node: Some(&NameValues::from_iter([(name, value)])), ..RuleInput::default() })
}

/// Whether a `date_expression` passes at a time.
#[cfg(feature = "configure")]
pub(crate) fn date_passes(condition: ElementRef<'_>, zone: super::TimeZone, now: i64) -> bool {
    date::passes(condition, &LocalClock { zone, given_offset: None }, now, &mut NextChange::default())
}

/// The state while one rule is evaluated.
struct Evaluation<'a> {
    scope: IdScope<'a>,
    input: &'a RuleInput<'a>,
    change: NextChange,
    conditions_left: u32,
}

impl Evaluation<'_> {
    fn rule_passes(&mut self, rule: ElementRef<'_>, depth: u32) -> bool {
        let rule = match rule.attr("id-ref") {
            Some(id) => match self.scope.find("rule", id) {
                Some(rule) => rule,
                None => return false,
            },
            None => rule,
        };
        if rule.id().is_none() || depth > MAX_RULE_DEPTH {
            return false;
        }
        let is_or = match rule.attr("boolean-op") {
            Some(word) if word.eq_ignore_ascii_case("or") => true,
            Some(word) if !word.eq_ignore_ascii_case("and") => return false,
            _ => false,
        };
        let mut conditions = rule.children().peekable();
        // A rule without conditions passes, also with `or` (CIB-45).
        if conditions.peek().is_none() {
            return true;
        }
        // Evaluation stops when the result is certain. Dates in the remaining conditions are not noted (CIB-67).
        if is_or {
            conditions.any(|condition| self.condition_passes(condition, depth))
        } else {
            conditions.all(|condition| self.condition_passes(condition, depth))
        }
    }

    fn condition_passes(&mut self, condition: ElementRef<'_>, depth: u32) -> bool {
        let Some(left) = self.conditions_left.checked_sub(1) else { return false };
        self.conditions_left = left;
        match condition.name() {
            "rule" => self.rule_passes(condition, depth + 1),
            _ if condition.id().is_none() => false,
            "expression" => expression::passes(condition, self.input),
            "date_expression" => {
                let clock = LocalClock { zone: self.scope.cib.zone_or_utc(), given_offset: self.scope.cib.given_offset };
                date::passes(condition, &clock, self.input.now, &mut self.change)
            }
            "rsc_expression" => agent_matches(condition, self.input.agent.unwrap_or_default()),
            "op_expression" => operation_matches(condition, self.input.operation),
            _ => false,
        }
    }
}

/// Evaluates `rsc_expression`: the agent must have the class, provider and type that it names (CIB-54).
fn agent_matches(condition: ElementRef<'_>, agent: Agent<'_>) -> bool {
    [("class", agent.class), ("provider", agent.provider), ("type", agent.kind)]
        .into_iter()
        .all(|(name, actual)| condition.attr(name).is_none_or(|wanted| actual == Some(wanted)))
}

/// Evaluates `op_expression`: the operation must have its name, and its interval if it has one (CIB-55).
fn operation_matches(condition: ElementRef<'_>, operation: Option<(&str, u32)>) -> bool {
    let Some((name, interval_ms)) = operation else { return false };
    condition.attr("name") == Some(name)
        && condition.attr("interval").is_none_or(|wanted| parse_interval_ms(wanted) == Some(interval_ms))
}

#[cfg(test)]
mod tests;
