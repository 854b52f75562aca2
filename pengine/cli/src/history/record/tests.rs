#![allow(clippy::unwrap_used)]

use serde_json::{Value, json};

use super::{Query, Record, events};

fn outage(time: i64, state: &str, length_ms: Option<u64>) -> Value {
    json!({"time": time, "kind": "outage", "service": "web", "parts_of": ["site"], "is_of_primary": false, "began_earlier": false,
           "state": state, "length_ms": length_ms, "back_on": length_ms.map(|_| "ash")})
}

fn change(time: i64, summary: &str) -> Value {
    json!({"time": time, "kind": "change", "number": time / 1000, "user": "ann", "program": "pengine", "node": "oak",
           "summary": summary, "subjects": ["oak"]})
}

fn record() -> Record {
    let entries = json!([
        {"time": 100, "kind": "beginning"},
        outage(1000, "over", Some(1_022_000)),
        {"time": 1000, "kind": "node_lost", "node": "elm"},
        {"time": 1005, "kind": "fencing", "node": "elm", "succeeded": false, "confirmed": false},
        {"time": 1900, "kind": "fencing", "node": "elm", "succeeded": false, "confirmed": false},
        change(3000, "changed node oak (standby=on)"),
        outage(3000, "over", Some(2000)),
        outage(4000, "withdrawn", None),
        outage(5000, "over", Some(3000)),
        change(6000, "changed node oak (without standby)"),
        outage(6001, "open", None),
        {"time": 6002, "kind": "failure", "resource": "web", "node": "oak", "operation": "start", "ended": 6022, "timed_out": true,
         "exit_status": 1},
    ]);
    Record::of(serde_json::from_value(entries).unwrap()).unwrap()
}

#[test]
fn each_incident_and_change_is_one_line_with_its_outages() {
    let record = record();
    let lines: Vec<String> = events::of(&record.entries).into_iter().map(|event| event.text).collect();
    let expected = [
        "Incident: elm was lost. The fencing of elm failed, 2 times. web was back on ash after 17 min 2 s. Clients also waited until the \
         loss was noticed.",
        "Change 3: ann (on oak, with pengine) changed node oak (standby=on). web was back on ash after 2 s.",
        "Interruption: web was back on ash after 3 s.",
        "Change 6: ann (on oak, with pengine) changed node oak (without standby). web is still down.",
        "Incident: The start of web on oak timed out.",
    ];
    assert_eq!(lines, expected);
}

#[test]
fn the_incidents_include_the_outage_of_a_move_whose_start_has_failed() {
    let record = record();
    let times: Vec<i64> =
        events::of(&record.entries).iter().filter(|event| event.has_failure()).map(|event| event.time).collect();
    assert_eq!(times, [1000, 6000, 6002]);
}

#[test]
fn downtime_counts_only_the_part_of_an_outage_that_lies_in_the_period() {
    let sums = |since, until| {
        let services = record().downtime(Query { since, until, ..Query::default() }, 6101, true).services;
        Vec::from_iter(services.iter().map(|web| (web.outages, web.after_failures_ms / 1000, web.other_ms / 1000, web.is_down)))
    };
    assert_eq!(sums(None, None), [(4, 1122, 5, true)]);
    assert_eq!(sums(Some(2000), Some(3001)), [(2, 22, 1, false)]);
    assert_eq!(sums(Some(3500), Some(4500)), []);
}

#[test]
fn a_period_that_the_record_does_not_cover_is_named() {
    let gaps = |since| record().gaps(Query { since: Some(since), ..Query::default() }).len();
    assert_eq!([gaps(99), gaps(100)], [1, 0]);
}

#[test]
fn a_name_that_neither_the_record_nor_the_cluster_has_is_refused() {
    let xml = "<cib validate-with='none'><configuration><resources><primitive id='db'/></resources></configuration></cib>";
    let present = || Some(pengine::Cib::parse(xml).unwrap());
    let is_known = |resource| {
        let mut query = Query::default();
        query.selection.resource = Some(resource);
        record().check_names(query.selection, present).is_ok()
    };
    assert_eq!(["web", "site", "db", "wbe"].map(is_known), [true, true, true, false]);
}
