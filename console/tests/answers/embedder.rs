//! A program that embeds the library, with simulated agents.

use std::time::{Duration, UNIX_EPOCH};

use pengine::Cib;
use pengine::config::Config;
use pengine_controller::simulated_agents::Agents;
use pengine_controller::{Change, Controller, Event, Time};

pub struct Embedder {
    pub controller: Controller,
    agents: Agents,
    now: Time,
}

impl Embedder {
    /// Starts all resources. None if the library refuses the configuration.
    pub fn start(cib: &Cib, nodes: &[String]) -> Option<Self> {
        let now = Time::from_secs(UNIX_EPOCH.elapsed().unwrap().as_secs());
        let mut controller = Controller::new(&Config::from_cib(cib).ok()?, now).ok()?;
        controller.handle(now, Event::members(nodes, true)).unwrap();
        let mut embedder = Self { controller, agents: Agents::default(), now };
        embedder.settle(|controller, now, update| controller.handle(now, update).unwrap());
        Some(embedder)
    }

    /// Carries out a change. Returns whether an agent would have set an attribute.
    pub fn apply_with_fixed_attributes(&mut self, change: Change) -> bool {
        self.controller.apply(self.now, change).unwrap();
        let mut has_updates = false;
        self.settle(|_, _, _| has_updates = true);
        has_updates
    }

    fn settle(&mut self, mut on_update: impl FnMut(&mut Controller, Time, Event)) {
        let Self { controller, agents, now } = self;
        for _ in 0..500 {
            let jobs = Vec::from_iter(std::iter::from_fn(|| controller.poll_job()));
            let outcomes = Vec::from_iter(jobs.iter().map(|job| agents.act(job)));
            jobs.iter().flat_map(|job| agents.update_attributes(job)).for_each(|update| on_update(controller, *now, update));
            jobs.iter().zip(outcomes).for_each(|(job, outcome)| controller.finish(*now, job.id(), outcome).unwrap());
            agents.end_dampening(controller).into_iter().for_each(|update| on_update(controller, *now, update));
            if controller.is_settled() {
                break;
            }
            *now += Duration::from_millis(100);
            controller.handle(*now, Event::Tick).unwrap();
        }
    }
}
