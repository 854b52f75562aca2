//! The engine of `pengine`: it reads a CIB, decides what the cluster has to do, and explains why.
//!
//! It reads no clock, no files and no environment variables. Programs use it through the crate `pengine`, which has the manual.
//! This crate is internal. What `pengine` doesn't offer of it may change in any release.
#![forbid(unsafe_code)]

mod actions;
pub mod agent;
mod analysis;
mod base;
pub mod cib;
#[cfg(feature = "configure")]
pub mod config;
#[cfg(feature = "configure")]
pub mod crm_language;
mod model;
mod place;
mod plan;
mod read;
pub mod report;
mod schedule;
pub mod transition;

pub use analysis::blocked::{BlockedChange, Blocker};
pub use analysis::careful::is_of_pengined;
#[cfg(feature = "check")]
pub use analysis::check;
pub use analysis::digests::{Digest, OperationDigests};
pub use analysis::fence_devices::FenceDevice;
pub use analysis::holds::KeptHolds;
pub use analysis::left_alone::{LeftAlone, Objection};
pub use analysis::live_settings::{dissolved_with_live_settings, guards_data, keep_live_settings, removed_elements};
pub use analysis::masking::{Audience, Masks};
pub use analysis::membership::has_no_coordinator;
pub use analysis::rebalancing::Rebalancing;
pub use analysis::resource_settings::ResourceSettings;
pub use analysis::utilization::{Load, Utilization};
#[cfg(feature = "check")]
pub use analysis::{agent_records::AgentRecords, data_guards::guards_of_removed};
pub use analysis::{audit, careful, comparison, explain, fencing, interruption, readiness, record, votes, wanted};
pub use base::limits::{Excess, Limit, Limits};
#[cfg(feature = "count-passes")]
pub use base::passes::Passes;
#[doc(hidden)]
pub use base::passes::uncounted;
pub use base::shell::{pengine_command, shell_word};
#[cfg(feature = "check")]
pub use base::spelling;
pub use base::text_part::TextPart;
pub use cib::{Cib, CibError};
pub use model::{Diagnostic, NodeMembership, NodeState, Problem, Settings, Severity};
pub use petgraph;
pub use read::history::matching::base_name;
pub use schedule::{Placement, Planned, Planner, Schedule, Snapshot, schedule};

/// Simulation: changes a copy of the CIB, schedules it, and carries out the transition on the copy.
pub mod simulate {
    pub use crate::analysis::simulate::{EffectiveTime, Injections, Refusal, SimulateError, TicketChange, TimeSource};
    pub use crate::report::session::{Session, SessionOptions, Shortcuts, simulate, simulate_report, simulate_with};
}

/// The way from what is known of a cluster to what it comes to.
pub mod outcome {
    pub use crate::analysis::audit::loops::Loop;
    pub use crate::analysis::audit::situation::{Prediction, Situation};
    pub use crate::analysis::outcome::{Act, Effect, EffectKind, Groups, MissingVotes, Outcome, Override, State, Step};
    pub use crate::report::outcome::{Tense, downtime_text};
}

/// Plans for taking one node after the other out of service.
pub mod roll {
    pub use crate::analysis::audit::roll::{
        Lack, LackKind, Obstacle, Proof, Request, Survey, TrialMove, Turn, plan, proof, with_trial,
    };
}

/// The search for changes that make a cluster do what somebody expects. The controller has the language of expectations.
pub mod search {
    pub use crate::analysis::search::{
        Act, Aim, Course, Danger, Effort, Events, Expectations, Future, Hold, Miss, Places, ResourceFailure, SideEffect, Step,
    };
    #[cfg(feature = "check")]
    pub use crate::report::explain::why_not::{Judged, Solution, WhyNot};
}

/// What a cluster did and why, from the inputs that its scheduler saved.
#[cfg(feature = "configure")]
pub mod history {
    // The programs of this project share the action log. It is no part of the API.
    pub use crate::report::history::{
        ActionLog, Actions, Availability, Clues, Departure, DownLink, Ending, Gap, Incident, LogEntry, LogEvent, LogLine,
        LoggedFencing, LoggedOperation, PAUSE_S, Passage, PastChange, PastFencing, Reset, ServiceOutage,
    };
    pub use crate::report::history::{
        Author, Cause, Decision, DecisionDetails, Decisions, History, HistoryEntry, Moment, NodeChange, PlannedChange, Requested,
        Selection, Timeline, TransitionDetails, causes,
    };
}
