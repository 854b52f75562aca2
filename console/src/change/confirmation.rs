//! Confirming that a node is off can destroy data, so the user is warned and has to type the node's name.

use maud::{Markup, html};
use pengine_control::{Change, NodeChange};

use crate::session::Draft;

/// The names of the nodes that some changes declare to be off, as the user has to type them.
fn names(drafts: &[Draft]) -> Option<String> {
    let nodes = drafts.iter().filter_map(|draft| match &draft.change {
        Change::Node { node, change: NodeChange::ConfirmOff } => Some(node.as_str()),
        _ => None,
    });
    Some(nodes.collect::<Vec<_>>().join(", ")).filter(|names| !names.is_empty())
}

pub(super) fn warning(drafts: &[Draft]) -> Markup {
    html! {
        @if let Some(names) = names(drafts) {
            p.verdict.bad role="alert" {
                (names) " will be treated as fenced, and other nodes will start what ran there. If a node still runs, that is \
                 split brain, which can destroy data. Make sure that its power is off."
            }
        }
    }
}

pub(super) fn field(drafts: &[Draft]) -> Markup {
    html! {
        @if let Some(names) = names(drafts) {
            label { "Type " strong { (names) } " to confirm " input name="confirmed" required autocomplete="off"; } " "
        }
    }
}

/// Says what is missing, unless the user has typed the right names.
pub(super) fn objection(drafts: &[Draft], typed: &str) -> Option<String> {
    let names = names(drafts).filter(|names| !names.eq_ignore_ascii_case(typed.trim()))?;
    Some(format!("Nothing was done. Type “{names}” to confirm that the power is off."))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_name_of_the_node_confirms_that_it_is_off() {
        let drafts = |change| [Draft::new(String::new(), Change::Node { node: "n1".to_owned(), change })];
        let accepts = |typed| objection(&drafts(NodeChange::ConfirmOff), typed).is_none();
        assert_eq!(["", "yes", "n2", " n1 "].map(accepts), [false, false, false, true]);
        assert_eq!(objection(&drafts(NodeChange::Standby { on: true }), ""), None);
    }
}
