//! A web service: a virtual address, a mount and a web server. Debian's agents run it in a separate network with separate
//! mounts and processes. Another machine fetches the page.

use std::fs;

use crate::support::{Daemon, Home, is_idle, resource, wait_for};
use pengine_control::{Change, ClusterStatus, Failure, Reply, Request, ResourceChange};
use pengine_testing::namespace::Namespace;
use pengine_testing::needs;
use rustix::process::Signal;

const FIXTURE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../fixtures/daemon-web");

/// The group's members, in order.
const MEMBERS: [&str; 3] = ["address", "pages", "server"];

/// How often the web server is killed. The last restart is delayed.
const KILLS: usize = 3;

/// Two machines, and the cable between them.
struct Site {
    /// The machine with the service.
    inside: Namespace,
    outside: Namespace,
}

impl Site {
    /// The machines.
    fn new() -> Self {
        let site = Self { inside: Namespace::with_processes(), outside: Namespace::with_network() };
        let wire = format!("ip link add out0 type veth peer name web0 netns {}", site.inside.pid());
        site.outside
            .run(&format!("{wire} && ip address add 192.168.1.1/24 dev out0 && ip link set out0 up"))
            .unwrap_or_else(|| needs::not_offered("a kernel with veth devices"));
        site.inside.run("ip address add 192.168.1.5/24 dev web0 && ip link set web0 up").unwrap();
        site.inside.run("mount -t tmpfs none /srv && mkdir -p /srv/web/exported /srv/web/htdocs").unwrap();
        site.inside.run(&format!("echo hello >/srv/web/exported/index.html && cp {FIXTURE}/nginx.conf /srv/web")).unwrap();
        site
    }

    /// The page, as the other machine gets it.
    fn page(&self) -> Option<String> {
        self.outside.run("curl --silent --fail --max-time 10 http://192.168.1.8/")
    }

    /// Kills the web server.
    fn kill_server(&self) {
        self.inside.run("kill -KILL $(cat /srv/web/nginx.pid)").unwrap();
    }

    fn is_addressed(&self) -> bool {
        self.inside.run("ip address show dev web0").unwrap().contains("192.168.1.8/24")
    }

    fn is_mounted(&self) -> bool {
        self.inside.run("mountpoint --quiet /srv/web/htdocs").is_some()
    }
}

fn failure<'a>(status: &'a ClusterStatus, operation: &str) -> Option<&'a Failure> {
    status.failures.iter().find(|failure| failure.resource == "server" && failure.operation == operation)
}

fn runs(status: &ClusterStatus) -> bool {
    let found = MEMBERS.map(|member| resource(status, member));
    is_idle(status) && found.iter().all(|member| member.role == "Started" && !member.failed)
}

fn comes_up_in_order(home: &Home, daemon: &mut Daemon<'_>, site: &Site) {
    daemon.status_when("web service", runs);
    let log = home.log();
    let started = |member: &str| {
        let mut lines = log.lines().filter(|line| line.contains("succeeded"));
        lines.position(|line| line.contains(&format!("{member}_start_0"))).unwrap()
    };
    assert!(MEMBERS.windows(2).all(|pair| started(pair[0]) < started(pair[1])));
    assert!(site.is_addressed() && site.is_mounted());
    assert_eq!(site.page().as_deref(), Some("hello\n"));
}

fn is_back_each_time(daemon: &mut Daemon<'_>, site: &Site) {
    for kills in 1..=KILLS {
        site.kill_server();
        let is_so = |status: &ClusterStatus| {
            runs(status) && failure(status, "monitor").is_some_and(|failure| failure.count == u64::try_from(kills).ok())
        };
        daemon.status_when("web server that is back", is_so);
        assert_eq!(site.page().as_deref(), Some("hello\n"), "after {kills} kills");
    }
}

fn says_what_is_wrong(daemon: &mut Daemon<'_>, site: &Site) {
    site.inside.run("sed -i 's/root/roof/' /srv/web/nginx.conf").unwrap();
    site.kill_server();
    let has_given_up = |status: &ClusterStatus| failure(status, "start").is_some() && resource(status, "server").node.is_none();
    let status = daemon.status_when("failed start", |status| is_idle(status) && has_given_up(status));
    assert_eq!(["address", "pages"].map(|member| resource(&status, member).role.as_str()), ["Started", "Started"]);
    let server = resource(&status, "server");
    assert_eq!((server.role.as_str(), server.node.as_deref()), ("Stopped", None));
    let start = failure(&status, "start").unwrap();
    assert!(start.reason.contains(r#"unknown directive "roof" in /srv/web/nginx.conf"#), "{start:?}");
    assert_eq!((start.exit_status, start.exit_text.as_str(), start.count), (5, "Not installed", None));
    assert_eq!(site.page(), None);
}

fn is_back_when_all_is_well_again(daemon: &mut Daemon<'_>, site: &Site) {
    site.inside.run("sed -i 's/roof/root/' /srv/web/nginx.conf").unwrap();
    let change = Change::Resource { resource: "server".to_owned(), change: ResourceChange::Cleanup { node: None } };
    let reply = daemon.client().ask(&Request::Change { change, dry_run: false }).unwrap();
    assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
    let status = daemon.status_when("web service", runs);
    assert!(status.failures.is_empty(), "{:?}", status.failures);
    assert_eq!(site.page().as_deref(), Some("hello\n"));
}

#[test]
fn a_web_service() {
    needs::agents(&["heartbeat/Filesystem", "heartbeat/IPaddr2", "heartbeat/nginx"]);
    needs::programs(&["curl", "modprobe", "nginx"]);
    let site = Site::new();
    let home = Home::new(&fs::read_to_string(format!("{FIXTURE}/cib.xml")).unwrap());
    let mut daemon = home.start_in(&site.inside);
    comes_up_in_order(&home, &mut daemon, &site);
    is_back_each_time(&mut daemon, &site);
    says_what_is_wrong(&mut daemon, &site);
    is_back_when_all_is_well_again(&mut daemon, &site);
    daemon.signal(Signal::TERM);
    assert!(daemon.wait().success());
    assert!(!site.is_addressed() && !site.is_mounted());
    wait_for("end of the web server", || site.inside.run("pgrep nginx").is_none().then_some(()));
}
