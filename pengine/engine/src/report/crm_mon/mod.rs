//! The command `crm_mon`: its options, and the output for them. The crate `pengine_monitor` runs it.

mod options;
mod sections;

pub use options::CrmMon;
