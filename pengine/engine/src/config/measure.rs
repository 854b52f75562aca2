//! Remedies as updates of a configuration.

use super::edit::{NewValue, Owner};
use super::{Colocation, ConfigBuilder, Location, Order, Step, Subject, promoted};
use crate::analysis::explain::{Change, Measure, NewConstraint, ValueList};

impl ConfigBuilder {
    /// The update for a remedy, or for its part in the configuration. None for a remedy that the controller has a command for, and for
    /// one that changes only the state.
    #[doc(hidden)]
    pub fn of_measure(measure: &Measure) -> Option<Self> {
        let mut update = Self::default();
        let any = |id: &String| Owner::Any(id.clone());
        Some(match measure {
            Measure::SetOption { name, value } => update.option(name, value),
            Measure::SetDefault { name, value } => {
                update.resource_defaults.set(name, value);
                update
            }
            Measure::SetMeta { resource, name, value } => update.set_meta(resource, name, value),
            Measure::SetPriorities { priorities } => {
                priorities.iter().fold(update, |update, (resource, priority)| update.set_meta(resource, "priority", priority))
            }
            Measure::SetValue { owner, list, name, value } => {
                update.edit(any(owner), *list, name, value.clone().map_or(NewValue::Unset, NewValue::Set))
            }
            Measure::StopChecks { constraint, .. } => {
                update.edit(any(constraint), ValueList::Own, "resource-discovery", NewValue::Set("never".to_owned()))
            }
            Measure::Add { id, constraint } => update.with_new(id, constraint),
            Measure::Change { change: Change::Prefer { resource, node, score } } => {
                // The score adds to that of a preference which is there already.
                let id = crate::cib::xml_id(&format!("{resource}-prefers-{node}-by-{score}"));
                update.constraint(Location::node(resource, node, *score).id(&id))
            }
            Measure::Change { change: Change::Enlarge { node, attribute, by } } => {
                update.edit(any(node), ValueList::Utilization, attribute, NewValue::Raise(*by))
            }
            _ => return None,
        })
    }

    fn with_new(self, id: &str, constraint: &NewConstraint) -> Self {
        let subject =
            |resource: &String, is_promoted: bool| if is_promoted { promoted(resource) } else { Subject::from(resource) };
        match constraint {
            NewConstraint::Location { resource, is_promoted, node, score } => {
                self.constraint(Location::node(subject(resource, *is_promoted), node, *score).id(id))
            }
            NewConstraint::Colocation { resource, with, with_promoted, score } => {
                self.constraint(Colocation::new(resource, subject(with, *with_promoted), *score).id(id))
            }
            NewConstraint::Order { first, first_action, then, then_action, is_symmetrical } => {
                let step = |resource: &String, action| Step { resource: resource.clone(), action };
                let order = Order::new(step(first, *first_action), step(then, *then_action)).id(id);
                self.constraint(if *is_symmetrical { order } else { order.one_way() })
            }
        }
    }
}
