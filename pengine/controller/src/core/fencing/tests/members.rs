//! Fencing while nodes come and go.

use super::super::Banishment;
use super::*;

/// STON-2: the result counts whichever nodes come and go, and one reason leads to one fencing.
#[test]
fn a_call_outlasts_terms_and_coordinators() {
    let mut bench = Bench::with_power(&[]);
    bench.begin_term(&["n1", "n2"]);
    bench.runs.insert("n3", "restarted");
    bench.begin_term(&["n1", "n2", "n3"]);
    bench.begin_term(&["n2", "n1"]);
    bench.answer("n1: power reboot n3", 0);
    bench.wait(30_000);
    assert_eq!((bench.state("n3"), bench.calls()), ("down", vec![]));
}

/// STON-2, STON-24: all devices switch off and then on, also if the target and the caller vanish, and quorum with them.
#[test]
fn a_reboot_by_two_devices_runs_to_its_end() {
    let devices = device("a", &[]) + &device("b", &[]);
    let mut bench = Bench::new(&configuration(&[], &devices, &(on_n1(&["a", "b"]) + &levels(&["a,b"]))));
    bench.request(1, fence("n3", FenceAction::Reboot));
    bench.answer("n1: a off n3", 0);
    bench.begin_term(&["n1", "n2"]);
    bench.answer("n1: b off n3", 0);
    assert_eq!(bench.state("n3"), "down");
    bench.begin_term(&["n2"]);
    bench.answer("n2: a on n3", 1);
    bench.answer("n2: b on n3", 0);
    assert!(bench.context().shared.fencing.history()[0].succeeded_at().is_some(), "a failed on is only logged");
}

#[test]
fn nodes_without_quorum_leave_the_schedulers_fencing_to_the_others() {
    let mut bench = Bench::with_power(&[]);
    bench.begin_term(&["n1", "n2"]);
    bench.begin_term(&["n2"]);
    assert!(bench.calls().is_empty() && bench.context().shared.fencing.active().is_empty());
}

/// STON-2: the target may be a healthy member of the majority by now.
#[test]
fn a_coordinator_without_quorum_calls_no_further_device() {
    let mut bench = Bench::with_power(&[]);
    bench.begin_term(&["n1", "n2"]);
    bench.answer("n1: power reboot n3", 1);
    bench.begin_term(&["n1"]);
    bench.wait(30_000);
    assert_eq!((bench.state("n3"), bench.calls()), ("unclean", vec![]));
}

#[test]
fn the_command_of_an_older_coordinator_counts_after_it() {
    let mut bench = Bench::with_power(&[]);
    bench.begin_term(&["n1", "n2"]);
    bench.begin_term_with(&["n2", "n1"], SharedState::default());
    bench.begin_term(&["n1", "n2"]);
    bench.answer("n1: power reboot n3", 0);
    bench.wait(30_000);
    assert_eq!((bench.state("n3"), bench.calls()), ("down", vec![]));
}

/// STON-3: a fenced daemon that survives never counts as online again. Its successor does.
#[test]
fn a_fenced_daemon_stays_out() {
    let mut bench = Bench::with_power(&[]);
    let theirs = bench.context().shared.clone();
    bench.request(1, fence("n3", FenceAction::Off));
    bench.answer("n1: power off n3", 0);
    assert_eq!(bench.state("n3"), "down");
    bench.request(2, Ask::ClearFencingHistory { node: None });
    bench.begin_term(&["n1", "n2"]);
    let mut merged = theirs;
    merged.merge("n1", "n1", &bench.context().shared);
    bench.begin_term_with(&["n1", "n2", "n3"], merged);
    assert_eq!((bench.state("n3"), bench.calls()), ("down", vec![]));
    bench.runs.insert("n3", "restarted");
    bench.begin_term(&["n1", "n2", "n3"]);
    assert_eq!(bench.state("n3"), "online");
}

/// STON-3: `fencing-reaction` says what a fenced node does.
#[test]
fn a_fenced_node_follows_the_option() {
    let reaction = |options: &[(&str, &str)]| Banishment::after_fencing(&Document::new(&configuration(options, "", "")).unwrap());
    assert_eq!(reaction(&[]), Banishment::Fenced);
    assert_eq!(reaction(&[("fencing-reaction", "stop")]), Banishment::Fenced);
    assert_eq!(reaction(&[("fence-reaction", "panic")]), Banishment::Panic);
}

/// STON-4: after a failure the target stays unclean, and the cluster tries again.
#[test]
fn failed_fencing_is_tried_again() {
    let mut bench = Bench::with_power(&[]);
    bench.begin_term(&["n1", "n2"]);
    bench.answer("n1: power reboot n3", 1);
    bench.answer("n2: power reboot n3", 1);
    assert_eq!((bench.state("n3"), bench.calls()), ("unclean", vec![]));
    bench.wait(6_000);
    bench.answer("n1: power reboot n3", 0);
    assert_eq!(bench.state("n3"), "down");
}
