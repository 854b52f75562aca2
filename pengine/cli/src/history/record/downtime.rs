//! `pengine history --downtime`: adds up the outages of each service in a period.

use std::collections::BTreeMap;
use std::ops::Range;

use pengine::outcome::downtime_text;
use serde::Serialize;

use super::FORMAT;
use super::events::{Event, Outage};
use super::text::seconds;
use crate::live::palette::Palette;
use crate::live::table::{plain, table};
use crate::time;

#[derive(Debug, Serialize)]
pub(super) struct Downtime {
    format: u32,
    since: i64,
    until: i64,
    /// The record covers all of the period that was asked for.
    is_complete: bool,
    pub services: Vec<ServiceDowntime>,
}

#[derive(Debug, Default, PartialEq, Eq, Serialize)]
pub(super) struct ServiceDowntime {
    pub service: String,
    pub outages: usize,
    pub after_failures_ms: u64,
    pub other_ms: u64,
    /// The beginning or the end of an outage is unknown.
    pub is_lower_bound: bool,
    /// An outage is not over yet.
    pub is_down: bool,
    /// Two partitions may have recorded the same outage, so no time before this one counts again.
    #[serde(skip)]
    counted_until_ms: i64,
}

impl Downtime {
    pub(super) fn of(events: &[Event<'_>], period: Range<i64>, resource: Option<&str>, is_complete: bool) -> Self {
        let mut services: BTreeMap<&str, ServiceDowntime> = BTreeMap::new();
        for outage in events.iter().flat_map(|event| &event.outages) {
            if resource.is_none_or(|resource| outage.is_of(resource)) {
                services.entry(&outage.recorded.service).or_default().add(outage, &period);
            }
        }
        let services = services.into_values().filter(|service| service.outages > 0).collect();
        Self { format: FORMAT, since: period.start, until: period.end, is_complete, services }
    }

    pub(super) fn to_text(&self) -> String {
        let period = format!("from {} to {}", time::text(self.since), time::text(self.until));
        if self.services.is_empty() {
            return format!("No outage is recorded {period}.\n");
        }
        let rows: Vec<_> = self.services.iter().map(|service| service.row().map(plain)).collect();
        format!(
            "Downtime {period}:\n\n{}\nEach outage counts from the moment when the cluster noticed it, so clients may have seen a longer one.\n",
            table(Palette::of_process(), ["SERVICE", "OUTAGES", "AFTER FAILURES", "OTHER", "TOTAL"], &rows)
        )
    }
}

impl ServiceDowntime {
    /// Adds the part of an outage that lies in the period. The oldest must come first.
    fn add(&mut self, outage: &Outage<'_>, period: &Range<i64>) {
        let [began, start, end] = [outage.began, period.start, period.end].map(|time| time.saturating_mul(1000));
        let ended =
            if outage.is_open() { i64::MAX } else { began.saturating_add_unsigned(outage.recorded.length_ms.unwrap_or(0)) };
        if began > end || ended < start {
            return;
        }
        let (from, to) = (began.max(start).max(self.counted_until_ms), ended.min(end));
        let sum = if outage.is_after_failure { &mut self.after_failures_ms } else { &mut self.other_ms };
        *sum += u64::try_from(to - from).unwrap_or(0);
        self.service.clone_from(&outage.recorded.service);
        self.outages += 1;
        self.counted_until_ms = self.counted_until_ms.max(to);
        self.is_lower_bound |= outage.recorded.began_earlier || !outage.is_open() && outage.recorded.length_ms.is_none();
        self.is_down |= outage.is_open();
    }

    fn row(&self) -> [String; 5] {
        let [failures, other, total] =
            [self.after_failures_ms, self.other_ms, self.after_failures_ms + self.other_ms].map(length_text);
        let bound = if self.is_lower_bound { "at least " } else { "" };
        let total = format!("{bound}{total}{}", if self.is_down { ", and still down" } else { "" });
        [self.service.clone(), self.outages.to_string(), failures, other, total]
    }
}

fn length_text(milliseconds: u64) -> String {
    downtime_text(seconds(milliseconds).max(u64::from(milliseconds > 0)))
}
