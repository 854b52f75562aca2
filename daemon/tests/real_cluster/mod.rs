//! The web service in a cluster of three machines with the real corosync. Each machine has a separate network, mounts and
//! processes, and a bridge connects them. A client fetches the page all the time. The drills of `tests/drills` check the
//! ordinary failures. Here is what they lack, and the ignored measurements for `docs/performance.md`. `PENGINE_ROUNDS=N`
//! repeats each failure N times.

mod console;
mod evidence;
mod incidents;
mod machine;
mod parameters;
mod site;

use std::ops::RangeInclusive;
use std::time::{Duration, Instant};

use machine::name;
use pengine_control::{AgentAnswer, AgentRequest, Change, ClusterStatus, Lifetime, NodeChange, Reply, Request, TransitionState};
use pengine_testing::needs;
use site::{MEMBERS, Site};

/// The web service of the fixture, with a lock that only one machine can hold, a promotable resource, a cloned resource, and a
/// fence device.
fn configuration() -> String {
    let cib = include_str!("../../../fixtures/daemon-web/cib.xml");
    let (before, rest) = cib.split_once("<group id=\"web\">").unwrap();
    let (_, before) = before.split_once("<resources>").unwrap();
    let (group, _) = rest.split_once("</group>").unwrap();
    format!(
        r#"<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0"><configuration>
             <crm_config/><nodes/>
             <resources>{before}
               <primitive id="power" class="stonith" type="fence_box">
                 <instance_attributes id="power-parameters"><nvpair id="power-hosts" name="pcmk_host_list" value="n1 n2 n3"/></instance_attributes>
               </primitive>
               <group id="web">
                 <primitive id="lock" class="ocf" provider="test" type="Lock">
                   <instance_attributes id="lock-parameters"><nvpair id="lock-file" name="file" value="LOCK"/></instance_attributes>
                   <operations><op id="lock-monitor" name="monitor" interval="5s"/></operations>
                 </primitive>
                 {group}
               </group>
               <clone id="roles-clone">
                 <meta_attributes id="roles-meta"><nvpair id="roles-promotable" name="promotable" value="true"/></meta_attributes>
                 <primitive id="roles" class="ocf" provider="heartbeat" type="Stateful">
                   <instance_attributes id="roles-parameters"><nvpair id="roles-state" name="state" value="/run/roles.state"/></instance_attributes>
                   <operations>
                     <op id="roles-promoted" name="monitor" role="Promoted" interval="4s"/>
                     <op id="roles-unpromoted" name="monitor" role="Unpromoted" interval="6s"/>
                   </operations>
                 </primitive>
               </clone>
               <clone id="everywhere-clone">
                 <primitive id="everywhere" class="ocf" provider="heartbeat" type="Dummy">
                   <instance_attributes id="everywhere-parameters">
                     <nvpair id="everywhere-state" name="state" value="/run/everywhere.state"/>
                   </instance_attributes>
                   <operations><op id="everywhere-monitor" name="monitor" interval="6s"/></operations>
                 </primitive>
               </clone>
             </resources>
             <constraints/>
           </configuration></cib>"#
    )
}

fn runs(status: &ClusterStatus) -> bool {
    let started =
        |id: &str| status.resources.iter().any(|resource| resource.id == id && resource.role == "Started" && !resource.failed);
    status.transition.state == TransitionState::Idle && MEMBERS.iter().all(|id| started(id))
}

/// How many instances of a resource are active in a role.
fn in_role(status: &ClusterStatus, resource: &str, role: &str) -> usize {
    let is_meant = |id: &str| id.split(':').next() == Some(resource);
    let instances = status.resources.iter().filter(|at| is_meant(&at.id) && at.node.is_some() && !at.failed);
    instances.filter(|at| at.role == role).count()
}

fn is_whole(status: &ClusterStatus) -> bool {
    let all = status.nodes.len();
    runs(status)
        && status.nodes.iter().all(|node| node.online && !node.unclean && !node.standby)
        && (in_role(status, "roles", "Promoted"), in_role(status, "roles", "Unpromoted")) == (1, all - 1)
        && in_role(status, "everywhere", "Started") == all
}

fn rounds() -> usize {
    std::env::var("PENGINE_ROUNDS").ok().and_then(|text| text.parse().ok()).unwrap_or(1)
}

/// The longest time, and the median.
fn summary(mut times: Vec<Duration>) -> (Duration, Duration) {
    times.sort();
    (times[times.len() - 1], times[times.len() / 2])
}

/// Does something to the machine with the service, waits until everything works again, and returns how long there was no page,
/// and how long agents took to move the service. The power must be cut this many times.
fn outage(site: &Site, what: &str, cuts: RangeInclusive<u32>, act: impl Fn(u32)) {
    let rounds = rounds();
    let (mut outages, mut agents) = (Vec::new(), Vec::new());
    for _ in 0..rounds {
        let (begin, logged, before) = (Instant::now(), site.logged(), site.cuts());
        act(site.active());
        std::thread::sleep(Duration::from_millis(500));
        crate::support::wait_for("power that is cut", || (site.cuts() >= before + cuts.start()).then_some(()));
        site.status_when(what, is_whole);
        assert!(site.is_complete(), "{what}");
        assert!(crate::support::wait_for("page", || site.page()).starts_with('n'));
        std::thread::sleep(Duration::from_millis(200));
        outages.push(site.visitor.outage(begin));
        agents.push(site.agents(&logged));
        assert_eq!(site.complaints(), [""; 0], "{what}");
        assert!(cuts.contains(&(site.cuts() - before)), "{what}: power was cut {} times", site.cuts() - before);
    }
    let ((worst, middle), (_, agents)) = (summary(outages), summary(agents));
    println!("{what} ({rounds}): {worst:.1?} without the page at worst, {middle:.1?} in the middle; agents took {agents:.1?}");
}

fn standby(site: &Site, id: u32, on: bool) {
    let change = Change::Node { node: name(id), change: NodeChange::Standby { on } };
    let reply = site.ask(&Request::Change { change, dry_run: false });
    assert!(matches!(reply, Reply::Changed { .. }), "{reply:?}");
}

/// A site with machines and the running service.
fn site(machines: u32) -> Site {
    needs::agents(&["heartbeat/Dummy", "heartbeat/Filesystem", "heartbeat/IPaddr2", "heartbeat/Stateful", "heartbeat/nginx"]);
    // The agent Filesystem calls `modprobe`.
    needs::programs(&["corosync", "curl", "modprobe", "nginx"]);
    if !cfg!(feature = "corosync") {
        needs::not_offered("a daemon with corosync: add --features pengined/corosync");
    }
    let site = Site::new(machines, &configuration());
    let status = site.status_when("web service", |status| is_whole(status) && status.nodes.len() == machines as usize);
    assert_eq!(status.nodes.iter().filter(|node| node.dc).count(), 1);
    site
}

/// Acknowledged changes are still there.
fn check_changes(site: &Site) {
    let acknowledged = site.acknowledged();
    let request = AgentRequest::GetAttribute { name: "mark".to_owned(), node: Some(name(1)), lifetime: Some(Lifetime::Forever) };
    let Reply::Agent(AgentAnswer::Values { values }) = site.ask(&Request::Agent(request)) else { panic!("no answer") };
    let present: u32 = values[0].value.parse().unwrap();
    assert!(acknowledged > 0 && present >= acknowledged, "change {acknowledged} was acknowledged, but {present} is the last one");
    println!("{acknowledged} changes of the configuration all the while, none of them lost");
}

fn tell_corosync(site: &Site) {
    let machines = site.machines().len();
    let [token, consensus] = ["token", "consensus"].map(|setting| site.corosync(setting));
    println!("{machines} machines: corosync notices a loss after {token:?} and needs {consensus:?} more to agree on who is left");
}

/// EXEC-18: a stop gets the parameters with which the service was started.
#[test]
fn changed_parameters_leave_nothing_behind() {
    let site = site(3);
    parameters::leave_nothing_behind(&site);
    assert_eq!(site.complaints(), [""; 0]);
}

/// EXEC-35: each node has the evidence on a failure, which is masked and has no old line.
#[test]
fn each_machine_can_tell_why_a_start_has_failed() {
    evidence::reaches_all_machines(&site(3));
}

#[test]
fn an_incident_is_reported_once_although_the_coordinator_is_lost() {
    incidents::are_reported_once(&site(3));
}

/// NODE-1: a node is fenced before its services start elsewhere, also if it can only send or only receive.
#[test]
fn a_machine_that_is_half_cut_off_is_fenced() {
    let site = site(3);
    half_cut_off(&site);
    check_changes(&site);
}

#[test]
#[ignore = "a measurement"]
fn interruptions_with_three_machines() {
    let site = site(3);
    tell_corosync(&site);
    in_order(&site);
    hanging(&site);
    half_cut_off(&site);
    outage(&site, "network cut", 1..=1, |id| site.wire(id, false));
    killed(&site);
    check_changes(&site);
}

/// Changes that people make.
fn in_order(site: &Site) {
    outage(site, "standby and back", 0..=0, |id| {
        standby(site, id, true);
        site.status_when("service elsewhere", |status| runs(status) && status.nodes.iter().any(|node| node.standby));
        assert_ne!(site.active(), id);
        standby(site, id, false);
    });
    outage(site, "one machine ends in order", 0..=0, |id| {
        site.end(id, "pengined");
        site.status_when("service elsewhere", runs);
        site.machines().get_mut(&id).unwrap().start_daemon();
    });
    outage(site, "rolling restart", 0..=0, |_| {
        for id in 1..=3 {
            site.end(id, "pengined");
            site.end(id, "corosync");
            site.machines().get_mut(&id).unwrap().start_corosync();
            site.machines().get_mut(&id).unwrap().start_daemon();
            site.status_when("machine that is back", is_whole);
        }
    });
    outage(site, "fenced by hand", 1..=1, |id| {
        let change = Change::Node { node: name(id), change: NodeChange::Fence };
        assert!(matches!(site.ask(&Request::Change { change, dry_run: false }), Reply::Changed { .. }));
    });
}

fn killed(site: &Site) {
    outage(site, "web server killed", 0..=0, |id| site.machines()[&id].signal("KILL", "nginx"));
    outage(site, "daemon killed", 1..=1, |id| site.machines()[&id].signal("KILL", "pengined"));
    outage(site, "corosync killed", 1..=1, |id| site.machines()[&id].signal("KILL", "corosync"));
    outage(site, "machine without power", 1..=1, |id| site.switch_off(id));
    outage(site, "coordinator killed in the middle of a transition", 1..=1, |id| {
        standby(site, id, true);
        signal_coordinator(site, "KILL");
        site.status_when("coordinator that is back", |status| status.nodes.iter().all(|node| node.online));
        standby(site, id, false);
    });
    outage(site, "machine without power, and fencing that fails twice", 1..=1, |id| {
        // A device is tried twice each time.
        site.break_power(2 * 2);
        site.switch_off(id);
    });
    assert!(site.is_power_reliable());
}

fn signal_coordinator(site: &Site, signal: &str) {
    let status = site.status_when("coordinator", |status| status.nodes.iter().any(|node| node.dc));
    let dc = &status.nodes.iter().find(|node| node.dc).unwrap().name;
    let machines = site.machines();
    machines.values().find(|machine| name(machine.id) == *dc).unwrap().signal(signal, "pengined");
}

/// The other nodes notice a daemon that hangs, even if corosync continues.
fn hanging(site: &Site) {
    outage(site, "coordinator that hangs", 1..=1, |_| signal_coordinator(site, "STOP"));
}

fn half_cut_off(site: &Site) {
    for (what, to_machine) in [("network cut towards the machine", true), ("network cut from the machine", false)] {
        outage(site, what, 1..=1, |id| site.deafen(id, to_machine));
    }
}

/// Corosync leaves one of the two out, but can't agree with the others as long as it is there.
#[test]
fn a_link_that_fails_in_one_direction_settles() {
    let site = site(3);
    site.machines().get_mut(&1).unwrap().mute(Some(2));
    // The node may leave before it is fenced or not. After its return it does.
    let has_left = |machine: &machine::Machine| {
        let log = machine.log();
        let is_back = log.matches("ready version").count() == 2;
        let leaves = log.rfind("it leaves, so that they can go on") > log.rfind("ready version");
        is_back && leaves && !["pengined", "corosync"].iter().any(|program| machine.runs(program))
    };
    let left = crate::support::wait_for("machine that leaves for good", || {
        std::thread::sleep(Duration::from_millis(200));
        site.machines().values().find(|machine| has_left(machine)).map(|machine| machine.id)
    });
    let is_settled = |status: &ClusterStatus| runs(status) && status.nodes.iter().filter(|node| node.online).count() == 2;
    site.status_when("service without it", is_settled);
    let elected = |site: &Site| site.machines().values().map(|at| at.log().matches("decides from now on").count()).sum::<usize>();
    let before = elected(&site);
    std::thread::sleep(Duration::from_secs(10));
    assert_eq!((elected(&site), site.cuts()), (before, 1));
    site.machines().get_mut(&1).unwrap().mute(None);
    site.machines().get_mut(&left).unwrap().start_corosync();
    site.machines().get_mut(&left).unwrap().start_daemon();
    site.status_when("machine that is back", is_whole);
    assert_eq!(site.complaints(), [""; 0]);
    check_changes(&site);
}

/// Requests are answered at once, even if the coordinator hangs.
#[test]
fn questions_are_answered_while_the_coordinator_hangs() {
    let site = site(3);
    let status = site.status_when("coordinator", |status| status.nodes.iter().any(|node| node.dc));
    let decides = status.nodes.iter().find(|node| node.dc).unwrap().name.clone();
    signal_coordinator(&site, "STOP");
    let other = site.machines().values().find(|machine| name(machine.id) != decides).unwrap().socket();
    let Some(Reply::Health(health)) = machine::ask(&other, &Request::Health) else { panic!("no answer") };
    // If the node had waited for the others to notice, one of them would have answered.
    assert!(health.local_copy.is_some_and(|reason| reason.contains(&decides)));
}

#[test]
#[ignore = "a measurement"]
fn interruptions_with_two_machines() {
    let site = site(2);
    tell_corosync(&site);
    for id in [1, 2] {
        outage(&site, "one of two machines without power", 1..=1, |_| site.switch_off(id));
    }
    outage(&site, "both machines without power", 0..=1, |_| {
        [1, 2].into_iter().for_each(|id| site.switch_off(id));
        [1, 2].into_iter().for_each(|id| site.switch_on(id));
    });
    check_changes(&site);
}
