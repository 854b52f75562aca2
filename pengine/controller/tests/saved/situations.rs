//! The moments at which a release saves its controller. Together they should fill every saved type.

use pengine::config::{Config, ConfigBuilder, Monitor, Promotion, Resource, Score, Ticket, promote, promoted, secs};
use pengine_controller::{Change, Event};

use pengine_test_world::{NODES, World, three, vm};

type Situation = fn() -> World;

pub const ALL: &[(&str, Situation)] = &[
    ("before-members", before_members),
    ("probing", probing),
    ("history", history),
    ("switchover", switchover),
    ("migration", migration),
    ("restart", restart),
    ("removal", removal),
    ("fencing", fencing),
    ("failed-fencing", failed_fencing),
    ("fencing-levels", fencing_levels),
    ("leaving", leaving),
    ("no-quorum", no_quorum),
    ("remote-nodes", remote_nodes),
];

fn site() -> ConfigBuilder {
    three()
        .resource(vm("disk").promotable(Promotion::ByScore).notified())
        .resource(Resource::group("site", [vm("address"), vm("web")]))
        .resource(vm("vm").parameter("image", "debian.img").live_migration())
        .resource(Resource::new("licence").monitor(Monitor::every(secs(7)).failure_threshold(2)))
        .constraint(Ticket::new("licence", "north"))
        .colocate("site", promoted("disk"), Score::MUST)
        .order(promote("disk"), "site")
        .prefer("vm", "b", 100)
        .prefer("licence", "c", 100)
}

fn apply(world: &mut World, change: Change) {
    world.cluster.apply(world.now, change).unwrap();
}

fn running() -> World {
    let mut world = World::running(site());
    apply(&mut world, Change::ticket("north", true));
    world.tell(Event::promotion_score("disk", "a", Some(100)));
    world.after(Event::promotion_score("disk", "b", Some(50)));
    world.run_for(secs(3));
    world
}

fn before_members() -> World {
    World::new(&site().build().unwrap())
}

/// Jobs are taken, waiting to be taken, and held back by a limit.
fn probing() -> World {
    let mut world = World::new(&site().max_jobs_per_node(2).build().unwrap());
    world.tell(Event::members(NODES, true));
    world.cluster.poll_job().unwrap();
    world
}

/// A start has failed, a service has crashed, a node is fenced, and a monitor has failed once of two times.
fn history() -> World {
    let mut world = running();
    world.machines.broken.insert("start vm on b".to_owned());
    world.machines.crash("vm", "b");
    world.machines.crash("web", "a");
    world.run_for(secs(30));
    world.after(Event::members(["a", "c"], true));
    world.machines.crash("licence", "c");
    world.run_for(secs(7));
    world
}

/// Notifications are owed.
fn switchover() -> World {
    let mut world = running();
    world.tell(Event::promotion_score("disk", "b", Some(1000)));
    world.until("demote disk on a");
    world
}

fn migration() -> World {
    let mut world = running();
    apply(&mut world, Change::move_to("vm", "c"));
    let leaving = world.cluster.poll_job().unwrap();
    world.finish(&leaving);
    world.cluster.poll_job().unwrap();
    world
}

/// A change has interrupted the transition, and an earlier one waits for a slow job.
fn restart() -> World {
    let mut world = running();
    apply(&mut world, Change::restart("licence"));
    world.until("stop licence on c");
    apply(&mut world, Change::update(Config::builder().resource(vm("vm").parameter("image", "suse.img"))));
    world.until("stop vm on b");
    apply(&mut world, Change::ban("vm", "b"));
    world
}

/// A change waits until what it removes has stopped.
fn removal() -> World {
    let mut world = running();
    apply(&mut world, Change::remove("site"));
    world.until("stop web on a");
    world
}

fn fencing() -> World {
    let mut world = running();
    world.tell(Event::members(["b", "c"], true));
    world.until("fence a");
    world
}

/// The next attempt is not due yet.
fn failed_fencing() -> World {
    let mut world = running();
    world.machines.broken.insert("fence b".to_owned());
    world.tell(Event::members(["a", "c"], true));
    world.run_for(secs(5));
    world.machines.broken.clear();
    world
}

/// Somebody has asked for the fencing, and the first of two devices is at work.
fn fencing_levels() -> World {
    let text = "node 1: a\nnode 2: b\nnode 3: c
        primitive left stonith:mine params pcmk_host_list=a,b,c
        primitive right stonith:mine params pcmk_host_list=a,b,c
        fencing_topology b: left,right
        location left-home left 5: c
        location right-home right 5: c
        primitive vm ocf:my:vm op monitor interval=10s start-delay=60s
        location home vm 5: b";
    let mut world = from_crm(text);
    apply(&mut world, Change::fence("b"));
    while world.cluster.poll_job().is_some() {}
    world
}

fn leaving() -> World {
    let mut world = running();
    world.tell(Event::Leaving { node: "c".to_owned() });
    world.until("stop licence on c");
    world
}

fn no_quorum() -> World {
    let mut world = running();
    world.tell(Event::members(["a"], false));
    world.until("stop web on a");
    world
}

/// A remote node and a guest node are connected, and a service is leaving one of them.
fn remote_nodes() -> World {
    let text = "node 1: a\nnode 2: b\nnode 3: c
        primitive power stonith:mine params pcmk_host_list=a,b,c,r1
        primitive r1 ocf:pacemaker:remote op monitor interval=5s
        primitive vm ocf:my:vm meta remote-node=g1 op monitor interval=5s
        location vm-home vm 100: b
        primitive app ocf:my:app params port=80 op monitor interval=5s
        location app-home app 100: r1";
    let mut world = from_crm(text);
    apply(&mut world, Change::move_to("app", "g1"));
    world.until("stop app on r1");
    world
}

fn from_crm(text: &str) -> World {
    let lines: Vec<_> = text.lines().map(str::trim).collect();
    let mut world = World::new(&Config::from_crm(&lines.join("\n")).unwrap());
    world.after(Event::members(NODES, true));
    world
}
