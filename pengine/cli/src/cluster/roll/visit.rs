//! Leads one node through its phases: drain, command, reboot, rejoin and restore.

use pengine::roll::{TrialMove, Turn};
use pengine_control::{Change, NodeChange, ResourceChange};

use super::super::patience::incomplete;
use super::super::print_line;
use super::super::setup::Setup;
use super::command::{Attempt, End, FOLDER};
use super::record::{Leniency, Phase, Task, Visit};
use super::site::{Site, Target};
use super::watch::Watch;
use super::{boot, claim};
use crate::live::steering::Rest;
use crate::{CommandError, real_now};

/// Writes down that a phase comes next.
pub(super) type Note<'n> = &'n mut dyn FnMut(&Phase) -> Result<(), CommandError>;

/// The work on one node.
#[derive(Debug)]
pub(super) struct Visitor<'a> {
    pub(super) site: &'a Site<'a>,
    pub(super) target: &'a Target,
    pub(super) task: &'a Task,
    pub(super) leniency: &'a Leniency,
    pub(super) visit: &'a Visit,
}

impl Visit {
    /// Notes what has to be true again at the end.
    pub(super) fn begin(target: &Target, rest: &Rest, leniency: &Leniency) -> Result<Self, CommandError> {
        let setup = Setup::of(target.machine())?;
        let units = if target.is_remote {
            Vec::from_iter(setup.remote_unit())
        } else {
            vec!["corosync", super::super::units::QUORUM_DEVICE_UNIT, "pengined"]
        };
        Ok(Self {
            node: target.name.clone(),
            keeps_standby: target.is_in_standby(&rest.cib),
            units: units.into_iter().filter(|unit| setup.is_active(unit)).map(str::to_owned).collect(),
            before: leniency.survey(rest),
            online: rest.status.nodes.iter().filter(|node| node.online).map(|node| node.name.clone()).collect(),
            phase: Phase::Drain,
        })
    }
}

impl Visitor<'_> {
    pub(super) fn run(&self, note: Note<'_>) -> Result<(), CommandError> {
        let mut phase = self.resumed_phase()?;
        let watch = Watch::begin(self.site, &self.target.name, self.leniency)?;
        loop {
            phase = match phase {
                Phase::Drain => {
                    claim::take(&self.site.steering, &self.target.name, self.site.here())?;
                    self.drain(&watch)?;
                    self.start_command(note)?
                }
                Phase::FollowCommand { attempt } => self.follow_command(&attempt, &watch, note)?,
                Phase::Reboot => self.reboot(&watch, note)?,
                Phase::AwaitBoot { old_boot } => self.await_boot(&old_boot)?,
                Phase::Rejoin => self.rejoin()?,
                Phase::Restore => return self.restore(&watch),
            };
            note(&phase)?;
        }
    }

    /// The recorded phase, unless the roll was interrupted between writing it down and asking for the reboot.
    fn resumed_phase(&self) -> Result<Phase, CommandError> {
        let phase = match &self.visit.phase {
            // A machine that can't be reached is taken to be rebooting.
            Phase::AwaitBoot { old_boot } if boot::id(self.target.machine()).is_ok_and(|id| id.as_ref() == Some(old_boot)) => {
                Phase::Reboot
            }
            phase => phase.clone(),
        };
        self.start_own_daemon().map(|()| phase)
    }

    /// The roll sees the cluster through the daemon of its own machine, which a command or a reboot may have left stopped.
    fn start_own_daemon(&self) -> Result<(), CommandError> {
        if self.target.is_here() { self.start_units() } else { Ok(()) }
    }

    fn start_units(&self) -> Result<(), CommandError> {
        self.visit.units.iter().try_for_each(|unit| self.target.machine().text(&format!("systemctl start {unit}")).map(drop))
    }

    pub(super) fn say(&self, text: &str) -> Result<(), CommandError> {
        print_line(&format!("  {}: {text}", self.target.name))
    }

    pub(super) fn set_standby(&self, on: bool) -> Result<(), CommandError> {
        self.site.steering.change(Change::Node { node: self.target.name.clone(), change: NodeChange::Standby { on } })
    }

    /// Makes sure that the node is empty. Somebody may have taken it out of standby while the roll was stopped.
    fn drain(&self, watch: &Watch<'_>) -> Result<(), CommandError> {
        let (site, targets) = (self.site, std::slice::from_ref(self.target));
        let rest = site.patience.rest(&site.steering)?;
        if self.target.is_in_standby(&rest.cib) {
            return watch.until_drained(&self.visit.before);
        }
        let turns: Vec<Turn> = site.plan(&rest, targets, false, self.leniency);
        site.check(&rest, targets, &turns, self.leniency)?;
        self.say("moving its resources away")?;
        self.set_standby(true)?;
        watch.until_drained(&self.visit.before).or_else(|error| {
            let lacks =
                self.leniency.survey(&site.patience.rest(&site.steering)?).lacks_without(&self.target.name, &self.visit.before);
            // A moment ago the resources ran well here.
            if let Some(lack) = lacks.iter().find(|lack| lack.kind.is_outage()) {
                self.say(&format!("ending the standby, because {lack}"))?;
                self.set_standby(false)?;
            } else {
                self.give_back(&watch.lost_nodes()?)?;
            }
            Err(error)
        })
    }

    /// Ends the standby if the cluster has lost other nodes. The command must have succeeded, or not have begun.
    fn give_back(&self, lost: &[String]) -> Result<(), CommandError> {
        if lost.is_empty() || self.visit.keeps_standby || !self.target.is_in_standby(&self.site.steering.cib()?) {
            return Ok(());
        }
        self.say(&format!("ending the standby, because the cluster has lost {}", lost.join(", ")))?;
        self.set_standby(false)
    }

    fn attempt<'s>(&'s self, id: &'s str) -> Attempt<'s> {
        Attempt { member: self.target.member(), folder: FOLDER, id }
    }

    fn start_command(&self, note: Note<'_>) -> Result<Phase, CommandError> {
        if self.task.command.is_empty() {
            return Ok(Phase::Reboot);
        }
        let attempt = format!("{}-{}", real_now(), std::process::id());
        let phase = Phase::FollowCommand { attempt: attempt.clone() };
        note(&phase)?;
        self.say("running the command")?;
        self.attempt(&attempt).start(&self.task.command).map(|()| phase)
    }

    fn follow_command(&self, attempt: &str, watch: &Watch<'_>, note: Note<'_>) -> Result<Phase, CommandError> {
        let name = &self.target.name;
        let mut is_told = false;
        let tell_losses = || match watch.lost_nodes() {
            Ok(lost) if !lost.is_empty() && !std::mem::replace(&mut is_told, true) => self.say(&format!(
                "the cluster has lost {}. This node can take resources again only after the command",
                lost.join(", ")
            )),
            // The command may be restarting the daemon, and must be followed to its end anyway.
            _ => Ok(()),
        };
        let problem = match self.attempt(attempt).follow(self.site.patience, tell_losses)? {
            End::Exited(0) => return self.after_command(note),
            End::NeverStarted => return Ok(Phase::Drain),
            End::Exited(status) => format!("the command has failed on {name} with exit status {status}"),
            End::Lost => {
                format!("the command was killed on {name}, or the machine has rebooted; a command must leave that to --reboot")
            }
        };
        note(&Phase::Drain)?;
        Err(incomplete(format_args!("{problem}. Its output is in {FOLDER}/output there")))
    }

    fn after_command(&self, note: Note<'_>) -> Result<Phase, CommandError> {
        let next = if self.task.reboots { Phase::Reboot } else { Phase::Rejoin };
        note(&next)?;
        self.start_own_daemon()?;
        if self.target.is_in_standby(&self.site.patience.wait(|| self.site.steering.cib().map(Ok))?) {
            return Ok(next);
        }
        let name = &self.target.name;
        Err(incomplete(format_args!(
            "the command has succeeded, but somebody has taken {name} out of standby meanwhile. Check the resources that have started there"
        )))
    }

    fn reboot(&self, watch: &Watch<'_>, note: Note<'_>) -> Result<Phase, CommandError> {
        let machine = self.target.machine();
        // The loss may be that of the machine that ran the roll. The drain then checks anew whether the cluster can spare this node.
        self.give_back(&watch.missed_losses(&self.visit.online))?;
        // The command may have taken long.
        if let Err(error) = self.drain(watch).and_then(|()| self.require_quorum_without()) {
            self.give_back(&watch.lost_nodes()?)?;
            return Err(error);
        }
        let old_boot = boot::id(machine)?.ok_or_else(|| incomplete(format_args!("{} is shutting down", self.target.name)))?;
        let phase = Phase::AwaitBoot { old_boot };
        note(&phase)?;
        if self.target.is_here() {
            boot::continue_at_boot(&self.site.continuation)?;
            self.say("rebooting this machine. The roll then goes on by itself; 'pengine cluster roll' shows its result")?;
        } else {
            self.say("rebooting")?;
        }
        boot::reboot(machine).map(|()| phase)
    }

    fn require_quorum_without(&self) -> Result<(), CommandError> {
        self.site.quorum_obstacle(self.target)?.map_or(Ok(()), |obstacle| Err(incomplete(obstacle)))
    }

    fn await_boot(&self, old_boot: &str) -> Result<Phase, CommandError> {
        let name = &self.target.name;
        self.site.patience.wait(|| {
            Ok(match boot::id(self.target.machine()) {
                Ok(Some(id)) if id != old_boot => Ok(Phase::Rejoin),
                Ok(_) => Err(format!("{name} has not shut down yet")),
                Err(_) => Err(format!("{name} has not come back from its reboot")),
            })
        })
    }

    /// Many sites don't start the cluster at boot.
    fn rejoin(&self) -> Result<Phase, CommandError> {
        let (steering, name) = (&self.site.steering, &self.target.name);
        if !self.target.is_remote
            && Setup::of(self.target.machine())?.runs_old_daemon()
            && self.target.is_in_standby(&steering.cib()?)
        {
            self.say("restarting pengined, because it was upgraded")?;
            self.target.machine().text("systemctl restart pengined")?;
        }
        self.say("waiting for it to join the cluster")?;
        self.start_units()?;
        let mut is_cleaned = !self.target.is_remote;
        self.site.patience.wait(|| {
            let status = steering.status()?;
            // The attempts to connect while it was away would keep the cluster from trying again, or count against the next node.
            if !is_cleaned && status.failures.iter().any(|failure| failure.resource == *name) {
                steering.change(Change::Resource { resource: name.clone(), change: ResourceChange::Cleanup { node: None } })?;
                is_cleaned = true;
            }
            let is_online = self.target.state(&status.nodes).is_some_and(|node| node.online);
            Ok(if is_online {
                steering.rest()?.map(|_| Phase::Restore)
            } else {
                Err(format!("{name} has not joined the cluster"))
            })
        })
    }

    fn restore(&self, watch: &Watch<'_>) -> Result<(), CommandError> {
        // The roll may have been interrupted during the trial, with a ban that keeps its resource down.
        if TrialMove::has_ban(&self.site.steering.cib()?) {
            self.site.steering.edit(TrialMove::lift_ban)?;
        }
        if self.visit.keeps_standby {
            self.say("leaving it in standby, as it was before")?;
        } else {
            self.say("ending the standby, and waiting for its resources")?;
            self.set_standby(false)?;
        }
        let mut expected = self.visit.before.clone();
        for node in watch.missed_losses(&self.visit.online) {
            expected.forget_instances_on(&node);
        }
        watch.until_restored(&expected)
    }
}
