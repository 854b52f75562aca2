//! What comes of the services: which of them a plan leaves without a node.

use std::collections::BTreeSet;

use pengine::report::document::{ClusterStatus, Role, SimulationReport};
use pengine_control::{Forecast, StepKind};

use crate::links::service_id;

/// The services that go down.
#[derive(Debug, Default)]
pub(super) struct Losses {
    /// They run now, should run afterwards, and won't.
    pub(super) lost: BTreeSet<String>,
    /// They have a primary now, and run without one afterwards.
    pub(super) demoted: BTreeSet<String>,
    /// They are down before the cluster acts, because their nodes have failed, have left or are fenced.
    pub(super) fallen: BTreeSet<String>,
}

impl Losses {
    /// Compares the states before and after a plan. `gone` are the nodes that fail or leave in between.
    pub(super) fn of(report: &SimulationReport, gone: &[String], fenced: &BTreeSet<String>) -> Self {
        let (Some(before), Some(after)) = (&report.current_status, &report.revised_status) else { return Self::default() };
        let gone: Vec<String> = gone.iter().chain(fenced).cloned().collect();
        let (begun, spared, ended) = (running(before, &[]), running(before, &gone), running(after, &[]));
        let wanted = after.primitives().into_iter().filter(|primitive| !primitive.disabled && !primitive.orphaned);
        let is_lost = |name: &&str| begun.contains(name) && !ended.contains(name);
        let still_runs = |service: &&str| ended.iter().any(|name| service_id(name) == *service);
        Self {
            lost: wanted.map(|primitive| primitive.name.as_str()).filter(is_lost).map(str::to_owned).collect(),
            demoted: (&promoted(before) - &promoted(after)).into_iter().filter(still_runs).map(str::to_owned).collect(),
            fallen: begun.difference(&spared).map(|name| (*name).to_owned()).collect(),
        }
    }

    /// A service is not lost or without a primary if a later transition starts or promotes it.
    pub(super) fn correct_by(&mut self, forecast: &Forecast) {
        let with = |kinds: &[StepKind]| -> BTreeSet<&str> {
            forecast
                .summary
                .iter()
                .filter(|step| kinds.contains(&step.action))
                .filter_map(|step| step.resource.as_deref())
                .collect()
        };
        let (started, promoted) = (with(&[StepKind::Start, StepKind::Move, StepKind::Restart]), with(&[StepKind::Promote]));
        self.lost.retain(|name| !started.contains(service_id(name)));
        self.demoted.retain(|service| !promoted.contains(service.as_str()));
    }
}

/// The names of the services that are active on a node that is online and not among these.
fn running<'s>(status: &'s ClusterStatus, gone: &[String]) -> BTreeSet<&'s str> {
    let primitives = status.primitives().into_iter();
    let running = primitives.filter(|primitive| primitive.nodes.iter().any(|at| at.online && !gone.contains(&at.name)));
    running.map(|primitive| primitive.name.as_str()).collect()
}

fn promoted(status: &ClusterStatus) -> BTreeSet<&str> {
    let primaries = status.primitives().into_iter().filter(|primitive| primitive.role == Role::Promoted);
    primaries.map(|primitive| service_id(&primitive.name)).collect()
}
