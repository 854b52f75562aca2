//! Puts a failure back into a history that was dropped and has been probed since.

use super::entry::LAST_ENTRY;
use super::{Entry, HistoryId, StatusSection, last_failure_entry};
use crate::model::Role;

impl StatusSection<'_> {
    /// Puts the entry of a failure before or after the result of a probe, so that the scheduler sees it as it did before. `was_newest`
    /// says that no later operation had ended the failure. Nothing changes if the history has no result.
    #[doc(hidden)]
    pub fn restore_failure(&mut self, history: HistoryId, entry: &[(&str, &str)], was_newest: bool) {
        let element = self.history_element(history);
        let (Some(resource), Some(probe)) = (element.id().map(str::to_owned), Entry::last_in(element)) else { return };
        let found = match probe.reported_role().filter(|_| probe.has_succeeded()) {
            Some(Role::Started) => Some("start"),
            Some(Role::Promoted) => Some("promote"),
            _ => None,
        };
        let (probe, owner) = (probe.element().element_id(), probe.owner().unwrap_or_default().to_owned());
        let id = last_failure_entry(&resource);
        self.remove_entry(history, &id);
        self.write_entry(history, &id, entry.iter().copied());
        self.status_changed();
        let Some(failure) = Entry::last_failure_in(self.history_element(history)) else { return };
        if was_newest && failure.operation() == "stop" {
            // A failed stop is the last result until something settles it. The clearing of a fail count removes the other entry.
            let last = [&resource, LAST_ENTRY].concat();
            self.remove_entry(history, &last);
            return self.write_entry(history, &last, entry.iter().copied());
        }
        // Somebody has started by hand what a monitor had found stopped.
        let is_over = !was_newest || (found.is_some() && failure.reported_role() == Some(Role::Stopped));
        let call = failure.call().saturating_add(if is_over { 1 } else { -1 });
        self.tree.set(probe, "call-id", &call.to_string());
        // A probe that finds an instance running ends no failure, but a start or a promotion does.
        if let Some(operation) = found.filter(|_| is_over) {
            // The key of the probe says that it was expected to find nothing.
            let (name, key) = (format!("{resource}_{operation}_0"), format!("0:0:0:{owner}"));
            let magic = format!("0:0;{key}");
            let values = [
                ("operation", operation),
                ("operation_key", &name),
                ("rc-code", "0"),
                ("transition-key", &key),
                ("transition-magic", &magic),
            ];
            for (name, value) in values {
                self.tree.set(probe, name, value);
            }
        }
    }
}
