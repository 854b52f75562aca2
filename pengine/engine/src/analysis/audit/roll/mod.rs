//! Plans to take one node after the other out of service and back, in the order that interrupts services least.

mod proof;
mod survey;
#[cfg(all(test, feature = "configure"))]
#[allow(clippy::unwrap_used)]
mod tests;
mod trial;

use super::premises::Premises;
use crate::analysis::interruption::{Interruption, InterruptionKind, Measurement};
use crate::analysis::outcome::Outcome;
use crate::cib::Cib;
use crate::model::Settings;

pub use proof::{Proof, TrialMove, proof, with_trial};
pub use survey::{Lack, LackKind, Survey};
use trial::{State, Trials};

/// All orders are tried for so many last nodes. Before that, the node with the least to lose comes next.
const SEARCHED_NODES: usize = 4;
/// With more services, trying all these orders would take many seconds.
const MOST_SEARCHED_SERVICES: usize = 200;

/// The nodes to take out of service, and what is known beyond the CIB.
#[derive(Debug, Clone, Copy)]
pub struct Request<'r> {
    /// The nodes.
    pub nodes: &'r [String],
    /// This one has to come last.
    pub last: Option<&'r str>,
    /// They say whose loss is accepted.
    pub premises: &'r Premises,
    /// How long operations have taken.
    pub measurements: &'r [Measurement],
}

/// What happens when a node goes into standby and comes back.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Turn {
    /// The node.
    pub node: String,
    /// What users of the services notice. It names services, and has no duration if that is unknown.
    pub interruptions: Vec<Interruption>,
    /// What the standby comes to.
    pub outcome: Outcome,
    /// What the end of the standby comes to, if that interrupts a service again.
    pub on_return: Option<Outcome>,
    /// The move that then proves that the node works. Only [`with_trial`] looks for it.
    pub trial: Option<TrialMove>,
    /// In the last turn, what the release of that resource comes to, if that interrupts a service again.
    pub on_release: Option<Outcome>,
    /// The reasons not to do it.
    pub obstacles: Vec<Obstacle>,
}

/// A reason not to take a node out of service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Obstacle {
    /// A service would lack this while the node is away.
    Meanwhile(Lack),
    /// It would still lack this when the node is back.
    Afterwards(Lack),
    /// The cluster would not come to rest.
    Unrest,
}

/// Returns a turn for each node, in the best order.
#[must_use]
pub fn plan(cib: &Cib, settings: &Settings, request: Request<'_>) -> Vec<Turn> {
    let (mut trials, state) = Trials::begin(cib, settings, request);
    turns_from(&mut trials, &state, request)
}

fn turns_from(trials: &mut Trials<'_>, state: &State, request: Request<'_>) -> Vec<Turn> {
    let searched = if state.survey.services.len() > MOST_SEARCHED_SERVICES { 1 } else { SEARCHED_NODES };
    let mut left: Vec<&str> = request.nodes.iter().map(String::as_str).collect();
    let (mut turns, mut reached): (Vec<Turn>, Option<State>) = (Vec::new(), None);
    while left.len() > searched {
        let before = reached.as_ref().unwrap_or(state);
        let Some(&next) = by_burden(before, &left, request.last).first() else { break };
        let (turn, after) = trials.take_turn(before, next);
        turns.push(turn);
        reached = Some(after);
        left.retain(|&node| node != next);
    }
    turns.extend(best_order(trials, reached.as_ref().unwrap_or(state), &left, request.last));
    turns
}

fn best_order(trials: &mut Trials<'_>, state: &State, left: &[&str], last: Option<&str>) -> Vec<Turn> {
    let beginning_with = |first: &str| {
        let (turn, after) = trials.take_turn(state, first);
        let rest: Vec<&str> = left.iter().copied().filter(|&node| node != first).collect();
        [vec![turn], best_order(trials, &after, &rest, last)].concat()
    };
    by_burden(state, left, last).into_iter().map(beginning_with).min_by_key(|turns| cost(turns)).unwrap_or_default()
}

/// The nodes that may come next, those with the least to lose first.
fn by_burden<'n>(state: &State, left: &[&'n str], last: Option<&str>) -> Vec<&'n str> {
    let mut nodes: Vec<&str> = left.iter().copied().filter(|&node| left.len() == 1 || Some(node) != last).collect();
    nodes.sort_by_cached_key(|node| state.survey.burden(node));
    nodes
}

/// Obstacles count most, then switchovers, then all interruptions.
fn cost(turns: &[Turn]) -> (usize, usize, usize) {
    let interruptions = || turns.iter().flat_map(|turn| &turn.interruptions);
    let switchovers = interruptions().filter(|interruption| interruption.kind == InterruptionKind::Demoted).count();
    (turns.iter().map(|turn| turn.obstacles.len()).sum(), switchovers, interruptions().count())
}
