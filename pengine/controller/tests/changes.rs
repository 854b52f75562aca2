//! Changes of a running cluster. The world compares each with its preview.

use pengine::config::{
    Config, ConfigBuilder, Fencing, Location, NoQuorum, Node, Promotion, Resource, Score, Ticket, attribute, promote, promoted,
    secs, start,
};
use pengine_controller::{Change, Controller, Error, Event};

use pengine_test_world::{NOTHING, World, three, vm};

#[test]
fn an_update_keeps_what_commands_have_set() {
    let mut world = World::running(three().resources([vm("vm1"), vm("vm2")]));
    world.change(Change::stop("vm1"));
    world.change(Change::standby("a", true));
    let parts =
        Config::builder().node(Node::new("a").attribute("rack", 1)).resources([vm("vm1").parameter("size", 2), vm("vm3")]);
    assert_eq!(world.change(Change::update(parts)), ["start vm3 on c"]);
    assert_eq!(world.change(Change::start("vm1")), ["start vm1 on b"]);
}

#[test]
fn a_group_is_removed_in_order() {
    let mut world = World::running(three().resource(Resource::group("site", [vm("address"), vm("web")])).prefer("site", "b", 5));
    assert_eq!(world.change(Change::remove("site")), ["stop web on b", "stop address on b"]);
    assert_eq!(world.cluster.status().resources, []);
}

#[test]
fn a_member_is_replaced_in_its_group_and_a_clone_is_removed_whole() {
    let disk = vm("disk").promotable(Promotion::Anywhere);
    let mut world =
        World::running(three().resources([Resource::group("site", [vm("address"), vm("web")]), disk]).prefer("site", "b", 5));
    let update = Config::builder().resource(vm("address").parameter("ip", "10.0.0.1")).prefer(promoted("disk"), "a", 1);
    let work = world.change(Change::update(update));
    assert_eq!(work, ["stop web on b", "stop address on b", "start address on b", "start web on b"]);
    assert_eq!(world.change(Change::remove("disk")).len(), 4);
    assert!(
        !world
            .cluster
            .cib()
            .section("configuration")
            .unwrap()
            .descendants()
            .any(|part| part.id().is_some_and(|id| id.contains("disk")))
    );
}

#[test]
fn a_resource_that_is_being_removed_cannot_be_added() {
    let mut world = World::running(three().resource(vm("vm")));
    world.cluster.apply(world.now, Change::remove("vm")).unwrap();
    let stop = world.until("stop vm on a");
    let add = |name| Change::update(Config::builder().resource(vm(name)));
    assert!(matches!(world.cluster.apply(world.now, add("vm")), Err(Error::Refused(_))));
    world.cluster.apply(world.now, add("other")).unwrap();
    assert!(world.cluster.has_waiting_change());
    world.finish(&stop);
    world.settle();
    assert!(!world.cluster.has_waiting_change());
    assert_eq!(world.cluster.status().resources.iter().map(|resource| &resource.name).collect::<Vec<_>>(), ["other"]);
}

#[test]
fn a_removal_that_cannot_succeed_is_refused_before_anything_stops() {
    let mut world = World::running(three().resource(Resource::group("site", [vm("address"), vm("db"), vm("web")])));
    world.change(Change::manage("db", false));
    let before = world.cluster.cib().to_xml();
    let removal = Change::update(Config::builder().resource(Resource::group("site", [vm("db"), vm("web")])));
    for error in [world.cluster.preview(&removal).unwrap_err(), world.cluster.apply(world.now, removal).unwrap_err()] {
        assert!(error.to_string().contains("address would not stop"), "{error}");
    }
    assert_eq!((world.settle(), world.cluster.cib().to_xml()), (vec![], before));
}

#[test]
fn a_removal_is_refused_later_if_a_stop_fails() {
    let mut world = World::running(three().fencing(Fencing::Off).resource(vm("vm")));
    world.machines.broken.insert("stop vm on a".to_owned());
    assert_eq!(world.change(Change::remove("vm")), ["stop vm on a"]);
    assert!(world.notices().iter().any(|notice| notice.contains("did not stop")));
}

#[test]
fn what_another_resource_needs_is_not_removed() {
    let site = Resource::group("site", [vm("address"), vm("web")]);
    let mut world = World::running(on_disk(three().resource(site), vm("vm")));
    for (needed, dependent) in [("disk", "vm"), ("address", "web")] {
        let error = world.cluster.apply(world.now, Change::remove(needed)).unwrap_err().to_string();
        assert!(error.contains(&format!("'{dependent}' needs '{needed}")), "{error}");
    }
    assert_eq!(world.change(Change::remove("web")).len(), 1);
    let work = world.change(Change::update(Config::builder().remove("disk").remove("vm")));
    assert!(work[0].starts_with("stop vm") && work.iter().all(|work| !work.starts_with("start")), "{work:?}");
}

/// A disk whose primary is on `a`, and a resource that needs it.
fn on_disk(config: ConfigBuilder, dependent: Resource) -> ConfigBuilder {
    let config = config.resources([vm("disk").promotable(Promotion::Anywhere), dependent]).prefer(promoted("disk"), "a", 10);
    config.colocate("vm", promoted("disk"), Score::MUST).order(promote("disk"), start("vm"))
}

#[test]
fn a_primary_stays_below_an_unmanaged_resource() {
    let mut world = World::running(on_disk(three(), vm("vm")));
    world.change(Change::manage("vm", false));
    assert_eq!(world.change(Change::standby("a", true)), NOTHING);
    let problems: Vec<String> = world.cluster.status().problems.iter().map(ToString::to_string).collect();
    assert!(
        problems.iter().any(|problem| problem.contains("should be demoted on a, but can't (it is held up by vm")),
        "{problems:?}"
    );
    let explanation = world.cluster.explain("disk").unwrap().to_text();
    assert!(explanation.contains("vm is unmanaged and needs") && !explanation.contains("is-managed"), "{explanation}");
    assert_eq!(world.change(Change::manage("vm", true))[..2], ["stop vm on a", "demote disk on a"]);
}

#[test]
fn the_replicas_of_a_held_primary_are_still_managed() {
    let group = || Resource::group("vm", [vm("volume"), vm("guest")]);
    let reasons = [
        || Change::standby("a", true),
        || Change::update(Config::builder().prefer(promoted("disk"), "c", Score::MUST)),
        || Change::ban("disk", "a"),
    ];
    for (reason, is_blocked) in reasons.into_iter().flat_map(|reason| [(reason, false), (reason, true)]) {
        let mut world = World::running(on_disk(three().fencing(Fencing::Off), group()));
        if is_blocked {
            world.machines.broken.insert("stop guest on a".to_owned());
        } else {
            world.change(Change::manage("guest", false));
        }
        world.change(reason());
        let failure = Event::Failed { resource: "disk".to_owned(), node: "b".to_owned() };
        assert_eq!(world.after(failure), ["stop disk on b", "start disk on b"]);
        assert_eq!(world.change(Change::standby("c", true)), ["stop disk on c"]);
        assert_eq!(world.change(Change::standby("c", false)), ["start disk on c"]);
        assert_eq!((world.run_for(secs(2000)), world.machines.primaries("disk")), (vec![], vec!["a"]));
    }
}

#[test]
fn a_primary_stays_below_a_group_that_cannot_stop() {
    let group = Resource::group("vm", [vm("volume"), vm("guest")]);
    let mut world = World::running(on_disk(three().fencing(Fencing::Off), group));
    world.machines.broken.insert("stop guest on a".to_owned());
    assert_eq!(world.change(Change::standby("a", true)), ["stop guest on a"]);
    assert_eq!((world.run_for(secs(2000)), world.machines.primaries("disk")), (vec![], vec!["a"]));
    world.machines.broken.clear();
    assert_eq!(world.change(Change::cleanup("guest"))[..3], ["stop guest on a", "stop volume on a", "demote disk on a"]);
}

#[test]
fn a_cleanup_lets_the_blocked_group_stop_before_the_primary_is_demoted() {
    let group = Resource::group("vm", [vm("volume"), vm("guest")]);
    let mut world = World::running(on_disk(three().fencing(Fencing::Off), group));
    world.machines.broken.insert("stop volume on a".to_owned());
    world.change(Change::update(Config::builder().prefer(promoted("disk"), "b", 900)));
    assert_eq!(world.change(Change::cleanup("volume")), ["stop volume on a"]);
    assert_eq!(world.machines.primaries("disk"), ["a"]);
}

#[test]
fn a_cleanup_of_a_recovered_primary_restarts_nothing() {
    let mut world = World::running(on_disk(three(), vm("vm")));
    world.after(Event::Failed { resource: "disk".to_owned(), node: "a".to_owned() });
    assert_eq!((world.change(Change::cleanup("disk")), world.change(Change::refresh("disk"))), (vec![], vec![]));
}

#[test]
fn a_clone_with_fewer_instances_keeps_its_primary() {
    let disk = || vm("disk").promotable(Promotion::Anywhere);
    let mut world = World::running(three().resource(disk()).prefer(promoted("disk"), "c", 10));
    assert_eq!(world.change(Change::update(Config::builder().resource(disk().instances(2)))), ["stop disk on b"]);
    assert_eq!(world.run_for(secs(2000)), NOTHING);
}

#[test]
fn a_removal_is_given_up_if_a_later_change_needs_the_resource() {
    let mut world = World::running(three().resource(vm("vm")));
    world.cluster.apply(world.now, Change::remove("vm")).unwrap();
    world.cluster.apply(world.now, Change::update(Config::builder().resource(vm("app")).order("vm", "app"))).unwrap();
    assert_eq!(world.settle(), ["stop vm on a"]);
    assert!(world.notices().iter().any(|notice| notice.contains("dangling-reference")));
    assert!(world.cluster.status().notes.iter().any(|note| note.to_string().contains("app should start")));
}

#[test]
fn an_unmanaged_resource_holds_no_primary_that_has_failed_or_lost_quorum() {
    let failure = Event::Failed { resource: "disk".to_owned(), node: "a".to_owned() };
    for event in [failure, Event::members(["a"], false)] {
        let mut world = World::running(on_disk(three(), vm("vm")));
        world.change(Change::manage("vm", false));
        let work = world.after(event);
        assert!(work.contains(&"stop disk on a".to_owned()), "{work:?}");
    }
}

#[test]
fn a_wrong_change_is_an_error_and_changes_nothing() {
    let mut world = World::running(three().resource(vm("vm")));
    let before = world.cluster.cib().to_xml();
    let mut error = |change| world.cluster.apply(world.now, change).unwrap_err();
    assert_eq!(error(Change::stop("x")), Error::UnknownResource("x".to_owned()));
    assert_eq!(error(Change::move_to("vm", "x")), Error::UnknownNode("x".to_owned()));
    assert!(matches!(error(Change::update(Config::builder().order("vm", "x"))), Error::Config(_)));
    assert_eq!(error(Change::ticket("x", false)), Error::UnknownTicket("x".to_owned()));
    assert!(matches!(error(Change::remove("x")), Error::Config(_)));
    assert!(matches!(error(Change::attribute("a", "bell", Some("\u{7}"))), Error::Refused(_)));
    assert_eq!(world.cluster.cib().to_xml(), before);
}

#[test]
fn capacities_rules_and_tickets_decide() {
    let parts = Config::builder()
        .resources(["vm1", "vm2", "vm3"].map(|name| vm(name).needs("memory", 4)))
        .constraint(Location::rule("vm1", attribute("gpu").is_unset().or(attribute("gpu").less_than(2)), Score::NEVER))
        .constraint(Ticket::new("vm3", "site"));
    let nodes = ["a", "b"].map(|name| Node::new(name).capacity("memory", 4));
    let config = Config::builder().nodes(nodes).node("c").fencing(Fencing::ByCaller).build().unwrap();
    let mut world = World::new(&config);
    world.after(Event::members(["a", "b", "c"], true));
    assert_eq!(world.change(Change::update(parts)), ["start vm2 on a"]);
    let gpu = Event::Attribute { node: "b".to_owned(), name: "gpu".to_owned(), value: Some("2".to_owned()) };
    assert_eq!(world.after(gpu), ["start vm1 on b"]);
    assert_eq!(world.change(Change::ticket("site", true)), NOTHING);
    assert_eq!(world.change(Change::stop("vm2")), ["stop vm2 on a", "start vm3 on a"]);
    assert_eq!(world.change(Change::ticket("site", false)), ["stop vm3 on a"]);
}

#[test]
fn a_new_controller_stops_nothing_if_it_gets_its_tickets_before_the_members() {
    let mut world = World::running(three().resource(vm("vm")).constraint(Ticket::new("vm", "site")));
    assert_eq!(world.change(Change::ticket("site", true)), ["start vm on a"]);
    world.cluster = Controller::new(&Controller::saved_config(&world.cluster.save()).unwrap(), world.now).unwrap();
    world.cluster.apply(world.now, Change::ticket("site", true)).unwrap();
    assert_eq!(world.after(Event::members(["a", "b", "c"], true)), NOTHING);
}

#[test]
fn commands_do_what_their_previews_say() {
    let mut world = World::running(three().resource(vm("vm")));
    assert_eq!(world.change(Change::restart("vm")), ["stop vm on a", "start vm on a"]);
    assert_eq!(world.change(Change::ban("vm", "a")), ["stop vm on a", "start vm on b"]);
    assert_eq!(world.change(Change::clear_moves("vm")), NOTHING);
    assert_eq!(world.change(Change::refresh("vm")), NOTHING);
    world.after(Event::Failed { resource: "vm".to_owned(), node: "b".to_owned() });
    assert_eq!((world.change(Change::cleanup("vm")), world.cluster.status().problems), (vec![], vec![]));
    let home = world.machines.nodes_of("vm")[0].to_owned();
    assert_eq!(world.change(Change::fence(&home))[0], format!("fence {home}"));
    assert_eq!(world.change(Change::replace(three().build().unwrap())).len(), 1);
    assert_eq!(world.run_for(secs(100)), NOTHING);
}

#[test]
fn the_status_names_the_unmanaged_resource_that_holds_a_move_back() {
    let mut world = World::running(three().resources([vm("address"), vm("web")]).colocate("web", "address", Score::MUST));
    world.change(Change::manage("web", false));
    assert_eq!(world.change(Change::move_to("address", "c")), NOTHING);
    let problems: Vec<String> = world.cluster.status().problems.iter().map(ToString::to_string).collect();
    assert!(problems.iter().any(|problem| problem.contains("held up by web, which is unmanaged")), "{problems:?}");
}

#[test]
fn a_restart_that_could_not_begin_is_refused() {
    let mut world = World::running(three().resource(Resource::group("site", [vm("address"), vm("web")])));
    world.change(Change::manage("web", false));
    let error = world.cluster.apply(world.now, Change::restart("address")).unwrap_err().to_string();
    assert!(error.contains("held up by web"), "{error}");
    assert_eq!(world.change(Change::manage("web", true)), NOTHING);
}

/// `db` runs on `a`, and `web` on `b`, which is lost and can't be fenced.
fn with_failing_fencing(config: ConfigBuilder) -> World {
    let mut world = World::running(config.resources([vm("db"), vm("web")]).prefer("db", "a", 100).prefer("web", "b", 100));
    world.machines.broken.insert("fence b".to_owned());
    world
}

fn lose_b(world: &mut World) {
    world.tell(Event::members(["a", "c"], true));
    world.run_for(secs(2));
}

#[test]
fn what_was_stopped_on_an_unfenced_node_goes_on() {
    let mut world = with_failing_fencing(three());
    lose_b(&mut world);
    world.cluster.apply(world.now, Change::restart("db")).unwrap();
    let work = world.run_for(secs(100));
    assert!(work.iter().any(|work| work == "start db on a") && work.iter().all(|work| !work.contains("web")), "{work:?}");
}

#[test]
fn a_restart_behind_a_failing_fencing_is_refused() {
    let mut world = with_failing_fencing(three().without_quorum(NoQuorum::Freeze));
    lose_b(&mut world);
    let error = world.cluster.apply(world.now, Change::restart("db")).unwrap_err().to_string();
    assert!(error.contains("waits for the fencing of b"), "{error}");
    world.machines.broken.clear();
    assert!(world.run_for(secs(100)).iter().all(|work| !work.contains("db")));
}

#[test]
fn a_blocked_dependent_is_not_blamed_for_a_takeover_that_waits_for_fencing() {
    let config = three().resource(vm("proxy")).prefer("proxy", "c", 100).order(start("web"), start("proxy"));
    let mut world = with_failing_fencing(config);
    world.change(Change::manage("proxy", false));
    lose_b(&mut world);
    let problems: Vec<String> = world.cluster.status().problems.iter().map(ToString::to_string).collect();
    assert!(problems.iter().any(|text| text.contains("the last attempt failed")), "{problems:#?}");
    assert!(!world.cluster.explain("web").unwrap().to_text().contains("held up by"));
    world.machines.broken.clear();
    assert!(world.run_for(secs(100)).iter().any(|work| work.starts_with("start web")));
}

#[test]
fn a_failed_request_to_fence_never_makes_a_lost_node_pass_for_fenced() {
    for is_lost_first in [true, false] {
        let mut world = with_failing_fencing(three());
        if is_lost_first {
            lose_b(&mut world);
        }
        world.cluster.apply(world.now, Change::fence("b")).unwrap();
        world.run_for(secs(2));
        lose_b(&mut world);
        world.cluster.apply(world.now, Change::maintenance("b", true)).unwrap();
        world.run_for(secs(2));
        let problems: Vec<String> = world.cluster.status().problems.iter().map(ToString::to_string).collect();
        assert!(
            problems.iter().any(|text| text.contains("b has to be fenced") || text.contains("until it is fenced")),
            "{problems:#?}"
        );
    }
}

#[test]
fn a_refresh_keeps_the_history_of_a_node_that_is_to_be_fenced() {
    let mut world = with_failing_fencing(three());
    world.cluster.apply(world.now, Change::fence("b")).unwrap();
    world.run_for(secs(2));
    world.cluster.apply(world.now, Change::refresh("web")).unwrap();
    lose_b(&mut world);
    let problems: Vec<String> = world.cluster.status().problems.iter().map(ToString::to_string).collect();
    assert!(problems.iter().any(|text| text.starts_with("the state of web on b is unknown")), "{problems:#?}");
}

#[test]
fn a_command_takes_no_id_that_is_in_use() {
    let taken = ["vm-meta_attributes", "nodes-1", "a-instance_attributes", "cli-prefer-vm"];
    let mut world = World::running(three().resource(vm("vm")).resources(taken.map(vm)));
    for change in [Change::standby("a", true), Change::move_to("vm", "c"), Change::stop("vm")] {
        world.change(change);
    }
    assert_eq!(world.machines.nodes_of("vm"), NOTHING);
    let configuration = world.cluster.cib().section("configuration").unwrap();
    for id in taken {
        let users = configuration.descendants().filter(|part| part.id() == Some(id));
        assert_eq!(users.map(|part| part.name()).collect::<Vec<_>>(), ["primitive"], "{id}");
    }
}
