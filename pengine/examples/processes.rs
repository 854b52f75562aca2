//! Keeps real processes running, with tokio. Two nodes share this machine. One process is killed, and later one node is emptied.
//!
//! `cargo run --example processes`

use std::collections::BTreeMap;
use std::error::Error;
use std::io;
use std::sync::Arc;
use std::time::{Duration, Instant, SystemTime};

use pengine::config::{Config, Fencing, Resource};
use pengine::controller::{Change, Controller, Event, Job, JobId, Outcome, Time, Work};
use tokio::process::{Child, Command};
use tokio::sync::Mutex;
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

/// The processes, by node and resource.
type Processes = Arc<Mutex<BTreeMap<(String, String), Child>>>;

async fn carry_out(job: &Job, processes: &Processes) -> io::Result<Outcome> {
    let place = (job.work().node().to_owned(), job.work().resource().unwrap_or_default().to_owned());
    let mut processes = processes.lock().await;
    match job.work() {
        Work::Monitor { .. } => {
            let runs = processes.get_mut(&place).map(Child::try_wait).transpose()?.is_some_and(|end| end.is_none());
            return Ok(if runs { Outcome::Running } else { Outcome::Stopped });
        }
        Work::Start { .. } => {
            let child = Command::new(job.kind()).args(job.parameter("argument")).kill_on_drop(true).spawn()?;
            processes.insert(place, child);
        }
        // Here, fencing a node means to kill all its processes.
        Work::Stop { .. } | Work::Fence { .. } => {
            let is_meant = |own: &(String, String)| own.0 == place.0 && (place.1.is_empty() || own.1 == place.1);
            for (_, child) in processes.iter_mut().filter(|(own, _)| is_meant(own)) {
                if child.try_wait()?.is_none() {
                    child.kill().await?;
                }
            }
        }
        other => return Ok(Outcome::failed(format!("can't {other}"))),
    }
    println!("{job}");
    Ok(Outcome::Done)
}

/// A controller with its clock and its running jobs.
struct Manager {
    cluster: Controller,
    start: Instant,
    processes: Processes,
    running: JoinSet<(JobId, Outcome)>,
}

impl Manager {
    fn now(&self) -> Time {
        Time::new(self.start.elapsed(), SystemTime::now())
    }

    /// Begins all jobs, and waits until one has ended or the controller wants a tick.
    async fn step(&mut self) -> Result<(), Box<dyn Error>> {
        while let Some(job) = self.cluster.poll_job() {
            let processes = Arc::clone(&self.processes);
            self.running.spawn(async move {
                let outcome = timeout(job.timeout(), carry_out(&job, &processes)).await;
                (job.id(), outcome.map_or(Outcome::TimedOut, |outcome| outcome.unwrap_or_else(Outcome::failed)))
            });
        }
        std::iter::from_fn(|| self.cluster.poll_notice()).for_each(|notice| println!("! {notice}"));
        let wait = self.cluster.poll_timeout().map_or(Duration::MAX, |at| at.since(self.now()));
        tokio::select! {
            Some(ended) = self.running.join_next() => {
                let (job, outcome) = ended?;
                // The controller may have closed the job meanwhile.
                self.cluster.finish(self.now(), job, outcome).unwrap_or_else(|error| println!("! {error}"));
            }
            () = sleep(wait) => self.cluster.handle(self.now(), Event::Tick)?,
        }
        Ok(())
    }

    async fn settle(&mut self) -> Result<(), Box<dyn Error>> {
        while !self.cluster.is_settled() {
            self.step().await?;
        }
        println!("=> worker runs on {}", self.cluster.status().running_on("worker").join(", "));
        Ok(())
    }
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Box<dyn Error>> {
    let worker = Resource::new("worker").kind("sleep").parameter("argument", 600).monitor(Duration::from_millis(200));
    let config = Config::builder().nodes(["a", "b"]).fencing(Fencing::ByCaller).resource(worker).build()?;
    let cluster = Controller::new(&config, Time::new(Duration::ZERO, SystemTime::now()))?;
    let mut manager = Manager { cluster, start: Instant::now(), processes: Processes::default(), running: JoinSet::new() };

    manager.cluster.handle(manager.now(), Event::members(["a", "b"], true))?;
    manager.settle().await?;

    println!("The process is killed.");
    for child in manager.processes.lock().await.values_mut() {
        child.kill().await?;
    }
    while manager.cluster.is_settled() {
        manager.step().await?;
    }
    manager.settle().await?;

    println!("Node a goes into standby.");
    manager.cluster.apply(manager.now(), Change::standby("a", true))?;
    manager.settle().await
}
