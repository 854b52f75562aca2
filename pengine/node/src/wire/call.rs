//! Calls and their answers as 0.1.3 sends them, between cluster nodes and from a remote node to its host.
//!
//! That release expects one of the first ten kinds of request in a fixed place. Any other kind is in the details, and a stand-in takes
//! the fixed place. It has no place for the details of a reply, so these travel with their reply as the text of a plan.

use pengine_control::{
    AgentRequest, Aim, Change, CibChange, NodeChange, Original, Reply, ReplyDetails, Request, ResourceChange, Response,
};
use pengine_controller::core::{Ask, Call, Caller, Checks, Mode, OnStuckRemoval, Terms};
use pengine_controller::protocol::{ask_of, request_of};
use serde::{Deserialize, Serialize};

/// How the text of a plan begins that is a whole response.
const PACKED: &str = r#"{"reply":"#;

/// A call without its user and its author.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct PackedCall(pub(super) Request, pub(super) RequestDetails);

/// The fields of [`Terms`] and [`Caller`], and what the fixed place can't hold.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct RequestDetails {
    needs_no_quorum: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    only_urgent: bool,
    checks: Checks,
    /// The sender unpacks a response with details.
    takes_details: bool,
    wants_forecast: bool,
    /// The real request, if it is one of the further ones of the socket.
    extended: Option<Box<Request>>,
    key: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    aim: Option<Box<Aim>>,
    /// The real request, if it is a [`Request::Ask`] that 0.1.3 knows.
    #[serde(skip_serializing_if = "Option::is_none")]
    ask: Option<Box<Request>>,
    /// The real request, if 0.1.3 doesn't know it. That release ignores this field, and refuses the stand-in.
    #[serde(skip_serializing_if = "Option::is_none")]
    later_ask: Option<Box<Request>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    on_stuck_removal: Option<OnStuckRemoval>,
    #[serde(skip_serializing_if = "Option::is_none")]
    remote: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    original: Option<Box<Original>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    for_user: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    masked: Option<Vec<String>>,
}

impl PackedCall {
    /// Packs a call of a tool on a remote node. The host looks up the user's groups itself, so it gets only the name.
    #[must_use]
    pub fn for_host(call: &Call) -> Self {
        let mut packed = Self::of(call, call.has_details());
        packed.1.for_user = call.by.limited.as_ref().map(|requester| requester.user.clone());
        packed
    }

    pub(super) fn of(call: &Call, wants_details: bool) -> Self {
        let Terms { checks, needs_no_quorum, only_urgent, on_stuck_removal, key, original, takes_copy: _ } = call.terms.clone();
        let mut details = RequestDetails {
            needs_no_quorum,
            only_urgent,
            checks,
            takes_details: wants_details,
            wants_forecast: matches!(call.what, Ask::Outcome { with_forecast: true, .. }),
            key,
            on_stuck_removal: (on_stuck_removal != OnStuckRemoval::default()).then_some(on_stuck_removal),
            remote: call.by.remote.clone(),
            original,
            masked: call.by.masked.clone(),
            ..RequestDetails::default()
        };
        if let Mode::Try(aim) = &call.mode {
            details.aim = (*aim != Aim::default()).then(|| Box::new(aim.clone()));
        }
        let request = request_of(call.what.clone(), call.mode != Mode::Do);
        let Some(stand_in) = stand_in(&request, call) else { return Self(request, details) };
        let place = match (&request, &call.what) {
            (Request::Ask { .. }, Ask::Move(_) | Ask::RemoteShutdown | Ask::Unsupported { .. }) => &mut details.ask,
            (Request::Ask { .. }, _) => &mut details.later_ask,
            _ => &mut details.extended,
        };
        *place = Some(Box::new(request));
        Self(stand_in, details)
    }

    /// The name of the user for whom a tool on a remote node asks.
    #[must_use]
    pub fn user(&self) -> Option<&str> {
        self.1.for_user.as_deref()
    }

    /// Whether the sender unpacks a response with details.
    #[must_use]
    pub fn wants_details(&self) -> bool {
        self.1.takes_details
    }

    /// The call, with all that the sender claims about it.
    #[must_use]
    pub fn unpack(self) -> Call {
        let Self(fixed, details) = self;
        let request = details.later_ask.or(details.ask).or(details.extended).map_or(fixed, |real| *real);
        let (what, is_dry_run) = ask_of(request, details.wants_forecast);
        Call {
            what,
            mode: if is_dry_run { Mode::Try(*details.aim.unwrap_or_default()) } else { Mode::Do },
            terms: Terms {
                checks: details.checks,
                needs_no_quorum: details.needs_no_quorum,
                only_urgent: details.only_urgent,
                on_stuck_removal: details.on_stuck_removal.unwrap_or_default(),
                key: details.key,
                original: details.original,
                takes_copy: false,
            },
            by: Caller { remote: details.remote, masked: details.masked, ..Caller::default() },
        }
    }
}

/// What takes the fixed place of a request, unless it can be there itself. The stand-in needs the same rights.
fn stand_in(request: &Request, call: &Call) -> Option<Request> {
    let dry_run = !call.needs_write();
    let change = match request {
        Request::Refresh { resource, node } | Request::TryRefresh { resource, node } => {
            Change::Resource { resource: resource.clone(), change: ResourceChange::Cleanup { node: node.clone() } }
        }
        Request::RestartOn { resource, .. } => Change::Resource { resource: resource.clone(), change: ResourceChange::Restart },
        Request::Fence { node, .. } => Change::Node { node: node.clone(), change: NodeChange::Fence },
        // A node that doesn't know the real request refuses this one, because it is empty.
        Request::Ask { .. } => Change::Several { changes: Vec::new(), base: None },
        Request::Configurations => {
            return Some(Request::Preview { change: Change::Cib(CibChange::Patch { xml: "<patch/>".to_owned(), base: None }) });
        }
        _ => return stand_in_of_tool(request).map(Request::Agent),
    };
    Some(Request::Change { change, dry_run })
}

fn stand_in_of_tool(request: &Request) -> Option<AgentRequest> {
    match request {
        Request::FailResource { resource, node } => {
            Some(AgentRequest::ClearFailCount { resource: resource.clone(), node: node.clone() })
        }
        Request::SetMatchingAttributes { pattern, value, node, lifetime } => Some(AgentRequest::SetAttribute {
            name: pattern.clone(),
            value: value.clone(),
            node: node.clone(),
            lifetime: *lifetime,
            private: false,
            dampening: None,
        }),
        Request::AwaitCluster => Some(AgentRequest::Nodes),
        Request::ReleaseAttributes | Request::ClearFencingHistory { .. } => {
            Some(AgentRequest::ClearFailCount { resource: String::new(), node: None })
        }
        _ => None,
    }
}

/// A response as one reply.
///
/// # Errors
///
/// It can't be written as JSON. This doesn't happen, because it has only texts and numbers.
pub fn pack_response(response: Response) -> serde_json::Result<Reply> {
    if response.details == ReplyDetails::default() {
        return Ok(response.reply);
    }
    Ok(Reply::Plan { text: serde_json::to_string(&response)? })
}

/// The response that [`pack_response`] has packed.
///
/// # Errors
///
/// The packed text is damaged.
pub fn unpack_response(reply: Reply) -> serde_json::Result<Response> {
    match reply {
        Reply::Plan { text } if text.starts_with(PACKED) => Response::from_json(&text),
        reply => Ok(reply.into()),
    }
}
