//! Says why services don't run that should, in the words of `pengine explain`.

use std::collections::BTreeSet;

use pengine::explain::{Chain, MainCause, diagnose};
use pengine::{Cib, Settings};
use pengine_control::{Health, Problem, ProblemKind};

use crate::clock::now;

/// How many services are explained. Each explanation takes several plans.
const MOST: usize = 5;

/// Whether a cause is missing that this part can find. An older daemon names none, and none does to a user with limited rights.
pub(super) fn is_missing(problem: &Problem) -> bool {
    problem.kind == ProblemKind::StoppedResource && problem.cause.is_empty()
}

/// The same problem in an earlier state.
fn earlier<'h>(known: &'h Health, problem: &Problem) -> Option<&'h Problem> {
    known.problems.iter().find(|known| (known.kind, &known.subject) == (problem.kind, &problem.subject))
}

/// Whether each missing cause was looked for in an earlier state.
pub(super) fn are_known(known: &Health, health: &Health) -> bool {
    health.problems.iter().filter(|problem| is_missing(problem)).all(|problem| earlier(known, problem).is_some())
}

/// Takes causes over that are known already.
pub(super) fn take_over(known: &Health, health: &mut Health) {
    for problem in health.problems.iter_mut().filter(|problem| is_missing(problem)) {
        problem.cause = earlier(known, problem).map(|same| same.cause.clone()).unwrap_or_default();
    }
}

/// Finds the causes that are missing.
pub(super) fn find(cib: &Cib, health: &mut Health) {
    for problem in health.problems.iter_mut().filter(|problem| is_missing(problem)).take(MOST) {
        problem.cause = cause(cib, &problem.subject).unwrap_or_default();
    }
}

/// The problems of services that stay stopped although they should run. Pacemaker doesn't tell them itself.
pub(super) fn stopped<'s>(cib: &Cib, services: impl Iterator<Item = &'s str>) -> Vec<Problem> {
    let services: BTreeSet<&str> = services.collect();
    let problem = |service: &str| {
        Some(Problem {
            kind: ProblemKind::StoppedResource,
            subject: service.to_owned(),
            text: format!("{service} does not run: there is no node where it can start"),
            cause: cause(cib, service)?,
            remedy: String::new(),
        })
    };
    services.into_iter().take(MOST).filter_map(problem).collect()
}

/// What keeps a service off all nodes. `None` if it will start, or if somebody has stopped it or what it needs.
fn cause(cib: &Cib, service: &str) -> Option<String> {
    let diagnosis = diagnose(cib, &Settings { now: now(), ..Settings::default() }, service, None).ok()?;
    let is_kept_off = matches!(diagnosis.answer?.cause, MainCause::KeptOff { .. } | MainCause::NotAllowed { .. });
    is_kept_off.then(|| Chain::brief(&diagnosis.chains))
}
