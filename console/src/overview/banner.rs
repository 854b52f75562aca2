//! The first thing on the overview: what is down, in a colour that follows the danger.

use std::collections::BTreeSet;

use maud::{Markup, html};
use pengine::wanted::{Shortfall, Wanted};
use pengine_controller::verdict::{Aftermath, Issue, IssueKind};

use super::{Board, Condition, Service, ServiceState};
use crate::cluster::{Outage, View};
use crate::icons::icon;
use crate::links::{node_path, service_id};
use crate::words::{listed, with_verb};

/// How much an issue should alarm.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Danger {
    None,
    /// Something has failed, and runs again.
    Healed,
    Risk,
    /// Something is down or may be, data is in danger, or the cluster can't act.
    Outage,
}

impl Danger {
    pub(super) fn of(issue: &Issue) -> Self {
        match &issue.what {
            IssueKind::Failed { aftermath: Aftermath::Recovered, .. } => Self::Healed,
            IssueKind::Failed {
                aftermath: Aftermath::Degraded | Aftermath::Ignored | Aftermath::Recovering | Aftermath::RunsElsewhere,
                ..
            }
            | IssueKind::NoQuorum { is_ignored: true } => Self::Risk,
            IssueKind::Failed { .. }
            | IssueKind::Faulty { .. }
            | IssueKind::Duplicate(_)
            | IssueKind::NoQuorum { .. }
            | IssueKind::UncleanNode { .. }
            | IssueKind::DueFencing { .. }
            | IssueKind::UnconnectedRemote { .. }
            | IssueKind::FailedFencing { .. }
            | IssueKind::NoFenceDevice { .. }
            | IssueKind::Unmet(Shortfall { wanted: Wanted::Running | Wanted::Primary | Wanted::Recovery(_), .. })
            // A daemon of another version doesn't say how grave it is.
            | IssueKind::Reported(_) => Self::Outage,
            _ => Self::Risk,
        }
    }

    pub(super) fn class(self) -> &'static str {
        match self {
            Self::None => "good",
            Self::Healed => "calm",
            Self::Risk => "notable",
            Self::Outage => "bad",
        }
    }

    fn icon(self) -> Markup {
        icon(match self {
            Self::None => "circle-check",
            Self::Healed => "info",
            Self::Risk => "triangle-alert",
            Self::Outage => "octagon-alert",
        })
    }
}

/// The banner for some problems. Each entry has those with one subject and one remedy.
pub(super) fn element(view: &View, board: &Board, entries: &[Vec<&Issue>]) -> Markup {
    let problems = entries.concat();
    let outages = outages(view, board);
    let worst = problems.iter().map(|issue| Danger::of(issue)).max();
    let starting = Vec::from_iter(view.verdict.starting().iter().map(String::as_str));
    let (danger, headline) = match worst {
        _ if !outages.is_empty() => (Danger::Outage, outages.join(" ")),
        None | Some(Danger::Healed) if !starting.is_empty() => {
            (Danger::Risk, with_verb(&starting, "is waiting to start.", "are waiting to start."))
        }
        None => without_redundancy(view).unwrap_or_else(|| without_problems(board)),
        Some(Danger::Healed) => {
            let healed = Vec::from_iter(problems.iter().map(|issue| service_id(issue.subject())).collect::<BTreeSet<_>>());
            let danger = if has_all_nodes(board) { Danger::Healed } else { Danger::Risk };
            (danger, with_verb(&healed, "failed earlier and is running again.", "failed earlier and are running again."))
        }
        Some(danger) => (danger, problems.iter().find_map(|issue| alarm(issue)).unwrap_or_else(|| count(entries.len()))),
    };
    let online = board.nodes.iter().filter(|node| !is_missing(node.condition)).count();
    let running = board.services.iter().filter(|row| !row.places.is_empty() && !row.has_failed && !board.is_unknown(row)).count();
    html! {
        div.banner.(danger.class()) {
            (danger.icon())
            div { p.headline { (headline) } p { (absent_nodes(board)) } }
            dl {
                div { dt { "Nodes online" } dd { (online) small { " of " (board.nodes.len()) } } }
                div { dt { "Resources running" } dd { (running) small { " of " (board.services.len()) } } }
            }
        }
    }
}

fn count(problems: usize) -> String {
    if problems == 1 { "One problem needs attention.".to_owned() } else { format!("{problems} problems need attention.") }
}

/// A sentence each for the resources that are down, that have no primary, and that may be down.
fn outages(view: &View, board: &Board) -> Vec<String> {
    let missing = view.down();
    let unknown = board.services.iter().filter(|row| board.is_unknown(row) || missing.get(&row.id) == Some(&Outage::Possible));
    let has_primary = |row: &&Service| row.places.iter().any(|(_, place)| place.state == ServiceState::Promoted);
    let (doubtful_primaries, unknown): (Vec<&Service>, Vec<&Service>) = unknown.partition(has_primary);
    let doubtful_primaries = Vec::from_iter(doubtful_primaries.iter().map(|row| row.id.as_str()));
    let mut unknown = Vec::from_iter(unknown.iter().map(|row| row.id.as_str()));
    let mut down = Vec::from_iter(view.verdict.down());
    let headless = Vec::from_iter(
        view.without_primary().into_iter().filter(|name| !down.contains(name) && !doubtful_primaries.contains(name)),
    );
    // No user notices that a fence device is down, so it is named only if nothing else is.
    let devices = view.fence_devices();
    if [&down, &headless, &doubtful_primaries, &unknown].into_iter().flatten().any(|name| !devices.contains(name)) {
        down.retain(|name| !devices.contains(name));
        unknown.retain(|name| !devices.contains(name));
    }
    let unclean = nodes_that_are(Condition::Unclean, board);
    let until = if unclean.is_empty() { String::new() } else { format!(" until {} fenced", with_verb(&unclean, "is", "are")) };
    let doubts = [(doubtful_primaries, "may have no primary"), (unknown, "may be down")];
    let doubts = doubts.iter().filter(|(names, _)| !names.is_empty()).map(|(names, doubt)| format!("{} {doubt}", listed(names)));
    let doubts = Vec::from_iter(doubts);
    let sentences = [
        (!down.is_empty()).then(|| with_verb(&down, "is down.", "are down.")),
        (!headless.is_empty()).then(|| with_verb(&headless, "has no primary.", "have no primary.")),
        (!doubts.is_empty()).then(|| format!("{}{until}.", doubts.join(", and "))),
    ];
    let mut sentences: Vec<String> = sentences.into_iter().flatten().collect();
    // Danger to data comes before downtime.
    let duplicate = view.verdict.problems().find(|issue| matches!(issue.what, IssueKind::Duplicate(_)));
    sentences.splice(..0, duplicate.and_then(alarm));
    sentences
}

/// A grave issue in few words.
fn alarm(issue: &Issue) -> Option<String> {
    let subject = service_id(issue.subject());
    Some(match &issue.what {
        _ if Danger::of(issue) != Danger::Outage => return None,
        IssueKind::Duplicate(duplicate) if duplicate.is_promoted => format!("{subject} has too many primaries."),
        IssueKind::Duplicate(_) => format!("{subject} is active on too many nodes."),
        IssueKind::NoQuorum { .. } => "The cluster has no quorum.".to_owned(),
        IssueKind::UncleanNode { node, .. } | IssueKind::DueFencing { node } => format!("{node} has to be fenced."),
        IssueKind::UnconnectedRemote { node } => format!("{node} is not connected."),
        IssueKind::FailedFencing { failure, .. } => format!("Fencing {} has failed.", failure.node),
        IssueKind::NoFenceDevice { .. } => "The cluster has no fence device.".to_owned(),
        IssueKind::Faulty { is_blocked: true, .. } => format!("{subject} is blocked."),
        IssueKind::Failed { .. } | IssueKind::Faulty { .. } => format!("{subject} has failed."),
        _ => return None,
    })
}

/// Names the promotable resources that no replica could take over. That is only a note, because a new replica soon catches up.
fn without_redundancy(view: &View) -> Option<(Danger, String)> {
    let outdated = view.verdict.issues().iter().filter(|issue| matches!(issue.what, IssueKind::OutdatedReplicas { .. }));
    let resources: Vec<&str> = outdated.map(Issue::subject).collect();
    let text = || with_verb(&resources, "has no replica that could take over.", "have no replicas that could take over.");
    (!resources.is_empty()).then(|| (Danger::Risk, text()))
}

/// What to say if the daemon knows of no problem. Resources that somebody has stopped are none.
fn without_problems(board: &Board) -> (Danger, String) {
    let all = board.services.len();
    let stopped = board.services.iter().filter(|service| service.places.is_empty()).count();
    let (danger, text) = match stopped {
        _ if all > 0 && board.services.iter().all(|service| service.is_unmanaged) => {
            (Danger::Risk, "All resources are unmanaged, so the cluster would not recover from a failure.")
        }
        _ if !has_all_nodes(board) => (Danger::Risk, "No resource has a problem, but not all nodes are online."),
        0 => (Danger::None, "The cluster is healthy."),
        _ if stopped == all => (Danger::Risk, "No resource is running."),
        1 => (Danger::None, "Nothing is wrong. One resource is stopped."),
        _ => return (Danger::None, format!("Nothing is wrong. {stopped} resources are stopped.")),
    };
    (danger, text.to_owned())
}

pub(super) fn is_missing(condition: Condition) -> bool {
    matches!(condition, Condition::Offline | Condition::Unclean)
}

fn has_all_nodes(board: &Board) -> bool {
    !board.nodes.iter().any(|node| is_missing(node.condition))
}

fn nodes_that_are(condition: Condition, board: &Board) -> Vec<&str> {
    board.nodes.iter().filter(|node| node.condition == condition).map(|node| node.name.as_str()).collect()
}

/// The nodes that are not in use, with the reason.
fn absent_nodes(board: &Board) -> Markup {
    html! {
        @for condition in [Condition::Offline, Condition::Unclean, Condition::Standby, Condition::Maintenance] {
            @let named = nodes_that_are(condition, board);
            @match named[..] {
                [] => {},
                [one] => { a href=(node_path(one)) { (one) } " is " (condition.as_str()) ". " }
                _ => { (named.len()) " nodes are " (condition.as_str()) ". " }
            }
        }
    }
}
