//! What a configuration may ask for under Pacemaker, and can't have here. A takeover, the status and each change ask these checks.

use std::fmt;

use pengine::cib::ElementRef;
use pengine::fencing::{FenceSetup, WatchdogObstacle, watchdog_timeout_ms};
use pengine::{Cib, Excess, Settings};
use pengine_control::{Problem, ProblemKind};

use super::context::Context;
use crate::rejection::Rejection;

/// A part of a configuration that wouldn't work when it is needed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Obstacle {
    /// The daemon of this resource is a part of Pacemaker's own cluster.
    Ocfs2Daemon { resource: String },
    /// Fencing needs the watchdog of this node, and can't rely on it.
    UnreliableWatchdog { node: String, flaw: WatchdogFlaw },
    /// This part is larger than pengine supports.
    PastLimit(Excess),
}

/// Why a node's watchdog may not reset it after the others have lost it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WatchdogFlaw {
    /// Its sbd has disks (STON-14).
    SbdDisks,
    /// It may go on with quorum (STON-12).
    Quorum(WatchdogObstacle),
}

/// The obstacles of a configuration. The watchdogs of these nodes have a flaw.
#[must_use]
pub fn obstacles(cib: &Cib, epoch_s: i64, flawed: &[(&str, WatchdogFlaw)]) -> Vec<Obstacle> {
    let mut found = within_limits(cib, epoch_s, flawed);
    found.extend(cib.excesses(&Settings { now: epoch_s, ..Settings::default() }).into_iter().map(Obstacle::PastLimit));
    found
}

fn within_limits(cib: &Cib, epoch_s: i64, flawed: &[(&str, WatchdogFlaw)]) -> Vec<Obstacle> {
    let resources = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
    let ocfs2 =
        resources.filter(|resource| resource.attr("type") == Some("o2cb") && resource.attr("provider") == Some("pacemaker"));
    let mut found: Vec<_> =
        ocfs2.filter_map(ElementRef::id).map(|id| Obstacle::Ocfs2Daemon { resource: id.to_owned() }).collect();
    if !flawed.is_empty() && watchdog_timeout_ms(cib, epoch_s).is_some() {
        let setup = FenceSetup::read(cib, &Settings { now: epoch_s, ..Settings::default() });
        let needs_watchdog = |node: &str| {
            let ways = setup.ways(node);
            setup.watchdog_covers(node) && (ways.is_empty() || ways.iter().flatten().any(|id| setup.is_watchdog(id)))
        };
        let nodes = flawed.iter().filter(|(node, _)| needs_watchdog(node));
        found.extend(nodes.map(|&(node, flaw)| Obstacle::UnreliableWatchdog { node: node.to_owned(), flaw }));
    }
    found
}

/// The obstacles that a configuration has with the online nodes. Only those beside sbd's disks stay without a watchdog (STON-9). The
/// quorum may change at any time, so the status names its flaws apart from these.
pub(super) fn in_cluster(context: &Context, cib: &Cib) -> Vec<Obstacle> {
    obstacles(cib, context.now.epoch_s, &without_watchdog(context))
}

fn without_watchdog(context: &Context) -> Vec<(&str, WatchdogFlaw)> {
    let nodes = context.members.details().keys().filter(|node| !context.members.watchdogs().contains_key(*node));
    nodes.map(|node| (node.as_str(), WatchdogFlaw::SbdDisks)).collect()
}

/// Fails if a change of the configuration adds an obstacle. The limits are judged before the list of nodes is corrected, so that they
/// never keep a node out.
pub(super) fn check_new(context: &Context, before: &Cib, changed: &Cib) -> Result<(), Rejection> {
    let of = |cib| within_limits(cib, context.now.epoch_s, &without_watchdog(context));
    let new = of(changed).into_iter().find(|found| !of(before).contains(found));
    new.map_or(Ok(()), |obstacle| Err(Rejection::Obstacle(obstacle.to_string())))
}

impl Obstacle {
    /// It as a problem that nodes of all versions can show.
    pub(super) fn problem(&self) -> Problem {
        let (subject, text, cause, remedy) = match self {
            Self::PastLimit(excess) => (
                &excess.element.clone().unwrap_or_default(),
                "a part of the configuration is too large to take effect".to_owned(),
                excess.text(),
                excess.remedy(),
            ),
            Self::Ocfs2Daemon { resource } => (
                resource,
                format!("{resource} can't work"),
                "ocf:pacemaker:o2cb runs a daemon that needs Pacemaker's own cluster".to_owned(),
                "delete the resource; current versions of OCFS2 need only ocf:pacemaker:controld",
            ),
            Self::UnreliableWatchdog { node, flaw: WatchdogFlaw::Quorum(obstacle) } => {
                (node, format!("watchdog fencing doesn't work for {node}"), obstacle.to_string(), obstacle.remedy())
            }
            Self::UnreliableWatchdog { node, flaw: WatchdogFlaw::SbdDisks } => (
                node,
                format!("watchdog fencing doesn't work for {node}"),
                "sbd has disks there, and keeps a lost node running as long as it can read them".to_owned(),
                "use a fence_sbd device, and name no watchdog in the fencing levels",
            ),
        };
        Problem { kind: ProblemKind::Other, subject: subject.clone(), text, cause, remedy: remedy.to_owned() }
    }
}

impl fmt::Display for Obstacle {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Problem { text, cause, remedy, .. } = self.problem();
        write!(out, "{text}: {cause}. To fix this, {remedy}")
    }
}
