//! What leads to a decision, and which configuration it uses.

use pengine_control::{Change, Lifetime, NodeChange, ResourceChange, TicketChange};

use super::{POWER, mark, whole};
use crate::agents::Fault;
use crate::site::{Site, xml_of};
use crate::tools::{attribute_update, node_change, resource_change, ticket_change};
use crate::world::World;

/// NODE-28: each of these events interrupts a transition. So the second start belongs to a later one.
#[test]
fn events_interrupt_a_transition() {
    let events: [fn(&mut World); 10] = [
        |_| {},
        // Nothing reads this attribute (EXEC-38).
        |world| drop(world.tool(2, attribute_update("uptime", Some("1"), Lifetime::Reboot, false, None))),
        |world| world.crash_service(3, "other"),
        |world| world.change(1, mark(1)),
        |world| world.change(1, ticket_change("here", true)),
        |world| drop(world.tool(2, attribute_update("load", Some("1"), Lifetime::Reboot, false, None))),
        |world| world.change(1, resource_change("other", ResourceChange::Cleanup { node: None })),
        |world| world.power_off(3),
        |world| world.stop_daemon(3),
        |world| world.change(1, node_change(3, NodeChange::Fence)),
    ];
    let services = "primitive first Dummy op start timeout=120s\nprimitive second Dummy\n\
                    group both first second meta target-role=Stopped\nlocation home both 100: n2\n\
                    primitive other Dummy op monitor interval=2s\nlocation away other 100: n3\n\
                    location busy other rule -1: load gt 5";
    for (number, event) in events.into_iter().enumerate() {
        let mut world = Site::of(3).running(&format!("{POWER}{services}"));
        world.fault(2, "first", "start", Fault::Holds);
        world.change(1, resource_change("both", ResourceChange::Start));
        world.run_until(1_000, |world| world.is_calling("first", "start"));
        event(&mut world);
        world.run_for(12_000);
        world.mend();
        world.run_for(2_000);
        let transition_of = |resource: &str| {
            let mut entries = world.document(1).root().descendants().filter(|entry| entry.attr("operation") == Some("start"));
            let entry = entries.find(|entry| entry.parent().unwrap().id() == Some(resource)).unwrap();
            entry.attr("transition-key").unwrap().split(':').nth(1).unwrap().to_owned()
        };
        assert_eq!(transition_of("first") != transition_of("second"), number > 1, "event {number}");
    }
}

/// NODE-40: the daemon reads its own options with the order of their sets, with rules, and under their old names.
#[test]
fn options_are_read_as_the_scheduler_reads_them() {
    let set = |id: &str, score: u32, rule: &str, delay: &str| {
        let pair = format!(r#"<nvpair id="{id}-delay" name="crmd-transition-delay" value="{delay}"/>"#);
        format!(r#"<cluster_property_set id="{id}" score="{score}">{rule}{pair}</cluster_property_set>"#)
    };
    let past = r#"<rule id="past"><date_expression id="past-date" operation="lt" end="2000-01-01"/></rule>"#;
    let sets = [set("low", 1, "", "1s"), set("over", 9, past, "2s"), set("high", 5, "", "10s")].concat();
    let configuration = xml_of(&format!("{POWER}primitive web Dummy"));
    let mut world = Site::of(3).running(&configuration.replace("<crm_config/>", &format!("<crm_config>{sets}</crm_config>")));
    world.change(1, resource_change("web", ResourceChange::Stop));
    world.run_for(9_000);
    assert_eq!(world.active("web").len(), 1);
    world.run_for(2_000);
    assert!(world.active("web").is_empty());
}

/// NODE-23: the changes of one call take effect together, a grant sets `last-granted`, and the cluster ignores `expires`.
#[test]
fn a_ticket_changes_in_one_step() {
    let mut world = whole("primitive other Dummy\nrsc_ticket needs here: other loss-policy=stop");
    let mut change = |attributes: &[(&str, &str)]| {
        let attributes = attributes.iter().map(|&(name, value)| (name.to_owned(), Some(value.to_owned()))).collect();
        world.change(2, Change::Ticket { ticket: "here".to_owned(), change: TicketChange::Set { attributes } });
        world.run_for(20_000);
        world.calls("other", "start").len()
    };
    assert_eq!(change(&[("granted", "true"), ("standby", "true")]), 0);
    assert_eq!(change(&[("standby", "false"), ("expires", "1")]), 1);
    assert_eq!(world.active("other").len(), 1);
    assert!(pengine::record::ticket_states(world.document(3))["here"].contains_key("last-granted"));
}

/// NODE-21: what a partition without quorum has revoked stays revoked when it meets the others again.
#[test]
fn a_revocation_without_quorum_lasts() {
    let mut world = Site::of(3).running("property stonith-enabled=false\nprimitive web Dummy\nrsc_ticket needs here: web");
    world.change(1, ticket_change("here", true));
    world.cut(&[3]);
    world.run_for(20_000);
    assert_eq!(world.active("web").len(), 1);
    world.change(3, ticket_change("here", false));
    world.connect();
    world.run_for(20_000);
    assert!(world.active("web").is_empty());
}

/// The instances run well between the tries, and several nodes try in turn. Neither may end the pauses.
#[test]
fn a_promotion_that_keeps_failing_is_repeated_with_growing_pauses() {
    let mut world = whole("order after Mandatory: stateful-clone:promote queue:start");
    world.fault(None, "stateful", "promote", Fault::Exits(1));
    world.crash_service(world.promoted("stateful")[0], "stateful");
    world.run_for(45_000);
    let early = world.calls("stateful", "promote").len();
    assert!((3..25).contains(&early), "{early} tries");
    world.run_for(600_000);
    let late = world.calls("stateful", "promote").len() - early;
    assert!((1..25).contains(&late), "{late} further tries");
    let problems = world.health(1).problems;
    assert!(problems.iter().any(|problem| problem.subject == "stateful"));
    assert!(problems.iter().all(|problem| !problem.text.contains("runs again")), "{problems:?}");
}
