//! What a button of the console asks for.

use std::fmt::Display;

use maud::{Markup, html};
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

    /// The wish that does the same as a command of `pengine`, such as `pengine resource cleanup web`.
    pub(crate) fn of_command(command: &str) -> Option<Self> {
        let words: Vec<&str> = command.split_whitespace().collect();
        let (action, subject, node) = match words[..] {
            ["pengine", "node", action, subject] => (action, subject, ""),
            ["pengine", "node", "maintenance", subject, "off"] => ("end-maintenance", subject, ""),
            // The constraint of a ban.
            ["pengine", "configure", "delete", constraint] => {
                let (subject, node) = constraint.strip_prefix("cli-ban-")?.split_once("-on-")?;
                ("clear", subject, node)
            }
            ["pengine", "resource", action, subject] => (action, subject, ""),
            ["pengine", "resource", action, subject, node] => (action, subject, node),
            _ => return None,
        };
        let action = match action {
            "standby" => Action::Standby,
            "online" => Action::Online,
            "maintenance" => Action::Maintenance,
            "end-maintenance" => Action::EndMaintenance,
            "confirm-off" => Action::ConfirmOff,
            "start" => Action::Start,
            "cleanup" => Action::Cleanup,
            "manage" => Action::Manage,
            "clear" => Action::Clear,
            _ => return None,
        };
        Some(Self { action, subject: subject.to_owned(), node: node.to_owned() })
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
            Action::Move => of_resource(ResourceChange::Move { node }),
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
            Action::Ban => format!("Keep {subject} off {}", if node.is_empty() { "its present node" } else { node }),
            Action::Clear => format!("Forget the moves and bans of {subject}{}", on("on")),
            Action::Cleanup => format!("Clean up the failures of {subject}{}", on("on")),
            Action::Manage => format!("Manage {subject} again"),
            Action::Unmanage => format!("Leave {subject} alone"),
        }
    }
}

/// A button that shows the plan for a wish. Users who may only look get none.
pub(crate) fn button(session: &Session, wish: &Wish, text: impl Display) -> Markup {
    html! {
        @if session.user.rights != Rights::Look {
            form.inline method="post" action="/changes/add" {
                (token_field(session))
                input type="hidden" name="action" value=(action_name(wish.action));
                input type="hidden" name="subject" value=(wish.subject);
                @if !wish.node.is_empty() { input type="hidden" name="node" value=(wish.node); }
                button { (text) }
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
mod tests {
    use super::*;

    #[test]
    fn commands_that_pengine_suggests_become_buttons() {
        let label = |command: &str| Wish::of_command(command).map(|wish| wish.label());
        assert_eq!(label("pengine resource cleanup web"), Some("Clean up the failures of web".to_owned()));
        assert_eq!(label("pengine resource cleanup web n1"), Some("Clean up the failures of web on n1".to_owned()));
        assert_eq!(label("pengine node online n1"), Some("End the standby of n1".to_owned()));
        assert_eq!(label("pengine node maintenance n1 off"), Some("End the maintenance of n1".to_owned()));
        let forget = "Forget the moves and bans of web on n1".to_owned();
        assert_eq!(label("pengine configure delete cli-ban-web-on-n1"), Some(forget));
        assert_eq!(label("pengine configure delete home"), None);
        assert_eq!(label("pengine ticket grant t"), None);
        assert_eq!(label("start the other nodes"), None);
    }

    #[test]
    fn each_action_has_the_name_that_its_form_sends() {
        assert_eq!(action_name(Action::EndMaintenance), "end-maintenance");
    }
}
