//! A colocation: "httpd must run where address runs".

use pengine::cib::{EditableCib, ElementRef};

use super::super::Subject;
use super::super::form::{Field, Form, Mistake, Section};
use super::super::values::Values;
use super::strength::Strength;
use super::{Constraint, Kind, role_words};

pub(super) const KIND: Kind = Kind {
    element: "rsc_colocation",
    name: "colocation",
    heading: "Colocations",
    about: "A colocation keeps a resource with another one, or away from it. The other one chooses its node first.",
    sentence,
};

pub(in super::super) struct Colocation(Constraint);

fn sentence(constraint: ElementRef<'_>) -> Option<String> {
    let (service, other, strength) =
        (constraint.attr("rsc")?, constraint.attr("with-rsc")?, Strength::of(constraint.attr("score"))?);
    let (verb, other_verb) = (role_words(constraint.attr("rsc-role")).0, role_words(constraint.attr("with-rsc-role")).1);
    let place = match constraint.attr("node-attribute").filter(|name| *name != "#uname") {
        Some(name) => format!("on a node with the same {name} as that where"),
        None => "where".to_owned(),
    };
    Some(format!("{service} {} {verb} {place} {other} {other_verb}{}", strength.word(), strength.remark()))
}

impl Colocation {
    pub(in super::super) fn find(cib: &EditableCib, id: Option<&str>) -> Option<Self> {
        KIND.find(cib, id).map(Self)
    }
}

impl Subject for Colocation {
    fn form(&self, cib: &EditableCib) -> Form {
        let roles = [None, Some("Promoted"), Some("Unpromoted")];
        let (own, others) = (
            roles.map(|role| (role.unwrap_or_default(), role_words(role).0)),
            roles.map(|role| (role.unwrap_or_default(), role_words(role).1)),
        );
        let [strength, score] = Strength::of(self.0.attribute(cib, "score")).unwrap_or(Strength::Must).fields("must");
        let sentence = vec![
            self.0.service(cib, "service", "Resource", "rsc"),
            strength,
            Field::choice("role", "Role", self.0.attribute(cib, "rsc-role"), &own),
            self.0.service(cib, "with", "where this resource", "with-rsc"),
            Field::choice("with-role", "Its role", self.0.attribute(cib, "with-rsc-role"), &others),
        ];
        self.0.form(cib, vec![Section::new("What the colocation says", vec![sentence, vec![score]])])
    }

    fn apply(&self, cib: &mut EditableCib, values: &Values) -> Result<String, Mistake> {
        let (service, other, strength) = (values.get("service"), values.get("with"), Strength::read(values)?);
        if service == other {
            return Err(Mistake::at("with", "Choose two different resources."));
        }
        let score = strength.score();
        let attributes = [
            ("score", Some(score.as_str())),
            ("rsc", Some(service)),
            ("rsc-role", values.given("role")),
            ("with-rsc", Some(other)),
            ("with-rsc-role", values.given("with-role")),
        ];
        let word = if matches!(strength, Strength::Must | Strength::Should(_)) { "with" } else { "not-with" };
        let element = self.0.set(cib, values, &format!("{service}-{word}-{other}"), &attributes)?;
        Ok(self.0.label(cib, element))
    }
}
