//! The part of the controller that decides, under its released paths.

pub use crate::former_paths::core::*;
pub use pengine_controller::compat::{CoreEffect, CoreEvent, RequestSource};
pub use pengine_controller::core::{
    Agent, AgentAction, AgentCall, AgentClass, AgentMetadata, AgentParameter, Attributes, Author, Banishment, CallEnd, CallId,
    CallResult, ClusterOption, Command, Core, Digests, Document, Draft, Forget, LocalCopy, Member, Membership, NodeList, Now,
    Operation, Primitives, RELOAD_AGENT, RecordedResult, RecurringKey, ReportSource, RequestId, Requester, ResumeState, Settings,
    StateChange, Step, Tickets, TransitionInput, WATCHDOG_AGENT, Work, WorkerReport, acls_are_enabled, execution_status,
    may_follow, metric, version_of,
};

// The rest may change with each release.
pub(crate) use pengine_controller::core::*;
