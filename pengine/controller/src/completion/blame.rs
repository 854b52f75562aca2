//! Tells the issues that a change is to blame for from those that were there anyway.

use std::collections::{BTreeMap, BTreeSet};
use std::mem::discriminant;

use pengine::record::is_instance;
use pengine::wanted::{ConfigurationView, Hindrance, ReplicaIssue, ReplicaTrouble, Restraint, Shortfall, Wanted};
use pengine::{Objection, base_name};
use pengine_control::{Change, ClusterStatus, NodeChange, ProblemKind, ResourceChange, StepKind};

use super::Expectation;
use crate::verdict::{Issue, IssueKind, Level, TERMINATE};

/// What an issue means for a change.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Weight {
    /// The change is not carried out.
    Miss,
    /// It is, but its user should know.
    Warning,
}

/// An issue after a change.
#[derive(Clone, Copy)]
struct Case<'i> {
    issue: &'i Issue,
    subject: &'i str,
    /// It continues no issue from before, and the change concerns its subject.
    is_caused: bool,
}

impl Case<'_> {
    fn warning_if(self, is_due: bool) -> Option<Weight> {
        (is_due && self.issue.level == Level::Problem).then_some(Weight::Warning)
    }

    fn miss_if_caused(self) -> Option<Weight> {
        self.is_caused.then_some(Weight::Miss)
    }
}

pub(super) struct Blame<'a> {
    expectation: &'a Expectation,
    after: &'a ClusterStatus,
    view: &'a ConfigurationView,
    /// The issues before the change, by subject.
    old: BTreeMap<&'a str, Vec<&'a Issue>>,
    concerned: Option<BTreeSet<&'a str>>,
    /// The primitives that the change asks something of. What blocked them before blocks this change, too.
    asked: BTreeSet<&'a str>,
    /// The primitives that are cleaned up, each with the node if it is only one.
    cleaned: BTreeMap<&'a str, Option<&'a str>>,
}

impl<'a> Blame<'a> {
    pub(super) fn of(expectation: &'a Expectation, after: &'a ClusterStatus, view: &'a ConfigurationView) -> Self {
        let forecast = expectation.forecast.as_ref();
        let mut asked: BTreeSet<&str> = forecast.iter().flat_map(|forecast| &forecast.held_back).map(String::as_str).collect();
        if edits(expectation) && forecast.is_some_and(|forecast| forecast.same_configuration) {
            asked.extend(expectation.named.iter().flat_map(|name| view.primitives_named(name)).map(String::as_str));
        }
        let stops = forecast.iter().flat_map(|forecast| &forecast.actions).filter(|step| step.action == StepKind::Stop);
        let stopped: BTreeSet<&str> = stops.filter_map(|step| step.resource.as_deref()).collect();
        let mut cleaned = BTreeMap::new();
        for (resource, command) in expectation.commands() {
            let primitives = view.all_primitives_of(resource).map(String::as_str);
            match command {
                // One instance may restart beside another one that is blocked.
                ResourceChange::Restart => asked.extend(primitives.filter(|primitive| !stopped.contains(primitive))),
                ResourceChange::Cleanup { node } => cleaned.extend(primitives.chain([resource]).map(|id| (id, node.as_deref()))),
                _ => {}
            }
        }
        let mut old: BTreeMap<&str, Vec<&Issue>> = BTreeMap::new();
        for issue in expectation.before.verdict.issues() {
            old.entry(issue.subject()).or_default().push(issue);
        }
        Self { expectation, after, view, old, concerned: expectation.forecast_subjects(), asked, cleaned }
    }

    pub(super) fn concerns(&self, subject: &str) -> bool {
        let name = base_name(subject);
        self.cleaned.contains_key(name) || self.concerned.as_ref().is_none_or(|concerned| concerned.contains(name))
    }

    /// None if the issue has nothing to do with the change. NODE-58 has the table.
    pub(super) fn weight(&self, issue: &Issue) -> Option<Weight> {
        let is_new = !self.old.get(issue.subject()).into_iter().flatten().any(|old| is_same(old, issue));
        let case = Case { issue, subject: base_name(issue.subject()), is_caused: is_new && self.concerns(issue.subject()) };
        if issue.level == Level::Note {
            return None;
        }
        if self.fences_without_quorum() {
            return case.warning_if(is_new);
        }
        match issue.what.category() {
            _ if self.holds_up_own_restart(case) => Some(Weight::Miss),
            ProblemKind::Other => case.warning_if(is_new),
            ProblemKind::StoppedResource => self.of_stopped(case),
            ProblemKind::BlockedResource => self.of_blocked(case),
            _ if self.outlasts_cleanup(issue) => Some(Weight::Miss),
            // Failed operations are judged by themselves. A failed monitor is none of the change, but its recovery is downtime.
            ProblemKind::FailedResource => case.warning_if(is_new || self.has_lost(case.subject)),
            ProblemKind::NotInstalled => self.of_missing_agent(case),
            _ => case.miss_if_caused(),
        }
    }

    /// Whether replicas go on without the restart or the new parameters that the change has asked for.
    fn holds_up_own_restart(&self, case: Case<'_>) -> bool {
        let is_held = |issue: &Issue| {
            matches!(issue.what, IssueKind::Replicas(ReplicaIssue { what: ReplicaTrouble::Held { is_restart: true, .. }, .. }))
        };
        if !is_held(case.issue) {
            return false;
        }
        let primitives = self.view.primitives_of(case.subject);
        let is_new = !self.old.get(case.subject).into_iter().flatten().any(|old| is_held(old));
        let is_named =
            self.expectation.named.iter().flat_map(|name| self.view.primitives_named(name)).any(|id| primitives.contains(id));
        primitives.iter().any(|id| self.asked.contains(id.as_str())) || edits(self.expectation) && (is_new || is_named)
    }

    fn of_stopped(&self, case: Case<'_>) -> Option<Weight> {
        // Its agent may need a while to choose a primary.
        if let Some(Shortfall { wanted: Wanted::Primary, hindrance: Hindrance::NoPromotionScore(_), .. }) = case.issue.shortfall()
        {
            return case.warning_if(case.is_caused);
        }
        // A ban or a standby has reached its goal even if it leaves a resource no node.
        let miss = case.miss_if_caused().filter(|_| edits(self.expectation));
        miss.or_else(|| case.warning_if(case.is_caused || self.cleaned.contains_key(case.subject)))
    }

    fn of_blocked(&self, case: Case<'_>) -> Option<Weight> {
        if self.shows_after_maintenance(case.issue) {
            None
        } else if self.asks_for_no_action() || self.is_held_follower(case.issue) {
            case.warning_if(case.is_caused)
        } else {
            (case.is_caused || self.asked.contains(case.subject) || self.outlasts_cleanup(case.issue)).then_some(Weight::Miss)
        }
    }

    fn of_missing_agent(&self, case: Case<'_>) -> Option<Weight> {
        // An old probe that found no agent shows only once the resource is stopped.
        if self.ran(case.subject) && self.view.is_told_to_stop(case.subject) {
            return None;
        }
        case.miss_if_caused().or_else(|| case.warning_if(self.has_lost(case.subject)))
    }

    /// Such a fencing or confirmation is carried out, although nothing can be recovered after it.
    fn fences_without_quorum(&self) -> bool {
        let is_meant = match self.expectation.changes[..] {
            [Change::Node { change: NodeChange::Fence, .. }] => self.expectation.before.status.have_quorum,
            [Change::Node { change: NodeChange::ConfirmOff, .. }] => true,
            _ => false,
        };
        is_meant && !self.after.have_quorum
    }

    /// Whether the scheduler only wants to move a resource away from an older failure, now that it is managed again.
    fn shows_after_maintenance(&self, issue: &Issue) -> bool {
        let Some(Shortfall {
            resource,
            wanted: Wanted::Move(_) | Wanted::Demotion(_),
            hindrance: Hindrance::Held(_, Restraint::Failure),
        }) = issue.shortfall()
        else {
            return false;
        };
        self.expectation.before.status.resources.iter().any(|instance| !instance.managed && is_instance(&instance.id, resource))
    }

    /// Unmanaging, and withdrawing a request for fencing, ask for no action. So none can be left undone.
    fn asks_for_no_action(&self) -> bool {
        self.expectation.changes.iter().all(|change| match change {
            Change::Node { change: NodeChange::Attribute { name, value: None, .. }, .. } => name == TERMINATE,
            Change::Resource { change: ResourceChange::Unmanage, .. }
            | Change::Node { change: NodeChange::Maintenance { on: true }, .. } => true,
            _ => false,
        })
    }

    /// Whether a resource stays down that a start didn't name, because something else has held it since before.
    fn is_held_follower(&self, issue: &Issue) -> bool {
        let Some(Shortfall { resource, wanted: Wanted::Running, hindrance: Hindrance::Held(..) }) = issue.shortfall() else {
            return false;
        };
        let starts_another = |change: &Change| match change {
            Change::Resource { resource: started, change: ResourceChange::Start } => {
                self.view.all_primitives_of(started).all(|own| own != resource)
            }
            _ => false,
        };
        !self.ran(resource) && self.expectation.changes.iter().all(starts_another)
    }

    /// Whether a cleanup should have ended an issue. It ends no ban or maintenance, and leaves the failures on other nodes.
    fn outlasts_cleanup(&self, issue: &Issue) -> bool {
        let resource = base_name(issue.subject());
        let Some(only) = self.cleaned.get(resource).filter(|_| issue.shortfall().is_none()) else { return false };
        let is_meant = |node: &str| only.is_none_or(|only| node.eq_ignore_ascii_case(only));
        if issue.what.category() == ProblemKind::BlockedResource {
            let mut blocked =
                self.after.resources.iter().filter(|instance| instance.blocked && is_instance(&instance.id, resource));
            return blocked.any(|instance| instance.node.as_deref().is_none_or(is_meant));
        }
        let mut failures = self.after.failures.iter().filter(|failure| is_instance(&failure.resource, resource)).peekable();
        failures.peek().is_none() || failures.any(|failure| is_meant(&failure.node))
    }

    fn ran(&self, primitive: &str) -> bool {
        runs(&self.expectation.before.status, primitive)
    }

    /// Whether a primitive ran before the change, and has no node now.
    fn has_lost(&self, primitive: &str) -> bool {
        self.ran(primitive) && !runs(self.after, primitive) && !self.view.is_told_to_stop(primitive)
    }
}

fn edits(expectation: &Expectation) -> bool {
    expectation.changes.iter().any(|change| matches!(change, Change::Cib(_)))
}

fn runs(status: &ClusterStatus, primitive: &str) -> bool {
    status.resources.iter().any(|instance| instance.role != "Stopped" && is_instance(&instance.id, primitive))
}

/// Whether an issue is the continuation of an earlier one. Its details, its cause and its remedy may differ by now.
#[must_use]
pub fn is_same(old: &Issue, new: &Issue) -> bool {
    use ProblemKind::{FailedFencing, FailedResource, RepeatedActions, UncleanNode};
    let categories = (old.what.category(), new.what.category());
    match (&old.what, &new.what) {
        _ if old.subject() != new.subject() => false,
        (IssueKind::Unmet(old), IssueKind::Unmet(new)) => {
            // If a change removes one hindrance, and the action then waits for the cluster, it is this change's action that waits.
            let waits = |hindrance: &Hindrance| {
                matches!(hindrance, Hindrance::Fencing(_) | Hindrance::AwaitedDaemons(_) | Hindrance::Postponed)
            };
            // A resource that no longer has to leave its node may still wait to restart after the same fencing.
            let stays = matches!(
                (&old.wanted, &old.hindrance, &new.wanted, &new.hindrance),
                (Wanted::Move(_) | Wanted::Stop(_), Hindrance::Fencing(_), Wanted::Restart(_), Hindrance::Fencing(_))
            );
            // Maintenance takes a due action out of the plan. It was not asked for by the change that began the maintenance.
            let is_suspended = match (&old.wanted, &new.wanted) {
                (Wanted::Restart(due), Wanted::Correction(node, Objection::Parameters)) => due == node,
                (Wanted::Stop(due) | Wanted::Move(due), Wanted::Correction(node, objection)) => {
                    due == node && *objection != Objection::Parameters
                }
                _ => false,
            };
            stays || is_suspended || old.wanted == new.wanted && (waits(&old.hindrance) || !waits(&new.hindrance))
        }
        // One takes the place of the other when a failure repeats.
        _ if matches!(
            categories,
            (FailedResource, RepeatedActions) | (UncleanNode, FailedFencing) | (FailedFencing, UncleanNode)
        ) =>
        {
            true
        }
        (IssueKind::DueFencing { .. }, IssueKind::UncleanNode { .. })
        | (IssueKind::UncleanNode { .. }, IssueKind::DueFencing { .. }) => true,
        (IssueKind::Reported(_), _) | (_, IssueKind::Reported(_)) => categories.0 == categories.1,
        (old, new) => discriminant(old) == discriminant(new) && categories.0 == categories.1,
    }
}
