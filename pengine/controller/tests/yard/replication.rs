//! A follower that replays the leader's inputs makes the same decisions, whatever it remembers.

use std::collections::{BTreeMap, VecDeque};

use fastrand::Rng;
use pengine::config::secs;
use pengine::transition::Work;
use pengine_controller::{Change, Controller, Event, Job, JobId, Loss, Outcome, Time};
use pengine_test_world::yard::services::{Service, base, host_names};

#[derive(Clone)]
enum Input {
    Event(Event),
    Change(Change),
    Poll,
    Finish(JobId, Outcome),
}

fn give(controller: &mut Controller, now: Time, input: Input) -> (Option<Job>, String) {
    match input {
        Input::Event(event) => (None, format!("{:?}", controller.handle(now, event))),
        Input::Change(change) => (None, format!("{:?}", controller.apply(now, change))),
        Input::Finish(job, outcome) => (None, format!("{:?}", controller.finish(now, job, outcome))),
        Input::Poll => {
            let job = controller.poll_job();
            let text = job.as_ref().map(|job| format!("{} {job} {:?}", job.id(), Vec::from_iter(job.parameters())));
            (job, text.unwrap_or_default())
        }
    }
}

#[test]
fn a_follower_that_is_restored_from_time_to_time_agrees_with_its_leader() {
    let (hosts, mut rng, mut now) = (host_names(9), Rng::with_seed(3), Time::from_secs(1_700_000_000));
    let mut leader = Controller::new(&base(9).inventories().build().unwrap(), now).unwrap();
    let mut follower = leader.clone();
    let mut waiting = VecDeque::from([Input::Event(Event::members(&hosts, true))]);
    waiting.extend(hosts.iter().map(|host| Input::Event(Event::inventory(host, [""; 0]))));
    let (mut services, mut states, mut starts) = (Vec::<Service>::new(), BTreeMap::new(), 0);
    for round in 0..60 {
        let change = match rng.u8(..6) {
            0 if services.len() > 3 => Change::update(services.swap_remove(rng.usize(..services.len())).removal()),
            1 if !services.is_empty() => Change::stop(&services[rng.usize(..services.len())].name),
            2 => Change::standby(&hosts[rng.usize(..2)], rng.bool()),
            _ => {
                services.push(Service::random(&format!("s{round}"), &mut rng));
                let create = Change::create(services[services.len() - 1].parts());
                if round % 10 == 5 { create.if_it_survives(Loss::Host) } else { create }
            }
        };
        waiting.extend([Input::Change(change), Input::Event(Event::Tick), Input::Poll]);
        while let Some(input) = waiting.pop_front() {
            let (job, answer) = give(&mut leader, now, input.clone());
            assert_eq!(give(&mut follower, now, input).1, answer, "in round {round}");
            let Some(job) = job else { continue };
            let place = (job.work().resource().unwrap_or_default().to_owned(), job.work().node().to_owned());
            let outcome = match job.work() {
                Work::Monitor { .. } => states.get(&place).cloned().unwrap_or(Outcome::Stopped),
                work => {
                    starts += usize::from(matches!(work, Work::Start { .. }));
                    states.insert(place, if matches!(work, Work::Stop { .. }) { Outcome::Stopped } else { Outcome::Running });
                    Outcome::Done
                }
            };
            waiting.extend([Input::Finish(job.id(), outcome), Input::Poll]);
        }
        if round % 7 == 0 {
            follower = Controller::restore(&follower.save(), now).unwrap();
        }
        now += secs(1);
    }
    assert!(starts > 30, "{starts}");
    assert_eq!(follower.cib().to_xml(), leader.cib().to_xml());
}
