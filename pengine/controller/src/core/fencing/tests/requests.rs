//! Requests of people and programs, and the history.

use super::*;

fn history(bench: &Bench) -> Vec<String> {
    let xml = history_text(bench.context());
    xml.lines().filter(|line| line.contains("<fence_event")).map(|line| line.trim().to_owned()).collect()
}

/// STON-37: a request works in maintenance and without quorum, and one that has failed is over. STON-38: the action is the one
/// that was asked for, and a recent success can be enough.
#[test]
fn a_request_is_carried_out_at_once() {
    let mut bench = Bench::with_power(&[("maintenance-mode", "true")]);
    bench.begin_term(&["n1"]);
    bench.request(1, fence("n3", FenceAction::Off));
    bench.answer("n1: power off n3", 1);
    bench.wait(120_000);
    assert!(bench.calls().is_empty());
    bench.request(2, fence("N3", FenceAction::Off));
    bench.answer("n1: power off n3", 0);
    let since = |enough_since, action| {
        let (node, client) = ("n3".to_owned(), String::new());
        Ask::Fence(FenceRequest { node, action, enough_since: Some(enough_since), timeout_s: None, delay_s: 0, client })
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
    let mut bench = Bench::with_power(&[]);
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
    let mut bench = Bench::with_power(&[]);
    bench.request(1, fence("n3", FenceAction::Off));
    bench.request(2, fence("n3", FenceAction::Reboot));
    bench.answer("n1: power off n3", 0);
    bench.answer("n1: power reboot n3", 0);
}

/// STON-41: the history has pending, failed and successful fencing, outlasts coordinators, and keeps the newest 250 entries.
#[test]
fn the_history_tells_what_has_happened() {
    let mut bench = Bench::new(&configuration(&[], &device("power", &[("pcmk_host_list", "n3"), ("pcmk_delay_base", "5s")]), ""));
    bench.request(1, fence("n3", FenceAction::Off));
    let begun = r#"<fence_event action="off" target="n3" client="test" origin="n1""#;
    assert_eq!(history(&bench), [format!("{begun}/>")], "it is pending during its delay");
    bench.wait(5_000);
    bench.answer("n1: power off n3", 0);
    bench.begin_term(&["n2", "n1"]);
    assert_eq!(history(&bench), [format!(r#"{begun} caller="n1" completed="1700000005"/>"#)]);
    (2..300).for_each(|number| bench.request(number, fence("n2", FenceAction::Off)));
    let entries = history(&bench);
    assert!(entries.len() == 250 && entries[0].contains(r#"failure="there is no enabled fence device for it""#), "{entries:?}");
    bench.request(300, Ask::ClearFencingHistory { node: Some("n2".to_owned()) });
    assert!(history(&bench).is_empty());
}
