//! How often agents want to be monitored.

use pengine::crm_language::draft::{Pairs, pairs};

/// How a resource is monitored: both times in seconds.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Monitor {
    /// The time from one monitor to the next.
    pub interval: u32,
    /// How long a monitor may take.
    pub timeout: u32,
}

/// Finds the monitor that an agent's meta-data advises. The agent has its full name, such as `ocf:heartbeat:IPaddr2`.
pub type Advised<'a> = &'a dyn Fn(&str) -> Option<Monitor>;

/// What the meta-data of agents advises, for agents that old configurations often need.
const KNOWN: &[(&str, u32, u32)] = &[
    ("ocf:heartbeat:Filesystem", 20, 40),
    ("ocf:heartbeat:ICP", 10, 20),
    ("ocf:heartbeat:IPaddr", 10, 20),
    ("ocf:heartbeat:IPaddr2", 10, 20),
    ("ocf:heartbeat:IPsrcaddr", 10, 20),
    ("ocf:heartbeat:IPv6addr", 15, 15),
    ("ocf:heartbeat:LVM-activate", 30, 90),
    ("ocf:heartbeat:MailTo", 10, 10),
    ("ocf:heartbeat:Raid1", 10, 20),
    ("ocf:heartbeat:SendArp", 10, 20),
    ("ocf:heartbeat:ServeRAID", 10, 20),
    ("ocf:heartbeat:VirtualDomain", 10, 30),
    ("ocf:heartbeat:WinPopup", 10, 10),
    ("ocf:heartbeat:apache", 10, 20),
    ("ocf:heartbeat:exportfs", 10, 20),
    ("ocf:heartbeat:mysql", 20, 30),
    ("ocf:heartbeat:named", 30, 30),
    ("ocf:heartbeat:nfsserver", 10, 20),
    ("ocf:heartbeat:oracle", 120, 30),
    ("ocf:heartbeat:pgsql", 30, 30),
    ("ocf:heartbeat:portblock", 10, 10),
    ("ocf:heartbeat:slapd", 60, 20),
    ("ocf:heartbeat:tomcat", 10, 30),
    ("ocf:pacemaker:ping", 10, 60),
];

/// For agents without meta-data.
const OTHER: Monitor = Monitor { interval: 30, timeout: 60 };

/// For fence devices. Some of them answer slowly, and not often.
const FENCE_DEVICE: Monitor = Monitor { interval: 60, timeout: 60 };

impl Monitor {
    /// Returns the monitor for an agent, named as in the language (OLD-5).
    pub(super) fn of(agent: &str, advised: Advised<'_>) -> Self {
        if agent.starts_with("stonith:") {
            return FENCE_DEVICE;
        }
        let full = if agent.contains(':') { agent.to_owned() } else { format!("ocf:heartbeat:{agent}") };
        let known = || KNOWN.iter().find(|(name, ..)| *name == full);
        advised(&full).or_else(|| known().map(|&(_, interval, timeout)| Self { interval, timeout })).unwrap_or(OTHER)
    }

    pub(super) fn attributes(self) -> Pairs {
        pairs(&[("interval", &format!("{}s", self.interval)), ("timeout", &format!("{}s", self.timeout))])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_advice_of_the_caller_counts_most() {
        let slow = Monitor { interval: 300, timeout: 100 };
        let advised = |agent: &str| (agent == "ocf:heartbeat:apache").then_some(slow);
        assert_eq!(Monitor::of("apache", &advised), slow);
        assert_eq!(Monitor::of("IPaddr2", &advised), Monitor { interval: 10, timeout: 20 });
        assert_eq!(Monitor::of("lsb:httpd", &advised), OTHER);
    }
}
