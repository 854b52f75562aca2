//! Attempts to fence or unfence a node. Each is a list of steps.

use std::collections::VecDeque;

use pengine::fencing::FenceSetup;
use serde::{Deserialize, Serialize};

use super::UNFENCE;

/// One way to fence or unfence a node.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Attempt {
    /// The steps that are left.
    pub(super) steps: VecDeque<Step>,
    pub(super) kind: AttemptKind,
}

/// What it means if a device doesn't serve the target.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum AttemptKind {
    /// The attempt fails.
    Ordinary,
    /// The device is left out. No other attempt can make up for a device that fails (STON-34).
    AllUnfencingDevices { has_acted: bool },
}

/// A step of an attempt. Devices are named by their ids.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Step {
    /// Ask whether the device's agent marks `on` as automatic.
    CheckAutomatic(String),
    /// Check that the device serves the target.
    Check(String),
    /// Wait for the device's delay.
    Delay(String),
    /// Do an action to the target.
    Act(String, String),
    /// Switch on a target that is already fenced.
    SwitchOn(String),
    /// Let the target's own watchdog reset it.
    SelfReset,
}

impl Step {
    pub(super) fn device(&self) -> Option<&str> {
        match self {
            Self::SelfReset => None,
            Self::CheckAutomatic(id) | Self::Check(id) | Self::Delay(id) | Self::Act(id, _) | Self::SwitchOn(id) => Some(id),
        }
    }
}

impl Attempt {
    pub(super) fn of(steps: impl IntoIterator<Item = Step>) -> Self {
        Self { steps: steps.into_iter().collect(), kind: AttemptKind::Ordinary }
    }

    /// Whether the target is fenced once the next step succeeds.
    pub(super) fn fences_with_next_step(&self) -> bool {
        let mut steps = self.steps.iter();
        let acts = match steps.next() {
            Some(Step::Act(_, action)) => action != UNFENCE,
            step => step == Some(&Step::SelfReset),
        };
        acts && steps.all(|step| matches!(step, Step::SwitchOn(_)))
    }
}

/// The attempts to do an action to the target, the best first.
pub(super) fn plan(devices: &FenceSetup, target: &str, action: &str) -> VecDeque<Attempt> {
    let unfencing = (action == UNFENCE).then(|| to_unfence(devices, target));
    let others = devices.ways(target).into_iter().map(|way| with_level(devices, &way, action));
    unfencing.into_iter().chain(others).collect()
}

fn to_unfence(devices: &FenceSetup, target: &str) -> Attempt {
    Attempt { steps: unfencing_steps(devices, target).collect(), kind: AttemptKind::AllUnfencingDevices { has_acted: false } }
}

/// Each device that unfences may have cut the target off.
pub(super) fn unfencing_steps(devices: &FenceSetup, target: &str) -> impl Iterator<Item = Step> {
    devices.candidates(target).flat_map(|id| {
        let ask = (!devices.unfences(id)).then(|| Step::CheckAutomatic(id.to_owned()));
        ask.into_iter().chain([Step::Check(id.to_owned()), Step::Act(id.to_owned(), UNFENCE.to_owned())])
    })
}

/// If several devices reboot a node together, all must switch it off before any switches it on again (STON-24).
fn with_level(devices: &FenceSetup, level: &[String], action: &str) -> Attempt {
    let (watchdogs, real): (Vec<&String>, Vec<&String>) = level.iter().partition(|id| devices.is_watchdog(id));
    let is_split = action == "reboot" && real.len() > 1;
    let mut steps: Vec<Step> = real.iter().map(|&id| Step::Check(id.clone())).collect();
    steps.extend(watchdogs.first().map(|_| Step::SelfReset));
    for &id in &real {
        steps.extend((action != UNFENCE).then(|| Step::Delay(id.clone())));
        steps.push(Step::Act(id.clone(), if is_split { "off" } else { action }.to_owned()));
    }
    // A node that still runs must not get its storage back (STON-25).
    steps.extend(real.into_iter().filter(|id| is_split && !devices.unfences(id)).map(|id| Step::SwitchOn(id.clone())));
    Attempt::of(steps)
}
