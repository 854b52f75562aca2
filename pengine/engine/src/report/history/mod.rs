//! What a cluster did and why, from the inputs that its scheduler saved.
//!
//! A [`Moment`] holds what one input says. A [`Timeline`] links the moments, and tells of each [`Decision`] what was planned, what became
//! of that, and why. What became of it is in the action log of `pengined`. Without one, it is inferred from later inputs.

mod cause;
mod decision;
mod details;
mod entry;
mod facts;
mod incident;
mod inquiry;
mod log;
mod logged_outcome;
mod marks;
mod moment;
mod outcome;
mod past;
mod reason;
mod records;
mod request;
mod state;
mod steps;
mod text;
mod timeline;
mod trial;

pub use cause::{Author, Cause, NodeChange, causes};
pub use decision::{Decision, Decisions, Selection};
pub use details::{DecisionDetails, TransitionDetails};
pub use entry::{History, HistoryEntry};
pub use incident::{Incident, PAUSE_S};
pub use log::{
    ActionLog, Actions, Availability, Clues, Ending, Gap, LogEntry, LogEvent, LoggedFencing, LoggedOperation, Passage,
    ServiceOutage,
};
pub use moment::{Moment, PlannedChange};
pub use past::{Departure, DownLink, LogLine, PastChange, PastFencing, Reset};
pub use request::Requested;
pub use timeline::Timeline;
