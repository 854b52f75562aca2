//! A rolling upgrade needs the messages of the last release. The recorded ones have each kind, and each field that was seen in use.
#![allow(clippy::unwrap_used)]

use serde_json::json;

use super::supplement::Envelope;
use crate::recorded;

#[test]
fn each_message_of_73f3cc43_is_read_and_written_alike() {
    for line in recorded::lines("sent-by-73f3cc43/messages.jsonl") {
        let envelope: Envelope = serde_json::from_str(&line).unwrap();
        recorded::assert_kept(&serde_json::from_str(&line).unwrap(), &json!(envelope));
    }
}
