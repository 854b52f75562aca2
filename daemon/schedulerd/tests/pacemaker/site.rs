//! All machines, the network between them, a power switch for fence agents, and a client that fetches the page all the time.

use std::collections::BTreeMap;
use std::fs;
use std::sync::{Arc, Mutex, MutexGuard};
use std::thread::{self, JoinHandle, sleep};
use std::time::{Duration, Instant};

use pengine_testing::namespace::Namespace;
use pengine_testing::visitor::Visitor;
use tempfile::TempDir;

use super::machine::{Machine, Scheduler, name, run};
use super::status::Status;
use super::wait_for;

/// How long a fenced machine stays off. If it returns before corosync has noticed its loss, it hears of its own fencing, and its
/// Pacemaker ends for good.
const OFF: Duration = Duration::from_secs(8);

/// How long to wait before asking for the state again.
const POLL_INTERVAL: Duration = Duration::from_millis(200);

/// What all threads share.
struct Shared {
    machines: Mutex<BTreeMap<u32, Machine>>,
    hub: Namespace,
    folder: TempDir,
    /// How often a fence agent has cut power.
    cuts: Mutex<u32>,
    is_over: Mutex<bool>,
}

/// A site with a cluster.
pub struct Site {
    shared: Arc<Shared>,
    power: Option<JoinHandle<()>>,
    pub visitor: Visitor,
}

impl Site {
    /// Starts machines with this configuration.
    pub fn new(machines: u32, scheduler: Scheduler, configuration: &str) -> Self {
        let hub = Namespace::with_bridge();
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join("power")).unwrap();
        fs::write(folder.path().join("lock"), "").unwrap();
        let configuration = configuration.replace("LOCK", &folder.path().join("lock").display().to_string());
        fs::write(folder.path().join("cib.xml"), configuration).unwrap();
        let machine = |id| (id, Machine::new(folder.path(), id, machines, scheduler));
        let mut all: BTreeMap<u32, Machine> = (1..=machines).map(machine).collect();
        all.values_mut().for_each(|machine| machine.switch_on(&hub));
        // A busy machine must not look like a missing service.
        let visitor = Visitor::start(&hub, Duration::from_secs(10), Duration::from_secs(60));
        let shared = Arc::new(Shared { machines: Mutex::new(all), hub, folder, cuts: Mutex::new(0), is_over: Mutex::new(false) });
        let power = thread::spawn({
            let shared = Arc::clone(&shared);
            move || shared.cut_power()
        });
        Self { shared, power: Some(power), visitor }
    }

    /// The machines.
    pub fn machines(&self) -> MutexGuard<'_, BTreeMap<u32, Machine>> {
        self.shared.machines.lock().unwrap()
    }

    pub fn switch_off(&self, name: &str) {
        self.machines().get_mut(&id(name)).unwrap().switch_off();
    }

    /// Runs a command on a machine that is on. Returns its output, or its errors if it failed.
    pub fn try_on(&self, machine: &str, command: &str) -> Result<String, String> {
        // The power can be cut during the command.
        let entrance = self.machines()[&id(machine)].entrance().ok_or("the machine is off")?;
        run(&entrance, command)
    }

    /// Runs a command that must succeed on a machine.
    pub fn on(&self, machine: &str, command: &str) -> String {
        self.try_on(machine, command).unwrap_or_else(|errors| panic!("{machine}: {command}: {errors}"))
    }

    /// Runs a command that must succeed on the machine that decides for the cluster.
    pub fn run(&self, command: &str) -> String {
        let status = self.status_when("machine that decides", |status| status.deciding().is_some());
        self.on(status.deciding().unwrap(), command)
    }

    /// Waits for a state of the cluster, from any machine.
    pub fn status_when(&self, what: &str, condition: impl Fn(&Status) -> bool) -> Status {
        let command = "crm_mon --one-shot --output-as=xml --include=none,nodes,resources";
        wait_for(what, || {
            sleep(POLL_INTERVAL);
            let entrances: Vec<_> = self.machines().values().filter_map(Machine::entrance).collect();
            let mut answers = entrances.iter().filter_map(|entrance| Status::parse(&run(entrance, command).ok()?));
            answers.find(|status| condition(status))
        })
    }

    /// Waits for a state of the cluster in which there is nothing left to do.
    pub fn settled(&self, what: &str, condition: impl Fn(&Status) -> bool) -> Status {
        self.status_when(what, |status| condition(status) && self.is_idle(status))
    }

    fn is_idle(&self, status: &Status) -> bool {
        let Some(deciding) = status.deciding() else { return false };
        self.try_on(deciding, &format!("crmadmin --status {deciding}")).is_ok_and(|answer| answer.contains("S_IDLE"))
    }

    /// The process of the scheduler on a machine.
    pub fn scheduler(&self, node: &str) -> Option<String> {
        let process = self.try_on(node, "pgrep --parent $(pgrep -x pacemakerd) --full schedulerd").ok()?;
        Some(process.trim().to_owned())
    }

    /// Kills the scheduler on the machine that decides for the cluster, and waits for the next one.
    pub fn kill_scheduler(&self) {
        let status = self.status_when("machine that decides", |status| status.deciding().is_some());
        let node = status.deciding().unwrap();
        let killed = wait_for("scheduler", || self.scheduler(node));
        self.on(node, &format!("kill -KILL {killed}"));
        wait_for("new scheduler", || self.scheduler(node).filter(|new| *new != killed));
    }

    /// Ends Pacemaker on a machine in order, and starts it again.
    pub fn restart_pacemaker(&self, node: &str) {
        self.on(node, "pkill -TERM -x pacemakerd; while pgrep -x pacemakerd; do sleep 0.1; done");
        self.machines().get_mut(&id(node)).unwrap().start_pacemaker();
    }

    /// The lines of all logs that contain a text.
    pub fn lines_with(&self, text: &str) -> Vec<String> {
        let logs: Vec<String> = self.machines().values().map(Machine::log).collect();
        logs.iter().flat_map(|log| log.lines()).filter(|line| line.contains(text)).map(str::to_owned).collect()
    }

    /// The lines of all logs that tell of a decision.
    pub fn decisions(&self) -> Vec<String> {
        let mut lines = self.lines_with("Calculated transition");
        // Pacemaker's own scheduler writes some lines twice.
        lines.dedup();
        lines
    }

    /// Checks that this project's program has made all decisions but these.
    pub fn check_decisions(&self, others: &[String]) {
        let decisions: Vec<String> = self.decisions().into_iter().filter(|line| !others.contains(line)).collect();
        println!("{} decisions", decisions.len());
        assert!(!decisions.is_empty());
        assert_eq!(decisions.iter().find(|line| !line.contains("(pengine)")), None);
        assert_eq!(self.lines_with("Pacemaker's own scheduler decides"), [""; 0]);
    }

    /// How often a fence agent has cut power.
    pub fn cuts(&self) -> u32 {
        *self.shared.cuts.lock().unwrap()
    }

    /// The page, as the client gets it.
    pub fn page(&self) -> Option<String> {
        self.shared.hub.run("curl --silent --fail --max-time 1 http://192.168.1.8/")
    }

    /// Where the service started although it was active elsewhere.
    pub fn doubles(&self) -> Option<String> {
        fs::read_to_string(self.shared.folder.path().join("lock.taken")).ok()
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        *self.shared.is_over.lock().unwrap() = true;
        if thread::panicking() {
            for machine in self.machines().values() {
                eprintln!("== {}\n{}", name(machine.id), machine.end_of_logs());
            }
        }
        self.machines().values_mut().for_each(Machine::switch_off);
        let _ = self.power.take().unwrap().join();
    }
}

/// The number of a machine.
fn id(name: &str) -> u32 {
    name.trim_start_matches('n').parse().unwrap()
}

impl Shared {
    /// Cuts power for the fence agents.
    fn cut_power(&self) {
        let folder = self.folder.path().join("power");
        let mut on_again: Vec<(Instant, u32)> = Vec::new();
        while !*self.is_over.lock().unwrap() {
            let entries = fs::read_dir(&folder).unwrap().filter_map(Result::ok).map(|entry| entry.path());
            for wish in entries.filter(|path| path.extension().is_some_and(|end| end == "wish")) {
                let id = id(wish.file_name().unwrap().to_str().unwrap().split('.').next().unwrap());
                self.machines.lock().unwrap().get_mut(&id).unwrap().switch_off();
                *self.cuts.lock().unwrap() += 1;
                on_again.push((Instant::now() + OFF, id));
                fs::remove_file(&wish).unwrap();
            }
            let now = Instant::now();
            for (_, id) in on_again.extract_if(.., |(at, _)| *at <= now) {
                let mut machines = self.machines.lock().unwrap();
                let machine = machines.get_mut(&id).unwrap();
                if !machine.is_on() {
                    machine.switch_on(&self.hub);
                }
            }
            sleep(Duration::from_millis(50));
        }
    }
}
