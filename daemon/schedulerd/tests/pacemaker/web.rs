//! The web service on two machines.

use std::time::Instant;

use pengine_testing::sample;

use super::configuration::{cib, clones, web_service};
use super::machine::Scheduler;
use super::site::Site;
use super::status::Status;

/// The parts of the web service, in order.
const MEMBERS: [&str; 4] = ["lock", "address", "pages", "server"];

/// The node on which the whole service runs.
pub fn server(status: &Status) -> Option<&str> {
    let places = MEMBERS.map(|member| status.places(member, "Started"));
    let [place] = places[0][..] else { return None };
    places.iter().all(|at| *at == [place]).then_some(place)
}

/// The node on which the promotable resource is promoted.
fn promoted(status: &Status) -> Option<&str> {
    let [place] = status.places("roles", "Promoted")[..] else { return None };
    Some(place)
}

/// Whether all nodes are there, and everything runs that must.
pub fn is_whole(status: &Status) -> bool {
    let all = status.nodes.len();
    status.nodes.iter().all(|node| node.is_online && !node.is_standby)
        && server(status).is_some()
        && (promoted(status).is_some(), status.places("roles", "Unpromoted").len()) == (true, all - 1)
        && status.places("everywhere", "Started").len() == all
}

/// The processes of the web service. Another start would change them.
fn processes(site: &Site) -> String {
    let status = site.settled("whole cluster", is_whole);
    site.on(server(&status).unwrap(), "hostname; cat /srv/web/nginx.pid /run/lock-of-the-service.pid")
}

/// Does something that may interrupt the service, and waits until everything works again.
fn interrupt(site: &Site, what: &str, act: impl FnOnce(&Status)) {
    let status = site.settled("whole cluster", is_whole);
    let begin = Instant::now();
    act(&status);
    site.settled(what, |status| is_whole(status) && site.page().is_some());
    println!("{what}: {:.1?} without the page", site.visitor.outage(begin));
    assert_eq!(site.doubles(), None, "{what}");
}

/// Does something that must not interrupt the service.
fn keep(site: &Site, what: &str, act: impl FnOnce(&Status)) {
    let before = processes(site);
    let begin = Instant::now();
    act(&site.settled("whole cluster", is_whole));
    assert_eq!(processes(site), before, "{what}");
    let (misses, longest) = (site.visitor.misses(begin), site.visitor.outage(begin));
    println!("{what}: {longest:.1?} between two pages at worst");
    assert_eq!(misses, 0, "{what}: the client didn't get the page");
}

#[test]
fn a_web_service_on_two_machines() {
    let configuration = cib(&[("stonith-enabled", "false")], &(web_service() + clones()), "");
    let site = super::site(2, Scheduler::Original, &configuration);
    site.settled("web service", |status| status.nodes.len() == 2 && is_whole(status));
    replace(&site, "install");
    let before = site.decisions();
    failures(&site);
    changes(&site);
    supervision(&site);
    site.check_decisions(&before);
    replace(&site, "uninstall");
}

/// Changes who decides, on all machines.
fn replace(site: &Site, action: &str) {
    keep(site, action, |status| {
        let deciding = status.deciding().unwrap();
        let other = status.nodes.iter().find(|node| !node.decides).unwrap();
        site.on(&other.name, &format!("pengine-schedulerd {action}"));
        // The running one stays until Pacemaker is restarted, because the controller would end with it.
        site.on(deciding, &format!("pengine-schedulerd {action}; [ $? = 3 ]"));
        site.run("crm_attribute --name maintenance-mode --update true");
        site.settled("maintenance", |_| true);
        site.restart_pacemaker(deciding);
        site.settled("machine that is back", |status| {
            status.deciding() == Some(&other.name) && status.nodes.iter().all(|node| node.is_online)
        });
        site.run("crm_attribute --name maintenance-mode --delete");
    });
    assert!(site.on("n1", "pengine-schedulerd status; true").len() > 1);
}

fn failures(site: &Site) {
    interrupt(site, "web server killed", |status| {
        site.on(server(status).unwrap(), "pkill -KILL -x nginx");
        site.status_when("failure", |status| failures_of_server(site, server(status)) == "1");
    });
    keep(site, "failure cleaned up", |_| {
        site.run("crm_resource --cleanup --resource server");
        site.settled("end of the failure", |status| failures_of_server(site, server(status)) == "0");
    });
}

fn failures_of_server(site: &Site, node: Option<&str>) -> String {
    let Some(node) = node else { return String::new() };
    let answer = site.run(&format!("crm_failcount --query --resource server --node {node}"));
    answer.trim().rsplit_once("value=").unwrap().1.to_owned()
}

fn changes(site: &Site) {
    interrupt(site, "standby and back", |status| {
        let node = server(status).unwrap();
        site.run(&format!("crm_standby --node {node} --update on"));
        site.settled("service elsewhere", |status| server(status).is_some_and(|at| at != node) && promoted(status) != Some(node));
        site.run(&format!("crm_standby --node {node} --delete"));
    });
    let before = processes(site);
    interrupt(site, "changed parameter", |_| {
        site.run("crm_resource --resource server --set-parameter configfile --parameter-value /srv/web/../web/nginx.conf");
        site.status_when("new process", |status| is_whole(status) && processes(site) != before);
    });
    keep(site, "moved promotion", |status| {
        let node = promoted(status).unwrap();
        site.run(&format!("crm_resource --ban --promoted --resource roles-clone --node {node}"));
        site.settled("promotion elsewhere", |status| promoted(status).is_some_and(|at| at != node));
        site.run("crm_resource --clear --resource roles-clone");
    });
}

/// `pacemakerd` starts the program again, and Pacemaker goes on deciding.
fn supervision(site: &Site) {
    for _ in 0..sample::of(2) {
        keep(site, "scheduler killed", |status| {
            let node = status.deciding().unwrap();
            // Without this, the other node may take the node for lost (SVC-5).
            site.run("crm_attribute --name maintenance-mode --update true");
            site.settled("maintenance", |status| status.deciding() == Some(node));
            site.kill_scheduler();
            // The controller notices with its next request at the latest.
            site.on(node, "crm_attribute --name cluster-delay --update $(date +%s)s");
            site.settled("decisions elsewhere", |status| {
                status.deciding().is_some_and(|at| at != node) && status.nodes.iter().all(|node| node.is_online)
            });
            site.run("crm_attribute --name maintenance-mode --delete");
        });
        interrupt(site, "web server killed", |status| {
            site.on(server(status).unwrap(), "pkill -KILL -x nginx");
        });
    }
}
