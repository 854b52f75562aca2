//! The memo and the call records of a released daemon that has crashed with two starts under way. One of them has ended since.
#![allow(clippy::unwrap_used)]

use pengine_node::recovery::MemoEntry;
use serde_json::json;

use super::call_record::{Note, Record};
use super::memo_file;
use crate::recorded;

#[test]
fn the_memo_of_73f3cc43_opens_whole() {
    // The first line names the boot.
    for line in &recorded::lines("state-of-73f3cc43/memo/memo.jsonl")[1..] {
        let entry: MemoEntry = serde_json::from_str(line).unwrap();
        recorded::assert_kept(&serde_json::from_str(line).unwrap(), &json!(entry));
    }
    let (_, memo) = memo_file::read(&recorded::path("state-of-73f3cc43/memo")).unwrap();
    let memo = json!(memo);
    let own_state = memo["state"]["states"]["n1"].as_str().unwrap();
    assert!(own_state.contains(r#"name="ready""#) && own_state.contains("fail-count-web"), "{own_state}");
}

#[test]
fn the_call_records_of_73f3cc43_open_whole() {
    for (number, resource, has_ended) in [(23, "slow", false), (24, "quick", true)] {
        let name = format!("state-of-73f3cc43/memo/{number}");
        for line in recorded::lines(&name) {
            let note: Note = serde_json::from_str(&line).unwrap();
            recorded::assert_kept(&serde_json::from_str(&line).unwrap(), &json!(note));
        }
        let record = Record::read(&recorded::path(&name)).unwrap();
        assert_eq!(record.beginning.unwrap().resource.as_deref(), Some(resource));
        assert_eq!(record.end.is_some(), has_ended);
    }
}
