//! The failures in an answer, for a caller that has evidence on them.

use crate::agent::{error_reading, trigger_reading};
use crate::analysis::explain::{Chain, Diagnosis, Fact, Observation};
use crate::cib::TimeZone;
use crate::read::history::matching::base_name;

/// The primitive, the node, the operation and the time.
type Failure<'f> = (&'f str, &'f str, &'f str, i64);

impl Chain {
    /// The failures among some causes, the newest first. Each comes with the time in which logs may tell of its cause.
    #[doc(hidden)]
    #[must_use]
    pub fn failures(chains: &[Self]) -> Vec<(Failure<'_>, (i64, i64))> {
        let mut failures = Vec::from_iter(chains.iter().filter_map(|chain| match &chain.fact {
            Fact::Failure { resource, node, failure, .. } => {
                Some(((base_name(resource), &**node, &*failure.operation, failure.at?), failure.span?))
            }
            _ => None,
        }));
        failures.sort_by_key(|&((.., at), _)| std::cmp::Reverse(at));
        failures
    }

    /// Lets its times be written like those of another CIB.
    #[doc(hidden)]
    pub fn show_in(&mut self, zone: Option<TimeZone>) {
        if let Fact::Failure { failure, .. } = &mut self.fact {
            failure.zone = zone;
        }
    }

    /// Adapts the advice to the evidence on an operation of a primitive: its lines that name errors, those about earlier changes on the
    /// node, and whether the service was gone.
    #[doc(hidden)]
    pub fn weigh_evidence(&mut self, (primitive, operation): (&str, &str), errors: &[&str], changes: &[&str], has_exited: bool) {
        if let Fact::Failure { resource, failure, .. } = &mut self.fact
            && base_name(resource) == primitive
            && failure.operation == operation
        {
            let signs = &mut failure.signs;
            (signs.has_exited, signs.has_error) = (has_exited, !errors.is_empty());
            signs.reading = errors.iter().find_map(|line| error_reading(line)).or_else(|| trigger_reading(changes));
        }
    }
}

impl Diagnosis {
    /// Drops the guesses about the failures of a primitive, because there is evidence on them.
    #[doc(hidden)]
    pub fn note_evidence(&mut self, primitive: &str) {
        self.observations
            .retain(|observation| !matches!(observation, Observation::KnownFailure { resource, .. } if resource == primitive));
    }
}
