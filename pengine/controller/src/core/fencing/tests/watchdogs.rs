//! Fencing by the nodes' own watchdogs.

use pengine_control::{AgentRequest, Refusal};

use super::super::watchdog_problem;
use super::*;

const WATCHDOG_MS: u64 = 30_000;
const BY_WATCHDOG: (&str, &str) = ("fencing-watchdog-timeout", "-1");
const WEB: &str = r#"<primitive id="web" class="ocf" provider="test" type="Web"/>"#;

fn reset_ms() -> u64 {
    2 * WATCHDOG_MS + CorosyncState::default().connected_ms()
}

fn with_watchdogs(cib: &Cib, nodes: &[&str]) -> Bench {
    let mut bench = Bench { watchdog_ms: Some(WATCHDOG_MS), ..Bench::before_start(cib) };
    bench.begin_term(nodes);
    bench
}

fn whole() -> Bench {
    with_watchdogs(&configuration(&[BY_WATCHDOG], WEB, ""), &["n1", "n2", "n3"])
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
        |resources: &str, more: &str| with_watchdogs(&configuration(&[BY_WATCHDOG], resources, more), &["n1", "n2", "n3"]);
    assert_eq!(after_loss(whole()), "down");
    assert_eq!(after_loss(cluster(WEB, &levels(&["missing", "watchdog"]))), "down");
    assert_eq!(after_loss(cluster(WEB, &levels(&["missing"]))), "unclean");
    let limited = device("watchdog", &[("pcmk_host_list", "n1 n2")]).replace("fence_test", "fence_watchdog");
    assert_eq!(after_loss(cluster(&limited, "")), "unclean");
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

/// STON-9: the watchdog of an unseen node counts. STON-10: the coordinator sets `have-watchdog`, and services start without a device.
#[test]
fn services_start_without_a_device_and_an_unseen_node() {
    let mut bench = with_watchdogs(&configuration(&[BY_WATCHDOG, ("dc-deadtime", "0")], WEB, ""), &["n1", "n2"]);
    assert_eq!(bench.core.document.named_option(&["have-watchdog"]), Some("true"));
    bench.wait(reset_ms() - 1_000);
    assert_eq!(bench.core.status().resources[0].role, "Stopped");
    bench.wait(2_000);
    assert_eq!(bench.core.status().resources[0].role, "Started");
}

/// STON-9: a node needs a watchdog that is quick enough, if the option covers it.
#[test]
fn the_option_needs_a_watchdog_on_each_node_that_it_covers() {
    let has_problem = |timeout, resources: &str, watchdog_ms| {
        watchdog_problem(&configuration(&[("fencing-watchdog-timeout", timeout)], resources, ""), 0, "n3", watchdog_ms).is_some()
    };
    assert!(has_problem("-1", "", None) && has_problem("10s", "", Some(WATCHDOG_MS)));
    assert!(!has_problem("0", "", None) && !has_problem("60s", "", Some(WATCHDOG_MS)));
    assert!(!has_problem("-1", &device("watchdog", &[("pcmk_host_list", "n1")]).replace("fence_test", "fence_watchdog"), None));
    let set = AgentRequest::SetOption { name: BY_WATCHDOG.0.to_owned(), value: Some("-1".to_owned()), set: None };
    let reply = with_power(&[]).ask(Request::Agent(set));
    assert!(matches!(&reply, Reply::Refused(Refusal::Invalid { reason }) if reason.contains("--watchdog")), "{reply:?}");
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
