//! The part at the top: whether everything is well, what to do if not, and what the cluster is doing.

use maud::{Markup, html};
use pengine_control::{Problem, ProblemKind, TransitionState};

use super::{Board, Condition};
use crate::clock::time_text;
use crate::cluster::View;
use crate::links::{node_path, service_id, service_path};
use crate::problem::Problem as Unreachable;
use crate::session::Session;
use crate::wish::{Wish, suggestion};

/// How many problems are shown at once.
const SHOWN: usize = 5;

/// The id of this part.
pub(super) const ID: &str = "verdict";

/// The part for a state of the cluster.
pub(super) fn element(session: &Session, view: &View, board: &Board) -> Markup {
    html! { div #(ID) aria-live="polite" { (verdict(session, view, board)) } }
}

/// The part while the state is unknown.
pub(super) fn unknown(problem: &Unreachable, read_at: i64) -> Markup {
    html! { div #(ID) aria-live="polite" { p.verdict.bad { "The state below is that of " (time_text(read_at)) ", and may be old: " (problem) } } }
}

fn verdict(session: &Session, view: &View, board: &Board) -> Markup {
    let problems = &view.health.problems;
    html! {
        (progress(view))
        @if let Some(reason) = &view.health.local_copy { p.verdict.notable { "This may be old: " (reason) } }
        @let subjects: Vec<&[Problem]> = problems.chunk_by(is_about_same).collect();
        @match subjects.len() {
            0 => (without_problems(board)),
            1 => p.verdict.bad { "There is a problem." },
            number => p.verdict.bad { "There are " (number) " problems." },
        }
        @if !subjects.is_empty() {
            ul.problems { @for about in subjects.iter().take(SHOWN) { li { (entry(session, view, about)) } } }
            @if subjects.len() > SHOWN {
                details {
                    summary { (subjects.len() - SHOWN) " more" }
                    ul.problems { @for about in &subjects[SHOWN..] { li { (entry(session, view, about)) } } }
                }
            }
        }
        @if !view.notes.is_empty() { ul.problems.soft { @for note in view.notes.iter().take(SHOWN) { li { (description(note)) } } } }
    }
}

/// What to say if the daemon knows of no problem. Services that somebody has stopped are none.
fn without_problems(board: &Board) -> Markup {
    let all = board.services.len();
    let stopped = board.services.iter().filter(|service| service.places.is_empty()).count();
    let nodes = absent_nodes(board);
    let has_all_nodes = board.nodes.iter().all(|node| !matches!(node.condition, Condition::Offline | Condition::Unclean));
    html! {
        @match stopped {
            _ if all > 0 && board.services.iter().all(|service| service.is_unmanaged) => {
                p.verdict.notable { "The cluster leaves all services alone, so it would not repair a failure."
                    @if stopped > 0 { " Stopped: " (stopped) " of " (all) "." }
                    (nodes)
                }
            },
            _ if !has_all_nodes => p.verdict.notable { "No service has a problem." (nodes) },
            0 => p.verdict.good { "Everything is well." (nodes) },
            _ if stopped == all => p.verdict.notable { "No service runs." (nodes) },
            1 => p.verdict.good { "Nothing is wrong. One service is stopped." (nodes) },
            _ => p.verdict.good { "Nothing is wrong. " (stopped) " of " (all) " services are stopped." (nodes) },
        }
    }
}

/// The nodes that are not in use, with the reason.
fn absent_nodes(board: &Board) -> Markup {
    let others = [Condition::Offline, Condition::Unclean, Condition::Standby, Condition::Maintenance];
    html! {
        @for condition in others {
            @let named: Vec<&str> = board.nodes.iter().filter(|node| node.condition == condition).map(|node| node.name.as_str()).collect();
            @match named[..] {
                [] => {},
                [one] => { " " a href=(node_path(one)) { (one) } " is " (condition.as_str()) "." }
                _ => { " " (named.len()) " nodes are " (condition.as_str()) "." }
            }
        }
    }
}

/// Whether one remedy helps against both problems, such as those of a service that failed on several nodes.
fn is_about_same(one: &Problem, two: &Problem) -> bool {
    (service_id(&one.subject), &one.remedy) == (service_id(&two.subject), &two.remedy)
        && (one.kind == two.kind || !one.subject.is_empty())
}

/// Problems with the same subject and the same remedy.
fn entry(session: &Session, view: &View, problems: &[Problem]) -> Markup {
    let Problem { kind, subject, remedy, .. } = &problems[0];
    let is_of_service = matches!(
        kind,
        ProblemKind::BlockedResource | ProblemKind::FailedResource | ProblemKind::NotInstalled | ProblemKind::StoppedResource
    );
    let is_of_node = matches!(kind, ProblemKind::UncleanNode | ProblemKind::FailedFencing);
    html! {
        (description(&problems[0]))
        @if problems.len() > 1 {
            details {
                summary { (problems.len() - 1) " more of this kind" }
                @for problem in &problems[1..] { (description(problem)) }
            }
        }
        @if is_of_service { a href=(service_path(subject)) { "Why?" } " " }
        @if is_of_node { a href=(node_path(subject)) { "Show the node" } " " }
        @match Wish::against(&problems[0], view) {
            Some(wish) => (suggestion(session, &wish)),
            None if *kind == ProblemKind::NoFenceDevice => a href="/create/recipe/fencing" { "Create fence devices" },
            // The page of the service explains it without a command.
            None if *kind == ProblemKind::StoppedResource => {}
            None => @if !remedy.is_empty() { code { (remedy) } },
        }
    }
}

fn description(problem: &Problem) -> Markup {
    html! { div { (problem.text) "." @if !problem.cause.is_empty() { " " small { (problem.cause) } } } }
}

/// What the cluster is doing just now.
fn progress(view: &View) -> Markup {
    let transition = &view.status.transition;
    let is_busy = matches!(transition.state, TransitionState::Running | TransitionState::Aborting);
    html! {
        @if is_busy && transition.total > 0 {
            p.progress {
                progress max=(transition.total) value=(transition.done) {}
                " " (transition.done) " of " (transition.total) " actions done"
                @if !transition.running.is_empty() {
                    ". Now: " (transition.running.iter().take(SHOWN).map(String::as_str).collect::<Vec<_>>().join(", "))
                    @if transition.running.len() > SHOWN { ", and " (transition.running.len() - SHOWN) " more" }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use pengine_control::{ClusterStatus, Health};

    use super::*;
    use crate::cluster::Outline;
    use crate::cluster_name::ClusterName;
    use crate::session::{Rights, User};

    fn shown(problems: Vec<Problem>) -> String {
        let session = Session::new(User { name: "guest".to_owned(), rights: Rights::Look }, ClusterName::default());
        let health = Health { problems, ..Health::default() };
        let view = View {
            moment: 0,
            read_at: 0,
            status: ClusterStatus::default(),
            health,
            notes: Vec::new(),
            outline: Arc::new(Outline::default()),
        };
        element(&session, &view, &Board::default()).into_string()
    }

    #[test]
    fn a_service_that_fails_on_many_nodes_is_one_problem() {
        let problem = |node: usize| Problem {
            kind: if node.is_multiple_of(2) { ProblemKind::FailedResource } else { ProblemKind::NotInstalled },
            subject: "web".to_owned(),
            text: format!("web failed on n{node}"),
            cause: String::new(),
            remedy: "pengine resource cleanup web".to_owned(),
        };
        let page = shown((0..16).map(problem).collect());
        assert!(page.contains("There is a problem."), "{page}");
        assert!(page.contains("<summary>15 more of this kind</summary>"), "{page}");
    }
}
