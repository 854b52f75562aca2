//! How long a transition takes services away.

mod durations;
mod name;
#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests;
mod timeline;

use indexmap::IndexMap;
use rustc_hash::{FxBuildHasher, FxHashMap};

use crate::cib::Cib;
use crate::read::history::matching::base_name;
use crate::transition::Transition;
use durations::Durations;
#[doc(hidden)]
pub use durations::Measurement;
use name::ActionName;
use timeline::{Span, timeline};

/// What a service lacks for some time.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(rename_all = "snake_case"))]
#[non_exhaustive]
pub enum InterruptionKind {
    /// It doesn't run.
    Stopped,
    /// It isn't promoted. It may run meanwhile.
    Demoted,
}

/// A time during which a transition takes a service away.
#[derive(Debug, Clone, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[non_exhaustive]
pub struct Interruption {
    /// The primitive resource, or its instance, such as `db:1`.
    pub resource: String,
    /// What it lacks.
    pub kind: InterruptionKind,
    /// The estimated time in milliseconds. `None` if the transition doesn't start or promote the service again.
    pub duration_ms: Option<u64>,
    /// Whether the durations of all actions are known. Otherwise the interruption takes at least the estimated time.
    pub is_complete: bool,
}

/// What happens to an instance, with the times.
#[derive(Default)]
struct Changes {
    stop: Option<Span>,
    start: Option<Span>,
    demote: Option<Span>,
    promote: Option<Span>,
    migrates: bool,
}

/// Estimates for how long a transition takes services away: those that it stops or demotes. A live migration takes nothing away.
///
/// A service is away from the beginning of its stop to the end of its start. The operation histories in the CIB tell how long such
/// operations took before. An instance that is demoted can be followed by another instance of its clone, which is promoted.
///
/// A promoted instance that restarts has two entries.
#[must_use]
pub fn interruptions(cib: &Cib, transition: &Transition) -> Vec<Interruption> {
    interruptions_by(cib, &[], transition)
}

/// The same with further measurements. A history has only the last operation, so it rarely tells how long a stop takes.
pub(crate) fn interruptions_by(cib: &Cib, measurements: &[Measurement], transition: &Transition) -> Vec<Interruption> {
    let durations = Durations::read(cib).with(measurements);
    let instances = changes(transition, &durations);
    let mut successors = successors(&instances);
    let mut found = Vec::new();
    for (resource, changes) in instances {
        if changes.migrates || !durations.knows(resource) {
            continue;
        }
        let mut add = |kind, from: Span, to| found.push(interruption(resource, kind, from, to));
        if let Some(demote) = changes.demote {
            let successor = || successors.get_mut(base_name(resource)).and_then(Iterator::next);
            add(InterruptionKind::Demoted, demote, changes.promote.or_else(successor));
        }
        if let Some(stop) = changes.stop {
            add(InterruptionKind::Stopped, stop, changes.start);
        }
    }
    found
}

/// Returns what happens to each instance, in the order of the transition.
fn changes<'t>(transition: &'t Transition, durations: &Durations<'_>) -> IndexMap<&'t str, Changes, FxBuildHasher> {
    let mut instances: IndexMap<&str, Changes, FxBuildHasher> = IndexMap::default();
    for (synapse, span) in transition.synapses.iter().zip(timeline(transition, durations)) {
        let (Some(name), Some(span)) = (ActionName::of(&synapse.action), span) else { continue };
        let changes = instances.entry(name.resource).or_default();
        let place = match name.operation {
            "stop" => &mut changes.stop,
            "start" => &mut changes.start,
            "demote" => &mut changes.demote,
            "promote" => &mut changes.promote,
            "migrate_to" | "migrate_from" => {
                changes.migrates = true;
                continue;
            }
            _ => continue,
        };
        // A service that runs on several nodes is away when the last of them stops it.
        if place.is_none_or(|other| other.begin.time < span.begin.time) {
            *place = Some(span);
        }
    }
    instances
}

/// Returns the promotions that can replace a demoted instance, for each clone.
fn successors<'t>(instances: &IndexMap<&'t str, Changes, FxBuildHasher>) -> FxHashMap<&'t str, std::vec::IntoIter<Span>> {
    let mut promotions: FxHashMap<&str, Vec<Span>> = FxHashMap::default();
    for (resource, changes) in instances.iter().filter(|(_, changes)| changes.demote.is_none()) {
        promotions.entry(base_name(resource)).or_default().extend(changes.promote);
    }
    promotions.into_iter().map(|(resource, spans)| (resource, spans.into_iter())).collect()
}

fn interruption(resource: &str, kind: InterruptionKind, from: Span, to: Option<Span>) -> Interruption {
    let duration = |to: Span| {
        if from.begin.is_known {
            to.end.time.saturating_sub(from.begin.time)
        } else {
            // It begins later than estimated. Only its own actions take some time for certain.
            from.length().saturating_add(to.length())
        }
    };
    Interruption {
        resource: resource.to_owned(),
        kind,
        duration_ms: to.map(duration),
        is_complete: to.is_none_or(|to| to.end.is_known),
    }
}
