//! The transition graph: which actions have to run, and in what order (chapter 11 of docs/behaviour).

mod action;
mod attributes;
pub(crate) use attributes::clone_meta;
mod chunks;
mod dot;
mod element;
mod executable_action;
mod graph;
mod header;
mod order;
mod probe_text;
mod repeated_names;
#[cfg(feature = "serde")]
mod serialize;
mod work;
mod xml;

pub use action::Action;
pub use dot::DotOptions;
pub(crate) use dot::{dot, write_dot};
pub(crate) use element::{key_text, resource_element, shown_key};
pub(crate) use executable_action::{ActionWork, AgentCall, ExecutableAction};
pub use graph::{Details, ElementKind, GraphAction, Synapse, Transition};
pub use work::Work;
pub(crate) use xml::{graph, write_graph};
