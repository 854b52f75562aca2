//! Refuses to remove a resource that another one needs. That one would stop, and then start without it.

use rustc_hash::FxHashSet;

use crate::cib::{EditableCib, ElementRef, TieKind, tie};

/// Says which remaining resources need one that is `gone`. The constraints and groups in `redefined` don't count.
pub(super) fn problems(before: &EditableCib, gone: &FxHashSet<&str>, redefined: &FxHashSet<&str>) -> Vec<String> {
    let below = |section| before.section(section).into_iter().flat_map(ElementRef::descendants);
    let problem = |bond: ElementRef<'_>| {
        let id = bond.id().filter(|id| !redefined.contains(id))?;
        let is_need = |kind: TieKind| kind.is_mandatory() && !matches!(kind, TieKind::Apart { .. });
        let mut stages = tie(bond).filter(|tie| is_need(tie.kind))?.stages.into_iter();
        let needed = stages.find_map(|stage| stage.into_iter().find(|name| gone.contains(name)))?;
        let dependent = stages.flatten().find(|name| !gone.contains(name))?;
        let remedy = match bond.name() {
            "group" => format!("define the group '{id}' without it"),
            _ => format!("remove the constraint '{id}'"),
        };
        Some(format!("'{dependent}' needs '{needed}'; remove both, or {remedy} if '{dependent}' can run alone"))
    };
    below("resources").chain(below("constraints")).filter_map(problem).collect()
}
