//! Users with the roles of the documentation's example, and what they may read and change.
#![allow(clippy::unwrap_used)]

use pengine_control::{CibChange, NodeChange, ResourceChange};

use super::*;
use crate::core::{Address, Answer, Author, Caller, Core, CoreInput, CoreOutput, Member, Membership, Now, RequestId, Settings};

const CIB: &str = r##"<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="3" num_updates="0" have-quorum="1"><configuration>
<crm_config><cluster_property_set id="options">
  <nvpair id="acl" name="enable-acl" value="true"/><nvpair id="fencing" name="fencing-enabled" value="false"/>
  <nvpair id="mode" name="maintenance-mode" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="here"/></nodes>
<resources>
  <primitive id="web" class="ocf" provider="heartbeat" type="Dummy"><instance_attributes id="web-parameters">
    <nvpair id="web-user" name="user" value="www"/><nvpair id="web-password" name="password" value="hush"/></instance_attributes></primitive>
  <primitive id="db" class="ocf" provider="heartbeat" type="Dummy"/>
</resources><constraints/>
<acls>
  <acl_role id="reader">
    <acl_permission id="r1" kind="read" xpath="/cib"/><acl_permission id="r2" kind="deny" xpath="//nvpair[@name='password']"/></acl_role>
  <acl_role id="operator">
    <acl_permission id="o1" kind="write" xpath="//crm_config//nvpair[@name='maintenance-mode']"/>
    <acl_permission id="o2" kind="write" xpath="//resources//meta_attributes/nvpair[@name='target-role']"/>
    <acl_permission id="o3" kind="write" object-type="rsc_location"/></acl_role>
  <acl_role id="owner"><acl_permission id="w1" kind="write" reference="web"/></acl_role>
  <acl_role id="everything"><acl_permission id="e1" kind="write" xpath="/cib"/></acl_role>
  <acl_role id="broken"><acl_permission id="b1" kind="read" xpath="/cib"/><acl_permission id="b2" kind="deny" xpath="//["/></acl_role>
  <acl_target id="bob"><role id="reader"/></acl_target>
  <acl_target id="c" name="carol"><role id="reader"/><role id="operator"/></acl_target>
  <acl_target id="dave"><role id="everything"/></acl_target>
  <acl_target id="erin"><role id="broken"/></acl_target>
  <acl_target id="grace"><role id="reader"/><role id="no-such-role"/></acl_target>
  <acl_role id="no-db"><acl_permission id="n1" kind="read" xpath="/cib"/><acl_permission id="n2" kind="deny" reference="db"/></acl_role>
  <acl_target id="heidi"><role id="no-db"/><role id="operator"/></acl_target>
  <acl_group id="webmasters"><role id="owner"/></acl_group>
</acls></configuration><status/></cib>"##;

fn requester(user: &str) -> Requester {
    let groups = if user == "frank" { vec!["users".to_owned(), "webmasters".to_owned()] } else { vec!["users".to_owned()] };
    Requester { user: user.to_owned(), groups }
}

/// The answer to a user, from a core whose configurations are saved at once.
fn ask(user: &str, what: Ask) -> Answer {
    ask_about(CIB, 0, user, what)
}

/// The same for another document, after some seconds in which the core decides.
fn ask_about(cib: &str, seconds: u64, user: &str, what: Ask) -> Answer {
    let settings =
        Settings { node: "here".to_owned(), node_id: "1".to_owned(), node_limit: 1, run_id: "r".to_owned(), has_cluster: false };
    let now = Now { monotonic_ms: 0, epoch_s: 1_700_000_000 };
    let mut core = Core::new(settings, &Cib::parse(cib).unwrap(), now).unwrap();
    let members = vec![Member { name: "here".to_owned(), id: "1".to_owned() }];
    let mut events = vec![(0, CoreInput::MembershipChanged(Membership { members, quorum: true }))];
    let by = Caller { limited: Some(requester(user)), author: Some(Author::new(user, "console")), ..Caller::default() };
    let ticks = (1..=seconds).map(|second| (second, CoreInput::Tick));
    let mut later = ticks.chain([(seconds, CoreInput::Call(Address::of(RequestId(7)), Box::new(Call { by, ..Call::of(what) })))]);
    loop {
        let Some((second, event)) = events.pop().or_else(|| later.next()) else { unreachable!("nobody answered") };
        for effect in core.react(Now { monotonic_ms: second * 1000, ..now }, event) {
            match effect {
                CoreOutput::Save { version, .. } => events.push((second, CoreInput::Saved(version, Ok(())))),
                CoreOutput::Answer(_, answer) => return *answer,
                _ => {}
            }
        }
    }
}

fn change(user: &str, change: Change) -> Result<(), String> {
    match ask(user, Ask::Change(change)) {
        Answer::Changed(_) => Ok(()),
        Answer::Refused(refusal) => Err(refusal.to_string()),
        other => unreachable!("{other:?}"),
    }
}

fn patch(user: &str, xml: &str) -> Result<(), String> {
    change(user, Change::Cib(CibChange::Patch { xml: xml.to_owned(), base: None }))
}

fn stop(resource: &str) -> Change {
    Change::Resource { resource: resource.to_owned(), change: ResourceChange::Stop }
}

#[test]
fn readers_see_what_is_not_denied() {
    let Answer::Document { xml, .. } = ask("bob", Ask::Cib { section: None }) else { unreachable!() };
    assert!(xml.contains("www") && !xml.contains("hush"), "{xml}");
    assert!(Cib::parse(xml).is_ok());
    let Answer::Document { xml, .. } = ask("frank", Ask::Cib { section: Some("resources".to_owned()) }) else { unreachable!() };
    assert!(xml.contains("hush") && !xml.contains("\"db\""), "{xml}");
    for what in [Ask::Status, Ask::Verdict, Ask::Follow, Ask::Cib { section: None }] {
        assert!(matches!(ask("mallory", what.clone()), Answer::Refused(_)), "{what:?}");
        assert!(!matches!(ask("bob", what.clone()), Answer::Refused(_)), "{what:?}");
    }
    let secret = AgentRequest::GetParameter { resource: "web".to_owned(), name: "password".to_owned(), meta: false };
    assert!(matches!(ask("bob", Ask::Agent(secret.clone())), Answer::Refused(_)));
    assert!(matches!(ask("dave", Ask::Agent(secret)), Answer::Agent(_)));
}

#[test]
fn operators_change_what_is_theirs() {
    assert_eq!(change("carol", stop("web")), Ok(()));
    let error = change("bob", stop("web")).unwrap_err();
    assert!(error.starts_with("the access control lists don't let bob change <"), "{error}");
    let mode =
        |value: &str| AgentRequest::SetOption { name: "maintenance-mode".to_owned(), value: Some(value.to_owned()), set: None };
    assert!(matches!(ask("carol", Ask::Agent(mode("true"))), Answer::Agent(_)));
    assert!(matches!(ask("bob", Ask::Agent(mode("true"))), Answer::Refused(_)));
    let location = r#"<create parent="constraints"><rsc_location id="l" rsc="web" node="here" score="1"/></create>"#;
    assert_eq!((patch("carol", location), patch("frank", location).is_ok()), (Ok(()), false));
    assert_eq!(patch("frank", r#"<modify><primitive id="web" type="Stateful"/></modify>"#), Ok(()));
    let forbidden = change("carol", Change::Node { node: "here".to_owned(), change: NodeChange::Standby { on: true } });
    assert!(forbidden.is_err() && change("dave", stop("web")).is_ok());
}

#[test]
fn a_change_can_not_extend_rights() {
    // Carol may write elements with the new name.
    let rename = r#"<modify><nvpair id="fencing" name="maintenance-mode"/></modify>"#;
    let away = r#"<modify><nvpair id="mode" name="fencing-enabled"/></modify>"#;
    let role = r#"<create parent="c"><role id="everything"/></create>"#;
    let inside = r#"<delete><primitive id="web"/></delete>"#;
    for xml in [rename, away, role, inside] {
        assert!(patch("carol", xml).is_err(), "{xml}");
    }
    let preview = Change::Cib(CibChange::Patch {
        xml: r#"<modify><nvpair id="web-password" name="user"/></modify>"#.to_owned(),
        base: None,
    });
    assert!(matches!(ask("bob", Ask::Preview(preview)), Answer::Refused(_)));
}

#[test]
fn replacing_a_document_keeps_its_hidden_parts() {
    let Answer::Document { xml, version, .. } = ask("heidi", Ask::Cib { section: None }) else { unreachable!() };
    assert!(!xml.contains("<primitive id=\"db\""), "{xml}");
    let replaced = |user, xml: String| change(user, Change::Cib(CibChange::Replace { xml, base: Some(version) }));
    let in_maintenance = xml.replace(r#"name="maintenance-mode" value="false""#, r#"name="maintenance-mode" value="true""#);
    assert_eq!(replaced("heidi", in_maintenance.clone()), Ok(()));
    assert!(replaced("heidi", in_maintenance.replace("www", "root")).is_err());
    let Answer::Document { xml: whole, .. } = ask("dave", Ask::Cib { section: None }) else { unreachable!() };
    let cib = Cib::parse(whole.clone()).unwrap();
    let table = Rights::of(&cib, &requester("heidi")).unwrap().unwrap().table(&cib).unwrap();
    assert_eq!(view::with_hidden_parts(&cib, &table, Cib::parse(xml).unwrap()).to_xml(), whole);
}

#[test]
fn users_see_only_the_state_of_permitted_resources() {
    for what in [Ask::Status, Ask::Follow, Ask::Agent(AgentRequest::Locate { resource: "db".to_owned() })] {
        assert!(matches!(ask("heidi", what.clone()), Answer::Refused(_)), "{what:?}");
    }
    let user =
        |resource: &str| AgentRequest::GetParameter { resource: resource.to_owned(), name: "user".to_owned(), meta: false };
    assert!(matches!(ask("heidi", Ask::Agent(user("web"))), Answer::Agent(_)));
    assert!(matches!(ask("heidi", Ask::Agent(user("db"))), Answer::Refused(_)));
}

#[test]
fn an_unreadable_list_grants_nothing() {
    let Answer::Refused(refusal) = ask("erin", Ask::Status) else { unreachable!() };
    assert!(refusal.to_string().contains("'b2' can't be used"), "{refusal}");
    let Answer::Refused(refusal) = ask("grace", Ask::Status) else { unreachable!() };
    assert!(refusal.to_string().contains("there is no such role"), "{refusal}");
}

#[test]
fn without_lists_all_is_as_before() {
    let cib = Cib::parse(CIB.replace(r#"name="enable-acl" value="true""#, r#"name="enable-acl" value="false""#)).unwrap();
    assert_eq!(Rights::of(&cib, &requester("mallory")), Ok(None));
    assert_eq!(Rights::of(&Cib::parse(CIB).unwrap(), &requester("hacluster")), Ok(None));
}

#[test]
fn several_changes_need_the_right_to_each() {
    let in_maintenance = || {
        let xml = r#"<modify><nvpair id="mode" value="true"/></modify>"#.to_owned();
        Change::Cib(CibChange::Patch { xml, base: None })
    };
    let standby = Change::Node { node: "here".to_owned(), change: NodeChange::Standby { on: true } };
    assert_eq!(change("carol", Change::Several { changes: vec![in_maintenance(), stop("web")], base: None }), Ok(()));
    let changes = vec![in_maintenance(), standby.clone()];
    assert!(change("carol", Change::Several { changes: changes.clone(), base: None }).is_err());
    assert!(matches!(ask("carol", Ask::Outcome { changes, with_forecast: false }), Answer::Refused(_)));
    // Parts that the user can't see survive a new document, also in a list.
    let Answer::Document { xml, .. } = ask("heidi", Ask::Cib { section: None }) else { unreachable!() };
    let replace = Change::Cib(CibChange::Replace { xml, base: None });
    assert_eq!(change("heidi", Change::Several { changes: vec![replace, in_maintenance()], base: None }), Ok(()));
}

#[test]
fn an_outcome_hides_what_the_document_hides() {
    let outcome = |user: &str, changes: Vec<Change>| match ask(user, Ask::Outcome { changes, with_forecast: false }) {
        Answer::Document { xml, .. } => Ok(xml),
        Answer::Refused(refusal) => Err(refusal.to_string()),
        other => unreachable!("{other:?}"),
    };
    let rename = |id: &str| {
        let xml = format!(r#"<modify><nvpair id="{id}" name="user"/></modify>"#);
        Change::Cib(CibChange::Patch { xml, base: None })
    };
    let stopped = outcome("carol", vec![stop("web")]).unwrap();
    assert!(stopped.contains("Stopped") && !stopped.contains("hush"), "{stopped}");
    assert!(outcome("carol", vec![rename("web-password")]).is_err());
    assert!(outcome("mallory", Vec::new()).is_err());
    let part = outcome("heidi", Vec::new()).unwrap();
    assert!(part.contains("\"web\"") && !part.contains("<primitive id=\"db\""), "{part}");
    assert!(outcome("dave", vec![rename("web-password")]).unwrap().contains("hush"));
}

#[test]
fn a_trial_shows_nothing_new() {
    let parse = |name: &str| {
        let list = format!(r#"<x id="list" name="{name}"><secret id="s"/></x><y id="other"/>"#);
        Cib::parse(format!(r#"<cib validate-with="none"><configuration>{list}</configuration></cib>"#)).unwrap()
    };
    let (before, after) = (parse("closed"), parse("open"));
    let acls = r#"<cib validate-with="none"><configuration><crm_config><cluster_property_set id="o">
        <nvpair id="a" name="enable-acl" value="true"/></cluster_property_set></crm_config><acls>
        <acl_role id="r"><acl_permission id="p" kind="write" xpath="/cib"/>
          <acl_permission id="q" kind="deny" xpath="//x[@name='closed']/secret"/></acl_role>
        <acl_target id="ivan"><role id="r"/></acl_target></acls></configuration></cib>"#;
    let rights = Rights::of(&Cib::parse(acls).unwrap(), &requester("ivan")).unwrap().unwrap();
    let mut table = rights.table(&after).unwrap();
    comparison::keep_hidden(&before, &rights.table(&before).unwrap(), &after, &mut table);
    let part = view::readable(&after, &before, &table).unwrap().to_xml();
    assert!(part.contains("open") && part.contains("other") && !part.contains("secret"), "{part}");
}

#[test]
fn causes_are_only_for_users_without_limits() {
    // Without probes no agent is needed, so the core comes to rest.
    let ban = r#"<constraints><rsc_location id="hidden-ban" rsc-pattern=".*" resource-discovery="never" node="here" score="-INFINITY"/></constraints>"#;
    let cause = |acls: &str| {
        let cib = CIB
            .replace("<constraints/>", ban)
            .replace(r#""enable-acl" value="true""#, &format!(r#""enable-acl" value="{acls}""#));
        let Answer::Verdict { verdict, .. } = ask_about(&cib, 5, "bob", Ask::Verdict) else { unreachable!() };
        verdict.issues().iter().find(|issue| issue.subject() == "db").unwrap().cause().to_string()
    };
    assert!(cause("false").contains("hidden-ban"), "{}", cause("false"));
    assert_eq!(cause("true"), "");
}

#[test]
fn the_digests_of_unfencing_do_not_give_a_hidden_parameter_away() {
    let status = r##"<status><node_state id="1" uname="here"><transient_attributes id="1"><instance_attributes id="status-1">
        <nvpair id="digests" name="#digests-all" value="web:Dummy:1234,db:Dummy:5678,"/>
        </instance_attributes></transient_attributes></node_state></status>"##;
    let attribute = AgentRequest::GetAttribute { name: "#digests-all".to_owned(), node: None, lifetime: None };
    assert!(matches!(ask("bob", Ask::Agent(attribute)), Answer::Refused(_)));

    let cib = Cib::parse(CIB.replace("<status/>", status)).unwrap();
    let table = Rights::of(&cib, &requester("bob")).unwrap().unwrap().table(&cib).unwrap();
    let view = view::readable(&cib, &cib, &table).unwrap().to_xml();
    assert!(view.contains("web:Dummy:withheld,db:Dummy:5678,"), "{view}");
}

/// ATTR-15: no client can change the cluster's own records.
#[test]
fn no_client_changes_the_records_of_the_cluster() {
    let updates = |name: &str, value: Option<&str>| {
        let (name, value, node) = (name.to_owned(), value.map(str::to_owned), "here".to_owned());
        let of_lifetime = |lifetime| {
            let change = NodeChange::Attribute { name: name.clone(), value: value.clone(), lifetime };
            let change = Change::Node { node: node.clone(), change };
            let (name, value) = (name.clone(), value.clone());
            [
                Ask::Change(Change::Several { changes: vec![change.clone()], base: None }),
                Ask::Change(change),
                Ask::Agent(AgentRequest::SetAttribute { name, value, node: None, lifetime, private: false, dampening: None }),
            ]
        };
        [Lifetime::Reboot, Lifetime::Forever].into_iter().flat_map(of_lifetime).collect::<Vec<_>>()
    };
    let is_reserved = |what| matches!(ask("root", what), Answer::Refused(Rejection::OwnRecord(_)));
    let records = ["incidents-ops", "failed-alert-ops", "#watchdog", "#watchdog-obstacle", "#failed-fencing", "#awaited-daemon"];
    for name in records.into_iter().chain(["#connection-paused-on", ".watchdog", ":failed-fencing"]) {
        assert!(updates(name, Some("1")).into_iter().chain(updates(name, None)).all(is_reserved), "{name}");
    }
    assert!(updates("configuration-set-aside", Some("file")).into_iter().all(is_reserved));
    for (name, value) in [("configuration-set-aside", None), ("#health-disk", Some("red")), ("watchdog", Some("1"))] {
        assert!(!updates(name, value).into_iter().any(is_reserved), "{name}");
    }
    let pair = r##"<instance_attributes id="a"><nvpair id="b" name="#watchdog-obstacle" value="x"/></instance_attributes>"##;
    let xml = format!(r#"<create parent="1">{pair}</create>"#);
    assert!(is_reserved(Ask::Change(Change::Cib(CibChange::Patch { xml, base: None }))));
}

/// NODE-64: edits that wait for an earlier one, and an edit that arrives after it, are made without the parts that their user can't see.
#[test]
fn overtaken_edits_are_applied_to_the_present_configuration() {
    let settings =
        Settings { node: "here".to_owned(), node_id: "1".to_owned(), node_limit: 1, run_id: "r".to_owned(), has_cluster: false };
    let now = Now { monotonic_ms: 0, epoch_s: 1_700_000_000 };
    let mut core = Core::new(settings, &Cib::parse(CIB).unwrap(), now).unwrap();
    let react = |core: &mut Core, mut events: std::collections::VecDeque<CoreInput>| {
        let mut answers = Vec::new();
        while let Some(event) = events.pop_front() {
            for effect in core.react(now, event) {
                match effect {
                    CoreOutput::Save { version, .. } => events.push_back(CoreInput::Saved(version, Ok(()))),
                    CoreOutput::Answer(_, answer) => answers.push(answer.refusal()),
                    _ => {}
                }
            }
        }
        answers
    };
    let members = vec![Member { name: "here".to_owned(), id: "1".to_owned() }];
    react(&mut core, [CoreInput::MembershipChanged(Membership { members, quorum: true })].into());
    let by = Caller { limited: Some(requester("carol")), ..Caller::default() };
    let (view, base) = (readable_part(&core.context, &by).unwrap().unwrap(), Some(core.document().version()));
    let edit = |new: &str| {
        let xml = view.to_xml().replace("<constraints/>", &format!("<constraints>{new}</constraints>"));
        let mut call = Call { by: by.clone(), ..Call::of(Ask::Change(Change::Cib(CibChange::Replace { xml, base }))) };
        call.terms.original = pengine_control::Original::new(crate::core::change::configuration_element(&view), Vec::new());
        CoreInput::Call(Address::of(RequestId(7)), Box::new(call))
    };
    let place = |id: &str| edit(&format!(r#"<rsc_location id="{id}" rsc="web" node="here" score="1"/>"#));
    assert_eq!(react(&mut core, ["a", "b", "x"].map(place).into()), [None, None, None]);
    assert_eq!(react(&mut core, [place("d")].into()), [None]);
    let refused = react(&mut core, [place("a"), edit(r#"<rsc_order id="e" first="web" then="db"/>"#)].into());
    assert!(
        matches!(refused[..], [Some(Rejection::General(Refusal::Stale { .. })), Some(Rejection::Forbidden { .. })]),
        "{refused:?}"
    );
    let constraints = core.document().cib().section("constraints").unwrap().children().filter_map(ElementRef::id);
    assert_eq!(constraints.collect::<Vec<_>>(), ["a", "b", "x", "d"]);
    assert!(core.document().configuration().contains("hush"));
}
