//! For how long a step of a plan takes a resource away.

use std::fmt;

use pengine::interruption::{Interruption, InterruptionKind};
use pengine::outcome::EffectKind;

use super::Plan;
use crate::links::service_id;

/// Longer times are given in minutes.
const MOST_SECONDS: u64 = 120;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Downtime {
    /// The step takes nothing away.
    None,
    /// One instance of a clone ends.
    OthersRemain,
    Estimated(Estimate),
    /// The cluster has no record of how long the actions take, or the time depends on more than these.
    Unknown,
    /// The resource has gone down with its node.
    UntilDone,
    UntilRemoved,
    StaysDown,
    StaysDemoted,
}

/// What the last runs of the same actions took.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Estimate {
    ms: u64,
    /// Some of the actions were never measured.
    is_lower_limit: bool,
}

impl Downtime {
    /// The downtime of an interruption that ends. A lower limit of less than a second says nothing.
    fn until_end_of(interruption: &Interruption) -> Self {
        match interruption.duration_ms {
            Some(ms) if interruption.is_complete || ms >= 1000 => {
                Self::Estimated(Estimate { ms, is_lower_limit: !interruption.is_complete })
            }
            _ => Self::Unknown,
        }
    }

    /// The downtime of an instance that stops and starts again.
    pub(super) fn of_return(plan: &Plan, instance: &str) -> Self {
        match plan.interruptions.iter().find(|found| found.resource == instance) {
            _ if plan.returning.contains(instance) => Self::UntilRemoved,
            _ if plan.has_fallen(instance) => Self::UntilDone,
            Some(interruption) => Self::until_end_of(interruption),
            None => Self::Unknown,
        }
    }

    /// The downtime of an instance that stops for good.
    pub(super) fn of_stop(plan: &Plan, instance: &str) -> Self {
        // The scheduler also counts the instances on nodes that are lost and not fenced.
        let is_down = plan
            .outcome
            .resources(|kind| matches!(kind, EffectKind::Down | EffectKind::MaybeDown))
            .contains(service_id(instance));
        if !is_down && plan.goes_on_elsewhere(instance) { Self::OthersRemain } else { Self::StaysDown }
    }

    /// For how long a resource has no primary, if that moves away from a node.
    pub(super) fn of_switch(plan: &Plan, resource: &str, from: &str) -> Self {
        let is_demotion =
            |found: &&Interruption| found.kind == InterruptionKind::Demoted && service_id(&found.resource) == resource;
        if plan.is_lost(from) {
            return Self::UntilDone;
        }
        plan.interruptions.iter().find(is_demotion).map_or(Self::Unknown, Self::until_end_of)
    }

    pub(super) fn is_harmless(self) -> bool {
        matches!(self, Self::None | Self::OthersRemain)
    }

    /// Whether it ends, and nobody knows when.
    pub(super) fn is_unknown(self) -> bool {
        matches!(self, Self::Unknown | Self::UntilDone | Self::UntilRemoved)
    }
}

impl fmt::Display for Downtime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Estimated(estimate) => return estimate.fmt(f),
            Self::None => "none",
            Self::OthersRemain => "other instances keep running",
            Self::Unknown => "unknown",
            Self::UntilDone => "until the failover is done",
            Self::UntilRemoved => "until the removal is done",
            Self::StaysDown => "stays stopped",
            Self::StaysDemoted => "stays unpromoted",
        })
    }
}

impl fmt::Display for Estimate {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (unit_ms, unit) = if self.ms <= MOST_SECONDS * 1000 { (1000, "s") } else { (60_000, "min") };
        match self.ms {
            ms if self.is_lower_limit => write!(f, "at least {} {unit}", ms / unit_ms),
            0..1000 => f.write_str("less than 1 s"),
            ms => write!(f, "about {} {unit}", ms.saturating_add(unit_ms / 2) / unit_ms),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lower_limit_is_never_rounded_up() {
        let text = |(ms, is_lower_limit)| Estimate { ms, is_lower_limit }.to_string();
        assert_eq!(
            [(400, false), (2600, false), (2600, true), (200_000, false)].map(text),
            ["less than 1 s", "about 3 s", "at least 2 s", "about 3 min"]
        );
    }
}
