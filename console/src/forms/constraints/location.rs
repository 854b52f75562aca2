//! A location: "web should run on alice", or on the nodes that pass the tests of one rule.

use pengine::cib::{EditableCib, ElementId, ElementRef};

use super::super::Subject;
use super::super::form::{Field, Form, Mistake, Section};
use super::super::names::{self, node_names};
use super::super::values::Values;
use super::strength::Strength;
use super::{Constraint, Kind, role_words, set_attributes};

pub(super) const KIND: Kind = Kind {
    element: "rsc_location",
    name: "location",
    heading: "Locations",
    about: "A location draws a resource to some nodes, or keeps it off them. Only 'must not' rules a node out.",
    sentence,
};

/// The comparisons of a test, with their words.
const COMPARISONS: [(&str, &str); 8] = [
    ("eq", "is"),
    ("ne", "is not"),
    ("lt", "is less than"),
    ("lte", "is at most"),
    ("gt", "is greater than"),
    ("gte", "is at least"),
    ("defined", "is set"),
    ("not_defined", "is not set"),
];

/// How many rows a form has for further tests.
const SPARE_ROWS: usize = 2;

pub(in super::super) struct Location(Constraint);

/// A test of a node attribute.
struct Test<'v> {
    /// Its row in the form, from 0.
    row: usize,
    attribute: &'v str,
    comparison: &'v str,
    value: Option<&'v str>,
}

fn test_words(test: ElementRef<'_>) -> Option<String> {
    let (_, words) = COMPARISONS.into_iter().find(|(name, _)| test.attr("operation") == Some(name))?;
    let attribute = test.attr("attribute").filter(|_| test.name() == "expression" && test.attr("value-source").is_none())?;
    let attribute = if attribute == "#uname" { "the name" } else { attribute };
    Some(test.attr("value").map_or_else(|| format!("{attribute} {words}"), |value| format!("{attribute} {words} {value}")))
}

fn sentence(constraint: ElementRef<'_>) -> Option<String> {
    let (scored, nodes) = match constraint.children().collect::<Vec<_>>()[..] {
        [] => (constraint, constraint.attr("node")?.to_owned()),
        [rule] if rule.name() == "rule" => {
            let tests: Vec<String> = rule.children().map(test_words).collect::<Option<_>>()?;
            let join = if rule.attr("boolean-op") == Some("or") { " or " } else { " and " };
            (rule, format!("nodes where {}", tests.join(join)))
        }
        _ => return None,
    };
    let (service, strength) = (constraint.attr("rsc")?, Strength::of(scored.attr("score"))?);
    let (infinitive, verb) = role_words(scored.attr("role").or(constraint.attr("role")));
    Some(match strength {
        // It runs elsewhere if these nodes are gone.
        Strength::Must => format!("{service} {verb} on {nodes} whenever it can"),
        _ => format!("{service} {} {infinitive} on {nodes}{}", strength.word(), strength.remark()),
    })
}

fn tests(values: &Values) -> Result<Vec<Test<'_>>, Mistake> {
    let rows = values.numbered("attribute").zip(values.numbered("comparison")).zip(values.numbered("value"));
    let mut tests = Vec::new();
    for (row, (((field, attribute), (_, comparison)), (value_field, value))) in rows.enumerate() {
        let value = match (attribute, value) {
            ("", "") => continue,
            ("", _) => return Err(Mistake::at(field, "Name the attribute that is tested, or empty the value, too.")),
            (_, "") if comparison.ends_with("defined") => None,
            _ if comparison.ends_with("defined") => {
                return Err(Mistake::at(value_field, "This test takes no value. Empty the field."));
            }
            (_, "") => return Err(Mistake::at(value_field, format!("Say what {attribute} is compared with."))),
            _ => Some(value),
        };
        tests.push(Test { row, attribute, comparison, value });
    }
    Ok(tests)
}

/// Gives a location a rule with these tests. What the form doesn't show of a present rule stays.
fn set_rule(cib: &mut EditableCib, location: ElementId, attributes: &[(&str, Option<&str>)], tests: &[Test<'_>]) {
    let (mut ids, owner) = (names::ids(cib), cib.element(location).id().unwrap_or_default().to_owned());
    let rule = cib.element(location).child("rule").map(ElementRef::element_id);
    let rule =
        rule.unwrap_or_else(|| cib.tree_mut().add_child_with(location, "rule", &[("id", &ids.take(&format!("{owner}-rule")))]));
    set_attributes(cib, rule, attributes);
    let mut former: Vec<Option<ElementId>> = cib.element(rule).children().map(|test| Some(test.element_id())).collect();
    for &Test { row, attribute, comparison, value } in tests {
        let test = former.get_mut(row).and_then(Option::take).unwrap_or_else(|| {
            cib.tree_mut().add_child_with(rule, "expression", &[("id", &ids.take(&format!("{owner}-rule-expression")))])
        });
        set_attributes(cib, test, &[("attribute", Some(attribute)), ("operation", Some(comparison)), ("value", value)]);
    }
    former.into_iter().flatten().for_each(|test| cib.tree_mut().remove(test));
}

impl Location {
    pub(in super::super) fn find(cib: &EditableCib, id: Option<&str>) -> Option<Self> {
        KIND.find(cib, id).map(Self)
    }
}

impl Subject for Location {
    fn form(&self, cib: &EditableCib) -> Form {
        let rule = self.0.element(cib).and_then(|constraint| constraint.child("rule"));
        let attribute = |name| rule.and_then(|rule| rule.attr(name)).or(self.0.attribute(cib, name));
        let [strength, score] =
            Strength::of(attribute("score")).unwrap_or(Strength::Should(100)).fields("will, whenever it can,");
        let role = Field::choice("role", "Role", attribute("role"), &[("", "run"), ("Promoted", "be promoted")]);
        let node = Field::one_of("node", "on this node", attribute("node"), "those that pass the rule", &node_names(cib));
        let present: Vec<ElementRef<'_>> = rule.into_iter().flat_map(ElementRef::children).collect();
        let row = |at: usize| {
            let (name, value) =
                (|field: &str| format!("{field}{}", at + 1), |name| present.get(at).and_then(|test| test.attr(name)));
            vec![
                Field::text(&name("attribute"), "Attribute of the node", value("attribute")),
                Field::choice(&name("comparison"), "Test", value("operation").or(Some("eq")), &COMPARISONS),
                Field::text(&name("value"), "Value", value("value")),
            ]
        };
        let mut rows: Vec<Vec<Field>> = (0..present.len() + SPARE_ROWS).map(row).collect();
        let join = attribute("boolean-op").filter(|word| *word == "or");
        rows.push(vec![Field::choice("join", "A node must pass", join, &[("", "all tests"), ("or", "one test")])]);
        let rule = Section::new("Or a rule", rows)
            .hint("For example 'site is north', or 'pingd is not set'. The attribute #uname is the name of a node.");
        let sentence = vec![self.0.service(cib, "service", "Resource", "rsc"), strength, role, node];
        self.0.form(cib, vec![Section::new("What the location says", vec![sentence, vec![score]]), rule])
    }

    fn apply(&self, cib: &mut EditableCib, values: &Values) -> Result<String, Mistake> {
        let (service, node, strength, tests) =
            (values.get("service"), values.given("node"), Strength::read(values)?, tests(values)?);
        if node.is_some() != tests.is_empty() {
            return Err(Mistake::at("node", "Choose a node or write a rule, but not both."));
        }
        let (score, role) = (strength.score(), values.given("role"));
        let word = if matches!(strength, Strength::Must | Strength::Should(_)) { "on" } else { "off" };
        let usual_id = format!("{service}-{word}-{}", node.or(tests.first().map(|test| test.attribute)).unwrap_or_default());
        let attributes = [("rsc", Some(service)), ("role", node.and(role)), ("node", node), ("score", node.and(Some(&score)))];
        let element = self.0.set(cib, values, &usual_id, &attributes)?;
        if node.is_none() {
            set_rule(cib, element, &[("role", role), ("score", Some(&score)), ("boolean-op", values.given("join"))], &tests);
        } else if let Some(rule) = cib.element(element).child("rule").map(ElementRef::element_id) {
            cib.tree_mut().remove(rule);
        }
        Ok(self.0.label(cib, element))
    }
}
