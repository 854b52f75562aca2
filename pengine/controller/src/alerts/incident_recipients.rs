//! The recipients that are told about incidents instead of single events.

use std::collections::BTreeMap;

use pengine::Cib;
use pengine::cib::parse_interval_ms;

use super::Alert;
use super::agents::AlertAgent;
use super::event::VERSION;

/// The `incident-delay` if none is configured, in milliseconds.
const DELAY_MS: u32 = 10_000;

/// A recipient of an alert with the meta-attribute `incidents`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct IncidentRecipient {
    /// Its id, or that of an alert without recipients.
    pub id: String,
    /// For how many seconds the troubles of an incident are collected, and how long all must be well before it is over.
    pub delay_s: u32,
    /// The call of the agent, still without the variables of an incident.
    pub call: Alert,
}

impl IncidentRecipient {
    /// All of a configuration. `now` is in seconds since the epoch.
    #[must_use]
    pub fn all(cib: &Cib, now: i64) -> Vec<Self> {
        let told = [("CRM_alert_version", VERSION), ("CRM_alert_kind", "incident")];
        let told = BTreeMap::from(told.map(|(name, value)| (name.to_owned(), value.to_owned())));
        let agents = AlertAgent::all(cib, now);
        let recipients = agents.iter().flat_map(AlertAgent::recipients).filter(|recipient| recipient.wants_incidents());
        recipients
            .map(|recipient| {
                let delay_ms = recipient.meta.get("incident-delay").and_then(parse_interval_ms).unwrap_or(DELAY_MS);
                Self { id: recipient.id().to_owned(), delay_s: delay_ms.div_ceil(1000), call: recipient.call(&told) }
            })
            .collect()
    }
}
