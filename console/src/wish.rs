//! What a button of the console asks for.

use std::fmt::Display;

use maud::{Markup, html};
use pengine::Cib;
use pengine::cib::edit::{MoveKind, moves};
use pengine::explain::{self, Measure};
use pengine_control::{Change, NodeChange, ResourceChange};
use serde::{Deserialize, Serialize};

use crate::layout::token_field;
use crate::session::{Rights, Session};

/// A change of a node or a resource.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize, Serialize)]
pub(crate) struct Wish {
    pub(crate) action: Action,
    /// The node or resource.
    pub(crate) subject: String,
    /// The node that the action of a resource is limited to. An empty text means none.
    #[serde(default)]
    pub(crate) node: String,
}

/// What to do with a node or a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Action {
    Standby,
    Online,
    Maintenance,
    EndMaintenance,
    Fence,
    ConfirmOff,
    Start,
    Stop,
    Restart,
    Move,
    /// The move of a promotable clone, which concerns only its primary.
    SwitchPrimary,
    Ban,
    Clear,
    Cleanup,
    Manage,
    Unmanage,
}

impl Wish {
    pub(crate) fn new(action: Action, subject: &str) -> Self {
        Self { action, subject: subject.to_owned(), node: String::new() }
    }

    /// The same wish, limited to a node.
    pub(crate) fn on(self, node: &str) -> Self {
        Self { node: node.to_owned(), ..self }
    }

    /// The wish that carries out a remedy, if the console has one.
    pub(crate) fn of_measure(measure: &Measure) -> Option<Self> {
        let change = match measure {
            Measure::Change { change } => change,
            Measure::CleanupEverywhere { resource } => return Some(Self::new(Action::Cleanup, resource)),
            Measure::ClearMoves { resource } => return Some(Self::new(Action::Clear, resource)),
            Measure::ConfirmOff { node } => return Some(Self::new(Action::ConfirmOff, node)),
            _ => return None,
        };
        Some(match change {
            explain::Change::Cleanup { resource, node } => Self::new(Action::Cleanup, resource).on(node),
            explain::Change::LeaveStandby { node } => Self::new(Action::Online, node),
            explain::Change::LeaveMaintenance { node } => Self::new(Action::EndMaintenance, node),
            explain::Change::Manage { resource } => Self::new(Action::Manage, resource),
            explain::Change::Start { resource } => Self::new(Action::Start, resource),
            _ => return None,
        })
    }

    /// The same for a remedy that was found for a CIB. It may remove the constraint of a ban.
    pub(crate) fn of_measure_in(measure: &Measure, cib: &Cib) -> Option<Self> {
        let Measure::Change { change: explain::Change::Remove { constraint } } = measure else {
            return Self::of_measure(measure);
        };
        let ban = moves(cib.root()).find(|found| found.element.id() == Some(constraint) && found.kind == MoveKind::Ban)?;
        Some(Self::new(Action::Clear, ban.resource).on(ban.node?))
    }

    /// The change that the daemon makes.
    pub(crate) fn change(&self) -> Change {
        let node = (!self.node.is_empty()).then(|| self.node.clone());
        let of_node = |change| Change::Node { node: self.subject.clone(), change };
        let of_resource = |change| Change::Resource { resource: self.subject.clone(), change };
        match self.action {
            Action::Standby => of_node(NodeChange::Standby { on: true }),
            Action::Online => of_node(NodeChange::Standby { on: false }),
            Action::Maintenance => of_node(NodeChange::Maintenance { on: true }),
            Action::EndMaintenance => of_node(NodeChange::Maintenance { on: false }),
            Action::Fence => of_node(NodeChange::Fence),
            Action::ConfirmOff => of_node(NodeChange::ConfirmOff),
            Action::Start => of_resource(ResourceChange::Start),
            Action::Stop => of_resource(ResourceChange::Stop),
            Action::Restart => of_resource(ResourceChange::Restart),
            Action::Move | Action::SwitchPrimary => of_resource(ResourceChange::Move { node }),
            Action::Ban => of_resource(ResourceChange::Ban { node }),
            Action::Clear => of_resource(ResourceChange::Clear { node }),
            Action::Cleanup => of_resource(ResourceChange::Cleanup { node }),
            Action::Manage => of_resource(ResourceChange::Manage),
            Action::Unmanage => of_resource(ResourceChange::Unmanage),
        }
    }

    /// The wish as a sentence without subject, such as "Put alice in standby".
    pub(crate) fn label(&self) -> String {
        let Self { subject, node, .. } = self;
        let on = |preposition: &str| if node.is_empty() { String::new() } else { format!(" {preposition} {node}") };
        match self.action {
            Action::Standby => format!("Put {subject} in standby"),
            Action::Online => format!("End the standby of {subject}"),
            Action::Maintenance => format!("Put {subject} in maintenance"),
            Action::EndMaintenance => format!("End the maintenance of {subject}"),
            Action::Fence => format!("Fence {subject}"),
            Action::ConfirmOff => format!("Confirm that {subject} is off"),
            Action::Start => format!("Start {subject}"),
            Action::Stop => format!("Stop {subject}"),
            Action::Restart => format!("Restart {subject}"),
            Action::Move if node.is_empty() => format!("Move {subject} away from its node"),
            Action::Move => format!("Move {subject} to {node}"),
            Action::SwitchPrimary => format!("Switch the primary of {subject}{}", on("to")),
            Action::Ban => format!("Ban {subject} from {}", if node.is_empty() { "its present node" } else { node }),
            Action::Clear => format!("Clear the moves and bans of {subject}{}", on("on")),
            Action::Cleanup => format!("Clean up the failures of {subject}{}", on("on")),
            Action::Manage => format!("Manage {subject} again"),
            Action::Unmanage => format!("Unmanage {subject}"),
        }
    }
}

/// A button that shows the plan for a wish. Users who may only look get none.
pub(crate) fn button(session: &Session, wish: &Wish, text: impl Display) -> Markup {
    styled_button(session, wish, text, None)
}

/// The same with a class, for a button that stands out.
pub(crate) fn styled_button(session: &Session, wish: &Wish, text: impl Display, class: Option<&str>) -> Markup {
    html! {
        @if session.user.rights != Rights::Look {
            form.inline method="post" action="/changes/add" {
                (token_field(session))
                input type="hidden" name="action" value=(action_name(wish.action));
                input type="hidden" name="subject" value=(wish.subject);
                @if !wish.node.is_empty() { input type="hidden" name="node" value=(wish.node); }
                button class=[class] { (text) }
            }
        }
    }
}

/// A button with the whole wish as its text. Users who may only look get the text.
pub(crate) fn suggestion(session: &Session, wish: &Wish) -> Markup {
    html! {
        @if session.user.rights == Rights::Look { (wish.label()) } @else { (button(session, wish, format_args!("{} …", wish.label()))) }
    }
}

/// The name of an action in a form.
pub(crate) fn action_name(action: Action) -> String {
    let name = serde_json::to_value(action).ok();
    name.and_then(|name| name.as_str().map(str::to_owned)).unwrap_or_default()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    const CONSTRAINTS: &str = "<constraints>
        <rsc_location id='cli-ban-sign-on-portal-on-n1' rsc='sign-on-portal' node='n1' score='-INFINITY'/>
        <rsc_location id='home' rsc='web' node='n1' score='-INFINITY'/></constraints>";

    #[test]
    fn remedies_of_the_engine_become_buttons() {
        use explain::Change::{Cleanup, Grant, LeaveMaintenance, LeaveStandby, Quorum, Remove};
        let cib = Cib::parse(format!("<cib validate-with='none'><configuration>{CONSTRAINTS}</configuration></cib>")).unwrap();
        let (resource, node) = ("web".to_owned(), || "n1".to_owned());
        let expected = [
            (Cleanup { resource, node: node() }, Some("Clean up the failures of web on n1")),
            (LeaveStandby { node: node() }, Some("End the standby of n1")),
            (LeaveMaintenance { node: node() }, Some("End the maintenance of n1")),
            (
                Remove { constraint: "cli-ban-sign-on-portal-on-n1".to_owned() },
                Some("Clear the moves and bans of sign-on-portal on n1"),
            ),
            (Remove { constraint: "home".to_owned() }, None),
            (Grant { ticket: "t".to_owned() }, None),
            (Quorum, None),
        ];
        for (change, label) in expected {
            assert_eq!(Wish::of_measure_in(&Measure::Change { change }, &cib).map(|wish| wish.label()).as_deref(), label);
        }
    }

    #[test]
    fn a_button_does_exactly_what_the_remedy_of_an_issue_says() {
        use pengine_controller::verdict::Remedy;
        let label = |remedy: Remedy| Wish::of_measure(&remedy.measure()?).map(|wish| wish.label());
        let cleanup = Remedy::Cleanup { resource: "db".to_owned(), node: Some("n1".to_owned()) };
        assert_eq!(label(cleanup).as_deref(), Some("Clean up the failures of db on n1"));
        assert_eq!(label(Remedy::EndMaintenance { resource: "web".to_owned() }), None);
    }

    #[test]
    fn each_action_has_the_name_that_its_form_sends() {
        assert_eq!(action_name(Action::EndMaintenance), "end-maintenance");
    }
}
