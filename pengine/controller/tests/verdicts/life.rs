//! Plays one life, and applies the rules after each step.

use std::panic::{AssertUnwindSafe, catch_unwind};

use fastrand::Rng;
use pengine_controller::{Outcome, Time};

use super::change_rules::Trial;
use super::client::{self, Complaint, Waiter};
use super::layout::Layout;
use super::site::{Diary, Place, Site};
use super::step::{Command, Setting, Step};
use super::violation::{Kind, Record};
use super::{status_rules, truth};

const STEPS: usize = 8;

struct Life<'r> {
    chance: Rng,
    layout: Layout,
    site: Site,
    /// The commands that take earlier ones back.
    undos: Vec<Command>,
    /// The problems after the last step.
    problems: Vec<Complaint>,
    /// The cluster has come to rest after each step, and has a node left.
    can_go_on: bool,
    record: &'r mut Record,
}

pub fn play(seed: u64) -> Record {
    let mut record = Record::default();
    if let Err(panic) = catch_unwind(AssertUnwindSafe(|| Life::new(seed, &mut record).run())) {
        record.violation(Kind::Panic, panic.downcast_ref::<String>().map_or("see the message above", String::as_str));
    }
    record
}

impl<'r> Life<'r> {
    fn new(seed: u64, record: &'r mut Record) -> Self {
        let mut chance = Rng::with_seed(seed);
        let layout = Layout::random(&mut chance);
        let settings: Vec<Setting> = (0..chance.u8(..3)).map(|_| Setting::random(&mut chance, &layout)).collect();
        record.story.extend(layout.commands.iter().cloned().chain(settings.iter().map(|setting| format!("{setting:?}"))));
        let now = Time::from_secs(1_700_000_000);
        let mut site = Site::new(client::controller(&layout, &settings, now), now);
        site.is_device_broken = chance.bool();
        site.has_ticket = layout.primitives.iter().any(|primitive| primitive.needs_ticket) && chance.u8(..4) > 0;
        if site.has_ticket {
            client::send(&mut site.world, &Command::Ticket(true)).unwrap();
        }
        record.story.push(format!("fence device broken: {}, ticket granted: {}", site.is_device_broken, site.has_ticket));
        let undos = settings.into_iter().filter_map(|setting| Command::Set(setting).opposite()).collect();
        Self { chance, layout, site, undos, problems: Vec::new(), can_go_on: true, record }
    }

    fn run(&mut self) {
        self.judge();
        for _ in 0..STEPS {
            let steps = std::iter::repeat_with(|| Step::random(&mut self.chance, &self.layout, &self.site, &mut self.undos));
            let step = steps.flatten().next().unwrap();
            self.take(step);
        }
        self.take(Step::Remedy);
        self.add_second_primary();
    }

    /// This comes last, because the simulated machines refuse further promotions.
    fn add_second_primary(&mut self) {
        let truth = truth::find(&self.layout, &self.site);
        let mut promoted = truth.iter().filter(|(_, facts)| !facts.primaries.is_empty());
        let replica = promoted.find_map(|(id, facts)| Some((id.clone(), (&facts.nodes - &facts.primaries).pop_first()?)));
        if let Some(place) = replica.filter(|_| self.chance.bool()) {
            // Otherwise the cluster would demote it at once.
            self.take(Step::Command(Command::Unmanage(place.0.clone())));
            self.take(Step::PromoteByHand(place));
        }
    }

    fn take(&mut self, step: Step) {
        if !self.can_go_on {
            return;
        }
        self.record.story.push(format!("{step:?}"));
        let site = &mut self.site;
        // Failures are recorded in whole seconds, and no administrator is faster than that.
        site.run_for(1);
        site.diary = Diary::default();
        match step {
            Step::Command(command) => self.change(&command),
            Step::Crash((id, node)) => {
                site.world.machines.crash(&id, &node);
                site.run_monitors();
            }
            Step::PromoteByHand(place) => {
                site.world.machines.active.entry(place).and_modify(|found| *found = Outcome::Promoted);
                site.run_monitors();
            }
            Step::BreakAgent(work) => return site.world.machines.broken.extend(work),
            Step::Repair => {
                site.world.machines.broken.clear();
                site.is_device_broken = false;
            }
            Step::Lose(node) if self.layout.has_fencing => {
                site.online.remove(&node);
                site.lost.insert(node);
                site.report_members();
            }
            Step::Lose(node) => site.switch_off(&node),
            Step::Boot(node) => {
                site.online.insert(node);
                site.report_members();
            }
            Step::Remedy => return self.try_remedy(),
        }
        self.judge();
    }

    /// Sends a command, and notes those of its effects that are not in the settings.
    fn send(&mut self, command: &Command) -> Result<(), String> {
        client::send(&mut self.site.world, command)
            .inspect_err(|refusal| self.record.note(format_args!("refused: {refusal}")))?;
        self.undos.extend(command.opposite());
        match command {
            Command::Ticket(is_granted) => self.site.has_ticket = *is_granted,
            Command::Create(primitive) => self.layout.primitives.push(primitive.clone()),
            Command::Restart(resource) => {
                let is_meant = |(id, _): &&Place| self.layout.below(resource).iter().any(|primitive| primitive.id == *id);
                self.site.restarts.extend(self.site.seen.keys().filter(is_meant).cloned());
            }
            Command::ConfirmOff(node) => self.site.switch_off(node),
            Command::DeleteConstraint(id) => self.layout.ties.retain(|tie| tie.id != *id),
            Command::Cleanup(resource, only_on) => {
                for primitive in self.layout.below(resource) {
                    for node in self.site.online.iter().filter(|&node| only_on.as_ref().is_none_or(|only| only == node)) {
                        self.site.failures.remove(&(primitive.id.clone(), node.clone()));
                    }
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Makes a change with `--dry-run`, and then with `--wait`.
    fn change(&mut self, command: &Command) {
        let (before, unfenced) = (truth::find(&self.layout, &self.site), self.site.unfenced.clone());
        let dry_run = client::dry_run(&mut self.site.world, command);
        let mut waiter = Waiter::new(&mut self.site.world, command, &dry_run);
        if let Err(refusal) = self.send(command) {
            if dry_run.verdict.is_ok() {
                self.record.violation(Kind::DryRunDiffers, format_args!("only the change is refused: {refusal}"));
            }
            return;
        }
        // The first look comes before any agent has answered.
        let mut verdict = waiter.poll(&mut self.site.world);
        if verdict.is_none() {
            self.site.run_until(|site| {
                verdict = waiter.poll(&mut site.world);
                verdict.is_some()
            });
        }
        let verdict = verdict.unwrap_or_else(|| Err("timeout".to_owned()));
        self.record.note(format_args!("--wait: {verdict:?}"));
        let after = truth::find(&self.layout, &self.site);
        let trial =
            Trial { command, layout: &self.layout, site: &self.site, before: &before, after: &after, unfenced: &unfenced };
        trial.check_wait(&verdict, self.record);
        trial.check_dry_run(&dry_run, &verdict, self.record);
    }

    fn try_remedy(&mut self) {
        let offers: Vec<_> = self.problems.iter().filter_map(|problem| Some((problem.clone(), problem.remedy()?))).collect();
        let Some((problem, command)) = self.chance.choice(offers) else { return };
        self.record.note(format_args!("{command:?}"));
        self.site.world.machines.broken.clear();
        let is_refused = self.send(&command).is_err();
        self.judge();
        // A failure that comes to light only now is a new problem, even if it reads the same.
        let is_comparable = self.can_go_on && self.site.diary.discovered.is_empty();
        if is_refused || is_comparable && self.problems.iter().any(|other| other.is_same(&problem)) {
            self.record.violation(Kind::RemedyFails, &problem.text);
        }
    }

    fn judge(&mut self) {
        let Self { chance, layout, site, record, .. } = self;
        self.can_go_on = site.come_to_rest() && !site.online.is_empty();
        let (done, failed) = (site.diary.done.iter(), site.diary.failed.iter());
        let work: Vec<String> = done.map(ToString::to_string).chain(failed.map(|work| format!("FAILED {work}"))).collect();
        record.note(format_args!("work: [{}], lost: {:?}, failed fencing: {:?}", work.join(", "), site.lost, site.unfenced));
        if !self.can_go_on {
            return record.note("the life ends early");
        }
        let truth = truth::find(layout, site);
        self.problems = client::problems(&mut site.world);
        for problem in &self.problems {
            record.note(format_args!("problem: {}", problem.text));
        }
        status_rules::check_problems(layout, &truth, &self.problems, record);
        status_rules::check_roles(site, &truth, &self.problems, record);
        // Each further view takes several plans, so they take turns.
        match chance.u8(..4) {
            0 => status_rules::check_metrics(site, &self.problems, record),
            1 => status_rules::check_library(site, &truth, &self.problems, record),
            _ => {
                let down: Vec<_> = layout.primitives.iter().filter(|primitive| truth[&primitive.id].is_down()).collect();
                let primitive = chance.choice(down).or_else(|| chance.choice(&layout.primitives)).unwrap();
                let resource = if primitive.is_cloned { primitive.top() } else { &primitive.id };
                let parts: Vec<_> = layout.below(resource).iter().map(|part| &truth[&part.id]).collect();
                status_rules::check_explanation(site, resource, &parts, record);
            }
        }
    }
}
