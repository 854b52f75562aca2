//! The first thing on the overview: what is down, in a colour that follows the danger.

use std::collections::BTreeSet;

use maud::{Markup, html};
use pengine::outcome::Tense;
use pengine::report::lists::with_verb;
use pengine::wanted::{Shortfall, Wanted};
use pengine_controller::verdict::{Aftermath, Issue, IssueKind};

use super::{Board, Condition};
use crate::cluster::View;
use crate::icons::icon;
use crate::links::{node_path, service_id};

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
    let (outages, down) = (outages(view), view.down());
    let worst = problems.iter().map(|issue| Danger::of(issue)).max();
    let starting = Vec::from_iter(view.verdict.starting().iter().map(String::as_str));
    let (danger, headline) = match worst {
        _ if !outages.is_empty() => (Danger::Outage, outages.join(" ")),
        None | Some(Danger::Healed) if !starting.is_empty() => {
            (Danger::Risk, with_verb(&starting, "is waiting to start.", "are waiting to start."))
        }
        None => view.verdict.caveat().map_or_else(|| without_problems(board), |caveat| (Danger::Risk, caveat)),
        Some(Danger::Healed) => {
            let healed = Vec::from_iter(problems.iter().map(|issue| service_id(issue.subject())).collect::<BTreeSet<_>>());
            let danger = if has_all_nodes(board) { Danger::Healed } else { Danger::Risk };
            (danger, with_verb(&healed, "failed earlier and is running again.", "failed earlier and are running again."))
        }
        Some(danger) => (danger, problems.iter().find_map(|issue| alarm(issue)).unwrap_or_else(|| count(entries.len()))),
    };
    let online = board.nodes.iter().filter(|node| !is_missing(node.condition)).count();
    let running =
        board.services.iter().filter(|row| !row.places.is_empty() && !row.has_failed && !down.contains_key(&row.id)).count();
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

/// What is down. Danger to data comes before that.
fn outages(view: &View) -> Vec<String> {
    let duplicate = view.verdict.problems().find(|issue| matches!(issue.what, IssueKind::Duplicate(_)));
    duplicate.and_then(alarm).into_iter().chain(view.outage().sentences(Tense::Present)).collect()
}

/// A grave issue in few words.
fn alarm(issue: &Issue) -> Option<String> {
    let subject = service_id(issue.subject());
    Some(match &issue.what {
        _ if Danger::of(issue) != Danger::Outage => return None,
        IssueKind::Duplicate(duplicate) if duplicate.is_promoted => format!("{subject} has too many primaries."),
        IssueKind::Duplicate(_) => format!("{subject} is active on too many nodes."),
        IssueKind::UnconnectedRemote { node } => format!("{node} is not connected."),
        IssueKind::NoFenceDevice { .. } => "The cluster has no fence device.".to_owned(),
        IssueKind::Faulty { is_blocked: true, .. } => format!("{subject} is blocked."),
        IssueKind::Failed { .. } | IssueKind::Faulty { .. } => format!("{subject} has failed."),
        _ => return None,
    })
}

/// What to say if the daemon knows of no problem. Resources that somebody has stopped are none.
fn without_problems(board: &Board) -> (Danger, String) {
    let all = board.services.len();
    let stopped = board.services.iter().filter(|service| service.places.is_empty()).count();
    let (danger, text) = match stopped {
        _ if all > 0 && board.services.iter().all(|service| service.is_unmanaged || service.is_in_maintenance) => {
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
