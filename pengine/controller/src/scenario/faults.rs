//! The operations that shall fail.

use std::ops::Range;

use pengine::transition::Work;

use super::step::{End, Operation};
use crate::controller::{Job, Outcome};
use crate::core::base_name;

#[derive(Debug, Clone)]
pub(super) struct Fault {
    pub operation: Operation,
    /// The primitives or the fence devices. None means all.
    pub resources: Option<Vec<String>>,
    pub node: Option<String>,
    pub end: End,
    /// How many more operations fail. None means all.
    pub left: Option<u32>,
    pub has_struck: bool,
    /// Its line in the scenario, and where that is.
    pub line: String,
    pub span: Range<usize>,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Faults {
    all: Vec<Fault>,
    /// The present attempt to fence has met a device that fails only some times.
    pub fencing_may_recover: bool,
}

impl Faults {
    pub fn add(&mut self, fault: Fault) {
        self.all.push(fault);
    }

    /// How a job fails, if it does. Earlier lines come first.
    pub fn strike(&mut self, job: &Job) -> Option<End> {
        let (operation, resource) = (operation_of(job.work())?, job.work().resource().or(job.device())?);
        let fault = self.all.iter_mut().find(|fault| fault.waits_for(operation, resource, job.work().node()))?;
        fault.left = fault.left.map(|left| left - 1);
        fault.has_struck = true;
        self.fencing_may_recover |= job.work().resource().is_none() && fault.left.is_some();
        Some(fault.end)
    }

    /// Whether a monitor of an instance has yet to fail: for the first time, or as often as the scenario says.
    pub fn waits_for_monitor(&self, instance: &str, node: &str) -> bool {
        let mut unfinished = self.all.iter().filter(|fault| fault.left.is_some() || !fault.has_struck);
        unfinished.any(|fault| fault.waits_for(Operation::Monitor, instance, node))
    }

    /// Ends some faults. Returns whether there were any.
    pub fn repair(&mut self, is_meant: impl Fn(&Fault) -> bool) -> bool {
        let open = self.all.iter_mut().filter(|fault| fault.left != Some(0) && is_meant(fault));
        open.map(|fault| fault.left = Some(0)).count() > 0
    }

    /// Notes the faults that have struck on the other side of a split.
    pub fn add_strikes_of(&mut self, other: &Self) {
        self.all.iter_mut().zip(&other.all).for_each(|(own, other)| own.has_struck |= other.has_struck);
    }

    /// The faults that have made nothing fail.
    pub fn unused(&self) -> impl Iterator<Item = &Fault> {
        self.all.iter().filter(|fault| !fault.has_struck)
    }
}

impl Fault {
    fn waits_for(&self, operation: Operation, resource: &str, node: &str) -> bool {
        self.left != Some(0)
            && self.operation == operation
            && self.node.as_ref().is_none_or(|own| own == node)
            && self.resources.as_ref().is_none_or(|own| own.iter().any(|own| own == base_name(resource)))
    }
}

fn operation_of(work: &Work) -> Option<Operation> {
    Some(match work {
        Work::Monitor { interval: None, .. } => Operation::Probe,
        Work::Monitor { .. } => Operation::Monitor,
        Work::Start { .. } => Operation::Start,
        Work::Stop { .. } => Operation::Stop,
        Work::Promote { .. } => Operation::Promote,
        Work::Demote { .. } => Operation::Demote,
        Work::MigrateTo { .. } => Operation::MigrateTo,
        Work::MigrateFrom { .. } => Operation::MigrateFrom,
        Work::Fence { .. } => Operation::Fence,
        Work::Unfence { .. } => Operation::Unfence,
        _ => return None,
    })
}

/// What a failure says about its instance. None if the instance stays as it was.
pub(super) fn state_after(work: &Work, end: End) -> Option<Outcome> {
    match (work, end) {
        (Work::Monitor { .. }, End::Exit(0)) => Some(Outcome::Running),
        (Work::Monitor { .. }, End::Exit(8)) => Some(Outcome::Promoted),
        (Work::Monitor { .. } | Work::Start { .. } | Work::Stop { .. }, End::Exit(7)) => Some(Outcome::Stopped),
        // The agent has refused to begin.
        (Work::Start { .. }, End::Exit(2..=6)) => None,
        (Work::Start { .. } | Work::MigrateFrom { .. }, _) => Some(Outcome::failed("it has not started completely")),
        _ => None,
    }
}
