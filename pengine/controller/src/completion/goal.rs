//! Finds out whether a resource or a node is as a command wanted it.

use std::collections::BTreeSet;
use std::slice;

use pengine::cib::edit::{MoveKind, moves};
use pengine::cib::is_true;
use pengine::record::{Parts, is_bundle_node, is_instance};
use pengine::report::document::Role;
use pengine::wanted::{ConfigurationView, Hindrance, Shortfall, Wanted};
use pengine::{Cib, base_name};
use pengine_control::{Change, ClusterStatus, NodeChange, ResourceChange, ResourceStatus, TicketChange};

use super::{Deviation, Miss, Observation};
use crate::verdict::{Issue, IssueKind};

/// What a command wants of a resource.
enum Goal<'a> {
    Runs,
    Stopped,
    Managed,
    On(&'a str),
    /// The resource runs on another node than before.
    Elsewhere,
    /// Without a name, this is the node where the resource ran before.
    AwayFrom(Option<&'a str>),
    /// The same, but only for the promoted role.
    NotPromotedOn(Option<&'a str>),
}

impl<'a> Goal<'a> {
    fn of(change: &'a ResourceChange) -> Option<Self> {
        Some(match change {
            ResourceChange::Start | ResourceChange::Restart => Self::Runs,
            ResourceChange::Manage => Self::Managed,
            ResourceChange::Stop => Self::Stopped,
            ResourceChange::Move { node: Some(node) } => Self::On(node),
            ResourceChange::Move { node: None } => Self::Elsewhere,
            ResourceChange::Ban { node } => Self::AwayFrom(node.as_deref()),
            _ => return None,
        })
    }

    /// Says what the resource does instead. The lists have its active primitives.
    fn missed(&self, before: &[&ResourceStatus], after: &[&ResourceStatus]) -> Option<Deviation> {
        let old_primary = before.iter().find(|instance| is_promoted(instance));
        let there = |node: &str| after.iter().copied().filter(|instance| is_on(instance, node)).collect::<Vec<_>>();
        let has_primary = |node: &str| there(node).into_iter().any(is_promoted);
        match *self {
            Self::Runs if after.is_empty() => Some(Deviation::Down),
            Self::Runs => {
                let is_blocked = after.iter().all(|instance| instance.blocked);
                after.iter().all(|instance| instance.failed).then_some(Deviation::Failed { is_blocked })
            }
            Self::Stopped => still_active(after, None),
            Self::Managed if after.iter().any(|instance| instance.blocked && instance.failed) => {
                Some(Deviation::Failed { is_blocked: true })
            }
            Self::Managed => after.iter().any(|instance| !instance.managed).then_some(Deviation::Unmanaged),
            Self::On(node) if old_primary.is_some() => (!has_primary(node)).then(|| Deviation::NotPromotedOn(node.to_owned())),
            Self::On(node) if there(node).is_empty() => Some(Deviation::NotOn(node.to_owned())),
            Self::On(node) => Self::Runs.missed(before, &there(node)),
            Self::Elsewhere if !before.is_empty() && after.is_empty() => Some(Deviation::Down),
            Self::Elsewhere => Self::AwayFrom(None).missed(before, after),
            Self::AwayFrom(None) if old_primary.is_some() => Self::NotPromotedOn(None).missed(before, after),
            Self::NotPromotedOn(node) => {
                let node = node.or_else(|| old_primary?.node.as_deref())?;
                has_primary(node).then(|| Deviation::StillPromoted(Some(node.to_owned())))
            }
            Self::AwayFrom(node) => {
                let node = node.or_else(|| before.first()?.node.as_deref())?;
                still_active(&there(node), Some(node))
            }
        }
    }
}

/// A cluster before and after a change, with its new configuration.
pub(super) struct Goals<'a> {
    pub(super) cib: &'a Cib,
    pub(super) view: &'a ConfigurationView,
    pub(super) before: &'a ClusterStatus,
    pub(super) after: &'a Observation,
    /// The remote nodes that the change has disconnected on purpose.
    pub(super) disconnected: BTreeSet<&'a str>,
}

impl Goals<'_> {
    /// Says how the cluster differs from what a command wanted, although nothing is left to do.
    pub(super) fn missed(&self, change: &Change) -> Option<Miss> {
        match change {
            Change::Resource { resource, change: ResourceChange::Cleanup { node } } => self.unprobed(resource, node.as_deref()),
            Change::Resource { resource, change } => self.of_resource(resource, change),
            Change::Node { node, change: NodeChange::Standby { on: true } } => self.lost(node).or_else(|| {
                // The standby of a bundle node only demotes the resource in its container.
                let may_stay = |instance: &ResourceStatus| {
                    is_bundle_node(self.cib, node) && instance.role != Role::Promoted.as_str() && !instance.failed
                };
                let left = self
                    .after
                    .status
                    .resources
                    .iter()
                    .find(|instance| is_active(instance) && is_on(instance, node) && !may_stay(instance))?;
                Some(self.miss(base_name(&left.id), still_active(&[left], Some(node))?))
            }),
            Change::Node { node, change: NodeChange::Fence } => {
                let mut failed =
                    self.after.verdict.issues().iter().filter(|issue| matches!(issue.what, IssueKind::FailedFencing { .. }));
                failed.find(|issue| issue.subject().eq_ignore_ascii_case(node)).map(|issue| Miss::Issue(Box::new(issue.clone())))
            }
            Change::Ticket { ticket, change: TicketChange::Set { attributes } } => {
                let flag = |name: &str| attributes.get(name).map(|value| value.as_deref().is_some_and(is_true));
                let is_revoked = flag("granted") == Some(false);
                if is_revoked || flag("standby") == Some(true) {
                    self.still_uses_ticket(ticket, is_revoked)
                } else {
                    self.stays_down_with_ticket(ticket)
                        .filter(|_| flag("granted") == Some(true) || flag("standby") == Some(false))
                }
            }
            _ => None,
        }
    }

    fn of_resource(&self, resource: &str, change: &ResourceChange) -> Option<Miss> {
        let goal = match Goal::of(change)? {
            Goal::AwayFrom(Some(node)) if self.bans_only_primary(resource, node) => Goal::NotPromotedOn(Some(node)),
            goal => goal,
        };
        let configured = self.view.primitives_of(resource);
        let primitives = &Some(self.judged(resource, &goal)).filter(|primitives| !primitives.is_empty())?;
        if matches!(goal, Goal::Managed) {
            // A stopped instance is managed or not, too.
            let all = self.after.status.resources.iter();
            let own: Vec<_> = all.filter(|instance| primitives.iter().any(|id| is_instance(&instance.id, id))).collect();
            return goal.missed(&[], &own).map(|deviation| self.miss(resource, deviation));
        }
        let (ran, runs) = (active(self.before, primitives), active(&self.after.status, primitives));
        if let Some(lost) = ran.iter().find_map(|instance| self.lost(instance.node.as_ref()?)) {
            return Some(lost);
        }
        if let Some(deviation) = self.on_lost_node(&runs) {
            return Some(self.miss(resource, deviation));
        }
        let broken_member = || self.broken_member(configured).filter(|_| matches!(goal, Goal::On(_)));
        // A resource that was told to stop stays stopped after a move.
        if matches!(goal, Goal::On(_)) && ran.is_empty() && self.view.is_told_to_stop(resource) {
            return broken_member();
        }
        let of_member = |id: &String| Some(self.miss(id, goal.missed(&[], &active(&self.after.status, slice::from_ref(id)))?));
        // A start is for all members of a group.
        let mut members = configured.iter().filter(|_| *change == ResourceChange::Start);
        let miss = goal.missed(&ran, &runs).map(|deviation| self.miss(resource, deviation));
        let no_primary =
            || (*change == ResourceChange::Start && self.lacks_primary(primitives, &runs)).then_some(Deviation::NoPrimary);
        miss.or_else(|| members.find_map(of_member)).or_else(broken_member).or_else(|| Some(self.miss(resource, no_primary()?)))
    }

    /// The primitives that show whether a resource has reached a goal. A bundle has some that are not configured.
    fn judged(&self, resource: &str, goal: &Goal<'_>) -> Vec<String> {
        let configured = self.view.primitives_of(resource);
        let Some(parts) = Parts::of(self.cib.root(), resource).filter(|parts| parts.bundle().is_some()) else {
            return configured.to_vec();
        };
        let moves_container = match *goal {
            Goal::Stopped | Goal::Managed => return self.view.all_primitives_of(resource).cloned().collect(),
            Goal::Runs => configured.is_empty(),
            Goal::NotPromotedOn(_) => false,
            Goal::On(node) | Goal::AwayFrom(Some(node)) => !is_bundle_node(self.cib, node),
            Goal::Elsewhere | Goal::AwayFrom(None) => {
                let mut nodes = active(self.before, configured).into_iter().filter_map(|instance| instance.node.as_deref());
                !nodes.any(|node| self.bans_only_primary(resource, node))
            }
        };
        if moves_container {
            self.view.primitives().keys().filter(|id| parts.is_container(id)).cloned().collect()
        } else {
            configured.to_vec()
        }
    }

    /// A cleanup can't find out the state of a resource that is active only on lost nodes.
    fn unprobed(&self, resource: &str, node: Option<&str>) -> Option<Miss> {
        let mut instances = active(&self.after.status, &self.judged(resource, &Goal::Runs));
        instances.retain(|instance| node.is_none_or(|node| is_on(instance, node)));
        Some(self.miss(resource, self.on_lost_node(&instances)?))
    }

    /// Whether no instance is known to be promoted, although one should be. An agent may need a while to set a promotion score.
    fn lacks_primary(&self, primitives: &[String], runs: &[&ResourceStatus]) -> bool {
        let is_wanted = |Shortfall { resource, wanted, hindrance }: &Shortfall| {
            primitives.contains(resource)
                && matches!(wanted, Wanted::Primary | Wanted::Promotion(_))
                && !matches!(hindrance, Hindrance::NoPromotionScore(_))
        };
        runs.iter().all(|instance| !is_promoted(instance) || self.after.status.is_unknown(instance))
            && (runs.iter().any(|instance| is_promoted(instance))
                || self.after.verdict.issues().iter().filter_map(Issue::shortfall).any(is_wanted))
    }

    /// Names a member that should run, and is down or has failed wherever it is active.
    fn broken_member(&self, members: &[String]) -> Option<Miss> {
        let down = self.after.verdict.down();
        members.iter().find_map(|id| {
            let instances = active(&self.after.status, slice::from_ref(id));
            let is_excused = instances.is_empty() && !down.contains(id.as_str());
            Some(self.miss(id, Goal::Runs.missed(&[], &instances).filter(|_| !is_excused)?))
        })
    }

    /// Adds what is known about the reason.
    fn miss(&self, resource: &str, deviation: Deviation) -> Miss {
        let node_named = |name: &str| self.after.status.nodes.iter().find(|node| node.name.eq_ignore_ascii_case(name)).cloned();
        let (target, deviation) = match deviation {
            Deviation::NotOn(ref node) | Deviation::NotPromotedOn(ref node) => (node_named(node), deviation),
            Deviation::StillActive { node: Some(node), .. }
                if node_named(&node).is_some_and(|node| node.unclean && !node.online) =>
            {
                (None, Deviation::OnLostNode(node))
            }
            deviation => (None, deviation),
        };
        let is_own = |primitive: &str| self.view.all_primitives_of(resource).any(|own| own == primitive);
        let mut issues = self.after.verdict.issues().iter().filter(|issue| !issue.cause().is_empty());
        let issue = issues.find(|issue| issue.shortfall().is_some_and(|shortfall| is_own(&shortfall.resource)));
        let issue =
            issue.filter(|_| !matches!(deviation, Deviation::Unmanaged | Deviation::OnLostNode(_))).cloned().map(Box::new);
        Miss::Goal { resource: resource.to_owned(), deviation, target, issue }
    }

    /// Names a resource that keeps running without its ticket. Another site may be about to start it.
    fn still_uses_ticket(&self, ticket: &str, is_revoked: bool) -> Option<Miss> {
        self.after.status.resources.iter().filter(|instance| is_active(instance)).find_map(|instance| {
            let name = base_name(&instance.id);
            let needs = self.view.primitives().get(name)?.tickets.iter();
            let mut needs = needs.filter(|need| need.ticket == ticket && !(is_revoked && need.freezes));
            let need = needs.find(|need| !need.is_for_primary || is_promoted(instance))?;
            Some(
                self.miss(
                    name,
                    if need.is_for_primary { Deviation::StillPromoted(None) } else { still_active(&[instance], None)? },
                ),
            )
        })
    }

    /// Names a resource that has its ticket now, and is still known to run nowhere.
    fn stays_down_with_ticket(&self, ticket: &str) -> Option<Miss> {
        self.after.verdict.issues().iter().filter_map(Issue::shortfall).find_map(|Shortfall { resource, wanted, .. }| {
            self.view.primitives().get(resource)?.tickets.iter().find(|need| need.ticket == ticket && !need.is_for_primary)?;
            let deviation = match wanted {
                Wanted::Running => Deviation::Down,
                Wanted::Recovery(_) => self.on_lost_node(&active(&self.after.status, slice::from_ref(resource)))?,
                _ => return None,
            };
            Some(self.miss(resource, deviation))
        })
    }

    fn bans_only_primary(&self, resource: &str, node: &str) -> bool {
        let bans = moves(self.cib.root()).filter(|found| found.kind == MoveKind::Ban && found.is_on(node));
        let own = bans.filter(|ban| self.view.primitives_of(ban.resource) == self.view.primitives_of(resource));
        own.flat_map(|ban| ban.element.descendants()).any(|part| part.attr("role").and_then(Role::parse) == Some(Role::Promoted))
    }

    /// Says that a node went offline. If it was fenced after a failed stop, that failure is no longer in the status.
    pub(super) fn lost(&self, name: &str) -> Option<Miss> {
        let is_online =
            |status: &ClusterStatus| status.nodes.iter().any(|node| node.online && node.name.eq_ignore_ascii_case(name));
        let is_removed = self.after.status.nodes.iter().all(|node| !node.name.eq_ignore_ascii_case(name));
        let is_wanted = is_removed || self.disconnected.contains(name);
        (is_online(self.before) && !is_online(&self.after.status) && !is_wanted).then(|| Miss::NodeLost(name.to_owned()))
    }

    /// Says so if these instances are on lost nodes only.
    fn on_lost_node(&self, instances: &[&ResourceStatus]) -> Option<Deviation> {
        let node = instances.first()?.node.clone()?;
        instances.iter().all(|instance| self.after.status.is_unknown(instance)).then_some(Deviation::OnLostNode(node))
    }
}

/// None if there are no instances.
fn still_active(instances: &[&ResourceStatus], node: Option<&str>) -> Option<Deviation> {
    let has_failed = instances.iter().map(|instance| instance.failed).min()?;
    Some(Deviation::StillActive { node: node.map(str::to_owned), has_failed })
}

fn is_on(instance: &ResourceStatus, node: &str) -> bool {
    instance.node.as_ref().is_some_and(|own| own.eq_ignore_ascii_case(node))
}

fn is_active(instance: &ResourceStatus) -> bool {
    instance.role != Role::Stopped.as_str()
}

fn is_promoted(instance: &ResourceStatus) -> bool {
    instance.role == Role::Promoted.as_str()
}

fn active<'s>(status: &'s ClusterStatus, primitives: &[String]) -> Vec<&'s ResourceStatus> {
    let is_meant = |instance: &&ResourceStatus| primitives.iter().any(|primitive| is_instance(&instance.id, primitive));
    status.resources.iter().filter(|instance| is_active(instance)).filter(is_meant).collect()
}
