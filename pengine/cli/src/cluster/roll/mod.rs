//! `pengine cluster roll`: patches or reboots one node after the other.
//!
//! The engine plans the order and says what a service lacks. These modules only carry that out, and write down each step before they
//! take it, so that a roll can be continued after any interruption, and from any node.

mod boot;
mod claim;
mod command;
mod copies;
mod progress;
mod proof;
mod record;
mod site;
mod store;
mod takeover;
mod text;
mod visit;
mod watch;

use std::time::Duration;

use clap::Args;
use pengine::cib::ElementRef;
use pengine::cib::edit::is_resource;
use pengine::roll::TrialMove;
use pengine_controller::verdict::rolled_nodes;
use pengine_host::duration::parse_duration;

use self::copies::Copies;
use self::progress::Roll;
use self::record::{Leniency, Record, Report, Task};
use self::site::{Site, Target};
use self::store::{Lock, Store, already_running, warn_of_missing_copy};
use super::machine::Member;
use super::patience::{Patience, incomplete};
use super::print_line;
use crate::live::steering::{Steering, confirm};
use crate::socket::SocketArg;
use crate::{CommandError, real_now, status, time};

/// Whoever repeats the command this soon after a roll has ended unseen has lost the connection, and wants no second roll.
const UNSEEN_RESULT_S: i64 = 12 * 3600;

const EXAMPLES: &str = "\
Examples:
  Show the order of the nodes, and what each resource would lose:
    pengine cluster roll --dry-run --reboot
  Upgrade and reboot all nodes:
    pengine cluster roll --reboot -- sh -c 'apt-get update --error-on=any &&
      apt-get upgrade --yes --with-new-pkgs -o Dpkg::Options::=--force-confold'
  Run a shell command on two nodes:
    pengine cluster roll --node alice --node bob -- sh -c 'dnf --assumeyes upgrade && sync'
  Continue after a problem, on any node, or show the result of the last roll:
    pengine cluster roll";

#[derive(Debug, Args)]
#[command(after_help = EXAMPLES)]
#[allow(clippy::struct_excessive_bools)]
pub(super) struct RollArgs {
    /// Reboot each node after the command
    #[arg(long)]
    reboot: bool,
    /// Work only on this node; repeat for more [default: all cluster nodes and remote nodes]
    #[arg(long = "node", value_name = "NAME")]
    nodes: Vec<String>,
    /// Let this resource be down while its node is away; repeat for more
    #[arg(long, value_name = "RESOURCE")]
    accept_loss: Vec<String>,
    /// Begin a node although the status shows problems
    #[arg(long)]
    force: bool,
    /// Don't move a resource to the first patched node to prove that the node works
    #[arg(long)]
    no_trial: bool,
    /// How long a node may take to drain, to reboot, to join, and to catch up; the command has no limit
    #[arg(long, value_name = "TIME", value_parser = parse_duration, default_value = "30min")]
    timeout: Duration,
    /// Don't ask for confirmation
    #[arg(long)]
    yes: bool,
    /// Give up a roll that has stopped; its node stays as it is
    #[arg(long, conflicts_with_all = ["reboot", "nodes", "accept_loss", "force", "no_trial", "command"])]
    abandon: bool,
    /// The unit that continues a roll after a reboot says that nobody reads the output
    #[arg(long, hide = true)]
    unattended: bool,
    /// The command to run as root on each node while it is in standby
    #[arg(last = true, value_name = "COMMAND")]
    command: Vec<String>,
}

impl RollArgs {
    /// `own_options` tell another process of this program which cluster and node are meant.
    pub(super) fn run(
        &self,
        members: &[Member<'_>],
        socket: &SocketArg,
        own_options: Vec<String>,
        is_dry_run: bool,
    ) -> Result<(), CommandError> {
        let words = ["cluster", "roll", "--unattended", &format!("--timeout={}s", self.timeout.as_secs())].map(str::to_owned);
        let continuation = [boot::own_program()?].into_iter().chain(words).chain(own_options).collect();
        let site = &Site { steering: Steering::of(socket), socket, members, patience: Patience(self.timeout), continuation };
        let lock = (!is_dry_run).then(Lock::take).transpose()?;
        if self.unattended {
            // Whatever happens now, no later boot may continue the roll.
            boot::cancel_continuation()?;
        }
        if is_dry_run
            && !self.abandon
            && let Some(nodes) = site.nodes_of_other_cluster()?
        {
            return self.plan_without_machines(site, nodes);
        }
        let mut copies = Copies::read(members)?;
        if self.unattended && copies.damage.is_none() && copies.newest.stamp.runner != site.here() {
            return print_line(&format!("Nothing to do: the roll was continued or given up on {}", copies.newest.stamp.runner));
        }
        // If this process has the lock, it is the one that runs on this machine.
        if let Some(member) = copies.running.iter().find(|member| member.machine.address.is_some() || lock.is_none()) {
            return Err(already_running(member.name));
        }
        if self.abandon {
            return abandon(site, &copies, lock);
        }
        if let Some(damage) = copies.damage.take() {
            return Err(damage);
        }
        let task =
            (self.reboot || !self.command.is_empty()).then(|| Task { command: self.command.clone(), reboots: self.reboot });
        let last = copies.newest.record.clone();
        if let Some(record @ Record { report: None, .. }) = last {
            return self.resume(site, &copies, self.continued(site, record, task, &copies.newest.stamp.runner)?, lock);
        }
        claim::refuse_unrecorded(&site.steering.cib()?, None)?;
        let stamp = &copies.newest.stamp;
        let Some(lock) = lock else {
            self.begin(site, task.unwrap_or_default())?;
            for (name, reason) in &copies.unreachable {
                warn_of_missing_copy(name, reason);
            }
            return print_line("All checks passed. Nothing was changed (dry run).");
        };
        match (last, task) {
            (Some(record), task) if task.as_ref().is_none_or(|task| self.misses_result(&record, task)) => {
                show_result(record, Store::new(lock, members, stamp.next_term(site.here())), task.is_some())
            }
            (_, Some(task)) => {
                let record = self.begin(site, task)?;
                confirm("Begin?", self.yes)?;
                self.carry_out(Roll { site, store: Store::new(lock, members, stamp.next_roll(site.here())), record })
            }
            (_, None) => {
                let problem = "there is no roll to continue. To begin one, add --reboot, or a command after '--'";
                Err(CommandError::new(status::USAGE, problem))
            }
        }
    }

    /// Continues an unfinished roll. Without the lock, it only shows how far that has come.
    fn resume(&self, site: &Site<'_>, copies: &Copies<'_>, record: Record, lock: Option<Lock>) -> Result<(), CommandError> {
        let marked = takeover::check(site, copies, &record)?;
        let Some(lock) = lock else { return print_line(&text::state(&record, &site.steering.status()?.nodes)) };
        if copies.newest.stamp.runner != site.here() {
            // The user may not be the one who began it.
            print_line(&format!("So far:{}", text::progress(&record, &site.steering.status()?.nodes)))?;
            confirm("Continue it on this machine?", self.yes)?;
        }
        if let Some(node) = marked {
            claim::set(&site.steering, &node, Some(site.here()))?;
        }
        self.carry_out(Roll { site, store: Store::new(lock, site.members, copies.newest.stamp.next_term(site.here())), record })
    }

    fn carry_out(&self, roll: Roll<'_>) -> Result<(), CommandError> {
        explain_interruption().map_err(|error| CommandError::new(status::SOFTWARE, error))?;
        roll.run(self.unattended)
    }

    /// A practice cluster has no machines, but its plan is worth seeing.
    fn plan_without_machines(&self, site: &Site<'_>, mut targets: Vec<Target>) -> Result<(), CommandError> {
        if let Some(name) = self.nodes.iter().find(|name| targets.iter().all(|target| !target.name.eq_ignore_ascii_case(name))) {
            return Err(CommandError::new(status::USAGE, format_args!("there is no node '{name}'")));
        }
        targets.retain(|target| self.nodes.is_empty() || self.nodes.iter().any(|name| target.name.eq_ignore_ascii_case(name)));
        let (rest, leniency) = (site.patience.rest(&site.steering)?, self.leniency(site, Leniency::default())?);
        let turns = site.whole_plan(&rest, &targets, false, &leniency);
        site.check(&rest, &[], &turns, &leniency)?;
        print_line(&text::plan(&turns))?;
        print_line(
            "This machine is no node of that cluster, so the machines and their votes were not checked. Nothing was changed (dry run).",
        )
    }

    fn misses_result(&self, record: &Record, task: &Task) -> bool {
        let is_same =
            record.task == *task && self.nodes.iter().all(|name| record.done.iter().any(|done| done.eq_ignore_ascii_case(name)));
        is_same && record.report.as_ref().is_some_and(|report| report.is_unseen && real_now() < report.ended + UNSEEN_RESULT_S)
    }

    /// Shows the plan, and fails if something stands in its way.
    fn begin(&self, site: &Site<'_>, task: Task) -> Result<Record, CommandError> {
        let cib = site.steering.cib()?;
        let leniency = self.leniency(site, Leniency::default())?;
        let named: Vec<Target> = self.nodes.iter().map(|name| site.target(name)).collect::<Result<_, _>>()?;
        let mut targets = site.targets(&cib);
        targets.retain(|target| named.is_empty() || named.iter().any(|named| named.name == target.name));
        site.require_rights(&targets)?;
        let rest = site.patience.rest(&site.steering)?;
        let turns = site.whole_plan(&rest, &targets, task.reboots, &leniency);
        site.check(&rest, &targets, &turns, &leniency)
            .map_err(|error| incomplete(format_args!("nothing was changed, because {}", error.message)))?;
        targets.iter().try_for_each(|target| command::require_program(target.member(), &task.command))?;
        print_line(&text::plan(&turns))?;
        let (first, left) = (leniency.survey(&rest), turns.into_iter().map(|turn| turn.node).collect());
        Ok(Record {
            task,
            leniency,
            began: rest.settings.now,
            first,
            done: Vec::new(),
            current: None,
            left,
            is_proven: false,
            report: None,
        })
    }

    /// The command can be corrected as long as it has succeeded nowhere. Nodes that are not begun can be left out.
    fn continued(&self, site: &Site<'_>, mut record: Record, task: Option<Task>, runner: &str) -> Result<Record, CommandError> {
        let is_untouched =
            record.done.is_empty() && record.current.as_ref().is_none_or(|visit| visit.phase == record::Phase::Drain);
        if task.as_ref().is_some_and(|task| *task != record.task && !is_untouched) {
            return Err(incomplete(format_args!(
                "another roll is not finished: {}\nContinue it with 'pengine cluster roll', or give it up with --abandon",
                record.task.line()
            )));
        }
        if !self.nodes.is_empty() {
            let named: Vec<Target> = self.nodes.iter().map(|name| site.target(name)).collect::<Result<_, _>>()?;
            let is_part = |name: &String| {
                record
                    .done
                    .iter()
                    .chain(&record.left)
                    .chain(record.current.iter().map(|visit| &visit.node))
                    .any(|part| part == name)
            };
            if let Some(Target { name, .. }) = named.iter().find(|target| !is_part(&target.name)) {
                return Err(incomplete(format_args!(
                    "a roll without {name} is not finished. Continue it first, or give it up with --abandon"
                )));
            }
            record.left.retain(|name| named.iter().any(|target| target.name == *name));
        }
        // A node that the cluster can't name now is reported in its turn.
        let names = record.left.iter().chain(record.current.iter().map(|visit| &visit.node));
        site.require_rights(&names.filter_map(|name| site.target(name).ok()).collect::<Vec<_>>())?;
        record.task = task.unwrap_or(record.task);
        record.leniency = self.leniency(site, record.leniency)?;
        // Unattended, the output goes to the journal, which others than root can read. The command may contain secrets.
        let line = if self.unattended { String::new() } else { format!(": {}", record.task.line()) };
        print_line(&format!(
            "This roll began at {}, was last run on {runner}, and is not finished{line}",
            time::text(record.began)
        ))?;
        Ok(record)
    }

    fn leniency(&self, site: &Site<'_>, mut leniency: Leniency) -> Result<Leniency, CommandError> {
        for name in &self.accept_loss {
            let cib = site.steering.cib()?;
            let mut elements = cib.section("resources").into_iter().flat_map(ElementRef::descendants);
            if !elements.any(|element| is_resource(element.name()) && element.id() == Some(name)) {
                return Err(CommandError::new(status::USAGE, format_args!("--accept-loss: there is no resource '{name}'")));
            }
            leniency.accepted_losses.push(name.clone());
        }
        leniency.ignores_problems |= self.force;
        leniency.skips_trial |= self.no_trial;
        Ok(leniency)
    }
}

/// Lets Ctrl-C say what it leaves behind.
fn explain_interruption() -> std::io::Result<()> {
    let mut signals = signal_hook::iterator::Signals::new([signal_hook::consts::SIGINT])?;
    let explain = move || {
        signals.forever().try_for_each(|signal| {
            crate::output::print_note(
                "the roll is interrupted. Its node may still be in standby, and a command that has begun there keeps running. Continue \
                 with 'pengine cluster roll' on any node, or give it up with --abandon",
            );
            signal_hook::low_level::emulate_default_handler(signal)
        })
    };
    std::thread::Builder::new().spawn(explain).map(drop)
}

fn show_result(mut record: Record, mut store: Store<'_>, was_repeated: bool) -> Result<(), CommandError> {
    let Some(Report { ended, text, is_unseen }) = &mut record.report else { return Ok(()) };
    print_line(&format!("The last roll ended at {}: {}\n{text}", time::text(*ended), record.task.line()))?;
    if was_repeated {
        print_line("No new roll was begun. If you want another one, run the command again.")?;
    }
    if std::mem::take(is_unseen) { store.save(&record) } else { Ok(()) }
}

/// Without the lock, it only says what it would do.
fn abandon(site: &Site<'_>, copies: &Copies<'_>, lock: Option<Lock>) -> Result<(), CommandError> {
    let (cib, nodes) = (site.steering.cib()?, site.steering.status()?.nodes);
    let claimed: Vec<&str> = rolled_nodes(&cib).map(|(node, _)| node).collect();
    let has_trial = TrialMove::is_in(&cib);
    let is_unfinished = copies.newest.record.as_ref().is_some_and(|record| record.report.is_none());
    if claimed.is_empty() && !has_trial && !is_unfinished && copies.damage.is_none() {
        return print_line("Nothing to do: there is no unfinished roll");
    }
    let Some(lock) = lock else { return print_line("Would give up the unfinished roll") };
    claimed.iter().try_for_each(|node| claim::set(&site.steering, node, None))?;
    if has_trial {
        site.steering.edit(TrialMove::release)?;
    }
    boot::cancel_continuation()?;
    Store::new(lock, site.members, copies.newest.stamp.next_roll(site.here())).clear()?;
    print_line("The roll is given up")?;
    let mut in_standby = nodes.iter().filter(|node| node.standby && claimed.contains(&node.name.as_str())).map(|node| &node.name);
    in_standby.try_for_each(|name| print_line(&format!("{name} stays in standby until you run 'pengine node online {name}'")))
}
