//! The part at the top: whether everything is well, what to do if not, and what the cluster is doing.

use maud::{Markup, html};
use pengine_control::{ProblemKind, TransitionState};
use pengine_controller::verdict::{Issue, Remedy, short_list};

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
    let problems: Vec<&Issue> = view.verdict.problems().collect();
    let notes: Vec<&Issue> = view.verdict.notes().take(SHOWN).collect();
    html! {
        (progress(view))
        @if let Some(reason) = &view.local_copy { p.verdict.notable { "This may be old: " (reason) } }
        @let subjects: Vec<&[&Issue]> = problems.chunk_by(|one, two| is_about_same(one, two)).collect();
        @match subjects.len() {
            0 => (without_problems(board)),
            1 => p.verdict.bad { (downtime(view, board)) "There is a problem." },
            number => p.verdict.bad { (downtime(view, board)) "There are " (number) " problems." },
        }
        @if !subjects.is_empty() {
            ul.problems { @for about in subjects.iter().take(SHOWN) { li { (entry(session, about)) } } }
            @if subjects.len() > SHOWN {
                details {
                    summary { (subjects.len() - SHOWN) " more" }
                    ul.problems { @for about in &subjects[SHOWN..] { li { (entry(session, about)) } } }
                }
            }
        }
        @if !notes.is_empty() { ul.problems.soft { @for note in &notes { li { (description(note)) } } } }
    }
}

/// Names the services that are down, and those that may be.
fn downtime(view: &View, board: &Board) -> Markup {
    let down = view.verdict.down();
    let unknown = board.services.iter().filter(|service| board.is_unknown(service));
    let unknown: Vec<&str> = unknown.map(|service| service.id.as_str()).collect();
    let unclean = board.nodes.iter().filter(|node| node.condition == Condition::Unclean);
    let unclean: Vec<&str> = unclean.map(|node| node.name.as_str()).collect();
    let with_verb =
        |names: Vec<&str>| format!("{} {}", short_list(names.iter().copied()), if names.len() == 1 { "is" } else { "are" });
    html! {
        @if !down.is_empty() { (with_verb(down.into_iter().collect())) " down. " }
        @if !unknown.is_empty() { (short_list(unknown.into_iter())) " may be down until " (with_verb(unclean)) " fenced. " }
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
fn is_about_same(one: &Issue, two: &Issue) -> bool {
    (service_id(one.subject()), &one.remedy) == (service_id(two.subject()), &two.remedy)
        && (one.what.category() == two.what.category() || !one.subject().is_empty())
}

/// Problems with the same subject and the same remedy.
fn entry(session: &Session, problems: &[&Issue]) -> Markup {
    let (kind, subject, remedy) = (problems[0].what.category(), problems[0].subject(), problems[0].remedy.as_ref());
    let is_of_service = matches!(
        kind,
        ProblemKind::BlockedResource | ProblemKind::FailedResource | ProblemKind::NotInstalled | ProblemKind::StoppedResource
    );
    let is_of_node = matches!(kind, ProblemKind::UncleanNode | ProblemKind::FailedFencing);
    html! {
        (description(problems[0]))
        @if problems.len() > 1 {
            details {
                summary { (problems.len() - 1) " more of this kind" }
                @for problem in &problems[1..] { (description(problem)) }
            }
        }
        @if is_of_service { a href=(service_path(subject)) { "Why?" } " " }
        @if is_of_node { a href=(node_path(subject)) { "Show the node" } " " }
        @match remedy.and_then(Wish::of_remedy) {
            Some(wish) => (suggestion(session, &wish)),
            None if kind == ProblemKind::NoFenceDevice && remedy.is_some() => a href="/create/recipe/fencing" { "Create fence devices" },
            // The page of the service explains it without a command.
            None if matches!(remedy, Some(Remedy::Explain { .. })) => {}
            None => @if let Some(remedy) = remedy { code { (remedy) } },
        }
    }
}

fn description(issue: &Issue) -> Markup {
    let cause = issue.cause();
    html! { div { (issue.what) "." @if !cause.is_empty() { " " small { (cause) } } } }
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

    use pengine_control::{ClusterStatus, Health, Problem, ReplyDetails};
    use pengine_controller::verdict::compat::from_reply;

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
            verdict: from_reply(&health, &ReplyDetails::default()),
            local_copy: None,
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
