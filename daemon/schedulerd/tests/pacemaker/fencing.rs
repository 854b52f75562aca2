//! Three machines that fence each other.

use std::time::Instant;

use pengine_testing::sample::is_thorough;

use super::configuration::{cib, clones, flag, power_switch, web_service};
use super::machine::Scheduler;
use super::site::Site;
use super::web::{is_whole, server};

/// How many small services are moved all the time.
fn flag_count() -> usize {
    if is_thorough() { 20 } else { 6 }
}

#[test]
fn three_machines_with_fencing() {
    let flags: String = (0..flag_count()).map(|number| flag(&format!("flag-{number}"))).collect();
    let resources = web_service() + clones() + power_switch() + &flags;
    let site = super::site(3, Scheduler::Ours, &cib(&[], &resources, ""));
    settle(&site, "web service");
    machines_are_killed(&site);
    schedulers_are_killed(&site);
    killed_while_the_controller_waits(&site);
    site.check_decisions(&[]);
}

/// Waits until everything runs that must.
fn settle(site: &Site, what: &str) {
    site.settled(what, |status| {
        let runs = |number| status.places(&format!("flag-{number}"), "Started").len() == 1;
        status.nodes.len() == 3 && is_whole(status) && status.places("power", "Started").len() == 1 && (0..flag_count()).all(runs)
    });
    assert_eq!(site.doubles(), None, "{what}");
}

fn machines_are_killed(site: &Site) {
    for (what, decides) in [("machine with the service", false), ("machine that decides", true)] {
        let status = site.status_when("web service", |status| server(status).is_some() && status.deciding().is_some());
        let node = if decides { status.deciding() } else { server(&status) }.unwrap();
        let (begin, cuts) = (Instant::now(), site.cuts());
        site.switch_off(node);
        super::wait_for("fencing", || (site.cuts() > cuts).then_some(()));
        settle(site, what);
        assert_eq!(site.cuts(), cuts + 1, "{what}");
        println!("{what} killed: {:.1?} without the page at worst", site.visitor.outage(begin));
    }
}

/// The scheduler is killed again and again while services move. That may lead to fencing (SVC-5).
fn schedulers_are_killed(site: &Site) {
    let cuts = site.cuts();
    let pauses: &[f64] = if is_thorough() { &[0.0, 0.05, 0.2, 0.5, 1.0] } else { &[0.2] };
    for (round, &pause) in pauses.iter().enumerate() {
        let node = format!("n{}", round % 3 + 1);
        site.run(&format!("crm_standby --node {node} --update on"));
        std::thread::sleep(std::time::Duration::from_secs_f64(pause));
        site.kill_scheduler();
        site.settled("empty machine", |status| status.instances.iter().all(|at| at.node.as_ref() != Some(&node)));
        site.run(&format!("crm_standby --node {node} --delete"));
        settle(site, "scheduler killed during a transition");
    }
    println!("scheduler killed {} times during transitions: {} machines were fenced", pauses.len(), site.cuts() - cuts);
}

/// The scheduler is killed while the controller waits for its plan. The controller must notice.
fn killed_while_the_controller_waits(site: &Site) {
    let status = site.status_when("machine that decides", |status| status.deciding().is_some());
    let node = status.deciding().unwrap();
    let process = site.scheduler(node).unwrap();
    site.on(node, &format!("kill -STOP {process}"));
    site.on(node, "crm_standby --node n1 --update on");
    super::wait_for("request", || site.on(node, &format!("crmadmin --status {node}")).contains("S_POLICY_ENGINE").then_some(()));
    site.on(node, &format!("kill -KILL {process}"));
    site.settled("empty machine", |status| status.instances.iter().all(|at| at.node.as_deref() != Some("n1")));
    site.run("crm_standby --node n1 --delete");
    settle(site, "scheduler killed while the controller waits");
    assert_eq!(site.lines_with("Forcing immediate exit"), [""; 0], "the controller has waited for two minutes");
}
