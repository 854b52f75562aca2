//! Changes of the cluster: a user collects them, sees the plan, and applies them.

mod apply;
mod commands;
mod configuration;
mod confirmation;
mod pages;
mod preview;
mod removal;
mod staying;

pub(crate) use configuration::changed_lines;
pub(crate) use pages::{collect, offer, routes};
