//! What administrators and the service manager see of the daemon: logs, state, signals, metrics and incidents.

mod durations;
pub mod event_log;
mod incidents;
mod journal;
mod log_queue;
mod logging;
mod masked_log;
mod metrics;
mod notify;
mod reload;
mod signals;
mod test_alert;
mod watchdog;

pub(crate) use durations::Durations;
pub(crate) use incidents::{ChangeFinder, IncidentRecords, IncidentReporter, Recorder};
pub use logging::{LogFormat, LogTarget, Logging};
pub use metrics::Metrics;
pub use notify::Notifier;
pub use reload::Reloader;
pub use signals::{Signal, Signals};
pub(crate) use test_alert::TestAlerts;
pub(crate) use watchdog::watchdog_timeout_s;
pub use watchdog::{Watchdog, WatchdogError};
