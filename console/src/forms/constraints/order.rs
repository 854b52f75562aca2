//! An order: "httpd starts after address has started".

use pengine::cib::{EditableCib, ElementRef, is_true};

use super::super::Subject;
use super::super::form::{Field, Form, Mistake, Section};
use super::super::values::Values;
use super::strength::Strength;
use super::{Constraint, Kind};

pub(super) const KIND: Kind = Kind {
    element: "rsc_order",
    name: "order",
    heading: "Orders",
    about: "An order lets a resource wait for another one. It doesn't bring them to one node; a colocation does that.",
    sentence,
};

/// Each action, with its words for the later service and for the earlier one.
const ACTIONS: [(&str, &str, &str); 4] = [
    ("start", "starts", "has started"),
    ("promote", "is promoted", "was promoted"),
    ("demote", "is demoted", "was demoted"),
    ("stop", "stops", "has stopped"),
];

const KINDS: [(&str, &str); 3] = [
    ("Mandatory", "always"),
    ("Optional", "only if both happen at the same time"),
    ("Serialize", "in any order, but never at the same time"),
];

pub(in super::super) struct Order(Constraint);

/// The actions of the earlier and of the later service.
fn actions(constraint: Option<ElementRef<'_>>) -> (&str, &str) {
    let first = constraint.and_then(|at| at.attr("first-action")).unwrap_or("start");
    (first, constraint.and_then(|at| at.attr("then-action")).unwrap_or(first))
}

fn kind(constraint: Option<ElementRef<'_>>) -> &str {
    let is_optional = Strength::of(constraint.and_then(|at| at.attr("score"))) == Some(Strength::Should(0));
    constraint.and_then(|at| at.attr("kind")).unwrap_or(if is_optional { "Optional" } else { "Mandatory" })
}

fn is_one_way(constraint: Option<ElementRef<'_>>) -> bool {
    constraint.and_then(|at| at.attr("symmetrical")).is_some_and(|text| !is_true(text))
}

fn sentence(constraint: ElementRef<'_>) -> Option<String> {
    let (first, then) = (constraint.attr("first")?, constraint.attr("then")?);
    let words = |action: &str| ACTIONS.into_iter().find(|(name, ..)| *name == action);
    let (first_action, then_action) = actions(Some(constraint));
    let (earlier, later) = (words(first_action)?.2, words(then_action)?.1);
    let condition = match kind(Some(constraint)) {
        "Serialize" => {
            return Some(format!("The {first_action} of {first} and the {then_action} of {then} never run at the same time"));
        }
        "Optional" => ", if both happen at the same time",
        _ => "",
    };
    let reverse = if is_one_way(Some(constraint)) { "; the way back has no order" } else { "" };
    Some(format!("{then} {later} after {first} {earlier}{condition}{reverse}"))
}

impl Order {
    pub(in super::super) fn find(cib: &EditableCib, id: Option<&str>) -> Option<Self> {
        KIND.find(cib, id).map(Self)
    }
}

impl Subject for Order {
    fn form(&self, cib: &EditableCib) -> Form {
        let element = self.0.element(cib);
        let (first, then) = actions(element);
        let ways = [("", "has the reverse order"), ("false", "has no order")];
        let rows = vec![
            vec![
                self.0.service(cib, "service", "Resource", "then"),
                Field::choice("action", "Action", Some(then), &ACTIONS.map(|(name, later, _)| (name, later))),
            ],
            vec![
                self.0.service(cib, "first", "after this resource", "first"),
                Field::choice("first-action", "Its action", Some(first), &ACTIONS.map(|(name, _, earlier)| (name, earlier))),
            ],
            vec![
                Field::choice("kind", "When", Some(kind(element)), &KINDS),
                Field::choice("symmetrical", "The way back", is_one_way(element).then_some("false"), &ways)
                    .hint("What starts later stops earlier."),
            ],
        ];
        self.0.form(cib, vec![Section::new("What the order says", rows)])
    }

    fn apply(&self, cib: &mut EditableCib, values: &Values) -> Result<String, Mistake> {
        let (first, then) = (values.get("first"), values.get("service"));
        if first == then {
            return Err(Mistake::at("first", "Choose two different resources."));
        }
        let are_starts = values.get("action") == "start" && values.get("first-action") == "start";
        let attributes = [
            ("score", None),
            ("kind", values.given("kind")),
            ("first", Some(first)),
            ("first-action", values.given("first-action").filter(|_| !are_starts)),
            ("then", Some(then)),
            ("then-action", values.given("action").filter(|_| !are_starts)),
            ("symmetrical", values.given("symmetrical")),
        ];
        let element = self.0.set(cib, values, &format!("{then}-after-{first}"), &attributes)?;
        Ok(self.0.label(cib, element))
    }
}
