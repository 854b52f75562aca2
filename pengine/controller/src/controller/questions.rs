//! Asks why the cluster is as it is, and what it would survive.

use pengine::audit::{Shortage, Verdict, audit};
use pengine::explain::{Diagnosis, Tool, diagnose_with};
use pengine::{Cib, uncounted};

use super::{Controller, Error, Loss};

impl Controller {
    /// Explains why a resource runs where it does, or why it doesn't run. [`Diagnosis::to_text`] has it in sentences.
    /// [`Change::of_measure`](super::Change::of_measure) turns its remedies into changes.
    ///
    /// # Errors
    ///
    /// There is no such resource.
    pub fn explain(&self, resource: &str) -> Result<Diagnosis, Error> {
        self.state.check_resource(resource)?;
        let core = &self.state.core;
        let diagnose = |cib: &Cib| -> Result<Diagnosis, Error> {
            let mut diagnosis =
                diagnose_with(core.planner(), cib, &core.engine_settings(), resource, None).map_err(Error::refused)?;
            diagnosis.tool = Tool::Library;
            Ok(diagnosis)
        };
        // Advice for a resource that lacks room needs the real capacities, and the resources that could make way.
        let triage = core.overview().triage(&[resource]).filter(|triage| triage.named_are_settled);
        let of_part = triage.map(|triage| diagnose(&triage.doubtful)).transpose()?;
        let is_complete = |found: &Diagnosis| {
            !found.explanation.active_on.is_empty() && found.explanation.change.is_some() && found.hints.is_empty()
        };
        let Some(diagnosis) = of_part.filter(is_complete) else { return diagnose(self.cib()) };
        debug_assert_eq!(diagnosis.planned, uncounted(|| diagnose(self.cib()))?.planned);
        Ok(diagnosis)
    }

    /// Tries the loss of each host or domain, and lists those that would leave something down. It is much cheaper than an audit.
    ///
    /// # Errors
    ///
    /// No node has the attribute of the domains.
    pub fn shortages(&self, loss: Loss<'_>) -> Result<Vec<Shortage>, Error> {
        let admission = loss.admission();
        self.state.check_attribute_is_known(&admission)?;
        Ok(admission.shortages(self.cib(), &self.state.core.engine_settings()))
    }

    /// Tries each single failure on a copy of the cluster, and says whether the services survive it.
    #[must_use]
    pub fn audit(&self) -> Verdict {
        audit(self.cib(), &self.state.core.engine_settings()).without_commands()
    }
}
