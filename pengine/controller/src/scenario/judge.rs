//! Decides whether an expectation holds. It looks at what really runs, and not at what the controller believes.

use std::collections::BTreeSet;

use super::cluster::Cluster;
use super::diary::{Action, Selection};
use super::objection::Objection;
use super::step::{Expectation, NodeCondition, Nodes, Pattern, Role, Verb, Word};
use crate::controller::Outcome;

/// How the cluster differs from an expectation.
#[derive(Debug)]
pub(super) struct Miss {
    pub message: String,
    pub question: Question,
}

/// What explains a miss.
#[derive(Debug)]
pub(super) enum Question {
    /// Why is this primitive as it is now?
    Primitive(String),
    /// Why was this planned?
    Action(Box<Action>),
    /// What is wrong with the cluster?
    Cluster,
}

impl Miss {
    fn of_action(message: String, action: &Action) -> Self {
        Self { message, question: Question::Action(Box::new(action.clone())) }
    }
}

impl Cluster {
    /// Returns None if an expectation holds. Fails if it has unknown names.
    pub(super) fn judge(&self, expectation: &Expectation<'_>) -> Result<Option<Miss>, Objection> {
        let unwanted = |action: &Action| Miss::of_action(format!("the cluster has begun to {}", action.text), action);
        let mut actions = self.diary.actions.iter();
        Ok(match expectation {
            Expectation::Placed { resource, role, nodes } => {
                let wanted = match nodes {
                    Nodes::Any => BTreeSet::new(),
                    Nodes::Exactly(words) | Nodes::Among(words) => self.names.all_nodes(words)?,
                };
                self.find_misplaced(*resource, *role, |found| match nodes {
                    Nodes::Any => !found.is_empty(),
                    Nodes::Exactly(_) => *found == wanted,
                    Nodes::Among(_) => !found.is_empty() && found.is_subset(&wanted),
                })?
            }
            Expectation::Absent { resource, role, nodes } => {
                self.find_present(*resource, *role, &self.names.all_nodes(nodes)?)?
            }
            Expectation::Together { resource, other, is_wanted } => {
                let mut misses = Vec::new();
                for primitive in self.names.primitives(*other)? {
                    let there = self.nodes_of(primitive, Role::Running);
                    let fits = |found: &BTreeSet<&str>| {
                        if *is_wanted { !found.is_empty() && found.is_subset(&there) } else { found.is_disjoint(&there) }
                    };
                    let miss = self.find_misplaced(*resource, Role::Running, fits)?;
                    misses.extend(
                        miss.map(|miss| Miss { message: format!("{}, and {}", miss.message, self.state_of(primitive)), ..miss }),
                    );
                }
                misses.into_iter().next()
            }
            Expectation::Node { node, state } => {
                let (found, text) = self.condition_of(self.names.node(*node)?);
                (found != *state).then(|| Miss { message: format!("{node} is {text}"), question: Question::Cluster })
            }
            Expectation::Quorum(is_wanted) => (self.has_quorum() != *is_wanted).then(|| {
                let (online, all, has) = (self.online.len(), self.names.nodes.len(), if *is_wanted { "has no" } else { "has" });
                Miss { message: format!("the cluster {has} quorum, with {online} of {all} nodes"), question: Question::Cluster }
            }),
            Expectation::Actions(patterns) => self.find_disorder(patterns)?,
            Expectation::NoAction(pattern) => self.select(pattern)?.among(&self.diary).next().map(unwanted),
            Expectation::NoActions(None) => actions.find(|action| !action.is_of_device).map(unwanted),
            Expectation::NoActions(Some(resource)) => {
                let primitives = self.names.primitives(*resource)?;
                actions.find(|action| !action.verb.is_of_node() && primitives.contains(&action.subject)).map(unwanted)
            }
            Expectation::NoFencing => actions.find(|action| action.verb == Verb::Fence).map(unwanted),
        })
    }

    /// The actions that a pattern describes.
    pub(super) fn select(&self, &Pattern { verb, target }: &Pattern<'_>) -> Result<Selection, Objection> {
        let subjects = match verb {
            Verb::Fence | Verb::Unfence => vec![self.names.node(target.name)?.to_owned()],
            Verb::Promote | Verb::Demote => self.names.promotable_primitives(target.name)?.to_vec(),
            Verb::Start | Verb::Stop | Verb::Migrate => self.names.primitives(target.name)?.to_vec(),
        };
        Ok(Selection { verb, subjects, node: self.names.optional_node(target.node)?.map(str::to_owned) })
    }

    /// An action of `first` that had not ended when one of `then` began, and that one.
    pub(super) fn overlap(&self, first: &Selection, then: &Selection) -> Option<(&Action, &Action)> {
        let early = then.among(&self.diary).next()?;
        first.among(&self.diary).find(|late| late.ended.is_none_or(|ended| ended > early.began)).map(|late| (late, early))
    }

    fn find_disorder(&self, patterns: &[Pattern<'_>]) -> Result<Option<Miss>, Objection> {
        let selections = patterns.iter().map(|pattern| self.select(pattern)).collect::<Result<Vec<_>, _>>()?;
        for (pattern, selection) in patterns.iter().zip(&selections) {
            let done = selection.among(&self.diary).filter(|action| action.has_succeeded);
            let done: BTreeSet<&String> = done.map(|action| &action.subject).collect();
            if let Some(subject) = selection.subjects.iter().find(|subject| !done.contains(subject)) {
                let message = match selection.among(&self.diary).any(|action| action.subject == *subject) {
                    true => format!("the {pattern} has not succeeded"),
                    false if done.is_empty() => format!("there was no {pattern}"),
                    false => format!("the {pattern} did not include {subject}"),
                };
                let question = if pattern.verb.is_of_node() { Question::Cluster } else { Question::Primitive(subject.clone()) };
                return Ok(Some(Miss { message, question }));
            }
        }
        let overlap = selections.iter().zip(selections.iter().skip(1)).find_map(|(first, then)| self.overlap(first, then));
        Ok(overlap
            .map(|(late, early)| Miss::of_action(format!("'{}' began before '{}' had ended", early.text, late.text), early)))
    }

    /// Finds a primitive of a resource whose instances in a role are on nodes that don't fit.
    fn find_misplaced(
        &self,
        resource: Word<'_>,
        role: Role,
        fits: impl Fn(&BTreeSet<&str>) -> bool,
    ) -> Result<Option<Miss>, Objection> {
        self.find_primitive(resource, role, |primitive| !fits(&self.nodes_of(primitive, role)))
    }

    /// Finds a primitive with an instance on one of these nodes, or on any. One that has started only in part is not stopped.
    fn find_present(&self, resource: Word<'_>, role: Role, nodes: &BTreeSet<&str>) -> Result<Option<Miss>, Objection> {
        self.find_primitive(resource, role, |primitive| {
            let mut found = self.agents.instances(primitive).filter(|(_, found)| role == Role::Running || has_role(found, role));
            found.any(|((_, node), _)| nodes.is_empty() || nodes.contains(node.as_str()))
        })
    }

    fn find_primitive(&self, resource: Word<'_>, role: Role, is_wrong: impl Fn(&str) -> bool) -> Result<Option<Miss>, Objection> {
        let primitives =
            if role == Role::Running { self.names.primitives(resource)? } else { self.names.promotable_primitives(resource)? };
        let wrong = primitives.iter().find(|primitive| is_wrong(primitive));
        Ok(wrong.map(|primitive| Miss { message: self.state_of(primitive), question: Question::Primitive(primitive.clone()) }))
    }

    pub(super) fn nodes_of<'c>(&'c self, primitive: &'c str, role: Role) -> BTreeSet<&'c str> {
        self.agents.instances(primitive).filter(|(_, found)| has_role(found, role)).map(|((_, node), _)| node.as_str()).collect()
    }

    /// For example `db is promoted on alice, and is running on bob, carol`.
    fn state_of(&self, primitive: &str) -> String {
        let broken = self.agents.instances(primitive).filter(|(_, found)| !has_role(found, Role::Running));
        let states = [
            ("is promoted", self.nodes_of(primitive, Role::Promoted)),
            ("is running", self.nodes_of(primitive, Role::Unpromoted)),
            ("has started only in part", broken.map(|((_, node), _)| node.as_str()).collect()),
        ];
        let states = states.into_iter().filter(|(_, nodes)| !nodes.is_empty());
        let parts: Vec<String> =
            states.map(|(state, nodes)| format!("{state} on {}", Vec::from_iter(nodes).join(", "))).collect();
        if parts.is_empty() { format!("{primitive} is stopped") } else { format!("{primitive} {}", parts.join(", and ")) }
    }

    fn condition_of(&self, node: &str) -> (NodeCondition, &'static str) {
        if !self.online.contains(node) {
            (NodeCondition::Offline, "offline")
        } else if self.controller.status().nodes.iter().any(|known| known.name == node && known.standby) {
            (NodeCondition::Standby, "in standby")
        } else {
            (NodeCondition::Online, "online")
        }
    }
}

fn has_role(found: &Outcome, role: Role) -> bool {
    matches!(
        (found, role),
        (Outcome::Running, Role::Running | Role::Unpromoted) | (Outcome::Promoted, Role::Running | Role::Promoted)
    )
}
