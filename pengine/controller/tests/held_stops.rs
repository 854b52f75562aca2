//! What a resource needs by a mandatory order stays, as long as the cluster may not stop that resource (NODE-82).

use pengine::config::{ConfigBuilder, Promotion, Resource, Score, promote, secs, start};
use pengine_controller::{Change, Event};

use pengine_test_world::{NOTHING, World, three, vm};

/// `app` and `other` use `files`, which is on `volume`. All run on `a`.
fn stack() -> ConfigBuilder {
    let mut config = three().resources([vm("volume"), vm("files").kind("Filesystem"), vm("app"), vm("other")]);
    for (dependent, needed) in [("files", "volume"), ("app", "files"), ("other", "files")] {
        config = config.colocate(dependent, needed, Score::MUST).order(start(needed), start(dependent));
    }
    config.prefer("volume", "a", 100)
}

fn with_unmanaged_app(config: ConfigBuilder) -> World {
    let mut world = World::running(config);
    assert_eq!(world.change(Change::manage("app", false)), NOTHING);
    world
}

fn assert_held_up(world: &World, resource: &str) {
    let problems: Vec<String> = world.cluster.status().problems.iter().map(ToString::to_string).collect();
    let says_so = |text: &String| text.starts_with(resource) && text.contains("held up by app, which is unmanaged");
    assert!(problems.iter().any(says_so), "{problems:#?}");
    let explanation = world.cluster.explain(resource).unwrap().to_text();
    assert!(explanation.contains("held up by app"), "{explanation}");
}

#[test]
fn a_standby_or_new_parameters_stop_nothing_until_the_resource_is_managed_again() {
    let changes = [
        (Change::standby("a", true), "files"),
        (Change::parameter("files", "options", "noatime"), "files"),
        (Change::parameter("volume", "size", 2), "volume"),
    ];
    for (change, held) in changes {
        let mut world = with_unmanaged_app(stack());
        assert_eq!(world.change(change), NOTHING);
        assert_eq!(world.run_for(secs(1000)), NOTHING);
        assert_held_up(&world, held);
        assert!(world.change(Change::manage("app", true)).contains(&format!("stop {held} on a")));
        assert_eq!((world.machines.active.len(), world.cluster.status().problems), (4, vec![]));
    }
}

#[test]
fn a_stop_takes_down_only_what_the_resource_does_not_need() {
    let mut world = with_unmanaged_app(stack());
    assert_eq!(world.change(Change::stop("files")), ["stop other on a"]);
    assert_held_up(&world, "files");
}

#[test]
fn a_restart_is_refused() {
    let mut world = with_unmanaged_app(stack());
    let error = world.cluster.apply(world.now, Change::restart("files")).unwrap_err().to_string();
    assert!(error.contains("held up by app"), "{error}");
}

#[test]
fn orders_between_groups_hold_too() {
    let groups = [Resource::group("storage", [vm("volume"), vm("files")]), Resource::group("site", [vm("address"), vm("app")])];
    let config = three().resources(groups).colocate("site", "storage", Score::MUST).order(start("storage"), start("site"));
    let mut world = with_unmanaged_app(config.prefer("storage", "a", 100));
    assert_eq!(world.change(Change::standby("a", true)), NOTHING);
    assert_held_up(&world, "files");
}

#[test]
fn a_clone_stays_only_on_the_node_of_the_resource() {
    let config = three().resources([vm("disk").cloned(), vm("app")]).order(start("disk-clone"), start("app"));
    let mut world = with_unmanaged_app(config.prefer("app", "a", 100));
    assert_eq!(world.change(Change::standby("b", true)), ["stop disk on b"]);
    assert_eq!(world.change(Change::standby("a", true)), NOTHING);
}

#[test]
fn a_primary_stays_and_gets_no_rival() {
    for first in [promote("disk-clone"), start("disk-clone")] {
        let mut world = World::running(three().resource(vm("disk").promotable(Promotion::Anywhere)));
        let home = world.machines.primaries("disk")[0].to_owned();
        let app = pengine::config::Config::builder().resource(vm("app")).order(first, start("app")).prefer("app", &home, 100);
        world.change(Change::create(app));
        world.change(Change::manage("app", false));
        assert_eq!(world.change(Change::standby(&home, true)), NOTHING);
        assert_eq!(world.machines.primaries("disk"), [home]);
    }
}

#[test]
fn failed_storage_stays_but_a_failed_address_restarts_in_place() {
    let config = stack().resource(vm("address")).colocate("address", "volume", Score::MUST).order(start("address"), start("app"));
    let mut world = with_unmanaged_app(config);
    let failure = |resource: &str| Event::Failed { resource: resource.to_owned(), node: "a".to_owned() };
    assert_eq!(world.after(failure("address")), ["stop address on a", "start address on a"]);
    assert_eq!(world.after(failure("files")), NOTHING);
}

#[test]
fn a_server_on_another_node_stays_until_it_fails() {
    let config = three().resources([vm("server"), vm("app")]).order(start("server"), start("app"));
    let mut world = with_unmanaged_app(config.prefer("server", "b", 100).prefer("app", "a", 100));
    assert_eq!(world.change(Change::standby("b", true)), NOTHING);
    let work = world.after(Event::Failed { resource: "server".to_owned(), node: "b".to_owned() });
    assert!(work.iter().any(|work| work.starts_with("start server")), "{work:?}");
}

#[test]
fn nothing_is_held_on_a_lost_node_or_without_quorum() {
    let mut world = with_unmanaged_app(stack());
    assert!(world.clone().after(Event::members(["a"], false)).contains(&"stop files on a".to_owned()));
    world.after(Event::members(["b", "c"], true));
    assert!(matches!(world.machines.nodes_of("files")[..], ["b" | "c"]));
}

#[test]
fn a_held_up_move_has_only_its_true_reason() {
    let mut world =
        with_unmanaged_app(three().resource(Resource::group("site", [vm("address"), vm("app")])).prefer("site", "a", 5));
    assert_eq!(world.change(Change::move_to("site", "c")), NOTHING);
    let problems: Vec<String> = world.cluster.status().problems.iter().map(ToString::to_string).collect();
    assert!(matches!(&problems[..], [only] if only.contains("held up by app")), "{problems:#?}");
}
