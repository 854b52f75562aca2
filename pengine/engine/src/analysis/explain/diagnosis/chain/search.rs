//! The search for facts: it asks each question once, the nearest first.

use rustc_hash::{FxHashMap, FxHashSet};

use crate::cib::ElementRef;
use crate::model::{ActionId, ColocationId, NodeId, ResourceId};

use super::super::super::Relation;
use super::super::super::context::ExplainContext;
use super::super::{Bond, Dependency, MainCause};
use super::{Chain, Fact};

/// A question on the way to a fact.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Question {
    /// Why does a primitive change, or not run?
    Change(ResourceId),
    /// Which of its settings and failures count, wherever it may run?
    State(ResourceId),
    /// Why does a resource stay, although a constraint is against that?
    Stays(ResourceId),
    /// Why is an action required, or impossible?
    Action(ActionId),
    /// Why is a resource not on a node?
    Off(Contest),
    /// What do the resource's own scores have against a node? Those that it follows take these over.
    Wish(Contest),
    /// Why do the resources change that colocations connect with one?
    Partners(ResourceId),
    /// Why is the new node of a primitive free for it?
    Room(ResourceId),
    /// Why is a clone not promoted on a node?
    Primary(ResourceId, NodeId),
    /// Why can't a node run resources?
    Node(NodeId),
    /// How healthy is it?
    Health(NodeId),
    /// Why does the load of the nodes change?
    Load,
}

/// A node that a resource doesn't get, and the one that it gets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Contest {
    pub resource: ResourceId,
    pub node: NodeId,
    pub rather: Option<NodeId>,
}

/// What leads from the resource of one question to that of the next. Only those on the way to a fact become a [`Bond`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Tie {
    Colocation(ColocationId),
    Order,
    Node(NodeId),
    Load,
    /// Both are parts of one resource.
    Family,
}

/// The answer to a question.
#[derive(Debug, Default)]
pub(super) struct Leads {
    pub facts: Vec<Chain>,
    /// Facts that are true, but count only if the whole search finds no other.
    pub fallbacks: Vec<Fact>,
    pub next: Vec<(Question, Option<Tie>)>,
}

impl Leads {
    pub fn fact(&mut self, fact: impl Into<Chain>) {
        self.facts.push(fact.into());
    }

    pub fn ask(&mut self, question: Question) {
        self.next.push((question, None));
    }

    pub fn follow(&mut self, question: Question, tie: Tie) {
        self.next.push((question, Some(tie)));
    }
}

/// A question, and how the search came to it.
struct Step {
    question: Question,
    before: Option<usize>,
    tie: Option<Tie>,
    is_behind_load: bool,
}

pub(super) struct Search<'x, 's, 'c> {
    context: &'x ExplainContext<'s, 'c>,
    most: usize,
    steps: Vec<Step>,
    found: Vec<Chain>,
    /// The positions in `found`, by subject.
    known: FxHashMap<String, Vec<usize>>,
}

impl<'x, 's, 'c> Search<'x, 's, 'c> {
    pub fn new(context: &'x ExplainContext<'s, 'c>, most: usize) -> Self {
        Self { context, most, steps: Vec::new(), found: Vec::new(), known: FxHashMap::default() }
    }

    pub fn answer(mut self, questions: Vec<Question>) -> Vec<Chain> {
        let mut asked: FxHashSet<Question> = questions.iter().copied().collect();
        self.steps.extend(questions.into_iter().map(|question| Step {
            question,
            before: None,
            tie: None,
            is_behind_load: false,
        }));
        let (mut at, mut fallbacks) = (0, Vec::new());
        while let Some(&Step { question, before, is_behind_load, .. }) =
            self.steps.get(at).filter(|_| self.found.len() < self.most)
        {
            let mut leads = self.context.leads(question);
            leads.facts.retain(|chain| match chain.fact {
                // That others move for the same load explains nothing.
                Fact::Decision { cause: MainCause::Scores { .. } } => !is_behind_load,
                // What is started itself needs no other start as its cause.
                Fact::NotRunning { .. } => {
                    before.is_none() || !self.found.first().is_some_and(|first| matches!(first.fact, Fact::NotRunning { .. }))
                }
                _ => true,
            });
            leads.facts.into_iter().for_each(|chain| self.note(chain, at));
            fallbacks.extend(leads.fallbacks.into_iter().map(|fact| (fact, at)));
            for (question, tie) in leads.next.into_iter().filter(|(question, _)| asked.insert(*question)) {
                self.steps.push(Step {
                    question,
                    before: Some(at),
                    tie,
                    is_behind_load: is_behind_load || tie == Some(Tie::Load),
                });
            }
            at += 1;
        }
        if self.found.is_empty() {
            fallbacks.into_iter().take(self.most).for_each(|(fact, at)| self.note(fact.into(), at));
        }
        // Which of two equal nodes a part would get doesn't matter while something is disabled.
        if self.found.iter().any(|chain| matches!(chain.fact, Fact::Decision { cause: MainCause::TargetRole { .. } })) {
            self.found.retain(|chain| {
                chain.path.is_empty() || !matches!(chain.fact, Fact::Decision { cause: MainCause::Scores { .. } })
            });
        }
        // That a resource has yet to start says less than what is in its way.
        self.found.sort_by_key(|chain| matches!(chain.fact, Fact::NoRecord { .. } | Fact::NotRunning { .. }));
        self.found
    }

    fn note(&mut self, chain: Chain, step: usize) {
        let same = self.known.get(chain.fact.subject()).into_iter().flatten();
        if same.into_iter().all(|&at| self.found[at].fact != chain.fact) {
            self.known.entry(chain.fact.subject().to_owned()).or_default().push(self.found.len());
            self.found.push(Chain { path: self.path(step), ..chain });
        }
    }

    /// The dependencies between the resources on the way to a step.
    fn path(&self, last: usize) -> Vec<Dependency> {
        let (context, run) = (self.context, self.context.run);
        let way: Vec<&Step> = std::iter::successors(self.steps.get(last), |step| self.steps.get(step.before?)).collect();
        let (mut path, mut resource, mut tie) = (Vec::new(), None, None);
        for step in way.into_iter().rev() {
            // A question about a node or a pseudo-action has no resource, so its tie leads on to the next one.
            tie = tie.or(step.tie);
            let Some(next) = context.resource_of(step.question) else { continue };
            if let (Some(from), Some(tie)) = (resource.replace(next), tie.take()) {
                let mut from = from;
                if let Tie::Colocation(last) = tie {
                    for via in context.links_before(from, last) {
                        let (primary, dependent) = (run[via].primary, run[via].dependent);
                        let (resource, on) = (run[primary].xml_id.clone(), run[dependent].xml_id.clone());
                        path.push(Dependency { resource, on, by: context.colocation_bond(via, dependent) });
                        from = run[last].primary;
                    }
                }
                let by = context.bond_of(tie, from, next).filter(|_| run[from].xml_id != run[next].xml_id);
                path.extend(by.map(|by| Dependency { resource: run[from].xml_id.clone(), on: run[next].xml_id.clone(), by }));
            }
        }
        path
    }
}

impl ExplainContext<'_, '_> {
    fn leads(&self, question: Question) -> Leads {
        let mut leads = Leads::default();
        match question {
            Question::Change(leaf) => self.why_changed(leaf, &mut leads),
            Question::State(leaf) => self.state_facts(leaf, &mut leads),
            Question::Stays(resource) => self.why_stays(resource, &mut leads),
            Question::Action(action) => self.action_leads(action, &mut leads),
            Question::Off(contest) => self.why_off(contest, &mut leads),
            Question::Wish(contest) => self.wishes(contest, &mut leads),
            Question::Partners(resource) => self.changed_partners(resource, &mut leads),
            Question::Room(leaf) => self.yielding_partners(leaf, &mut leads),
            Question::Primary(clone, node) => self.why_not_promoted(clone, node, &mut leads),
            Question::Node(node) => self.why_unusable(node, &mut leads),
            Question::Health(node) => leads.facts.extend(self.bad_health(node)),
            Question::Load => self.moving_primitives().for_each(|leaf| leads.ask(Question::Change(leaf))),
        }
        leads
    }

    fn resource_of(&self, question: Question) -> Option<ResourceId> {
        match question {
            Question::Change(at)
            | Question::State(at)
            | Question::Stays(at)
            | Question::Partners(at)
            | Question::Room(at)
            | Question::Primary(at, _) => Some(at),
            Question::Off(contest) | Question::Wish(contest) => Some(contest.resource),
            Question::Action(_) | Question::Node(_) | Question::Health(_) | Question::Load => None,
        }
    }

    /// What a colocation means for the resource that is not `with`.
    pub(super) fn colocation_bond(&self, via: ColocationId, with: ResourceId) -> Bond {
        let (cluster, colocation) = (&self.run.cluster, &self.run.cluster[via]);
        let id = self.constraint_id(&colocation.id);
        let has = |set: ElementRef<'_>, resource: ResourceId| {
            set.children().any(|member| member.id() == Some(&cluster[resource].xml_id))
        };
        let mut sets =
            self.constraint(&colocation.id).into_iter().flat_map(|constraint| constraint.children_named("resource_set"));
        match (cluster.ancestry(with).find(|&at| cluster[at].is_group()), Relation::between(cluster, via, with)) {
            (Some(group), _) if colocation.id == "#group-members" => Bond::Group { id: cluster[group].xml_id.clone() },
            _ if colocation.score.is_negative() => Bond::Apart { id },
            (_, Relation::For) => Bond::Followed { id },
            _ if !colocation.score.is_infinite() => Bond::Preferred { id },
            _ => match sets
                .find(|&set| colocation.primary_role.is_none() && has(set, colocation.primary) && has(set, colocation.dependent))
            {
                Some(set) => Bond::Set { id, members: set.children().filter_map(ElementRef::id).map(str::to_owned).collect() },
                None => Bond::Colocation { id, role: colocation.primary_role },
            },
        }
    }

    /// What ties one resource to another. `None` if one contains the other.
    fn bond_of(&self, tie: Tie, from: ResourceId, to: ResourceId) -> Option<Bond> {
        let cluster = &self.run.cluster;
        let shared = cluster.ancestry(from).find(|&at| cluster.ancestry(to).any(|other| other == at));
        Some(match (tie, shared) {
            (_, Some(shared)) if shared == from || shared == to => return None,
            (Tie::Node(node), _) => Bond::Node { node: self.node_name(node) },
            (Tie::Load, _) => Bond::Load,
            (Tie::Colocation(via), _) if cluster[via].explicit || shared.is_none() => self.colocation_bond(via, to),
            (_, Some(group)) if cluster[group].is_group() => Bond::Group { id: cluster[group].xml_id.clone() },
            (Tie::Order, None) => self.order_between(to, from).map_or(Bond::Order, |id| Bond::Ordered { id }),
            (_, shared) => Bond::Parts { id: cluster[cluster.outermost_of(shared?)].xml_id.clone() },
        })
    }
}
