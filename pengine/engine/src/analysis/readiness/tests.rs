use super::*;
use crate::analysis::audit::situation::Situation;
use crate::analysis::audit::{Premises, audit};
use crate::analysis::record::{OWN_ORIGIN, StatusSection};
use crate::analysis::redundancy::{Fitness, Redundancy};
use crate::cib::ElementRef;
use crate::crm_language::{parse, put_nodes_online};

const SITE: &str =
    "primitive files Filesystem params device=/srv/web directory=/var/www/ fstype=none options=bind op monitor interval=9s
    primitive ip IPaddr2 params ip=192.0.2.9 op monitor interval=9s
    primitive web nginx params configfile=/var/www/nginx.conf httpd=/usr/sbin/nginx op monitor interval=9s
    group site files ip web
    location home site 10: a";

/// A cluster of the nodes a and b at rest.
fn cluster(text: &str) -> Cib {
    let (mut cib, _) = parse(&format!("node a\nnode b\nproperty stonith-enabled=false\n{text}")).unwrap();
    put_nodes_online(&mut cib);
    let mut cib = Situation::assumed(Cib::parse(cib.to_xml()).unwrap(), Settings::default(), Premises::default()).unwrap().cib;
    let state = cib.section("status").unwrap().child("node_state").unwrap().element_id();
    cib.tree_mut().set(state, "crm-debug-origin", OWN_ORIGIN);
    cib
}

fn checks(cib: &Cib) -> Vec<Check> {
    checks_for(cib, &Settings::default(), "b")
}

fn check(cib: &Cib, resource: &str) -> Check {
    checks(cib).into_iter().find(|check| check.resource == resource).unwrap()
}

fn with_gap(mut cib: Cib, check: &Check) -> Cib {
    let mut section = StatusSection::new(&mut cib, false);
    let state = section.node_state("b", None).unwrap();
    section.set_transient_attribute(state, &check.attribute(), &check.record(&Gap::new(GapKind::Path, "/srv/web")));
    section.finish();
    cib
}

/// NODE-98: a node checks only what could fail over to it.
#[test]
fn a_node_checks_what_is_allowed_there() {
    let names = |text: &str| Vec::from_iter(checks(&cluster(text)).into_iter().map(|check| check.resource));
    let pair = "primitive p Dummy\nprimitive q Dummy\ncolocation q-with-p inf: q p\n";
    assert_eq!(names(pair), ["p", "q"]);
    assert_eq!(names(&format!("{pair}location no q -inf: b")), ["p"]);
    for ban in
        ["location no p -5: b", "location only p resource-discovery=exclusive 0: a", "property more: symmetric-cluster=false"]
    {
        assert_eq!(names(&format!("{pair}{ban}")), [""; 0], "{ban}");
    }
    assert_eq!(names("primitive p Dummy meta target-role=Stopped\nprimitive q Dummy meta is-managed=false"), [""; 0]);
    let database = "primitive db Stateful\nclone dbs db meta promotable=true\nprimitive ip IPaddr2
        colocation with-primary inf: ip dbs:Promoted\nlocation no dbs role=Promoted -inf: b";
    assert_eq!(names(database), ["db"]);
    assert!(!check(&cluster(database), "db").is_spare);
}

/// NODE-98: a path on a file system that is mounted elsewhere is unknown.
#[test]
fn only_paths_that_no_resource_provides_are_checked() {
    let paths =
        |text: &str, resource: &str| Vec::from_iter(check(&cluster(text), resource).paths().map(|(_, path)| path.to_owned()));
    assert_eq!(paths(SITE, "files"), ["/srv/web"]);
    assert_eq!(paths(SITE, "web"), ["/usr/sbin/nginx"]);
    let mount = "primitive fs Filesystem params device=/dev/vg/data directory=/data\nlocation home fs 10: a\n";
    assert_eq!(paths(mount, "fs"), ["/dev/vg/data"]);
    assert_eq!(paths(&format!("{mount}primitive vg LVM-activate\nlocation l vg 10: a\norder o Optional: vg fs"), "fs"), [""; 0]);
    let own = "primitive unpack ocf:site:unpack\nprimitive app anything params binfile=/usr/bin/app config=/etc/app\ngroup g unpack app";
    assert_eq!(paths(&format!("{own}\nlocation home g 10: a"), "app"), ["/usr/bin/app"]);
}

#[test]
fn a_rejection_counts_only_if_nothing_else_has_to_start_first() {
    let cib = cluster(&format!("{SITE}\nprimitive alone IPaddr2 params nic=eth9\nlocation l alone 10: a"));
    let (web, alone) = (check(&cib, "web"), check(&cib, "alone"));
    assert!(alone.is_validated() && !web.is_validated());
    assert_eq!(web.validation(6, "nginx -t reported a configuration error"), Finding::Inconclusive);
    assert_eq!(web.validation(5, "Setup problem: couldn't find command: /var/www/bin/tool"), Finding::Inconclusive);
    assert!(matches!(web.validation(5, "nginx binary not found!"), Finding::Failed(_)));
    assert_eq!(alone.validation(6, "no eth9"), Finding::Doubted(Gap::new(GapKind::Rejected, "no eth9")));
    assert_eq!([3, 7].map(|status| alone.validation(status, "")), [Finding::Inconclusive, Finding::Inconclusive]);
}

#[test]
fn a_gap_fails_the_audit_until_the_resource_is_corrected_or_banned() {
    let (cib, settings) = (cluster(SITE), &Settings::default());
    let files = check(&cib, "files");
    assert!(audit(&cib, settings).sound);
    let verdict = audit(&with_gap(cib, &files), settings);
    assert!(!verdict.sound && verdict.weak_points[0].causes[0].to_string().contains("/srv/web"), "{}", verdict.to_text());
    for repaired in [SITE.replace("/srv/web", "/srv/site"), format!("{SITE}\nlocation no site -inf: b")] {
        assert_eq!(Unready::all(&with_gap(cluster(&repaired), &files), settings), []);
    }
}

/// NODE-73: a replica is no candidate if what has to follow the primary can't run there.
#[test]
fn a_replica_cannot_take_over_without_its_address() {
    let cib = cluster(
        "primitive db Stateful\nclone dbs db meta promotable=true\nprimitive ip IPaddr2
        colocation with-primary inf: ip dbs:Promoted\nlocation home dbs role=Promoted 100: a",
    );
    let (ip, settings) = (check(&cib, "ip"), Settings::default());
    let cib = with_gap(cib, &ip);
    let mut run = Snapshot::read(&cib, &settings).run;
    constraints::read(&mut run);
    let redundancy = Redundancy::all(&run).remove(0);
    assert_eq!((redundancy.nodes["b"], redundancy.successors()), (Fitness::Unready, 0));
}

/// NODE-98: only a service that starts earlier may create the files of another one.
#[test]
fn a_mere_partner_hides_no_path() {
    let is_seen =
        |tie: &str| check(&cluster(&format!("{SITE}\nprimitive shop systemd:shop\n{tie}")), "files").paths().count() == 1;
    assert!(is_seen("colocation together inf: site shop"));
    assert!(!is_seen("colocation together inf: site shop\norder first Mandatory: shop site"));
}

/// NODE-98: a probe that has missed a program bans the resource, also after the program was installed.
#[test]
fn a_failed_probe_counts_where_the_resource_may_run() {
    let found = |constraint: &str| {
        let mut cib = cluster(&format!("primitive p Dummy\nlocation home p 10: a\n{constraint}"));
        let is_probe = |entry: &ElementRef<'_>| entry.name() == "lrm_rsc_op" && entry.attr("rc-code") == Some("7");
        let probe = cib.section("status").unwrap().descendants().find(is_probe).unwrap().element_id();
        cib.tree_mut().set(probe, "rc-code", "5");
        let settings = Settings::default();
        let unready = Unready::after_failed_probes(&Snapshot::read(&cib, &settings).schedule().run);
        Vec::from_iter(unready.iter().map(Unready::to_string))
    };
    assert_eq!(found(""), ["b can't run p, because its last probe has failed there"]);
    assert_eq!(found("location no p -inf: b"), [""; 0]);
}
