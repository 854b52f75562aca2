//! Cluster options and tickets on a standalone node.

use std::fs;

use pengine::cib::{UNHEEDED_OPTIONS, option_names};
use pengine_control::{Change, ProblemKind, Refusal, Reply, Request, TicketChange};
use pengine_controller::core::ClusterOption;

use super::Alone;

/// Where options are described.
const CHAPTER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/behaviour/01-cib-input.md");
/// Options that a cluster records for people and tools, and its name, which rules can use as an attribute.
const NOTES: [&str; 3] = ["dc-version", "cluster-infrastructure", "cluster-name"];
/// Options that the daemon uses, and that the released `ClusterOption` has no variant for.
const FURTHER: [&str; 3] = ["daemon-restart-timeout", "fencing-reaction", "fence-reaction"];

fn primitive(id: &str) -> String {
    format!(
        r#"<primitive id="{id}" class="ocf" provider="heartbeat" type="Dummy"><operations>
             <op id="{id}-monitor" name="monitor" interval="10s"/><op id="{id}-stop" name="stop" interval="0" timeout="1h"/>
           </operations></primitive>"#
    )
}

fn option(name: &str, value: &str) -> String {
    format!(r#"<nvpair id="options-{name}" name="{name}" value="{value}"/>"#)
}

fn change(world: &mut Alone, ticket: &str, change: TicketChange) -> Reply {
    let reply = world.ask(Request::Change { change: Change::Ticket { ticket: ticket.to_owned(), change }, dry_run: false });
    world.settle();
    reply
}

#[test]
fn a_service_runs_while_its_ticket_is_granted() {
    let mut world = Alone::new(&primitive("web"), "");
    world.restart(|saved| {
        let needs = r#"<constraints><rsc_ticket id="needs" rsc="web" ticket="site" loss-policy="stop"/></constraints>"#;
        saved.replace("<constraints/>", needs)
    });
    world.settle();
    assert!(world.active().is_empty());
    let health = world.health();
    assert_eq!(health.problems, [], "another site has the ticket");

    assert!(matches!(change(&mut world, "site", TicketChange::set("granted", true)), Reply::Changed { .. }));
    assert_eq!(world.active(), ["web"]);
    let Reply::Cib { xml, .. } = world.ask(Request::Cib { section: None }) else { panic!() };
    assert!(xml.contains(r#"<ticket_state id="site" granted="true" last-granted="17"#), "{xml}");

    world.restart(|saved| saved);
    world.settle();
    assert_eq!(world.active(), ["web"], "the ticket outlasts the daemon");
    change(&mut world, "site", TicketChange::set("standby", true));
    assert!(world.active().is_empty());
    change(&mut world, "site", TicketChange::set("standby", false));
    assert_eq!(world.active(), ["web"]);
    change(&mut world, "site", TicketChange::Forget);
    assert!(world.active().is_empty());
}

#[test]
fn changes_of_tickets_that_make_no_sense_are_refused() {
    let mut world = Alone::new("", "");
    world.settle();
    for (ticket, what) in [
        ("site", TicketChange::set("granted", "maybe")),
        ("site", TicketChange::set("id", "other")),
        ("a ticket", TicketChange::set("granted", "true")),
    ] {
        assert!(matches!(change(&mut world, ticket, what), Reply::Refused(Refusal::Invalid { .. })));
    }
    assert!(matches!(change(&mut world, "site", TicketChange::Forget), Reply::Refused(Refusal::Unknown { .. })));
}

/// NODE-34: after an interruption the cluster waits for `transition-delay`.
#[test]
fn transition_delay_postpones_recovery() {
    let mut world = Alone::new(&primitive("web"), &option("transition-delay", "30s"));
    world.settle();
    world.run_for(60_000);
    assert_eq!(world.active(), ["web"]);
    world.kill("web");
    world.run_for(25_000);
    assert!(world.active().is_empty(), "it is still waited for other events");
    world.run_for(20_000);
    assert_eq!(world.active(), ["web"]);
}

/// NODE-11: after `shutdown-escalation` the daemon ends anyway.
#[test]
fn shutdown_escalation_limits_a_failing_shutdown() {
    let mut world = Alone::new(&primitive("web"), &option("shutdown-escalation", "5min"));
    world.settle();
    world.hang("web", "stop");
    world.stop(false);
    world.run_for(4 * 60_000);
    assert!(!world.has_exited());
    world.run_for(2 * 60_000);
    assert!(world.has_exited() && world.active() == ["web"]);
}

#[test]
fn a_node_does_as_much_at_once_as_is_configured() {
    let services: String = (0..6).map(|number| primitive(&format!("s{number}"))).collect();
    let mut world = Alone::new(&services, &option("node-action-limit", "2"));
    let mut most = 0;
    for _ in 0..500 {
        most = most.max(world.calls().filter(|call| call.interval_ms == 0).count());
        world.run_for(1);
    }
    world.settle();
    assert_eq!((most, world.active().len()), (2, 6));
}

#[test]
fn options_without_effect_are_named() {
    let mut world = Alone::new(&primitive("web"), &(option("election-timeout", "5min") + &option("cluster-delay", "50s")));
    world.settle();
    let health = world.health();
    let notes: Vec<_> = health.problems.iter().map(|problem| (problem.kind, problem.subject.as_str())).collect();
    assert_eq!(notes, [(ProblemKind::UnheededOption, "election-timeout")]);
}

/// The names in back quotes in the description of cluster options: those of the table, and those of the next paragraph, which
/// has the options that the scheduler doesn't use.
fn documented() -> Vec<String> {
    let text = fs::read_to_string(CHAPTER).unwrap();
    let (_, options) = text.split_once("## 8. Cluster options").unwrap();
    let (table, rest) = options.split_once("**CIB-91**").unwrap();
    let rows = table.lines().filter_map(|line| line.strip_prefix("| `")?.split(" |").next().map(|cell| format!("`{cell}")));
    let (_, others) = rest.split_once("**CIB-93**").unwrap();
    let text = rows.collect::<String>() + others.split_once("* **").unwrap().0;
    text.split('`').skip(1).step_by(2).map(str::to_owned).collect()
}

#[test]
fn each_documented_option_is_heeded_or_reported() {
    let documented = documented();
    assert!(documented.len() > 50, "{documented:?}");
    let used = ClusterOption::ALL.iter().flat_map(|option| option.names()).copied();
    let known: Vec<&str> =
        option_names().chain(used).chain(UNHEEDED_OPTIONS.iter().map(|option| option.name)).chain(NOTES).chain(FURTHER).collect();
    let is_known = |name: &str| match name.split_once('*') {
        Some((begin, end)) => known.iter().any(|known| known.starts_with(begin) && known.ends_with(end)),
        None => known.contains(&name),
    };
    let forgotten: Vec<&String> = documented.iter().filter(|name| !is_known(name)).collect();
    assert!(forgotten.is_empty(), "{forgotten:?}");
}
