//! Which of two nodes waits before it fences the other (STON-48).

use super::*;

/// A cluster whose third node is off, and whose other two keep quorum alone.
fn pair(parameters: &[(&str, &str)]) -> Bench {
    let power = device("power", &[&[("pcmk_host_list", "n1 n2 n3")], parameters].concat());
    let mut bench = Bench::new(&configuration(&[("no-quorum-policy", "ignore")], &power, ""));
    bench.begin_term(&["n1", "n2"]);
    bench.wait(60_000);
    let call = bench.calls().remove(0);
    bench.answer(&call, 0);
    bench
}

/// After how many seconds a node that is left alone calls the device.
fn wait_of(bench: &mut Bench, node: &str) -> u64 {
    bench.begin_term(&[node]);
    let mut seconds = 0;
    while bench.calls().is_empty() {
        assert!(seconds < 60, "{node} never fences");
        bench.wait(1_000);
        seconds += 1;
    }
    seconds
}

#[test]
fn one_node_waits_unless_the_delays_differ() {
    for (delay, expected) in [("0", [0, 10]), ("3s", [3, 13]), ("n1:0s;n2:4s", [4, 0]), ("n1:2s", [0, 2])] {
        let waits = ["n1", "n2"].map(|node| wait_of(&mut pair(&[("pcmk_delay_base", delay)]), node));
        assert_eq!(waits, expected, "{delay}");
    }
}

#[test]
fn nobody_waits_for_a_node_that_corosync_still_reaches() {
    let mut bench = pair(&[]);
    bench.corosync.members = ["1", "2"].map(str::to_owned).into();
    assert_eq!(wait_of(&mut bench, "n2"), 0);
}

#[test]
fn a_request_waits_only_where_both_sides_can_have_quorum() {
    for (has_exclusive_quorum, calls) in [(true, 1), (false, 0)] {
        let mut bench = Bench::new(&configuration(&[], &device("power", &[("pcmk_host_list", "n1 n2")]), ""));
        bench.corosync.has_exclusive_quorum = has_exclusive_quorum;
        bench.begin_term(&["n2"]);
        bench.request(1, fence("n1", FenceAction::Reboot));
        assert_eq!(bench.calls().len(), calls);
        bench.wait(10_000);
        assert_eq!(bench.calls(), ["n2: power reboot n1"]);
    }
}
