//! What corosync needs to know.

use super::notes::Advice;

/// The settings of corosync that the old configuration has.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Corosync {
    /// The name of the cluster.
    pub cluster_name: Option<String>,
    /// The nodes in their order.
    pub nodes: Vec<CorosyncNode>,
    /// The time in milliseconds after which a silent node counts as lost.
    pub token_ms: Option<u32>,
    /// The UDP port of the first link.
    pub port: Option<u16>,
    /// Where messages go.
    pub logging: Logging,
}

/// A node of the cluster.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct CorosyncNode {
    /// The node's name.
    pub name: String,
    /// The node's address on each link, or a name for it. Empty if the old configuration has none: then the node's name leads to it.
    pub addresses: Vec<String>,
    /// The node's number.
    pub id: Option<u32>,
    /// The node's votes, if it has not one.
    pub votes: Option<u32>,
}

/// Where corosync writes messages.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Logging {
    /// A log file.
    pub file: Option<String>,
    /// The facility of the system log. `None` is the default.
    pub facility: Option<String>,
    /// Whether the system log gets no messages.
    pub is_without_syslog: bool,
    /// Whether debug messages are written.
    pub is_debug: bool,
}

impl Logging {
    /// Sets the facility, or says why corosync doesn't have it.
    pub(super) fn set_facility(&mut self, text: &str) -> Option<Advice> {
        let facility = text.to_ascii_lowercase();
        let local = facility.strip_prefix("local").is_some_and(|number| matches!(number.as_bytes(), [b'0'..=b'7']));
        if !local && facility != "daemon" {
            return Some(Advice::Logging { facility });
        }
        self.facility = Some(facility);
        None
    }
}
