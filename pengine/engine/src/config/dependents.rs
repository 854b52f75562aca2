//! Refuses to remove a resource that another one needs. That one would stop, and then start without it.

use rustc_hash::FxHashSet;

use super::error::{Complaint, MistakeKind};
use crate::cib::{EditableCib, Tie, TieGraph, TieKind};

/// Says which remaining resources need one that is `gone`. The constraints and groups in `redefined` don't count.
pub(super) fn problems(before: &EditableCib, gone: &FxHashSet<&str>, redefined: &FxHashSet<&str>) -> Vec<Complaint> {
    let problem = |Tie { element, stages, .. }: &Tie<'_>| {
        let (id, mut stages) = (element.id().filter(|id| !redefined.contains(id))?, stages.iter());
        let needed = stages.find_map(|stage| stage.iter().find(|name| gone.contains(*name)))?;
        let dependent = stages.flatten().find(|name| !gone.contains(*name))?;
        let remedy = match element.name() {
            "group" => format!("define the group '{id}' without it"),
            _ => format!("remove the constraint '{id}'"),
        };
        let text = format!("'{dependent}' needs '{needed}'; remove both, or {remedy} if '{dependent}' can run alone");
        Some(MistakeKind::StillNeeded.about(needed, text))
    };
    TieGraph::of(before.root(), TieKind::is_need).iter().filter_map(problem).collect()
}
