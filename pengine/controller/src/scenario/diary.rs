//! What the cluster has done since the events that the next expectations are about.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::time::Duration;

use pengine::Settings;
use pengine::transition::Work;

use super::step::Verb;
use crate::controller::{Job, JobId};
use crate::core::{TransitionInput, base_name};

/// What a transition was planned from.
#[derive(Debug)]
pub(super) struct Plan {
    pub input: TransitionInput,
    pub settings: Settings,
}

/// An action, whether it has succeeded or not. Probes, monitors and notifications change nothing, so they are none.
#[derive(Debug, Clone)]
pub(super) struct Action {
    pub verb: Verb,
    /// The primitive, or the node for fencing.
    pub subject: String,
    /// For a migration, its target.
    pub node: String,
    pub text: String,
    /// It starts or stops a fence device, which no service notices.
    pub is_of_device: bool,
    /// The numbers of its beginning and its end among those of all actions.
    pub began: usize,
    pub ended: Option<usize>,
    /// How long after the last event it has ended.
    pub took: Duration,
    pub has_succeeded: bool,
    pub plan: Option<Rc<Plan>>,
}

impl Action {
    pub fn has_failed(&self) -> bool {
        // The first half of a migration ends without success, too.
        self.ended.is_some() && !self.has_succeeded && self.verb != Verb::Migrate
    }
}

/// What tells an action from the others that are under way.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Key {
    Job(JobId),
    Fencing(String),
}

#[derive(Debug, Clone, Default)]
pub(super) struct Diary {
    pub actions: Vec<Action>,
    /// The actions, failures and warnings for people, in their order.
    pub story: Vec<String>,
    /// The newest plan.
    pub plan: Option<Rc<Plan>>,
    /// The time since the last event.
    pub elapsed: Duration,
    open: BTreeMap<Key, usize>,
    moments: usize,
}

/// The verb, the subject and the node of some work. A migration is there with both halves.
pub(super) fn describe(work: &Work) -> Option<(Verb, &str, &str)> {
    let (verb, node) = match work {
        Work::Start { node, .. } => (Verb::Start, node),
        Work::Stop { node, .. } => (Verb::Stop, node),
        Work::Promote { node, .. } => (Verb::Promote, node),
        Work::Demote { node, .. } => (Verb::Demote, node),
        Work::MigrateTo { target: node, .. } | Work::MigrateFrom { node, .. } => (Verb::Migrate, node),
        Work::Fence { node, .. } => (Verb::Fence, node),
        Work::Unfence { node, .. } => (Verb::Unfence, node),
        _ => return None,
    };
    Some((verb, work.resource().map_or(node.as_str(), base_name), node))
}

impl Diary {
    pub fn clear(&mut self) {
        *self = Self { plan: self.plan.take(), ..Self::default() };
    }

    /// Counts the time from now on. What has ended before has taken none of it.
    pub fn note_event(&mut self) {
        self.elapsed = Duration::ZERO;
        self.actions.iter_mut().for_each(|action| action.took = Duration::ZERO);
    }

    /// One fencing may call several devices, or none. So it is noted as a whole, and its jobs are not.
    pub fn begin_job(&mut self, job: &Job) {
        if job.work().resource().is_some() {
            self.begin(Key::Job(job.id()), job.work(), job.device().is_some());
        }
    }

    pub fn begin(&mut self, key: Key, work: &Work, is_of_device: bool) {
        let Some((verb, subject, node)) = describe(work) else { return };
        self.moments += 1;
        self.open.insert(key, self.actions.len());
        self.story.push(work.to_string());
        self.actions.push(Action {
            verb,
            subject: subject.to_owned(),
            node: node.to_owned(),
            text: work.to_string(),
            is_of_device,
            began: self.moments,
            ended: None,
            took: Duration::ZERO,
            has_succeeded: false,
            plan: self.plan.clone(),
        });
    }

    /// The actions from the time before that an action was done, up to this time. The first one that failed leads.
    pub fn round_before(&self, at: usize) -> Vec<Action> {
        let Some((again, earlier)) = self.actions.get(..=at).and_then(<[Action]>::split_last) else { return Vec::new() };
        let begin = earlier.iter().rposition(|action| action.text == again.text).unwrap_or(0);
        let mut round: Vec<Action> = earlier.iter().skip(begin).cloned().collect();
        let failure = round.iter().position(Action::has_failed).unwrap_or(0);
        round.rotate_left(failure);
        round
    }

    /// Whether the last action was fencing that failed, and no other is under way.
    pub fn ends_with_failed_fencing(&self) -> bool {
        self.open.is_empty() && self.actions.last().is_some_and(|last| last.verb.is_of_node() && !last.has_succeeded)
    }

    /// Ends the fencing that the controller has called off.
    pub fn end_fencing_unless(&mut self, goes_on: impl Fn(&str) -> bool) {
        let fencing = self.open.range(Key::Fencing(String::new())..);
        let over = fencing.filter(|&(_, &index)| {
            self.actions.get(index).is_some_and(|action| action.verb == Verb::Fence && !goes_on(&action.node))
        });
        over.map(|(key, _)| key.clone()).collect::<Vec<_>>().iter().for_each(|key| self.end(key, false));
    }

    pub fn end(&mut self, key: &Key, has_succeeded: bool) {
        if let Some(action) = self.open.remove(key).and_then(|index| self.actions.get_mut(index)) {
            self.moments += 1;
            (action.ended, action.took, action.has_succeeded) = (Some(self.moments), self.elapsed, has_succeeded);
        }
    }
}

/// The actions that a pattern describes.
#[derive(Debug, Clone)]
pub(super) struct Selection {
    pub verb: Verb,
    pub subjects: Vec<String>,
    /// If this is empty, actions on all nodes match.
    pub nodes: BTreeSet<String>,
}

impl Selection {
    pub fn includes(&self, verb: Verb, subject: &str, node: &str) -> bool {
        self.verb == verb
            && (self.nodes.is_empty() || self.nodes.contains(node))
            && self.subjects.iter().any(|own| own == subject)
    }

    pub fn among<'d>(&self, diary: &'d Diary) -> impl Iterator<Item = &'d Action> {
        diary.actions.iter().filter(|action| self.includes(action.verb, &action.subject, &action.node))
    }
}
