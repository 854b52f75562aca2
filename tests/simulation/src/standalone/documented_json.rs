//! The JSON of the socket as the manual shows it. The daemon understands these requests, and its answers have all that clients read.

use pengine_control::Reply;
use serde_json::Value;

use super::Alone;

const WEB: &str = r#"<primitive id="web" class="ocf" provider="heartbeat" type="apache">
      <operations><op id="web-monitor" name="monitor" interval="10s"/></operations>
    </primitive>"#;

const CHANGED: &str = r#"{"reply":"changed","version":{"admin_epoch":0,"epoch":2,"num_updates":0}}"#;
const PLAN: &str = r#"{"reply":"plan","text":"Transition Summary:"}"#;
const CIB: &str = r#"{"reply":"cib","xml":"<cib/>","version":{"admin_epoch":0,"epoch":2,"num_updates":0}}"#;
const VALUES: &str = r#"{"reply":"agent","answer":"values","values":[{"node":"n1","value":"north"}]}"#;

/// Requests of the first released version, each with an answer that it understood.
const EXCHANGES: &[(&str, &str)] = &[
    (
        r#"{"request":"status"}"#,
        concat!(
            r#"{"reply":"status","local_node":"n1","#,
            r#""nodes":[{"name":"n1","online":true,"standby":false,"maintenance":false,"dc":true,"unclean":false}],"#,
            r#""resources":[{"id":"web","agent":"ocf:heartbeat:apache","role":"Started","node":"n1","managed":true,"#,
            r#""failed":false,"blocked":false,"pending":null}],"#,
            r#""failures":[{"resource":"web","operation":"monitor","interval_ms":10000,"node":"n1","exit_status":7,"#,
            r#""exit_text":"not running","reason":"","at":1700000000,"count":1}],"#,
            r#""have_quorum":true,"transition":{"state":"idle","number":2,"done":0,"total":0,"running":[],"next_check":1700000900},"#,
            r#""version":{"admin_epoch":0,"epoch":2,"num_updates":0},"text":"Node List:"}"#
        ),
    ),
    (r#"{"request":"cib","section":null}"#, CIB),
    (r#"{"request":"cib","section":"nodes"}"#, CIB),
    (
        r#"{"request":"cib","section":"colours"}"#,
        r#"{"reply":"refused","refusal":"unknown","what":"section","id":"colours","known":"configuration"}"#,
    ),
    (r#"{"request":"change","change":{"what":"node","node":"n1","change":{"change":"standby","on":true}},"dry_run":true}"#, PLAN),
    (
        r#"{"request":"change","change":{"what":"node","node":"n1","change":{"change":"maintenance","on":false}},"dry_run":false}"#,
        CHANGED,
    ),
    (
        concat!(
            r#"{"request":"change","change":{"what":"node","node":"n1","change":{"change":"attribute","name":"site","#,
            r#""value":"north","lifetime":"forever"}},"dry_run":false}"#
        ),
        CHANGED,
    ),
    (r#"{"request":"agent","agent":"get-attribute","name":"site","node":"n1","lifetime":null}"#, VALUES),
    (r#"{"request":"change","change":{"what":"resource","resource":"web","change":{"change":"stop"}},"dry_run":false}"#, CHANGED),
    (
        r#"{"request":"change","change":{"what":"resource","resource":"web","change":{"change":"start"}},"dry_run":false}"#,
        CHANGED,
    ),
    (
        r#"{"request":"change","change":{"what":"resource","resource":"web","change":{"change":"cleanup","node":null}},"dry_run":false}"#,
        CHANGED,
    ),
    (
        concat!(
            r#"{"request":"change","change":{"what":"cib","change":"patch","xml":"<modify><nvpair id=\"fencing\" "#,
            r#"value=\"false\"/></modify>","base":null},"dry_run":false}"#
        ),
        CHANGED,
    ),
    (
        concat!(
            r#"{"request":"change","change":{"what":"cib","change":"replace","xml":"<cib/>","#,
            r#""base":{"admin_epoch":0,"epoch":0,"num_updates":0}},"dry_run":false}"#
        ),
        concat!(
            r#"{"reply":"refused","refusal":"stale","base":{"admin_epoch":0,"epoch":0,"num_updates":0},"#,
            r#""present":{"admin_epoch":0,"epoch":2,"num_updates":0}}"#
        ),
    ),
    (r#"{"request":"metrics"}"#, r#"{"reply":"metrics","text":"pengined"}"#),
    (r#"{"request":"follow"}"#, r#"{"reply":"following"}"#),
];

/// The names whose values must be the same. Other texts may differ.
const TAGS: [&str; 3] = ["reply", "refusal", "answer"];

/// What is missing or different in an answer.
fn difference(old: &Value, new: &Value, path: &str) -> Option<String> {
    match (old, new) {
        (Value::Object(old), Value::Object(new)) => old.iter().find_map(|(name, value)| {
            let path = format!("{path}/{name}");
            match new.get(name) {
                None => Some(format!("{path} is missing")),
                Some(new) if TAGS.contains(&name.as_str()) && new != value => Some(format!("{path} is {new}")),
                Some(new) => difference(value, new, &path),
            }
        }),
        (Value::Array(old), Value::Array(new)) => {
            let example = old.first()?;
            new.iter().find_map(|new| difference(example, new, path))
        }
        (Value::String(_), Value::String(_)) | (Value::Number(_), Value::Number(_)) | (Value::Bool(_), Value::Bool(_)) => None,
        (Value::Null, Value::Null | Value::String(_) | Value::Number(_)) => None,
        _ => Some(format!("{path} is {new}, not like {old}")),
    }
}

#[test]
fn documented_requests_get_the_documented_answers() {
    let mut world = Alone::new(WEB, "");
    world.settle();
    world.kill("web");
    world.run_for(30_000);
    for (request, expected) in EXCHANGES {
        let reply: Reply = world.ask(serde_json::from_str(request).unwrap());
        let reply = serde_json::to_value(reply).unwrap();
        let expected: Value = serde_json::from_str(expected).unwrap();
        assert_eq!(difference(&expected, &reply, ""), None, "{request} got {reply}");
    }
}
