//! What the builder refuses, and the types for programs that only plan.

use pengine::config::{ClusterState, Config, Fencing, Monitor, Promotion, Resource, Score, secs};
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
