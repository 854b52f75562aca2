//! What the builder refuses, and the types for programs that only plan.

use pengine::config::{
    ClusterState, Colocation, Config, ConfigBuilder, Fencing, MistakeKind, Monitor, Node, OnFail, Order, Promotion, Resource,
    Score, Set, Ticket, TicketLoss, secs,
};
use pengine::petgraph::algo::toposort;
use pengine::transition::Action;
use pengine::{Cib, NodeMembership, NodeState, Settings, schedule};

use pengine_test_world::{NOTHING, three, vm};

#[test]
fn mistakes_are_refused_and_named() {
    let two = || three().resources([vm("x"), vm("y")]);
    for (config, words) in [
        (Config::builder().node("a"), "who fences"),
        (three().fencing(Fencing::ByDevices), "class stonith"),
        (three().node("A"), "twice"),
        (three().node("a b"), "name of a node"),
        (three().resource(vm("1 x")), "is no id"),
        (three().resources([vm("x"), vm("x")]), "twice"),
        (three().resources([vm("x"), Resource::group("g", [vm("x")])]), "twice"),
        (three().resource(Resource::group("g", [])), "without members"),
        (three().resource(Resource::group("g", [vm("x").cloned()])), "can't be a member"),
        (three().resource(vm("x").monitor(secs(0))), "without an interval"),
        (three().resource(vm("x").monitor(Monitor::every(secs(1)).failure_threshold(0))), "failure-threshold"),
        (three().resource(vm("x").needs("memory", 1)), "memory"),
        (three().resource(vm("x").parameter("text", "\u{1}")), ""),
        (two().prefer("x", "z", 1), "'z'"),
        (two().colocate("x", "z", 1), "'z'"),
        (two().order("x", "y").order("y", "x"), "x"),
        (two().prefer("x", "a", 1).prefer("x", "a", 2), "twice"),
        (two().option("batch-limt", 1), "batch-limit"),
    ] {
        let error = config.clone().build().map(|_| ()).expect_err(&format!("{config:?}")).to_string();
        assert!(error.contains(words), "'{words}' is not in: {error}");
    }
}

#[test]
fn a_setting_that_would_have_no_effect_is_refused() {
    let two = || three().resources([vm("x"), vm("y")]);
    let group = || Resource::group("g", [vm("x"), vm("y")]);
    let with_clone = || three().resources([vm("x"), vm("y").cloned()]);
    let mut accepted = Vec::new();
    for (config, words) in [
        (two().constraint(Colocation::apart(["x", "y"]).by_attribute("zone")), "for each pair"),
        (with_clone().constraint(Colocation::new("x", "y", Score::MUST).by_attribute("zone")), "by_attribute"),
        (with_clone().colocate("y", "y", Score::NEVER), "with itself"),
        (two().constraint(Colocation::sets([Set::new(["x"]), Set::new(["y"]).any()], 5)), "only in an order"),
        (two().constraint(Order::sets([Set::new(["x"]), Set::new(["y"]).any()])), "last set"),
        (two().constraint(Order::sets([Set::new(["x"]).promoted(), Set::new(["y"])])), "promot"),
        (two().constraint(Colocation::sets([Set::new(["x"]), Set::new(["y"]).promoted()], 5)), "promot"),
        (two().fencing(Fencing::Off).constraint(Ticket::new("x", "site").on_loss(TicketLoss::Fence)), "loss-policy"),
        (three().fencing(Fencing::Off).resource(vm("x").monitor(Monitor::every(secs(1)).on_fail(OnFail::Fence))), "fenc"),
        (three().resource(group().needs("memory", 1)).node(Node::new("d").capacity("memory", 1)), "give needs to its members"),
        (three().resource(group().kind("vm")), "give a kind"),
        (three().resource(Resource::group("g", [vm("x").priority(1), vm("y").priority(2)])), "different priorities"),
        (three().resource(vm("x").priority(1).clone_meta("priority", 2)), "different priorities"),
        (three().resource(vm("x").priority(1_000_001)), "1,000,000"),
        (three().resource(vm("x").move_after_failures(0)), "0 failures"),
        (three().resource(vm("x").cloned().meta("notify", true)), "clone_meta"),
        (three().resource(vm("x").meta("priorty", 1)), "did you mean"),
        (three().resource(vm("x").timeout(secs(0))), "timeout"),
        (two().timeout(secs(0)), "timeout"),
        (two().fencing_timeout(secs(0)), "timeout"),
        (three().resource(group()).set_meta("x", "priority", 5), "give the priority to the group"),
        (three().resource(group()).set_need("g", "memory", 5), "give needs to its members"),
    ] {
        match config.build() {
            Err(error) if error.to_string().contains(words) => {}
            other => accepted.push(format!("{words}: {:?}", other.map(|config| config.warnings().to_vec()))),
        }
    }
    assert_eq!(accepted, NOTHING);
    let grouped = three().resource(group()).build().unwrap();
    assert!(Config::builder().resource(vm("x").priority(5)).update(grouped.cib()).is_err());
}

#[test]
fn a_priority_counts_for_the_whole_clone_or_group() {
    let large = |id| Resource::new(id).needs("memory", 8);
    let full = |important: Resource| {
        let host = Config::builder().fencing(Fencing::ByCaller).node(Node::new("a").capacity("memory", 8));
        host.resources([large("batch").priority(1), important])
    };
    let runs = |config: ConfigBuilder| {
        let cib = config.build().unwrap().in_state(&ClusterState::default()).unwrap();
        ["db", "batch"].map(|id| !schedule(&cib, &Settings::default()).nodes_of(id).is_empty())
    };
    assert_eq!(runs(full(large("db").cloned())), [false, true]);
    for config in [
        full(large("db").promotable(Promotion::Anywhere).priority(1000)),
        full(large("db").priority(1000).instances(1)),
        full(Resource::group("g", [Resource::new("address"), large("db").priority(1000)])),
        full(Resource::group("g", [large("db").priority(1000)]).cloned()),
        full(large("db").cloned()).set_meta("db", "priority", 1000),
    ] {
        assert_eq!(runs(config.clone()), [true, false], "{config:?}");
    }
}

#[test]
fn a_configuration_past_a_limit_is_refused() {
    let error = three().resource(vm("x").instances(1001)).build().unwrap_err();
    assert_eq!(error.mistakes[0].kind, MistakeKind::TooLarge);
    assert!(error.to_string().contains("the limit 'instances' is 1000"), "{error}");
    let config = three().resource(vm("x").instances(2)).build().unwrap();
    assert!(Config::builder().set_meta("x-clone", "clone-max", 1001).update(config.cib()).is_err());
}

fn work(cib: &Cib, settings: &Settings) -> Vec<String> {
    let graph = schedule(cib, settings).transition().to_graph();
    let actions = toposort(&graph, None).unwrap().into_iter().map(|step| &graph[step]);
    actions.filter(|action| matches!(action, Action::Work(_))).map(Action::to_string).collect()
}

#[test]
fn a_state_of_values_is_planned() {
    let disk = Resource::new("disk").promotable(Promotion::ByScore);
    let config =
        three().resources([Resource::new("vm").parameter("size", 1), disk]).prefer("vm", "c", Score::NEVER).build().unwrap();
    let state = ClusterState::default().running("vm", "a").promoted("disk", "a").running("disk", "b").running("disk", "c");
    let state = state.promotion_score("disk", "a", 9).promotion_score("disk", "c", 5);
    let plan = |state: ClusterState| work(&config.in_state(&state).unwrap(), &Settings::default());
    assert_eq!(plan(state.clone()), NOTHING);
    let mut lost = plan(state.clone().node("a", NodeState::Lost));
    lost[1..].sort();
    assert_eq!(lost, ["fence a", "promote disk on c", "start vm on b"]);
    assert_eq!(plan(state.clone().node("a", NodeState::Off)).len(), 2);
    assert!(plan(state.clone().quorum(false)).contains(&"stop vm on a".to_owned()));
    assert!(
        config.in_state(&state.clone().running("vn", "a")).is_err() && config.in_state(&state.node("z", NodeState::Off)).is_err()
    );
}

#[test]
fn a_membership_of_values_fences_only_lost_nodes() {
    let cib =
        three().resource(Resource::new("vm")).build().unwrap().in_state(&ClusterState::default().running("vm", "a")).unwrap();
    let with = |state| work(&cib, &Settings { membership: vec![NodeMembership::new("b", state)], ..Settings::default() });
    assert_eq!([NodeState::Online, NodeState::Off, NodeState::Lost].map(with), [vec![], vec![], vec!["fence b"]]);
}
