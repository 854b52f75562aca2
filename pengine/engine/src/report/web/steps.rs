//! The section with the transition: its steps as a drawing and as a list.

use std::borrow::Cow;
use std::fmt::Write;

use crate::cib::Escaped;
use crate::transition::{ElementKind, GraphAction, Transition};

use super::drawing;
use super::layers::{self, Placed};
use super::nodes::SWITCH_ON;

pub(super) fn section(transition: Option<&Transition>) -> String {
    let placed = transition.map(layers::arrange).unwrap_or_default();
    let mut page = String::from("<section id=\"transition\">\n<h2>Transition</h2>\n");
    if placed.is_empty() {
        return page + "<p>There is nothing to do.</p>\n</section>\n";
    }
    let steps: Vec<&[Placed<'_>]> = placed.chunk_by(|a, b| a.layer == b.layer).collect();
    let _ = write!(
        page,
        "<p>Actions in the same column can run at the same time.</p>\n\
         <div class=\"controls\" role=\"group\" aria-label=\"Steps\" hidden>\
         <button type=\"button\" data-go=\"first\">First</button> <button type=\"button\" data-go=\"back\">Back</button> \
         <button type=\"button\" data-go=\"next\">Next</button> <button type=\"button\" data-go=\"last\">Last</button> \
         <output aria-live=\"polite\" data-steps=\"{}\"></output> <small>or use the arrow keys, Home and End</small></div>\n",
        steps.len()
    );
    page.push_str(&drawing::svg(&steps));
    page.push_str("<ol class=\"steps list\">\n");
    for (number, step) in (1..).zip(steps) {
        let _ = write!(page, "<li value=\"{number}\" data-step=\"{number}\"><ul>");
        step.iter().for_each(|at| item(&mut page, &at.synapse.action));
        page.push_str("</ul></li>\n");
    }
    page + "</ol>\n</section>\n"
}

fn item(page: &mut String, action: &GraphAction) {
    let class = if fencing(action).is_some() { " class=\"fence\"" } else { "" };
    let _ = write!(page, "<li{class}>{}", Escaped(&title(action)));
    if let Some(node) = action.attribute("on_node") {
        let _ = write!(page, " on <i>{}</i>", Escaped(node));
    }
    if action.kind == ElementKind::Pseudo {
        page.push_str(" <small>(nothing is executed)</small>");
    }
    page.push_str("</li>");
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
