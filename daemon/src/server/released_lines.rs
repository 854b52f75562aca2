//! During an upgrade, the programs of the last release and today's meet at the socket, in both directions.
#![allow(clippy::unwrap_used)]

use pengine_control::{Event, Response, WithFields};
use pengine_controller::core::{Ask, Call};
use pengine_controller::protocol::RequestLine;
use serde_json::{Value, json};

use crate::recorded;

#[test]
fn each_request_of_73f3cc43_is_read_and_written_alike() {
    for line in recorded::lines("sent-by-73f3cc43/requests.jsonl") {
        let RequestLine { request, options, for_user } = RequestLine::parse(line.as_bytes()).unwrap();
        let mut kept = json!(WithFields { message: &request, fields: &options });
        kept["for_user"] = json!(for_user);
        if kept["request"] == "ask" {
            assert!(!matches!(Call::from(request).what, Ask::Unsupported { .. }), "{line}");
        }
        recorded::assert_kept(&serde_json::from_str(&line).unwrap(), &kept);
    }
}

#[test]
fn each_reply_and_event_of_73f3cc43_is_read_and_written_alike() {
    for line in recorded::lines("sent-by-73f3cc43/answers.jsonl") {
        let sent: Value = serde_json::from_str(&line).unwrap();
        let kept = if sent.get("reply").is_some() {
            json!(Response::from_json(&line).unwrap())
        } else {
            json!(serde_json::from_str::<Event>(&line).unwrap())
        };
        recorded::assert_kept(&sent, &kept);
    }
}
