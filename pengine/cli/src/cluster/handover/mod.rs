//! Replaces the cluster manager while services go on: `pengine cluster adopt` and `hand-back`.
//!
//! Each step looks at what is there, so a handover can be run again after an interruption.

mod gate;
mod manager;
mod obstacles;
mod record;
mod remotes;
mod state;

use std::collections::BTreeMap;
use std::thread::sleep;
use std::time::{Duration, Instant};

use pengine::Cib;

pub(super) use self::manager::Manager;
pub(super) use self::obstacles::for_pengined;
use self::record::Record;
pub(super) use self::remotes::hosts;
use self::state::MAINTENANCE;
use super::super::{CommandError, status};
use super::corosync_check::quote;
use super::machine::{Machine, Member};
use super::print_line;
use super::setup::Setup;

/// How long a cluster may take to become quiet, and how often to look.
const PATIENCE: Duration = Duration::from_secs(600);
const PAUSE: Duration = Duration::from_secs(1);
/// How long Pacemaker may go without connecting a further remote node. It restarts a guest whose connection has timed out.
const CONNECT_TIME: Duration = Duration::from_secs(30);
/// How long restored attributes and tickets may take to show.
const RESTORE_TIME: Duration = Duration::from_secs(30);
/// How long the monitors may take to start after the maintenance.
const SETTLE_TIME: Duration = Duration::from_secs(60);
/// How often the CIB is read until it stays the same. Some program that doesn't use the tools may change it all the time.
const MOST_READS: usize = 10;
/// How often a long wait says what it waits for.
const PROGRESS: Duration = Duration::from_secs(20);
/// The machine where the command runs.
const HERE: Machine<'static> = Machine { address: None };

/// A kind of handover.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Adopt,
    HandBack,
}

/// A handover on some machines.
#[derive(Debug)]
pub(super) struct Handover<'a> {
    from: Manager,
    to: Manager,
    record: Record,
    /// Each with its setup before the first step.
    members: Vec<(Member<'a>, Setup)>,
}

impl<'a> Handover<'a> {
    pub(super) fn new(kind: Kind, members: &[Member<'a>]) -> Result<Self, CommandError> {
        let (from, to, name) = match kind {
            Kind::Adopt => (Manager::Pacemaker, Manager::Pengined, "adopt"),
            Kind::HandBack => (Manager::Pengined, Manager::Pacemaker, "hand-back"),
        };
        let setups = Setup::of_all(members.iter().map(|member| member.machine))?;
        let members = members.iter().zip(setups).map(|(member, setup)| {
            let unreachable = |error: CommandError| {
                let problem =
                    format_args!("nothing was changed, because {} is off or can't be reached: {}", member.name, error.message);
                CommandError::new(error.status, problem)
            };
            Ok((*member, setup.map_err(unreachable)?))
        });
        Ok(Self { from, to, record: Record(name), members: members.collect::<Result<_, CommandError>>()? })
    }

    pub(super) fn run(&self, is_dry_run: bool) -> Result<(), CommandError> {
        let goes_on = self.may_go_on()?;
        if self.runs_everywhere(self.to) && !goes_on {
            if let Some(unfinished) = self.unfinished_elsewhere().next() {
                return Err(CommandError::new(
                    status::INCOMPLETE,
                    format_args!("nothing was changed, for this reason:\n  * {unfinished}"),
                ));
            }
            if !is_dry_run {
                // An abandoned handover leaves its gates.
                self.members.iter().try_for_each(|(member, _)| gate::open(member.machine))?;
            }
            return print_line(&format!("Nothing to do: {} runs on all nodes", self.to.unit()));
        }
        if !goes_on {
            self.check()?;
        }
        if is_dry_run {
            return print_line(&self.steps());
        }
        let steps = || {
            let earlier = self.record.frozen()?.filter(|_| goes_on);
            if earlier.is_none() {
                self.begin_maintenance()?;
            }
            self.behind_gates(|| {
                let frozen = self.freeze(earlier)?;
                self.swap(&frozen)?;
                self.renew_gates()?;
                self.restore(&frozen)
            })
        };
        let cib = steps().map_err(|error| {
            let next = "This command has stopped no service, but the cluster may be in maintenance. Fix the cause and run the command again, instead of ending the maintenance by hand";
            CommandError::new(error.status, format_args!("{}. {next}", error.message))
        })?;
        self.finish(&cib)?;
        if self.to == Manager::Pacemaker { self.forget_old_secrets() } else { Ok(()) }
    }

    /// This comes last, because an unfinished handover may still need the old configurations.
    fn forget_old_secrets(&self) -> Result<(), CommandError> {
        print_line("Deleting the old configurations, and masking the passwords in the saved inputs")?;
        for (member, _) in &self.members {
            if let Err(error) = Manager::forget_old_secrets(member.machine) {
                let name = member.name;
                print_line(&format!(
                    "Warning: {name} still has old passwords: {}. Run 'pengined --forget-secrets' there",
                    error.message
                ))?;
            }
        }
        Ok(())
    }

    fn names(&self) -> Vec<&str> {
        self.members.iter().map(|(member, _)| member.name).collect()
    }

    fn runs_everywhere(&self, manager: Manager) -> bool {
        self.members.iter().all(|(_, setup)| setup.is_active(manager.unit()))
    }

    /// Whether an earlier run has begun to swap the managers, and its maintenance still holds.
    fn may_go_on(&self) -> Result<bool, CommandError> {
        if self.record.frozen()?.is_none() || self.runs_everywhere(self.from) {
            return Ok(false);
        }
        for (member, setup) in &self.members {
            for manager in [self.from, self.to].into_iter().filter(|manager| setup.is_active(manager.unit())) {
                let cib = manager.cib(member.machine)?;
                if !state::is_in_maintenance(&cib) && !remotes::has_holds(&cib) {
                    return Ok(false);
                }
            }
        }
        Ok(true)
    }

    /// The handovers that were begun on other nodes, and can only go on there.
    fn unfinished_elsewhere(&self) -> impl Iterator<Item = String> {
        let others = self.members.iter().filter(|(member, _)| member.machine.address.is_some());
        others.filter_map(|(member, setup)| Some(format!("{}: {}", member.name, setup.unfinished_handover()?)))
    }

    /// Names all that stands in the way, before anything changes.
    fn check(&self) -> Result<(), CommandError> {
        let mut found: Vec<String> = self.unfinished_elsewhere().collect();
        for (member, setup) in &self.members {
            let idle = (!setup.is_active(self.from.unit())).then(|| format!("{} doesn't run", self.from.unit()));
            let others = obstacles::on_machine(setup, self.to);
            found.extend(idle.into_iter().chain(others).map(|obstacle| format!("{}: {obstacle}", member.name)));
            if let Some(risk) = obstacles::risk_on_machine(setup, self.to) {
                print_line(&format!("Warning: {}: {risk}", member.name))?;
            }
        }
        if self.runs_everywhere(self.from) {
            let cib = self.from.cib(HERE)?;
            found.extend(self.unrest(&cib).map(|unrest| format!("the cluster isn't idle: {unrest}")));
            found.extend(self.refusals(&cib)?);
            if let Some(warning) = obstacles::ignored_health_checks(&cib, self.to) {
                print_line(&format!("Warning: {warning}"))?;
            }
            found.extend(remotes::obstacles(&cib, self.to == Manager::Pacemaker));
            found.extend(obstacles::on_remotes(&cib, self.to)?);
            let keeps_maintenance = state::is_in_maintenance(&cib) && !self.record.owns_maintenance()?;
            if self.to == Manager::Pacemaker && keeps_maintenance && !remotes::hosts(&cib).is_empty() {
                found.push(format!(
                    "Pacemaker doesn't connect to remote nodes in maintenance mode, and would then treat their resources as \
                         stopped. Run 'pengine property {MAINTENANCE}=false' first"
                ));
            }
        }
        if found.is_empty() {
            return Ok(());
        }
        Err(CommandError::new(
            status::INCOMPLETE,
            format_args!("nothing was changed, for these reasons:\n  * {}", found.join("\n  * ")),
        ))
    }

    /// Asks the next manager on each node what it has against the configuration. Each answer appears once, with its nodes.
    fn refusals(&self, cib: &Cib) -> Result<Vec<String>, CommandError> {
        let mut nodes_of: BTreeMap<String, Vec<&str>> = BTreeMap::new();
        let xml = self.from.cib_text(HERE)?;
        for (member, setup) in self.members.iter().filter(|(_, setup)| setup.is_installed(self.to.unit())) {
            let refusals = match self.to {
                Manager::Pengined => obstacles::for_pengined(*member, setup, &xml)?,
                Manager::Pacemaker => obstacles::for_pacemaker(member.machine, cib),
            };
            let of_host = obstacles::on_host(setup, cib).filter(|_| self.to == Manager::Pengined);
            for refusal in refusals.into_iter().chain(of_host.map(str::to_owned)) {
                nodes_of.entry(refusal).or_default().push(member.name);
            }
        }
        Ok(nodes_of.iter().map(|(refusal, nodes)| format!("{}: {refusal}", nodes.join(", "))).collect())
    }

    fn steps(&self) -> String {
        let (from, to, nodes) = (self.from.unit(), self.to.unit(), self.names().join(", "));
        let swap = format!("Stop {from} on {nodes}, and start {to} there with the present configuration");
        let cleanup = match self.to {
            Manager::Pacemaker => "\n5. Delete the old configurations, and mask the passwords in the saved inputs",
            Manager::Pengined => "",
        };
        format!(
            "All checks passed. The steps would be:\n1. Put the cluster into maintenance; resources keep running\n2. {swap}; calls of Pacemaker's tools wait meanwhile\n\
             3. Wait for the probes, and restore transient attributes and tickets\n4. End the maintenance, unless the cluster would then start, stop or move a resource{cleanup}"
        )
    }

    /// Begins the maintenance, and waits until the cluster has come to rest.
    fn begin_maintenance(&self) -> Result<(), CommandError> {
        if !state::is_in_maintenance(&self.from.cib(HERE)?) {
            print_line("Putting the cluster into maintenance")?;
            Record::clear()?;
            self.record.keep_own_maintenance()?;
            self.from.tools(HERE, &format!("crm_attribute --name {MAINTENANCE} --update true"))?;
        }
        let cib = self.wait_until_quiet(self.from)?;
        if !state::is_in_maintenance(&cib) {
            return Err(CommandError::new(status::INCOMPLETE, format_args!("another setting or a rule overrides {MAINTENANCE}")));
        }
        Ok(())
    }

    /// Takes steps while the calls of Pacemaker's tools wait on all machines.
    fn behind_gates(&self, steps: impl FnOnce() -> Result<Cib, CommandError>) -> Result<Cib, CommandError> {
        print_line("Calls of Pacemaker's tools wait from now on. If this command is interrupted, run it again to release them")?;
        let mut machines = self.members.iter().map(|(member, _)| member.machine);
        let result = machines.try_for_each(|machine| gate::close(machine, self.to == Manager::Pacemaker)).and_then(|()| steps());
        // Each gate must open, even if another machine can't be reached.
        let opened: Vec<_> = self.members.iter().map(|(member, _)| gate::open(member.machine)).collect();
        let cib = result?;
        opened.into_iter().collect::<Result<(), _>>()?;
        print_line("Calls of Pacemaker's tools go on").map(|()| cib)
    }

    fn renew_gates(&self) -> Result<(), CommandError> {
        self.members.iter().try_for_each(|(member, _)| gate::renew(member.machine))
    }

    /// Records the CIB with all that the old manager has acknowledged. `earlier` is the record of an interrupted run.
    fn freeze(&self, earlier: Option<Cib>) -> Result<Cib, CommandError> {
        let running: Vec<_> = self.members.iter().filter(|(_, setup)| setup.is_active(self.from.unit())).collect();
        let cib = match (earlier, running.first()) {
            (None, _) => self.settled_cib(HERE)?,
            (Some(earlier), Some((member, _))) => {
                let names: Vec<&str> = running.iter().map(|(member, _)| member.name).collect();
                state::renewed(&earlier, self.settled_cib(member.machine)?, &names)
            }
            (Some(earlier), None) => return Ok(earlier),
        };
        if !state::is_in_maintenance(&cib) {
            return Err(CommandError::new(status::INCOMPLETE, format_args!("somebody has switched {MAINTENANCE} off")));
        }
        self.record.keep_frozen(&cib)?;
        Ok(cib)
    }

    /// The old manager's CIB, once it has the attributes that were acknowledged but not yet written.
    fn settled_cib(&self, machine: Machine<'_>) -> Result<Cib, CommandError> {
        self.from.tools(machine, "attrd_updater --refresh")?;
        let mut last = self.from.cib(machine)?;
        for _ in 0..MOST_READS {
            sleep(PAUSE);
            let before = std::mem::replace(&mut last, self.from.cib(machine)?);
            if before.to_xml() == last.to_xml() {
                break;
            }
        }
        Ok(last)
    }

    fn swap(&self, frozen: &Cib) -> Result<(), CommandError> {
        let (from, to) = (self.from.unit(), self.to.unit());
        // No new manager starts before all old ones have ended, and none starts at a boot before it has the configuration.
        for (member, _) in &self.members {
            print_line(&format!("Stopping {from} on {}", member.name))?;
            member.machine.text(&format!("systemctl stop {from}"))?;
        }
        for (member, setup) in self.members.iter().filter(|(_, setup)| !setup.is_active(to)) {
            self.to.take_dlm(*member, setup)?;
            self.to.import(member.machine, &self.to.file_of(member.machine, frozen)?)?;
            self.to.take_units(member.machine)?;
            self.to.take_pacemakers_unit(member.machine)?;
        }
        self.renew_gates()?;
        for (member, _) in &self.members {
            print_line(&format!("Starting {to} on {}", member.name))?;
            // Calls wait meanwhile, and each reload takes seconds on a machine with many units.
            let change = "systemctl --no-reload";
            let at_boot =
                format!("if systemctl --quiet is-enabled {from}; then {change} enable {to} && {change} disable {from}; fi");
            let wants = format!("{change} add-wants pengined.service corosync.service");
            member.machine.text(&format!("{at_boot} && {wants} && systemctl daemon-reload && systemctl start {to}"))?;
        }
        Ok(())
    }

    /// Tells the new manager what no probe finds out. Returns its CIB after that.
    fn restore(&self, frozen: &Cib) -> Result<Cib, CommandError> {
        print_line("Waiting for the probes")?;
        self.connect_remotes(frozen)?;
        let connected = remotes::hosts(&self.to.cib(HERE)?);
        let nodes: Vec<&str> = self.names().into_iter().chain(connected.keys().map(String::as_str)).collect();
        let lost = |cib: &Cib| [state::lost_attributes(frozen, cib, &nodes), state::lost_tickets(frozen, cib)].concat();
        for command in lost(&self.wait_until_quiet(self.to)?) {
            self.to.tools(HERE, &command)?;
        }
        // Pacemaker may ignore an attribute for a remote node. If that matters, the plan keeps the maintenance from ending.
        let end = Instant::now() + RESTORE_TIME;
        let cib = self.wait(self.to, |cib| {
            let missing = || lost(cib).pop().filter(|_| Instant::now() < end);
            self.unrest(cib).or_else(|| missing().map(|command| format!("'{command}' has no effect yet")))
        })?;
        lost(&cib)
            .iter()
            .try_for_each(|command| print_line(&format!("Warning: '{command}' had no effect. Run it again later")))?;
        Ok(cib)
    }

    fn connect_remotes(&self, frozen: &Cib) -> Result<(), CommandError> {
        if self.to == Manager::Pacemaker {
            self.forget_failed_connections(frozen)?;
        }
        let cib = self.wait(self.to, |cib| self.unrest(cib).filter(|_| !remotes::has_holds(cib)))?;
        let missing = remotes::missing(frozen, &cib);
        // Pacemaker would have to leave a maintenance that the administrator has begun.
        let is_possible = self.to == Manager::Pengined || self.record.owns_maintenance()?;
        if !is_possible || missing.is_empty() && !remotes::has_holds(&cib) {
            return Ok(());
        }
        print_line("Connecting the remote nodes")?;
        let (begin, end) = if self.to == Manager::Pengined {
            remotes::by_probes(&missing)
        } else {
            let fenced = state::fenced_after_maintenance(&cib).join(", ");
            if !fenced.is_empty() {
                let problem = format!(
                    "the remote nodes were not connected. Pacemaker has to leave maintenance mode to connect them, \
                     and it would then fence {fenced}. Run 'pengine explain' to see why"
                );
                return Err(CommandError::new(status::INCOMPLETE, problem));
            }
            HERE.run(
                &format!("{}; cibadmin --modify --scope resources --xml-pipe", gate::PASS),
                remotes::holds(&cib).as_bytes(),
            )?;
            let maintenance = |is_on: bool| format!("crm_attribute --name {MAINTENANCE} --update {is_on}");
            (vec![maintenance(false)], vec![maintenance(true), remotes::release_holds()])
        };
        let run = |commands: &[String]| commands.iter().try_for_each(|command| self.to.tools(HERE, command).map(drop));
        let left = run(&begin).and_then(|()| self.wait_for_remotes(frozen));
        run(&end)?;
        let left: Vec<String> = left?.iter().map(|(remote, host)| format!("{host} can't connect to {remote}")).collect();
        if left.is_empty() {
            return self.wait_until_quiet(self.to).map(drop);
        }
        let advice = match self.to {
            Manager::Pengined => {
                "See the cluster log for the reason. pacemaker-remoted may need \
                 PCMK_tls_priorities=NORMAL:+ECDHE-PSK; you can restart it now to apply that setting without stopping any \
                 resources"
            }
            Manager::Pacemaker => {
                "Pacemaker may have fenced the remote nodes that did not connect; check with 'stonith_admin --history \"*\"'"
            }
        };
        Err(CommandError::new(status::INCOMPLETE, format_args!("{}. {advice}", left.join(", "))))
    }

    /// After a failed attempt of an earlier run, Pacemaker would fence the node instead of connecting it, or wait for it forever.
    fn forget_failed_connections(&self, frozen: &Cib) -> Result<(), CommandError> {
        let cib = self.wait(self.to, |_| None)?;
        for remote in remotes::missing(frozen, &cib).keys().filter(|remote| state::has_failed(&cib, remote)) {
            self.to.tools(HERE, &format!("crm_resource --cleanup --resource={}", quote(remote)))?;
        }
        Ok(())
    }

    /// Waits as long as further remote nodes are connected. Returns those that aren't.
    fn wait_for_remotes(&self, frozen: &Cib) -> Result<BTreeMap<String, String>, CommandError> {
        let (mut fewest, mut since) = (usize::MAX, Instant::now());
        loop {
            sleep(PAUSE);
            let cib = self.to.cib(HERE)?;
            let missing = remotes::missing(frozen, &cib);
            if missing.len() < fewest {
                (fewest, since) = (missing.len(), Instant::now());
            }
            if missing.is_empty() && self.unrest(&cib).is_none() || since.elapsed() > CONNECT_TIME {
                return Ok(missing);
            }
        }
    }

    fn finish(&self, cib: &Cib) -> Result<(), CommandError> {
        let (to, work) = (self.to.unit(), state::work_after_maintenance(cib));
        let end = format!("crm_attribute --name {MAINTENANCE} --delete");
        let by_hand = if self.to == Manager::Pengined { format!("pengine property {MAINTENANCE}=false") } else { end.clone() };
        if !self.record.owns_maintenance()? {
            Record::clear()?;
            return print_line(&format!(
                "{to} runs. The cluster was in maintenance before, and stays in maintenance until you run '{by_hand}'"
            ));
        }
        if !work.is_empty() {
            let problem = format_args!(
                "{to} runs, but the cluster stays in maintenance, because ending the maintenance would cause these \
                 actions:\n  * {}\n'pengine explain' says why. Fix the cause and run the command again, or accept the \
                 actions with '{by_hand}'",
                work.join("\n  * ")
            );
            return Err(CommandError::new(status::INCOMPLETE, problem));
        }
        print_line("No resource other than a fence device will be started, stopped or moved. Ending the maintenance")?;
        self.to.tools(HERE, &end)?;
        Record::clear()?;
        // The handover is complete. A failure from now on is the new manager's task, and may take long.
        let end = Instant::now() + SETTLE_TIME;
        let cib = self.wait(self.to, |cib| self.unrest(cib).filter(|_| Instant::now() < end))?;
        let unrest = self.unrest(&cib).map(|unrest| {
            format!(", but it isn't idle: {unrest}. A node may have been fenced, or a resource may be down, so check the status")
        });
        print_line(&format!("{to} runs the cluster{}", unrest.unwrap_or_default()))
    }

    fn unrest(&self, cib: &Cib) -> Option<String> {
        state::unrest(cib, &self.names())
    }

    fn wait_until_quiet(&self, manager: Manager) -> Result<Cib, CommandError> {
        self.wait(manager, |cib| self.unrest(cib))
    }

    /// Waits until nothing is amiss in the CIB of a manager, which may still be starting.
    fn wait(&self, manager: Manager, amiss: impl Fn(&Cib) -> Option<String>) -> Result<Cib, CommandError> {
        let (end, mut told) = (Instant::now() + PATIENCE, Instant::now());
        loop {
            sleep(PAUSE);
            let reason = match manager.cib(HERE).map(|cib| (amiss(&cib), cib)) {
                Ok((None, cib)) => return Ok(cib),
                Ok((Some(reason), _)) => reason,
                Err(error) => error.message,
            };
            if Instant::now() > end {
                return Err(CommandError::new(status::INCOMPLETE, format_args!("the cluster doesn't become idle: {reason}")));
            }
            if told.elapsed() > PROGRESS {
                print_line(&format!("Still waiting: {reason}"))?;
                told = Instant::now();
            }
        }
    }
}
