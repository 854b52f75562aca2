//! What `--wait` and a dry run must say about a change.

use std::collections::BTreeSet;

use pengine::transition::Work;

use super::client::{DryRun, Verdict};
use super::layout::{Layout, Primitive, TEMPLATE};
use super::site::Site;
use super::step::{Command, Setting};
use super::truth::Truth;
use super::violation::{Kind, Record};

/// A change that the cluster has accepted, at the moment when `--wait` returns.
pub struct Trial<'a> {
    pub command: &'a Command,
    pub layout: &'a Layout,
    pub site: &'a Site,
    pub before: &'a Truth,
    pub after: &'a Truth,
    /// The nodes whose fencing had failed before the change.
    pub unfenced: &'a BTreeSet<String>,
}

impl Trial<'_> {
    pub fn check_wait(&self, verdict: &Verdict, record: &mut Record) {
        let missed_aim = |primitive: &Primitive| Some(format!("{} {}", primitive.id, self.missed_aim(primitive)?));
        // While a fencing is overdue, an action may belong to the recovery and not to the change.
        let failed = self.site.diary.failed.first().filter(|_| self.unfenced.is_empty());
        let miss = self.targets().into_iter().find_map(missed_aim).or(failed.map(|work| format!("{work} has failed")));
        match (verdict, miss) {
            (Ok(()), Some(miss)) => record.violation(Kind::WaitFalseSuccess, miss),
            (Err(reason), None) if self.is_clear_success() => record.violation(Kind::WaitFalseFailure, reason),
            _ => {}
        }
    }

    pub fn check_dry_run(&self, dry_run: &DryRun, verdict: &Verdict, record: &mut Record) {
        let diary = &self.site.diary;
        if dry_run.verdict.is_ok() {
            for node in self.unfenced.iter().filter(|node| dry_run.fences(node) && !dry_run.assumes_fencing_of(node)) {
                record.violation(Kind::FencingNotAssumed, node);
            }
            for id in diary.discovered.iter().filter(|id| !dry_run.assumes_state_of(self.layout.below(id)[0])) {
                record.violation(Kind::StateNotAssumed, id);
            }
        }
        // Each dry run assumes that its actions succeed.
        let is_unforeseen = !diary.failed.is_empty()
            || !diary.discovered.is_empty()
            || self.site.unfenced.iter().any(|node| dry_run.fences(node));
        // It can't know whether a failed resource is still active, but it can say so.
        let is_announced = matches!(self.command, Command::Cleanup(..))
            && self
                .targets()
                .iter()
                .any(|primitive| self.before[&primitive.id].has_failed && dry_run.assumes_state_of(primitive));
        if dry_run.verdict.is_ok() != verdict.is_ok() && !is_unforeseen && !is_announced && !dry_run.expects_no_rest() {
            record.violation(Kind::DryRunDiffers, format_args!("{:?}, and then {verdict:?}", dry_run.verdict));
        }
    }

    /// The primitives that the command is about.
    fn targets(&self) -> Vec<&Primitive> {
        use Command::*;
        let is_target = |primitive: &&Primitive| {
            let is_in = |resource: &str| primitive.family().any(|id| id == resource);
            match self.command {
                Start(id) | Stop(id) | Restart(id) | Manage(id) | Unmanage(id) | EndMaintenance(id) | Strand(id) => is_in(id),
                Move(id, _) | Ban(id, _) | Clear(id, _) | Cleanup(id, _) | Port(id, _) | Create(Primitive { id, .. }) => {
                    is_in(id)
                }
                Set(Setting { owner, .. }) if owner == TEMPLATE => primitive.has_template,
                Set(Setting { owner, .. }) => is_in(owner) || self.layout.below(owner).is_empty(),
                Standby(node, true) | NodeMaintenance(node, true) => {
                    self.before[&primitive.id].may_run_on(node)
                        || self.site.failures.contains(&(primitive.id.clone(), node.clone()))
                }
                Ticket(_) => primitive.needs_ticket,
                Standby(..) | NodeMaintenance(..) | ConfirmOff(_) | DeleteAttribute(..) | DeleteConstraint(_) => true,
            }
        };
        self.layout.primitives.iter().filter(is_target).collect()
    }

    /// How a target certainly differs from what the command asked for.
    fn missed_aim(&self, primitive: &Primitive) -> Option<&'static str> {
        let after = &self.after[&primitive.id];
        let Some(before) = self.before.get(&primitive.id) else { return after.is_down().then_some("has not started") };
        let is_start = |work: &Work| matches!(work, Work::Start { .. }) && work.resource() == Some(&primitive.id);
        let (is_missed, how) = match self.command {
            Command::Start(_) => (after.is_down() || after.is_told_to_stop && !after.may_run(), "doesn't run"),
            Command::Stop(_) => (after.may_run(), "has not stopped"),
            Command::Restart(_) => {
                (before.may_run() && after.should_run && !self.site.diary.done.iter().any(is_start), "has not restarted")
            }
            Command::Manage(_) => (after.is_unmanaged, "is still unmanaged"),
            Command::Move(_, node) => (after.should_run && !after.nodes.contains(node), "has not arrived"),
            Command::Ban(_, node) | Command::Standby(node, true) => (after.may_run_on(node), "has not left"),
            Command::Port(..) if after.has_old_parameters => (true, "has its old parameters"),
            Command::Port(..) => (!before.is_down() && after.is_down(), "has not started again"),
            Command::Set(_) | Command::Ticket(true) if !before.is_wanted => (after.is_down(), "has not started"),
            Command::Set(_) => (!after.is_wanted && after.may_run(), "has not stopped"),
            Command::Ticket(false) => (!primitive.freezes && after.may_run(), "has not stopped"),
            _ => return None,
        };
        is_missed.then_some(how)
    }

    /// Whether all that the change has touched is healthy, so that only older problems of other resources remain.
    fn is_clear_success(&self) -> bool {
        let (diary, targets) = (&self.site.diary, self.targets());
        let asks_to_run = matches!(self.command, Command::Start(_) | Command::Restart(_) | Command::Move(..));
        let is_fine = |primitive: &Primitive| {
            let after = &self.after[&primitive.id];
            if targets.iter().any(|target| target.id == primitive.id) {
                let is_in_maintenance = matches!(self.command, Command::Manage(_)) && after.is_on_node_in_maintenance;
                return after.is_healthy && (after.may_run() || !asks_to_run && !after.is_wanted) && !is_in_maintenance;
            }
            let before = &self.before[&primitive.id];
            let has_acted = diary.done.iter().any(|work| work.resource() == Some(&primitive.id));
            let is_related =
                targets.iter().any(|target| self.layout.relatives(target).iter().any(|other| other.id == primitive.id));
            after.is_healthy || !(has_acted || is_related || before.is_healthy)
        };
        // Any other change may ask for a probe or a move that has to wait for the fencing.
        let may_wait = self.site.awaits_fencing() && !matches!(self.command, Command::Stop(_) | Command::Unmanage(_));
        // A resource that is started and stopped in turns looks healthy half of the time.
        let is_stable = self.site.world.cluster.is_settled() || self.site.awaits_fencing();
        diary.failed.is_empty()
            && diary.discovered.is_empty()
            && is_stable
            && !may_wait
            && self.layout.primitives.iter().all(is_fine)
    }
}
