//! What each event and each question costs an orchestrator with a mixed fleet: `yard HOSTS SERVICES [FILL [WORD...]]`.
//!
//! The fleet has single services, groups, replica sets, databases, and members that stay apart by zone. FILL is the percentage of the
//! capacity that they need. The word `probes` switches inventories off, and `questions` and `audit` add those. The times include the
//! simulated hosts.

use std::error::Error;
use std::hint::black_box;

use fastrand::Rng;
use pengine::config::{Config, Fencing, secs};
use pengine_controller::{Change, Event, Loss};
use pengine_test_world::yard::hosts::Sim;
use pengine_test_world::yard::services::{Service, Shape, host_names, node};

#[path = "measure/cpu_time.rs"]
mod cpu_time;
#[path = "measure/memory.rs"]
mod memory;

use cpu_time::timed;
use memory::peak_mb;

type Fallible = Result<(), Box<dyn Error>>;

/// How often each event is measured.
const RUNS: usize = 5;

/// Prints the median of some runs, each until all is settled.
fn measure(sim: &mut Sim, name: &str, runs: usize, mut event: impl FnMut(&mut Sim, usize)) -> Fallible {
    let mut times = Vec::new();
    for run in 0..runs {
        let ((), spent_ms) = timed(|| {
            event(sim, run);
            assert!(sim.run(secs(3600), true, &mut |_, _| {}), "{name} doesn't settle");
        });
        times.push(spent_ms);
    }
    times.sort_by(f64::total_cmp);
    let jobs = sim.story().split_terminator(", ").count() / runs;
    println!("{name:24}{:10.1} ms{jobs:8} jobs{:8} MB", times[runs / 2], peak_mb()?);
    Ok(())
}

fn ask<T>(sim: &mut Sim, name: &str, question: impl Fn(&Sim) -> T) -> Fallible {
    measure(sim, name, 1, |sim, _| drop(black_box(question(sim))))
}

fn main() -> Fallible {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [hosts, count, more @ ..] = &arguments[..] else { return Err("usage: yard HOSTS SERVICES [FILL [WORD...]]".into()) };
    let (hosts, count): (Vec<String>, usize) = (host_names(hosts.parse()?), count.parse()?);
    let fill: u32 = more.first().map_or(Ok(60), |text| text.parse())?;
    let has = |word: &str| more.iter().any(|given| given == word);

    let mut rng = Rng::with_seed(1);
    let services = Vec::from_iter((0..count).map(|at| Service::random(&format!("s{at}"), &mut rng)));
    let host_count = u32::try_from(hosts.len())?;
    let room =
        |need: fn(&Service) -> u32| services.iter().map(|at| need(at) * at.copies()).sum::<u32>() * 100 / fill / host_count;
    let (cpu, mem) = (room(|service| service.cpu), room(|service| service.mem));
    let base = Config::builder().nodes(hosts.iter().map(|name| node(name, cpu, mem))).fencing(Fencing::ByCaller).stickiness(100);
    let base = if has("probes") { base } else { base.inventories() };
    let (mut sim, build_ms) = timed(|| Sim::cold(services.iter().fold(base, |config, service| service.add_to(config)), &[]));
    println!("{:24}{build_ms:10.1} ms", "build and new");
    let sim = &mut sim;
    measure(sim, "cold start", 1, |_, _| {})?;

    let of_shape = |shape: Shape| Vec::from_iter(services.iter().filter(|at| at.shape == shape).map(|at| at.name.clone()));
    let singles = of_shape(Shape::Single);
    let places = Vec::from_iter(singles.iter().take(RUNS).map(|name| (name, sim.places(name).remove(0))));
    measure(sim, "crash", RUNS, |sim, run| sim.crash(places[run].0, &places[run].1))?;
    let databases = of_shape(Shape::Database(3));
    let primaries = Vec::from_iter(databases.iter().take(RUNS).filter_map(|name| Some((name, sim.primary(name)?))));
    measure(sim, "crash of a primary", RUNS, |sim, run| sim.crash(primaries[run].0, &primaries[run].1))?;
    let new = |run: usize| Service::new(&format!("new{run}"), Shape::Single, 4, 16);
    let apply = |sim: &mut Sim, change: Change| assert_eq!(sim.apply(change), Ok(()));
    measure(sim, "create", RUNS, |sim, run| apply(sim, Change::create(new(run).parts())))?;
    measure(sim, "stop", RUNS, |sim, run| apply(sim, Change::stop(&new(run).name)))?;
    measure(sim, "remove", RUNS, |sim, run| apply(sim, Change::update(new(run).removal())))?;
    measure(sim, "unused attribute", RUNS, |sim, run| {
        let event = Event::Attribute { node: hosts[0].clone(), name: "load".to_owned(), value: Some(run.to_string()) };
        assert_eq!(sim.event(event), Ok(()));
    })?;
    measure(sim, "loss of a host", 3, |sim, run| sim.set_member(&hosts[run], false))?;
    measure(sim, "return of a host", 3, |sim, run| sim.set_member(&hosts[run], true))?;
    measure(sim, "drain", 1, |sim, _| apply(sim, Change::standby(&hosts[3], true)))?;
    if has("questions") {
        ask(sim, "save", |sim| sim.controller.save())?;
        ask(sim, "status", |sim| sim.controller.status())?;
        ask(sim, "explain", |sim| sim.controller.explain(&singles[0]))?;
    }
    if has("audit") {
        measure(sim, "N+1 admission", 1, |sim, _| apply(sim, Change::create(new(RUNS).parts()).if_it_survives(Loss::Host)))?;
        ask(sim, "audit", |sim| sim.controller.audit())?;
    }
    Ok(())
}
