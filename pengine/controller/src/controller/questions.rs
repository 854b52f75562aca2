//! Asks why the cluster is as it is, and what it would survive.

use pengine::audit::{Verdict, audit};
use pengine::explain::{Diagnosis, diagnose_with};

use super::{Controller, Error};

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
        diagnose_with(core.planner(), self.cib(), &core.engine_settings(), resource, None).map_err(Error::refused)
    }

    /// Tries each single failure on a copy of the cluster, and says whether the services survive it.
    #[must_use]
    pub fn audit(&self) -> Verdict {
        audit(self.cib(), &self.state.core.engine_settings())
    }
}
