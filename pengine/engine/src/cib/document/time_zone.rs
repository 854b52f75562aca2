//! The time zone of a cluster. It is part of the state, so every copy of a document and every saved input is planned in the same way.

use super::Cib;
use crate::cib::{DateTime, ElementRef, TimeZone};

/// The attribute of `status` that has the zone. Pacemaker's schemas allow any attribute there, but not on the root.
pub const TIME_ZONE: &str = "pengine-time-zone";

impl Cib {
    /// Returns the time zone of the cluster, if the document has a valid one. Otherwise rules are evaluated in UTC.
    #[must_use]
    pub fn time_zone(&self) -> Option<TimeZone> {
        self.root().child("status")?.attr(TIME_ZONE)?.parse().ok()
    }

    /// Sets the time zone for rules, and for the times in reports. It is written with the status section.
    pub fn set_time_zone(&mut self, zone: &TimeZone) {
        let status = self.root().child("status").map(ElementRef::element_id);
        let status = status.unwrap_or_else(|| self.tree.add_child(self.root, "status"));
        self.tree.set(status, TIME_ZONE, &zone.to_string());
    }

    /// Returns the zone that applies.
    #[doc(hidden)]
    #[must_use]
    pub fn zone_or_utc(&self) -> TimeZone {
        self.time_zone().unwrap_or_default()
    }

    /// Notes the time that a user asks about. If it has its own offset, a `date_spec` is compared with it as it is written (CIB-65).
    #[doc(hidden)]
    pub fn note_given_time(&mut self, text: Option<&str>) {
        self.given_offset = text.and_then(|text| DateTime::parse(text, 0, &TimeZone::default())?.own_offset());
    }

    /// Makes a document that was derived from another one stand for the same time.
    pub(crate) fn with_given_time_of(self, original: &Self) -> Self {
        Self { given_offset: original.given_offset, ..self }
    }
}
