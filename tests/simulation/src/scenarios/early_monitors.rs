//! What follows when a process of a service exits between two monitors.

use pengine_control::ResourceChange;
use pengine_controller::core::ExitKind;

use super::POWER;
use crate::site::Site;
use crate::tools::resource_change;
use crate::world::World;

/// The monitor of `db`. It first repeats long after the end of each test's first part.
const MONITOR: &str = "op monitor interval=300s";

/// Three nodes with `db` on n2, and `app` beside it.
fn running(db: &str) -> World {
    let others = "primitive app Dummy op monitor interval=300s\norder first Mandatory: db app\n\
                  location db-home db 100: n2\nlocation app-home app 100: n2";
    let world = Site::of(3).running(&format!("{POWER}primitive db Dummy {db}\n{others}"));
    assert_eq!(world.active("db"), [2]);
    world
}

/// Whether an exit leads to a monitor of its resource within this many milliseconds.
fn is_monitored(world: &mut World, node: u32, resource: &str, kind: ExitKind, within_ms: u64) -> bool {
    let before = world.calls(resource, "monitor").len();
    world.exit_process(node, resource, kind);
    world.run_for(within_ms);
    world.calls(resource, "monitor").len() > before
}

/// EXEC-32: a resource that may be restarted in place is back at once, with what depends on it.
#[test]
fn a_restart_in_place_does_not_wait() {
    for kind in [ExitKind::Crash, ExitKind::Unknown] {
        let mut world = running(MONITOR);
        world.exit_process(2, "db", kind);
        world.run_for(500);
        assert_eq!((world.active("db"), world.calls("app", "start").len()), (vec![2], 2), "{kind:?}");
    }
}

/// EXEC-33: a service that has exited cleanly gets five seconds to return, even with `monitor-on-exit=always`.
#[test]
fn a_service_that_exits_cleanly_may_return() {
    for more in ["", "op_meta monitor-on-exit=always"] {
        let mut world = running(&format!("{MONITOR} {more}"));
        assert!(!is_monitored(&mut world, 2, "db", ExitKind::Clean, 4_900));
        world.run_for(600);
        assert_eq!(world.active("db"), [2]);
    }
}

/// EXEC-33: only a crash, or `monitor-on-exit=always`, lets an early monitor do more than a restart in place.
#[test]
fn anything_more_drastic_waits_for_the_regular_monitor() {
    let reactions = ["fence", "block", "standby", "stop"].map(|reaction| ("", format!("on-fail={reaction}")));
    for (meta, more) in reactions.into_iter().chain([("meta migration-threshold=1", String::new())]) {
        let db = format!("{meta} {MONITOR} {more}");
        for kind in [ExitKind::Clean, ExitKind::Unknown] {
            let mut world = running(&db);
            assert!(!is_monitored(&mut world, 2, "db", kind, 200_000), "{db}, {kind:?}");
            assert!(world.calls("app", "stop").is_empty() && world.fenced().is_empty(), "{db}, {kind:?}");
            let monitors = world.calls("db", "monitor").len();
            world.run_until(45_000, |world| world.calls("db", "monitor").len() > monitors);
        }
        assert!(is_monitored(&mut running(&db), 2, "db", ExitKind::Crash, 500), "{db}");
        let mut insistent = running(&format!("{db} op_meta monitor-on-exit=always"));
        assert!(is_monitored(&mut insistent, 2, "db", ExitKind::Unknown, 500), "{db}");
    }
}

/// EXEC-33: the failure that would reach the `migration-threshold` is left to the regular monitor.
#[test]
fn early_monitors_stop_short_of_the_migration_threshold() {
    let mut world = running(&format!("meta migration-threshold=3 {MONITOR}"));
    let monitored = [(); 3].map(|()| is_monitored(&mut world, 2, "db", ExitKind::Unknown, 20_000));
    assert_eq!(monitored, [true, true, false]);
}

/// EXEC-33: what counts is the configuration at the time of the exit, not that with which the monitor began.
#[test]
fn an_unmanaged_resource_gets_no_early_monitor() {
    let mut world = running(MONITOR);
    world.change(1, resource_change("db", ResourceChange::Unmanage));
    world.run_for(1_000);
    assert!(!is_monitored(&mut world, 2, "db", ExitKind::Unknown, 20_000));
}

/// EXEC-33: the restart of a primary is a failover, and that of a replica is not.
#[test]
fn a_primary_waits_for_its_regular_monitor() {
    let clone = "primitive stateful Stateful op monitor interval=301s role=Unpromoted op monitor interval=300s role=Promoted\n\
                 clone both stateful meta promotable=true";
    let mut world = Site::of(2).running(&format!("{POWER}{clone}"));
    let primary = world.promoted("stateful")[0];
    assert!(is_monitored(&mut world, 3 - primary, "stateful", ExitKind::Unknown, 5_000));
    assert_eq!(world.active("stateful").len(), 2);
    assert!(!is_monitored(&mut world, primary, "stateful", ExitKind::Unknown, 20_000));
}

/// EXEC-33: an exit that has to wait doesn't hold up another one at the same moment.
#[test]
fn simultaneous_exits_are_judged_each_for_itself() {
    let mut world = running(&format!("{MONITOR} on-fail=fence"));
    world.exit_process(2, "db", ExitKind::Unknown);
    world.exit_process(2, "app", ExitKind::Unknown);
    world.run_for(20_000);
    assert_eq!((world.active("db"), world.active("app"), world.fenced()), (vec![], vec![2], vec![]));
}
