//! Answers a person's question: judges the expectations, finds their obstacles, and tries all candidates.

use super::ties::Ties;
use super::trials::{Breadth, Trials};
use super::{Aim, Effort, Events, Expectations, Future, Miss, Solution, additions, corrections, repairs, settings};
use crate::analysis::audit::has_live_state;
use crate::analysis::audit::situation::settled;
use crate::analysis::explain::{
    Chain, Hint, Observation, Subject, Wait, chains, chains_against, hints_about, observations_about, unfenceable,
};
use crate::analysis::outcome::{Outcome, State};
use crate::analysis::simulate::SimulateError;
use crate::cib::Cib;
use crate::model::Settings;
use crate::schedule::Snapshot;

/// For how many subjects of unmet expectations the causes are looked for.
const EXPLAINED: usize = 3;

/// The result of a search.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct SearchResult {
    /// What the cluster does without a change.
    pub outcome: Outcome,
    pub misses: Vec<Miss>,
    /// The cluster has no quorum in the end.
    pub lacks_quorum: bool,
    /// The facts that lead to what the cluster does instead.
    pub obstacles: Vec<Chain>,
    pub waits: Vec<Wait>,
    pub hints: Vec<Hint>,
    pub observations: Vec<Observation>,
    /// The best first. They are dangerous only if no harmless one was found.
    pub solutions: Vec<Solution>,
    pub effort: Effort,
}

/// Judges the expectations, and searches if some don't hold. `progress` gets the number of trials so far, and of those that are planned.
pub(crate) fn search(
    cib: &Cib,
    settings: &Settings,
    events: &Events,
    expectations: &dyn Expectations,
    progress: &mut dyn FnMut(usize, usize),
) -> Result<SearchResult, SimulateError> {
    let settings = &Settings { keep_causes: false, keep_scores: false, ..settings.clone() };
    // Otherwise a change could seem to help only because the first start then avoids the node that fails.
    let started = (events.change_state() && !has_live_state(cib)).then(|| settled(cib.clone(), settings, events)).transpose()?;
    let cib = started.as_ref().unwrap_or(cib);
    let (future, end) = Future::of(cib.clone(), settings, events)?;
    let after = State::of(&end, settings).knowing_off(&events.injections.node_fail).knowing_failed(&future.course.unrecovered);
    let outcome = Outcome::between(&State::of(cib, settings), &after, &future.course.steps);
    let misses = expectations.misses(&future);
    let lacks_quorum = !future.course.has_quorum;
    if misses.is_empty() {
        return Ok(SearchResult { outcome, lacks_quorum, ..SearchResult::default() });
    }
    let start = &future.start.cib;
    let read = Snapshot::read(start, settings).run;
    let ties = Ties::of(&read, &future.course, expectations.aims(), &misses);
    let candidates = [repairs::all(&ties, events), corrections::all(&ties), settings::all(&ties), additions::all(&ties)].concat();
    let mut subjects: Vec<&str> = misses.iter().filter_map(|miss| miss.subject.as_deref()).take(EXPLAINED).collect();
    subjects.dedup();
    // What happens only in a later transition has its causes in the state at the end.
    let found = [start, &end].into_iter().map(|cib| obstacles(cib, settings, &ties, &subjects));
    let obstacles =
        found.into_iter().find(|chains| !chains.is_empty()).unwrap_or_else(|| obstacles_on_wanted_nodes(&end, settings, &ties));
    let (solutions, effort) =
        Trials { cib, settings, events, expectations, ties: &ties, causes: &obstacles, breadth: Breadth::All }
            .solve(candidates, progress);
    let hints = subjects.first().map(|subject| hints_about(start, settings, subject)).unwrap_or_default();
    let observations =
        subjects.first().map(|subject| observations_about(start, settings, subject, &obstacles)).unwrap_or_default();
    let waits = unfenceable(&end, settings, &future.course.unfenced);
    Ok(SearchResult { outcome, misses, lacks_quorum, obstacles, waits, hints, observations, solutions, effort })
}

fn obstacles(cib: &Cib, settings: &Settings, ties: &Ties<'_>, subjects: &[&str]) -> Vec<Chain> {
    let subjects =
        subjects.iter().map(|&name| if ties.resource(name).is_some() { Subject::Resource(name) } else { Subject::Node(name) });
    let mut all: Vec<Chain> = Vec::new();
    // A resource that is no longer configured has no causes.
    for chain in chains(cib, settings, &subjects.collect::<Vec<_>>()).into_iter().flatten().flatten() {
        if chain.is_obstacle() && all.iter().all(|known| known.fact != chain.fact) {
            all.push(chain);
        }
    }
    all
}

/// A resource that runs well has no causes, but something keeps it off the node where it is expected.
fn obstacles_on_wanted_nodes(cib: &Cib, settings: &Settings, ties: &Ties<'_>) -> Vec<Chain> {
    let places = Vec::from_iter(ties.aims.iter().filter_map(|aim| match aim {
        Aim::Place { resource, node, is_promoted: false, is_wanted: true } => Some((resource.as_str(), node.as_str())),
        _ => None,
    }));
    let found = if places.is_empty() { Vec::new() } else { chains_against(cib, settings, &places) };
    found.into_iter().filter(Chain::is_obstacle).collect()
}
