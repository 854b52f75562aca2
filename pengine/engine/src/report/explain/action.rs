//! Shows why actions are planned, not needed or impossible.

use crate::analysis::explain::{ActionExplanation, ActionLink, ActionReason, ActionReport, Verdict};
use crate::report::page::Page;
use crate::report::passage::Item;

use super::placement::link_text;
use super::resource::{part_text, section};
use super::text_of;
use super::words::condition_text;

const NO_NODE: &str = "no node can run it";

impl ActionReport {
    /// The report as readable text.
    #[must_use]
    pub fn to_text(&self) -> String {
        let mut page = Page::new(false);
        if let Some(part) = &self.absent {
            page.line(format_args!("{}: the transition has no such action; {}.", self.action, part_text(part)));
        }
        for (index, action) in self.found.iter().enumerate() {
            if index > 0 {
                page.blank();
            }
            page.line(format_args!("{}.", verdict_text(&action.action, action.node.as_deref(), action.verdict)));
            section(&mut page, "Why", &action.causes, |page, link| page.item(cause_text(action, link)));
            section(&mut page, "Reason for the placement", &action.placement, |page, link| page.item(link_text(link)));
            section(&mut page, "It waits for", &action.waits_for, |page, name| page.item(name));
            section(&mut page, "What waits for it", &action.before, |page, name| page.item(name));
        }
        text_of(page)
    }
}

/// An action, with or without its causes.
pub(super) fn action_item(action: &ActionExplanation, with_causes: bool) -> Item {
    let verdict = verdict_text(&action.action, action.node.as_deref(), action.verdict);
    if !with_causes {
        return verdict.into();
    }
    let (first, others) = action.causes.split_first().map_or((None, &[][..]), |(first, others)| (Some(first), others));
    let text = match first {
        Some(first) => format!("{verdict}: {}", reason_text(&first.reason)),
        None => verdict,
    };
    let causes = others.iter().map(|link| cause_text(action, link));
    Item::Text { text, below: causes.chain(action.placement.iter().map(link_text)).collect() }
}

fn verdict_text(action: &str, node: Option<&str>, verdict: Verdict) -> String {
    let outcome = match verdict {
        Verdict::Planned => "is scheduled",
        Verdict::NotNeeded => "is not needed",
        Verdict::Impossible => "can't run",
        Verdict::Held => "is held back",
    };
    match node {
        Some(node) => format!("{action} on {node} {outcome}"),
        None => format!("{action} {outcome}"),
    }
}

/// Describes a link of the chain of causes. The first link is about the action itself, so its name is left out.
fn cause_text(about: &ActionExplanation, link: &ActionLink) -> String {
    let reason = reason_text(&link.reason);
    if link.action == about.action && link.node == about.node {
        return reason;
    }
    format!("{}: {reason}", verdict_text(&link.action, link.node.as_deref(), link.verdict))
}

fn reason_text(reason: &ActionReason) -> String {
    match reason {
        ActionReason::Plan { reason } if reason.kind == "node_availability" => NO_NODE.to_owned(),
        ActionReason::Plan { reason } => reason.text.clone(),
        ActionReason::NotThere => "the resource should run there, but isn't running yet".to_owned(),
        ActionReason::Leaves { to } => format!("the resource moves to {to}"),
        ActionReason::Stops => "the resource has to be stopped".to_owned(),
        ActionReason::Failed => "the resource failed there".to_owned(),
        ActionReason::Role { next } => format!("the resource has to be {}", next.as_str().to_lowercase()),
        ActionReason::Restart => "the resource is restarted there".to_owned(),
        ActionReason::MultiplyActive => "the resource is active on several nodes".to_owned(),
        ActionReason::AgentChanged => "the agent of the resource has changed".to_owned(),
        ActionReason::StartUnderWay => "a start was in progress, and its result is unknown".to_owned(),
        ActionReason::ContentFailed { resource } => format!("{resource} failed inside this container or virtual machine"),
        ActionReason::StandsFor { action } => format!("it follows from {action}"),
        ActionReason::NoNode => NO_NODE.to_owned(),
        ActionReason::Condition { condition } => format!("the node is {}", condition_text(*condition)),
        ActionReason::Unmanaged => "the resource is unmanaged, in maintenance, or blocked after a failure".to_owned(),
        ActionReason::Behind { action } => format!("{action} has to come first"),
        ActionReason::TooFew { needed } => format!("at least {needed} of the actions ordered before it must be runnable"),
        ActionReason::AlreadySo => "nothing has to change".to_owned(),
        ActionReason::Unspoken => "it follows from other actions".to_owned(),
    }
}
