//! Requests of people that meet something else: a migration, a lost quorum, a failed promotion.

use pengine_control::{Change, Lifetime, NodeChange, Refusal, Reply, Request, ResourceChange};

use super::{POWER, mark, usual, whole};
use crate::agents::Fault;
use crate::site::{Site, name};
use crate::tools::{attribute_update, node_change, replacement, resource_change};
use crate::world::World;

const DATABASE: &str = "primitive db Dummy\nclone dbs db meta promotable=true";

fn move_guest(world: &mut World, node: u32) {
    world.change(1, resource_change("vm", ResourceChange::Move { node: Some(name(node)) }));
    world.run_for(5_000);
}

fn score(world: &mut World, node: u32, value: &str) {
    world.tool(node, attribute_update("master-db", Some(value), Lifetime::Reboot, false, None));
    world.run_for(5_000);
}

fn hazard(world: &mut World, change: Change) -> String {
    let forecast = world.details(1, Request::Change { change, dry_run: true }).unwrap().forecast.unwrap();
    forecast.hazard.unwrap_or_default()
}

/// NODE-36: services that become managed on a node that has left get it fenced.
#[test]
fn a_dry_run_warns_if_the_end_of_a_maintenance_gets_the_node_fenced() {
    let mut world = whole("");
    let maintenance = |on| node_change(3, NodeChange::Maintenance { on });
    world.change(1, maintenance(true));
    assert_eq!(hazard(&mut world, maintenance(false)), "");
    world.stop_daemon(3);
    world.run_for(60_000);
    assert_eq!(hazard(&mut world, mark(1)), "");
    assert!(hazard(&mut world, maintenance(false)).starts_with("this change causes n3 to be fenced"));
    world.change(1, maintenance(false));
    world.run_for(10_000);
    assert_eq!(world.fenced(), [3]);
}

#[test]
fn a_dry_run_warns_if_fencing_is_disabled_while_a_node_is_lost() {
    let mut world = whole("");
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.power_off(3);
    world.run_for(60_000);
    let warning = hazard(&mut world, replacement(&usual("property fencing-enabled=false")));
    assert!(warning.starts_with("resources may still be running on n3"), "{warning}");
}

#[test]
fn an_interrupted_migration_goes_on_although_there_was_one_before() {
    let mut world = Site::of(3).running(&format!("{POWER}primitive vm Dummy meta allow-migrate=true\nlocation home vm 100: n2"));
    move_guest(&mut world, 3);
    move_guest(&mut world, 2);
    world.fault(2, "vm", "migrate_to", Fault::Holds);
    move_guest(&mut world, 3);
    world.change(1, mark(1));
    let refresh = world.ask(1, Request::Refresh { resource: "vm".to_owned(), node: None });
    assert!(matches!(refresh, Reply::Refused(Refusal::Invalid { .. })), "{refresh:?}");
    world.mend();
    world.run_for(5_000);
    assert_eq!((world.active("vm"), world.calls("vm", "migrate_from").len(), world.calls("vm", "start").len()), (vec![3], 3, 1));
}

/// EXEC-12: the history of the target has the second half of the migration, and that of the source keeps the first.
#[test]
fn a_migrated_guest_is_not_restarted_when_its_new_node_loses_its_history() {
    let configuration = "primitive vm Dummy meta allow-migrate=true\nlocation home vm 100: n2\n\
                         primitive user Dummy\norder later Mandatory: vm user";
    let refresh = |world: &mut World| {
        let (resource, node) = ("vm".to_owned(), Some(name(3)));
        let plan = world.ask(1, Request::TryRefresh { resource: resource.clone(), node: node.clone() });
        assert!(matches!(&plan, Reply::Plan { text } if text.contains("All resources stay as they are")), "{plan:?}");
        world.ask(1, Request::Refresh { resource, node });
    };
    for erase in [refresh, |world: &mut World| world.crash_daemon(3)] {
        let mut world = Site::of(3).running(&format!("{POWER}{configuration}"));
        move_guest(&mut world, 3);
        let stops = |world: &World| ["vm", "user"].map(|resource| world.calls(resource, "stop").len());
        let before = stops(&world);
        erase(&mut world);
        world.run_for(60_000);
        assert_eq!((world.active("vm"), stops(&world)), (vec![3], before));
    }
}

/// NODE-9: a node doesn't leave while a guest is on its way there.
#[test]
fn the_target_of_a_migration_waits_before_it_leaves() {
    let mut world = Site::of(3).running(&format!("{POWER}primitive vm Dummy meta allow-migrate=true\nlocation home vm 100: n2"));
    world.fault(2, "vm", "migrate_to", Fault::Holds);
    move_guest(&mut world, 3);
    world.stop_daemon(3);
    world.run_for(5_000);
    assert!(world.daemon(3).is_some());
    world.mend();
    world.run_until(10_000, |world| world.daemon(3).is_none());
    world.run_for(10_000);
    assert_eq!(world.active("vm").len(), 1);
}

/// EXEC-11: a guest that has arrived on the target is found there, although the source has lost its history.
#[test]
fn a_guest_is_found_after_the_source_has_rebooted() {
    let configuration = "property stonith-enabled=false\nprimitive vm Dummy meta allow-migrate=true\nlocation home vm 100: n2\n\
                         location next vm 50: n3";
    let mut world = Site { token_ms: 10_000, boot_ms: Some(5_000), ..Site::of(3) }.running(configuration);
    world.change(1, node_change(2, NodeChange::Standby { on: true }));
    world.run_until(5_000, |world| world.is_calling("vm", "migrate_to"));
    world.hang_daemon(1, 1_000);
    world.run_until(500, |world| !world.is_calling("vm", "migrate_to"));
    world.run_for(100);
    world.reset(2);
    world.run_for(60_000);
    assert_eq!((world.active("vm"), world.calls("vm", "start").len()), (vec![3], 1), "the guest is not started anew");
}

/// NODE-18: with `freeze`, the source of a migration doesn't start a guest that may run on a lost target.
#[test]
fn a_frozen_source_does_not_start_its_departed_guest() {
    let guest = "property no-quorum-policy=freeze\nprimitive vm Dummy meta allow-migrate=true\nlocation home vm 100: n2";
    let mut world = Site::of(3).running(&format!("{POWER}{guest}"));
    world.fault(3, "vm", "migrate_from", Fault::Takes(6_000));
    move_guest(&mut world, 3);
    world.power_off(1);
    world.cut(&[3]);
    world.run_for(60_000);
    assert_eq!(world.active("vm"), [3]);
}

#[test]
fn a_failed_promotion_is_tried_again_without_another_event() {
    let mut world = Site::of(3).running(&format!("{POWER}{DATABASE}"));
    world.fault(2, "db", "promote", Fault::Exits(1));
    world.tool(2, attribute_update("master-db", Some("10"), Lifetime::Reboot, false, None));
    world.run_until(5_000, |world| world.is_calling("db", "demote"));
    world.mend();
    world.run_until(5_000, |world| world.promoted("db") == [2]);
}

#[test]
fn a_restart_includes_an_instance_that_was_demoted() {
    let mut world = Site::of(3).running(&format!("{POWER}{DATABASE}"));
    score(&mut world, 2, "10");
    score(&mut world, 3, "1000");
    assert_eq!(world.promoted("db"), [3]);
    world.change(1, resource_change("dbs", ResourceChange::Restart));
    world.run_for(10_000);
    let mut stopped: Vec<u32> = world.calls("db", "stop").iter().map(|call| call.node).collect();
    stopped.sort_unstable();
    assert_eq!((stopped, world.active("db")), (vec![1, 2, 3], vec![1, 2, 3]));
}

#[test]
fn a_switchover_does_not_restart_a_primary_that_has_recovered_from_a_failure() {
    let monitors = "op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted";
    let mut world = Site::of(3).running(&format!("{POWER}primitive db Dummy {monitors}\nclone dbs db meta promotable=true"));
    score(&mut world, 2, "500");
    world.fault(2, "db", "monitor", Fault::Exits(1));
    world.run_until(10_000, |world| !world.calls("db", "stop").is_empty());
    world.mend();
    world.run_for(10_000);
    score(&mut world, 2, "500");
    assert_eq!((world.promoted("db"), world.calls("db", "stop").len()), (vec![2], 1));
    score(&mut world, 3, "1000");
    world.change(1, mark(1));
    world.run_for(10_000);
    assert_eq!((world.promoted("db"), world.calls("db", "stop").len()), (vec![3], 1));
}

#[test]
fn nothing_is_restarted_without_quorum() {
    let mut world = whole("property no-quorum-policy=freeze");
    let home = world.active("queue")[0];
    world.nodes().filter(|&node| node != home).for_each(|node| world.power_off(node));
    world.run_for(20_000);
    assert!(matches!(world.try_change(home, resource_change("queue", ResourceChange::Restart)), Reply::Refused(_)));
    assert_eq!(world.active("queue"), [home]);
}

const GROUP: &str = "property stonith-enabled=false\nprimitive a Dummy\nprimitive b Dummy\ngroup both a b";

/// Pacemaker's tools force each change, because they work without quorum.
#[test]
fn a_forced_removal_ends_at_a_failed_stop() {
    let mut world = Site::of(3).running(GROUP);
    world.fault(None, "b", "stop", Fault::Exits(1));
    let request = world.request_change(1, replacement("property stonith-enabled=false"), true);
    assert!(matches!(world.wait_for_reply(1, request), Reply::Refused(_)));
    assert_eq!(world.active("a").len(), 1);
}

#[test]
fn an_unmanaged_group_is_removed_only_after_it_was_told_to_stop_and_then_in_order() {
    let mut world = Site::of(3).running(GROUP);
    world.change(1, resource_change("both", ResourceChange::Unmanage));
    let reply = world.try_change(1, replacement("property stonith-enabled=false"));
    assert!(matches!(&reply, Reply::Refused(refusal) if refusal.to_string().contains("not managed: a, b")), "{reply:?}");
    world.change(1, resource_change("both", ResourceChange::Stop));
    world.change(1, replacement("property stonith-enabled=false"));
    world.run_for(5_000);
    assert!(world.calls("b", "stop")[0].ended.unwrap().at_ms <= world.calls("a", "stop")[0].began_ms);
}

#[test]
fn what_is_removed_in_maintenance_keeps_its_order_after_a_refresh_and_in_two_changes() {
    let mut world = Site::of(3).running(GROUP);
    world.ask(1, Request::Refresh { resource: "a".to_owned(), node: None });
    world.run_for(5_000);
    world.change(1, replacement(&GROUP.replace("=false", "=false maintenance-mode=true")));
    world.change(1, replacement("property stonith-enabled=false maintenance-mode=true\nprimitive b Dummy"));
    world.change(1, replacement("property stonith-enabled=false maintenance-mode=true"));
    world.fault(None, "b", "stop", Fault::Takes(2_000));
    world.change(1, replacement("property stonith-enabled=false"));
    world.run_for(10_000);
    assert!(world.calls("b", "stop")[0].ended.unwrap().at_ms <= world.calls("a", "stop")[0].began_ms);
}

#[test]
fn what_is_removed_in_maintenance_stops_in_the_reverse_order_of_its_start() {
    let services = "primitive b Dummy\nprimitive a Dummy\nprimitive c Dummy\ngroup both c a\norder later both b";
    let mut world = Site::of(1).off(&format!("property stonith-enabled=false\n{services}"));
    world.fault(None, "b", "start", Fault::Takes(2_000));
    world.fault(None, "a", "start", Fault::Takes(2_000));
    world.boot(1);
    world.run_for(60_000);
    world.change(1, replacement("property stonith-enabled=false maintenance-mode=true"));
    world.fault(None, "b", "stop", Fault::Takes(8_000));
    world.change(1, replacement("property stonith-enabled=false"));
    // This brings a new decision while the first stop runs.
    world.run_for(2_000);
    world.change(1, mark(1));
    world.run_for(30_000);
    let [b, a, c] = ["b", "a", "c"].map(|service| world.calls(service, "stop")[0]);
    assert!(b.ended.unwrap().at_ms <= a.began_ms && a.ended.unwrap().at_ms <= c.began_ms);
}

#[test]
fn the_dry_run_of_a_removal_that_would_be_refused_says_so() {
    let kept = "property stonith-enabled=false\nprimitive b Dummy meta is-managed=false";
    let mut world = Site::of(3).running(GROUP);
    world.change(1, replacement(&format!("{kept}\nprimitive a Dummy\ngroup both a b")));
    for dry_run in [true, false] {
        let reply = world.ask(1, Request::Change { change: replacement(kept), dry_run });
        assert!(matches!(&reply, Reply::Refused(Refusal::Invalid { reason }) if reason.contains("not stop")), "{reply:?}");
    }
}

#[test]
fn the_dry_run_of_a_refresh_shows_the_end_of_a_shutdown_lock() {
    let mut world =
        Site::of(3).running(&format!("{POWER}primitive a Dummy\nlocation home a 100: n3\nproperty shutdown-lock=true"));
    world.stop_daemon(3);
    world.run_for(20_000);
    let (resource, node) = ("a".to_owned(), Some(name(3)));
    let plan = world.ask(1, Request::TryRefresh { resource: resource.clone(), node: node.clone() });
    assert!(matches!(&plan, Reply::Plan { text } if text.contains("* Start ")), "{plan:?}");
    assert!(world.active("a").is_empty());
    world.ask(1, Request::Refresh { resource, node });
    world.run_for(5_000);
    assert_eq!(world.active("a").len(), 1);
}

fn plan_of(world: &mut World, change: Change) -> String {
    let Reply::Plan { text } = world.ask(1, Request::Change { change, dry_run: true }) else { panic!() };
    text
}

#[test]
fn the_removal_of_a_blocked_service_gets_no_node_fenced() {
    let mut world = Site::of(3).running(&format!("{POWER}primitive a Dummy op stop on-fail=block"));
    world.fault(None, "a", "stop", Fault::Exits(1));
    world.change(1, resource_change("a", ResourceChange::Stop));
    world.run_for(5_000);
    let request = world.request_change(1, replacement(POWER), true);
    let reply = world.wait_for_reply(1, request);
    assert!(matches!(&reply, Reply::Refused(Refusal::Invalid { reason }) if reason.contains("would be fenced")), "{reply:?}");
    world.run_for(30_000);
    assert!(world.fenced().is_empty());
}

#[test]
fn a_refresh_spares_a_lost_node_that_it_names() {
    let mut world = Site::of(3).running(&format!("{POWER}primitive a Dummy\nlocation home a 100: n3"));
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.cut(&[3]);
    world.run_for(20_000);
    let reply = world.ask(1, Request::Refresh { resource: "a".to_owned(), node: Some(name(3)) });
    assert!(matches!(&reply, Reply::Refused(Refusal::Invalid { reason }) if reason.contains("n3 is lost")), "{reply:?}");
}

#[test]
fn the_end_of_a_standby_includes_one_that_lasts_until_the_reboot() {
    let mut world = Site::of(3).running(&format!("{POWER}primitive a Dummy\nlocation home a 100: n3"));
    world.tool(3, attribute_update("standby", Some("on"), Lifetime::Reboot, false, None));
    world.run_for(5_000);
    assert!(plan_of(&mut world, node_change(3, NodeChange::Standby { on: false })).contains("-> n3"));
    world.change(1, node_change(3, NodeChange::Standby { on: false }));
    world.run_for(5_000);
    assert_eq!(world.active("a"), [3]);
}

#[test]
fn a_change_that_is_not_saved_leaves_a_transient_standby() {
    let mut world = Site::of(3).running(&format!("{POWER}primitive a Dummy"));
    world.tool(3, attribute_update("standby", Some("on"), Lifetime::Reboot, false, None));
    world.change(1, node_change(3, NodeChange::Standby { on: true }));
    world.nodes().for_each(|node| world.machine_mut(node).disk.is_full = true);
    let reply = world.try_change(1, node_change(3, NodeChange::Standby { on: false }));
    assert!(matches!(reply, Reply::Refused(Refusal::NotSaved { .. })), "{reply:?}");
    assert_eq!(world.query(3, 3, "standby").as_deref(), Some("on"));
}

#[test]
fn the_dry_run_of_a_cleanup_starts_nothing_that_has_recovered() {
    let mut world = whole("");
    for resource in ["ip", "stateful"] {
        let node = world.promoted(resource).into_iter().chain(world.active(resource)).next().map(name);
        world.ask(1, Request::FailResource { resource: resource.to_owned(), node });
        world.run_for(30_000);
        let plan = plan_of(&mut world, resource_change(resource, ResourceChange::Cleanup { node: None }));
        assert!(["* Start ", "* Restart ", "* Promote ", "* Recover "].iter().all(|verb| !plan.contains(verb)), "{plan}");
    }
}

#[test]
fn a_failed_promotion_costs_a_healthy_primary_no_second_demotion() {
    let mut world = Site::of(3).running(&format!("{POWER}{DATABASE}"));
    score(&mut world, 1, "500");
    world.fault(3, "db", "promote", Fault::Exits(1));
    score(&mut world, 3, "900");
    world.run_for(30_000);
    let demotions = world.calls("db", "demote").len();
    world.change(1, mark(1));
    world.run_for(1_000_000);
    assert_eq!((world.promoted("db"), world.calls("db", "demote").len()), (vec![1], demotions));
    let problems = world.health(1).problems;
    assert!(problems.iter().any(|problem| problem.text.contains("doesn't move, although n3")), "{problems:?}");
    assert!(!plan_of(&mut world, mark(2)).contains("* Demote"));
    let settings = pengine::Settings { now: 1, ..pengine::Settings::default() };
    let explanation = pengine::explain::diagnose(world.document(1), &settings, "db", None).unwrap().to_text();
    assert!(["_demote_", "demoted", "constraint"].iter().all(|word| !explanation.contains(word)), "{explanation}");

    // Another failure there replaces the promotion in the history.
    world.ask(1, Request::FailResource { resource: "db".to_owned(), node: Some(name(3)) });
    world.run_for(30_000);
    assert_eq!((world.promoted("db"), world.calls("db", "demote").len()), (vec![1], demotions));
    assert!(world.health(1).problems.iter().any(|problem| problem.remedy == "pengine resource cleanup db n3"));

    // Without the primary, the node gets its chance.
    world.mend();
    world.change(1, node_change(1, NodeChange::Standby { on: true }));
    world.run_for(5_000);
    assert_eq!(world.promoted("db"), [3]);
}

#[test]
fn other_parameters_try_no_failed_promotion_again_but_the_failure_timeout_does() {
    let configuration =
        |size| format!("{POWER}{} failure-timeout=1h", DATABASE.replace("Dummy", &format!("Dummy params size={size}")));
    let mut world = Site::of(3).running(&configuration(1));
    score(&mut world, 1, "500");
    world.fault(3, "db", "promote", Fault::Exits(1));
    score(&mut world, 3, "900");
    world.run_for(30_000);
    world.mend();
    let demotions = world.calls("db", "demote").len();
    world.change(1, replacement(&configuration(2)));
    world.run_for(1_000_000);
    assert_eq!(world.calls("db", "reload-agent").len(), 3);
    world.change(1, resource_change("db", ResourceChange::Restart));
    world.run_for(100_000);
    assert_eq!((world.promoted("db"), world.calls("db", "demote").len()), (vec![1], demotions + 1));
    world.run_for(3_600_000);
    assert_eq!(world.promoted("db"), [3]);
}

#[test]
fn a_cleanup_tries_a_failed_promotion_again() {
    let mut world = Site::of(3).running(&format!("{POWER}{DATABASE}"));
    score(&mut world, 1, "500");
    world.fault(3, "db", "promote", Fault::Exits(1));
    score(&mut world, 3, "900");
    world.mend();
    world.change(1, resource_change("db", ResourceChange::Cleanup { node: None }));
    world.run_for(5_000);
    assert_eq!(world.promoted("db"), [3]);
}

#[test]
fn the_status_says_that_an_instance_has_reached_its_threshold() {
    let mut world = Site::of(3).running(&format!("{POWER}{DATABASE}"));
    score(&mut world, 1, "500");
    world.fault(3, "db", "promote", Fault::Exits(1));
    score(&mut world, 3, "900");
    world.change(1, replacement(&format!("{POWER}{DATABASE} migration-threshold=1")));
    world.run_for(10_000);
    let problems = world.health(1).problems;
    assert!(problems.iter().any(|problem| problem.text.ends_with("runs only on other nodes")), "{problems:?}");
}

#[test]
fn a_move_keeps_the_bans_from_other_nodes() {
    let mut world = Site::of(3).running(&format!("{POWER}primitive vm Dummy"));
    for node in [2, 3] {
        world.change(1, resource_change("vm", ResourceChange::Ban { node: Some(name(node)) }));
    }
    move_guest(&mut world, 2);
    assert_eq!(world.active("vm"), [2]);
    for node in [1, 2] {
        world.change(1, node_change(node, NodeChange::Standby { on: true }));
    }
    world.run_for(5_000);
    assert!(world.active("vm").is_empty());
}

#[test]
fn a_move_away_ends_earlier_bans_only_if_they_leave_no_node() {
    let mut world = Site::of(3).running(&format!("{POWER}primitive vm Dummy\nlocation a vm 30: n1\nlocation b vm 20: n2"));
    let mut move_away = || {
        world.change(1, resource_change("vm", ResourceChange::Move { node: None }));
        world.run_for(5_000);
        world.active("vm")
    };
    assert_eq!([(); 3].map(|()| move_away()), [[2], [3], [1]]);
}

#[test]
fn what_is_removed_in_maintenance_keeps_its_order_across_nodes_and_has_time_to_stop() {
    let services = "primitive a Dummy op stop timeout=120s\nprimitive b Dummy op stop timeout=120s\norder later b a\n\
                    location here a inf: n1\nlocation there b inf: n2";
    let mut world = Site::of(3).running(&format!("{POWER}{services}"));
    world.fault(None, "b", "start", Fault::Takes(2_000));
    world.change(1, resource_change("b", ResourceChange::Restart));
    world.run_for(10_000);
    world.change(1, replacement(&format!("{POWER}property maintenance-mode=true")));
    world.fault(None, "a", "stop", Fault::Takes(90_000));
    world.change(1, replacement(POWER));
    world.run_for(120_000);
    let [a, b] = ["a", "b"].map(|service| *world.calls(service, "stop").last().unwrap());
    assert!(a.has_succeeded() && a.ended.unwrap().at_ms <= b.began_ms && world.fenced().is_empty());
}

#[test]
fn the_status_says_that_probes_are_outstanding() {
    let mut world = Site::of(3).running(&format!("{POWER}primitive a Dummy"));
    world.fault(None, "a", "probe", Fault::Holds);
    world.ask(1, Request::Refresh { resource: "a".to_owned(), node: None });
    let says_so = |world: &mut World| {
        world.run_for(2_000);
        matches!(world.ask(1, Request::Status), Reply::Status(status) if status.text.contains("still probing"))
    };
    assert!(says_so(&mut world));
    world.mend();
    assert!(!says_so(&mut world));
}

#[test]
fn the_status_warns_of_a_node_that_has_left_in_maintenance() {
    let mut world = Site::of(3).running(&format!("{POWER}primitive a Dummy\nlocation home a 100: n3"));
    world.change(1, node_change(3, NodeChange::Maintenance { on: true }));
    world.stop_daemon(3);
    world.run_for(20_000);
    let problems = world.health(1).problems;
    assert!(problems.iter().any(|problem| problem.text.starts_with("n3 has left the cluster with unmanaged")), "{problems:?}");
}

#[test]
fn the_dry_run_of_fencing_says_if_no_device_knows_the_node() {
    let mut world = Site::of(3).running("primitive power stonith:fence_power params pcmk_host_list=n1,n2");
    let plan = plan_of(&mut world, node_change(2, NodeChange::Fence));
    assert!(plan.contains("* Fence n2") && !plan.contains("no other node"), "{plan}");
    assert!(plan_of(&mut world, node_change(3, NodeChange::Fence)).contains("no other node has a fence device for n3"));
}

#[test]
fn an_instance_in_maintenance_is_not_restarted_later() {
    let mut world = Site::of(2).running("property stonith-enabled=false\nprimitive a Dummy\nclone all a");
    world.change(1, node_change(2, NodeChange::Maintenance { on: true }));
    world.run_for(5_000);
    assert!(matches!(world.try_change(1, resource_change("all", ResourceChange::Restart)), Reply::Refused(_)));
    world.change(1, node_change(2, NodeChange::Maintenance { on: false }));
    world.run_for(5_000);
    assert!(world.calls("a", "stop").is_empty());
}

#[test]
fn new_parameters_in_maintenance_are_a_problem() {
    let text = |size: u8, is_on: bool| {
        format!("property stonith-enabled=false maintenance-mode={is_on}\nprimitive a Dummy params size={size}")
    };
    let mut world = Site::of(2).running(&text(1, false));
    for size in [1, 2] {
        world.change(1, replacement(&text(size, true)));
        world.run_for(5_000);
        let remedies: Vec<String> = world.health(1).problems.into_iter().map(|problem| problem.remedy).collect();
        assert_eq!(remedies, ["pengine property maintenance-mode=false"][..usize::from(size) - 1]);
    }
}

#[test]
fn new_parameters_of_an_unmanaged_service_are_a_problem() {
    let text = |size: u8| format!("property stonith-enabled=false\nprimitive a Dummy params size={size}");
    let mut world = Site::of(2).running(&text(1));
    for size in [1, 2] {
        world.change(1, replacement(&format!("{} meta is-managed=false", text(size))));
        world.run_for(5_000);
        let problems = world.health(1).problems;
        assert_eq!(
            problems.iter().any(|problem| problem.cause == "its parameters have changed, and it is unmanaged"),
            size == 2,
            "{problems:?}"
        );
    }
}

#[test]
fn the_dry_run_of_a_fencing_shows_the_loss_of_quorum() {
    let mut world = Site::of(3).running(&format!("{POWER}primitive a Dummy\nlocation home a 100: n1"));
    let fencing = || Change::Node { node: name(2), change: pengine_control::NodeChange::Fence };
    assert!(!plan_of(&mut world, fencing()).contains("quorum"));
    world.stop_daemon(3);
    world.run_for(20_000);
    world.power_off(3);
    world.run_for(20_000);
    let plan = plan_of(&mut world, fencing());
    assert!(plan.contains("no quorum") && plan.contains("* Stop       a") && !plan.contains("not carried out"), "{plan}");
}

#[test]
fn a_fencing_that_has_to_wait_says_that_it_will_cost_the_quorum() {
    let mut world = Site::of(3).running(POWER);
    world.fault(None, "power", "reboot", Fault::Exits(1));
    world.power_off(3);
    world.run_for(20_000);
    let coordinator = name(world.coordinators()[0]);
    world.change(2, Change::Node { node: coordinator.clone(), change: pengine_control::NodeChange::Fence });
    world.run_for(1_000);
    let mut problems = world.health(2).problems;
    problems.retain(|problem| problem.subject == coordinator);
    assert!(
        problems.iter().any(|problem| problem.text.contains("loses quorum") && problem.remedy.contains("terminate")),
        "{problems:?}"
    );
    assert!(problems.iter().all(|problem| !problem.text.contains("powered off")), "{problems:?}");
}

#[test]
fn the_whole_cib_from_the_copy_has_what_the_node_has_asked_for_before() {
    let mut world = Site::of(3).running(&format!("{POWER}primitive web Dummy op monitor interval=10s"));
    for node in world.nodes() {
        let value = format!("set-on-{node}");
        world.request(node, Request::Agent(attribute_update("mark", Some(&value), Lifetime::Reboot, false, None)));
        let Reply::Cib { xml, .. } = world.ask(node, Request::Cib { section: None }) else { panic!("no CIB") };
        assert!(xml.contains(&value));
        world.run_for(1_000);
        let core = world.daemon(world.coordinators()[0]).unwrap().node.coordinating_core().unwrap();
        assert_eq!(world.document(node).to_xml(), core.document().cib().to_xml());
    }
}
