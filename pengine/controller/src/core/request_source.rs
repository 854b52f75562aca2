//! Who requests something, and where.

use pengine_control::ExtendedRequest;
use serde::{Deserialize, Serialize};

use super::Requester;

/// Who requests something, and where. By default it is the daemon itself.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RequestSource {
    /// The user, if access control lists may limit them.
    pub limited: Option<Requester>,
    /// The user and the program. None if the daemon itself requests something, or if an older one has sent the request.
    pub author: Option<Author>,
    /// The node that received the request. None if it is the one that decides.
    pub node: Option<String>,
    pub details: RequestDetails,
}

/// What a client has asked beyond what a [`Request`](pengine_control::Request) can say.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct RequestDetails {
    /// A change of the configuration needs no quorum.
    pub is_forced: bool,
    /// The real request. The one that comes with it only says which rights it needs.
    pub extended: Option<Box<ExtendedRequest>>,
    /// Identifies a request that must take effect only once, although its node sends it again in each term.
    #[serde(default)]
    pub key: Option<String>,
}

/// The user and the program that request something, for the record of the last change in the configuration.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Author {
    /// The name of the user.
    pub user: String,
    /// The name of the program.
    pub client: String,
}

impl RequestSource {
    /// A user who requests something at this node. `limited` is the same user, if access control lists may limit them.
    #[must_use]
    pub fn new(limited: Option<Requester>, author: Author) -> Self {
        Self { limited, author: Some(author), ..Self::default() }
    }

    /// The same source with what its client has asked in addition.
    #[must_use]
    pub fn with_details(self, details: RequestDetails) -> Self {
        Self { details, ..self }
    }
}

impl Author {
    /// The user and the program with these names.
    #[must_use]
    pub fn new(user: &str, client: &str) -> Self {
        Self { user: user.to_owned(), client: client.to_owned() }
    }
}
