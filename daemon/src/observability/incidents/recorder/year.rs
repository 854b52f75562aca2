//! A year of three nodes, with their real files and simulated time.
#![allow(clippy::unwrap_used)]

use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use pengine::Cib;
use pengine::agent::SecretNames;
use pengine::cib::{EditableCib, TimeZone};
use pengine::history::{Ending, LogEntry, LogEvent, LoggedFencing, LoggedOperation, Passage};
use pengine_control::{NodeInputs, OutageState, RecordEntry, Recorded, Version};
use pengine_controller::configuration_log;
use tempfile::TempDir;

use super::{ChangeFinder, Present, Recorder};
use crate::disk::shared_inputs::{Selection, page};
use crate::disk::{Archive, RecordStore, Store, append_to_action_log, saved_configurations};
use crate::membership::InputSource;
use crate::membership::record_sync::{Letter, Outbox};

const NAMES: [&str; 3] = ["n1", "n2", "n3"];
const START: i64 = 1_700_000_000;
const WEEK_MINUTES: u32 = 7 * 24 * 60;
/// How many generations a node keeps. It saves a few more of each week's scores; the others would only be removed again.
const GENERATIONS: u32 = 4;

struct Node {
    state: TempDir,
    store: Store,
    archive: Archive,
    record: Arc<RecordStore>,
    recorder: Recorder,
    outbox: Outbox,
}

impl Node {
    fn blank(name: &str) -> Self {
        // A year has thousands of syncs, which take a minute on a busy disk.
        let state = tempfile::tempdir_in("/dev/shm").or_else(|_| tempfile::tempdir()).unwrap();
        let (store, _) = Store::open(state.path(), GENERATIONS as usize).unwrap();
        let (archive, record) = (Archive::open(state.path(), 1).unwrap(), Arc::new(RecordStore::in_state(state.path())));
        let changes = ChangeFinder::new(name.to_owned(), store.folder().to_owned(), 50);
        let recorder = Recorder::new(Arc::clone(&record), changes, archive.folder().to_owned());
        let recorder = recorder.with_incidents(name.to_owned(), archive.folder().to_owned(), None);
        Self { state, store, archive, record, recorder, outbox: Outbox::default() }
    }

    /// What a daemon finds at its start.
    fn saved_record(&self) -> Vec<RecordEntry> {
        RecordStore::in_state(self.state.path()).read(|contents| contents.entries().cloned().collect()).unwrap()
    }
}

struct Cluster {
    nodes: Vec<Node>,
    coordinator: usize,
    now: i64,
    epoch: u32,
    score: u32,
    /// How many changes people have made. Each adds a password.
    changes: u32,
    web_on: usize,
    /// The node that logs nothing, because it is off.
    away: Option<usize>,
}

impl Cluster {
    fn start() -> Self {
        let nodes = NAMES.map(Node::blank).into();
        let mut cluster = Self { nodes, coordinator: 0, now: START, epoch: 0, score: 0, changes: 0, web_on: 0, away: None };
        cluster.save("pengine");
        cluster.log(0, operation("start", Ending::Done, 0));
        cluster.wait(100);
        cluster
    }

    fn version(&self) -> Version {
        Version { epoch: self.epoch, ..Version::default() }
    }

    fn xml(&self, program: &str) -> String {
        let Self { epoch, score, .. } = self;
        let (mut nodes, mut states, mut passwords) = (String::new(), String::new(), String::new());
        for (id, name) in NAMES.iter().enumerate() {
            nodes += &format!(
                r#"<node id="{id}" uname="{name}"><instance_attributes id="{name}-set">
                   <nvpair id="{name}-score" name="master-db" value="{score}"/></instance_attributes></node>"#
            );
            let history = r#"<lrm><lrm_resources><lrm_resource id="web" class="ocf" provider="test" type="Web">
                <lrm_rsc_op id="web_last_0" operation="start" call-id="1" rc-code="0" op-status="0" interval="0"
                            transition-key="1:1:0:00000000-0000-0000-0000-000000000000"/></lrm_resource></lrm_resources></lrm>"#;
            states += &format!(
                r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member">{}</node_state>"#,
                if id == self.web_on { history } else { "" }
            );
        }
        for change in 0..self.changes {
            passwords += &format!(r#"<nvpair id="word{change}" name="word{change}" value="hunter2"/>"#);
        }
        format!(
            r#"<cib validate-with="pacemaker-4.0" epoch="{epoch}" have-quorum="1" cib-last-written="{}" update-user="root"
                    update-client="{program}" update-origin="n2"><configuration><crm_config/><nodes>{nodes}</nodes><resources>
               <primitive id="web" class="ocf" provider="test" type="Web"><instance_attributes id="words">{passwords}
               </instance_attributes></primitive></resources><constraints/></configuration><status>{states}</status></cib>"#,
            TimeZone::default().date_text(self.now)
        )
    }

    fn save(&mut self, program: &str) {
        self.epoch += 1;
        let (xml, version) = (self.xml(program), self.version());
        for node in &mut self.nodes {
            node.store.save(&xml).unwrap();
            node.outbox.add(node.recorder.record_changes(version, self.now).unwrap());
        }
    }

    fn write_scores(&mut self, minutes: u32) {
        for left in (0..minutes).rev() {
            (self.now, self.score) = (self.now + 60, self.score + 1);
            if left <= GENERATIONS { self.save("crm_master") } else { self.epoch += 1 }
        }
    }

    fn log(&self, node: usize, event: LogEvent) {
        let entry = LogEntry { time: self.now, node: NAMES[node].to_owned(), event };
        for (_, node) in self.nodes.iter().enumerate().filter(|&(at, _)| Some(at) != self.away) {
            append_to_action_log(node.archive.folder(), std::slice::from_ref(&entry)).unwrap();
        }
    }

    /// Lets time pass. Then the coordinator reviews its log, and the nodes send what they have.
    fn wait(&mut self, seconds: i64) {
        self.now += seconds;
        let (now, members, cib) = (self.now, NAMES.map(str::to_owned), Cib::parse(self.xml("pengine")).unwrap());
        let present = Present { now, cib, members: members.to_vec(), has_open_operations: false };
        let coordinator = &mut self.nodes[self.coordinator];
        coordinator.outbox.add(coordinator.recorder.record_incidents(now, &members, || Some(present)).unwrap());
        for sender in 0..NAMES.len() {
            while let Some(letter) = self.nodes[sender].outbox.next_letter() {
                self.send(sender, &letter);
            }
        }
    }

    fn send(&mut self, sender: usize, letter: &Letter) {
        let letter = serde_json::from_slice(&serde_json::to_vec(letter).unwrap()).unwrap();
        for (_, node) in self.nodes.iter_mut().enumerate().filter(|&(at, _)| at != sender) {
            node.outbox.receive(&letter, &node.record, self.now).unwrap();
        }
    }

    /// The node of web is lost and fenced, and web is back after 12 seconds. Another node coordinates by then.
    fn fail_over(&mut self) {
        let lost = self.web_on;
        self.log(lost, passage(Passage::Lost));
        self.wait(5);
        self.coordinator = (self.coordinator + 1) % NAMES.len();
        let fencing =
            LoggedFencing { id: self.now.to_string(), action: "reboot".to_owned(), result: Ending::Done, ..Default::default() };
        self.log(lost, LogEvent::Fencing(fencing));
        self.wait(5);
        self.web_on = (lost + 1) % NAMES.len();
        self.log(self.web_on, operation("start", Ending::Done, 2000));
        self.wait(20);
        self.log(lost, passage(Passage::Joined));
        self.wait(100);
    }

    fn replace(&mut self, at: usize) {
        self.nodes[at] = Node::blank(NAMES[at]);
        let xml = self.xml("crm_master");
        self.nodes[at].store.save(&xml).unwrap();
        for sender in 0..NAMES.len() {
            self.send(sender, &Letter::summary(&self.nodes[sender].record).unwrap());
        }
        self.wait(1);
    }

    /// The state and the length of each outage.
    fn outages(&self) -> Vec<(OutageState, Option<u64>)> {
        let of_outage = |entry: RecordEntry| match entry.what {
            Recorded::Outage(outage) => Some((outage.state, outage.length_ms)),
            _ => None,
        };
        self.nodes[2].saved_record().into_iter().filter_map(of_outage).collect()
    }
}

fn operation(name: &str, result: Ending, took_ms: u64) -> LogEvent {
    let (resource, operation) = ("web".to_owned(), name.to_owned());
    LogEvent::Operation(LoggedOperation { resource, operation, result, took_ms: Some(took_ms), ..LoggedOperation::default() })
}

fn probe(exit_status: i64) -> LogEvent {
    let (resource, operation, exit_status) = ("web".to_owned(), "monitor".to_owned(), Some(exit_status));
    LogEvent::Operation(LoggedOperation { resource, operation, result: Ending::Done, exit_status, ..LoggedOperation::default() })
}

fn passage(change: Passage) -> LogEvent {
    LogEvent::Membership { change, coordinator: "n2".to_owned() }
}

/// NODE-100: the record outlasts both the scores of agents and the nodes that have written it.
#[test]
fn after_a_year_with_a_replaced_node_each_node_has_all_incidents_and_changes() {
    let mut cluster = Cluster::start();
    for week in 0..53 {
        cluster.write_scores(WEEK_MINUTES);
        if week == 30 {
            cluster.replace(0);
        }
        if week < 50 {
            cluster.changes += 1;
            cluster.save("pengine");
            cluster.fail_over();
        }
    }
    assert!(cluster.now - START > 365 * 86_400);
    let record = cluster.nodes[0].saved_record();
    let count = |is_meant: fn(&Recorded) -> bool| record.iter().filter(|entry| is_meant(&entry.what)).count();
    assert_eq!(count(|what| matches!(what, Recorded::NodeLost { .. })), 50);
    assert_eq!(count(|what| matches!(what, Recorded::Fencing { succeeded: true, .. })), 50);
    assert_eq!(count(|what| matches!(what, Recorded::Change { .. })), 50);
    assert_eq!(cluster.outages(), [(OutageState::Over, Some(12_000)); 50]);
    // The blank node coordinates before it has heard of the others, so it notes a beginning of its own. The first one counts.
    assert_eq!(record[0], RecordEntry { time: START, what: Recorded::Beginning });
    assert_eq!(count(|what| *what != Recorded::Beginning), 200);
    for (node, undoable) in cluster.nodes.iter().zip([20, 50, 50]) {
        assert_eq!(node.saved_record(), record);
        let file = std::fs::read_to_string(node.state.path().join("record/record.jsonl")).unwrap();
        assert!(file.len() < 100_000 && file.contains("changed primitive web (word7)") && !file.contains("hunter2"), "{file}");

        let saved = saved_configurations(node.store.folder(), cluster.version());
        let log = configuration_log::entries(&saved, |_| SecretNames::default()).unwrap();
        let of_people = Vec::from_iter(log.iter().filter(|change| change.is_of_person()));
        assert_eq!(of_people.len(), undoable);
        let present = EditableCib::parse(&saved.last().unwrap().xml).unwrap();
        let last = of_people.last().unwrap();
        assert!(last.check_undo(&log, &present).is_ok() && !last.undone(&present).to_xml().contains("word49"));
    }
}

#[test]
fn a_node_that_comes_back_with_its_services_running_is_no_incident() {
    let mut cluster = Cluster::start();
    cluster.log(0, passage(Passage::Lost));
    cluster.wait(2);
    assert_eq!(cluster.outages(), [(OutageState::Open, None)]);
    cluster.log(0, passage(Passage::Joined));
    cluster.log(0, probe(0));
    cluster.wait(100);
    assert_eq!(cluster.outages(), [(OutageState::Withdrawn, None)]);
    assert!(cluster.nodes[2].saved_record().iter().all(|entry| !matches!(entry.what, Recorded::NodeLost { .. })));
}

#[test]
fn a_restart_of_a_daemon_does_not_lengthen_the_next_outage() {
    let mut cluster = Cluster::start();
    cluster.log(0, passage(Passage::Lost));
    cluster.now += 2;
    cluster.log(0, passage(Passage::Joined));
    cluster.wait(20);
    assert_eq!(cluster.outages(), []);
    cluster.fail_over();
    assert_eq!(cluster.outages(), [(OutageState::Over, Some(12_000))]);
}

#[test]
fn an_outage_goes_on_through_checkpoints_and_coordinators() {
    let mut cluster = Cluster::start();
    cluster.log(0, operation("monitor", Ending::Failed, 0));
    cluster.web_on = usize::MAX;
    cluster.wait(1000);
    assert_eq!(cluster.outages(), [(OutageState::Open, None)]);
    cluster.replace(1);
    (cluster.coordinator, cluster.web_on) = (1, 1);
    cluster.log(1, operation("start", Ending::Done, 0));
    cluster.wait(100);
    assert_eq!(cluster.outages(), [(OutageState::Over, Some(1_001_000))]);
}

#[test]
fn after_a_power_loss_of_all_nodes_the_beginning_of_the_outage_is_unknown() {
    let mut cluster = Cluster::start();
    cluster.now += 5000;
    cluster.log(0, probe(7));
    cluster.log(0, operation("start", Ending::Done, 1000));
    cluster.wait(100);
    let last = cluster.nodes[1].saved_record().pop().unwrap();
    assert!(matches!(&last.what, Recorded::Outage(outage) if outage.began_earlier && outage.length_ms == Some(1000)), "{last:?}");
}

/// The other one of two nodes. It has the folder of its inputs as long as it answers.
#[derive(Debug)]
struct Peer(Mutex<Option<PathBuf>>);

impl InputSource for Peer {
    fn inputs(&self, since: Option<i64>, until: Option<i64>) -> Vec<NodeInputs> {
        let Some(folder) = self.0.lock().unwrap().clone() else { return Vec::new() };
        let mut inputs = NodeInputs::default();
        inputs.files = page(&folder, Selection { since, until, below: None }).unwrap().files;
        vec![inputs]
    }
}

/// NODE-100: the only witness of a failover leaves before the record has closed that part of the log.
#[test]
fn a_node_that_has_missed_a_failover_invents_no_outage_when_it_is_left_alone() {
    let mut cluster = Cluster::start();
    let peer = Arc::new(Peer(Mutex::new(Some(cluster.nodes[1].archive.folder().to_owned()))));
    let mut first = cluster.nodes.remove(0);
    first.recorder = first.recorder.with_incidents("n1".to_owned(), first.archive.folder().to_owned(), Some(peer.clone()));
    cluster.nodes.insert(0, first);
    (cluster.away, cluster.coordinator, cluster.web_on) = (Some(0), 1, 1);
    cluster.log(0, passage(Passage::Lost));
    cluster.now += 5;
    cluster.log(1, operation("start", Ending::Done, 2000));
    cluster.wait(10);
    cluster.away = None;
    cluster.log(0, passage(Passage::Joined));
    cluster.log(0, probe(7));
    cluster.nodes[0].recorder.catch_up(cluster.now, &["n1".to_owned(), "n2".to_owned()]).unwrap();
    *peer.0.lock().unwrap() = None;
    cluster.coordinator = 0;
    cluster.wait(10);
    assert_eq!(cluster.outages(), [(OutageState::Over, Some(7000))]);
}
