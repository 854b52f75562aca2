//! Tries small changes of a configuration, each with a plan for only the resources that it concerns.

use super::partial::ComponentSet;
use super::{Baseline, Configuration, Excerpt, Missing, Planner, Schedule, TRIES};
use crate::cib::Cib;
use crate::model::Settings;
use crate::plan::known_histories::has_rules;

/// What is known about a cluster, for plans that leave it as it is.
#[derive(Debug)]
pub(crate) struct Trials<'c> {
    cib: &'c Cib,
    settings: &'c Settings,
    baseline: Baseline,
    /// The components that have changed since the baseline was made.
    outdated: ComponentSet,
}

impl<'c> Trials<'c> {
    /// Uses what a planner knows about the CIB, or else plans for it once. None if the cluster can't be divided.
    pub(crate) fn of(cib: &'c Cib, settings: &'c Settings, planner: &Planner) -> Option<Self> {
        if settings.keep_scores || settings.keep_utilization || has_rules(cib) {
            return None;
        }
        let fresh = || Some((Configuration::read(cib, settings).remember_plan(cib, settings)?, ComponentSet::new()));
        let (baseline, outdated) = planner.baseline_for(cib, settings).or_else(fresh)?;
        Some(Self { cib, settings, baseline, outdated })
    }

    /// Plans with an edit that concerns only these resources, and connects none. None if that takes a plan for all.
    pub(crate) fn plan<T>(
        &self,
        resources: &[&str],
        edit: impl Fn(&mut Cib),
        read: impl FnOnce(&Schedule<'_>) -> Option<T>,
    ) -> Option<T> {
        let mut components = self.outdated.clone();
        for resource in resources {
            components.extend(self.baseline.concerned_by(resource)?);
        }
        for _ in 0..TRIES {
            let Excerpt { mut cib, surroundings } = self.baseline.excerpt(self.cib, &components)?;
            edit(&mut cib);
            let mut schedule = surroundings.read(&cib, self.settings).schedule();
            match self.baseline.check(&surroundings, &mut schedule) {
                Ok(_) => return read(&schedule),
                Err(Missing::Components(more)) => components.extend(more),
                Err(Missing::All) => break,
            }
        }
        None
    }
}
