//! Finds a command that ends a finding of an audit.

use super::services::{Services, leaves, service_of};
use super::stability::{End, run_until_stable};
use super::{Audit, Cause, Scenario};
use crate::analysis::explain::{Change, Measure, Tool};
use crate::analysis::search::{Solution, Wish, remedies};
use crate::cib::Cib;
use crate::schedule::{Configuration, Snapshot};

/// A change with which a resource runs, or survives a failure.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct AuditRemedy {
    pub solution: Solution,
    pub tool: Tool,
    pub service: String,
    /// The failure. None if the service is down even without one.
    pub scenario: Option<Scenario>,
}

impl Audit {
    /// The best remedy for the first service that the causes explain. `cib` is the state in which some services are missing.
    pub(super) fn remedy(
        &self,
        cib: &Cib,
        missing: &[&String],
        causes: &[Cause],
        after: Option<&Scenario>,
    ) -> Option<AuditRemedy> {
        let chains = causes.iter().find_map(|cause| if let Cause::Decision(chains) = cause { Some(chains) } else { None })?;
        let service = *missing.iter().min_by_key(|service| self.services.is_fence_device(service))?;
        let run = Snapshot::read(cib, &self.settings).run;
        let leaf = leaves(&run.cluster).find(|&leaf| service_of(&run.cluster, leaf) == service)?;
        let wish = if Services::in_cluster(&run.cluster).nodes(service).is_empty() { Wish::Running } else { Wish::Promoted };
        let lasts = |solution: &Solution| after.is_none_or(|scenario| self.survives_with(&solution.measure, service, scenario));
        let solution =
            remedies(&run, leaf, &wish, chains).into_iter().find(|solution| solution.danger.is_none() && lasts(solution))?;
        Some(AuditRemedy { solution, tool: Tool::of(&self.cib), service: service.clone(), scenario: after.cloned() })
    }

    /// The search looks at the end of a scenario, where taking back the failure helps, too. So its measure is tried beforehand.
    fn survives_with(&self, measure: &Measure, service: &str, scenario: &Scenario) -> bool {
        let takes_back = |step: &Measure| matches!(step, Measure::Change { change: Change::Online { node } | Change::LeaveStandby { node } | Change::Cleanup { node, .. } } if scenario.concerns(node));
        if measure.steps().iter().any(takes_back) {
            return false;
        }
        let (settings, mut cib) = (&self.settings, measure.carry_out(&self.cib, &self.settings));
        let configuration = Configuration::read(&cib, settings);
        let Ok((_, before)) = run_until_stable(&mut cib, settings, &configuration, &self.environment, &[]);
        let cluster = Snapshot::read(&cib, settings).run.cluster;
        let Ok(failures) = self.faults.apply(scenario, &mut cib, &cluster, settings.now) else { return false };
        let Ok((stable, after)) = run_until_stable(&mut cib, settings, &configuration, &self.environment, &failures);
        let keeps = |now: &Services, name: &str| {
            !now.nodes(name).is_empty() && (self.services.primaries(name).is_empty() || !now.primaries(name).is_empty())
        };
        stable.end == End::Settled && keeps(&after, service) && self.services.running().all(|name| keeps(&before, name))
    }
}
