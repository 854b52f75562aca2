//! Who requests something, and where.

use pengine_control::{Aim, ExtendedRequest, Reply, ReplyDetails, Request, RequestOptions, WithFields};
use serde::{Deserialize, Serialize};

use super::{Checks, Requester};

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

/// What a client has asked beyond what a [`Request`] can say.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
pub struct RequestDetails {
    /// A change of the configuration needs no quorum.
    pub needs_no_quorum: bool,
    /// The errors that keep a change from being made.
    #[serde(default)]
    pub checks: Checks,
    /// The server unpacks a reply with details.
    #[serde(default)]
    pub takes_details: bool,
    /// The client wants a forecast beside an outcome.
    #[serde(default)]
    pub wants_forecast: bool,
    /// The real request. The one that comes with it only says which rights it needs.
    pub extended: Option<Box<ExtendedRequest>>,
    /// Identifies a request that must take effect only once, although its node sends it again in each term.
    #[serde(default)]
    pub key: Option<String>,
    /// What a dry run is judged by.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub aim: Option<Box<Aim>>,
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

/// How the text of a plan begins that is a whole reply.
const PACKED: &str = r#"{"reply":"#;

impl RequestDetails {
    /// What a client of the socket has asked beside a request.
    #[must_use]
    pub fn of(request: &Request, options: &RequestOptions) -> Self {
        let is_change = request.needs_write();
        let checks = match () {
            () if options.force => Checks::Nothing,
            () if options.lenient => Checks::Validity,
            () => Checks::All,
        };
        Self {
            needs_no_quorum: is_change && (options.force || options.without_quorum),
            checks,
            takes_details: has_details(request) || options.forecast,
            wants_forecast: options.forecast,
            aim: options.aim.clone(),
            ..Self::default()
        }
    }

    /// Adds details to a reply. No released reply has room for them, so the whole line travels to the server as the text of a plan.
    pub(super) fn reply_with(&self, reply: Reply, details: &ReplyDetails) -> Reply {
        let line =
            self.takes_details.then(|| serde_json::to_string(&WithFields { message: &reply, fields: details }).ok()).flatten();
        line.map_or(reply, |text| Reply::Plan { text })
    }

    /// The line for the client, if a reply has details.
    #[must_use]
    pub fn packed_line(reply: &Reply) -> Option<&str> {
        if let Reply::Plan { text } = reply { text.starts_with(PACKED).then_some(text) } else { None }
    }
}

fn has_details(request: &Request) -> bool {
    match request {
        Request::OnBehalf { request, .. } => has_details(request),
        _ => matches!(request, Request::Health | Request::Change { dry_run: true, .. }),
    }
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
