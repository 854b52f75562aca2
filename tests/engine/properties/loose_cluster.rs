//! Random clusters with healthy nodes, many resources and few constraints. Nothing runs in them yet.

use pengine::cib::format_utc;
use pengine_tests::REAL_NOW;
use proptest::array::uniform2;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select, subsequence};

type Pairs = Vec<(&'static str, &'static str)>;

const OPTIONS: [(&str, &str); 5] = [
    ("fencing-enabled", "false"),
    ("no-quorum-policy", "ignore"),
    ("start-failure-is-fatal", "false"),
    ("node-health-strategy", "custom"),
    ("stop-removed-resources", "false"),
];
const META: [(&str, &str); 9] = [
    ("resource-stickiness", "10"),
    ("migration-threshold", "1"),
    ("failure-timeout", "100s"),
    ("priority", "5"),
    ("allow-migrate", "true"),
    ("interleave", "true"),
    ("notify", "true"),
    ("clone-max", "2"),
    ("globally-unique", "true"),
];
const MONITORS: [&str; 10] = [
    "",
    "",
    "",
    "",
    "on-fail='stop'",
    "on-fail='stop'",
    "on-fail='block'",
    "on-fail='ignore'",
    "on-fail='standby'",
    "interval-origin='2020-01-01 00:00:03Z'",
];
/// `ID`, `META` and `PRIMITIVE` stand for parts of the resource.
const RESOURCES: [&str; 8] = [
    "<primitive id='ID' PRIMITIVE",
    "<primitive id='ID' PRIMITIVE",
    "<primitive id='ID' PRIMITIVE",
    "<primitive id='ID' template='template'>META</primitive>",
    "<group id='ID'><primitive id='IDa' PRIMITIVE<primitive id='ID.b' PRIMITIVE</group>",
    "<clone id='ID'>META<primitive id='IDa' PRIMITIVE</clone>",
    "<clone id='ID'>META<group id='IDg'><primitive id='IDa' PRIMITIVE<primitive id='IDb' PRIMITIVE</group></clone>",
    "<clone id='ID'>META<meta_attributes><nvpair name='promotable' value='true'/></meta_attributes><primitive id='IDa' PRIMITIVE</clone>",
];
/// `ONE` and `OTHER` stand for resources.
const CONSTRAINTS: [&str; 13] = [
    "<rsc_colocation id='ID' rsc='ONE' with-rsc='OTHER' score='SCORE'/>",
    "<rsc_colocation id='ID' rsc='ONE' with-rsc='OTHER' score='SCORE' node-attribute='ping'/>",
    "<rsc_colocation id='ID' rsc='ONE' rsc-role='Promoted' with-rsc='OTHER' with-rsc-role='Promoted' score='SCORE'/>",
    "<rsc_order id='ID' first='ONE' then='OTHER'/>",
    "<rsc_order id='ID' first='ONE' then='tag'/>",
    "<rsc_order id='ID' first='template' then='ONE'/>",
    "<rsc_order id='ID'><resource_set id='IDs'><resource_ref id='ONE'/><resource_ref id='OTHER'/></resource_set></rsc_order>",
    "<rsc_location id='ID' rsc='ONE' node='n0' score='SCORE'/>",
    "<rsc_location id='ID' rsc-pattern='^ONE' node='n1' score='SCORE'/>",
    "<rsc_location id='ID' rsc='ONE'><rule id='IDr' score-attribute='ping'><expression id='IDe' attribute='ping' \
     operation='defined'/></rule></rsc_location>",
    "<rsc_location id='ID' rsc='ONE'><rule id='IDr' score='SCORE'><expression id='IDe' attribute='fail-count-OTHER#monitor_10000' \
     operation='defined'/></rule></rsc_location>",
    "<rsc_location id='ID' rsc='ONE'><rule id='IDr' score='SCORE'><date_expression id='IDe' operation='lt' end='SOON'/></rule>\
     </rsc_location>",
    "<rsc_location id='ID' rsc='ONE'><rule id-ref='c0r'/></rsc_location>",
];
const SCORES: [&str; 4] = ["INFINITY", "-INFINITY", "20", "-20"];
/// What nodes offer and what primitives need. Sums with the last amounts overflow.
const OFFERS: [&str; 7] = ["3", "6", "6", "12", "40", "40", "2147483647"];
const NEEDS: [&str; 10] = ["0", "1", "1", "1", "1", "2", "2", "5", "-1", "many"];

/// CIBs of such clusters.
pub fn loose_clusters() -> impl Strategy<Value = String> {
    let resources = vec((select(&RESOURCES[..]), subsequence(&META[..], 0..4), select(&MONITORS[..])), 2..16);
    let constraints = vec((select(&CONSTRAINTS[..]), any::<[Index; 2]>(), select(&SCORES[..])), 0..7);
    (2..5_usize, subsequence(&OPTIONS[..], 0..4), resources, constraints).prop_map(|(nodes, options, resources, constraints)| {
        let constraints = constraints.iter().enumerate().map(|(at, (text, ends, score))| {
            let [one, other] = ends.map(|end| format!("r{}", end.index(resources.len())));
            let text = text.replace("ID", &format!("c{at}")).replace("ONE", &one).replace("OTHER", &other);
            text.replace("SCORE", score).replace("SOON", &format_utc(REAL_NOW + 150))
        });
        let resources = resources.iter().enumerate().map(|(at, (text, meta, monitor))| resource(at, text, meta, monitor));
        document(nodes, &options, &resources.collect::<String>(), &constraints.collect::<String>())
    })
}

/// The same clusters with a placement strategy that counts capacities. In many of them the room doesn't suffice for all resources.
pub fn clusters_with_capacities() -> impl Strategy<Value = String> {
    let strategy = select(&["balanced", "balanced", "utilization", "minimal"][..]);
    // With two attributes, the comparison of nodes isn't transitive.
    let offers = vec(uniform2(select(&OFFERS[..])), 4);
    let needs = vec(proptest::option::weighted(0.8, uniform2(select(&NEEDS[..]))), 1..8);
    (loose_clusters(), strategy, offers, needs, select(&["0", "0", "1", "100"][..])).prop_map(
        |(text, strategy, offers, needs, stickiness)| {
            let option = pairs(&vec![("placement-strategy", strategy)]);
            let defaults = format!("<meta_attributes>{}</meta_attributes>", pairs(&vec![("resource-stickiness", stickiness)]));
            let mut text = text
                .replace("</cluster_property_set>", &format!("{option}</cluster_property_set>"))
                .replace("</tags>", &format!("</tags><rsc_defaults>{defaults}</rsc_defaults>"));
            for (at, offer) in offers.into_iter().enumerate() {
                let node = format!("<node id='{at}' uname='n{at}' ");
                text = text.replace(&format!("{node}/>"), &format!("{node}>{}</node>", utilization(offer)));
            }
            let parts = text.split_inclusive("</primitive>").zip(needs.iter().cycle());
            let with_need = |(part, need): (&str, &Option<_>)| {
                part.replace("</primitive>", &format!("{}</primitive>", need.map(utilization).unwrap_or_default()))
            };
            parts.map(with_need).collect()
        },
    )
}

fn utilization([cpu, memory]: [&'static str; 2]) -> String {
    format!("<utilization>{}</utilization>", pairs(&vec![("cpu", cpu), ("memory", memory)]))
}

fn pairs(pairs: &Pairs) -> String {
    pairs.iter().map(|(name, value)| format!("<nvpair name='{name}' value='{value}'/>")).collect()
}

fn resource(at: usize, text: &str, meta: &Pairs, monitor: &str) -> String {
    let primitive = format!(
        "class='ocf' provider='p' type='t'>META<operations><op id='IDm' name='monitor' interval='10s' {monitor}/></operations></primitive>"
    );
    let meta = format!("<meta_attributes>{}</meta_attributes>", pairs(meta));
    text.replace("PRIMITIVE", &primitive).replace("META", &meta).replace("ID", &format!("r{at}"))
}

fn document(nodes: usize, options: &Pairs, resources: &str, constraints: &str) -> String {
    let each_node =
        |name: &str, rest: &str| (0..nodes).map(|at| format!("<{name} id='{at}' uname='n{at}' {rest}/>")).collect::<String>();
    format!(
        "<cib validate-with='pacemaker-4.0' have-quorum='1'><configuration><crm_config><cluster_property_set id='options'>{}\
         </cluster_property_set></crm_config><nodes>{}</nodes><resources><template id='template' class='ocf' provider='p' type='t'/>\
         <primitive id='fence' class='stonith' type='fence_x'/>{resources}</resources><constraints>{constraints}</constraints>\
         <tags><tag id='tag'><obj_ref id='r0'/><obj_ref id='r1'/></tag></tags></configuration><status>{}</status></cib>",
        pairs(options),
        each_node("node", ""),
        each_node("node_state", "in_ccm='true' crmd='online' join='member' expected='member'"),
    )
}
