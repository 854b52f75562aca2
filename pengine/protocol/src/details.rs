//! Further fields of requests and replies. A daemon or a client ignores those that it doesn't know.

use std::path::PathBuf;

use serde::{Deserialize, Serialize};

use crate::{Change, Forecast, Original, Problem, Reply, Version};

/// Further fields of a request.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct RequestOptions {
    /// Changes the configuration although that adds errors, and also without quorum.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub force: bool,
    /// Changes the configuration also without quorum. Such a change is lost if other nodes have a newer one when they return.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub without_quorum: bool,
    /// Limits `without_quorum` to what can't wait: what agents record, and the settings that a last node needs.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub only_urgent: bool,
    /// Accepts what is valid but can't work, such as constraints that leave a resource no node. A ban that protects data may do that.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub lenient: bool,
    /// Adds a forecast to the reply to [`Request::Outcome`](crate::Request::Outcome).
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub forecast: bool,
    /// Refuses to remove a running resource that is blocked or unmanaged. If a removed resource doesn't stop, takes all stops back.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub restore: bool,
    /// With `restore`: how long the stops may take, in milliseconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restore_after_ms: Option<u64>,
    /// The name of the program that asks, for the record of the change.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub program: Option<String>,
    /// What a dry run is judged by. Without it, that is the change itself.
    #[doc(hidden)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub aim: Option<Box<Aim>>,
    /// What a new configuration was made from.
    #[doc(hidden)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub original: Option<Box<Original>>,
    /// A random number. An update of a transient attribute that is sent again with the same one counts only once.
    #[doc(hidden)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub key: Option<u64>,
}

/// The field of any request that names the user whose access control lists apply to it.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct NamedUser {
    /// The user's name. It is ignored if access control lists limit the sender, so it never adds rights.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub for_user: Option<String>,
}

/// What a user wants to achieve with a request.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
#[doc(hidden)]
pub struct Aim {
    /// The command that the request stands for, if it is sent as an edit of the configuration.
    pub command: Option<Change>,
    /// The resources and constraints that the command names.
    pub named: Vec<String>,
}

/// A reply with its further fields. On the socket they are one JSON object.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Response {
    /// The reply.
    #[serde(flatten)]
    pub reply: Reply,
    /// The further fields.
    #[serde(flatten)]
    pub details: ReplyDetails,
}

impl Response {
    /// Parses a line of the socket.
    ///
    /// # Errors
    ///
    /// The line is no reply.
    pub fn from_json(line: &str) -> Result<Self, serde_json::Error> {
        Ok(Self { reply: serde_json::from_str(line)?, details: serde_json::from_str(line)? })
    }
}

impl From<Reply> for Response {
    fn from(reply: Reply) -> Self {
        Self { reply, details: ReplyDetails::default() }
    }
}

/// Further fields of a reply.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct ReplyDetails {
    /// Beside [`Reply::Plan`](crate::Reply::Plan): the same as values.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub forecast: Option<Forecast>,
    /// Beside [`Reply::Health`](crate::Reply::Health): what is no problem, but good to know.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<Problem>,
    /// The problems and notes as values. Their form may change with any version, so only our own programs read them.
    #[doc(hidden)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub verdict: Option<serde_json::Value>,
    /// The answer to [`Request::Configurations`](crate::Request::Configurations), the oldest first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub configurations: Vec<SavedConfiguration>,
    /// The answer to [`Request::InputsOfOthers`](crate::Request::InputsOfOthers). Nodes that didn't answer are missing.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub inputs: Vec<NodeInputs>,
    /// The answer to [`Request::Evidence`](crate::Request::Evidence), the oldest first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub evidence: Vec<crate::Evidence>,
    /// The answer to [`Request::Record`](crate::Request::Record), the oldest first. A practice cluster has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub record: Option<Box<[crate::RecordEntry]>>,
    /// The answer to [`Request::Directories`](crate::Request::Directories). A practice cluster has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub directories: Option<Box<Directories>>,
    /// The answer to [`Request::TestAlert`](crate::Request::TestAlert).
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub deliveries: Vec<AlertDelivery>,
}

/// The result of a test alert for one recipient.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct AlertDelivery {
    /// The id of the alert.
    pub alert: String,
    /// The recipient, with its secrets masked. An alert may have none.
    pub recipient: Option<String>,
    /// Why the agent has failed. None if it has succeeded.
    pub failure: Option<String>,
}

/// Where a node has its files.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct Directories {
    /// The saved inputs of its decisions.
    pub inputs: PathBuf,
    /// The roots of its OCF agents, in the order in which it searches them.
    pub ocf_roots: Vec<PathBuf>,
}

/// Inputs of decisions that a node has on its disk.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct NodeInputs {
    /// The name of the node.
    pub node: String,
    /// The files, the newest first.
    pub files: Vec<InputFile>,
    /// Older ones were left out, because there are too many.
    pub has_more: bool,
}

/// The file of an input.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct InputFile {
    /// Its name.
    pub name: String,
    /// When it was written, in seconds since the epoch.
    pub modified: i64,
    /// Its packed content, in Base64.
    pub content: String,
}

/// A configuration that a node has on its disk.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct SavedConfiguration {
    /// Its version.
    pub version: Version,
    /// The document. Its root says who has changed it, and when.
    pub xml: String,
}

impl SavedConfiguration {
    /// The document with this version.
    #[must_use]
    pub fn new(version: Version, xml: String) -> Self {
        Self { version, xml }
    }
}

/// A request or a reply with its further fields, as one JSON object.
#[derive(Debug, Serialize)]
#[doc(hidden)]
pub struct WithFields<'a, T, F> {
    #[serde(flatten)]
    pub message: &'a T,
    #[serde(flatten)]
    pub fields: &'a F,
}
