//! `location`, `colocation`, `order` and `rsc_ticket` (LANG section 5.3).

use super::attribute_list::is_score;
use super::reader::{CommandReader, Parsed, choose, no_such};
use super::resource_sets::{Member, Qualifier, ResourceSets, boolean};
use crate::cib::ElementId;
use crate::crm_language::error::{Choice, Expected, Failure, Problem};
use crate::crm_language::scores::score_attribute;
use crate::crm_language::words::Word;

const KINDS: [&str; 3] = ["Mandatory", "Optional", "Serialize"];
const POLICIES: [&str; 4] = ["stop", "demote", "fence", "freeze"];

impl CommandReader<'_> {
    pub fn location(&mut self, element: ElementId) -> Parsed<()> {
        self.id(element)?;
        let word = self.next(Expected::Resource)?;
        let pattern = word.text.strip_prefix('/').and_then(|text| text.strip_suffix('/'));
        if word.text == "{" {
            let sets = self.resource_sets(Qualifier::Role, Some("}"))?;
            self.next_if(|_| true).ok_or_else(|| Failure::new(Problem::OpenBracket('{'), word.span.clone()))?;
            if sets.lacks_members(1) {
                return Err(Failure::new(Problem::EmptySet, word.span.clone()));
            }
            self.add_sets(element, &sets, "role");
        } else if let Some(pattern) = pattern {
            self.tree.set(element, "rsc-pattern", pattern);
        } else {
            self.tree.set(element, "rsc", &word.text);
        }
        self.location_attributes(element);
        if let Some(score) = self.next_if(is_score) {
            let (attribute, value) = score_attribute(&score.text);
            if attribute == "score-attribute" {
                return Err(Failure::new(Problem::InvalidScore { score: value.into_owned() }, score.span.clone()));
            }
            self.tree.set(element, attribute, &value);
            let node = self.next(Expected::Node)?;
            self.tree.set(element, "node", &node.text);
            self.location_attributes(element);
            return Ok(());
        }
        if self.peek_if(|word| word.eq_ignore_ascii_case("rule")).is_none() {
            return Err(self.missing_score(Expected::NodeOrRule, &[]));
        }
        while let Some(rule) = self.next_keyword("rule") {
            self.rule(element, rule)?;
        }
        Ok(())
    }

    /// Reads attributes such as `role=` and `resource-discovery=`. The schema decides which there are.
    fn location_attributes(&mut self, element: ElementId) {
        while let Some(word) = self.next_if(|word| word.split_once('=').is_some_and(|(name, _)| !name.is_empty())) {
            let (name, value) = word.text.split_once('=').unwrap_or_default();
            let name = name.strip_prefix('$').unwrap_or(name);
            let value = if name == "role" { self.language.dialect.role(value) } else { value };
            self.tree.set(element, name, value);
        }
    }

    pub fn colocation(&mut self, element: ElementId) -> Parsed<()> {
        self.id(element)?;
        let score = self.next_if(is_score).ok_or_else(|| self.missing_score(Expected::Score, &[]))?;
        let (attribute, value) = score_attribute(&score.text);
        if attribute == "score-attribute" {
            return Err(Failure::new(Problem::InvalidScore { score: value.into_owned() }, score.span.clone()));
        }
        self.tree.set(element, attribute, &value);
        if let Some(last) = self.take_last("node-attribute=") {
            self.tree.set(element, "node-attribute", after_equals(last));
        }
        let sets = self.resource_sets(Qualifier::Role, None)?;
        self.pair_or_sets(
            element,
            &sets,
            Expected::Resources,
            &[("rsc", "rsc-role", "rsc-instance"), ("with-rsc", "with-rsc-role", "with-rsc-instance")],
            "role",
        )
    }

    pub fn order(&mut self, element: ElementId) -> Parsed<()> {
        self.id(element)?;
        if let Some(word) = self.next_if(is_score) {
            self.tree.set(element, "kind", order_kind(word)?);
        } else if self.peek_if(|word| KINDS.iter().any(|kind| kind.eq_ignore_ascii_case(word))).is_some() {
            return Err(self.missing_score(Expected::Resources, &KINDS));
        }
        if let Some(last) = self.take_last("symmetrical=") {
            let value = boolean(after_equals(last));
            let value = value.ok_or_else(|| no_such(Choice::Boolean, last, after_equals(last), &["true", "false"]))?;
            self.tree.set(element, "symmetrical", if value { "true" } else { "false" });
        } else if self.upcoming().iter().any(|word| word.text.starts_with("symmetrical=")) {
            return Err(self.not_last("symmetrical="));
        }
        let sets = self.resource_sets(Qualifier::Action, None)?;
        self.pair_or_sets(
            element,
            &sets,
            Expected::Resources,
            &[("first", "first-action", "first-instance"), ("then", "then-action", "then-instance")],
            "action",
        )
    }

    pub fn ticket(&mut self, element: ElementId) -> Parsed<()> {
        self.id(element)?;
        let ticket = self.next_if(is_score).ok_or_else(|| self.missing(Expected::Ticket))?;
        self.tree.set(element, "ticket", ticket.text.trim_end_matches(':'));
        if let Some(last) = self.take_last("loss-policy=") {
            let policy = choose(&POLICIES, after_equals(last));
            let policy = policy.ok_or_else(|| no_such(Choice::LossPolicy, last, after_equals(last), &POLICIES))?;
            self.tree.set(element, "loss-policy", policy);
        }
        let sets = self.resource_sets(Qualifier::Role, None)?;
        self.pair_or_sets(element, &sets, Expected::Resource, &[("rsc", "rsc-role", "rsc-instance")], "role")
    }

    /// Writes resources into attributes if there are just as many as the constraint has attributes for, or else into sets (LANG-41).
    fn pair_or_sets(
        &mut self,
        element: ElementId,
        sets: &ResourceSets,
        expected: Expected,
        attributes: &[(&str, &str, &str)],
        set_attribute: &str,
    ) -> Parsed<()> {
        if sets.lacks_members(attributes.len()) {
            return Err(self.missing(expected));
        }
        match sets.plain(attributes.len()) {
            Some(members) => {
                for (member, names) in members.into_iter().zip(attributes) {
                    self.add_member(element, member, *names);
                }
            }
            None => self.add_sets(element, sets, set_attribute),
        }
        Ok(())
    }

    fn add_member(&mut self, element: ElementId, member: &Member, (name, qualifier_name, instance_name): (&str, &str, &str)) {
        self.tree.set(element, name, &member.id);
        if let Some(qualifier) = &member.qualifier {
            let is_number = qualifier.starts_with(|first: char| first.is_ascii_digit());
            self.tree.set(element, if is_number { instance_name } else { qualifier_name }, qualifier);
        }
    }

    fn not_last(&self, prefix: &str) -> Failure {
        match self.upcoming().iter().find(|word| word.text.starts_with(prefix)) {
            Some(word) => Failure::new(Problem::NotLast { word: word.text.clone() }, word.span.clone()),
            None => self.missing(Expected::Resources),
        }
    }
}

/// The kind of an order. Old texts have a score there (LANG-43).
fn order_kind(word: &Word) -> Parsed<&'static str> {
    let text = word.text.trim_end_matches(':');
    if let Some(kind) = choose(&KINDS, text) {
        return Ok(kind);
    }
    let is_word = text.eq_ignore_ascii_case("advisory");
    match score_attribute(&word.text) {
        ("score", score) if !is_word => {
            Ok(if score.trim_start_matches(['+', '-']).bytes().all(|digit| digit == b'0') { "Optional" } else { "Mandatory" })
        }
        _ => Err(no_such(Choice::OrderKind, word, text, &KINDS)),
    }
}

fn after_equals(word: &Word) -> &str {
    word.text.split_once('=').map_or("", |(_, value)| value)
}
