//! Tries the candidates, alone and in pairs, and ranks those that help.

use std::collections::BTreeSet;

use super::blame::is_blamed;
use super::candidate::{Candidate, Kind};
use super::dependencies::{changes_dependency, loosens};
use super::effects::{SideEffect, loses_subject, side_effects};
use super::harm::{danger, may_start_former_primary};
use super::ties::Ties;
use super::{Course, Effort, Events, Expectations, Future, Solution};
use crate::analysis::audit::situation::settled;
use crate::analysis::explain::{Chain, Condition, Measure, Spot};
use crate::cib::{Cib, NoQuorumPolicy};
use crate::model::Settings;

/// How many solutions are offered.
const OFFERED: usize = 5;
/// How many dangerous ones are named if there is no other.
const WARNED: usize = 2;
/// With so many solutions that disturb nothing, no later kind of change can come before them.
const ENOUGH: usize = 3;
/// The work that single changes may cost. A trial costs the number of elements in its CIB.
const SINGLES_BUDGET: usize = 4_000_000;
/// The same for pairs.
const PAIRS_BUDGET: usize = 1_200_000;
/// Smaller CIBs cost as much as one with so many elements. So they all get the same trials, however they are written.
const LEAST_COST: usize = 2_000;
/// How many single changes, and how many pairs, a diagnosis tries at most.
const BLAMED: usize = 16;

pub(super) struct Trials<'t> {
    /// The cluster before the events.
    pub cib: &'t Cib,
    pub settings: &'t Settings,
    pub events: &'t Events,
    pub expectations: &'t dyn Expectations,
    pub ties: &'t Ties<'t>,
    /// What stands in the way.
    pub causes: &'t [Chain],
    pub breadth: Breadth,
}

/// Which candidates are tried.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Breadth {
    #[cfg(feature = "check")]
    All,
    /// Those that end one of the causes. In a pair, the other one may be any repair, because one cause often hides another.
    Blamed,
}

/// A CIB that changes are tried on, with its course without any.
#[derive(Clone, Copy)]
struct Bench<'b> {
    cib: &'b Cib,
    course: &'b Course,
}

/// A candidate that helps.
struct Hit {
    candidate: Candidate,
    solution: Solution,
    /// How many actions the cluster needs with it.
    steps: usize,
    /// It changes a constraint that the causes name.
    is_blamed: bool,
}

impl Hit {
    /// Repairs of the state come first, and then small effects before large ones.
    fn rank(&self) -> impl Ord + use<> {
        let Solution { also, danger, .. } = &self.solution;
        let kind = self.candidate.kind;
        (
            danger.is_some(),
            kind != Kind::Repair,
            also.iter().any(SideEffect::is_loss),
            also.len(),
            kind > Kind::Tie && !self.is_blamed,
            kind,
            self.steps,
        )
    }

    fn is_sweeping(&self) -> bool {
        let is_global = |step: &Measure| matches!(step, Measure::SetOption { .. } | Measure::SetDefault { .. });
        self.solution.also.iter().any(SideEffect::is_loss) && self.solution.measure.steps().iter().any(is_global)
    }

    fn is_harmless(&self) -> bool {
        self.solution.danger.is_none()
    }
}

impl Solution {
    /// Whether it has all steps of another one, and further ones that gain nothing.
    fn only_extends(&self, other: &Self) -> bool {
        let (own, theirs) = (self.measure.steps(), other.measure.steps());
        own.len() > theirs.len() && theirs.iter().all(|step| own.contains(step)) && self.effects == other.effects
    }
}

impl Trials<'_> {
    pub fn solve(&self, mut candidates: Vec<Candidate>, progress: &mut dyn FnMut(usize, usize)) -> (Vec<Solution>, Effort) {
        candidates.sort_by_key(|candidate| candidate.kind);
        let (whole, mut effort) = (Bench { cib: self.cib, course: self.ties.course }, Effort::default());
        let mut hits = self.hits_by_excerpt(whole, &candidates, &mut effort, progress);
        let hits = hits.get_or_insert_with(|| self.hits(whole, &candidates, &mut effort, progress));
        hits.sort_by_key(Hit::rank);
        let mut families = BTreeSet::new();
        hits.retain(|hit| families.insert(hit.candidate.family().to_owned()));
        let all: Vec<Solution> = hits.iter().filter(|hit| hit.is_harmless()).map(|hit| hit.solution.clone()).collect();
        hits.retain(|hit| !all.iter().any(|other| hit.solution.only_extends(other)));
        // Nobody stops other services by an option of the whole cluster, if anything else helps.
        if hits.first().is_some_and(|best| !best.is_sweeping()) {
            hits.retain(|hit| !hit.is_sweeping());
        }
        #[cfg(feature = "check")]
        hits.retain(|hit| !self.would_be_refused(&hit.solution));
        let count = hits.iter().filter(|hit| hit.is_harmless()).count();
        // A diagnosis may offer a dangerous change under a condition, for those who can't wait for a lost node.
        if self.breadth != Breadth::Blamed {
            hits.truncate(if count > 0 { count.min(OFFERED) } else { WARNED });
        }
        (hits.drain(..).map(|hit| hit.solution).collect(), effort)
    }

    /// Whether a change gives the configuration an error, so that its command would be refused. Constraints that contradict each other
    /// always cost a service, so only such changes are checked.
    #[cfg(feature = "check")]
    fn would_be_refused(&self, solution: &Solution) -> bool {
        if !solution.also.iter().any(SideEffect::is_loss) {
            return false;
        }
        let mut changed = self.cib.clone();
        solution.measure.apply(&mut changed, self.ties.cluster);
        let findings = crate::analysis::check::check_change(&self.cib.to_xml(), &changed.to_xml(), None, self.settings.now);
        findings.iter().any(|finding| finding.severity == crate::model::Severity::Error)
    }

    /// Searches in an excerpt, and confirms the best hits with the whole cluster. Other resources count as load, so the excerpt may
    /// behave differently. Then there is no result.
    fn hits_by_excerpt(
        &self,
        whole: Bench<'_>,
        candidates: &[Candidate],
        effort: &mut Effort,
        progress: &mut dyn FnMut(usize, usize),
    ) -> Option<Vec<Hit>> {
        let excerpt = self.ties.excerpt(self.cib)?;
        let (future, _) = Future::of(excerpt.clone(), self.settings, self.events).ok()?;
        if self.expectations.misses(&future).is_empty() {
            return None;
        }
        let mut hits = self.hits(Bench { cib: &excerpt, course: &future.course }, candidates, effort, progress);
        hits.sort_by_key(Hit::rank);
        let confirm = |hit: &Hit| self.try_on(whole, &hit.candidate).ok();
        let confirmed: Vec<Hit> = hits.iter().take(2 * OFFERED).filter_map(confirm).take(OFFERED).collect();
        (confirmed.iter().any(Hit::is_harmless) || !hits.iter().any(Hit::is_harmless)).then_some(confirmed)
    }

    fn hits(
        &self,
        bench: Bench<'_>,
        candidates: &[Candidate],
        effort: &mut Effort,
        progress: &mut dyn FnMut(usize, usize),
    ) -> Vec<Hit> {
        let cost = bench.cib.root().descendants().count().max(LEAST_COST);
        let is_narrow = self.breadth == Breadth::Blamed;
        let most = |budget: usize| if is_narrow { BLAMED.min(budget / cost) } else { budget / cost };
        let (singles, others): (Vec<&Candidate>, Vec<&Candidate>) =
            candidates.iter().partition(|candidate| !is_narrow || is_blamed(self.ties, &candidate.measure, self.causes));
        let (singles, left_out) = singles.split_at(singles.len().min(most(SINGLES_BUDGET)));
        let (mut hits, mut effective) = (Vec::new(), Vec::new());
        let planned = effort.tried + singles.len();
        for of_kind in singles.chunk_by(|one, next| one.kind == next.kind) {
            for &candidate in of_kind {
                effective.extend(self.consider(bench, candidate, &mut hits, effort).then_some(candidate));
                progress(effort.tried, planned);
            }
            let best = hits.iter().filter(|hit| hit.is_harmless() && hit.solution.also.is_empty());
            if best.map(|hit| hit.candidate.family()).collect::<BTreeSet<_>>().len() >= ENOUGH {
                return hits;
            }
        }
        effort.singles_left_out = left_out.len();
        if !hits.iter().any(|hit| hit.is_harmless() || is_narrow) {
            let is_suspect =
                |single: &&Candidate| self.changes_cause(single) || is_blamed(self.ties, &single.measure, self.causes);
            let blamed = Vec::from_iter(singles.iter().copied().filter(is_suspect));
            let pairs = if is_narrow { pairs_with_repairs(&blamed, &others) } else { pairs(singles, &blamed, &effective) };
            let count = pairs.len().min(most(PAIRS_BUDGET));
            let planned = effort.tried + count;
            for (first, second) in pairs.iter().take(count) {
                let known = hits.len();
                self.consider(bench, &first.and(second), &mut hits, effort);
                if hits.len() > known && !self.holds_step_by_step(bench.cib, [first, second]) {
                    hits.pop();
                }
                progress(effort.tried, planned);
                if hits.iter().filter(|hit| hit.is_harmless()).count() >= ENOUGH {
                    return hits;
                }
            }
            effort.pairs_left_out = pairs.len() - count;
        }
        hits
    }

    /// Tries a candidate, unless its setting has a good value already. Returns whether it changes the course without being enough.
    fn consider(&self, bench: Bench<'_>, candidate: &Candidate, hits: &mut Vec<Hit>, effort: &mut Effort) -> bool {
        let known = hits.iter().position(|hit| hit.candidate.topic == candidate.topic);
        // Another value is no better for leaving more resources down.
        let only_starts = |hit: &Hit| hit.solution.also.iter().all(|effect| matches!(effect, SideEffect::Start { .. }));
        if known.is_some_and(|at| hits[at].is_harmless() && only_starts(&hits[at])) {
            return false;
        }
        effort.tried += 1;
        match (self.try_on(bench, candidate), known) {
            (Ok(hit), None) => hits.push(hit),
            (Ok(hit), Some(at)) if hit.rank() < hits[at].rank() => hits[at] = hit,
            (Ok(_), Some(_)) => {}
            (Err(has_effect), _) => return has_effect,
        }
        false
    }

    /// The cluster acts between two commands, and what it has moved by then may stay.
    fn holds_step_by_step(&self, cib: &Cib, pair: [&Candidate; 2]) -> bool {
        let after = |mut cib: Cib, candidate: &Candidate| {
            candidate.measure.apply(&mut cib, self.ties.cluster);
            Future::of(cib, self.settings, self.events)
        };
        // With a plan or an event, the expectations may be about its actions, which the first step would use up.
        let is_at_rest = !self.events.change_state() && self.ties.course.steps.is_empty();
        let end = || after(cib.clone(), pair[0]).and_then(|(_, cib)| after(cib, pair[1]));
        !is_at_rest || end().is_ok_and(|(future, _)| self.expectations.misses(&future).is_empty())
    }

    /// Whether a candidate changes a constraint that the causes name.
    fn changes_cause(&self, candidate: &Candidate) -> bool {
        self.causes.iter().flat_map(Chain::constraints).any(|id| id == candidate.topic)
    }

    /// People make a change long before the failure that they ask about, and the cluster may have moved resources by then.
    fn holds_when_made_earlier(&self, cib: &Cib, measure: &Measure) -> bool {
        if self.events.injections.node_fail.is_empty() {
            return true;
        }
        let mut changed = cib.clone();
        measure.apply(&mut changed, self.ties.cluster);
        let future = settled(changed, self.settings, self.events).and_then(|cib| Future::of(cib, self.settings, self.events));
        future.is_ok_and(|(future, _)| self.expectations.misses(&future).is_empty())
    }

    /// Fails with whether the candidate has any effect.
    fn try_on(&self, bench: Bench<'_>, candidate: &Candidate) -> Result<Hit, bool> {
        let (mut changed, measure) = (bench.cib.clone(), &candidate.measure);
        measure.apply(&mut changed, self.ties.cluster);
        // If the events can't happen after a change, it is no answer.
        let (future, _) = Future::of(changed, self.settings, self.events).map_err(|_| false)?;
        let course = &future.course;
        if (bench.course.is_settled && !course.is_settled) || !self.expectations.misses(&future).is_empty() {
            return Err(course != bench.course);
        }
        // In a cluster that can't act, another dependency only changes which resources happen to be stuck.
        let is_stuck = !course.unfenced.is_empty()
            || (!course.has_quorum && self.ties.cluster.options.no_quorum_policy != NoQuorumPolicy::Ignore);
        let evades = is_stuck && measure.steps().iter().any(|step| changes_dependency(self.ties, step));
        if evades || loses_subject(bench.course, course, self.ties) || !self.holds_when_made_earlier(bench.cib, measure) {
            return Err(false);
        }
        let loosens = measure.steps().iter().any(|step| loosens(self.ties, step));
        let solution = Solution {
            measure: measure.clone(),
            spots: measure.steps().iter().map(|step| Spot::of(step, bench.cib)).collect(),
            condition: candidate
                .condition
                .or(loosens.then_some(Condition::Independent))
                .or_else(|| may_start_former_primary(self.ties, course).then_some(Condition::FormerPrimaryRepaired)),
            effects: self.expectations.effects(&future),
            also: side_effects(bench.course, course, &self.ties.subjects),
            danger: danger(self.ties, measure, course),
        };
        Ok(Hit { candidate: candidate.clone(), solution, steps: course.steps.len(), is_blamed: self.changes_cause(candidate) })
    }
}

/// The pairs that are worth trying, the most promising first: a known cause and one that it hides, any two obstacles, room for a
/// new constraint, and anything after a change that has some effect.
fn pairs<'c>(
    singles: &[&'c Candidate],
    blamed: &[&'c Candidate],
    effective: &[&'c Candidate],
) -> Vec<(&'c Candidate, &'c Candidate)> {
    let those = |is_meant: &dyn Fn(&Candidate) -> bool| {
        singles.iter().copied().filter(|&candidate| is_meant(candidate)).collect::<Vec<_>>()
    };
    let (undoing, all) = (those(&Candidate::is_undoing), those(&|_| true));
    let (old, new) =
        (those(&|at| at.kind <= Kind::Revision && at.kind != Kind::Tie), those(&|at| matches!(at.kind, Kind::Tie | Kind::Pin)));
    let blamed = Vec::from_iter(blamed.iter().copied().filter(|candidate| candidate.is_undoing()));
    let mut seen = BTreeSet::new();
    let products = [(&blamed[..], &undoing[..]), (&undoing, &undoing), (&old, &new), (effective, &undoing), (effective, &all)];
    let products = products
        .into_iter()
        .flat_map(|(firsts, seconds)| firsts.iter().flat_map(move |&first| seconds.iter().map(move |&second| (first, second))));
    let is_new = |&(first, second): &(&Candidate, &Candidate)| {
        let [one, other] = [first, second].map(std::ptr::from_ref);
        first.topic != second.topic && seen.insert((one.min(other), one.max(other)))
    };
    products.filter(is_new).collect()
}

/// Each blamed candidate with each later one, and then with each other repair.
fn pairs_with_repairs<'c>(blamed: &[&'c Candidate], others: &[&'c Candidate]) -> Vec<(&'c Candidate, &'c Candidate)> {
    let among = blamed.iter().enumerate().flat_map(|(at, &first)| blamed.iter().skip(at + 1).map(move |&second| (first, second)));
    let repairs = others.iter().filter(|other| other.kind == Kind::Repair && other.condition != Some(Condition::GoodData));
    let with_repairs = repairs.flat_map(|&second| blamed.iter().map(move |&first| (first, second)));
    among.chain(with_repairs).filter(|(first, second)| first.topic != second.topic).collect()
}
