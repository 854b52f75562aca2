//! Fencing by the nodes' own watchdogs.

use super::*;

/// In a whole core, the configurator sets `have-watchdog`.
const OPTIONS: &[(&str, &str)] = &[BY_WATCHDOG, ("have-watchdog", "true")];

fn whole() -> Bench {
    Bench::with_watchdogs(&configuration(OPTIONS, WEB, ""), &["n1", "n2", "n3"])
}

/// The state of n3 when it has been lost for long enough.
fn after_loss(mut bench: Bench) -> &'static str {
    bench.begin_term(&["n1", "n2"]);
    bench.wait(reset_ms() - 1_000);
    assert_eq!(bench.state("n3"), "unclean");
    bench.wait(1_000);
    bench.state("n3")
}

/// STON-5: a lost node counts as fenced after the wait, if a level names the watchdog and no host list leaves the node out.
#[test]
fn a_lost_node_counts_as_fenced_after_the_wait() {
    let cluster =
        |resources: &str, more: &str| Bench::with_watchdogs(&configuration(OPTIONS, resources, more), &["n1", "n2", "n3"]);
    assert_eq!(after_loss(whole()), "down");
    assert_eq!(after_loss(cluster(WEB, &levels(&["missing", "watchdog"]))), "down");
    assert_eq!(after_loss(cluster(WEB, &levels(&["missing"]))), "unclean");
    let limited = device("watchdog", &[("pcmk_host_list", "n1 n2")]).replace("fence_test", "fence_watchdog");
    assert_eq!(after_loss(cluster(&limited, "")), "unclean");
}

/// STON-5: corosync's pause counts once, unless a node would tell sbd late, or the lost one may have had quorum since.
#[test]
fn the_wait_counts_from_the_last_contact() {
    let wait_s = |configured: &str, old_nodes, terms: &[&[&str]]| {
        let cib = configuration(&[(BY_WATCHDOG.0, configured), OPTIONS[1], ("dc-deadtime", "0")], WEB, "");
        let mut bench = Bench::before_start(&cib);
        (bench.watchdog_ms, bench.old_nodes, bench.pause_ms) = (Some(10_000), old_nodes, 22_000);
        (bench.corosync.token_ms, bench.corosync.consensus_ms) = (10_000, 12_000);
        terms.iter().for_each(|nodes| bench.begin_term(nodes));
        (1..200).find(|_| {
            bench.wait(1_000);
            bench.state("n3") == "down"
        })
    };
    let split: &[&[&str]] = &[&["n1", "n2", "n3"], &["n1", "n2"]];
    assert_eq!([wait_s("-1", &[], split), wait_s("50s", &[], split)], [Some(35), Some(50)]);
    assert_eq!([wait_s("-1", &["n3"], split), wait_s("-1", &["n2"], split), wait_s("-1", &[], &split[1..])], [Some(62); 3]);
}

/// STON-7: a node that comes back in time is left on. It has fed its watchdog, so the next wait begins anew.
#[test]
fn a_return_ends_the_wait() {
    let mut bench = whole();
    bench.begin_term(&["n1", "n2"]);
    bench.wait(reset_ms() / 2);
    bench.begin_term(&["n1", "n2", "n3"]);
    assert_eq!((bench.state("n3"), bench.calls()), ("online", vec![]));
    assert_eq!(after_loss(bench), "down");
}

/// STON-11: an online target resets on request, and the requester gets a success after the wait, or when it is back.
#[test]
fn an_online_node_is_asked_to_reset() {
    for is_back_early in [false, true] {
        let mut bench = whole();
        bench.request(1, fence("n3", FenceAction::Reboot));
        bench.answer("n3: fence_watchdog reboot n3", 0);
        bench.wait(WATCHDOG_MS);
        bench.begin_term(&["n1", "n2"]);
        assert_eq!(bench.state("n3"), "unclean");
        if is_back_early {
            bench.runs.insert("n3", "restarted");
            bench.begin_term(&["n1", "n2", "n3"]);
        }
        bench.request(1, fence("n3", FenceAction::Reboot));
        bench.wait(reset_ms());
        assert_eq!((bench.results(), bench.calls()), (vec![(1, true)], vec![]));
        assert_eq!(bench.state("n3"), if is_back_early { "online" } else { "down" });
    }
}

/// STON-12: only one partition may have quorum, and a quorum device must decide before the watchdog resets.
#[test]
fn a_watchdog_needs_an_exclusive_quorum() {
    let state = |has_exclusive_quorum, device_sync_ms| {
        let mut bench = whole();
        bench.corosync = CorosyncState { has_exclusive_quorum, device_sync_ms, ..CorosyncState::default() };
        bench.begin_term(&["n1", "n2"]);
        bench.wait(2 * reset_ms());
        bench.state("n3")
    };
    assert_eq!(state(false, None), "unclean");
    assert_eq!(state(true, Some(WATCHDOG_MS)), "down");
    assert_eq!(state(true, Some(WATCHDOG_MS + 1)), "unclean");
}
