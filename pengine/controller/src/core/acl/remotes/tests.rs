//! Requests of a remote node and of a bundle's container to a whole core.
#![allow(clippy::unwrap_used)]

use std::collections::BTreeSet;

use pengine::Cib;
use pengine::cib::{EditableCib, ElementId, ElementRef, write_xml};
use pengine::crm_language::{LoadMode, LoadOptions, load};
use pengine_control::{
    AgentRequest, Change, CibChange, Dampening, FenceAction, Lifetime, NodeChange, ResourceChange, TicketChange, UtilizationOwner,
};

use crate::core::change::Move;
use crate::core::tests::bench::{Bench, fence};
use crate::core::{Ask, Call, Caller, Checks, Core, Terms};

/// r1 runs `web` and `pg`, and the container box-0 runs `db` on n3.
const CONFIG: &str = "
node 1: n1 attributes rack=a
node 2: n2 utilization cpu=4
node 3: n3
primitive power stonith:fence_test params pcmk_host_list=n1,n2,n3,r1
primitive r1 ocf:pacemaker:remote
primitive web ocf:test:Web params port=80
primitive other ocf:test:Web params port=81 utilization cpu=1
primitive pg ocf:heartbeat:pgsql
clone pg-clone pg meta promotable=true
primitive db ocf:heartbeat:mysql
bundle box podman image=db replicas=1 promoted-max=1 network control-port=3123 primitive db
location box-home box rule -inf: #uname ne n3 and #kind ne container
location web-home web 100: r1
location web-ready web rule 1: defined warm
location other-home other 100: n1
location other-never other -inf: r1
location other-needs other rule 1: defined pingd or defined readable or pg-status eq PRI
fencing_topology attr:room=a power
property cib-bootstrap-options: no-quorum-policy=stop
property shared: level=1
rsc_defaults resource-stickiness=1
";

struct Cluster(Bench<Core>);

impl Cluster {
    /// Without a schema, nothing but the guard stands in the way.
    fn new(schema: &str) -> Self {
        let mut cib = EditableCib::empty("pacemaker-4.0");
        load(&mut cib, CONFIG, &LoadOptions::new(LoadMode::Add)).unwrap();
        let reference = r#"<nvpair id-ref="shared-level"/><nvpair name="port" value="81""#;
        let text = cib.to_xml().replace(r#"<nvpair name="port" value="81""#, reference).replace("pacemaker-4.0", schema);
        assert!(text.contains(r#"id-ref="shared-level""#) && text.contains(r#" id="shared-level""#), "{text}");
        let mut bench = Bench::<Core>::new(&Cib::parse(text).unwrap());
        bench.wait(5_000);
        let active = bench.context().active_resources().active;
        for (resource, node) in [("web", "r1"), ("pg", "r1"), ("other", "n1"), ("db", "box-0")] {
            assert!(active.contains(&(resource.to_owned(), node.to_owned())), "{active:?}");
        }
        Self(bench)
    }

    fn cib(&self) -> &Cib {
        self.0.context().document.cib()
    }

    /// Why the request is refused, if it is.
    fn refusal(&mut self, remote: &str, what: Ask) -> Option<String> {
        let by = Caller { remote: Some(remote.to_owned()), ..Caller::default() };
        let terms = Terms { checks: Checks::Nothing, needs_no_quorum: true, ..Terms::default() };
        self.0.call(Call { by, terms, ..Call::of(what) }).refusal().map(|refusal| refusal.to_string())
    }

    #[track_caller]
    fn accepts(&mut self, remote: &str, requests: impl IntoIterator<Item = Ask>) {
        for what in requests {
            assert_eq!(self.refusal(remote, what.clone()), None, "{what:?}");
        }
        self.0.wait(1_000);
    }

    #[track_caller]
    fn refuses(&mut self, remote: &str, requests: impl IntoIterator<Item = Ask>) {
        for what in requests {
            let before = self.cib().to_xml();
            let refusal = self.refusal(remote, what.clone()).unwrap_or_default();
            assert!(refusal.contains(&format!("the remote node {remote} is not allowed")), "{what:?}: {refusal}");
            assert_eq!(self.cib().to_xml(), before);
        }
    }

    /// The request for the present document with some text replaced.
    fn replacing(&self, old: &str, new: &str) -> Ask {
        let text = self.cib().to_xml();
        assert!(text.contains(old), "{old} is not in {text}");
        replacement(text.replacen(old, new, 1))
    }
}

fn replacement(xml: String) -> Ask {
    Ask::Change(Change::Cib(CibChange::Replace { xml, base: None }))
}

fn create(parent: &str, element: &str) -> Ask {
    Ask::Change(Change::Cib(CibChange::Patch { xml: format!(r#"<create parent="{parent}">{element}</create>"#), base: None }))
}

fn update(node: Option<&str>, name: &str, value: &str, lifetime: Lifetime, private: bool, delay_s: Option<u64>) -> Ask {
    let (name, value, node) = (name.to_owned(), Some(value.to_owned()), node.map(str::to_owned));
    let dampening = delay_s.map(|seconds| Dampening { delay_ms: seconds * 1000, anew: true });
    Ask::Agent(AgentRequest::SetAttribute { name, value, node, lifetime, private, dampening })
}

/// All requests that set an attribute.
fn set(node: &str, name: &str, value: &str) -> Vec<Ask> {
    let ways = |lifetime| {
        let change = NodeChange::Attribute { name: name.to_owned(), value: Some(value.to_owned()), lifetime };
        [update(Some(node), name, value, lifetime, false, None), of_node(node, change)]
    };
    [Lifetime::Reboot, Lifetime::Forever].into_iter().flat_map(ways).collect()
}

fn property(name: &str, value: &str) -> Ask {
    Ask::Agent(AgentRequest::SetOption { name: name.to_owned(), value: Some(value.to_owned()), set: None })
}

fn utilization(of: UtilizationOwner, value: &str) -> Ask {
    Ask::Agent(AgentRequest::SetUtilization { of, name: "cpu".to_owned(), value: Some(value.to_owned()) })
}

fn of_node(node: &str, change: NodeChange) -> Ask {
    Ask::Change(Change::Node { node: node.to_owned(), change })
}

fn of_resource(resource: &str, change: ResourceChange) -> Ask {
    Ask::Change(Change::Resource { resource: resource.to_owned(), change })
}

fn cleanups(resource: &str, node: Option<&str>) -> [Ask; 3] {
    let node = node.map(str::to_owned);
    [
        Ask::Agent(AgentRequest::ClearFailCount { resource: resource.to_owned(), node: node.clone() }),
        of_resource(resource, ResourceChange::Cleanup { node: node.clone() }),
        Ask::Refresh { resource: resource.to_owned(), node },
    ]
}

fn drbd_fence(resource: &str) -> String {
    format!(
        r##"<rsc_location rsc="{resource}" id="drbd-fence-by-handler-r0-{resource}">
              <rule role="Promoted" score="-INFINITY" id="drbd-fence-by-handler-r0-rule-{resource}">
                <expression attribute="#uname" operation="ne" value="r1" id="drbd-fence-by-handler-r0-expr-{resource}"/>
              </rule>
            </rsc_location>"##
    )
}

#[test]
fn agents_on_a_remote_node_can_do_their_work() {
    let mut cluster = Cluster::new("pacemaker-4.0");
    for (node, name, value) in [
        ("n1", "pg-data-status", "STREAMING|SYNC"),
        ("n1", "pg-status", "HS:sync"),
        ("n1", "master-pg", "-INFINITY"),
        ("n2", "evacuate", "2024-01-01T10:00:00+01:00"),
        ("n2", "warm", "1"),
        ("r1", "pg-receiver-status", "normal (master)"),
        ("r1", "cpu_info", "Intel(R) Xeon(R) CPU @ 2.20GHz"),
        ("r1", "pingd", "1000"),
        ("r1", "#health-azure", "0"),
    ] {
        cluster.accepts("r1", set(node, name, value));
    }
    let ban = Move { resource: "web".to_owned(), node: Some("n2".to_owned()), is_ban: true, ..Move::default() };
    let requests = [
        update(Some("r1"), "#health-cpu", "green", Lifetime::Reboot, false, Some(30)),
        update(Some("r1"), "pingd", "0", Lifetime::Reboot, false, Some(5)),
        update(Some("n1"), "pg-gtid", "0-1-5,1-2-7", Lifetime::Reboot, true, None),
        property("pg_REPL_INFO", "192.0.2.1|mysql-bin.000001|4"),
        utilization(UtilizationOwner::Node("r1".to_owned()), "8"),
        utilization(UtilizationOwner::Resource("web".to_owned()), "2"),
        create("constraints", &drbd_fence("pg-clone")),
        Ask::Move(ban.clone()),
        Ask::Move(Move { lifetime_s: Some(60), ..ban }),
        of_resource("web", ResourceChange::Move { node: Some("r1".to_owned()) }),
        of_resource("web", ResourceChange::Clear { node: None }),
    ];
    cluster.accepts("r1", requests.into_iter().chain(cleanups("web", Some("n1"))).chain(cleanups("other", Some("r1"))));
    cluster.accepts("r1", [of_node("r1", NodeChange::Standby { on: true })]);
}

#[test]
fn a_container_keeps_only_its_own_agents_attributes_on_its_machine() {
    let mut cluster = Cluster::new("pacemaker-4.0");
    for (node, name) in [("n3", "readable"), ("n3", "rmq-node-attr-db"), ("n1", "db-bootstrap"), ("n1", "master-db")] {
        cluster.accepts("box-0", set(node, name, "1"));
    }
    for (node, name) in
        [("n1", "readable"), ("n3", "pingd"), ("n3", "warm"), ("n3", "standby"), ("n3", "master-pg"), ("n3", "pg-status")]
    {
        cluster.refuses("box-0", set(node, name, "1"));
    }
    cluster.refuses("box-0", [utilization(UtilizationOwner::Resource("db".to_owned()), "99"), property("pg_REPL_INFO", "x")]);
}

#[test]
fn attributes_that_others_depend_on_are_refused() {
    let mut cluster = Cluster::new("none");
    let switches = ["standby", "maintenance", "terminate", "shutdown", "site-name", "#health-cpu"];
    let of_others = ["fail-count-other#start_0", "last-failure-web#start_0", "master-db", "master-db:0", "db-gtid", "pingd"];
    for name in switches.into_iter().chain(of_others) {
        cluster.refuses("r1", set("n1", name, "1"));
        // Without a node, it would be set for the coordinator.
        cluster.refuses("r1", [update(None, name, "1", Lifetime::Reboot, false, None)]);
        let hidden = |private, delay_s| update(Some("r1"), name, "1", Lifetime::Reboot, private, delay_s);
        cluster.refuses("r1", [hidden(true, None), hidden(false, Some(3600))]);
    }
    for name in [
        "#kind",
        "#node-unfenced",
        "#digests-all",
        "pengine-former-remotes",
        "pengine-to-be-removed",
        "room",
        ".node-unfenced",
        "incidents-ops",
        "failed-alert-ops",
        "configuration-set-aside",
    ] {
        cluster.refuses("r1", [set("r1", name, "1"), set("n1", name, "1")].concat());
    }
    cluster.refuses("r1", set("nobody", "mark", "1"));
    cluster.refuses("r1", ["stonith-enabled", "remove-after-stop", "db_REPL_INFO", "level"].map(|name| property(name, "2")));
}

#[test]
fn values_that_a_shell_would_run_are_refused() {
    let mut cluster = Cluster::new("none");
    cluster.accepts("r1", set("r1", "mark", "1"));
    for text in ["$(id)", "`id`", "\" id \"", "'", "a;id", "a&id", "a>b", "a\nid", "\\", "/tmp/*"] {
        let matching = |lifetime| Ask::SetMatchingAttributes {
            pattern: "mark".to_owned(),
            value: Some(text.to_owned()),
            node: None,
            lifetime,
        };
        cluster.refuses("r1", [set("r1", "pg-gtid", text), set("n1", "pg-gtid", text), set("r1", text, "1")].concat());
        cluster.refuses("r1", [property("pg_REPL_INFO", text), matching(Lifetime::Reboot), matching(Lifetime::Forever)]);
    }
}

#[test]
fn requests_that_no_agent_needs_are_refused() {
    let mut cluster = Cluster::new("none");
    let n1 = || Some("n1".to_owned());
    let end_standby = Change::Node { node: "n1".to_owned(), change: NodeChange::Standby { on: false } };
    let requests = [
        fence("n1", FenceAction::Off),
        of_node("n1", NodeChange::Fence),
        of_node("n1", NodeChange::ConfirmOff),
        // These leave the configuration as it is, but end a transient standby.
        Ask::Change(end_standby.clone()),
        Ask::Change(Change::Several { changes: vec![end_standby], base: None }),
        Ask::Change(Change::Ticket { ticket: "site".to_owned(), change: TicketChange::set("granted", true) }),
        of_resource("web", ResourceChange::Stop),
        of_resource("web", ResourceChange::Restart),
        of_resource("other", ResourceChange::Ban { node: n1() }),
        Ask::RestartOn { resource: "other".to_owned(), node: "n1".to_owned() },
        Ask::FailResource { resource: "other".to_owned(), node: n1() },
        Ask::SetMatchingAttributes { pattern: ".".to_owned(), value: None, node: n1(), lifetime: Lifetime::Reboot },
        Ask::ClearFencingHistory { node: None },
        Ask::Configurations,
        utilization(UtilizationOwner::Node("n2".to_owned()), "0"),
        utilization(UtilizationOwner::Resource("other".to_owned()), "99"),
    ];
    cluster.refuses("r1", requests.into_iter().chain(cleanups("other", Some("n1"))).chain(cleanups("other", None)));
}

#[test]
fn only_exact_shapes_are_accepted() {
    let mut cluster = Cluster::new("none");
    let ban = |more: &str, inside: &str| {
        create(
            "constraints",
            &format!(
                r#"<rsc_location id="cli-ban-web-on-n2" rsc="web" node="n2" score="-INFINITY" {more}>{inside}</rsc_location>"#
            ),
        )
    };
    let pair = |of_set: &str, id: &str, inside: &str| {
        let pair = format!(r#"<nvpair id="{id}" name="mine" value="1">{inside}</nvpair>"#);
        cluster.replacing(
            "</crm_config>",
            &format!(r#"<cluster_property_set id="m" {of_set}>{pair}</cluster_property_set></crm_config>"#),
        )
    };
    let refused = [
        cluster.replacing(r#"validate-with="none""#, r#"validate-with="pacemaker-4.0""#),
        cluster.replacing("<cib ", r#"<cib remote-clear-port="1" "#),
        cluster.replacing(r#" epoch=""#, r#" epoch="9"#),
        cluster.replacing(r#"admin_epoch=""#, r#"admin_epoch="9"#),
        pair("", "a", r#"<alerts><alert id="x" path="/x"/></alerts>"#),
        pair("", "a", "<status/>"),
        pair("", "other", ""),
        pair(r#"score="1""#, "a", ""),
        ban(r#"rsc-pattern="^other""#, ""),
        ban(r#"resource-discovery="never""#, ""),
        ban("", r#"<resource_set id="s"><resource_ref id="power"/></resource_set>"#),
        create("constraints", &drbd_fence("other")),
        create("constraints", &drbd_fence("web").replace("-INFINITY", "INFINITY")),
    ];
    let accepted = [pair("", "a", ""), ban("", "")];
    cluster.refuses("r1", refused);
    cluster.accepts("r1", accepted);
}

/// Makes one edit: mostly what an agent would write, often with a flaw, and sometimes anything anywhere.
fn edit_at_random(cib: &mut Cib, random: &mut fastrand::Rng) {
    const ELEMENTS: [&str; 14] = [
        "alerts",
        "alert",
        "acls",
        "rsc_defaults",
        "constraints",
        "status",
        "meta_attributes",
        "instance_attributes",
        "utilization",
        "cluster_property_set",
        "nvpair",
        "rule",
        "rsc_location",
        "node",
    ];
    const KEYS: [&str; 12] =
        ["id", "id-ref", "name", "value", "rsc", "rsc-pattern", "score", "uname", "type", "path", "validate-with", "role"];
    const WORDS: [&str; 16] = [
        "mark",
        "note",
        "cpu",
        "pg-state",
        "web",
        "other",
        "n1",
        "r1",
        "standby",
        "pingd",
        "no-quorum-policy",
        "shared-level",
        "level",
        "none",
        "INFINITY",
        "$(id)",
    ];
    let all: Vec<ElementRef<'_>> = cib.root().child("configuration").unwrap().descendants().collect();
    let any = |random: &mut fastrand::Rng, names: &[&str]| {
        let named: Vec<ElementId> =
            all.iter().filter(|element| names.contains(&element.name())).map(|element| element.element_id()).collect();
        random.choice(named).unwrap_or(all[0].element_id())
    };
    let (owner, constraints) = (any(random, &["node", "primitive", "crm_config"]), any(random, &["constraints"]));
    let set = any(random, &["instance_attributes", "cluster_property_set", "utilization"]);
    let (root, mut target) = (cib.root().element_id(), all[random.usize(1..all.len())].element_id());
    let (is_of_options, id) = (cib.element(owner).name() == "crm_config", format!("e{}", random.u32(..)));
    let (tree, name) = (cib.tree_mut(), WORDS[random.usize(..4)]);
    let pair = [("id", id.as_str()), ("name", name), ("value", "1")];
    let kind = random.u8(..8);
    match kind {
        0 | 1 => target = tree.add_child_with(set, "nvpair", &pair),
        2 | 3 => {
            let kind =
                if is_of_options { "cluster_property_set" } else { ["instance_attributes", "utilization"][random.usize(..2)] };
            let set = tree.add_child_with(owner, kind, &[("id", &format!("{id}-set"))]);
            target = [tree.add_child_with(set, "nvpair", &pair), set][random.usize(..2)];
        }
        4 | 5 => {
            let resource = ["web", "pg-clone", "other"][random.usize(..3)];
            let ban =
                [("id", &*format!("cli-ban-{resource}-on-{id}")), ("rsc", resource), ("node", "n2"), ("score", "-INFINITY")];
            target = tree.add_child_with(constraints, "rsc_location", &ban);
        }
        _ => {}
    }
    let (key, word) = (random.choice(KEYS).unwrap(), random.choice(WORDS).unwrap());
    match random.u8(..if kind < 6 { 14 } else { 7 }) {
        0 | 1 => tree.set(target, key, word),
        2 => tree.set(target, "name", word),
        3 => tree.set(root, key, word),
        4 => tree.remove(target),
        5 => drop(tree.add_child_with(target, random.choice(ELEMENTS).unwrap(), &[("id", &format!("{id}-in")), (key, word)])),
        6 if target != set && tree.get(target).children().next().is_none() => tree.move_to(target, set),
        _ => {}
    }
}

/// All that r1 must leave alone in [`CONFIG`], by a list of its own of what r1 may change.
fn protected(cib: &Cib) -> Vec<String> {
    let is_own = |element: ElementRef<'_>| {
        let around: Vec<ElementRef<'_>> = std::iter::successors(element.parent(), |inner| inner.parent()).collect();
        let path: Vec<&str> = around.iter().map(|outer| outer.name()).collect();
        let owner = |depth: usize| around[depth].attr("uname").or(around[depth].id()).unwrap_or_default();
        let name = element.attr("name").unwrap_or_default();
        let has_only = |keys: &[&str]| element.attributes().all(|(key, value)| keys.contains(&key) && !value.contains('$'));
        let is_pair = has_only(&["id", "name", "value"]) && element.id() != Some("shared-level");
        match (element.name(), &path[..]) {
            ("nvpair", ["cluster_property_set", "crm_config", ..]) => is_pair && name != "no-quorum-policy",
            ("nvpair", ["instance_attributes", "node", ..]) => {
                is_pair && (owner(1) == "r1" || !["standby", "pingd"].contains(&name))
            }
            ("nvpair", ["utilization", ..]) => is_pair && ["r1", "web", "pg"].contains(&owner(1)),
            ("cluster_property_set" | "instance_attributes" | "utilization", ["crm_config" | "node" | "primitive", ..]) => {
                has_only(&["id"])
            }
            ("rsc_location", ["constraints", "configuration", "cib"]) => {
                has_only(&["id", "rsc", "node", "score", "role"])
                    && element.id().is_some_and(|id| id.starts_with("cli-ban-"))
                    && matches!(element.attr("rsc"), Some("web" | "pg-clone"))
            }
            _ => false,
        }
    };
    let describe = |element: ElementRef<'_>| {
        let around = std::iter::successors(element.parent(), |inner| inner.parent()).map(|outer| (outer.name(), outer.id()));
        format!("{} {:?} in {:?}", element.name(), element.attributes().collect::<Vec<_>>(), around.collect::<Vec<_>>())
    };
    let changing = ["epoch", "num_updates", "cib-last-written", "update-origin", "update-client"];
    let of_root = cib.root().attributes().filter(|(key, _)| !changing.contains(key)).map(|pair| format!("{pair:?}"));
    let sections = cib.root().children().filter(|section| section.name() != "status");
    of_root.chain(sections.flat_map(ElementRef::descendants).filter(|&element| !is_own(element)).map(describe)).collect()
}

#[test]
fn random_edits_leave_all_that_belongs_to_others_as_it_was() {
    const EDITS: usize = 300;
    let mut cluster = Cluster::new("none");
    let (start, expected) = (cluster.cib().to_xml(), protected(cluster.cib()));
    let (mut random, mut results) = (fastrand::Rng::with_seed(1), BTreeSet::new());
    for number in 0..EDITS {
        // A small document keeps the test quick.
        if number % 30 == 0 {
            let terms = Terms { checks: Checks::Nothing, ..Terms::default() };
            assert_eq!(cluster.0.call(Call { terms, ..Call::of(replacement(start.clone())) }).refusal(), None);
        }
        let mut cib = cluster.cib().without(|element| element.name() == "node_state");
        for _ in 0..random.choice([1, 1, 1, 2]).unwrap() {
            edit_at_random(&mut cib, &mut random);
        }
        if cluster.refusal("r1", replacement(cib.to_xml())).is_none() {
            results.insert(write_xml(cluster.cib().section("configuration").unwrap()));
        }
        assert_eq!(protected(cluster.cib()), expected, "after edit {number}");
    }
    assert!((EDITS / 8..EDITS / 2).contains(&results.len()), "{} edits were accepted", results.len());
}
