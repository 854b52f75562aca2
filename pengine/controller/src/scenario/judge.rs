//! Decides whether an expectation holds. It looks at what really runs, and not at what the controller believes.

use std::collections::BTreeSet;
use std::time::Duration;

use super::diary::{Action, Diary, Selection};
use super::names::Names;
use super::objection::Objection;
use super::step::{Expectation, NodeCondition, Nodes, Pattern, Role, Verb, Word};
use crate::controller::Outcome;
use crate::simulated_agents::Agents;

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
    /// An order has held only because all simulated agents are equally quick.
    pub(super) fn by_chance(late: &Action, early: &Action) -> Self {
        let message = format!("nothing makes '{}' wait for '{}': it came later only by chance", early.text, late.text);
        Self { message, question: Question::Cluster }
    }

    fn of_action(message: String, action: &Action) -> Self {
        Self { message, question: Question::Action(Box::new(action.clone())) }
    }
}

/// A cluster that has come to rest, and what it has done on the way.
pub(super) struct Judge<'j> {
    pub names: &'j Names,
    pub agents: &'j Agents,
    pub diary: &'j Diary,
    pub has_quorum: bool,
    /// All this has yet to happen.
    pub is_forecast: bool,
    pub condition_of: Box<dyn Fn(&str) -> NodeCondition + 'j>,
}

impl<'j> Judge<'j> {
    /// Returns None if an expectation holds. Fails if it has unknown names.
    pub(super) fn judge(&self, expectation: &Expectation<'_>) -> Result<Option<Miss>, Objection> {
        let begins = self.tense("has begun to", "is going to");
        let unwanted = |action: &Action| Miss::of_action(format!("the cluster {begins} {}", action.text), action);
        let mut actions = self.diary.actions.iter();
        Ok(match expectation {
            Expectation::Placed { resource, role, nodes } => {
                let wanted = match nodes {
                    Nodes::Any => BTreeSet::new(),
                    Nodes::Exactly(words) | Nodes::Among(words) | Nodes::AtLeast(words) => self.names.all_nodes(words)?,
                };
                self.find_misplaced(*resource, *role, &wanted, |found| match nodes {
                    Nodes::Any => !found.is_empty(),
                    Nodes::Exactly(_) => *found == wanted,
                    Nodes::AtLeast(_) => found.is_superset(&wanted),
                    Nodes::Among(_) => !found.is_empty() && found.is_subset(&wanted),
                })?
            }
            Expectation::Absent { resource, role, nodes } => {
                self.find_present(*resource, *role, &self.names.all_nodes(nodes)?)?
            }
            Expectation::Together { resource, other, is_wanted } => {
                let mut misses = Vec::new();
                for primitive in self.names.primitives(*other)? {
                    let unnamed = BTreeSet::new();
                    let there = self.places_of(primitive, Role::Running, &unnamed);
                    let fits = |found: &BTreeSet<&str>| {
                        if *is_wanted { !found.is_empty() && found.is_subset(&there) } else { found.is_disjoint(&there) }
                    };
                    let miss = self.find_misplaced(*resource, Role::Running, &unnamed, fits)?;
                    misses.extend(miss.map(|miss| Miss {
                        message: format!("{}, and {}", miss.message, self.present_state_of(primitive)),
                        ..miss
                    }));
                }
                misses.into_iter().next()
            }
            Expectation::Node { node, state } => {
                let found = (self.condition_of)(self.names.node(*node)?);
                let text = match found {
                    NodeCondition::Offline => "offline",
                    NodeCondition::Standby => "in standby",
                    NodeCondition::Online => "online",
                };
                (found != *state).then(|| Miss { message: format!("{node} is {text}"), question: Question::Cluster })
            }
            Expectation::Quorum(is_wanted) => (self.has_quorum != *is_wanted).then(|| {
                let online = self.names.nodes.iter().filter(|node| (self.condition_of)(node) != NodeCondition::Offline).count();
                let (all, has) = (self.names.nodes.len(), if *is_wanted { "has no" } else { "has" });
                Miss { message: format!("the cluster {has} quorum, with {online} of {all} nodes"), question: Question::Cluster }
            }),
            Expectation::Actions(patterns) => self.find_disorder(patterns)?,
            Expectation::NoAction(pattern) => self.select(pattern)?.among(self.diary).next().map(unwanted),
            Expectation::NoActions(None) => actions.find(|action| !action.is_of_device).map(unwanted),
            Expectation::NoActions(Some(resource)) => {
                let primitives = self.names.primitives(*resource)?;
                actions.find(|action| !action.verb.is_of_node() && primitives.contains(&action.subject)).map(unwanted)
            }
            Expectation::NoFencing => actions.find(|action| action.verb == Verb::Fence).map(unwanted),
        })
    }

    /// Finds an action that an expectation is about, and that has ended too late.
    pub(super) fn find_delay(&self, expectation: &Expectation<'_>, limit: Duration) -> Result<Option<Miss>, Objection> {
        let actions = self.diary.actions.iter();
        let meant: Vec<&Action> = match expectation {
            Expectation::Placed { resource, .. }
            | Expectation::Absent { resource, .. }
            | Expectation::Together { resource, .. } => {
                let primitives = self.names.primitives(*resource)?;
                actions.filter(|action| !action.verb.is_of_node() && primitives.contains(&action.subject)).collect()
            }
            Expectation::Node { node, .. } => actions.filter(|action| action.node == node.text).collect(),
            Expectation::Actions(patterns) => {
                let selections = patterns.iter().map(|pattern| self.select(pattern)).collect::<Result<Vec<_>, _>>()?;
                selections.iter().flat_map(|selection| selection.among(self.diary)).collect()
            }
            Expectation::Quorum(_) | Expectation::NoAction(_) | Expectation::NoActions(_) | Expectation::NoFencing => Vec::new(),
        };
        let last = meant.into_iter().max_by_key(|action| action.took).filter(|action| action.took > limit);
        let message = |late: &Action| format!("'{}' has ended only after {:.1} s", late.text, late.took.as_secs_f64());
        Ok(last.map(|late| Miss { message: message(late), question: Question::Cluster }))
    }

    /// The actions that a pattern describes.
    pub(super) fn select(&self, &Pattern { verb, target }: &Pattern<'_>) -> Result<Selection, Objection> {
        let subjects = match verb {
            Verb::Fence | Verb::Unfence => vec![self.names.node(target.name)?.to_owned()],
            Verb::Promote | Verb::Demote => self.names.promotable_primitives(target.name)?.to_vec(),
            Verb::Start | Verb::Stop | Verb::Migrate => self.names.primitives(target.name)?.to_vec(),
        };
        let anywhere = Selection { verb, subjects, nodes: BTreeSet::new() };
        let Some(node) = self.names.optional_node(target.node)? else { return Ok(anywhere) };
        let in_containers = anywhere.among(self.diary).filter(|action| self.host_during(action) == Some(node));
        let nodes = in_containers.map(|action| action.node.clone()).chain([node.to_owned()]).collect();
        Ok(Selection { nodes, ..anywhere })
    }

    /// An action of `first` that had not ended when one of `then` began, and that one.
    pub(super) fn overlap(&self, first: &Selection, then: &Selection) -> Option<(&'j Action, &'j Action)> {
        let early = then.among(self.diary).next()?;
        first.among(self.diary).find(|late| late.ended.is_none_or(|ended| ended > early.began)).map(|late| (late, early))
    }

    fn find_disorder(&self, patterns: &[Pattern<'_>]) -> Result<Option<Miss>, Objection> {
        let selections = patterns.iter().map(|pattern| self.select(pattern)).collect::<Result<Vec<_>, _>>()?;
        for (pattern, selection) in patterns.iter().zip(&selections) {
            let done = selection.among(self.diary).filter(|action| action.has_succeeded);
            let done: BTreeSet<&String> = done.map(|action| &action.subject).collect();
            if let Some(subject) = selection.subjects.iter().find(|subject| !done.contains(subject)) {
                let message = match selection.among(self.diary).any(|action| action.subject == *subject) {
                    true => format!("the {pattern} {}", self.tense("has not succeeded", "fails")),
                    false if done.is_empty() => format!("there {} no {pattern}", self.tense("was", "is")),
                    false => format!("the {pattern} {} not include {subject}", self.tense("did", "does")),
                };
                let question = if pattern.verb.is_of_node() { Question::Cluster } else { Question::Primitive(subject.clone()) };
                return Ok(Some(Miss { message, question }));
            }
        }
        let overlap = selections.iter().zip(selections.iter().skip(1)).find_map(|(first, then)| self.overlap(first, then));
        let (begins, ends) = (self.tense("began", "begins"), self.tense("had ended", "has ended"));
        Ok(overlap
            .map(|(late, early)| Miss::of_action(format!("'{}' {begins} before '{}' {ends}", early.text, late.text), early)))
    }

    fn tense(&self, past: &'static str, future: &'static str) -> &'static str {
        if self.is_forecast { future } else { past }
    }

    /// Finds a primitive of a resource whose instances in a role are on nodes that don't fit.
    fn find_misplaced(
        &self,
        resource: Word<'_>,
        role: Role,
        named: &BTreeSet<&str>,
        fits: impl Fn(&BTreeSet<&str>) -> bool,
    ) -> Result<Option<Miss>, Objection> {
        self.find_primitive(resource, role, |primitive| !fits(&self.places_of(primitive, role, named)))
    }

    /// Finds a primitive with an instance on one of these nodes, or on any. One that has started only in part is not stopped, and
    /// neither is a bundle with a running container.
    fn find_present(&self, resource: Word<'_>, role: Role, nodes: &BTreeSet<&str>) -> Result<Option<Miss>, Objection> {
        let is_present = |primitive: &str| {
            let mut found = self.agents.instances(primitive).filter(|(_, found)| role == Role::Running || has_role(found, role));
            found.any(|((_, node), _)| nodes.is_empty() || nodes.contains(self.place(node, nodes)))
        };
        let container = || self.names.containers_of(resource).iter().find(|container| is_present(container));
        Ok(self
            .find_primitive(resource, role, is_present)?
            .or_else(|| container().filter(|_| role == Role::Running).map(|container| self.miss_of(container))))
    }

    fn find_primitive(&self, resource: Word<'_>, role: Role, is_wrong: impl Fn(&str) -> bool) -> Result<Option<Miss>, Objection> {
        let primitives =
            if role == Role::Running { self.names.primitives(resource)? } else { self.names.promotable_primitives(resource)? };
        Ok(primitives.iter().find(|primitive| is_wrong(primitive)).map(|primitive| self.miss_of(primitive)))
    }

    fn miss_of(&self, primitive: &str) -> Miss {
        Miss { message: self.state_of(primitive), question: Question::Primitive(primitive.to_owned()) }
    }

    pub(super) fn nodes_of<'c>(&self, primitive: &'c str, role: Role) -> BTreeSet<&'c str>
    where
        'j: 'c,
    {
        self.agents.instances(primitive).filter(|(_, found)| has_role(found, role)).map(|((_, node), _)| node.as_str()).collect()
    }

    fn places_of<'c>(&self, primitive: &'c str, role: Role, named: &BTreeSet<&str>) -> BTreeSet<&'c str>
    where
        'j: 'c,
    {
        self.nodes_of(primitive, role).into_iter().map(|node| self.place(node, named)).collect()
    }

    /// What runs on a bundle node counts as running on the host of its container, unless an expectation names the bundle node.
    pub(super) fn place<'c>(&self, node: &'c str, named: &BTreeSet<&str>) -> &'c str
    where
        'j: 'c,
    {
        self.host_of(node).filter(|_| !named.contains(node)).unwrap_or(node)
    }

    fn host_of(&self, bundle_node: &str) -> Option<&'j str> {
        let container = self.names.containers.get(bundle_node)?;
        self.agents.instances(container).next().map(|((_, host), _)| host.as_str())
    }

    /// The host of an action on a bundle node. The container may have moved since.
    fn host_during(&self, action: &Action) -> Option<&'j str> {
        let container = self.names.containers.get(&action.node)?;
        let of_container = || self.diary.actions.iter().filter(|other| other.subject == *container);
        let start = of_container().rfind(|other| other.verb == Verb::Start && other.began < action.began);
        match start.or_else(|| of_container().find(|other| other.began > action.began)) {
            // If the container next starts without having stopped, its former host was lost, and no action names that host.
            Some(nearest) => (start.is_some() || nearest.verb == Verb::Stop).then_some(&nearest.node),
            None => self.host_of(&action.node),
        }
    }

    /// For example `db is promoted on alice, and is running on bob, carol`.
    fn state_of(&self, primitive: &str) -> String {
        format!("{}{}", self.tense("", "once the cluster is stable, "), self.present_state_of(primitive))
    }

    fn present_state_of(&self, primitive: &str) -> String {
        let broken = self.agents.instances(primitive).filter(|(_, found)| !has_role(found, Role::Running));
        let states = [
            ("is promoted", self.nodes_of(primitive, Role::Promoted)),
            ("is running", self.nodes_of(primitive, Role::Unpromoted)),
            ("has started only in part", broken.map(|((_, node), _)| node.as_str()).collect()),
        ];
        let states = states.into_iter().filter(|(_, nodes)| !nodes.is_empty());
        let with_host = |node: &str| self.host_of(node).map_or_else(|| node.to_owned(), |host| format!("{node} (on {host})"));
        let list = |nodes: BTreeSet<&str>| Vec::from_iter(nodes.into_iter().map(with_host)).join(", ");
        let parts: Vec<String> = states.map(|(state, nodes)| format!("{state} on {}", list(nodes))).collect();
        let state = if parts.is_empty() { "is stopped".to_owned() } else { parts.join(", and ") };
        format!("{primitive} {state}")
    }
}

fn has_role(found: &Outcome, role: Role) -> bool {
    matches!(
        (found, role),
        (Outcome::Running, Role::Running | Role::Unpromoted) | (Outcome::Promoted, Role::Running | Role::Promoted)
    )
}
