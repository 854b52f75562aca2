//! Reads the `constraints` section: locations, colocations, orders and tickets, in document order.

pub mod colocate;
pub mod colocation;
pub mod expand;
pub mod location;
pub mod order;
pub mod ticket;

use crate::cib::{ElementRef, Score};
use crate::model::{Problem, Role, SchedulerState};

/// A constraint's element and id.
#[derive(Debug, Clone, Copy)]
pub struct Constraint<'c> {
    /// Its id.
    pub id: &'c str,
    /// The element.
    pub element: ElementRef<'c>,
}

impl<'c> Constraint<'c> {
    /// Returns the value of an attribute.
    pub fn attr(&self, name: &str) -> Option<&'c str> {
        self.element.attr(name)
    }
}

/// Reads all constraints (PLACE-1 phase 11).
pub fn read(run: &mut SchedulerState<'_>) {
    let cib = run.cib;
    let Some(section) = cib.section("constraints") else { return };
    for element in section.children() {
        let Some(id) = element.id() else {
            run.diagnose(element.name(), Problem::ConstraintWithoutId { kind: element.name().to_owned() });
            continue;
        };
        let constraint = Constraint { id, element };
        match element.name() {
            "rsc_location" => location::read(run, constraint),
            "rsc_colocation" => colocation::read(run, constraint),
            "rsc_order" => order::read(run, constraint),
            "rsc_ticket" => ticket::read(run, constraint),
            kind => run.diagnose(id, Problem::UnsupportedConstraint { kind: kind.to_owned() }),
        }
    }
}

/// Returns an attribute that the constraint must have. `part` is its name in the message if it is missing.
fn required_attr<'c>(
    run: &mut SchedulerState<'_>,
    constraint: Constraint<'c>,
    name: &str,
    part: &'static str,
) -> Option<&'c str> {
    let value = constraint.attr(name);
    if value.is_none() {
        run.diagnose(constraint.id, Problem::MissingPart { constraint: constraint.id.to_owned(), part });
    }
    value
}

/// Parses the role that a constraint is limited to. `None` means any role, as for `Started` (COLO-20). The error is the unknown
/// role.
fn role_filter(text: Option<&str>) -> Result<Option<Role>, &str> {
    let Some(text) = text else { return Ok(None) };
    match Role::parse(text) {
        Some(Role::Started) => Ok(None),
        Some(role) => Ok(Some(role)),
        None => Err(text),
    }
}

/// As [`role_filter`], but records a problem for an unknown role.
fn role_filter_or_diagnose(run: &mut SchedulerState<'_>, constraint: Constraint<'_>, text: Option<&str>) -> Option<Option<Role>> {
    let role = role_filter(text);
    role.map_err(|role| {
        let problem = Problem::InvalidRole { constraint: constraint.id.to_owned(), role: role.to_owned() };
        run.diagnose(constraint.id, problem);
    })
    .ok()
}

fn parse_score(run: &SchedulerState<'_>, text: &str) -> Option<Score> {
    Score::parse(text, run.cluster.options.health_words)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn started_and_no_role_are_any_role() {
        assert_eq!(role_filter(None), Ok(None));
        assert_eq!(role_filter(Some("started")), Ok(None));
        assert_eq!(role_filter(Some("Slave")), Ok(Some(Role::Unpromoted)));
        assert_eq!(role_filter(Some("Stopped")), Ok(Some(Role::Stopped)));
        assert_eq!(role_filter(Some("Unknown")), Err("Unknown"));
    }
}
