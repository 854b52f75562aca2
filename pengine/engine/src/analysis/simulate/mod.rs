//! Simulation: changes to the input, and carrying a transition out on a CIB (chapter 12 of docs/behaviour).

mod agent;
mod event;
mod execute;
mod inject;
mod specification;
mod time;
mod worklist;

pub(crate) use event::*;
pub use event::{Refusal, SimulateError, TicketChange};
pub(crate) use execute::{Execution, ExecutionOptions, PlannedTransition, execute, execute_in_waves};
pub use inject::Injections;
pub(crate) use inject::{ORIGIN, inject};
pub use time::{EffectiveTime, TimeSource};
