//! During an upgrade, the programs of the last release and today's meet at the socket, in both directions.
#![allow(clippy::unwrap_used)]

use pengine_control::{Event, Reply, ReplyDetails, RequestOptions, WithFields};
use pengine_controller::compat::parse_line;
use serde_json::{Value, json};

use crate::recorded;

#[test]
fn each_request_of_73f3cc43_is_read_and_written_alike() {
    for line in recorded::lines("sent-by-73f3cc43/requests.jsonl") {
        let (request, details, _) = parse_line(line.as_bytes()).unwrap();
        let message = match (details.ask, details.extended) {
            (Some(ask), _) => json!(ask),
            (None, Some(extended)) => json!(extended),
            (None, None) => json!(request),
        };
        let options: RequestOptions = serde_json::from_str(&line).unwrap();
        let mut kept = json!(WithFields { message: &message, fields: &options });
        kept["for_user"] = json!(details.for_user);
        recorded::assert_kept(&serde_json::from_str(&line).unwrap(), &kept);
    }
}

#[test]
fn each_reply_and_event_of_73f3cc43_is_read_and_written_alike() {
    for line in recorded::lines("sent-by-73f3cc43/answers.jsonl") {
        let sent: Value = serde_json::from_str(&line).unwrap();
        let kept = if sent.get("reply").is_some() {
            let reply: Reply = serde_json::from_str(&line).unwrap();
            let details: ReplyDetails = serde_json::from_str(&line).unwrap();
            json!(WithFields { message: &reply, fields: &details })
        } else {
            json!(serde_json::from_str::<Event>(&line).unwrap())
        };
        recorded::assert_kept(&sent, &kept);
    }
}
