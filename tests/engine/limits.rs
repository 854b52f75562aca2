//! Very large and deeply nested CIBs. Each is planned or refused, and needs time and memory in proportion to its plan.

use std::fmt::Write as _;

use pengine::audit::{Audit, Premises, audit};
use pengine::careful::{Policy, decide};
use pengine::explain::{Unknown, explain};
use pengine::simulate::{SessionOptions, SimulateError, simulate};
use pengine::transition::{ElementKind, GraphAction};
use pengine::{Cib, CibError, Limit, Limits, Planner, Problem, Schedule, Settings, schedule};
use pengine_tests::REAL_NOW;

/// A cluster of two nodes with these resources, constraints and options.
fn cluster(resources: &str, constraints: &str, options: &str) -> String {
    cluster_of(2, resources, constraints, options)
}

fn cluster_of(nodes: usize, resources: &str, constraints: &str, options: &str) -> String {
    let mut text = format!(
        "<cib validate-with='pacemaker-4.0' crm_feature_set='3.20.5' have-quorum='1'><configuration><crm_config><cluster_property_set \
         id='options'><nvpair id='fencing' name='fencing-enabled' value='false'/>{options}</cluster_property_set></crm_config><nodes>"
    );
    (1..=nodes).for_each(|node| write!(text, "<node id='{node}' uname='node{node}'/>").unwrap());
    write!(text, "</nodes><resources>{resources}</resources><constraints>{constraints}</constraints></configuration><status>")
        .unwrap();
    for node in 1..=nodes {
        write!(text, "<node_state id='{node}' uname='node{node}' in_ccm='1' crmd='1' join='member' expected='member'/>").unwrap();
    }
    text + "</status></cib>"
}

fn primitive(id: &str) -> String {
    format!("<primitive id='{id}' class='ocf' provider='heartbeat' type='Dummy'/>")
}

fn settings() -> Settings {
    Settings { now: REAL_NOW, ..Settings::default() }
}

/// Plans a CIB and returns the number of actions.
fn actions(text: impl Into<String>) -> usize {
    let cib = Cib::parse(text).expect("it is a document");
    schedule(&cib, &settings()).transition().synapses.len()
}

fn problems(schedule: &Schedule<'_>) -> Vec<Problem> {
    schedule.diagnostics().iter().map(|diagnostic| diagnostic.what.clone()).collect()
}

#[test]
fn deep_nesting_does_not_overflow_the_stack() {
    let (open, close) = ("<a>".repeat(100_000), "</a>".repeat(100_000));
    assert_eq!(actions(cluster(&primitive("web"), &format!("{open}{close}"), "")), 3);
    let (open, close) = ("<group id='g'>".repeat(100_000), "</group>".repeat(100_000));
    actions(cluster(&format!("{open}{}{close}", primitive("web")), "", ""));
    let (open, close) = ("<rule id='r' score='1'>".repeat(100_000), "</rule>".repeat(100_000));
    let rule = format!(
        "<rsc_location id='l' rsc='web'>{open}<expression id='e' attribute='x' operation='defined'/>{close}</rsc_location>"
    );
    assert_eq!(refusal(cluster(&primitive("web"), &rule, "")), (Limit::RuleDepth, 99_999));
}

#[test]
fn entities_are_not_expanded() {
    let laughs = "<!DOCTYPE cib [<!ENTITY a 'aaaaaaaaaa'><!ENTITY b '&a;&a;&a;&a;&a;&a;&a;&a;&a;&a;'>]><cib validate-with='none'>&b;</cib>";
    assert!(matches!(Cib::parse(laughs), Err(CibError::DocumentType { line: 1, column: 1 })));
}

#[test]
fn too_many_xml_nodes_are_refused() {
    assert_eq!(Cib::parse(cluster("", &"<a/>".repeat(20_000_000), "")).unwrap_err(), CibError::TooManyNodes);
}

#[test]
fn a_million_elements_and_200_megabytes_are_read() {
    let padding = "x".repeat(150);
    let mut options = String::with_capacity(210_000_000);
    for number in 0..1_000_000 {
        write!(options, "<nvpair id='o{number}' name='option{number}' value='{padding}'/>").unwrap();
    }
    let text = cluster(&primitive("web"), "", &options);
    assert!(text.len() > 200_000_000);
    assert_eq!(actions(text), 3);
}

#[test]
fn long_attributes_and_many_attributes_are_planned() {
    let long = "y".repeat(1_000_000);
    let mut parameters = format!("<nvpair id='long' name='{long}' value='{long}'/>");
    (0..20_000).for_each(|number| write!(parameters, "<nvpair id='p{number}' name='p{number}' value='{number}'/>").unwrap());
    let web = format!(
        "<primitive id='web' class='ocf' provider='heartbeat' type='Dummy'><instance_attributes id='i'>{parameters}\
         </instance_attributes></primitive>"
    );
    assert_eq!(actions(cluster(&web, "", "")), 3);
}

#[test]
fn numbers_and_dates_beyond_every_integer_are_planned() {
    for number in ["99999999999999999999999999", "-99999999999999999999999999", "9223372036854775807", "1e400", "INFINITY", ""] {
        let web = format!(
            "<primitive id='web' class='ocf' provider='heartbeat' type='Dummy'><meta_attributes id='m'><nvpair id='p' name='priority' \
             value='{number}'/><nvpair id='s' name='resource-stickiness' value='{number}'/><nvpair id='t' name='migration-threshold' \
             value='{number}'/><nvpair id='f' name='failure-timeout' value='{number}'/></meta_attributes><operations><op id='o' \
             name='monitor' interval='{number}' timeout='{number}'/></operations></primitive>"
        );
        let home = format!(
            "<rsc_location id='l' rsc='web' node='node1' score='{number}'/><rsc_location id='d' rsc='web'><rule id='r' score='{number}'>\
             <date_expression id='e' operation='in_range' start='9999999-12-31' end='{number}'/><date_expression id='f' operation='gt' \
             start='{number}-{number}-01T99:99:99Z'/></rule></rsc_location>"
        );
        let delay = format!("<nvpair id='c' name='cluster-recheck-interval' value='{number}'/>");
        assert!(actions(cluster(&web, &home, &delay)) >= 1, "{number}");
    }
}

#[test]
fn circular_references_are_planned() {
    let resources = "<template id='t' class='ocf' provider='heartbeat' type='Dummy'><meta_attributes id-ref='m'/></template>\
                     <primitive id='web' template='t'><meta_attributes id='m'><nvpair id-ref='n'/></meta_attributes>\
                     <instance_attributes id='i'><rule id='r'><rule id-ref='r'/></rule><nvpair id='n' name='n' value='1'/>\
                     </instance_attributes></primitive><primitive id='db' template='db'/>";
    let constraints = "<rsc_location id='l' rsc='web'><rule id='s' score='1'><rule id-ref='q'/></rule></rsc_location>\
                       <rsc_location id='k' rsc='web'><rule id='q' score='1'><rule id-ref='s'/><rule id-ref='s'/></rule></rsc_location>\
                       <rsc_order id='o'><resource_set id='set'><resource_ref id='x'/></resource_set><resource_set id-ref='set'/></rsc_order>\
                       <rsc_order id='p' first='web' then='web'/><rsc_colocation id='c' rsc='web' with-rsc='web' score='INFINITY'/>";
    let text = cluster(resources, constraints, "");
    let tags =
        "<tags><tag id='x'><obj_ref id='y'/></tag><tag id='y'><obj_ref id='x'/><obj_ref id='web'/></tag></tags></configuration>";
    let cib = Cib::parse(text.replace("</configuration>", tags)).unwrap();
    assert_eq!(cib.check_limits(&settings()).unwrap_err().limit, Limit::RuleDepth);
    // A cluster may have stored that.
    assert_eq!(starts(&decide(&cib, &settings(), Policy::Careful)), 1);
}

#[test]
fn tags_of_tags_are_limited() {
    let mut tags = String::from("<tags><tag id='t0'><obj_ref id='web'/><obj_ref id='web'/></tag>");
    for level in 1..60 {
        write!(tags, "<tag id='t{level}'>").unwrap();
        (0..2).for_each(|_| write!(tags, "<obj_ref id='t{}'/>", level - 1).unwrap());
        tags.push_str("</tag>");
    }
    let order = "<rsc_order id='o' first='t59' then='web'/>";
    let text = cluster(&primitive("web"), order, "").replace("</configuration>", &(tags + "</tags></configuration>"));
    assert_eq!(actions(text), 3);
}

/// The limit that a CIB is past, and what it asks for. All that plan for it have to say the same.
fn refusal(text: String) -> (Limit, u64) {
    let (mut cib, settings) = (Cib::parse(text).unwrap(), settings());
    let excess = cib.check_limits(&settings).unwrap_err();
    assert!(excess.to_string().contains(&format!("the limit '{}' is {}", excess.limit.name(), excess.most)), "{excess}");
    let planned = schedule(&cib, &settings);
    assert_eq!((planned.transition().synapses.len(), problems(&planned)), (0, vec![Problem::PastLimit(excess.clone())]));
    let refused = Some(SimulateError::PastLimit(excess.clone()));
    assert_eq!(simulate(cib.clone(), &SessionOptions::default()).err(), refused);
    assert_eq!(Audit::begin_with(&cib, &settings, &Premises::default()).err(), refused);
    assert_eq!(explain(&cib, &settings, "web", None).err(), Some(Unknown::PastLimit(excess.clone())));
    assert_eq!(problems(&Planner::default().schedule(&mut cib, &settings)), [Problem::PastLimit(excess.clone())]);
    (excess.limit, excess.amount)
}

fn is_within_limits(text: String) -> bool {
    Cib::parse(text).unwrap().check_limits(&settings()).is_ok()
}

fn clone(id: usize, instances: u32) -> String {
    format!(
        "<clone id='c{id}'><meta_attributes id='m{id}'><nvpair id='v{id}' name='clone-max' value='{instances}'/></meta_attributes>{}</clone>",
        dummy(id)
    )
}

#[test]
fn too_many_instances_are_refused() {
    assert_eq!(refusal(cluster(&clone(0, 1001), "", "")), (Limit::Instances, 1001));
    let most: String = (0..100).map(|id| clone(id, 1000)).collect();
    assert!(is_within_limits(cluster(&most, "", "")));
    assert_eq!(refusal(cluster(&(most + &clone(100, 1)), "", "")), (Limit::AllInstances, 100_001));
    let on_each_node = format!("<clone id='c'>{}</clone>", primitive("web"));
    assert_eq!(refusal(cluster_of(1001, &on_each_node, "", "")), (Limit::Instances, 1001));
    let defaults = "<rsc_defaults><meta_attributes id='d'><nvpair id='e' name='clone-max' value='5000'/></meta_attributes>\
                    </rsc_defaults></configuration>";
    assert_eq!(refusal(cluster(&on_each_node, "", "").replace("</configuration>", defaults)), (Limit::Instances, 5000));
}

#[test]
fn a_set_with_too_many_members_is_refused() {
    let mut tags = String::from("<tags><tag id='t0'><obj_ref id='web'/></tag>");
    for level in 1..6 {
        write!(tags, "<tag id='t{level}'>{}</tag>", format!("<obj_ref id='t{}'/>", level - 1).repeat(10)).unwrap();
    }
    let with = |more: &str| {
        let order = format!("<rsc_order id='o'><resource_set id='s'><resource_ref id='t5'/>{more}</resource_set></rsc_order>");
        cluster(&(primitive("web") + &primitive("db")), &order, "")
            .replace("</configuration>", &format!("{tags}</tags></configuration>"))
    };
    assert!(is_within_limits(with("")));
    assert_eq!(refusal(with("<resource_ref id='db'/>")), (Limit::SetMembers, 100_001));
}

#[test]
fn a_rule_with_too_many_conditions_is_refused() {
    let ban = |conditions: &str| {
        cluster(
            &primitive("web"),
            &format!("<rsc_location id='l' rsc='web'><rule id='r' score='-INFINITY'>{conditions}</rule></rsc_location>"),
            "",
        )
    };
    let condition = "<expression id='e' attribute='#uname' operation='defined'/>";
    // The ban holds, so there are only the probes.
    assert_eq!(actions(ban(&condition.repeat(100_000))), 2);
    assert_eq!(refusal(ban(&condition.repeat(100_001))), (Limit::RuleConditions, 100_001));
    let mut doubling = format!("<rule id='r0'>{condition}</rule>");
    for level in 1..100 {
        write!(doubling, "<rule id='r{level}'>{}</rule>", format!("<rule id-ref='r{}'/>", level - 1).repeat(2)).unwrap();
    }
    assert_eq!(refusal(ban(&doubling)), (Limit::RuleConditions, u64::MAX));
    assert_eq!(refusal(ban("<rule id-ref='r'/>")), (Limit::RuleDepth, u64::MAX));
}

#[test]
fn a_planner_notices_a_change_past_a_limit() {
    let (mut cib, settings, mut planner) = (Cib::parse(cluster(&clone(0, 2), "", "")).unwrap(), settings(), Planner::default());
    assert_eq!(starts(&planner.schedule(&mut cib, &settings)), 2);
    let pair = cib.find_unique("nvpair", "v0").unwrap().element_id();
    cib.tree_mut().set(pair, "value", "1001");
    assert!(matches!(problems(&planner.schedule(&mut cib, &settings))[..], [Problem::PastLimit(_)]));
}

#[test]
fn a_cluster_that_is_past_a_limit_goes_on_and_can_be_repaired() {
    let with = |instances| Cib::parse(cluster(&(clone(0, instances) + &primitive("web")), "", "")).unwrap();
    let (stored, settings) = (with(20), Settings { limits: Limits { instances: 5, ..Limits::default() }, ..settings() });
    assert_eq!(starts(&decide(&stored, &settings, Policy::Careful)), 3);
    assert!(!audit(&stored, &settings).sound);
    assert_eq!(
        [5, 19, 20, 21].map(|count| with(count).check_limits_since(&stored, &settings).is_ok()),
        [true, true, true, false]
    );
}

fn bundle(id: &str, content: &str, replicas: u32) -> String {
    format!(
        "<bundle id='{id}'><podman image='image' replicas='{replicas}'/><network ip-range-start='192.0.2.1' control-port='9999'/>{}</bundle>",
        primitive(content)
    )
}

#[test]
fn too_many_replicas_are_refused() {
    assert_eq!(refusal(cluster(&bundle("one", "web", 101), "", "")), (Limit::Replicas, 101));
    let most: String = (0..5).map(|id| bundle(&format!("b{id}"), &format!("r{id}"), 100)).collect();
    assert!(is_within_limits(cluster(&most, "", "")));
    assert_eq!(refusal(cluster(&(most + &bundle("one", "web", 1)), "", "")), (Limit::AllReplicas, 501));
}

#[test]
fn many_replicas_on_many_nodes_are_planned() {
    let cib = Cib::parse(cluster_of(100, &bundle("httpd", "apache", 100), "", "")).unwrap();
    let usual = settings();
    let planned = schedule(&cib, &usual);
    // On each node start an address, a container, the connection to it, and the resource inside.
    assert_eq!(starts(&planned), 100 * 4);
}

#[test]
fn a_thousand_replicas_without_room_are_planned() {
    let cib = Cib::parse(cluster(&bundle("httpd", "apache", 1000), "", "")).unwrap();
    let generous = Settings { limits: Limits { replicas: 1000, all_replicas: 1000, ..Limits::default() }, ..settings() };
    let planned = schedule(&cib, &generous);
    // On each node start an address, a container, the connection to it, and the resource inside.
    assert_eq!(starts(&planned), 2 * 4);
}

/// The number of planned starts of primitives.
fn starts(planned: &Schedule<'_>) -> usize {
    let is_start = |action: &GraphAction| action.kind == ElementKind::Resource && action.attribute("operation") == Some("start");
    planned.transition().synapses.into_iter().filter(|synapse| is_start(&synapse.action)).count()
}

/// Resources of one kind, with a constraint between each one and the next.
fn chain(length: usize, resource: impl Fn(usize) -> String, tie: impl Fn(usize, usize) -> String) -> (String, String) {
    let resources = (0..length).map(resource).collect();
    let ties = (1..length).map(|number| tie(number - 1, number)).collect();
    (resources, ties)
}

fn dummy(number: usize) -> String {
    primitive(&format!("r{number}"))
}

fn order(first: usize, then: usize) -> String {
    format!("<rsc_order id='o{first}-{then}' first='r{first}' then='r{then}'/>")
}

fn colocation(dependent: usize, primary: usize) -> String {
    format!("<rsc_colocation id='c{dependent}-{primary}' rsc='r{dependent}' with-rsc='r{primary}' score='INFINITY'/>")
}

/// Plans and simulates a cluster with a very small stack, and returns the number of actions.
fn actions_with_little_stack(resources: &str, constraints: &str) -> usize {
    let text = cluster(resources, constraints, "");
    let work = move || {
        let options = SessionOptions { execute: true, real_now: REAL_NOW, ..SessionOptions::default() };
        simulate(Cib::parse(text.clone()).unwrap(), &options).expect("it is carried out");
        actions(text)
    };
    let thread = std::thread::Builder::new().stack_size(128 * 1024).spawn(work).expect("there may be a thread");
    thread.join().expect("it neither panics nor overflows the stack")
}

#[test]
fn long_chains_do_not_overflow_the_stack() {
    const LONG: usize = 10_000;
    let (resources, ties) = chain(LONG, dummy, colocation);
    assert_eq!(actions_with_little_stack(&resources, &ties), LONG * 3);
    let (resources, ties) = chain(LONG, dummy, order);
    assert_eq!(actions_with_little_stack(&resources, &ties), LONG * 3);
    let (resources, ties) = chain(LONG, dummy, |first, then| order(then, first));
    assert_eq!(actions_with_little_stack(&resources, &ties), LONG * 3);
}

#[test]
fn long_blocked_chains_do_not_overflow_the_stack() {
    const LONG: usize = 10_000;
    let broken = "<primitive id='broken' class='ocf' provider='heartbeat' type='Dummy'><meta_attributes id='m'><nvpair id='n' \
                  name='is-managed' value='false'/></meta_attributes></primitive>";
    let after_broken = "<rsc_order id='first' first='broken' then='r0'/>";
    for tie in [order, |first, then| colocation(then, first)] {
        let (resources, ties) = chain(LONG, dummy, tie);
        let actions = actions_with_little_stack(&(resources + broken), &(ties + after_broken));
        // Only the probes: nothing can start.
        assert_eq!(actions, (LONG + 1) * 2);
    }
}

#[test]
fn long_chains_of_groups_and_clones_do_not_overflow_the_stack() {
    const LONG: usize = 2000;
    let group = |number| {
        format!("<group id='r{number}'>{}{}</group>", primitive(&format!("a{number}")), primitive(&format!("b{number}")))
    };
    let clone = |number| {
        format!(
            "<clone id='r{number}'><meta_attributes id='m{number}'><nvpair id='i{number}' name='interleave' value='true'/>\
             </meta_attributes>{}</clone>",
            primitive(&format!("a{number}"))
        )
    };
    // A group has 2 actions for its start, and 3 for each of its 2 members. A clone has 2 actions for its start, and 2 for each instance.
    for (kind, actions) in [(&group as &dyn Fn(usize) -> String, 8), (&clone, 6)] {
        let (resources, ties) =
            chain(LONG, kind, |dependent, primary| colocation(dependent, primary) + &order(primary, dependent));
        assert_eq!(actions_with_little_stack(&resources, &ties), LONG * actions);
    }
}

#[test]
fn deep_nesting_is_refused_by_the_checks() {
    let text = cluster(&("<group id='g'>".repeat(200) + &"</group>".repeat(200)), "", "");
    let found = pengine::check::check(&text, REAL_NOW).unwrap().findings;
    assert!(found.len() == 1 && found[0].message.contains("more than 100 levels"), "{found:?}");
}
