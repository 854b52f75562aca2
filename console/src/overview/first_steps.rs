//! What a new cluster shows in the place of its resources.

use maud::{Markup, html};
use pengine_controller::verdict::IssueKind;

use super::Board;
use super::banner::is_missing;
use crate::cluster::View;
use crate::icons::icon;
use crate::links::{CREATE, FENCING, node_path};
use crate::session::{Rights, Session};

/// Whether the cluster has no resources but fence devices.
pub(super) fn is_new(view: &View) -> bool {
    view.status.resources.iter().all(|resource| resource.agent.starts_with("stonith:"))
}

pub(super) fn element(session: &Session, view: &View, board: &Board) -> Markup {
    let may_change = session.user.rights != Rights::Look;
    let has_nodes = !board.nodes.is_empty() && !board.nodes.iter().any(|node| is_missing(node.condition));
    let is_fencing_off = view.verdict.issues().iter().any(|issue| issue.what == IssueKind::FencingDisabled);
    let has_fencing = !view.status.resources.is_empty() && !is_fencing_off;
    let title =
        |is_done: bool, text: &str| html! { h3 { (text) @if is_done { span.badge.good { (icon("circle-check")) "done" } } } };
    html! {
        section #first-steps {
            h2 { "Set up your cluster in three steps" }
            ol {
                li.panel {
                    (title(has_nodes, "Start the nodes"))
                    p { "A node joins as soon as " code { "pengined" } " runs on it." }
                    ul { @for node in &board.nodes { li { a href=(node_path(&node.name)) { (node.name) } " " (node.condition.badge()) } } }
                }
                li.panel {
                    (title(has_fencing, "Set up fencing"))
                    p {
                        "Fencing powers off a lost node before others take over its resources. That prevents split brain. "
                        @if is_fencing_off { "It is switched off now." } @else if !has_fencing { "Resources don't start without it." }
                    }
                    a.button.main[may_change && !has_fencing] href=(FENCING) { "Go to fencing" }
                }
                li.panel {
                    (title(false, "Create a resource"))
                    p { "Start with a recipe for an address, a web server or a database. You see the plan before anything changes." }
                    @if may_change { a.button.main[has_fencing] href=(CREATE) { "Create a resource" } }
                }
            }
        }
    }
}
