//! Compares audits of fixtures with their files, and audits every fixture.
//!
//! The file `audit.txt` of a fixture has the output of `pengine audit --depth 2 --all`. Each file is a test with the name `audits::FIXTURE/audit.txt`.
// The deprecated `AuditReport::is_sound` has to keep working.
#![allow(deprecated)]

use std::fs;

use pengine::audit::{Audit, AuditReport, End, Scenario, Verdict};
use pengine::simulate::EffectiveTime;
use pengine::{Cib, Settings};
use pengine_testing::expected::compare_with_file;
use pengine_testing::{Failed, Trial};
use pengine_tests::{Fixture, REAL_NOW, recorded_cases};

#[cases]
fn fixtures() -> Vec<Trial> {
    let mut trials = Vec::new();
    let fixtures = Fixture::all();
    assert!(fixtures.iter().any(|fixture| fixture.folder.join("audit.txt").exists()), "no fixture has an expected audit");
    for fixture in fixtures {
        let name = fixture.name.clone();
        if fixture.folder.join("audit.txt").exists() {
            let fixture = fixture.clone();
            trials.push(Trial::test(format!("audits::{name}/audit.txt"), move || {
                Ok(compare_with_file(&fixture.folder.join("audit.txt"), &verdict(&fixture, 2).to_full_text())?)
            }));
        }
        trials
            .push(Trial::test(format!("audits::{name}/audit-lists-every-service"), move || audit_lists_every_service(&fixture)));
    }
    trials
}

fn verdict(fixture: &Fixture, depth: usize) -> Verdict {
    let (cib, settings) = fixture.cib();
    let audit = Audit::begin(&cib, &settings);
    audit.verdict(audit.report(audit.scenarios(depth).iter().map(|scenario| audit.carry_out(scenario)).collect()))
}

fn audit(fixture: &Fixture, depth: usize) -> AuditReport {
    verdict(fixture, depth).report
}

/// In each scenario, each service survives, is lost, or has no primary. Only a fence device that the last node doesn't need is none of
/// these, and the connection to a node that fails, or is fenced for its resource. Each single point of failure has a cause.
fn audit_lists_every_service(fixture: &Fixture) -> Result<(), Failed> {
    let Verdict { report, weak_points, .. } = verdict(fixture, 1);
    assert!(weak_points.iter().take(10).all(|point| !point.causes.is_empty()), "{weak_points:?}");
    for at in &report.scenarios {
        let mut listed: Vec<&String> = at.survives.iter().chain(&at.lost).chain(&at.demoted).collect();
        listed.sort();
        let may_be_off = match &at.scenario {
            Scenario::NodeFailure { node } | Scenario::ResourceFailure { node, .. } | Scenario::StopFailure { node, .. } => {
                Some(node)
            }
            _ => None,
        };
        let needless = |service: &&String| !listed.contains(service) && may_be_off != Some(*service);
        let is_device = |service: &String| service.contains("fence") || service.contains("power");
        assert!(report.services.iter().filter(needless).all(is_device), "{at:?}");
        assert!(listed.iter().all(|service| report.services.contains(service)), "{at:?}");
    }
    Ok(())
}

fn passes(report: &AuditReport) -> bool {
    let all_run = !report.services.is_empty() && report.stopped.is_empty();
    report.start == End::Settled && all_run && report.scenarios.iter().all(|at| at.is_sound())
}

#[test]
fn services_survive_the_loss_of_one_of_two_nodes() -> Result<(), Failed> {
    let report = audit(&Fixture::named("web-location-n"), 1);
    let failure = Scenario::NodeFailure { node: "snn.abc.com".to_owned() };
    let at = report.scenarios.iter().find(|at| at.scenario == failure).unwrap();
    assert_eq!((&at.end, at.lost.len(), at.moved.len()), (&End::Settled, 0, 3));
    assert!(passes(&report), "{report:?}");
    Ok(())
}

#[test]
fn services_that_only_one_node_can_run_are_reported() -> Result<(), Failed> {
    let report = audit(&Fixture::named("asymmetric-cluster"), 1);
    let single: Vec<_> = report.single_node_services.iter().map(|at| (at.service.as_str(), at.node.as_str())).collect();
    assert_eq!(single, [("web", "n2")]);
    assert!(!passes(&report));
    Ok(())
}

/// A failed stop blocks a resource without fencing, and costs the node with it. A service that can't start takes along what needs it.
#[test]
fn failed_stops_and_starts_do_not_change_the_verdict() -> Result<(), Failed> {
    let lost = |fixture: &str, is_meant: &dyn Fn(&Scenario) -> bool| {
        let report = audit(&Fixture::named(fixture), 1);
        assert!(passes(&report), "{fixture}: {report:?}");
        report.scenarios.into_iter().find(|at| is_meant(&at.scenario)).unwrap().lost
    };
    let stop_of =
        |name: &'static str| move |at: &Scenario| matches!(at, Scenario::StopFailure { resource, .. } if resource == name);
    let start_of = |name: &'static str| move |at: &Scenario| matches!(at, Scenario::StartFailure { service } if service == name);
    assert_eq!(lost("active-passive", &stop_of("webdata")), ["webdata", "webserver"]);
    assert_eq!(lost("fencing-devices", &stop_of("db")), [""; 0]);
    assert_eq!(lost("fencing-devices", &stop_of("web")), [""; 0]);
    assert_eq!(lost("fencing-devices", &start_of("db")), ["db", "web"]);
    assert_eq!(lost("fencing-devices", &start_of("web")), ["web"]);
    Ok(())
}

/// A service moves to another node while the virtual machine that it ran on restarts.
#[test]
fn the_resources_on_a_failed_guest_recover() -> Result<(), Failed> {
    let folder = recorded_cases();
    let cib = Cib::parse(fs::read_to_string(folder.join("xml/bug-rh-1097457.xml"))?)?;
    let now = EffectiveTime::of(&cib, None, REAL_NOW).now;
    let audit = Audit::begin(&cib, &Settings { now, ..Settings::default() });
    let report = audit.report(audit.scenarios(1).iter().map(|scenario| audit.carry_out(scenario)).collect());
    assert!(report.scenarios.iter().all(|at| at.end == End::Settled), "{report:?}");
    Ok(())
}

#[test]
fn a_pending_start_is_no_endless_repetition() {
    let pending = "<lrm id='1'><lrm_resources><lrm_resource id='web' class='ocf' provider='p' type='t'><lrm_rsc_op id='web_last_0' \
                   operation='start' call-id='-1' rc-code='193' op-status='-1' interval='0'/></lrm_resource></lrm_resources></lrm>";
    let state = |id, lrm| {
        format!(
            "<node_state id='{id}' uname='n{id}' in_ccm='true' crmd='online' join='member' expected='member'>{lrm}</node_state>"
        )
    };
    let text = format!(
        "<cib validate-with='pacemaker-4.0' have-quorum='1'><configuration><nodes><node id='1' uname='n1'/><node id='2' uname='n2'/>\
         <node id='3' uname='n3'/></nodes><resources><primitive id='power' class='stonith' type='fence_ipmilan'/>\
         <primitive id='web' class='ocf' provider='p' type='t'/></resources></configuration><status>{}</status></cib>",
        [state(1, pending), state(2, ""), state(3, "")].concat()
    );
    let (cib, settings) = (Cib::parse(text).unwrap(), Settings::default());
    let audit = Audit::begin(&cib, &settings);
    let failure = audit.carry_out(&Scenario::NodeFailure { node: "n1".to_owned() });
    let report = audit.report(vec![failure]);
    assert_eq!(report.start, End::Settled);
    assert!(report.scenarios[0].survives.contains("web"), "{report:?}");
}

#[test]
fn a_fencing_that_has_failed_keeps_failing() {
    let fixture = Fixture::all().into_iter().find(|fixture| fixture.name == "web-node-lost-fencing").unwrap();
    let (cib, settings) = fixture.cib();
    let lost = pengine::Snapshot::read(&cib, &settings).status().nodes.into_iter().find(|node| node.unclean).unwrap().name;
    let mut failing = cib.clone();
    let state = cib.root().descendants().find(|at| at.name() == "node_state" && at.attr("uname") == Some(&lost)).unwrap();
    let attribute = format!(
        "<cib validate-with='none'><transient_attributes id='t'><instance_attributes id='i'><nvpair id='p' name='{}' value='1'/>\
         </instance_attributes></transient_attributes></cib>",
        pengine::record::FAILED_FENCING
    );
    state.children_named("transient_attributes").for_each(|old| failing.tree_mut().remove(old.element_id()));
    failing
        .tree_mut()
        .add_copy(Some(state.element_id()), Cib::parse(attribute).unwrap().root().child("transient_attributes").unwrap());
    let running = |cib: &Cib| Audit::begin(cib, &settings).report(Vec::new()).services.len();
    assert!(running(&failing) < running(&cib));
}
