//! The quorum device in corosync.conf.

use super::{Entry, Section};

impl Section {
    pub(crate) fn has_device(&self) -> bool {
        self.device().is_some()
    }

    /// The address of the device's server.
    pub(crate) fn device_host(&self) -> Option<&str> {
        self.device()?.section("net")?.value("host")
    }

    /// The TCP port of the device's server.
    pub(crate) fn device_port(&self) -> u64 {
        self.device().and_then(|device| device.section("net")?.number("port")).unwrap_or(5403)
    }

    /// An option that is switched on, and that corosync doesn't accept beside a device.
    pub(crate) fn option_against_device(&self) -> Option<&'static str> {
        ["auto_tie_breaker", "last_man_standing", "allow_downscale"].into_iter().find(|option| self.has_quorum_flag(option))
    }

    /// Adds a device that gives one vote to one half of a split, unless there is a device.
    pub(crate) fn add_device(&mut self, host: &str) {
        if self.has_device() {
            return;
        }
        let (mut device, mut net) = (Self::default(), Self::default());
        for (name, value) in [("host", host), ("algorithm", "ffsplit"), ("tls", "required")] {
            net.set_value(name, value);
        }
        device.set_value("model", "net");
        device.set_value("votes", "1");
        device.entries.push(Entry::Section("net".to_owned(), net));
        if let Some(quorum) = self.section_mut("quorum") {
            quorum.entries.push(Entry::Section("device".to_owned(), device));
        }
        self.update_quorum(1);
        self.raise_version();
    }

    /// Removes the device with its votes, if there is one.
    pub(crate) fn remove_device(&mut self) {
        let Some(votes) = self.device().map(|device| device.device_for(self.nodes().len()).votes) else { return };
        if let Some(quorum) = self.section_mut("quorum") {
            quorum.entries.retain(|entry| !matches!(entry, Entry::Section(name, _) if name == "device"));
        }
        self.update_quorum(-i64::from(votes));
        self.raise_version();
    }

    fn device(&self) -> Option<&Self> {
        self.section("quorum")?.section("device")
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    fn pair() -> Section {
        let mut pair = Section::new("web", &["a".parse().unwrap(), "b".parse().unwrap()]);
        pair.set("quorum", "expected_votes", "2");
        pair.set("totem", "config_version", "7");
        pair
    }

    #[test]
    fn a_device_takes_the_place_of_two_node_and_gives_it_back() {
        let mut all = pair();
        all.add_device("192.0.2.50");
        let counting = all.counting().unwrap();
        assert_eq!((counting.expected, counting.needed, all.device_host()), (3, 2, Some("192.0.2.50")));
        assert!(!all.has_quorum_flag("two_node") && all.to_string().contains("tls: required"), "{all}");
        all.remove_device();
        let counting = all.counting().unwrap();
        assert_eq!((counting.expected, counting.needed, all.has_device()), (2, 1, false));
        assert!(all.to_string().contains("config_version: 9"), "{all}");
    }

    #[test]
    fn a_repeated_change_leaves_the_file_as_it_is() {
        let changes: [fn(&mut Section); 2] = [|all| all.add_device("192.0.2.50"), Section::remove_device];
        let mut all = pair();
        for change in changes {
            change(&mut all);
            let text = all.to_string();
            all = Section::parse(&text).unwrap();
            change(&mut all);
            assert_eq!(all.to_string(), text);
        }
    }
}
