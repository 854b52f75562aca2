//! Systemd units. The test has its own bus, and plays systemd on it.

use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use pengine_controller::core::CallEnd;
use pengine_testing::needs;
use tempfile::TempDir;
use zbus::object_server::SignalEmitter;
use zbus::{Connection, ObjectPath, OwnedObjectPath, fdo, interface};

use super::bench::{Bench, Resource};

/// A message bus, and the unit files for the systemd on it.
struct Bus {
    daemon: Child,
    address: String,
    units: TempDir,
    additions: Additions,
}

/// The drop-in files that systemd has read, by unit, and how often it was told to read them.
type Additions = Arc<Mutex<(BTreeMap<String, String>, u32)>>;

impl Bus {
    fn new() -> Self {
        let arguments = ["--session", "--nofork", "--nopidfile", "--print-address"];
        let mut daemon =
            Command::new("dbus-daemon").args(arguments).stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
        let mut address = String::new();
        BufReader::new(daemon.stdout.take().unwrap()).read_line(&mut address).unwrap();
        let (units, additions) = (tempfile::tempdir().unwrap(), Additions::default());
        Self { daemon, address: address.trim().to_owned(), units, additions }
    }

    /// What systemd knows of a unit beside the unit's own file.
    fn addition_to(&self, unit: &str) -> Option<String> {
        self.additions.lock().unwrap().0.get(unit).cloned()
    }

    fn reloads(&self) -> u32 {
        self.additions.lock().unwrap().1
    }
}

impl Drop for Bus {
    fn drop(&mut self) {
        // It may have ended by itself.
        let _ = self.daemon.kill();
        let _ = self.daemon.wait();
    }
}

/// The states of units, by name.
type States = Arc<Mutex<BTreeMap<String, &'static str>>>;

/// A systemd that has the units `web`, `broken` and `slow`.
struct Manager {
    states: States,
    jobs: u32,
    units: PathBuf,
    additions: Additions,
}

/// The state of a unit while systemd is ending it.
const ENDING: &str = "deactivating";

/// A unit of this systemd.
struct Unit {
    name: String,
    states: States,
    folder: PathBuf,
    additions: Additions,
}

/// The same unit as a service.
struct Service;

/// A job of this systemd.
struct Job {
    states: States,
}

fn unit_path(name: &str) -> OwnedObjectPath {
    let escaped: String = name.chars().map(|letter| if letter.is_ascii_alphanumeric() { letter } else { '_' }).collect();
    ObjectPath::try_from(format!("/org/freedesktop/systemd1/unit/{escaped}")).unwrap().into()
}

fn job_path(number: u32) -> OwnedObjectPath {
    ObjectPath::try_from(format!("/org/freedesktop/systemd1/job/{number}")).unwrap().into()
}

impl Manager {
    fn knows(&self, name: &str) -> fdo::Result<()> {
        if self.states.lock().unwrap().contains_key(name) { Ok(()) } else { Err(fdo::Error::Failed(format!("no unit {name}"))) }
    }

    /// Starts a job. It ends at once, unless it is for a slow unit.
    async fn begin(
        &mut self,
        emitter: &SignalEmitter<'_>,
        unit: &str,
        result: &str,
        state: &'static str,
    ) -> fdo::Result<OwnedObjectPath> {
        self.knows(unit)?;
        self.jobs += 1;
        let path = job_path(self.jobs);
        if unit == "slow.service" {
            emitter.connection().object_server().at(&path, Job { states: Arc::clone(&self.states) }).await?;
            return Ok(path);
        }
        self.states.lock().unwrap().insert(unit.to_owned(), state);
        if self.states.lock().unwrap().contains_key("signal gets lost") {
            return Ok(path);
        }
        Self::job_removed(emitter, 0, unit_path("another"), "other.service", "failed").await?;
        Self::job_removed(emitter, self.jobs, path.clone(), unit, result).await?;
        Ok(path)
    }
}

#[interface(name = "org.freedesktop.systemd1.Manager")]
impl Manager {
    fn subscribe(&self) {}

    fn reload(&self) {
        self.states.lock().unwrap().remove("changed on disk");
        let mut additions = self.additions.lock().unwrap();
        additions.1 += 1;
        additions.0.clear();
        for folder in fs::read_dir(&self.units).unwrap().map(|entry| entry.unwrap().path()) {
            let unit = folder.file_name().unwrap().to_str().unwrap().strip_suffix(".d").unwrap().to_owned();
            let texts = fs::read_dir(folder).unwrap().map(|entry| fs::read_to_string(entry.unwrap().path()).unwrap());
            additions.0.insert(unit, texts.collect());
        }
    }

    async fn load_unit(&self, name: &str, #[zbus(connection)] connection: &Connection) -> fdo::Result<OwnedObjectPath> {
        if name.contains("@.") {
            return Err(fdo::Error::InvalidArgs(format!("Unit name {name} is missing the instance name.")));
        }
        if self.states.lock().unwrap().remove("overloaded").is_some() {
            return Err(fdo::Error::LimitsExceeded("too many pending replies".to_owned()));
        }
        let path = unit_path(name);
        let (folder, additions) = (self.units.join(format!("{name}.d")), Arc::clone(&self.additions));
        let unit = Unit { name: name.to_owned(), states: Arc::clone(&self.states), folder, additions };
        connection.object_server().at(&path, Service).await?;
        connection.object_server().at(&path, unit).await?;
        Ok(path)
    }

    fn get_unit_file_state(&self, name: &str) -> String {
        self.states.lock().unwrap().get(&format!("file of {name}")).copied().unwrap_or("disabled").to_owned()
    }

    fn disable_unit_files(&self, names: Vec<String>, until_reboot: bool) -> Vec<(String, String, String)> {
        assert!(!until_reboot);
        self.states.lock().unwrap().extend(names.iter().map(|name| (format!("file of {name}"), "disabled")));
        Vec::new()
    }

    fn get_unit_processes(&self, name: &str) -> Vec<(String, u32, String)> {
        let is_left = self.states.lock().unwrap().contains_key(&format!("process of {name}"));
        is_left.then(|| (String::new(), 4711, String::new())).into_iter().collect()
    }

    async fn start_unit(
        &mut self,
        name: &str,
        mode: &str,
        #[zbus(signal_emitter)] emitter: SignalEmitter<'_>,
    ) -> fdo::Result<OwnedObjectPath> {
        assert_eq!(mode, "replace");
        let is_told = self.additions.lock().unwrap().0.get(name).is_some_and(|text| text.contains("Restart=no"));
        assert!(is_told, "{name} may be restarted behind the daemon's back");
        let (result, state) = if name == "broken.service" { ("failed", "failed") } else { ("done", "active") };
        self.begin(&emitter, name, result, state).await
    }

    async fn stop_unit(
        &mut self,
        name: &str,
        mode: &str,
        #[zbus(signal_emitter)] emitter: SignalEmitter<'_>,
    ) -> fdo::Result<OwnedObjectPath> {
        let is_ending_the_daemon = self.states.lock().unwrap().get("pengined.service") == Some(&ENDING);
        if is_ending_the_daemon && mode == "replace" {
            // The job waits for the end of the daemon.
            return Ok(job_path(self.jobs + 1));
        }
        assert_eq!(mode, if is_ending_the_daemon { "ignore-dependencies" } else { "replace" });
        self.begin(&emitter, name, "done", "inactive").await
    }

    async fn reload_unit(
        &mut self,
        name: &str,
        mode: &str,
        #[zbus(signal_emitter)] emitter: SignalEmitter<'_>,
    ) -> fdo::Result<OwnedObjectPath> {
        assert_eq!(mode, "replace");
        self.begin(&emitter, name, "done", "active").await
    }

    #[zbus(signal)]
    async fn job_removed(
        emitter: &SignalEmitter<'_>,
        id: u32,
        job: OwnedObjectPath,
        unit: &str,
        result: &str,
    ) -> zbus::Result<()>;
}

#[interface(name = "org.freedesktop.systemd1.Unit")]
impl Unit {
    #[zbus(property)]
    fn load_state(&self) -> String {
        let known = self.states.lock().unwrap().contains_key(&self.name);
        if known { "loaded" } else { "not-found" }.to_owned()
    }

    /// A unit that is starting or stopping is seen once in that state.
    #[zbus(property)]
    fn active_state(&self) -> String {
        let mut states = self.states.lock().unwrap();
        match states.get_mut(&self.name) {
            Some(state) if ["activating", "newly-invented"].contains(state) => std::mem::replace(state, "active").to_owned(),
            Some(state) => (*state).to_owned(),
            None => "inactive".to_owned(),
        }
    }

    /// The unit's file has changed since systemd read it.
    #[zbus(property)]
    fn need_daemon_reload(&self) -> bool {
        let is_removed = self.additions.lock().unwrap().0.contains_key(&self.name) && !self.folder.exists();
        is_removed || self.states.lock().unwrap().contains_key("changed on disk")
    }

    #[zbus(property)]
    fn drop_in_paths(&self) -> Vec<String> {
        let is_read = self.additions.lock().unwrap().0.contains_key(&self.name);
        let files = fs::read_dir(&self.folder).into_iter().flatten().filter(|_| is_read);
        files.map(|file| file.unwrap().path().display().to_string()).collect()
    }

    #[zbus(property)]
    fn after(&self) -> Vec<String> {
        Vec::new()
    }

    #[zbus(property)]
    fn consists_of(&self) -> Vec<String> {
        Vec::new()
    }

    #[zbus(property)]
    fn job(&self) -> (u32, OwnedObjectPath) {
        let is_ending = self.states.lock().unwrap().get(&self.name) == Some(&ENDING);
        if is_ending || self.name == "slow.service" { (1, job_path(1)) } else { (0, ObjectPath::try_from("/").unwrap().into()) }
    }
}

#[interface(name = "org.freedesktop.systemd1.Service")]
impl Service {
    #[zbus(property, name = "Type")]
    fn kind(&self) -> String {
        "notify".to_owned()
    }

    #[zbus(property)]
    fn kill_mode(&self) -> String {
        "control-group".to_owned()
    }

    #[zbus(property, name = "Result")]
    fn end(&self) -> String {
        "somehow".to_owned()
    }
}

#[interface(name = "org.freedesktop.systemd1.Job")]
impl Job {
    fn cancel(&self) {
        self.states.lock().unwrap().insert("cancelled".to_owned(), "yes");
    }
}

/// Plays systemd on a bus until it is dropped.
async fn systemd(bus: &Bus) -> (Connection, States) {
    let units = ["web.service", "broken.service", "slow.service"].map(|unit| (unit.to_owned(), "inactive"));
    let states: States = Arc::new(Mutex::new(units.into()));
    let (units, additions) = (bus.units.path().to_owned(), Arc::clone(&bus.additions));
    let manager = Manager { states: Arc::clone(&states), jobs: 0, units, additions };
    let builder = zbus::connection::Builder::address(bus.address.as_str()).name("org.freedesktop.systemd1");
    let connection = builder.serve_at("/org/freedesktop/systemd1", manager).build().await.unwrap();
    (connection, states)
}

fn bench_on(bus: &Bus) -> Bench {
    Bench::with(|settings| {
        settings.bus = Some(bus.address.clone());
        settings.unit_additions = bus.units.path().to_owned();
    })
}

/// EXEC-29a: the probe of a unit that may run on only one node disables it. Clones and unmanaged units stay enabled.
#[test]
async fn a_unit_for_one_node_does_not_start_at_boot() {
    needs::programs(&["dbus-daemon"]);
    let bus = Bus::new();
    let (mut bench, (_systemd, states)) = (bench_on(&bus), systemd(&bus).await);
    bench.configure(
        "primitive proxy systemd:proxy\nclone proxies proxy\nprimitive ssh systemd:ssh meta is-managed=false\n\
         primitive shop systemd:shop meta target-role=Stopped\nprimitive lone service:lone\nclone one lone meta clone-max=1",
    );
    let units = ["proxy", "ssh", "unconfigured", "shop", "lone", "remote"];
    for unit in units {
        states.lock().unwrap().extend([(format!("{unit}.service"), "inactive"), (format!("file of {unit}.service"), "enabled")]);
        let resource = Resource::new(unit, &format!("{}:{unit}", if unit == "lone" { "service" } else { "systemd" }));
        // A remote daemon has no configuration, so its host tells it.
        let resource = if unit == "remote" { resource.with("CRM_meta_single_unit", "true") } else { resource };
        bench.expect(&resource, "monitor", 7).await;
    }
    let state = |unit: &str| states.lock().unwrap()[&format!("file of {unit}.service")];
    super::bench::eventually("the units are disabled", || ["shop", "lone", "remote"].map(state) == ["disabled"; 3]).await;
    assert_eq!(["proxy", "ssh", "unconfigured"].map(state), ["enabled"; 3]);
}

/// EXEC-32: the signal that a monitored unit has failed is passed on at once.
#[test]
async fn a_failed_unit_is_noticed_between_its_monitors() {
    needs::programs(&["dbus-daemon"]);
    let bus = Bus::new();
    let (mut bench, (systemd, _)) = (bench_on(&bus), systemd(&bus).await);
    let (mut exits, web) = (bench.exits(), Resource::new("site", "systemd:web"));
    bench.expect(&web, "start", 0).await;
    bench.expect(&web.repeated(), "monitor", 0).await;
    let changed = BTreeMap::from([("ActiveState", zbus::Variant::from("failed"))]);
    let signal = ("org.freedesktop.systemd1.Unit", changed, Vec::<String>::new());
    // The test can't see when the watch has begun.
    let repeat = async {
        loop {
            let (path, interface) = (unit_path("web.service"), "org.freedesktop.DBus.Properties");
            systemd.emit_signal(None::<&str>, path, interface, "PropertiesChanged", &signal).await.unwrap();
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    };
    tokio::select! {
        hint = tokio::time::timeout(super::bench::PATIENCE, exits.recv()) => assert_eq!(hint.unwrap().unwrap().resource, "site"),
        () = repeat => {}
    }
}

/// EXEC-27: a start ends with the result of systemd's job, and that of an unknown unit gives status 5.
/// EXEC-28: `active` means running, `inactive` and `failed` don't, and a monitor waits for `activating`.
#[test]
async fn units_are_started_watched_and_stopped() {
    needs::programs(&["dbus-daemon"]);
    let bus = Bus::new();
    let mut bench = bench_on(&bus);
    let web = Resource::new("web", "systemd:web");
    let nobody = bench.run(&web, "monitor").await;
    assert_eq!((nobody.end, nobody.reason.as_str()), (CallEnd::NotInstalled, "there is no systemd on the bus"));

    let (_systemd, states) = systemd(&bus).await;
    bench.live(&web).await;
    bench.live(&Resource::new("web", "service:web")).await;
    bench.expect(&web, "start", 0).await;
    bench.expect(&web, "reload", 0).await;
    let set = |state| states.lock().unwrap().insert("web.service".to_owned(), state);
    set("activating");
    bench.expect(&web, "monitor", 0).await;
    set("newly-invented");
    bench.expect(&web, "monitor", 0).await;
    set("failed");
    let failed = bench.expect(&web, "monitor", 7).await;
    assert_eq!(failed.reason, "web.service failed (somehow); 'journalctl --unit=web.service' tells more");
    bench.expect(&web, "promote", 3).await;

    let failed = bench.expect(&Resource::new("broken", "systemd:broken"), "start", 1).await;
    assert!(failed.reason.starts_with("broken.service failed (failed)"), "{failed:?}");
    let missing = Resource::new("nothing", "systemd:nothing");
    for action in ["monitor", "start"] {
        let result = bench.run(&missing, action).await;
        assert_eq!(
            (result.end, result.exit_status, result.reason.as_str()),
            (CallEnd::NotInstalled, 5, "there is no unit nothing.service")
        );
    }
}

/// EXEC-29: until the unit's stop, systemd neither restarts it nor stops it before the daemon.
#[test]
async fn systemd_knows_who_manages_a_unit_as_long_as_that_is_so() {
    needs::programs(&["dbus-daemon"]);
    let bus = Bus::new();
    let (_systemd, states) = systemd(&bus).await;
    let (mut bench, web) = (bench_on(&bus), Resource::new("web", "systemd:web"));
    for _ in 0..2 {
        bench.expect(&web, "start", 0).await;
        bench.expect(&web.clone().repeated(), "monitor", 0).await;
        let addition = bus.addition_to("web.service").unwrap();
        assert!(
            addition.contains("[Unit]\nBefore=pengined.service\n") && addition.contains("[Service]\nRestart=no\n"),
            "{addition}"
        );
        assert_eq!(bus.reloads(), 1, "nothing changed since");
    }
    for _ in 0..2 {
        bench.expect(&web, "stop", 0).await;
        assert_eq!((bus.addition_to("web.service"), bus.reloads()), (None, 2));
    }
    // The daemon manages a unit from its first monitor on, even if somebody else started it.
    states.lock().unwrap().insert("web.service".to_owned(), "active");
    bench.expect(&web, "monitor", 0).await;
    assert_eq!(bus.reloads(), 2);
    bench.expect(&web.repeated(), "monitor", 0).await;
    assert!(bus.addition_to("web.service").is_some());
}

/// EXEC-27: a unit has stopped only when no process of it is left.
#[test]
async fn a_process_that_outlives_its_unit_fails_the_stop() {
    needs::programs(&["dbus-daemon"]);
    let bus = Bus::new();
    let (_systemd, states) = systemd(&bus).await;
    let (mut bench, web) = (bench_on(&bus), Resource::new("web", "systemd:web"));
    states.lock().unwrap().insert("process of web.service".to_owned(), "lives");
    assert!(bench.expect(&web, "monitor", 1).await.reason.ends_with("live on: 4711"));
    assert_eq!(bench.run(&web.clone().within(Duration::from_secs(1)), "stop").await.end, CallEnd::TimedOut);
    states.lock().unwrap().remove("process of web.service");
    bench.expect(&web, "stop", 0).await;
}

#[test]
async fn a_unit_is_started_as_its_file_is_now() {
    needs::programs(&["dbus-daemon"]);
    let bus = Bus::new();
    let (_systemd, states) = systemd(&bus).await;
    let (mut bench, web) = (bench_on(&bus), Resource::new("web", "systemd:web"));
    bench.expect(&web, "start", 0).await;
    let before = bus.reloads();
    states.lock().unwrap().insert("changed on disk".to_owned(), "yes");
    for _ in 0..2 {
        bench.expect(&web, "start", 0).await;
        assert_eq!(bus.reloads(), before + 1);
    }
}

/// EXEC-30: the class `service` takes an init script if there is one, and else a unit.
#[test]
async fn an_init_script_comes_before_a_unit() {
    needs::programs(&["dbus-daemon"]);
    let bus = Bus::new();
    let (_systemd, states) = systemd(&bus).await;
    let mut bench = bench_on(&bus);
    bench.expect(&Resource::new("web", "service:web"), "start", 0).await;
    assert_eq!(states.lock().unwrap().insert("web.service".to_owned(), "inactive"), Some("active"));
    bench.script("init.d/web", "#!/bin/sh\ntouch \"$0.$1\"\n");
    bench.expect(&Resource::new("web", "service:web"), "start", 0).await;
    assert!(bench.path("init.d/web.start").exists());
    assert_eq!(states.lock().unwrap()["web.service"], "inactive");
}

#[test]
async fn a_unit_is_stopped_while_systemd_waits_for_the_daemons_end() {
    needs::programs(&["dbus-daemon"]);
    let bus = Bus::new();
    let (_systemd, states) = systemd(&bus).await;
    let (mut bench, web) = (bench_on(&bus), Resource::new("web", "systemd:web"));
    bench.expect(&web, "start", 0).await;
    states.lock().unwrap().insert("pengined.service".to_owned(), ENDING);
    bench.expect(&web, "stop", 0).await;
    assert_eq!(states.lock().unwrap()["web.service"], "inactive");
}

/// EXEC-27: a start doesn't end when systemd accepts the job.
#[test]
async fn a_job_that_takes_too_long_is_cancelled() {
    needs::programs(&["dbus-daemon"]);
    let bus = Bus::new();
    let (_systemd, states) = systemd(&bus).await;
    let mut bench = bench_on(&bus);
    let slow = Resource::new("slow", "systemd:slow");
    let late = bench.run(&slow.clone().within(Duration::from_secs(5)), "start").await;
    assert_eq!(
        (late.end, late.exit_status, late.reason.as_str()),
        (CallEnd::TimedOut, 1, "start timed out after 5s and was ended")
    );
    assert!(states.lock().unwrap().contains_key("cancelled"));
    let call = bench.begin(&slow, "stop");
    bench.cancel(call);
    assert_eq!(bench.end(call).await.end, CallEnd::Cancelled);
}

#[test]
async fn a_bus_that_went_away_is_connected_to_again() {
    needs::programs(&["dbus-daemon"]);
    let (place, web) = (tempfile::tempdir().unwrap(), Resource::new("web", "systemd:web"));
    let link = place.path().join("bus");
    let bus = Bus::new();
    let path = |bus: &Bus| bus.address.split(['=', ',']).nth(1).unwrap().to_owned();
    std::os::unix::fs::symlink(path(&bus), &link).unwrap();
    let units = bus.units.path().to_owned();
    let mut bench = Bench::with(|settings| {
        settings.bus = Some(format!("unix:path={}", link.display()));
        settings.unit_additions = units;
    });
    let connected = systemd(&bus).await;
    bench.expect(&web, "start", 0).await;
    drop((connected, bus));
    let lost = bench.run(&web.clone().within(Duration::from_secs(1)), "monitor").await;
    assert_eq!(lost.end, CallEnd::TimedOut, "{lost:?}");

    // The stop begins without a bus, and then finds one that systemd hasn't joined yet.
    let stop = bench.begin(&web, "stop");
    tokio::time::sleep(Duration::from_millis(500)).await;
    let bus = Bus::new();
    fs::remove_file(&link).unwrap();
    std::os::unix::fs::symlink(path(&bus), &link).unwrap();
    tokio::time::sleep(Duration::from_millis(500)).await;
    let connected = systemd(&bus).await;
    let stopped = bench.end(stop).await;
    assert_eq!((stopped.end, stopped.exit_status), (CallEnd::Exited, 0), "{stopped:?}");

    // The bus restarts between two calls.
    drop((connected, bus));
    let bus = Bus::new();
    fs::remove_file(&link).unwrap();
    std::os::unix::fs::symlink(path(&bus), &link).unwrap();
    let (_systemd, states) = systemd(&bus).await;
    states.lock().unwrap().insert("web.service".to_owned(), "active");
    bench.expect(&web, "stop", 0).await;
    assert_eq!(states.lock().unwrap()["web.service"], "inactive");
}

#[test]
async fn a_unit_with_an_invalid_name_is_not_installed_and_stops() {
    needs::programs(&["dbus-daemon"]);
    let bus = Bus::new();
    let (_systemd, _) = systemd(&bus).await;
    let (mut bench, web) = (bench_on(&bus), Resource::new("web", "systemd:web@"));
    assert_eq!(bench.run(&web, "monitor").await.end, CallEnd::NotInstalled);
    bench.expect(&web, "stop", 0).await;
}

#[test]
async fn a_stop_waits_for_an_overloaded_bus() {
    needs::programs(&["dbus-daemon"]);
    let bus = Bus::new();
    let (_systemd, states) = systemd(&bus).await;
    let (mut bench, web) = (bench_on(&bus), Resource::new("web", "systemd:web"));
    bench.expect(&web, "start", 0).await;
    states.lock().unwrap().insert("overloaded".to_owned(), "once");
    bench.expect(&web, "stop", 0).await;
}

#[test]
async fn a_lost_signal_is_noticed_among_those_of_other_jobs() {
    needs::programs(&["dbus-daemon"]);
    let bus = Bus::new();
    let (systemd, states) = systemd(&bus).await;
    let (mut bench, web) = (bench_on(&bus), Resource::new("web", "systemd:web"));
    states.lock().unwrap().insert("signal gets lost".to_owned(), "yes");
    let emitter = SignalEmitter::new(&systemd, "/org/freedesktop/systemd1").unwrap();
    let other_jobs = tokio::spawn(async move {
        loop {
            Manager::job_removed(&emitter, 0, job_path(0), "other.service", "done").await.unwrap();
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    });
    bench.expect(&web.within(Duration::from_secs(60)), "stop", 0).await;
    other_jobs.abort();
}

#[test]
async fn monitors_do_not_reload_systemd_for_a_drop_in_that_cannot_be_written() {
    needs::programs(&["dbus-daemon"]);
    let bus = Bus::new();
    let (_systemd, states) = systemd(&bus).await;
    let (mut bench, web) = (bench_on(&bus), Resource::new("web", "systemd:web"));
    fs::write(bus.units.path().join("web.service.d"), "in the way").unwrap();
    states.lock().unwrap().insert("web.service".to_owned(), "active");
    bench.expect(&web.repeated(), "monitor", 0).await;
    assert_eq!(bus.reloads(), 0);
}
