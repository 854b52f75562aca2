//! Which issues need attention, which are critical, and which ones only follow from others.

use std::collections::BTreeSet;

use pengine::wanted::{Hindrance, Restraint, Shortfall, Wanted};
use pengine::{Objection, base_name};
use pengine_control::ProblemKind;

use super::absent_remotes::failed_start;
use super::{Aftermath, Issue, IssueKind, Level};

impl Issue {
    /// Whether a resource is down, data is in danger, or the cluster can't act.
    #[must_use]
    pub fn is_critical(&self) -> bool {
        match &self.what {
            _ if self.level == Level::Note => false,
            IssueKind::Duplicate(_)
            | IssueKind::NoQuorum { is_ignored: false }
            | IssueKind::UncleanNode { .. }
            | IssueKind::DueFencing { .. }
            | IssueKind::FencingCostsQuorum { .. }
            | IssueKind::FailedFencing { .. }
            | IssueKind::NoFenceDevice { .. }
            | IssueKind::DamagedConfiguration
            | IssueKind::BlockedPrimary { .. }
            | IssueKind::Failed { aftermath: Aftermath::Blocked | Aftermath::NotRecovered, .. }
            | IssueKind::Faulty { is_blocked: true, .. }
            | IssueKind::RepeatedActions { .. } => true,
            IssueKind::Unmet(shortfall) => shortfall.wanted.is_outage() || matches!(shortfall.wanted, Wanted::Recovery(_)),
            // Its category is all that is known, and that doesn't tell whether a failed resource runs again.
            IssueKind::Reported(problem) => problem.kind <= ProblemKind::StoppedResource,
            _ => false,
        }
    }
}

/// What the other issues say about the subject of a shortfall.
struct Company {
    /// Its failure is an issue already.
    has_failed: bool,
    /// That issue says that other instances run, so it doesn't say that there is no primary.
    runs_elsewhere: bool,
    /// Something else than a failure leaves it no node.
    has_own_cause: bool,
    /// It is the connection of a remote node that is named for being unconnected.
    is_unconnected: bool,
    /// A weightier objection to it on the same node comes before this one.
    is_corrected: bool,
}

/// Sets the levels that depend on other issues.
pub(super) fn set(issues: &mut [Issue], unconnected: &[String], with_own_cause: &BTreeSet<String>) {
    let subjects = |is_meant: fn(&IssueKind) -> bool| -> BTreeSet<String> {
        issues.iter().filter(|issue| is_meant(&issue.what)).map(|issue| base_name(issue.subject()).to_owned()).collect()
    };
    let failed = subjects(|what| {
        use IssueKind::{BannedByFailCount, Failed, Faulty, Unusable};
        matches!(what, Failed { .. } | Faulty { .. } | Unusable { .. } | BannedByFailCount { .. })
    });
    let running = subjects(|what| matches!(what, IssueKind::Failed { aftermath: Aftermath::RunsElsewhere, .. }));
    let absent = subjects(|what| matches!(what, IssueKind::AbsentRemote { .. }));
    let mut corrected = BTreeSet::new();
    for issue in issues {
        if let Some(shortfall @ Shortfall { resource, wanted, .. }) = issue.shortfall() {
            let company = Company {
                has_failed: failed.contains(resource),
                runs_elsewhere: running.contains(resource),
                has_own_cause: with_own_cause.contains(resource),
                is_unconnected: unconnected.contains(resource),
                is_corrected: matches!(wanted, Wanted::Correction(node, _) if !corrected.insert((resource.clone(), node.clone()))),
            };
            issue.level = of_shortfall(shortfall, &company);
        } else if failed_start(issue).is_some() && absent.contains(issue.subject()) {
            issue.level = Level::Implied;
        }
    }
}

/// The first row that fits counts.
fn of_shortfall(Shortfall { resource, wanted, hindrance }: &Shortfall, company: &Company) -> Level {
    match (wanted, hindrance) {
        // An old failure must not hide that something else keeps the resource down.
        (_, Hindrance::NoNode) if company.has_own_cause => Level::Problem,
        (Wanted::Primary, Hindrance::NoNode) if company.runs_elsewhere => Level::Problem,
        _ if company.is_unconnected => Level::Implied,
        (_, Hindrance::NoFenceDevice) => Level::Implied,
        // The resource runs well where it is.
        (Wanted::Move(_), Hindrance::Fencing(_) | Hindrance::Held(_, Restraint::Failure)) => Level::Implied,
        // Only the failure may make the scheduler want that, and the failure is a problem of its own.
        (Wanted::Demotion(_), Hindrance::Held(_, Restraint::Failure)) => Level::Implied,
        // The scheduler has changed its mind after a transition. Actions that are repeated in vain have an issue of their own.
        (Wanted::Move(_) | Wanted::Promotion(_) | Wanted::Demotion(_) | Wanted::Restart(_), Hindrance::Postponed) => Level::Note,
        _ if company.is_corrected => Level::Implied,
        (Wanted::Correction(_, Objection::Parameters), _) => Level::Problem,
        (_, Hindrance::Held(by, Restraint::Failure)) if by == resource && company.has_failed => Level::Implied,
        (_, Hindrance::NoNode | Hindrance::Postponed) if company.has_failed => Level::Implied,
        (_, Hindrance::Awaits(_)) if !wanted.is_outage() => Level::Note,
        _ => Level::Problem,
    }
}
