//! The record of incidents and of people's changes, which each node keeps for a year.

use serde::{Deserialize, Serialize};

/// Something in the record.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordEntry {
    /// When it happened or began, in seconds since the epoch.
    pub time: i64,
    /// What happened.
    #[serde(flatten)]
    pub what: Recorded,
}

/// The kinds of entries. None has the value of a parameter, which could be a secret.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "snake_case")]
pub enum Recorded {
    /// The record has the incidents from this time on.
    Beginning,
    /// An operation has failed.
    Failure {
        /// The primitive.
        resource: String,
        /// Where it ran.
        node: String,
        /// The operation, such as `monitor`.
        operation: String,
        /// When it ended, in seconds since the epoch.
        ended: i64,
        /// It took too long.
        timed_out: bool,
        /// The exit status of the agent.
        exit_status: Option<i64>,
    },
    /// A node has gone without a shutdown.
    NodeLost {
        /// The node.
        node: String,
    },
    /// A node was to be fenced.
    Fencing {
        /// The node.
        node: String,
        /// Whether that has worked, or a person has confirmed that the node is off.
        succeeded: bool,
        /// No device has done it: a person has confirmed that the node is off.
        confirmed: bool,
    },
    /// A partition has lost its quorum. Another one may have kept it.
    QuorumLost {
        /// Its nodes.
        nodes: Vec<String>,
    },
    /// A service ran nowhere, or had no primary.
    Outage(RecordedOutage),
    /// A person has changed the configuration.
    Change {
        /// The epoch after the change.
        number: u32,
        /// Who made it.
        #[serde(flatten)]
        author: RecordedAuthor,
        /// What it did, as a sentence without subject.
        summary: String,
        /// The ids of the elements that it has changed, and the names of such nodes.
        subjects: Vec<String>,
    },
    /// A person has asked for something that leaves the configuration as it is.
    Request {
        /// What, such as `restart of resource web`.
        what: String,
        /// Who asked.
        #[serde(flatten)]
        author: RecordedAuthor,
    },
    /// The record was full, so it has dropped entries up to this time.
    Dropped {
        /// What they were about, such as `resource web`. Without a topic, all entries were dropped.
        topic: Option<String>,
    },
}

/// Who has changed something.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedAuthor {
    /// The name of the user.
    pub user: String,
    /// The program that they used.
    pub program: String,
    /// The node where it ran.
    pub node: String,
}

/// An outage of a service.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct RecordedOutage {
    /// A primitive or a bundle.
    pub service: String,
    /// The groups, clones and bundles that it belongs to.
    pub parts_of: Vec<String>,
    /// The service lacked a primary. Replicas may have run.
    pub is_of_primary: bool,
    /// The cluster has only found the service down, so nobody knows how much earlier it had failed.
    pub began_earlier: bool,
    /// What has become of it.
    pub state: OutageState,
    /// How long it lasted, if it is over and that is known.
    pub length_ms: Option<u64>,
    /// The node where the service came back.
    pub back_on: Option<String>,
}

/// What has become of an outage. The later states replace the earlier ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum OutageState {
    /// It goes on.
    Open,
    /// The service has turned out to have run all the time.
    Withdrawn,
    /// It is over.
    Over,
}
