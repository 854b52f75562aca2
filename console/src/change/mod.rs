//! Changes of the cluster: a user collects them, sees the plan, and applies them.

mod apply;
mod basket;
mod configuration;
mod pages;
mod preview;
mod removal;
mod staying;
mod wish;

pub(crate) use basket::{Basket, Draft, Edited};
pub(crate) use pages::{PATH, collect, routes};
pub(crate) use wish::{Action, Wish, button, suggestion};
