//! The yard: the hosts and the services of an orchestrator that embeds the controller.

pub mod hosts;
pub mod services;
