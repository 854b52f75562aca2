//! Recovery is fast where that helps, pauses where it doesn't, and waits for nothing unrelated.

use pengine_control::{AgentRequest, Change, CibChange, Lifetime, ProblemKind, Reply, Request, ResourceChange};

use super::Alone;

const WEB: &str = r#"<primitive id="web" class="ocf" provider="heartbeat" type="apache">
    <operations><op id="web-m" name="monitor" interval="10s"/></operations>
  </primitive>"#;

fn times(world: &Alone, what: &str) -> usize {
    world.log().iter().filter(|entry| *entry == what).count()
}

fn repeated(world: &mut Alone) -> Vec<String> {
    let problems = world.health().problems;
    problems.into_iter().filter(|problem| problem.kind == ProblemKind::RepeatedActions).map(|problem| problem.subject).collect()
}

#[test]
fn a_service_that_fails_after_each_start_is_restarted_with_growing_pauses() {
    let mut world = Alone::new(WEB, "");
    world.run_for(5_000);
    world.forget_log();
    world.fail("web", "monitor", 1, "no answer on port 80");
    world.run_for(600_000);
    let starts = times(&world, "web start");
    assert!((5..=15).contains(&starts), "{starts} starts in ten minutes");
    assert_eq!(repeated(&mut world), ["web"]);

    // After a repair nobody must wait for the next attempt.
    world.mend("web");
    world.forget_log();
    let cleanup = Change::Resource { resource: "web".to_owned(), change: ResourceChange::Cleanup { node: None } };
    assert!(matches!(world.ask(Request::Change { change: cleanup, dry_run: false }), Reply::Changed { .. }));
    world.run_for(2_000);
    assert_eq!(world.active(), ["web"]);
    assert!(repeated(&mut world).is_empty());
}

#[test]
fn the_first_failures_are_recovered_from_at_once() {
    let mut world = Alone::new(WEB, "");
    world.run_for(5_000);
    for _ in 0..5 {
        world.kill("web");
        world.run_for(11_000);
        assert_eq!(world.active(), ["web"]);
    }
}

#[test]
fn recovery_begins_at_once() {
    let mut world = Alone::new(WEB, "");
    world.run_for(5_000);
    world.kill("web");
    world.run_for(11_000);
    let calls = &world.world.all_calls;
    let failure = calls.iter().filter(|call| call.action == "monitor").find_map(|call| call.ended.filter(|end| end.status != 0));
    let stop = calls.iter().find(|call| call.action == "stop").unwrap();
    let start = calls.iter().rfind(|call| call.action == "start").unwrap();
    assert_eq!(stop.began_ms, failure.unwrap().at_ms);
    assert_eq!(start.began_ms, stop.ended.unwrap().at_ms);
}

#[test]
fn the_daemon_ends_though_a_service_fails_after_each_start() {
    let mut world = Alone::new(WEB, "");
    world.run_for(5_000);
    world.fail("web", "monitor", 1, "no answer on port 80");
    world.run_for(100_000);
    world.stop(false);
    world.run_for(5_000);
    assert!(world.has_exited());
    assert!(world.active().is_empty());
}

#[test]
fn a_slow_start_does_not_keep_others_from_recovery() {
    let slow = r#"<primitive id="db" class="ocf" provider="heartbeat" type="pgsql">
        <operations><op id="db-start" name="start" interval="0" timeout="300s"/></operations>
      </primitive>
      <primitive id="app" class="ocf" provider="heartbeat" type="tomcat"/>"#;
    let mut world = Alone::new(&format!("{WEB}{slow}"), "");
    let order = r#"<rsc_order id="db-first" first="db" then="app"/>"#;
    world.hang("db", "start");
    world.restart(|cib| cib.replace("<constraints/>", &format!("<constraints>{order}</constraints>")));
    world.run_for(5_000);
    assert_eq!(world.active(), ["web"]);
    world.kill("web");
    world.run_for(15_000);
    assert_eq!(world.active(), ["web"]);
    assert_eq!(times(&world, "app start"), 0);
    assert!(world.calls().any(|call| call.resource == "db" && call.action == "start"));
}

#[test]
fn replacing_a_missing_agent_needs_no_cleanup() {
    let mut world = Alone::new(&WEB.replace("apache", "apach"), "");
    world.fail("web", "monitor", 5, "not installed");
    world.run_for(5_000);
    world.mend("web");
    world.run_for(5_000);
    assert!(world.active().is_empty());
    let Reply::Cib { xml, .. } = world.ask(Request::Cib { section: None }) else { panic!() };
    let change = Change::Cib(CibChange::Replace { xml: xml.replace("apach", "apache"), base: None });
    let reply = world.ask(Request::Change { change, dry_run: false });
    assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
    world.run_for(5_000);
    assert_eq!(world.active(), ["web"]);
}

/// The promotion score that an agent sets.
fn score(value: &str) -> AgentRequest {
    AgentRequest::SetAttribute {
        name: "master-db".to_owned(),
        value: Some(value.to_owned()),
        node: None,
        lifetime: Lifetime::Reboot,
        private: false,
        dampening: None,
    }
}

/// A promotable database whose agent sets its promotion score during the start.
fn database(operations: &str) -> Alone {
    database_with(operations, "", "")
}

/// The same with other resources and options.
fn database_with(operations: &str, others: &str, options: &str) -> Alone {
    let database = format!(
        r#"<clone id="databases">
             <meta_attributes id="databases-meta">
               <nvpair id="databases-promotable" name="promotable" value="true"/><nvpair id="databases-notify" name="notify" value="true"/>
             </meta_attributes>
             <primitive id="db" class="ocf" provider="heartbeat" type="pgsql"><operations>{operations}</operations></primitive>
           </clone>"#
    );
    let mut world = Alone::new(&format!("{others}{database}"), options);
    while !world.calls().any(|call| call.resource == "db" && call.action == "start") {
        world.run_for(1);
    }
    world.request(Request::Agent(score("10")));
    world
}

/// The new score changes the plan, and so ends the transition with the start.
#[test]
fn instances_hear_of_a_start_that_set_a_promotion_score() {
    let mut world = database("");
    world.run_for(5_000);
    let log = world.log();
    let place = |what: &str| log.iter().position(|entry| entry == what).unwrap();
    assert!(place("db start") < place("db notify") && place("db notify") < place("db promote"), "{log:?}");
    assert!(times(&world, "db notify") >= 3, "after the start, before the promotion, after the promotion: {log:?}");
}

/// The agent sets another score while it demotes, which changes the plan.
#[test]
fn a_promoted_instance_is_restarted_though_its_score_changes_on_the_way() {
    let change = Change::Resource { resource: "db".to_owned(), change: ResourceChange::Restart };
    let mut world = database("");
    world.run_for(5_000);
    world.forget_log();
    world.request(Request::Change { change, dry_run: false });
    while !world.calls().any(|call| call.action == "demote") {
        world.run_for(1);
    }
    world.request(Request::Agent(score("5")));
    world.run_for(10_000);
    assert_eq!(["db stop", "db start"].map(|what| times(&world, what)), [1, 1], "{:?}", world.log());
}

/// Probes find active resources one after the other. A resource that must start after another one doesn't stop before that
/// one's state is known.
#[test]
fn services_go_on_while_it_is_found_out_what_they_need() {
    let others: String =
        (0..6).map(|at| format!(r#"<primitive id="d{at}" class="ocf" provider="heartbeat" type="Dummy"/>"#)).collect();
    let order = r#"<rsc_order id="o" first="databases" first-action="promote" then="ip" then-action="start"/>"#;
    let ip = r#"<primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2"/>"#;
    let mut world = database_with("", &format!("{ip}{others}"), r#"<nvpair id="limit" name="node-action-limit" value="2"/>"#);
    world.restart(|saved| saved.replace("<constraints/>", &format!("<constraints>{order}</constraints>")));
    world.run_for(20_000);
    world.forget_log();
    world.restart(|saved| saved);
    world.run_for(20_000);
    world.ask(Request::Change {
        change: Change::Resource { resource: "databases".to_owned(), change: ResourceChange::Cleanup { node: None } },
        dry_run: false,
    });
    world.run_for(20_000);
    assert_eq!(times(&world, "ip stop"), 0, "{:?}", world.log());
}

/// The agent sets the score of an instance during its start, and the instance continues to run without a daemon.
#[test]
fn promotion_scores_outlast_the_daemon() {
    let mut world = database("");
    world.run_for(5_000);
    world.forget_log();
    world.restart(|saved| saved);
    world.run_for(5_000);
    let log = world.log();
    assert!(log.contains(&"db monitor".to_owned()) && !log.iter().any(|entry| entry.ends_with("mote")), "{log:?}");
}

/// A monitor that expects a promoted instance would report one that is being demoted as failed.
#[test]
fn a_promoted_instance_is_not_watched_while_it_is_demoted() {
    let mut world = database(r#"<op id="db-promoted" name="monitor" interval="10ms" role="Promoted"/>"#);
    while times(&world, "db promote") == 0 {
        world.run_for(1);
    }
    world.fail("db", "monitor", 8, "");
    world.run_for(500);
    assert!(times(&world, "db monitor") > 5 && world.status().failures.is_empty(), "{:?}", world.log());
    world.request(Request::Change {
        change: Change::Resource { resource: "databases".to_owned(), change: ResourceChange::Stop },
        dry_run: false,
    });
    while times(&world, "db demote") == 0 {
        world.run_for(1);
    }
    world.mend("db");
    world.run_for(5_000);
    assert_eq!(world.log().last().unwrap(), "db stop");
    assert_eq!(world.status().failures, []);
}

#[test]
fn the_saved_inputs_show_how_a_recovery_has_ended() {
    let web = r#"<primitive id="web" class="ocf" provider="heartbeat" type="apache">
                   <operations><op id="web-monitor" name="monitor" interval="10s"/></operations></primitive>"#;
    let mut world = Alone::new(web, "");
    world.settle();
    world.kill("web");
    let mut inputs = Vec::new();
    world.world.run_while(30_000, |world| {
        let new = world.daemon(1).unwrap().inputs.iter().map(|input| input.xml());
        inputs.extend(new.filter(|text| Some(text) != inputs.last()).collect::<Vec<_>>());
        true
    });
    let settings = pengine::Settings { now: world.world.epoch_s(), ..pengine::Settings::default() };
    let moment = |text: &String| pengine::history::Moment::of(&pengine::Cib::parse(text.clone()).unwrap(), &settings);
    let timeline = pengine::history::Timeline::of(inputs.iter().map(|text| (String::new(), moment(text))));
    let line = timeline.decision(0, |at| inputs.get(at).cloned()).unwrap().to_line();
    assert!(line.contains("ecover web") && !line.contains("unknown"), "{line}");
}
