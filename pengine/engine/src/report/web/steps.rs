//! The section with the transition: its steps as a drawing and as a list.

use std::borrow::Cow;

use maud::{Markup, html};

use crate::transition::{ElementKind, GraphAction, Transition};

use super::drawing;
use super::layers::{self, Placed};
use super::nodes::SWITCH_ON;

pub(super) fn section(transition: Option<&Transition>) -> Markup {
    let placed = transition.map(layers::arrange).unwrap_or_default();
    let steps: Vec<&[Placed<'_>]> = placed.chunk_by(|a, b| a.layer == b.layer).collect();
    html! {
        section #transition {
            h2 { "Transition" }
            @if steps.is_empty() { p { "There is nothing to do." } } @else {
                p { "Actions in the same column can run at the same time." }
                (controls(steps.len()))
                (drawing::svg(&steps))
                ol.steps.list {
                    @for (number, step) in (1_usize..).zip(&steps) {
                        li value=(number) data-step=(number) { ul { @for placed in *step { (item(placed.action)) } } }
                    }
                }
            }
        }
    }
}

/// The buttons that go through the steps. The script makes them work, and shows them.
fn controls(steps: usize) -> Markup {
    html! {
        div.controls role="group" aria-label="Steps" hidden {
            @for (target, text) in [("first", "First"), ("back", "Back"), ("next", "Next"), ("last", "Last")] {
                button type="button" data-go=(target) { (text) } " "
            }
            output aria-live="polite" data-steps=(steps) {} " " small { "or use the arrow keys, Home and End" }
        }
    }
}

fn item(action: &GraphAction) -> Markup {
    html! {
        li class=[fencing(action).map(|_| "fence")] {
            (title(action))
            @if let Some(node) = action.attribute("on_node") { " on " i { (node) } }
        }
    }
}

/// Returns how an action fences a node. Switching a node on isn't fencing.
pub(super) fn fencing(action: &GraphAction) -> Option<&str> {
    let is_fence_call = action.kind == ElementKind::Cluster && action.attribute("operation") == Some("stonith");
    action.detail("CRM_meta_stonith_action").filter(|&how| is_fence_call && how != SWITCH_ON)
}

/// Returns the name of an action. Fencing is called so, because its key doesn't say it.
pub(super) fn title(action: &GraphAction) -> Cow<'_, str> {
    if let Some(how) = fencing(action) {
        return format!("Fence ({how})").into();
    }
    let named = action.attribute("operation_key").or_else(|| action.attribute("operation"));
    named.unwrap_or_default().into()
}
