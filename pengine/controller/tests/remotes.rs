//! Remote nodes, guests and bundles in the life of an embedder's cluster, with jobs that end in any order.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use pengine::Cib;
use pengine::cib::EditableCib;
use pengine::config::Config;
use pengine::crm_language::{LoadMode, LoadOptions, load};
use pengine::transition::Work;
use pengine_controller::simulated_agents::Agents;
use pengine_controller::{Change, Controller, Event, Job, Outcome, Time};

const NODES: [&str; 3] = ["a", "b", "c"];
const REMOTES: [&str; 2] = ["r1", "r2"];
const SINGLE: [&str; 4] = ["keep", "disk", "app", "inner"];
const CONFIG: &str = "
node 1: a
node 2: b
node 3: c
primitive power stonith:fence_any params pcmk_host_list=a,b,c,r1,r2
primitive r1 ocf:pacemaker:remote params reconnect_interval=20s op monitor interval=5s
primitive r2 ocf:pacemaker:remote params reconnect_interval=20s op monitor interval=5s
primitive vm ocf:heartbeat:Dummy meta remote-node=g1 op monitor interval=5s
primitive keep ocf:heartbeat:Dummy op monitor interval=5s
location keep-only keep rule -inf: #uname ne r1
primitive disk ocf:heartbeat:Dummy op monitor interval=5s
primitive app ocf:heartbeat:Dummy op monitor interval=5s
group stack disk app
location stack-home stack 100: r2
primitive inner ocf:heartbeat:Dummy op monitor interval=5s
location inner-only inner rule -inf: #uname ne g1
primitive db ocf:heartbeat:Dummy op monitor interval=5s role=Promoted op monitor interval=6s role=Unpromoted
bundle box podman image=db replicas=2 promoted-max=1 network control-port=3123 primitive db
location box-home box rule -inf: #kind eq remote
location vm-home vm rule -inf: #kind ne cluster
";

struct Life {
    cluster: Controller,
    agents: Agents,
    now: Time,
    random: fastrand::Rng,
    online: BTreeSet<&'static str>,
    open: Vec<Job>,
    /// The machines that have failed, and so may be fenced.
    faulty: BTreeSet<String>,
    /// Where each single service has last been started.
    started: BTreeMap<String, Job>,
    log: Vec<String>,
}

impl Life {
    fn new(seed: u64) -> Self {
        Self::with(CONFIG, seed)
    }

    fn with(configuration: &str, seed: u64) -> Self {
        let mut cib = EditableCib::empty("pacemaker-4.0");
        load(&mut cib, configuration, &LoadOptions::new(LoadMode::Add)).unwrap();
        let now = Time::from_secs(1_700_000_000);
        let mut life = Self {
            cluster: Controller::new(&Config::from_cib(&Cib::parse(cib.to_xml()).unwrap()).unwrap(), now).unwrap(),
            agents: Agents::default(),
            now,
            random: fastrand::Rng::with_seed(seed),
            online: NODES.into(),
            open: Vec::new(),
            faulty: BTreeSet::new(),
            started: BTreeMap::new(),
            log: vec![format!("seed {seed}")],
        };
        life.report_members();
        life.run(30);
        life
    }

    fn report_members(&mut self) {
        self.cluster.handle(self.now, Event::members(&self.online, self.online.len() > 1)).unwrap();
    }

    fn switch_off(&mut self, node: &str) {
        self.log.push(format!("{node} goes off"));
        if REMOTES.contains(&node) {
            self.agents.switch_remote_off(node);
        } else if self.online.remove(node) {
            self.agents.switch_off(node);
            self.report_members();
        }
    }

    /// Lets some seconds pass.
    fn run(&mut self, seconds: u32) {
        for _ in 0..seconds * 4 {
            self.now += Duration::from_millis(250);
            self.cluster.handle(self.now, Event::Tick).unwrap();
            for _ in 0..self.random.usize(..30) {
                self.open.extend(std::iter::from_fn(|| self.cluster.poll_job()));
                while let Some(notice) = self.cluster.poll_notice() {
                    if let pengine_controller::Notice::JobClosed { job, .. } = notice {
                        self.open.retain(|open| open.id() != job.id());
                    }
                }
                if !self.open.is_empty() {
                    let job = self.open.swap_remove(self.random.usize(..self.open.len()));
                    self.finish(&job);
                }
            }
        }
    }

    /// Finishes all jobs up to the start of a resource, which stays open.
    fn run_until_start_of(&mut self, wanted: &str) {
        for _ in 0..1000 {
            self.open.extend(std::iter::from_fn(|| self.cluster.poll_job()));
            if self.open.iter().any(|job| matches!(job.work(), Work::Start { resource, .. } if resource == wanted)) {
                return;
            }
            std::mem::take(&mut self.open).iter().for_each(|job| self.finish(job));
            self.now += Duration::from_millis(250);
            self.cluster.handle(self.now, Event::Tick).unwrap();
        }
        panic!("{wanted} is not started: {:#?}", self.log);
    }

    fn finish(&mut self, job: &Job) {
        let outcome = self.agents.act(job);
        if !matches!(job.work(), Work::Monitor { .. }) {
            self.log.push(format!("{job}: {outcome:?}"));
        }
        if let Work::Start { resource, node, .. } = job.work()
            && SINGLE.contains(&resource.as_str())
            && outcome == Outcome::Done
            && let Some(earlier) = self.started.insert(resource.clone(), job.clone())
        {
            assert!(earlier.work().node() == node || !self.agents.is_active(&earlier), "active twice: {:#?}", self.log);
        }
        for update in self.agents.update_attributes(job) {
            // The node may have gone meanwhile.
            let _ = self.cluster.handle(self.now, update);
        }
        if let Work::Fence { node, .. } = job.work() {
            assert!(self.faulty.contains(node), "the healthy {node} is fenced: {:#?}", self.log);
            self.switch_off(node);
        }
        // The job is closed if its node has gone meanwhile.
        let _ = self.cluster.finish(self.now, job.id(), outcome);
    }

    fn happen(&mut self) {
        let (node, remote) = (NODES[self.random.usize(..3)], REMOTES[self.random.usize(..2)]);
        let change = match self.random.u8(..6) {
            0 | 1 if self.online.len() == 3 => {
                self.faulty.insert(node.to_owned());
                return self.switch_off(node);
            }
            0 | 1 => {
                self.online = NODES.into();
                return self.report_members();
            }
            2 => {
                self.faulty.insert("r2".to_owned());
                return self.switch_off("r2");
            }
            3 => {
                self.agents.switch_remote_on("r2");
                return;
            }
            4 => Change::move_to(remote, node),
            _ => Change::clear_moves(remote),
        };
        self.log.push(format!("{change:?}"));
        // It is refused if the connection is there already, or if the node is off.
        let _ = self.cluster.apply(self.now, change);
    }

    fn heal(&mut self) {
        self.run(20);
        self.online = NODES.into();
        self.report_members();
        for _ in 0..2 {
            self.agents.switch_remote_on("r2");
            for resource in ["r1", "r2", "vm", "box", "stack", "inner"] {
                self.cluster.apply(self.now, Change::cleanup(resource)).unwrap();
            }
            self.run(30);
        }
    }

    fn expect_all_in_place(&self) {
        for (service, node) in [("keep", "r1"), ("disk", "r2"), ("app", "r2"), ("inner", "g1")] {
            let start = &self.started[service];
            assert!(start.work().node() == node && self.agents.is_active(start), "{service} is not on {node}: {:#?}", self.log);
        }
        assert_eq!(self.cluster.status().problems.len(), 0, "{:#?}", (self.cluster.status().problems, &self.log));
    }
}

#[test]
fn remote_nodes_get_jobs_and_have_no_vote() {
    let mut life = Life::new(0);
    life.expect_all_in_place();
    assert!(life.log.iter().any(|line| line.starts_with("promote db") && line.contains(" on box-")), "{:#?}", life.log);
    assert!(life.cluster.handle(life.now, Event::members(["a", "r1"], true)).is_err());
}

#[test]
fn a_saved_controller_keeps_its_connections() {
    let mut life = Life::new(0);
    life.cluster = Controller::restore(&life.cluster.save(), life.now).unwrap();
    life.log.clear();
    life.run(20);
    assert_eq!(life.log, [""; 0]);
    life.expect_all_in_place();
}

#[test]
fn random_faults_never_disturb_a_healthy_remote_node() {
    let lives = pengine_testing::sample::count("PENGINE_LIVES", 10);
    for seed in 0..lives {
        let mut life = Life::new(seed);
        for _ in 0..12 {
            life.happen();
            let pause = life.random.choice([0, 1, 1, 3, 10]).unwrap();
            life.run(pause);
        }
        life.heal();
        life.expect_all_in_place();
        assert_eq!(life.log.iter().filter(|line| line.starts_with("start keep")).count(), 1, "{:#?}", life.log);
    }
}

#[test]
fn a_fenced_remote_node_that_stays_off_is_named_once() {
    let mut life = Life::new(0);
    life.faulty.insert("r2".to_owned());
    life.switch_off("r2");
    life.run(40);
    let problems: Vec<String> = life.cluster.status().problems.iter().map(ToString::to_string).collect();
    assert_eq!(problems.iter().filter(|text| text.starts_with("the remote node r2 was fenced")).count(), 1, "{problems:#?}");
    assert!(problems.iter().all(|text| !text.contains("(start)")), "{problems:#?}");
    assert!(!life.cluster.explain("disk").unwrap().to_text().contains("pengine:"));
}

#[test]
fn a_refresh_of_guests_and_bundles_is_foreseen_to_restart_nothing() {
    let life = Life::new(0);
    for resource in ["vm", "g1", "box", "r1"] {
        assert_eq!(life.cluster.preview(&Change::refresh(resource)).unwrap().work, [], "{resource}");
    }
}

#[test]
fn what_runs_in_a_guest_of_a_lost_host_is_unknown_and_not_failed() {
    let mut life = Life::new(0);
    let host = life.cluster.status().running_on("vm")[0].to_owned();
    life.cluster.handle(life.now, Event::members(NODES.into_iter().filter(|node| *node != host).take(1), false)).unwrap();
    let problems: Vec<String> = life.cluster.status().problems.iter().map(ToString::to_string).collect();
    assert!(problems.iter().any(|text| text.starts_with("the state of inner on g1 is unknown")), "{problems:#?}");
    assert!(problems.iter().all(|text| !text.contains("failed") && !text.contains("disconnected")), "{problems:#?}");
    let inner = life.cluster.status().resources.into_iter().find(|resource| resource.name == "inner").unwrap();
    assert!(inner.instances[0].unknown, "{inner:?}");
}

#[test]
fn an_unmanaged_resource_ends_with_its_guest() {
    let mut life = Life::new(0);
    life.cluster.apply(life.now, Change::manage("inner", false)).unwrap();
    life.run(5);
    life.cluster.apply(life.now, Change::stop("vm")).unwrap();
    life.run(20);
    let status = life.cluster.status();
    assert_eq!((status.running_on("vm"), status.running_on("inner")), (vec![], vec![]), "{:#?}", life.log);
}

#[test]
fn a_remote_node_that_is_off_is_not_blamed_for_another_connection() {
    let mut life = Life::new(0);
    for remote in REMOTES {
        life.faulty.insert(remote.to_owned());
        life.switch_off(remote);
    }
    life.run(40);
    let text = life.cluster.explain("r1").unwrap().to_text();
    assert!(!text.contains("of r2") && !text.contains("not started on r2"), "{text}");
}

#[test]
fn a_guest_without_a_fence_device_is_not_foreseen_to_be_fenced() {
    let error = Life::new(0).cluster.preview(&Change::fence("box-0")).unwrap_err();
    assert!(error.to_string().contains("has no fence device"), "{error}");
}

#[test]
fn only_a_whole_bundle_goes_into_maintenance() {
    let life = Life::new(0);
    let error = life.cluster.preview(&Change::maintenance("box-0", true)).unwrap_err();
    assert!(error.to_string().contains("put the bundle into maintenance instead"), "{error}");
    assert!(life.cluster.preview(&Change::maintenance("g1", true)).is_ok());
}

#[test]
fn a_bundle_node_that_is_configured_to_be_in_maintenance_is_a_problem() {
    let problems = |life: &Life| life.cluster.status().problems.iter().map(ToString::to_string).collect::<Vec<_>>();
    let life = Life::with(&format!("{CONFIG}node box-1:remote attributes maintenance=true"), 0);
    assert!(
        problems(&life).iter().any(|text| text.starts_with("the bundle node box-1 is in maintenance")),
        "{:#?}",
        problems(&life)
    );
}

#[test]
fn the_maintenance_of_a_bundle_is_not_ended_on_its_nodes() {
    let mut life = Life::new(0);
    life.cluster.apply(life.now, Change::manage("box", false)).unwrap();
    life.run(5);
    let text = life.cluster.explain("db").unwrap().to_text();
    assert!(text.contains("letting the cluster manage box") && !text.contains("out of maintenance"), "{text}");
}

#[test]
fn a_bundle_node_in_maintenance_does_not_keep_the_other_replicas_down() {
    let mut life = Life::with(&format!("{CONFIG}node box-1:remote attributes maintenance=true"), 0);
    for change in [Change::stop("box"), Change::start("box")] {
        life.cluster.apply(life.now, change).unwrap();
        life.run(20);
    }
    assert!(life.cluster.status().running_on("db").contains(&"box-0"), "{:#?}", life.log);
}

#[test]
fn no_start_is_promised_for_the_connection_to_a_node_in_maintenance() {
    let mut life = Life::new(0);
    life.cluster.apply(life.now, Change::maintenance("r2", true)).unwrap();
    life.run(5);
    life.switch_off("r2");
    life.run(20);
    let text = life.cluster.explain("r2").unwrap().to_text();
    assert!(text.contains("once you end the maintenance of r2"), "{text}");
    let text = life.cluster.explain("disk").unwrap().to_text();
    assert!(text.contains("or else the node is fenced: taking r2 out of maintenance"), "{text}");
}

#[test]
fn nothing_is_promised_for_a_remote_node_while_the_cluster_tries_to_connect() {
    let mut life = Life::new(0);
    life.faulty.insert("r2".to_owned());
    life.switch_off("r2");
    life.run(40);
    let advice = life.cluster.explain("r2").unwrap().to_text();
    assert!(!advice.contains("longer timeout"), "{advice}");
    life.cluster.apply(life.now, Change::cleanup("r2")).unwrap();
    life.run_until_start_of("r2");
    let text = life.cluster.explain("r2").unwrap().to_text();
    assert!(text.contains("and will start if the cluster can connect to r2."), "{text}");
    let text = life.cluster.explain("disk").unwrap().to_text();
    assert!(text.contains("If it succeeds, disk may move there."), "{text}");
}
