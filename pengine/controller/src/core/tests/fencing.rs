//! Fencing that depends on resources, on the configuration, or on the commands of administrators.

use crate::rejection::Rejection;
use pengine::transition::{Details, ElementKind, GraphAction};
use pengine_control::{AgentAnswer, AgentRequest, Aim, Change, FenceAction, NodeChange, ResourceChange};

use super::Bench;
use super::bench::*;
use crate::core::{Answer, Ask, Call, Command, IS_AUTOMATIC, Mode, Work, watchdog_problem};
use crate::verdict::Remedy;

fn change_node(bench: &mut Bench, node: &str, change: NodeChange) -> Answer {
    bench.ask(Ask::Change(Change::Node { node: node.to_owned(), change }))
}

/// STON-37: `pengine node fence` doesn't wait for the end of maintenance.
#[test]
fn a_command_in_maintenance_strikes_at_once_or_never() {
    let mut bench = Bench::with_power(&[("maintenance-mode", "true")]);
    change_node(&mut bench, "n3", NodeChange::Fence);
    for caller in ["n1", "n2", "n3"] {
        bench.answer(&format!("{caller}: power reboot n3"), 1);
    }
    assert!(bench.context().document.attributes("n3").is_empty());
    assert_eq!(bench.state("n3"), "online");
}

/// STON-40: a confirmation counts as a successful fencing without a device, but not for an online node.
#[test]
fn a_confirmation_ends_the_fencing_that_is_under_way() {
    let mut bench = Bench::with_power(&[]);
    assert!(matches!(change_node(&mut bench, "n3", NodeChange::ConfirmOff), Answer::Refused(_)));
    bench.begin_term(&["n1", "n2"]);
    bench.request(1, fence("n3", FenceAction::Reboot));
    change_node(&mut bench, "n3", NodeChange::ConfirmOff);
    assert_eq!((bench.state("n3"), bench.results()), ("down", vec![(1, true)]));
    assert!(bench.context().shared.fencing.active().is_empty() && bench.context().commands.is_empty());
}

#[test]
fn only_a_partition_with_quorum_offers_a_confirmation() {
    for (nodes, is_offered) in [(&["n1", "n2"][..], true), (&["n1"], false)] {
        let mut bench = Bench::with_power(&[]);
        bench.begin_term(nodes);
        while let Some(command) = bench.open.pop() {
            bench.report(command, 1, "");
        }
        let verdict = bench.core.overview().verdict();
        let mut remedies = verdict.issues().iter().filter_map(|issue| issue.remedy.as_ref());
        assert_eq!(remedies.any(|remedy| matches!(remedy, Remedy::ConfirmOff { .. })), is_offered, "{verdict:?}");
    }
}

#[test]
fn a_change_is_not_to_blame_for_what_waits_for_a_fencing_anyway() {
    let dummy = |id| format!(r#"<primitive id="{id}" class="ocf" provider="heartbeat" type="Dummy"/>"#);
    let homes = r#"<constraints><rsc_location id="a" rsc="web" node="n3" score="9"/><rsc_location id="b" rsc="mail" node="n1" score="9"/></constraints>"#;
    let mut bench = Bench::new(&configuration(&[], &[device("power", &[]), dummy("web"), dummy("mail")].concat(), homes));
    bench.begin_term(&["n1", "n2"]);
    let what = Ask::Change(Change::Resource { resource: "mail".to_owned(), change: ResourceChange::Stop });
    let call = Call { mode: Mode::Try(Aim::default()), ..Call::of(what) };
    let Answer::Forecast { forecast, .. } = bench.call(call) else { unreachable!("the dry run is refused") };
    let unrelated = |id: &str| forecast.unrelated.iter().any(|other| other == id);
    assert!(unrelated("web") && !unrelated("mail"), "{forecast:?}");
}

#[test]
fn the_dry_run_of_a_confirmation_fences_nobody() {
    let mut bench = Bench::with_power(&[]);
    bench.begin_term(&["n1", "n2"]);
    let what = Ask::Change(Change::Node { node: "n3".to_owned(), change: NodeChange::ConfirmOff });
    let call = Call { mode: Mode::Try(Aim::default()), ..Call::of(what) };
    let Answer::Forecast { forecast, .. } = bench.call(call) else { unreachable!("the dry run is refused") };
    assert_eq!(forecast.actions, []);
}

/// STON-45: a node is fenced while an agent still runs there, and that agent's result is not waited for.
#[test]
fn a_request_does_not_wait_for_agents() {
    let mut bench = Bench::with_power(&[]);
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
    assert!(bench.context().commands.is_empty());
    bench.report(monitor, 0, "");
    assert!(bench.context().document.history("n3", "dlm").is_none());
}

/// STON-44: agents learn by the old name of the option whether fencing is enabled.
#[test]
fn agents_learn_whether_fencing_is_enabled() {
    let mut bench = Bench::with_power(&[("fencing-enabled", "false")]);
    let reply = bench.ask(Ask::Agent(AgentRequest::GetOption { name: "stonith-enabled".to_owned(), set: None }));
    assert!(matches!(&reply, Answer::Agent(AgentAnswer::Values { values }) if values[0].value == "false"), "{reply:?}");
}

/// STON-1: a node counts as fenced after the device's success and not when it disappears, and loses its history.
#[test]
fn a_lost_node_is_unclean_until_a_device_has_succeeded() {
    let mut bench = Bench::with_power(&[]);
    bench.begin_term(&["n1", "n2"]);
    assert_eq!((bench.state("n3"), bench.context().document.history("n3", "power").is_some()), ("unclean", true));
    bench.answer("n1: power reboot n3", 0);
    assert_eq!((bench.state("n3"), bench.context().document.history("n3", "power").is_some()), ("down", false));
}

/// NODE-31: the notifications of a stop that fencing implies are owed until the fencing ends, in whichever term.
#[test]
fn notifications_wait_for_fencing_of_an_earlier_term() {
    let clone = r#"<clone id="dbs"><meta_attributes id="m"><nvpair id="n" name="notify" value="true"/></meta_attributes>
        <primitive id="db" class="ocf" provider="test" type="Db"/></clone>"#;
    let mut bench = Bench::new(&configuration(&[], &(device("power", &[]) + clone), &on_n1(&["power"])));
    bench.begin_term(&["n1", "n2"]);
    bench.begin_term(&["n2", "n1"]);
    let before = bench.context().counters.succeeded;
    assert_eq!(bench.context().shared.notifications.transitions().len(), 1);
    bench.answer("n1: power reboot n3", 0);
    assert_eq!(bench.context().counters.succeeded - before, 2, "both other instances hear of the stop");
    assert!(bench.context().shared.notifications.transitions().is_empty());
}

/// STON-20: without levels one device is enough. After a failure come the other devices, and then the other callers.
/// STON-15: a disabled device is not used.
#[test]
fn all_devices_and_callers_are_tried() {
    let disabled = with_meta(&device("disabled", &[]), "target-role", "Stopped");
    let devices = [disabled, device("a", &[]), device("other", &[("pcmk_host_list", "n1")]), device("b", &[])].concat();
    let mut bench = Bench::new(&configuration(&[], &devices, &on_n1(&["a", "b"])));
    bench.begin_term(&["n2", "n1"]);
    bench.answer("n1: a reboot n3", 1);
    bench.answer("n1: b reboot n3", 1);
    bench.answer("n2: a reboot n3", 0);
    assert_eq!((bench.state("n3"), bench.calls()), ("down", vec![]));
}

/// STON-21: the target is the last caller of a request, and none for the scheduler while other nodes are online.
#[test]
fn the_target_is_the_last_choice_of_caller() {
    let mut bench = Bench::with_power(&[]);
    bench.request(1, fence("n1", FenceAction::Off));
    for caller in ["n2", "n3", "n1"] {
        bench.answer(&format!("{caller}: power off n1"), 1);
    }
    let change = pengine_control::Change::Node { node: "n1".to_owned(), change: pengine_control::NodeChange::Fence };
    bench.ask(Ask::Change(change));
    bench.wait(100);
    bench.answer("n2: power reboot n1", 1);
    bench.answer("n3: power reboot n1", 1);
    assert!(bench.calls().is_empty());
}

/// STON-30: each device of a level has its own delay. STON-31: that of `priority-fencing-delay` is added once, and `on` never waits.
#[test]
fn delays_come_before_each_device() {
    let delayed = |id, delay| device(id, &[("pcmk_host_list", "n3"), ("pcmk_delay_base", delay)]);
    let web = with_meta(r#"<primitive id="web" class="ocf" provider="test" type="Web"></primitive>"#, "priority", "9");
    let places = on_n1(&["a", "b", "web"]).replace(r#"rsc="web" node="n1""#, r#"rsc="web" node="n3""#);
    let options = [("priority-fencing-delay", "10s"), ("no-quorum-policy", "ignore"), ("concurrent-fencing", "true")];
    let resources = [delayed("a", "2s"), delayed("b", "3s"), web].concat();
    let mut bench = Bench::new(&configuration(&options, &resources, &(places + &levels(&["a,b"]))));
    // The scheduler asks for the delay only if at most half of the nodes are online.
    bench.begin_term(&["n1"]);
    bench.wait(11_000);
    assert!(bench.calls().is_empty());
    bench.wait(1_000);
    bench.answer("n1: a off n3", 0);
    bench.wait(2_999);
    assert!(bench.calls().is_empty());
    bench.wait(1);
    bench.answer("n1: b off n3", 0);
    bench.answer("n1: a on n3", 0);
    bench.answer("n1: b on n3", 0);
}

/// STON-34: all devices that unfence must succeed, also those that only their agents mark. STON-35: the target calls them.
/// STON-36: the target then gets its attributes.
#[test]
fn all_devices_that_cut_off_have_to_unfence() {
    let disk = with_meta(&device("disk", &[]), "provides", "unfencing");
    let devices = [disk, device("power", &[]), device("scsi", &[])].concat();
    let mut bench = Bench::before_start(&configuration(
        &[("startup-fencing", "false"), ("dc-deadtime", "0"), ("no-quorum-policy", "ignore")],
        &devices,
        "",
    ));
    bench.begin_term(&["n1"]);
    bench.answer("n1: disk on n1", 0);
    bench.answer("n1: power metadata n1", 0);
    bench.answer_with("n1: scsi metadata n1", 0, IS_AUTOMATIC);
    assert!(!bench.context().document.attributes("n1").contains_key("#node-unfenced"));
    bench.answer("n1: scsi on n1", 0);
    let attributes = bench.context().document.attributes("n1");
    assert!(["#node-unfenced", "#digests-all", "#digests-secure"].iter().all(|name| attributes.contains_key(*name)));
    bench.begin_term(&["n1", "n2"]);
    bench.answer("n2: disk on n2", 3);
    assert_eq!((bench.calls(), bench.core.fencer.failures().count()), (vec![], 1), "no other node or device makes up for it");
}

/// STON-9: the watchdog of an unseen node counts. STON-10: the coordinator sets `have-watchdog`, and services start without a device.
#[test]
fn services_start_without_a_device_and_an_unseen_node() {
    let mut bench = Bench::with_watchdogs(&configuration(&[BY_WATCHDOG, ("dc-deadtime", "0")], WEB, ""), &["n1", "n2"]);
    assert_eq!(bench.context().document.named_option(&["have-watchdog"]), Some("true"));
    // Nobody knows its version, so it may tell sbd late.
    bench.wait(2 * WATCHDOG_MS + bench.corosync.connected_ms() - 1_000);
    assert_eq!(bench.core.overview().status().resources[0].role, "Stopped");
    bench.wait(2_000);
    assert_eq!(bench.core.overview().status().resources[0].role, "Started");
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
    let reply = Bench::with_power(&[]).ask(Ask::Agent(set));
    assert!(matches!(&reply, Answer::Refused(Rejection::Mistake(reason)) if reason.contains("--watchdog")), "{reply:?}");
}

/// STON-14: the status names a `msgwait` that is too short, once for all nodes.
#[test]
fn a_short_msgwait_is_a_problem() {
    for (message_wait_s, count) in [(35, 1), (60, 0)] {
        let mut bench = Bench::with_power(&[]);
        bench.details.sbd_times = Some(crate::core::SbdTimes { watchdog_s: 30, message_wait_s, delay_s: 0 });
        bench.begin_term(&["n1", "n2", "n3"]);
        let problems =
            bench.core.overview().verdict().problems().filter(|issue| issue.what.to_string().contains("msgwait")).count();
        assert_eq!(problems, count);
    }
}

/// STON-14: beside sbd's disks the option is harmless while a device can fence. The status and each change know when it isn't.
#[test]
fn a_node_without_a_watchdog_needs_a_device() {
    let power = device("power", &[("pcmk_host_list", "n1 n2 n3")]);
    let problems = |cib: &pengine::Cib| {
        let mut bench = Bench::before_start(cib);
        bench.begin_term(&["n1", "n2", "n3"]);
        let verdict = bench.core.overview().verdict();
        (verdict.problems().filter(|issue| issue.what.to_string().contains("watchdog fencing doesn't work")).count(), bench)
    };
    let by_level = configuration(&[BY_WATCHDOG], &power, &levels(&["power", "watchdog"]));
    assert_eq!(problems(&configuration(&[BY_WATCHDOG], "", "")).0, 3);
    let (count, mut bench) = problems(&configuration(&[BY_WATCHDOG], &power, ""));
    assert_eq!(count, 0);
    let change = pengine_control::Change::Cib(pengine_control::CibChange::Replace { xml: by_level.to_xml(), base: None });
    let reply = bench.ask(Ask::Change(change));
    assert!(matches!(&reply, Answer::Refused(Rejection::Obstacle(obstacle)) if obstacle.contains("sbd has disks")), "{reply:?}");
}
