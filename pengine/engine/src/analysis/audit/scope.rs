//! Reads and plans either a whole cluster or an excerpt of it.

use std::convert::Infallible;

use crate::cib::Cib;
use crate::model::Settings;
use crate::schedule::{Baseline, Configuration, Missing, Schedule, Snapshot, Surroundings};

/// The resources that a scenario is tried with.
pub(super) trait Scope {
    /// Says that a plan concerns other resources, too.
    type Exceeded;

    /// The configuration of the whole cluster.
    fn configuration(&self) -> &Configuration;
    fn read<'c>(&'c self, cib: &'c Cib, settings: &'c Settings) -> Snapshot<'c>;
    fn check(&self, schedule: &mut Schedule<'_>) -> Result<(), Self::Exceeded>;
    /// Succeeds if it has all resources.
    fn require_all(&self) -> Result<(), Self::Exceeded>;
}

impl Scope for Configuration {
    type Exceeded = Infallible;

    fn configuration(&self) -> &Configuration {
        self
    }

    fn read<'c>(&'c self, cib: &'c Cib, settings: &'c Settings) -> Snapshot<'c> {
        Snapshot::read_state(cib, settings, self)
    }

    fn check(&self, _: &mut Schedule<'_>) -> Result<(), Infallible> {
        Ok(())
    }

    fn require_all(&self) -> Result<(), Infallible> {
        Ok(())
    }
}

/// The resources of an excerpt.
pub(super) struct ExcerptScope<'a> {
    pub configuration: &'a Configuration,
    pub baseline: &'a Baseline,
    pub surroundings: Surroundings,
}

impl Scope for ExcerptScope<'_> {
    type Exceeded = Missing;

    fn configuration(&self) -> &Configuration {
        self.configuration
    }

    fn read<'c>(&'c self, cib: &'c Cib, settings: &'c Settings) -> Snapshot<'c> {
        self.surroundings.read(cib, settings)
    }

    fn check(&self, schedule: &mut Schedule<'_>) -> Result<(), Missing> {
        self.baseline.check(&self.surroundings, schedule).map(drop)
    }

    fn require_all(&self) -> Result<(), Missing> {
        Err(Missing::All)
    }
}
