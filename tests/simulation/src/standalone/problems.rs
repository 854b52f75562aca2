//! Problems in the status, and whether the command that comes with each of them helps.

use pengine_control::{AgentRequest, Change, CibChange, Problem, ProblemKind, Reply, Request, ResourceChange};

use super::Alone;

const WEB: &str = r#"<primitive id="web" class="ocf" provider="heartbeat" type="apache">
      <operations><op id="web-monitor" name="monitor" interval="10s"/></operations>
    </primitive>"#;

fn problems(world: &mut Alone) -> Vec<Problem> {
    world.health().problems
}

fn only_problem(world: &mut Alone) -> Problem {
    let mut problems = problems(world);
    assert_eq!(problems.len(), 1, "{problems:#?}");
    problems.remove(0)
}

fn patch(world: &mut Alone, xml: &str) {
    let change = Change::Cib(CibChange::Patch { xml: xml.to_owned(), base: None });
    let reply = world.ask(Request::Change { change, dry_run: false });
    assert!(matches!(reply, Reply::Changed { .. }), "{xml}: {reply:?}");
}

/// Runs the command that comes with a problem.
fn carry_out(world: &mut Alone, command: &str) {
    if let Some((name, value)) = command.strip_prefix("pengine property ").and_then(|option| option.split_once('=')) {
        let option = AgentRequest::SetOption { name: name.to_owned(), value: Some(value.to_owned()), set: None };
        return assert!(matches!(world.ask(Request::Agent(option)), Reply::Agent(_)));
    }
    if let Some(node) = command.strip_prefix("pengine configure delete ") {
        let cib = pengine::Cib::parse(world.saved()).unwrap();
        let node = cib.section("nodes").unwrap().children().find(|element| element.attr("uname") == Some(node)).unwrap();
        return patch(world, &format!(r#"<delete><node id="{}"/></delete>"#, node.id().unwrap()));
    }
    let resource = command.strip_prefix("pengine resource cleanup ").unwrap_or_else(|| panic!("{command}")).to_owned();
    let change = Change::Resource { resource, change: ResourceChange::Cleanup { node: None } };
    assert!(matches!(world.ask(Request::Change { change, dry_run: false }), Reply::Changed { .. }));
}

#[test]
fn all_is_well_where_all_is_well() {
    let mut world = Alone::new(WEB, "");
    world.settle();
    assert_eq!(problems(&mut world), []);
}

#[test]
fn without_a_fence_device_nothing_starts_and_it_is_told() {
    let mut world = Alone::new(WEB, "");
    patch(&mut world, r#"<modify><nvpair id="fencing" value="true"/></modify>"#);
    world.settle();
    assert!(world.active().is_empty());
    let problem = only_problem(&mut world);
    assert_eq!(problem.kind, ProblemKind::NoFenceDevice);
    carry_out(&mut world, &problem.remedy);
    world.settle();
    assert_eq!((problems(&mut world), world.active()), (vec![], vec!["web"]));
}

/// A standalone node has nobody to fence (STON-49).
#[test]
fn without_the_option_no_fence_device_is_needed() {
    for switch in [r#"<delete><nvpair id="fencing"/></delete>"#, r#"<delete><cluster_property_set id="options"/></delete>"#] {
        let mut world = Alone::new(WEB, "");
        patch(&mut world, switch);
        world.settle();
        assert_eq!((problems(&mut world), world.active()), (vec![], vec!["web"]));
    }
}

#[test]
fn a_failed_start_is_told_with_the_words_of_the_agent() {
    for (status, kind) in [(1, ProblemKind::FailedResource), (5, ProblemKind::NotInstalled)] {
        let mut world = Alone::new(WEB, "");
        world.fail("web", "start", status, "couldn't find command: apache2");
        world.settle();
        let problem = only_problem(&mut world);
        assert_eq!((problem.kind, problem.subject.as_str()), (kind, "web"));
        assert_eq!(problem.cause, "couldn't find command: apache2");
        world.mend("web");
        carry_out(&mut world, &problem.remedy);
        world.settle();
        assert_eq!((problems(&mut world), world.active()), (vec![], vec!["web"]));
    }
}

#[test]
fn an_agent_that_is_not_there_is_told() {
    let mut world = Alone::new(WEB, "");
    world.fail("web", "monitor", 5, "no such agent");
    world.settle();
    let problem = only_problem(&mut world);
    assert_eq!((problem.kind, problem.cause.as_str()), (ProblemKind::NotInstalled, "no such agent"));
    world.mend("web");
    carry_out(&mut world, &problem.remedy);
    world.settle();
    assert_eq!((problems(&mut world), world.active()), (vec![], vec!["web"]));
}

#[test]
fn a_service_that_cannot_be_stopped_is_blocked() {
    let mut world = Alone::new(WEB, "");
    world.settle();
    world.fail("web", "stop", 1, "the device is busy");
    let stop = Change::Resource { resource: "web".to_owned(), change: ResourceChange::Stop };
    world.ask(Request::Change { change: stop, dry_run: false });
    world.settle();
    let problem = only_problem(&mut world);
    assert_eq!((problem.kind, problem.cause.as_str()), (ProblemKind::BlockedResource, "the device is busy"));
    world.mend("web");
    carry_out(&mut world, &problem.remedy);
    world.settle();
    assert_eq!(problems(&mut world), []);
    assert!(world.active().is_empty());
}

#[test]
fn status_shows_a_recovered_service_until_cleanup() {
    let mut world = Alone::new(WEB, "");
    world.settle();
    world.kill("web");
    world.run_for(30_000);
    let problem = only_problem(&mut world);
    assert_eq!(problem.kind, ProblemKind::FailedResource);
    assert!(problem.text.ends_with("runs again"), "{}", problem.text);
    carry_out(&mut world, &problem.remedy);
    world.settle();
    assert_eq!(problems(&mut world), []);
}

#[test]
fn a_node_that_was_never_there_is_told() {
    let mut world = Alone::new(WEB, "");
    world.settle();
    patch(&mut world, r#"<create parent="nodes"><node id="7" uname="ghost"/></create>"#);
    world.settle();
    let problem = only_problem(&mut world);
    assert_eq!((problem.kind, problem.subject.as_str()), (ProblemKind::UnknownNode, "ghost"));
    carry_out(&mut world, &problem.remedy);
    world.settle();
    assert_eq!(problems(&mut world), []);
}

/// A ban stops a service without any failure.
#[test]
fn a_service_without_a_node_is_told() {
    let mut world = Alone::new(WEB, "");
    world.settle();
    let change = |change| Change::Resource { resource: "web".to_owned(), change };
    world.ask(Request::Change { change: change(ResourceChange::Ban { node: None }), dry_run: false });
    world.settle();
    let problem = only_problem(&mut world);
    assert_eq!((problem.kind, problem.remedy.as_str()), (ProblemKind::StoppedResource, "pengine resource clear web"));
    world.ask(Request::Change { change: change(ResourceChange::Clear { node: None }), dry_run: false });
    world.settle();
    assert_eq!((problems(&mut world), world.active()), (vec![], vec!["web"]));
    // Nobody needs to be told about a resource that he has stopped himself.
    world.ask(Request::Change { change: change(ResourceChange::Stop), dry_run: false });
    world.settle();
    assert_eq!(problems(&mut world), []);
}

/// What the nodes can hold connects all resources, but it isn't somebody's wish that one of them doesn't run.
#[test]
fn a_service_that_fits_nowhere_is_told() {
    let big = WEB.replace(
        "<operations>",
        r#"<utilization id="web-needs"><nvpair id="web-memory" name="memory" value="9"/></utilization><operations>"#,
    );
    let mut world = Alone::new(&big, r#"<nvpair id="strategy" name="placement-strategy" value="utilization"/>"#);
    world.settle();
    let problem = only_problem(&mut world);
    assert_eq!((problem.kind, problem.subject.as_str()), (ProblemKind::StoppedResource, "web"));
}
