//! Random clusters that work: at rest, or directly after an event.

use fastrand::Rng;
use pengine::Cib;
use pengine::crm_language::{parse, put_nodes_online};
use pengine::simulate::{Injections, TicketChange};

use super::outcome::{Outcome, injected, settled};

const MONITOR: &str = "op monitor interval=10s";

fn configuration(rng: &mut Rng) -> String {
    let nodes = rng.usize(2..=4);
    let node = |rng: &mut Rng| format!("n{}", rng.usize(1..=nodes));
    let mut lines: Vec<String> =
        (1..=nodes).map(|at| format!("node {at}: n{at} attributes master-db={} reach=1 utilization cores=8", 100 - at)).collect();
    lines.push("primitive power stonith:fence_any params pcmk_host_list=\"n1 n2 n3 n4\"".to_owned());
    let mut singles = Vec::new();
    for name in ["web", "mail", "guest", "cron", "proxy"].into_iter().take(rng.usize(2..=5)) {
        let metas = ["", "", "meta allow-migrate=true", "meta resource-stickiness=500", "meta migration-threshold=1"];
        lines.push(format!("primitive {name} Dummy {MONITOR} utilization cores=2 {}", rng.choice(metas).unwrap()));
        lines.extend(
            rng.bool()
                .then(|| format!("location {name}-home {name} {}: {}", rng.choice(["50", "200", "inf"]).unwrap(), node(rng))),
        );
        singles.push(name);
    }
    if rng.bool() {
        lines.push(format!("primitive files Filesystem {MONITOR}\nprimitive vip Dummy {MONITOR}\ngroup site files vip"));
        lines.extend(rng.bool().then(|| format!("location site-home site 100: {}", node(rng))));
        lines.extend(
            rng.bool().then(|| "order site-first Mandatory: site web\ncolocation web-near-site inf: web site".to_owned()),
        );
    }
    if rng.bool() {
        lines.push(format!(
            "primitive db Stateful {MONITOR} op monitor interval=9s role=Promoted\nclone dbs db meta promotable=true"
        ));
        lines.extend(rng.bool().then(|| {
            "order db-first Mandatory: dbs:promote mail:start\ncolocation mail-near-db inf: mail dbs:Promoted".to_owned()
        }));
    }
    if rng.bool() {
        lines.push(format!(
            "primitive cache Dummy {MONITOR}\nclone caches cache {}",
            rng.choice(["", "meta clone-max=2"]).unwrap()
        ));
    }
    for (one, other) in singles.iter().skip(2).zip(&singles) {
        match rng.u8(..5) {
            0 => lines.push(format!("colocation {one}-near-{other} inf: {one} {other}")),
            1 => lines.push(format!("colocation {one}-far-{other} -inf: {one} {other}")),
            2 => lines.push(format!("order {other}-then-{one} Mandatory: {other} {one}")),
            _ => {}
        }
    }
    let extras = [
        "location reachable web rule -inf: not_defined reach or reach lte 0",
        "rsc_ticket here-only here: mail loss-policy=stop",
        "rsc_defaults resource-stickiness=100",
        "rsc_defaults resource-stickiness=100",
        "property placement-strategy=utilization",
    ];
    let mut extras: Vec<&str> = extras.into_iter().filter(|_| rng.u8(..3) == 0).collect();
    extras.dedup();
    lines.extend(extras.into_iter().map(str::to_owned));
    lines.join("\n")
}

/// A cluster that runs all its services in the end.
pub fn working(rng: &mut Rng) -> Cib {
    loop {
        let (mut cib, _) = parse(&configuration(rng)).unwrap();
        put_nodes_online(&mut cib);
        let ticket = Injections { tickets: vec![(TicketChange::Grant, "here".to_owned())], ..Injections::default() };
        let (cib, _) = settled(injected(Cib::parse(cib.to_xml()).unwrap(), ticket));
        let at_rest = Outcome::of(&cib);
        let service = rng.choice(["web", "mail"]).unwrap();
        let Some(node) = at_rest.nodes_of(service).first().map(|&node| node.to_owned()) else { continue };
        let cib = match rng.u8(..5) {
            0 => injected(cib, Injections { node_fail: vec![node], ..Injections::default() }),
            1 => injected(
                cib,
                Injections { operations: vec![format!("{service}_monitor_10000@{node}=7")], ..Injections::default() },
            ),
            2 => super::mutations::with_node_attribute(cib, &node, "standby", "on"),
            _ => cib,
        };
        if Outcome::of(&cib).runs_all() {
            return cib;
        }
    }
}
