//! The paths of the release 0dc477e that have other names today. Nothing in the daemon uses them.
//!
//! A module that still exists takes its former names from here with a glob import. An alias restores a path, but not the former
//! names of fields, variants and methods. The compiler can warn only of the modules and the type aliases.
#![allow(missing_docs)]

pub(crate) mod cli {
    #[deprecated(note = "use `pengined::cli::ProcessContext`")]
    pub type Surroundings = crate::cli::ProcessContext;
}

pub(crate) mod cluster {
    #[deprecated(note = "use `pengined::cluster::TermStart`")]
    pub type Base = crate::cluster::TermStart;
    #[deprecated(note = "use `pengined::cluster::ClusterNode`")]
    pub type Member = crate::cluster::ClusterNode;
}

pub(crate) mod core {
    #[deprecated(note = "use `pengined::core::AgentMetadata`")]
    pub type AgentFacts = crate::core::AgentMetadata;
    #[deprecated(note = "use `pengined::core::CoreEffect`")]
    pub type Effect = crate::core::CoreEffect;
    #[deprecated(note = "use `pengined::core::CoreEvent`")]
    pub type Event = crate::core::CoreEvent;
    #[deprecated(note = "use `pengined::core::WorkerReport`")]
    pub type Finding = crate::core::WorkerReport;
    #[deprecated(note = "use `pengined::core::ResumeState`")]
    pub type Heritage = crate::core::ResumeState;
    #[deprecated(note = "use `pengined::core::Command`")]
    pub type Order = crate::core::Command;
    #[deprecated(note = "use `pengined::core::RecordedResult`")]
    pub type Recorded = crate::core::RecordedResult;
    #[deprecated(note = "use `pengined::core::ReportSource`")]
    pub type Source = crate::core::ReportSource;
}

pub(crate) mod disk {
    pub use crate::digest::sha256;
}

#[deprecated(note = "use `pengined::event_loop`")]
pub mod drive {
    pub use crate::event_loop::{Clock, EffectHandler as Hands, EventLoop as Drive, Exit as Ended};
}

pub(crate) mod inbox {
    #[deprecated(note = "use `pengined::inbox::InboxReceiver`")]
    pub type Outlet = crate::inbox::InboxReceiver;
}

#[deprecated(note = "use `pengined::startup`")]
pub mod life {
    pub use crate::startup::run;
}

pub(crate) mod membership {
    pub use crate::membership::MembershipSource as Source;
}

pub(crate) mod node {
    #[deprecated(note = "use `pengined::standalone::StandaloneNode`")]
    pub type Alone = crate::standalone::StandaloneNode;
    #[deprecated(note = "use `pengined::node::NodeEffect`")]
    pub type Effect = crate::node::NodeEffect;
    #[deprecated(note = "use `pengined::node::NodeEvent`")]
    pub type Event = crate::node::NodeEvent;
}

#[deprecated(note = "use `pengined::observability`")]
pub mod operation {
    pub use crate::observability::{
        LogFormat, LogTarget, Logging, Metrics, Notifier, Reloader, Signal, Signals, event_log as narration,
    };
}

pub(crate) mod tools {
    #[deprecated(note = "use `pengined::tools::ToolOutput`")]
    pub type Outcome = crate::tools::ToolOutput;
}

pub(crate) mod worker {
    #[deprecated(note = "use `pengined::worker::WorkerEffect`")]
    pub type Deed = crate::worker::WorkerEffect;
}
