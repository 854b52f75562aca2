//! The words for a plan that takes one node after the other out of service.

use std::fmt;

use crate::analysis::audit::roll::{Lack, LackKind, Obstacle, Turn};
use crate::analysis::interruption::{Interruption, InterruptionKind};

impl fmt::Display for Lack {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let service = &self.service;
        match self.kind {
            LackKind::Departure => write!(out, "{service} is still active on the node"),
            LackKind::Place => write!(out, "{service} is not running"),
            LackKind::Primary => write!(out, "{service} has no primary"),
            LackKind::Instance => write!(out, "{service} has fewer instances than before"),
            LackKind::Candidate => write!(out, "a replica of {service} can't be promoted yet"),
        }
    }
}

impl Turn {
    /// A sentence for each obstacle.
    pub fn obstacle_texts(&self) -> impl Iterator<Item = String> {
        let node = &self.node;
        self.obstacles.iter().map(move |obstacle| match obstacle {
            Obstacle::Meanwhile(Lack { service, kind: LackKind::Departure }) => {
                format!("{service} would stay on {node}, because it is unmanaged, in maintenance or blocked")
            }
            Obstacle::Meanwhile(Lack { service, kind: LackKind::Primary }) => {
                format!("{service} would have no primary while {node} is away")
            }
            Obstacle::Meanwhile(Lack { service, .. }) => format!("{service} has nowhere else to run while {node} is away"),
            Obstacle::Afterwards(Lack { service, kind: LackKind::Primary }) => {
                format!("{service} would have no primary when {node} is back")
            }
            Obstacle::Afterwards(Lack { service, .. }) => {
                format!("{service} would not start again by itself when {node} is back")
            }
            Obstacle::Unrest => format!("the cluster would not come to rest after a standby of {node}"),
        })
    }

    /// A line for each service that users would miss.
    pub fn effect_texts(&self) -> impl Iterator<Item = String> {
        let interruptions = self.interruptions.iter().enumerate().map(|(place, interruption)| {
            let Interruption { resource, kind, .. } = interruption;
            let what = if *kind == InterruptionKind::Demoted { "switches its primary" } else { "restarts" };
            let is_second = self.interruptions.iter().take(place).any(|earlier| earlier.resource == *resource);
            let what = if is_second { format!("{what} again when {} is back", self.node) } else { what.to_owned() };
            format!(
                "{resource} {what}: {}",
                interruption.to_text().as_deref().unwrap_or("the downtime has not been measured yet")
            )
        });
        let node = &self.node;
        interruptions
            .chain(self.accepted_losses.iter().map(move |service| format!("{service} is unavailable until {node} is back")))
    }
}
