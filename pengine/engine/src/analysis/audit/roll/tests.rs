use super::super::Audit;
use super::*;
use crate::crm_language::parse;

const NODES: [&str; 3] = ["a", "b", "c"];
const CLUSTER: &str =
    "node a attributes standby=off\nnode b\nnode c\nproperty fencing-enabled=false\nrsc_defaults resource-stickiness=100\n";
const WEB: &str = "primitive web ocf:heartbeat:Dummy\nlocation near web 1: a\n";

fn database(agent: &str) -> String {
    format!(
        "primitive db ocf:heartbeat:{agent} op monitor interval=15s role=Promoted op monitor interval=16s role=Unpromoted \
         op monitor interval=1h role=Unpromoted\nclone dbs db meta promotable=true\n"
    )
}

fn settings() -> Settings {
    Settings { now: 1_700_000_000, ..Settings::default() }
}

/// A cluster that has started. Ties go to the first node.
fn running(resources: &str) -> Cib {
    started(&format!("{CLUSTER}{resources}"))
}

fn started(text: &str) -> Cib {
    let cib = Cib::parse(parse(text).unwrap().0.to_xml()).unwrap();
    Cib::parse(Audit::begin(&cib, &settings()).assumed_state().0.to_xml()).unwrap()
}

fn turns(cib: &Cib, last: Option<&str>, premises: &Premises) -> Vec<Turn> {
    plan(cib, &settings(), Request { nodes: &NODES.map(str::to_owned), last, premises, measurements: &[] })
}

/// Each node, with the services that it interrupts.
fn order(resources: &str, last: Option<&str>) -> String {
    let turn = |turn: Turn| turn.interruptions.iter().fold(turn.node, |line, found| format!("{line} {}", found.resource));
    turns(&running(resources), last, &Premises::default()).into_iter().map(turn).collect::<Vec<_>>().join(", ")
}

fn obstacles(cib: &Cib, premises: &Premises) -> Vec<String> {
    turns(cib, None, premises).iter().flat_map(Turn::obstacle_texts).collect()
}

#[test]
fn a_service_moves_only_once() {
    assert_eq!(order(WEB, None), "b, c, a web");
}

#[test]
fn the_primary_switches_once_and_its_replicas_are_no_interruption() {
    assert_eq!(order(&database("Stateful"), None), "b, c, a db");
}

#[test]
fn a_former_primary_does_not_win_its_role_back_by_its_old_score() {
    let scores = "node a attributes master-db=1001\nnode b attributes master-db=1000\nnode c attributes master-db=990\n";
    let text = format!("{scores}property fencing-enabled=false\n{}", database("pgsqlms").replace("=true", "=true notify=true"));
    let turns = turns(&started(&text), None, &Premises::default());
    assert_eq!(
        turns.iter().map(|turn| (turn.interruptions.len(), turn.obstacles.len())).collect::<Vec<_>>(),
        [(0, 0), (0, 0), (1, 0)]
    );
}

#[test]
fn a_service_that_returns_to_its_node_is_interrupted_twice() {
    assert_eq!(order(&WEB.replace("1:", "1000:"), None), "b, c, a web web");
}

#[test]
fn a_live_migration_is_no_interruption() {
    assert_eq!(order(&WEB.replace("Dummy", "Dummy meta allow-migrate=true"), None), "b, c, a");
}

#[test]
fn the_order_avoids_the_node_that_has_to_come_last() {
    assert_eq!(order(WEB, Some("c")), "b, a web, c");
    // Here the service would go to c, and would have to move again.
    assert_eq!(order(&format!("{WEB}location second web 0: b\nlocation never web -inf: b\n"), Some("c")), "b, a web, c web");
}

#[test]
fn a_service_without_another_node_is_an_obstacle_unless_its_loss_is_accepted() {
    let cib = running(&format!("{WEB}location only web rule -inf: #uname ne a\n"));
    assert_eq!(obstacles(&cib, &Premises::default()), ["web has nowhere else to run while a is away"]);
    let turns = turns(&cib, None, &Premises::default().accepting_loss_of("web"));
    assert_eq!(turns.last().map(Turn::effect_texts).unwrap(), ["While a is away: web stops, and stays down."]);
    assert!(turns.iter().all(|turn| turn.obstacles.is_empty()));
}

#[test]
fn an_unmanaged_service_is_an_obstacle_even_if_its_loss_is_accepted() {
    let cib = Cib::parse(
        running(&WEB.replace("Dummy", "Dummy meta is-managed=true"))
            .to_xml()
            .replace(r#"name="is-managed" value="true""#, r#"name="is-managed" value="false""#),
    );
    assert_eq!(
        obstacles(&cib.unwrap(), &Premises::default().accepting_loss_of("web")),
        ["web would stay on a, because it is unmanaged, in maintenance or blocked"]
    );
}

#[test]
fn a_primary_that_needs_a_repair_is_an_obstacle() {
    let found = obstacles(&running(&database("pgsql")), &Premises::default());
    assert_eq!(found, ["db would not start again by itself when a is back"]);
}

#[test]
fn a_replica_is_back_only_with_its_score() {
    let cib = running(&database("Stateful"));
    let survey = |cib: &Cib| Survey::of(cib, &settings(), &Premises::default());
    let (xml, score) = (cib.to_xml(), r#"name="master-db" value="10""#);
    let (head, tail) = xml.rsplit_once(score).unwrap();
    let lagging = Cib::parse(format!("{head}{}{tail}", score.replace("10", "-1"))).unwrap();
    assert_eq!(survey(&lagging).lacks(&survey(&cib)), [Lack { service: "db".to_owned(), kind: LackKind::Candidate }]);
    assert_eq!(survey(&cib).lacks(&survey(&cib)), []);
    assert_eq!(survey(&cib).age_of_scores("c").as_secs(), 16);
}

#[test]
fn the_last_candidate_is_taken_only_if_it_is_the_only_one_by_design() {
    let with = |third: &str| {
        let nodes = format!("node a attributes master-db=1001\nnode b attributes master-db=1000\nnode c attributes {third}\n");
        started(&format!("{nodes}property fencing-enabled=false\n{}", database("Stateful")))
    };
    let found = obstacles(&with("master-db=-1000"), &Premises::default());
    assert!(found.iter().any(|text| text.starts_with("db would have no working replica while b is away")), "{found:?}");
    assert!(obstacles(&with("master-db=-1000"), &Premises::default().accepting_loss_of("db")).is_empty());
    for third in ["master-db=990", "master-db=990\nlocation never dbs role=Promoted -inf: c"] {
        assert_eq!(obstacles(&with(third), &Premises::default()), [""; 0]);
    }
}

#[test]
fn the_estimate_of_a_switchover_counts_its_notifications() {
    let cib = running(&database("Stateful").replace("=true", "=true notify=true"));
    let took = |operation: &str| Measurement {
        resource: "db".to_owned(),
        operation: operation.to_owned(),
        node: "a".to_owned(),
        ms: 1000,
    };
    let measurements = &["pre-demote", "demote", "post-demote", "pre-stop", "stop", "post-stop", "pre-promote"].map(took);
    let turns =
        plan(&cib, &settings(), Request { nodes: &["a".to_owned()], last: None, premises: &Premises::default(), measurements });
    assert_eq!(turns[0].interruptions[0].duration_ms, Some(6000));
}

/// The proof of b, while these nodes are left.
fn proof_of_b(resources: &str, left: &[&str]) -> String {
    let nodes = &Vec::from_iter(left.iter().map(|&node| node.to_owned()));
    let request = Request { nodes, last: None, premises: &Premises::default(), measurements: &[] };
    match proof(&running(resources), &settings(), request, "b") {
        Proof::Runs(resource) => format!("{resource} runs"),
        Proof::Move(trial) => format!("move {}, ban {:?}, extra {:?}", trial.resource, trial.ban, trial.extra_downtime),
        Proof::Impossible => "impossible".to_owned(),
    }
}

#[test]
fn a_trial_moves_what_has_to_move_anyway() {
    let both = format!("{WEB}primitive mail ocf:heartbeat:Dummy\nlocation far mail 1: c\n");
    assert_eq!(proof_of_b(&both, &["a"]), "move web, ban None, extra []");
    assert_eq!(proof_of_b(&both, &["c"]), "move mail, ban None, extra []");
    assert_eq!(proof_of_b(WEB, &["c"]), r#"move web, ban None, extra ["web"]"#);
    assert_eq!(proof_of_b(&WEB.replace("Dummy", "Dummy meta allow-migrate=true"), &["c"]), "move web, ban None, extra []");
}

#[test]
fn what_runs_on_the_node_already_is_a_proof() {
    assert_eq!(proof_of_b(&WEB.replace("1: a", "1: b"), &["a", "c"]), "web runs");
    let with_clone = format!("{WEB}{}", database("Stateful"));
    assert_eq!(proof_of_b(&with_clone, &["c"]), "dbs runs");
    assert_eq!(proof_of_b(&with_clone, &["a", "c"]), "move web, ban None, extra []");
}

#[test]
fn a_trial_overcomes_a_preference_but_no_ban() {
    assert_eq!(proof_of_b(&WEB.replace("1:", "inf:"), &["a"]), r#"move web, ban Some("a"), extra []"#);
    assert_eq!(proof_of_b(&format!("{WEB}location never web -inf: b\n"), &["a"]), "impossible");
}

#[test]
fn a_node_that_can_run_nothing_passes_the_trial_on() {
    let (cib, nodes) = (running(&format!("{WEB}location never web -inf: b\n")), &NODES.map(str::to_owned));
    let request = Request { nodes, last: None, premises: &Premises::default(), measurements: &[] };
    let turns = with_trial(&cib, &settings(), request, plan(&cib, &settings(), request));
    assert_eq!(turns.into_iter().find_map(|turn| turn.trial).map(|trial| trial.node).as_deref(), Some("c"));
}

#[test]
fn the_turns_after_a_trial_begin_where_it_has_left_the_resource() {
    let announced = |resources: &str| {
        let (cib, nodes) = (running(resources), &NODES.map(str::to_owned));
        let request = Request { nodes, last: None, premises: &Premises::default(), measurements: &[] };
        with_trial(&cib, &settings(), request, plan(&cib, &settings(), request))
    };
    let counts = |turns: &[Turn]| Vec::from_iter(turns.iter().map(|turn| turn.interruptions.len()));
    let turns = announced(WEB);
    assert!(turns[0].trial.is_some() && counts(&turns) == [1, 0, 0], "{turns:?}");
    assert!(!turns[0].effect_texts().concat().contains("no resource is interrupted"));
    let turns = announced(&WEB.replace("1:", "1000:"));
    assert_eq!(counts(&turns), [1, 0, 1]);
    assert!(turns[2].effect_texts().concat().contains("When the roll ends: web moves"), "{turns:?}");
}

#[test]
fn the_instances_of_a_lost_node_are_not_awaited() {
    let survey = |cib: &Cib| Survey::of(cib, &settings(), &Premises::default());
    let resources = format!("{WEB}{}", database("Stateful"));
    let mut before = survey(&running(&resources));
    let without_a = format!("{}{resources}location nowhere web rule -inf: #uname ne a\n", CLUSTER.replace("=off", "=on"));
    let now = survey(&started(&without_a));
    let lacks = |before: &Survey| now.lacks(before).into_iter().map(|lack| lack.kind).collect::<Vec<_>>();
    assert_eq!(lacks(&before), [LackKind::Instance, LackKind::Place]);
    before.forget_instances_on("a");
    assert_eq!(lacks(&before), [LackKind::Place]);
}
