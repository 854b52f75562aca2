//! A placement service for VMs with an HTTP API. It saves its controller after each event, so it can be killed at any time.
//!
//! ```sh
//! cargo run --example placement_service -- /tmp/placement 127.0.0.1:8080
//! curl -X PUT localhost:8080/vms/web --json '{"memory": 24}'
//! curl localhost:8080/vms/web/why-not/b
//! curl -X POST localhost:8080/hosts/a/drain
//! curl localhost:8080/status
//! ```
//!
//! Without arguments, it does that by itself, with a restart in between. Files stand in for the hypervisors: a VM runs on a host while
//! the folder has the file `VM@HOST`.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, SystemTime};
use std::{fs, io};

use axum::extract::{Path as Route, State};
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use axum::routing::{get, post, put};
use axum::{Json, Router};
use pengine::config::{Config, Fencing, Node, Resource, secs};
use pengine::controller::{self, Change, Controller, ErrorKind, Event, Job, Outcome, Preview, Status, Time, Work};
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::sync::Mutex;

const HOSTS: [&str; 3] = ["a", "b", "c"];

struct Service {
    cluster: Controller,
    folder: PathBuf,
}

type Shared = State<Arc<Mutex<Service>>>;

impl Service {
    /// Goes on where the last run ended, or else begins without VMs.
    fn open(folder: &Path) -> Result<Self, Box<dyn Error>> {
        fs::create_dir_all(folder)?;
        let cluster = match fs::read(folder.join("controller")) {
            Ok(saved) => Controller::resume(&saved, now())?,
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                let hosts = HOSTS.map(|name| Node::new(name).capacity("memory", 32));
                Controller::new(&Config::builder().nodes(hosts).fencing(Fencing::ByCaller).build()?, now())?
            }
            Err(error) => return Err(error.into()),
        };
        let mut service = Self { cluster, folder: folder.to_owned() };
        // Each job here can be repeated without harm.
        service.finish(service.cluster.open_jobs().cloned().collect());
        service.cluster.handle(now(), Event::members(HOSTS, true))?;
        service.work()?;
        Ok(service)
    }

    /// Does all that is due. No job begins before the controller that gave it out is on the disk.
    fn work(&mut self) -> io::Result<()> {
        loop {
            let jobs: Vec<Job> = std::iter::from_fn(|| self.cluster.poll_job()).collect();
            std::iter::from_fn(|| self.cluster.poll_notice()).for_each(|notice| println!("{notice}"));
            self.save()?;
            if jobs.is_empty() {
                return Ok(());
            }
            self.finish(jobs);
        }
    }

    fn save(&self) -> io::Result<()> {
        let next = self.folder.join("controller.new");
        fs::write(&next, self.cluster.save())?;
        fs::File::open(&next)?.sync_all()?;
        fs::rename(next, self.folder.join("controller"))?;
        fs::File::open(&self.folder)?.sync_all()
    }

    fn finish(&mut self, jobs: Vec<Job>) {
        for job in jobs {
            let outcome = self.carry_out(job.work()).unwrap_or_else(Outcome::failed);
            if let Err(late) = self.cluster.finish(now(), job.id(), outcome) {
                println!("{late}");
            }
        }
    }

    fn carry_out(&self, work: &Work) -> io::Result<Outcome> {
        let file = |host: &str| self.folder.join(format!("{}@{host}", work.resource().unwrap_or_default()));
        let runs = file(work.node()).try_exists()?;
        match work {
            Work::Monitor { .. } => return Ok(if runs { Outcome::Running } else { Outcome::Stopped }),
            Work::Start { node, .. } => fs::write(file(node), "")?,
            Work::Stop { node, .. } if runs => fs::remove_file(file(node))?,
            Work::MigrateTo { node, target, .. } if runs => fs::rename(file(node), file(target))?,
            Work::MigrateFrom { .. } if !runs => return Ok(Outcome::failed("it has not arrived")),
            Work::Stop { .. } | Work::MigrateTo { .. } | Work::MigrateFrom { .. } => {}
            other => return Ok(Outcome::failed(format!("this service can't {other}"))),
        }
        Ok(Outcome::Done)
    }

    /// Makes a change, unless that would leave a VM without a host, or overcommit one.
    fn change(&mut self, change: Change) -> Result<Json<Preview>, Refusal> {
        let preview = self.cluster.preview(&change)?;
        if let Some(vm) = preview.status.resources.iter().find(|vm| vm.instances.is_empty()) {
            return Err(Refusal(StatusCode::CONFLICT, format!("no host would have room for {}", vm.name)));
        }
        if let Some(host) = preview.overcommitted.first() {
            return Err(Refusal(StatusCode::CONFLICT, format!("{} would be overcommitted meanwhile", host.node)));
        }
        self.cluster.apply(now(), change)?;
        self.work().map_err(|error| Refusal(StatusCode::INTERNAL_SERVER_ERROR, error.to_string()))?;
        Ok(Json(preview))
    }
}

fn now() -> Time {
    static START: std::sync::LazyLock<std::time::Instant> = std::sync::LazyLock::new(std::time::Instant::now);
    Time::new(START.elapsed(), SystemTime::now())
}

#[derive(Debug)]
struct Refusal(StatusCode, String);

impl From<controller::Error> for Refusal {
    fn from(error: controller::Error) -> Self {
        let status = match error.kind() {
            ErrorKind::NotFound => StatusCode::NOT_FOUND,
            ErrorKind::Invalid => StatusCode::BAD_REQUEST,
            _ => StatusCode::CONFLICT,
        };
        Self(status, error.to_string())
    }
}

impl IntoResponse for Refusal {
    fn into_response(self) -> Response {
        (self.0, Json(json!({ "error": self.1 }))).into_response()
    }
}

#[derive(Deserialize)]
struct Size {
    memory: u32,
}

/// Adds a VM, or resizes it.
async fn put_vm(State(service): Shared, Route(vm): Route<String>, Json(size): Json<Size>) -> Result<Json<Preview>, Refusal> {
    let mut service = service.lock().await;
    let change = if service.cluster.config().resource(&vm).is_some() {
        Change::need(&vm, "memory", size.memory)
    } else {
        let vm = Resource::new(vm).needs("memory", size.memory).monitor(secs(10)).live_migration().stickiness(100);
        Change::update(Config::builder().resource(vm))
    };
    service.change(change)
}

async fn delete_vm(State(service): Shared, Route(vm): Route<String>) -> Result<Json<Preview>, Refusal> {
    let mut service = service.lock().await;
    service.cluster.config().resource(&vm).ok_or_else(|| controller::Error::UnknownResource(vm.clone()))?;
    service.change(Change::remove(&vm))
}

async fn drain(State(service): Shared, Route(host): Route<String>) -> Result<Json<Preview>, Refusal> {
    service.lock().await.change(Change::standby(&host, true))
}

async fn end_drain(State(service): Shared, Route(host): Route<String>) -> Result<Json<Preview>, Refusal> {
    service.lock().await.change(Change::standby(&host, false))
}

async fn status(State(service): Shared) -> Json<Status> {
    Json(service.lock().await.cluster.status())
}

/// What keeps a VM off a host, and what would bring it there.
async fn why_not(State(service): Shared, Route((vm, host)): Route<(String, String)>) -> Result<Json<Value>, Refusal> {
    let answer = service.lock().await.cluster.why_not(&vm, &host)?;
    let remedies: Vec<_> = answer.solutions.iter().map(|solution| &solution.measure).collect();
    Ok(Json(json!({ "is_there": answer.holds, "hosts": answer.nodes, "remedies": remedies })))
}

/// Lets time pass, so that monitors run.
async fn keep_time(service: Arc<Mutex<Service>>) -> Result<(), Box<dyn Error>> {
    loop {
        tokio::time::sleep(Duration::from_secs(1)).await;
        let mut service = service.lock().await;
        if service.cluster.poll_timeout().is_some_and(|due| due.since(now()).is_zero()) {
            service.cluster.handle(now(), Event::Tick)?;
            service.work()?;
        }
    }
}

async fn serve(folder: &Path, address: &str) -> Result<(), Box<dyn Error>> {
    // The address comes first, so that a second service with the same arguments ends before it acts.
    let listener = tokio::net::TcpListener::bind(address).await?;
    let service = Arc::new(Mutex::new(Service::open(folder)?));
    let routes = Router::new()
        .route("/status", get(status))
        .route("/vms/{vm}", put(put_vm).delete(delete_vm))
        .route("/vms/{vm}/why-not/{host}", get(why_not))
        .route("/hosts/{host}/drain", post(drain).delete(end_drain));
    println!("listening on {}", listener.local_addr()?);
    tokio::select! {
        ended = axum::serve(listener, routes.with_state(Arc::clone(&service))) => Ok(ended?),
        ended = keep_time(service) => ended,
    }
}

async fn show(folder: &Path) -> Result<(), Box<dyn Error>> {
    let start = || Service::open(folder).map(|service| State(Arc::new(Mutex::new(service))));
    let refused = |refusal: Refusal| refusal.1;
    drop(put_vm(start()?, Route("web".to_owned()), Json(Size { memory: 24 })).await.map_err(refused)?);
    drop(drain(start()?, Route("a".to_owned())).await.map_err(refused)?);
    let Json(answer) = why_not(start()?, Route(("web".to_owned(), "a".to_owned()))).await.map_err(refused)?;
    println!("to bring web back to a: {}", answer["remedies"][0]);
    println!("=> web runs on {}", status(start()?).await.running_on("web").join(", "));
    Ok(())
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Box<dyn Error>> {
    match &std::env::args().skip(1).collect::<Vec<_>>()[..] {
        [] => show(tempfile::tempdir()?.path()).await,
        [folder, address] => serve(Path::new(folder), address).await,
        _ => Err("usage: placement_service [FOLDER ADDRESS]".into()),
    }
}
