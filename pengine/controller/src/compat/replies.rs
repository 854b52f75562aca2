//! Turns answers into the released replies.

use pengine_control::{Reply, ReplyDetails, WithFields};

use crate::core::{Address, Answer};
use crate::forecast::forecast_text;
use crate::rejection::Rejection;
use crate::verdict;

/// How the text of a plan begins that is a whole reply.
const PACKED: &str = r#"{"reply":"#;

/// The reply for an answer. No released reply has room for details, so with them the whole line travels to the server as the text of a
/// plan. Released nodes do the same, and expect it.
#[must_use]
pub fn reply_for(address: Address, answer: Answer) -> Reply {
    let mut details = ReplyDetails::default();
    let reply = match answer {
        Answer::Status(status) => return Reply::Status(status),
        Answer::Metrics(text) => return Reply::Metrics { text },
        Answer::Following => return Reply::Following,
        Answer::Changed(version) => return Reply::Changed { version },
        Answer::Agent(answer) => return Reply::Agent(answer),
        Answer::Stuck(stuck) => return Reply::Refused(Rejection::Stuck(stuck).into()),
        Answer::Refused(refusal) => return Reply::Refused(refusal.into()),
        Answer::Document { xml, version, forecast: None } => return Reply::Cib { xml, version },
        Answer::Document { xml, version, forecast: Some(forecast) } => {
            details.forecast = Some(*forecast);
            Reply::Cib { xml, version }
        }
        Answer::Forecast { status, forecast } => {
            let text = format!("{status}\n{}", forecast_text(&forecast));
            details.forecast = Some(*forecast);
            Reply::Plan { text }
        }
        Answer::Verdict { verdict, local_copy } => {
            let (mut health, of_verdict) = verdict::compat::to_reply(&verdict);
            (health.local_copy, details) = (local_copy, of_verdict);
            Reply::Health(Box::new(health))
        }
    };
    let line = address.takes_details.then(|| serde_json::to_string(&WithFields { message: &reply, fields: &details }).ok());
    line.flatten().map_or(reply, |text| Reply::Plan { text })
}

/// The line that a client gets for a reply.
///
/// # Errors
///
/// The reply can't be written as JSON. This doesn't happen, because it has only texts and numbers.
pub fn line_of_reply(reply: Reply) -> Result<String, serde_json::Error> {
    match reply {
        Reply::Plan { text } if text.starts_with(PACKED) => Ok(text),
        reply => serde_json::to_string(&reply),
    }
}
