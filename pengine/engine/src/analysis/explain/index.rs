//! Finds elements and failures by name. Explanations of many resources would take quadratic time without it.

use rustc_hash::FxHashMap;

use crate::cib::ElementRef;
use crate::model::{FailedOperation, SchedulerState};

#[derive(Debug, Default)]
pub(super) struct Index<'s> {
    /// The resources and templates, by id.
    pub resources: FxHashMap<&'s str, ElementRef<'s>>,
    /// The constraints, by their ids and by those of their rules and sets.
    pub constraints: FxHashMap<&'s str, ElementRef<'s>>,
    /// The order constraints, by the resources that they name.
    pub orders: FxHashMap<&'s str, Vec<ElementRef<'s>>>,
    /// The failed operations, by the configured id of their primitive.
    pub failures: FxHashMap<&'s str, Vec<&'s FailedOperation>>,
}

impl<'s> Index<'s> {
    pub fn of(run: &'s SchedulerState<'_>) -> Self {
        let mut index = Self::default();
        let resources = run.cib.resources().into_iter().flat_map(ElementRef::descendants);
        for element in
            resources.filter(|at| matches!(at.name(), "primitive" | "template" | "group" | "clone" | "master" | "bundle"))
        {
            index.resources.entry(element.id().unwrap_or_default()).or_insert(element);
        }
        for constraint in run.cib.section("constraints").into_iter().flat_map(ElementRef::children) {
            let (members, parts): (Vec<_>, Vec<_>) = constraint.descendants().partition(|at| at.name() == "resource_ref");
            for id in parts.into_iter().chain([constraint]).filter_map(ElementRef::id) {
                index.constraints.entry(id).or_insert(constraint);
            }
            let named = ["first", "then"]
                .into_iter()
                .filter_map(|name| constraint.attr(name))
                .chain(members.into_iter().filter_map(ElementRef::id));
            for name in named.filter(|_| constraint.name() == "rsc_order") {
                index.orders.entry(name).or_default().push(constraint);
            }
        }
        for failed in run.history.failed.iter().chain(&run.history.failed_offline) {
            index.failures.entry(run[failed.resource].xml_id.as_str()).or_default().push(failed);
        }
        index
    }
}
