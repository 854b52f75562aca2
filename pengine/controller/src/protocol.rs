//! Turns the requests of the socket into calls of the core, and its answers into replies.

use pengine_control::{NamedUser, Reply, ReplyDetails, Request, RequestOptions, Response};
use serde_json::json;

use crate::core::{Answer, Ask, Call, Caller, Checks, FenceRequest, HISTORY_SECTION, Mode, OnStuckRemoval, Terms};
use crate::forecast::forecast_text;
use crate::rejection::Rejection;
use crate::verdict;

/// All that a client says in one line.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RequestLine {
    pub request: Request,
    pub options: RequestOptions,
    /// The user whom the client names. The server judges whether it may.
    pub for_user: Option<String>,
}

impl RequestLine {
    /// # Errors
    ///
    /// The line is no request.
    pub fn parse(line: &[u8]) -> Result<Self, serde_json::Error> {
        let request = serde_json::from_slice(line)?;
        let NamedUser { for_user } = serde_json::from_slice(line)?;
        Ok(Self { request, options: serde_json::from_slice(line)?, for_user })
    }
}

impl From<Request> for RequestLine {
    fn from(request: Request) -> Self {
        Self { request, options: RequestOptions::default(), for_user: None }
    }
}

impl Call {
    /// The call that a request means, if the daemon itself makes it.
    #[must_use]
    pub fn of_request(request: Request, options: RequestOptions) -> Self {
        let (what, is_dry_run) = ask_of(request, options.forecast);
        let writes = what.is_change() && !is_dry_run;
        let checks = if options.force {
            Checks::Nothing
        } else if options.lenient {
            Checks::Validity
        } else {
            Checks::All
        };
        let terms = Terms {
            checks,
            needs_no_quorum: writes && (options.force || options.without_quorum),
            only_urgent: writes && options.only_urgent,
            on_stuck_removal: if options.restore {
                OnStuckRemoval::Restore { timeout_ms: options.restore_after_ms }
            } else {
                OnStuckRemoval::default()
            },
            key: options.key.filter(|_| matches!(what, Ask::Agent(_))).map(|key| format!("{key:x}")),
            original: options.original,
            takes_copy: false,
        };
        let mode = if is_dry_run { Mode::Try(*options.aim.unwrap_or_default()) } else { Mode::Do };
        Self { what, mode, terms, by: Caller::default() }
    }

    /// Whether the response may have details beside its reply.
    #[must_use]
    pub fn has_details(&self) -> bool {
        self.mode != Mode::Do || matches!(self.what, Ask::Verdict | Ask::Outcome { with_forecast: true, .. })
    }
}

impl From<Request> for Call {
    fn from(request: Request) -> Self {
        Self::of_request(request, RequestOptions::default())
    }
}

/// What a request asks, and whether it is a dry run.
#[must_use]
pub fn ask_of(request: Request, with_forecast: bool) -> (Ask, bool) {
    let ask = match request {
        Request::Change { change, dry_run } => return (Ask::Change(change), dry_run),
        Request::TryRefresh { resource, node } => return (Ask::Refresh { resource, node }, true),
        Request::RestartOn { resource, node, dry_run } => return (Ask::RestartOn { resource, node }, dry_run),
        Request::Ask { ask, dry_run } => return (serde_json::from_value(ask).unwrap_or_else(unknown), dry_run),
        Request::Status => Ask::Status,
        Request::Health => Ask::Verdict,
        Request::Cib { section: Some(name) } if name == HISTORY_SECTION => Ask::FencingHistory,
        Request::Cib { section } => Ask::Cib { section },
        Request::Preview { change } => Ask::Preview(change),
        Request::Outcome { changes } => Ask::Outcome { changes, with_forecast },
        Request::Follow => Ask::Follow,
        Request::Agent(request) => Ask::Agent(request),
        Request::Metrics => Ask::Metrics,
        Request::Refresh { resource, node } => Ask::Refresh { resource, node },
        // The core only checks the rights. The server adds the files.
        Request::Configurations | Request::InputsOfOthers { .. } | Request::Evidence | Request::Record => Ask::Configurations,
        Request::FailResource { resource, node } => Ask::FailResource { resource, node },
        Request::SetMatchingAttributes { pattern, value, node, lifetime } => {
            Ask::SetMatchingAttributes { pattern, value, node, lifetime }
        }
        Request::ReleaseAttributes => Ask::ReleaseAttributes,
        Request::AwaitCluster => Ask::AwaitCluster,
        Request::Fence { node, action, enough_since, timeout_s, delay_s, client } => {
            Ask::Fence(FenceRequest { node, action, enough_since, timeout_s, delay_s, client })
        }
        Request::ClearFencingHistory { node } => Ask::ClearFencingHistory { node },
        // The server has taken off the first one.
        Request::OnBehalf { .. } => Ask::Unsupported {
            reason: "a request on behalf of somebody can't contain another request on behalf of somebody".to_owned(),
        },
        _ => unknown("it is not for the cluster"),
    };
    (ask, false)
}

fn unknown(detail: impl std::fmt::Display) -> Ask {
    Ask::Unsupported { reason: format!("this version of pengined doesn't know the request ({detail}); upgrade all nodes first") }
}

/// The request that asks for something. What has no kind of its own becomes a [`Request::Ask`].
#[must_use]
pub fn request_of(ask: Ask, dry_run: bool) -> Request {
    match ask {
        Ask::Change(change) => Request::Change { change, dry_run },
        Ask::Refresh { resource, node } if dry_run => Request::TryRefresh { resource, node },
        Ask::RestartOn { resource, node } => Request::RestartOn { resource, node, dry_run },
        ask if dry_run => Request::Ask { ask: json!(ask), dry_run },
        Ask::Status => Request::Status,
        Ask::Verdict => Request::Health,
        Ask::FencingHistory => Request::Cib { section: Some(HISTORY_SECTION.to_owned()) },
        Ask::Cib { section } => Request::Cib { section },
        Ask::Preview(change) => Request::Preview { change },
        Ask::Outcome { changes, .. } => Request::Outcome { changes },
        Ask::Follow => Request::Follow,
        Ask::Agent(request) => Request::Agent(request),
        Ask::Metrics => Request::Metrics,
        Ask::Refresh { resource, node } => Request::Refresh { resource, node },
        Ask::Configurations => Request::Configurations,
        Ask::FailResource { resource, node } => Request::FailResource { resource, node },
        Ask::SetMatchingAttributes { pattern, value, node, lifetime } => {
            Request::SetMatchingAttributes { pattern, value, node, lifetime }
        }
        Ask::ReleaseAttributes => Request::ReleaseAttributes,
        Ask::AwaitCluster => Request::AwaitCluster,
        Ask::Fence(FenceRequest { node, action, enough_since, timeout_s, delay_s, client }) => {
            Request::Fence { node, action, enough_since, timeout_s, delay_s, client }
        }
        Ask::ClearFencingHistory { node } => Request::ClearFencingHistory { node },
        ask => Request::Ask { ask: json!(ask), dry_run },
    }
}

impl From<Answer> for Response {
    fn from(answer: Answer) -> Self {
        let mut details = ReplyDetails::default();
        let reply = match answer {
            Answer::Status(status) => Reply::Status(status),
            Answer::Metrics(text) => Reply::Metrics { text },
            Answer::Following => Reply::Following,
            Answer::Changed(version) => Reply::Changed { version },
            Answer::Agent(answer) => Reply::Agent(answer),
            Answer::Stuck(stuck) => Reply::Refused(Rejection::Stuck(stuck).into()),
            Answer::Refused(refusal) => Reply::Refused(refusal.into()),
            Answer::Document { xml, version, forecast } => {
                details.forecast = forecast.map(|forecast| *forecast);
                Reply::Cib { xml, version }
            }
            Answer::Forecast { status, forecast } => {
                let text = format!("{status}\n{}", forecast_text(&forecast));
                details.forecast = Some(*forecast);
                Reply::Plan { text }
            }
            Answer::Verdict { verdict, local_copy } => {
                let (mut health, of_verdict) = verdict::reply::to_reply(&verdict);
                (health.local_copy, details) = (local_copy, of_verdict);
                Reply::Health(Box::new(health))
            }
        };
        Self { reply, details }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_for_somebody_contains_no_other_one() {
        let (user, client) = ("root".to_owned(), "console".to_owned());
        let call = Call::from(Request::OnBehalf { user, client, may_change: true, request: Box::new(Request::Status) });
        assert!(matches!(&call.what, Ask::Unsupported { reason } if reason.contains("can't contain another")), "{call:?}");
    }

    #[test]
    fn a_request_asks_for_what_it_was_made_from() {
        let (resource, node) = ("web".to_owned(), "alice".to_owned());
        let asks = [
            Ask::Verdict,
            Ask::FencingHistory,
            Ask::RemoteShutdown,
            Ask::Refresh { resource: resource.clone(), node: None },
            Ask::RestartOn { resource, node },
        ];
        for ask in asks {
            for dry_run in [false, true] {
                assert_eq!(ask_of(request_of(ask.clone(), dry_run), false), (ask.clone(), dry_run));
            }
        }
    }
}
