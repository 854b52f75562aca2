//! What can be done with a resource: the action that its state suggests, and a menu with the others.

use maud::{Markup, html};
use pengine::explain::Explanation;

use crate::forms;
use crate::layout::token_field;
use crate::menu::{Rank, menu};
use crate::overview::{Board, Service, ServiceState};
use crate::session::{Rights, Session};
use crate::wish::{Action, Wish, button, styled_button};

/// A resource, and what decides which actions make sense.
pub(super) struct Subject<'s> {
    pub(super) id: &'s str,
    pub(super) explanation: &'s Explanation,
    /// Its primitives.
    pub(super) parts: Vec<&'s Service>,
    /// The resource, or the group or clone around it, for which a move or a ban has left a constraint.
    pub(super) moved: Option<&'s str>,
    /// One of its primitives has a failure that nobody has cleaned up.
    pub(super) has_failures: bool,
}

pub(super) fn element(session: &Session, subject: &Subject<'_>, board: &Board) -> Markup {
    if session.user.rights == Rights::Look {
        return html! {};
    }
    let Subject { id, explanation: Explanation { active_on, managed, blocked, .. }, parts, moved, has_failures } = subject;
    let runs = !active_on.is_empty();
    let switches = switches(parts, board);
    let has = |state| parts.iter().flat_map(|part| &part.places).any(|(_, place)| place.state == state);
    let is_promoted = has(ServiceState::Promoted);
    let main = match () {
        () if *has_failures || parts.iter().any(|part| part.has_failed) => Action::Cleanup,
        () if !managed && !blocked => Action::Manage,
        () if !runs => Action::Start,
        () if !switches.is_empty() => Action::SwitchPrimary,
        // The last primary has no replica to take over, so a move would only stop it.
        () if active_on.len() == 1 && is_promoted => Action::Cleanup,
        () if has(ServiceState::Unpromoted) && !is_promoted => Action::Cleanup,
        () if active_on.len() == 1 && board.nodes.len() > 1 => Action::Move,
        () => Action::Restart,
    };
    let simple = [
        (!runs, Action::Start, "Start"),
        (runs, Action::Restart, "Restart"),
        (runs, Action::Stop, "Stop"),
        (true, Action::Cleanup, "Clean up"),
        (!managed && !blocked, Action::Manage, "Manage"),
        (*managed, Action::Unmanage, "Unmanage"),
    ];
    let switch_buttons =
        |text: &str| html! { @for wish in &switches { (button(session, wish, format_args!("{text} {}", wish.node))) } };
    html! {
        div.actions {
            @match main {
                Action::SwitchPrimary => (menu("Switch the primary", Rank::Main, &switch_buttons("Switch to"))),
                Action::Move => (menu("Move", Rank::Main, &html! {
                    @for node in board.nodes.iter().filter(|node| !active_on.contains(&node.name)) {
                        (button(session, &Wish::new(Action::Move, id).on(&node.name), format_args!("Move to {}", node.name)))
                    }
                    (button(session, &Wish::new(Action::Move, id), "Move away"))
                })),
                _ => @for (_, action, text) in simple.iter().filter(|(_, action, _)| *action == main) {
                    (styled_button(session, &Wish::new(*action, id), text, Some("main")))
                },
            }
            (menu("More", Rank::Other, &html! {
                @for (_, action, text) in simple.iter().filter(|(makes_sense, action, _)| *makes_sense && *action != main) {
                    (button(session, &Wish::new(*action, id), text))
                }
                @if let Some(moved) = moved { (button(session, &Wish::new(Action::Clear, moved), "Clear moves and bans")) }
                @if main != Action::SwitchPrimary { (switch_buttons("Switch the primary to")) }
                hr;
                @if main != Action::Move && switches.is_empty() { (with_node(session, id, board, "move", ["Move to", "Move"])) }
                (with_node(session, id, board, "ban", ["Ban from", "Ban"]))
                hr;
                (forms::removal_button(session, id))
            }))
        }
    }
}

/// A wish for each replica that could take over from the only primary.
fn switches(parts: &[&Service], board: &Board) -> Vec<Wish> {
    let has_one_primary =
        |part: &&&Service| part.places.iter().filter(|(_, place)| place.state == ServiceState::Promoted).count() == 1;
    let Some(part) = parts.iter().find(has_one_primary) else { return Vec::new() };
    let clone = part.collective.as_deref().unwrap_or(&part.id);
    let replicas = part.places.iter().filter(|(_, place)| place.state == ServiceState::Unpromoted);
    let nodes = replicas.map(|(column, _)| &board.nodes[*column]).filter(|node| node.condition.is_online());
    nodes.map(|node| Wish::new(Action::SwitchPrimary, clone).on(&node.name)).collect()
}

/// An action for which the user chooses a node.
fn with_node(session: &Session, id: &str, board: &Board, action: &str, [label, text]: [&str; 2]) -> Markup {
    html! {
        form.with-node method="post" action="/changes/add" {
            (token_field(session))
            input type="hidden" name="subject" value=(id);
            select name="node" aria-label=(label) required {
                option value="" { (label) " …" }
                @for node in &board.nodes { option { (node.name) } }
            }
            button name="action" value=(action) { (text) }
        }
    }
}
