//! The faults of the sweep in clusters with drawn settings.

use std::collections::BTreeSet;

use pengine::record::Entry;
use pengine_controller::core::base_name;

use super::life::{Life, QUIET_MS};
use crate::recovery::RECOVERY_MS;
use crate::site::number;
use crate::sweep::faults::{self, Fault};
use crate::trace::Event;
use crate::world::World;

/// How many lives there are by default, and how many faults are tried in each.
const LIVES: u64 = 32;
const CASES: usize = 5;
/// For how long after the last event a fault may come, and how long it lasts, in milliseconds.
const WINDOW_MS: u64 = 10_000;
const UNREPAIRED_MS: u64 = 40_000;
/// With these, an administrator accepts that a service starts while a lost node may still run it.
const WITHOUT_PROTECTION: [(&str, &str); 3] =
    [("fencing-enabled", "false"), ("startup-fencing", "false"), ("no-quorum-policy", "ignore")];

/// All faults, each with the number of the step that it comes before.
fn cases(mut world: World, end_ms: u64) -> Vec<(usize, Fault)> {
    let mut cases: Vec<_> = faults::anywhere(&world).into_iter().map(|fault| (0, fault)).collect();
    for number in 0.. {
        let Some(step) = world.next_step(end_ms) else { break };
        cases.extend(faults::before(&world, step).into_iter().map(|fault| (number, fault)));
        world.take(step);
    }
    cases
}

fn live(seed: u64) {
    let mut life = Life::new(seed);
    let end_ms = life.world.now + WINDOW_MS;
    let mut cases = life.chance.choose_multiple(cases(life.world.clone(), end_ms), CASES);
    cases.sort_by_key(|(number, _)| *number);
    let mut taken = 0;
    for (number, fault) in cases {
        (std::mem::replace(&mut taken, number)..number).for_each(|_| life.world.take(life.world.next_step(end_ms).unwrap()));
        let mut world = life.world.clone();
        world.allows_twice |= life.has_any(&WITHOUT_PROTECTION);
        world.allows_twice |= life.forbids_probes() && leaves_unknown_services(&life, &fault);
        world.record(0, Event::Note(format!("the fault {fault} strikes")));
        fault.strike(&mut world);
        world.run_for(UNREPAIRED_MS);
        world.repair();
        recover(&mut world);
        if !world.allows_twice {
            check_knowledge(&mut world);
        }
    }
}

/// Whether services outlive all daemons that know of them, so that only probes can find them (NODE-6, REMOTE-24).
fn leaves_unknown_services(life: &Life, fault: &Fault) -> bool {
    let world = &life.world;
    let limits_discovery = life.has_any(&[("resource-discovery", "never"), ("resource-discovery", "exclusive")]);
    match *fault {
        Fault::Kill(node) => world.online() == [node] && (limits_discovery || world.site.has_remotes),
        Fault::PowerLoss(node) => world.online() == [node] && world.site.has_remotes,
        Fault::Blackout => world.site.has_remotes,
        // Each node fences itself, which amounts to a blackout.
        Fault::SplitOfAll => {
            world.site.has_remotes
                && world.site.nodes > 2
                && life.has_any(&[("no-quorum-policy", "fence"), ("no-quorum-policy", "suicide")])
        }
        _ => false,
    }
}

fn recover(world: &mut World) {
    let end_ms = world.now + RECOVERY_MS;
    loop {
        world.start_what_is_down();
        world.run_while(RECOVERY_MS, |world| world.nodes().any(|host| world.next_late_call(host).is_some()));
        world.come_to_rest();
        match world.is_whole() {
            Ok(()) => return,
            Err(reason) => assert!(world.now < end_ms, "the cluster doesn't recover: {reason}"),
        }
    }
}

/// The cluster knows each service that runs on an online node, and each monitor in its history really runs. A node that is to be fenced
/// is not probed, so it is left out.
fn check_knowledge(world: &mut World) {
    let status = world.status(1);
    let online: BTreeSet<u32> =
        status.nodes.iter().filter(|node| node.online && !node.unclean).map(|node| number(&node.name)).collect();
    for state in world.document(1).section("status").unwrap().children_named("node_state") {
        let node = number(state.attr("uname").unwrap());
        let mut unknown: BTreeSet<&str> = world.machine(node).services.keys().map(|service| base_name(service)).collect();
        // Until a migration is complete, only the history of its source shows the guest.
        for entry in Entry::all_below(world.document(1).root()).filter(|entry| entry.is_successful("migrate_to")) {
            let history = entry.element().parent().unwrap();
            let is_last = Entry::all_in(history).all(|other| other.call() <= entry.call());
            if is_last && entry.element().attr("migrate_target") == state.attr("uname") {
                unknown.remove(history.id().unwrap());
            }
        }
        for entry in Entry::all_below(state).filter(|_| online.contains(&node)) {
            let service = entry.element().parent().unwrap().id().unwrap();
            if !(entry.is_successful("stop") || entry.is_probe() && entry.exit_status() == 7) {
                unknown.remove(base_name(service));
            }
            let mut recent = world.all_calls.iter().rev().take_while(|call| call.began_ms + QUIET_MS > world.now);
            let runs = recent.any(|call| (call.node, &*call.resource, call.interval_ms) == (node, service, entry.interval_ms()));
            let is_listed = entry.interval_ms() > 0 && entry.element().id() == Some(entry.key());
            assert!(runs || !is_listed, "EXEC-4: the history of n{node} has {}, which doesn't run", entry.key());
        }
        assert!(
            unknown.is_empty() || !online.contains(&node),
            "NODE-1: the cluster doesn't know that {unknown:?} runs on n{node}"
        );
    }
}

/// NODE-1: nothing is active or promoted twice. EXEC-1: operations of a resource never overlap.
#[test]
fn faults_do_no_harm_with_any_settings() {
    pengine_testing::lives::all_end_well(LIVES, live);
}

/// REMOTE-19: in these lives, an action on a remote node comes before its connection, and must not hold that up.
#[test]
fn a_plan_goes_on_to_connect_a_remote_node() {
    [121, 11_079].into_iter().for_each(live);
}

/// REMOTE-33: in this life, a host without quorum stops a service on its remote node, and no partition has quorum.
#[test]
fn a_host_brings_the_states_of_its_remote_nodes_back_from_a_split() {
    live(305);
}

/// REMOTE-30: in this life, a remote node loses its host, and runs a service that no plan may probe there.
#[test]
fn a_new_host_finds_the_services_that_no_plan_probes() {
    live(1_177);
}

/// EXEC-4: in these lives, a maintenance or a stop cancels a monitor while its first result is on its way.
#[test]
fn a_late_result_does_not_bring_back_a_cancelled_monitor() {
    [2_194, 8_673].into_iter().for_each(live);
}

/// EXEC-4: in these lives, a remote node loses its power in maintenance, and only the monitor of an orphan can notice that.
#[test]
fn a_monitor_on_a_dead_remote_node_times_out() {
    [1_952, 17_925].into_iter().for_each(live);
}
