//! A rolling upgrade needs the messages of the last release. The recorded ones have each kind, and each field that was seen in use.
#![allow(clippy::unwrap_used)]

use pengine_control::{Refusal, Reply};
use pengine_controller::core::{Ask, Call, CallId, Command, RequestId, StartedInstance, Work};
use pengine_testing::recorded::{assert_kept, first_loss};
use serde_json::{Value, json};

use super::*;
use crate::message::{Join, Message, RecoveredState, Recovery};
use crate::term::Term;

const RECORDED: &str = include_str!("../../tests/recorded/messages-of-73f3cc43.jsonl");
const READER: Reader<'_> = Reader { id: NodeId(1), node: "alice", is_coordinator: false };

fn batch(messages: Vec<Message>) -> Batch {
    Batch { term: Some(Term { number: 3, coordinator: NodeId(1), origin: 9 }), messages, ..Batch::default() }
}

fn with_text(text: &str) -> Batch {
    batch(vec![Message::ShutdownAllowed(text.to_owned())])
}

fn written(batch: Batch) -> Value {
    json!(Envelope::of(batch).unwrap())
}

fn read(json: Value) -> Batch {
    serde_json::from_value::<Envelope>(json).unwrap().into_batch().unwrap()
}

#[test]
fn each_message_of_73f3cc43_is_read_and_written_alike() {
    for line in RECORDED.lines() {
        let envelope: Envelope = serde_json::from_str(line).unwrap();
        assert_kept(&serde_json::from_str(line).unwrap(), &json!(envelope));
    }
}

/// Each recorded line has one entry. The second part of a join or of a call is read only together with a first part.
#[test]
fn the_node_sends_each_message_as_73f3cc43_does() {
    let lines: Vec<Value> = RECORDED.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    for line in &lines {
        let first_part = match &line["supplements"][0][1] {
            entry if entry["Join"].is_object() => "Join",
            entry if entry["Request"].is_object() => "Ask",
            _ => {
                assert_kept(line, &written(read(line.clone())));
                continue;
            }
        };
        let mut expected = line["supplements"].clone();
        // Beside its state, that release sends a second memo for still older ones.
        if let Some(Value::Object(inheritance)) = expected.pointer_mut("/0/1/Join/inheritance") {
            inheritance.remove("node");
        }
        let mut losses = Vec::new();
        for partner in lines.iter().filter(|other| other["messages"][0][first_part].is_object()) {
            let mut whole = line.clone();
            whole["messages"] = partner["messages"].clone();
            losses.push(first_loss(&expected, &written(read(whole))["supplements"]));
        }
        assert!(losses.contains(&None), "{line} loses one of {losses:?}");
    }
}

#[test]
fn a_daemon_that_has_given_up_its_state_sends_a_node_and_no_state() {
    let join = Join { recovery: Recovery { state: RecoveredState::GivenUp, ..Recovery::default() }, ..Join::default() };
    let sent = batch(vec![Message::Join(Box::new(join))]);
    let json = written(sent.clone());
    let inheritance = &json["supplements"][0][1]["Join"]["inheritance"];
    assert!(inheritance["node"].is_object() && inheritance["state"].is_null(), "{inheritance}");
    assert_eq!(read(json), sent);
}

#[test]
fn a_request_of_a_later_release_is_refused_without_losing_its_batch() {
    let call = Box::new(Call::of(Ask::RemoteShutdown));
    let mut json = written(batch(vec![Message::Call { request: RequestId(1), call, wants_details: false }]));
    json["supplements"][0][1]["Request"] = json!({"later_ask": {"request": "ask", "ask": "unheard-of", "dry_run": false}});
    let [Message::Call { call, .. }] = &read(json).messages[..] else { unreachable!() };
    assert!(matches!(call.what, Ask::Unsupported { .. }), "{call:?}");
}

#[test]
fn the_messages_of_both_lists_keep_their_order() {
    let disk = || Message::DiskError(None);
    let sent = batch(vec![disk(), Message::Heartbeat, disk(), disk(), Message::ShutdownRequested, disk()]);
    assert_eq!(read(written(sent.clone())), sent);
}

#[test]
fn a_node_reads_only_its_own_commands_and_answers() {
    let (resource, class, kind) = ("db".to_owned(), "lsb".to_owned(), "db".to_owned());
    let instance = StartedInstance { resource, class, provider: None, kind, parameters: [].into() };
    let command = |node: &str| {
        let work = Work::Operation(Box::new(instance.probe(node)));
        Message::Command(Box::new(Command { id: CallId(7), node: node.to_owned(), work }))
    };
    let answer = |to| {
        let response = Box::new(Reply::Refused(Refusal::NoQuorum).into());
        Message::Answer { to: NodeId(to), request: RequestId(1), response }
    };
    let sent = batch(vec![command("a"), command("ab"), command("a\"b"), answer(1), answer(12)]);
    let kept = |node| {
        let part = &parts(sent.clone()).unwrap()[0];
        let read = Assembly::default().take(NodeId(2), part, Reader { node, ..READER }).unwrap().unwrap();
        read.messages.iter().zip(&sent.messages).map(|(read, sent)| read == sent).collect::<Vec<_>>()
    };
    assert_eq!(kept("a"), [true, false, true, true, false]);
    assert_eq!(kept("a\"b"), [false, false, true, true, false]);
}

#[test]
fn only_the_coordinator_reads_reports() {
    let line = RECORDED.lines().find(|line| line.contains(r#"{"Found":"#)).unwrap();
    for is_coordinator in [false, true] {
        let read = Envelope::read(line.as_bytes(), Reader { is_coordinator, ..READER }).unwrap().into_batch().unwrap();
        assert_eq!(read.messages.iter().any(|message| matches!(message, Message::WorkerReport(_))), is_coordinator);
    }
}

#[test]
fn large_messages_are_split_and_put_together() {
    let large = with_text(&"long ".repeat(200_000));
    let parts_of_it = parts(large.clone()).unwrap();
    assert_eq!(parts_of_it.len(), 4);
    let mut assembly = Assembly::default();
    for part in &parts_of_it[..3] {
        assert_eq!(assembly.take(NodeId(1), part, READER).unwrap(), None);
        // Another's message in between is another message.
        let small = with_text("short");
        assert_eq!(assembly.take(NodeId(2), &parts(small.clone()).unwrap()[0], READER).unwrap(), Some(small));
    }
    assert_eq!(assembly.take(NodeId(1), &parts_of_it[3], READER).unwrap(), Some(large));
}

#[test]
fn a_message_without_its_first_part_is_ignored() {
    let parts = parts(with_text(&"long ".repeat(100_000))).unwrap();
    let mut assembly = Assembly::default();
    assert_eq!(assembly.take(NodeId(1), &parts[0], READER).unwrap(), None);
    assembly.forget();
    assert_eq!(assembly.take(NodeId(1), &parts[1], READER).unwrap(), None);
}

#[test]
fn an_invalid_message_is_an_error() {
    assert!(Assembly::default().take(NodeId(1), b"\x03hello", READER).is_err());
    assert_eq!(Assembly::default().take(NodeId(1), b"", READER).unwrap(), None);
}
