//! A way of counting as the value of an attribute, such as `expected=3 needed=2 device=1:voting:30000`.

use super::{Counting, Device, DeviceState};

const STATES: [(DeviceState, &str); 4] = [
    (DeviceState::Stopped, "stopped"),
    (DeviceState::Silent, "silent"),
    (DeviceState::Unknown, "unknown"),
    (DeviceState::Voting, "voting"),
];

impl Counting {
    pub(super) fn record(&self) -> String {
        let mut words = vec![format!("expected={} needed={}", self.expected, self.needed)];
        words.extend(self.is_lowered.then(|| "lowered=yes".to_owned()));
        words.extend(self.weights.iter().map(|(id, votes)| format!("node={id}:{votes}")));
        words.extend(self.tie_breaker.iter().map(|id| format!("tie-breaker={id}")));
        if let Some(Device { votes, state, sync_ms }) = self.device {
            let state = STATES.iter().find(|(known, _)| *known == state).map_or("", |(_, word)| word);
            words.push(format!("device={votes}:{state}:{sync_ms}"));
        }
        words.extend(self.waits_despite_device.then(|| "wait-for-all=yes".to_owned()));
        words.extend(self.watchdog_ms.map(|ms| format!("watchdog={ms}")));
        words.join(" ")
    }

    /// None if the value is malformed. Unknown names are skipped, because a later version may add some.
    pub(super) fn of_record(value: &str) -> Option<Self> {
        let mut found = Self::default();
        for word in value.split_whitespace() {
            let (name, value) = word.split_once('=')?;
            match (name, &Vec::from_iter(value.split(':'))[..]) {
                ("expected", [votes]) => found.expected = votes.parse().ok()?,
                ("needed", [votes]) => found.needed = votes.parse().ok()?,
                ("lowered", ["yes"]) => found.is_lowered = true,
                ("node", [id, votes]) => drop(found.weights.insert((*id).to_owned(), votes.parse().ok()?)),
                ("tie-breaker", [id]) => found.tie_breaker = Some((*id).to_owned()),
                ("device", [votes, state, sync_ms]) => {
                    let &(state, _) = STATES.iter().find(|(_, word)| word == state)?;
                    found.device = Some(Device { votes: votes.parse().ok()?, state, sync_ms: sync_ms.parse().ok()? });
                }
                ("wait-for-all", ["yes"]) => found.waits_despite_device = true,
                ("watchdog", [ms]) => found.watchdog_ms = Some(ms.parse().ok()?),
                _ => {}
            }
        }
        (found.needed > 0).then_some(found)
    }
}
