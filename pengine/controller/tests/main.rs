//! Tests of the controller and of typed configurations. They use only the public API.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic)]

mod builder;
mod changes;
mod cold_starts;
mod costs;
mod drains;
mod failed_probes;
mod fleet;
mod followers;
mod held_stops;
mod jobs;
mod lives;
mod loops;
mod members;
mod remotes;
mod same_as_xml;
mod saved;
mod situations;
mod texts;
mod time_zones;
mod values;
mod verdicts;
mod why_not;
mod yard;
