//! Changes of the cluster: a user collects them, sees the plan, and applies them.

mod apply;
mod configuration;
mod pages;
mod preview;
mod removal;
mod staying;

pub(crate) use pages::{collect, routes};
