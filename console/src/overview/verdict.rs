//! The part at the top: whether everything is well, what to do if not, and what the cluster is doing.

use std::cmp::Reverse;

use maud::{Markup, html};
use pengine_control::{ProblemKind, TransitionState};
use pengine_controller::verdict::{Issue, Remedy};

use super::banner::{self, Danger};
use super::{Board, first_steps};
use crate::clock::time_text;
use crate::cluster::View;
use crate::icons::icon;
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
    let is_new = first_steps::is_new(view);
    // A new cluster has no fence device yet. That is one of its first steps, and no alarm.
    let is_expected = |issue: &&Issue| is_new && issue.what.category() == ProblemKind::NoFenceDevice;
    let mut problems: Vec<&Issue> = view.verdict.problems().filter(|issue| !is_expected(issue)).collect();
    let notes: Vec<&Issue> = view.verdict.notes().take(SHOWN).collect();
    // Of several problems that are alike, the first one is spelled out. It should be one that users notice.
    let devices = view.fence_devices();
    problems.sort_by_key(|issue| devices.contains(service_id(issue.subject())));
    let groups = Issue::grouped(problems);
    let is_one_entry = |one: &Vec<&Issue>, two: &Vec<&Issue>| one.len() == 1 && two.len() == 1 && is_about_same(one[0], two[0]);
    let mut entries: Vec<Vec<&Issue>> = groups.chunk_by(is_one_entry).map(<[_]>::concat).collect();
    entries.sort_by_key(|about| Reverse(danger(about)));
    let list = |entries: &[Vec<&Issue>]| html! { ul.problems { @for about in entries { li class=(danger(about).class()) { (entry(session, about)) } } } };
    // Without quorum, one cause would fill the page.
    let lacks_quorum = view.outage().no_quorum.is_some();
    let is_consequence = |about: &Vec<&Issue>| lacks_quorum && about.iter().all(|issue| issue.follows_from_lost_quorum());
    entries.sort_by_key(is_consequence);
    let (first, others) = entries.split_at(entries.iter().filter(|about| !is_consequence(about)).count().min(SHOWN));
    html! {
        @if let Some(reason) = &view.local_copy { p.verdict.notable { "This may be old: " (reason) } }
        @if !is_new || !entries.is_empty() { (banner::element(view, board, &entries)) }
        (progress(view))
        @if !first.is_empty() { (list(first)) }
        @if !others.is_empty() { details { summary { (others.len()) " more" } (list(others)) } }
        @if is_new { (first_steps::element(session, view, board)) }
        @if !notes.is_empty() { ul.notes { @for note in &notes { li { (icon("info")) (description(note)) @if let Some(wish) = wish_for(note) { (suggestion(session, &wish)) } } } } }
    }
}

fn danger(problems: &[&Issue]) -> Danger {
    problems.iter().map(|issue| Danger::of(issue)).max().unwrap_or(Danger::None)
}

/// Whether one remedy helps against both problems, such as those of a service that failed on several nodes.
fn is_about_same(one: &Issue, two: &Issue) -> bool {
    (service_id(one.subject()), &one.remedy) == (service_id(two.subject()), &two.remedy)
        && (one.what.category() == two.what.category() || !one.subject().is_empty())
}

/// Problems with the same subject and the same remedy, or the same problem of several resources.
fn entry(session: &Session, problems: &[&Issue]) -> Markup {
    let (kind, subject, remedy) = (problems[0].what.category(), problems[0].subject(), problems[0].remedy.as_ref());
    let is_of_service = matches!(
        kind,
        ProblemKind::BlockedResource | ProblemKind::FailedResource | ProblemKind::NotInstalled | ProblemKind::StoppedResource
    );
    let is_of_node = matches!(kind, ProblemKind::UncleanNode | ProblemKind::FailedFencing);
    html! {
        div.what {
            (description(problems[0]))
            @if problems.iter().any(|other| service_id(other.subject()) != service_id(subject)) {
                (others_like_it(&problems[1..]))
            } @else if problems.len() > 1 {
                details {
                    summary { (problems.len() - 1) " more of this kind" }
                    @for problem in &problems[1..] { (description(problem)) }
                }
            }
        }
        @if is_of_service { a href=(service_path(subject)) { "Why?" } " " }
        @if is_of_node { a href=(node_path(subject)) { "Show the node" } " " }
        @match wish_for(problems[0]) {
            Some(wish) => (suggestion(session, &wish)),
            None if kind == ProblemKind::NoFenceDevice && remedy.is_some() => a href="/create/recipe/fencing" { "Create fence devices" },
            // The page of the service explains it without a command.
            None if matches!(remedy, Some(Remedy::Explain { .. })) => {}
            None => @if let Some(remedy) = remedy { code { (remedy) } },
        }
    }
}

/// The button that carries out the remedy of an issue.
fn wish_for(issue: &Issue) -> Option<Wish> {
    Wish::of_measure(&issue.remedy.as_ref()?.measure()?)
}

/// The other resources that have the same problem.
fn others_like_it(problems: &[&Issue]) -> Markup {
    let links = html! {
        @for (index, problem) in problems.iter().enumerate() {
            @if index > 0 { ", " }
            a href=(service_path(problem.subject())) { (problem.subject()) }
        }
    };
    html! {
        @if problems.len() > SHOWN {
            details { summary { "The same applies to " (problems.len()) " more resources" } (links) }
        } @else {
            div { "The same applies to " (links) "." }
        }
    }
}

fn description(issue: &Issue) -> Markup {
    let cause = issue.cause();
    html! {
        div {
            (issue.what)
            "." @if !cause.is_empty() { " " small { (cause) } }
        }
    }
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
#[allow(clippy::unwrap_used)]
mod tests {
    use std::sync::Arc;

    use pengine_control::{ClusterStatus, Health, Problem, ReplyDetails};
    use pengine_controller::verdict::reply::from_reply;
    use pengine_controller::verdict::{IssueKind, Verdict};

    use super::*;
    use crate::cluster::Outline;
    use crate::cluster_name::ClusterName;
    use crate::session::{Rights, User};

    fn shown(problems: Vec<Problem>) -> String {
        page_of(from_reply(&Health { problems, ..Health::default() }, &ReplyDetails::default()))
    }

    fn page_of(verdict: Verdict) -> String {
        page_with(ClusterStatus::default(), verdict)
    }

    fn page_with(status: ClusterStatus, verdict: Verdict) -> String {
        let session = Session::new(User { name: "guest".to_owned(), rights: Rights::Look }, ClusterName::default());
        let view = View { moment: 0, read_at: 0, status, verdict, local_copy: None, outline: Arc::new(Outline::default()) };
        element(&session, &view, &Board::default()).into_string()
    }

    #[test]
    fn a_new_cluster_has_first_steps_and_only_real_alarms() {
        let page = |what| {
            let mut verdict = Verdict::default();
            verdict.extend([Issue::problem(what, None)]);
            page_of(verdict)
        };
        let new = page(IssueKind::NoFenceDevice { down: Vec::new() });
        assert!(new.contains("first-steps") && !new.contains("banner"), "{new}");
        let alone = page(IssueKind::NoQuorum { is_ignored: false });
        assert!(alone.contains("banner bad") && alone.contains("The cluster has no quorum, so"), "{alone}");
    }

    #[test]
    fn resources_that_wait_to_start_are_no_sign_of_health() {
        let text = "node a\nprimitive web Dummy\nprimitive old Dummy meta target-role=Stopped\nproperty stonith-enabled=false";
        let cib = pengine::crm_language::parse(text).unwrap().0.to_xml().replacen("<cib ", "<cib have-quorum='1' ", 1);
        let state = "<status><node_state id='a' uname='a' in_ccm='true' crmd='online' join='member' expected='member'/></status>";
        let cib = pengine::Cib::parse(cib.replace("<status/>", "").replace("</cib>", &format!("{state}</cib>"))).unwrap();
        let page = page_with(
            crate::cluster::state(&cib).0,
            Verdict::of(&cib, &pengine::Settings::default(), pengine::wanted::Circumstances::default()),
        );
        assert!(page.contains("banner notable") && page.contains(">web is waiting to start."), "{page}");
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
        assert!(page.contains("One problem needs attention."), "{page}");
        assert!(page.contains("<summary>15 more of this kind</summary>"), "{page}");
    }
}
