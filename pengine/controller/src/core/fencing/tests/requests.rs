//! Requests of people and programs, and the history.

use pengine::transition::{Details, ElementKind, GraphAction};
use pengine_control::{AgentAnswer, AgentRequest, Change, NodeChange};

use super::super::HISTORY_SECTION;
use super::*;

fn change_node(bench: &mut Bench, node: &str, change: NodeChange) -> Reply {
    bench.ask(Request::Change { change: Change::Node { node: node.to_owned(), change }, dry_run: false })
}

fn history(bench: &mut Bench) -> Vec<String> {
    let Reply::Cib { xml, .. } = bench.ask(Request::Cib { section: Some(HISTORY_SECTION.to_owned()) }) else { unreachable!() };
    xml.lines().filter(|line| line.contains("<fence_event")).map(|line| line.trim().to_owned()).collect()
}

/// STON-37: a request works in maintenance and without quorum, and one that has failed is over. STON-38: the action is the one
/// that was asked for, and a recent success can be enough.
#[test]
fn a_request_is_carried_out_at_once() {
    let mut bench = with_power(&[("maintenance-mode", "true")]);
    bench.begin_term(&["n1"]);
    bench.request(1, fence("n3", FenceAction::Off));
    bench.answer("n1: power off n3", 1);
    bench.wait(120_000);
    assert!(bench.calls().is_empty());
    bench.request(2, fence("N3", FenceAction::Off));
    bench.answer("n1: power off n3", 0);
    let since = |enough_since, action| {
        let (node, client) = ("n3".to_owned(), String::new());
        ExtendedRequest::Fence { node, action, enough_since: Some(enough_since), timeout_s: None, delay_s: 0, client }
    };
    bench.request(3, since(bench.now.epoch_s, FenceAction::Off));
    bench.request(4, since(bench.now.epoch_s, FenceAction::Reboot));
    bench.answer("n1: power reboot n3", 0);
    bench.request(5, since(bench.now.epoch_s + 1, FenceAction::Off));
    bench.answer("n1: power off n3", 0);
    assert_eq!(bench.results(), [(1, false), (2, true), (3, true), (4, true), (5, true)]);
}

/// STON-39: equal requests share one action, also when they are sent again to another coordinator.
#[test]
fn the_device_acts_once_for_equal_requests() {
    let mut bench = with_power(&[]);
    bench.request(1, fence("n3", FenceAction::Reboot));
    bench.request(2, fence("n3", FenceAction::Reboot));
    bench.begin_term(&["n2", "n1"]);
    bench.request(1, fence("n3", FenceAction::Reboot));
    bench.answer("n1: power reboot n3", 0);
    bench.request(2, fence("n3", FenceAction::Reboot));
    bench.wait(30_000);
    assert_eq!((bench.results(), bench.calls()), (vec![(1, true), (2, true)], vec![]));
}

#[test]
fn different_actions_for_one_target_take_turns() {
    let mut bench = with_power(&[]);
    bench.request(1, fence("n3", FenceAction::Off));
    bench.request(2, fence("n3", FenceAction::Reboot));
    bench.answer("n1: power off n3", 0);
    bench.answer("n1: power reboot n3", 0);
}

/// STON-37: `pengine node fence` doesn't wait for the end of maintenance.
#[test]
fn a_command_in_maintenance_strikes_at_once_or_never() {
    let mut bench = with_power(&[("maintenance-mode", "true")]);
    change_node(&mut bench, "n3", NodeChange::Fence);
    for caller in ["n1", "n2", "n3"] {
        bench.answer(&format!("{caller}: power reboot n3"), 1);
    }
    assert!(bench.core.document.attributes("n3").is_empty());
    assert_eq!(bench.state("n3"), "online");
}

/// STON-40: a confirmation counts as a successful fencing without a device, but not for an online node.
#[test]
fn a_confirmation_ends_the_fencing_that_is_under_way() {
    let mut bench = with_power(&[]);
    assert!(matches!(change_node(&mut bench, "n3", NodeChange::ConfirmOff), Reply::Refused(_)));
    bench.begin_term(&["n1", "n2"]);
    bench.request(1, fence("n3", FenceAction::Reboot));
    change_node(&mut bench, "n3", NodeChange::ConfirmOff);
    assert_eq!((bench.state("n3"), bench.results()), ("down", vec![(1, true)]));
    assert!(bench.core.shared.fencing.active().is_empty() && bench.core.commands.is_empty());
}

/// STON-41: the history has pending, failed and successful fencing, outlasts coordinators, and keeps the newest 250 entries.
#[test]
fn the_history_tells_what_has_happened() {
    let mut bench = Bench::new(&configuration(&[], &device("power", &[("pcmk_host_list", "n3"), ("pcmk_delay_base", "5s")]), ""));
    bench.request(1, fence("n3", FenceAction::Off));
    let begun = r#"<fence_event action="off" target="n3" client="test" origin="n1""#;
    assert_eq!(history(&mut bench), [format!("{begun}/>")], "it is pending during its delay");
    bench.wait(5_000);
    bench.answer("n1: power off n3", 0);
    bench.begin_term(&["n2", "n1"]);
    assert_eq!(history(&mut bench), [format!(r#"{begun} caller="n1" completed="1700000005"/>"#)]);
    (2..300).for_each(|number| bench.request(number, fence("n2", FenceAction::Off)));
    let entries = history(&mut bench);
    assert!(entries.len() == 250 && entries[0].contains(r#"failure="there is no fence device for it""#), "{entries:?}");
    bench.request(300, ExtendedRequest::ClearFencingHistory { node: Some("n2".to_owned()) });
    assert!(history(&mut bench).is_empty());
}

/// STON-45: a node is fenced while an agent still runs there, and that agent's result is not waited for.
#[test]
fn a_request_does_not_wait_for_agents() {
    let mut bench = with_power(&[]);
    let details = Details {
        resource: Some(vec![("id", "dlm".into()), ("class", "ocf".into()), ("type", "controld".into())]),
        ..Details::default()
    };
    let attributes = vec![("operation", "monitor".into()), ("on_node", "n3".into())];
    let probe = GraphAction { kind: ElementKind::Resource, id: 1, attributes, details: Some(Box::new(details)) };
    bench.open.push(Command {
        id: crate::core::CallId(1),
        node: "n3".to_owned(),
        work: Work::Operation(Box::new(crate::core::Operation::of(&probe, 1, "").unwrap())),
    });
    bench.begin_term(&["n1", "n2", "n3"]);
    let monitor = bench.open.remove(0);
    bench.request(1, fence("n3", FenceAction::Reboot));
    bench.answer("n1: power reboot n3", 0);
    assert!(bench.core.commands.is_empty());
    bench.report(monitor, 0, "");
    assert!(bench.core.document.history("n3", "dlm").is_none());
}

/// STON-44: agents learn by the old name of the option whether fencing is enabled.
#[test]
fn agents_learn_whether_fencing_is_enabled() {
    let mut bench = with_power(&[("fencing-enabled", "false")]);
    let reply = bench.ask(Request::Agent(AgentRequest::GetOption { name: "stonith-enabled".to_owned(), set: None }));
    assert!(matches!(&reply, Reply::Agent(AgentAnswer::Values { values }) if values[0].value == "false"), "{reply:?}");
}
