//! Rules about the attributes of nodes.

use super::part::Part;

/// A condition that some nodes meet.
///
/// ```
/// # use pengine_engine as pengine;
/// use pengine::config::attribute;
///
/// let fast = attribute("disk").is("ssd").and(attribute("cores").at_least(8));
/// ```
#[derive(Debug, Clone)]
#[must_use]
pub struct Rule {
    part: Part,
    /// Its part of the id of a constraint.
    pub(super) label: String,
}

/// An attribute of nodes, to make a [`Rule`] from.
#[derive(Debug, Clone)]
#[must_use]
pub struct Attribute(String);

/// The attribute with this name. `#uname` is the name of the node.
pub fn attribute(name: impl Into<String>) -> Attribute {
    Attribute(name.into())
}

impl Attribute {
    /// The node has it.
    pub fn is_set(self) -> Rule {
        self.test("defined", None)
    }

    /// The node lacks it.
    pub fn is_unset(self) -> Rule {
        self.test("not_defined", None)
    }

    /// It has this value.
    pub fn is(self, value: impl ToString) -> Rule {
        self.test("eq", Some((value.to_string(), "string")))
    }

    /// It has another value, or none.
    pub fn is_not(self, value: impl ToString) -> Rule {
        self.test("ne", Some((value.to_string(), "string")))
    }

    /// It is at least this number.
    pub fn at_least(self, number: i64) -> Rule {
        self.test("gte", Some((number.to_string(), "integer")))
    }

    /// It is less than this number. A node that lacks it doesn't meet the rule.
    pub fn less_than(self, number: i64) -> Rule {
        self.test("lt", Some((number.to_string(), "integer")))
    }

    fn test(self, operation: &str, value: Option<(String, &str)>) -> Rule {
        let mut label = format!("{}-{operation}", self.0.trim_start_matches('#'));
        let mut part = Part::new("expression").with("attribute", self.0).with("operation", operation);
        if let Some((value, kind)) = value {
            label = format!("{label}-{value}");
            part = part.with("value", value).with("type", kind);
        }
        Rule { part, label }
    }
}

impl Rule {
    /// The node meets both rules.
    pub fn and(self, other: Self) -> Self {
        self.join("and", other)
    }

    /// The node meets one of the rules.
    pub fn or(self, other: Self) -> Self {
        self.join("or", other)
    }

    fn join(self, word: &str, other: Self) -> Self {
        let label = format!("{}-{word}-{}", self.label, other.label);
        let is_alike = self.part.attributes.get("boolean-op") == Some(word);
        let first = if is_alike { self.part } else { Part::new("rule").with("boolean-op", word).with_children([self.part]) };
        Self { part: first.with_children([other.part]), label }
    }

    /// The rule as an element.
    pub(super) fn into_part(self) -> Part {
        if self.part.name == "rule" { self.part } else { Part::new("rule").with_children([self.part]) }
    }
}
