//! Turns the released requests into calls.
//!
//! Between the socket and the coordinator, a call travels as a [`Request`] with a [`RequestSource`], because released nodes and
//! programs expect that. If no `Request` can say what is asked, that is in the source, and the `Request` only says which rights it needs.

use pengine_control::{Aim, Change, ExtendedRequest, NamedUser, Original, Request, RequestOptions};
use serde::{Deserialize, Serialize};

use crate::core::{
    Address, Ask, Author, Call, Caller, Checks, FenceRequest, HISTORY_SECTION, Mode, OnStuckRemoval, RequestId, Requester, Terms,
};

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

/// What a client has asked beyond what a [`Request`] can say. Nodes send it to each other, and ignore fields that they don't know.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct RequestDetails {
    /// A change of the configuration needs no quorum.
    pub needs_no_quorum: bool,
    /// See [`Terms::only_urgent`].
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub only_urgent: bool,
    /// The errors that keep a change from being made.
    pub checks: Checks,
    /// The server unpacks a reply with details.
    pub takes_details: bool,
    /// The client wants a forecast beside an outcome.
    pub wants_forecast: bool,
    /// The real request, if it is one of the release 684e2a44.
    pub extended: Option<Box<ExtendedRequest>>,
    /// See [`Terms::key`].
    pub key: Option<String>,
    /// What a dry run is judged by.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub aim: Option<Box<Aim>>,
    /// The real request, if it is a later one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ask: Option<Box<AskLine>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub on_stuck_removal: Option<OnStuckRemoval>,
    /// See [`Caller::remote`]. The host sets it, and never the remote node itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub remote: Option<String>,
    /// See [`Terms::original`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub original: Option<Box<Original>>,
    /// The user whom the client names. The node that receives the request judges the name, and the coordinator ignores it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub for_user: Option<String>,
    /// See [`Caller::masked`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub masked: Option<Vec<String>>,
    /// The user may only read, so the node that has received the request masks the secrets in the answer.
    #[serde(skip)]
    pub is_reader: bool,
    /// The node may answer a query for the whole CIB from its own copy.
    #[serde(skip)]
    pub takes_copy: bool,
}

/// Any [`Ask`] as a line of the socket. Only our own programs send it. An older daemon refuses it as malformed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "request", rename = "ask")]
pub struct AskLine {
    pub ask: Ask,
    pub dry_run: bool,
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

impl RequestDetails {
    /// What a client of the socket has asked beside a request.
    #[must_use]
    pub fn of(request: &Request, options: &RequestOptions) -> Self {
        let checks = match () {
            () if options.force => Checks::Nothing,
            () if options.lenient => Checks::Validity,
            () => Checks::All,
        };
        Self {
            needs_no_quorum: request.needs_write() && (options.force || options.without_quorum),
            only_urgent: request.needs_write() && options.only_urgent,
            checks,
            takes_details: has_details(request) || options.forecast,
            wants_forecast: options.forecast,
            key: options.key.filter(|_| matches!(request, Request::Agent(_))).map(|key| format!("{key:x}")),
            aim: options.aim.clone(),
            original: options.original.clone(),
            on_stuck_removal: options.restore.then_some(OnStuckRemoval::Restore { timeout_ms: options.restore_after_ms }),
            ..Self::default()
        }
    }
}

fn has_details(request: &Request) -> bool {
    match request {
        Request::OnBehalf { request, .. } => has_details(request),
        _ => matches!(request, Request::Health | Request::Change { dry_run: true, .. }),
    }
}

/// Parses a line of the socket. Returns the request, its details, and the name of the program that has sent it.
///
/// # Errors
///
/// The line is no request.
pub fn parse_line(line: &[u8]) -> Result<(Request, RequestDetails, Option<String>), serde_json::Error> {
    let (mut extended, mut ask) = (None, None);
    let request = match serde_json::from_slice::<Request>(line) {
        Ok(request) => request,
        Err(error) => match serde_json::from_slice::<ExtendedRequest>(line) {
            Ok(request) => extended.insert(Box::new(request)).with_same_rights(),
            Err(_) => stand_in(ask.insert(serde_json::from_slice::<Box<AskLine>>(line).map_err(|_| error)?)),
        },
    };
    let options: RequestOptions = serde_json::from_slice(line)?;
    let NamedUser { for_user } = serde_json::from_slice(line)?;
    let details = RequestDetails { extended, ask, for_user, ..RequestDetails::of(&request, &options) };
    Ok((request, details, options.program))
}

impl AskLine {
    /// The released request that carries it, and its details.
    #[must_use]
    pub fn into_request(self) -> (Request, RequestDetails) {
        (stand_in(&self), RequestDetails { ask: Some(Box::new(self)), ..RequestDetails::default() })
    }
}

/// A request that needs the same rights, and that a node would refuse if it didn't know the real one.
fn stand_in(line: &AskLine) -> Request {
    Request::Change {
        change: Change::Several { changes: Vec::new(), base: None },
        dry_run: line.dry_run || !line.ask.is_change(),
    }
}

/// The call that a request means, and where its answer goes.
#[must_use]
pub fn call_of(source: RequestSource, request: RequestId, what: Request) -> (Address, Call) {
    let RequestSource { limited, author, node, details } = source;
    let RequestDetails {
        needs_no_quorum,
        only_urgent,
        checks,
        takes_details,
        wants_forecast,
        extended,
        key,
        aim,
        ask,
        on_stuck_removal,
        remote,
        original,
        masked,
        for_user: _,
        is_reader: _,
        takes_copy: _,
    } = details;
    let (what, is_tried) = match (ask, extended) {
        (Some(line), _) => (line.ask, line.dry_run),
        (None, Some(extended)) => of_extended(*extended),
        (None, None) => of_request(what, wants_forecast),
    };
    let call = Call {
        what,
        mode: if is_tried { Mode::Try(aim.map(|aim| *aim).unwrap_or_default()) } else { Mode::Do },
        terms: Terms {
            checks,
            needs_no_quorum,
            only_urgent,
            on_stuck_removal: on_stuck_removal.unwrap_or_default(),
            key,
            original,
        },
        by: Caller { limited, author, node, remote, masked },
    };
    (Address { request, takes_details }, call)
}

/// What a request asks, and whether it is a dry run.
fn of_request(request: Request, with_forecast: bool) -> (Ask, bool) {
    let ask = match request {
        Request::Change { change, dry_run } => return (Ask::Change(change), dry_run),
        Request::Status => Ask::Status,
        Request::Health => Ask::Verdict,
        Request::Cib { section: Some(name) } if name == HISTORY_SECTION => Ask::FencingHistory,
        Request::Cib { section } => Ask::Cib { section },
        Request::Preview { change } => Ask::Preview(change),
        Request::Outcome { changes } => Ask::Outcome { changes, with_forecast },
        // The server has taken off the first one.
        Request::OnBehalf { .. } => Ask::Unsupported {
            reason: "a request on behalf of somebody can't contain another request on behalf of somebody".to_owned(),
        },
        Request::Follow => Ask::Follow,
        Request::Agent(request) => Ask::Agent(request),
        Request::Metrics => Ask::Metrics,
    };
    (ask, false)
}

fn of_extended(request: ExtendedRequest) -> (Ask, bool) {
    let ask = match request {
        ExtendedRequest::TryRefresh { resource, node } => return (Ask::Refresh { resource, node }, true),
        ExtendedRequest::RestartOn { resource, node, dry_run } => return (Ask::RestartOn { resource, node }, dry_run),
        ExtendedRequest::Refresh { resource, node } => Ask::Refresh { resource, node },
        // The core only checks the rights. The daemon adds the files.
        ExtendedRequest::Configurations | ExtendedRequest::InputsOfOthers { .. } | ExtendedRequest::Evidence => {
            Ask::Configurations
        }
        ExtendedRequest::FailResource { resource, node } => Ask::FailResource { resource, node },
        ExtendedRequest::SetMatchingAttributes { pattern, value, node, lifetime } => {
            Ask::SetMatchingAttributes { pattern, value, node, lifetime }
        }
        ExtendedRequest::ReleaseAttributes => Ask::ReleaseAttributes,
        ExtendedRequest::AwaitCluster => Ask::AwaitCluster,
        ExtendedRequest::Fence { node, action, enough_since, timeout_s, delay_s, client } => {
            Ask::Fence(FenceRequest { node, action, enough_since, timeout_s, delay_s, client })
        }
        ExtendedRequest::ClearFencingHistory { node } => Ask::ClearFencingHistory { node },
        _ => Ask::Unsupported { reason: "this version of pengined doesn't know the request; update it".to_owned() },
    };
    (ask, false)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_for_somebody_contains_no_other_one() {
        let (user, client) = ("root".to_owned(), "console".to_owned());
        let nested = Request::OnBehalf { user, client, may_change: true, request: Box::new(Request::Status) };
        let (_, call) = call_of(RequestSource::default(), RequestId(1), nested);
        assert!(matches!(&call.what, Ask::Unsupported { reason } if reason.contains("can't contain another")), "{call:?}");
    }
}
