//! The issues that the commands `move` and `ban` leave behind.

use std::collections::{BTreeMap, BTreeSet};

use pengine::careful::{Policy, decide};
use pengine::cib::edit::{Move, MoveKind, moves, remove_moves};
use pengine::outcome::Override;
use pengine::report::document::ClusterStatus;
use pengine::wanted::{ConfigurationView, Hindrance, Shortfall, Wanted};
use pengine::{Cib, Settings, base_name};

use super::{Issue, IssueKind, Remedy};

/// For how many banned resources a plan is made without their bans.
const MOST_TRIALS: usize = 5;

fn bans(cib: &Cib) -> impl Iterator<Item = Move<'_>> {
    moves(cib.root()).filter(|found| found.kind == MoveKind::Ban)
}

/// The resources that bans keep off all nodes but the one where they run.
pub(super) fn without_failover(cib: &Cib, settings: &Settings, status: &ClusterStatus) -> Vec<Issue> {
    let mut banned: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    // A ban with a rule expires by itself.
    for ban in bans(cib).filter(|ban| ban.element.attr("node").is_some()) {
        let nodes = status.nodes.iter().map(|node| node.name.as_str());
        banned.entry(ban.resource).or_default().extend(nodes.filter(|node| ban.is_on(node)));
    }
    banned.retain(|_, nodes| !nodes.is_empty() && nodes.len() + 1 == status.nodes.len());
    if banned.is_empty() {
        return Vec::new();
    }
    let active = status.primitives().into_iter().filter(|primitive| !primitive.nodes.is_empty());
    let running: BTreeSet<&str> = active.map(|primitive| base_name(&primitive.name)).collect();
    let view = ConfigurationView::of(cib, settings);
    banned.retain(|resource, _| view.all_primitives_of(resource).any(|primitive| running.contains(primitive.as_str())));
    let issue = |(resource, nodes): (&str, BTreeSet<&str>)| {
        let what =
            IssueKind::NoFailover { resource: resource.to_owned(), banned_from: nodes.into_iter().map(str::to_owned).collect() };
        Issue::problem(what, Remedy::ClearBans { resource: resource.to_owned() })
    };
    banned.into_iter().map(issue).collect()
}

/// Offers to clear the bans of a resource where a plan shows that this gives a stopped primitive a node.
pub(super) fn offer_clearing(cib: &Cib, settings: &Settings, issues: &mut [Issue]) {
    let has_no_node = |issue: &Issue| {
        matches!(issue.shortfall(), Some(Shortfall { wanted: Wanted::Running, hindrance: Hindrance::NoNode, .. }))
    };
    let down: BTreeSet<String> =
        issues.iter().filter(|issue| has_no_node(issue)).map(|issue| issue.subject().to_owned()).collect();
    let mut banned: BTreeSet<&str> = bans(cib).map(|ban| ban.resource).collect();
    if down.is_empty() || banned.is_empty() {
        return;
    }
    let view = ConfigurationView::of(cib, settings);
    banned.retain(|resource| view.all_primitives_of(resource).any(|primitive| down.contains(primitive)));
    for resource in banned.into_iter().take(MOST_TRIALS) {
        let mut cleared = cib.clone();
        remove_moves(cleared.tree_mut(), cib.root().element_id(), |found| found.resource == resource);
        let plan = decide(&cleared, settings, Policy::of(&cleared));
        for issue in issues.iter_mut().filter(|issue| has_no_node(issue) && !plan.nodes_of(issue.subject()).is_empty()) {
            issue.remedy = Some(Remedy::ClearBans { resource: resource.to_owned() });
        }
    }
}

/// A note for each move and ban.
pub(super) fn leftovers(cib: &Cib, settings: &Settings) -> impl Iterator<Item = Issue> {
    Override::moves(cib, settings.now).map(|found| {
        let remedy = found.resource().map(|resource| Remedy::ClearBans { resource: resource.to_owned() });
        Issue::note(IssueKind::LeftoverMove(found), remedy)
    })
}
