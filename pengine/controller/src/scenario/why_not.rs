//! Judges expectations by the plans for a CIB, and lets the engine search for what would make them hold.

use std::time::Duration;

use pengine::explain::{Diagnosis, Explanation, Tool};
use pengine::outcome::{Prediction, Situation};
use pengine::report::document::Role as EngineRole;
use pengine::search::{self, Act, Aim, Course, Events, Expectations, Future, WhyNot};
use pengine::simulate::{Injections, SimulateError};
use pengine::{Cib, Settings, base_name};

use super::diary::{Action, Diary, Selection};
use super::judge::{self, Judge, Miss};
use super::names::Names;
use super::objection::Objection;
use super::read::lone_expectation;
use super::step::{Expectation, NodeCondition, Nodes, Pattern, Role, Verb, Word};
use crate::controller::Outcome;
use crate::simulated_agents::Agents;

/// Asks whether a cluster does what is expected, and if not, what would make it do so.
///
/// The expectations are in the language of scenarios, such as `migrate guest` or `db promoted on elm`. They are about all that the
/// cluster does from now until it is stable, if its agents succeed.
#[derive(Debug, Clone, Default)]
pub struct Question {
    expectations: Vec<String>,
    events: Events,
    tool: Option<Tool>,
}

/// Why a question has no answer.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum QuestionError {
    /// An expectation can't be read, or has a name that the cluster doesn't know.
    #[error("in the expectation '{expectation}': {problem}")]
    #[non_exhaustive]
    Expectation {
        /// Its text.
        expectation: String,
        /// What is wrong with it.
        problem: String,
    },
    /// An event is written wrongly, or has a name that the cluster doesn't know.
    #[error("in the event '{event}': {problem}")]
    #[non_exhaustive]
    EventText {
        /// Its text.
        event: String,
        /// What is wrong with it.
        problem: String,
    },
    /// An event can't happen in this cluster.
    #[error(transparent)]
    Event(#[from] SimulateError),
}

impl Question {
    /// "It should run", for a resource that stays stopped although its diagnosis has found no remedy.
    #[must_use]
    pub fn obvious_for(diagnosis: &Diagnosis) -> Option<Self> {
        let Explanation { resource, .. } = &diagnosis.explanation;
        let has_no_remedy = diagnosis.answer.as_ref().is_some_and(|answer| answer.remedies.is_empty());
        (has_no_remedy && diagnosis.stays_stopped() && diagnosis.has_coordinator())
            .then(|| Self::default().expect(&format!("resource {resource} running")).commands_for(diagnosis.tool))
    }

    /// Adds an expectation.
    #[must_use]
    pub fn expect(mut self, expectation: &str) -> Self {
        self.expectations.push(expectation.trim().to_owned());
        self
    }

    /// Lets these events happen first.
    #[must_use]
    pub fn after(mut self, injections: Injections) -> Self {
        self.events.injections = injections;
        self
    }

    /// Lets an operation fail when the cluster calls it: `RESOURCE_TASK_INTERVAL@NODE=STATUS`.
    #[must_use]
    pub fn failing(mut self, operation: &str) -> Self {
        self.events.failures.push(operation.to_owned());
        self
    }

    /// Replaces all events, and what is known beyond the CIB.
    #[doc(hidden)]
    #[must_use]
    pub fn with_events(self, events: Events) -> Self {
        Self { events, ..self }
    }

    /// What the events come to, whatever is expected.
    ///
    /// # Errors
    ///
    /// If an event has a mistake.
    #[doc(hidden)]
    pub fn predict(&self, situation: &Situation) -> Result<Prediction, QuestionError> {
        self.checked_names(&situation.cib)?;
        Ok(situation.predict(&self.events)?)
    }

    fn checked_names(&self, cib: &Cib) -> Result<Names, QuestionError> {
        let mut names = Names::default();
        names.learn(cib);
        names.learn_possible(cib);
        names.nodes.extend(self.events.injections.node_up.iter().cloned());
        self.check_events(&names).map(|()| names)
    }

    /// Suggests commands of this program, instead of the one that fits the cluster.
    #[must_use]
    pub fn commands_for(self, tool: Tool) -> Self {
        Self { tool: Some(tool), ..self }
    }

    /// Answers the question for a CIB.
    ///
    /// # Errors
    ///
    /// If an expectation or an event has a mistake.
    pub fn answer(&self, cib: &Cib, settings: &Settings) -> Result<WhyNot, QuestionError> {
        self.answer_with_progress(cib, settings, |_, _| ())
    }

    /// The same, and tells after each trial how many are done, and how many are planned.
    ///
    /// # Errors
    ///
    /// Those of [`Question::answer`].
    pub fn answer_with_progress(
        &self,
        cib: &Cib,
        settings: &Settings,
        mut progress: impl FnMut(usize, usize),
    ) -> Result<WhyNot, QuestionError> {
        let mut expected = Expected { names: self.checked_names(cib)?, expectations: Vec::new() };
        for text in &self.expectations {
            let wrong =
                |objection: Objection| QuestionError::Expectation { expectation: text.clone(), problem: objection.message };
            let expectation = lone_expectation(text).map_err(wrong)?;
            // This finds unknown names, whatever the cluster does.
            expected.judge(&World::of(&Course::default())).judge(&expectation).map_err(wrong)?;
            expected.expectations.push(expectation);
        }
        let texts: Vec<&str> = self.expectations.iter().map(String::as_str).collect();
        let tool = self.tool.unwrap_or_else(|| Tool::of(cib));
        Ok(WhyNot::of((cib, settings, &self.events), (&texts, &expected), tool, &mut progress)?)
    }
}

impl Question {
    /// A simulation only complains about an event that it can't make. The answer would then be about another question.
    fn check_events(&self, names: &Names) -> Result<(), QuestionError> {
        let Events { injections, failures, resource_failures, .. } = &self.events;
        let word = |text| Word { text, start: 0 };
        let check = |event: &String, result: Result<(), Objection>| {
            result.map_err(|objection| QuestionError::EventText { event: event.clone(), problem: objection.message })
        };
        for node in injections.node_down.iter().chain(&injections.node_fail) {
            check(node, names.node(word(node)).map(drop))?;
        }
        for failure in resource_failures {
            // The parts that the cluster makes for a bundle begin with its name.
            let mut wholes = failure.resource.match_indices('-').map(|(end, _)| &failure.resource[..end]);
            if !wholes.any(|whole| names.primitives(word(whole)).is_ok()) {
                check(&failure.resource, names.primitives(word(&failure.resource)).map(drop))?;
            }
            if let Some(node) = &failure.node {
                check(node, names.node(word(node)).map(drop))?;
            }
        }
        for (_, ticket) in &injections.tickets {
            check(ticket, names.ticket(word(ticket)).map(drop))?;
        }
        for text in injections.operations.iter().chain(failures) {
            let form = || word(text).is_not("the result of an operation", "web_monitor_10000@alice=7");
            let known = |(resource, node)| names.primitives(word(base_name(resource))).and(names.node(word(node))).map(drop);
            check(text, resource_and_node(text).ok_or_else(form).and_then(known))?;
        }
        Ok(())
    }
}

/// The names in `RESOURCE_TASK_INTERVAL@NODE=STATUS`.
fn resource_and_node(text: &str) -> Option<(&str, &str)> {
    const TASKS: [&str; 7] = ["_monitor", "_start", "_stop", "_promote", "_demote", "_migrate_to", "_migrate_from"];
    let (key, result) = text.split_once('@')?;
    let ((operation, interval), (node, status)) = (key.rsplit_once('_')?, result.split_once('=')?);
    interval.parse::<u32>().ok().zip(status.parse::<u8>().ok())?;
    Some((TASKS.iter().find_map(|task| operation.strip_suffix(task))?, node))
}

/// A course in the form that the judge of scenarios reads.
struct World<'c> {
    course: &'c Course,
    agents: Agents,
    diary: Diary,
}

impl<'c> World<'c> {
    fn of(course: &'c Course) -> Self {
        let (mut agents, mut diary) = (Agents::default(), Diary::default());
        for (primitive, (node, role)) in
            course.places.iter().flat_map(|(name, places)| places.iter().map(move |place| (name, place)))
        {
            agents.set(
                (primitive.clone(), node.clone()),
                if *role == EngineRole::Promoted { Outcome::Promoted } else { Outcome::Running },
            );
        }
        for container in &course.containers {
            agents.set(container.clone(), Outcome::Running);
        }
        diary.actions.extend(course.steps.iter().filter(|step| step.act != Act::Reload).enumerate().map(|(at, step)| {
            let (verb, search::Step { subject, node, .. }) = (verb_of(step.act), step);
            Action {
                verb,
                subject: subject.clone(),
                node: node.clone(),
                text: action_text(verb, subject, node),
                is_of_device: step.is_of_device,
                began: 2 * at,
                ended: Some(2 * at + 1),
                took: Duration::ZERO,
                has_succeeded: step.has_succeeded,
                plan: None,
            }
        }));
        Self { course, agents, diary }
    }
}

const VERBS: [(Act, Verb, &str); 7] = [
    (Act::Start, Verb::Start, "start"),
    (Act::Stop, Verb::Stop, "stop"),
    (Act::Promote, Verb::Promote, "promote"),
    (Act::Demote, Verb::Demote, "demote"),
    (Act::Migrate, Verb::Migrate, "migrate"),
    (Act::Fence, Verb::Fence, "fence"),
    (Act::Unfence, Verb::Unfence, "unfence"),
];

fn verb_of(act: Act) -> Verb {
    VERBS.iter().find(|(known, ..)| *known == act).map_or(Verb::Start, |&(_, verb, _)| verb)
}

fn act_of(verb: Verb) -> Act {
    VERBS.iter().find(|(_, known, _)| *known == verb).map_or(Act::Start, |&(act, ..)| act)
}

fn action_text(verb: Verb, subject: &str, node: &str) -> String {
    let word = VERBS.iter().find(|(_, known, _)| *known == verb).map_or("", |&(.., word)| word);
    match verb {
        Verb::Fence | Verb::Unfence => format!("{word} {node}"),
        Verb::Migrate => format!("{word} {subject} to {node}"),
        _ => format!("{word} {subject} on {node}"),
    }
}

/// Expectations whose names are known to be right.
struct Expected<'t> {
    names: Names,
    expectations: Vec<Expectation<'t>>,
}

impl Expected<'_> {
    fn judge<'j>(&'j self, World { course, agents, diary }: &'j World<'_>) -> Judge<'j> {
        let condition_of = Box::new(|node: &str| match course.online.get(node) {
            None => NodeCondition::Offline,
            Some(true) => NodeCondition::Standby,
            Some(false) => NodeCondition::Online,
        });
        Judge { names: &self.names, agents, diary, has_quorum: course.has_quorum, condition_of, is_forecast: true }
    }

    /// Finds a resource that isn't known to run on these nodes, or on any, but isn't known to be stopped either.
    fn find_remnant(judge: &Judge<'_>, course: &Course, resource: Word<'_>, nodes: &[Word<'_>]) -> Option<Miss> {
        let (primitives, asked) = (judge.names.primitives(resource).ok()?, judge.names.all_nodes(nodes).ok()?);
        let is_asked = |node: &str| asked.is_empty() || asked.contains(judge.place(node, &asked));
        let is_placed = |name: &str, node: &str| course.places.get(name).is_some_and(|places| places.contains_key(node));
        let (name, node) =
            course.remnants.iter().find(|(name, node)| primitives.contains(name) && is_asked(node) && !is_placed(name, node))?;
        let message =
            format!("for all that the cluster knows, {name} may still be active on {node}, so it doesn't count as stopped");
        Some(Miss { message, question: judge::Question::Primitive(name.clone()) })
    }

    /// The judge takes a primitive for stopped if it isn't known to run.
    fn doubting_stop(course: &Course, miss: Miss) -> Miss {
        let judge::Question::Primitive(name) = &miss.question else { return miss };
        let is_unplaced = course.places.get(name).is_none_or(|places| places.is_empty());
        match course.remnants.iter().find(|(remnant, _)| remnant == name && is_unplaced) {
            Some((_, node)) => {
                Miss { message: format!("once the cluster is stable, the state of {name} on {node} is unknown"), ..miss }
            }
            None => miss,
        }
    }

    /// Finds an order that holds only by chance: the later action also comes while the earlier one hasn't ended.
    fn find_accident(judge: &Judge<'_>, future: &Future<'_>, patterns: &[Pattern<'_>]) -> Option<Miss> {
        let selections: Vec<Selection> = patterns.iter().filter_map(|pattern| judge.select(pattern).ok()).collect();
        selections.iter().zip(selections.iter().skip(1)).find_map(|(first, then)| {
            let held = future.course_without(&|act, subject, node| first.includes(verb_of(act), subject, node));
            let world = World::of(&held);
            Some(Miss::by_chance(first.among(judge.diary).next()?, then.among(&world.diary).next()?))
        })
    }
}

impl Expectations for Expected<'_> {
    fn aims(&self) -> Vec<Aim> {
        self.expectations.iter().flat_map(aims_of).collect()
    }

    fn misses(&self, future: &Future<'_>) -> Vec<search::Miss> {
        let world = World::of(&future.course);
        let judge = self.judge(&world);
        let miss = |(index, expectation): (usize, &Expectation<'_>)| {
            let Miss { message, question } = match (judge.judge(expectation).ok()?, expectation) {
                (None, Expectation::Actions(patterns)) => Self::find_accident(&judge, future, patterns)?,
                (None, Expectation::Absent { resource, nodes, .. }) => {
                    Self::find_remnant(&judge, &future.course, *resource, nodes)?
                }
                (Some(miss), Expectation::Placed { .. } | Expectation::Together { .. }) => {
                    Self::doubting_stop(&future.course, miss)
                }
                (miss, _) => miss?,
            };
            let failed = world.diary.actions.iter().find(|action| !action.has_succeeded && !message.contains(" fails"));
            let message = failed.map_or(message.clone(), |failed| format!("{message}, after '{}' has failed", failed.text));
            let subject = match (question, expectation) {
                (judge::Question::Primitive(name), _) => Some(name),
                (judge::Question::Action(action), _) => Some(action.subject),
                (judge::Question::Cluster, Expectation::Node { node, .. }) => Some(node.to_string()),
                (judge::Question::Cluster, Expectation::Actions(patterns)) => {
                    patterns.last().map(|last| last.target.name.to_string())
                }
                (judge::Question::Cluster, _) => None,
            };
            Some(search::Miss { index, found: message, subject })
        };
        self.expectations.iter().enumerate().filter_map(miss).collect()
    }
}

fn aims_of(expectation: &Expectation<'_>) -> Vec<Aim> {
    let places = |resource: &Word<'_>, role: Role, nodes: &[Word<'_>], is_wanted: bool| {
        let (resource, is_promoted) = (resource.to_string(), role == Role::Promoted);
        let places =
            nodes.iter().map(|node| Aim::Place { resource: resource.clone(), node: node.to_string(), is_promoted, is_wanted });
        places.chain([Aim::Resource(resource.clone())]).collect::<Vec<_>>()
    };
    let of_pattern = |Pattern { verb, target }: &Pattern<'_>, happens: bool| match verb {
        Verb::Fence => Vec::from_iter(happens.then(|| Aim::Fenced(target.name.to_string()))),
        Verb::Unfence => Vec::new(),
        _ => {
            let role = if matches!(verb, Verb::Promote | Verb::Demote) { Role::Promoted } else { Role::Running };
            places(&target.name, role, target.node.as_slice(), happens != matches!(verb, Verb::Stop | Verb::Demote))
        }
    };
    match expectation {
        Expectation::Placed { resource, role: Role::Unpromoted, .. } => vec![Aim::Down(resource.to_string())],
        Expectation::Placed { resource, role, nodes: Nodes::Any } => places(resource, *role, &[], true),
        Expectation::Placed { resource, role, nodes: Nodes::Exactly(nodes) | Nodes::AtLeast(nodes) } => {
            places(resource, *role, nodes, true)
        }
        // One of them is enough, so this asks for no second instance.
        Expectation::Placed { resource, role, nodes: Nodes::Among(nodes) } => {
            places(resource, *role, &nodes[..nodes.len().min(1)], true)
        }
        Expectation::Absent { resource, nodes, .. } if nodes.is_empty() => vec![Aim::Down(resource.to_string())],
        Expectation::Absent { resource, role, nodes } => places(resource, *role, nodes, false),
        Expectation::Together { resource, other, is_wanted } => {
            vec![Aim::Together { resource: resource.to_string(), other: other.to_string(), is_wanted: *is_wanted }]
        }
        Expectation::Node { node, state: NodeCondition::Standby } => vec![Aim::Standby(node.to_string())],
        Expectation::Actions(patterns) => {
            let end = |pattern: &Pattern<'_>| (act_of(pattern.verb), pattern.target.name.to_string());
            let orders = patterns
                .iter()
                .zip(patterns.iter().skip(1))
                .map(|(first, then)| Aim::Order { first: end(first), then: end(then) });
            // A lone stop asks for the end of a service. In an order, it is part of a move or a restart.
            let down = match patterns[..] {
                [Pattern { verb: Verb::Stop | Verb::Demote, target }] => Some(Aim::Down(target.name.to_string())),
                _ => None,
            };
            orders.chain(down).chain(patterns.iter().flat_map(|pattern| of_pattern(pattern, true))).collect()
        }
        Expectation::NoAction(Pattern { verb: Verb::Start | Verb::Promote, target }) if target.node.is_none() => {
            vec![Aim::Down(target.name.to_string())]
        }
        Expectation::NoAction(pattern) => of_pattern(pattern, false),
        Expectation::NoActions(resource) => resource.iter().map(|resource| Aim::Resource(resource.to_string())).collect(),
        Expectation::Node { .. } | Expectation::Quorum(_) | Expectation::NoFencing => Vec::new(),
    }
}
