//! An orchestrator of many tenants' services on simulated hosts, with a judge that sees only these hosts.

mod inventories;
mod judge;
mod life;
mod primaries;
mod replicas;
mod replication;
mod room;
mod slow_starts;
