//! The effects of administrators' changes on the parts of a resource, and what a dry run shows.

use pengine_control::{Change, CibChange, Lifetime, NodeChange, Refusal, Reply, Request, ResourceChange, TicketChange, Version};
use pengine_controller::core::{OnStuckRemoval, RequestId, Terms};

use super::Alone;
use crate::tools::call_of_ann;

fn primitive(id: &str, role: Option<&str>) -> String {
    let role = role.map(|role| {
        format!(r#"<meta_attributes id="{id}-meta"><nvpair id="{id}-role" name="target-role" value="{role}"/></meta_attributes>"#)
    });
    format!(r#"<primitive id="{id}" class="ocf" provider="heartbeat" type="Dummy">{}</primitive>"#, role.unwrap_or_default())
}

fn change(world: &mut Alone, resource: &str, change: ResourceChange) {
    let change = Change::Resource { resource: resource.to_owned(), change };
    let reply = world.ask(Request::Change { change, dry_run: false });
    assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
    world.settle();
}

#[test]
fn a_group_stops_and_starts_with_all_members() {
    let members = [primitive("ip", Some("Started")), primitive("web", None), primitive("log", Some("Stopped"))].concat();
    let mut world = Alone::new(&format!(r#"<group id="site">{members}</group>"#), "");
    world.settle();
    assert_eq!(world.active(), ["ip", "web"]);
    change(&mut world, "site", ResourceChange::Stop);
    assert!(world.active().is_empty(), "{:?}", world.active());
    change(&mut world, "site", ResourceChange::Start);
    assert_eq!(world.active(), ["ip", "log", "web"]);
}

#[test]
fn a_group_decides_whether_its_members_are_managed() {
    for (unmanaged, managed, expected) in [("web", "site", true), ("site", "web", false)] {
        let mut world = Alone::new(&format!(r#"<group id="site">{}</group>"#, primitive("web", None)), "");
        world.settle();
        change(&mut world, unmanaged, ResourceChange::Unmanage);
        assert!(!world.status().resources[0].managed);
        change(&mut world, managed, ResourceChange::Manage);
        assert_eq!(world.status().resources[0].managed, expected);
    }
}

#[test]
fn clearing_a_group_removes_the_bans_of_its_members() {
    let mut world = Alone::new(&format!(r#"<group id="site">{}</group>{}"#, primitive("web", None), primitive("db", None)), "");
    world.settle();
    change(&mut world, "web", ResourceChange::Ban { node: None });
    change(&mut world, "db", ResourceChange::Ban { node: None });
    change(&mut world, "site", ResourceChange::Clear { node: None });
    assert_eq!(world.active(), ["web"]);
}

#[test]
fn a_clone_stops_with_its_resource() {
    let mut world = Alone::new(&format!(r#"<clone id="all">{}</clone>"#, primitive("ping", Some("Started"))), "");
    world.settle();
    assert_eq!(world.active(), ["ping"]);
    change(&mut world, "all", ResourceChange::Stop);
    assert!(world.active().is_empty(), "{:?}", world.active());
}

#[test]
fn a_resource_starts_though_resources_are_stopped_by_default() {
    let mut world = Alone::new(&(primitive("web", None) + &primitive("mail", None)), "");
    let xml = r#"<create parent="rsc_defaults"><meta_attributes id="defaults">
        <nvpair id="default-role" name="target-role" value="Stopped"/></meta_attributes></create>"#;
    let patch = Change::Cib(CibChange::Patch { xml: xml.to_owned(), base: None });
    assert!(matches!(world.ask(Request::Change { change: patch, dry_run: false }), Reply::Changed { .. }));
    world.settle();
    assert!(world.active().is_empty());
    change(&mut world, "web", ResourceChange::Start);
    assert_eq!(world.active(), ["web"]);
}

#[test]
fn a_trial_of_another_configuration_uses_the_present_state() {
    let mut world = Alone::new(&primitive("web", None), "");
    world.settle();
    let Reply::Cib { xml, version } = world.ask(Request::Cib { section: None }) else { panic!("no document") };
    let xml = xml.replace("</resources>", &(primitive("mail", None) + "</resources>"));
    // The state in the new document is ignored.
    let (before, rest) = xml.split_once("<status").unwrap();
    let (_, after) = rest.split_once("</status>").unwrap();
    for xml in [format!("{before}{after}"), xml.clone()] {
        let replacement = Change::Cib(CibChange::Replace { xml, base: Some(version) });
        let reply = world.ask(Request::Change { change: replacement, dry_run: true });
        let Reply::Plan { text } = reply else { panic!("{reply:?}") };
        let planned: Vec<&str> = text.lines().filter(|line| line.starts_with("  * Start ")).collect();
        assert!(planned.len() == 1 && planned[0].contains("mail"), "{text}");
    }
    world.settle();
    assert_eq!((world.status().version.epoch, world.active()), (version.epoch, vec!["web"]));
}

fn stop(resource: &str) -> Change {
    Change::Resource { resource: resource.to_owned(), change: ResourceChange::Stop }
}

fn patch(xml: &str) -> Change {
    Change::Cib(CibChange::Patch { xml: xml.to_owned(), base: None })
}

fn on_n1(change: NodeChange) -> Change {
    Change::Node { node: "n1".to_owned(), change }
}

fn several(changes: Vec<Change>, base: Option<Version>) -> Change {
    Change::Several { changes, base }
}

fn create(resource: &str) -> Change {
    patch(&format!(r#"<create parent="resources">{}</create>"#, primitive(resource, None)))
}

#[test]
fn several_changes_are_made_as_one() {
    let mut world = Alone::new(&primitive("web", None), "");
    world.settle();
    let before = world.status().version;
    // The second change needs the first one.
    let changes = vec![create("mail"), stop("mail"), stop("web")];
    let Reply::Plan { text } = world.ask(Request::Change { change: several(changes.clone(), Some(before)), dry_run: true })
    else {
        panic!("no plan")
    };
    assert!(text.contains("Stop") && text.contains("web"), "{text}");
    let Reply::Cib { xml, .. } = world.ask(Request::Preview { change: several(changes.clone(), None) }) else {
        panic!("no preview")
    };
    assert!(xml.contains("mail") && !xml.contains("<status"), "{xml}");
    assert_eq!((world.status().version.epoch, world.active()), (before.epoch, vec!["web"]));
    let reply = world.ask(Request::Change { change: several(changes, Some(before)), dry_run: false });
    assert!(matches!(reply, Reply::Changed { version } if version.epoch == before.epoch + 1), "{reply:?}");
    world.settle();
    assert!(world.active().is_empty(), "{:?}", world.active());
    let late = Request::Change { change: several(vec![create("log")], Some(before)), dry_run: false };
    assert!(matches!(world.ask(late), Reply::Refused(Refusal::Stale { .. })));
}

#[test]
fn a_list_with_a_wrong_change_changes_nothing() {
    let mut world = Alone::new(&primitive("web", None), "");
    world.settle();
    let before = world.status().version;
    let restart = Change::Resource { resource: "web".to_owned(), change: ResourceChange::Restart };
    let cleanup = Change::Resource { resource: "web".to_owned(), change: ResourceChange::Cleanup { node: None } };
    let (name, value) = ("rack".to_owned(), Some("7".to_owned()));
    let attribute = NodeChange::Attribute { name, value, lifetime: Lifetime::Reboot };
    let ticket = Change::Ticket { ticket: "t".to_owned(), change: TicketChange::Forget };
    let of_state = [restart, cleanup, ticket, on_n1(attribute), on_n1(NodeChange::Fence), on_n1(NodeChange::ConfirmOff)];
    let mut lists: Vec<(Vec<Change>, &str)> =
        of_state.into_iter().map(|change| (vec![stop("web"), change], "only changes of the configuration")).collect();
    lists.push((Vec::new(), "the list of changes is empty"));
    lists.push((vec![several(vec![stop("web")], None)], "can't contain another list"));
    lists.push((vec![stop("web"); Change::MAX_SEVERAL + 1], "at most 1000"));
    lists.push((vec![stop("web"), stop("mail")], "there is no resource 'mail'"));
    for (changes, expected) in lists {
        let change = several(changes, None);
        let requests = [
            Request::Change { change: change.clone(), dry_run: false },
            Request::Change { change: change.clone(), dry_run: true },
            Request::Preview { change: change.clone() },
            Request::Outcome { changes: vec![change] },
        ];
        for request in requests {
            let Reply::Refused(refusal) = world.ask(request) else { panic!("{expected}") };
            assert!(refusal.to_string().contains(expected), "{refusal}");
        }
    }
    world.settle();
    assert_eq!((world.status().version.epoch, world.active()), (before.epoch, vec!["web"]));
}

#[test]
fn the_outcome_of_changes_has_their_configuration_and_state() {
    let mut world = Alone::new(&primitive("web", None), "");
    world.settle();
    let Reply::Cib { xml: before, version } = world.ask(Request::Cib { section: None }) else { panic!("no document") };
    let (name, value) = ("rack".to_owned(), Some("seven".to_owned()));
    let attribute = on_n1(NodeChange::Attribute { name, value, lifetime: Lifetime::Reboot });
    let ticket = Change::Ticket { ticket: "site".to_owned(), change: TicketChange::set("granted", true) };
    // The restart needs the resource of the first change.
    let restart = Change::Resource { resource: "mail".to_owned(), change: ResourceChange::Restart };
    let changes = vec![create("mail"), attribute, several(vec![stop("web"), create("log")], None), ticket, restart];
    let reply = world.ask(Request::Outcome { changes });
    let Reply::Cib { xml, version: after } = reply else { panic!("{reply:?}") };
    for part in ["<status", "\"mail\"", "\"log\"", "seven", "Stopped", "granted=\"true\"", "lrm_resource id=\"web\""] {
        assert!(xml.contains(part), "{part} is missing in {xml}");
    }
    assert_eq!(after.epoch, version.epoch + 2);
    let Reply::Cib { xml: unchanged, .. } = world.ask(Request::Cib { section: None }) else { panic!("no document") };
    assert_eq!(unchanged, before);
    let Reply::Cib { xml, .. } = world.ask(Request::Outcome { changes: Vec::new() }) else { panic!("no document") };
    assert_eq!(xml, before);
    let too_many = vec![stop("web"); Request::MAX_OUTCOME + 1];
    assert!(matches!(world.ask(Request::Outcome { changes: too_many }), Reply::Refused(Refusal::Invalid { .. })));
}

#[test]
fn the_configuration_says_who_changed_it() {
    let mut world = Alone::new(&primitive("web", None), "");
    world.settle();
    let mut change = |id: u64| {
        let request = Request::Change { change: stop("web"), dry_run: false };
        world.happens(call_of_ann(RequestId(id), request, Terms::default()));
        world.run_for(10);
        let Some(Reply::Changed { version }) = world.reply(RequestId(id)) else { panic!("no change") };
        version
    };
    // A change that has no effect makes no new version.
    assert_eq!(change(1001).epoch, change(1002).epoch);
    let by_ann = r#" update-origin="n1" update-client="console" update-user="ann""#;
    let root = |world: &Alone| world.saved().split_once("<configuration").unwrap().0.to_owned();
    let found = root(&world);
    assert!(found.contains(by_ann) && found.contains(r#"cib-last-written="Tue Nov 14 22:1"#), "{found}");
    // Nobody has requested this one.
    let reply = world.ask(Request::Change { change: on_n1(NodeChange::Standby { on: true }), dry_run: false });
    assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
    let found = root(&world);
    assert!(found.contains(r#"update-client="pengined""#) && !found.contains("ann"), "{found}");
}

const DELETE_SITE: &str = r#"<delete><group id="site"/></delete>"#;

/// A running group, and a service beside it.
fn running_site(options: &str) -> Alone {
    let members = ["ip", "files", "web"].map(|id| primitive(id, None)).concat();
    let mut world = Alone::new(&format!(r#"<group id="site">{members}</group>{}"#, primitive("mail", None)), options);
    world.settle();
    world.forget_log();
    world
}

fn make(change: Change) -> Request {
    Request::Change { change, dry_run: false }
}

/// Replaces the configuration by the saved one, with each first text replaced by the second.
fn replacement(world: &Alone, edits: &[(&str, &str)]) -> Change {
    let xml = edits.iter().fold(world.saved().to_owned(), |xml, (old, new)| xml.replace(old, new));
    Change::Cib(CibChange::Replace { xml, base: None })
}

fn refusal(reply: Reply) -> String {
    let Reply::Refused(refusal) = reply else { panic!("{reply:?}") };
    refusal.to_string()
}

#[test]
fn a_removed_group_stops_in_order() {
    for options in ["", r#"<nvpair id="delay" name="transition-delay" value="3s"/>"#] {
        let mut world = running_site(options);
        let reply = world.ask(make(patch(DELETE_SITE)));
        assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
        world.settle();
        assert_eq!(world.log(), ["web stop", "files stop", "ip stop"]);
        assert!(!world.saved().contains("site"), "{}", world.saved());
    }
}

#[test]
fn a_renamed_service_stops_before_it_starts_again() {
    let mut world = running_site("");
    world.ask(make(replacement(&world, &[(r#""mail""#, r#""post""#)])));
    world.settle();
    assert_eq!(world.log(), ["mail stop", "post monitor", "post start"]);
}

#[test]
fn changes_during_a_removal_are_made_at_once_and_kept() {
    let mut world = running_site("");
    let removal = world.request(make(replacement(&world, &[(r#""ip""#, r#""address""#)])));
    let attribute =
        NodeChange::Attribute { name: "data".to_owned(), value: Some("latest".to_owned()), lifetime: Lifetime::Forever };
    for change in [on_n1(attribute), stop("mail")] {
        assert!(matches!(world.ask(make(change)), Reply::Changed { .. }));
    }
    assert_eq!(world.reply(removal), None);
    world.settle();
    assert!(matches!(world.reply(removal), Some(Reply::Changed { .. })));
    assert_eq!(world.active(), ["address", "files", "web"]);
    assert!(world.saved().contains("latest"), "{}", world.saved());
}

#[test]
fn a_failed_stop_ends_a_removal_until_it_is_repeated() {
    let mut world = running_site("");
    world.fail("web", "stop", 1, "busy");
    let reason = refusal(world.ask(make(patch(DELETE_SITE))));
    assert!(reason.starts_with("files, ip, web did not stop"), "{reason}");
    assert_eq!(world.log(), ["web stop"]);
    assert!(world.saved().contains("site"));
    assert!(matches!(world.ask(make(patch(DELETE_SITE))), Reply::Changed { .. }));
    assert!(!world.saved().contains("site"));
}

/// Deletes the site as `pengine configure` does, and returns why that was refused.
fn refused_removal(world: &mut Alone, timeout_ms: Option<u64>) -> String {
    let (terms, id) = (Terms { on_stuck_removal: OnStuckRemoval::Restore { timeout_ms }, ..Terms::default() }, RequestId(1000));
    world.happens(call_of_ann(id, make(patch(DELETE_SITE)), terms));
    world.settle();
    refusal(world.reply(id).unwrap())
}

#[test]
fn the_daemon_takes_its_stops_back_if_one_fails() {
    let mut world = running_site("");
    world.fail("files", "stop", 1, "busy");
    let reason = refused_removal(&mut world, None);
    assert!(reason.contains("the stop of files has failed") && reason.ends_with("The old configuration is restored"), "{reason}");
    assert!(world.saved().contains("site") && !world.saved().contains("Stopped"), "{}", world.saved());
}

#[test]
fn the_daemon_takes_its_stops_back_when_the_time_is_up() {
    let mut world = running_site("");
    let reason = refused_removal(&mut world, Some(1));
    assert!(reason.contains("did not stop in time") && reason.ends_with("The old configuration is restored"), "{reason}");
    assert_eq!(world.active(), ["files", "ip", "mail", "web"]);
}

#[test]
fn a_stop_during_a_removal_is_not_taken_back() {
    let mut world = running_site("");
    world.hang("web", "stop");
    let terms = Terms { on_stuck_removal: OnStuckRemoval::Restore { timeout_ms: Some(1000) }, ..Terms::default() };
    world.happens(call_of_ann(RequestId(1000), make(patch(DELETE_SITE)), terms));
    assert!(matches!(world.ask(make(stop("files"))), Reply::Changed { .. }));
    world.run_for(2000);
    assert!(refusal(world.reply(RequestId(1000)).unwrap()).ends_with("is restored"));
    assert_eq!(world.saved().matches("Stopped").count(), 1, "{}", world.saved());
}

#[test]
fn a_careful_removal_of_an_unmanaged_resource_stops_nothing() {
    let mut world = running_site("");
    change(&mut world, "ip", ResourceChange::Unmanage);
    let reason = refused_removal(&mut world, None);
    assert!(reason.contains("are not managed: ip"), "{reason}");
    assert!(world.log().is_empty(), "{:?}", world.log());
}

#[test]
fn a_removal_that_is_interrupted_still_stops_in_order() {
    let mut world = running_site("");
    world.request(make(patch(DELETE_SITE)));
    world.restart(|saved| saved);
    world.settle();
    let stops: Vec<String> = world.log().into_iter().filter(|call| call.ends_with("stop")).collect();
    assert_eq!(stops, ["web stop", "files stop", "ip stop"]);
}

#[test]
fn a_removal_that_can_not_be_saved_stops_nothing() {
    let mut world = running_site("");
    world.break_disk();
    assert!(matches!(world.ask(make(patch(DELETE_SITE))), Reply::Refused(Refusal::NotSaved { .. })));
    world.settle();
    assert!(world.log().is_empty(), "{:?}", world.log());
}

#[test]
fn removed_services_go_on_running_if_an_option_says_so() {
    for (name, value) in [("stop-removed-resources", "false"), ("maintenance-mode", "true")] {
        let mut world = running_site("");
        let option = format!(r#"<create parent="options"><nvpair id="keep" name="{name}" value="{value}"/></create>"#);
        assert!(matches!(world.ask(make(patch(&(option + DELETE_SITE)))), Reply::Changed { .. }));
        world.settle();
        assert_eq!(world.active(), ["files", "ip", "mail", "web"], "{name}");
    }
}

#[test]
fn the_dry_run_of_a_removal_shows_both_steps() {
    let mut world = running_site("");
    let change = patch(r#"<delete><primitive id="files"/></delete>"#);
    let Reply::Plan { text } = world.ask(Request::Change { change, dry_run: true }) else { panic!() };
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(text.contains("* Restart web") && text.contains("* Stop files"), "{text}");
    assert!(text.contains("* stop web on n1 * stop files on n1 * start web on n1"), "{text}");
    assert!(world.log().is_empty() && !world.saved().contains("Stopped"));
}

#[test]
fn a_configuration_with_a_misspelled_or_missing_part_is_refused() {
    let mut world = running_site("");
    let mistakes: [(&[(&str, &str)], &str); 6] = [
        (&[("resources>", "resource>")], "<resource> can't be in <configuration>"),
        (&[("configuration>", "config>")], "<config> can't be in <cib>"),
        (&[("<group", "<grup"), ("</group", "</grup")], r#"<grup id="site"> can't be in <resources>"#),
        (&[(r#"<primitive id="ip""#, r#"<primtive id="ip""#)], r#"<primtive id="ip"> can't be in <group id="site">"#),
        (&[("<resources>", "<resources/><resources>")], "<resources> appears twice"),
        (&[("<resources>", "<!--"), ("</resources>", "-->")], "has no section <resources>"),
    ];
    for (edits, expected) in mistakes {
        let reason = refusal(world.ask(make(replacement(&world, edits))));
        assert!(reason.contains(expected), "{reason}");
    }
    let misplaced = patch(r#"<create parent="resources"><primtive id="new"/></create>"#);
    assert!(refusal(world.ask(make(misplaced))).contains("use one of: primitive"));
    let setting = patch(r#"<create parent="site"><meta_attributes id="m"><nvpar id="new"/></meta_attributes></create>"#);
    assert!(refusal(world.ask(make(setting))).contains("use one of: nvpair"));
    let ordering = patch(r#"<create parent="constraints"><rsc_ordre id="new" first="site" then="mail"/></create>"#);
    assert!(refusal(world.ask(make(ordering))).contains("use one of: rsc_location"));
    world.settle();
    assert!(world.log().is_empty(), "{:?}", world.log());
}
