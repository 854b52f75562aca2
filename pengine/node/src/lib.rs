//! One node of a cluster as a state machine, without I/O. This crate is internal to `pengine`, and its API may change in any release.
//!
//! # How to run a node
//!
//! 1. Read what earlier daemons have left into a [`Stored`], and call [`Node::new`].
//! 2. Pass each [`Input`] to [`Node::handle`]. A node of a cluster needs [`Input::CorosyncChanged`] and a view to begin, and a
//!    standalone one [`Input::MembershipChanged`].
//! 3. Carry out the outputs in their order, and all of them before the next input. The node's safety depends on that order; see
//!    [`Output`].
//! 4. Pass [`Input::Tick`] when [`Node::deadline`] has come, but only after the inputs that are already waiting. Otherwise a slow
//!    daemon would take the others for silent.
//! 5. After [`Output::Exit`] or [`Output::Abort`], pass nothing more.
#![forbid(unsafe_code)]

pub mod cluster;
pub mod digest;
pub mod disk_watch;
mod interface;
pub mod lineage;
mod message;
pub mod recovery;
mod shutdown_timeout;
mod standalone;
pub mod stored;
pub mod term;
pub mod wire;

use std::time::Duration;

use cluster::ClusterNode;
pub use interface::{Input, Mode, Output, Reliability, SbdDisks, Settings};
use pengine::CibError;
use pengine_controller::core::{Banishment, Core, Now};
use pengine_controller::worker::{Service, Unavailable};
pub use standalone::StandaloneNode;
pub use stored::Stored;
use term::Term;

/// The state machine of a node.
#[derive(Debug, Clone)]
pub enum Node {
    /// It is alone, and needs no corosync.
    Standalone(Box<StandaloneNode>),
    /// It is a member of a cluster.
    Clustered(Box<ClusterNode>),
}

impl Node {
    /// Creates a node that continues with what is stored.
    ///
    /// # Errors
    ///
    /// The configuration or the memo can't be parsed again. This doesn't happen with ones that were parsed before.
    pub fn new(settings: Settings, stored: Stored<'_>, now: Now) -> Result<Self, CibError> {
        Ok(match settings.mode {
            Mode::Standalone { .. } => Self::Standalone(Box::new(StandaloneNode::new(&settings, stored, now)?)),
            Mode::Cluster { id } => Self::Clustered(Box::new(ClusterNode::new(&settings, id, stored, now)?)),
        })
    }

    /// Handles an input. The outputs must be carried out in their order.
    pub fn handle(&mut self, now: Now, input: Input) -> Vec<Output> {
        match self {
            Self::Standalone(node) => node.handle(now, input),
            Self::Clustered(node) => node.handle(now, input),
        }
    }

    /// When the next [`Input::Tick`] is needed, on the clock of [`Now::monotonic_ms`]. Any input or health check may change it.
    #[must_use]
    pub fn deadline(&self) -> Option<u64> {
        match self {
            Self::Standalone(node) => node.deadline(),
            Self::Clustered(node) => node.deadline(),
        }
    }

    /// Whether other nodes can rely on this one.
    #[must_use]
    pub fn reliability(&self, now: Now) -> Reliability {
        match self {
            Self::Standalone(node) => node.reliability(),
            Self::Clustered(node) => node.reliability(now),
        }
    }

    /// For how long sbd may keep the machine running, if nothing else happens.
    #[must_use]
    pub fn fitness_for_sbd(&self, now: Now) -> Duration {
        self.clustered().map_or(Duration::MAX, |node| node.fitness_for_sbd(now))
    }

    /// Why the daemon must not be started again after its end, if it must not.
    #[must_use]
    pub fn banishment(&self) -> Option<Banishment> {
        match self {
            Self::Standalone(node) => node.banishment(),
            Self::Clustered(node) => node.banishment(),
        }
    }

    /// Answers a load balancer's health check. A node of a cluster renews its lease only while it is being asked, so it notes the question.
    ///
    /// # Errors
    ///
    /// Clients must not be sent to this node.
    pub fn serves(&mut self, service: &Service, now: Now) -> Result<(), Unavailable> {
        match self {
            Self::Standalone(node) => node.serves(service, now),
            Self::Clustered(node) => node.serves(service, now),
        }
    }

    /// The core, if this node is the coordinator.
    #[must_use]
    pub fn coordinating_core(&self) -> Option<&Core> {
        match self {
            Self::Standalone(node) => Some(node.core()),
            Self::Clustered(node) => node.coordinating_core(),
        }
    }

    /// The present term. None for a standalone node, and while the nodes are agreeing on one.
    #[must_use]
    pub fn term(&self) -> Option<Term> {
        self.clustered()?.term()
    }

    /// The same node, if it is a member of a cluster.
    #[must_use]
    pub fn clustered(&self) -> Option<&ClusterNode> {
        match self {
            Self::Standalone(_) => None,
            Self::Clustered(node) => Some(node),
        }
    }
}
