//! `check`, `audit` and the daemon agree on which nodes can be fenced.

use pengine::Cib;
use pengine::audit::{Audit, Caveat};
use pengine::cib::EditableCib;
use pengine::crm_language::{LoadMode, LoadOptions, load};

use super::Bench;
use super::bench::{configuration, device};

const NODES: [&str; 3] = ["n1", "n2", "n3"];

/// The nodes that the daemon doesn't fence when they are lost, although all agents succeed and know all nodes.
fn unfenced_by_daemon(cib: &Cib) -> Vec<&'static str> {
    let stays_unclean = |lost: &&str| {
        let mut bench = Bench::before_start(cib);
        bench.watchdog_ms = Some(5_000);
        bench.begin_term(&NODES);
        bench.begin_term(&NODES.into_iter().filter(|node| node != lost).collect::<Vec<_>>());
        for _ in 0..30 {
            while let Some(command) = bench.open.pop() {
                bench.report(command, 0, "n1\nn2\nn3\n");
            }
            bench.wait(10_000);
        }
        bench.state(lost) == "unclean"
    };
    NODES.into_iter().filter(stays_unclean).collect()
}

fn unfenceable_for_check(cib: &Cib) -> String {
    let findings = pengine::check::check(&cib.to_xml(), 0).unwrap();
    let named =
        findings.findings.iter().find_map(|finding| finding.message.strip_prefix("no device can fence ")?.split(';').next());
    named.unwrap_or_default().to_owned()
}

fn unfenceable_for_audit(cib: &Cib) -> String {
    let audit = Audit::begin(cib, &pengine::Settings::default());
    let nodes = |caveat: &Caveat| if let Caveat::Unfenceable(nodes) = caveat { Some(nodes.join(", ")) } else { None };
    audit.caveats().iter().find_map(nodes).unwrap_or_default()
}

#[track_caller]
fn assert_unfenceable(cib: &Cib, nodes: &str) {
    let verdicts = [unfenceable_for_check(cib), unfenceable_for_audit(cib), unfenced_by_daemon(cib).join(", ")];
    assert_eq!(verdicts, [nodes; 3], "check, audit and the daemon for {}", cib.to_xml());
}

/// STON-18: lists, maps and `pcmk_host_check` say which nodes a device serves.
#[test]
fn all_agree_on_lists_and_maps() {
    const LIST: &str = "pcmk_host_list";
    const MAP: &str = "pcmk_host_map";
    const CHECK: &str = "pcmk_host_check";
    let cases: [(&[(&str, &str)], &str); 17] = [
        (&[(LIST, "n1&#9;n2&#9;n3")], ""),
        (&[(LIST, "N1,n2;&#10; N3")], ""),
        (&[(LIST, "")], "n1, n2, n3"),
        (&[(LIST, "n1 n22")], "n2, n3"),
        (&[(MAP, "n1:1,n2:2,n3:3")], "n2, n3"),
        (&[(MAP, "n1:1;N2=2,3&#9;n3:4")], ""),
        (&[(MAP, r"n1:my\ n2:2")], "n2, n3"),
        (&[(MAP, "n1:1;n2;n3")], "n2, n3"),
        (&[(MAP, "")], ""),
        (&[(LIST, "n1"), (MAP, "n3:1")], "n2"),
        (&[(CHECK, "static-list")], "n1, n2, n3"),
        (&[(CHECK, "static-list"), (MAP, "n2:1")], "n1, n3"),
        (&[(CHECK, "none"), (LIST, "n1")], ""),
        (&[(CHECK, "status"), (LIST, "n1")], ""),
        (&[(CHECK, "dynamic-list"), (LIST, "n1")], ""),
        (&[(CHECK, "misspelled"), (LIST, "n1")], "n2, n3"),
        (&[(CHECK, "misspelled")], ""),
    ];
    for (parameters, nodes) in cases {
        assert_unfenceable(&configuration(&[], &device("power", parameters), ""), nodes);
    }
    assert_unfenceable(&configuration(&[], &device("power", &[(LIST, "n1 n2")]).replace("stonith", "STONITH"), ""), "n3");
}

/// STON-5, STON-15 to STON-17, STON-21 to STON-23: a device needs a caller, a level needs all its devices, and watchdogs count.
#[test]
fn all_agree_on_callers_levels_and_watchdogs() {
    const ALL: &str = "primitive all stonith:fence_test params pcmk_host_check=none";
    const ONE: &str = "primitive one stonith:fence_test params pcmk_host_list=n1";
    const DOG: &str = "primitive dog stonith:fence_watchdog params pcmk_host_list=n2";
    const TIMEOUT: &str = "property fencing-watchdog-timeout=10s";
    let cases: [(&[&str], &str); 18] = [
        (&[ONE, &format!("{ALL} meta target-role=Stopped")], "n2, n3"),
        (&[ONE, ALL, "group both all meta target-role=stopped"], "n2, n3"),
        (&[ALL, "location a all -inf: n1"], ""),
        (&[ALL, "location a all -inf: n1", "location b all -5: n2"], "n3"),
        (&[ALL, "clone alls all", "location a alls -inf: n1", "location b alls -inf: n3"], "n2"),
        (&[ALL, "property symmetric-cluster=false"], "n1, n2, n3"),
        (
            &[
                "primitive own stonith:fence_test params 2: rule #uname eq n1 pcmk_host_list=\"n1 n2\" params 1: pcmk_host_list=n3",
            ],
            "n1",
        ),
        (&[ALL, ONE, "fencing_topology n1: one,all n2: one,all"], "n2"),
        (&[ALL, ONE, "fencing_topology n2: one all"], ""),
        (&[ALL, ONE, "fencing_topology pattern:n[12] one"], "n2"),
        (&[ONE, "property have-watchdog=true"], "n2, n3"),
        (&[TIMEOUT, "primitive web Dummy"], ""),
        (&[ONE, "property stonith-watchdog-timeout=-1"], ""),
        (&[ONE, DOG], "n2, n3"),
        (&[ONE, DOG, TIMEOUT], "n3"),
        (&[ONE, TIMEOUT, "fencing_topology n2: one"], "n2"),
        (&[ONE, DOG, TIMEOUT, "fencing_topology n2: one dog"], "n3"),
        (&[ONE, &format!("{TIMEOUT} no-quorum-policy=ignore")], "n2, n3"),
    ];
    for (commands, nodes) in cases {
        let mut cib = EditableCib::parse(&configuration(&[], "", "<constraints/>").to_xml()).unwrap();
        load(&mut cib, &commands.join("\n"), &LoadOptions::new(LoadMode::Add)).unwrap();
        assert_unfenceable(&Cib::parse(cib.to_xml()).unwrap(), nodes);
    }
}
