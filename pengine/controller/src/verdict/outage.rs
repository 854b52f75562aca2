//! What is down at present. `status`, Nagios, the metrics, the console's banner and the alerts all ask here.

use std::collections::{BTreeMap, BTreeSet};

use pengine::base_name;
use pengine::outcome::{Effect, EffectKind, Groups, MissingVotes, Outcome};
use pengine::report::document::{self, NodeType, Role};
use pengine::wanted::{Hindrance, Shortfall, Wanted};
use pengine_control::{ClusterStatus, ProblemKind, ResourceStatus};

use super::{Absence, Aftermath, Issue, IssueKind, Verdict};

/// The primitives that should run, and have failed wherever they are active.
pub(super) fn failing(status: &document::ClusterStatus) -> BTreeSet<String> {
    let active = Vec::from_iter(status.primitives().into_iter().filter(|found| !found.nodes.is_empty() && !found.disabled));
    let [failed, healthy]: [BTreeSet<&str>; 2] = [true, false]
        .map(|has_failed| active.iter().filter(|found| found.failed == has_failed).map(|found| base_name(&found.name)).collect());
    failed.difference(&healthy).map(|&name| name.to_owned()).collect()
}

pub(super) fn missing_votes(status: &document::ClusterStatus) -> MissingVotes {
    let members = || status.nodes.iter().filter(|node| node.kind == NodeType::Member);
    MissingVotes::of(members().filter(|node| !node.online).map(|node| node.name.clone()).collect(), members().count())
}

/// The primitives that, or whose primaries, are only on nodes that have to be fenced.
fn on_lost_nodes(status: &ClusterStatus) -> BTreeMap<&str, EffectKind> {
    let only_there = |is_meant: fn(&ResourceStatus) -> bool| {
        let [unknown, known]: [BTreeSet<&str>; 2] = [true, false].map(|is_unknown| {
            let meant = status.resources.iter().filter(|found| is_meant(found) && status.is_unknown(found) == is_unknown);
            meant.map(|found| base_name(&found.id)).collect()
        });
        (&unknown - &known).into_iter()
    };
    let primaries = only_there(|found| found.role == Role::Promoted.as_str()).map(|name| (name, EffectKind::MaybeNoPrimary));
    primaries.chain(only_there(|found| found.node.is_some()).map(|name| (name, EffectKind::MaybeDown))).collect()
}

impl Verdict {
    /// What keeps the cluster from acting, and what is down. `status` has the last known roles.
    #[must_use]
    pub fn outage(&self, status: &ClusterStatus, groups: &Groups) -> Outcome {
        let online: BTreeSet<&String> = status.nodes.iter().filter(|node| node.online).map(|node| &node.name).collect();
        let placed: BTreeSet<&str> = status
            .resources
            .iter()
            .filter(|found| found.node.iter().any(|node| online.contains(node)))
            .map(|found| base_name(&found.id))
            .collect();
        let mut kinds = BTreeMap::new();
        for Shortfall { resource, wanted, .. } in self.issues.iter().filter_map(Issue::shortfall) {
            match wanted {
                Wanted::Primary => kinds.insert(resource.as_str(), EffectKind::NoPrimary),
                Wanted::Recovery(_) if !placed.contains(resource.as_str()) => kinds.insert(resource, EffectKind::MaybeDown),
                _ => None,
            };
        }
        let unpromoted =
            self.problems().filter(|issue| matches!(issue.what, IssueKind::Failed { aftermath: Aftermath::NotPromoted, .. }));
        let unpromoted = unpromoted.map(|issue| base_name(issue.subject())).filter(|name| placed.contains(name));
        kinds.extend(unpromoted.map(|name| (name, EffectKind::NoPrimary)));
        // While the cluster recovers a failed primary, its replicas are no use to clients.
        let failed = BTreeSet::from_iter(status.resources.iter().filter(|found| found.failed).map(|found| base_name(&found.id)));
        kinds.extend(
            self.without_primary
                .iter()
                .filter(|name| failed.contains(name.as_str()))
                .map(|name| (name.as_str(), EffectKind::NoPrimary)),
        );
        let blocked = self.problems().filter(|issue| matches!(issue.what, IssueKind::BlockedPrimary { .. }));
        kinds.extend(blocked.map(|issue| (issue.subject(), EffectKind::Down)));
        kinds.extend(self.not_working().into_iter().map(|name| (name, EffectKind::Down)));
        kinds.extend(on_lost_nodes(status));
        let awaits_fencing = |issue: &&Issue| {
            matches!(issue.what, IssueKind::UncleanNode { .. } | IssueKind::DueFencing { .. } | IssueKind::FailedFencing { .. })
        };
        let outcome = Outcome {
            no_quorum: self.lacks_quorum().then(|| self.missing_votes.clone()),
            unfenced: self.problems().filter(awaits_fencing).map(|issue| issue.subject().to_owned()).collect(),
            effects: kinds.into_iter().map(|(name, kind)| Effect::new(kind, name)).collect(),
            ..Outcome::default()
        };
        outcome.ranked(groups)
    }

    /// The same, with what is only waiting for its start or promotion. That is no problem, but clients can't use it either, and the
    /// wait may last as long as an operation hangs.
    #[must_use]
    pub fn outage_for_clients(&self, status: &ClusterStatus, groups: &Groups) -> Outcome {
        let mut outage = self.outage(status, groups);
        let known = BTreeSet::from_iter(outage.resources(EffectKind::is_outage).into_iter().map(str::to_owned));
        let starting = self.starting.difference(&known).map(|name| Effect::new(EffectKind::Down, name));
        let promoting = self.awaited_primaries(&outage).filter(|name| !self.starting.contains(*name));
        let awaited = Vec::from_iter(promoting.map(|name| Effect::new(EffectKind::NoPrimary, name)).chain(starting));
        outage.effects.extend(awaited);
        outage
    }

    /// The primitives whose promotion is on its way, apart from those that an outage names already.
    pub fn awaited_primaries<'v>(&'v self, outage: &Outcome) -> impl Iterator<Item = &'v str> + use<'v> {
        let known = outage.resources(EffectKind::is_outage);
        Vec::from_iter(self.without_primary.iter().map(String::as_str).filter(|name| !known.contains(name))).into_iter()
    }

    /// The primitives that should run, and that run nowhere or have failed everywhere.
    pub(crate) fn not_working(&self) -> BTreeSet<&str> {
        self.down().into_iter().chain(self.failing.iter().map(String::as_str)).collect()
    }
}

impl Issue {
    /// Whether, in a cluster without quorum, it only says again what that lack leads to.
    #[must_use]
    pub fn follows_from_lost_quorum(&self) -> bool {
        self.what.category() == ProblemKind::UncleanNode
            || matches!(self.what, IssueKind::MissingNode { absence: Absence::NotJoined, .. })
            || self
                .shortfall()
                .is_some_and(|shortfall| matches!(shortfall.hindrance, Hindrance::NoQuorum | Hindrance::Fencing(_)))
    }
}
