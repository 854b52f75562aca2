//! Carries out the steps of a scenario, up to the first objection.

use super::Files;
use super::cluster::{Cluster, MAX_REPEATS, MAX_STEPS, Unrest};
use super::configure::first_configuration;
use super::diary::Action;
use super::judge::{Miss, Question};
use super::names::Names;
use super::objection::{Mistake, Objection};
use super::step::{Event, Expectation, Pattern, Scenario, Step, StepKind, Word};
use crate::controller::Time;

/// When a scenario begins unless it says so: on Monday, 5 January 2026, at noon. So it ends the same on each day.
const USUAL_DATE: u64 = 1_767_614_400;

/// How many actions of a loop its message names.
const SHOWN_STEPS: usize = 8;

/// Events that follow each other. The expectations after them are about the actions of all of them.
struct Episode<'s, 't> {
    before: Cluster,
    events: Vec<(&'s Event<'t>, Word<'t>)>,
}

pub(super) fn play(scenario: &Scenario<'_>, files: &dyn Files) -> Result<(), Objection> {
    let mut cluster = new_cluster(scenario, files)?;
    let mut episode = Episode { before: cluster.clone(), events: Vec::new() };
    let mut is_over = false;
    for Step { line, kind } in &scenario.steps {
        match kind {
            StepKind::Event(event) => {
                if is_over {
                    cluster.diary.clear();
                    episode = Episode { before: cluster.clone(), events: Vec::new() };
                }
                // The first start is no consequence of the events after it.
                is_over = matches!(event, Event::Begin);
                episode.events.push((event, *line));
                episode.happen(&mut cluster, event, *line, files)?;
            }
            StepKind::Expect(expectation, limit) => {
                is_over = true;
                let miss = match (cluster.judge().judge(expectation)?, expectation) {
                    (None, Expectation::Actions(patterns)) => episode.find_accident(&cluster, patterns, files)?,
                    (miss, _) => miss,
                };
                let miss = miss.or(limit.map(|limit| cluster.judge().find_delay(expectation, limit)).transpose()?.flatten());
                miss.map_or(Ok(()), |miss| Err(episode.failure(&cluster, &miss, *line)))?;
            }
        }
    }
    let unused = cluster.faults.unused().next();
    let message = "this failure never happened, because the cluster did not call that operation";
    unused.map_or(Ok(()), |fault| Err(Objection::failure(message, fault.span.clone(), Vec::new())))
}

fn new_cluster(scenario: &Scenario<'_>, files: &dyn Files) -> Result<Cluster, Objection> {
    let cib = first_configuration(scenario.cluster, &scenario.nodes, files)?;
    let mut names = Names::default();
    names.learn(&cib);
    if names.nodes.is_empty() {
        return Err(Mistake::NoNodes.at(scenario.cluster.span()));
    }
    let cluster = Cluster::new(&cib, names, Time::from_secs(scenario.date.unwrap_or(USUAL_DATE)));
    cluster.map_err(|error| Mistake::Refused(error.to_string()).at(scenario.cluster.span()))
}

/// Names the actions of a loop.
fn endless(round: &[Action]) -> Miss {
    let step = |action: &Action| format!("{}{}", action.text, if action.has_failed() { " (fails)" } else { "" });
    let more = round.len().checked_sub(SHOWN_STEPS).filter(|&more| more > 0).map(|more| format!("and {more} more"));
    let steps: Vec<String> = round.iter().take(SHOWN_STEPS).map(step).chain(more).collect();
    let retried = round.first().filter(|first| first.has_failed() && !first.verb.is_of_node());
    let advice = retried.map_or_else(String::new, |action| {
        format!(". Such a loop ends when the fail count of {} reaches its migration-threshold", action.subject)
    });
    Miss {
        message: format!(
            "the cluster doesn't become idle: it has repeated this {MAX_REPEATS} times: {}{advice}",
            steps.join(", ")
        ),
        question: round.first().map_or(Question::Cluster, |first| Question::Action(Box::new(first.clone()))),
    }
}

impl Episode<'_, '_> {
    /// Makes an event happen, and lets the cluster answer it.
    fn happen(&self, cluster: &mut Cluster, event: &Event<'_>, line: Word<'_>, files: &dyn Files) -> Result<(), Objection> {
        let least = cluster.begin_event(event, line, files)?;
        match cluster.run(least) {
            Ok(()) => cluster.refusal.take().map_or(Ok(()), |reason| Err(Mistake::Refused(reason).at(line.span()))),
            Err(Unrest::TooLong) => Err(Mistake::TooLong(MAX_STEPS).at(line.span())),
            Err(Unrest::Repeats(round)) => Err(self.failure(cluster, &endless(&round), line)),
        }
    }

    /// Finds an order that holds only because all simulated agents are equally quick. For that, the events happen again with a
    /// slow first action.
    fn find_accident(&self, cluster: &Cluster, patterns: &[Pattern<'_>], files: &dyn Files) -> Result<Option<Miss>, Objection> {
        for (first, then) in patterns.iter().zip(patterns.iter().skip(1)) {
            let (slow, later) = (cluster.judge().select(first)?, cluster.judge().select(then)?);
            let mut again = self.before.clone();
            again.slow = Some(slow.clone());
            // A later event may not fit what the delay has led to. The actions until then still count.
            let _ = self.events.iter().try_for_each(|&(event, line)| self.happen(&mut again, event, line, files));
            if let Some((late, early)) = again.judge().overlap(&slow, &later) {
                return Ok(Some(Miss::by_chance(late, early)));
            }
        }
        Ok(None)
    }

    fn failure(&self, cluster: &Cluster, miss: &Miss, line: Word<'_>) -> Objection {
        let begin = self.events.iter().find(|(event, _)| matches!(event, Event::Begin)).or(self.events.first());
        let since = begin.and_then(|(_, line)| line.text.lines().next()).unwrap_or_default();
        Objection::failure(&miss.message, line.span(), cluster.causes(&miss.question, since))
    }
}
